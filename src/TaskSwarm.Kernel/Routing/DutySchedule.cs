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
    public void Clear(Itinerary? byHour = null) => (_count, _byHour) = (0, byHour);

    /// <summary>The break before the vehicle drives on from its start: its number and begin; null if there is
    /// none.</summary>
    public (int Break, long At)? NextBreak =>
        _visits[0] is { Rest: > 0 } visit ? (visit.Break, visit.RestBegin) : null;

    /// <summary>Adds a stop with the travel time to it, and the time there unless that is the site's service time, both
    /// in microseconds. The last stop is where the last tour ends.</summary>
    public void Add(ServiceSite site, long travel, bool isReload, long? stay = null)
    {
        if (_count == _visits.Length)
        {
            Array.Resize(ref _visits, 2 * _count);
        }

        _visits[_count++] = new Visit
        {
            Site = site,
            Travel = travel,
            IsReload = isReload,
            Stay = stay ?? site.ServiceMicros,
        };
    }

    /// <summary>Earliest start of service at a stop.</summary>
    public long BeginOf(int index) => _visits[index].Begin;

    /// <summary>Latest start of service at a stop; see <see cref="FindLatest"/>.</summary>
    public long LatestOf(int index) => _visits[index].Latest;

    /// <summary>By how much the way to a stop may take longer; see <see cref="FindLatest"/>.</summary>
    public long SlackBefore(int index) => _visits[index].Latest - _visits[index].Arrival;

    /// <summary>Computes the times; those of a trial only if it is not late.</summary>
    /// <returns>Whether all windows, the shift and the longest duty are respected.</returns>
    public bool Compute(VehicleSpec vehicle, in RouteStart start, bool isTrial = false)
    {
        _free = start.InDepot ? start.Duty?.Back ?? 0 : 0;
        bool isInTime = DriveAtOnce(start);
        if (isTrial && !(isInTime && EndTime <= vehicle.Shift.Due))
        {
            return false;
        }

        (LeaveTime, Worked, Duty) = (start.Time, 0, 0);
        if (vehicle.Duty is { LeavesLate: true } rules && (_count > 1 || !start.InDepot))
        {
            isInTime &= rules.Breaks is null || PlaceBreaks(rules, start, vehicle.Shift.Due);
            Delay(start);
            isInTime &= Duty <= rules.MaxDutyMicros;
        }

        return isInTime && EndTime <= vehicle.Shift.Due
            && !(Driving + (start.Duty?.Driving ?? 0) > vehicle.Duty?.MaxDrivingMicros);
    }

    /// <summary>Finds the latest start of service at each stop with which the last tour ends in time.</summary>
    public void FindLatest(long end)
    {
        long next = end;
        for (int k = _count - 1; k >= 0; k--)
        {
            ref Visit visit = ref _visits[k];
            visit.Latest = visit.Site.LatestBegin(next - visit.Stay);
            next = DepartureFor(k, visit.Latest);
            next = visit.Rest > 0 ? Math.Min(next - visit.Rest, visit.RestWindow.Due) : next;
        }
    }

    private long ArrivalAt(int index, long departure) =>
        departure + (_byHour is null ? _visits[index].Travel : _byHour.TravelTo(index, departure));

    private long DepartureFor(int index, long arrival) =>
        _byHour is null ? arrival - _visits[index].Travel : _byHour.DepartureFor(index, arrival);

    /// <summary>Computes the earliest times.</summary>
    /// <returns>Whether all windows are respected.</returns>
    private bool DriveAtOnce(in RouteStart start)
    {
        bool isInTime = true;
        Driving = 0;
        long time = Math.Max(start.Time, _free);
        for (int k = 0; k < _count; k++)
        {
            ref Visit visit = ref _visits[k];
            if (visit.Rest > 0)
            {
                // In the depot the break may have begun before now.
                bool isAtHome = k == 0 && start.InDepot;
                visit.RestBegin = Math.Max(isAtHome ? _free : time, visit.RestWindow.Ready);
                isInTime &= visit.RestBegin <= visit.RestWindow.Due;
                time = Math.Max(time, visit.RestBegin + visit.Rest);
            }

            long arrival = visit.Arrival = ArrivalAt(k, time);
            Driving += arrival - time;
            visit.Begin = visit.Site.BeginAt(arrival);
            isInTime &= visit.Begin <= visit.Site.Window.Due;
            time = visit.Begin + visit.Stay;
        }

        EndTime = time;
        return isInTime;
    }

    /// <summary>Places each break for which there is time neither before nor after the tours before the leg with which
    /// the last tour ends earliest.</summary>
    /// <returns>Whether all windows are respected.</returns>
    private bool PlaceBreaks(DutyRules rules, in RouteStart start, long shiftEnd)
    {
        (bool isInTime, int first, ulong rested) = (true, 0, start.Duty?.Rested ?? 0);
        for (int b = 0; b < rules.Breaks!.Count; b++)
        {
            DriverBreak rest = rules.Breaks[b];
            if ((rested >> b & 1) == 1 || (rules.TakesAllBreaks
                ? EndOfBreaks(rules.Breaks, b, rested) <= shiftEnd
                : EndTime <= rest.Window.Due
                    || (start.Duty is null && rest.EndFrom(0) <= DepartureFor(0, _visits[0].Begin))))
            {
                continue;
            }

            int best = FindPlace(b, rest, start, first);
            isInTime &= best >= first && _visits[best].Rest == 0;

            // In the depot any number of breaks can follow each other, but in order, as RestedBy counts them.
            bool isInOrder = rules.TakesAllBreaks && start.InDepot;
            if (isInOrder && best == 0 && rest.EndFrom(_free) <= shiftEnd)
            {
                _free = rest.EndFrom(_free);
            }
            else
            {
                Put(best, b, rest, start);
                first = isInOrder ? 1 : 0;
            }

            isInTime &= DriveAtOnce(start);
        }

        return isInTime;
    }

    /// <summary>When the breaks from one on are over, if they follow the last tour.</summary>
    private long EndOfBreaks(IReadOnlyList<DriverBreak> breaks, int first, ulong rested)
    {
        long time = EndTime;
        for (int b = first; b < breaks.Count; b++)
        {
            time = (rested >> b & 1) == 1 ? time : breaks[b].EndFrom(time);
        }

        return time;
    }

    private bool HasSingleWindows
    {
        get
        {
            foreach (ref readonly Visit visit in _visits.AsSpan(0, _count))
            {
                if (visit.Site.Windows is not null)
                {
                    return false;
                }
            }

            return true;
        }
    }

    /// <summary>Finds the first leg before which a break lets the last tour end earliest. With one window a stop, the
    /// end follows from the begin of service at any stop: it is the later of that begin and all that comes after, and
    /// of the end that later windows allow. With several, or travel times by the hour, the rest of the route is
    /// driven.</summary>
    private int FindPlace(int number, DriverBreak rest, in RouteStart start, int first)
    {
        FindLatest(long.MaxValue / 2);
        FindEnds();
        (bool isSingle, long usualEnd) = (_byHour is null && HasSingleWindows, EndTime);
        (int best, long earliest) = (0, long.MaxValue);
        long time = start.Time;
        for (int k = 0; k < _count; k++)
        {
            ref Visit visit = ref _visits[k];
            if (visit.Rest == 0 && k >= first)
            {
                Put(k, number, rest, start);
                long begin = BeginAfterBreak(k, time, start);
                visit.Rest = 0;
                long end = begin > visit.Latest ? long.MaxValue
                    : isSingle ? Math.Max(begin + visit.After, k + 1 < _count ? _visits[k + 1].Soonest : 0)
                    : EndAfter(k, begin, usualEnd);
                (best, earliest) = end < earliest ? (k, end) : (best, earliest);
            }

            if (visit.Begin > visit.Site.Window.Due || (visit.Rest > 0 && visit.RestBegin > visit.RestWindow.Due))
            {
                break;
            }

            time = visit.Begin + visit.Stay;
        }

        return earliest < long.MaxValue ? best : PlaceWhenLate(rest, start.Time);
    }

    /// <summary>On a route that is late wherever the break is: the first leg before which its window is open, or else
    /// the last before it closes.</summary>
    private int PlaceWhenLate(DriverBreak rest, long time)
    {
        int place = 0;
        for (int k = 0; k < _count && time <= rest.Window.Due; k++)
        {
            place = _visits[k].Rest == 0 ? k : place;
            if (place == k && time >= rest.Window.Ready)
            {
                break;
            }

            time = _visits[k].Begin + _visits[k].Stay;
        }

        return place;
    }

    /// <summary>End of the last tour if service at a stop begins later than usual; never if it is then late.</summary>
    private long EndAfter(int index, long begin, long usualEnd)
    {
        for (int k = index; ; k++)
        {
            ref readonly Visit visit = ref _visits[k];
            if (begin == visit.Begin)
            {
                return usualEnd;
            }

            if (begin > visit.Latest)
            {
                return long.MaxValue;
            }

            long time = begin + visit.Stay;
            if (k + 1 == _count)
            {
                return time;
            }

            ref readonly Visit next = ref _visits[k + 1];
            if (next.Rest > 0)
            {
                long begun = Math.Max(time, next.RestWindow.Ready);
                if (begun > next.RestWindow.Due)
                {
                    return long.MaxValue;
                }

                time = begun + next.Rest;
            }

            begin = next.Site.BeginAt(ArrivalAt(k + 1, time));
        }
    }

    /// <summary>Begin of service after a break; never if the window of the break is over.</summary>
    private long BeginAfterBreak(int index, long time, in RouteStart start)
    {
        ref readonly Visit visit = ref _visits[index];
        long begun = Math.Max(index == 0 && start.InDepot ? _free : time, visit.RestWindow.Ready);
        return begun > visit.RestWindow.Due
            ? long.MaxValue / 2
            : visit.Site.BeginAt(ArrivalAt(index, Math.Max(time, begun + visit.Rest)));
    }

    /// <summary>Finds, for each stop, how long the rest of the route takes without waiting, and when it ends at the
    /// earliest, whenever the stop is reached.</summary>
    private void FindEnds()
    {
        (long after, long soonest) = (0, 0);
        for (int k = _count - 1; k >= 0; k--)
        {
            ref Visit visit = ref _visits[k];
            visit.After = after + visit.Stay;
            soonest = Math.Max(soonest, visit.Site.Window.Ready + visit.After);
            after = visit.After + visit.Travel + visit.Rest;
            soonest = visit.Rest > 0 ? Math.Max(soonest, visit.RestWindow.Ready + after) : soonest;
            visit.Soonest = soonest;
        }
    }

    private void Put(int index, int number, DriverBreak rest, in RouteStart start)
    {
        ref Visit visit = ref _visits[index];
        (visit.Break, visit.Rest, visit.RestWindow) = (number, rest.DurationMicros, rest.Window);
        if (index == 0 && !start.InDepot)
        {
            // A driver who was delayed until the window is over still takes the break.
            visit.RestWindow = rest.Window with { Due = Math.Max(rest.Window.Due, start.Time) };
        }
    }

    /// <summary>Lets each tour begin as late as it can without a later end of the last one.</summary>
    private void Delay(in RouteStart start)
    {
        FindLatest(EndTime);
        long time = start.Time, left = start.Duty?.Left ?? start.Time;
        if (start.InDepot)
        {
            time = left = LeaveTime = Math.Max(time, DepartureFor(0, _visits[0].Latest));
        }

        for (int k = 0; k < _count; k++)
        {
            ref readonly Visit visit = ref _visits[k];
            time = visit.Rest > 0 && (k > 0 || !start.InDepot)
                ? Math.Max(time, visit.RestWindow.Ready) + visit.Rest
                : time;
            long arrival = ArrivalAt(k, time);
            time = visit.Site.BeginAt(arrival) + visit.Stay;
            if (visit.IsReload)
            {
                Worked += arrival - left;
                time = left = Math.Max(time, LatestLeave(k + 1));
            }
        }

        Worked += time - left;
        Duty = time - (start.Duty?.Since ?? LeaveTime);
    }

    /// <summary>Latest time to leave for a stop, or to begin the break before it.</summary>
    private long LatestLeave(int index)
    {
        ref readonly Visit visit = ref _visits[index];
        long leave = DepartureFor(index, visit.Latest);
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
        public long Latest;
        public long After;
        public long Soonest;

        /// <summary>Length of the break before the way to the stop; 0 for none.</summary>
        public long Rest;
        public int Break;
        public long RestBegin;
        public TimeWindow RestWindow;
    }
}

