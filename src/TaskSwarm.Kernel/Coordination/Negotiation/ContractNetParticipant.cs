using System.ComponentModel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Protocols;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>
/// The participant's side of FIPA's contract net (SC00029H, SC00030H), owned by an agent: answers calls, holds awards,
/// renews their leases by heartbeats, repeats reports until they are acknowledged. The agent forwards every message and
/// timer and decides through <see cref="IParticipantHost"/>.
/// </summary>
/// <remarks>A facade: it passes each call, message and timer to the responsible class in the folder
/// <c>Participating</c>.</remarks>
public sealed class ContractNetParticipant
{
    private readonly HeldAwards _held = new();
    private readonly IParticipantHost _host;
    private readonly CallResponder _responder;
    private readonly AwardHeartbeats _heartbeats;
    private readonly AwardHolder _holder;
    private readonly LeaseWatch _leases;
    private readonly PartAdopter _parts;

    /// <summary>Creates a participant that holds no awards yet.</summary>
    public ContractNetParticipant(ContractNetOptions options, IParticipantHost host)
    {
        _host = host;
        _responder = new CallResponder(options, host, _held);
        _heartbeats = new AwardHeartbeats(options, host, _held);
        _holder = new AwardHolder(host, _held, _responder, _heartbeats);
        _leases = new LeaseWatch(options, host, _held, _heartbeats, _holder);
        _parts = new PartAdopter(host, _held, _responder, _holder, _heartbeats);
    }

    /// <summary>The cancellation reason that a holder gets when the initiator has stopped renewing an award's lease.
    /// </summary>
    public static Reason LeaseExpired => new TaskReason.LeaseExpired();

    /// <summary>The held awards in order of arrival.</summary>
    public IReadOnlyList<HeldTask> Held => _held.All;

    /// <inheritdoc cref="HeldAwards.Tasks"/>
    internal IReadOnlyList<TaskSpec> HeldTasks => _held.Tasks;

    /// <summary>Whether answers are flagged when a <see cref="BidRule"/> or a lie has changed them, for an initiator
    /// that forecasts bids. Only a <see cref="ContractNetInitiator"/> can read flagged answers.</summary>
    public bool FlagsChangedBids
    {
        get => _responder.FlagsChangedBids;
        init => _responder.FlagsChangedBids = value;
    }

    /// <summary>The results to report to an interim leader: those that met their deadlines and are not acknowledged. If
    /// the election has tasks that all agents know, acknowledged results stay in the list too.</summary>
    internal IReadOnlyList<InformDone> Results => _heartbeats.Reports.Results;

    /// <summary>The results that their initiators have not acknowledged.</summary>
    internal IEnumerable<InformDone> Unacknowledged => _heartbeats.Reports.Pending.OfType<InformDone>();

    /// <summary>The award that this agent holds for a task; null if it holds none.</summary>
    public HeldTask? Find(TaskId task) => _held.Find(task);

    /// <summary>Sends heartbeats to an initiator that watches this agent, whether or not an award is held.</summary>
    public void Register(AgentContext context, AgentId initiator) => _heartbeats.Register(context, initiator);

    /// <summary>Resumes after a restart: timers are lost, so heartbeats, reports and leases are restarted.</summary>
    public void OnRestart(AgentContext context)
    {
        _leases.OnRestart(context);
        _heartbeats.OnRestart(context);
    }

