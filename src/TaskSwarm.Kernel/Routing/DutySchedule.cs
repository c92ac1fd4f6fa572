using System.Runtime.CompilerServices;

namespace TaskSwarm.Kernel.Routing;

/// <summary>
/// The times of a route, computed stop by stop, for what the forward time slack of <see cref="Route"/> cannot express:
/// several time windows of a stop, breaks, and leaving the depot as late as possible, which shortens the working time.
/// </summary>
internal sealed class DutySchedule
{
    private Visit[] _visits = new Visit[16];
    private int _count;
    private Itinerary? _byHour;
    private BreakRule? _rule;

    /// <summary>From when a driver in the depot is free for a break, or to leave.</summary>
    private long _free;

    /// <summary>When the vehicle leaves its start.</summary>
    public long LeaveTime { get; private set; }

    /// <summary>Earliest end of the last tour.</summary>
    public long EndTime { get; private set; }

    /// <summary>Sum of the working times of all tours, microseconds; 0 if they cost nothing.</summary>
    public long Worked { get; private set; }

    /// <summary>Time from first leaving the depot to the end of the last tour, microseconds.</summary>
    public long Duty { get; private set; }

    /// <summary>Sum of the travel times, microseconds.</summary>
    public long Driving { get; private set; }

    /// <summary>Removes all stops.</summary>
    /// <param name="byHour">Gives the travel times of the stops to come, if they depend on the departure.</param>
    public void Clear(Itinerary? byHour = null)
    {
        _count = 0;
        _byHour = byHour;
    }

    /// <inheritdoc cref="Route.NextBreak"/>
    public (int Break, long At)? NextBreak =>
        _visits[0] is { Rest: > 0 } visit ? (visit.Break, Math.Max(LeaveTime, visit.RestWindow.Ready)) : null;

    /// <summary>Adds a stop with the travel time to it, and the time there unless that is the site's service time, both
    /// in microseconds. The last stop is where the last tour ends.</summary>
    public void Add(ServiceSite site, long travel, bool isReload, long? stay = null)
    {
        if (_count == _visits.Length)
        {
            Array.Resize(ref _visits, 2 * _count);
        }

        ref Visit visit = ref _visits[_count++];
        visit.Site = site;
        visit.Travel = travel;
        visit.IsReload = isReload;
        visit.Stay = stay ?? site.ServiceMicros;
    }

    /// <summary>Earliest start of service at a stop.</summary>
    public long BeginOf(int index) => _visits[index].Begin;

    /// <summary>Latest start of service at a stop; see <see cref="FindLatest"/>.</summary>
    public long LatestOf(int index) => _visits[index].Latest;

    /// <summary>By how much the way to a stop may take longer; see <see cref="FindLatest"/>.</summary>
    public long SlackBefore(int index) => _visits[index].Latest - _visits[index].Arrival;

    /// <summary>Computes the times; those of a trial only if it is not late, and as far as they matter.</summary>
    /// <returns>Whether all windows, the breaks, the shift and the longest duty are respected.</returns>
    public bool Compute(VehicleSpec vehicle, in RouteStart start, bool isTrial = false)
    {
        long time = start.Time;
        while (time < long.MaxValue && !ComputeFrom(vehicle, start with { Time = time }, isTrial))
        {
            time = start is { InDepot: true, Duty: null } ? NextChance(vehicle, time) : long.MaxValue;
        }

        return time < long.MaxValue || (!isTrial && ComputeFrom(vehicle, start, isTrial));
    }

    /// <summary>The next departure with which a day that is too long may be shorter: on faster roads, after a break, or
    /// too late for one of a stop's windows. Never, if there is none.</summary>
    private long NextChance(VehicleSpec vehicle, long time)
    {
        if (vehicle.Duty is not { } rules || !(Duty > rules.MaxDutyMicros || Driving > rules.MaxDrivingMicros))
        {
            return long.MaxValue;
        }

        long next = vehicle.Roads?.NextChange(time) ?? long.MaxValue;
        long busy = 0;
        void Consider(long departure)
        {
            if (departure > time)
            {
                next = Math.Min(next, departure);
            }
        }

        for (int b = 0; b < rules.Breaks?.Count; b++)
        {
            Consider(rules.Breaks[b].EndFrom(0));
        }

        for (int k = 0; k < _count; busy += _visits[k].Travel + _visits[k++].Stay)
        {
            for (int w = 1; w < _visits[k].Site.Windows?.Count; w++)
            {
                Consider(_visits[k].Site.Windows![w - 1].Due + 1 - busy - _visits[k].Travel);
            }
        }

        return next < vehicle.Shift.Due && (_byHour is not null || busy <= rules.MaxDutyMicros) ? next : long.MaxValue;
    }

