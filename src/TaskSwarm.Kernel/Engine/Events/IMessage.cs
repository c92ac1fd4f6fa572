using System.ComponentModel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Events;

/// <summary>
/// A message to another agent, or the tag of an agent's own timer. Implementations are immutable records: inside a
/// process the object itself is passed, not a copy. Small messages sent in large numbers can be record structs, which
/// take no new memory.
/// </summary>
public interface IMessage
{
    /// <summary>
    /// Size on the simulated wire, headers included; determines the transmission time where bandwidth is finite.
    /// </summary>
    int SizeBytes => 64;

    /// <summary>How the message counts in <c>negotiation.messages</c>, <c>.bytes</c> and <c>.seconds</c>. Implement it
    /// explicitly, or views list it as a field.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    NegotiationRole NegotiationRole => NegotiationRole.None;
}

/// <summary>The part that a message has in allocating tasks.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum NegotiationRole
{
    /// <summary>It does not count: a heartbeat, a report or data.</summary>
    None,

    /// <summary>Its sender waits from now until the last reply.</summary>
    Call,

    /// <summary>A bid or a refusal, for which its receiver has waited since its latest call.</summary>
    Reply,

    /// <summary>It counts, but nobody waits for it, as with an award.</summary>
    Notice,

    /// <summary>A call if a leader sends it, a reply if a leader receives it, and else a notice.</summary>
    ByDirection,
}

/// <summary>
/// A message of a protocol that monitors check: message readers (<see cref="Runs.IMessageReader"/>) receive it when it
/// is sent and when it is handled. Other messages are never passed to readers, which keeps them cheap.
/// </summary>
public interface INegotiationMessage : IMessage
{
    /// <inheritdoc/>
    NegotiationRole IMessage.NegotiationRole => NegotiationRole.ByDirection;
}

/// <summary>A message that is never stored with a window, since it is neither a negotiation message nor a part of one.
/// So such a type can be added or get new fields, and older runs still resume under their own id.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IUnrecordedMessage : IMessage
{
    /// <summary>The messages of an allocation strategy are negotiation, even if they are too many to store.</summary>
    NegotiationRole IMessage.NegotiationRole =>
        this is IStrategyPart ? NegotiationRole.ByDirection : NegotiationRole.None;
}

/// <summary>An act on the environment, such as freeing a place, or its effect. It needs no radio, so it arrives even if
/// its sender is silent.</summary>
internal interface IPhysicalMessage : IMessage;

/// <summary>
/// Wraps a negotiation message with extra information for its receiver. Readers get only the wrapped message.
/// </summary>
internal interface INegotiationWrapper : IUnrecordedMessage
{
    IMessage Content { get; }

    NegotiationRole IMessage.NegotiationRole => Content.NegotiationRole;
}

/// <summary>A sign of life, or the answer to one. It is sent between the packets of large messages, so that an agent is
/// not taken for failed while it sends much data. It overtakes whatever waits behind them.</summary>
internal interface IUrgentMessage : IMessage;

/// <summary>A message that only says again and again how things stand. Views list such messages on request.</summary>
public interface IHeartbeatMessage : IMessage;

/// <summary>A status report that replaces all earlier reports of its sender, and may never be sent again. So while an
/// elected leader's role is vacant, its journal keeps each sender's latest report for the successor.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IStatusMessage : IHeartbeatMessage;

/// <summary>
/// A message that carries data, such as a model or a file, and is shown when a run is watched. Readers and stored runs
/// get a <see cref="DataTransfer"/> instead, since the data would be too much.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IDataMessage : INegotiationMessage
{
    /// <summary>What it carries, in a word or two for users: <c>model</c>; null if nothing, so that it is not recorded.
    /// </summary>
    string? Content { get; }

    /// <inheritdoc/>
    NegotiationRole IMessage.NegotiationRole => NegotiationRole.None;
}

