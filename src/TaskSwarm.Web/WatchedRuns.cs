using System.Collections.Concurrent;
using System.Globalization;
using System.Text.Json;
using Microsoft.AspNetCore.Http;
using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Hosting.Stories;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Reports;
using TaskSwarm.Reports.Differences;
using TaskSwarm.Reports.Explain;
using TaskSwarm.Reports.Messages;
using TaskSwarm.Reports.Playback;
using TaskSwarm.Scenarios;
using TaskSwarm.Store;

namespace TaskSwarm.Web;

/// <summary>
/// What the page asks about runs, answered from their store alone: so watching a run cannot change it, and runs of
/// other processes and clusters can be watched while they go on.
/// </summary>
internal sealed class WatchedRuns(RunArchive archive, ScenarioCatalog catalog, BackgroundForks forks) : IAsyncDisposable
{
    /// <summary>Most events in one answer.</summary>
    public const int MaxEvents = 1000;

    private const int MaxOpen = 16;

    private readonly ConcurrentDictionary<string, OpenRun> _open = [];
    private readonly TraceCache _traces = new(archive);

    /// <summary>Whether the messages of a run are found as soon as it is opened.</summary>
    public bool TracesAhead { get; init; }

    /// <summary>Interrupts the forks that are still running.</summary>
    public async ValueTask DisposeAsync()
    {
        await forks.DisposeAsync();
        await _traces.DisposeAsync();
        foreach (OpenRun run in _open.Values)
        {
            run.Playback.Dispose();
        }
    }

    /// <summary>The runs that can be watched, newest first.</summary>
    public async Task<IEnumerable<RunEntry>> ListAsync(CancellationToken cancellation) =>
        (await archive.Store.ListAsync(cancellation: cancellation)).Runs
            .Where(run => run.Keep == RunKeep.Events).Reverse()
            .Select(run => new RunEntry(
                run.Id, run.Scenario, run.Kind, run.Strategy, $"{run.Seed}", run.State.Word(), run.StartedAt));

    /// <summary>The playback of a run so far; null if it has not gone on after what the page has, which is
    /// <c>END-STATE</c> of its file's header, or null for nothing.</summary>
    public async Task<byte[]?> PlaybackAsync(
        string id, PlaybackLimits limits, string? after, CancellationToken cancellation)
    {
        OpenRun run = _open.GetValueOrDefault(id) ?? await OpenAsync(id, cancellation);

        // Not at low priority: a playback limits its own time, by the clock.
        byte[] file = await Task.Run(() => run.Playback.ReadAsync(limits, cancellation));
        if (TracesAhead && after is null)
        {
            _traces.Prepare(run.Run);
        }

        return after is not null && IsKnown(file, after) ? null : file;
    }

    /// <summary>The committed events after a time, or the last ones before it if the count is negative. Events of one
    /// instant are never divided.</summary>
    public async Task<IEnumerable<EventLine>> EventsAsync(
        string id, double after, int count, CancellationToken cancellation)
    {
        OpenRun run = await OpenAsync(id, cancellation);
        var at = SimTime.FromSeconds(after);
        List<EventRecord> events = await Task.Run(() => count < 0
            ? run.Events.BeforeAsync(at, -count, cancellation)
            : run.Events.AfterAsync(at, count, cancellation));
        var facts = RunMetadata.Of(run.Run);
        if (run.Run.Ending is null)
        {
            facts = facts with { AnnouncedName = run.Playback.NameOf };
        }

        var text = new EventText(facts) { TaskName = task => facts.AnnouncedName(task) ?? facts.NameOf(task) };
        var writer = new SentenceValueFormatter(facts) { KeepsSeconds = true, MarksInstants = true };
        var sentences = new EventSentenceBuilder(writer) { FalseAlarms = run.Playback.FalseAlarms };
        return events.ConvertAll(
            e => new EventLine(e.Time.Seconds, facts.NameOf(e.Agent), text.Briefly(e.Event), sentences.Of(e)));
    }

    /// <summary>All messages around an instant.</summary>
    public async Task<MessageTrace> TraceAsync(string id, SimTime at, CancellationToken cancellation) =>
        await _traces.AroundAsync((await OpenAsync(id, cancellation)).Run, at, cancellation);

    public async Task<RunDownloads> DownloadsAsync(string id, CancellationToken cancellation) =>
        new(archive, (await OpenAsync(id, cancellation)).Run);

    /// <summary>The history of an agent or of a task.</summary>
    public async Task<Story> StoryAsync(string id, string? agent, string? task, CancellationToken cancellation)
    {
        if (agent is null == task is null)
        {
            throw new RequestException(StatusCodes.Status400BadRequest, "Name either an agent or a task.");
        }

        RunSoFar history = await HistoryAsync(archive, (await OpenAsync(id, cancellation)).Run, cancellation);
        return await Task.Run(() => Story.Of(
            history.Facts, agent is null ? Explainer.Task(history, task!) : Explainer.Agent(history, agent)));
    }

    /// <summary>How two runs differ; as far as both have come, if one is still running.</summary>
    public async Task<Difference> DifferenceAsync(string first, string second, CancellationToken cancellation)
    {
        PersistedRun one = (await OpenAsync(first, cancellation)).Run;
        PersistedRun other = (await OpenAsync(second, cancellation)).Run;
        return await Task.Run(() => BetweenAsync(archive, one, other, cancellation));
    }

