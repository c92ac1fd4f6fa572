using System.Collections.Concurrent;
using TaskSwarm.Regret;
using static System.FormattableString;

namespace TaskSwarm.Benchmarks.Quality;

/// <summary>Whether the worst response of a steady stream grows with its length, as it does if a task starves. Chance
/// makes it grow too, which <c>fifo</c> shows.</summary>
internal static class StreamsWorkload
{
    public const string Name = "streams";

    private const double ShortShare = 0.25;
    private const double MaxGrowth = 2;
    private const double MinBounded = 0.95;

    /// <returns>0 if the default meets its goal; 1 if it does not; 2 for an unknown name.</returns>
    public static int Run(Func<string, string?> option, Func<string, int, int> number)
    {
        CrewRegret[] all = [.. RegretKind.All.OfType<CrewRegret>()];
        string[] known = [.. all.Select(kind => kind.Name)];
        string[] names = option("--kind")?.Split(',') ?? known;
        if (!RegretWorkload.AreKnown("--kind", names, known))
        {
            return 2;
        }

        ScenarioLimits limits = ScenarioLimits.Harsh with
        {
            MaxAgents = Math.Max(2, number("--agents", 12)),
            MaxTasks = Math.Max(200, number("--tasks", 2000)),
            StreamLoad = Math.Max(1, number("--load", 80)) / 100.0,
        };
        if (option("--print") is not null)
        {
            Console.WriteLine(all.First(kind => names.Contains(kind.Name)).Draw(number("--print", 1), limits).Text);
            return 0;
        }

        int[] seeds = [.. Enumerable.Range(number("--first", 1001), Math.Max(1, number("--count", 40)))];
        Console.WriteLine("| kind | streams | worst response at most doubles | under fifo |");
        Console.WriteLine("|---|---:|---:|---:|");
        bool holds = true;
        foreach (CrewRegret kind in all.Where(kind => names.Contains(kind.Name)))
        {
            (Worst Default, Worst Fifo)[] measured =
            [
                .. Partitioner.Create(seeds, loadBalance: true).AsParallel()
                    .Select(seed => Measure(kind, seed, limits)),
            ];
            double bounded = measured.Average(one => one.Default.IsBounded ? 1.0 : 0);
            double byFifo = measured.Average(one => one.Fifo.IsBounded ? 1.0 : 0);
            Console.WriteLine(Invariant($"| {kind.Name} | {seeds.Length} | {bounded:0.# %} | {byFifo:0.# %} |"));
            holds &= bounded >= MinBounded;
        }

        return holds ? 0 : 1;
    }

    /// <summary>Lists a stream on the standard error if its worst response grows too much.</summary>
    private static (Worst Default, Worst Fifo) Measure(CrewRegret kind, int seed, ScenarioLimits limits)
    {
        RegretTrial whole = kind.TrialOf(seed, limits);
        RegretTrial beginning = kind.TrialOf(seed, limits with { StreamShare = ShortShare });
        var bidding = new Worst(beginning.RunDefault().Longest, whole.RunDefault().Longest);
        var fifo = new Worst(beginning.RunRule("fifo").Longest, whole.RunRule("fifo").Longest);
        if (!bidding.IsBounded)
        {
            Console.Error.WriteLine(Invariant($"{kind.Name} {seed}: {bidding}, under fifo {fifo} ({whole.Traits})"));
        }

        return (bidding, fifo);
    }

    /// <summary>The worst response times in the beginning of a stream and in all of it, in seconds.</summary>
    private readonly record struct Worst(double Beginning, double Whole)
    {
        public bool IsBounded => double.IsFinite(Beginning) && Whole <= MaxGrowth * Beginning;

        public override string ToString() => Invariant($"from {Beginning:G3} s to {Whole:G3} s");
    }
}
