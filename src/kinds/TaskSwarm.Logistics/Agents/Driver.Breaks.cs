namespace TaskSwarm.Logistics.Agents;

/// <content>Takes the breaks of <c>breakAfter</c>. One on the road splits the leg, whose rest departs later.</content>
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

    /// <summary>Adds the work and the breaks until then to a start that follows the current leg and stop.</summary>
    public RouteStart WithBreaks(RouteStart start)
    {
        (WorkClock clock, long time, long arrival) = (_clock, start.Time, IsCommitted ? _odometer.Arrival : start.Time);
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
        (RoadLeg leg, long now) = (_odometer.Leg, context.Now.Micros);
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
}