    /// <summary>Handles a message if it belongs to the protocol.</summary>
    /// <returns>Whether the message was handled.</returns>
    public bool OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        _heartbeats.Hear(context, sender);
        switch (message)
        {
            case CallForProposals call:
                Answer(context, sender, call);
                return true;
            case AcceptProposal { Terms: TaskTerms { Part: not null } } part:
                _parts.Accept(context, sender, part);
                return true;
            case AcceptProposal accept:
                _holder.Accept(context, sender, accept);
                return true;
            case PricedAward priced:
                return _holder.TryGiveBack(context, sender, priced) || OnMessage(context, sender, priced.Award);
            case RejectProposal reject:
                _responder.OnRejected(context, reject);
                return true;
            case AwardQuery asked:
                _holder.Answer(context, sender, asked);
                return true;
            case HeartbeatWanted:
                _heartbeats.BeatFor(context, sender);
                return true;
            case Cancel cancel:
                _holder.HandleCancel(context, sender, cancel);
                return true;
            case Acknowledge acknowledge:
                Settle(context, acknowledge.Conversation);
                return true;
            case HeartbeatHeard heard:
                _held.RenewLeases(sender, heard);
                return true;
            case ProgressQuery query:
                context.Send(
                    sender, new ProgressAnswer(query, _heartbeats.ProgressOf(context, query.Earlier.Progress.Task)));
                return true;
            default:
                return false;
        }
    }

    /// <summary>Handles a timer if it belongs to the protocol.</summary>
    /// <returns>Whether the timer was handled.</returns>
    public bool OnTimer(AgentContext context, IMessage tag) => HandleTimer(context, tag) != ParticipantTimer.None;

    /// <summary>Handles a timer if it belongs to the protocol.</summary>
    /// <returns>The kind of the timer; <see cref="ParticipantTimer.None"/> if it was not handled.</returns>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public ParticipantTimer HandleTimer(AgentContext context, IMessage tag)
    {
        switch (tag)
        {
            case BeatTag:
                _heartbeats.OnTimer();
                _leases.Check(context);
                _heartbeats.Beat(context);
                return ParticipantTimer.Heartbeat;
            case ResendTimer { Subject: SentReport sent } timer:
                _heartbeats.Reports.Repeat(context, sent.Conversation, timer);
                return ParticipantTimer.Resend;
            default:
                return _responder.OnTimer(context, tag) ? ParticipantTimer.Resend : ParticipantTimer.None;
        }
    }

    /// <summary>Records the start of work on an award. Nothing happens if the award has been withdrawn.</summary>
    /// <exception cref="InvalidOperationException">The award is not held, and none was withdrawn.</exception>
    public void Start(AgentContext context, TaskId task) => _holder.Start(context, task);

    /// <summary>Reports that an awarded task is done, now or at the known end time <paramref name="at"/>. Without a
    /// result, the report is a plain <c>inform-done</c>. Does nothing if the award has been withdrawn.</summary>
    /// <exception cref="InvalidOperationException">The award is not held, and none was withdrawn.</exception>
    public void Complete(AgentContext context, TaskId task, double? result = null, SimTime? at = null) =>
        CompleteWith(context, task, new TaskResult(result), at ?? context.Now);

    /// <summary>Reports that an award cannot be carried out after all; its initiator then calls for bids again.
    /// Nothing happens if the award has been withdrawn.</summary>
    /// <exception cref="InvalidOperationException">The award is not held, and none was withdrawn.</exception>
    public void Fail(AgentContext context, TaskId task, Reason reason)
    {
        _parts.Remember(new FinishedPart(task, default, context.Now, reason));
        _holder.Fail(context, task, reason);
    }

    /// <summary>Reports every held task as failed.</summary>
    public void FailAll(AgentContext context, Reason reason)
    {
        foreach (TaskSpec task in _held.Tasks)
        {
            Fail(context, task.Id, reason);
        }
    }

    /// <summary>Records the start of a task that has several steps, unless its start is already recorded.</summary>
    internal void StartOnce(AgentContext context, TaskId task)
    {
        if (Find(task) is not { Started: true })
        {
            Start(context, task);
        }
    }

    internal void CompleteWith(AgentContext context, TaskId task, TaskResult result, SimTime at)
    {
        _parts.Remember(new FinishedPart(task, result, at));
        _holder.Complete(context, task, result, at);
    }

    /// <summary>Returns an award as "busy", and refuses all calls until another held task has ended. If the agent holds
    /// no other task, the award is reported as failed instead.</summary>
    internal void Decline(AgentContext context, TaskId task)
    {
        bool isBusy = Held.Any(held => held.Task.Id != task);
        Fail(context, task, isBusy ? new TaskReason.Busy() : (Reason)new TaskReason.Declined());
        _responder.IsFull = isBusy && _held.Count > 0;
    }

    /// <inheritdoc cref="AwardHolder.HasLost"/>
    internal bool HasLost(TaskId task) => _holder.HasLost(task);

    /// <summary>Reports a task as failed on the agent's behalf, and notifies the agent's own code that the award is
    /// withdrawn.</summary>
    internal void HandBack(AgentContext context, TaskId task, Reason reason)
    {
        HeldTask held = Find(task)!;
        Fail(context, task, reason);
        _holder.Withdraw(context, held, reason);
    }

    internal void ReportSpeedChange(AgentContext context) =>
        context.Broadcast([.. _heartbeats.Initiators], new BidsOutdated());

    /// <inheritdoc cref="ReportSender.Settle"/>
    internal void Settle(AgentContext context, ConversationId acknowledged) =>
        _heartbeats.Reports.Settle(context, acknowledged);

    internal void Answer(AgentContext context, AgentId initiator, CallForProposals call)
    {
        BidDecision builtIn = _responder.Evaluate(context, call);
        if (_host.DefersAnswer(context, call, builtIn))
        {
            return;
        }

        if (call.Terms is TaskTerms { Part: not null })
        {
            _parts.Answer(context, initiator, call, builtIn);
        }
        else
        {
            _responder.Answer(context, initiator, call, builtIn);
        }
    }

    // The names of these timers are part of the stored format.
    internal sealed record BeatTag : IMessage;

    internal sealed record SentReport(ConversationId Conversation) : IUnrecordedMessage;
}

/// <summary>The timers of a <see cref="ContractNetParticipant"/>.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum ParticipantTimer
{
    /// <summary>The timer does not belong to the contract net.</summary>
    None,

    /// <summary>Leases were checked, and heartbeats sent.</summary>
    Heartbeat,

    /// <summary>A retransmission timer: an unconfirmed message may have been sent again.</summary>
    Resend,
}
