using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Time;
using static System.FormattableString;

namespace TaskSwarm.Logistics;

/// <summary>What the summary of a fleet says of its stops, its day and its plan.</summary>
internal sealed class FleetSummaryRules : SummaryRules
{
    /// <summary>A stop can be late although its order was not done, or not counted by the version that stored the run.
    /// </summary>
    public override (long Count, string Noun)? Late(MetricSet metrics, int tasks) =>
        tasks == 0 && metrics.Find(FleetMetrics.StopsLate) is double stops ? ((long)stops, "stop") : null;

    /// <summary>The day ends with its last vehicle, even if the run goes on for orders that stay open.</summary>
    public override double? EndOfWorkSeconds(MetricSet metrics) => metrics.Find(FleetMetrics.VehiclesBackSeconds);

    /// <summary>Null for a plan that was driven as it is, and for runs of versions that did not record it.</summary>
    public override string? Planning(MetricSet metrics) =>
        (metrics.Find(FleetMetrics.PlanningDisclosed), metrics.Find(FleetMetrics.PlanningCentral)) switch
        {
            (null, _) => null,
            (_, > 0) => "central",
            ( > 0, _) => "disclosed in groups",
            _ => metrics.Find(FleetMetrics.PlanMoved) is null ? "bids only" : "given plan, then bids",
        };

    public override IEnumerable<(string Name, string Text)> Lines(MetricSet metrics)
    {
        if (metrics.Find(FleetMetrics.PlanMoved) is double moved)
        {
            string orders = moved == 1 ? "1 order" : Invariant($"{moved:N0} orders");
            yield return ("plan", $"{orders} moved to another vehicle");
        }

        if (QueueLine(metrics) is { } queues)
        {
            yield return ("queues", queues);
        }

        if (metrics.Find(FleetMetrics.RidesLate) is double late
            && metrics.Find(FleetMetrics.RidesSeconds.Mean) is double mean)
        {
            double longest = metrics.Values[FleetMetrics.RidesSeconds.Max];
            string tooLong = late > 0 ? Invariant($"; {late:N0} too long") : "";
            yield return ("rides", $"{Span(mean)} on average, {Span(longest)} at most{tooLong}");
        }

        if (metrics.Find(FleetMetrics.NegotiationMessages) is > 0 and var messages
            && metrics.Find(FleetMetrics.PlanningDisclosed) == 0)
        {
            double megabytes = metrics.Values[FleetMetrics.NegotiationBytes] / 1e6;
            double seconds = metrics.Values[FleetMetrics.NegotiationSeconds];
            yield return (
                "negotiation",
                Invariant($"{messages:N0} messages, {megabytes:#,0.0##} MB, {seconds:#,0.##} simulated seconds"));
        }
    }

    /// <summary>The time in all queues, and the place with the longest wait; null without queues.</summary>
    private static string? QueueLine(MetricSet metrics)
    {
        const string Prefix = "place.";
        const string Suffix = ".wait.max.seconds";
        if (metrics.Find(FleetMetrics.QueuesWaitSeconds) is not double total)
        {
            return null;
        }

        (string name, double longest) =
            metrics.Values.Where(metric => metric.Key.EndsWith(Suffix, StringComparison.Ordinal)).MaxBy(m => m.Value);
        return total == 0
            ? "no vehicle had to wait"
            : $"{Span(total)} in all; the longest wait was {Span(longest)}, at {name[Prefix.Length..^Suffix.Length]}";
    }

    private static string Span(double seconds) => SimDuration.FromSeconds(seconds).InWords();
}
