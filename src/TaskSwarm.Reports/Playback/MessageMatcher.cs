using TaskSwarm.Kernel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Reports.Accounts;

namespace TaskSwarm.Reports.Playback;

/// <summary>A sent message, or something else that passed between two agents. Its kind is a number among the words of
/// its reader; its task is -1 for none.</summary>
internal sealed record MatchedMessage(SimTime Sent, AgentId From, AgentId To, byte Kind, int Task)
{
    /// <summary>When it was received; <see cref="SimTime.Never"/> if it was lost or is on its way.</summary>
    public SimTime Received { get; set; } = SimTime.Never;

    /// <summary>The cost of a bid; NaN for other messages.</summary>
    public float Bid { get; init; } = float.NaN;
}

/// <summary>Matches sent negotiation messages with their receipts. Messages of one conversation, or of one type if they
/// have none, are told apart only by time: a receipt belongs to the first of them that is not overdue, or else to the
/// last that can have arrived.</summary>
internal sealed class MessageMatcher(NetworkModel network, MessageFates fates)
{
    private readonly Dictionary<Key, List<MatchedMessage>> _open = [];

    /// <summary>The number of conversations with messages on their way.</summary>
    public int Open => _open.Count;

    public MatchedMessage Send(in MessageRecord record, byte kind)
    {
        var key = Key.Of(record);
        var message = new MatchedMessage(record.Time, record.Agent, record.Peer, kind, key.Task)
        {
            Bid = record.Message is Propose bid and not ProposeOffer { Offer: not null } ? (float)bid.Cost : float.NaN,
        };
        _open.GetOrAdd(key, static _ => new List<MatchedMessage>(1)).Add(message);
        return message;
    }

    /// <summary>The message that a receipt belongs to; null if it is unknown.</summary>
    public MatchedMessage? Receive(in MessageRecord record)
    {
        var key = Key.Of(record);
        if (!_open.TryGetValue(key, out List<MatchedMessage>? sent) || IndexOfArrival(sent, record.Time) is not int i)
        {
            return null;
        }

        MatchedMessage message = sent[i];
        message.Received = record.Time;
        sent.RemoveAt(i);
        if (sent.Count == 0)
        {
            _open.Remove(key);
        }

        return message;
    }

    /// <summary>The messages that can no longer arrive, in the order of sending.</summary>
    public MatchedMessage[] Lost(SimTime now, bool forget)
    {
        MatchedMessage[] lost = [.. InOrder(message => IsLost(message, now))];
        if (forget)
        {
            foreach (Key key in _open.Keys.ToArray())
            {
                Forget(key, message => IsLost(message, now));
            }
        }

        return lost;
    }

    /// <summary>The messages that may still arrive, in the order of sending.</summary>
    public IEnumerable<MatchedMessage> OnTheirWay(SimTime now) => InOrder(message => !IsLost(message, now));

    public void Clear() => _open.Clear();

    private int? IndexOfArrival(List<MatchedMessage> sent, SimTime at)
    {
        int? last = null;
        for (int i = 0; i < sent.Count; i++)
        {
            // What a peer tells itself arrives at once.
            if (sent[i].From != sent[i].To && sent[i].Sent + network.Lookahead > at)
            {
                continue;
            }

            if (sent.Count == 1 || !IsLost(sent[i], at))
            {
                return i;
            }

            last = i;
        }

        return last;
    }

    /// <summary>A message to an agent that is down still arrives if the agent is up again in time.</summary>
    private bool IsLost(MatchedMessage message, SimTime now) =>
        fates.Of(message.From, message.To, message.Sent, now) switch
        {
            MessageFate.OnItsWay => false,
            MessageFate.ReceiverDown => fates.DueOf(message.From, message.To, message.Sent) < now,
            _ => true,
        };

    private IEnumerable<MatchedMessage> InOrder(Func<MatchedMessage, bool> which) => _open.Values
        .SelectMany(sent => sent).Where(which)
        .OrderBy(m => m.Sent).ThenBy(m => m.From).ThenBy(m => m.To).ThenBy(m => m.Task);

    private void Forget(in Key key, Predicate<MatchedMessage> which)
    {
        if (_open.TryGetValue(key, out List<MatchedMessage>? sent) && sent.RemoveAll(which) > 0 && sent is [])
        {
            _open.Remove(key);
        }
    }

    /// <summary>What a sent message and its receipt have in common.</summary>
    private readonly record struct Key(int From, int To, Type Type, int Task, int Announcement, int Round)
    {
        public static Key Of(in MessageRecord record)
        {
            (int from, int to) = record.IsSent
                ? (record.Agent.Index, record.Peer.Index)
                : (record.Peer.Index, record.Agent.Index);
            return record.Message is ContractNetMessage { Conversation: var conversation } message
                ? new Key(
                    from, to, message.GetType(), conversation.Task.Number, conversation.Announcement, message.Round)
                : new Key(from, to, record.Message.GetType(), -1, 0, (record.Message as DataTransfer)?.Bytes ?? 0);
        }
    }
}
