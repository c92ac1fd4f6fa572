using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Logistics.Routing;
using TaskSwarm.Logistics.Runs;
using TaskSwarm.Logistics.Travel;

namespace TaskSwarm.Logistics.Plans;

/// <summary>Records a vehicle's past as <see cref="PastVehicleAction"/>s, and keeps the state from which its route
/// continues. Times are microseconds, and are adjusted just enough to keep the steps in order.</summary>
internal sealed class PastActionRecorder(VehicleSpec van, int index, long now, TrafficModel traffic)
{
    /// <summary>How long before or after a break's window a pause may begin and still count as that break.</summary>
    public const long BreakTolerance = 45 * PlannedTimes.Minute;

    /// <summary>How much shorter than a break a pause may be and still count as the break.</summary>
    public const long PauseTolerance = 5 * PlannedTimes.Minute;

    /// <summary>The rounding tolerance for leg lengths, which a sheet gives to the metre.</summary>
    private const long RoundedMillimetres = 1000;

    private readonly List<PastVehicleAction> _steps = [];

    /// <summary>The intervals between services; <c>Spare</c> is the part of each that was not needed for driving.
    /// </summary>
    private readonly List<(long From, long Until, long Spare)> _pauses = [];
    private readonly List<(int Request, long Since)> _begun = [];
    private readonly List<TransportRequest> _aboard = [];

    /// <summary>The delays that an exported sheet shows only by its times.</summary>
    private readonly List<(long? From, long? Until)> _implied = [];

    /// <summary>The rest of a trip that a break has interrupted.</summary>
    private (Vec3 To, Trip Trip)? _remainder;

    /// <summary>The end of a break or a repair between two tours.</summary>
    private long _restsUntil;

    /// <summary>When the vehicle last began a tour or reached a place.</summary>
    private long _reached;

    /// <summary>Where the vehicle is, and from when on it is free.</summary>
    public RouteStart State { get; private set; } = new(van.Depot, 0, LoadVector.Zero, Driven: 0, InDepot: true);

    /// <summary>The sheet's <c>delay</c> rows: periods in which the driver was held up, which do not count as breaks.
    /// </summary>
    public (long? From, long? Until)[] Delays { get; set; } = [];

    /// <summary>When the <see cref="Delays"/> hold the vehicle up on its way from its current place.</summary>
    public Standstills Held => Standstills.Of(Delays, _reached, now);

    private DutyLog? Duty
    {
        get => State.Duty;
        set => State = State with { Duty = value };
    }

    private bool HasLeft { get; set; }

    private bool IsOnTour { get; set; }

    /// <summary>The planned time of the trip to a place.</summary>
    public long MicrosTo(Vec3 place) => TripTo(place, State.Time).Micros;

    /// <summary>The arrival time at a place, with traffic, if the vehicle leaves its current place at
    /// <paramref name="departure"/>.</summary>
    public long ArrivalAt(Vec3 place, long departure)
    {
        Trip trip = TripTo(place, departure);
        var leg = new RoadLeg(index, State.Place, place, trip.Millimetres, departure, trip.Micros);
        return traffic.Arrival(leg, van.Roads);
    }

    /// <summary>Like <see cref="ArrivalAt"/>, but with the <see cref="Delays"/> on the way.</summary>
    public long DelayedArrivalAt(Vec3 place, long departure) =>
        Held.ArrivalAfter(departure, ArrivalAt(place, departure) - departure);

    /// <summary>The departure that an arrival at a place implies. Only delays of known length count.</summary>
    public long DepartureFor(Vec3 place, long arrival) =>
        Standstills.Of(Delays.Where(delay => delay is (not null, not null)), _reached, now)
            .DepartureFor(arrival, MicrosTo(place));

    /// <summary>How much of a period the <see cref="Delays"/> cover. A delay without an end lasts until the end of the
    /// period.</summary>
    public long DelayWithin(long from, long until) => Delays.Concat(_implied)
        .Where(delay => delay.Until is not null || delay.From >= from)
        .Sum(delay => Math.Max(0, Math.Min(until, delay.Until ?? until) - Math.Max(from, delay.From ?? from)));

    /// <summary>Counts as a delay what the trip to a place already took too long in the exported sheet. An export has a
    /// row for each break, so that time was none.</summary>
    public void NoteExportedTrip(Vec3 place, long arrival, long exported)
    {
        long lost = exported - (ArrivalAt(place, State.Time) - State.Time) - DelayWithin(State.Time, arrival);
        if (lost > PauseTolerance)
        {
            _implied.Add((Math.Max(State.Time, arrival - lost), arrival));
        }
    }

