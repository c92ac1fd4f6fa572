using TaskSwarm.Kernel.Routing.Schedules;

namespace TaskSwarm.Kernel.Routing.Queues;

/// <summary>A stay of a route: when the vehicle is ready for it, and when its turn comes. Without a length there is
/// none.</summary>
internal readonly record struct PlaceTurn(StayKey Key, Instant Ready, Instant Begin, Duration Length)
{
    public bool Exists => Length > Duration.Zero;

    public Instant End => Begin + Length;
}

/// <summary>Finds the turns of a route at the shared places in a calendar.</summary>
internal readonly ref struct RouteTurns(RouteVehicle vehicle, PlaceCalendar calendar, ReadOnlySpan<Visit> visits)
{
    /// <summary>A wait can lead into another window, or join the next stop to the stay; it is found again so often.
    /// </summary>
    private const int MaxRevisions = 4;

    private readonly ReadOnlySpan<Visit> _visits = visits;

    /// <summary>The loading before the first tour.</summary>
    public PlaceTurn FirstLoading => vehicle.Start is { InDepot: true, IsLoaded: false } && _visits.Length > 1
        ? LoadingBefore(0, leave: vehicle.StartTime)
        : default;

    /// <summary>The turn at the end of the first leg.</summary>
    public PlaceTurn First => _visits[0] is var visit && visit.Node.EndsTour
        ? InDepot(0, visit.Reached).Recharge
        : AtStop(0, visit.Reached, visit.Node.BeginAt(visit.Reached, visit.Stay));

    /// <summary>The <see cref="Visit.Begin"/> of a visit, with the waits for its turns.</summary>
    /// <param name="index">The visit.</param>
    /// <param name="arrival">When the vehicle gets there.</param>
    /// <param name="begin">The begin if the place were free.</param>
    public Instant BeginOf(int index, Instant arrival, Instant begin)
    {
        ref readonly Visit visit = ref _visits[index];
        if (!visit.Node.EndsTour)
        {
            return AtStop(index, arrival, begin) is { Exists: true } turn ? turn.Begin : begin;
        }

        return index == _visits.Length - 1 ? begin : InDepot(index, begin).Leave - visit.Stay;
    }

    /// <summary>The latest begin of a visit up to a bound with which it does not lose its turn. In the depot, it is the
    /// latest arrival.</summary>
    public Instant LatestOf(int index, Instant bound)
    {
        ref readonly Visit visit = ref _visits[index];
        if (visit.Node.EndsTour)
        {
            (PlaceTurn recharge, PlaceTurn loading, _) = InDepot(index, visit.Arrival);
            PlaceTurn first = recharge.Exists ? recharge : loading;
            return first.Exists ? Instant.Min(bound, visit.Arrival + (first.Begin - first.Ready)) : bound;
        }

        PlaceTurn later = AtStop(index, visit.Arrival, bound);
        bool isBooked = later.Exists && calendar.IsBinding
            && calendar.BookedFor(vehicle.Spec.Name, later.Key, visit.Begin.Micros) is not null;
        return later.Exists && (isBooked || later.Begin > bound) ? Instant.Min(bound, visit.Begin) : bound;
    }

    /// <summary>The turn at a stop or charger. It covers the stops that follow at once at the same place.</summary>
    public PlaceTurn AtStop(int index, Instant arrival, Instant ready)
    {
        ref readonly Visit visit = ref _visits[index];
        if (visit.Stay == Duration.Zero || visit.Node.QueueIn(calendar.Places) is not { } place
            || (visit.Charge is null && visit.Node.BeginAt(arrival, visit.Stay) == arrival && HasTurnAlready(index)))
        {
            return default;
        }

        StayKey key = KeyOf(place, visit.Charge is null ? StayKind.Service : StayKind.Charge, index);
        PlaceTurn turn = Take(key, ready, LengthAt(index, ready));
        for (int revision = 0; revision < MaxRevisions && turn.Begin > ready; revision++)
        {
            Instant begin = visit.Node.BeginAt(turn.Begin, visit.Stay);
            Duration length = LengthAt(index, begin);
            if (begin == turn.Begin && length == turn.Length)
            {
                break;
            }

            turn = Take(key, begin, length);
        }

        return turn with { Ready = ready };
    }

    /// <summary>The turns at the end of a tour, and when the next can begin. A vehicle is loaded after it has left a
    /// shared plug.</summary>
    public (PlaceTurn Recharge, PlaceTurn Loading, Instant Leave) InDepot(int index, Instant arrival)
    {
        ref readonly Visit visit = ref _visits[index];
        Instant leave = arrival + visit.Stay;
        PlaceTurn recharge = default;
        if (visit.Recharge > Duration.Zero && calendar.Places.PlugsAt(vehicle.Spec.Depot) is { } plugs)
        {
            recharge = Take(KeyOf(plugs, StayKind.Recharge, index), arrival, visit.Recharge);
            leave = Instant.Max(leave, recharge.End + new Duration(vehicle.Spec.LoadingMicros));
        }

        PlaceTurn loading = index < _visits.Length - 1 ? LoadingBefore(index + 1, leave) : default;
        return (recharge, loading, loading.Exists ? loading.End : leave);
    }

    /// <summary>How long the vehicle waits for a plug at a charger on the way to a visit.</summary>
    public Duration WaitAtCharger(int index, Waypoint charger, Instant arrival, Duration length) =>
        length > Duration.Zero && calendar.Places.PlugsAt(charger.Place) is { } plugs
            ? Take(KeyOf(plugs, StayKind.Charge, index), arrival, length).Begin - arrival
            : Duration.Zero;

    private PlaceTurn LoadingBefore(int index, Instant leave)
    {
        var loading = new Duration(vehicle.Spec.LoadingMicros);
        return loading > Duration.Zero && calendar.Places.DocksAt(vehicle.Spec.Depot) is { } docks
            ? Take(KeyOf(docks, StayKind.Loading, index), leave - loading, loading)
            : default;
    }

    private PlaceTurn Take(StayKey key, Instant ready, Duration length) =>
        new(key, ready, new Instant(calendar.TurnFor(vehicle.Spec.Name, key, ready.Micros, length.Micros)), length);

    private StayKey KeyOf(SharedPlace place, StayKind kind, int index)
    {
        while (index < _visits.Length - 1 && _visits[index].Node.Stop.Request.Id < 0)
        {
            index++;
        }

        ref readonly Stop stop = ref _visits[index].Node.Stop;
        return new StayKey(place.Number, kind, stop.Request.Id, stop.Kind == StopKind.Pickup);
    }

    /// <summary>Whether the vehicle holds the place from an earlier stop.</summary>
    private bool HasTurnAlready(int index)
    {
        for (int k = index; k > 0; k--)
        {
            if (!IsAtSameDoor(k))
            {
                return false;
            }

            if (_visits[k - 1].Stay > Duration.Zero)
            {
                return true;
            }
        }

        return !vehicle.Start.InDepot && !_visits[0].HasBreak && vehicle.Start.Place == _visits[0].Node.Stop.Place;
    }

    private Duration LengthAt(int index, Instant begin)
    {
        Instant end = begin + _visits[index].Stay;
        for (int k = index + 1; IsAtSameDoor(k) && _visits[k].Node.BeginAt(end, _visits[k].Stay) == end; k++)
        {
            end += _visits[k].Stay;
        }

        return end - begin;
    }

    /// <summary>Whether a visit and the one before are stops at one place, without a break between them.</summary>
    private bool IsAtSameDoor(int index)
    {
        ref readonly Stop before = ref _visits[index - 1].Node.Stop;
        ref readonly Stop stop = ref _visits[index].Node.Stop;
        return before.Request.Id >= 0 && stop.Request.Id >= 0 && before.Place == stop.Place && !_visits[index].HasBreak;
    }
}
