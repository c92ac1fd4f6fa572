using System.Collections.Immutable;
using TaskSwarm.Kernel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Reports.Explain;

/// <summary>One round of calls for a task. In a contract net the type of market is empty, and the round belongs to an
/// announcement of the task; in other markets the announcement is 0.</summary>
internal sealed record CallRound(string Market, int Announcement, int Number, AgentId Initiator)
{
    private readonly SortedDictionary<int, Exchange> _exchanges = [];

    /// <summary>Whether bids are scores, of which the highest wins; otherwise they are costs.</summary>
    public bool HighestWins { get; set; }

    /// <summary>Whether only bids below an earlier one are wanted.</summary>
    public bool HasCeiling { get; set; }

    public SimTime At { get; set; } = SimTime.Never;
    public SimTime ReplyBy { get; set; } = SimTime.Never;

    /// <summary>The exchange with each agent, by agent number.</summary>
    public IReadOnlyCollection<Exchange> Exchanges => _exchanges.Values;

    /// <summary>All bids, also lost and late ones, best first.</summary>
    public IEnumerable<Exchange> Offers =>
        Exchanges.Where(e => e.Answer is { IsBid: true }).OrderBy(e => HighestWins ? -e.Answer!.Cost : e.Answer!.Cost);

    /// <summary>The bids that arrived in time, best first.</summary>
    public IReadOnlyList<Exchange> Bids => [.. Offers.Where(e => e.Counts)];

    public bool IsOfSameCall(CallRound other) =>
        (Market, Announcement, Initiator) == (other.Market, other.Announcement, other.Initiator);

    /// <summary>The exchange with an agent; null if there was none.</summary>
    public Exchange? Find(AgentId agent) => _exchanges.GetValueOrDefault(agent.Index);

    /// <summary>The exchange with an agent; a new one if there was none.</summary>
    public Exchange With(AgentId agent) => _exchanges.GetOrAdd(agent.Index, _ => new Exchange(this, agent));

    public void OnCall(in MessageRecord record, AgentId agent, SimTime replyBy)
    {
        ReplyBy = replyBy;
        With(agent).Call.Add(record);
        At = SimTime.Min(At, With(agent).Call.SentAt);
    }
}

/// <summary>The times of a message, which its receiver recognises by its conversation.</summary>
internal sealed class Passage
{
    /// <summary>When it was first sent; <see cref="SimTime.Never"/> if it was not.</summary>
    public SimTime SentAt { get; private set; } = SimTime.Never;

    /// <summary>When it was first received.</summary>
    public SimTime HeardAt { get; private set; } = SimTime.Never;

    /// <summary>Whether it was sent but never received.</summary>
    public bool IsLost => SentAt < SimTime.Never && HeardAt == SimTime.Never;

    public void Add(in MessageRecord record) => (SentAt, HeardAt) = record.IsSent
        ? (SimTime.Min(SentAt, record.Time), HeardAt)
        : (SentAt, SimTime.Min(HeardAt, record.Time));
}

/// <summary>A call to one agent, and its reply.</summary>
internal sealed record Exchange(CallRound Round, AgentId Agent)
{
    public Passage Call { get; } = new();

    /// <summary>The last reply; null if there is none.</summary>
    public Reply? Answer { get; private set; }

    /// <summary>The times of that reply.</summary>
    public Passage Answered { get; private set; } = new();

    public RejectionReason? Rejection { get; set; }

    /// <summary>Whether a bid arrived after the round was decided.</summary>
    public bool IsLate => Answer is { IsBid: true } && Answered.HeardAt < SimTime.Never
        && (Rejection == RejectionReason.Late || Answered.HeardAt > Round.ReplyBy);

    /// <summary>Whether it was late only because the round did not wait for so slow an agent.</summary>
    public bool WasNotAwaited => IsLate && Answered.HeardAt < Round.ReplyBy;

    /// <summary>Whether a bid arrived in time for the decision.</summary>
    public bool Counts => Answer is { IsBid: true } && Answered.HeardAt < SimTime.Never && !IsLate;

    public void OnAnswer(in MessageRecord record, Reply answer)
    {
        if (record.IsSent)
        {
            Answer = answer;
            Answered = new Passage();
        }
        else if (answer.Offer is not null && answer.Offer == Answer?.Offer)
        {
            // It is scored on arrival.
            Answer = answer;
        }

        Answered.Add(record);
    }
}

