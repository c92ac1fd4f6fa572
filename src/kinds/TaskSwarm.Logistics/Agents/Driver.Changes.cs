using TaskSwarm.Logistics.Forks;

namespace TaskSwarm.Logistics.Agents;

/// <content>Follows faults and forks in the middle of a leg.</content>
internal sealed partial class Driver
{
    public RoadLeg? LegUnderWay => _odometer.IsMoving ? _odometer.Leg : null;

    /// <summary>The range that is used at the end of the leg, millimetres.</summary>
    public long UsedOnArrival => _odometer.DrivenAt(_odometer.Arrival) - _odometer.Charged;

    /// <summary>The start of the route if the vehicle turned away from a stop now, or as soon as it can.</summary>
    public RouteStart StartBefore(Stop goal, long now) =>
        (CanTurn ? StartAt(now) : Route.Start) with { Load = Route.Start.Load - goal.Change };

    public void ChangeSpeed(AgentContext context)
    {
        Become(context, Route.Vehicle);
        GiveUpWhatIsLate(context);
    }

    /// <summary>Takes on a vehicle's limits, and the speed that the plan and the faults give it now.</summary>
    public void Become(AgentContext context, VehicleSpec vehicle, LegRest? rest = null)
    {
        if (rest is not null)
        {
            _odometer.PutAt(rest.At, rest.Done);
        }

        AdvanceTo(context.Now.Micros);
        long pace = (long)Math.Ceiling(_spec.PaceNanos / context.SpeedFactor);
        (VehicleSpec before, double factor) = (Route.Vehicle, _spec.TimeFactor / context.SpeedFactor);
        Route.Retime(vehicle with { PaceNanos = Math.Max(1, pace), TimeFactor = factor });
        bidder.NextVersion();
        bool isByPace = factor == before.TimeFactor && CanTurnBefore(_odometer.Leg.To);
        double slowdown = isByPace ? (double)pace / before.PaceNanos : factor / before.TimeFactor;
        bool isRetimed = slowdown != 1 || rest is not null
            || (IsReturning && before.TurnaroundAfter(UsedOnArrival) != vehicle.TurnaroundAfter(UsedOnArrival));
        if (_odometer.IsMoving && (isRetimed || ReferenceEquals(vehicle, before)))
        {
            Trip trip = _odometer.RestAt(OnLeg(context.Now.Micros), slowdown);
            long micros = _spec.Roads is null ? Route.Vehicle.TravelMicros(trip.Millimetres)
                : rest?.FreeMicros(_odometer.Leg, plan, slowdown) ?? trip.Micros;
            SplitLeg(context, trip with { Micros = micros });
        }
    }

    /// <summary>Ends the leg at the current position, and drives the rest.</summary>
    private void SplitLeg(AgentContext context, Trip rest)
    {
        EndLeg(context);
        BeginLeg(context, _mode, PositionAt(context.Now), _odometer.Leg.To, rest);
        long time = IsReturning
            ? _odometer.Arrival + (Route.Start.InDepot || _spec.HasOneTour ? _spec.TurnaroundAfter(UsedOnArrival) : 0)
            : Current is { } stop ? RouteSteps.EndOfService(stop, _odometer.Arrival) : context.Now.Micros;
        bidder.StartFrom(WithBreaks(Route.Start with { Time = time }));
    }
}
