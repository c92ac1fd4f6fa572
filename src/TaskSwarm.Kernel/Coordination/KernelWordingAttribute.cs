using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Elections;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Peers;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

[assembly: KernelWording]

namespace TaskSwarm.Kernel.Events;

/// <summary>The sentences and the importance of the kernel's events.</summary>
[AttributeUsage(AttributeTargets.Assembly)]
internal sealed class KernelWordingAttribute : EventWordingAttribute
{
    public override FormattableString? Tell(DomainEvent domainEvent) => domainEvent switch
    {
        RoundDecided { Called: 0 } e => $"has nobody to call for {e.Task}",
        RoundDecided e => $"closes the bidding for {e.Task}: {e.Proposals} of {e.Called} bid, {e.Refusals} refused",
        BidCameLate e => $"gets the bid of {e.Bidder} for {e.Task} too late",
        WorkWasRedundant e => $"learns that {e.By} has done {e.Task} too, so it was done twice",
        TaskTransferred e => $"takes {e.Task} from {e.From}: {e.Cause}",
        PartAnnounced e => $"subcontracts {e.Task}, a part of {e.Parent}",
        PartAdopted { IsDone: true } e => $"has done {e.Task} before, and sends the result again",
        PartAdopted e when e.Task == e.Earlier => $"goes on with {e.Task}",
        PartAdopted e => $"goes on with {e.Task} for its new contractor",
        ResultReceived e => $"gets the result of {e.Task}: {e.Result}",
        BidScored { Cost: null } e => $"will not take the bid of {e.Bidder} for {e.Task}: {e.Offer}",
        BidScored e => $"scores the bid of {e.Bidder} for {e.Task} at {e.Cost}: {e.Offer}",
        AgentCrashed e when e.UpAt == SimTime.Never => $"crashes{Aside(e.Cause)} and does not come back",
        AgentCrashed e => $"crashes{Aside(e.Cause)} and is down until {e.UpAt}",
        AgentRestarted { LostWork.Micros: > 0 } e => $"is back, and has lost {e.LostWork} of work",
        AgentRestarted => $"is back",
        AgentStopped e => $"leaves the run{Aside(e.Reason)}",
        FailureDetected e => $"notices that {e.Failed} has failed",
        BidsRaised e => $"raises the bids of {e.Bidder}, which has failed {e.Failed} of its last {e.Awards} awards",
        AwardCosted e => $"has a true cost of {e.Cost} for {e.Task}",
        AwardBroken e => $"hears that {e.Holder} will not do {e.Task}",
        FailureRecovered e => $"has reassigned or closed all tasks of {e.Failed}",
        RoleTakenOver e => $"is taken over by {e.Holder}, for term {e.Term}",
        RoleVacated => $"needs a successor",
        LeaderElected { Votes: 1 } e => $"is elected to succeed {e.Leader}, for term {e.Term}, with 1 vote",
        LeaderElected e => $"is elected to succeed {e.Leader}, for term {e.Term}, with {e.Votes} votes",
        InterimBegan e => $"cannot reach the journal of {e.Leader}, and leads its side of the partition without it",
        TermRaised e => $"hears of another leader, and stays leader in term {e.Term}",
        InputReceived e => $"gets “{e.Message}” from outside the run",
        _ => null,
    };

    public override EventImportance ImportanceOf(DomainEvent domainEvent) => domainEvent switch
    {
        AgentCrashed or TaskFailed or TaskExpired => EventImportance.Failure,
        AgentRestarted or FailureDetected or WorkWasRedundant or TaskStalled { Obstacle: null } or RoleTakenOver
            or RoleVacated or LeaderElected or InterimBegan or TermRaised or PartAdopted or BidsRaised =>
            EventImportance.Recovery,
        TaskReannounced e when IsFailure(e.Reason) => EventImportance.Recovery,

        // The award's sentence, or else that of the new announcement, already reports the bids.
        RoundDecided { Proposals: > 0 } => EventImportance.Routine,
        TaskAwarded or TaskReannounced or TaskCancelled or RoundDecided or BidCameLate or PartAnnounced =>
            EventImportance.Negotiation,
        TaskEvent or TaskTransferred or SupervisorDecided or AgentStopped or FailureRecovered or ResultReceived
            or BidScored or AwardPriced or AwardCosted or AwardBroken => EventImportance.Routine,
        InputReceived when !InputReceived.IsUnasked(domainEvent) => EventImportance.Routine,
        _ => base.ImportanceOf(domainEvent),
    };

