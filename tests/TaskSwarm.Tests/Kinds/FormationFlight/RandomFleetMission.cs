using static System.FormattableString;

namespace TaskSwarm.Tests.Kinds.FormationFlight;

/// <summary>Random missions in calm air, in which the drones differ in what they need: by their slots, pads and types.
/// </summary>
internal sealed class RandomFleetMission(Random random)
{
    private static readonly string[] Shapes = ["wall", "wall", "line", "vee", "grid", "circle", "column"];

    private readonly int _count = random.Next(3) == 0 ? random.Next(10, 25) : random.Next(2, 10);
    private readonly int _reach = random.Next(60, 250);

    public static string Of(int seed) => new RandomFleetMission(new Random(seed)).Sections();

    private bool OneIn(int chances) => random.Next(chances) == 0;

    private string Sections()
    {
        int spares = _count > 3 && OneIn(4) ? random.Next(1, 3) : 0;
        bool hasGroups = spares == 0 && _count > 3 && OneIn(5);
        string Names(int from, int to) =>
            string.Join(", ", Enumerable.Range(from + 1, to - from).Select(drone => Invariant($"drone-{drone:00}")));
        string groups = $"[{{ name: a, drones: [{Names(0, 2)}] }}, {{ name: b, drones: [{Names(2, _count)}] }}]";
        List<string> legs = hasGroups ? [Leg(), Leg("group: a, "), Leg("group: b, ")] : [OneIn(5) ? Visit() : Leg()];
        legs.AddRange(random.Next(6) switch
        {
            0 => [Leg()],
            1 => [Visit()],
            2 => ["{ land: home }", Leg()],
            _ => [],
        });
        legs.AddRange(random.Next(6) switch
        {
            0 => [],
            1 => ["{ land: here }"],
            _ => ["{ land: home }"],
        });
        string mast = Invariant($"{{ name: m, cylinder: [-70, {random.Next(40)}, 0], radius: 8m, height: 14m }}");
        string hill = Invariant($"[{_reach}, 0, {random.Next(-30, 12)}]");
        return Invariant($$"""
            drones: {{Drones(spares)}}
            control: { tick: 200ms }
            obstacles: [{{(OneIn(4) ? mast : "")}}]
            formations:
              wall: { shape: custom, offsets: [{{Wall(random.Next(2 + (_count / 8), 6))}}] }
              line: { shape: line, spacing: {{random.Next(8, 20)}}m }
              vee: { shape: vee }
              grid: { shape: grid, spacing: {{random.Next(8, 30)}}m }
              circle: { shape: circle }
              column: { shape: column }
            mission:
              at: {{Place()}}
              ground: [{{(OneIn(4) ? hill : "")}}]
              groups: {{(hasGroups ? groups : "[]")}}
              legs: [{{string.Join(", ", legs)}}]
            """);
    }

    private string Drones(int spares)
    {
        string start = Invariant($"start: {{ spacing: {(OneIn(4) ? 25 : 6)}m }}");
        string Type(int count, int slots) =>
            Invariant($"{{ count: {count}, slots: {slots}, mass: {random.Next(8, 40) * 100}g, {start} }}");
        return OneIn(4)
            ? $"[{Type(1, 1)}, {Type(_count - 1, _count - 1 - spares)}]"
            : Type(_count, _count - spares);
    }

    private string Wall(int width) => string.Join(
        ", ", Enumerable.Range(0, _count).Select(i => Invariant($"[0, {8 * (i % width)}, {8 * (i / width)}]")));

    private string Leg(string group = "") =>
        Invariant($"{{ {group}formation: {Shapes[random.Next(Shapes.Length)]}, speed: {random.Next(3, 11)}m/s, ")
        + Invariant($"hold: {random.Next(OneIn(2) ? 150 : 10)}s, ")
        + $"waypoints: [{(group == "" && OneIn(3) ? "" : Some(2, Place))}] }}";

    private string Visit() => $"{{ visit: [{Some(2 * _count, () => $"{{ at: {Place()}, stay: 5s }}")}] }}";

    private string Place() =>
        Invariant($"[{random.Next(_reach)}, {random.Next(-_reach, _reach)}, {random.Next(25, 70)}]");

    private string Some(int most, Func<string> one) =>
        string.Join(", ", Enumerable.Range(0, 1 + random.Next(most)).Select(_ => one()));
}
