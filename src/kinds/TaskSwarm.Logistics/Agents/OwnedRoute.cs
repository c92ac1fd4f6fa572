using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Routing.Queues;
using TaskSwarm.Logistics.Plans;
using TaskSwarm.Logistics.Routing;

namespace TaskSwarm.Logistics.Agents;

/// <summary>Holds a vehicle's route and makes all changes to it. Each change gets a new version, which invalidates
/// earlier bids. A change in a re-auction round is tentative, and any other change first undoes that round.</summary>
internal sealed class OwnedRoute(VehicleSpec vehicle)
{
    private readonly SortedDictionary<int, long> _unplanned = [];
    private int _lastVersion;
    private Plan? _undo;

    /// <summary>The current route, including tentative changes. Other classes must only read it.</summary>
    public Route Route { get; } = new(vehicle);

    /// <summary>The re-auction round whose outcome is pending, or 0. While a round is open, the vehicle must not act on
    /// its route.</summary>
    public int OpenRound { get; private set; }

    public KeptPlan Kept { get; init; } = KeptPlan.None;

    /// <summary>The requests whose loads are aboard, and which therefore cannot be given up. The vehicle agent
    /// maintains the set.</summary>
    public IReadOnlySet<int> Aboard { get; init; } = new HashSet<int>();

    public VehicleState State => StateOf(Route);

    public VehicleState StateOf(Route route) => new(route.Vehicle, route.Start, [.. route.Stops], [.. Aboard.Order()]);

    public bool IsPinned(int request) => Kept.PinOf(request) == Route.Vehicle.Name;

    public void Change(Action<Route> change)
    {
        UndoRound();
        Apply(change);
    }

    public void StartFrom(RouteStart start) => Change(route => route.StartFrom(start));

    public void Reset(RouteStart start, IEnumerable<Stop> stops) => Change(route => route.Reset(start, stops));

    /// <summary>Takes new stops, and the times at shared places with which they were planned.</summary>
    public static void Replace(Route route, IEnumerable<Stop> stops, PlaceCalendar? calendar)
    {
        if (calendar is not null)
        {
            route.Retime(route.Vehicle with { Calendar = calendar.AsBinding() });
        }

        route.Reset(route.Start, stops);
    }

    /// <summary>Changes the route tentatively, until the round is kept or undone.</summary>
    public void ChangeInRound(int round, Action<Route> change)
    {
        if (OpenRound != round)
        {
            _undo = new Plan(Route.Version, Route.Start, [.. Route.Stops]) { Calendar = Route.Vehicle.Calendar };
            OpenRound = round;
        }

        Apply(change);
    }

    public void KeepRound()
    {
        OpenRound = 0;
        _undo = null;
    }

    /// <summary>Reverts the open round's tentative changes. That is safe even if the dispatcher has committed the
    /// round, since its awards and cancellations then reapply the result.</summary>
    public void UndoRound()
    {
        GoBackTo(_undo);
        KeepRound();
    }

    /// <summary>Inserts a request, as in the plain contract net. False if it does not fit.</summary>
    public bool TryTake(TransportRequest request)
    {
        if (Route.IndexOf(request.Id) < 0 && Route.BestInsertion(request) is { IsFeasible: true } at)
        {
            Change(route => route.Insert(request, at));
        }

        return Route.IndexOf(request.Id) >= 0;
    }

    /// <summary>Removes the stops of a request, unless its load is aboard.</summary>
    public void Drop(int request)
    {
        UndoRound();
        if (!Aboard.Contains(request) && Route.IndexOf(request) >= 0)
        {
            Change(route => route.Remove(request));
        }
    }

    /// <summary>Whether a request is in the route, or would be in it again if the open round were undone.</summary>
    public bool Has(int request) =>
        Route.IndexOf(request) >= 0 || (_undo is not null && Array.Exists(_undo.Stops, s => s.Request.Id == request));

    /// <summary>Whether the route has a request whose load is neither aboard nor about to be.</summary>
    public bool IsOpen(int request) => State.IsOpen(request);

