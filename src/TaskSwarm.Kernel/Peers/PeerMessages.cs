namespace TaskSwarm.Kernel.Peers;

/// <summary>A peer's statement that it holds a task. Its attempt is one more than that of any claim that the peer had
/// heard of.</summary>
internal readonly record struct Claim(TaskId Task, int Attempt, double Cost, SimTime End, bool IsStarted = false);

/// <summary>That a task is done, under which claim, and when the work ends; by <see cref="AgentId.None"/> if it has
/// ended undone.</summary>
internal readonly record struct Completion(TaskId Task, int Attempt, AgentId By, SimTime At);

/// <summary>All that a peer says of itself. Only that peer changes it, so the latest copy is right, whoever passes it
/// on. The beat is the time of its last heartbeat.</summary>
internal sealed record PeerStatus(AgentId Agent, SimTime Beat, SimTime UpSince)
{
    /// <summary>Counts the changes of the lists.</summary>
    public int Revision { get; init; }

    public ImmutableArray<Claim> Claims { get; init; } = [];

    /// <summary>The tasks of which it was the first to learn; the list only grows.</summary>
    public ImmutableArray<TaskId> Learnt { get; init; } = [];

    /// <summary>The tasks that it has done; the list only grows.</summary>
    public ImmutableArray<Completion> Done { get; init; } = [];

    public int SizeBytes => 24 + (20 * Claims.Length) + (2 * Learnt.Length) + (8 * Done.Length);
}

/// <summary>The statuses of the sender and of others that it has heard of.</summary>
internal sealed record Gossip(ImmutableArray<PeerStatus> Statuses) : IMessage
{
    public int SizeBytes { get; } = 24 + Statuses.Sum(static status => status.SizeBytes);
}

/// <summary>The terms of an award among peers.</summary>
/// <param name="CalledAt">When the call was sent.</param>
/// <param name="NextBest">The second lowest bid; infinite without one.</param>
/// <param name="Team">The other members of the winner's team.</param>
/// <param name="Start">The latest start in the bids of the team.</param>
internal sealed record PeerAward(SimTime CalledAt, double NextBest, IReadOnlyList<AgentId> Team, SimTime Start)
    : IMessage
{
    public int SizeBytes => 24 + (4 * Team.Count);
}

/// <summary>From the world to a peer: tasks that it learns of, and tasks that are over: their inputs, or tasks that
/// nobody wants any longer.</summary>
internal sealed record TaskNews(IReadOnlyList<TaskId> Appeared, IReadOnlyList<Completion> Closed) : IMessage;

/// <summary>From the world to a peer: where a load is. Nobody can load what is aboard another vehicle, or elsewhere.
/// Its carrier is <see cref="AgentId.None"/> if it lies in a broken-down vehicle.</summary>
internal sealed record Whereabouts(TaskId Task, AgentId Carrier, Vec3 Place) : IMessage;

/// <summary>From a peer to the world: something that has happened, of which other peers learn nothing this way.
/// </summary>
internal abstract record Deed : IMessage
{
    /// <summary>The peer has come upon a task.</summary>
    public sealed record Found(TaskId Task) : Deed;

    /// <summary>It has loads aboard at a place.</summary>
    public sealed record Carries(IReadOnlyList<TaskId> Loads, Vec3 Place) : Deed;

    public sealed record Did(Completion Completion) : Deed;

    /// <summary>It will never take a task, since it cannot even now that it is idle.</summary>
    public sealed record Refused(TaskId Task, string Reason) : Deed;

    /// <summary>It has found nobody for a task.</summary>
    public sealed record PassedOn(TaskId Task) : Deed;

    /// <summary>It has made a task impossible for all.</summary>
    public sealed record Spoilt(TaskId Task, Reason Reason) : Deed;

    /// <summary>It has set out or is back, has broken down or is repaired.</summary>
    public sealed record Changed(bool IsUnderWay, bool IsBroken) : Deed;

    /// <summary>It is up again, and may have missed news.</summary>
    public sealed record Restarted : Deed;
}
