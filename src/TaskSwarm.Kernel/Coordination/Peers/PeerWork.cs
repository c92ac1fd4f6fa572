using System.ComponentModel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Answers;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Peers;

/// <summary>
/// Adapts a kind's worker agent to do a peer's tasks. The worker is the same as under a central dispatcher: the peer
/// sends it awards in the dispatcher's name, and intercepts its messages to the dispatcher before they reach the
/// network.
/// </summary>
public abstract partial class PeerWork
{
    /// <summary>The worker's intercepted messages; empty between two reactions.</summary>
    private readonly Queue<IMessage> _said = new();

    /// <summary>The <see cref="PeerBoard.Changes"/> when the world was last told what the peer knows.</summary>
    private int _changesReported;

    /// <summary>Creates the adapter for one peer of a swarm.</summary>
    protected PeerWork(SwarmPlan plan, AgentId self)
    {
        Board = new PeerBoard(plan, self);
        Contacts = new PeerContacts(Board);
    }

    /// <summary>What the peer knows of the tasks.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public PeerBoard Board { get; }

    /// <summary>What the peer knows of the other peers.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public PeerContacts Contacts { get; }

    /// <summary>The reports that are sent to the <see cref="PeerWorld"/> at the end of the reaction.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public List<PeerReport> Reports { get; } = [];

    /// <summary>The tasks that the worker has begun and of which the protocol has not been told yet.</summary>
    internal Queue<TaskId> Arrivals { get; } = new();

    /// <summary>The agent that does the tasks.</summary>
    public abstract Agent Worker { get; }

    /// <summary>Whether the worker has broken down, so that the peer behaves as if crashed.</summary>
    public virtual bool IsBroken => false;

    /// <summary>Whether the run has to wait for the worker even if all tasks are closed.</summary>
    public virtual bool IsUnderWay => false;

    /// <summary>Whether the worker is idle, so that its capacity for tasks will never be greater than now.</summary>
    public virtual bool IsIdle => Participant.Held.Count == 0;

    /// <summary>
    /// Whether the peer holds a task, or knows of a task that it may still take. That task may long be done without the
    /// peer knowing.
    /// </summary>
    internal bool ExpectsWork => !Contacts.Own.Claims.IsEmpty || Board.Unfinished.Any(MayTake);

    /// <summary>When <see cref="AfterAllocating"/> has to be called, if nothing happens until then.</summary>
    public virtual SimTime NextStep => SimTime.Never;

    /// <summary>The worker's side of the contract net, which holds its awards.</summary>
    protected abstract ContractNetParticipant Participant { get; }

    private AgentId Self => Board.Self;

    private AgentId Centre => Board.Plan.Settings.World;

    /// <summary>
    /// Reports the worker's position to the world, which answers with what the worker can sense there. Called with each
    /// heartbeat, and when the worker begins a task.
    /// </summary>
    public virtual void Locate(AgentContext context)
    {
        if (Board.Plan.Settings.SenseWithin is not null && Board.Plan.HasPlaces)
        {
            Reports.Add(new PeerReport.Looks(PlaceAt(context.Now)));
        }
    }

    /// <summary>Called when the peer has found out who is silent, before it refuses or calls for anything.</summary>
    public virtual void OnHeartbeat(AgentContext context)
    {
    }

    /// <summary>Called when the worker has stopped at a crash.</summary>
    public virtual void OnCrash(AgentContext context) => Locate(context);

    /// <summary>Handles a message that is neither the world's nor a protocol's; by default, the worker does.</summary>
    public virtual void OnMessage(AgentContext context, AgentId sender, IMessage message) =>
        Worker.OnMessage(context, sender, message);

    /// <summary>Handles what a vehicle sees of loads.</summary>
    public virtual void See(AgentContext context, LoadsSeen seen)
    {
    }

    /// <summary>
    /// A function that gives the cost of a task after the worker has taken the tasks <paramref name="taken"/>; it
    /// returns null for a task that the worker could not do.
    /// </summary>
    public abstract Func<TaskSpec, double?> CostsAfter(AgentContext context, IEnumerable<TaskSpec> taken);

