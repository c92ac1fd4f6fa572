using System.Buffers;
using System.ComponentModel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Forks;
using TaskSwarm.Kernel.Protocols;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>The initiator's side of FIPA's contract net (SC00029H) and its iterated form (SC00030H), owned by an agent.
/// Runs many calls for proposals at once, each when its task is ready. A call is decided when all bidders worth waiting
/// for have answered, or at its deadline. A bidder that has won another task since its bid must bid again before it
/// wins. Late bids are rejected. Awards are leases renewed by heartbeats. The tasks of a failed holder are announced
/// again; they go back to that holder if it recovers and will finish them first. The agent should keep a journal
/// (<see cref="Agent.KeepsJournal"/>), because only the initiator stores which tasks are done.</summary>
/// <remarks>Its components return their decisions as outcomes; only this class reports those outcomes to the host.
/// </remarks>
public sealed class ContractNetInitiator
{
    private readonly ContractNetOptions _options;
    private readonly IInitiatorHost _host;
    private readonly TaskBook _tasks = new();
    private readonly TaskNumbers _numbers = new();
    private readonly BidderRecords _records = new();

    /// <summary>Created even if unused, and declared before the fields that refer to it, so that a forked run can set
    /// or remove a fixed reply timeout.</summary>
    private readonly OverdueAnswers _overdue;
    private readonly PeerWatch _peers;
    private readonly BackOff _backOff;
    private readonly AwardAccounts? _accounts;
    private readonly Awards _awards;
    private readonly Rounds _rounds;
    private readonly Reconciliation _reconciliation;
    private readonly Recalls _recalls;
    private readonly Holders _holders;
    private readonly CallWindow? _window;
    private readonly ConcurrentCalls? _calls;
    private readonly Prerequisites? _prerequisites;
    private readonly Returns? _returns;

    /// <summary>Creates an initiator that decides each call by an award rule.</summary>
    public ContractNetInitiator(ContractNetOptions options, IAwardRule rule, IInitiatorHost host)
        : this(options, rule, null, host)
    {
    }

    /// <summary>Creates an initiator that decides all pending calls together, by a batch rule.</summary>
    public ContractNetInitiator(ContractNetOptions options, IBatchRule batch, IInitiatorHost host)
        : this(options, null, batch, host)
    {
    }

    private ContractNetInitiator(ContractNetOptions options, IAwardRule? rule, IBatchRule? batch, IInitiatorHost host)
    {
        _options = options;
        _host = host;
        _peers = new PeerWatch(options.Silence);
        _window = rule is null || options.StaleBids == StaleBidPolicy.Trust ? null : new CallWindow(_tasks);
        CallGroups? groups = options.Directory is null ? null : new CallGroups(options, host, _peers, _window);
        RefusedTasks? refused = null;
        if (options.StaleBids == StaleBidPolicy.Renew && host.Planner is null)
        {
            // These are not needed with a planner, which decides itself when to offer a task to its agents.
            refused = new RefusedTasks(_tasks);
            _prerequisites = new Prerequisites(options, _tasks);
        }

        _overdue = new OverdueAnswers(_tasks);
        OverdueAnswers? overdue = options.StatedReplyWithin is null ? _overdue : null;
        _backOff = new BackOff(options, host, _tasks, _peers, refused);
        _accounts = host.KeepsAccounts ? new AwardAccounts(options, host, _window) : null;
        _awards = new Awards(
            options, host, _tasks, _peers, groups, _window?.Bidders, _overdue.Times, _accounts, _records);
        _rounds = new Rounds(
            options, rule, batch, host, _tasks, _peers, groups, _awards, _backOff, _window, _prerequisites, overdue,
            _records);
        _reconciliation = new Reconciliation(host.Planner, _tasks, _peers, _awards, _rounds, _accounts);
        _recalls = new Recalls(options, _tasks, _rounds);
        if (refused is not null && options.Heartbeat.Micros > 0)
        {
            _returns = new Returns(options, _tasks, _peers, _recalls);
        }

        _holders = new Holders(
            options, _tasks, _peers, groups, _awards, _rounds, _backOff, _recalls, _reconciliation, _returns,
            _accounts, _records);
        _calls = _window is null ? null : new ConcurrentCalls(host.Planner, _tasks, _rounds, _window, _accounts);
    }

