using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Logistics.Routing;
using TaskSwarm.Logistics.Travel;

namespace TaskSwarm.Logistics.Plans;

/// <summary>Divides one vehicle's plan rows into what it has done by the time of replanning, and what is still to do. A
/// stop is done if a column says so or, without such a column, if its service has begun. A tour has begun once its
/// start time has passed, and its loads are aboard from then on. All times are microseconds.</summary>
/// <remarks>A status in the column <c>done</c> or <c>status</c> overrides the times. <c>failed</c>, <c>not home</c> and
/// <c>refused</c> mean a failed attempt, and so do <c>no</c> and <c>open</c> with an actual departure. A further row
/// of the order may schedule the retry. A stop that is being served has an actual arrival but no departure. A break
/// counts as taken if its row has actual times, or if the times of the stops leave room for it; a <c>delay</c> row with
/// actual times says that the vehicle stood still, and that this was not a break.
/// <para>A failed stop is otherwise retried at the end of the tour, or before the next pickup if its load is aboard,
/// or at once if no other stop is left. An unknown status beside actual times counts as done, with a warning. Under
/// <c>breakAfter</c>, any stay that exceeds its service time by the length of a break counts as a break, whatever the
/// sheet says.</para>
/// </remarks>
/// <param name="van">The vehicle.</param>
/// <param name="index">The vehicle's index.</param>
/// <param name="now">The time of the new plan.</param>
/// <param name="traffic">The jams and slowdowns that the scenario declares for the vehicle.</param>
/// <param name="warnings">Receives warnings about contradictory rows.</param>
/// <param name="breakdowns">The vehicle's <see cref="ReportedBreakdowns"/>.</param>
internal sealed partial class VehicleProgressReader(
    VehicleSpec van, int index, long now, TrafficModel traffic, PlanWarnings warnings, PlanRow[] breakdowns)
{
    /// <summary>A vehicle within this many metres of the end of its tour counts as having arrived.</summary>
    public const double AtHome = 200;

    /// <summary>An open stop that is overdue by more than this gets a warning.</summary>
    private const long Overdue = 15 * PlannedTimes.Minute;

    /// <summary>How long after now a standing vehicle waits for new orders before it commits to its next stop.
    /// </summary>
    private const long WaitForNewOrders = 5_000_000;

    private readonly PastActionRecorder _past = new(van, index, now, traffic);
    private readonly Route _route = new(van);

    /// <summary>When the vehicle leaves its current place according to the sheet; null if the sheet does not say.
    /// </summary>
    private long? _leaves;

    /// <summary>Whether the new plan takes away the vehicle's next stop. The distance already driven towards that stop
    /// is then recorded as past.</summary>
    public bool LosesGoal { get; init; }

    /// <summary>Whether the scenario has orders that the sheet lacks, for which the vehicle may change course.
    /// </summary>
    public bool HasNewOrders { get; init; }

    /// <inheritdoc cref="Queues.DepotStay.LongestWait"/>
    public long LongestWait { get; init; }

    /// <summary>The cancelled loads that are aboard on a tour, by the tour's number.</summary>
    public required Func<int, LoadVector> CancelledLoadOf { get; init; }

    /// <summary>Looks up an order's index by name; null for an unknown name.</summary>
    public required Func<string, int?> OrderOf { get; init; }

    /// <summary>Reads the vehicle's stops, which are in their planned order.</summary>
    /// <param name="stops">The stops.</param>
    /// <param name="others">The vehicle's rows without an order.</param>
    /// <param name="position">The vehicle's current position; null to infer it from the rows.</param>
    /// <returns>The vehicle's past, the remaining stops of the tour under way, and the stops of later tours.</returns>
    public (VehicleDayHistory Past, PlanStop[] UnderWay, PlanStop[] Later) Read(
        PlanStop[] stops, PlanRow[] others, Vec3? position)
    {
        _plannedUntil = LastMoment;
        Breaks.NoteStated(others);
        ILookup<bool, PlanStop> isLoose = stops.ToLookup(stop => stop.Row.IsLoose && !IsVisited(stop));
        PlanTour[] tours = PlanTour.Of(isLoose[false], others);
        ReadHoldUps(tours, others);
        int lastWithDone =
            Array.FindLastIndex(tours, tour => tour.Stops.Any(IsVisited) || tour.Others.Any(IsAttempt));
        PlanStop[] underWay = [];
        int begun = 0;
        bool isBack = true;
        while (isBack && begun < tours.Length && (begun <= lastWithDone || HasStarted(tours[begun])))
        {
            bool isOver = begun < lastWithDone || tours[begun].End?.IsDone == true;
            underWay = Drive(tours[begun], isOver);
            _leaves ??= isOver ? null : DepartureNotGiven(tours[begun].Stops, position);
            bool isLast = begun == tours.Length - 1;
            isBack = underWay is [] && TryReturn(tours[begun], isLast, isOver, begun >= lastWithDone ? position : null);
            begun++;
        }

        if (!isBack)
        {
            DriveUntilNow(position, underWay, HomeOf(isLast: begun == tours.Length));
        }
        else if (position?.DistanceTo(_past.State.Place) > AtHome && stops is [var first, ..])
        {
            warnings.Add(
                first.Row,
                $"{van.Name} has no tour under way, so its position is ignored; if it has left, give it a start row");
        }

        BreakDownInPlace(before: now + 1);
        RecordLasting(isBack);
        WarnOfIgnoredBreaks();
        Breaks.CountUnlisted();
        if (!isBack && Lasting is null)
        {
            _past.Keep(CancelledLoadOf(tours[begun - 1].FirstRow.Tour));
            Breaks.WarnOfMissed(tours[begun - 1].FirstRow);
        }

        return (_past.Close(), underWay, [.. tours[begun..].SelectMany(tour => tour.Stops), .. isLoose[true]]);
    }

    /// <summary>Whether the stop is a pickup without a row of its own. It then shares the delivery's row, whose times
    /// are the delivery's.</summary>
    private static bool IsImplied(PlanStop stop) => stop is { Kind: StopKind.Pickup, HasOwnRow: false };

    private bool HasStarted(PlanTour tour) => tour.Start <= _plannedUntil && !tour.Stops.Any(
        stop => stop.Kind == StopKind.DropOff && stop.Request.ReleaseMicros > now + PlannedTimes.Rounding);

    private bool IsDone(PlanStop stop) =>
        stop.Row.IsDone
            ?? (TimesOf(stop, IsImplied(stop) ? stop.Request.Delivery : SiteOf(stop))?.Begin <= _plannedUntil);

    private bool IsVisited(PlanStop stop) => stop.WasTried || IsDone(stop);

    private ServiceSite SiteOf(PlanStop stop) => stop.On(_route).Site;

    /// <summary>The arrival, service begin and service end according to a stop's row; null if the row has no times.
    /// </summary>
    private static (long Arrival, long Begin, long End)? TimesOf(PlanStop stop, ServiceSite site)
    {
        bool hasQueued = stop.Row.Begin > site.BeginAt(stop.Row.Arrival ?? 0) + PlannedTimes.Rounding
            && stop.Row.Begin <= stop.Row.Departure;
        site = site.WithSetupInService();
        long stay = site.ServiceMicros;
        long? departure = stop.Row.Departure;
        if ((stop.Row.Arrival ?? departure - stay) is not { } arrival)
        {
            return null;
        }

        // If the driver left before the time window opened, the service began on arrival.
        long begin = site.BeginAt(arrival) > departure ? arrival : site.BeginAt(arrival);
        begin = hasQueued ? stop.Row.Begin!.Value : begin;
        return (arrival, begin, Math.Min(begin + stay, departure ?? long.MaxValue));
    }

    /// <summary>Records the done stops of a tour that has begun, in the order of their times.</summary>
    /// <returns>The remaining stops; none if the tour is over, because its unserved orders are planned again.</returns>
    private PlanStop[] Drive(PlanTour tour, bool isOver)
    {
        // A pickup counts as done if its load was delivered, or was loaded at the depot when the tour began.
        HashSet<TransportRequest> delivered =
            [.. tour.Stops.Where(s => s.Kind != StopKind.Pickup && IsDone(s)).Select(s => s.Request)];
        bool IsFetched(PlanStop pickup) => IsDone(pickup)
            || (IsImplied(pickup) && SiteOf(pickup).Place == van.Depot)
            || (!(pickup.HasOwnRow && pickup.Row.IsDenied) && tour.Stops.Any(
                stop => stop.Request == pickup.Request && stop is { WasTried: true, Kind: not StopKind.Pickup }));
        bool Counts(PlanStop stop) => !stop.IsRepeated
            && (delivered.Contains(stop.Request) || (!isOver && stop.Kind == StopKind.Pickup && IsFetched(stop)));
        PlanStop[] left = [.. tour.Stops.Where(stop => !Counts(stop) && !stop.IsRepeated)];

        // A failed delivery whose pickup is still open was not driven to, unless its row has a time.
        bool WasReached(PlanStop stop) => stop.WasTried && (stop.Kind == StopKind.Pickup || ArrivalAt(stop) <= now
            || !left.Any(other => other.Request == stop.Request && other.Kind == StopKind.Pickup));
        PlanStop[] done =
            InOrderOfTime([.. tour.Stops.Where(stop => (Counts(stop) || WasReached(stop)) && !stop.IsStranded)]);
        foreach (PlanStop missed in left.Where(stop => isOver && stop.Kind != StopKind.Pickup))
        {
            warnings.Add(missed.Row, $"{missed.Request.Name} is not done, but its tour is over; it is {warnings.Fate}");
        }

        left = isOver ? [] : WithRetriesLast(left);
        (long? first, long? needed) = FirstArrival(tour, done);
        PlanStop[] loaded = [.. tour.Stops.Where(stop => stop.Kind == StopKind.DropOff && (!isOver || Counts(stop)))];
        long start = tour.Start is { } stated && stated <= (first ?? now) ? stated : needed ?? EarliestWith(loaded);
        if (Array.Find(done, stop => !IsImplied(stop) && !stop.WasTried && ArrivalAt(stop) is null) is { } untimed)
        {
            warnings.Add(untimed.Row, $"{untimed.Request.Name} is done, but has no time; the earliest is assumed");
        }

        if (tour.FirstRow is { IsEdited: true, At: not null })
        {
            warnings.Add(
                tour.FirstRow, $"the rows of {van.Name} were edited although it has left: it is taken to have left "
                    + "with the loads that they list now, and others to lie in the depot");
        }

        BreakDownInPlace(before: start);
        _past.BeginTour(Math.Clamp(start, 0, now), [.. loaded.Select(stop => stop.Request)], LongestWait);
        _leaves = _past.State.Time;
        QueueHalts(tour);
        foreach ((int k, PlanStop stop) in done.Index())
        {
            long by = done[k..].Select(ArrivalAt).FirstOrDefault(arrival => arrival is not null) ?? now;
            Visit(stop, by, isServed: Counts(stop));
        }

        return left;
    }

    /// <summary>The first arrival time in a tour's rows, and the departure from the depot that it implies; each is null
    /// if unknown.</summary>
    private (long? Arrival, long? Departure) FirstArrival(PlanTour tour, PlanStop[] done)
    {
        long? first = done.Select(ArrivalAt).FirstOrDefault(arrival => arrival is not null);
        Vec3? place = done is [var next, ..] ? SiteOf(next).Place : null;
        if (Array.Find(tour.Others, row => row.What == PlanRow.Turn && row.Arrival <= (first ?? now))
            is { At: not null } turn)
        {
            (first, place) = (turn.Arrival, turn.At);
        }

        // If the tour begins with a failed attempt without a time, the first timed arrival does not imply the
        // departure.
        int? firstRank = done.FirstOrDefault()?.Row.Rank;
        bool beginsUntimed = (done is [{ WasTried: true } tried, ..] && ArrivalAt(tried) is null)
            || tour.Others.Any(row => IsAttempt(row) && row.Arrival is null && !(row.Rank > firstRank));
        return (first, !beginsUntimed && place is { } at && first is { } time ? _past.DepartureFor(at, time) : null);
    }

    /// <summary>Moves the stops of failed orders to the end of the tour, for a retry. A load that is aboard is instead
    /// retried before the next pickup, which may need its space.</summary>
    private PlanStop[] WithRetriesLast(PlanStop[] left)
    {
        PlanStop[] failed = [.. left.Where(stop => stop.WasTried && stop.Row.HasFailed).DistinctBy(s => s.Request.Id)];
        List<PlanStop> ahead = [.. left.Where(stop => !failed.Any(other => other.Request == stop.Request))];
        foreach (PlanStop stop in failed)
        {
            PlanStop[] own = Array.FindAll(left, other => other.Request == stop.Request);
            bool isAboard = !own.Any(TakesLoad);
            int pickup = isAboard ? ahead.FindIndex(TakesLoad) : -1;
            ahead.InsertRange(pickup < 0 ? ahead.Count : pickup, own);
            warnings.Add(
                stop.Row, $"{stop.Request.Name} is not done; it {(isAboard ? "stays aboard, and " : "")}is tried "
                    + $"again. To give it up, add --set 'cancelled=[{stop.Request.Name}]'");
        }

        return [.. ahead];
    }

    private bool TakesLoad(PlanStop stop) => RouteSteps.TakesLoadAt(stop.On(_route));

    /// <summary>The assumed departure from the last done stop, if its row gives none. If the driver noted departures at
    /// other stops and no position is given, the vehicle is still there now.</summary>
    private long DepartureNotGiven(PlanStop[] tour, Vec3? position)
    {
        bool notesDepartures = tour.Any(stop => stop.Row is { Arrival: not null, Departure: not null } row
            && (row.IsDone == true || row.WasTried));
        return Math.Max(_past.State.Time, notesDepartures && position is null ? now : 0);
    }

    /// <summary>The earliest departure from the depot: when the vehicle is ready and all its loads are released.
    /// </summary>
    private long EarliestWith(PlanStop[] loaded)
    {
        long ready = _past.State.Time == 0 ? van.Shift.Ready : _past.State.Time + van.TurnaroundMicros;
        return loaded.Select(stop => stop.Request.ReleaseMicros).Append(ready).Max();
    }

    private long? ArrivalAt(PlanStop stop) => IsImplied(stop) ? null : TimesOf(stop, SiteOf(stop))?.Arrival;

    /// <summary>Sorts the done stops by arrival. A stop without a time stays after its predecessor, and a delivery
    /// stays after its pickup.</summary>
    private PlanStop[] InOrderOfTime(PlanStop[] done)
    {
        Dictionary<int, long> fetched = [];
        List<(long At, PlanStop Stop)> timed = [];
        foreach (PlanStop stop in done)
        {
            long at = ArrivalAt(stop) ?? (timed is [.., var before] ? before.At : 0);
            at = Math.Max(at, fetched.GetValueOrDefault(stop.Request.Id));
            fetched[stop.Request.Id] = at;
            timed.Add((at, stop));
        }

        return [.. timed.OrderBy(stop => stop.At).Select(stop => stop.Stop)];
    }

    /// <summary>Records the drive to a stop, and the service or failed attempt there. A stop without times gets the
    /// earliest feasible times, capped at <paramref name="by"/>.</summary>
    private void Visit(PlanStop planned, long by, bool isServed)
    {
        Stop stop = planned.On(_route);
        (long Arrival, long Begin, long End)? times = IsImplied(planned) ? null : TimesOf(planned, stop.Site);
        if (times?.Arrival > now)
        {
            string state = isServed ? "done" : "tried";
            warnings.Add(
                planned.Row, $"{stop.Request.Name} is {state}, but its time is after now; it counts as {state} now");
            times = null;
        }
        else if (times?.Arrival + PlannedTimes.Minute < _past.State.Time)
        {
            warnings.Add(planned.Row, $"{van.Name} reaches {stop.Request.Name} before it has left the stop before");
        }

        by = Math.Min(by, LastMoment);
        PassHalts(times?.Arrival ?? by, stop.Place, times?.Arrival, planned.Row.Rank);
        if (times is not null && planned.Row is { IsDone: true, ExportedTripMicros: long exported })
        {
            _past.NoteExportedTrip(stop.Place, times.Value.Arrival, exported);
        }

        if (times is { Arrival: var reached } && Breaks.TryRecordBefore(planned.Row, stop.Place, reached, _leaves ?? 0))
        {
            _leaves = Math.Max(_leaves ?? 0, _past.State.Time);
        }

        long earliest = EarliestAt(stop.Place);
        ServiceSite site = RouteSteps.SiteAfter(_past.State.Place, stop.Site);
        long arrival = Math.Min(by, site.BeginAt(Math.Max(earliest, stop.Request.ReleaseMicros)));
        long stay = site.ServiceMicros;
        (long arrived, long began, long ended) = times ?? (arrival, arrival, Math.Min(by, arrival + stay));
        _past.Drive(stop.Place, _leaves, arrived, times is null ? null : planned.Row.LegMillimetres);
        if (isServed)
        {
            _past.Serve(stop, began, CutShort(began, ended));
        }
        else
        {
            RecordAttempt(planned.Row, arrived, planned.Row.HasFailed ? stop.Request.Id : null);
        }

        _leaves = times is null ? null : planned.Row.Departure;
    }

    private long EarliestAt(Vec3 place) => _past.Held.ArrivalAfter(_leaves ?? _past.State.Time, _past.MicrosTo(place));

    /// <summary>Where a tour ends whose stops are all done.</summary>
    private Vec3 HomeOf(bool isLast)
    {
        Vec3 end = van.IsOpenEnded ? _past.State.Place : van.LastPlace;
        return isLast ? end : van.Depot;
    }

    /// <summary>Records a stay at a stop without service; <paramref name="failed"/> is the order that failed there, if
    /// any.</summary>
    private void RecordAttempt(PlanRow row, long arrival, int? failed) =>
        _past.Attempt(CutShort(arrival, Math.Min(LastMoment, row.Departure ?? arrival)), failed, row.Failure);

    /// <summary>Records the return from a tour whose stops are all done; false if the vehicle has not reached the
    /// tour's end yet.</summary>
    private bool TryReturn(PlanTour tour, bool isLast, bool isOver, Vec3? position)
    {
        Vec3 home = HomeOf(isLast);
        PassHalts(Math.Min(LastMoment, tour.End?.Arrival ?? now), position ?? home);
        long left = Math.Max(_leaves ?? 0, _past.State.Time);
        long? stated = tour.End is { } row ? row.Arrival ?? row.Departure : null;
        bool includesDelays = tour.End?.IsDone is null && stated <= _plannedUntil;
        long trip = _past.MicrosTo(home);
        long planned = includesDelays ? left + trip : _past.Held.ArrivalAfter(left, trip);

        // The sheet's return time is ignored if the driver is too late to meet it, unless it is marked as done.
        long? length = _plannedUntil < stated && _plannedUntil < now ? null : tour.End?.LegMillimetres;
        bool isCredible = stated >= planned - PlannedTimes.Minute || tour.End?.IsDone == true
            || (length is not null && stated >= _leaves && tour.Others.Any(IsOffStop));
        long arrival = isCredible && stated is { } at ? at : _past.DelayedArrivalAt(home, left);
        bool isThere = position is { } place ? place.DistanceTo(home) <= AtHome : arrival <= LastMoment;
        bool isLostOnTour = tour.End is null && tour.Others is [.., { What: PlanRow.Breakdown } last]
            && !(last.Departure <= now);
        if ((!isThere || isLostOnTour) && !isOver)
        {
            return false;
        }

        _past.Drive(home, _leaves, Math.Min(arrival, now), length);
        _past.EndTour();
        return true;
    }

    /// <summary>Records the drive to the current position of a vehicle on tour. Without a position, the vehicle
    /// continues from its last stop. A delay that is still going on is recorded to its end.</summary>
    private void DriveUntilNow(Vec3? position, PlanStop[] underWay, Vec3 home)
    {
        Vec3 goal = position ?? (underWay is [var first, ..] ? SiteOf(first).Place : home);
        PassHalts(LastMoment, goal);
        if (position is null && _leaves + PlannedTimes.Minute < now && BreakHereBefore(underWay) is { } rest)
        {
            warnings.Add(rest, $"{van.Name} is taken to wait here for this break; if it has left, give its position");
            _leaves = rest.Arrival;
        }

        PlanRow? halt = NextHaltBefore(underWay.FirstOrDefault()?.Row);
        if (Lasting is { } broken)
        {
            Reach(broken with { At = broken.At ?? position }, halt?.At ?? goal);
        }
        else if (position is { } place && _past.State.Time < now)
        {
            _past.Drive(place, _leaves, _past.Held.FreeFrom(now));
        }
        else if (_leaves <= now && (halt?.At ?? (LosesGoal ? goal : null)) is { } towards)
        {
            DrivePartOfWay(towards, _leaves.Value);
        }
        else if (_leaves is { } leaves)
        {
            _past.Stand(Math.Min(leaves, now + WaitForNewOrders));
            Breaks.CountUnlisted();

            // If the vehicle must charge first, no drive is recorded: the new route plans the way to the charger.
            var ahead = new Route(van, _past.State, [.. underWay.Select(stop => stop.On(_route))]);
            bool isDirect = ahead.NextCharge is null;
            if (leaves <= now && underWay is [var next, ..] && isDirect)
            {
                DriveToWaitAt(next, leaves);
            }
            else if (leaves <= now && IsHeldUp)
            {
                long arrival = _past.DelayedArrivalAt(goal, leaves);
                DriveThroughDelays(goal, leaves, isWhole: isDirect && !MayRestBefore(goal, arrival));
            }
        }
    }

    /// <summary>Records the drive towards a place until now, or until the end of a delay that is going on.</summary>
    private void DrivePartOfWay(Vec3 goal, long left)
    {
        long until = _past.Held.FreeFrom(now);
        _past.DriveTowards(goal, left, until);
        _past.Stand(until);
    }

    /// <summary>Records a delayed drive, since a route knows no delays. It is recorded whole if nothing interrupts it,
    /// because a matrix has no times from places on the way. Without a matrix, a new order may interrupt it.</summary>
    private void DriveThroughDelays(Vec3 goal, long left, bool isWhole)
    {
        bool mayTurn = HasNewOrders && (van.Roads is null || StreetPathFinder.Of(van.Roads) is not null);
        if (!isWhole || mayTurn)
        {
            DrivePartOfWay(goal, left);
            return;
        }

        _past.Drive(goal, left, _past.DelayedArrivalAt(goal, Math.Max(left, _past.State.Time)));
        _past.Stand(now);
    }

    private bool MayRestBefore(Vec3 place, long time) =>
        _past.OpenBreaks().Any(rest => rest.Window.Ready <= time) || _past.NeedsRestOnWayTo(place);

    /// <summary>The sheet's next halt, if it is a break after now at the vehicle's current place; else null. A break
    /// listed after further stops belongs to a later visit to this place.</summary>
    private PlanRow? BreakHereBefore(PlanStop[] underWay)
    {
        if (!_halts.TryPeek(out PlanRow? rest) || rest is not { What: "break", IsDone: null })
        {
            return null;
        }

        bool isNext = underWay is [] || rest.Rank < underWay[0].Row.Rank;
        return isNext && rest.Arrival > now && rest.At?.DistanceTo(_past.State.Place) < 1 ? rest : null;
    }

    /// <summary>Records the drive to the next stop for a driver who has already left, and who is early for the stop or
    /// should have reached it by now; a route would wait before the leg instead. Nothing is recorded if a break is due
    /// first, unless the driver is held up.</summary>
    private void DriveToWaitAt(PlanStop next, long left)
    {
        ServiceSite site = SiteOf(next);
        long arrival = _past.DelayedArrivalAt(site.Place, left);
        long begin = Math.Max(now, site.BeginAt(arrival));
        if (!next.WasTried && now - site.BeginAt(arrival) > Overdue + site.ServiceMicros)
        {
            warnings.Add(
                next.Row, $"{next.Request.Name} is not done, although {van.Name} should have got there long ago; "
                + "it is taken to be there now, unless you give its position");
        }

        bool mayRest = MayRestBefore(site.Place, begin);
        long planned = left + _past.MicrosTo(site.Place);
        if (IsHeldUp)
        {
            DriveThroughDelays(site.Place, left, isWhole: !mayRest);
        }
        else if (Math.Max(now, site.BeginAt(planned)) > planned + PlannedTimes.Rounding && !mayRest)
        {
            _past.Drive(site.Place, left, arrival);
        }
    }
}
