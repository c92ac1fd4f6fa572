using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Runs;

/// <summary>Creates the readers of a run, and builds the <see cref="RunResult"/> from them when the run stops.
/// </summary>
internal static class RunResultBuilder
{
    /// <summary>The readers of a run, always in the same order.</summary>
    public static IRunReader[] ReadersOf(Simulation simulation) =>
    [
        LedgerOf(simulation), new FailureMetrics(), new NegotiationMetrics { HasPeers = simulation.HasPeers },
        .. simulation.CreateReaders(), .. simulation.CreateMonitors(),
        .. simulation.CreateAudits(),
    ];

    public static TaskLedger LedgerOf(Simulation simulation) => new()
    {
        HasRivalInitiators = simulation.HasPeers,
        Workers = WorkersOf(simulation),
        Simulation = simulation,
        IsOfFork = simulation.Past.Count > 0,
    };

    /// <summary>The scenario's tasks that the ledger has not seen announced.</summary>
    public static IEnumerable<TaskSpec> Unannounced(TaskLedger ledger, Simulation simulation)
    {
        bool IsAnnounced(TaskId task) => ledger.Find(task) is not null;
        return simulation.Facts?.Unannounced(IsAnnounced) ?? simulation.Unannounced?.Invoke(IsAnnounced) ?? [];
    }

    /// <summary>Completes the ledger of a run that has ended, and was not only interrupted.</summary>
    public static void Close(TaskLedger ledger, Simulation simulation, SimTime end, Reason ending)
    {
        ledger.IsHopeless = ending.Data is CommonEnding.Hopeless;
        ledger.FailOrphans(agent => simulation.Agents.ElementAtOrDefault(agent.Index)?.IsLeader == true);
        ledger.AddUnannounced(Unannounced(ledger, simulation), end);
    }

    public static RunResult Of(RunCore run, RunStateAtStop stop)
    {
        if (!stop.IsInterrupted)
        {
            Close((TaskLedger)run.Readers.All[0], run.Simulation, stop.At, stop.Reason);
        }

        RunResult result = new RunResult
        {
            Simulation = run.Simulation,
            Outcome = stop.Outcome,
            Ending = stop.Reason,
            Failure = stop.Failure,
            Metrics = MetricsOf(run, stop),
            Digest = run.Digest(),
            SimulatedTime = stop.At,
            Events = stop.Events,
            Messages = stop.Traffic.Sent,
            Windows = run.Window.Number,
            Readers = run.Readers.All,
            AgentNames = [.. run.Agents.Ids.Select(run.Agents.NameOf)],
        }.Audited();
        if (stop.Outcome == RunOutcome.Completed
            && result.Reader<IResultMetricEvaluator>()?.Measure(result, run) is { } failure)
        {
            return result with
            {
                Outcome = RunOutcome.Failed,
                Ending = new CommonEnding.Failed(),
                Failure = failure,
            };
        }

        return result;
    }

    /// <summary>The number of agents that could do tasks: from the scenario's facts if it has any, else the agents that
    /// a leader directs, else <see cref="Simulation.Workers"/>.</summary>
    private static int WorkersOf(Simulation simulation) =>
        simulation.Facts?.Workers.Count ?? (simulation.Agents.Any(static agent => agent.IsLeader)
            ? simulation.Agents.Count(static agent => !agent.IsLeader && !agent.IsEnvironment)
            : simulation.Workers);

    private static MetricSet MetricsOf(RunCore run, RunStateAtStop stop)
    {
        var metrics = new MetricSet { At = stop.At };
        foreach (IRunReader reader in run.Readers.All)
        {
            reader.Report(metrics);
        }

        ReportTraffic(run, stop.Traffic, metrics);
        ReportTallies(run.Agents.Tallies, metrics);
        ReportNegotiation(run, metrics);
        metrics.Set(CommonMetrics.KernelLookaheadSeconds, run.Simulation.Network.Lookahead.Seconds);
        metrics.Set(
            CommonMetrics.KernelEventsPerWindow, run.Window.Number == 0 ? 0 : (double)stop.Events / run.Window.Number);
        return metrics;
    }

    private static void ReportTraffic(RunCore run, TrafficCounts traffic, MetricSet metrics)
    {
        metrics.Set(CommonMetrics.NetworkMessages, traffic.Sent);
        metrics.Set(CommonMetrics.NetworkBytes, traffic.Bytes);
        metrics.Set(CommonMetrics.NetworkLost, traffic.Lost);
        metrics.Set(CommonMetrics.NetworkUndelivered, traffic.Dropped);
        double agents =
            Math.Max(1, run.Agents.Count - run.Simulation.Agents.Count(static agent => agent.IsEnvironment));
        metrics.Set(CommonMetrics.NetworkPerAgentMessages, traffic.Sent / agents);
        metrics.Set(CommonMetrics.NetworkPerAgentBytes, traffic.Bytes / agents);
        metrics.Set(CommonMetrics.NetworkWaitingSecondsMean, traffic.Waited / 1e6 / Math.Max(1, traffic.Sent));
    }

    private static void ReportNegotiation(RunCore run, MetricSet metrics)
    {
        if (run.Agents.NegotiationCost is not NegotiationCost cost)
        {
            return;
        }

        metrics.Set(CommonMetrics.NegotiationMessages, cost.Messages);
        metrics.Set(CommonMetrics.NegotiationBytes, cost.Bytes);
        metrics.Set(CommonMetrics.NegotiationSeconds, cost.Waited.Seconds);

        // Only a dispatcher holds sessions.
        if (!run.Simulation.HasPeers)
        {
            metrics.Set(CommonMetrics.NegotiationSessionMessages, cost.Unstored);
        }
    }

    private static void ReportTallies(IReadOnlyList<AgentMessagesAndDistance> tallies, MetricSet metrics)
    {
        if (tallies.Count > 0)
        {
            metrics.Set(CommonMetrics.NetworkPerAgentMessagesMax, tallies.Max(static tally => tally.Sent));
        }

        if (tallies.Max(static tally => tally.Metres) is double longest)
        {
            metrics.Set(CommonMetrics.DistanceKm, tallies.Sum(static tally => tally.Metres ?? 0) / 1000);
            metrics.Set(CommonMetrics.DistanceMaxKm, longest / 1000);
        }
    }
}