    /// <summary>How many tasks are not yet in a final state.</summary>
    public int OpenCount => _tasks.Open.Count;

    /// <summary>Whether a call for proposals is pending.</summary>
    public bool IsCalling => _tasks.IsCalling;

    /// <summary>When agents were last called for a task; null before the first call.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public SimTime? LastCallAt => _rounds.LastCallAt;

    /// <summary>Whether any bidder has flagged its answer as changed by a <see cref="BidRule"/> or a lie; see
    /// <see cref="ContractNetParticipant.FlagsChangedBids"/>.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public bool HasHeardChangedBid => _rounds.HasHeardChangedBid;

    /// <summary>The tasks that are not yet in a final state, by number.</summary>
    public IEnumerable<TaskSpec> OpenTasks => _tasks.Open.Select(static o => o.Task);

    /// <summary>The tasks that wait for a call or an award, ordered by number. Postponed tasks are not included.
    /// </summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public IEnumerable<TaskSpec> WaitingTasks =>
        _tasks.Unawarded.Where(static o => o.Phase == InitiatorPhase.Waiting).Select(static o => o.Task);

    /// <inheritdoc cref="TaskBook.Unreleased"/>
    internal SortedDictionary<int, TaskSpec> Unreleased => _tasks.Unreleased;

    /// <summary>How many calls are pending.</summary>
    internal int CallCount => _tasks.CallCount;

    /// <summary>The tasks whose calls are pending.</summary>
    internal IEnumerable<TaskId> CalledTasks => _tasks.Calling.Select(static open => open.Task.Id);

    /// <inheritdoc cref="CallWindow.HasRoomOnLink"/>
    internal bool HasRoomOnLink => _window?.HasRoomOnLink ?? !IsCalling;

    /// <inheritdoc cref="CallWindow.CallTimeAt"/>
    internal SimDuration CallTimeAt(SimTime now) => _window?.CallTimeAt(now) ?? SimDuration.Zero;

    /// <inheritdoc cref="CallWindow.HasRoom"/>
    internal bool HasRoomForCall(int capacity) => _window?.HasRoom(capacity) ?? !IsCalling;

    /// <summary>The current specification of an open task; null if the task is closed or unknown.</summary>
    public TaskSpec? Find(TaskId task) => _tasks.Find(task)?.Task;

    /// <summary>The current holder of a task; <see cref="AgentId.None"/> without one.</summary>
    public AgentId HolderOf(TaskId task) => _tasks.Find(task)?.Holder ?? AgentId.None;

    /// <summary>The agents that received the last call for a task; empty if the task is closed or unknown.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public IReadOnlyList<AgentId> CalledFor(TaskId task) => _tasks.Find(task)?.LastCall.Called ?? [];

    /// <summary>The number of a task's latest award; 0 without one, or if the task is closed.</summary>
    public int AttemptOf(TaskId task) => _tasks.Find(task)?.Attempt ?? 0;

    /// <summary>Whether the holder of a task has been asked to return the task and has not answered yet.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public bool IsAskedBack(TaskId task) => _tasks.Find(task)?.AskedBack is not null;

    /// <summary>Whether a task is postponed, and waits for its next announcement.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public bool IsPutOff(TaskId task) => _tasks.Find(task) is { RetryReason: not null };

    /// <summary>Whether a watched agent is considered failed.</summary>
    public bool IsFailed(AgentId agent) => _peers.IsSuspected(agent);

    /// <summary>The factor on an agent's bids for the awards that it has failed; 1 unless it fails clearly more often
    /// than the others. Calls apply it themselves; a host applies it in its own markets.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public double FactorOf(AgentId agent) => _records.FactorOf(agent);

