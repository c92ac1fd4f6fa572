using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Runs;

/// <summary>Serialises messages in transit to a region of another process.</summary>
internal static class EnvelopeCodec
{
    /// <summary>Numbers are written as differences from the previous message.</summary>
    public static void Write(StateWriter writer, ReadOnlySpan<Envelope> envelopes, SimTime from)
    {
        writer.Write(envelopes.Length);
        IMessage? before = null;
        int receiver = 0;
        int sender = 0;
        long sequence = 0;
        foreach (ref readonly Envelope envelope in envelopes)
        {
            // A broadcast, such as a call for proposals, shares one payload object, which is written once.
            bool same = ReferenceEquals(envelope.Payload, before);
            writer.Write(((envelope.Time.Micros - from.Micros) << 1) | (same ? 1L : 0));
            writer.Write(envelope.Receiver.Index - receiver);
            writer.Write(envelope.Sender.Index - sender);
            writer.Write(envelope.Sequence - sequence);
            receiver = envelope.Receiver.Index;
            sender = envelope.Sender.Index;
            sequence = envelope.Sequence;
            if (!same)
            {
                RecordTypes.Write(writer, envelope.Payload);
                before = envelope.Payload;
            }
        }
    }

    public static void Read(StateReader reader, SimTime from, EventQueue queue)
    {
        IMessage? before = null;
        int receiver = 0;
        int sender = 0;
        long sequence = 0;
        for (int left = reader.ReadInt32(); left > 0; left--)
        {
            long head = reader.ReadInt64();
            receiver += reader.ReadInt32();
            sender += reader.ReadInt32();
            sequence += reader.ReadInt64();
            if ((head & 1) == 0)
            {
                before = (IMessage)RecordTypes.Read(reader);
            }

            queue.Push(new Envelope(
                new SimTime(from.Micros + (head >> 1)), new AgentId(receiver), new AgentId(sender), sequence,
                before!));
        }
    }
}