    /// <summary>How two runs differ; as far as both have come, if one is still running.</summary>
    public static async Task<Difference> BetweenAsync(
        RunArchive archive, PersistedRun one, PersistedRun other, CancellationToken cancellation)
    {
        RunSoFar first = await HistoryAsync(archive, one, cancellation);
        RunSoFar second = await HistoryAsync(archive, other, cancellation);
        SimTime until = one.HasEnded && other.HasEnded
            ? SimTime.Never
            : SimTime.Min(first.Facts.SimulatedTime, second.Facts.SimulatedTime);
        (SimTime, SimTime) part = (EqualUntil(one, other), until);
        var difference = RunDifference.Between(first with { Part = part }, second with { Part = part });
        return Difference.Of(difference) with { VersionWarning = VersionNote.Of(one, other, difference) };
    }

    /// <summary>A run's scenario, as it is at its end, and the strategies that its kind can use.</summary>
    public async Task<ScenarioAnswer> ScenarioAsync(string id, CancellationToken cancellation)
    {
        PersistedRun run = (await OpenAsync(id, cancellation)).Run;
        IScenarioKind? kind = catalog.Kinds.SingleOrDefault(k => k.Name == run.Record.Kind);
        return new ScenarioAnswer(
            JsonSerializer.Deserialize<JsonElement>(run.Description.Scenarios[^1].Document),
            kind?.StrategiesFrom(catalog.Strategies).Select(s => s.Name) ?? []);
    }

    /// <summary>The file that <c>report</c> writes of a run, or of two.</summary>
    public async Task<string> ReportAsync(string id, string? other, CancellationToken cancellation)
    {
        PersistedRun first = (await OpenAsync(id, cancellation)).Run;
        PersistedRun[] runs = other is null ? [first] : [first, (await OpenAsync(other, cancellation)).Run];
        return await Task.Run(() => new ReportFile(archive).WriteAsync(runs));
    }

    /// <summary>Forks a run, and returns the new run's id once it can be watched.</summary>
    public async Task<string> ForkAsync(string id, ForkRequest request)
    {
        if (!double.IsFinite(request.At) || request.At < 0 || request.Set.Any(static s => s is null))
        {
            throw new RequestException(
                StatusCodes.Status400BadRequest, "Send the time of the fork in seconds, and changes as path=value.");
        }

        return await forks.StartAsync(
            (await OpenAsync(id, default)).Run, SimTime.FromSeconds(request.At), request.Set);
    }

    /// <summary>Until when two runs are equal because a fork shares the past of its parent.</summary>
    private static SimTime EqualUntil(PersistedRun one, PersistedRun other)
    {
        SimTime shared = one.Description.SharedUntil(other.Description);
        (string first, string second) = (one.Description.Data ?? "", other.Description.Data ?? "");

        // The data of a fork begin with those of the scenarios that it shares.
        bool isOneCode = one.Record.Version == other.Record.Version && one.Description.Build == other.Description.Build
            && first.AsSpan().CommonPrefixLength(second) >= Math.Min(first.Length, ProgramData.Digits);
        return shared == SimTime.Never || !isOneCode ? SimTime.Zero : shared;
    }

    /// <summary>Whether a file is the one that the page has.</summary>
    private static bool IsKnown(byte[] file, string after)
    {
        int dash = Math.Max(0, after.LastIndexOf('-'));
        using var header = JsonDocument.Parse(PlaybackFile.HeaderOf(file));

        // Numbers are compared, not texts: JavaScript writes some of them otherwise.
        return double.TryParse(after.AsSpan(0, dash), NumberStyles.Float, CultureInfo.InvariantCulture, out double end)
            && header.RootElement.GetProperty("end").GetDouble().Equals(end)
            && header.RootElement.GetProperty("run").GetProperty("state").ValueEquals(after.AsSpan(dash + 1));
    }

    /// <summary>The history of a run; if it has not ended, its time is that of its last committed epoch.</summary>
    private static async Task<RunSoFar> HistoryAsync(
        RunArchive archive, PersistedRun run, CancellationToken cancellation)
    {
        var facts = RunMetadata.Of(run);
        if (run.Ending is null && run.Record.Epochs > 0)
        {
            EpochBlock? last = await archive.Store.ReadEpochsAsync(run.Record.Id, run.Record.Epochs, cancellation)
                .LastOrDefaultAsync(cancellation);
            facts = facts with
            {
                SimulatedTime = new SimTime(last?.UntilMicros ?? 0),
                IsRunning = run.Record.State == RunState.Running,
            };
        }

        return new RunSoFar(new StoredHistory(archive, run), facts, cancellation);
    }

    /// <summary>A run of the store, which is read only once after it has ended.</summary>
    private async Task<OpenRun> OpenAsync(string id, CancellationToken cancellation)
    {
        if (_open.GetValueOrDefault(id) is { Run.HasEnded: true } known)
        {
            return known;
        }

        PersistedRun run = await archive.FindAsync(id, cancellation);
        if (run.Gap is string gap)
        {
            throw new RunArchiveException($"{gap} It cannot be watched.");
        }

        if (_open.Count >= MaxOpen && !_open.ContainsKey(id))
        {
            _open.Clear();
        }

        return _open.AddOrUpdate(
            id, _ => new OpenRun(run, new EventPages(archive.Store, run), new RunPlayback(archive, run.Record.Id)),
            (_, before) => before with { Run = run });
    }

    private sealed record OpenRun(PersistedRun Run, EventPages Events, RunPlayback Playback);
}
