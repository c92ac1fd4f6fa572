using System.ComponentModel;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Peers;

/// <summary>From the world to a peer: tasks that it is given or senses, and tasks that the scenario has cancelled.
/// </summary>
internal sealed record TaskNews(IReadOnlyList<TaskId> Appeared, IReadOnlyList<TaskId> Cancelled) : IMessage;

/// <summary>From the world to a vehicle: what it sees of loads at the place where it is.</summary>
public sealed record LoadsSeen(Vec3 Place) : IMessage
{
    /// <summary>The loads that the vehicle has come for, or believes it has aboard, but that are not there.</summary>
    public IReadOnlyList<TaskId> Gone { get; init; } = [];

    /// <summary>The loads that another vehicle is about to take at this moment.</summary>
    public IReadOnlyList<TaskId> Contested { get; init; } = [];

    /// <summary>The loads that lie in broken-down vehicles nearby.</summary>
    public IReadOnlyList<LoadSighting> Stranded { get; init; } = [];

    internal bool IsEmpty => Gone.Count + Contested.Count + Stranded.Count == 0;
}

/// <summary>
/// A peer's report to the <see cref="PeerWorld"/> of an action or a change of state. Other peers do not receive it.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public abstract record PeerReport : IUnrecordedMessage
{
    /// <summary>The peer has discovered a task.</summary>
    internal sealed record Found(TaskId Task) : PeerReport;

    /// <summary>The peer asks what it can sense at a position.</summary>
    internal sealed record Looks(Vec3 Place) : PeerReport;

    /// <summary>The peer is about to take loads at a position.</summary>
    public sealed record Reaches(IReadOnlyList<TaskId> Loads, Vec3 Place) : PeerReport;

    /// <summary>The peer has loads aboard at a position.</summary>
    public sealed record Carries(IReadOnlyList<TaskId> Loads, Vec3 Place) : PeerReport;

    internal sealed record Did(Completion Completion) : PeerReport;

    /// <summary>The peer will never take a task, since it cannot do the task even when idle.</summary>
    internal sealed record Refused(TaskId Task, Reason Reason) : PeerReport;

    /// <summary>
    /// The tasks that the peer knows: those that it believes ready, and those that lack an input or their load. The
    /// world uses this only to explain why a task is not done.
    /// </summary>
    internal sealed record Knows(IReadOnlyList<TaskId> Ready, IReadOnlyList<TaskId> Blocked) : PeerReport;

    /// <summary>The peer has made a task fail for good, for example by scrapping its part.</summary>
    internal sealed record Spoilt(TaskId Task, Reason Reason) : PeerReport;

    /// <summary>The peer has become busy or idle, or has broken down or been repaired.</summary>
    internal sealed record Changed(bool IsBusy, bool IsBroken) : PeerReport;

    /// <summary>The peer has restarted, and may have missed tasks that it was given.</summary>
    internal sealed record Restarted : PeerReport;
}
