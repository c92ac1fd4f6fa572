using TaskSwarm.Kernel.Random;
using static System.FormattableString;
using static TaskSwarm.Regret.Written;

namespace TaskSwarm.Regret;

/// <summary>A random mission in which slots move: by turns an escort of a boat, a course that changes its shape in
/// flight among masts and over a hill, and points that need teams. Some drones lose their GPS.</summary>
internal sealed class RandomEscort(int seed)
{
    private const int Shapes = 3;

    private readonly RandomStream _random = new((ulong)seed, "escorts", "storms");

    public string Scenario()
    {
        int drones = _random.OneIn(12) ? _random.Between(17, 22) : _random.Between(2, 7);
        string mission = (seed % 3) switch
        {
            0 => Escort(),
            1 => Course(),
            _ => Teams(),
        };
        string fleet = seed % 3 == 2
            ? Invariant($"[{{ count: {drones - 1}, skills: [camera] }}, {{ count: 2, skills: [camera, lamp], ")
                + "maxSpeed: 8m/s, start: { at: [0, -40, 0] } }]"
            : Invariant($"{{ count: {drones}, slots: {drones - (drones > 2 ? _random.Between(0, 1) : 0)} }}");
        IEnumerable<string> shapes = Enumerable.Range(0, Shapes).Select(shape =>
            Invariant($"  f{shape}: ")
                + $"{{ shape: {(drones > 7 ? "grid" : _random.Pick("vee", "line", "column", "circle"))}"
            + Invariant($", spacing: {_random.Between(6, 9)}m }}\n"));
        string outage = Invariant($"faults: [{{ at: {_random.Between(5, 40)}s, gps: drone-01, ")
            + Invariant($"for: {_random.Between(3, 20)}s, drift: {_random.LogUniform(0.05, 0.5):0.##}m/s }}]\n");
        return Invariant($"taskswarm: 1\nkind: formation-flight\nname: escort\nseed: {seed}\nduration: 12min\n")
            + $"control: {{ tick: 100ms }}\ndrones: {fleet}\nformations:\n{string.Concat(shapes)}{mission}"
            + Sometimes(3, Invariant($"wind: {{ mean: [{Place(3)}, 0], gust: 1m/s }}\n")) + Sometimes(4, outage);
    }

    private string Sometimes(int oneIn, string text) => _random.OneIn(oneIn) ? text : "";

    private string Place(int reach) => Invariant($"{_random.Between(-reach, reach)}, {_random.Between(-reach, reach)}");

    private static string Mission(string head, IEnumerable<string> legs) =>
        $"mission:\n{head}  legs:\n{Lines(legs.Append("land: home"), indent: 4)}";

    private string Escort()
    {
        string Follow(int shape) => Invariant($"formation: f{shape}, follow: boat, ")
            + Invariant($"offset: [{Place(8)}, {_random.Between(12, 30)}]")
            + Sometimes(2, Invariant($", orbit: {_random.Between(60, 120)}s"));
        string boat = Invariant($"targets: [{{ name: boat, at: [{Place(40)}, 0], speed: {_random.Between(2, 5)}m/s, ")
            + Invariant($"waypoints: [[90, {_random.Between(-40, 40)}, 0], [{Place(70)}, 0]], ")
            + Invariant($"release: {_random.Between(10, 25)}s, range: {_random.Between(90, 200)}m, ")
            + Invariant($"noise: {_random.LogUniform(0.02, 0.3):0.##}m }}]\n");
        string[] legs = _random.Between(1, 4) switch
        {
            1 => [Follow(0)],
            2 => [Follow(0) + ", until: [60, 0, 0]", Follow(1)],
            3 => [Follow(0) + Invariant($", for: {_random.Between(10, 30)}s"), Follow(1) + ", for: 20s"],
            _ => [Follow(0) + ", for: 15s", $"formation: f1, at: [{Place(50)}, 20], orbit: 60s, for: 15s"],
        };
        return boat + Masts() + Mission("", legs);
    }

    private string Course()
    {
        int height = _random.Between(15, 30);
        bool hasHill = _random.OneIn(3);
        string Leg(int shape) => Invariant($"formation: f{shape}, speed: {_random.Between(4, 7)}m/s, waypoints: ")
            + Invariant($"[[{100 * (shape + 1)}, {_random.Between(-30, 30)}, {height}]]")
            + (shape + 1 < Shapes ? ", flyThrough: true" : "") + (hasHill ? ", followGround: true" : "");
        string[] legs = [.. Enumerable.Range(0, Shapes).Select(Leg)];
        legs[0] += Sometimes(4, Invariant($", departure: {_random.Between(10, 60)}s"));
        string[] patrol = _random.OneIn(4) && !hasHill
            ? [Invariant($"formation: f0, repeat: 2, waypoints: [[340, 0, {height}], [300, 30, {height}]]")]
            : [];
        string hill = Invariant($"  ground: [[80, 0, 0], [180, 0, {_random.Between(5, 25)}], [280, 0, 0]]\n");
        return Masts() + Mission(Invariant($"  at: [0, 0, {height}]\n") + (hasHill ? hill : ""), [.. legs, .. patrol]);
    }

    /// <summary>Masts keep 50 m from the waypoints of a course, so that no formation ends in one.</summary>
    private string Masts() => Sometimes(2, "obstacles:\n" + Lines(Enumerable.Range(0, 2).Select(mast =>
        Invariant($"name: mast-{mast}, cylinder: [{50 + (100 * mast)}, {_random.Between(-15, 15)}, 0], ")
        + Invariant($"radius: {_random.Between(1, 5)}m, height: {_random.Between(20, 70)}m"))));

    private string Teams()
    {
        string Point(int number) => Invariant($"{{ at: [{40 + (25 * number)}, {_random.Between(-60, 60)}, 20], ")
            + Invariant($"stay: {_random.Between(2, 10)}s") + _random.Pick(
                " }", ", team: [{ skills: [camera] }, { skills: [lamp] }] }",
                ", skills: [camera], team: [{ offset: [0, -4, 0] }, { offset: [0, 4, 0] }] }");
        return Mission("", [$"visit: [{string.Join(", ", Enumerable.Range(0, _random.Between(2, 6)).Select(Point))}]"]);
    }
}