    /// <summary>Marks an agent as failed without waiting for its lease to expire, and announces its tasks again. The
    /// agent's next heartbeat clears the mark.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public void TakeForFailed(AgentContext context, AgentId agent) =>
        ReportAll(context, _holders.TakeForFailed(context, agent));

    /// <summary>Announces a task for the first time. The call for proposals follows when the task's predecessors are
    /// done, its window has opened, and the limit on pending calls allows. A task without a release time is released
    /// now.</summary>
    /// <exception cref="InvalidOperationException">The task has been announced before.</exception>
    public void Announce(AgentContext context, TaskSpec task)
    {
        task = Number(context, task);
        OpenTask open = _tasks.Add(task)
            ?? throw new InvalidOperationException($"{context.Name} announces {task.Name} a second time.");
        open.AnnouncedAt = context.Now;
        SimTime release = task.Release == SimTime.Zero && _prerequisites is not null ? context.Now : task.Release;
        context.Emit(new TaskAnnounced(task.Id, task.Name, release, task.Due));
        ScheduleExpiry(context, task);
        Report(context, _rounds.Announce(context, open));
    }

    /// <summary>Assigns a task number to a task that has none yet.</summary>
    internal TaskSpec Number(AgentContext context, TaskSpec task) =>
        _tasks.Aliases.Number(task, () => NextNumber(context));

    internal TaskId NextNumber(AgentContext context) => _numbers.Next(context);

    /// <summary>Removes and returns a task that awaits its release; null if there is no such task.</summary>
    internal TaskSpec? Retract(TaskId task) =>
        _tasks.Unreleased.Remove(_tasks.Aliases.Resolve(task).Number, out TaskSpec? spec) ? spec : null;

    /// <summary>Monitors an agent's heartbeats, whether or not it holds an award. Does nothing with a directory, since
    /// agents without awards then rarely send heartbeats.</summary>
    public void Watch(AgentContext context, AgentId agent)
    {
        if (_options.Heartbeat.Micros > 0 && _options.Directory is null)
        {
            _peers.Watch(agent, context.Now);
            _peers.AllowForLink(context, agent);
            _awards.KeepWatching(context);
        }
    }

    /// <summary>Starts to monitor an agent that a fork may have added. Does nothing if the agent is already monitored
    /// or considered failed.</summary>
    public void Join(AgentContext context, AgentId agent)
    {
        if (!_peers.IsWatched(agent) && !_peers.IsSuspected(agent))
        {
            Watch(context, agent);
        }
    }

    /// <summary>Calls for proposals for an announced task; for hosts that schedule calls themselves.</summary>
    /// <exception cref="InvalidOperationException">The task is not open, has a holder, or has a pending
    /// call.</exception>
    public void CallFor(AgentContext context, TaskId task) => Report(context, _rounds.Call(
        context,
        _tasks.Find(task) is { IsUnawarded: true, IsCalling: false } open
            ? open
            : throw new InvalidOperationException($"{context.Name} calls for {task}, which does not wait for it.")));

    /// <summary>Awards a task directly, without a call, and rejects pending bids for it. For hosts that have chosen the
    /// winner by other means. An earlier holder is not notified, so it must have returned the task.</summary>
    /// <returns>The number of the award.</returns>
    /// <exception cref="InvalidOperationException">The task is not open.</exception>
    public int Award(AgentContext context, TaskId task, Bid winner)
    {
        OpenTask open = _tasks.Find(task)
            ?? throw new InvalidOperationException($"{context.Name} awards {task}, which is not open.");
        _awards.EndCall(context, open);
        Report(context, _awards.Grant(context, open, winner));
        return open.Attempt;
    }

