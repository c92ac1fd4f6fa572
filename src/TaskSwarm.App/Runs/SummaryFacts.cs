using TaskSwarm.App.Output;
using TaskSwarm.Cluster;
using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Reports;
using TaskSwarm.Reports.Accounts;

namespace TaskSwarm.App.Runs;

/// <summary>The lines of a summary that have a name and a value.</summary>
internal static class SummaryFacts
{
    /// <summary>What was done, how well, and what went wrong on the way.</summary>
    public static List<Fact> Results(RunResult result)
    {
        var facts = new List<Fact>();
        string task = TaskWord(result);
        AddTasks(facts, result, task);
        MainFigures.AddTo(facts, result);
        foreach ((string name, string text) in RulesOf(result).Lines(result.Metrics))
        {
            facts.Add(new Fact(name, text));
        }

        AddEnd(facts, result);
        AddCrashes(facts, result, task);
        AddSuccessions(facts, result.Metrics);
        facts.AddRange(RunWarnings.Facts(result).Select(static fact => new Fact(fact.Name, fact.Text, Ink.Warning)));
        return facts;
    }

    /// <summary>How the run was made, ending with its digest and its id.</summary>
    public static List<Fact> Identity(RunReport report, bool all)
    {
        RunResult result = report.Result;
        Simulation run = result.Simulation;
        string planning = report.RoutePlanning is string method ? $"; planning: {method}" : "";
        List<Fact> facts = [new("kind", $"{run.Kind}, strategy {run.Strategy}, seed {run.Seed}{planning}")];
        double simulated = result.SimulatedTime.Seconds;
        string time = $"{Readable.RoundedTime(simulated)} simulated in {Readable.RoundedTime(report.WallSeconds)}";
        if (all)
        {
            AddSettings(facts, result);
            AddEffort(facts, report);
            time += $", {Speed(simulated / Math.Max(report.WallSeconds, 1e-6))} times real time";
        }

        facts.Add(new Fact("time", time));
        if (report.Cluster is ClusterCost cost)
        {
            facts.Add(new Fact("cluster", Nodes(cost) + (all ? Exchange(cost, result.Messages) : "")));
        }

        facts.Add(new Fact("digest", result.Digest, Ink.Bold));
        facts.Add(new Fact("run", report.Run));
        return facts;
    }

    public static SummaryRules RulesOf(RunResult result) => result.Simulation.Vocabulary.Rules;

    public static string TaskWord(RunResult result) => result.Simulation.Vocabulary.TaskNounIn(result.Metrics);

    /// <summary>How much was late, such as <c>2 orders late</c>; empty if nothing was.</summary>
    public static string Late(RunResult result)
    {
        int tasks = LateTasks.CountOf(result);
        (long count, string noun) = RulesOf(result).Late(result.Metrics, tasks) ?? (tasks, TaskWord(result));
        return count > 0 ? $"{Readable.Of(count, noun)} late" : "";
    }

    /// <summary>By the run's own metric: the simulation of a stored run is loaded with today's defaults.</summary>
    public static string Lookahead(RunResult result) => Readable.Time(
        result.Metrics.Find(CommonMetrics.KernelLookaheadSeconds) ?? result.Simulation.Network.Lookahead.Seconds);

    public static double EventsPerWindow(RunResult result) =>
        result.Windows == 0 ? 0 : (double)result.Events / result.Windows;

    private static void AddTasks(List<Fact> facts, RunResult result, string task)
    {
        TaskLedger ledger = result.Ledger;
        if (ledger.Count == 0)
        {
            return;
        }

        var counts = TaskCounts.Of(result);
        int leftOut = UndoneTasks.Of(result).Where(alike => alike.Why.IsLeftOut).Sum(alike => alike.Tasks.Count);
        IEnumerable<string> others =
            from state in Enum.GetValues<ReportedState>()
            let count = counts[state] - (state == ReportedState.Failed ? leftOut : 0)
            where state != ReportedState.Done && count > 0
            select $", {Readable.Count(count)} {Word(state)}";
        string text = $"{Readable.Count(counts[ReportedState.Done])} of {Readable.Count(counts.Total)} done"
            + (leftOut > 0 ? $", {Readable.Count(leftOut)} left out" : "");
        facts.Add(new Fact(task + "s", text + string.Concat(others), ledger.IsAllDone ? Ink.Good : Ink.Warning));
    }

    private static string Word(ReportedState state) => state switch
    {
        ReportedState.Announced => "not assigned",
        ReportedState.Awarded => "assigned but not begun",
        ReportedState.Started => "under way",
        _ => state.Word(),
    };

    private static void AddEnd(List<Fact> facts, RunResult result)
    {
        if (SimTimeFormatter.Of(result.Simulation) is not { HasClockTimes: true } clock)
        {
            return;
        }

        double? back = result.Outcome == RunOutcome.Completed ? RulesOf(result).EndOfWorkSeconds(result.Metrics) : null;
        SimTime end = back is double seconds ? SimTime.FromSeconds(seconds) : result.SimulatedTime;
        facts.Add(new Fact("ended", clock.LabelOf(end)));
    }

