using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Hosting.Stories;

/// <summary>The context from earlier events that is needed to describe later events: task holders, bids and outages.
/// Its size depends only on the number of agents, open tasks and crashes.</summary>
internal sealed class NarrationContext
{
    private readonly Dictionary<TaskId, OpenTaskContext> _open = [];
    private readonly Outages _outages = new();
    private readonly FalseAlarmClassifier _detections = new();
    private readonly Dictionary<AgentId, SimTime> _lastAwards = [];

    /// <summary>Initializes the context from the state of a resumed or forked run.</summary>
    public void Restore(RunCore run, TaskLedger ledger)
    {
        foreach (TaskRecord task in ledger.Tasks.Where(static task => !task.IsFinal))
        {
            _open[task.Id] = new OpenTaskContext { Holder = task.Holder == AgentId.None ? null : task.Holder };
        }

        foreach (AgentId agent in run.Agents.Ids)
        {
            if (run.World.HasLeft(agent) || run.World.DownSince(agent) < SimTime.Never)
            {
                _outages.OnEvent(new EventRecord(SimTime.Zero, agent, Ordinal: 0, new AgentStopped(default)));
            }
        }
    }

    /// <summary>The current or last holder of an open task, and the members of the task's team.</summary>
    public IEnumerable<AgentId> TeamOf(TaskId task) =>
        _open.GetValueOrDefault(task) is { Holder: AgentId holder } held ? held.Members.Prepend(holder) : [];

    public void Read(in MessageRecord record)
    {
        if (record.Message is not ContractNetMessage message
            || !_open.TryGetValue(message.Conversation.Task, out OpenTaskContext? task))
        {
            return;
        }

        if (message is CallForProposals && record.IsSent)
        {
            task.CalledAt = record.Time;
        }
        else if (message is Propose bid && !record.IsSent)
        {
            (task.Bids ??= [])[record.Peer] = bid;
        }
        else if (message is RejectProposal { Reason: RejectionReason.Joined } && !record.IsSent)
        {
            task.Members = [.. task.Members, record.Agent];
        }
    }

    /// <summary>Processes the next event, and returns its circumstances extended with the context from earlier events.
    /// </summary>
    public EventWordingContext Read(in EventRecord record, in EventWordingContext known)
    {
        AgentId agent = record.Agent;
        Outage? before = record.Event is AgentStopped or AgentRestarted ? _outages.Current(agent) : null;
        _outages.OnEvent(record);
        switch (record.Event)
        {
            case TaskAnnounced announced:
                _open.TryAdd(announced.Task, new OpenTaskContext());
                return known;
            case TaskEvent step when _open.TryGetValue(step.Task, out OpenTaskContext? task):
                return Step(record.Time, step, task, known);
            case RoundDecided round when _open.TryGetValue(round.Task, out OpenTaskContext? task):
                task.Call = round;
                return known;
            case TaskTransferred move when _open.TryGetValue(move.Task, out OpenTaskContext? task):
                task.Cause = move.Cause;
                return known;
            case BidScored scored when _open.GetValueOrDefault(scored.Task)?.Bids is { } bids:
                Score(bids, scored);
                return known;
            case ITaskTeamEvent work when _open.TryGetValue(work.Task, out OpenTaskContext? task):
                task.Members = [.. work.Members];
                return known;
            case AgentCrashed:
                return known with { IsVacancy = _outages.Current(agent)!.IsVacancy };
            case AgentStopped:
                return known with { FollowsFailure = before?.From < record.Time };
            case AgentRestarted:
                return known with { Holder = before?.Successor };
            case FailureDetected { Failed: AgentId failed }:
                (SimTime, SimTime)? outage = _outages.Find(failed) is [.., var last] ? (last.From, last.Until) : null;
                return known with { IsFalseAlarm = _detections.Add(agent, failed, record.Time, outage) };
            default:
                return known;
        }
    }

    private EventWordingContext Step(SimTime now, TaskEvent step, OpenTaskContext task, EventWordingContext known)
    {
        known = known with { Holder = task.Holder };
        switch (step)
        {
            case TaskAwarded award:
                _open[step.Task] = new OpenTaskContext { Holder = award.Winner };
                _lastAwards[award.Winner] = now;
                RoundDecided? call = known.Call ?? (task.Bids?.ContainsKey(award.Winner) == true ? task.Call : null);
                return known with
                {
                    FollowsFailure = task.Holder is AgentId former && (task.HasFailed || IsDown(former)),
                    Cause = task.Cause,
                    Call = call,
                    Bid = task.Bids?.GetValueOrDefault(award.Winner) as ProposeOffer,
                    Rival = call is null ? null : RivalOf(award.Winner, task, call.Proposals),
                };
            case TaskReannounced again:
                task.HasFailed |= KernelWordingAttribute.IsFailure(again.Reason);
                task.Call = null;
                break;
            case TaskCompleted or TaskFailed or TaskExpired or TaskCancelled:
                _open.Remove(step.Task);
                break;
        }

        return known;
    }

    /// <summary>Sets the cost of a typed bid once the bid is scored. An unacceptable bid is removed, like a refusal.
    /// </summary>
    private static void Score(SortedDictionary<AgentId, Propose> bids, BidScored scored)
    {
        if (bids.GetValueOrDefault(scored.Bidder) is ProposeOffer bid && (scored.Cost is not null || bid.HasPart))
        {
            bids[scored.Bidder] = bid with { Cost = scored.Cost ?? 0, Offer = scored.Offer };
        }
        else
        {
            bids.Remove(scored.Bidder);
        }
    }

    /// <summary>The lowest losing bid; null unless the observed bids are exactly the bids that the round counted.
    /// </summary>
    private LosingBid? RivalOf(AgentId winner, OpenTaskContext task, int proposals)
    {
        if (task.Bids?.GetValueOrDefault(winner) is not Propose won)
        {
            return null;
        }

        LosingBid[] others =
        [
            .. task.Bids.Where(bid => bid.Key != winner && bid.Value.Conversation == won.Conversation).Select(
                bid => new LosingBid(bid.Key, bid.Value.Cost, _lastAwards.GetValueOrDefault(bid.Key) > task.CalledAt)),
        ];
        return others.Length == proposals - 1 ? others.MinBy(static bid => bid.Cost) : null;
    }

    private bool IsDown(AgentId agent) => _outages.Current(agent) is not null;

    /// <summary>The holder, team and bids of an open task since its last award.</summary>
    private sealed class OpenTaskContext
    {
        public AgentId? Holder { get; init; }

        /// <summary>The agents that have joined the task's team, or have started work on the task.</summary>
        public AgentId[] Members { get; set; } = [];

        public bool HasFailed { get; set; }

        /// <summary>Why the award that comes next takes the task from its holder.</summary>
        public Reason? Cause { get; set; }

        /// <summary>The latest bid of each agent.</summary>
        public SortedDictionary<AgentId, Propose>? Bids { get; set; }

        public SimTime CalledAt { get; set; }

        /// <summary>The last decided bidding round. The award may come later, together with the awards of other tasks.
        /// </summary>
        public RoundDecided? Call { get; set; }
    }
}
