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
public abstract class Participant : Agent, IParticipantHost, IInterimWorker, IProgressHost, IContractorHost
{
    /// <summary>Tells an agent that does not describe its skills from one that has none.</summary>
    private static readonly IReadOnlyList<string> Undescribed = new List<string>().AsReadOnly();

    private readonly TaskQueue _jobs;

    /// <summary>Null unless it is a contractor, so that other agents do not pay for an initiator.</summary>
    private readonly Subcontracts? _parts;

    /// <summary>A participant without tasks.</summary>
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
                $"{SourceNames.Of(GetType())} is a peer, and cannot subcontract too: let it Announce the parts, and "
                + "complete its task when they are done.");
        }
    }

    /// <summary>A contractor or peer keeps a journal, as every initiator does.</summary>
    public override bool KeepsJournal => _parts is not null || this is IAnnouncingParticipant;

    internal ContractNetOptions ProtocolOptions { get; }

    /// <inheritdoc cref="TaskTerms.Types"/>
    internal virtual string? Types => null;

    /// <summary>The tasks that it has won and not ended, in the order of their awards.</summary>
    protected IReadOnlyList<TaskSpec> Held => ContractNet.HeldTasks;

    /// <summary>The task that <see cref="OnAwarded"/> is being called for.</summary>
    [Transient]
    private protected TaskId? NewAward { get; private set; }

    /// <summary>Whether it overrides <see cref="OnPartsDone"/>, or its typed form.</summary>
    internal bool IsContractor => AgentClasses.IsContractor(GetType());

    private protected Subcontracts Parts => _parts!;

    /// <summary>The side of a peer that announces tasks; null for any other participant.</summary>
    private Initiator? Manager => (this as IAnnouncingParticipant)?.Manager;

    /// <summary>The agent's awards, for work that <c>Work</c> does not cover: starting, completing and failing
    /// tasks at arbitrary times.</summary>
    protected ContractNetParticipant ContractNet { get; }

    /// <summary>Answers a call for proposals. It can be asked several times for a task, so it should change nothing.
    /// </summary>
    /// <returns>A cost (the lowest wins), or <see cref="BidDecision.Refuse"/>.</returns>
    protected abstract BidDecision Bid(AgentContext context, TaskSpec task);

    /// <summary>What the agent can do. It refuses tasks that need other skills or more capacity than it states here,
    /// and registers this with the directories of initiators that have one.</summary>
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

    /// <summary>Called when no part of a task is open any more. Complete the task, work on it, or announce further
    /// parts. An agent that calls <see cref="Subcontract"/> must override this.</summary>
    /// <param name="context">The agent's context.</param>
    /// <param name="task">The task.</param>
    /// <param name="results">Those of all its parts that are done so far, in the order of their announcements; 0 for a
    /// part without one.</param>
    protected virtual void OnPartsDone(AgentContext context, TaskSpec task, IReadOnlyList<double> results)
    {
    }

    /// <summary>Called when a part has failed for good; by default the task then fails here. An override may announce
    /// another part, or do without this one.</summary>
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

    /// <summary>Queues the work on an awarded task, behind those that are at least as urgent, begins it within its
    /// window, and reports its completion.</summary>
    /// <param name="context">The agent's context.</param>
    /// <param name="task">The task.</param>
    /// <param name="duration">The time at the normal speed, which a slow-down stretches. If this reaction has read
    /// <see cref="AgentContext.SpeedFactor"/>, it is the time at the present speed.</param>
    protected void Work(AgentContext context, TaskSpec task, SimDuration duration) =>
        Queue(context, task, duration, result: default);

    /// <summary>Queues the work on an awarded task, and reports a result at its end.</summary>
    protected void Work(AgentContext context, TaskSpec task, SimDuration duration, double result) =>
        Queue(context, task, duration, new TaskResult(result, Payload.Of(result)));

    /// <summary>Reports the result of an awarded task now.</summary>
    protected void Complete(AgentContext context, TaskSpec task, double result) =>
        ContractNet.CompleteWith(context, task.Id, new TaskResult(result, Payload.Of(result)), context.Now);

    /// <summary>Announces parts of an awarded task, beside any that it has already; <see cref="OnPartsDone"/> gets
    /// their results. They are cancelled if the task ends first.</summary>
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
            throw new InvalidOperationException($"To subcontract, {SourceNames.Of(GetType())} must {remedy}.");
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
            GoOn(context);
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
            GoOn(context);
        }
        else if (tag is TaskQueue.WindowOpens)
        {
            GoOn(context);
        }
        else if (!ContractNet.OnTimer(context, tag) && _parts?.OnTimer(context, tag) != true)
        {
            PassOn(context, tag);
        }
    }

    /// <summary>Resumes after a crash with the tasks of the last checkpoint, after <see cref="Agent.OnStart"/>. A peer
    /// goes on without that, as an initiator does. An override must call this.</summary>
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
        GoOn(context);

        // Other agents set their own timers again.
        if (Types is not null || _parts is not null || Manager is not null)
        {
            RepeatLastSteps(context);
        }
    }

    internal sealed override void ReactToSpeed(AgentContext context)
    {
        _jobs.OnSpeedChanged(context);
        ContractNet.ReportSpeedChange(context);
        GoOn(context);
        OnSpeedChanged(context);
    }

    ContractNetParticipant IInterimWorker.Participant => ContractNet;

    double? IInterimWorker.Quote(AgentContext context, CallForProposals call) =>
        Evaluate(context, call) is { Refusal: null } bid ? bid.Cost : null;

    void IInterimWorker.Take(AgentContext context, AcceptProposal award) =>
        OnMessage(context, award.Conversation.Initiator, award);

    IEnumerable<AwardProgress> IProgressHost.ProgressOf(AgentContext context) => _jobs.ProgressOf(context).Concat(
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
            GoOn(context);
        }
    }

    bool IParticipantHost.OnCancelled(AgentContext context, HeldTask held, Reason reason)
    {
        // Work outside the queue may have begun although nothing says so.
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
        GoOn(context);
    }

    /// <summary>The terms of a task with an input, for a test; null if it takes no such input.</summary>
    internal virtual TaskTerms? TermsFor(object? input) => null;

    // The typed classes override these, to call their own methods.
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

    /// <summary>Whether a task is held, and only the agent's own timers or messages can bring it further.</summary>
    private protected bool IsLeftToAgent(TaskId task) =>
        !_jobs.Has(task) && _parts?.AwaitsParts(task) != true && ContractNet.Find(task) is not null;

    /// <summary>A restart loses timers, so the agent is told again what it has not finished with.</summary>
    private void RepeatLastSteps(AgentContext context)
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
        // A new bid may have read it.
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
                + $"{SourceNames.Of(GetType())} is a Participant{Types}: give both the same types, or call others.");
        }

        if ((task.Skills.Count > 0 || task.Demand != default) && LackFor(task, Describe(context)) is { } lack)
        {
            return BidDecision.Refuse(lack.Obstacle == Obstacle.Skill ? "lacks a skill" : "too small", lack);
        }

        if (task.WindowEnd < SimTime.Never && _jobs.StartOf(context, task) > task.WindowEnd)
        {
            return BidDecision.Refuse("too late", new UnmetConstraint(Obstacle.Time, "cannot begin within its window"));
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

    private static UnmetConstraint? LackFor(TaskSpec task, AgentDescription own)
    {
        bool isChecked = !task.IsTeamwork && !ReferenceEquals(own.Skills, Undescribed);
        if (isChecked && task.Skills.FirstOrDefault(skill => !own.Skills.Contains(skill)) is string missing)
        {
            return new UnmetConstraint(Obstacle.Skill, $"lacks the skill {missing}");
        }

        return own.Capacity is Demand capacity && !task.Demand.FitsIn(capacity)
            ? new UnmetConstraint(Obstacle.Room, "has too little capacity")
            : null;
    }

    /// <summary>Returns what would miss its window, while another agent may still keep it, and begins the next task.
    /// </summary>
    private void GoOn(AgentContext context)
    {
        while (_jobs.FindLate(context) is TaskId late)
        {
            _jobs.Remove(context, late);
            ContractNet.HandBack(context, late, ReasonCode.WindowMissed);
        }

        _jobs.BeginNext(context);
    }
}
