using TaskSwarm.Crews.Protocols;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Routing.Lots;
using static System.FormattableString;

namespace TaskSwarm.Crews.Runs;

/// <summary>Work on a task began; the time is the event's.</summary>
/// <param name="Task">The task or part.</param>
/// <param name="Attempt">The number of the award.</param>
/// <param name="Team">Indices of its agents.</param>
internal sealed record WorkBegan(TaskId Task, int Attempt, IReadOnlyList<int> Team) : DomainEvent, ITaskTeamEvent
{
    IEnumerable<AgentId> ITaskTeamEvent.Members => Team.Select(CrewAgents.AgentOf);
}

/// <summary>The agent that emits this has arrived at its home.</summary>
[OfNewScenarios]
internal sealed record HomeReached : DomainEvent;

/// <summary>Work that began (<see cref="WorkBegan"/>) is committed: it will succeed, and its end is fixed. <c>Team</c>
/// holds the indices of the working agents.</summary>
internal sealed record WorkCommitted(
    TaskId Task, int Attempt, IReadOnlyList<int> Team, SimTime Start, SimTime End) : DomainEvent, IExplainedEvent
{
    /// <inheritdoc/>
    public WorkInterval? Work() => new(Start, End, [.. Team.Select(CrewAgents.AgentOf)], Task);
}

/// <summary>Work on a task or part, under the award numbered <c>Attempt</c>, was aborted. <c>Team</c> holds the
/// indices of the working agents; it is empty in runs that were stored without it.</summary>
internal sealed record WorkStopped(TaskId Task, int Attempt, SimTime Start, Reason Reason, IReadOnlyList<int> Team)
    : DomainEvent, IExplainedEvent
{
    /// <inheritdoc/>
    public EventExplanation Explain() =>
        EventExplanation.Of(ExplanationKind.Work, Task, $"gives the work up: {Reason}");

    /// <inheritdoc/>
    public WorkInterval? Work() =>
        new(Start, Agents: Team.Count > 0 ? [.. Team.Select(CrewAgents.AgentOf)] : null, Task: Task);
}

/// <summary>Work on a task was completed but failed its check.</summary>
/// <param name="Task">The task or part.</param>
/// <param name="IsScrap">Whether the task has failed for good; else it is awarded again.</param>
internal sealed record CheckFailed(TaskId Task, bool IsScrap) : DomainEvent, INotableEvent
{
    EventNote? INotableEvent.Note => IsScrap
        ? EventNote.Of($"spoils {Task}", isFault: true, Task)
        : EventNote.Of($"has to do {Task} again", isFault: true, Task);
}

/// <summary>An agent is due for maintenance or inspection, because it has worked for a long time or is in bad
/// condition.</summary>
/// <param name="From">The beginning of the maintenance.</param>
/// <param name="Until">The end of the maintenance.</param>
/// <param name="IsMaintained">True for maintenance, false for an inspection only.</param>
internal sealed record AgentWorn(SimTime From, SimTime Until, bool IsMaintained) : DomainEvent, INotableEvent
{
    EventNote? INotableEvent.Note => new(IsMaintained ? "is to be maintained" : "is to be inspected");
}

/// <summary>The condition of an agent was measured.</summary>
/// <param name="Degradation">The measured value: 0 as new, 1 when worn out.</param>
/// <param name="IsMaintained">Whether the measured value triggers maintenance.</param>
internal sealed record ConditionMeasured(double Degradation, bool IsMaintained) : DomainEvent, IExplainedEvent
{
    /// <inheritdoc/>
    public EventExplanation? Explain() => IsMaintained
        ? new(ExplanationKind.Work, null, Invariant($"is maintained, since its degradation is {Degradation:0%}"))
        : null;
}

/// <summary>An agent resumes work after it was blocked by a full output buffer.</summary>
/// <param name="Since">When the agent became blocked.</param>
internal sealed record AgentUnblocked(SimTime Since) : DomainEvent;

/// <summary>An agent began to travel to a task, or to be set up for it, in a plan with explicit travel times. This
/// event ends any set-up in progress.</summary>
/// <param name="Task">The task or part.</param>
/// <param name="Until">When the agent arrives. Equal to the event's time if the agent abandons a set-up for a task that
/// needs none.</param>
internal sealed record TravelBegan(TaskId Task, SimTime Until) : DomainEvent;

/// <summary>The output of task <c>Item</c> is transferred to the emitting agent, from the agent with index <c>From</c>
/// or from the store (-1). <c>Bytes</c> = 0 means that the running transfer was interrupted at <c>Since</c>.</summary>
internal sealed record InputMoved(int Item, int From, double Bytes, SimTime Since, long Micros)
    : DomainEvent, ITransferEvent
{
    Transfer? ITransferEvent.Transfer => From < 0 || IsBreak() ? null : new(
        "output", CrewAgents.AgentOf(From), null, Since, Since + new SimDuration(Micros), new TaskId(Item));

    public static InputMoved Break(int item, int from, SimTime at) => new(item, from, Bytes: 0, at, Micros: 0);

    public bool IsBreak() => Bytes == 0;
}

