using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Routing.Lots;

/// <summary>Addresses the messages and timers of a <see cref="MarketSession"/>, and knows how long messages take.
/// </summary>
internal interface ISessionLink : IStrategyPart
{
    /// <summary>The usual deadline of a call.</summary>
    SimDuration ReplyWithin { get; }

    /// <summary>The longest delay of a message, without its airtime.</summary>
    SimDuration TalkTime { get; }

    /// <summary>Whether calls leave as they are made. If not, they wait for <see cref="MarketSession.SendCalls"/>.
    /// </summary>
    bool SendsAtOnce { get; }

    /// <summary>How long the radio needs for the calls of the present step, or for their replies.</summary>
    SimDuration AirtimeOf(AgentContext context, RoundInitiator rounds);

    void Send(AgentContext context, int agent, RoundCall call);

    /// <summary>The reply in a message; null if it has none for this session.</summary>
    (int Agent, RoundReply Reply)? Read(AgentId sender, IMessage message);

    /// <summary>Sets the timer at which the session checks for lost messages.</summary>
    void SetWatchdog(AgentContext context, SimDuration delay);

    /// <summary>Takes a timer that has fired; true if it is this session's watchdog.</summary>
    bool TakeWatchdog(IMessage tag);

    /// <summary>Called when the timers are lost.</summary>
    void OnRestart()
    {
    }
}
