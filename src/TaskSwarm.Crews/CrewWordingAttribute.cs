using TaskSwarm.Crews;
using TaskSwarm.Crews.Agents;
using TaskSwarm.Crews.Recovery;
using TaskSwarm.Crews.Runs;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

[assembly: CrewWording]

namespace TaskSwarm.Crews;

internal sealed class CrewWordingAttribute : EventWordingAttribute
{
    /// <summary>The story of a whole run tells transfers from this length on, since they explain its pauses.</summary>
    private const long LongTransferMicros = 60_000_000;

    public override FormattableString? Tell(DomainEvent domainEvent) => domainEvent switch
    {
        WorkBegan { Team.Count: > 1 } e => $"starts work on {e.Task} in a team of {AgentsOf(e.Team)}",
        WorkBegan e => $"starts work on {e.Task}",
        WorkCommitted e => $"works on {e.Task} from {e.Start} to {e.End}",
        WorkStopped e => $"stops work on {e.Task}: {e.Reason}",
        CheckpointWritten e => $"writes a checkpoint of {e.Task} at {100 * e.Share} %",
        ConditionMeasured { IsMaintained: false } e => $"is inspected: {100 * e.Degradation} % worn",
        AgentUnblocked e => $"resumes; its output buffer was full since {e.Since}",
        TravelBegan e => $"sets off or sets up for {e.Task}, until {e.Until}",
        InputMoved e when e.IsBreak() =>
            $"finds that the transfer of the output of {new TaskId(e.Item)} was interrupted at {e.Since}",
        InputMoved e => $"gets the output of {new TaskId(e.Item)}, which takes {new SimDuration(e.Micros)}",
        SplitJudged e => $"has all {e.Parts} parts of {e.Task}; agents were idle {100 * e.IdleShare} % of the time",
        AuctionRoundDecided e => $"ends auction round {e.Round}: {e.Awarded} of {TaskCountText.Of(e.Offered)} assigned",
        AuctionBidCameLate e => $"gets the bids of {CrewAgents.AgentOf(e.Agent)} for round {e.Round} too late",
        BundleClaimed e => $"agrees with the others on its share of the tasks: {e.Items.Count}",
        ConsensusReached e => $"hears what the agents agreed: {e.Claimed} of {TaskCountText.Of(e.Offered)} taken",
        ReauctionDecided { Moved: 0 } => $"holds a re-auction, in which no task moves",
        BidderDiscounted e =>
            $"multiplies the bids of {CrewAgents.AgentOf(e.Agent)} by {e.Factor}: it was slower than it promised",
        QueuesNegotiated e => $"ends a negotiation that began at {e.Began}",
        ReauctionOvertaken => $"drops the result of a re-auction, which is out of date",
        StragglerTakenBack e => $"takes {e.Task} back from {CrewAgents.AgentOf(e.Agent)}, which takes too long",
        CheckpointRestored e => $"resumes {e.Task} from its checkpoint at {100 * e.Share} %",
        HomeReached => $"is back at its home",
        _ => null,
    };

    public override EventImportance ImportanceOf(DomainEvent domainEvent) => domainEvent switch
    {
        CheckpointRestored or StragglerTakenBack => EventImportance.Recovery,
        AuctionRoundDecided or AuctionBidCameLate or ConsensusReached or ReauctionOvertaken
            or ReauctionDecided { Moved: > 0 } or WorkStopped => EventImportance.Negotiation,
        InputMoved { Micros: >= LongTransferMicros } => EventImportance.Negotiation,

        // For a single worker this only repeats the task's start event.
        WorkBegan { Team.Count: <= 1 } => EventImportance.Sample,
        WorkBegan or HomeReached or CheckpointWritten or AgentUnblocked or TravelBegan or SplitJudged
            or BundleClaimed or QueuesNegotiated or TaskAuctioned or TaskWonInPass
            or TaskMovedAhead => EventImportance.Routine,
        _ => base.ImportanceOf(domainEvent),
    };

    private static AgentId[] AgentsOf(IEnumerable<int> team) => [.. team.Select(CrewAgents.AgentOf)];
}
