using System.Text;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Scenarios.Format;
using static System.FormattableString;

namespace TaskSwarm.Benchmarks.Quality;

/// <summary>What bids alone cost crews against the rule <c>central</c>, on the same problems and on one thread.
/// </summary>
internal static class CrewMarketWorkload
{
    public const string Name = "crews";

    private const string Area = "area: [[0m, 0m], [1km, 1km]]";
    private const string Makespan = "crew.makespan.seconds";
    private const int TasksPerAgent = 8, Machines = 6, OperationsPerJob = 5;

    private static readonly int[] Sizes = [40, 80, 160, 240, 400];

    private static readonly (string Name, string Kind, string Metric, Func<int, RandomStream, string> Draw)[] Shapes =
    [
        ("robots, makespan", "assignment", Makespan, (tasks, _) => Robots(tasks, "makespan")),
        ("robots, distance", "assignment", "distance.km", (tasks, _) => Robots(tasks, "distance")),
        ("task graphs", "workflow", Makespan, (tasks, _) => Graph(tasks)),
        ("flexible job shops", "manufacturing", Makespan, Shop),
    ];

    /// <param name="first">The first seed.</param>
    /// <param name="count">The problems of each shape.</param>
    public static int Run(int first, int count)
    {
        Console.WriteLine("| problems | number | objective | worst | processor time |");
        Console.WriteLine("|---|---:|---:|---:|---:|");
        foreach ((string name, string kind, string metric, Func<int, RandomStream, string> draw) in Shapes)
        {
            IEnumerable<string> problems = Enumerable.Range(first, count).Select(seed =>
                Invariant($"taskswarm: 1\nkind: {kind}\nname: crew\nseed: {seed}\nduration: 30d\n")
                + draw(Sizes[seed % Sizes.Length], new RandomStream((ulong)seed, "benchmark", Name)));
            (Outcome Bids, Outcome Central)[] pairs =
            [
                .. problems.Select(text =>
                    (Outcome.Of(text, metric), Outcome.Of(text, metric, "allocation.rule=central"))),
            ];
            double[] excess = [.. pairs.Select(pair => (pair.Bids.Objective / pair.Central.Objective) - 1)];
            double seconds = pairs.Sum(pair => pair.Bids.Seconds) / pairs.Sum(pair => pair.Central.Seconds);
            Console.WriteLine(
                Invariant($"| {name} | {count} | {excess.Average():+0.0%;-0.0%} | {excess.Max():+0.0%;-0.0%} ")
                + Invariant($"| {seconds:0.0} times |"));
        }

        return 0;
    }

    private static string Robots(int tasks, string objective) => Invariant($$"""
        allocation: { objective: { {{objective}}: 1 } }
        agents:
          - { name: slow, count: {{tasks / TasksPerAgent / 2}}, {{Area}}, speed: 1m/s }
          - { name: fast, count: {{tasks / TasksPerAgent / 2}}, {{Area}}, speed: 2m/s }
        tasks: [{ name: spot, count: {{tasks}}, {{Area}}, random: { duration: [20s, 200s] } }]
        """);

    private static string Graph(int tasks) => Invariant($$"""
        units:
          - { name: slow, count: {{tasks / TasksPerAgent / 2}}, speed: 1, bandwidth: 100Mbit/s }
          - { name: fast, count: {{tasks / TasksPerAgent / 2}}, speed: 3, bandwidth: 100Mbit/s }
        graph: { tasks: {{tasks}}, ccr: 0.5 }
        """);

    private static string Shop(int tasks, RandomStream random)
    {
        var text = new StringBuilder(Invariant($"machines: [{{ name: m, count: {Machines} }}]\njobs:\n"));
        for (int job = 0; job < tasks / OperationsPerJob; job++)
        {
            text.Append(Invariant($"  - name: j{job}\n    operations:\n"));
            for (int operation = 0; operation < OperationsPerJob; operation++)
            {
                int[] able = random.Shuffled([.. Enumerable.Range(1, Machines)])[..(1 + random.NextInt(3))];
                string[] minutes = Array.ConvertAll(able, _ => Invariant($"{2 + random.NextInt(19)}min"));
                text.Append("      - { on: [").AppendJoin(", ", able.Select(machine => Invariant($"m-{machine}")))
                    .Append("], takes: [").AppendJoin(", ", minutes).Append("] }\n");
            }
        }

        return text.ToString();
    }

    /// <param name="Objective">The value of the shape's metric.</param>
    /// <param name="Seconds">Processor time.</param>
    private sealed record Outcome(double Objective, double Seconds)
    {
        public static Outcome Of(string text, string metric, params string[] set)
        {
            TimeSpan before = Environment.CpuUsage.TotalTime;
            ScenarioResult loaded = Shipped.Loader.LoadText("crew.yaml", text, new ScenarioOverrides { Set = set });
            RunResult run = SequentialHost.Run(
                loaded.Simulation ?? throw new InvalidDataException($"{loaded.Problems[0]}\n{text}"));
            return run is { Outcome: RunOutcome.Completed, Violations.Count: 0, Ledger.IsAllDone: true }
                ? new Outcome(run.Metrics.Values[metric], (Environment.CpuUsage.TotalTime - before).TotalSeconds)
                : throw new InvalidOperationException($"A run went wrong: {string.Join("; ", run.Violations)}\n{text}");
        }
    }
}
