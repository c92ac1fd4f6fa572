using System.Globalization;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Hosting.Stories;
using TaskSwarm.Kernel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Reports.Accounts;
using TaskSwarm.Store;

namespace TaskSwarm.Reports.Export;

/// <summary>The options of an export. The folder is created if it is missing.</summary>
internal sealed record ExportRequest(ExportFormat Format, string Folder)
{
    /// <summary>Whether to replace files of an earlier export.</summary>
    public bool Force { get; init; }

    /// <summary>Start of the exported events, messages and positions.</summary>
    public SimTime From { get; init; } = SimTime.Zero;

    /// <summary>End of the exported events, messages and positions, inclusive.</summary>
    public SimTime To { get; init; } = SimTime.Never;

    /// <summary>Whether the run is simulated again for the messages that it has not stored.</summary>
    public bool HasAllMessages { get; init; }
}

internal enum ExportFormat
{
    /// <summary>Apache Parquet: typed columns in row groups, compressed with Snappy.</summary>
    Parquet,
    /// <summary>Comma-separated values (RFC 4180) in UTF-8, with a header.</summary>
    Csv,
    /// <summary>JSON Lines: one object per row, in UTF-8.</summary>
    JsonLines,
}

/// <summary>The files, in the order of <see cref="ExportTables.Possible"/>, and notes on what was omitted.</summary>
internal sealed record ExportResult(IReadOnlyList<ExportedFile> Files, IReadOnlyList<string> Notes);

internal sealed record ExportedFile(TableSchema Table, string Path, long Rows);

/// <summary>Exports a persisted run, one file per table.</summary>
internal sealed class RunExporter(RunArchive archive, PersistedRun run)
{
    /// <summary>Writes the tables. Data that the run does not contain are omitted and reported in the notes. If the
    /// export fails, no file is written or replaced.</summary>
    /// <exception cref="RunArchiveException">The request is invalid, or this version cannot read the run.</exception>
    /// <exception cref="StoreException">The stored data cannot be read.</exception>
    /// <exception cref="IOException">A file cannot be written.</exception>
    /// <exception cref="UnauthorizedAccessException">Permission to write a file is missing.</exception>
    public async Task<ExportResult> ExportAsync(ExportRequest request, CancellationToken cancellation = default)
    {
        if (request.From > request.To)
        {
            throw new RunArchiveException($"--from {request.From} is after --to {request.To}.");
        }

        RunResult? result = run.Ending is StoredRunResult ending ? ending.Result : null;
        var facts = RunMetadata.Of(run);
        var names = new ExportedRun(facts, result?.Ledger);
        using var folder = new ExportFolder(request, run.Record, cancellation);
        folder.Create();
        EstimatedPaths? paths = null;
        if (run.Record.Keep == RunKeep.Events)
        {
            paths = new EstimatedPaths(facts.Simulation, archive.WindowsWithoutMessages(run));
            await WriteHistoryAsync(request, facts, names, paths, folder, cancellation);
        }

        ExportRow<T> Row<T>(T value) => new(names, default, value);
        if (request.HasAllMessages)
        {
            await folder.WriteAsync(ExportTables.AllMessages, []);
            await SentMessages.ReadAsync(
                archive, run, request.From, request.To,
                sent => folder.WriteAsync(ExportTables.AllMessages, sent.Select(Row)), cancellation);
        }

        if (result is not null)
        {
            await folder.WriteAsync(ExportTables.Metrics, result.Metrics.Values.Select(Row));
            RunAccount? account = run.HasEvents ? RunAccount.Of(new StoredHistory(archive, run), cancellation) : null;
            ExportedTask[] tasks =
            [
                .. result.Ledger.Tasks.Where(static t => t.AnnouncedAt < SimTime.Never)
                    .Select(task => new ExportedTask(task, account?.Find(task.Id), result.Audit?.CauseOf(task.Id))),
            ];
            await folder.WriteAsync(ExportTables.Tasks, tasks.Select(Row));
            if (account is not null)
            {
                await folder.WriteAsync(ExportTables.Attempts, tasks.SelectMany(task => task.Attempts).Select(Row));
            }
        }

        await folder.WriteAsync(ExportTables.Agents, facts.AgentNames.Select((_, i) => Row(new AgentId(i))));
        ExportedFile[] files = await folder.CommitAsync();
        string?[] notes =
        [
            run.Gap is string gap ? $"{gap} Events, messages and trajectories are not exported, nor attempts." : null,
            result is null
                ? $"Run {run.Record.Id} has not finished; metrics and tasks are not exported, nor attempts."
                : null,
            paths is { IsEmpty: false } ? "Trajectories are estimated from the places and times of tasks." : null,
            result is not null && run.Gap is null && !request.HasAllMessages ? LeftOut(result) : null,
        ];
        return new ExportResult(files, [.. notes.OfType<string>()]);
    }

    /// <summary>Null unless the run has had rounds of bidding that are only counted.</summary>
    private static string? LeftOut(RunResult result) =>
        result.Metrics.Find(CommonMetrics.NegotiationSessionMessages) is > 0 and var messages
            ? FormattableString.Invariant($"The {messages:N0} messages of re-auctions and other sessions are only ")
                + "counted, as are heartbeats. --all-messages simulates the run again, and writes every message."
            : null;