/// <summary>A central strategy, or the strategy that an adaptive one chose, has made a plan. It tried <c>Effort</c>
/// placements in the simulated time <c>Thinking</c>.</summary>
internal sealed record PlanMade(
    string Choice, int Tasks, int Placed, long Effort, SimDuration Thinking, LoadContext? Load = null)
    : DomainEvent, IExplainedEvent
{
    public EventExplanation Explain() => EventExplanation.Of(ExplanationKind.Plan, null,
        $"plans with {Chosen}: {Placed} of {TaskCountText.Of(Tasks)} placed ({Thinking} of thinking)");

    private string Chosen => Load is null ? Choice : $"{Choice}, {Load}";
}

/// <summary>A strategy has proved a lower bound on the objective. For an optimal plan, the bound equals the plan's
/// objective.</summary>
internal sealed record PlanBounded(int Tasks, double Objective, double Bound) : DomainEvent, IExplainedEvent
{
    /// <summary>The optimality gap: how far the plan may be above the optimum, in percent of the plan's objective.
    /// </summary>
    public double GapPercent => Objective == Bound ? 0 : 100 * (Objective - Bound) / Math.Abs(Objective);

    public EventExplanation Explain() => new(ExplanationKind.Plan, null, Objective == Bound
        ? Invariant($"proves that no plan of the {TaskCountText.Of(Tasks)} is better")
        : Invariant($"proves that no plan of the {TaskCountText.Of(Tasks)} is better by more than {GapPercent:0.##}%"));
}

/// <summary>A slow task (straggler) was taken back from the agent with index <c>Agent</c>, since another agent is idle.
/// </summary>
internal sealed record StragglerTakenBack(TaskId Task, int Agent) : DomainEvent, IExplainedEvent, INotableEvent
{
    EventNote? INotableEvent.Note => new("takes a straggler back", Other: CrewAgents.AgentOf(Agent), Task: Task);

    public EventExplanation Explain() => EventExplanation.Of(
        ExplanationKind.Work, Task, $"takes {Task} back, since it takes too long and another is idle");
}

/// <summary>A divisible task was split.</summary>
/// <param name="Task">The task.</param>
/// <param name="Parts">The number of parts.</param>
/// <param name="Idle">The number of parts that idle slots could run at once.</param>
/// <param name="Grain">The learned granularity factor.</param>
internal sealed record TaskSplit(TaskId Task, int Parts, int Idle, double Grain) : DomainEvent, IExplainedEvent
{
    /// <inheritdoc/>
    public EventExplanation Explain()
    {
        FormattableString words = Parts switch
        {
            1 => $"leaves {Task} in one part",
            _ => $"splits {Task} into {Parts} parts",
        };
        return EventExplanation.Of(ExplanationKind.Split, Task, words) with { Parts = Parts };
    }
}

/// <summary>All parts of a task are done, and the split has been evaluated.</summary>
/// <param name="Task">The task.</param>
/// <param name="Parts">The number of parts.</param>
/// <param name="IdleShare">Share of idle agent time; if it is high, the split was too coarse.</param>
/// <param name="OverheadShare">Share of overhead in the work; if it is high, the split was too fine.</param>
internal sealed record SplitJudged(TaskId Task, int Parts, double IdleShare, double OverheadShare) : DomainEvent;

/// <summary>A round of an auction was decided. <c>Silent</c> counts the agents that missed the deadline; <c>Bids</c>
/// includes bids from earlier rounds that are still valid.</summary>
internal sealed record AuctionRoundDecided(int Round, int Offered, int Asked, int Silent, int Bids, int Awarded)
    : DomainEvent;

/// <summary>The bids of the agent with index <c>Agent</c> arrived after the end of their round, and are ignored.
/// </summary>
internal sealed record AuctionBidCameLate(int Round, int Agent) : DomainEvent;

/// <summary>An agent has finished a consensus and claims tasks; see <see cref="ConsensusClaim"/>.</summary>
internal sealed record BundleClaimed(int Epoch, int Rounds, int Limit, long RisingGains, IReadOnlyList<int> Items)
    : DomainEvent;