    internal BidDecision Bid(AgentContext context, TaskSpec task)
    {
        if (Board.Find(task.Id)?.Refusal is Reason refusal)
        {
            return BidDecision.Refuse(refusal);
        }

        BidDecision bid =
            Board.IsReady(task.Id) ? Quote(context, task) : BidDecision.Refuse(new CommonRefusal.AwaitsInputs());
        bid = Reconsider(context, task, bid);
        return bid.Refusal is null ? BidDecision.Propose(bid.Cost * context.BidFactor, bid.Terms) : bid;
    }

    /// <summary>Whether a user's bid rule is bypassed for a task, such as a drone's own landing.</summary>
    protected virtual bool IsMandatory(TaskId task) => false;

    private BidDecision Reconsider(AgentContext context, TaskSpec task, BidDecision own) =>
        IsMandatory(task.Id) ? own : OutsideRules.Reconsider(context, task, own, Worker as IParticipantHost);

    /// <summary>The vacancies that the worker will never take if it refuses them now; by default all, once it is idle.
    /// </summary>
    protected virtual IEnumerable<Vacancy> VacanciesToJudge(AgentContext context) => IsIdle ? Board.Vacancies : [];

    /// <summary>Tells the peers and the world which vacant tasks the worker will never do.</summary>
    internal void RefuseWhatIsImpossible(AgentContext context)
    {
        foreach (Vacancy vacancy in VacanciesToJudge(context))
        {
            KnownTask known = Board.Find(vacancy.Task)!;
            if (known.Refusal is null && Quote(context, Board.SpecOf(vacancy.Task)).Refusal is Reason reason)
            {
                known.Refusal = reason;
                Reports.Add(new PeerReport.Refused(vacancy.Task, reason));
                Contacts.Revise(Contacts.Own with { Refused = Contacts.Own.Refused.Add(vacancy.Task) });
            }
        }
    }

    /// <summary>Reports to the world which tasks have become known, ready or blocked since the last report.</summary>
    internal void ReportKnowledge()
    {
        if (_changesReported == Board.Changes)
        {
            return;
        }

        _changesReported = Board.Changes;
        List<TaskId> ready = [];
        List<TaskId> blocked = [];
        foreach (TaskId task in Board.Unfinished)
        {
            KnownTask known = Board.Find(task)!;
            bool isReady = known.Claims.Count > 0 || Board.IsReady(task);
            if (known.WasReady != isReady)
            {
                known.WasReady = isReady;
                (isReady ? ready : blocked).Add(task);
            }
        }

        if (ready.Count + blocked.Count > 0)
        {
            Reports.Add(new PeerReport.Knows(ready, blocked));
        }
    }

    /// <summary>Adapts to the changed scenario of a fork.</summary>
    /// <param name="now">The time of the fork.</param>
    /// <param name="undone">The tasks that have ended undone, which a revised scenario does not offer again; null if
    /// the scenario is not revised.</param>
    internal void Revise(SimTime now, IReadOnlyList<TaskId>? undone)
    {
        Board.Revise(isRevised: undone is not null);
        foreach (TaskId task in undone ?? [])
        {
            Board.CloseUndone(now, task);
        }

        if (undone is not null && !Contacts.Own.Refused.IsEmpty)
        {
            Contacts.Revise(Contacts.Own with { Refused = [] });
        }
    }

    /// <summary>
    /// Learns of a task from the world. Tasks that all peers are given are assigned round-robin to the peer that calls
    /// for them.
    /// </summary>
    internal void Learn(SimTime now, TaskId task)
    {
        SwarmPlan plan = Board.Plan;
        if (plan.IsCommon(task))
        {
            bool isItsTurn = task.Number % plan.Settings.Agents.Count == plan.IndexOf(Self);
            Board.Learn(now, task, isFirst: isItsTurn && !plan.IsMission);
        }
        else if (Board.Find(task) is null && Board.Learn(now, task, isFirst: true) is not null)
        {
            Contacts.Revise(Contacts.Own with { Learnt = Contacts.Own.Learnt.Add(task) });
        }
    }

