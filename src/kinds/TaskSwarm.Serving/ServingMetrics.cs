using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Policies;
using TaskSwarm.Serving.Teams;
using static TaskSwarm.Kernel.Metrics.MetricDirection;

namespace TaskSwarm.Serving;

/// <summary>The metrics of the kind <c>serving</c>, and how its runs are described.</summary>
internal static class ServingMetrics
{
    public static readonly MetricDefinition ConversationsBegun = new("conversations.begun", "conversations");

    public static readonly MetricDefinition ConversationsBroken =
        new("conversations.broken", "conversations broken off") { Direction = Lower };

    public static readonly MetricDefinition ConversationsTurnsUnsent =
        new("conversations.turns.unsent", "turns never sent") { Direction = Lower };

    public static readonly MetricDefinition CostPerThousandUsd =
        new("cost.per.thousand.usd", "cost per 1,000 requests", "USD") { Direction = Lower, GainsByUndoneTasks = true };

    public static readonly MetricDefinition CostUsd =
        new("cost.usd", "cost", "USD") { Direction = Lower, GainsByUndoneTasks = true };

    public static readonly MetricDefinition EnergyKwh =
        new("energy.kwh", "energy used", "kWh") { Direction = Lower, GainsByUndoneTasks = true };

    public static readonly MetricDefinition InstancesHours =
        new("instances.hours", "server time", "h") { Direction = Lower, GainsByUndoneTasks = true };

    public static readonly MetricDefinition InstancesUtilisation =
        new("instances.utilisation", "server use", MetricDefinition.Share) { Direction = Higher };

    public static readonly MetricDefinition LatencySeconds = new("latency.seconds", "latency", "s")
    {
        Direction = Lower,
        Statistics = [.. Distribution.Statistics, "p99"],
        GainsByUndoneTasks = true,
    };

    public static readonly MetricDefinition PromptsCachedShare =
        new("prompts.cached.share", "prompt tokens cached", MetricDefinition.Share);

    public static readonly MetricDefinition RequestsDoubtful = new("requests.doubtful", "doubtful answers");

    public static readonly MetricDefinition RequestsGoodputPerSecond =
        new("requests.goodput.per.second", "on-time throughput", "1/s") { Direction = Higher };

    public static readonly MetricDefinition RequestsPreemptions = new("requests.preemptions", "preemptions");

    public static readonly MetricDefinition RequestsRightShare =
        new("requests.right.share", "accuracy of answers", MetricDefinition.Share)
        {
            Direction = Higher,
            Matters = static (value, _) => value != 1,
        };

    public static readonly MetricDefinition RequestsWithinLevelShare =
        new("requests.within.level.share", "on time", MetricDefinition.Share) { Direction = Higher };

    public static readonly MetricDefinition SessionsCallsMean = new("sessions.calls.mean", "calls per session");

    public static readonly MetricDefinition SessionsCostPerThousandUsd =
        CostPerThousandUsd with { Key = "sessions.cost.per.thousand.usd", Label = "cost per 1,000 sessions" };

    public static readonly MetricDefinition SessionsDoneShare =
        new("sessions.done.share", "sessions done", MetricDefinition.Share) { Direction = Higher };

    public static readonly MetricDefinition SessionsLatencySeconds =
        new("sessions.latency.seconds", "session latency", "s")
        {
            Direction = Lower,
            Statistics = Distribution.Statistics,
            GainsByUndoneTasks = true,
        };

    public static readonly MetricDefinition SessionsRightShare =
        new("sessions.right.share", "sessions right", MetricDefinition.Share)
        {
            Direction = Higher,
            Matters = static (value, metrics) => value != metrics.Find(SessionsDoneShare),
        };

    public static readonly MetricDefinition SessionsTotal = new("sessions.total", "sessions");

    public static readonly MetricDefinition StreamSessionsDoneShare =
        SessionsDoneShare with { Key = "sessions.stream.*.done.share" };

