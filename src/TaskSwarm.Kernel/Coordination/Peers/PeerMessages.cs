using System.Collections.Immutable;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Peers;

/// <summary>A peer's statement that it holds a task.</summary>
/// <param name="Task">The task.</param>
/// <param name="Attempt">One more than the highest attempt number of any claim that the peer had heard of.</param>
/// <param name="Cost">Its bid.</param>
/// <param name="End">When the peer expects to finish.</param>
/// <param name="IsStarted">Whether it has begun.</param>
public readonly record struct Claim(TaskId Task, int Attempt, double Cost, SimTime End, bool IsStarted = false);

/// <summary>
/// Records that a task is done, under which claim, and when the work ends. <c>By</c> is <see cref="AgentId.None"/> if
/// the task ended without being done.
/// </summary>
public readonly record struct Completion(TaskId Task, int Attempt, AgentId By, SimTime At);

/// <summary>
/// The state that a peer gossips about itself. Only that peer changes it, so the latest copy is correct, whoever passes
/// it on.
/// </summary>
/// <param name="Agent">The peer.</param>
/// <param name="Beat">The time of its last heartbeat.</param>
/// <param name="UpSince">When it last started.</param>
public sealed record PeerStatus(AgentId Agent, SimTime Beat, SimTime UpSince)
{
    /// <summary>Counts the changes of the lists.</summary>
    public int Revision { get; init; }

    /// <summary>The tasks that the peer holds.</summary>
    public ImmutableArray<Claim> Claims { get; init; } = [];

    /// <summary>The tasks of which it was the first to learn; the list only grows.</summary>
    public ImmutableArray<TaskId> Learnt { get; init; } = [];

    /// <summary>The tasks that the peer has done or has made fail for good; the list only grows.</summary>
    public ImmutableArray<Completion> Done { get; init; } = [];

    /// <summary>The tasks that it will never take.</summary>
    public ImmutableArray<TaskId> Refused { get; init; } = [];

    /// <summary>What it has seen of loads; the list only grows.</summary>
    public ImmutableArray<LoadSighting> Sightings { get; init; } = [];

    /// <summary>
    /// The peer's last position and its time; null unless it has had loads aboard, or is a robot whose radio has a
    /// limited range.
    /// </summary>
    public (Vec3 Place, SimTime At)? Fix { get; init; }

    internal int SizeBytes => 24 + (20 * Claims.Length) + (2 * (Learnt.Length + Refused.Length)) + (8 * Done.Length)
        + (20 * Sightings.Length) + (Fix is null ? 0 : 16);
}

/// <summary>The statuses of the sender and of others that it has heard of.</summary>
internal sealed record Gossip(ImmutableArray<PeerStatus> Statuses) : IHeartbeatMessage
{
    public int SizeBytes { get; } = 24 + Statuses.Sum(static status => status.SizeBytes);
}

/// <summary>The terms of an award among peers.</summary>
/// <param name="CalledAt">When the call was sent.</param>
/// <param name="NextBest">The second lowest bid; infinite without one.</param>
/// <param name="Team">The other members of the winner's team.</param>
/// <param name="Start">The latest start in the bids of the team.</param>
public sealed record PeerAward(SimTime CalledAt, double NextBest, IReadOnlyList<AgentId> Team, SimTime Start)
    : IMessage
{
    /// <inheritdoc/>
    public int SizeBytes => 24 + (4 * Team.Count);
}