    /// <summary>Claims a task and gives it to the worker.</summary>
    internal void Take(AgentContext context, TaskSpec task, int attempt, BidDecision bid, PeerAward? award)
    {
        // The initiator has given up on the other holders. A holder that is alive and has the better claim will repeat
        // it.
        KnownTask known = Board.Find(task.Id)!;
        known.Claims.Clear();
        attempt = Math.Max(attempt, known.Attempt + 1);
        var claim = new Claim(task.Id, attempt, bid.Cost, bid.Terms?.End ?? context.Now);
        context.Emit(new TaskAwarded(task.Id, attempt, Self, bid.Cost));
        Contacts.Revise(Contacts.Own with { Claims = Contacts.Own.Claims.Add(claim) });
        Board.Add(context.Now, Self, claim);
        Hand(context, new AcceptProposal(new ConversationId(Centre, task.Id, attempt), 1, task, attempt), award);
    }

    /// <inheritdoc cref="PeerClaims.Reprice"/>
    internal Claim Reprice(AgentContext context, Claim claim)
    {
        const double Clearly = 0.05;
        BidDecision? own = Requote(context, claim.Task);
        if (own is null
            || Reconsider(context, Board.SpecOf(claim.Task), own.Value) is not { Refusal: null } bid
            || (bid.Cost * context.BidFactor) - claim.Cost <= Clearly * Math.Abs(claim.Cost))
        {
            return claim;
        }

        Claim raised = claim with { Cost = bid.Cost * context.BidFactor, End = bid.Terms?.End ?? claim.End };
        Replace(context, claim, raised);
        return raised;
    }

    /// <summary>
    /// Whether a silent peer that may be out of range keeps its tasks; by default, until a lease after their expected
    /// end.
    /// </summary>
    internal virtual bool Awaits(SimTime now, PeerStatus last) =>
        last.Claims.Any(claim => now < claim.End + Board.Plan.Options.Lease);

    /// <summary>
    /// Updates the expected ends in this peer's claims, which tell other peers how long to wait for it.
    /// </summary>
    internal void Retime(AgentContext context, IEnumerable<AwardProgress> queue)
    {
        foreach (AwardProgress progress in queue)
        {
            if (Board.Find(progress.Task) is KnownTask known && known.Claims.TryGetValue(Self, out Claim claim)
                && Math.Abs((progress.End - claim.End).Micros) > Board.Plan.Options.Heartbeat.Micros)
            {
                Replace(context, claim, claim with { End = progress.End });
            }
        }
    }

    /// <summary>Gives up the tasks that another peer has done or has the better claim to, and the loads that are not
    /// where the worker would fetch them.</summary>
    internal void SettleDisputes(AgentContext context)
    {
        while (Board.Misplaced.Count > 0)
        {
            TaskId load = Board.Misplaced.Min;
            Board.Misplaced.Remove(load);
            TakeBack(context, load, new TaskReason.LoadAbsent());
        }

        while (Board.Disputed.Count > 0)
        {
            TaskId task = Board.Disputed.Min;
            Board.Disputed.Remove(task);
            if (Board.RightfulHolderOf(task) == Self)
            {
                Contacts.Revise(Contacts.Own);
            }
            else
            {
                TakeBack(context, task, new TaskReason.HeldByAnother());
            }
        }
    }

    /// <summary>Handles what the worker has sent to the centre; to be called after each of its reactions.</summary>
    internal void Listen(AgentContext context)
    {
        context.Intercept(Centre, _said);
        while (_said.TryDequeue(out IMessage? message))
        {
            Hear(context, message);
        }

        int revision = Contacts.Own.Revision;
        foreach (Claim claim in Contacts.Own.Claims)
        {
            if (!claim.IsStarted && Participant.Find(claim.Task) is { Started: true })
            {
                Replace(context, claim, claim with { IsStarted = true });
                Arrivals.Enqueue(claim.Task);
            }
        }

        if (revision < Contacts.Own.Revision)
        {
            Locate(context);
        }
    }

    /// <summary>Called once in each reaction of a peer that is not broken, before it allocates.</summary>
    public virtual void Advance(AgentContext context)
    {
    }

    /// <summary>Called once in each reaction of a peer that is not broken, after it has allocated.</summary>
    public virtual void AfterAllocating(AgentContext context)
    {
    }

    /// <summary>Where the worker is at a time, metres.</summary>
    protected abstract Vec3 PlaceAt(SimTime now);

    /// <summary>The worker's marginal cost of a task whose inputs are done.</summary>
    protected abstract BidDecision Quote(AgentContext context, TaskSpec task);

    /// <summary>What the worker would bid now for a task that it holds; null if the kind cannot say.</summary>
    protected virtual BidDecision? Requote(AgentContext context, TaskId task) => null;