    /// <summary>Resends a task's award to its holder, in case the award message was lost.</summary>
    /// <exception cref="InvalidOperationException">The task has no holder.</exception>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public void RepeatAward(AgentContext context, TaskId task)
    {
        if (_tasks.Find(task) is not OpenTask open || open.Holder == AgentId.None)
        {
            throw new InvalidOperationException($"{context.Name} repeats the award of {task}, which has no holder.");
        }

        open.Round = Awards.Direct;
        _awards.Send(context, open);
    }

    /// <summary>Transfers an open task to another holder, as agreed by a re-auction or a swap, and rejects pending bids
    /// for it. The earlier holder gets a cancellation with <paramref name="reason"/>, unless it has already
    /// returned the task.</summary>
    /// <exception cref="InvalidOperationException">The task is not open.</exception>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public void Transfer(AgentContext context, TaskId task, Bid winner, Reason reason, bool isReturned = false)
    {
        OpenTask open = _tasks.Find(task)
            ?? throw new InvalidOperationException($"{context.Name} transfers {task}, which is not open.");
        _awards.Transfer(context, open, winner, reason, isReturned);
        ReportAccounts(context);
    }

    /// <summary>Asks the holder of a task to return it, and repeats the request until the holder answers. A holder that
    /// has begun keeps the task; otherwise <see cref="IInitiatorHost.OnReturned"/> receives the decision
    /// <paramref name="next"/>.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public void AskBack(AgentContext context, TaskId task, Reason reason, Decision next) =>
        Recall(context, task, reason, RecallPolicy.UnlessBegun, next);

    /// <summary>Withdraws a task from its holder and announces it again.</summary>
    public void Reannounce(AgentContext context, TaskId task, Reason reason) =>
        Recall(context, task, reason, RecallPolicy.Revoke);

    /// <inheritdoc cref="Recalls.Recall"/>
    internal void Recall(AgentContext context, TaskId task, Reason reason, RecallPolicy policy, Decision? next = null)
    {
        if (_tasks.Find(task) is OpenTask open)
        {
            Report(context, _recalls.Recall(context, open, reason, policy, next));
        }
    }

    /// <summary>Postpones a task that no agent can take now: the task is announced again after
    /// <see cref="ContractNetOptions.RetryAfter"/>, or fails if it has no announcements left. Does nothing if the task
    /// has a holder or a pending call.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public void PutOff(AgentContext context, TaskId task, Reason reason)
    {
        if (_tasks.Find(task) is { IsUnawarded: true, IsCalling: false } open)
        {
            Report(context, _rounds.Retry(context, open, reason));
        }
    }

    /// <summary>Shortens the retry delay of the tasks that are kept open beyond
    /// <see cref="ContractNetOptions.MaxReannouncements"/>. For when an agent may have become free for them.</summary>
    /// <param name="context">The initiator's context.</param>
    /// <param name="mayBeDone">Selects the tasks; null: all.</param>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public void HurryKeptTasks(AgentContext context, Func<TaskSpec, bool>? mayBeDone = null) =>
        _backOff.Hurry(context, mayBeDone);

    /// <summary>Cancels a task permanently, even before its release, and notifies its holder.</summary>
    public void CancelTask(AgentContext context, TaskId task, Reason reason)
    {
        if (FindToClose(context, task) is OpenTask open)
        {
            open.CancelAward(context, reason);
            _returns?.OnCancelled(context, open.Holder);
            context.Emit(new TaskCancelled(open.Task.Id, reason));
            Report(context, _awards.Close(context, open, TaskState.Cancelled, reason));
        }
    }

    /// <summary>Cancels a task that was removed from the scenario, even if the task has not been announced yet.
    /// </summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public void Withdraw(AgentContext context, TaskSpec task)
    {
        if (!_tasks.Knows(task.Id))
        {
            _tasks.Unreleased[task.Id.Number] = task;
        }

        CancelTask(context, task.Id, new TaskReason.RemovedFromScenario());
    }

