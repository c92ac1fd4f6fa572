using System.Collections.Concurrent;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Peers;

/// <summary>
/// A message of a protocol, with peer statuses piggybacked so that news of the tasks arrives no later than the message.
/// </summary>
internal sealed record PeerPacket(IMessage Message, Gossip Gossip, int SizeBytes) : IUnrecordedMessage, IStrategyPart;

/// <summary>Sends the messages of a peer's protocol, and paces its rounds by the bandwidth.</summary>
internal sealed class PeerRadio(PeerWork work)
{
    /// <summary>The size of a message whose type states none.</summary>
    private const int UnstatedBytes = 64;

    private static readonly ConcurrentDictionary<Type, string?> Offences = new();

    /// <summary>The minimum length of a round, excluding latency.</summary>
    private SimDuration _airtime;

    private SimTime _broadcastAt;

    private SwarmPlan Plan => work.Board.Plan;

    public void Send(AgentContext context, AgentId to, IMessage message)
    {
        if ((uint)Plan.IndexOf(to) >= (uint)Plan.Settings.Agents.Count)
        {
            throw new ArgumentException($"{context.Name} sends {message.GetType().Name} to {to}, which is no peer.");
        }

        if (Plan.Settings.Links?.Contains((context.Self, to)) == false)
        {
            return;
        }

        if (message is ContractNetMessage)
        {
            context.Send(to, message);
            return;
        }

        context.Send(to, PacketOf(message));
        context.CountNegotiationUntil(context.Now + Plan.Arrival);
    }

    /// <summary>
    /// Broadcasts a message and updates the round length. On its own link a peer sends one copy per peer, and on a
    /// shared link each peer sends once, so a round takes the same time either way. That time is doubled to leave room
    /// for heartbeats and claims.
    /// </summary>
    public void Broadcast(AgentContext context, IMessage message)
    {
        PeerPacket packet = PacketOf(message);
        _airtime = context.TimeToSend(Plan.Settings.Agents, packet.SizeBytes) * 2;
        _broadcastAt = context.Now;
        context.Broadcast(work.Contacts.InReach(context), packet);
        context.CountNegotiationUntil(NextRound(context));
    }

    /// <summary>
    /// The start of the next round. Round lengths are power-of-two multiples of the message delay, so that peers whose
    /// messages differ in size still have round boundaries in common.
    /// </summary>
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

    /// <summary>
    /// Wraps a deep copy of a message. The original may refer to a list that its sender keeps changing, and only
    /// receivers in the same process would see those changes.
    /// </summary>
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
