using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Runs;

/// <summary>What agents have spent on calls, bids and awards.</summary>
/// <param name="Messages">The messages sent, including lost ones; a broadcast counts once for each receiver.</param>
/// <param name="Unstored">Those of the messages that readers and stores do not get.</param>
/// <param name="Bytes">The size of the messages; on a shared channel, a broadcast counts once.</param>
/// <param name="Waited">The time spent waiting for replies, or for the next round.</param>
internal readonly record struct NegotiationCost(long Messages, long Unstored, long Bytes, SimDuration Waited)
{
    /// <summary>The cost of two sets of agents. They negotiate in parallel, so the longer wait counts.</summary>
    public NegotiationCost Beside(NegotiationCost other) => new(
        Messages + other.Messages, Unstored + other.Unstored, Bytes + other.Bytes,
        Waited > other.Waited ? Waited : other.Waited);
}

/// <summary>Measures the <see cref="NegotiationCost"/> of one agent. It lives in the agent's cell, so it outlasts
/// crashes, is saved in snapshots, and does not depend on the regions.</summary>
internal sealed class NegotiationMeter
{
    private long _messages;
    private long _unstored;
    private long _bytes;
    private SimDuration _waited;
    private SimTime _calledAt = SimTime.Never;

    /// <summary>The end of the last wait, so that waits which overlap count once.</summary>
    private SimTime _waitedUntil;

    public NegotiationCost Cost => new(_messages, _unstored, _bytes, _waited);

    /// <summary>The meter of an agent that has ended in another process.</summary>
    public static NegotiationMeter Of(NegotiationCost cost) =>
        new() { _messages = cost.Messages, _unstored = cost.Unstored, _bytes = cost.Bytes, _waited = cost.Waited };

    public void OnSent(SimTime now, IMessage message, long bytes, bool isCall)
    {
        _messages++;
        _unstored += message is INegotiationMessage or INegotiationWrapper ? 0 : 1;
        _bytes += bytes;
        if (isCall)
        {
            _calledAt = now;
        }
    }

    public void OnReceived(SimTime now, IMessage message, bool isLeader)
    {
        if (_calledAt == SimTime.Never)
        {
            return;
        }

        NegotiationRole role = message.NegotiationRole;
        if (role == NegotiationRole.Reply || (role == NegotiationRole.ByDirection && isLeader))
        {
            Wait(_calledAt, now);
        }
    }

    public void Wait(SimTime from, SimTime until)
    {
        if (until > _waitedUntil)
        {
            _waited += until - SimTime.Max(from, _waitedUntil);
            _waitedUntil = until;
        }
    }
}
