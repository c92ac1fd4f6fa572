using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Routing;
using TaskSwarm.Routing.Lots;

namespace TaskSwarm.Logistics.Reauction;

/// <summary>A working copy of a vehicle's route, used to compute bids in a re-auction. A bid is the marginal price of
/// the cheapest insertion, or of an additional tour.</summary>
/// <remarks>A user-defined bid rule is applied to each request that is added or removed. Requests removed together
/// share the saving equally, which is exact for any rule that multiplies the built-in bid by a factor and adds an
/// amount per request.</remarks>
internal sealed class RouteDraft(VehicleSpec vehicle, DraftTerms terms) : IPricedPlan
{
    /// <summary>Caches the last insertion found in the unchanged route, because a winning bid's request is inserted
    /// right afterwards.</summary>
    [Transient]
    private (int Task, double Limit, Place Place)? _lastFound;

    /// <summary>The total that a user-defined bid rule has added to the route's price.</summary>
    private double _markup;

    public Route Route { get; } = new(vehicle);

    public double Price => BuiltInPrice + _markup;

    private double BuiltInPrice { get; set; }

    public void Reset(Route route)
    {
        Route.CopyFrom(route);
        Reprice();
        _markup = terms.OwnBid.HasRule ? MarkupOn([.. MovableTasks()], BuiltInPrice, Route, Route.Length) : 0;
    }

    public void Reprice()
    {
        BuiltInPrice = terms.PriceOf(Route);
        _lastFound = null;
    }

    public void CopyFrom(IPricedPlan other)
    {
        var draft = (RouteDraft)other;
        Route.CopyFrom(draft.Route);
        BuiltInPrice = draft.BuiltInPrice;
        _markup = draft._markup;
        _lastFound = null;
    }

    /// <summary>Picks the movable requests of <paramref name="count"/> consecutive stops around a task's stop. Half of
    /// the time, the sequence has a gap in the middle, whose stops stay in the route.</summary>
    public int[] TasksAround(int task, int count, RandomStream random)
    {
        int seed = SeedStop(task, random);
        if (seed < 0)
        {
            return [];
        }

        if (count >= Route.Count || count >= OrderCount())
        {
            return [.. MovableTasks()];
        }

        int staying = count > 1 && random.NextInt(2) == 0 ? random.NextInt(Route.Count - count + 1) : 0;
        int beforeSplit = random.NextInt(count);
        int earliest = Math.Max(0, seed - count - staying + 1);
        int latest = Math.Min(seed, Route.Count - count - staying);
        int first = earliest + random.NextInt(latest - earliest + 1);
        List<int> tasks = new(count);
        for (int i = 0; i < count; i++)
        {
            int id = Route.Stops[first + i + (i < beforeSplit ? 0 : staying)].Request.Id;
            if (terms.MayMove(id) && !tasks.Contains(id))
            {
                tasks.Add(id);
            }
        }

        return [.. tasks];
    }

    public bool TryCopyWithout(IPricedPlan other, ReadOnlySpan<int> tasks)
    {
        var draft = (RouteDraft)other;
        Route whole = draft.Route;
        RoutePlaces.CopyWithout(Route, whole, tasks);
        Reprice();
        _markup = draft._markup;
        if (terms.OwnBid.HasRule && Route.IsFeasible)
        {
            _markup -= MarkupOn(tasks, draft.BuiltInPrice - BuiltInPrice, whole, whole.Length - Route.Length);
        }

        return Route.IsFeasible;
    }

    public double PriceOfAdding(int task, double limit)
    {
        Place place = Cheapest(task, limit);
        _lastFound = (task, limit, place);
        return place.Price + MarkupOnAdding(task, place);
    }

    public bool TryAdd(int task, double limit)
    {
        Place place = _lastFound is { } last && (last.Task, last.Limit) == (task, limit)
            ? last.Place
            : Cheapest(task, limit);
        (_, Insertion at, Stop[]? withTour) = place;
        double markup = MarkupOnAdding(task, place);
        if (!double.IsFinite(markup))
        {
            return false;
        }

        _markup += markup;
        if (withTour is not null)
        {
            Route.Reset(Route.Start, withTour);
        }
        else if (at.IsFeasible)
        {
            Route.Insert(terms.RequestOf(task), at);
        }

        Reprice();
        return withTour is not null || at.IsFeasible;
    }

    public void Improve(double effort, RandomStream random)
    {
        if (terms.Resequenced(Route, effort, random) is { } stops && PriceOf(stops) < BuiltInPrice
            && terms.NeedsNoClearance(Route, stops))
        {
            Route.Reset(Route.Start, stops);
            Reprice();
        }
    }

