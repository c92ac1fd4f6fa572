using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Logistics.Routing;

namespace TaskSwarm.Logistics.Plans;

/// <summary>
/// Divides the rows of one vehicle into what it has done by a time and what is still to do. A stop is done if a column
/// says so or, without such a column, if its service has begun. A tour has begun once its start has passed, and its
/// loads are aboard from then on. All times are microseconds.
/// </summary>
/// <remarks>A word in the column <c>done</c> or <c>status</c> counts more than the times. After <c>failed</c>, <c>not
/// home</c> or <c>refused</c>, or after <c>no</c> or <c>open</c> with an actual departure, the van has been there in
/// vain. Another row of the order says when it is tried again. A stop that is being served has only its actual arrival.
/// A driver has had a break if its row has actual times, or if the times of the stops leave room for it; a row
/// <c>delay</c> with actual times says that a gap was none.
/// <para>After a failed attempt, the next comes at the end of the tour, or before the next pickup if the load is
/// aboard. If no other stop is left, it comes at once. An unknown status beside actual times counts as done, with a
/// warning. Under <c>breakAfter</c>, any stay that exceeds its service by the length of a break counts as one, whatever
/// the sheet says.</para>
/// </remarks>
/// <param name="van">The vehicle.</param>
/// <param name="index">Its number.</param>
/// <param name="now">The time of the new plan.</param>
/// <param name="traffic">What delays it, as far as the scenario says.</param>
/// <param name="warnings">Receives what contradicts itself.</param>
/// <param name="breakdowns">Its <see cref="ReportedBreakdowns"/>.</param>
internal sealed partial class PastReader(
    VehicleSpec van, int index, long now, TrafficModel traffic, PlanWarnings warnings, PlanRow[] breakdowns)
{
    /// <summary>A vehicle so near to the end of its tour is there, metres.</summary>
    public const double AtHome = 200;

    /// <summary>A stop that is so much overdue is worth a warning.</summary>
    private const long Overdue = 15 * PlannedTimes.Minute;

    /// <summary>A vehicle that stands anyway waits so long for new orders, before it commits to a stop.</summary>
    private const long NewsAwaited = 5_000_000;

    private readonly PastRecorder _past = new(van, index, traffic);
    private readonly Route _route = new(van);

    /// <summary>When the sheet has the vehicle leave where it is; null if it does not say.</summary>
    private long? _leaves;

    /// <summary>Whether the new plan takes its next stop away. The way towards it is then a part of the past.</summary>
    public bool LosesGoal { get; init; }

    /// <summary>The number of an order by its name; null if there is none.</summary>
    public required Func<string, int?> OrderOf { get; init; }

    /// <summary>Reads the vehicle's stops, which are in their planned order.</summary>
    /// <param name="stops">The stops.</param>
    /// <param name="others">Its rows without an order.</param>
    /// <param name="position">Where it is now; null for where the rows imply.</param>
    /// <returns>Its past, the stops that are left of a tour under way, and those of the later tours.</returns>
    public (VehiclePast Past, PlanStop[] UnderWay, PlanStop[] Later) Read(
        PlanStop[] stops, PlanRow[] others, Vec3? position)
    {
        _plannedUntil = LastMoment;
        _past.Delays = Array.FindAll(others, row => row.What == PlanRow.Delay && !row.IsDenied);
        Breaks.NoteStated(others);
        ILookup<bool, PlanStop> isLoose = stops.ToLookup(stop => stop.Row.IsLoose && !IsVisited(stop));
        PlanTour[] tours = PlanTour.Of(isLoose[false], others);
        ReadBreakdowns(tours);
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
            GoOn(position, underWay);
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
        Breaks.CountUnlisted(now);
        if (!isBack && Lasting is null)
        {
            Breaks.WarnOfMissed(tours[begun - 1].FirstRow);
        }

        return (_past.Close(now), underWay, [.. tours[begun..].SelectMany(tour => tour.Stops), .. isLoose[true]]);
    }

    /// <summary>Whether a pickup has no row of its own, so that the times of its row are those of the delivery.
    /// </summary>
    private static bool IsImplied(PlanStop stop) => stop is { Kind: StopKind.Pickup, HasOwnRow: false };

    private bool HasStarted(PlanTour tour) => tour.Start <= _plannedUntil && !tour.Stops.Any(
        stop => stop.Kind == StopKind.DropOff && stop.Request.ReleaseMicros > now + PlannedTimes.Rounding);

    private bool IsDone(PlanStop stop) =>
        stop.Row.IsDone
            ?? (TimesOf(stop, IsImplied(stop) ? stop.Request.Delivery : SiteOf(stop))?.Begin <= _plannedUntil);

    private bool IsVisited(PlanStop stop) => stop.WasTried || IsDone(stop);

    private ServiceSite SiteOf(PlanStop stop) => stop.On(_route).Site;

    /// <summary>The arrival, and the begin and end of the service, by a row's times; null if it has none.</summary>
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

        // A driver who has left before the window opened has not waited for it.
        long begin = site.BeginAt(arrival) > departure ? arrival : site.BeginAt(arrival);
        begin = hasQueued ? stop.Row.Begin!.Value : begin;
        return (arrival, begin, Math.Min(begin + stay, departure ?? long.MaxValue));
    }

    /// <summary>Records the done stops of a tour that has begun, in the order of their times.</summary>
    /// <returns>The stops that are left; none if the tour is over, whose other orders are planned anew.</returns>
    private PlanStop[] Drive(PlanTour tour, bool isOver)
    {
        // A load that the tour begins with is aboard, and so is one that has been delivered.
        HashSet<TransportRequest> delivered =
            [.. tour.Stops.Where(s => s.Kind != StopKind.Pickup && IsDone(s)).Select(s => s.Request)];
        bool IsFetched(PlanStop pickup) => IsDone(pickup)
            || (IsImplied(pickup) && SiteOf(pickup).Place == van.Depot)
            || (!(pickup.HasOwnRow && pickup.Row.IsDenied) && tour.Stops.Any(
                stop => stop.Request == pickup.Request && stop is { WasTried: true, Kind: not StopKind.Pickup }));
        bool Counts(PlanStop stop) => !stop.IsRepeated
            && (delivered.Contains(stop.Request) || (!isOver && stop.Kind == StopKind.Pickup && IsFetched(stop)));
        PlanStop[] left = [.. tour.Stops.Where(stop => !Counts(stop) && !stop.IsRepeated)];

        // A delivery that has failed for want of its pickup has cost no way, unless it has a time.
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
        _past.BeginTour(Math.Clamp(start, 0, now), [.. loaded.Select(stop => stop.Request)]);
        _leaves = _past.State.Time;
        QueueHalts(tour);
        foreach ((int k, PlanStop stop) in done.Index())
        {
            long by = done[k..].Select(ArrivalAt).FirstOrDefault(arrival => arrival is not null) ?? now;
            Visit(stop, by, isServed: Counts(stop));
        }

        return left;
    }

    /// <summary>The first time that a tour's rows give, and the departure that it needs; null if there is none.
    /// </summary>
    private (long? Arrival, long? Departure) FirstArrival(PlanTour tour, PlanStop[] done)
    {
        long? first = done.Select(ArrivalAt).FirstOrDefault(arrival => arrival is not null);
        Vec3? place = done is [var next, ..] ? SiteOf(next).Place : null;
        if (Array.Find(tour.Others, row => row.What == PlanRow.Turn && row.Arrival <= (first ?? now))
            is { At: not null } turn)
        {
            (first, place) = (turn.Arrival, turn.At);
        }

        // An attempt without a time has taken its way too, so the tour may have begun any time before.
        int? firstRank = done.FirstOrDefault()?.Row.Rank;
        bool beginsUntimed = (done is [{ WasTried: true } tried, ..] && ArrivalAt(tried) is null)
            || tour.Others.Any(row => IsAttempt(row) && row.Arrival is null && !(row.Rank > firstRank));
        return (first, place is { } at && !beginsUntimed ? first - _past.MicrosTo(at) : null);
    }

    /// <summary>An order that has failed is tried again after the other stops. A load that is aboard goes before the
    /// next pickup, which may need its room.</summary>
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

    /// <summary>When the vehicle leaves its last done stop, whose row does not say. A driver who notes departures is
    /// still there.</summary>
    private long DepartureNotGiven(PlanStop[] tour, Vec3? position)
    {
        bool notesDepartures = tour.Any(stop => stop.Row is { Arrival: not null, Departure: not null } row
            && (row.IsDone == true || row.WasTried));
        return Math.Max(_past.State.Time, notesDepartures && position is null ? now : 0);
    }

    /// <summary>The earliest departure with some loads.</summary>
    private long EarliestWith(PlanStop[] loaded)
    {
        long ready = _past.State.Time == 0 ? van.Shift.Ready : _past.State.Time + van.TurnaroundMicros;
        return loaded.Select(stop => stop.Request.ReleaseMicros).Append(ready).Max();
    }

    private long? ArrivalAt(PlanStop stop) => IsImplied(stop) ? null : TimesOf(stop, SiteOf(stop))?.Arrival;

    /// <summary>A stop without a time stays behind the one before it, and no delivery comes before its pickup.
    /// </summary>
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

    /// <summary>Records a stop, or an attempt at it. One without times takes those of a plan, but is over by a given
    /// time.</summary>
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
        if (times is { Arrival: var reached } && Breaks.TryRecordBefore(planned.Row, stop.Place, reached, _leaves ?? 0))
        {
            _leaves = Math.Max(_leaves ?? 0, _past.State.Time);
        }

        long earliest = (_leaves ?? _past.State.Time) + _past.MicrosTo(stop.Place);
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

    /// <summary>Records a stay in vain, with the order that has failed there, if any.</summary>
    private void RecordAttempt(PlanRow row, long arrival, int? failed) =>
        _past.Attempt(CutShort(arrival, Math.Min(LastMoment, row.Departure ?? arrival)), failed, row.Failure);

    /// <summary>Records the way to the end of a tour whose stops are all done, if the vehicle has got there.</summary>
    private bool TryReturn(PlanTour tour, bool isLast, bool isOver, Vec3? position)
    {
        Vec3 end = van.IsOpenEnded ? _past.State.Place : van.LastPlace;
        Vec3 home = isLast ? end : van.Depot;
        PassHalts(Math.Min(LastMoment, tour.End?.Arrival ?? now), position ?? home);
        long left = Math.Max(_leaves ?? 0, _past.State.Time);
        long planned = left + _past.MicrosTo(home);
        long? stated = tour.End is { } row ? row.Arrival ?? row.Departure : null;

        // A time that was only planned says nothing once the driver is behind.
        long? length = _plannedUntil < stated && _plannedUntil < now ? null : tour.End?.LegMillimetres;
        bool isCredible = stated >= planned - PlannedTimes.Minute || tour.End?.IsDone == true
            || (length is not null && stated >= _leaves && tour.Others.Any(IsOffStop));
        long arrival = isCredible && stated is { } at ? at : _past.ArrivalAt(home, left);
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

    /// <summary>Records the way to where a vehicle on tour is now. Without a position, it drives on from its last stop.
    /// </summary>
    private void GoOn(Vec3? position, PlanStop[] underWay)
    {
        Vec3 goal = position ?? (underWay is [var first, ..] ? SiteOf(first).Place : van.Depot);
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
            _past.Drive(place, _leaves, now);
        }
        else if (_leaves <= now && (halt?.At ?? (LosesGoal ? goal : null)) is { } towards)
        {
            _past.DriveTowards(towards, _leaves.Value, now);
            _past.Stand(now);
        }
        else if (_leaves is { } leaves)
        {
            _past.Stand(Math.Min(leaves, now + NewsAwaited));
            Breaks.CountUnlisted(now);

            // The way to a charger is left to the route.
            var ahead = new Route(van, _past.State, [.. underWay.Select(stop => stop.On(_route))]);
            if (leaves <= now && underWay is [var next, ..] && ahead.NextCharge is null)
            {
                DriveToWaitAt(next, leaves);
            }
        }
    }

    /// <summary>The break that the sheet has next, where the vehicle is, and after now; else null. One after further
    /// stops belongs to a later call at this place.</summary>
    private PlanRow? BreakHereBefore(PlanStop[] underWay)
    {
        if (!_halts.TryPeek(out PlanRow? rest) || rest is not { What: "break", IsDone: null })
        {
            return null;
        }

        bool isNext = underWay is [] || rest.Rank < underWay[0].Row.Rank;
        return isNext && rest.Arrival > now && rest.At?.DistanceTo(_past.State.Place) < 1 ? rest : null;
    }

    /// <summary>A route waits before a leg, but this driver has left. So a driver who is early for the next stop, or
    /// should have served it by now, drives to its door, unless a break falls due first.</summary>
    private void DriveToWaitAt(PlanStop next, long left)
    {
        ServiceSite site = SiteOf(next);
        long arrival = _past.ArrivalAt(site.Place, left);
        long begin = Math.Max(now, site.BeginAt(arrival));
        if (!next.WasTried && now - site.BeginAt(arrival) > Overdue + site.ServiceMicros)
        {
            warnings.Add(
                next.Row, $"{next.Request.Name} is not done, although {van.Name} should have got there long ago; "
                + "it is taken to be there now, unless you give its position");
        }

        bool mayRest = _past.OpenBreaks().Any(rest => rest.Window.Ready <= begin) || _past.NeedsRestOnWayTo(site.Place);
        long planned = left + _past.MicrosTo(site.Place);
        if (Math.Max(now, site.BeginAt(planned)) > planned + PlannedTimes.Rounding && !mayRest)
        {
            _past.Drive(site.Place, left, arrival);
        }
    }
}
