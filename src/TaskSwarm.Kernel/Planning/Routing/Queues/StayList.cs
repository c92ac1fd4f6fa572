using TaskSwarm.Kernel.Routing.Schedules;

namespace TaskSwarm.Kernel.Routing.Queues;

/// <summary>Lists the stays of an evaluated route, with the room that the route leaves a place to move each.</summary>
internal struct StayList(RouteVehicle vehicle, List<PlaceStay> stays)
{
    /// <summary>The vehicle is free no sooner than this, nor than <see cref="_lag"/> after its last stay began.
    /// </summary>
    private Instant _floor = vehicle.StartTime;
    private Duration _lag;

    public static void Fill(List<PlaceStay> stays, RouteVehicle vehicle, RouteEvaluator route)
    {
        stays.Clear();
        if (vehicle.Calendar is null)
        {
            return;
        }

        new StayList(vehicle, stays).AddAll(route, mayBeLate: true);
        if (route.HasLatePrices)
        {
            AddPricesOfDelay(stays, vehicle, route);
        }
    }

    /// <summary>A delay is priced as if it made the route's dearest stop late.</summary>
    private static void AddPricesOfDelay(List<PlaceStay> stays, RouteVehicle vehicle, RouteEvaluator route)
    {
        List<PlaceStay> punctual = [];
        new StayList(vehicle, punctual).AddAll(route, mayBeLate: false);
        long perSecond = 0;
        foreach (ref readonly Visit visit in route.Visits)
        {
            perSecond = Math.Max(perSecond, visit.Node.Stop.Site.CostPerLateSecond);
        }

        for (int k = 0; k < stays.Count; k++)
        {
            stays[k] = stays[k] with { FreeUntil = punctual[k].Latest, PriceOfDelay = perSecond / 1e6 };
        }
    }

    private void AddAll(RouteEvaluator route, bool mayBeLate)
    {
        route.FindLatest(mayBeLate);
        var turns = new RouteTurns(vehicle, vehicle.Calendar!, route.Visits);
        if (turns.FirstLoading is { Exists: true } first)
        {
            _floor = first.Ready;
            Add(first, route.LatestFree(0) - first.Length);
            Pass(first.Length);
        }

        // The charging after the last tour is not booked ahead: nothing waits for it, and it would keep off other bids.
        for (int k = 0; k < route.Visits.Length - 1; k++)
        {
            ref readonly Visit visit = ref route.Visits[k];
            DriveTo(visit);
            if (visit.Node.EndsTour)
            {
                AddInDepot(turns.InDepot(k, visit.Reached), visit);
                continue;
            }

            Instant ready = visit.Node.BeginAt(visit.Reached, visit.Stay);
            if (turns.AtStop(k, visit.Reached, ready) is { Exists: true } turn)
            {
                Add(turn, Instant.Min(visit.Latest, turn.Begin + route.SlackOfLimitsAt(k)));
            }

            Pass(visit.Stay);
        }
    }

    private void DriveTo(in Visit visit)
    {
        Instant leave = visit.AfterBreak(visit.Free);
        Duration rest = visit.HasBreak ? visit.Break.Takes : Duration.Zero;
        Pass(rest);
        _floor = leave > visit.Free + rest ? Instant.Max(_floor, leave) : _floor;
        Pass(visit.Arrival - leave);
        Instant open = visit.Node.BeginAt(visit.Arrival, visit.Stay);
        _floor = Instant.Max(_floor, open > visit.Arrival ? open : visit.Node.ReadyFor(visit.Stay));
    }

    private void AddInDepot((PlaceTurn Recharge, PlaceTurn Loading, Instant Leave) depot, in Visit visit)
    {
        var loading = new Duration(vehicle.Spec.LoadingMicros);
        Instant latestLoading = visit.Latest + visit.Stay - loading;
        Instant turnedAround = _floor + visit.Stay - loading;
        if (depot.Recharge is { Exists: true } recharge)
        {
            Add(recharge, latestLoading - recharge.Length);
            Pass(recharge.Length);
        }
        else
        {
            Pass(visit.Stay - loading);
        }

        _floor = Instant.Max(_floor, turnedAround);
        if (depot.Loading.Exists)
        {
            Add(depot.Loading, latestLoading);
        }

        Pass(loading);
    }

    private void Add(PlaceTurn turn, Instant latest)
    {
        // Lags know no rush hours or breaks by rule, and a driver who is paid leaves late on purpose.
        var foreseen = Instant.Max(_floor, stays is [.., var last] ? new Instant(last.Begin) + _lag : _floor);
        bool isExact = turn.Ready <= foreseen && !vehicle.HasWorkingTimeRules;
        stays.Add(new PlaceStay(turn.Key, turn.Begin.Micros, turn.Length.Micros)
        {
            Earliest = (isExact ? _floor : turn.Ready).Micros,
            Lag = _lag.Micros,
            Latest = latest.Micros,
            PriceOfWait = turn.Key.Kind is StayKind.Service or StayKind.Charge ? vehicle.PerWorkingMicro : 0,
        });
        (_floor, _lag) = (default, default);
    }

    private void Pass(Duration time)
    {
        _floor += time;
        _lag += time;
    }
}
