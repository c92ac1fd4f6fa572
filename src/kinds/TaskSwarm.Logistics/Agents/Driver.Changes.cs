using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Forks;
using TaskSwarm.Logistics.Routing;
using TaskSwarm.Logistics.Runs;

namespace TaskSwarm.Logistics.Agents;

/// <content>Where the day departs from the route's schedule: by chance, by the times of a kept plan, and where faults,
/// forks and breaks split a leg. After a break the rest of the leg departs later.</content>
internal sealed partial class Driver
{
    /// <summary>The work before the current leg.</summary>
    private WorkClock _clock;
    private long _breakEnd;

    private BreakRule? Rule => _spec.Duty?.BreakAfter;

    private long Departure => _odometer.Leg.DepartMicros;

    /// <summary>The arrival, or the begin of a break before it.</summary>
    private long NextHalt => _odometer.Arrival == Departure || Rule is null ? _odometer.Arrival
        : Math.Min(_odometer.Arrival, Departure + Rule.DrivingLeft(_clock, Departure));

    private (int Break, long At)? NextBreak => plan.Kept?.Times is { } times ? times.NextBreak(Route) : Route.NextBreak;

    private Stop NextStop => plan.Day?.Vary(_spec, Steps.NextStop, Route.Start.Place) ?? Steps.NextStop;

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
        VehicleSpec before = Route.Vehicle;
        double factor = _spec.TimeFactor / context.SpeedFactor;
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

    /// <summary>Adds the work and the breaks until then to a start that follows the current leg and stop.</summary>
    public RouteStart WithBreaks(RouteStart start)
    {
        WorkClock clock = _clock;
        long time = start.Time;
        long arrival = IsCommitted ? _odometer.Arrival : start.Time;
        if (Rule is not null && _odometer.IsMoving)
        {
            long stay = Goal?.ServiceMicros ?? time - arrival;
            time = arrival = Rule.Drive(ref clock, Math.Min(Departure, arrival), arrival - Departure);
            time = stay + (Goal is not null || start.InDepot ? Rule.Serve(ref clock, Goal?.Site, time, stay) : time);
        }

        return start.Duty is not { } log ? start
            : start with { Time = time, Duty = log with { Clock = clock, Back = IsReturning ? arrival : log.Back } };
    }

    /// <summary>During a break the vehicle is where its leg will begin.</summary>
    private long OnLeg(long time) => Math.Max(time, Departure);

    private void PullOver(AgentContext context)
    {
        RoadLeg leg = _odometer.Leg;
        long now = context.Now.Micros;
        double done = plan.Traffic.DoneAt(leg, now);
        long left = Math.Max(1, (long)Math.Round(leg.FreeMicros * (1 - done)));
        bidder.AbandonRound();
        _odometer.PutAt(now, done);
        AdvanceTo(now);
        SplitLeg(context, _odometer.RestAt(now, 1) with { Micros = left });
        GiveUpWhatIsLate(context);
    }

    /// <summary>Records a break if the next work begins late enough for one.</summary>
    private void RestUntil(AgentContext context, long next)
    {
        if (_clock.Until + Rule?.Takes is { } over && over <= next && over > Math.Max(_breakEnd, context.Now.Micros))
        {
            _breakEnd = over;
            context.Emit(new BreakBegan(BreakBegan.ByRule, PositionAt(context.Now), new SimTime(over)));
        }
    }

    /// <summary>Ends the leg at the current position, and drives the rest.</summary>
    private void SplitLeg(AgentContext context, Trip rest)
    {
        EndLeg(context);
        BeginLeg(context, _mode, PositionAt(context.Now), _odometer.Leg.To, rest);
        long time;
        if (IsReturning)
        {
            bool turnsAround = Route.Start.InDepot || _spec.HasOneTour;
            time = _odometer.Arrival + (turnsAround ? _spec.TurnaroundAfter(UsedOnArrival) : 0);
        }
        else if (Current is { } stop)
        {
            time = RouteSteps.EndOfService(stop, _odometer.Arrival);
        }
        else
        {
            time = context.Now.Micros;
        }

        bidder.StartFrom(WithBreaks(Route.Start with { Time = time }));
    }

    public long DepartureAt(long now) =>
        plan.Kept?.Times?.DepartureOf(Route, Steps.DepartureAt(now), plan.Kept.IsAsIs) ?? Steps.DepartureAt(now);

    /// <summary>Takes a planned break for which there was no time before the leg, and returns the begin of service.
    /// </summary>
    private long BeginAtDoor(AgentContext context, Stop stop)
    {
        if (Route.Start.Duty is not { } log || plan.Kept?.Times?.BreakBefore(Route, stop) is not { } number)
        {
            return stop.Site.BeginAt(_arrived);
        }

        DriverBreak rest = _spec.Duty!.Breaks![number];
        long over = Math.Max(_arrived, rest.Window.Ready) + rest.DurationMicros;
        log = log with { Rested = log.Rested | (1UL << number) };
        bidder.AbandonRound();
        bidder.StartFrom(Route.Start with { Time = RouteSteps.EndOfService(stop, over), Duty = log });
        GiveUpWhatIsLate(context);
        context.Emit(new BreakBegan(number, stop.Place, new SimTime(over)));
        return stop.Site.BeginAt(over);
    }

    private Trip Actual(Vec3 from, Vec3 to, Trip planned) => plan.Day?.Vary(_spec, from, to, planned) ?? planned;
}