    private IEnumerable<int> MovableTasks() =>
        Route.Stops.Select(static stop => stop.Request.Id).Where(terms.MayMove).Distinct();

    /// <summary>The user-defined bid rule's total markup on some requests, which share <paramref name="price"/> and
    /// <paramref name="millimetres"/> equally. A request that the rule would now refuse gets no markup.</summary>
    private double MarkupOn(ReadOnlySpan<int> tasks, double price, Route with, long millimetres)
    {
        double sum = 0;
        foreach (int task in tasks)
        {
            double markup = with.IndexOf(task) < 0
                ? 0
                : terms.MarkupOn(task, price / tasks.Length, with, (double)millimetres / tasks.Length);
            sum += double.IsFinite(markup) ? markup : 0;
        }

        return sum;
    }

    private double MarkupOnAdding(int task, Place place)
    {
        (double price, Insertion at, Stop[]? withTour) = place;
        if (!terms.OwnBid.HasRule || !double.IsFinite(price))
        {
            return 0;
        }

        Route trial = terms.Trial;
        SetLike(trial, Route, withTour ?? Route.Stops);
        if (withTour is null)
        {
            trial.Insert(terms.RequestOf(task), at);
        }

        return terms.MarkupOn(task, price, trial, trial.Length - Route.Length);
    }

    /// <summary>The index of a request's pickup or delivery, chosen at random; -1 if the request is not in the route.
    /// </summary>
    private int SeedStop(int request, RandomStream random)
    {
        int first = Route.IndexOf(request);
        int second = Route.IndexOf(request, first + 1);
        return second >= 0 && random.NextInt(2) == 1 ? second : first;
    }

    private int OrderCount()
    {
        int count = 0;
        for (int k = 0; k < Route.Count; k++)
        {
            Stop stop = Route.Stops[k];
            count += stop.Kind != StopKind.Pickup && terms.MayMove(stop.Request.Id) ? 1 : 0;
        }

        return count;
    }

    /// <summary>Resets <paramref name="route"/> to the given stops, with the vehicle and the start of
    /// <paramref name="other"/>.</summary>
    private static void SetLike(Route route, Route other, IReadOnlyList<Stop> stops)
    {
        if (!ReferenceEquals(route.Vehicle, other.Vehicle))
        {
            route.Retime(other.Vehicle);
        }

        route.Reset(other.Start, stops);
    }

    /// <summary>Finds the cheapest way to add a task. The price limit also serves as a cost limit, since adding a
    /// request seldom lowers the surcharges.</summary>
    private Place Cheapest(int task, double limit)
    {
        if (!terms.MayTake(task) || Route.IndexOf(task) >= 0)
        {
            return new(double.PositiveInfinity, Insertion.None, null);
        }

        // A user-defined bid may be far below the cost, so the limit cannot be used to prune.
        limit = terms.OwnBid.HasRule ? double.PositiveInfinity : limit;
        TransportRequest request = terms.RequestOf(task);
        Insertion at = RoutePlaces.InTour(Route, request, CostLimit(limit));
        double price = at.IsFeasible ? PriceOf(request, at) : double.PositiveInfinity;
        Stop[]? withTour = RoutePlaces.WithOwnTour(Route, request, CostLimit(Math.Min(price, limit)));
        double apart = withTour is null ? double.PositiveInfinity : PriceOf(withTour) - BuiltInPrice;
        return apart < price ? new(apart, Insertion.None, withTour) : new(price, at, null);
    }

    private static long CostLimit(double price) => price < Insertion.Impossible ? (long)price : Insertion.Impossible;

    private double PriceOf(TransportRequest request, Insertion at)
    {
        if (!terms.HasSurcharges)
        {
            return at.Cost;
        }

        Route trial = terms.Trial;
        trial.CopyFrom(Route);
        trial.Insert(request, at);
        return terms.PriceOf(trial) - BuiltInPrice;
    }

    private double PriceOf(IReadOnlyList<Stop> stops)
    {
        Route trial = terms.Trial;
        SetLike(trial, Route, stops);
        return trial.IsFeasible ? terms.PriceOf(trial) : double.PositiveInfinity;
    }

    /// <summary>A way to add a request, with the increase of the built-in price: either an insertion into an existing
    /// tour, or new stops with an additional tour.</summary>
    private readonly record struct Place(double Price, Insertion At, Stop[]? WithTour);
}
