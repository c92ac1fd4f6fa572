using System.Runtime.CompilerServices;

namespace TaskSwarm.Kernel.Routing.Schedules;

/// <content>Computes the times of the visits, given the breaks that have been placed so far.</content>
internal sealed partial class RouteEvaluator
{
    private bool _isByHour;

    /// <summary>The earliest departure in the current scheduling attempt.</summary>
    private Instant _earliest;

    /// <summary>The time at which the driver's breaks in the depot are over.</summary>
    private Instant _freeInDepot;

    /// <summary>The break rule of the current scheduling attempt; null if there is none, or the attempt ignores it.
    /// </summary>
    private BreakRule? _rule;

    /// <summary>When the vehicle could leave its start: after its turn at a dock, if it needs one.</summary>
    public Instant Ready =>
        _calendar is not null && Turns.FirstLoading is { Exists: true } loading ? loading.End : _vehicle.StartTime;

    /// <summary>When the vehicle leaves its start.</summary>
    public Instant Departure { get; private set; }

    /// <summary>The earliest end of the last tour.</summary>
    public Instant Return { get; private set; }

    public Duration Driving { get; private set; }

    /// <summary>The sum of the times from leaving the depot to the end of each tour; zero if no rule needs it.
    /// </summary>
    public Duration Worked { get; private set; }

    /// <summary>The time from first leaving the depot to the end of the last tour; zero if no rule needs it.</summary>
    public Duration OnDuty { get; private set; }

    /// <summary>Sets <see cref="Visit.Latest"/> so that the last tour ends within the shift.</summary>
    public void FindLatest() => FindLatest(_vehicle.ShiftEnd, keepsBegins: false, keepsTurns: false);

    /// <summary>Sets <see cref="Visit.Latest"/> as if lateness had no price, or as if none were allowed.</summary>
    public void FindLatest(bool mayBeLate)
    {
        Instant leave = _vehicle.ShiftEnd;
        for (int k = Last; k >= 0; k--)
        {
            ref Visit visit = ref _visits[k];
            visit.Latest = visit.Node.LatestBegin(leave - visit.Stay, visit.Stay);
            visit.Latest = mayBeLate ? visit.Latest : Instant.Min(visit.Latest, new(visit.Node.Stop.Window.Due));
            leave = LatestFree(k);
        }
    }

    /// <summary>The latest departure for the trip to a visit, so as to arrive by <paramref name="arrival"/>.</summary>
    public Instant DepartureFor(int index, Instant arrival) => _isByHour
        ? new Instant(Spec.Roads!.LatestDeparture(Spec, WaypointAt(index - 1), WaypointAt(index), arrival.Micros))
        : arrival - _visits[index].Trip.Duration;

    /// <summary>Delays the trip to a visit until the given time, as far as <see cref="Visit.Latest"/> allows. Thus no
    /// time window is missed for the sake of a ride limit, and a route that cannot keep both still gets times.
    /// </summary>
    /// <returns>False if the trip was already delayed that long.</returns>
    public bool TryHoldBack(int index, Instant until)
    {
        var release = Instant.Min(until, LatestDepartureFor(index));
        if (release <= _visits[index].Release)
        {
            return false;
        }

        _visits[index].Release = release;
        return true;
    }

    private void FindLatest(Instant end, bool keepsBegins, bool keepsTurns)
    {
        Instant leave = end;
        for (int k = Last; k >= 0; k--)
        {
            ref Visit visit = ref _visits[k];
            visit.Latest = keepsBegins ? visit.Begin : visit.Node.LatestBegin(leave - visit.Stay, visit.Stay);
            if (visit.Node.HasLatePrice)
            {
                // A later start must not cost anything.
                var free = Instant.Max(visit.Begin, new Instant(visit.Node.Stop.Window.Due));
                visit.Latest = Instant.Min(visit.Latest, free);
            }

            visit.Latest = keepsTurns ? Turns.LatestOf(k, visit.Latest) : visit.Latest;
            leave = LatestFree(k);
        }
    }

    /// <summary>The latest time to leave for a visit, or to begin the break before it.</summary>
    public Instant LatestFree(int index)
    {
        ref Visit visit = ref _visits[index];
        Instant leave = LatestDepartureFor(index);
        return visit.HasBreak ? Instant.Min(leave - visit.Break.Takes, visit.Break.Due) : leave;
    }

    private Instant LatestDepartureFor(int index) => DepartureFor(index, _visits[index].Latest);

    /// <summary>Forward pass: computes the earliest times of all visits; false if a time window is missed.</summary>
    private bool Walk(bool keepsBreaks)
    {
        bool isInTime = true;
        WorkClock clock = Start.Duty?.Clock ?? default;
        Duration driving = Duration.Zero;
        Departure = Instant.Max(_earliest, _freeInDepot);
        Instant time = Departure;
        for (int k = 0; k < _count; k++)
        {
            ref Visit visit = ref _visits[k];
            visit.Free = time;
            visit.Clock = clock;
            if (!keepsBreaks)
            {
                visit.Break = default;
            }

            (Duration trip, visit.Arrival, visit.Begin) = Reach(k, time, ref clock);
            visit.Reached = visit.Arrival;
            isInTime &= IsInTime(visit, time, visit.Begin);
            isInTime &= _rule is null || IsReload(k) || visit.Stay.Micros <= _rule.Work;
            time = visit.Begin + visit.Stay;
            driving += trip;
        }

        Return = time;
        Driving = driving;
        Worked = Duration.Zero;
        OnDuty = Duration.Zero;
        return isInTime;
    }