    /// <summary>Records a departure from the depot. A sheet has no times of loading, so the vehicle queues as in any
    /// run: <paramref name="longestWait"/> earlier than it must, but not before it is ready.</summary>
    public void BeginTour(long at, IReadOnlyList<TransportRequest> loads, long longestWait)
    {
        at = Math.Max(at, State.Time);
        if (van.LoadingMicros > 0)
        {
            long loaded = Math.Clamp(ReadyToLeave(turnsAround: HasLeft), at - longestWait, at);
            _steps.Add(new PastVehicleAction.Loading(Math.Max(State.Time, loaded - van.LoadingMicros)));
        }

        _steps.Add(new PastVehicleAction.TourBegin(at, [.. loads.Select(request => request.Id)]));
        _begun.AddRange(loads.Select(request => (request.Id, at)));
        _aboard.AddRange(loads);
        long charged = HasLeft ? 0 : -van.UsedAtStartMillimetres;
        _reached = at;
        HasLeft = true;
        IsOnTour = true;
        LoadVector load = loads.Aggregate(LoadVector.Zero, (sum, request) => sum + request.Load);
        State = new(van.Depot, at, load, 0, InDepot: false) { Duty = State.Duty, Charged = charged };
        Duty = van.Leave(Duty, at);
    }

    /// <summary>Records a drive to a place. Without a <paramref name="departure"/>, the vehicle leaves just in time for
    /// the arrival. <paramref name="stated"/> is the length according to the sheet, in millimetres.</summary>
    public void Drive(Vec3 to, long? departure, long arrival, long? stated = null)
    {
        arrival = Math.Max(arrival, State.Time);
        long setsOut = Math.Clamp(departure ?? State.Time, State.Time, arrival);
        _pauses.Add((State.Time, arrival, arrival - State.Time - (ArrivalAt(to, setsOut) - setsOut)));
        long left = Math.Clamp(departure ?? (arrival - MicrosTo(to)), State.Time, arrival);
        Cover(to, LengthOf(TripTo(to, left).Millimetres, stated), left, arrival);
        _reached = arrival;
    }

    /// <summary>Records a drive towards <paramref name="goal"/> that ends at <paramref name="until"/>, or on arrival if
    /// that is earlier.</summary>
    public void DriveTowards(Vec3 goal, long departure, long until)
    {
        long left = Math.Max(departure, State.Time);
        Trip trip = TripTo(goal, left);
        long micros = Held.MovingWithin(left, until);
        if (micros >= trip.Micros)
        {
            Drive(goal, left, Held.ArrivalAfter(left, trip.Micros));
            return;
        }

        double share = (double)micros / trip.Micros;
        (Vec3 place, double done) = StreetPathFinder.WayOf(van, State.Place, goal, trip.Millimetres)?.After(share)
            ?? (State.Place + ((goal - State.Place) * share), share);
        long millimetres = (long)(done * trip.Millimetres);
        Cover(place, millimetres, left, Math.Max(left, until));
        _remainder = (goal, trip with { Millimetres = trip.Millimetres - millimetres, Micros = trip.Micros - micros });
    }

    public void Serve(Stop stop, long begin, long end)
    {
        begin = Math.Max(begin, State.Time);
        end = Math.Max(end, begin);
        _pauses.Add((State.Time, begin, begin - State.Time));
        _steps.AddRange(new PastVehicleAction.ServiceBegin(begin, stop), new PastVehicleAction.ServiceEnd(end, stop));
        if (_aboard.RemoveAll(load => load.Id == stop.Request.Id) == 0)
        {
            _begun.Add((stop.Request.Id, begin));
        }

        if (RouteSteps.TakesLoadAt(stop))
        {
            _aboard.Add(stop.Request);
        }

        State = State with
        {
            Load = State.Load + stop.Change,
            Collected = State.Collected + stop.Collected,
            CollectedGoods = State.CollectedGoods | stop.CollectedGoods,
        };
        Duty = Duty?.Serve(van, stop);
        Work(begin, end, isDriving: false);
    }

    /// <summary>Records a stay at a stop without service. The stay counts as working time.</summary>
    /// <param name="until">The end of the stay.</param>
    /// <param name="failed">The request; null if the attempt is not over, or the order is unknown.</param>
    /// <param name="reason">Why the attempt failed.</param>
    public void Attempt(long until, int? failed, string reason)
    {
        until = Math.Max(State.Time, until);
        if (failed is int request)
        {
            _steps.Add(new PastVehicleAction.Failure(until, State.Time, request, reason));
        }

        Work(State.Time, until, isDriving: false);
    }

