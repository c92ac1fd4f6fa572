using System.Buffers;
using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Protocols;

/// <summary>
/// Resends messages until their receivers confirm them (at-least-once delivery); owned by the sending agent. The
/// receiver must confirm every copy with its own reply that carries the message's key, and act only on the first copy.
/// </summary>
/// <typeparam name="TKey">Identifies a message, for instance the number of its task.</typeparam>
/// <param name="name">A constant name; distinguishes several senders of one agent.</param>
public sealed class ConfirmedSender<TKey>(string name = "")
    where TKey : notnull
{
    private readonly SortedDictionary<TKey, SentMessage> _sent = [];
    private readonly SortedDictionary<long, TKey> _due = [];
    private long _number;

    /// <summary>The keys of the unconfirmed messages, in ascending order.</summary>
    public IReadOnlyCollection<TKey> Unconfirmed => _sent.Keys;

    /// <summary>How often a message has been sent; 0 if there is no unconfirmed one with the key.</summary>
    public int TimesOf(TKey key) => _sent.TryGetValue(key, out SentMessage? sent) ? sent.Times : 0;

    /// <summary>Sends a message, to be repeated after <paramref name="patience"/>; replaces an unconfirmed one with the
    /// same key.</summary>
    public void Send(AgentContext context, TKey key, AgentId to, IMessage message, SimDuration patience) =>
        Send(context, key, to, message, new ResendPolicy(patience));

    /// <summary>Sends a message, to be repeated by a policy; replaces an unconfirmed one with the same key.</summary>
    public void Send(AgentContext context, TKey key, AgentId to, IMessage message, ResendPolicy policy) =>
        Send(context, key, new SentMessage(to, message, policy));

    /// <summary>Stops repeating a message: it is confirmed, or no longer needed.</summary>
    /// <returns>Whether it was unconfirmed.</returns>
    public bool Confirm(TKey key) => _sent.Remove(key, out SentMessage? sent) && _due.Remove(sent.Number);

    /// <summary>Stops repeating all messages.</summary>
    public void Clear()
    {
        _sent.Clear();
        _due.Clear();
    }

    /// <summary>Repeats the message that is due, if the timer is this sender's.</summary>
    public void OnTimer(AgentContext context, IMessage tag)
    {
        if (IsOverdue(tag, out TKey? key))
        {
            Repeat(context, key);
        }
    }

    /// <summary>
    /// Checks whether a timer marks a message as overdue. For owners that decide themselves whether to repeat the
    /// message, to send another with its key, or to give up.
    /// </summary>
    /// <param name="tag">Any timer of the owner.</param>
    /// <param name="key">The key of the overdue message.</param>
    /// <returns>Whether the timer is this sender's and its message still unconfirmed.</returns>
    public bool IsOverdue(IMessage tag, [MaybeNullWhen(false)] out TKey key)
    {
        key = default;
        return tag is ResendTimer { Subject: SentCopy copy } && copy.Name == name
            && _due.TryGetValue(copy.Number, out key);
    }

    /// <summary>Sends an unconfirmed message again.</summary>
    public void Repeat(AgentContext context, TKey key) => Send(context, key, _sent[key]);

    /// <summary>Sends an unconfirmed message again, with the content that it would have now.</summary>
    public void Repeat(AgentContext context, TKey key, IMessage updated) =>
        Send(context, key, _sent[key] with { Message = updated });

    /// <summary>Repeats all unconfirmed messages after a restart of the owner, which loses the timers.</summary>
    public void OnRestart(AgentContext context)
    {
        foreach (TKey key in _sent.Keys.ToArray())
        {
            Repeat(context, key);
        }
    }

    /// <summary>Whether a timer is this sender's, also if its message has been confirmed.</summary>
    internal bool Owns(IMessage tag) => tag is ResendTimer { Subject: SentCopy copy } && copy.Name == name;

    private void Send(AgentContext context, TKey key, SentMessage message)
    {
        Confirm(key);
        _number++;
        _sent[key] = message with { Number = _number, Times = message.Times + 1 };
        _due[_number] = key;
        context.Send(message.To, message.Message);
        new ResendTimer(new SentCopy(name, _number), message.Policy, message.Times).Set(context);
    }
}

internal sealed record SentMessage(AgentId To, IMessage Message, ResendPolicy Policy)
{
    /// <summary>The number of the message's latest copy, which the timer carries.</summary>
    public long Number { get; init; }

    public int Times { get; init; }
}

internal sealed record SentCopy(string Name, long Number) : IUnrecordedMessage;
