using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Reports.Pictures;

/// <summary>Gives the result of a stored run the readers that draw it. The store keeps its metrics and tasks, but not
/// the readers, whose fields change between versions.</summary>
internal sealed class StoredReaders(RunArchive archive, PersistedRun run, CancellationToken cancellation)
{
    /// <summary>The result, as <c>run</c> had it; for a run that has not ended, of as much as is stored.</summary>
    /// <param name="notice">Is told why the run is simulated again, which may take long.</param>
    /// <exception cref="RunArchiveException">Too little of the run is stored, and this version cannot repeat it.
    /// </exception>
    public RunResult Result(Action<string> notice)
    {
        IReadOnlyList<IRunReader> readers = [.. run.Simulation.CreateReaders(), new FailureMetrics()];
        if (run.Ending?.Result is not RunResult stored)
        {
            return SoFar(readers);
        }

        string? lack = NeedAgents(readers) ? $"The samples of run {run.Record.Id} are not stored." : run.Gap;
        if (lack is not null)
        {
            notice($"{lack} Simulating it again to draw it.");
            return Repeat();
        }

        // Before the readers of the stored result, which the first release has restored only in part.
        _ = Replay(readers);
        return stored with { Readers = [stored.Ledger, .. readers, .. stored.Readers.Skip(1)] };
    }

    /// <summary>Whether a plot may show samples, which are taken from the agents themselves and are no events.
    /// </summary>
    private static bool NeedAgents(IReadOnlyList<IRunReader> readers) =>
        readers.OfType<IPlotSource>().Any() && readers.OfType<IAgentInspector>().Any();

    private RunResult SoFar(IReadOnlyList<IRunReader> readers)
    {
        if (!run.HasEvents || NeedAgents(readers))
        {
            return archive.LastResultAsync(run).GetAwaiter().GetResult() ?? throw new RunArchiveException(
                $"Run {run.Record.Id} has not finished, and too little of it is stored to draw it: resume it first.");
        }

        var facts = RunMetadata.Of(run);
        var ledger = new TaskLedger();
        return new RunResult
        {
            Simulation = run.Simulation,
            Outcome = RunOutcome.Interrupted,
            Ending = facts.Ending,
            Digest = facts.Digest,
            SimulatedTime = facts.SimulatedTime,
            Events = 0,
            Messages = 0,
            Windows = 0,
            Metrics = Replay([ledger, .. readers]),
            Readers = [ledger, .. readers],
            AgentNames = facts.AgentNames,
        };
    }

    private MetricSet Replay(IReadOnlyList<IRunReader> readers)
    {
        var replay = new MetricReplay(run.Simulation with { CreateReaders = () => readers });

        // Messages are most of a run, and are decoded only for a plot that reads them.
        IEnumerable<WindowRecord> windows = readers.Any(static reader => reader is IPlotSource and IMessageReader)
            ? archive.WindowsAsync(run, SimTime.Zero, SimTime.Never, cancellation).ToBlockingEnumerable(cancellation)
            : archive.WindowsWithoutMessages(run);
        foreach (WindowRecord window in windows)
        {
            cancellation.ThrowIfCancellationRequested();
            foreach (EventRecord record in window.Events)
            {
                replay.OnEvent(record);
            }

            foreach (MessageRecord message in window.Messages)
            {
                replay.OnMessage(message);
            }

            foreach (AgentPositionSample body in window.Bodies)
            {
                replay.Place(body.Agent, body.Position);
            }

            replay.OnWindow(window.Window);
        }

        // Readers close their last interval when they report.
        return replay.Report();
    }

    private RunResult Repeat()
    {
        var host = new HostSettings(HostKind.Sequential, Workers: 1, Regions: 1);
        RunVerificationResult repeated = archive
            .VerifyAsync(run, SimTime.Zero, host, static _ => { }, cancellation, allowsOtherWindows: true)
            .GetAwaiter().GetResult();
        cancellation.ThrowIfCancellationRequested();
        return repeated.Mismatch is null ? repeated.Result : throw new RunArchiveException(
            $"Run {run.Record.Id} cannot be drawn: this program simulates it differently. Run its scenario again.");
    }
}
