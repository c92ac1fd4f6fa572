using static TaskSwarm.Kernel.Metrics.MetricDirection;

namespace TaskSwarm.Kernel.Metrics;

/// <summary>The metrics that runs of any kind can have.</summary>
public static class CommonMetrics
{
    /// <summary>How often agents have crashed.</summary>
    public static readonly MetricDefinition FailuresTotal = new("failures.total", "failures");

    /// <summary>The messages of re-auctions and other sessions, which a store only counts.</summary>
    public static readonly MetricDefinition NegotiationSessionMessages =
        new("negotiation.session.messages", "messages of sessions, not stored");

    /// <summary>The bytes of <see cref="NegotiationMessages"/>.</summary>
    public static readonly MetricDefinition NegotiationBytes =
        new("negotiation.bytes", "data of negotiation", "B") { Direction = Lower, GainsByUndoneTasks = true };

    /// <summary>Calls, bids and awards, without heartbeats and reports.</summary>
    public static readonly MetricDefinition NegotiationMessages =
        new("negotiation.messages", "messages of negotiation") { Direction = Lower, GainsByUndoneTasks = true };

    /// <summary>The longest simulated time that one agent has spent waiting for bids, or in rounds.</summary>
    public static readonly MetricDefinition NegotiationSeconds =
        new("negotiation.seconds", "time of negotiation", "s") { Direction = Lower, GainsByUndoneTasks = true };

    /// <summary>The time until the last task was done.</summary>
    public static readonly MetricDefinition TasksMakespanSeconds = new("tasks.makespan.seconds", "time to finish", "s")
    {
        Direction = Lower,
        GainsByUndoneTasks = true,
        IsTimeToFinish = true,
    };

    /// <summary>Tasks that were done more than once.</summary>
    public static readonly MetricDefinition TasksRedundant = new("tasks.redundant", "done twice") { Direction = Lower };

    /// <summary>The time from the release of a task to its completion.</summary>
    public static readonly MetricDefinition TasksResponseSeconds = new("tasks.response.seconds", "response time", "s")
    {
        Direction = Lower,
        Statistics = Distribution.Statistics,
        GainsByUndoneTasks = true,
    };

    /// <summary>The share of tasks that were neither late nor given up.</summary>
    public static readonly MetricDefinition TasksSatisfaction =
        new("tasks.satisfaction", "deadlines kept", MetricDefinition.Share) { Direction = Higher };

    /// <summary>The share of tasks that were done.</summary>
    public static readonly MetricDefinition CompletionRate =
        new("tasks.success.rate", "completion rate", MetricDefinition.Share) { Direction = Higher };

    /// <summary>The sum of the times by which tasks were late.</summary>
    public static readonly MetricDefinition TasksTardinessTotalSeconds =
        new("tasks.tardiness.total.seconds", "delay", "s") { Direction = Lower, GainsByUndoneTasks = true };

    /// <summary>The distance that all agents have travelled.</summary>
    public static readonly MetricDefinition DistanceKm =
        new("distance.km", "distance", "km") { Direction = Lower, GainsByUndoneTasks = true };

    /// <summary>The longest distance that one agent has travelled.</summary>
    public static readonly MetricDefinition DistanceMaxKm =
        new("distance.max.km", "longest distance of an agent", "km") { Direction = Lower, GainsByUndoneTasks = true };

    /// <summary>The cost of the run in the scenario's currency, for kinds with prices.</summary>
    public static readonly MetricDefinition CostTotal =
        new("cost.total", "cost") { Direction = Lower, GainsByUndoneTasks = true };

    /// <summary>Tasks that were done late, for kinds that have limits beside due times.</summary>
    public static readonly MetricDefinition RequestsLate = new("requests.late", "done late");

    internal static readonly MetricDefinition FailuresAgentsStopped =
        new("failures.agents.stopped", "agents stopped for good");

    internal static readonly MetricDefinition FailuresDetected = new("failures.detected", "failures noticed");

    internal static readonly MetricDefinition FailuresDetectionSeconds =
        new("failures.detection.seconds", "time to notice a failure", "s")
        {
            Direction = Lower,
            Statistics = Distribution.Statistics,
        };

    internal static readonly MetricDefinition FailuresDowntimeSeconds =
        new("failures.downtime.seconds", "downtime", "s") { Statistics = Distribution.Statistics };

    internal static readonly MetricDefinition FailuresElections = new("failures.elections", "elections");

    internal static readonly MetricDefinition FailuresFalseAlarms =
        new("failures.false.alarms", "false alarms") { Direction = Lower };

    internal static readonly MetricDefinition FailuresInterimLeaders =
        new("failures.interim.leaders", "interim leaders");

    internal static readonly MetricDefinition FailuresLostWorkSeconds =
        new("failures.lost.work.seconds", "agent state lost in restarts", "s") { Direction = Lower };

    internal static readonly MetricDefinition FailuresRecovered = new("failures.recovered", "failures dealt with");

    internal static readonly MetricDefinition FailuresRecoverySeconds =
        new("failures.recovery.seconds", "time to reassign or finish work", "s")
        {
            Direction = Lower,
            Statistics = Distribution.Statistics,
        };

    internal static readonly MetricDefinition FailuresSuccessions = new("failures.successions", "changes of leader");

    internal static readonly MetricDefinition KernelEventsPerWindow =
        new("kernel.events.per.window", "events per window");

