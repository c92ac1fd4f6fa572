using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Runs;

/// <content>Routes a committed message through the network to the queue of its receiver.</content>
public sealed partial class RegionCore
{
    private RelayFlooding? _relays;

    private NetworkModel Network => _run.Simulation.Network;

    /// <summary>
    /// Delivers a message whose transmission on the shared channel begins at <paramref name="start"/>.
    /// </summary>
    internal void PassOn(AgentId sender, AirFrame frame, SimTime start)
    {
        _outbox.Traffic.Waited += frame.Airtime.Micros > 0 ? (start - frame.SentAt).Micros : 0;
        if (frame.Payload is not null)
        {
            // The lookahead is half the latency, but at least 1 microsecond; nothing may arrive sooner.
            var at = SimTime.Max(start + frame.Airtime + frame.Delay, _now + Network.Lookahead);
            Deliver(at, frame.To, sender, frame.Sequence, frame.Payload);
        }
    }

    /// <summary>Whether a large message that is due now was never sent to its end, because its sender crashed.
    /// </summary>
    internal bool HasBrokenOff(in Envelope message) =>
        Network.HasBandwidth && message.Sender.Index >= 0 && message.Payload.SizeBytes > LinkQueue.PacketBytes
        && HasCrashedWhileSending(message);

    private bool HasCrashedWhileSending(in Envelope message)
    {
        (LinkSpec link, _) =
            Network.LinksBetween(_agents.NetworkGroupOf(message.Sender), _agents.NetworkGroupOf(message.Receiver));
        SimDuration airtime = link.AirtimeOf(message.Payload.SizeBytes);

        // Whatever its jitter and its relays were, the sender had the message between these instants.
        SimTime since = message.Time - link.Latency - airtime;
        SimTime until = message.Time - link.LongestDelay - (airtime * (link.Hops - 1));
        return _run.Transfers.HasCrashed(message.Sender, since, until, World);
    }

    private void CommitMessage(AgentCell cell, in Outgoing message)
    {
        if (message.To.Index < 0)
        {
            _run.Outlet?.Invoke(cell.Id, message.Payload);
            return;
        }

        if (_recordsMessages)
        {
            RecordMessage(cell, isSent: true, message.To, message.Payload);
        }

        if (IsSensed(message.To) || IsSensed(cell.Id))
        {
            Arrive(cell, message, _now + Network.Lookahead);
            return;
        }

        _run.Tap?.OnSent(cell, message.To, message.Sequence, message.Payload, _now);
        int size = message.Payload.SizeBytes;
        NegotiationRole role = message.Payload.NegotiationRole;
        long bytesBefore = _outbox.Traffic.Bytes;
        _outbox.Traffic.Sent++;
        _outbox.Traffic.Bytes += size;
        cell.Sent++;
        if (ControlChannel.Has(message.Sequence))
        {
            CommitControl(cell, message, size);
        }
        else if (_fixedDelay.Micros > 0 && !cell.IsSilent)
        {
            var at = new SimTime(SimDuration.Add(_now.Micros, _fixedDelay.Micros));
            Deliver(at, message.To, cell.Id, message.Sequence, message.Payload);
        }
        else
        {
            CommitBetweenMachines(cell, message, size);
        }

        if (role != NegotiationRole.None)
        {
            // Only now are its bytes known: a shared channel carries the copies of a broadcast for free.
            bool isCall = role == NegotiationRole.Call || (role == NegotiationRole.ByDirection && cell.IsLeader);
            cell.Negotiation.OnSent(_now, message.Payload, _outbox.Traffic.Bytes - bytesBefore, isCall);
        }
    }

    private bool IsSensed(AgentId agent) => agent == _sensedWorld || agent == _sensedQueues;

    private void CommitBetweenMachines(AgentCell cell, in Outgoing message, int size)
    {
        NetworkModel.Crossing crossing = CrossingTo(cell, World.Table.HolderOf(message.To), size);
        bool isOnOneMachine = crossing.Sender == crossing.Receiver && cell.Id != message.To;
        bool isPhysical = message.Payload is IPhysicalMessage;
        if (isOnOneMachine || isPhysical || NetworkModel.IsOfEnvironment(crossing))
        {
            Arrive(cell, message, cell.IsSilent && !isPhysical ? null : _now + Network.Lookahead);
        }
        else
        {
            CommitOverLink(cell, message, crossing, StreamPurposes.Network);
        }
    }