    /// <summary>The importance of an event if it depends on the circumstances; otherwise null.</summary>
    public static EventImportance? ImportanceOf(DomainEvent domainEvent, in EventWordingContext known) =>
        domainEvent switch
        {
            TaskAwarded when known.IsOwnTask => EventImportance.Routine,
            TaskAwarded or AgentStopped when known.FollowsFailure => EventImportance.Recovery,
            _ => null,
        };

    /// <summary>The whole sentence of an event that depends on the circumstances, or whose subject is not its agent;
    /// else null.</summary>
    public static FormattableString? SentenceOf(in EventRecord record, in EventWordingContext known)
    {
        AgentId agent = record.Agent;
        return record.Event switch
        {
            TaskAnnounced e => $"{e.Task} is announced{Release(e, record.Time)}{Due(e)}",
            TaskAwarded e => $"{Award(e, agent, known)}{Bids(e, known)}{Cause(known.Cause)}",
            TaskStarted when known.IsOwnTask => $"{agent} begins its task",
            TaskStarted e => $"{agent} begins {e.Task}",
            TaskReannounced e when known.IsDueToHolder || e.Reason.IsFinal => $"{e.Task} is taken back: {e.Reason}",
            TaskReannounced e => $"{e.Task} is offered again: {e.Reason}",
            TaskCompleted e when known.IsOwnTask => $"{e.By} has done its task",
            TaskCompleted e => $"{e.By} has done {e.Task}",
            TaskFailed e => $"{e.Task} is given up: {e.Reason}",
            TaskExpired e => $"{e.Task} is given up: the deadline passed",
            PartAnnounced e when known.Parts is { Count: > 1 } parts =>
                $"{agent} splits {e.Parent} into {parts.Count} parts: {parts}",

            // Another contractor may still need it.
            TaskCancelled { Reason.Data: TaskReason.ParentEnded } e => $"{agent} no longer needs {e.Task}",
            TaskCancelled { Reason.Data: TaskReason.Dropped dropped } e => $"{e.Task} is dropped: {dropped.Why}",
            TaskCancelled e => $"{e.Task} is cancelled: {e.Reason}",
            FailureDetected e when known.IsFalseAlarm => $"{agent} suspects that {e.Failed} has failed, but it is up",
            AgentCrashed e when known.IsVacancy => $"{agent} stops leading{Aside(e.Cause)}",
            AgentCrashed { Directive: SupervisionDirective.Escalate } e when known.Squad is { } squad =>
                $"{agent} crashes{Aside(e.Cause)}, and the supervisor of squad {squad} escalates the failure",
            AgentCrashed { Directive: SupervisionDirective.Escalate } e =>
                $"{agent} crashes{Aside(e.Cause)}, and its supervisor escalates the failure",
            SupervisorDecided e => $"the supervisor of squad {e.Squad} {Verdict(e, agent)}{Rule(e.Rule)}",
            AgentRestarted when known.Holder is AgentId holder => $"{agent} goes on, now run by {holder}",
            RoleTakenOver e when e.Holder == agent => $"{agent} takes its role back, for term {e.Term}",
            _ => null,
        };
    }

    /// <summary>Whether a task is announced again because an agent or its attempt has failed, or seemed to have.
    /// </summary>
    public static bool IsFailure(Reason reason) => reason.Code is ReasonCode.HolderUnheard or ReasonCode.HolderRestarted
        or ReasonCode.HolderCrashed or ReasonCode.HolderBrokeDown or ReasonCode.HolderLost or ReasonCode.TeamMemberLost
        or ReasonCode.AwardNotConfirmed or ReasonCode.InitiatorRestarted
        || reason.Data is TaskReason.WorkResumed or TaskReason.AttemptFailed;

    private static FormattableString Verdict(SupervisorDecided e, AgentId failed) => (e.Directive, e.IsForSquad) switch
    {
        (SupervisionDirective.Escalate, _) => $"escalates the failure of {failed}",
        (SupervisionDirective.Restart, true) => $"restarts the squad after the failure of {failed}",
        (SupervisionDirective.Restart, false) => $"restarts {failed}",
        (_, true) => $"stops the squad after the failure of {failed}",
        _ => (FormattableString)$"stops {failed}",
    };

    private static FormattableString Rule(SupervisionRule rule) => rule switch
    {
        SupervisionRule.RestartLimit => $", since its limit of restarts is reached",
        SupervisionRule.Decider => $", as its decider says",
        _ => (FormattableString)$"",
    };