    private async Task WriteHistoryAsync(
        ExportRequest request, RunMetadata facts, ExportedRun names, EstimatedPaths paths, ExportFolder folder,
        CancellationToken cancellation)
    {
        // The tables exist even if no window lies in the interval.
        await folder.WriteAsync(ExportTables.Events, []);
        await folder.WriteAsync(ExportTables.Messages, []);
        await folder.WriteAsync(ExportTables.Trajectories, []);

        // Without a ledger, tasks get their names from earlier announcements, so read from the start. The window that
        // ends at the first instant is needed for its positions only.
        SimTime from = run.Ending is null || request.From == SimTime.Zero
            ? SimTime.Zero
            : request.From - new SimDuration(1);
        var faults = new Queue<ExportedEvent>(FaultStoryEntryBuilder.Of(new SentenceValueFormatter(facts))
            .Where(fault => Includes(fault.Time) && fault.Time <= facts.SimulatedTime).Select(ExportedEvent.Of));
        Mark[] targets = [.. facts.Simulation.Scene().Marks.Where(mark => mark.Path.Count > 0)];
        Window last = default;
        await foreach (WindowRecord window in archive.WindowsAsync(run, from, request.To, cancellation))
        {
            cancellation.ThrowIfCancellationRequested();
            ExportRow<T> Row<T>(T value) => new(names, window.Window, value);
            foreach (TaskAnnounced announced in window.Events.Select(e => e.Event).OfType<TaskAnnounced>())
            {
                names.Add(announced);
            }

            last = window.Window;
            List<ExportedEvent> events = [];
            while (faults.TryPeek(out ExportedEvent next) && next.Time < last.End)
            {
                events.Add(faults.Dequeue());
            }

            // The sort is stable, so a fault comes before the events of its instant.
            events.AddRange(window.Events.Where(e => Includes(e.Time)).Select(ExportedEvent.Of));
            await folder.WriteAsync(ExportTables.Events, events.OrderBy(static e => e.Time).Select(Row));
            await folder.WriteAsync(ExportTables.Messages, window.Messages.Where(m => Includes(m.Time)).Select(Row));
            IEnumerable<ExportedPosition> bodies = window.Bodies.Select(body => paths.Correct(body, window.Window.End))
                .Select(static body => new ExportedPosition(body.Agent, body.Position))
                .Concat(window.Bodies.Count > 0 ? targets.Select(mark => ExportedPosition.Of(mark, last.End)) : []);
            await folder.WriteAsync(ExportTables.Trajectories, Includes(window.Window.End) ? bodies.Select(Row) : []);
        }

        await folder.WriteAsync(ExportTables.Events, faults.Select(f => new ExportRow<ExportedEvent>(names, last, f)));

        bool Includes(SimTime time) => time >= request.From && time <= request.To;
    }
}

/// <summary>The position of an agent, m, or of a target with a name, which is no agent.</summary>
internal readonly record struct ExportedPosition(AgentId Agent, Vec3 Position, string? Target = null)
{
    public static ExportedPosition Of(Mark target, SimTime at)
    {
        const int Millimetres = 3;
        (double x, double y, double z) = target.PlaceAt(at.Seconds);
        var place = new Vec3(Math.Round(x, Millimetres), Math.Round(y, Millimetres), Math.Round(z, Millimetres));
        return new ExportedPosition(AgentId.None, place, target.Name);
    }
}

/// <summary>Provides names for the rows of a run, and records as JSON. Without the ledger of a run that has ended,
/// tasks have no names before their announcement.</summary>
internal sealed class ExportedRun(RunMetadata facts, TaskLedger? ledger)
{
    private readonly RecordJson _json = new(facts);
    private readonly Dictionary<TaskId, string> _announced = [];

    public void Add(TaskAnnounced announced) => _announced.TryAdd(announced.Task, announced.TaskName);

    public string NameOf(AgentId agent) => facts.NameOf(agent);

    public string? NameOf(TaskId? task)
    {
        if (task is not { } id)
        {
            return null;
        }

        return ledger is null ? _announced.GetValueOrDefault(id) : ledger.Find(id)?.Name;
    }

    public string? SquadOf(AgentId agent) => facts.Simulation.Agents.ElementAtOrDefault(agent.Index)?.Squad;

    public string? UnitOf(string metric) =>
        facts.Simulation.Vocabulary.DefinitionOf(metric).Unit is [_, ..] unit ? unit : null;

    public string JsonOf(object record) => _json.Of(record);

    public static TaskId? TaskOf(DomainEvent e) =>
        e is TaskEvent about ? about.Task : RecordProperty.Find(e, "Task") as TaskId?;

    /// <summary>The task that an event is about, also where the event names it otherwise, such as by the number of a
    /// request.</summary>
    public static TaskId? SubjectOf(DomainEvent e) =>
        TaskOf(e) ?? (e is IExplainedEvent told ? told.Work()?.Task ?? told.Explain()?.Task : null);

