using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Routing.Lots;

/// <summary>The link of a dispatcher, which holds one session at a time. Its calls need no label, and all its sessions
/// share one watchdog.</summary>
/// <param name="addressOf">The address of an agent of the market.</param>
/// <param name="agentAt">The inverse of <paramref name="addressOf"/>.</param>
/// <param name="replyWithin">See <see cref="ISessionLink.ReplyWithin"/>.</param>
/// <param name="talkTime">See <see cref="ISessionLink.TalkTime"/>.</param>
internal sealed class DispatcherSessionLink(
    Func<int, AgentId> addressOf, Func<AgentId, int> agentAt, SimDuration replyWithin, SimDuration talkTime)
    : ISessionLink
{
    private bool _isWatching;

    /// <summary>The size of the largest reply so far, including replies that came too late.</summary>
    private int _replyBytes;

    public SimDuration ReplyWithin => replyWithin;

    public SimDuration TalkTime => talkTime;

    /// <summary>Calls depend on the awards that the dispatcher has yet to send.</summary>
    public bool SendsAtOnce => false;

    public SimDuration AirtimeOf(AgentContext context, RoundInitiator rounds) =>
        rounds.AirtimeOfStep(context, addressOf, _replyBytes);

    public void Send(AgentContext context, int agent, RoundCall call) => context.Send(addressOf(agent), call);

    public (int Agent, RoundReply Reply)? Read(AgentId sender, IMessage message)
    {
        if (message is not RoundReply reply)
        {
            return null;
        }

        _replyBytes = Math.Max(_replyBytes, reply.SizeBytes);
        return (agentAt(sender), reply);
    }

    public void SetWatchdog(AgentContext context, SimDuration delay)
    {
        if (!_isWatching)
        {
            _isWatching = true;
            context.Schedule(delay, new WatchdogTag());
        }
    }

    public bool TakeWatchdog(IMessage tag)
    {
        _isWatching &= tag is not WatchdogTag;
        return tag is WatchdogTag;
    }

    public void OnRestart() => _isWatching = false;

    private sealed record WatchdogTag : IUnrecordedMessage, IStrategyPart;
}
