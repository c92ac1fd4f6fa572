using System.Collections.Concurrent;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Peers;

/// <summary>A message of a protocol, with the statuses that tell its receiver of the tasks as quickly.</summary>
internal sealed record PeerPacket(IMessage Message, Gossip Gossip, int SizeBytes) : IUnrecordedMessage, IStrategyPart;

/// <summary>Sends the messages of a peer's protocol, and paces its rounds by the bandwidth.</summary>
internal sealed class PeerRadio(PeerWork work)
{
    /// <summary>The size of a message whose type states none.</summary>
    private const int UnstatedBytes = 64;

    private static readonly ConcurrentDictionary<Type, string?> Offences = new();

    /// <summary>The least length of a round, beside the latency.</summary>
    private SimDuration _airtime;

    private SimTime _broadcastAt;

    private SwarmPlan Plan => work.Board.Plan;

    public void Send(AgentContext context, AgentId to, IMessage message)
    {
        if ((uint)Plan.IndexOf(to) >= (uint)Plan.Settings.Agents.Count)
        {
            throw new ArgumentException($"{context.Name} sends {message.GetType().Name} to {to}, which is no peer.");
        }

        if (Plan.Settings.Links?.Contains((context.Self, to)) != false)
        {
            context.Send(to, message is ContractNetMessage ? message : PacketOf(message));
        }
    }

    /// <summary>On a link of its own a peer sends a copy to each other, and on a shared one each sends once. Either way
    /// half of the time is left for heartbeats and claims.</summary>
    public void Broadcast(AgentContext context, IMessage message)
    {
        PeerPacket packet = PacketOf(message);
        _airtime = context.TimeToSend(Plan.Settings.Agents, packet.SizeBytes) * 2;
        _broadcastAt = context.Now;
        context.Broadcast(work.Contacts.InReach(context), packet);
    }

    /// <summary>Lengths are doubled, so that peers whose messages differ in size still share instants.</summary>
    public SimTime NextRound(AgentContext context)
    {
        long length = Plan.Arrival.Micros;
        while (length < (Plan.Arrival + _airtime).Micros)
        {
            length *= 2;
        }

        long earliest = Math.Max(context.Now.Micros + 1, (_broadcastAt + Plan.Arrival + _airtime).Micros);
        return new SimTime((earliest + length - 1) / length * length);
    }

    /// <summary>A message may refer to a list that its sender goes on changing. Only receivers in the same process
    /// would see that, so all get a copy.</summary>
    private PeerPacket PacketOf(IMessage message)
    {
        if (Offences.GetOrAdd(message.GetType(), static type => Immutability.Offences(type).FirstOrDefault())
            is string offence)
        {
            throw new ArgumentException(
                $"A message cannot be sent: {offence}. Use a record with numbers, texts and IReadOnlyLists.");
        }

        var writer = new StateWriter();
        RecordTypes.Write(writer, message);
        IMessage copy = RecordTypes.Read<IMessage>(new StateReader(writer.ToArray()));
        Gossip gossip = Plan.IsOneHop ? new Gossip([work.Contacts.Own]) : work.Contacts.All;
        int size = message.SizeBytes == UnstatedBytes ? writer.Length : message.SizeBytes;
        return new PeerPacket(copy, gossip, size + gossip.SizeBytes);
    }
}