    /// <summary>
    /// Describes a transmission to a machine. A leader that has failed over sends from its holder's machine.
    /// </summary>
    private NetworkModel.Crossing CrossingTo(AgentCell cell, AgentId machine, int size)
    {
        AgentId from = cell.Holder;
        int group = from == cell.Id ? cell.NetworkGroup : _agents.NetworkGroupOf(from);
        return new(from, group, machine, _agents.NetworkGroupOf(machine), size, _now) { Seed = Seed };
    }

    private void CommitOverLink(AgentCell cell, in Outgoing message, in NetworkModel.Crossing crossing, string stream)
    {
        LinkSpec link = Network.LinkOf(crossing);
        (SimDuration? delay, int relays) = FindPath(cell.Stream(stream, Seed), crossing, link);
        bool isSilent = cell.IsSilent;
        if (isSilent)
        {
            delay = null;
        }
        else if (_run.Simulation.Roles.Count > 0
            && (_run.Simulation.ProtocolOf(message.To) ?? cell.Protocol) is { } protocol)
        {
            delay = protocol.DelayOf(this, cell, message.To, crossing, delay);
        }

        SimDuration airtime = link.AirtimeOf(crossing.SizeBytes);
        if (link.BitsPerSecond <= 0)
        {
            Arrive(cell, message, _now + delay);
        }
        else if (_run.Simulation.Channel is AgentId channel)
        {
            // A broadcast is one transmission for all its receivers, but each relay transmits again.
            int bySender = message.IsCopy ? 0 : 1;
            int transmissions = isSilent ? 0 : bySender + relays;
            _outbox.Traffic.Bytes -= message.IsCopy ? crossing.SizeBytes : 0;
            CommitToChannel(cell, message, channel, airtime * transmissions, delay);
        }
        else
        {
            MessageClass kind = LinkQueue.ClassOf(message.Payload, crossing.SizeBytes);
            (cell.Link, SimTime start) = cell.Link.With(_now, airtime, kind);
            _outbox.Traffic.Waited += (start - _now).Micros;
            Arrive(cell, message, start + (airtime * (1 + relays)) + delay);
        }
    }

    /// <summary>The delay of a message without any airtime, and how many agents relay it; no delay if it is lost.
    /// </summary>
    private (SimDuration? Delay, int Relays) FindPath(
        RandomStream random, in NetworkModel.Crossing crossing, LinkSpec link)
    {
        SimDuration? direct = Network.Propagate(crossing, random, World);
        if (link.Hops == 1)
        {
            return (direct, 0);
        }

        ulong draw = random.NextUInt64();
        _relays ??= new RelayFlooding(_run, World);
        return direct is null && _relays.Find(crossing, draw) is { } way ? way : (direct, 0);
    }

    private void CommitToChannel(
        AgentCell cell, in Outgoing message, AgentId channel, SimDuration airtime, SimDuration? delay)
    {
        IMessage? payload = delay is null ? null : MessageBoxPool.Keep(message.Payload);
        MessageClass kind = LinkQueue.ClassOf(message.Payload, message.Payload.SizeBytes);
        var frame = new AirFrame(message.To, payload, message.Sequence, _now, airtime, delay ?? SimDuration.Zero, kind);
        _outbox.Traffic.Lost += payload is null ? 1 : 0;
        cell.Link = cell.Link.With(_now, airtime, kind).Queue;
        Deliver(_now + Network.Lookahead, channel, cell.Id, message.Sequence, frame);
    }

    /// <summary>Delivers a message at an instant; for null, counts it as lost.</summary>
    private void Arrive(AgentCell cell, in Outgoing message, SimTime? arrival)
    {
        if (arrival is not SimTime at)
        {
            _outbox.Traffic.Lost++;
        }
        else if (at < _windowEnd)
        {
            ReportLookaheadViolation(cell, message, at);
        }
        else
        {
            Deliver(at, message.To, cell.Id, message.Sequence, message.Payload);
        }
    }

    private void Deliver(SimTime at, AgentId to, AgentId sender, long sequence, IMessage payload)
    {
        int region = _agents.RegionOf(to);
        if (region == Number)
        {
            _queue.Push(at, to, sender, sequence, payload);
            return;
        }

        _outbox.Add(region, at).Set(at, to, sender, sequence, payload, 0);
    }

    /// <summary>Fails the run because a message would arrive within the current window. That is fatal under every error
    /// policy: the receiver may already have handled later events.</summary>
    private void ReportLookaheadViolation(AgentCell cell, in Outgoing message, SimTime at)
    {
        string breach = $"A message of {cell.Name} sent at {_now} would arrive at {at}, inside the window that " +
            $"ends at {_windowEnd}; the lookahead is {Network.Lookahead}.";
        Report(new RunFailure(cell.Name, _now, message.Payload.GetType().Name, breach, Seed, breach));
    }
}