/// <summary>The dispatcher has received the claims of a consensus and awards the tasks.</summary>
/// <param name="Epoch">The number of the consensus.</param>
/// <param name="Members">Number of agents called.</param>
/// <param name="Missing">Number of agents without a claim.</param>
/// <param name="Offered">Number of tasks on offer.</param>
/// <param name="Claimed">Number of tasks claimed.</param>
/// <param name="Rounds">The last round in which the beliefs of any agent changed.</param>
/// <param name="Bound">N_min * D: the maximum number of synchronous rounds without loss.</param>
/// <param name="Conflicts">Number of tasks claimed by two agents.</param>
/// <param name="RisingGains">How often a task in a bundle has raised the marginal gain of another.</param>
internal sealed record ConsensusReached(
    int Epoch, int Members, int Missing, int Offered, int Claimed, int Rounds, long Bound, int Conflicts,
    long RisingGains) : DomainEvent;

/// <summary>A re-auction has been decided from the reported costs.</summary>
/// <param name="Round">The number of the re-auction.</param>
/// <param name="Tasks">Number of tasks in the re-auction.</param>
/// <param name="Silent">Number of agents without a reply; they keep their tasks.</param>
/// <param name="Before">The objective of the current awards.</param>
/// <param name="After">The objective after the moves; equal if there are none.</param>
/// <param name="Moved">Number of tasks that move to another agent, or are assigned for the first time.</param>
/// <param name="Thinking">Simulated computing time.</param>
internal sealed record ReauctionDecided(
    int Round, int Tasks, int Silent, double Before, double After, int Moved, SimDuration Thinking)
    : DomainEvent, IExplainedEvent, INotableEvent
{
    public EventExplanation? Explain() => Moved == 0 ? null : new(ExplanationKind.Plan, null, Text);

    EventNote? INotableEvent.Note => Moved == 0 ? null : new(Text);

    private string Text => Invariant($"re-auctions {TaskCountText.Of(Tasks)}, and moves {Moved}");
}

/// <summary>A re-auction by bids has ended, with the number and the bytes of its messages, which are not stored.
/// </summary>
internal sealed record QueuesNegotiated(SimTime Began, long Messages, long Bytes) : DomainEvent;

/// <summary>The bid by which a task changes hands in a re-auction by bids, in the unit of the objective.</summary>
/// <param name="Task">The task.</param>
/// <param name="Round">The last round in which it moved, from 1.</param>
/// <param name="Together">The number of tasks in its lot.</param>
/// <param name="Winner">The winner's name.</param>
/// <param name="Bid">The winning bid.</param>
/// <param name="RunnerUp">The worker with the next bid that could have won; null for none.</param>
/// <param name="NextBid">That worker's bid.</param>
/// <param name="Saving">What the lot has saved; negative if it was kept in the hope of a better plan.</param>
/// <param name="Unit">The unit of the bids, such as <c>s</c>; null or empty if they have none.</param>
internal sealed record TaskAuctioned(
    TaskId Task, int Round, int Together, string Winner, double Bid, string? RunnerUp, double NextBid, double Saving,
    string? Unit = null) : DomainEvent, IExplainedEvent
{
    public EventExplanation Explain() => AuctionWords.Explain(
        Task, AuctionWords.InLot(Task, Round, Together, Saving), Winner, Bid, RunnerUp, NextBid, Unit);
}

/// <summary>The bid by which a task changes hands in a re-auction by passes, in the unit of the objective.</summary>
/// <param name="Task">The task.</param>
/// <param name="Pass">The pass in which that bid won, from 1.</param>
/// <param name="Team">The names of the winners.</param>
/// <param name="Bid">The winning bid.</param>
/// <param name="RunnerUp">The worker with the next bid; null for none, and for a team.</param>
/// <param name="NextBid">That worker's bid.</param>
/// <param name="Unit">The unit of the bids, such as <c>s</c>; empty if they have none.</param>
internal sealed record TaskWonInPass(
    TaskId Task, int Pass, IReadOnlyList<string> Team, double Bid, string? RunnerUp, double NextBid, string Unit)
    : DomainEvent, IExplainedEvent
{
    public EventExplanation Explain() => AuctionWords.Explain(
        Task, $"auctions {Task} again in pass {Pass}{OfTeam}", Team[0], Bid, RunnerUp, NextBid, Unit);

    private string OfTeam => Team.Count > 1 ? $", for the team of {string.Join(" and ", Team)}" : "";
}

/// <summary>A re-auction puts a task ahead of another in the queue of its holder, to start at a time.</summary>
internal sealed record TaskMovedAhead(TaskId Task, string Holder, string Overtaken, SimTime Start)
    : DomainEvent, IExplainedEvent
{
    public EventExplanation Explain() => EventExplanation.Of(
        ExplanationKind.Plan, Task, $"agrees that {Holder} does {Task} ahead of {Overtaken}, from {Start}");
}

/// <summary>The result of a re-auction was discarded, since later events had made it invalid.</summary>
internal sealed record ReauctionOvertaken(int Round) : DomainEvent;
