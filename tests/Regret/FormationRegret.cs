using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Random;
using static TaskSwarm.Regret.Written;

namespace TaskSwarm.Regret;

/// <summary>
/// A mission of drones: formations, or with every third seed a search. The loss is the time that it takes in seconds,
/// plus penalties for missed slots, fallen drones and area that was not searched.
/// </summary>
internal abstract class MissionRegret(bool hasLoss) : RegretKind
{
    /// <summary>Each drone is simulated twenty times a second, so a run with more takes seconds.</summary>
    private const int MaxInFormation = 48;

    /// <summary>A search lasts several times as long as a formation.</summary>
    private const int MaxInSearch = 16;

    private const double PerMishap = 100;
    private const double ForWholeArea = 1000;

    private static readonly string[] Shapes = ["vee", "line", "column", "circle", "grid"];

    public override IReadOnlyList<string> Rules => [Plain, "static", "priority", "load-balancing"];

    public static bool IsSearch(int seed) => seed % 3 == 0;

    protected override RegretCase Draw(int seed, RandomStream random, ScenarioLimits limits)
    {
        bool isSearch = IsSearch(seed);
        bool isScattered = seed / 3 % 2 == 1;
        int most = Math.Min(limits.MaxAgents, isSearch ? MaxInSearch : MaxInFormation);
        int drones = limits.HasFlightSite
            ? random.LogBetween(3, limits.MaxAgents)
            : random.LogBetween(hasLoss ? 3 : 2, most);
        int slower = random.OneIn(3) ? random.Between(1, drones / 2) : 0;
        bool hasSpare = !isSearch && slower == 0 && drones > 2 && random.OneIn(3);
        bool hasWind = random.OneIn(3);

        double side = Math.Sqrt(drones) * random.LogUniform(15, limits.HasFlightSite ? 20 : 60);
        string start = isScattered ? Text($"scatter: {side:0}m") : Text($"spacing: {random.Between(4, 8)}m");
        FlightSite? site = limits.HasFlightSite ? new FlightSite(random, drones, padsReach: (int)(side / 2)) : null;
        string battery = site is not null && random.OneIn(4) ? Text($", battery: {random.Between(6, 16)}Wh") : "";
        string[] types =
        [
            Text($"count: {drones - slower}, start: {{ {start} }}{battery}")
                + (hasSpare ? Text($", slots: {drones - 1}") : ""),
            Text($"count: {slower}, start: {{ {start} }}, mass: 2kg, battery: 90Wh")
                + Text($", maxSpeed: {random.Between(9, 11)}m/s"),
        ];
        int breeze = site is null ? 3 : 6;
        string wind = Text($"wind: {{ mean: [{Place(random, breeze)}, 0], gust: {random.Between(0, 2)}m/s }}\n");
        string crash = Text(
            $"{{ at: {random.Between(5, 15)}s, crash: drone-{random.Between(1, drones):00}, permanent: true }}");
        string text = Text($"taskswarm: 1\nkind: formation-flight\nname: mission\nseed: {seed}\nduration: 10min\n")
            + DrawNetwork(random, far: "drone-02") + limits.AllocationLine()
            + $"drones:\n{Lines(types.Take(slower > 0 ? 2 : 1))}"
            + (hasWind ? wind : "") + (hasLoss ? $"faults: [{crash}]\n" : "")
            + (isSearch ? Search(random, drones) : site?.Text ?? Formations(random));
        string traits = Text($"{drones} drones, {(isSearch ? "search" : "formations")}")
            + (isScattered ? ", scattered" : ", from pads") + (slower > 0 ? ", two types" : "")
            + (hasSpare ? ", a spare" : "") + (hasWind ? ", wind" : "")
            + site?.Traits + (battery.Length > 0 ? ", small batteries" : "");
        return new RegretCase(traits, text, Loss);
    }

    private static double Loss(MetricSet metrics) => metrics.At.Seconds
        + (PerMishap * ((metrics.Find("formation.slots.missed") ?? 0) + metrics.Values["drones.fallen"]))
        + (ForWholeArea * (1 - (metrics.Find("search.coverage") ?? 1)));

    private static string Place(RandomStream random, int reach) =>
        Text($"{random.Between(-reach, reach)}, {random.Between(-reach, reach)}");

    /// <summary>A course and a landing take the same time under every rule, so regret sees them in only some missions.
    /// </summary>
    private static string Formations(RandomStream random)
    {
        int height = random.Between(12, 30);
        bool hasCourse = random.OneIn(3);
        int count = random.Between(hasCourse ? 1 : 2, hasCourse ? 2 : 3);
        string Course() => Text($", waypoints: [[{Place(random, 60)}, {height}], [{Place(random, 60)}, {height}]]")
            + Text($", speed: {random.Between(4, 8)}m/s");
        IEnumerable<string> formations = Enumerable.Range(0, count).Select(
            f => Text($"  f{f}: {{ shape: {random.Pick(Shapes)}, spacing: {random.Between(6, 15)}m }}\n"));
        IEnumerable<string> legs =
            Enumerable.Range(0, count).Select(f => Text($"formation: f{f}") + (hasCourse ? Course() : ""));
        return $"formations:\n{string.Concat(formations)}"
            + Text($"mission:\n  at: [{Place(random, random.LogBetween(10, 150))}, {height}]\n")
            + $"  legs:\n{Lines(hasCourse ? legs.Append("land: home") : legs, indent: 4)}";
    }

    /// <summary>Each drone has 100 to 500 m of strips. The sensor never fails: a run that overlooks a target saves the
    /// visit to it, and would win by chance.</summary>
    private static string Search(RandomStream random, int drones)
    {
        int swath = random.Between(12, 25);
        double side = Math.Sqrt(drones * swath * random.LogUniform(100, 500));
        double aspect = random.LogUniform(0.6, 1.6);
        int east = (int)(side * aspect);
        int north = (int)(side / aspect);
        IEnumerable<string> targets = Enumerable.Range(0, random.Between(1, 4))
            .Select(_ => Text($"[{random.Between(5, east - 5)}, {random.Between(5, north - 5)}]"));
        return Text($$"""
            search:
              area: [[0, 0], [{{east}}, 0], [{{east}}, {{north}}], [0, {{north}}]]
              swath: {{swath}}m
              sensors: [{ name: camera, detection: 100% }]
              targets: [{{string.Join(", ", targets)}}]

            """);
    }
}

internal sealed class FormationRegret() : MissionRegret(hasLoss: false)
{
    public override string Name => "formation-flight";
}

/// <summary>What the loss of a drone costs depends on the slot that it happened to hold, which no strategy can know.
/// </summary>
internal sealed class LostDroneRegret() : MissionRegret(hasLoss: true)
{
    public override string Name => "formation-flight-with-loss";

    public override bool HasGoal => false;
}
