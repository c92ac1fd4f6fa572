using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Peers;

/// <summary>
/// Runs a peer's protocol: calls it back for what has happened in a reaction. A fork to another strategy resets it.
/// </summary>
internal sealed class ProtocolHost : IStrategyPart
{
    /// <summary>
    /// The limit on callbacks in one reaction, to detect a livelock. Far more than a contract net needs even when a
    /// peer awards thousands of tasks to itself.
    /// </summary>
    private const int MaxCallsAtOnce = 200_000;

    private readonly PeerWork _work;
    private readonly PeerProtocol _protocol;
    private readonly List<(AgentId Sender, IMessage Message)> _received = [];

    /// <summary>The protocol's messages to itself; empty between two reactions.</summary>
    private readonly Queue<IMessage> _own = new();

    private int _changesSeen = -1;

    /// <summary>When the next postponed task becomes open again.</summary>
    private SimTime _nextOpening = SimTime.Never;

    private bool _isHeartbeatDue;

    public ProtocolHost(PeerWork work)
    {
        _work = work;
        _protocol = work.Board.Plan.Settings.CreateProtocol(work.Board.Self);
        Radio = new PeerRadio(work);
        if (work.Board.Plan.Rebalances && _protocol is RoundProtocol or PeerCalls)
        {
            Rebalancing = new Rebalancing(work);
        }
    }

    public PeerRadio Radio { get; }

    /// <summary>Null for a user's protocol, which alone decides what its robot gives up.</summary>
    public Rebalancing? Rebalancing { get; }

    public SimTime WakeAt { get; set; } = SimTime.Never;

    public void NoteHeartbeat()
    {
        _isHeartbeatDue = true;

        // A drone can bid for a leg's tasks only once it has reached that leg, and that changes none of them. A
        // protocol that only reacts to changes would leave it idle for ever.
        if (_work.Board.Plan.IsMission && _work.IsIdle && _work.Board.Vacancies.Any())
        {
            _changesSeen = -1;
        }
    }

    /// <summary>
    /// Buffers a message, so that all messages that arrive at the same instant are delivered together.
    /// </summary>
    public void Receive(AgentContext context, AgentId sender, PeerPacket packet)
    {
        _work.Contacts.Hear(context, sender, packet.Gossip);
        _received.Add((sender, packet.Message));
    }

    public void Receive(AgentContext context, AgentId sender, ContractNetMessage message) =>
        Deliver(new Peer(context, _work, this), sender, message);

    public void Send(AgentContext context, AgentId to, IMessage message)
    {
        if (to != context.Self)
        {
            Radio.Send(context, to, message);
            return;
        }

        context.RecordOwn(message, isSent: true);
        _own.Enqueue(message);
    }

    /// <summary>Makes the protocol's callbacks that are due.</summary>
    /// <returns>When the next callback is due, if nothing happens until then.</returns>
    public SimTime RunDueCallbacks(AgentContext context)
    {
        Rebalancing?.RebalanceIfDue(context);
        var peer = new Peer(context, _work, this);
        for (int calls = 0; TryCall(context, peer); calls++)
        {
            if (calls == MaxCallsAtOnce)
            {
                throw new InvalidOperationException(
                    $"{_protocol.GetType().Name} lets no time pass; set its timer to a later instant than now.");
            }
        }

        return SimTime.Min(WakeAt, _nextOpening);
    }

    private bool TryCall(AgentContext context, Peer peer)
    {
        if (_own.TryDequeue(out IMessage? own))
        {
            context.RecordOwn(own, isSent: false);
            Deliver(peer, context.Self, own);
        }
        else if (_changesSeen != _work.Board.Changes || _nextOpening <= context.Now)
        {
            FollowBoard(context);
            Call(nameof(PeerProtocol.OnTasks), peer, static (protocol, self) => protocol.OnTasks(self));
        }
        else if (_received.Count > 0)
        {
            Call(
                nameof(PeerProtocol.OnMessage), (peer, messages: _received),
                static (protocol, given) => protocol.OnMessages(given.peer, given.messages));
            _received.Clear();
        }
        else if (_work.Arrivals.TryDequeue(out TaskId task))
        {
            Call(
                nameof(PeerProtocol.OnArrival), (peer, task),
                static (protocol, given) => protocol.OnArrival(given.peer, given.task));
        }
        else if (_isHeartbeatDue)
        {
            _isHeartbeatDue = false;
            Call(nameof(PeerProtocol.OnHeartbeat), peer, static (protocol, self) => protocol.OnHeartbeat(self));
        }
        else if (WakeAt <= context.Now)
        {
            WakeAt = SimTime.Never;
            Call(nameof(PeerProtocol.OnTimer), peer, static (protocol, self) => protocol.OnTimer(self));
        }
        else
        {
            return false;
        }

        return true;
    }

    private void Deliver(Peer peer, AgentId sender, IMessage message) => Call(
        nameof(PeerProtocol.OnMessage), (peer, sender, message),
        static (protocol, given) => protocol.OnMessage(given.peer, given.sender, given.message));

    /// <summary>
    /// Invokes a callback, and names its method in the error if it throws. The arguments are passed explicitly, so that
    /// no closure is allocated.
    /// </summary>
    private void Call<TArguments>(string method, TArguments arguments, Action<PeerProtocol, TArguments> call)
    {
        try
        {
            call(_protocol, arguments);
        }
        catch (Exception error) when (UserCodeException.ShouldWrap(_protocol, error))
        {
            throw new UserCodeException(_protocol.GetType(), method, error);
        }
    }

    private void FollowBoard(AgentContext context)
    {
        SwarmPlan plan = _work.Board.Plan;
        _changesSeen = _work.Board.Changes;
        _nextOpening = SimTime.Never;
        foreach (Vacancy vacancy in _protocol.AnnouncesTasks ? [] : _work.Board.Vacancies)
        {
            if (plan.IsMission || (vacancy.IsMine && !plan.IsCommon(vacancy.Task)))
            {
                // Wait until the neighbours have heard of the task, so that this peer has no head start, and until the
                // world has recorded a discovered task.
                vacancy.From = SimTime.Max(vacancy.From, vacancy.Since + plan.Arrival);
            }

            if (vacancy.From > context.Now)
            {
                _nextOpening = SimTime.Min(_nextOpening, vacancy.From);
            }
            else if (vacancy.Reason is not null && (vacancy.IsMine || _work.Contacts.IsFirst))
            {
                vacancy.Announce(context);
            }
        }
    }
}
