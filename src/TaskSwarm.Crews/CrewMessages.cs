using TaskSwarm.Crews.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Crews;

/// <summary>
/// Queue position of a task: by planned start, planned end, then topological rank (for tasks without duration).
/// </summary>
internal readonly record struct QueuePosition(SimTime Start, SimTime End, int Rank) : IComparable<QueuePosition>
{
    public int CompareTo(QueuePosition other) =>
        (Start.Micros, End.Micros, Rank).CompareTo((other.Start.Micros, other.End.Micros, other.Rank));
}

/// <summary>An input that a task fetches before it starts.</summary>
/// <param name="Task">The task that produces it.</param>
/// <param name="Bytes">Its size.</param>
/// <param name="Agent">Index of the agent that produces or stores it; see <see cref="Store"/> and
/// <see cref="Unknown"/>.</param>
/// <param name="Expected">
/// When the input is expected to be available; on shared links, when its transfer can start.
/// </param>
internal readonly record struct InputSource(int Task, double Bytes, int Agent, SimTime Expected)
{
    /// <summary>The input is to be fetched from the <see cref="OutputStore"/>.</summary>
    public const int Store = -1;

    /// <summary>No agent produces the input yet.</summary>
    public const int Unknown = -2;
}

/// <summary>The terms of a call or an award, beyond the task itself.</summary>
/// <param name="Parts">The number of parts into which the task was split; 1 if it was not.</param>
/// <param name="Inputs">Its inputs and their sources.</param>
/// <param name="Order">Its position in the holder's queue.</param>
/// <param name="Team">Indices of the agents that do it, the leader first; empty in a call.</param>
/// <param name="Repeat">How often it has been taken back as a straggler.</param>
internal sealed record CrewTerms(
    int Parts, IReadOnlyList<InputSource> Inputs, QueuePosition Order, IReadOnlyList<int> Team, int Repeat) : IMessage
{
    public int SizeBytes => 40 + (24 * Inputs.Count) + (4 * Team.Count);
}

/// <summary>Requests the output of a task as soon as it is available.</summary>
internal sealed record Fetch(int Task) : IMessage;

/// <summary>
/// Like <see cref="Fetch"/>, but over a shared link: also states the bytes wanted and the planned start of the first
/// task that needs them.
/// </summary>
internal sealed record FetchByTurn(int Task, double Bytes, SimTime NeededAt) : IMessage;

/// <summary>Requests the missing bytes of an output whose transfer has been interrupted <c>Breaks</c> times.</summary>
internal sealed record FetchRest(int Task, double Bytes, int Breaks) : IUnrecordedMessage;

/// <summary>Withdraws a <see cref="FetchByTurn"/> for an output that is not made yet.</summary>
internal sealed record FetchWithdrawn(int Task) : IUnrecordedMessage;

/// <summary>Starts the transfer of a task's output to the receiver, at a given time.</summary>
internal sealed record Output(int Task, SimTime Since) : IMessage;

/// <summary>
/// Like <see cref="Output"/>, but over a shared link: the output is available at <c>Ready</c>, and its time slot on the
/// sender's link starts at <c>Turn</c>.
/// </summary>
internal sealed record OutputByTurn(int Task, SimTime Ready, SimTime Turn) : IMessage;

/// <summary>Reports to the producer of an output that a task that needs it has begun.</summary>
internal sealed record OutputTaken(int Task) : IMessage;

/// <summary>Orders a worker to recompute a task whose output is lost.</summary>
internal sealed record Remake(int Task, CrewTerms Terms) : IUnrecordedMessage
{
    public int SizeBytes => 32 + Terms.SizeBytes;
}

/// <summary>Withdraws a <see cref="Remake"/>.</summary>
internal sealed record RemakeCancelled(int Task) : IUnrecordedMessage;

/// <summary>Asks the dispatcher for the source of a task's output.</summary>
internal sealed record WhereIs(int Task) : IMessage;