    /// <summary>Records a break. Returns the driver's break with a time window that it counts as; null if there is
    /// none.</summary>
    public DriverBreak? Rest(long begin, long end)
    {
        begin = Math.Max(begin, State.Time);
        int number = BreakFor(begin, end - begin);
        _steps.Add(new PastVehicleAction.Break(begin, number, Math.Max(begin, end)));
        State = State with { Time = Math.Max(begin, end) };
        if (number == BreakBegan.ByRule)
        {
            return null;
        }

        Duty = Duty?.Rest(number);
        return van.Duty!.Breaks![number];
    }

    public void Charge(long begin, long end)
    {
        begin = Math.Max(begin, State.Time);
        end = Math.Max(end, begin);
        double share = (double)(end - begin + PlannedTimes.Rounding) / Math.Max(1, van.ChargeMicros);
        long gain = (long)Math.Min(State.Driven - State.Charged, share * van.RangeMillimetres);
        _steps.Add(new PastVehicleAction.Charge(end, begin, gain));
        State = State with { Charged = State.Charged + gain };
        Work(begin, end, isDriving: false);
    }

    /// <summary>Records a breakdown at the vehicle's current place.</summary>
    /// <param name="at">The time of the breakdown.</param>
    /// <param name="until">The end of the repair; null if the vehicle is lost, which strands all its loads.</param>
    /// <param name="fetched">The requests whose loads other vehicles fetch there.</param>
    public void BreakDown(long at, long? until, IEnumerable<int> fetched)
    {
        at = Math.Max(at, State.Time);
        List<TransportRequest> stranded = _aboard.FindAll(load => until is null || fetched.Contains(load.Id));
        SimTime upAt = until is { } time ? new SimTime(Math.Max(at, time)) : SimTime.Never;
        _steps.Add(new PastVehicleAction.Breakdown(at, upAt, State.Place, [.. stranded.Select(load => load.Id)]));
        foreach (TransportRequest load in stranded)
        {
            _aboard.Remove(load);
            LoadVector collected = State.Collected - (load.IsReturn ? load.Load : LoadVector.Zero);
            State = State with { Load = State.Load - load.Load, Collected = collected };
        }

        if (IsOnTour)
        {
            Stand(until ?? at);
        }
        else
        {
            _restsUntil = Math.Max(_restsUntil, until ?? at);
        }
    }

    /// <summary>Adds a load that stays aboard until the tour ends.</summary>
    public void Keep(LoadVector load) =>
        State = State with { Load = State.Load + load, Collected = State.Collected + load };

    /// <summary>Records that the vehicle stands still until the given time.</summary>
    public void Stand(long until)
    {
        _pauses.Add((State.Time, until, until - State.Time));
        State = State with { Time = Math.Max(State.Time, until) };
    }

    /// <summary>Caps the times of all recorded steps at <paramref name="time"/>.</summary>
    public void EndBy(long time)
    {
        for (int k = 0; k < _steps.Count; k++)
        {
            _steps[k] = _steps[k].NoLaterThan(time);
        }

        State = State with { Time = Math.Min(State.Time, time) };
    }

    /// <summary>Whether a <see cref="BreakRule"/> stops the driver on the way to a place.</summary>
    public bool NeedsRestOnWayTo(Vec3 place)
    {
        WorkClock clock = State.Duty?.Clock ?? default;
        long micros = MicrosTo(place);
        return van.Duty?.BreakAfter?.Drive(ref clock, State.Time, micros) > State.Time + micros;
    }

    /// <summary>The breaks with time windows that the driver has not taken yet.</summary>
    public IEnumerable<DriverBreak> OpenBreaks() => (van.Duty?.Breaks ?? []).Where((_, number) => !HasHad(number));

    /// <summary>Marks breaks without recorded times as taken, if the sheet says so or their windows are over. For a
    /// vehicle on tour, an unlisted break also needs a long enough pause near its window; otherwise it is still to be
    /// taken.</summary>
    /// <param name="stated">Whether the sheet says that the driver has had a break; null if it does not say.</param>
    public void CountUnlistedBreaks(Func<DriverBreak, bool?> stated)
    {
        foreach ((int number, DriverBreak rest) in (van.Duty?.Breaks ?? []).Index())
        {
            bool hasPaused = stated(rest) is null && _pauses.Exists(pause =>
                pause.Spare - DelayWithin(pause.From, pause.Until) >= rest.DurationMicros - PauseTolerance
                && pause.From <= rest.Window.Due + BreakTolerance && pause.Until >= rest.Window.Ready);
            if (stated(rest) == true && IsOnTour)
            {
                Duty = Duty?.Rest(number);
            }
            else if (rest.Window.Due < now && (hasPaused || !IsOnTour))
            {
                bool isResting = !IsOnTour && !HasHad(number);
                _restsUntil = Math.Max(_restsUntil, isResting ? rest.EndFrom(State.Time) ?? 0 : 0);
                Duty = Duty?.Rest(number);
            }
        }
    }