    /// <summary>Whether new stops need exactly the same loads to be aboard as the current tour does. Always true in the
    /// depot. Stops that were planned before the vehicle left its depot may fail this check.</summary>
    public bool HasSameLoads(IReadOnlyList<Stop> stops) =>
        Route.Start.InDepot || LoadsNeededBy(stops).SetEquals(LoadsNeededBy(Route.Stops));

    /// <summary>
    /// Finds awards that no stop of the route serves. A re-auction may take a load away before its award is cancelled;
    /// if the cancellation does not follow, as after a crash of the dispatcher, nobody would ever serve the request.
    /// </summary>
    /// <returns>The awarded requests that have had no stop for <paramref name="timeout"/> microseconds.</returns>
    public IReadOnlyList<int> FindUnplanned(IEnumerable<int> awarded, long now, long timeout)
    {
        int[] missing = awarded.Where(id => !Has(id) && !Aboard.Contains(id)).ToArray();
        foreach (int id in _unplanned.Keys.Except(missing).ToArray())
        {
            _unplanned.Remove(id);
        }

        foreach (int id in missing)
        {
            _unplanned.TryAdd(id, now);
        }

        return [.. _unplanned.Where(u => now - u.Value >= timeout).Select(u => u.Key)];
    }

    /// <summary>Whether a request's stops must keep their positions when a late route is reordered.</summary>
    public bool KeepsPosition(int request) => IsPinned(request) || Kept.Times is { IsBinding: true };

    /// <summary>Puts the stops of a late tour into a better sequence, if there is one.</summary>
    public void Resequence(Func<int, bool> keepsPosition)
    {
        if (LateTourResequencer.Of(Route, keepsPosition) is { } better)
        {
            Reset(Route.Start, better.Stops);
        }
    }

    /// <summary>Recovers from a delay: first reorders the stops, then removes requests by <see cref="DropLate"/>.
    /// </summary>
    /// <returns>The requests that were removed.</returns>
    public List<int> Reschedule(Func<int, bool> isCommitted, Func<int, bool> keepsPosition)
    {
        if (Route.FirstLate() >= 0)
        {
            Resequence(keepsPosition);
        }

        List<int> dropped = DropLate(isCommitted);
        if (dropped.Count > 0)
        {
            Resequence(keepsPosition);
            dropped.AddRange(DropLate(isCommitted));
        }

        return dropped;
    }

    /// <summary>
    /// Removes requests until no stop is late, starting with the last one before the first late stop, so that the
    /// others stay feasible. Loads aboard, committed and pinned requests stay, and may be late.
    /// </summary>
    public List<int> DropLate(Func<int, bool> isCommitted)
    {
        List<int> dropped = [];
        while (Route.FirstLate() is >= 0 and int late)
        {
            int victim = Route.Stops.Take(late + 1).Select(s => s.Request.Id)
                .LastOrDefault(id => id >= 0 && !Aboard.Contains(id) && !isCommitted(id) && !IsPinned(id), -1);
            if (victim < 0)
            {
                Change(route => route.AllowLateness());
                break;
            }

            Drop(victim);
            dropped.Add(victim);
        }

        return dropped;
    }

    /// <summary>The requests that the first tour of <paramref name="stops"/> delivers without a pickup, so their loads
    /// must be aboard at its start.</summary>
    private static HashSet<int> LoadsNeededBy(IReadOnlyList<Stop> stops)
    {
        ILookup<StopKind, int> requests = stops.TakeWhile(stop => stop.Kind != StopKind.Reload)
            .ToLookup(stop => stop.Kind, stop => stop.Request.Id);
        return [.. requests[StopKind.DropOff], .. requests[StopKind.Delivery].Except(requests[StopKind.Pickup])];
    }

    private void Apply(Action<Route> change)
    {
        change(Route);
        Route.Version = ++_lastVersion;
    }

    private void GoBackTo(Plan? plan)
    {
        if (plan is not null)
        {
            Route.StartFrom(plan.Start);
            Replace(Route, plan.Stops, plan.Calendar);
            Route.Version = plan.Version;
        }
    }

    private sealed record Plan(int Version, RouteStart Start, Stop[] Stops)
    {
        public PlaceCalendar? Calendar { get; init; }
    }
}
