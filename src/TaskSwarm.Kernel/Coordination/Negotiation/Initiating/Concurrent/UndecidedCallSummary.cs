using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>Summarises the undecided calls that precede the current call, during one pass over the pending calls.
/// </summary>
/// <param name="ordersRenewals">Whether renewal rounds that were sent together are decided in order, like first rounds.
/// That matters if they ask several bidders, since the tasks then compete for those bidders.</param>
internal sealed class UndecidedCallSummary(bool ordersRenewals)
{
    private readonly Dictionary<AgentId, List<TaskSpec>> _waiting = [];

    /// <summary>The send time and shortest round trip of the latest earlier call that still awaits answers from its
    /// near bidders.</summary>
    private (SimTime At, SimDuration RoundTrip)? _unanswered;

    public void Add(OpenTask open)
    {
        CallState call = open.LastCall.Concurrent!;
        if (call.Favourite != AgentId.None)
        {
            _waiting.GetOrAdd(call.Favourite, static _ => []).Add(open.Task);
        }

        bool keepsItsTurn = call.Favourite == AgentId.None || (ordersRenewals && call.Renewing.Count > 0);
        if (keepsItsTurn && !call.IsClosed && open.Call.Awaited.Count > call.Slow.Count && !AreDueBefore(call))
        {
            _unanswered = (call.Stamp.At, call.RoundTrip);
        }
    }

    /// <summary>The earlier tasks that wait for a bid from the given agent.</summary>
    public IReadOnlyList<TaskSpec> WaitingFor(AgentId agent) => _waiting.GetValueOrDefault(agent) ?? [];

    /// <summary>Whether an earlier call was sent at the same time as <paramref name="call"/>, and only jitter or loss
    /// has delayed its answers. The earlier call is then decided first, to keep the order that the host has chosen.
    /// </summary>
    public bool AreDueBefore(CallState call) =>
        _unanswered is var (at, roundTrip) && at == call.Stamp.At && roundTrip <= call.RoundTrip;
}