    /// <summary>Ends the tour where the vehicle is.</summary>
    public void EndTour()
    {
        _steps.Add(new PastVehicleAction.TourEnd(State.Time));
        _aboard.Clear();
        IsOnTour = false;
        State = State with { Load = LoadVector.Zero, Collected = LoadVector.Zero, CollectedGoods = 0 };
        Duty = Duty?.Return(State.Time);
    }

    /// <summary>Ends the recording, and returns the vehicle's past with the start of its remaining route.</summary>
    public VehicleDayHistory Close()
    {
        RouteStart start = State;
        long ready = start.Time;
        if (!IsOnTour)
        {
            bool isInDepot = start.Place == van.Depot && !(HasLeft && van.IsOpenEnded);
            ready = ReadyToLeave(turnsAround: HasLeft && (isInDepot || van.HasOneTour));
            long driven = isInDepot ? 0 : start.Driven;
            start = start with { Time = Math.Max(now, ready), InDepot = isInDepot, Driven = driven };
            start = isInDepot ? start with { Charged = HasLeft ? 0 : -van.UsedAtStartMillimetres } : start;
        }

        if (Held.AnyAfter(now))
        {
            ready = Math.Max(start.Time, Held.FreeFrom(now));
            start = start with { Time = ready };
        }

        return new VehicleDayHistory(_steps, start, _begun)
        {
            Aboard = [.. _aboard.Select(load => load.Id)],
            Ready = ready,
            Delays = Delays,
        };
    }

    private static long LengthOf(long direct, long? stated) =>
        stated is { } length && Math.Abs(length - direct) > RoundedMillimetres ? length : direct;

    private long ReadyToLeave(bool turnsAround)
    {
        long ready = turnsAround
            ? State.Time + van.TurnaroundAfter(State.Driven - State.Charged)
            : van.Shift.Ready + van.LoadingMicros;
        return Math.Max(ready, _restsUntil);
    }

    private void Cover(Vec3 to, long millimetres, long left, long arrival)
    {
        var leg = new RoadLeg(index, State.Place, to, millimetres, left, arrival - left);
        _steps.AddRange(
            new PastVehicleAction.LegBegin(leg, arrival, State.Load), new PastVehicleAction.LegEnd(arrival));
        Duty = Duty?.Drive(arrival - left, moves: to != State.Place);
        State = State with { Place = to, Driven = State.Driven + millimetres };
        _remainder = null;
        Work(left, arrival, isDriving: true);
    }

    private Trip TripTo(Vec3 place, long departure)
    {
        if (_remainder is { } rest && rest.To == place)
        {
            return rest.Trip;
        }

        return van.TripAt(State.Place, place, departure) is { Exists: true } trip
            ? trip
            : van.StraightTrip(State.Place, place);
    }

    /// <summary>The index of the open break that a pause counts as: the first whose window is near, or else the nearest
    /// for which the pause is long enough. A pause well before a window may be the break of a <see cref="BreakRule"/>
    /// instead.</summary>
    private int BreakFor(long begin, long length) => (
        from rest in (van.Duty?.Breaks ?? []).Index()
        let window = rest.Item.Window
        let off = Math.Max(0, Math.Max(window.Ready - begin, begin - window.Due) - BreakTolerance)
        let isWhole = length >= rest.Item.DurationMicros - PauseTolerance
        where !HasHad(rest.Index) && (off == 0 || (isWhole && (begin > window.Due || van.Duty!.BreakAfter is null)))
        orderby off
        select rest.Index).FirstOrDefault(BreakBegan.ByRule);

    private bool HasHad(int number) => State.Duty.HasRested(number);

    /// <summary>Advances the time over a period of work, and updates the driver's work clock. The clock restarts after
    /// a pause as long as the break of the <see cref="BreakRule"/>.</summary>
    private void Work(long from, long until, bool isDriving)
    {
        State = State with { Time = until };
        if (van.Duty?.BreakAfter is { } rule && State.Duty?.Clock is { } clock)
        {
            bool isRested = clock == default || from - clock.Until >= rule.Takes;
            WorkClock before = isRested ? new(from, from, 0) : clock;
            Duty = Duty?.Work(new(before.Since, until, before.Driving + (isDriving ? until - from : 0)));
        }
    }
}
