using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Protocols;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>Timeouts and limits of a contract net.</summary>
public sealed record ContractNetOptions
{
    /// <summary>Timeout for answers to a call; the round ends earlier if all agents have answered. If not set, the
    /// timeout adapts to the measured reply times, and is normally at most 500 ms, or more on a slow network.</summary>
    public SimDuration ReplyWithin
    {
        get => StatedReplyWithin ?? DefaultReplyWithin;
        init => StatedReplyWithin = value;
    }

    /// <summary>Heartbeat interval, at which leases are renewed; zero: neither heartbeats nor leases.</summary>
    public SimDuration Heartbeat { get; init; } = SimDuration.FromMillis(1000);

    /// <summary>Number of missed heartbeats after which a holder is considered failed. If not set, the number is 3, or
    /// more on a lossy network.</summary>
    public int MissedHeartbeats
    {
        get => StatedMissedHeartbeats ?? 3;
        init => StatedMissedHeartbeats = value;
    }

    /// <summary>How to treat a stale bid, that is, a bid whose bidder has won another task since making it.</summary>
    public StaleBidPolicy StaleBids { get; init; }

    /// <summary>Whether proposals omit their <see cref="BidTerms"/>, which would reveal the bidder's plan, capacity and
    /// rates to the initiator. A <see cref="BidRule"/> still gets the terms.</summary>
    public bool HidesBidTerms { get; init; }

    /// <summary>Whether proposals state only the start and the end of their <see cref="BidTerms"/>. A
    /// <see cref="BidRule"/> still gets all terms, and so does an outside rule for awards.</summary>
    internal bool OffersOnlyTimes { get; init; }

    /// <summary>How the winners of calls are paid; null if nothing is.</summary>
    public PaymentRule? Payment { get; init; }

    /// <summary>With a <see cref="Payment"/>, what a holder pays if it gives back or fails an award, in the unit of the
    /// bids. A winner then gives back a task that would lose it more. Null if awards are binding.</summary>
    public double? Penalty { get; init; }

    /// <summary>Number of re-announcements after which a task fails, unless <see cref="KeepsPossibleTasks"/> keeps it
    /// open; default 10.</summary>
    public int MaxReannouncements
    {
        get => StatedMaxReannouncements ?? 10;
        init => StatedMaxReannouncements = value;
    }

    /// <summary>Whether a task stays open beyond <see cref="MaxReannouncements"/> for as long as it can still be done;
    /// see <see cref="IInitiatorHost.MayStillBeDone"/>. True by default, unless that limit is set explicitly.</summary>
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

    /// <summary>Lease duration at the holder: for how long after sending its last confirmed heartbeat the holder may
    /// start work. It ends before the initiator's <see cref="Lease"/>, but lasts at least two heartbeats, since no
    /// confirmation could arrive in time for a lease of one.</summary>
    public SimDuration HolderLease => Heartbeat * Math.Max(2, MissedHeartbeats);

    internal SimDuration? StatedReplyWithin { get; init; }

    internal SimDuration DefaultReplyWithin { get; init; } = SimDuration.FromMillis(500);

    internal int? StatedMissedHeartbeats { get; init; }

    internal int? StatedMaxReannouncements { get; init; }

    internal bool? StatedKeeping { get; init; }

    internal SilencePolicy Silence => new(Lease, StatedMissedHeartbeats is null ? (Heartbeat, MissedHeartbeats) : null);

    /// <summary>The earliest start time of a holder's lease that will still be valid at the holder's next heartbeat.
    /// </summary>
    internal SimTime OldestLeaseAt(SimTime now) => now + Heartbeat - HolderLease;

    /// <summary>The reply timeout on a network whose messages take up to <paramref name="delay"/>:
    /// <see cref="ReplyWithin"/>, extended for slow networks unless it was set explicitly.</summary>
    internal SimDuration ReplyWithinAt(SimDuration delay) =>
        StatedReplyWithin ?? new(Math.Max(DefaultReplyWithin.Micros, 2 * delay.Micros * ReplyTimes.Margin));

    /// <summary>The reply timeout for agents that answer immediately, where request and reply have
    /// <paramref name="bytes"/> bytes. It is computed from their links on a lossy network without an explicit timeout,
    /// and is <see cref="ReplyWithin"/> otherwise.</summary>
    internal SimDuration WaitFor(AgentContext context, IReadOnlyList<AgentId> agents, int bytes)
    {
        if (StatedReplyWithin is not null || !context.IsNetworkLossy || agents.Count == 0)
        {
            return ReplyWithin;
        }

        return (agents.Max(context.LongestRoundTripTo) + context.TimeToSend(agents, bytes)) * ReplyTimes.Margin;
    }
}

/// <summary>How an initiator treats a stale bid, that is, a bid whose bidder has won another task since making it.
/// </summary>
public enum StaleBidPolicy
{
    /// <summary>The bidder must bid again before it can win.</summary>
    Renew,

    /// <summary>The stale bid stays valid, which saves a round trip. For hosts that account for their own awards: they
    /// call for one task at a time, let each agent win once, or add the new work to the bid.</summary>
    Trust,
}