    private bool ComputeFrom(VehicleSpec vehicle, in RouteStart start, bool isTrial)
    {
        bool fits = Schedule(vehicle, start, null, isTrial);
        if (vehicle.Duty?.BreakAfter is not { } rule || (isTrial && !fits) || (_count == 1 && start.InDepot))
        {
            return fits;
        }

        // When breaks fall due depends on the departure, so ever earlier ones are tried.
        for (long latest = LeaveTime, lead = 0; ; lead = Math.Max(2 * lead, rule.Takes))
        {
            fits = Schedule(vehicle, start with { Time = Math.Max(start.Time, latest - lead) }, rule, isTrial);
            if (fits || latest - lead <= start.Time)
            {
                break;
            }
        }

        // An insertion can move the departure and these breaks, so they must not narrow its search.
        for (int k = 0; fits && k < _count; k++)
        {
            _visits[k].Begin = _visits[k].Earliest;
        }

        return fits;
    }

    /// <summary>Finds the latest start of service at each stop with which the last tour ends in time.</summary>
    /// <param name="end">Latest end of the last tour.</param>
    public void FindLatest(long end)
    {
        long next = end;
        for (int k = _count - 1; k >= 0; k--)
        {
            ref Visit visit = ref _visits[k];
            visit.Latest = visit.Site.LatestBegin(next - visit.Stay);
            next = LatestLeave(k);
        }
    }

    private long TravelTo(int index, long departure) => _byHour?.TravelTo(index, departure) ?? _visits[index].Travel;

    private bool Schedule(VehicleSpec vehicle, in RouteStart start, BreakRule? rule, bool isTrial)
    {
        _rule = rule;
        _free = start.InDepot ? start.Duty?.Back ?? 0 : 0;
        bool isInTime = DriveAtOnce(start, keepsBreaks: false);
        if (isTrial && rule is null && !(isInTime && EndTime <= vehicle.Shift.Due))
        {
            return false;
        }

        if (vehicle.Duty is { LeavesLate: true } rules && (_count > 1 || !start.InDepot))
        {
            bool needsTimes = !isTrial || _byHour is not null || vehicle.ChargeMicros > 0
                || rules is not { CostPerSecond: 0, MaxDutyMicros: DutyRules.Unlimited, BreakAfter: null };
            isInTime = PlaceBreaks(rules, start, vehicle.Shift.Due, isInTime, needsTimes);
            isInTime &= !needsTimes || (isTrial && !isInTime) || Delay(start) <= rules.MaxDutyMicros;
        }

        return isInTime && EndTime <= vehicle.Shift.Due
            && !(Driving + (start.Duty?.Driving ?? 0) > vehicle.Duty?.MaxDrivingMicros);
    }

    /// <summary>Computes the earliest times; returns whether all windows are respected.</summary>
    private bool DriveAtOnce(in RouteStart start, bool keepsBreaks)
    {
        bool isInTime = true;
        WorkClock clock = start.Duty?.Clock ?? default;
        long time = LeaveTime = Math.Max(start.Time, _free);
        Driving = 0;
        Worked = 0;
        Duty = 0;
        for (int k = 0; k < _count; k++)
        {
            ref Visit visit = ref _visits[k];
            visit.Free = time;
            visit.Clock = clock;
            if (!keepsBreaks)
            {
                visit.Rest = 0;
            }

            (long travel, visit.Arrival, visit.Begin) = Reach(k, time, ref clock);
            if (_rule is null)
            {
                visit.Earliest = visit.Begin;
            }

            isInTime &= visit.IsInTime(time, visit.Begin) && (visit.IsReload || !(visit.Stay > _rule?.Work));
            time = visit.Begin + visit.Stay;
            Driving += travel;
        }

        EndTime = time;
        return isInTime;
    }

