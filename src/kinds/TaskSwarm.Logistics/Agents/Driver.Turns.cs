using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Plans;
using TaskSwarm.Logistics.Reauction;
using TaskSwarm.Logistics.Routing;
using TaskSwarm.Logistics.Travel;

namespace TaskSwarm.Logistics.Agents;

/// <summary>An option for a vehicle to turn off its current leg before the leg's end.</summary>
/// <param name="Leg">The part of the leg up to the turning point.</param>
/// <param name="Route">The route from the turning point. It begins with the vehicle's current destination.</param>
/// <param name="IsHomeward">Whether the current destination is the end of the tour instead of a stop.</param>
internal sealed record Diversion(RoadLeg Leg, Route Route, bool IsHomeward)
{
    /// <summary>Whether the turn is unnecessary for a new stop sequence, because that sequence still goes to the
    /// vehicle's current destination first.</summary>
    public bool IsNeedlessFor(IReadOnlyList<Stop> stops) => IsHomeward
        ? stops is [] or [{ Kind: StopKind.Reload }, ..]
        : CentralRoutePlanner.IsSame([.. stops.Take(1)], [Route.Stops[0]]);
}

/// <content>Turning off a leg for a new request. That is possible anywhere on a straight line and at street junctions,
/// but not on a trip of a travel matrix. The vehicle keeps its leg until it wins a request that needs the turn.
/// </content>
internal sealed partial class Driver
{
    /// <summary>This many bisection steps locate a point on a 30 km leg to within two millimetres.</summary>
    private const int BisectionSteps = 24;

    /// <summary>A junction is a valid turning point only if the fastest way to it is as long as the leg up to it,
    /// within this many millimetres. On a detour or a bridge that may fail, so several junctions are tried.</summary>
    private const long JunctionTolerance = 10_000;
    private const int JunctionsTried = 6;

    /// <summary>Whether the current leg takes longer than planned. The vehicle then may not turn: a route from the
    /// turning point would ignore the remaining delay, and win back requests just given up because of that delay.
    /// </summary>
    private bool IsHeldUp =>
        Odometer.Arrival - Departure > Route.Vehicle.TripAt(Odometer.Leg.From, Odometer.Leg.To, Departure).Micros;

    /// <summary>The first possible turn after <paramref name="time"/>; null if there is none, or if the route from the
    /// turning point would be infeasible.</summary>
    public Diversion? TurnFrom(long time)
    {
        bool isHeading = IsReturning || (_mode == DriverMode.Driving && Goal is { Kind: not StopKind.Charge });
        if (!isHeading || IsInRound || IsHeldUp || time < Departure || LegUntil(time) is not { } leg)
        {
            return null;
        }

        long at = plan.Traffic.Arrival(leg, _spec.Roads);
        if (at <= time || at >= NextPause)
        {
            return null;
        }

        var route = new Route(Route.Vehicle, StartAfter(leg, at), [.. StopsAhead(), .. Route.Stops]);
        return route.IsFeasible ? new Diversion(leg, route, IsReturning) : null;
    }

    /// <summary>Takes a diversion: the current leg now ends at the turning point, and the route starts there.</summary>
    public void Take(AgentContext context, Diversion turn)
    {
        Enter(DriverMode.Turning);
        _skipsStop = false;
        Current = null;
        bookings.Next = null;
        Odometer.BeginLeg(plan.Traffic.ProgressOn(turn.Leg, _spec.Roads));
        own.Reset(turn.Route.Start, turn.Route.Stops);
        tour.PublishPlace(context);
        SchedulePositionUpdate(context);
        SleepsUntil(context, Odometer.Arrival);
    }

    /// <summary>The part of the leg up to the first turning point that the vehicle reaches after a time.</summary>
    private RoadLeg? LegUntil(long time)
    {
        RoadLeg leg = Odometer.Leg;
        VehicleSpec van = Route.Vehicle;
        StreetWay? way = StreetPathFinder.WayOf(van, leg.From, leg.To, leg.Millimetres);
        if (leg.FreeMicros == 0 || time >= Odometer.Arrival || (way is null && IsInMatrix(leg.To)))
        {
            return null;
        }

        // With random variation, the leg may take less time than was planned.
        double factor = (double)leg.FreeMicros / Math.Max(1, van.TripAt(leg.From, leg.To, Departure).Micros);
        RoadLeg Until(Vec3 place)
        {
            Trip trip = van.TripAt(leg.From, place, Departure);
            return leg with { To = place, Millimetres = trip.Millimetres, FreeMicros = (long)(trip.Micros * factor) };
        }

        bool IsAhead(RoadLeg part) => plan.Traffic.Arrival(part, _spec.Roads) > time;
        if (way is null)
        {
            return Until(FirstOnLine(leg, place => IsAhead(Until(place))));
        }

        return way.JunctionsAfter(Odometer.Progress.DoneAt(time)).Take(JunctionsTried)
            .Select(junction => (Part: Until(junction.At), Length: junction.Done * leg.Millimetres))
            .Where(found => Math.Abs(found.Part.Millimetres - found.Length) < JunctionTolerance && IsAhead(found.Part))
            .Select(found => (RoadLeg?)found.Part).FirstOrDefault();
    }

    /// <summary>Finds by bisection the first point of a straight leg that is still ahead of the vehicle. No formula
    /// gives it, since speeds change with the hour and in jams.</summary>
    private static Vec3 FirstOnLine(RoadLeg leg, Predicate<Vec3> isAhead)
    {
        Vec3 behind = leg.From;
        Vec3 ahead = leg.To;
        for (int step = 0; step < BisectionSteps; step++)
        {
            Vec3 middle = (behind + ahead) * 0.5;
            if (isAhead(middle))
            {
                ahead = middle;
            }
            else
            {
                behind = middle;
            }
        }

        return ahead;
    }

    /// <summary>The route start at a turning point. If the vehicle was on its way home, its loads stay aboard until the
    /// tour ends.</summary>
    private RouteStart StartAfter(RoadLeg part, long arrival)
    {
        RouteStart start = Goal is { } goal
            ? Steps.Skipping(goal, arrival)
            : Route.Start with { Load = cargo.Carried, Collected = cargo.Carried, Charged = Odometer.Charged };
        WorkClock clock = _clock;
        Rule?.Drive(ref clock, Departure, arrival - Departure);
        return start with
        {
            Place = part.To,
            Time = arrival,
            Driven = Odometer.Driven + part.Millimetres,
            InDepot = false,
            CollectedGoods = cargo.CollectedGoods(plan),
            Duty = start.Duty?.Drive(arrival - Odometer.Arrival).Work(clock),
        };
    }

    /// <summary>The vehicle's current destination, as stops to put at the front of a route.</summary>
    private Stop[] StopsAhead() => Goal switch
    {
        { Kind: StopKind.Pickup } goal => [Route.PickupOf(goal.Request)],
        { } goal => [goal with { Site = goal.Request.Delivery }],
        null => Route.Start.InDepot ? [KeptPlanLoader.ReloadOf(Route.Vehicle)] : [],
    };
}
