using System.CommandLine;
using System.Diagnostics;
using System.Globalization;
using System.Text;
using TaskSwarm.App.Output;
using TaskSwarm.App.Swarms;
using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Reports;
using TaskSwarm.Reports.Differences;
using TaskSwarm.Reports.Playback;
using TaskSwarm.Reports.States;
using TaskSwarm.Reports.Stories;
using TaskSwarm.Scenarios;

namespace TaskSwarm.App.Runs;

/// <summary><c>replay</c>: shows a stored run again, or verifies it by repeating it.</summary>
internal sealed class ReplayCommand(Terminal terminal, ScenarioCatalog catalog)
{
    private readonly Argument<string> _run = StoreOption.Run();

    private readonly Option<double?> _speed = Options.Of<double?>(
        "--speed", "X", "Simulated seconds per second (default: no limit)",
        text => double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out double speed)
            && speed > 0 && double.IsFinite(speed) ? speed : null,
        "simulated seconds per second, such as 0.5 or 60");

    private readonly Option<WrittenInstant?> _from = WrittenInstant.OptionOf(
        "--from", "Start at this time or clock time; with --verify, at the last snapshot before it");

    private readonly Option<WrittenInstant?> _to = WrittenInstant.OptionOf("--to", "Stop at this time or clock time");

    private readonly Option<WrittenInstant?> _at = WrittenInstant.OptionOf(
        "--at", "Show only the state of agents and tasks at this time or clock time");

    private readonly Option<bool> _verify = Options.Flag(
        "--verify", "Simulate the run again and compare; exit code 3 if it differs");

    private readonly Option<bool> _summary = new("--summary") { Description = "Show only the summary" };

    private readonly StoryOptions _story = new();
    private readonly HostOptions _host = new();
    private readonly Option<string?> _format = Options.Format("events and summary");
    private readonly Option<bool> _all = Options.AllMetrics();
    private readonly StoreOption _store = new(terminal, catalog);

    public Command Build() => new DocumentedCommand(
        "replay", "Tell the story of a stored run, or verify it",
        "replay k7f2 --agent van-2", "replay k7f2 --from 20min --to 25min --speed 10", "replay k7f2 --at 5min",
        "replay k7f2 --verify")
    {
        _run, _story.All, _speed, _from, _to, _at, _summary, _all, _verify, _format, _store, _host.All,
    }.Does(Execute);

    private int Execute(ParseResult parsed)
    {
        if (parsed.GetValue(_at) is WrittenInstant at)
        {
            Option[] others = [.. _story.All, _speed, _from, _to, _summary, _all, _verify];
            return Array.Find(others, option => parsed.GetResult(option) is { Implicit: false }) is Option other
                ? throw new UsageException($"replay: expected either {_at.Name} or {other.Name}")
                : _store.Use(parsed, _run, (archive, run) => ShowState(archive, run, at, parsed));
        }

        string? json = parsed.GetValue(_format) == "json" ? "--format json" : null;
        _story.Check(parsed, Array.Find([_verify, _summary], flag => parsed.GetValue(flag))?.Name ?? json);
        return _store.Use(parsed, _run, (archive, run) =>
            parsed.GetValue(_verify) ? Verify(archive, run, parsed) : Replay(archive, run, parsed));
    }

    private int ShowState(RunArchive archive, PersistedRun run, WrittenInstant written, ParseResult parsed)
    {
        if (run.Gap is not null)
        {
            WriteGap(terminal, run);
            return ExitCode.Usage;
        }

        var facts = RunMetadata.Of(run);
        SimTime at = written.In(run, terminal.Error);
        if (at > facts.SimulatedTime)
        {
            at = facts.SimulatedTime;
            terminal.Error.WriteLine($"warning: {written.Given} is after the end of the run; this is its last state");
        }

        var state = ReplayState.Of(facts, WindowsForState(archive, run), at);
        terminal.Out.WriteLines(parsed.GetValue(_format) == "json"
            ? [RunJson.Text(new StateReport(state).Json())]
            : new StateReport(state).Lines());
        return ExitCode.Done;
    }

    /// <summary>Decoding messages takes long, and few kinds show the work of their agents by them.</summary>
    private static IEnumerable<WindowRecord> WindowsForState(RunArchive archive, PersistedRun run) =>
        run.Ending?.Result.Ledger.Count == 0 || SceneLog.ReadsMessages(run.Simulation.Scene())
            ? new StoredHistory(archive, run).Windows(SimTime.Zero, SimTime.Never)
            : archive.WindowsWithoutMessages(run);

    private int Replay(RunArchive archive, PersistedRun run, ParseResult parsed)
    {
        bool json = parsed.GetValue(_format) == "json";
        if (!json && !parsed.GetValue(_summary))
        {
            (SimTime from, SimTime to) =
                WrittenInstant.Between(parsed.GetValue(_from), parsed.GetValue(_to), run, terminal.Error);
            using var signals = new TerminationSignals(() => { });
            if (run.Gap is not null)
            {
                WriteGap(terminal, run);
                ShowSnapshots(archive, run, from, to, signals.Token);
            }
            else if (_story.WantsStory(parsed, terminal))
            {
                var history = new StoredHistory(archive, run);
                StoryScope scope = _story.ScopeOf(parsed, history, run.Ending?.Result.Ledger, from, to);
                if (from > SimTime.Zero && from <= history.Facts.SimulatedTime)
                {
                    IEnumerable<WindowRecord> windows =
                        WindowsForState(archive, run).TakeWhile(_ => !signals.Token.IsCancellationRequested);
                    var state = ReplayState.Of(history.Facts, windows, from);
                    terminal.Out.WriteLines(signals.Token.IsCancellationRequested
                        ? []
                        : [.. new StateReport(state).Overview(), ""]);
                }

                Show(StoryOf(history, scope, signals.Token), from, parsed.GetValue(_speed), signals.Token);
                terminal.Out.WriteLine();
            }
            else
            {
                Show(EventsOf(archive, run, from, to), from, parsed.GetValue(_speed), signals.Token);
            }

            if (signals.Token.IsCancellationRequested)
            {
                return ExitCode.Interrupted;
            }
        }

        // The exit code is that of the replay, not of the stored run.
        new RunOutput(terminal, json, parsed.GetValue(_all), parsed.GetValue(_store)).Show(run, archive);
        return ExitCode.Done;
    }

    /// <summary>Reports which data of a run were not stored, and how to obtain them.</summary>
    public static void WriteGap(Terminal terminal, PersistedRun run) => terminal.Error.WriteLines(
        run.Ending is StoredRunResult ending
            ?
            [
                run.Gap!, "To repeat the run with all events:",
                "  " + ShellCommand.AsStarted(terminal, ending.Reproduce),
            ]
            : [run.Gap!]);

    private static IEnumerable<(SimTime, string)> StoryOf(
        StoredHistory history, StoryScope scope, CancellationToken cancellation) =>
        new ReplayStory(history, scope).Lines(cancellation)
            .DefaultIfEmpty((scope.From, "There is nothing to tell; --events lists all events."));

    private static IEnumerable<(SimTime, string)> EventsOf(
        RunArchive archive, PersistedRun run, SimTime from, SimTime to)
    {
        var clock = SimTimeFormatter.Of(run.Simulation);
        var events = new EventText(RunMetadata.Of(run), clock);
        return archive.WindowsAsync(run, from, to).ToBlockingEnumerable().SelectMany(window => window.Events)
            .Where(e => e.Time >= from && e.Time <= to)
            .Select(e => (e.Time, $"{clock.ExactTextOf(e.Time)}  {events.Of(e)}"));
    }

    /// <summary>Writes lines when they are due, or else buffered: a console needs one system call per write.</summary>
    private void Show(IEnumerable<(SimTime, string)> timed, SimTime from, double? speed, CancellationToken cancellation)
    {
        const int Full = 1 << 16;
        var clock = Stopwatch.StartNew();
        var lines = new StringBuilder();
        foreach ((SimTime at, string line) in timed.TakeWhile(_ => !cancellation.IsCancellationRequested))
        {
            double wait = speed is double s ? (at - from).Seconds / s - clock.Elapsed.TotalSeconds : 0;
            if (wait > 0.001)
            {
                cancellation.WaitHandle.WaitOne(TimeSpan.FromSeconds(Math.Min(wait, int.MaxValue / 1000.0)));
            }

            lines.Append(line).Append('\n');
            if (speed is not null || terminal.IsOutWatched || lines.Length >= Full)
            {
                terminal.Out.Write(lines.ToString());
                lines.Clear();
            }
        }

        terminal.Out.Write(lines.ToString());
    }

    /// <summary>Writes one line per snapshot with the run's progress.</summary>
    private void ShowSnapshots(
        RunArchive archive, PersistedRun run, SimTime from, SimTime to, CancellationToken cancellation)
    {
        foreach (RunResult at in archive.SnapshotsAsync(run, from, to, cancellation).ToBlockingEnumerable(cancellation))
        {
            TaskLedger tasks = at.Ledger;
            terminal.Out.WriteLine(string.Create(
                CultureInfo.InvariantCulture,
                $"{SimTimeFormatter.Of(run.Simulation).ExactTextOf(at.SimulatedTime)}  "
                + $"snapshot: {tasks.Done} of {Readable.Of(tasks.Count, "task")} "
                + $"done, {tasks.CountOf(TaskState.Started)} started, {tasks.CountOf(TaskState.Awarded)} awarded, "
                + $"{tasks.CountOf(TaskState.Announced)} open; {Readable.Of(at.Events, "event")}"));
        }
    }

    private int Verify(RunArchive archive, PersistedRun run, ParseResult parsed)
    {
        if (run.HasSameBuildAs(new RunSpec(RunReport.Version)) || !catalog.Loader.Knows(run.Record.Kind))
        {
            return Verify(archive, run, parsed, otherBuild: null);
        }

        terminal.Error.WriteLines(KeptValues.Warnings(run, catalog));
        string own = run.Record.Version == RunReport.Version ? "this one" : $"version {RunReport.Version}";
        var warning = new VersionWarning(
            $"Run {run.Record.Id} was stored by {run.DescribeBuildFor(RunReport.Version)}; "
            + $"{own} simulates it differently.",
            PastDiffers: true);
        var advice = VersionAdvice.ToUseBuild(
            warning, run, "verify", ["replay", run.Record.Id, "--verify"], parsed.GetValue(_store));
        try
        {
            return Verify(archive, run, parsed, advice);
        }
        catch (RunArchiveException e)
        {
            throw new UsageException([e.Message, .. advice.Steps(terminal)]);
        }
    }

    private int Verify(RunArchive archive, PersistedRun run, ParseResult parsed, VersionAdvice? otherBuild)
    {
        HostSettings host = HostOptions.For(_host.Read(parsed), run.Timeline.Last);
        SimTime from = WrittenInstant.Between(parsed.GetValue(_from), null, run, terminal.Error).From;
        (RunVerificationResult made, bool interrupted) = ProgressDisplay.During(
            terminal, run.Timeline.Last, (interrupts, started) => (
                archive.VerifyAsync(run, from, host, started, interrupts, allowsOtherWindows: otherBuild is not null)
                    .GetAwaiter().GetResult(),
                interrupts.IsCancellationRequested));
        terminal.Out.WriteLines(parsed.GetValue(_format) == "json"
            ? [Json(run, made, interrupted, otherBuild)]
            : Lines(run, made, interrupted, otherBuild));
        if (made.Mismatch is not null)
        {
            return ExitCode.Differs;
        }

        return interrupted ? ExitCode.Interrupted : ExitCode.Done;
    }

    private string[] Lines(PersistedRun run, RunVerificationResult made, bool interrupted, VersionAdvice? otherBuild)
    {
        string id = run.Record.Id;
        var clock = SimTimeFormatter.Of(run.Simulation);
        string span = $"{Readable.Of(made.Windows, "window")} from {clock.LabelOf(made.From)} "
            + $"to {clock.LabelOf(made.Until)}";
        if (made.Mismatch is Mismatch mismatch)
        {
            return [
                (otherBuild?.Warning.Message ?? $"Run {id} differs from its repetition.") + " First difference:",
                .. mismatch.Lines(),
                .. otherBuild?.Steps(terminal) ?? [],
            ];
        }

        if (interrupted)
        {
            return [$"Run {id}: verification interrupted; {span} match the stored run."];
        }

        return [
            made.HasOtherWindows
                ? $"Run {id} is genuine: {span} have the same events as the stored run, which "
                    + $"{run.DescribeBuildFor(RunReport.Version)} divided into other windows."
                : $"Run {id} is genuine: {span} match the stored run.",
            .. run.HasEnded ? [$"  digest  {run.Record.Digest}"] : Array.Empty<string>(),
            .. new VerifiedScope(run, made, otherBuild is not null).Lines(),
        ];
    }

    private static string Json(
        PersistedRun run, RunVerificationResult made, bool interrupted, VersionAdvice? otherBuild)
    {
        string unrefuted = interrupted ? "interrupted" : "genuine";
        var scope = new VerifiedScope(run, made, otherBuild is not null);
        var json = new Dictionary<string, object?>
        {
            ["run"] = run.Record.Id,
            ["version"] = run.Record.Version,
            ["verifiedWith"] = RunReport.Version,
            ["otherBuild"] = scope.IsByOtherBuild,
            ["checked"] = scope.Checked,
            ["outcome"] = made.Mismatch is not null ? "differs" : unrefuted,
            ["windows"] = made.Windows,
            ["otherWindows"] = made.HasOtherWindows,
            ["fromSeconds"] = made.From.Seconds,
            ["untilSeconds"] = made.Until.Seconds,
            ["digest"] = made.Result.Digest,
        };
        if (made.Mismatch is Mismatch mismatch)
        {
            json["difference"] = new
            {
                window = mismatch.Window,
                simulatedSeconds = mismatch.At.Seconds,
                agent = mismatch.Agent,
                what = mismatch.What,
                stored = mismatch.Stored,
                made = mismatch.Made,
                field = mismatch.Field is var (name, before, now) ? new { name, stored = before, made = now } : null,
            };
        }

        if (made.Mismatch is not null && otherBuild is not null)
        {
            json[VersionAdvice.Field] = otherBuild.Json;
        }

        return RunJson.Text(json);
    }
}
