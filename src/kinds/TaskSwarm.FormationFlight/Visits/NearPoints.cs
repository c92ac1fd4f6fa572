using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Visits;

/// <summary>
/// Makes drones take turns at points that are too close together for two drones, using only the positions that they
/// broadcast anyway. The drone nearest to a point goes first, so there is no deadlock.
/// </summary>
internal sealed class NearPoints(FlightPlan plan)
{
    /// <summary>A waiting drone keeps this many times the guard's comfort distance from its point.</summary>
    private const double Standoff = 2.2;

    /// <summary>A drone that approaches a point more slowly than this is taken not to be flying to it, m/s.</summary>
    private const double Approaching = 0.3;

    /// <summary>
    /// The wait for another drone ends this long after the longest nearby stay, s. That drone may be at a point only by
    /// chance.
    /// </summary>
    private const double ExtraWaitSeconds = 30;
    private const int Directions = 12;

    private TaskId _goal;

    /// <summary>The points that are too near to the goal.</summary>
    private int[] _others = [];
    private Vec3? _place;
    private (AgentId Drone, SimTime Since) _awaited = (AgentId.None, SimTime.Zero);

    private VisitLeg Leg => (VisitLeg)plan.LegOf(_goal);

    private Vec3 Goal => plan.PointOf(_goal)!.At;

    private double Radius => Standoff * plan.Guard!.Comfort;

    public void Begin(TaskId goal)
    {
        _goal = goal;
        _others = plan.Drones.Count > 1 ? Leg.TooNear(Leg.IndexOf(goal), plan.Guard) : [];
        _place = null;
        _awaited = (AgentId.None, SimTime.Zero);
    }

    /// <summary>Where the drone waits in this tick; null if it may fly to its point.</summary>
    /// <param name="context">The drone's context.</param>
    /// <param name="body">The drone.</param>
    /// <param name="isEarly">Whether its stay may not begin yet.</param>
    public Vec3? WaitingPlace(AgentContext context, DroneBody body, bool isEarly)
    {
        bool waits = _others.Length > 0 && plan.Guard is not null && (isEarly || HasToWait(context, body));
        _place = waits ? _place ?? PlaceAround(body.Estimate.Position) : null;
        return _place;
    }

    /// <summary>Where a drone that gives its point up is out of the way; null if it is already.</summary>
    public Vec3? WayOutOf(Vec3 position) =>
        _others.Length > 0 && plan.Guard is not null && position.DistanceTo(Goal) < Radius
            ? PlaceAround(position)
            : null;

    private bool HasToWait(AgentContext context, DroneBody body)
    {
        (double, AgentId) own = (Leg.Map.NearestTo(body.Estimate.Position).Distance, context.Self);
        (double Metres, AgentId Drone) first = body.Around.Drones
            .Select(other => (Metres: MetresToNeighbour(other), Drone: other.Id)).Append(own).Min();
        if (first.Drone == context.Self)
        {
            return false;
        }

        _awaited = first.Drone == _awaited.Drone ? _awaited : (first.Drone, context.Now);
        double longest = _others.Max(other => Leg.Points[other].Stay.Seconds);
        return (context.Now - _awaited.Since).Seconds <= longest + ExtraWaitSeconds;
    }

    /// <summary>
    /// Another drone's distance from the goal or a conflicting point; infinite unless it is at or approaching one.
    /// </summary>
    private double MetresToNeighbour(Contact other)
    {
        (int point, double metres) = Leg.Map.NearestTo(other.Body.Position);
        Vec3 way = Leg.Points[point].At - other.Body.Position;
        bool isBound = metres < 2 * VisitPilot.ReachIn(plan)
            || (metres < Radius && other.Body.Velocity.Dot(way.Normalized()) > Approaching * plan.Scale);
        bool isNear = _others.Contains(point) || point == Leg.IndexOf(_goal);
        return isBound && other is { IsAirborne: true, IsDown: false } && isNear
            ? metres
            : double.PositiveInfinity;
    }

    private Vec3 PlaceAround(Vec3 position) => Polygon.Inscribed(Goal, Radius, Directions)
        .Where(plan.Airspace.IsFree).DefaultIfEmpty(position)
        .MinBy(place => (Leg.Map.NearestTo(place).Distance < plan.Guard!.Comfort, place.DistanceTo(position)));
}