    private static void AddCrashes(List<Fact> facts, RunResult result, string task)
    {
        MetricSet metrics = result.Metrics;
        long total = Whole(metrics, CommonMetrics.FailuresTotal);
        if (total == 0)
        {
            return;
        }

        long unnoticed = total - Whole(metrics, CommonMetrics.FailuresDetected);
        long open = total - Whole(metrics, CommonMetrics.FailuresRecovered);
        var remarks = new List<string>();
        if (unnoticed > 0)
        {
            remarks.Add($"{Readable.Count(unnoticed)} unnoticed");
        }

        // A crash that strikes no task counts as recovered only once it is noticed. With all tasks done, no other
        // crash can be open.
        bool lacksRecovery = open > 0 && (open > unnoticed || !result.Ledger.IsAllDone);
        if (lacksRecovery)
        {
            remarks.Add($"{Readable.Count(open)} without recovery");
        }
        else if (open > 0 && result.Ledger.Count > 0)
        {
            remarks.Add($"{Readable.Count(open)} with no {task} to recover");
        }
        else if (unnoticed == 0 && metrics.Find(CommonMetrics.FailuresDetectionSeconds.Mean) is double seconds)
        {
            // Not the time of recovery, which readers take for that of the repair, or for a delay.
            remarks.Add($"noticed after {Readable.RoundedTime(seconds)}{(total > 1 ? " on average" : "")}");
        }

        string text = Readable.Count(total) + (remarks is [] ? "" : $" ({string.Join("; ", remarks)})");
        facts.Add(new Fact(CommonMetrics.FailuresTotal.Label, text, lacksRecovery ? Ink.Warning : Ink.Plain));
    }

    private static void AddSuccessions(List<Fact> facts, MetricSet metrics)
    {
        if (Whole(metrics, CommonMetrics.FailuresSuccessions) is > 0 and long count)
        {
            // A run that was stored before leaders were elected has no elections either.
            string how = Whole(metrics, CommonMetrics.FailuresElections) > 0 ? " (elected)" : " (ideal)";
            facts.Add(new Fact(CommonMetrics.FailuresSuccessions.Label, Readable.Count(count) + how));
        }
    }

    /// <summary>What the run aimed at, how soon it notices a failure, and whom it calls for bids: unless stated, they
    /// follow from the tasks.</summary>
    private static void AddSettings(List<Fact> facts, RunResult result)
    {
        Simulation simulation = result.Simulation;
        MetricSet metrics = result.Metrics;
        bool hasDirectory = metrics.Find(CommonMetrics.NegotiationDirectoryFirst) is not null;
        var settings = new List<string>();
        if (simulation.Objective is string objective)
        {
            settings.Add($"objective {objective}");
        }

        if (simulation.FailureNoticedWithin is { } within)
        {
            // With a directory, idle agents are not watched.
            string failure = hasDirectory ? $"the failure of an agent with {TaskWord(result)}s" : "a failure";
            bool mayBeLater = simulation.HasAccrualDetector && Whole(metrics, CommonMetrics.NetworkLost) > 0;
            settings.Add($"{failure} is noticed within {Readable.Time(within.Seconds)}"
                + (mayBeLater ? ", later after lost heartbeats" : ""));
        }

        if (simulation.Roles.Values.Any(static role => role.Protocol is null))
        {
            settings.Add("ideal succession");
        }

        if (settings.Count > 0)
        {
            facts.Add(new Fact("settings", string.Join("; ", settings)));
        }

        if (hasDirectory)
        {
            double each = (double)Whole(metrics, CommonMetrics.NegotiationCalled)
                / Whole(metrics, CommonMetrics.NegotiationRounds);
            facts.Add(new Fact("asked", $"{Readable.Digits(each)} agents per call, chosen by a directory "
                + "(all: --set allocation.directory=none)"));
        }
    }

    private static void AddEffort(List<Fact> facts, RunReport report)
    {
        RunResult result = report.Result;
        if (result.Agents > 0)
        {
            facts.Add(new Fact("agents", Agents(report)));
        }

        double perSecond = result.Events / Math.Max(report.WallSeconds, 1e-6);
        facts.Add(new Fact("work", $"{Readable.Of(result.Events, "event")} ({Readable.Short(perSecond)}/s), "
            + Readable.Of(result.Messages, "message")));
        facts.Add(new Fact("windows", $"{Readable.Count(result.Windows)} of {Lookahead(result)}, "
            + $"{Readable.Digits(EventsPerWindow(result))} events each on average"));
    }

    /// <summary>What the agents were in this run: actors, or objects called by threads.</summary>
    private static string Agents(RunReport report)
    {
        HostSettings host = report.Settings;
        int agents = report.Result.Agents;
        return host.Host switch
        {
            HostKind.Actors => Readable.Of(agents, "Akka actor") + " below "
                + Readable.Of(SupervisorCounter.Count(report.Result.Simulation, host.Regions), "supervisor"),
            HostKind.FormerActors => $"{Readable.Count(agents)} as actors in {Readable.Of(host.Regions, "region")} on "
                + Readable.Of(host.Workers, "worker"),
            HostKind.Threads => $"{Readable.Of(agents, "agent")} on {Readable.Of(host.Workers, "thread")}",
            _ => $"{Readable.Of(agents, "agent")} in one loop",
        };
    }

    private static string Nodes(ClusterCost cost) => Readable.Of(cost.Nodes, "node") + cost switch
    {
        { EndsAlone: true } => "; moved to one, since dividing cost more than it saved",
        { Divisions: > 1 } => $", divided {Readable.Of(cost.Divisions, "time")}",
        _ => "",
    };

    private static string Exchange(ClusterCost cost, long messages) =>
        $"; reports of {Readable.Short(cost.BytesSent)} bytes, {Readable.Digits(cost.BytesPerMessage(messages))} "
        + $"per message; {Readable.Time(cost.WaitedMilliseconds / 1000)} of waiting per window";

    private static string Speed(double speed) => Readable.Short(speed >= 10 ? Math.Round(speed) : speed);

    private static long Whole(MetricSet metrics, string name) => (long)(metrics.Find(name) ?? 0);
}
