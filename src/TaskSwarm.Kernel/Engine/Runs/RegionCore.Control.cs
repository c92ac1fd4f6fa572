using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Runs;

/// <content>Sends the messages and timers of the <see cref="ControlChannel"/>.</content>
public sealed partial class RegionCore
{
    /// <summary>Broadcasts a control message.</summary>
    internal void SendControl(IReadOnlyList<AgentId> receivers, IControlMessage message)
    {
        bool isCopy = false;
        foreach (AgentId receiver in receivers)
        {
            ref Outgoing outgoing = ref NextOutgoing();
            outgoing.Set(receiver, message, SimTime.Never, _reacting.NextControl());
            outgoing.IsCopy = isCopy;
            isCopy |= receiver != _reacting.Holder;
        }
    }

    internal void ScheduleControl(SimDuration delay, IControlMessage tag) =>
        NextOutgoing().Set(_reacting.Id, tag, _now + delay, _reacting.NextControl());

    /// <summary>Simulates and counts one packet between two machines, with random numbers from the cell's control
    /// stream. Returns its delay; null if it is lost.</summary>
    internal SimDuration? Cross(AgentCell cell, AgentId from, AgentId to, int bytes, SimTime at)
    {
        int group = _agents.NetworkGroupOf(from);
        var crossing = new NetworkModel.Crossing(from, group, to, _agents.NetworkGroupOf(to), bytes, at)
        {
            Seed = Seed,
        };
        LinkSpec link = Network.LinkOf(crossing);
        (SimDuration? delay, int relays) = FindPath(cell.Stream(ControlChannel.Stream, Seed), crossing, link);
        bool isLost = delay is null || _run.Succession.IsSilent(from, at, at);
        _outbox.Traffic.Sent++;
        cell.Sent++;
        _outbox.Traffic.Bytes += bytes;
        _outbox.Traffic.Lost += isLost ? 1 : 0;
        return isLost ? null : delay + (link.AirtimeOf(bytes) * (relays + 1));
    }

    private void CommitControl(AgentCell cell, in Outgoing message, int size)
    {
        var payload = (IControlMessage)message.Payload;
        (AgentId? from, AgentId to) = _run.Simulation.ProtocolOf(payload.Leader)!.RouteOf(payload, message.To, World);
        if (from is AgentId machine)
        {
            Arrive(cell, message, _now + Cross(cell, machine, to, size, _now));
        }
        else if (to == cell.Holder)
        {
            Arrive(cell, message, _now + Network.Lookahead);
        }
        else
        {
            CommitOverLink(cell, message, CrossingTo(cell, to, size), ControlChannel.Stream);
        }
    }
}
