using System.Diagnostics;
using TaskSwarm.App.Output;
using TaskSwarm.App.Runs;
using TaskSwarm.Cluster;
using TaskSwarm.Cluster.Messages;
using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Answers;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Hosting.Telemetry;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.App.Clusters;

/// <summary>Executes a run on an existing cluster, or on temporary node processes of this machine. A store of null is
/// the user's default one.</summary>
internal sealed class ClusterRun(Terminal terminal, ClusterRunSettings settings, string? store)
{
    /// <summary>The order for a new run, or for resuming a stored one, given the run's last scenario.</summary>
    public RunOrder Order(RunRequest request, ScenarioSegment scenario)
    {
        RunSpec spec = request.Spec;
        ExternalQuerySettings outside = request.Outside ?? new ExternalQuerySettings();
        return new RunOrder(
            spec.Id, spec.File, scenario.Document, scenario.Companions, Address(), (int)spec.Keep, settings.Nodes,
            settings.Workers ?? (settings.JoinsCluster ? 0 : Math.Max(1, Environment.ProcessorCount / settings.Nodes)),
            settings.Regions ?? 0, spec.Version, spec.Reproduce, settings.Restarts, settings.Role)
        {
            JoinTimeout = settings.JoinTimeout,
            MaxTokens = outside.MaxTokens,
            MaxUsd = outside.MaxUsd,
            OmitsReaders = true,
            MayGather = settings.JoinsCluster && !ClusterConfiguration.AlwaysDivides(settings.Cluster),
        };
    }

    /// <summary>Submits a run and waits for its end.</summary>
    /// <exception cref="ClusterException">The run could not be completed.</exception>
    public RunReport Make(RunRequest request, RunOrder order, Simulation simulation)
    {
        // The other nodes are checked once they are known.
        if (StoreReachability.Objection(order, settings.Cluster, settings.Cluster.SeedNodes) is string objection)
        {
            throw ClusterException.Usage(objection);
        }

        long begun = Stopwatch.GetTimestamp();
        using Activity? span = RunSpan.Begin(simulation);
        ClusterRunOutcome outcome = ProgressDisplay.During(terminal, simulation, (interrupts, started) =>
            RunAsync(order, simulation, started, interrupts).GetAwaiter().GetResult());
        if (outcome.Reason is string reason)
        {
            span?.SetStatus(ActivityStatusCode.Error, reason);
            bool isResumable = outcome.Failure == RunFailureKind.Resumable;
            throw new ClusterException(
                [reason, .. isResumable ? ShellCommand.ResumeHint(terminal, order.RunId, store, settings) : []])
            {
                Code = CodeOf(outcome.Failure),
            };
        }

        RunResult result = StoredRunResult.Read(simulation, outcome.Ending).Result;
        RunSpan.Finish(span, result);
        var run = new RecordedRun(order.Store is null ? null : order.RunId, request.EndingOf(result, begun));
        return RunReport.Of(run, request.Spec.Keep) with { Cluster = outcome.Cost.Windows > 0 ? outcome.Cost : null };
    }

    /// <summary>The store's address for the nodes, which have other folders and another environment.</summary>
    private string? Address() => store == StoreOption.None ? null : StoreOption.AddressOf(store).ForOtherProcess();

    private static int CodeOf(RunFailureKind? failure) => failure switch
    {
        RunFailureKind.Resumable or RunFailureKind.Stopped => ExitCode.Interrupted,
        RunFailureKind.Invalid => ExitCode.Usage,
        RunFailureKind.Damaged => ExitCode.Differs,
        _ => ExitCode.Failed,
    };

