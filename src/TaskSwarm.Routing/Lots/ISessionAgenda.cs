using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Routing.Lots;

/// <summary>What a strategy of a kind negotiates in a <see cref="MarketSession"/>: when and for which tasks, by which
/// steps, and what is awarded in the end.</summary>
internal interface ISessionAgenda : IStrategyPart
{
    /// <summary>That of the present session, or of the last one.</summary>
    PlanNegotiation Negotiation { get; }

    /// <summary>Whether a session may begin now. If not, the changes are kept for later.</summary>
    bool IsReady(AgentContext context) => true;

    /// <summary>Opens the <see cref="Negotiation"/>; false if the changes call for no session.</summary>
    bool TryOpen(AgentContext context, AllocationChange changes);

    /// <summary>Reads a reply before the negotiation takes it. It may be repeated or late.</summary>
    void Note(int agent, RoundReply reply);

    /// <summary>Handles a timer that is not the session's watchdog; true if the session can advance.</summary>
    bool OnTimer(IMessage tag) => false;

    /// <summary>Takes the next step, while the negotiation is idle, and adds any decision that cannot wait.</summary>
    /// <returns>False if the session is over.</returns>
    bool TryStep(AgentContext context, List<Decision> decisions);

    /// <summary>Records the session that has just ended, and awards what it has agreed on.</summary>
    /// <param name="context">The initiator's context.</param>
    /// <param name="began">When the session began.</param>
    /// <param name="traffic">Its calls and replies, and the messages between the agents.</param>
    /// <param name="decisions">Takes the decisions that a <see cref="Dispatcher"/> is to carry out.</param>
    void Conclude(AgentContext context, SimTime began, Volume traffic, List<Decision> decisions);
}