    /// <summary>Computes the times of a visit: the break before it, the trip, and the wait for its time window.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private (Duration Trip, Instant Arrival, Instant Begin) Reach(int index, Instant free, ref WorkClock clock)
    {
        return DriveTo(index, _visits[index].AfterBreak(free), ref clock);
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private (Duration Trip, Instant Arrival, Instant Begin) DriveTo(int index, Instant leave, ref WorkClock clock)
    {
        ref Visit visit = ref _visits[index];
        if (_rule is not null)
        {
            return ReachByRule(_rule, index, leave, ref clock);
        }

        Duration trip = _isByHour ? TripByHour(index, leave) : visit.Trip.Duration;
        Instant begin = visit.Node.BeginAt(leave + trip, visit.Stay);
        return (trip, leave + trip, _calendar is null ? begin : Turns.BeginOf(index, leave + trip, begin));
    }

    private (Duration Trip, Instant Arrival, Instant Begin) ReachByRule(
        BreakRule rule, int index, Instant leave, ref WorkClock clock)
    {
        ref Visit visit = ref _visits[index];
        var departure = new Instant(rule.Departure(clock, leave.Micros));
        Duration trip = _isByHour ? TripByHour(index, departure) : visit.Trip.Duration;
        long arrival = rule.Drive(ref clock, leave.Micros, trip.Micros);
        ServiceSite site = visit.Node.SiteFor(visit.Stay);
        WorkClock onArrival = clock;
        var begin = new Instant(rule.Serve(ref clock, site, arrival, visit.Stay.Micros));
        if (_calendar is not null && Turns.BeginOf(index, new Instant(arrival), begin) is var turn && turn > begin)
        {
            clock = onArrival;
            begin = new Instant(rule.Serve(ref clock, site, turn.Micros, visit.Stay.Micros));
        }

        return (trip, new Instant(arrival), begin);
    }

    private Duration TripByHour(int index, Instant departure) =>
        Spec.Roads!.Between(Spec, WaypointAt(index - 1), WaypointAt(index), departure.Micros).Duration;

    private static bool IsInTime(in Visit visit, Instant free, Instant begin) =>
        begin <= visit.Node.Due && (!visit.HasBreak || visit.Break.EndFrom(free) < Instant.Never);

    /// <summary>The end of the last tour if the driver becomes free for a visit only at the later time
    /// <paramref name="free"/>; <see cref="Instant.Never"/> if a time window is then missed.</summary>
    private Instant ReturnIfFreeAt(int index, Instant free)
    {
        WorkClock clock = _visits[index].Clock;
        for (int k = index; k < _count; k++)
        {
            ref Visit visit = ref _visits[k];
            if (_rule is null && free == visit.Free)
            {
                // Waiting time has absorbed the delay, so the rest of the route is unchanged.
                return Return;
            }

            Instant begin = Reach(k, free, ref clock).Begin;
            if (!IsInTime(visit, free, begin))
            {
                return Instant.Never;
            }

            free = begin + visit.Stay;
        }

        return free;
    }

    /// <summary>Starts each tour as late as possible without delaying the return, and sums the working time. If
    /// response time has a cost, no service is delayed either. Under a <see cref="BreakRule"/> the tours are not
    /// shifted, since that would move their breaks.</summary>
    private void LeaveLate()
    {
        FindLatest(Return, keepsBegins: _vehicle.PerResponseMicro > 0, keepsTurns: _calendar is not null);
        WorkClock clock = _visits[0].Clock;
        if (Start.InDepot)
        {
            Departure = _rule is null
                ? Instant.Max(Departure, LatestFree(0))
                : new Instant(_rule.Departure(clock, Departure.Micros));
        }

        Instant time = Departure;
        Instant tourBegin = !Start.InDepot && Start.Duty is { } tour ? new Instant(tour.Left) : Departure;
        for (int k = 0; k < _count; k++)
        {
            time = _visits[k].AfterBreak(time);
            if (k > 0 && IsReload(k - 1))
            {
                // A further tour begins after a break in the depot, which is not working time.
                time = _rule is null ? Instant.Max(time, LatestDepartureFor(k)) : time;
                tourBegin = time;
            }

            (_, Instant arrival, Instant begin) = DriveTo(k, time, ref clock);
            _visits[k].Reached = arrival;
            time = begin + _visits[k].Stay;
            if (IsReload(k))
            {
                Worked += arrival - tourBegin;
            }
        }

        Worked += time - tourBegin;
        OnDuty = time - (Start.Duty is { } shift ? new Instant(shift.Since) : Departure);
    }
}
