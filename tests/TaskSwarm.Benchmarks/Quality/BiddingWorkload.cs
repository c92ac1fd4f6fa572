using System.Globalization;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Benchmarks.Quality;

/// <summary>The makespans that agents reach on the Standard Task Graphs by bidding over the simulated network, with and
/// without re-auction. Each case is the scenario that <c>import stg</c> writes, with another number of units.</summary>
internal static class BiddingWorkload
{
    public const string Name = "bidding";

    /// <summary>Prints a table.</summary>
    /// <param name="benchmarks">The folder of the public benchmarks; null for that beside the working copy.</param>
    /// <param name="every">One in so many cases is run.</param>
    /// <returns>0 if every task of every case was done without a violation, else 1.</returns>
    public static int Run(string? benchmarks, int every)
    {
        string folder = Path.Combine(benchmarks ?? Path.Combine("..", "shared", "benchmarks"), "dag-stg");
        IReadOnlyDictionary<string, string>[] cases =
            [.. Table.Read(folder, "best_known.csv").Where((_, index) => index % every == 0)];
        Console.WriteLine("| agents that bid | cases | mean gap | worst |\n|---|---:|---:|---:|");
        bool isComplete = true;
        foreach ((string title, string[] set) in new (string, string[])[]
            { ("with re-auction (default)", []), ("without (`rule: plain`)", ["allocation.rule=plain"]) })
        {
            double[] gaps = [.. cases.AsParallel().AsOrdered().Select(row => GapOf(folder, row, set))];
            isComplete &= !gaps.Contains(double.NaN);
            Console.WriteLine(string.Create(
                CultureInfo.InvariantCulture, $"| {title} | {gaps.Length} | {gaps.Average():P2} | {gaps.Max():P1} |"));
        }

        return isComplete ? 0 : 1;
    }

    /// <summary>The relative excess over the best known makespan; NaN if the run went wrong.</summary>
    private static double GapOf(string folder, IReadOnlyDictionary<string, string> row, string[] set)
    {
        string file = Table.Find(folder, row["instance"]);
        ScenarioResult loaded = Shipped.Loader.LoadText(
            file, Shipped.Importer("stg").ImportFile(file).Scenario!,
            new ScenarioOverrides { Set = [$"units[0].count={row["processors"]}", .. set] });
        RunResult run = SequentialHost.Run(
            loaded.Simulation ?? throw new InvalidDataException(loaded.Problems[0].ToString()));
        return run.Ledger.Done == run.Ledger.Count && run.Violations.Count == 0
            ? (run.Metrics.Find("crew.makespan.seconds")!.Value / Table.Number(row["best_makespan"])) - 1
            : double.NaN;
    }
}
