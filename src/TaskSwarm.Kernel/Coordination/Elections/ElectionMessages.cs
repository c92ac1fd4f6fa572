using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Kernel.Elections;

/// <summary>A message or timer about the role of one leader. The kernel hands it to the receiver's
/// <see cref="Elector"/> or to the leader's journal, never to an agent of a kind.</summary>
internal abstract record ElectionMessage(AgentId Leader) : IControlMessage
{
    public const int HeaderBytes = 48;

    public virtual int SizeBytes => HeaderBytes;
}

/// <summary>Asks the current holder of the role whether it is alive.</summary>
internal sealed record LeaderProbe(AgentId Leader) : ElectionMessage(Leader), IHeartbeatMessage;

/// <summary>Announces that the role has a holder that can reach the journal.</summary>
/// <param name="Leader">The role.</param>
/// <param name="Term">The holder's term.</param>
/// <param name="IsAtRest">Whether the leader has no timer pending, and so does nothing until it gets a message.</param>
/// <param name="Holder">The machine that holds the role.</param>
internal sealed record LeaderPresent(AgentId Leader, int Term, bool IsAtRest, AgentId Holder)
    : ElectionMessage(Leader), IHeartbeatMessage;

/// <summary>Asks for a vote: the sender is a candidate for the role.</summary>
internal sealed record VoteRequest(AgentId Leader) : ElectionMessage(Leader);

/// <summary>A vote, with the latest term that the voter knows.</summary>
internal sealed record VoteCast(AgentId Leader, bool IsFor, int Term) : ElectionMessage(Leader);

/// <summary>An elected voter asks the journal for the role.</summary>
internal sealed record JournalClaim(AgentId Leader, int Term) : ElectionMessage(Leader);

/// <summary>
/// A voter that waits for another agent to take the role asks the journal whether the role is still vacant.
/// </summary>
internal sealed record VacancyQuery(AgentId Leader) : ElectionMessage(Leader);

/// <summary>The journal's answer if the role has been vacant for longer than an election takes.</summary>
internal sealed record RoleVacant(AgentId Leader, int Term) : ElectionMessage(Leader);

/// <summary>
/// A worker's result, relayed by another voter to the leader; with <c>IsReceipt</c>, its acknowledgement on the way
/// back.
/// </summary>
internal sealed record RelayedResult(AgentId Leader, AgentId Worker, InformDone Result, bool IsReceipt = false)
    : ElectionMessage(Leader)
{
    public override int SizeBytes => HeaderBytes + Result.SizeBytes;
}

/// <summary>The heartbeat of an interim leader, which asks all voters what they hold.</summary>
internal sealed record InterimBeat(AgentId Leader, int Term) : ElectionMessage(Leader), IHeartbeatMessage;

/// <summary>A voter's answer to an <see cref="InterimBeat"/>: the tasks that it holds and has finished.</summary>
/// <param name="Leader">The role.</param>
/// <param name="Follows">Whether the voter follows this interim leader rather than another leader.</param>
/// <param name="Held">Its awards.</param>
/// <param name="Results">See <see cref="ContractNetParticipant.Results"/>.</param>
internal sealed record HolderReport(
    AgentId Leader, bool Follows, IReadOnlyList<HeldTask> Held, IReadOnlyList<InformDone> Results)
    : ElectionMessage(Leader), IHeartbeatMessage
{
    private const int TaskBytes = 160;
    private const int ResultBytes = 16;

    public override int SizeBytes => HeaderBytes + (TaskBytes * Held.Count) + (ResultBytes * Results.Count);
}

/// <summary>An interim leader calls for bids. The terms are those of the task's last award, if it had one.</summary>
internal sealed record InterimCall(AgentId Leader, TaskSpec Task, IMessage? Terms) : ElectionMessage(Leader)
{
    public override int SizeBytes => 256 + (Terms?.SizeBytes ?? 0);
}

/// <summary>Answers an <see cref="InterimCall"/>; a null cost is a refusal.</summary>
internal sealed record InterimBid(AgentId Leader, TaskId Task, double? Cost) : ElectionMessage(Leader);

/// <summary>An interim leader awards a task in the name of the role.</summary>
internal sealed record InterimAward(AgentId Leader, AcceptProposal Award) : ElectionMessage(Leader)
{
    public override int SizeBytes => Award.SizeBytes;
}

/// <summary>An elector's timer. Only the timer with the latest number is valid.</summary>
internal sealed record ElectorTimer(AgentId Leader, int Number) : ElectionMessage(Leader);

/// <summary>The deadline of an interim leader's call, by its number.</summary>
internal sealed record InterimDeadline(AgentId Leader, int Term, int Call) : ElectionMessage(Leader);