    /// <summary>Sends an award to the worker, with the terms that it expects.</summary>
    protected virtual void Hand(AgentContext context, AcceptProposal accept, PeerAward? award) => Tell(context, accept);

    /// <summary>
    /// Handles a kind-specific message from the worker, a failure report, or the worker's refusal to give up a task.
    /// </summary>
    protected abstract void OnSaid(AgentContext context, IMessage message);

    /// <summary>Delivers a message to the worker as if the dispatcher had sent it.</summary>
    protected void Tell(AgentContext context, IMessage message)
    {
        Worker.OnMessage(context, Centre, message);
        Listen(context);
    }

    /// <summary>Takes a task back from the worker, if it has it.</summary>
    protected void TakeBack(AgentContext context, TaskId task, Reason reason)
    {
        if (Participant.Find(task) is HeldTask held)
        {
            Tell(context, new Cancel(held.Conversation, held.Round, held.Attempt, reason));
        }
    }

    /// <summary>Records that the peer has discovered a task that the world has not announced.</summary>
    protected void Discover(AgentContext context, TaskId task)
    {
        if (Board.Find(task) is null && Board.ClosingOf(task) is null)
        {
            Reports.Add(new PeerReport.Found(task));
            Learn(context.Now, task);
        }
    }

    private bool MayTake(TaskId task)
    {
        SwarmPlan plan = Board.Plan;
        bool IsWilling(AgentId peer) =>
            Contacts.IsLive(peer) && plan.CanDo(peer, task) && !Contacts.HasRefused(peer, task);
        return Board.Find(task)!.Refusal is null && plan.CanDo(Self, task) && Board.IsReady(task)
            && plan.AreEnough(plan.Settings.Agents.Where(IsWilling), task);
    }

    private void Replace(AgentContext context, Claim claim, Claim changed)
    {
        Contacts.Revise(Contacts.Own with { Claims = Contacts.Own.Claims.Replace(claim, changed) });
        Board.Add(context.Now, Self, changed);
    }

    private void Hear(AgentContext context, IMessage message)
    {
        switch (message)
        {
            case ParticipantHeartbeat heartbeat:
                Tell(context, new HeartbeatHeard(context.Now, heartbeat.Held));
                break;
            case InformDone done:
                Complete(context, new Completion(done.Conversation.Task, done.Attempt, Self, done.CompletedAt));
                Tell(context, new Acknowledge(done.Conversation, done.Round, done.Attempt));
                break;
            case InformFailure failure:
                GiveUp(context, failure.Conversation.Task, failure.Reason);
                OnSaid(context, failure);
                Tell(context, new Acknowledge(failure.Conversation, failure.Round, failure.Attempt));
                break;
            case CancelAnswer { GivenUp: true } answer:
                Drop(context, answer.Conversation.Task);
                break;
            default:
                OnSaid(context, message);
                break;
        }
    }

    private void Complete(AgentContext context, Completion completion)
    {
        Board.Close(context.Now, completion);
        Drop(context, completion.Task);
        Contacts.Revise(Contacts.Own with { Done = Contacts.Own.Done.Add(completion) });
        Reports.Add(new PeerReport.Did(completion));
    }

    private void GiveUp(AgentContext context, TaskId task, Reason reason)
    {
        if (reason.IsFinal)
        {
            var spoilt = new Completion(task, 0, AgentId.None, context.Now);
            Board.Close(context.Now, spoilt);
            Contacts.Revise(Contacts.Own with { Done = Contacts.Own.Done.Add(spoilt) });
            Reports.Add(new PeerReport.Spoilt(task, reason));
        }

        if (Drop(context, task) is Vacancy vacancy)
        {
            // Wait a round trip: after a restart, the answers to the first heartbeat tell whether another peer has
            // taken the task.
            int setbacks = Board.Find(task)!.Setbacks++;
            vacancy.Reason = reason;
            vacancy.From = context.Now + (setbacks == 0 ? Board.Plan.Arrival * 2 : Board.Plan.PauseAfter(setbacks));
        }
    }

    private Vacancy? Drop(AgentContext context, TaskId task)
    {
        Contacts.Revise(Contacts.Own with { Claims = Contacts.Own.Claims.RemoveAll(claim => claim.Task == task) });
        return Board.Remove(context.Now, Self, task);
    }
}