    /// <summary>Replaces an open task's specification with one of the <see cref="Revision.Tasks"/>. Unless work has
    /// begun, the task is withdrawn from its holder and announced again, which does not count towards the limit on
    /// re-announcements.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public void Revise(AgentContext context, TaskSpec task, bool hasBegun)
    {
        if (_tasks.Find(task.Id) is not OpenTask open)
        {
            return;
        }

        if ((open.Task.Release, open.Task.Due) != (task.Release, task.Due))
        {
            context.Emit(new TaskAnnounced(task.Id, task.Name, task.Release, task.Due));
        }

        open.Task = task;
        open.PredecessorsPassed = 0;
        ScheduleExpiry(context, task);
        if (!hasBegun)
        {
            Recall(context, task.Id, Revision.Changed, RecallPolicy.Replace);
        }
    }

    /// <summary>Whether a task is one of the <see cref="WaitingTasks"/>.</summary>
    public bool IsWaiting(TaskId task) => _tasks.Find(task)?.Phase == InitiatorPhase.Waiting;

    /// <summary>Whether a task has ever been announced or adopted by this initiator.</summary>
    public bool Knows(TaskId task) => _tasks.Knows(task);

    /// <summary>Adds agents to the next round of a task's call; returns false if all of them are included already.
    /// </summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public bool CallAlso(TaskId task, IEnumerable<AgentId> agents)
    {
        AgentId[] added = [.. agents.Except(CalledFor(task))];
        _tasks.Find(task)!.LastCall.Called.AddRange(added);
        return added.Length > 0;
    }

    /// <summary>Closes an unawarded task here, so that another initiator can <see cref="Adopt"/> it; returns the task's
    /// counts of announcements and awards.</summary>
    public (int Announcements, int Attempts) Release(AgentContext context, TaskId task, Reason reason)
    {
        OpenTask open = _tasks.Find(task)!;
        open.RejectBids(context);
        context.Emit(new TaskReannounced(task, reason));
        _awards.Close(context, open, TaskState.Announced);
        return (open.Announcement, open.Attempt);
    }

    /// <summary>Takes over a task from another initiator, without calling for bids. The counts of announcements and
    /// awards continue, since they are fencing tokens against earlier holders.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public void Adopt(TaskSpec task, int announcements, int attempts)
    {
        OpenTask open = _tasks.Add(task, isAdopted: true)!;
        open.Announcement = announcements + 1;
        open.Attempt = attempts;
    }

    /// <summary>Handles a result that the task's former initiator has received, acknowledged and forwarded.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public void OnRelayed(AgentContext context, AgentId by, InformDone done) =>
        ReportAll(context, _holders.Hear(context, by, done, isRelayed: true));

    /// <summary>Closes a task as failed and notifies its holder, if any.</summary>
    public void Abandon(AgentContext context, TaskId task, Reason reason)
    {
        if (FindToClose(context, task) is OpenTask open)
        {
            open.CancelAward(context, reason);
            Report(context, _awards.GiveUp(context, open, reason));
        }
    }

    /// <summary>Resumes after a restart: timers are lost, so open calls are repeated and leases restart.</summary>
    public void OnRestart(AgentContext context)
    {
        _awards.IsWatching = false;
        _overdue.Times.OnRestart();
        _peers.ExcuseAll(context.Now);
        foreach (OpenTask open in _tasks.Open.ToArray())
        {
            if (open.IsAwarded)
            {
                open.Award.HeardAt = SimTime.Max(open.Award.HeardAt, context.Now + _peers.CommonGrace);
            }

            // The holder may have finished in time during the outage, so delay the expiry until its report can arrive.
            bool awaitsReport = _returns is not null && open.IsAwarded;
            ScheduleExpiry(context, open.Task, notWithin: awaitsReport ? _options.Lease * 2 : default);
            if (open.Phase == InitiatorPhase.Blocked)
            {
                Report(context, _rounds.CallIfReady(context, open));
            }
            else if (open.IsUnawarded)
            {
                Report(context, _rounds.AnnounceAgain(context, open, ReasonCode.InitiatorRestarted));
            }
        }

        _returns?.OnRestart(context);
        _awards.KeepWatching(context);
    }

