using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Stories;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Reports.Accounts;

namespace TaskSwarm.Reports.Export;

/// <summary>The exported tables: the only place that defines their columns.</summary>
/// <remarks>Without stored events, <c>started_s</c> in <c>tasks</c> is the last start by any agent. If a new contractor
/// adopts a part, the table <c>attempts</c> has the awards by both contractors, while the column <c>attempts</c> in
/// <c>tasks</c> counts only those by the new one. The <c>cost</c> of a typed bid is 0 in its message; the event
/// <c>BidScored</c> has its score.</remarks>
internal static class ExportTables
{
    private const string TaskIs = "Number of the task concerned, if any.";
    private const string TaskNameIs = "Name of that task.";
    private const string NumberIs = "The agent's number.";
    private const string AllFields = "All fields, as a JSON object.";

    /// <summary>Every table, in display order.</summary>
    public static IReadOnlyList<TableSchema> All => [Events, Messages, Trajectories, Metrics, Agents, Tasks, Attempts];

    /// <summary>With the table that an export has only on request.</summary>
    public static IReadOnlyList<TableSchema> Possible => [.. All, AllMessages];

    public static ExportTable<ExportRow<ExportedEvent>> Events { get; } =
        new ExportTable<ExportRow<ExportedEvent>>(
            "events", "One row per domain event, and one where a fault without an event begins, in run order.")
            .Column("time_s", "Simulated time of the event.", r => r.Value.Time.Seconds, "s")
            .Column("window", "Number of the window in which it was committed.", r => r.Window.Number)
            .Column("agent", "Name of the event's agent.", r => r.Run.NameOf(r.Value.Agent))
            .Column("agent_id", NumberIs, r => r.Value.Agent.Index)
            .Column("ordinal", "Index among the agent's events, from 0; -1 for such a fault.", r => r.Value.Ordinal)
            .Column("event", "Event type, such as TaskAwarded.", r => r.Value.Name)
            .Optional("task", TaskIs, r => r.Value.Task?.Number)
            .Optional("task_name", TaskNameIs, r => r.Run.NameOf(r.Value.Task))
            .Column("data", AllFields, r => r.Run.JsonOf(r.Value.Fields));

    public static ExportTable<ExportRow<MessageRecord>> Messages { get; } =
        new ExportTable<ExportRow<MessageRecord>>(
            "messages", "One row per negotiation message sent, and one per message received: a delivered message has "
            + "two rows, a lost message has one.")
            .Column("time_s", "Simulated time at which it was sent or handled.", r => r.Value.Time.Seconds, "s")
            .Column("window", "Number of the window of that time.", r => r.Window.Number)
            .Column("agent", "The agent that sent or received it.", r => r.Run.NameOf(r.Value.Agent))
            .Column("agent_id", NumberIs, r => r.Value.Agent.Index)
            .Column("direction", "sent or received.", r => r.Value.IsSent ? "sent" : "received")
            .Column(
                "peer", "The receiver of a sent message, or the sender of a received one.",
                r => r.Run.NameOf(r.Value.Peer))
            .Column("peer_id", "The peer's number.", r => r.Value.Peer.Index)
            .Column("message", "Message type, such as Propose.", r => FormerRecord.NameOf(r.Value.Message))
            .Optional("task", TaskIs, r => ExportedRun.ConversationOf(r.Value)?.Task.Number)
            .Optional("task_name", TaskNameIs, r => r.Run.NameOf(ExportedRun.ConversationOf(r.Value)?.Task))
            .Optional(
                "conversation", "Conversation id: the number of the initiator, the number of the task, and that of "
                + "the announcement.", r => ExportedRun.ConversationOf(r.Value)?.ToString())
            .Optional(
                "round", "Round of the conversation or auction.",
                r => RecordProperty.Find(r.Value.Message, "Round") as int?)
            .Column("data", AllFields, r => r.Run.JsonOf(r.Value.Message));

