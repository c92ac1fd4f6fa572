using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.World;
using static System.FormattableString;

namespace TaskSwarm.Regret;

/// <summary>A mission with a visit under any strategy, at a station or among peers. It may have obstacles, pads, small
/// batteries, two types of drones, skills, late, urgent and near points, and formations before and after.</summary>
internal sealed class RandomInspection
{
    private const int PadSpacing = 6;

    /// <summary>Points keep so many metres from the middle of an obstacle, or are above it.</summary>
    private const int ObstacleRoom = 22;
    private const int ObstacleHeight = 25;

    private static readonly string[] AtStation =
    [
        "strategy: contract-net", "strategy: contract-net", "rule: plain", "rule: central",
        "strategy: iterated-contract-net", "strategy: sequential-auction", "strategy: combinatorial-auction",
        "strategy: cbba", "strategy: priority", "strategy: genetic, effort: 0.1", "strategy: static",
    ];

    private static readonly string[] AmongPeers = ["contract-net", "sequential-auction", "cbba", "cbaa", "pi"];

    private readonly int _seed;
    private readonly RandomStream _random;
    private readonly int _side;
    private readonly bool _hasPeers;
    private readonly bool _hasSkills;
    private readonly bool _hasLatePoints;
    private readonly Vec3[] _obstacles;

    /// <param name="seed">Decides everything.</param>
    /// <param name="hasPeers">Null leaves it to the seed.</param>
    public RandomInspection(int seed, bool? hasPeers = null)
    {
        _seed = seed;
        _random = new RandomStream((ulong)seed, "inspections", "regret");
        _side = _random.LogBetween(80, 300);
        _hasPeers = hasPeers ?? _random.OneIn(3);
        _hasSkills = _random.OneIn(3);
        _hasLatePoints = _random.OneIn(3);
        _obstacles = [.. Enumerable.Range(0, _random.Pick(0, 0, 1, 3)).Select(_ => PlaceAt(0) + new Vec3(50, 0, 0))];
    }

    public string Scenario()
    {
        bool hasPads = !_hasPeers && _random.OneIn(4);
        int battery = hasPads ? _random.Between(6, 12) : _random.Pick(50, 50, 50, 12);
        string[] formation = _random.OneIn(2) ? ["{ formation: vee }"] : [];
        string[] visits = [.. Enumerable.Range(0, _random.Pick(1, 1, 1, 2)).Select(_ => Visit())];
        string allocation = _hasPeers
            ? $"initiator: peers, strategy: {_random.Pick(AmongPeers)}"
            : _random.Pick(AtStation);
        return Invariant($$"""
            taskswarm: 1
            kind: formation-flight
            name: visit
            seed: {{_seed}}
            duration: 30min
            allocation: { {{allocation}}{{_random.Pick("", "", ", objective: { response: 1 }")}} }
            drones: [{{string.Join(", ", Types(battery))}}]
            control: { tick: 100ms }
            wind: { mean: [{{_random.Between(-4, 4)}}, 0, 0], gust: {{_random.Between(0, 2)}}m/s }
            obstacles: [{{string.Join(", ", _obstacles.Select(ObstacleAt))}}]
            pads: [{{(hasPads ? "{ swap: 20s, at: [-20, 0, 0] }" : "")}}]
            formations: { vee: { shape: vee } }
            mission:
              at: [10, 0, 25]
              legs: [{{string.Join(", ", [.. formation, .. visits, .. formation, "{ land: home }"])}}]

            """);
    }

    private static string TextOf(Vec3 place) => Invariant($"[{place.X}, {place.Y}, {place.Z}]");

    private static string ObstacleAt(Vec3 place, int number) => number % 2 == 0
        ? Invariant($"{{ name: o{number}, box: {TextOf(place - new Vec3(10, 10, 0))}, ")
            + $"to: {TextOf(place + new Vec3(10, 10, ObstacleHeight))} }}"
        : Invariant($"{{ name: o{number}, cylinder: {TextOf(place)}, radius: 8m, height: {ObstacleHeight}m }}");

    private Vec3 PlaceAt(int height) =>
        new(_random.Between(20, 20 + _side), _random.Between(-_side / 2, _side / 2), height);

    /// <summary>Only the first type has the skill.</summary>
    private IEnumerable<string> Types(int battery)
    {
        int[] counts = _hasSkills || _random.OneIn(2)
            ? [_random.Between(2, 3), _random.Between(1, 3)]
            : [_random.Between(3, 6)];
        foreach ((int type, int count) in counts.Index())
        {
            IEnumerable<string> pads = Enumerable.Range(type * counts[0], count)
                .Select(drone => TextOf(new Vec3(0, PadSpacing * drone, 0)));
            string skills = _hasSkills && type == 0 ? ", skills: [thermal]" : "";
            yield return Invariant($"{{ maxSpeed: {_random.Pick(8, 12, 12, 18)}m/s, battery: {battery}Wh{skills}, ")
                + $"start: {{ pads: [{string.Join(", ", pads)}] }} }}";
        }
    }

    private string Visit()
    {
        int longestStay = _random.Pick(0, 5, 20);
        bool hasPriorities = _random.OneIn(4);
        List<Vec3> places = [];
        for (int left = _random.Between(4, 14); left > 0; left--)
        {
            Vec3 place = places.Count > 0 && _random.OneIn(8)
                ? places[^1] + new Vec3(_random.Between(1, 3), 0, _random.Between(0, 2))
                : PlaceAt(_random.Between(10, 50));
            bool isBlocked = Array.Exists(_obstacles, middle => middle.DistanceTo(place with { Z = 0 }) < ObstacleRoom);
            places.Add(isBlocked ? place with { Z = Math.Max(place.Z, ObstacleHeight + 8) } : place);
        }

        string EntryOf(Vec3 place) => Invariant($"{{ at: {TextOf(place)}, stay: {_random.Between(0, longestStay)}s")
            + (_hasSkills && _random.OneIn(3) ? ", skills: [thermal]" : "")
            + (_hasLatePoints && _random.OneIn(3) ? Invariant($", known: {_random.Between(10, 90)}s") : "")
            + (hasPriorities && _random.OneIn(4) ? ", priority: 1" : "") + " }";
        return $"{{ visit: [{string.Join(", ", places.Distinct().Select(EntryOf))}] }}";
    }
}