    internal static readonly MetricDefinition KernelLookaheadSeconds =
        new("kernel.lookahead.seconds", "length of a window", "s");

    internal static readonly MetricDefinition MonitorsContractNetUnwatched =
        new("monitors.contract.net.unwatched", "negotiations not monitored");

    internal static readonly MetricDefinition NegotiationCalled = new("negotiation.called", "agents asked to bid");

    internal static readonly MetricDefinition NegotiationDirectoryFirst =
        new("negotiation.directory.first", "agents asked at first");

    internal static readonly MetricDefinition NegotiationLate =
        new("negotiation.late", "late replies") { Direction = Lower };

    internal static readonly MetricDefinition NegotiationProposals = new("negotiation.proposals", "bids");
    internal static readonly MetricDefinition NegotiationRefusals = new("negotiation.refusals", "refusals to bid");
    internal static readonly MetricDefinition NegotiationRounds = new("negotiation.rounds", "calls for bids");
    internal static readonly MetricDefinition NegotiationSilent = new("negotiation.silent", "missing replies");

    internal static readonly MetricDefinition NetworkBytes =
        new("network.bytes", "data sent", "B") { Direction = Lower, GainsByUndoneTasks = true };

    internal static readonly MetricDefinition NetworkLost = new("network.lost", "messages lost");

    internal static readonly MetricDefinition NetworkMessages =
        new("network.messages", "messages") { Direction = Lower, GainsByUndoneTasks = true };

    internal static readonly MetricDefinition NetworkPerAgentBytes =
        new("network.per.agent.bytes", "data sent per agent", "B");

    internal static readonly MetricDefinition NetworkPerAgentMessages =
        new("network.per.agent.messages", "messages per agent");

    internal static readonly MetricDefinition NetworkPerAgentMessagesMax =
        new("network.per.agent.messages.max", "max messages per agent");

    internal static readonly MetricDefinition NetworkUndelivered = new("network.undelivered", "messages not delivered");

    internal static readonly MetricDefinition NetworkWaitingSecondsMean =
        new("network.waiting.seconds.mean", "mean wait for the network", "s");

    internal static readonly MetricDefinition TasksDeadlineMisses =
        new("tasks.deadline.misses", "late or given up") { Direction = Lower };

    internal static readonly MetricDefinition TasksFairnessJain =
        new("tasks.fairness.jain", "evenness of load (0 to 1)") { Direction = Higher };

    internal static readonly MetricDefinition TasksNegotiationSeconds =
        new("tasks.negotiation.seconds", "time to assign", "s")
        {
            Direction = Lower,
            Statistics = Distribution.Statistics,
            GainsByUndoneTasks = true,
        };

    internal static readonly MetricDefinition TasksReallocations =
        new("tasks.reallocations", "reassignments") { Direction = Lower };

    internal static readonly MetricDefinition TasksReannouncements =
        new("tasks.reannouncements", "repeated offers") { Direction = Lower };

    internal static readonly MetricDefinition TasksStartsOvertaken =
        new("tasks.starts.overtaken", "starts after a take-back");

    internal static readonly MetricDefinition TasksStartsRepeated = new("tasks.starts.repeated", "repeated starts");

    internal static readonly MetricDefinition TasksThroughputPerSecond =
        new("tasks.throughput.per.second", "throughput", "1/s") { Direction = Higher };

    internal static readonly MetricDefinition TasksViolations =
        new("tasks.violations", "protocol violations") { Direction = Lower };

    internal static readonly MetricDefinition TasksWaitingSeconds =
        new("tasks.waiting.seconds", "wait before the start", "s")
        {
            Direction = Lower,
            Statistics = Distribution.Statistics,
            GainsByUndoneTasks = true,
        };

    internal static readonly MetricDefinition PaymentsTotal = new("payments.total", "payments") { Direction = Lower };
    internal static readonly MetricDefinition PaymentsMean = new("payments.mean", "mean payment") { Direction = Lower };
    internal static readonly MetricDefinition PaymentsPenalties = new("payments.penalties", "all penalties");
    internal static readonly MetricDefinition AccountIncome = new("account.*.income", "income");
    internal static readonly MetricDefinition AccountCost = new("account.*.cost", "true cost");
    internal static readonly MetricDefinition AccountPenalties = new("account.*.penalties", "penalties");
    internal static readonly MetricDefinition AccountProfit = new("account.*.profit", "profit") { Direction = Higher };

    internal static readonly MetricDefinition SamplesAverage = new("samples.*.average", "mean");
    internal static readonly MetricDefinition SamplesLast = new("samples.*.last", "last value");
    internal static readonly MetricDefinition SamplesPeak = new("samples.*.peak", "peak");

    /// <summary>The keys of the messages, bytes and time of negotiation.</summary>
    internal static IReadOnlyList<string> NegotiationCostKeys =>
        field ??= [NegotiationMessages.Key, NegotiationBytes.Key, NegotiationSeconds.Key];

    internal static IReadOnlyList<MetricDefinition> All => field ??= MetricDefinition.AllIn(typeof(CommonMetrics));

    /// <summary>Without those that only some kinds report.</summary>
    internal static IReadOnlyList<MetricDefinition> OfAnyKind =>
        field ??= [.. All.Except([CostTotal, DistanceKm, DistanceMaxKm, RequestsLate])];
}
