using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Protocols;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>
/// The initiator's side of FIPA's contract net (SC00029H) and its iterated form (SC00030H), owned by an agent. Runs any
/// number of negotiations at once; each is decided when all have answered or at its deadline. Late bids are rejected as
/// late; awards are leases renewed by heartbeats; tasks of a failed holder are announced again. The agent should keep a
/// journal (<see cref="Agent.KeepsJournal"/>): only the initiator stores which tasks are done.
/// </summary>
public sealed partial class ContractNetInitiator
{
    /// <summary>The round of awards that no call precedes.</summary>
    private const int DirectAward = 0;

    private readonly ContractNetOptions _options;
    private readonly IAwardRule _rule;
    private readonly IInitiatorHost _host;
    private readonly IBatchRule? _batch;
    private readonly SortedDictionary<int, OpenTask> _open = [];
    private readonly PeerWatch _peers;
    private readonly AgentDirectory _directory = new();
    private readonly SortedSet<int> _calling = [];
    private readonly SortedSet<int> _closed = [];
    private readonly SortedDictionary<int, int> _doneBy = [];
    private bool _watching;

    /// <summary>The open tasks without a holder; null until a host asks for those that wait.</summary>
    [Transient]
    private SortedSet<int>? _unawarded;

    /// <summary>An initiator without tasks.</summary>
    public ContractNetInitiator(ContractNetOptions options, IAwardRule rule, IInitiatorHost host)
    {
        _options = options;
        _rule = rule;
        _host = host;
        _peers = new PeerWatch(options.Lease);
    }

    /// <summary>An initiator without tasks that decides all pending calls together.</summary>
    public ContractNetInitiator(ContractNetOptions options, IBatchRule batch, IInitiatorHost host)
        : this(options, NoRule.Instance, host) => _batch = batch;

    /// <summary>How many tasks are not yet in a final state.</summary>
    public int OpenCount => _open.Count;

    /// <summary>Whether a call for proposals is pending.</summary>
    public bool IsCalling => _calling.Count > 0;

    /// <summary>When agents were last called for a task; null before the first call.</summary>
    public SimTime? LastCallAt { get; private set; }

    /// <summary>The tasks that are not yet in a final state, by number.</summary>
    public IEnumerable<TaskSpec> OpenTasks => _open.Values.Select(static o => o.Task);

    /// <summary>The tasks that wait for a call or an award, by number; without those that were put off.</summary>
    public IEnumerable<TaskSpec> WaitingTasks =>
        (_unawarded ??= [.. _open.Where(static o => o.Value.State == TaskState.Announced).Select(static o => o.Key)])
        .Select(task => _open[task]).Where(static o => !o.Calling && !o.IsPutOff).Select(static o => o.Task);

    /// <summary>An open task as it was announced last; null if it is closed or unknown.</summary>
    public TaskSpec? Find(TaskId task) => _open.TryGetValue(task.Number, out OpenTask? open) ? open.Task : null;

    /// <summary>The current holder of a task; <see cref="AgentId.None"/> without one.</summary>
    public AgentId HolderOf(TaskId task) => _open.TryGetValue(task.Number, out OpenTask? o) ? o.Holder : AgentId.None;

    /// <summary>The agents that were called last for a task; empty if it is closed or unknown.</summary>
    public IReadOnlyList<AgentId> CalledFor(TaskId task) =>
        _open.TryGetValue(task.Number, out OpenTask? open) ? open.Called : [];

    /// <summary>Whether a watched agent is considered failed.</summary>
    public bool IsFailed(AgentId agent) => _peers.IsSuspected(agent);

    /// <summary>Announces a task for the first time and calls for proposals.</summary>
    /// <exception cref="InvalidOperationException">It has been announced before.</exception>
    public void Announce(AgentContext context, TaskSpec task)
    {
        if (_closed.Contains(task.Id.Number) || !_open.TryAdd(task.Id.Number, new OpenTask(task)))
        {
            throw new InvalidOperationException($"{context.Name} announces {task.Name} a second time.");
        }

        _unawarded?.Add(task.Id.Number);
        context.Emit(new TaskAnnounced(task.Id, task.Name, task.Release, task.Due));
        if (task.Deadline < SimTime.Never)
        {
            context.Schedule(Until(context, task.Deadline), new ExpiryTag(task.Id));
        }

        Begin(context, _open[task.Id.Number]);
    }

