using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Protocols;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>Timeouts and limits of a contract net.</summary>
public sealed record ContractNetOptions
{
    /// <summary>Deadline for answers to a call; the round ends earlier if all have answered. Unless it is set, a call
    /// waits about as long as answers have been taking, and this is only the usual limit: 500 ms, or more on a slow
    /// network.</summary>
    public SimDuration ReplyWithin
    {
        get => StatedReplyWithin ?? DefaultReplyWithin;
        init => StatedReplyWithin = value;
    }

    /// <summary>Heartbeat interval, at which leases are renewed; zero: neither heartbeats nor leases.</summary>
    public SimDuration Heartbeat { get; init; } = SimDuration.FromMillis(1000);

    /// <summary>Missed heartbeats after which a holder is considered failed. Unless it is set, that is 3, and more
    /// where the network loses some.</summary>
    public int MissedHeartbeats
    {
        get => StatedMissedHeartbeats ?? 3;
        init => StatedMissedHeartbeats = value;
    }

    /// <summary>What becomes of a bid whose bidder has won another task since.</summary>
    public StaleBidPolicy StaleBids { get; init; }

    /// <summary>Whether a proposal carries only its cost. Its <see cref="BidTerms"/> would tell the initiator the
    /// bidder's plan, capacity and rates; a <see cref="BidRule"/> still gets them.</summary>
    public bool HidesBidTerms { get; init; }

    /// <summary>Re-announcements after which a task has failed, unless it is kept; 10 unless it is set.</summary>
    public int MaxReannouncements
    {
        get => StatedMaxReannouncements ?? 10;
        init => StatedMaxReannouncements = value;
    }

    /// <summary>Whether a task is kept after <see cref="MaxReannouncements"/> for as long as it can still be done; see
    /// <see cref="IInitiatorHost.MayStillBeDone"/>. By default it is, unless that limit is set.</summary>
    public bool KeepsPossibleTasks
    {
        get => StatedKeeping ?? StatedMaxReannouncements is null;
        init => StatedKeeping = value;
    }

    /// <summary>Delay before a task without bids is announced again; doubles each time.</summary>
    public SimDuration RetryAfter { get; init; } = SimDuration.FromMillis(1000);

    /// <summary>Maximum number of doublings of <see cref="RetryAfter"/>.</summary>
    public int MaxBackoffDoublings { get; init; } = 5;

    /// <summary>How the initiator selects agents to call by a directory; null: it calls all participants.</summary>
    public DirectoryOptions? Directory { get; init; }

    /// <summary>Lease duration at the initiator: the longest tolerated silence of a holder.</summary>
    public SimDuration Lease => Heartbeat * MissedHeartbeats;

    /// <summary>
    /// Lease duration at the holder: how long it may start work after sending the last confirmed heartbeat. It ends
    /// before the initiator's <see cref="Lease"/>, except where that is a single heartbeat: a confirmation could then
    /// never arrive in time, so two are allowed.
    /// </summary>
    public SimDuration HolderLease => Heartbeat * Math.Max(2, MissedHeartbeats);

    internal SimDuration? StatedReplyWithin { get; init; }

    internal SimDuration DefaultReplyWithin { get; init; } = SimDuration.FromMillis(500);

    internal int? StatedMissedHeartbeats { get; init; }

    internal int? StatedMaxReannouncements { get; init; }

    internal bool? StatedKeeping { get; init; }

    internal SilencePolicy Silence => new(Lease, StatedMissedHeartbeats is null ? (Heartbeat, MissedHeartbeats) : null);

    /// <summary>A holder's lease that began before this instant will be over at its next heartbeat.</summary>
    internal SimTime OldestLeaseAt(SimTime now) => now + Heartbeat - HolderLease;

    /// <summary><see cref="ReplyWithin"/> on a network whose messages take up to some time.</summary>
    internal SimDuration ReplyWithinAt(SimDuration delay) =>
        StatedReplyWithin ?? new(Math.Max(DefaultReplyWithin.Micros, 2 * delay.Micros * ReplyTimes.Margin));

    /// <summary>How long to wait for agents that answer at once, if a question and its answer have some bytes.
    /// </summary>
    internal SimDuration WaitFor(AgentContext context, IReadOnlyList<AgentId> agents, int bytes)
    {
        if (StatedReplyWithin is not null || !context.IsNetworkLossy || agents.Count == 0)
        {
            return ReplyWithin;
        }

        return (agents.Max(context.LongestRoundTripTo) + context.TimeToSend(agents, bytes)) * ReplyTimes.Margin;
    }
}

/// <summary>The treatment of a bid whose bidder has won another task since.</summary>
public enum StaleBidPolicy
{
    /// <summary>The bidder bids again before it wins.</summary>
    Renew,

    /// <summary>The bid stands, since the host allows for its awards: it calls for one task at a time, lets each agent
    /// win once, or adds the new work to the bid. That saves a round trip.</summary>
    Trust,
}
