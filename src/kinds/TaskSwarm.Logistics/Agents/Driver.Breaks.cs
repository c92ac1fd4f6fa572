using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Logistics.Runs;

namespace TaskSwarm.Logistics.Agents;

/// <content>The driver's breaks. Breaks with a time window are taken where the route has placed them. Breaks required
/// by a <see cref="BreakRule"/> fall due after an amount of work or driving, even in the middle of a leg.</content>
internal sealed partial class Driver
{
    /// <summary>The working and driving time since the last <see cref="BreakRule"/> break, up to the start of the
    /// current leg.</summary>
    private WorkClock _clock;

    /// <summary>The end time of the last recorded <see cref="BreakRule"/> break.</summary>
    private long _breakEnd;

    private BreakRule? Rule => _spec.Duty?.BreakAfter;

    /// <summary>When the vehicle next stops: at its arrival, or earlier if a break falls due on the road.</summary>
    private long NextPause => Rule is null || Odometer.Arrival == Departure
        ? Odometer.Arrival
        : Math.Min(Odometer.Arrival, Departure + Rule.DrivingLeft(_clock, Departure));

    private (int Break, long At)? NextBreak => plan.Kept.Times is { } times ? times.NextBreak(Route) : Route.NextBreak;

    /// <summary>Adds the working time and the required breaks of the current leg and stop to a route start that lies
    /// after both.</summary>
    public RouteStart WithBreaks(RouteStart start)
    {
        if (start.Duty is null)
        {
            return start;
        }

        WorkClock clock = _clock;
        long free = start.Time;
        long arrival = IsCommitted ? Odometer.Arrival : start.Time;
        if (Rule is not null && Odometer.IsMoving)
        {
            // Without a stop to serve, the stay after arrival is the turnaround time in the depot, or zero.
            long stay = Goal?.ServiceMicros ?? free - arrival;
            bool works = Goal is not null || start.InDepot;
            arrival = Rule.Drive(ref clock, Math.Min(Departure, arrival), arrival - Departure);
            long begin = works ? Rule.Serve(ref clock, BookedGoal?.Site, arrival, stay) : arrival;
            free = begin + stay;
        }

        DutyLog worked = start.Duty.Work(clock);
        return start with { Time = free, Duty = IsReturning ? worked.Return(arrival) : worked };
    }

    /// <summary>On tour, begins a break with a time window if one is due. Returns true while the driver is on a break
    /// or waits for one to begin.</summary>
    private bool TakesBreakIfDue(AgentContext context)
    {
        RouteStart start = Route.Start;
        long now = context.Now.Micros;
        if (_spec.Duty?.Breaks is not { } breaks || start.InDepot || start.Duty is null || IsDone)
        {
            return false;
        }

        if (NextBreak is { } next && next.At <= now && start.Time <= now)
        {
            _isAtEnd = false;
            long over = now + breaks[next.Break].DurationMicros;
            own.StartFrom(start with { Time = over, Duty = start.Duty.Rest(next.Break) });
            context.Emit(new BreakBegan(next.Break, PositionAt(context.Now), new SimTime(Route.Start.Time)));
        }

        return SleepsUntil(context, Math.Max(Route.Start.Time, NextBreak?.At ?? 0));
    }

    /// <summary>When the service at a stop begins: within the stop's time window, and after any break that is due
    /// first.</summary>
    private long BeginAfterBreaks(AgentContext context, Stop stop)
    {
        if (Rule is not null)
        {
            WorkClock trial = _clock;
            return Rule.Serve(ref trial, stop.Site, tour.Arrived, stop.ServiceMicros);
        }

        // A kept plan may schedule a break at this stop, because there was no time for the break before the leg.
        if (Route.Start.Duty is null || plan.Kept.Times?.BreakBefore(Route, stop) is not { } number)
        {
            return stop.Site.BeginAt(tour.Arrived);
        }

        DriverBreak rest = _spec.Duty!.Breaks![number];
        long over = Math.Max(tour.Arrived, rest.Window.Ready) + rest.DurationMicros;
        DutyLog rested = Route.Start.Duty.Rest(number);
        own.StartFrom(Route.Start with { Time = RouteSteps.EndOfService(stop, over), Duty = rested });
        GiveUpLateRequests(context);
        context.Emit(new BreakBegan(number, stop.Place, new SimTime(over)));
        return stop.Site.BeginAt(over);
    }

    /// <summary>Stops on the road for a break that has fallen due. The rest of the leg is driven after the break.
    /// </summary>
    private void PullOver(AgentContext context)
    {
        long now = context.Now.Micros;
        long left = Math.Max(1, Odometer.Progress.RestAt(now).FreeMicros(_spec.Roads));
        own.UndoRound();
        AdvanceTo(now);
        SplitLeg(context, new Trip(Odometer.LengthLeftAt(now), left));
        GiveUpLateRequests(context);
    }

    /// <summary>Records a <see cref="BreakRule"/> break if the idle time before <paramref name="nextWork"/> is long
    /// enough to count as one.</summary>
    private void RecordBreakBefore(AgentContext context, long nextWork)
    {
        if (Rule is null)
        {
            return;
        }

        long over = _clock.Until + Rule.Takes;
        bool isNew = over > _breakEnd && over > context.Now.Micros;
        if (isNew && over <= nextWork)
        {
            _breakEnd = over;
            context.Emit(new BreakBegan(BreakBegan.ByRule, PositionAt(context.Now), new SimTime(over)));
        }
    }
}