    public static ExportTable<ExportRow<AnyMessage>> AllMessages { get; } =
        new ExportTable<ExportRow<AnyMessage>>(
            "all_messages", "Only with --all-messages: one row per message of any kind that an agent sent to another.")
            .Column("time_s", "Simulated time at which it was sent.", r => r.Value.Time.Seconds, "s")
            .Column("agent", "The sender.", r => r.Run.NameOf(r.Value.From))
            .Column("agent_id", NumberIs, r => r.Value.From.Index)
            .Column("peer", "The receiver.", r => r.Run.NameOf(r.Value.To))
            .Column("peer_id", "The peer's number.", r => r.Value.To.Index)
            .Column("message", "Message type, such as BidsMade.", r => FormerRecord.NameOf(r.Value.Message))
            .Column("bytes", "Its size on the simulated network.", r => r.Value.Message.SizeBytes, "B")
            .Column("data", AllFields, r => r.Run.JsonOf(r.Value.Message));

    public static ExportTable<ExportRow<ExportedPosition>> Trajectories { get; } =
        new ExportTable<ExportRow<ExportedPosition>>(
            "trajectories", "One row per sampled position of an agent, or of a target that drones follow.")
            .Column("time_s", "Simulated time.", r => r.Window.End.Seconds, "s")
            .Column("agent", "The agent or target.", r => r.Value.Target ?? r.Run.NameOf(r.Value.Agent))
            .Column("agent_id", NumberIs + " A target has -1.", r => r.Value.Agent.Index)
            .Column("x_m", "Position along x, to the millimetre.", r => r.Value.Position.X, "m")
            .Column("y_m", "Position along y, to the millimetre.", r => r.Value.Position.Y, "m")
            .Column("z_m", "Position along z, to the millimetre.", r => r.Value.Position.Z, "m");

    public static ExportTable<ExportRow<KeyValuePair<string, double>>> Metrics { get; } =
        new ExportTable<ExportRow<KeyValuePair<string, double>>>("metrics", "One row per metric of the run.")
            .Column("name", "Metric name, such as tasks.response.seconds.p95.", r => r.Value.Key)
            .Column("value", "Value, in the unit of the next column.", r => r.Value.Value)
            .Optional(
                "unit", "Unit; 1 for fractions; missing for counts and for values in the scenario's own unit.",
                r => r.Run.UnitOf(r.Value.Key));

    public static ExportTable<ExportRow<AgentId>> Agents { get; } =
        new ExportTable<ExportRow<AgentId>>("agents", "One row per agent that existed during the run.")
            .Column("agent_id", "Agent number, from 0.", r => r.Value.Index)
            .Column("agent", "Agent name, unique in the run.", r => r.Run.NameOf(r.Value))
            .Optional(
                "squad", "The squad that supervises it; missing for spawned agents.",
                r => r.Run.SquadOf(r.Value));

    public static ExportTable<ExportRow<ExportedTask>> Tasks { get; } =
        new ExportTable<ExportRow<ExportedTask>>("tasks", "One row per announced task, with its state at the end.")
            .Column("task", "Task number.", r => r.Value.Task.Id.Number)
            .Column("task_name", "Task name, unique in the run.", r => r.Value.Task.Name)
            .Column("state", "State at the end of the run: " + States() + ".", r => r.Value.State.Word())
            .Column("release_s", "When it may begin at the earliest.", r => r.Value.Task.Release.Seconds, "s")
            .Column("announced_s", "When it was first announced.", r => r.Value.Task.AnnouncedAt.Seconds, "s")
            .Optional("awarded_s", "When it was first awarded.", r => Seconds(r.Value.Task.FirstAwardAt), "s")
            .Optional("started_s", "When the attempt of this row began.", r => Seconds(r.Value.StartedAt), "s")
            .Optional(
                "ended_s", "When it reached a final state; for a done task, when the work ended.",
                r => Seconds(r.Value.EndedAt), "s")
            .Optional("due_s", "Due time.", r => Seconds(r.Value.Task.Due), "s")
            .Optional(
                "agent", "The agent that did it, or held it at the end.",
                r => r.Value.Holder == AgentId.None ? null : r.Run.NameOf(r.Value.Holder))
            .Optional(
                "agent_id", NumberIs, r => r.Value.Holder == AgentId.None ? null : (int?)r.Value.Holder.Index)
            .Column("attempts", "Number of awards.", r => r.Value.Task.Attempts)
            .Column("reannouncements", "Number of re-announcements.", r => r.Value.Task.Reannouncements)
            .Optional(
                "reason", "Why the task ended undone, or else why it last had to be offered again.",
                r => r.Value.Why)
            .Optional(
                "parent", "Number of the task that it is a subcontracted part of.", r => r.Value.Task.Parent?.Number)
            .Optional("result", "Its result, as JSON.", r => r.Value.Task.Result?.Json)
            .Optional(
                "attempt", "The attempt that this row describes: the one that did the task, or else the last.",
                r => r.Value.Described?.Number);

