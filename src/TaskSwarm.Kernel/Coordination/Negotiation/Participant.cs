using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Elections;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>
/// An agent that bids for tasks and carries out its awards one after another (FIPA contract net, SC00029H). Derived
/// classes define the bids and the duration of the work.
/// </summary>
public abstract class Participant : Agent, IParticipantHost, IInterimWorker, IProgressParticipant, IContractorHost
{
    /// <summary>A sentinel, compared by reference, that distinguishes an agent that states no skill list from an agent
    /// with an empty list.</summary>
    private static readonly IReadOnlyList<string> Undescribed = new List<string>().AsReadOnly();

    private readonly TaskQueue _jobs;

    /// <summary>The initiator side for subcontracted parts; null unless this agent is a contractor, to save other
    /// agents the overhead.</summary>
    private readonly Subcontracts? _parts;

    /// <summary>Creates a participant that holds no tasks yet.</summary>
    /// <param name="options">Timeouts and limits, the same as those of its initiators; null for the defaults.</param>
    protected Participant(ContractNetOptions? options = null)
    {
        ProtocolOptions = options ?? new ContractNetOptions();
        ContractNet = new ContractNetParticipant(ProtocolOptions, this);
        _jobs = new TaskQueue(ContractNet);
        _parts = IsContractor ? new Subcontracts(ProtocolOptions, this) : null;
        if (IsContractor && this is IAnnouncingParticipant)
        {
            throw new InvalidOperationException(
                $"{CSharpTypeNames.Of(GetType())} is a peer, and cannot subcontract too: let it Announce the parts, "
                + "and complete its task when they are done.");
        }
    }

    /// <summary>A contractor or peer keeps a journal, as every initiator does.</summary>
    public override bool KeepsJournal => _parts is not null || this is IAnnouncingParticipant;

    internal ContractNetOptions ProtocolOptions { get; }

    /// <inheritdoc cref="TaskTerms.Types"/>
    internal virtual string? Types => null;

    /// <summary>The tasks that this agent has won and not yet ended, in the order of their awards.</summary>
    protected IReadOnlyList<TaskSpec> Held => ContractNet.HeldTasks;

    /// <summary>The task that <see cref="OnAwarded"/> is being called for.</summary>
    [Transient]
    private protected TaskId? NewAward { get; private set; }

    /// <summary>Whether the agent's class overrides <see cref="OnPartsDone"/> or its typed form, and so can
    /// subcontract.</summary>
    internal bool IsContractor => CallbackOverrideDetector.IsContractor(GetType());

    private protected Subcontracts Parts => _parts!;

    /// <summary>The initiator through which a peer announces its own tasks; null for any other participant.</summary>
    private Initiator? Manager => (this as IAnnouncingParticipant)?.Manager;

    /// <summary>The agent's awards, for work that <c>Work</c> does not cover: starting, completing and failing
    /// tasks at arbitrary times.</summary>
    protected ContractNetParticipant ContractNet { get; }

    /// <summary>Answers a call for proposals. It may be called several times for one task, so it should have no side
    /// effects.</summary>
    /// <returns>A cost (the lowest wins), or <see cref="BidDecision.Refuse"/>.</returns>
    protected abstract BidDecision Bid(AgentContext context, TaskSpec task);

    /// <summary>Describes the agent's skills and capacity. The agent refuses tasks that need other skills or more
    /// capacity, and registers the description with initiators that have a directory.</summary>
    protected virtual AgentDescription Describe(AgentContext context)
    {
        ArgumentNullException.ThrowIfNull(context);
        return new AgentDescription { Skills = Undescribed, FreeFrom = context.Now + Backlog(context) };
    }

    /// <summary>Called when a task was won. By default the work takes its <see cref="TaskSpec.Duration"/>.</summary>
    protected virtual void OnAwarded(AgentContext context, TaskSpec task)
    {
        ArgumentNullException.ThrowIfNull(task);
        Work(context, task, task.Duration);
    }

