using System.Diagnostics;
using System.Globalization;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.Benchmarks;

/// <summary>
/// Travel times on public instances of CityFlow, beside those that CityFlow reaches with the same control, and the time
/// that a run takes on one thread. <c>--set DIR</c> (with <c>best_known.csv</c> and <c>instances/</c>),
/// <c>--only PREFIX</c>, <c>--policy FILE</c> for learned control, <c>--repeats N</c>.
/// </summary>
internal static class TrafficWorkload
{
    /// <summary>The name on the command line.</summary>
    public const string Name = "traffic";

    /// <summary>Controls of CityFlow's table, with the strategy and the interval that repeat them.</summary>
    private static readonly (string Control, string Strategy, int Every)[] Controls =
    [
        ("fixed", "fixed-time", 10), ("maxpressure", "max-pressure", 10), ("maxpressure15", "max-pressure", 15),
        ("maxpressure20", "max-pressure", 20),
    ];

    /// <summary>Prints a table of all instances, and the mean of the auction beside the best control.</summary>
    /// <returns>0 if all travel times are within 1% of CityFlow's, else 1.</returns>
    public static int Run(string? folder, string only, string? policy, int repeats)
    {
        folder ??= Path.Combine("..", "shared", "benchmarks", "traffic");
        string[][] rows = [.. File.ReadLines(Path.Combine(folder, "best_known.csv")).Skip(1).Select(l => l.Split(','))];
        var gaps = new List<double>();
        var ratios = new List<double>();
        Row("instance", "control", "travel time, s", "CityFlow, s", "difference", "run, s", "CityFlow's run, s");
        Row([.. Enumerable.Repeat("---", 7)]);
        foreach (IGrouping<string, string[]> instance in rows
            .Where(r => r[0].StartsWith(only, StringComparison.Ordinal)).GroupBy(r => r[0]))
        {
            string scenario = Import(Path.Combine(folder, "instances"), instance.Key);
            double Compare(string control, double known, string knownSeconds, string strategy, params string[] set)
            {
                (double travel, double seconds) = Measure(scenario, repeats, strategy, set);
                string change = Change(travel / known);
                Row(instance.Key, control, Text(travel), Text(known), change, Text(seconds), knownSeconds);
                return travel / known;
            }

            foreach ((string control, string strategy, int every) in Controls)
            {
                string[] known = instance.Single(r => r[2] == control);
                gaps.Add(Compare(control, Number(known[3]), known[6], strategy, $"signals.every={every}s") - 1);
            }

            double best = instance.Min(r => Number(r[3]));
            ratios.Add(Compare("auction", best, "", "auction"));
            if (policy is not null)
            {
                string file = Path.GetFullPath(policy);
                Compare("learned", best, "", "learned", $"learning.policy='{file}'", "learning.actions=best");
            }
        }

        Console.WriteLine(
            $"largest difference from CityFlow {Change(1 + gaps.MaxBy(Math.Abs))}, auction to the best control "
            + $"{Change(ratios.Average())} on average");
        return gaps.All(gap => Math.Abs(gap) <= 0.01) ? 0 : 1;
    }

    private static void Row(params string[] cells) => Console.WriteLine($"| {string.Join(" | ", cells)} |");

    private static string Text(double value) => value.ToString("0.00", CultureInfo.InvariantCulture);

    private static string Change(double ratio) =>
        (Math.Round(ratio - 1, 4) + 0.0).ToString("+0.00%;-0.00%", CultureInfo.InvariantCulture);

    private static string Import(string folder, string instance)
    {
        string Find(string name) => Directory.GetFiles(folder, name + ".json*").Single();
        ImportResult imported = Shipped.Importer("cityflow").ImportFile(
            Find("roadnet_" + instance.Split('-')[0]), Find("flow_" + instance));
        return imported.Scenario ?? throw new InvalidDataException(imported.Problems[0].ToString());
    }

    /// <summary>The mean travel time, and the shortest time of a run, both in seconds.</summary>
    private static (double Travel, double Seconds) Measure(
        string scenario, int repeats, string strategy, params string[] set)
    {
        ScenarioResult loaded = Shipped.Loader.LoadText(
            "city.yaml", scenario, ScenarioOverrides.None with { Strategy = strategy, Set = set });
        Simulation simulation = loaded.Simulation ?? throw new InvalidDataException(loaded.Problems[0].ToString());
        (double travel, double seconds) = (0, double.PositiveInfinity);
        for (int i = 0; i < repeats; i++)
        {
            long start = Stopwatch.GetTimestamp();
            RunResult result = SequentialHost.Run(simulation);
            seconds = Math.Min(seconds, Stopwatch.GetElapsedTime(start).TotalSeconds);
            travel = result.Metrics.Find("traffic.travel.seconds.mean")!.Value;
        }

        return (travel, seconds);
    }

    private static double Number(string text) => double.Parse(text, CultureInfo.InvariantCulture);
}