    /// <summary>Treats the agents as if they had failed an open task, so that they win it only if no other agent bids.
    /// </summary>
    internal void Avoid(TaskId task, IEnumerable<AgentId> agents, Reason reason)
    {
        if (_tasks.Find(task) is OpenTask open)
        {
            open.Setbacks.FailedBy.AddRange(agents);
            open.Setbacks.LastFailure = reason;
        }
    }

    /// <summary>Unblocks the successors of a task that was retracted before its announcement.</summary>
    internal void OnRetracted(AgentContext context, TaskId task) => _prerequisites?.OnGone(context, task);

    /// <summary>Handles a message if it belongs to the protocol.</summary>
    /// <returns>Whether the message was handled.</returns>
    public bool OnMessage(AgentContext context, AgentId sender, IMessage message) => ReportAll(context, message switch
    {
        ProposeOffer offer => _rounds.HearOffer(context, sender, offer),
        Propose propose => _rounds.Hear(context, sender, propose),
        Refuse refuse => _rounds.Hear(context, sender, refuse),
        ChangedBid changed => _rounds.Hear(context, sender, changed),
        NotUnderstood odd =>
            _rounds.Hear(context, sender, new Refuse(odd.Conversation, odd.Round, new CommonRefusal.NotUnderstood())),
        InformDone done => _holders.Hear(context, sender, done),
        InformFailure failure => _holders.Hear(context, sender, failure),
        NewBid bid => _holders.Hear(context, sender, bid.Failure, bid),
        AwardReceipt receipt => _awards.Hear(context, sender, receipt),
        Available => _backOff.OnAvailable(context),
        BidsOutdated => _returns?.OnBidsOutdated(context, sender) ?? [],
        ParticipantHeartbeat heartbeat => _holders.Hear(context, sender, heartbeat),
        UnansweredHeartbeat unanswered => _holders.Hear(context, sender, unanswered),
        CancelAnswer answer => _recalls.Hear(context, sender, answer),
        ProgressAnswer answer => _reconciliation.Hear(context, sender, answer),
        _ => null,
    });

    /// <summary>Handles a timer if it belongs to the protocol.</summary>
    /// <returns>Whether the timer was handled.</returns>
    public bool OnTimer(AgentContext context, IMessage tag) => ReportAll(context, tag switch
    {
        ReplyByTag due => _tasks.FindPending(due.Conversation, due.Round) is OpenTask open
            ? DecideAtDeadline(context, open)
            : [],
        OverdueAnswers.OverdueTag due => _tasks.FindPending(due.Conversation, due.Round) is OpenTask open
            ? DecideIfOverdue(context, open)
            : [],
        Prerequisites.ReadyTag ready => _tasks.Find(ready.Task) is { Phase: InitiatorPhase.Blocked } open
            ? Outcome.Of(_rounds.CallIfReady(context, open))
            : [],
        RetryTag retry => _tasks.Find(retry.Task) is { IsUnawarded: true } open
            && open.Announcement == retry.Announcement
                ? Outcome.Of(_rounds.AnnounceAgain(context, open, retry.Reason))
                : [],
        ExpiryTag expiry => _tasks.Find(expiry.Task) is OpenTask open ? [_awards.Expire(context, open)] : [],
        ConcurrentCalls.SettledTag => _calls!.Resume(),
        WatchTag => _holders.CheckLeases(context),
        ResendTimer { Subject: AwardQuery query } timer => _awards.Ask(context, query, timer),
        _ => _returns?.OnTimer(context, tag),
    });

    private static void ScheduleExpiry(AgentContext context, TaskSpec task, SimDuration notWithin = default)
    {
        if (task.Deadline < SimTime.Never)
        {
            long left = Math.Max(notWithin.Micros, (task.Deadline - context.Now).Micros);
            context.Schedule(new SimDuration(Math.Max(1, left)), new ExpiryTag(task.Id));
        }
    }

