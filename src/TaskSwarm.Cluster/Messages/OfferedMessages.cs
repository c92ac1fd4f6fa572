using System.Collections.Concurrent;

namespace TaskSwarm.Cluster.Messages;

/// <summary>Stands for a large message, whose fragments the receiver asks for one by one.</summary>
internal sealed record MessageOffer(long Id, int Count) : ClusterMessage;

/// <summary>To the sender of a <see cref="MessageOffer"/>: send this fragment.</summary>
internal sealed record AskFragment(long Id, int Index) : ClusterMessage;

/// <summary>The large messages that this process has offered. A message object that is sent again has the same offer,
/// so repeating it costs neither time nor traffic. Thread-safe.</summary>
internal static class OfferedMessages
{
    /// <summary>How long sender and receiver keep a message after its last use.</summary>
    public static readonly TimeSpan Life = TimeSpan.FromSeconds(20);

    private static readonly ConcurrentDictionary<long, Offered> ById = [];

    private static readonly ConcurrentDictionary<ClusterMessage, Offered> ByMessage =
        new(ReferenceEqualityComparer.Instance);

    /// <returns>Null if this object has not been offered lately.</returns>
    public static MessageOffer? Find(ClusterMessage message) => Use(ByMessage.GetValueOrDefault(message))?.Offer;

    public static MessageOffer Add(ClusterMessage message, long id, byte[] bytes)
    {
        void Forget(object? state)
        {
            ByMessage.TryRemove(message, out _);
            ById.TryRemove(id, out _);
        }

        var offer = new MessageOffer(id, MessageFragment.CountOf(bytes.Length));
        var offered = new Offered(offer, bytes, new Timer(Forget));
        ById[id] = offered;
        ByMessage[message] = offered;
        Use(offered);
        return offer;
    }

    /// <returns>Null if there is no such fragment, or the message is forgotten.</returns>
    public static MessageFragment? Find(AskFragment ask) =>
        Use(ById.GetValueOrDefault(ask.Id)) is Offered offered && (uint)ask.Index < (uint)offered.Offer.Count
            ? MessageFragment.Of(ask.Id, offered.Bytes, ask.Index)
            : null;

    private static Offered? Use(Offered? offered)
    {
        offered?.Expiry.Change(Life, Timeout.InfiniteTimeSpan);
        return offered;
    }

    private sealed record Offered(MessageOffer Offer, byte[] Bytes, Timer Expiry);
}
