using System.Runtime.InteropServices;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Runs;

/// <content>The effects of a reaction are collected first and count only when the reaction has returned.</content>
public sealed partial class RegionCore
{
    /// <summary>
    /// Size of the ring of reused contexts. The ring detects a context that an agent has kept beyond its reaction,
    /// without an allocation per reaction. A kept context that is in use again is the current one, and so is harmless.
    /// </summary>
    private const int Contexts = 61;

    private const int NoContext = -1;

    /// <summary>The region whose agents this thread is calling.</summary>
    [ThreadStatic]
    private static RegionCore? s_onThread;

    private readonly AgentContext[] _contexts = new AgentContext[Contexts];
    private int _lastContext;
    private readonly MessageBoxPool _boxes = new();
    private Outgoing[] _outgoing = new Outgoing[InitialCapacity];
    private int _outgoingCount;
    private readonly List<DomainEvent> _emitted = new(InitialCapacity);
    private readonly List<AgentBlueprint> _spawned = [];
    private AgentCell _reacting = null!;
    private SimTime _now;
    private int _committedBodies;
    private Reason? _stopReason;
    private Reason? _finishReason;

    internal long Events { get; set; }

    internal SimTime Now => _now;

    internal AgentCell Reacting => _reacting;

    /// <summary>The index of the context that is valid now.</summary>
    internal int OpenContext { get; private set; } = NoContext;

    internal bool IsOnItsThread => s_onThread == this;

    /// <summary>The region whose agents this thread is calling; null outside of turns.</summary>
    internal static RegionCore? OnThread => s_onThread;

    /// <summary>Lets agents act on the calling thread, until <see cref="LeaveThread"/>.</summary>
    /// <returns>The region that was using the thread before, since a reaction may run a nested simulation.</returns>
    internal RegionCore? EnterThread()
    {
        RegionCore? outer = s_onThread;
        s_onThread = this;
        return outer;
    }

    internal void LeaveThread(RegionCore? outer)
    {
        s_onThread = outer;
        OpenContext = NoContext;
    }

    internal AgentContext Begin(AgentCell cell, SimTime now)
    {
        _reacting = cell;
        _now = now;
        return _contexts[OpenContext = _lastContext = _lastContext == Contexts - 1 ? 0 : _lastContext + 1];
    }

    internal void Abandon()
    {
        _outgoingCount = 0;
        _emitted.Clear();
        _spawned.Clear();
        _loadMoves.Clear();
        CollectionsMarshal.SetCount(_outbox.Bodies, _committedBodies);
        _stopReason = null;
        _finishReason = null;
    }

    internal void Send<TMessage>(AgentId to, in TMessage message)
        where TMessage : struct, IMessage => Enqueue(
            to, IsHere(to) || _recordsMessages ? _boxes.Box(message) : _outbox.Boxes.LineUp(message));

    /// <summary>Whether an agent is in this region. Also true for an agent that does not exist.</summary>
    private bool IsHere(AgentId agent) =>
        (uint)agent.Index >= (uint)_agents.Count || _agents.RegionOf(agent) == Number;

    internal void Send(AgentId to, IMessage message)
    {
        // The receiver's region reuses the box, so each receiver needs its own.
        Enqueue(to, message is ValueType ? MessageBoxPool.Keep(message) : message);
    }

    /// <summary>Marks the last message as a further copy of a broadcast.</summary>
    internal void MarkAsCopy() => _outgoing[_outgoingCount - 1].IsCopy = true;

    private void Enqueue(AgentId to, IMessage message)
    {
        if ((uint)to.Index >= (uint)_agents.Count && to != AgentId.Outside)
        {
            throw NoReceiver(to, message);
        }

        NextOutgoing().Set(to, message, SimTime.Never, _reacting.Sequence++);
    }

    private ArgumentOutOfRangeException NoReceiver(AgentId to, IMessage message) => new(
        nameof(to), to.Index, $"{_reacting.Name} sends {message.GetType().Name} to an agent that does not exist.");

    internal void Intercept(AgentId to, Queue<IMessage> taken)
    {
        int kept = 0;
        foreach (Outgoing outgoing in _outgoing.AsSpan(0, _outgoingCount))
        {
            if (outgoing.To == to && outgoing.DueAt == SimTime.Never)
            {
                taken.Enqueue(outgoing.Payload);
            }
            else
            {
                _outgoing[kept++] = outgoing;
            }
        }

        _outgoingCount = kept;
    }

    internal TimerId Schedule(SimDuration delay, IMessage tag)
    {
        if (delay.Micros <= 0)
        {
            throw new ArgumentOutOfRangeException(
                nameof(delay), delay,
                $"{_reacting.Name} sets a timer for {delay}; a timer lies in the future, so give it a delay above 0.");
        }

        long sequence = _reacting.Sequence++;
        NextOutgoing().Set(_reacting.Id, tag, _now + delay, sequence);
        return new TimerId(sequence);
    }

    internal void Emit(DomainEvent domainEvent)
    {
        _reacting.Digest = EventHash.Fold(_reacting.Digest, _now, domainEvent);
        _emitted.Add(domainEvent);
    }

