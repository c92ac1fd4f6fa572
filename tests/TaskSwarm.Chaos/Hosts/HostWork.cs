using static System.FormattableString;

namespace TaskSwarm.Chaos.Hosts;

/// <summary>A stored run or a job.</summary>
/// <param name="Name">Its name for <c>--work</c>.</param>
/// <param name="CommandOf">Its command line for a <see cref="Size"/>, without the options of a cluster.</param>
internal sealed record HostWork(string Name, Func<int, string[]> CommandOf)
{
    public const string FlockFile = "flock.yaml";

    public const string Flock = """
        taskswarm: 1
        kind: formation-flight
        name: flock
        duration: 300s
        network: { latency: 50ms }
        drones: { count: 12, start: { at: [0, 0, 50], spacing: 8m, scatter: 1000m } }
        control: { law: flocking, tick: 200ms, sample: 1s, separation: 0m }
        flock: { arena: 1200m, height: 50m }
        """;

    /// <summary>A run that mostly waits for its exchange, and so takes little processor time.</summary>
    public static readonly HostWork Divided = new("divided-run", static size => Flight(12, 150 * size))
    {
        StaysDivided = true,
    };

    /// <summary>A run with so much state that each node writes its own part of a snapshot to the store.</summary>
    public static readonly HostWork Large = new("large-run", static size => [.. Flight(1500, 20 * size), "--regions=3"])
    {
        StaysDivided = true,
    };

    /// <summary>A run that may move to one node.</summary>
    public static readonly HostWork Run = new("run", static size => Flight(12, 3000 * size));

    public static readonly HostWork Sweep = new(
        "sweep",
        static size => ["sweep", FlockFile, "--set", "drones.count=8,12", "--seeds", Invariant($"1..{12 * size}")]);

    public bool StaysDivided { get; init; }

    /// <summary>A factor on its length, for machines on which it ends before a fault can strike.</summary>
    public int Size { get; init; } = 1;

    public string[] Command => CommandOf(Size);

    public bool IsRun => Command[0] == "run";

    private static string[] Flight(int drones, int seconds) =>
        ["run", FlockFile, "--set", Invariant($"drones.count={drones}"), "--duration", Invariant($"{seconds}s")];
}