    public static ConversationId? ConversationOf(MessageRecord record) =>
        (record.Message as ContractNetMessage)?.Conversation
        ?? (record.Message is FormerMessage former
            ? RecordProperty.Find(former, "Conversation") as ConversationId?
            : null);
}

/// <summary>
/// The folder of an export. Files are written under temporary names and renamed when all are complete; until then,
/// existing files are kept.
/// </summary>
internal sealed class ExportFolder(ExportRequest request, RunRecord run, CancellationToken cancellation) : IDisposable
{
    private readonly OrderedDictionary<string, Draft> _drafts = [];
    private bool _isNew;

    /// <summary>Creates the folder if it is missing.</summary>
    /// <exception cref="RunArchiveException">The path is not a folder, or files of an earlier export may not be
    /// replaced.</exception>
    public void Create()
    {
        string path = request.Folder;
        if (path.Length == 0 || File.Exists(path))
        {
            throw new RunArchiveException($"\"{path}\" is not a folder path.");
        }

        if (!request.Force && Earlier().FirstOrDefault() is string there)
        {
            throw new RunArchiveException(
                $"{there} already exists; use --force to overwrite the earlier export.");
        }

        _isNew = !Directory.Exists(path);
        Directory.CreateDirectory(path);
    }

    public static string EndingOf(ExportFormat format) => format switch
    {
        ExportFormat.Parquet => ".parquet",
        ExportFormat.Csv => ".csv",
        _ => ".jsonl",
    };

    /// <summary>Adds rows to a table, whose file is begun at the first call.</summary>
    public async Task WriteAsync<TRow>(ExportTable<TRow> table, IEnumerable<TRow> rows)
    {
        Draft draft = _drafts.GetOrAdd(table.Name, name => new Draft(new FileStream(
            PathOf($".{Environment.ProcessId}-draft-{name}"), FileMode.Create, FileAccess.Write, FileShare.Read,
            bufferSize: 1 << 16)));
        draft.Writer ??= request.Format switch
        {
            ExportFormat.Csv => new CsvWriter(table, draft.Stream),
            ExportFormat.JsonLines => new JsonLinesWriter(table, draft.Stream),
            _ => await ParquetRowWriter.OpenAsync(table, draft.Stream, MetadataOf(table), cancellation),
        };
        foreach (TRow row in rows)
        {
            await draft.Writer.WriteAsync(table.ValuesOf(row), cancellation);
            draft.Rows++;
        }
    }

    /// <summary>Renames all files to their final names. Deletes tables of an earlier export that this one does not
    /// contain.</summary>
    public async Task<ExportedFile[]> CommitAsync()
    {
        foreach (Draft draft in _drafts.Values)
        {
            await draft.Writer!.CompleteAsync(cancellation);
            await draft.Stream.DisposeAsync();
        }

        cancellation.ThrowIfCancellationRequested();
        ExportedFile[] files = [.. ExportTables.Possible.Where(table => _drafts.ContainsKey(table.Name))
            .Select(table => new ExportedFile(table, PathOf(table.Name), _drafts[table.Name].Rows))];
        foreach (string path in Earlier().Except(files.Select(file => file.Path)).ToArray())
        {
            File.Delete(path);
        }

        foreach (ExportedFile file in files)
        {
            File.Move(_drafts[file.Table.Name].Stream.Name, file.Path, overwrite: true);
        }

        _isNew = false;
        return files;
    }

    /// <summary>Deletes uncommitted files.</summary>
    public void Dispose()
    {
        IEnumerable<Action> steps = _drafts.Values.SelectMany(
            draft => new Action[] { draft.Stream.Dispose, () => File.Delete(draft.Stream.Name) });
        foreach (Action step in _isNew ? steps.Append(() => Directory.Delete(request.Folder)) : steps)
        {
            try
            {
                step();
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException)
            {
                // Report only the original error, not the temporary files that remain.
            }
        }
    }

    private string PathOf(string name) => Path.Combine(request.Folder, name + EndingOf(request.Format));

    private string[] Earlier() =>
        [.. ExportTables.Possible.Select(table => PathOf(table.Name)).Where(File.Exists)];

    private IEnumerable<KeyValuePair<string, string>> MetadataOf(TableSchema table) =>
    [
        new("taskswarm.run", run.Id),
        new("taskswarm.scenario", run.Scenario),
        new("taskswarm.kind", run.Kind),
        new("taskswarm.strategy", run.Strategy),
        new("taskswarm.seed", run.Seed.ToString(CultureInfo.InvariantCulture)),
        new("taskswarm.scenario.hash", run.ScenarioHash),
        new("taskswarm.version", run.Version),
        new("taskswarm.digest", run.Digest),
        .. table.Columns.Where(c => c.Unit.Length > 0)
            .Select(c => KeyValuePair.Create("taskswarm.unit." + c.Name, c.Unit)),
    ];

    private sealed record Draft(FileStream Stream)
    {
        public IRowWriter? Writer { get; set; }

        public long Rows { get; set; }
    }
}