    /// <summary>Called when the work on a task is done and reported to its initiator.</summary>
    protected virtual void OnCompleted(AgentContext context, TaskSpec task)
    {
    }

    /// <summary>Called when a task that was won is taken away: it is cancelled, has expired, goes to another agent,
    /// would miss its window, or its initiator is silent. Its <c>Work</c> has ended, and a later
    /// <see cref="ContractNetParticipant.Complete"/> or <see cref="ContractNetParticipant.Fail"/> does nothing.
    /// </summary>
    protected virtual void OnAwardLost(AgentContext context, TaskSpec task, Reason reason)
    {
    }

    /// <summary>Called when all subcontracted parts of a task are closed. The override should complete the task, work
    /// on it, or announce further parts. An agent that calls <see cref="Subcontract"/> must override this.</summary>
    /// <param name="context">The agent's context.</param>
    /// <param name="task">The task.</param>
    /// <param name="results">The results of all parts done so far, in the order of their announcements; 0 for a part
    /// without a result.</param>
    protected virtual void OnPartsDone(AgentContext context, TaskSpec task, IReadOnlyList<double> results)
    {
    }

    /// <summary>Called when a subcontracted part has failed permanently; by default the whole task is then reported as
    /// failed. An override may announce a replacement part, or continue without the part.</summary>
    protected virtual void OnPartFailed(AgentContext context, TaskSpec task, TaskSpec part, Reason reason) =>
        ContractNet.Fail(context, task.Id, reason);

    /// <summary>Called for each message that does not belong to the contract net.</summary>
    protected virtual void OnOtherMessage(AgentContext context, AgentId sender, IMessage message)
    {
    }

    /// <summary>Called for each timer of the derived class.</summary>
    protected virtual void OnOtherTimer(AgentContext context, IMessage tag)
    {
    }

    /// <summary>Queues the work on an awarded task behind all tasks that are at least as urgent. The work begins within
    /// the task's window, and its completion is reported automatically.</summary>
    /// <param name="context">The agent's context.</param>
    /// <param name="task">The task.</param>
    /// <param name="duration">The time at normal speed, which a slow-down stretches. If the agent has read
    /// <see cref="AgentContext.SpeedFactor"/> while handling the current message or timer, the time at the current
    /// speed.</param>
    protected void Work(AgentContext context, TaskSpec task, SimDuration duration) =>
        Queue(context, task, duration, result: default);

    /// <summary>Queues the work on an awarded task, and reports a result at its end.</summary>
    protected void Work(AgentContext context, TaskSpec task, SimDuration duration, double result) =>
        Queue(context, task, duration, new TaskResult(result, Payload.Of(result)));

    /// <summary>Reports the result of an awarded task now.</summary>
    protected void Complete(AgentContext context, TaskSpec task, double result) =>
        ContractNet.CompleteWith(context, task.Id, new TaskResult(result, Payload.Of(result)), context.Now);

    /// <summary>Announces parts of an awarded task, in addition to any earlier parts; <see cref="OnPartsDone"/> gets
    /// their results. Open parts are cancelled if the task ends first.</summary>
    /// <param name="context">The agent's context.</param>
    /// <param name="task">The task.</param>
    /// <param name="parts">Made by <see cref="TaskSpec.Part"/>.</param>
    /// <param name="participants">The agents to call.</param>
    protected void Subcontract(
        AgentContext context, TaskSpec task, IEnumerable<TaskSpec> parts, IReadOnlyList<AgentId> participants) =>
        Split(context, task, parts.Select(static part => (part, new TaskTerms(null, null))), participants);