    private static FormattableString Award(TaskAwarded e, AgentId by, in EventWordingContext known) => known switch
    {
        { IsOwnTask: true } when e.Winner == by => $"{e.Winner} takes on its task",
        { Holder: AgentId former } when former == e.Winner => $"{e.Winner} gets {e.Task} again",
        { Holder: AgentId former } when known.FollowsFailure || e.Winner == by =>
            $"{e.Winner} takes over {e.Task} from {former}",
        { Holder: AgentId former } => $"{by} moves {e.Task} from {former} to {e.Winner}",
        _ when e.Winner == by => $"{e.Winner} takes on {e.Task}",
        _ => (FormattableString)$"{by} assigns {e.Task} to {e.Winner}",
    };

    private static FormattableString Bids(TaskAwarded e, in EventWordingContext known) => known switch
    {
        { Bid.HasPart: true } => $", which has it already",
        { Call: { } c, Bid.Offer: { } offer } =>
            $" for {offer}, scored {e.Cost} ({c.Proposals} of {c.Called} bid{Rival(e, known)})",
        { Call: { } c } => $" for a bid of {Bid(e.Cost, known)} ({c.Proposals} of {c.Called} bid{Rival(e, known)})",
        _ => (FormattableString)$"",
    };

    private static FormattableString Rival(TaskAwarded e, in EventWordingContext known) => known.Rival switch
    {
        { IsStale: true } rival when rival.Cost < e.Cost =>
            $"; {rival.Bidder} bid {Bid(rival.Cost, known)}, but has won another task",
        { } rival => $"; {rival.Bidder} bid {Bid(rival.Cost, known)}",
        _ => (FormattableString)$"",
    };

    private static FormattableString Bid(double cost, in EventWordingContext known) =>
        $"{cost}{If(known.BidUnit is [_, ..], $" {known.BidUnit}")}";

    private static FormattableString Cause(Reason? cause) => If(cause is not null, $": {cause}");

    private static FormattableString Release(TaskAnnounced e, SimTime now) =>
        If(e.Release != now, $", released at {e.Release}");

    private static FormattableString Due(TaskAnnounced e) => If(e.Due < SimTime.Never, $", due at {e.Due}");

    /// <summary>
    /// The cause in parentheses; omitted for a scripted crash, where it would tell the reader nothing.
    /// </summary>
    private static FormattableString Aside(Reason cause) => If(!CrashCause.IsUnstated(cause), $" ({cause})");

    private static FormattableString If(bool applies, FormattableString clause) =>
        applies ? clause : (FormattableString)$"";
}

/// <summary>
/// Context from the scenario and earlier events, used to word an event of the kernel. The default value has no context.
/// </summary>
internal readonly record struct EventWordingContext
{
    /// <summary>Who had the task last, or who holds the role of a leader that restarts.</summary>
    public AgentId? Holder { get; init; }

    /// <summary>Why an award takes its task from the holder; see <see cref="TaskTransferred"/>.</summary>
    public Reason? Cause { get; init; }

    /// <summary>Whether the task's holder, or the agent that leaves the run, has failed before.</summary>
    public bool FollowsFailure { get; init; }

    /// <summary>Whether the reason for announcing a task again lies with its holder.</summary>
    public bool IsDueToHolder { get; init; }

    /// <summary>Whether the task has the name of its agent, as the trip of a vehicle may.</summary>
    public bool IsOwnTask { get; init; }

    /// <summary>Whether a suspected agent has been up all the time.</summary>
    public bool IsFalseAlarm { get; init; }

    /// <summary>Whether a crash only stops the role of a leader; see <see cref="RoleVacated"/>.</summary>
    public bool IsVacancy { get; init; }

    public SquadSpec? Squad { get; init; }

    /// <summary>The round that has led to an award.</summary>
    public RoundDecided? Call { get; init; }

    /// <summary>The winning bid, if it is typed or its agent has the part.</summary>
    public ProposeOffer? Bid { get; init; }

    /// <summary>All parts that a contractor has announced together.</summary>
    public IReadOnlyList<TaskId>? Parts { get; init; }

    /// <summary>The lowest of the other bids in that round.</summary>
    public LosingBid? Rival { get; init; }

    /// <summary>The unit of bids, such as <c>s</c>; null or empty if they have none.</summary>
    public string? BidUnit { get; init; }
}

/// <summary>A bid that has not won. It is stale if its agent has got another award since the call.</summary>
internal sealed record LosingBid(AgentId Bidder, double Cost, bool IsStale);