    /// <summary>Takes the breaks before a stop and drives there.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private (long Travel, long Arrival, long Begin) Reach(int index, long time, ref WorkClock clock)
    {
        ref readonly Visit visit = ref _visits[index];
        if (visit.Rest > 0)
        {
            time = Math.Max(time, visit.RestWindow.Ready) + visit.Rest;
        }

        long travel = TravelTo(index, _rule?.Departure(clock, time) ?? time);
        time = _rule is null ? time + travel : _rule.Drive(ref clock, time, travel);
        long begin = _rule is null ? visit.Site.BeginAt(time) : _rule.Serve(ref clock, visit.Site, time, visit.Stay);
        return (travel, time, begin);
    }

    /// <summary>Places each break that cannot follow the tours; returns whether all windows are respected.</summary>
    private bool PlaceBreaks(DutyRules rules, in RouteStart start, long shiftEnd, bool isInTime, bool needsTimes)
    {
        bool hasAll = true;
        int first = 0;
        ulong rested = start.Duty?.Rested ?? 0;
        for (int b = 0, count = rules.Breaks?.Count ?? 0; b < count; b++)
        {
            DriverBreak rest = rules.Breaks![b];
            if ((rested >> b & 1) == 1 || (rules.TakesAllBreaks
                ? EndOfBreaks(rules.Breaks, b, rested) <= shiftEnd : EndTime <= rest.Window.Due))
            {
                continue;
            }

            // A driver who was delayed until the window is over still takes the break.
            long due = Math.Max(rest.Window.Due, start.InDepot ? 0 : start.Time);
            rest = rest with { Window = rest.Window with { Due = due } };
            bool isLast = b == count - 1 && _rule is null;
            (int best, long end) = !isInTime && _rule is null ? (0, long.MaxValue)
                : FindPlace(rest, start.InDepot, first, isLast, isLast && !needsTimes ? shiftEnd : EndTime);
            if (isLast && !needsTimes)
            {
                return hasAll && (EndTime = end) <= shiftEnd;
            }

            best = end < long.MaxValue ? best : PlaceWhenLate(rest);
            ref Visit visit = ref _visits[best];
            hasAll &= best >= first && visit.Rest == 0;
            if (start.InDepot && best == 0 && rest.EndFrom(_free) < long.MaxValue)
            {
                // In the depot any number of breaks can follow each other, but in order, as RestedBy counts them.
                _free = rest.EndFrom(_free);
            }
            else if (visit.Rest == 0)
            {
                visit.Break = b;
                visit.Rest = rest.DurationMicros;
                visit.RestWindow = rest.Window;
                first = start.InDepot ? 1 : 0;
            }

            isInTime = DriveAtOnce(start, keepsBreaks: true);
        }

        return hasAll && isInTime;
    }

    /// <summary>When the breaks from one on are over, if they follow the last tour.</summary>
    private long EndOfBreaks(IReadOnlyList<DriverBreak> breaks, int first, ulong rested)
    {
        long time = EndTime;
        for (int b = first; b < breaks.Count; b++)
        {
            if ((rested >> b & 1) != 1)
            {
                time = breaks[b].EndFrom(time);
            }
        }

        return time;
    }

    /// <summary>Finds the leg before which a break lets the last tour end earliest, or early enough.</summary>
    private (int Index, long End) FindPlace(DriverBreak rest, bool isInDepot, int first, bool isLast, long enough)
    {
        (int Index, long End) best = (0, long.MaxValue);
        for (int k = first; k < _count && best.End > enough && (k == 0 || _visits[k].Free <= rest.Window.Due); k++)
        {
            // Waiting for the window is no better than serving the next stop meanwhile.
            bool isAtHome = k == 0 && isInDepot;
            bool isEarly = isLast && !isAtHome && k + 1 < _count
                && _visits[k + 1].Rest == 0 && _visits[k + 1].Free <= rest.Window.Ready;
            long over = rest.EndFrom(isAtHome ? _free : _visits[k].Free);
            if (_visits[k].Rest == 0 && !isEarly && over < long.MaxValue)
            {
                long end = EndAfter(k, Math.Max(over, _visits[k].Free));
                if (end < best.End)
                {
                    best = (k, end);
                }
            }
        }

        return best;
    }