    private protected void Split(
        AgentContext context, TaskSpec task, IEnumerable<(TaskSpec, TaskTerms)> parts,
        IReadOnlyList<AgentId> participants)
    {
        if (_parts is null || !KeepsJournal)
        {
            string remedy = _parts is null ? $"override {nameof(OnPartsDone)}" : $"not override {nameof(KeepsJournal)}";
            throw new InvalidOperationException($"To subcontract, {CSharpTypeNames.Of(GetType())} must {remedy}.");
        }

        ContractNet.StartOnce(context, task.Id);
        if (ContractNet.Find(task.Id) is HeldTask held)
        {
            _parts.Announce(context, held, parts, participants);
        }
    }

    private protected void Queue(AgentContext context, TaskSpec task, SimDuration duration, TaskResult result)
    {
        ArgumentNullException.ThrowIfNull(context);
        ArgumentNullException.ThrowIfNull(task);
        if (!ContractNet.HasLost(task.Id))
        {
            _jobs.Add(task, TaskQueue.Scale(duration, context.HasReadSpeed ? context.Speed : 1), result);
            AdvanceQueue(context);
        }
    }

    /// <summary>Time until all awarded work is done, at the present speed.</summary>
    protected SimDuration Backlog(AgentContext context)
    {
        ArgumentNullException.ThrowIfNull(context);
        return _jobs.Backlog(context);
    }

    /// <inheritdoc/>
    public sealed override void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        context.HasReadSpeed = false;
        if (ContractNet.OnMessage(context, sender, message) || _parts?.OnMessage(context, sender, message) == true)
        {
            return;
        }