/// <summary>Reports the current source of a task's output.</summary>
internal sealed record SourceIs(int Task, int Agent, SimTime Expected) : IMessage;

/// <summary>Notifies an agent of new queue positions for tasks that it holds.</summary>
internal sealed record QueueChanged(IReadOnlyList<(int Task, QueuePosition Order)> Orders) : IMessage
{
    public int SizeBytes => 32 + (24 * Orders.Count);
}

internal sealed record WorkStarted(int Task, int Attempt, SimTime Start) : IMessage;

/// <summary>Notifies a central planner that the sender has set out, turned or stopped at an instant.</summary>
internal sealed record LegChanged(Leg Leg, SimTime At) : IMessage;

/// <summary>Tells a central planner the sender's new speed, as a multiple of the plan's.</summary>
internal sealed record SpeedChanged(double Factor) : IMessage;

/// <summary>Tells the dispatcher when the sender expects to be at a task, or to be set up for it.</summary>
/// <param name="Task">The index of the task in the plan, <see cref="Home"/> or <see cref="Nowhere"/>.</param>
/// <param name="At">The time of arrival.</param>
/// <param name="AsOf">When it was sent; a later report replaces it.</param>
internal sealed record ArrivalExpected(int Task, SimTime At, SimTime AsOf) : IUnrecordedMessage
{
    /// <summary>The sender will have ended its work by returning.</summary>
    public const int Home = -1;

    /// <summary>The sender withdraws its last report: from <c>At</c> on, it was heading for no task.</summary>
    public const int Nowhere = -2;
}

/// <summary>Tells the dispatcher when the sender now expects its tasks to start and end.</summary>
/// <param name="Times">Ascending by task.</param>
/// <param name="IsNews">True if the times that it has offered no longer hold, so that its tasks should be allocated
/// again. False if this only adds the first waiting task since then.</param>
internal sealed record TimesExpected(IReadOnlyList<AwardProgress> Times, bool IsNews) : IUnrecordedMessage
{
    public int SizeBytes => 32 + (AwardProgress.SizeBytes * Times.Count);
}

/// <summary>
/// Notifies the dispatcher that a task is waiting for inputs or members whose arrival time is unknown. The answer
/// contains what has changed: a new queue position, or the end of the award.
/// </summary>
internal sealed record StillWaiting(int Task, int Attempt, QueuePosition Order) : IMessage
{
    public int SizeBytes => 32;
}

/// <summary>
/// Asks an agent to join a coalition. The dispatcher sends it with the award; the leader repeats it until the agent
/// reports when it is available.
/// </summary>
internal sealed record Join(int Task, int Attempt, CrewTerms Terms) : IMessage
{
    public int SizeBytes => 40 + Terms.SizeBytes;
}

/// <summary>
/// Tells a leader from when the sender is available, and how long its part takes. The sender stays reserved until it
/// withdraws by sending <see cref="SimTime.Never"/>.
/// </summary>
internal sealed record Present(int Task, int Attempt, SimTime At, long Micros) : IMessage;

/// <summary>Fixes the common start and end; sent by the leader.</summary>
internal sealed record StartTogether(int Task, int Attempt, SimTime Start, SimTime End) : IMessage;

/// <summary>Reports to a leader that the sender's part is committed. Repeated until it is acknowledged.</summary>
internal sealed record PartDone(int Task, int Attempt) : IMessage;

/// <summary>Confirms that all parts of a coalition task are committed, and when it ends.</summary>
internal sealed record TeamDone(int Task, int Attempt, SimTime End) : IMessage;

/// <summary>Reports that the receiver's part does not count: the task was done under another award, or not at
/// all.</summary>
internal sealed record PartWasted(int Task, int Attempt) : IMessage;

/// <summary>Cancels a coalition task, or reports that the sender leaves it.</summary>
internal sealed record Disband(int Task, int Attempt) : IMessage;