/// <summary>What is recorded of an <see cref="IDataMessage"/>.</summary>
/// <param name="Content">What it carried.</param>
/// <param name="Bytes">Its size on the simulated wire.</param>
internal sealed record DataTransfer(string Content, int Bytes) : INegotiationMessage
{
    /// <inheritdoc/>
    public int SizeBytes => Bytes;

    /// <summary>What is recorded of a message: the message itself, unless it carries data; null for nothing.</summary>
    internal static INegotiationMessage? RecordOf(INegotiationMessage message)
    {
        if (message is not IDataMessage data)
        {
            return message;
        }

        return data.Content is { } content ? new DataTransfer(content, data.SizeBytes) : null;
    }
}

/// <summary>A record that an agent has sent or handled a message. An agent's records show what it knew, in the order in
/// which it learnt it. A lost message has only its sender's record.</summary>
/// <param name="Time">When it was sent or handled.</param>
/// <param name="Agent">The agent that sent or handled it.</param>
/// <param name="IsSent">True if sent, false if received.</param>
/// <param name="Peer">The receiver of a sent message, the sender of a received one.</param>
/// <param name="Message">The message.</param>
public readonly record struct MessageRecord(
    SimTime Time, AgentId Agent, bool IsSent, AgentId Peer, INegotiationMessage Message);

/// <summary>One pending event: a message, timer tag or command. (time, receiver, sender, sequence) is the total order
/// of a run; the sequence is the sender's own count, so no two keys are equal. <c>TimerOf</c> is 0 for a message; for a
/// timer the incarnation (1 and up) of the agent that set it.</summary>
internal record struct Envelope(
    SimTime Time, AgentId Receiver, AgentId Sender, long Sequence, IMessage Payload, int TimerOf = 0)
    : IComparable<Envelope>
{
    /// <summary>Sets the fields in place. Copying a newly created envelope would be slower: the copy waits until the
    /// preceding writes reach the cache.</summary>
    public void Set(SimTime time, AgentId receiver, AgentId sender, long sequence, IMessage payload, int timerOf)
    {
        Time = time;
        Receiver = receiver;
        Sender = sender;
        Sequence = sequence;
        Payload = payload;
        TimerOf = timerOf;
    }

    /// <summary>Copies an envelope field by field. This is faster than an assignment, which compiles to an x86 string
    /// instruction.</summary>
    public void Set(in Envelope other) =>
        Set(other.Time, other.Receiver, other.Sender, other.Sequence, other.Payload, other.TimerOf);

    /// <inheritdoc cref="Runs.MessageBoxPool.Keep"/>
    public readonly Envelope Keep() => this with { Payload = Runs.MessageBoxPool.Keep(Payload) };

    public readonly int CompareTo(Envelope other)
    {
        int byTime = Time.Micros.CompareTo(other.Time.Micros);
        if (byTime != 0)
        {
            return byTime;
        }

        int byReceiver = Receiver.Index.CompareTo(other.Receiver.Index);
        return byReceiver != 0 ? byReceiver : CompareForReceiver(other);
    }

    /// <summary>Whether <paramref name="a"/> comes first in the order of <see cref="CompareTo"/>, without copying
    /// either envelope.</summary>
    internal static bool IsBefore(in Envelope a, in Envelope b)
    {
        if (a.Time.Micros != b.Time.Micros)
        {
            return a.Time.Micros < b.Time.Micros;
        }

        return a.Receiver.Index != b.Receiver.Index
            ? a.Receiver.Index < b.Receiver.Index
            : a.CompareForReceiver(b) < 0;
    }

    private readonly int CompareForReceiver(in Envelope other)
    {
        int bySender = Sender.Index.CompareTo(other.Sender.Index);
        return bySender != 0 ? bySender : Sequence.CompareTo(other.Sequence);
    }
}

/// <summary>Identifies a pending timer of one agent, for cancelling it.</summary>
/// <param name="Sequence">The agent's sequence number of the timer.</param>
public readonly record struct TimerId(long Sequence);