        if (Manager is Initiator manager)
        {
            manager.OnMessage(context, sender, message);
        }
        else
        {
            OnOtherMessage(context, sender, message);
        }
    }

    /// <inheritdoc/>
    public sealed override void OnTimer(AgentContext context, IMessage tag)
    {
        context.HasReadSpeed = false;
        if (tag is TaskQueue.JobOver)
        {
            (TaskId done, TaskResult result) = _jobs.End();
            TaskSpec task = ContractNet.Find(done)!.Task;
            ContractNet.CompleteWith(context, done, result, context.Now);
            OnCompleted(context, task);
            AdvanceQueue(context);
        }
        else if (tag is TaskQueue.WindowOpens)
        {
            AdvanceQueue(context);
        }
        else if (!ContractNet.OnTimer(context, tag) && _parts?.OnTimer(context, tag) != true)
        {
            PassOn(context, tag);
        }
    }

    /// <summary>Resumes after a crash with the tasks of the last checkpoint. It first calls
    /// <see cref="Agent.OnStart"/>, except for a peer that was restored. An override must call this.</summary>
    public override void OnRestart(AgentContext context, bool restored)
    {
        if (restored && Manager is Initiator manager)
        {
            manager.OnRestart(context, restored);
        }
        else
        {
            OnStart(context);
        }

        ContractNet.OnRestart(context);
        _jobs.OnRestart(context);
        _parts?.OnRestart(context);
        AdvanceQueue(context);

        // Plain participants are left out: they set their own timers again after a restart.
        if (Types is not null || _parts is not null || Manager is not null)
        {
            RepeatLastCallbacks(context);
        }
    }

    internal sealed override void ReactToSpeed(AgentContext context)
    {
        _jobs.OnSpeedChanged(context);
        ContractNet.ReportSpeedChange(context);
        AdvanceQueue(context);
        OnSpeedChanged(context);
    }

    ContractNetParticipant IInterimWorker.Participant => ContractNet;

    double? IInterimWorker.Quote(AgentContext context, CallForProposals call) =>
        Evaluate(context, call) is { Refusal: null } bid ? bid.Cost : null;

    void IInterimWorker.Take(AgentContext context, AcceptProposal award) =>
        OnMessage(context, award.Conversation.Initiator, award);

    IEnumerable<AwardProgress> IProgressParticipant.ProgressOf(AgentContext context) =>
        _jobs.ProgressOf(context).Concat(
            from task in _parts is null ? [] : Held
            where _parts!.AwaitsParts(task.Id) && !_jobs.Has(task.Id)
            select new AwardProgress(task.Id, context.Now, SimTime.Never, HasBegun: true));

    double IContractorHost.Score(AgentContext context, Payload input, Payload offer, AgentId bidder) =>
        ScorePart(context, input, offer, bidder);

    void IContractorHost.Answer(AgentContext context, CallForProposals call) =>
        ContractNet.Answer(context, call.Conversation.Initiator, call);

    bool IContractorHost.OnPartDone(AgentContext context, TaskSpec task, List<Subtask> parts)
    {
        bool wasQueued = _jobs.Has(task.Id);
        TellPartDone(context, task, parts);
        return !wasQueued && _jobs.Has(task.Id);
    }

    bool IParticipantHost.DefersAnswer(AgentContext context, CallForProposals call, BidDecision bid) =>
        _parts?.Quotes.Defers(context, call, bid) == true;

    void IParticipantHost.OnRejected(AgentContext context, RejectProposal rejection)
    {
        if (rejection.Reason == RejectionReason.Joined)
        {
            throw new InvalidOperationException(
                $"The award rule of {context.NameOf(rejection.Conversation.Initiator)} has put {context.Name} into a "
                + "team, but a Participant gets no award as a member: award the task to one agent, and let that "
                + "Subcontract.");
        }

        _parts?.Quotes.OnRejected(context, rejection);
    }

    void IContractorHost.OnPartsDone(AgentContext context, TaskSpec task, IEnumerable<Subtask> parts) =>
        TellDone(context, task, parts);

    void IContractorHost.OnPartFailed(AgentContext context, TaskSpec task, Subtask part, Reason reason) =>
        TellFailed(context, task, part, reason);

    bool IParticipantHost.WaitsForOthers(TaskId task) => _parts?.AwaitsParts(task) == true;

    AgentDescription IParticipantHost.Describe(AgentContext context) => Describe(context);

    BidDecision IParticipantHost.Evaluate(AgentContext context, CallForProposals call) => Evaluate(context, call);

    bool IParticipantHost.OnAwarded(AgentContext context, HeldTask held)
    {
        TellAwarded(context, held.Task);
        return true;
    }

    void IParticipantHost.OnReported(AgentContext context, TaskId task, Reason? failure)
    {
        _parts?.OnReported(context, task, failure);
        if (_jobs.Remove(context, task))
        {
            AdvanceQueue(context);
        }
    }

    bool IParticipantHost.OnCancelled(AgentContext context, HeldTask held, Reason reason)
    {
        // Work that is not in the queue may have begun without its start being recorded.
        bool sparesBegun = reason.Code == ReasonCode.Replanned || reason == ContractNetParticipant.LeaseExpired;
        if (sparesBegun && (held.Started || !_jobs.IsWaiting(held.Task.Id)))
        {
            return false;
        }

        _jobs.Remove(context, held.Task.Id);
        return true;
    }

    void IParticipantHost.OnWithdrawn(AgentContext context, HeldTask held, Reason reason)
    {
        _parts?.Cancel(context, held.Task.Id);
        OnWithdrawn(context, held);
        OnAwardLost(context, held.Task, reason);
        AdvanceQueue(context);
    }

    /// <summary>For tests: the terms of a task with the given input; null if this agent does not accept the input's
    /// type.</summary>
    internal virtual TaskTerms? TermsFor(object? input) => null;

    // The typed participant classes override the following methods, to call their own typed callbacks.
    private protected virtual BidDecision Answer(AgentContext context, CallForProposals call) =>
        Bid(context, call.Task);

    private protected virtual void OnWithdrawn(AgentContext context, HeldTask held)
    {
    }

    private protected virtual double ScorePart(AgentContext context, Payload input, Payload offer, AgentId bidder) =>
        double.PositiveInfinity;

    private protected virtual void TellPartDone(AgentContext context, TaskSpec task, List<Subtask> parts)
    {
    }

    private protected virtual void TellDone(AgentContext context, TaskSpec task, IEnumerable<Subtask> parts) =>
        OnPartsDone(context, task, [.. parts.Select(static part => part.Result.Number ?? 0)]);

    private protected virtual void TellFailed(AgentContext context, TaskSpec task, Subtask part, Reason reason) =>
        OnPartFailed(context, task, part.Task, reason);

    /// <summary>Whether a held task is neither queued nor waiting for parts, so that only the agent's own code can
    /// advance it.</summary>
    private protected bool IsLeftToAgent(TaskId task) =>
        !_jobs.Has(task) && _parts?.AwaitsParts(task) != true && ContractNet.Find(task) is not null;

    /// <summary>Repeats the last callback for each held task that only the agent's own code can advance, since a
    /// restart loses that code's timers.</summary>
    private void RepeatLastCallbacks(AgentContext context)
    {
        foreach (TaskSpec task in Held.Where(task => IsLeftToAgent(task.Id)))
        {
            if (_parts?.IsSplit(task.Id) == true)
            {
                _parts.Await(context, task.Id);
            }
            else
            {
                TellAwarded(context, task);
            }
        }
    }

    private void TellAwarded(AgentContext context, TaskSpec task)
    {
        // A renewed bid may have read the speed factor; that must not affect the duration given to Work.
        context.HasReadSpeed = false;
        NewAward = task.Id;
        OnAwarded(context, task);
        NewAward = null;
    }

    private BidDecision Evaluate(AgentContext context, CallForProposals call)
    {
        TaskSpec task = call.Task;
        string? types = (call.Terms as TaskTerms)?.Types;
        if (types != Types)
        {
            throw new InvalidOperationException(
                $"{context.NameOf(call.Conversation.Initiator)} calls for a Participant{types}, but "
                + $"{CSharpTypeNames.Of(GetType())} is a Participant{Types}: "
                + "give both the same types, or call others.");
        }

        if ((task.Skills.Count > 0 || task.Demand != default)
            && FindUnmetConstraint(task, Describe(context)) is { } lack)
        {
            CommonRefusal why =
                lack.Obstacle == Obstacle.Skill ? new CommonRefusal.Unskilled() : new CommonRefusal.TooSmall();
            return BidDecision.Refuse(why, lack);
        }

        if (task.WindowEnd < SimTime.Never && _jobs.StartOf(context, task) > task.WindowEnd)
        {
            return BidDecision.Refuse(
                new CommonRefusal.TooLate(), new UnmetConstraint(Obstacle.Time, new CommonRefusal.MissesWindow()));
        }

        _parts?.Quotes.BeginBid(call);
        BidDecision bid = Answer(context, call);
        return _parts?.Quotes.EndBid(context, bid) ?? bid;
    }

    private void PassOn(AgentContext context, IMessage tag)
    {
        if (Manager is Initiator manager)
        {
            manager.OnTimer(context, tag);
        }
        else
        {
            OnOtherTimer(context, tag);
        }
    }

    private static UnmetConstraint? FindUnmetConstraint(TaskSpec task, AgentDescription own)
    {
        bool isChecked = !task.IsTeamwork && !ReferenceEquals(own.Skills, Undescribed);
        if (isChecked && task.Skills.FirstOrDefault(skill => !own.Skills.Contains(skill)) is string missing)
        {
            return new UnmetConstraint(Obstacle.Skill, new CommonRefusal.LacksSkill(missing));
        }

        return own.Capacity is Demand capacity && !task.Demand.FitsIn(capacity)
            ? new UnmetConstraint(Obstacle.Room, new CommonRefusal.LacksCapacity())
            : null;
    }

    /// <summary>Returns the queued tasks that would miss their time windows, while another agent can still meet them,
    /// and then begins the next task.</summary>
    private void AdvanceQueue(AgentContext context)
    {
        while (_jobs.FindLate(context) is TaskId late)
        {
            _jobs.Remove(context, late);
            ContractNet.HandBack(context, late, ReasonCode.WindowMissed);
        }

        _jobs.BeginNext(context);
    }
}