    public static ExportTable<ExportRow<TaskAttempt>> Attempts { get; } =
        new ExportTable<ExportRow<TaskAttempt>>("attempts", "One row per award of a task to an agent.")
            .Column("task", "Task number.", r => r.Value.Task.Id.Number)
            .Column("task_name", "Task name, unique in the run.", r => r.Value.Task.Name)
            .Column("attempt", "Number among the task's attempts, from 1.", r => r.Value.Number)
            .Column("agent", "The agent that got the task.", r => r.Run.NameOf(r.Value.Award.Winner))
            .Column("agent_id", NumberIs, r => r.Value.Award.Winner.Index)
            .Column("awarded_s", "When it got the task.", r => r.Value.Award.At.Seconds, "s")
            .Optional(
                "started_s", "When it began the work, perhaps in an earlier attempt.",
                r => Seconds(r.Value.StartedAt), "s")
            .Optional(
                "ended_s", "When the work was done, or else the award ended; none if the work began later.",
                r => Seconds(r.Value.EndedAt), "s")
            .Column(
                "outcome", "done, taken back, moved (to another agent), overtaken (another attempt did the task), "
                + "failed, expired, cancelled, dropped, or open.", r => r.Value.Outcome)
            .Optional(
                "reason", "Why the task was taken back, even if this attempt did it in the end.",
                r => r.Value.Award.Reason?.Text);

    private static string States() => string.Join(", ", Enum.GetValues<ReportedState>().Select(s => s.Word()));

    private static double? Seconds(SimTime time) => time < SimTime.Never ? time.Seconds : null;
}

/// <summary>A domain event, or a fault of the scenario that emits none.</summary>
internal readonly record struct ExportedEvent(
    SimTime Time, AgentId Agent, long Ordinal, string Name, TaskId? Task, object Fields)
{
    public static ExportedEvent Of(EventRecord e) =>
        new(e.Time, e.Agent, e.Ordinal, FormerRecord.NameOf(e.Event), ExportedRun.SubjectOf(e.Event), e.Event);

    public static ExportedEvent Of(NarratedEvent fault) =>
        new(fault.Time, fault.Agent, Ordinal: -1, fault.Name, Task: null, fault.Fault!);
}

/// <summary>The source of a table's row; rows of the whole run have the default window.</summary>
internal readonly record struct ExportRow<T>(ExportedRun Run, Kernel.Runs.Window Window, T Value);

/// <summary>An exported table: its name is that of its file, and its description says what a row contains.</summary>
internal abstract record TableSchema(string Name, string Description)
{
    public List<ExportColumn> Columns { get; } = [];
}

/// <summary>A column of an exported table.</summary>
/// <param name="Name">Lower-case words with underscores; ends with the unit if there is one.</param>
/// <param name="Type">double, int, long or string.</param>
/// <param name="IsOptional">Whether the value may be missing.</param>
/// <param name="Unit">The unit, such as <c>s</c>; empty for counts, ids and text.</param>
/// <param name="Description">What it contains, for display.</param>
internal sealed record ExportColumn(string Name, Type Type, bool IsOptional, string Unit, string Description);

/// <summary>A table with the functions that compute its columns from a row's source.</summary>
internal sealed record ExportTable<TRow>(string Name, string Description) : TableSchema(Name, Description)
{
    private readonly List<Func<TRow, object?>> _values = [];

    public object?[] ValuesOf(TRow row) => [.. _values.Select(value => value(row))];

    public ExportTable<TRow> Column<T>(string column, string description, Func<TRow, T> value, string unit = "") =>
        Add(new ExportColumn(column, typeof(T), false, unit, description), value);

    public ExportTable<TRow> Optional<T>(string column, string description, Func<TRow, T?> value, string unit = "") =>
        Add(new(column, Nullable.GetUnderlyingType(typeof(T)) ?? typeof(T), true, unit, description), value);

    private ExportTable<TRow> Add<T>(ExportColumn column, Func<TRow, T> value)
    {
        Columns.Add(column);
        _values.Add(row => value(row));
        return this;
    }
}