    internal void Publish(in Body body)
    {
        if (!body.Position.IsFinite || !body.Velocity.IsFinite)
        {
            throw new ArgumentException($"{_reacting.Name} is at {body.Position} with {body.Velocity}: not finite.");
        }

        List<(int Agent, Body Body)> bodies = _outbox.Bodies;
        CollectionsMarshal.SetCount(bodies, bodies.Count + 1);
        ref (int Agent, Body Body) place = ref CollectionsMarshal.AsSpan(bodies)[^1];
        place.Agent = _reacting.Id.Index;
        place.Body = body;
    }

    internal void Spawn(AgentBlueprint blueprint)
    {
        _run.Squads.NumberOf(blueprint, blueprint.Name);
        _spawned.Add(blueprint);
    }

    internal void StopReacting(Reason reason) => _stopReason = reason;

    internal void Finish(Reason reason) => _finishReason = reason;

    /// <summary>Records for readers that the agent has sent or handled a message, and so knows its content.</summary>
    internal void RecordMessage(AgentCell cell, bool isSent, AgentId peer, IMessage message)
    {
        if (!_recordsMessages)
        {
            return;
        }

        IMessage content = message is INegotiationWrapper flagged ? flagged.Content : message;
        if (content is INegotiationMessage said && DataTransfer.RecordOf(said) is { } record)
        {
            _outbox.Messages.Add(new MessageRecord(_now, cell.Id, isSent, peer, record));
        }
    }

    /// <summary>Reuses the memory of the message that was handled, unless it belongs to another region, or readers have
    /// a record of it.</summary>
    internal void Release(IMessage message)
    {
        if (!_recordsMessages && !Due.IsBorrowed)
        {
            _boxes.Return(message);
        }
    }

    internal void Commit(AgentCell cell)
    {
        foreach (ref readonly Outgoing outgoing in _outgoing.AsSpan(0, _outgoingCount))
        {
            if (outgoing.DueAt < SimTime.Never)
            {
                CommitTimer(cell, outgoing);
            }
            else
            {
                CommitMessage(cell, outgoing);
            }
        }

        _outgoingCount = 0;
        _committedBodies = _outbox.Bodies.Count;
        if (_emitted.Count > 0)
        {
            CommitEmitted(cell);
        }

        if (_spawned.Count + _loadMoves.Count > 0 || _stopReason is not null || _finishReason is not null)
        {
            CommitRare(cell);
        }
    }

    private void CommitEmitted(AgentCell cell)
    {
        foreach (DomainEvent e in _emitted)
        {
            _outbox.Events.Add(new EventRecord(_now, cell.Id, cell.Emitted++, e));
        }

        _emitted.Clear();
    }

    private ref Outgoing NextOutgoing()
    {
        if (_outgoingCount == _outgoing.Length)
        {
            Array.Resize(ref _outgoing, _outgoingCount * 2);
        }

        return ref _outgoing[_outgoingCount++];
    }

    private void CommitTimer(AgentCell cell, in Outgoing timer)
    {
        if (cell.IsInRoleProtocol && !ControlChannel.Has(timer.Sequence))
        {
            cell.NoteTimer(_now, timer.DueAt, _run.RoleHeartbeat);
        }

        Route(timer.DueAt, cell.Id, timer.Sequence, timer.Payload, cell.Incarnation);
    }

    internal void Route(in Envelope own) =>
        Route(own.Time, own.Receiver, own.Sequence, own.Payload, own.TimerOf);

    private void Route(SimTime at, AgentId agent, long sequence, IMessage payload, int incarnation)
    {
        if (at < _windowEnd)
        {
            Due.Insert(new Envelope(at, agent, agent, sequence, payload, incarnation));
        }
        else
        {
            _queue.Push(at, agent, agent, sequence, payload, incarnation);
        }
    }

    private void CommitRare(AgentCell cell)
    {
        foreach (AgentBlueprint blueprint in _spawned)
        {
            _outbox.Spawns.Add(new SpawnRequest(_now, cell, cell.NextChild(), blueprint));
        }

        _spawned.Clear();
        CommitLoadMoves();
        if (_finishReason is Reason finish)
        {
            _outbox.Finishes.Add((_now, cell.Id, finish));
            _finishReason = null;
        }

        if (_stopReason is Reason stop)
        {
            _stopReason = null;
            cell.Leave(this, _now, stop);
        }
    }

    internal void Withdraw(AgentCell cell) => _outbox.Removed.Add(cell.Id.Index);

    internal void PublishOutage(AgentCell cell) => _outbox.Outages.Add((cell.Id.Index, cell.DownSince));

    internal void PublishHolder(AgentCell cell) => _outbox.Holders.Add(cell.MovedRole!.Value);

    internal void CountDropped(in Envelope envelope)
    {
        if (envelope.TimerOf == 0 && !IsSensed(envelope.Sender))
        {
            _outbox.Traffic.Dropped++;
        }
    }

    internal void Report(RunFailure failure, bool isResumable = false) =>
        _outbox.Failures.Add((_now, _reacting.Id, failure, isResumable));

    private struct Outgoing
    {
        public AgentId To;
        public IMessage Payload;
        public SimTime DueAt;
        public long Sequence;

        /// <summary>Whether this is a further copy of a broadcast that is also sent to an earlier receiver.</summary>
        public bool IsCopy;

        public void Set(AgentId to, IMessage payload, SimTime dueAt, long sequence)
        {
            To = to;
            Payload = payload;
            DueAt = dueAt;
            Sequence = sequence;
            IsCopy = false;
        }
    }
}
