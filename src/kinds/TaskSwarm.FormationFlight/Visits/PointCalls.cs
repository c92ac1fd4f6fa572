using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Ground;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Negotiation;

namespace TaskSwarm.FormationFlight.Visits;

/// <summary>Calls for bids on the waiting points. No drone is in two calls at once, so each bid knows the awards
/// before it: a small fleet gets one call after the other, and a large one many side by side.</summary>
internal sealed class PointCalls(FlightPlan plan, Fleet fleet, ContractNetInitiator contracts, PointBook book)
{
    private const int MaxPassed = 4;

    /// <summary>What the station takes the way between two points for, s.</summary>
    private const double UsualWaySeconds = 8;

    /// <summary>The drones that are called for each point whose call is pending.</summary>
    private readonly SortedDictionary<int, AgentId[]> _pending = [];
    private readonly SortedSet<AgentId> _called = [];

    /// <summary>The points whose last call has had no winner. The next goes to all.</summary>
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

    /// <summary>A point whose drones are in other calls lets the next few go first.</summary>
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
                // A call to all would never get its turn.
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
        return [.. (_unsold.Contains(point) ? able : CalledDrones.Of(able, holders, SecondsOf))
            .Select(drone => plan.Drones[drone])];
    }
}