    /// <summary>On a route that is late wherever the break is: the first leg before which its window is open, or else
    /// the last before it closes.</summary>
    private int PlaceWhenLate(DriverBreak rest)
    {
        int place = 0;
        long free = -1;
        for (int k = 0; k < _count && _visits[k].Free <= rest.Window.Due && free < rest.Window.Ready; k++)
        {
            if (_visits[k].Rest == 0)
            {
                (place, free) = (k, _visits[k].Free);
            }
        }

        return place;
    }

    /// <summary>End of the last tour if the way to a stop begins later than usual; never if it is then late.</summary>
    private long EndAfter(int index, long time)
    {
        WorkClock clock = _visits[index].Clock;
        for (int k = index; k < _count && time < long.MaxValue; k++)
        {
            if (_rule is null && time == _visits[k].Free)
            {
                return EndTime;
            }

            long begin = Reach(k, time, ref clock).Begin;
            time = _visits[k].IsInTime(time, begin) ? begin + _visits[k].Stay : long.MaxValue;
        }

        return time;
    }

    /// <summary>Lets each tour begin as late as it can without a later end of the last one, unless that would move
    /// the breaks of a rule. Returns <see cref="Duty"/>.</summary>
    private long Delay(in RouteStart start)
    {
        FindLatest(EndTime);
        long time = LeaveTime = !start.InDepot ? LeaveTime
            : _rule?.Departure(_visits[0].Clock, LeaveTime) ?? Math.Max(LeaveTime, LatestLeave(0));
        long left = start.InDepot ? time : start.Duty?.Left ?? time;
        WorkClock clock = _visits[0].Clock;
        for (int k = 0; k < _count; k++)
        {
            (_, long arrival, long begin) = Reach(k, time, ref clock);
            time = begin + _visits[k].Stay;
            if (_visits[k].IsReload)
            {
                Worked += arrival - left;
                time = left = Math.Max(time, _rule is null ? LatestLeave(k + 1) : 0);
            }
        }

        Worked += time - left;
        return Duty = time - (start.Duty?.Since ?? LeaveTime);
    }

    /// <summary>Latest time to leave for a stop, or to begin the break before it.</summary>
    private long LatestLeave(int index)
    {
        ref readonly Visit visit = ref _visits[index];
        long leave = _byHour?.DepartureFor(index, visit.Latest) ?? visit.Latest - visit.Travel;
        return visit.Rest > 0 ? Math.Min(leave - visit.Rest, visit.RestWindow.Due) : leave;
    }

    private struct Visit
    {
        public ServiceSite Site;
        public long Travel;
        public long Stay;
        public bool IsReload;
        public long Arrival;
        public long Begin;
        public long Earliest;
        public long Latest;

        /// <summary>When the stop before is over.</summary>
        public long Free;
        public WorkClock Clock;

        /// <summary>Length of the break before the way to the stop; 0 for none.</summary>
        public long Rest;
        public int Break;
        public TimeWindow RestWindow;

        public readonly bool IsInTime(long free, long begin) =>
            begin <= Site.Window.Due && (Rest == 0 || Math.Max(free, RestWindow.Ready) <= RestWindow.Due);
    }
}

/// <summary>The times of a route, as in <see cref="DutySchedule"/>. Stops and driving are those of the whole shift;
/// it has waited for the part of its work that is neither driving nor service.</summary>
internal readonly record struct DutyTimes(
    long LeaveTime, long EndTime, long Worked, long Waited, long Duty, long Driving, int Stops, (int, long)? NextBreak)
{
    public static DutyTimes Of(Route route, DutySchedule times, long busy) => new(
        times.LeaveTime, times.EndTime, times.Worked, Math.Max(0, times.Worked - busy), times.Duty,
        times.Driving + (route.Start.Duty?.Driving ?? 0), route.StopsWith(Tours.NoRequest, -1, -1), times.NextBreak);

    public bool AllowsStops(VehicleSpec vehicle, int more) => Stops + more <= (vehicle.Duty?.MaxStops ?? int.MaxValue);
}
