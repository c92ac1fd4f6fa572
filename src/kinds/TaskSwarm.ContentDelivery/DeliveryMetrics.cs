using TaskSwarm.Kernel.Metrics;
using static TaskSwarm.Kernel.Metrics.MetricDirection;

namespace TaskSwarm.ContentDelivery;

/// <summary>The metrics of the kind <c>content-delivery</c>, and how its runs are described.</summary>
internal static class DeliveryMetrics
{
    public static readonly MetricDefinition Auctions = new("delivery.auctions", "auctions");
    public static readonly MetricDefinition Awards = new("delivery.awards", "copies awarded");
    public static readonly MetricDefinition AwardsMissed = new("delivery.awards.missed", "awards missed");
    public static readonly MetricDefinition Evictions = new("delivery.evictions", "evictions");

    public static readonly MetricDefinition HitRatio =
        new("delivery.hit.ratio", "cache hits", MetricDefinition.Share) { Direction = Higher };

    public static readonly MetricDefinition LatencyMeanSeconds =
        new("delivery.latency.mean.seconds", "mean latency", "s") { Direction = Lower, GainsByUndoneTasks = true };

    public static readonly MetricDefinition LatencyP95Seconds =
        new("delivery.latency.p95.seconds", "95th-percentile latency", "s")
        {
            Direction = Lower,
            GainsByUndoneTasks = true,
        };

    public static readonly MetricDefinition NeighbourBytes =
        new("delivery.neighbour.bytes", "data from neighbours", "B");

    public static readonly MetricDefinition NeighbourRatio =
        new("delivery.neighbour.ratio", "served by neighbours", MetricDefinition.Share);

    public static readonly MetricDefinition OriginBytes =
        new("delivery.origin.bytes", "data from the origin", "B") { Direction = Lower };

    public static readonly MetricDefinition Requests = new("delivery.requests", "requests");
    public static readonly MetricDefinition RequestsAnswered = new("delivery.requests.answered", "requests answered");
    public static readonly MetricDefinition RequestsLost = new("delivery.requests.lost", "requests lost");
    public static readonly MetricDefinition RequestsOpen = new("delivery.requests.open", "requests still open");
    public static readonly MetricDefinition Timeouts = new("delivery.timeouts", "timeouts");

    public static KindVocabulary Vocabulary => field ??= new()
    {
        Metrics = MetricDefinition.AllIn(typeof(DeliveryMetrics)),
        Summary = [RequestsAnswered, HitRatio, LatencyMeanSeconds, OriginBytes],
        Compared = [LatencyMeanSeconds, LatencyP95Seconds, HitRatio, OriginBytes],
    };
}
