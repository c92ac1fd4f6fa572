using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.World;
using static System.FormattableString;

namespace TaskSwarm.Tests.Kinds.FormationFlight.LongMissions;

/// <summary>Why a mission cannot be flown.</summary>
internal enum Flaw
{
    None,
    WaypointInZone,
    PadInZone,
    OutOfReach,
}

/// <summary>A search (even seeds) or a formation flight among concave zones, for two or three types of drone with noisy
/// receivers, with one to five batteries' worth of work. One in eleven has a flaw.</summary>
internal sealed class RandomMission
{
    public const double Height = 30;

    private readonly RandomStream _random;
    private readonly double _speed;

    /// <summary>For how long a drone of average type hovers, s.</summary>
    private readonly double _endurance;

    public RandomMission(int seed)
    {
        _random = new RandomStream((ulong)seed, "test", "long mission");
        IsSearch = seed % 2 == 0;
        Flaw = seed % 11 != 10 ? Flaw.None : (Flaw)(IsSearch ? 2 + (seed / 22 % 2) : 1 + (seed / 22 % 3));
        (_speed, _endurance) = (Between(4, 7), Between(420, 560));
        double metres = Between(1, 5) * _endurance * _speed;
        string[] types = [.. Enumerable.Range(0, 2 + _random.NextInt(2)).Select(_ => AddType())];
        Fence = [At(-90, -280), At(540, -280), At(Between(460, 520), Between(-30, 30)), At(540, 280), At(-90, 280)];
        Vec3[] centres = [At(170, -100), At(170, 100), At(350, -100), At(350, 100)];
        _random.Shuffle(centres.AsSpan());
        Zones = [.. centres.Take(1 + _random.NextInt(3)).Select(Zone)];
        double spacing = Math.Ceiling(4 + (7.5 * Noise) + Between(0, 3));
        Vec3 forbidden = Anywhere(place => Outline.Contains(Zones[0], place) && Outline.Distance(Zones[0], place) > 3);
        Pad = Flaw == Flaw.PadInZone ? forbidden : _random.NextInt(2) == 0 ? At(0, Between(70, 150)) : null;
        IsCharged = _random.NextInt(3) == 0;
        string service = IsCharged ? "charge: 3min" : Invariant($"swap: {Between(30, 90)}s");
        string at = Pad is Vec3 pad ? $"at: {Point(pad, 0)}, " : "";
        Text = Invariant($$"""
            taskswarm: 1
            kind: formation-flight
            name: random-{{seed}}
            seed: {{seed}}
            duration: 12h
            network: { latency: 20ms, jitter: 5ms, loss: {{_random.NextInt(2)}}% }
            control: { tick: 100ms, sample: 500ms, beacon: 500ms, leaderTimeout: 3s }
            wind: { mean: [{{Between(-3, 3)}}, {{Between(-3, 3)}}, 0], gust: {{Between(0, 2)}}m/s }
            drones:
            {{string.Join("\n", types.Select(type => Invariant($"  - {{ {type}, start: {{ spacing: {spacing} }} }}")))}}
            pads: [{ {{at}}places: {{1 + _random.NextInt(3)}}, {{service}} }]
            fence: { ceiling: 80m, area: {{Corners(Fence)}}, keepOut: [{{string.Join(", ", Zones.Select(Corners))}}] }
            {{(IsSearch ? Search(metres) : Formation(metres, spacing, forbidden))}}

            """);
    }

    public string Text { get; }

    public bool IsSearch { get; }

    public Flaw Flaw { get; }

    /// <summary>The battery of each drone, J.</summary>
    public List<double> Batteries { get; } = [];

    /// <summary>That of the worst receiver, m.</summary>
    public double Noise { get; private set; }

    public Vec3[] Fence { get; }

    public Vec3[][] Zones { get; }

    /// <summary>Null if drones are served where they started.</summary>
    public Vec3? Pad { get; }

    /// <summary>Whether the pad charges an empty battery in three minutes; otherwise it swaps it.</summary>
    public bool IsCharged { get; }

    public Vec3[] Area { get; private set; } = [];

    public double Swath { get; private set; }

    public List<Vec3> Waypoints { get; } = [];

    public int Slots { get; private set; }

    /// <summary>No slot is farther from the origin of the formation, m.</summary>
    public double Radius { get; private set; }

    /// <summary>Whether a place is within the fence, outside the zones, and so many metres from both.</summary>
    public bool IsFree(Vec3 place, double margin = 0) =>
        Outline.Contains(Fence, place) && !Zones.Any(zone => Outline.Contains(zone, place))
        && (margin <= 0 || Zones.Append(Fence).All(outline => Outline.Distance(outline, place) > margin));

