using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Hosting.Runs;

/// <summary>Warnings that a user needs to interpret a run's metrics, shown in its summary or in a comparison.</summary>
internal static class RunWarnings
{
    /// <summary>The mean network queueing delay from which negotiations slow down: a fifth of the usual bid timeout.
    /// </summary>
    private const double LongWaitSeconds = 0.1;

    /// <summary>All warnings, a line each.</summary>
    public static string[] Of(RunResult result) =>
    [
        .. Shortfall.TroublesOf(result),
        .. Facts(result).Select(static fact => $"{fact.Name}: {fact.Text}"),
        .. result.Simulation.Vocabulary.Rules.IsAdviceWarning(result.Metrics)
            ? Advice(result, hasDetails: false).Select(static paragraph => paragraph.ReplaceLineEndings(" "))
            : [],
    ];

    /// <summary>Advice on what limited the run's result, one paragraph per item.</summary>
    public static string[] Advice(RunResult result, bool hasDetails) =>
    [
        .. from paragraph in result.Readers.OfType<IAdviceSource>().SelectMany(static reader => reader.Advice)
           let parts = paragraph.Split(IAdviceSource.Details)
           let shown = (hasDetails ? string.Join('\n', parts) : parts[0]).TrimStart('\n')
           where shown.Length > 0
           select shown,
    ];

    /// <summary>The warnings that have a name and a value.</summary>
    public static List<(string Name, string Text)> Facts(RunResult result)
    {
        List<(string, string)> facts = [];
        AddUnreachedFaults(facts, result);
        AddFalseSuspicions(facts, result.Metrics, result.Simulation.Vocabulary.TaskNounIn(result.Metrics));
        AddCongestion(facts, result);
        return facts;
    }

    /// <summary>Adds warnings about the effects of false suspicions: interim leaders, false alarms and tasks done
    /// twice.</summary>
    private static void AddFalseSuspicions(List<(string, string)> facts, MetricSet metrics, string task)
    {
        void Add(MetricDefinition metric, string remark)
        {
            if (metrics.Find(metric) is > 0 and double count)
            {
                facts.Add((metric.Label, Readable.Count((long)count) + remark));
            }
        }

        Add(CommonMetrics.FailuresInterimLeaders, " (for agents that were cut off)");

        // A false alarm costs time only if a task is taken back.
        if (metrics.Find(CommonMetrics.TasksReannouncements) > 0)
        {
            Add(CommonMetrics.FailuresFalseAlarms, " (silence was taken for a failure)");
        }

        Add(CommonMetrics.TasksRedundant, metrics.Find(CommonMetrics.TasksRedundant) == 1 ? $" {task}" : $" {task}s");
    }

    /// <summary>Adds a bandwidth warning if the mean queueing delay of messages is long, and at least the link latency.
    /// </summary>
    private static void AddCongestion(List<(string, string)> facts, RunResult result)
    {
        double waited = result.Metrics.Find(CommonMetrics.NetworkWaitingSecondsMean) ?? 0;
        if (waited < Math.Max(LongWaitSeconds, result.Simulation.Network.Link(0, 0).Latency.Seconds))
        {
            return;
        }

        string medium = result.Simulation.Channel is null ? "their sender's link" : "the shared channel";
        string text = $"full: messages waited {Readable.RoundedTime(waited)} on average for {medium}";
        facts.Add(("network", text + " (network.bandwidth)"));
    }

    private static void AddUnreachedFaults(List<(string, string)> facts, RunResult result)
    {
        Simulation simulation = result.Simulation;
        if (result.Outcome != RunOutcome.Completed || simulation.Faults.Count + simulation.Network.Cuts.Count == 0)
        {
            return;
        }

        SimTime? first = simulation.Faults.Select(StatedStartOf)
            .Concat(simulation.Network.Cuts.Select(static cut => (SimTime?)cut.From))
            .Where(start => start > result.SimulatedTime).Min();
        if (first is SimTime at)
        {
            string time = SimTimeFormatter.Of(simulation).LabelOf(at);
            facts.Add(("faults", $"not reached from {time} on: the run ended sooner"));
        }
    }

    /// <summary>The start time of a scripted fault; null for random crashes, which some kinds draw in advance for the
    /// whole duration.</summary>
    private static SimTime? StatedStartOf(Fault fault) => fault switch
    {
        Fault.Crash { Cause.Data: CrashCause.Scripted } crash => crash.At,
        Fault.SlowDown slow => slow.At,
        Fault.Silence silence => silence.At,
        Fault.Lie lie => lie.At,
        Fault.GpsOutage outage => outage.At,
        _ => null,
    };
}
