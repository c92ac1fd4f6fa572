using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Ground;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Negotiation;

namespace TaskSwarm.FormationFlight.Visits;

/// <summary>
/// Calls for bids on the waiting points. No drone is in two calls at once, so each bid reflects all earlier awards. A
/// small fleet gets one call at a time, and a large fleet many in parallel.
/// </summary>
internal sealed class PointCalls(FlightPlan plan, Fleet fleet, ContractNetInitiator contracts, PointBook book)
{
    private const int MaxPassed = 4;

    /// <summary>The flight time that the station assumes between two points, s.</summary>
    private const double UsualWaySeconds = 8;

    /// <summary>The drones that are called for each point whose call is pending.</summary>
    private readonly SortedDictionary<int, AgentId[]> _pending = [];
    private readonly SortedSet<AgentId> _called = [];

    /// <summary>The points whose last call had no winner. Their next call goes to all drones.</summary>
    private readonly SortedSet<int> _unsold = [];

    public bool IsCalling => _pending.Count > 0;

    public IReadOnlyList<AgentId> CalledFor(int point) => _pending.GetValueOrDefault(point) ?? [];

    /// <summary>Notes that a point's call is over, if it had one.</summary>
    public void End(int point, bool isPutOff = false)
    {
        if (_pending.Remove(point, out AgentId[]? bidders))
        {
            _called.ExceptWith(bidders);
        }

        _unsold.Remove(point);
        _unsold.UnionWith(isPutOff ? [point] : []);
    }

    /// <summary>
    /// Starts calls for the waiting points. A point whose bidders are in other calls lets the next few points go first.
    /// </summary>
    public void CallForWaiting(AgentContext context)
    {
        bool isSmall = plan.DronesOf(book.Leg).Count <= FlightPlanner.MaxCalled;
        int passed = 0;
        while (passed < MaxPassed && !(IsCalling && isSmall)
            && book.Waiting.Skip(passed).FirstOrDefault(-1) is >= 0 and int point)
        {
            AgentId[] bidders = BiddersFor(point);
            if (_called.Overlaps(bidders))
            {
                // Let nothing overtake a call to all drones, or it would never get its turn.
                passed = _unsold.Contains(point) ? MaxPassed : passed + 1;
                continue;
            }

            book.Take(point);
            _pending[point] = bidders;
            _called.UnionWith(bidders);
            contracts.CallFor(context, book.Leg.TaskOf(point));
        }
    }

    private AgentId[] BiddersFor(int point)
    {
        VisitLeg leg = book.Leg;
        int[] able =
            [.. fleet.FreeFor(leg).Where(drone => book.MayTake(drone, point)).Select(static drone => drone.Index)];
        double secondsPerPoint = UsualWaySeconds + (leg.SecondsOfStays / leg.Points.Count);
        double SecondsOf(int drone) => (secondsPerPoint * book.LoadOf(plan.Drones[drone]))
            + (fleet.PositionOf(plan.Drones[drone]).DistanceTo(leg.Points[point].At) / plan.CruiseSpeed);
        IEnumerable<int> holders = leg.Map.Around(point).Select(near => book.HolderOf(near).Index);
        return [.. (_unsold.Contains(point) ? able : BidderShortlist.Of(able, holders, SecondsOf))
            .Select(drone => plan.Drones[drone])];
    }
}