/// <summary>The working time of a route; see the properties of <see cref="DutySchedule"/>.</summary>
internal readonly record struct DutyTimes(long LeaveTime, long Worked, long Duty, (int Break, long At)? NextBreak)
{
    /// <summary>The part of <see cref="Worked"/> that is neither driving nor service, microseconds.</summary>
    public long Waited { get; private init; }

    /// <summary>The stops of the whole shift that count against <see cref="DutyRules.MaxStops"/>.</summary>
    public int Stops { get; private init; }

    /// <summary>The driving time of the whole shift, microseconds.</summary>
    public long Driving { get; private init; }

    /// <summary>The times of a route with a computed schedule, of which <paramref name="busy"/> microseconds are
    /// driving and service.</summary>
    public static DutyTimes Of(Route route, DutySchedule schedule, long busy)
    {
        int stops = route.Start.Duty?.Stops ?? 0;
        foreach (ref readonly Stop stop in route.StopSpan)
        {
            stops += route.Vehicle.Counts(stop) ? 1 : 0;
        }

        return new DutyTimes(schedule.LeaveTime, schedule.Worked, schedule.Duty, schedule.NextBreak)
        {
            Waited = Math.Max(0, schedule.Worked - busy),
            Stops = stops,
            Driving = schedule.Driving + (route.Start.Duty?.Driving ?? 0),
        };
    }

    public bool AllowsStops(VehicleSpec vehicle, int more) => Stops + more <= (vehicle.Duty?.MaxStops ?? int.MaxValue);
}
