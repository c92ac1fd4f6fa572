using TaskSwarm.Hosting.Comparison;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Hosting.Export;

/// <summary>The exported tables: the only place that defines their columns.</summary>
internal static class ExportTables
{
    private const string TaskIs = "The number of the task that it is about, if it is about one.";
    private const string TaskNameIs = "That task's name.";
    private const string NumberIs = "The agent's number.";
    private const string AllFields = "All fields, as a JSON object.";

    /// <summary>Every table, in display order.</summary>
    public static IReadOnlyList<TableSchema> All => [Events, Messages, Trajectories, Metrics, Agents, Tasks];

    public static ExportTable<ExportRow<EventRecord>> Events { get; } =
        new ExportTable<ExportRow<EventRecord>>("events", "A domain event, in the order of the run.")
            .Column("time_s", "Simulated time at which it happened.", r => r.Value.Time.Seconds, "s")
            .Column("window", "The number of the window in which it was committed.", r => r.Window.Number)
            .Column("agent", "The agent that it happened to.", r => r.Run.NameOf(r.Value.Agent))
            .Column("agent_id", NumberIs, r => r.Value.Agent.Index)
            .Column("ordinal", "Which of the agent's events it is, from 0.", r => r.Value.Ordinal)
            .Column("event", "What happened, such as TaskAwarded.", r => FormerRecord.NameOf(r.Value.Event))
            .Optional("task", TaskIs, r => ExportedRun.SubjectOf(r.Value.Event)?.Number)
            .Optional("task_name", TaskNameIs, r => r.Run.NameOf(ExportedRun.SubjectOf(r.Value.Event)))
            .Column("data", AllFields, r => r.Run.JsonOf(r.Value.Event));

    public static ExportTable<ExportRow<MessageRecord>> Messages { get; } =
        new ExportTable<ExportRow<MessageRecord>>(
            "messages", "A message of a negotiation that was sent, or one that was received: one that arrives is two "
            + "rows, one that is lost is one.")
            .Column("time_s", "Simulated time at which it was sent or reacted to.", r => r.Value.Time.Seconds, "s")
            .Column("window", "The number of the window in which that was.", r => r.Window.Number)
            .Column("agent", "The agent that sent or received it.", r => r.Run.NameOf(r.Value.Agent))
            .Column("agent_id", NumberIs, r => r.Value.Agent.Index)
            .Column("direction", "sent or received.", r => r.Value.IsSent ? "sent" : "received")
            .Column(
                "peer", "The receiver of what was sent, the sender of what was received.",
                r => r.Run.NameOf(r.Value.Peer))
            .Column("peer_id", "The peer's number.", r => r.Value.Peer.Index)
            .Column("message", "What it is, such as Propose.", r => FormerRecord.NameOf(r.Value.Message))
            .Optional("task", TaskIs, r => ExportedRun.ConversationOf(r.Value)?.Task.Number)
            .Optional("task_name", TaskNameIs, r => r.Run.NameOf(ExportedRun.ConversationOf(r.Value)?.Task))
            .Optional(
                "conversation", "Which conversation it belongs to: number of the initiator, number of the task, "
                + "announcement of it.", r => ExportedRun.ConversationOf(r.Value)?.ToString())
            .Optional(
                "round", "Which round of the conversation or auction.",
                r => RecordProperty.Find(r.Value.Message, "Round") as int?)
            .Column("data", AllFields, r => r.Run.JsonOf(r.Value.Message));

    public static ExportTable<ExportRow<BodySample>> Trajectories { get; } =
        new ExportTable<ExportRow<BodySample>>("trajectories", "Where an agent was when positions were sampled.")
            .Column("time_s", "Simulated time.", r => r.Window.End.Seconds, "s")
            .Column("agent", "The agent.", r => r.Run.NameOf(r.Value.Agent))
            .Column("agent_id", NumberIs, r => r.Value.Agent.Index)
            .Column("x_m", "Position along x, to the millimetre.", r => r.Value.Position.X, "m")
            .Column("y_m", "Position along y, to the millimetre.", r => r.Value.Position.Y, "m")
            .Column("z_m", "Position along z, to the millimetre.", r => r.Value.Position.Z, "m");

    public static ExportTable<ExportRow<KeyValuePair<string, double>>> Metrics { get; } =
        new ExportTable<ExportRow<KeyValuePair<string, double>>>("metrics", "A figure of the whole run.")
            .Column("name", "The figure's name, such as tasks.response.seconds.p95.", r => r.Value.Key)
            .Column("value", "Its value, in the unit of the next column.", r => r.Value.Value)
            .Optional(
                "unit", "Its unit; 1 for shares of one; nothing for counts and numbers in the scenario's own unit.",
                r => MetricUnit.Of(r.Value.Key));

