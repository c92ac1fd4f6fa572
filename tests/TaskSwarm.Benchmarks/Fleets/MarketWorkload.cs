using TaskSwarm.Kernel.Runs;
using TaskSwarm.Regret;
using TaskSwarm.Scenarios.Format;
using static System.FormattableString;

namespace TaskSwarm.Benchmarks.Fleets;

/// <summary>What bids alone cost against the rule <c>central</c>, on the same days: in money, in orders, and in
/// processor time. Days run one after the other, on one thread.</summary>
internal static class MarketWorkload
{
    public const string Name = "market";

    private static readonly int[] Sizes = [60, 80, 100, 120, 150, 180, 220, 260, 320, 400];

    /// <param name="only">The beginning of the names of the rows to measure.</param>
    /// <param name="first">The first seed.</param>
    /// <param name="count">The days of a row whose orders are known in the morning; the others have three or six
    /// times as many.</param>
    public static int Run(string only, int first, int count)
    {
        Console.Error.WriteLine("Bids relative to a central plan, as means over a number of random days of each sort.");
        Console.WriteLine("| days | number | cost | worst | orders in time | processor time | messages |");
        Console.WriteLine("|---|---:|---:|---:|---:|---:|---:|");
        foreach ((string name, IEnumerable<string> days) in Rows(first, count)
            .Where(row => row.Name.StartsWith(only, StringComparison.Ordinal)))
        {
            (Outcome Bids, Outcome Central)[] pairs =
                [.. days.Select(day => (Outcome.Of(day), Outcome.Of(day, "allocation.rule=central")))];
            double[] excess = [.. pairs.Select(pair => (pair.Bids.CostOfOrder / pair.Central.CostOfOrder) - 1)];
            double Ratio(Func<Outcome, double> figure) =>
                pairs.Sum(pair => figure(pair.Bids)) / pairs.Sum(pair => figure(pair.Central));
            Console.WriteLine(
                Invariant($"| {name} | {pairs.Length} | {excess.Average():+0.0%;-0.0%} | {excess.Max():+0.0%;-0.0%} ")
                + Invariant($"| {Ratio(run => run.InTime):0.0%} | {Ratio(run => run.Seconds):0.0} times ")
                + Invariant($"| {Ratio(run => run.Messages):0} times |"));
        }

        return 0;
    }

    private static IEnumerable<(string Name, IEnumerable<string> Days)> Rows(int first, int count)
    {
        foreach (MarketShape shape in Enum.GetValues<MarketShape>())
        {
            yield return (
                "morning, " + shape.ToString().ToLowerInvariant(),
                Enumerable.Range(0, count)
                    .Select(i => new MarketDay(shape, Sizes[i % Sizes.Length], first + i).Text()));
        }

        IEnumerable<int> seeds = Enumerable.Range(first, 3 * count);
        IEnumerable<int> busy = Enumerable.Range(first, int.MaxValue - first)
            .Where(seed => Workload.Of(seed) is { IsOverload: true, Arrivals: not Arrivals.AtTheStart })
            .Take(3 * count);
        yield return ("arrivals from the depot", seeds.Select(seed => new ArrivalDay(seed, 0, 0).Text()));
        yield return ("arrivals with pickups", seeds.Select(seed => new ArrivalDay(seed, 1, 0).Text()));
        yield return ("arrivals and a breakdown", seeds.Select(seed => new ArrivalDay(seed, 0, 1).Text()));
        yield return (
            "arrivals in a mixed fleet",
            Enumerable.Range(first, 6 * count).Select(seed => new CourierDay(seed).Text()));
        yield return ("arrivals in an overload", busy.Select(seed => new LogisticsRegret().Draw(seed).Text));
    }

    /// <param name="CostOfOrder">The cost for each order that was served.</param>
    /// <param name="InTime">The orders that were served, less the late stops.</param>
    /// <param name="Seconds">Processor time.</param>
    /// <param name="Messages">Those of the negotiation.</param>
    private sealed record Outcome(double CostOfOrder, double InTime, double Seconds, double Messages)
    {
        public static Outcome Of(string day, params string[] set)
        {
            TimeSpan before = Environment.CpuUsage.TotalTime;
            ScenarioResult loaded = Shipped.Loader.LoadText("day.yaml", day, new ScenarioOverrides { Set = set });
            RunResult run = SequentialHost.Run(
                loaded.Simulation ?? throw new InvalidDataException($"{loaded.Problems[0]}\n{day}"));
            if (run is not { Outcome: RunOutcome.Completed, Violations.Count: 0 })
            {
                throw new InvalidOperationException($"A run went wrong: {string.Join("; ", run.Violations)}\n{day}");
            }

            IReadOnlyDictionary<string, double> metrics = run.Metrics.Values;
            double served = metrics["requests.served"];
            return new Outcome(
                metrics["cost.total"] / served, served - metrics["stops.late"],
                (Environment.CpuUsage.TotalTime - before).TotalSeconds, metrics["negotiation.messages"]);
        }
    }
}
