using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>The undecided calls that come before another, while the pending calls are gone through in their order.
/// </summary>
/// <param name="ordersRenewals">Whether renewals that were sent together are decided in order, like first rounds. That
/// matters if they ask several bidders, for which they then compete.</param>
internal sealed class EarlierCalls(bool ordersRenewals)
{
    private readonly Dictionary<AgentId, List<TaskSpec>> _waiting = [];

    /// <summary>Of the latest calls whose first answers are missing: when they were sent, and their shortest round
    /// trip.</summary>
    private (SimTime At, SimDuration RoundTrip)? _unanswered;

    public void Add(OpenTask open)
    {
        CallState call = open.Call!;
        if (call.Favourite != AgentId.None)
        {
            _waiting.GetOrAdd(call.Favourite, static _ => []).Add(open.Task);
        }

        bool keepsItsTurn = call.Favourite == AgentId.None || (ordersRenewals && call.Renewing.Count > 0);
        if (keepsItsTurn && !call.IsClosed && open.Awaited.Count > call.Slow.Count && !AreDueBefore(call))
        {
            _unanswered = (call.Stamp.At, call.RoundTrip);
        }
    }

    /// <summary>The tasks that wait for a bid of an agent.</summary>
    public IReadOnlyList<TaskSpec> WaitingFor(AgentId agent) => _waiting.GetValueOrDefault(agent) ?? [];

    /// <summary>Whether one was sent together with a call, and only jitter or loss has delayed its answers. It is then
    /// decided first, since the host has chosen the order.</summary>
    public bool AreDueBefore(CallState call) =>
        _unanswered is var (at, roundTrip) && at == call.Stamp.At && roundTrip <= call.RoundTrip;
}