/// <summary>An agent's reply to a call.</summary>
/// <param name="Cost">The bid; NaN for a refusal.</param>
/// <param name="Together">Number of tasks in the bid.</param>
/// <param name="Terms">The components of the bid.</param>
/// <param name="Refusal">The reason for a refusal; null for a bid.</param>
internal sealed record Reply(double Cost, int Together, BidTerms? Terms, Reason? Refusal = null)
{
    /// <summary>A typed bid, whose score is the cost.</summary>
    public Payload? Offer { get; init; }

    /// <summary>Whether the bidder holds the part or has done it, and so wins at any cost.</summary>
    public bool HasPart { get; init; }

    /// <summary>The constraint that prevents a bid, if known.</summary>
    public UnmetConstraint? UnmetConstraint { get; init; }

    /// <summary>Whether the agent does not bid because other agents' scores are higher.</summary>
    public bool IsOutbid { get; init; }

    public Cause Cause
    {
        get
        {
            if (UnmetConstraint is { Obstacle: not Obstacle.Other } shortfall)
            {
                return CallDiagnosis.CauseOf(shortfall.Obstacle);
            }

            if (Refusal?.Data is CommonRefusal.Declined)
            {
                return Cause.Declined;
            }

            return IsOutbid ? Cause.Outbid : Cause.Other;
        }
    }

    public bool IsBid => Refusal is null;
}

/// <summary>The outcome of a market whose messages are not stored, such as an auction of lots.</summary>
/// <param name="At">When it has awarded the task.</param>
/// <param name="Seller">The agent that has held it.</param>
/// <param name="How">Continues the seller's name.</param>
/// <param name="Bids">The winning bid, and then the next best.</param>
internal sealed record TaskSale(
    SimTime At, AgentId Seller, Quote How, IReadOnlyList<(AgentId Agent, double Cost)> Bids);

/// <summary>One award of a task, and its outcome.</summary>
internal sealed record AwardRecord(int Attempt, SimTime At, AgentId Winner, double Cost)
{
    /// <summary>The agent that sent the award.</summary>
    public AgentId Initiator { get; set; } = AgentId.None;

    /// <summary>That agent's number for the task.</summary>
    public TaskId Number { get; init; }

    /// <summary>Whether the next contractor has adopted parts, so that the time was not in vain.</summary>
    public bool HasAdoptedParts { get; set; }

    /// <summary>Whether the award was made without a call: by a plan or a re-auction.</summary>
    public bool IsDirect => Round == 0;

    /// <summary>The market that has led to it, if its bids are known from an event instead of messages.</summary>
    public TaskSale? Sale { get; init; }

    /// <summary>Why it has taken the task from the earlier holder; null if the task had none.</summary>
    public Reason? Cause { get; init; }

    /// <summary>The round that its first message names; a repetition after a restart names none.</summary>
    public int? Round { get; set; }

    /// <summary>The agents beside the winner that have joined its team, or begun the work with it.</summary>
    public ImmutableSortedSet<AgentId> Partners { get; set; } = [];

    /// <summary>The winner, and then its partners.</summary>
    public IEnumerable<AgentId> Team => Partners.Prepend(Winner);

    /// <summary>Whether an interim leader made it, whose calls are not recorded.</summary>
    public bool IsByInterim { get; set; }

    /// <summary>The message with the award; none outside a contract net.</summary>
    public Passage Message { get; } = new();

    public SimTime StartedAt { get; set; } = SimTime.Never;

    /// <summary>The earlier award under which the winner began the work, which it has not interrupted; else null.
    /// </summary>
    public AwardRecord? Resumes { get; set; }

    /// <summary>When the winner began the work, perhaps under an earlier award.</summary>
    public SimTime BegunAt => Resumes?.BegunAt ?? StartedAt;

    /// <summary>The winner's report of completion.</summary>
    public Passage Report { get; } = new();

    /// <summary>Why the winner gave the task up; null if it did not.</summary>
    public Reason? GivenUp { get; set; }

    /// <summary>When the holder first said so, which may be long after its initiator has taken the task back.</summary>
    public SimTime GivenUpAt { get; set; } = SimTime.Never;

    /// <summary>When the task was announced again, passed on or ended; <see cref="SimTime.Never"/> if the award was
    /// valid until the end of the run.</summary>
    public SimTime OverAt { get; set; } = SimTime.Never;

    /// <summary>The agent whose event ended the award; none while it is valid.</summary>
    public AgentId EndedBy { get; set; } = AgentId.None;

    /// <summary>The end of the last work that events state for the winner since it began under this award.</summary>
    public SimTime WorkedUntil { get; set; }

    /// <summary>Why the task was announced again; null if it was not.</summary>
    public Reason? Reason { get; set; }

    /// <summary>Whether the task was given up or taken back, rather than passed on.</summary>
    public bool HasFailed => Reason is not null || GivenUp is not null;
}