    private async Task<ClusterRunOutcome> RunAsync(
        RunOrder order, Simulation simulation, Action<RunProgress> started, CancellationToken interrupts)
    {
        await using ClusterClient client = settings.StartClient(terminal);
        if (DivisionAdvice.For(simulation, settings) is string advice)
        {
            terminal.Error.WriteLine(advice);
        }

        using LocalNodes? nodes = settings.StartNodes(client, order.Store);
        try
        {
            var progress = new RunProgress();
            started(progress);
            var changes = new NodeChanges(terminal, settings, simulation.Name);
            return await client.RunAsync(
                order,
                far =>
                {
                    progress.Show(far.Now, far.Events, far.Windows, far.Tasks, far.TasksDone, far.Failures);
                    changes.Report(far);
                    if (far.Divisions > 0)
                    {
                        nodes?.Begin();
                    }
                },
                time => changes.ReportSilence(time, client.ExplainSilence()),
                interrupts).WaitAsync(nodes?.AllGone ?? default);
        }
        catch (OperationCanceledException)
        {
            return new ClusterRunOutcome(
                default, nodes!.StartFailure ?? "All node processes exited before the run ended.",
                nodes.HasBegun && order.Store is not null ? RunFailureKind.Resumable : RunFailureKind.Failed);
        }
        finally
        {
            if (nodes is not null)
            {
                client.DismissAll();
                await nodes.EndAsync(isUrgent: interrupts.IsCancellationRequested);
            }
        }
    }

    /// <summary>Reports the nodes that execute a run, after each change.</summary>
    private sealed class NodeChanges(Terminal terminal, ClusterRunSettings settings, string run)
    {
        private readonly HashSet<string> _warnings = [];
        private int _divisions;
        private int _takeovers;
        private string? _coordinator;
        private string? _waitsFor;
        private bool _isSilent;
        private bool _lacksStore;
        private long _windows;

        public void ReportSilence(TimeSpan time, string cause)
        {
            _isSilent = true;
            terminal.Error.WriteLine($"The cluster has not answered for {time.TotalSeconds} s; still trying. {cause}");
        }

        public void Report(ClusterProgress far)
        {
            if (_isSilent)
            {
                _isSilent = false;
                terminal.Error.WriteLine("The cluster answers now.");
            }

            if (far.Takeovers > _takeovers)
            {
                terminal.Error.WriteLine(
                    $"{run} has lost its coordinator on {_coordinator}; {far.Coordinator} takes over.");
            }

            _takeovers = far.Takeovers;
            _coordinator = far.Coordinator;

            // Do not report that this machine's own nodes are still starting.
            if (far.WaitsFor != _waitsFor && (settings.JoinsCluster || _divisions > 0))
            {
                _lacksStore |= far.WaitsFor == ClusterProgress.TheStore;
                _waitsFor = far.WaitsFor;
                if (_waitsFor is not null)
                {
                    terminal.Error.WriteLine($"{run} is waiting for {_waitsFor}.");
                }
            }

            ReportStore(far);
            foreach (string warning in far.Warnings)
            {
                if (settings.JoinsCluster && _warnings.Add(warning))
                {
                    terminal.Error.WriteLine(warning);
                }
            }

            if (far.Divisions > _divisions && far.Nodes.Count > 0)
            {
                if (far.Standby > 0)
                {
                    terminal.Error.WriteLine($"{run} moves to one node, {far.Coordinator}, with {far.Standby} on "
                        + "standby: the exchange between nodes cost more time than they saved. To keep it divided, "
                        + "set taskswarm.always-divide = on in --config.");
                }
                else if (_divisions > 0)
                {
                    terminal.Error.WriteLine($"{run} continues with {Readable.Of(far.Nodes.Count, "node")} "
                        + $"from {Readable.Time(far.Now.Seconds)}.");
                }
                else if (settings.IsVerbose)
                {
                    terminal.Error.WriteLine($"{run} is running on {far.Nodes.Count} nodes.");
                }

                _divisions = far.Divisions;
            }
        }

        /// <summary>Only progress shows that the store is back: a new coordinator does not wait for it at first.
        /// </summary>
        private void ReportStore(ClusterProgress far)
        {
            if (_lacksStore && far.WaitsFor is null && far.Windows > _windows)
            {
                _lacksStore = false;
                terminal.Error.WriteLine($"The store answers again, and {run} goes on.");
            }

            _windows = far.Windows;
        }
    }
}