    /// <summary>Monitors an agent's heartbeats, whether or not it holds an award. With a directory only holders are
    /// monitored: the heartbeats of others are rare.</summary>
    public void Watch(AgentContext context, AgentId agent)
    {
        if (_options.Heartbeat.Micros > 0 && !IsAskingDirectory)
        {
            _peers.Watch(agent, context.Now);
            KeepWatching(context);
        }
    }

    /// <summary>Cancels a task for good and notifies its holder.</summary>
    public void CancelTask(AgentContext context, TaskId task, Reason reason)
    {
        if (_open.TryGetValue(task.Number, out OpenTask? open))
        {
            TellHolder(context, open, reason);
            context.Emit(new TaskCancelled(task, reason));
            Close(context, open, TaskState.Cancelled);
        }
    }

    /// <summary>Withdraws a task from its holder and announces it again.</summary>
    public void Reannounce(AgentContext context, TaskId task, Reason reason)
    {
        if (_open.TryGetValue(task.Number, out OpenTask? open))
        {
            TellHolder(context, open, reason);
            AnnounceAgain(context, open, reason);
        }
    }

    /// <summary>
    /// Asks the holder of a task to return it, repeatedly until it answers. It keeps the task if it has begun.
    /// </summary>
    /// <param name="context">The initiator's context.</param>
    /// <param name="task">The task.</param>
    /// <param name="reason">Why it is to be returned.</param>
    /// <param name="next">The decision that <see cref="IInitiatorHost.OnReturned"/> receives.</param>
    public void AskBack(AgentContext context, TaskId task, Reason reason, Decision next)
    {
        if (_open.TryGetValue(task.Number, out OpenTask? open) && open.Holder != AgentId.None)
        {
            SendRequest(context, open, new ReturnRequest(reason, next));
        }
    }

    /// <summary>Whether the holder of a task has been asked to return it and has not answered.</summary>
    public bool IsAskedBack(TaskId task) =>
        _open.TryGetValue(task.Number, out OpenTask? open) && open.AskedBack is not null;

    /// <summary>Whether a task was put off and not announced again since.</summary>
    public bool IsPutOff(TaskId task) => _open.TryGetValue(task.Number, out OpenTask? open) && open.IsPutOff;

    /// <summary>Sends the award of a task to its holder again, in case it was lost.</summary>
    /// <exception cref="InvalidOperationException">The task has no holder.</exception>
    public void RepeatAward(AgentContext context, TaskId task)
    {
        if (!_open.TryGetValue(task.Number, out OpenTask? open) || open.Holder == AgentId.None)
        {
            throw new InvalidOperationException($"{context.Name} repeats the award of {task}, which has no holder.");
        }

        open.Round = DirectAward;
        SendAward(context, open);
    }

    /// <summary>Transfers a task to another holder, as agreed by a re-auction or a swap, and notifies both.</summary>
    /// <param name="context">The initiator's context.</param>
    /// <param name="task">An open task.</param>
    /// <param name="winner">The new holder and its cost.</param>
    /// <param name="reason">Why the earlier holder loses it; null if it has returned the task.</param>
    /// <exception cref="InvalidOperationException">The task is not open.</exception>
    public void Transfer(AgentContext context, TaskId task, Bid winner, Reason? reason)
    {
        if (!_open.TryGetValue(task.Number, out OpenTask? open))
        {
            throw new InvalidOperationException($"{context.Name} transfers {task}, which is not open.");
        }

        (AgentId earlier, int attempt) = (open.Holder, open.Attempt);
        open.Round = DirectAward;
        HandTo(context, open, winner);
        KeepWatching(context);
        Recover(context, open);
        SendAward(context, open);
        if (reason is Reason why && earlier != AgentId.None)
        {
            context.Send(earlier, new Cancel(ConversationOf(context, open), open.Round, attempt, why));
        }
    }

