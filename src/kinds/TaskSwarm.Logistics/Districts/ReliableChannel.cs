using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Logistics.Reauction;

namespace TaskSwarm.Logistics.Districts;

/// <summary>Delivers messages between agents with journals once and in order, despite losses and crashes: all that is
/// unacknowledged is sent again, at doubling intervals.</summary>
internal sealed class ReliableChannel(SimDuration timeout)
{
    private const int MaxDoublings = 6;

    private readonly SortedDictionary<AgentId, Batch> _unacknowledged = [];
    private readonly SortedDictionary<AgentId, int> _received = [];

    public void Send(AgentContext context, AgentId to, IMessage message)
    {
        Batch before = _unacknowledged.GetValueOrDefault(to) ?? new Batch(0, []);
        _unacknowledged[to] = new Batch(before.Total + 1, [.. before.Latest, message]);
        Transmit(context, new RepeatTag(to, before.Total + 1, 0));
    }

    public void OnRestart(AgentContext context)
    {
        foreach (KeyValuePair<AgentId, Batch> open in _unacknowledged.ToList())
        {
            Transmit(context, new RepeatTag(open.Key, open.Value.Total, 0));
        }
    }

    /// <summary>Handles its own messages and timers, and returns what has newly arrived.</summary>
    public IEnumerable<IMessage> Receive(AgentContext context, AgentId sender, IMessage message)
    {
        switch (message)
        {
            case Batch batch:
                int known = _received.GetValueOrDefault(sender);
                _received[sender] = Math.Max(known, batch.Total);
                context.Send(sender, new Receipt(batch.Total));
                return batch.Latest.TakeLast(batch.Total - known);
            case Receipt receipt when _unacknowledged[sender] is var open:
                _unacknowledged[sender] = open with { Latest = [.. open.Latest.TakeLast(open.Total - receipt.Total)] };
                break;
            case RepeatTag repeat:
                Transmit(context, repeat);
                break;
        }

        return [];
    }

    private void Transmit(AgentContext context, RepeatTag tag)
    {
        if (_unacknowledged[tag.To] is { Latest.Count: > 0 } open && open.Total == tag.Total)
        {
            context.Send(tag.To, open);
            context.Schedule(timeout * (1L << Math.Min(tag.Tries, MaxDoublings)), tag with { Tries = tag.Tries + 1 });
        }
    }

    /// <summary>The latest of so many messages to one receiver.</summary>
    private sealed record Batch(int Total, IReadOnlyList<IMessage> Latest) : IUnrecordedMessage
    {
        public int SizeBytes => RoundCall.HeaderBytes + (RoundCall.RequestBytes * Latest.Count);
    }

    private sealed record Receipt(int Total) : IUnrecordedMessage;

    private sealed record RepeatTag(AgentId To, int Total, int Tries) : IUnrecordedMessage;
}