    public static ExportTable<ExportRow<AgentId>> Agents { get; } =
        new ExportTable<ExportRow<AgentId>>("agents", "An agent that ever was.")
            .Column("agent_id", "Its number, from 0.", r => r.Value.Index)
            .Column("agent", "Its name, unique in the run.", r => r.Run.NameOf(r.Value))
            .Optional(
                "squad", "The squad that supervises it; nothing for agents that were spawned.",
                r => r.Run.SquadOf(r.Value));

    public static ExportTable<ExportRow<TaskRecord>> Tasks { get; } =
        new ExportTable<ExportRow<TaskRecord>>("tasks", "A task as the ledger has it at the end of the run.")
            .Column("task", "Its number.", r => r.Value.Id.Number)
            .Column("task_name", "Its name, unique in the run.", r => r.Value.Name)
            .Column("state", "How it ended, or where it stood: " + States() + ".", r => r.Value.State.Word())
            .Column("release_s", "When it became known.", r => r.Value.Release.Seconds, "s")
            .Column("announced_s", "When it was first announced.", r => r.Value.AnnouncedAt.Seconds, "s")
            .Optional("awarded_s", "When it was first awarded.", r => Seconds(r.Value.FirstAwardAt), "s")
            .Optional("started_s", "When the last attempt began.", r => Seconds(r.Value.StartedAt), "s")
            .Optional(
                "ended_s", "When it came to a final state; of a done task, when the work ended.",
                r => Seconds(r.Value.EndedAt), "s")
            .Optional("due_s", "When it should be done.", r => Seconds(r.Value.Due), "s")
            .Optional(
                "agent", "Who did it, or held it at the end.",
                r => r.Value.Holder == AgentId.None ? null : r.Run.NameOf(r.Value.Holder))
            .Optional("agent_id", NumberIs, r => r.Value.Holder == AgentId.None ? null : (int?)r.Value.Holder.Index)
            .Column("attempts", "Awards.", r => r.Value.Attempts)
            .Column("reannouncements", "How often an agent was sought again.", r => r.Value.Reannouncements)
            .Optional(
                "reason", "Why the last attempt, or the task, came to nothing; of a done task, why an earlier attempt "
                + "did.", r => r.Value.Reason);

    private static string States() => string.Join(", ", Enum.GetValues<TaskState>().Select(s => s.Word()));

    private static double? Seconds(SimTime time) => time < SimTime.Never ? time.Seconds : null;
}

/// <summary>The source of a table's row.</summary>
/// <param name="Run">Provides the names.</param>
/// <param name="Window">The window in which the value was committed; default for rows of the whole run.</param>
/// <param name="Value">The exported value.</param>
internal readonly record struct ExportRow<T>(ExportedRun Run, Kernel.Runs.Window Window, T Value);

/// <summary>The schema of an exported table.</summary>
/// <param name="name">Its name, also the file name without extension.</param>
/// <param name="description">What a row contains, for display.</param>
internal abstract class TableSchema(string name, string description)
{
    public string Name { get; } = name;

    public string Description { get; } = description;

    /// <summary>Its columns, in order.</summary>
    public abstract IReadOnlyList<ExportColumn> Columns { get; }
}

/// <summary>A column of an exported table.</summary>
/// <param name="Name">Lower-case words with underscores; ends with the unit if there is one.</param>
/// <param name="Type">double, int, long or string.</param>
/// <param name="IsOptional">Whether the value may be missing.</param>
/// <param name="Unit">The unit, such as <c>s</c>; empty for counts, ids and text.</param>
/// <param name="Description">What it contains, for display.</param>
internal sealed record ExportColumn(string Name, Type Type, bool IsOptional, string Unit, string Description);

/// <summary>A table with the functions that compute its columns from a row's source.</summary>
/// <typeparam name="TRow">The source of a row.</typeparam>
internal sealed class ExportTable<TRow>(string name, string description) : TableSchema(name, description)
{
    private readonly List<ExportColumn> _columns = [];
    private readonly List<Func<TRow, object?>> _values = [];

    public override IReadOnlyList<ExportColumn> Columns => _columns;

    /// <summary>The values of a row, column by column.</summary>
    public object?[] ValuesOf(TRow row) => [.. _values.Select(value => value(row))];

    /// <summary>Adds a required column.</summary>
    public ExportTable<TRow> Column<T>(string column, string description, Func<TRow, T> value, string unit = "") =>
        Add(new ExportColumn(column, typeof(T), false, unit, description), row => value(row));

    /// <summary>Adds an optional column.</summary>
    public ExportTable<TRow> Optional<T>(string column, string description, Func<TRow, T?> value, string unit = "") =>
        Add(
            new ExportColumn(column, Nullable.GetUnderlyingType(typeof(T)) ?? typeof(T), true, unit, description),
            row => value(row));

    private ExportTable<TRow> Add(ExportColumn column, Func<TRow, object?> value)
    {
        _columns.Add(column);
        _values.Add(value);
        return this;
    }
}