    /// <summary>Calls for proposals for an announced task; for hosts that schedule calls themselves.</summary>
    /// <exception cref="InvalidOperationException">The task is not open, has a holder, or has a pending
    /// call.</exception>
    public void CallFor(AgentContext context, TaskId task)
    {
        if (!_open.TryGetValue(task.Number, out OpenTask? open) || open.State != TaskState.Announced || open.Calling)
        {
            throw new InvalidOperationException($"{context.Name} calls for {task}, which does not wait for it.");
        }

        Call(context, open);
    }

    /// <summary>
    /// Awards a task directly, without a call, whether or not it has a holder: the host has decided by other means, and
    /// an earlier holder has returned it. Pending bids for it are rejected.
    /// </summary>
    /// <returns>The number of the award.</returns>
    /// <exception cref="InvalidOperationException">The task is not open.</exception>
    public int Award(AgentContext context, TaskId task, Bid winner)
    {
        if (!_open.TryGetValue(task.Number, out OpenTask? open))
        {
            throw new InvalidOperationException($"{context.Name} awards {task}, which is not open.");
        }

        RejectAll(context, open, AgentId.None, RejectionReason.NotWanted);
        SetCalling(open, false);
        open.Round = DirectAward;
        Conclude(context, open, winner);
        return open.Attempt;
    }

    /// <summary>
    /// Postpones a task that no agent can take now: it is announced again after
    /// <see cref="ContractNetOptions.RetryAfter"/>, or has failed if it is not to be announced again.
    /// </summary>
    /// <param name="context">The initiator's context.</param>
    /// <param name="task">A task without a holder; nothing happens otherwise.</param>
    /// <param name="reason">Why no agent takes it.</param>
    public void PutOff(AgentContext context, TaskId task, Reason reason)
    {
        if (_open.TryGetValue(task.Number, out OpenTask? open) && open.State == TaskState.Announced && !open.Calling)
        {
            Retry(context, open, reason);
        }
    }

    /// <summary>Closes a task as failed and notifies its holder, if any.</summary>
    public void Abandon(AgentContext context, TaskId task, Reason reason)
    {
        if (_open.TryGetValue(task.Number, out OpenTask? open))
        {
            TellHolder(context, open, reason);
            GiveUp(context, open, reason);
        }
    }

    /// <summary>The number of a task's latest award; 0 without one, or if the task is closed.</summary>
    public int AttemptOf(TaskId task) => _open.TryGetValue(task.Number, out OpenTask? open) ? open.Attempt : 0;

    /// <summary>Resumes after a restart: timers are lost, so open calls are repeated and leases start anew.</summary>
    public void OnRestart(AgentContext context)
    {
        _watching = false;
        _peers.ExcuseAll(context.Now);
        foreach (OpenTask open in _open.Values.ToArray())
        {
            open.HeardAt = context.Now;
            if (open.Task.Deadline < SimTime.Never)
            {
                context.Schedule(Until(context, open.Task.Deadline), new ExpiryTag(open.Task.Id));
            }

            if (open.State == TaskState.Announced)
            {
                AnnounceAgain(context, open, ReasonCode.InitiatorRestarted);
            }
        }

        KeepWatching(context);
    }

