using TaskSwarm.Benchmarks.Quality;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Logistics.Runs;
using TaskSwarm.Scenarios.Format;
using static System.FormattableString;

namespace TaskSwarm.Benchmarks.Fleets;

/// <summary>What further rounds of re-auction gain, and how long they take, where vehicles disclose no route.</summary>
internal static class RoundsWorkload
{
    public const string Name = "rounds";

    private static readonly int[] RoundCounts = [1_000, 10_000, 50_000];

    /// <param name="benchmarks">The folder of the public instances; null for the one beside the clone.</param>
    /// <param name="count">How many of the X instances are run, from the smallest on.</param>
    public static int Run(string? benchmarks, int count)
    {
        string folder = Path.Combine(benchmarks ?? Path.Combine("..", "shared", "benchmarks"), RoutingWorkload.Name);
        Console.WriteLine("| instance | rounds | to the best known | simulated time | messages |");
        Console.WriteLine("|---|---:|---:|---:|---:|");
        foreach (IReadOnlyDictionary<string, string> row in Table.Read(folder, "best_known.csv")
            .Where(row => row["variant"] == "CVRP").Take(count))
        {
            foreach (int rounds in RoundCounts)
            {
                string file = Path.Combine(folder, "instances", row["instance"] + ".vrp");
                Console.WriteLine($"| {row["instance"]} | {Measure(file, rounds, Table.Number(row["best_known"]))} |");
            }
        }

        return 0;
    }

    private static string Measure(string file, int rounds, double bestKnown)
    {
        string text = Shipped.Importer("vrplib").ImportFile(file).Scenario
            ?? throw new InvalidDataException($"{file} is no instance of CVRPLIB.");
        var overrides = new ScenarioOverrides { Set = [Invariant($"reauction.rounds={rounds}")] };
        ScenarioResult loaded = Shipped.Loader.LoadText(file, text, overrides);
        Simulation simulation = loaded.Simulation ?? throw new InvalidDataException(loaded.Problems[0].ToString());
        var planning = new PlanningTime();
        RunResult run =
            SequentialHost.Run(simulation with { CreateReaders = () => [.. simulation.CreateReaders(), planning] });

        IReadOnlyDictionary<string, double> metrics = run.Metrics.Values;
        string gap = run.Ledger.Done == run.Ledger.Count
            ? Invariant($"{(metrics["cost.total"] / bestKnown) - 1:+0.0 %;-0.0 %}")
            : Invariant($"{run.Ledger.Count - run.Ledger.Done} unserved");
        return Invariant(
            $"{metrics["reauction.rounds"]:N0} | {gap} | {planning.Seconds:N0} s | {metrics["network.messages"]:N0}");
    }

    private sealed class PlanningTime : IRunReader
    {
        /// <summary>When the first re-auction has ended.</summary>
        public double? Seconds { get; private set; }

        public void OnEvent(in EventRecord record) =>
            Seconds ??= record.Event is ReauctionEnded ? record.Time.Seconds : null;
    }
}
