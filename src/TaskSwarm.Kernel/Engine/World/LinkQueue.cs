using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.World;

/// <summary>The queue of a link with limited bandwidth. Messages leave in the order in which they were sent, except
/// that an <see cref="IUrgentMessage"/> does not wait for a large one.</summary>
/// <param name="BusyUntil">When all messages will have left.</param>
/// <param name="LargeUntil">When the last large message will have left.</param>
/// <param name="UrgentUntil">When the messages that overtake it will have left.</param>
internal readonly record struct LinkQueue(SimTime BusyUntil, SimTime LargeUntil, SimTime UrgentUntil)
{
    /// <summary>The most bytes in one packet, as in Ethernet. A longer message is large.</summary>
    public const int PacketBytes = 1500;

    public static MessageClass ClassOf(IMessage message, int bytes)
    {
        if (message is IUrgentMessage)
        {
            return MessageClass.Urgent;
        }

        return bytes > PacketBytes ? MessageClass.Large : MessageClass.Small;
    }

    /// <summary>Adds a message. One that overtakes delays only later messages, since the arrivals of earlier ones are
    /// already fixed.</summary>
    /// <returns>The new queue, and when the message begins to leave.</returns>
    public (LinkQueue Queue, SimTime Start) With(SimTime now, SimDuration airtime, MessageClass kind)
    {
        var start = SimTime.Max(BusyUntil, now);
        LinkQueue next = this with { BusyUntil = start + airtime };
        if (kind == MessageClass.Urgent && SimTime.Max(now, UrgentUntil) is var gap && gap < LargeUntil)
        {
            return (next with { UrgentUntil = gap + airtime }, gap);
        }

        return (kind == MessageClass.Large ? next with { LargeUntil = next.BusyUntil } : next, start);
    }
}

/// <summary>How a <see cref="LinkQueue"/> treats a message.</summary>
internal enum MessageClass
{
    Small,
    Large,
    Urgent,
}
