using TaskSwarm.App.Output;
using TaskSwarm.Cluster.Messages;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Reports.Differences;
using TaskSwarm.Store;

namespace TaskSwarm.App.Runs;

/// <summary>Tells the user what this build changes in another build's run that is forked or resumed.</summary>
internal sealed class VersionCheck(Terminal terminal, Continuation from, string? store)
{
    private VersionAdvice? _advice;

    /// <summary>Where the parent of a fork first differs from its repetition.</summary>
    private Mismatch? _difference;

    public bool HasWarned => _advice is not null;

    private PersistedRun Run => from.Run;

    private string Versions => Run.Record.Version == RunReport.Version
        ? $"{Run.DescribeBuildFor(RunReport.Version)} made that run"
        : $"version {VersionWarning.Short(Run.Record.Version)} made that run, and this is "
            + VersionWarning.Short(RunReport.Version);

    private string Cause => Run.Timeline.HasClockDurations
        ? $"{Versions}. That version may have read durations such as 0:30 as clock times."
        : $"{Versions}.";

    /// <summary>Repeats the parent of a fork, and warns if that differs even without the fork's changes.</summary>
    /// <returns>False if the user has interrupted it.</returns>
    public bool BeforeFork(ForkOrder fork, string id)
    {
        var at = new SimTime(fork.AtMicros);
        (VersionWarning? warning, bool isInterrupted) = ProgressDisplay.During(
            terminal, Run.Timeline.Last,
            (interrupts, started) => (WarningFor(at, started, interrupts), interrupts.IsCancellationRequested));
        if (warning is not null && !isInterrupted)
        {
            Warn(fork.Changes.Count == 0
                ? new VersionAdvice(warning, Purpose: null, [])
                : VersionAdvice.ToCompare(warning, Run.Record.Id, at, (Run.Record.Id, id), store));
            terminal.Error.WriteLines(_difference?.LinesAgainst(Run) ?? []);
        }

        return !isInterrupted;
    }

    public RunReport AfterFork(RunReport report) => report with { VersionAdvice = _advice };

    /// <summary>Warns if the run was not continued, but repeated as a new one.</summary>
    public RunReport AfterResume(RunReport report)
    {
        string old = Run.Record.Id;
        string id = from.Nodes is null ? report.Run : StoredByNodes(report);
        if (id == old)
        {
            return report;
        }

        WriteDifferenceForNodes();
        var warning = new VersionWarning(
            $"run {id} is a repetition from the start, whose past may differ from that of run {old}: {Cause}",
            PastDiffers: false);
        var advice = VersionAdvice.ToUseBuild(warning, Run, "resume", ["resume", old], store);

        // A repetition in this process has named both versions at its start.
        VersionWarning brief = warning with { Message = $"the past of run {id} may differ from that of run {old}." };
        Warn(from.Nodes is null && !Run.Timeline.HasClockDurations ? advice with { Warning = brief } : advice);
        return report with { Run = id, VersionAdvice = advice };
    }

    /// <summary>A run in this process names the first difference itself; nodes do so only in their log.</summary>
    private void WriteDifferenceForNodes()
    {
        if (from.Nodes is not null
            && from.Archive.FirstDifferenceAsync(Run, default).GetAwaiter().GetResult() is Mismatch difference)
        {
            terminal.Error.WriteLines(difference.LinesAgainst(Run));
        }
    }

    /// <summary>Nodes report under the id that was ordered, also if they have stored a new run.</summary>
    private string StoredByNodes(RunReport report)
    {
        RunRecord[] same =
        [
            .. from.Archive.Store.ListAsync().GetAwaiter().GetResult().Runs
                .Where(run => run.Digest == report.Result.Digest && run.ScenarioHash == Run.Record.ScenarioHash),
        ];
        return same is [.., var latest] && same.All(run => run.Id != report.Run) ? latest.Id : report.Run;
    }

    private void Warn(VersionAdvice advice)
    {
        _advice = advice;
        terminal.Error.WriteLines(advice.Lines(terminal));
    }

    private VersionWarning? WarningFor(SimTime at, Action<RunProgress> started, CancellationToken interrupts)
    {
        string id = Run.Record.Id;
        var unknown = new VersionWarning(
            $"even without changes, the fork may differ from run {id}: {Cause}", PastDiffers: false);

        // A run for nodes may be too long for this process, so only its past is repeated.
        bool isWhole = from.Nodes is null && Run.HasEnded;
        if (!isWhole && !Run.HasEvents)
        {
            return unknown;
        }

        Mismatch? mismatch;
        try
        {
            mismatch = from.Archive
                .CompareContentAsync(Run, SimTime.Zero, isWhole ? SimTime.Never : at, started, interrupts)
                .GetAwaiter().GetResult().Mismatch;
        }
        catch (Exception e) when (e is RunArchiveException or StoreCorruptException)
        {
            // The fork may ask for the answers that the repetition lacks, or begin before the damage.
            return unknown;
        }

        if (mismatch is not { IsInContent: true })
        {
            return mismatch is null && isWhole ? null : unknown;
        }

        _difference = mismatch;
        bool isInPast = mismatch.At < at;
        string subject = isInPast ? "the fork's past" : "the fork";
        string since = VersionWarning.TimeOf(Run, mismatch.At);
        return new($"even without changes, {subject} differs from run {id} from {since} on: {Cause}", isInPast);
    }
}