    private static Vec3 At(double x, double y) => new(Math.Round(x, 1), Math.Round(y, 1), 0);

    private static string Point(Vec3 place, double height) => Invariant($"[{place.X}, {place.Y}, {height}]");

    private static string Corners(Vec3[] outline) =>
        $"[{string.Join(", ", outline.Select(corner => Invariant($"[{corner.X}, {corner.Y}]")))}]";

    private double Between(double low, double high) => Math.Round(_random.NextUniform(low, high), 1);

    private T Any<T>(params T[] choices) => choices[_random.NextInt(choices.Length)];

    private Vec3 Anywhere(Func<Vec3, bool> suits) =>
        Enumerable.Range(0, 100_000).Select(_ => At(Between(60, 450), Between(-200, 200))).First(suits);

    /// <summary>At 6 kg for each square metre of rotors, hovering takes 96 W/kg, and 8 W for the avionics. A battery
    /// for 30 s gets no drone 400 m away and back.</summary>
    private string AddType()
    {
        (int count, double mass, double noise) = (1 + _random.NextInt(3), Between(0.9, 6), Any(0.03, 0.2, 0.7, 1.5));
        double joules = Math.Round(((96 * mass) + 8) * (Flaw == Flaw.OutOfReach ? 30 : _endurance * Between(0.8, 1.2)));
        Batteries.AddRange(Enumerable.Repeat(joules, count));
        int slots = IsSearch ? count : Math.Min(count, Any(1, 2, 2));
        (Noise, Slots) = (Math.Max(Noise, noise), Slots + slots);
        return Invariant($"count: {count}, mass: {mass}kg, rotorArea: {mass / 6:0.###}, battery: {joules}J, ")
            + Invariant($"slots: {slots}, maxSpeed: {Between(9, 16)}, maxAcceleration: {Between(3, 6)}, ")
            + Invariant($"gps: {{ noise: {noise}m, delay: {Any(100, 200)}ms }}");
    }

    /// <summary>A U, an L or a star, turned at random.</summary>
    private Vec3[] Zone(Vec3 centre)
    {
        (double size, double angle, double w) = (Between(30, 55), Between(0, 6.3), Between(0.3, 0.7));
        (double X, double Y)[] corners = Any<(double, double)[]>(
            [(-1, -1), (1, -1), (1, 1), (w, 1), (w, -w), (-w, -w), (-w, 1), (-1, 1)],
            [(-1, -1), (1, -1), (1, -w), (-w, -w), (-w, 1), (-1, 1)],
            [(-1, -1), (0, -w), (1, -1), (w, 0), (1, 1), (0, w), (-1, 1), (-w, 0)]);
        (double sin, double cos) = (size * Math.Sin(angle), size * Math.Cos(angle));
        return [.. corners.Select(c => At(centre.X + (c.X * cos) - (c.Y * sin), centre.Y + (c.X * sin) + (c.Y * cos)))];
    }

    /// <summary>The area has some 140,000 square metres outside the zones.</summary>
    private string Search(double metres)
    {
        Area = [At(60, -200), At(450, -200), At(450, 200), At(Between(200, 300), Between(120, 190)), At(60, 200)];
        Swath = Math.Round(140_000 / (0.9 * metres * Batteries.Count), 2);
        return Invariant($"search: {{ area: {Corners(Area)}, swath: {Swath}m, speed: {_speed}, height: {Height} }}");
    }

    private string Formation(double metres, double spacing, Vec3 forbidden)
    {
        Radius = spacing * Math.Max(1.5, Slots / 2);
        for (Vec3 last = Vec3.Zero; metres > 0; last = Waypoints[^1])
        {
            Waypoints.Add(Anywhere(place => place.DistanceTo(last) > 100 && IsFree(place, Radius + 3 + (4 * Noise))));
            metres -= Waypoints[^1].DistanceTo(last);
        }

        Waypoints[1] = Flaw == Flaw.WaypointInZone ? forbidden : Waypoints[1];
        string waypoints = string.Join(", ", Waypoints.Select(place => Point(place, Height + Between(-10, 10))));
        return Invariant($$"""
            formations: { shape: { shape: {{Any("vee", "line", "grid", "circle")}}, spacing: {{spacing}}m } }
            mission:
              at: [0, 0, {{Height}}]
              legs: [{ formation: shape, speed: {{_speed}}, waypoints: [{{waypoints}}] }, { land: home }]
            """);
    }
}