    public static readonly MetricDefinition StreamSessionsLatencySeconds =
        SessionsLatencySeconds with { Key = "sessions.stream.*.latency.seconds" };

    public static readonly MetricDefinition TpotSeconds = new("tpot.seconds", "time per token", "s")
    {
        Direction = Lower,
        Statistics = [.. Distribution.Statistics, "p99"],
        GainsByUndoneTasks = true,
    };

    public static readonly MetricDefinition TtftSeconds = new("ttft.seconds", "time to first token", "s")
    {
        Direction = Lower,
        Statistics = [.. Distribution.Statistics, "p99"],
        GainsByUndoneTasks = true,
    };

    public static readonly MetricDefinition RequestsShareOfModel =
        new("requests.share.*", "share of requests", MetricDefinition.Share);

    public static readonly MetricDefinition StreamTtftSeconds =
        TtftSeconds with { Key = "requests.stream.*.ttft.seconds", Statistics = Distribution.Statistics };

    public static readonly GroupFigures ByStream = new("stream", "requests.stream", "latency", "latency");

    public static KindVocabulary Vocabulary => field ??= new()
    {
        Rules = new ServingSummaryRules(),
        GroupFigures = ByStream,
        Metrics =
        [
            .. MetricDefinition.AllIn(typeof(ServingMetrics)), .. MetricDefinition.AllIn(typeof(TeamMetrics)),
            .. LearningMetrics.Vocabulary.Metrics, CommonMetrics.RequestsLate,
            .. ByStream.Metrics,
        ],
        Summary =
        [
            TeamMetrics.CorrectShare, TeamMetrics.CostPerTaskUsd, TeamMetrics.CallsPerTask, RequestsWithinLevelShare,
            RequestsRightShare, TtftSeconds.Median, LatencySeconds.Median, CostPerThousandUsd,
            CostUsd with { Matters = IsBillForNothing }, SessionsDoneShare, SessionsRightShare,
            SessionsLatencySeconds.Median, SessionsLatencySeconds.P95, SessionsCostPerThousandUsd,
            LearningMetrics.ReturnMean,
        ],
        Compared =
        [
            TeamMetrics.CorrectShare with { TradedAgainst = TeamMetrics.CostPerTaskUsd }, TeamMetrics.CostPerTaskUsd,
            TeamMetrics.CallsPerTask, RequestsWithinLevelShare, RequestsRightShare, CostPerThousandUsd,
            TtftSeconds.Median, TtftSeconds.P99, TpotSeconds.Median, TpotSeconds.P99, LatencySeconds.Median,
            LatencySeconds.P99, RequestsGoodputPerSecond, InstancesHours, EnergyKwh, SessionsDoneShare,
            SessionsRightShare, SessionsLatencySeconds.Median, SessionsLatencySeconds.P95, SessionsCostPerThousandUsd,
            .. LearningMetrics.Vocabulary.Compared,
        ],

        // The common metrics among these only repeat the kind's own, so comparisons leave them out.
        Secondary =
        [
            TeamMetrics.OverPrice(TeamMetrics.Best), TeamMetrics.OverPrice(TeamMetrics.Hindsight),
            .. LearningMetrics.Vocabulary.Secondary, TtftSeconds, TpotSeconds, LatencySeconds, CostUsd,
            CommonMetrics.TasksResponseSeconds, CommonMetrics.TasksMakespanSeconds,
            CommonMetrics.TasksTardinessTotalSeconds, CommonMetrics.TasksSatisfaction,
        ],
    };

    /// <summary>Whether requests have cost money although none was answered, so that there is no cost for each.
    /// </summary>
    private static bool IsBillForNothing(double usd, MetricSet metrics) =>
        usd > 0 && metrics.Find(CostPerThousandUsd) is null && metrics.Find(TeamMetrics.CostPerTaskUsd) is null;
}