    /// <summary>Handles a message if it belongs to the protocol.</summary>
    /// <returns>Whether it did.</returns>
    public bool OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        switch (message)
        {
            case Propose propose:
                Propose(context, sender, propose);
                return true;
            case Refuse refuse:
                Refuse(context, sender, refuse);
                return true;
            case InformDone done:
                Done(context, sender, done);
                return true;
            case InformFailure failure:
                Failure(context, sender, failure);
                return true;
            case ParticipantHeartbeat heartbeat:
                Hear(context, sender, heartbeat);
                return true;
            case NotUnderstood puzzled:
                Refuse(context, sender, new Refuse(puzzled.Conversation, puzzled.Round, "not understood"));
                return true;
            case CancelAnswer answer:
                TakeBack(context, sender, answer);
                if (!answer.GivenUp)
                {
                    _host.OnKept(context, sender, answer);
                }

                return true;
            default:
                return false;
        }
    }

    /// <summary>Handles a timer if it is the protocol's.</summary>
    /// <returns>Whether it was.</returns>
    public bool OnTimer(AgentContext context, IMessage tag)
    {
        switch (tag)
        {
            case ReplyByTag replyBy:
                if (IsCurrent(replyBy.Conversation, replyBy.Round, out OpenTask open))
                {
                    Decide(context, open);
                }

                return true;
            case RetryTag retry:
                if (_open.TryGetValue(retry.Task.Number, out OpenTask? waiting)
                    && waiting.State == TaskState.Announced && waiting.Announcement == retry.Announcement)
                {
                    AnnounceAgain(context, waiting, retry.Reason);
                }

                return true;
            case ExpiryTag expiry:
                Expire(context, expiry.Task);
                return true;
            case WatchTag:
                _watching = false;
                CheckLeases(context);
                AskAgain(context);
                KeepWatching(context);
                return true;
            default:
                return false;
        }
    }

    /// <summary>Placeholder where a batch rule decides.</summary>
    private sealed class NoRule : IAwardRule
    {
        public static readonly NoRule Instance = new();

        public string Name => "batch";

        public AwardDecision Decide(int round, IReadOnlyList<Bid> bids, double previousBest) => AwardDecision.Nobody;
    }

    private static SimDuration Until(AgentContext context, SimTime at) =>
        new(Math.Max(1, (at - context.Now).Micros));

    private sealed record ReplyByTag(ConversationId Conversation, int Round) : IMessage;

    private sealed record RetryTag(TaskId Task, int Announcement, Reason Reason) : IMessage;

    private sealed record ExpiryTag(TaskId Task) : IMessage;

    private sealed record WatchTag : IMessage;
}

/// <summary>The initiator's record of one task.</summary>
internal sealed class OpenTask(TaskSpec task)
{
    public TaskSpec Task { get; set; } = task;

    public TaskState State { get; set; } = TaskState.Announced;

    public int Announcement { get; set; }

    public int Round { get; set; }

    /// <summary>How many calls all agents refused after <see cref="ContractNetOptions.MaxReannouncements"/>.</summary>
    public int CallsWhileKept { get; set; }

    /// <summary>Whether a round is pending.</summary>
    public bool Calling { get; set; }

    /// <summary>Whether no agent took it at the last try, until it is announced again.</summary>
    public bool IsPutOff { get; set; }

    /// <summary>Why no agent took it when it was put off last.</summary>
    public Reason PutOffFor { get; set; }

    /// <summary>Deadline of the pending round.</summary>
    public SimTime ReplyBy { get; set; }

    /// <summary>The agents called in this round.</summary>
    public List<AgentId> Called { get; } = [];

    /// <summary>Those of them that have not answered.</summary>
    public SortedSet<AgentId> Awaited { get; } = [];

    /// <summary>All agents called since the announcement, where a directory names them group by group.</summary>
    public SortedSet<AgentId> Asked { get; } = [];

    /// <summary>How many groups have been called after the first.</summary>
    public int Groups { get; set; }

    public SortedDictionary<int, double> Bids { get; } = [];

    /// <summary>Stated end of the work in each bid that has one; only where a directory estimates loads.</summary>
    public SortedDictionary<int, SimTime> Ends { get; } = [];

    /// <summary>Reasons of refusals with their counts, in ordinal order.</summary>
    public SortedDictionary<string, int> Refusals { get; } = new(StringComparer.Ordinal);

    public int RefusalsOfRound { get; set; }

    /// <summary>How many agents have not answered in time.</summary>
    public int Silent { get; set; }

    public double Ceiling { get; set; } = double.PositiveInfinity;

    public int Attempt { get; set; }

    public AgentId Holder { get; set; } = AgentId.None;

    public SimTime HeardAt { get; set; }

    /// <summary>The unanswered request to the holder to return the task.</summary>
    public ReturnRequest? AskedBack { get; set; }

    /// <summary>The failed agent that held the task, until the task is recovered.</summary>
    public AgentId LostBy { get; set; } = AgentId.None;

    /// <summary>Starts a new count of refusals and missing answers.</summary>
    public void ForgetAnswers()
    {
        Refusals.Clear();
        Silent = 0;
    }
}

/// <summary>A request to the holder of a task to return it.</summary>
internal sealed record ReturnRequest(Reason Reason, Decision Next)
{
    /// <summary>When it was last sent.</summary>
    public SimTime At { get; init; }

    /// <summary>Whether the holder has answered once that it does not know of the award.</summary>
    public bool IsUnknown { get; init; }
}
