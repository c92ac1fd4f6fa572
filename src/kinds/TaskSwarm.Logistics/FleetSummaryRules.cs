using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Time;
using static System.FormattableString;

namespace TaskSwarm.Logistics;

/// <summary>Adds the logistics details to a run's summary: late stops, planning mode, queues, rides and negotiation.
/// </summary>
internal sealed class FleetSummaryRules : SummaryRules
{
    /// <summary>Reports the number of late stops if no order counts as late. That happens if the order of a late stop
    /// was not finished, or if an older version stored the run.</summary>
    public override (long Count, string Noun)? Late(MetricSet metrics, int tasks) =>
        tasks == 0 && metrics.Find(FleetMetrics.StopsLate) is double stops ? ((long)stops, "stop") : null;

    /// <summary>Work ends when the last vehicle is back, even if the run continues because of open orders.</summary>
    public override double? EndOfWorkSeconds(MetricSet metrics) => metrics.Find(FleetMetrics.VehiclesBackSeconds);

    /// <summary>How the routes were planned, in words. Null if a given plan was driven unchanged, or if an older
    /// version stored the run.</summary>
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

        string[] penalties =
        [
            .. from part in new[]
               {
                   (Cost: metrics.Find(FleetMetrics.CostLateness), For: "lateness"),
                   (Cost: metrics.Find(FleetMetrics.CostUnserved), For: "unserved orders"),
               }
               where part.Cost > 0
               select Invariant($"{part.Cost:#,0.##} for {part.For}"),
        ];
        if (penalties.Length > 0)
        {
            yield return ("cost includes", string.Join(" and ", penalties));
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

        if (metrics.Find(CommonMetrics.NegotiationMessages) is > 0 and var messages
            && metrics.Find(FleetMetrics.PlanningDisclosed) == 0)
        {
            double kilobytes = metrics.Values[CommonMetrics.NegotiationBytes] / 1e3;
            string size = kilobytes < 1e3 ? Invariant($"{kilobytes:0} kB") : Invariant($"{kilobytes / 1e3:#,0.#} MB");
            double seconds = Math.Round(metrics.Values[CommonMetrics.NegotiationSeconds], 1);
            yield return ("negotiation", Invariant($"{messages:N0} messages, {size}, in {Span(seconds)}"));
        }
    }

    /// <summary>The summary line with the total queueing time and the place with the longest wait; null without queues.
    /// </summary>
    private static string? QueueLine(MetricSet metrics)
    {
        if (metrics.Find(FleetMetrics.QueuesWaitSeconds) is not double total)
        {
            return null;
        }

        (string? place, double longest) = metrics.Values
            .Select(metric => (FleetMetrics.PlaceWaitMaxSeconds.For(metric.Key)?.Part, metric.Value))
            .Where(wait => wait.Part is not null).MaxBy(wait => wait.Value);
        return total == 0
            ? "no vehicle had to wait"
            : $"{Span(total)} in all; the longest wait was {Span(longest)}, at {place}";
    }

    /// <summary>Words round minutes up, so the microseconds by which trips are rounded up must go first.</summary>
    private static string Span(double seconds) => SimDuration.FromSeconds(Math.Round(seconds, 2)).InWords();
}