    /// <summary>Finds an open task in order to close it. A task that awaits its release is first announced, without a
    /// call.</summary>
    private OpenTask? FindToClose(AgentContext context, TaskId task)
    {
        if (Retract(task) is TaskSpec spec && _tasks.Add(spec) is not null)
        {
            context.Emit(new TaskAnnounced(spec.Id, spec.Name, spec.Release, spec.Due));
        }

        return _tasks.Find(task);
    }

    private IEnumerable<Outcome> DecideIfOverdue(AgentContext context, OpenTask open)
    {
        _overdue.Mark(context, open);
        _window?.NoteOverdue(open);
        _returns?.OnMissed(context, open.Call.Overdue);
        return open.Call.ExpectsAnswers ? [] : _rounds.Decide(context, open);
    }

    private IEnumerable<Outcome> DecideAtDeadline(AgentContext context, OpenTask open)
    {
        _returns?.OnMissed(context, open.Call.Awaited);
        return _rounds.Decide(context, open);
    }

    /// <returns>False if <paramref name="outcomes"/> is null, which means that the message or timer belongs to another
    /// protocol.</returns>
    private bool ReportAll(AgentContext context, IEnumerable<Outcome>? outcomes)
    {
        foreach (Outcome outcome in outcomes ?? [])
        {
            Report(context, outcome);
        }

        ReportAccounts(context);

        // Any message or timer may have ended a round or a call, so check whether pending calls can be decided now.
        foreach (Outcome outcome in _window is { HasChanged: true } ? _calls!.Advance(context) : [])
        {
            Report(context, outcome);
        }

        return outcomes is not null;
    }

    private void Report(AgentContext context, Outcome? outcome)
    {
        ReportAccounts(context);
        Tell(context, outcome);
    }

    private void ReportAccounts(AgentContext context)
    {
        while (_accounts?.DequeueOutcome() is Outcome news)
        {
            Tell(context, news);
        }
    }

    private void Tell(AgentContext context, Outcome? outcome)
    {
        switch (outcome)
        {
            case Outcome.Awarded(var task, var winner) when _accounts is null:
                _host.OnAwarded(context, task, winner);
                break;
            case Outcome.Confirmed(var task, var winner):
                _host.OnAwarded(context, task, winner);
                break;
            case Outcome.Lost(var task, var winner, var reason):
                _host.OnAwardLost(context, task, winner, reason);
                break;
            case Outcome.PutOff(var task, var reason):
                _host.OnPutOff(context, task, reason);
                break;
            case Outcome.Returned(var task, var wasHeld, var next):
                _host.OnReturned(context, task, wasHeld, next);
                break;
            case Outcome.Kept(var by, var answer):
                _host.OnKept(context, by, answer);
                break;
            case Outcome.Done(var task, var by, var report):
                _window?.NoteDone(context, _tasks.Find(task.Id)!, by, report.CompletedAt);
                _returns?.OnDone(context, by, task.Id);
                _host.OnDone(context, task, by, report);
                break;
            case Outcome.DoneAgain(var by, var report):
                _host.OnDoneAgain(context, by, report);
                break;
            case Outcome.Closed(var task, var final, var failure):
                _prerequisites?.OnGone(context, task.Id);
                _host.OnEnded(context, task, failure);
                _host.OnClosed(context, task, final);
                break;
            case Outcome.Suspected(var agent):
                _returns?.Probe(context, agent);
                _host.OnFailureDetected(context, agent);
                break;
            case Outcome.Back(var agent):
                _returns?.OnBack(context, agent);
                _host.OnBack(context, agent);
                break;
        }
    }

    internal sealed record ReplyByTag(ConversationId Conversation, int Round) : IMessage;

    internal sealed record RetryTag(TaskId Task, int Announcement, Reason Reason) : IMessage;

    internal sealed record ExpiryTag(TaskId Task) : IMessage;

    internal sealed record WatchTag : IMessage;
}
