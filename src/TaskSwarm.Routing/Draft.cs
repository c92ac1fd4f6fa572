using System.Runtime.InteropServices;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Routing;

namespace TaskSwarm.Routing;

/// <summary>The plan of a fleet during a search. Its routes are feasible, and changes can be undone until they are
/// accepted.</summary>
internal sealed class Draft
{
    public const int Nobody = -1;

    private readonly RoutingModel _model;
    private readonly Openings _openings;
    private readonly Stack<SearchRoute> _spare = new();
    private readonly List<SearchRoute> _before = [];
    private readonly List<int> _absentBefore = [];
    private readonly List<int> _nodes = [];
    private readonly List<int> _bidders = [];
    private readonly bool[] _isChanged;
    private readonly bool[] _hasIdleTwin;
    private double _costBefore;

    public Draft(RoutingModel model, RandomStream random)
    {
        _model = model;
        _openings = new Openings(model, random);
        Holders = new int[model.Requests.Length];
        Routes = [.. model.Fleet.Select(_ => new SearchRoute(model))];
        _isChanged = new bool[Routes.Length];
        _hasIdleTwin = new bool[Routes.Length];
        Load(model.Start);
    }

    public SearchRoute[] Routes { get; }

    /// <summary>The vehicle of each request.</summary>
    public int[] Holders { get; }

    /// <summary>The requests without a vehicle.</summary>
    public List<int> Absent { get; } = [];

    public double Cost { get; private set; }

    /// <summary>The stops that have been scheduled: a measure of processor time that is equal on every machine.
    /// </summary>
    public long Work { get; set; }

    /// <summary>The vehicles that have stops or are on tour, and one of each kind of idle ones.</summary>
    public List<int> Bidders => _bidders.Count > 0 ? _bidders : FindBidders();

    /// <summary>The routes that have changed, as they were.</summary>
    public IReadOnlyList<SearchRoute> Changed => _before;

    public bool IsChanged(int vehicle) => _isChanged[vehicle];

    public int[][] Save() => Array.ConvertAll(Routes, route => route.Nodes.ToArray());

    public void Load(int[][] plan)
    {
        Array.Fill(Holders, Nobody);
        for (int v = 0; v < plan.Length; v++)
        {
            Routes[v].Set(_model.Fleet[v], plan[v]);
            Hold(Routes[v]);
        }

        Absent.Clear();
        Absent.AddRange(Enumerable.Range(0, Holders.Length).Where(request => Holders[request] == Nobody));
        Cost = Routes.Sum(route => route.Cost);
        _bidders.Clear();
        Accept();
    }

    public void Accept()
    {
        foreach (SearchRoute route in _before)
        {
            _isChanged[route.Vehicle.Index] = false;
            _spare.Push(route);
        }

        _before.Clear();
        _absentBefore.Clear();
        _absentBefore.AddRange(Absent);
        _costBefore = Cost;
    }

    public void Undo()
    {
        foreach (SearchRoute route in _before)
        {
            Put(route);
            Hold(route);
            _isChanged[route.Vehicle.Index] = false;
        }

        _before.Clear();
        Absent.Clear();
        foreach (int request in _absentBefore)
        {
            Holders[request] = Nobody;
            Absent.Add(request);
        }

        Cost = _costBefore;
    }

    /// <summary>Takes the requests of some nodes out of a route, unless the rest would be infeasible: a road past a
    /// stop can be slower than the one through it, and a break can need the stop.</summary>
    public void Remove(int vehicle, ReadOnlySpan<int> nodes)
    {
        int absent = Absent.Count;
        foreach (int node in nodes)
        {
            if (_model.IsOutside(node) && Holders[node >> 1] != Nobody)
            {
                Holders[node >> 1] = Nobody;
                Absent.Add(node >> 1);
            }
        }

        _nodes.Clear();
        foreach (int node in Routes[vehicle].Nodes)
        {
            if (!_model.IsMovable(node) || Holders[node >> 1] != Nobody)
            {
                _nodes.Add(node);
            }
        }

        if (Build(vehicle) is { } rest)
        {
            Put(rest);
            return;
        }

        Hold(Routes[vehicle]);
        Absent.RemoveRange(absent, Absent.Count - absent);
    }

    /// <summary>Gives an idle vehicle the absent nodes of another's route, less those at one end that do not fit.
    /// </summary>
    public void HandOver(int[] nodes, int vehicle, bool keepsHead)
    {
        VehicleSpec spec = _model.Fleet[vehicle].Spec;
        _nodes.Clear();
        _nodes.AddRange(nodes.Where(n => n == RoutingModel.Reload || spec.IsSkilledFor(_model.Requests[n >> 1])));
        SearchRoute? route;
        while ((route = Build(vehicle)) is null)
        {
            for (int cuts = _nodes.Count / 10; cuts >= 0; cuts--)
            {
                int request = _nodes[keepsHead ? ^1 : 0] >> 1;
                _nodes.RemoveAll(node => node >> 1 == request);
            }
        }

        Put(route);
        Hold(route);
        Absent.RemoveAll(request => Holders[request] != Nobody);
    }

    /// <summary>Inserts a request where it costs least, trying positions in the order of their estimates.</summary>
    /// <param name="request">A request that is neither held nor listed as absent.</param>
    /// <param name="limit">What the plan may cost afterwards.</param>
    /// <param name="opens">Whether it may begin a tour.</param>
    /// <param name="trials">How many positions in a route may be tried.</param>
    public bool TryInsert(int request, double limit, bool opens, int trials)
    {
        SearchRoute? best = null;
        double lowest = limit - Cost;
        _openings.Begin(request, lowest, trials);
        List<int> bidders = Bidders;

        // The routes that have just changed are near and have room, so they bound the search of the others.
        foreach (SearchRoute old in _before)
        {
            Offer(Routes[old.Vehicle.Index], request, opens);
        }

        foreach (int v in bidders)
        {
            if (!_isChanged[v])
            {
                Offer(Routes[v], request, opens);
            }
        }

        while (_openings.TryTake(lowest - 1, out Opening at))
        {
            SearchRoute? route = With(request, at, Routes[at.Vehicle].Cost + lowest + 1);
            if (route is not null && route.Cost - Routes[at.Vehicle].Cost < lowest)
            {
                (lowest, best, route) = (route.Cost - Routes[at.Vehicle].Cost, route, best);
            }

            if (route is not null)
            {
                _spare.Push(route);
            }
        }

        if (best is not null)
        {
            Put(best);
            Holders[request] = best.Vehicle.Index;
        }

        return best is not null;
    }

    /// <summary>Lets two vehicles exchange all that follows a halt of each, if both can drive that.</summary>
    public bool TryCross(SearchRoute one, int i, SearchRoute other, int j)
    {
        if (Joined(one, i, other.Nodes[j..]) is not { } first)
        {
            return false;
        }

        if (Joined(other, j, one.Nodes[i..]) is not { } second)
        {
            _spare.Push(first);
            return false;
        }

        Put(first);
        Put(second);
        Hold(first);
        Hold(second);
        return true;
    }

    private SearchRoute? Joined(SearchRoute head, int count, ReadOnlySpan<int> tail)
    {
        _nodes.Clear();
        _nodes.AddRange(head.Nodes[..count]);
        _nodes.AddRange(tail);
        return Build(head.Vehicle.Index);
    }

    private void Offer(SearchRoute route, int request, bool opens)
    {
        if (opens || !route.IsIdle)
        {
            // An idle twin makes the same tour for the same cost, and sooner.
            _openings.Search(route, opens && !route.IsIdle && route.Vehicle.Reloads
                && (!_hasIdleTwin[route.Vehicle.Twin] || route.Vehicle.Spec.End is not null));
            Work += 1 + (route.Count >> (_model.Requests[request].Pickup is null ? 2 : 0));
        }
    }

    private SearchRoute? With(int request, Opening at, double tooMuch)
    {
        _nodes.Clear();
        _nodes.AddRange(Routes[at.Vehicle].Nodes);
        int shift = at.IsTour && at.Delivery == _nodes.Count ? 1 : 0;
        if (at.IsTour)
        {
            _nodes.Insert(at.Delivery, RoutingModel.Reload);
        }

        _nodes.Insert(at.Delivery + shift, (2 * request) + 1);
        if (_model.Requests[request].Pickup is not null)
        {
            _nodes.Insert(at.Pickup + shift, 2 * request);
        }

        return Build(at.Vehicle, tooMuch);
    }

    private SearchRoute? Build(int index, double tooMuch = double.MaxValue)
    {
        SearchVehicle vehicle = _model.Fleet[index];
        SearchRoute route = _spare.TryPop(out SearchRoute? spare) ? spare : new SearchRoute(_model);
        Work += (_nodes.Count + 4) * (vehicle.Whole is not null ? 8 : vehicle.HasSchedule ? 2 : 1);
        if (route.Set(vehicle, CollectionsMarshal.AsSpan(_nodes), tooMuch))
        {
            return route;
        }

        _spare.Push(route);
        return null;
    }

    private void Put(SearchRoute route)
    {
        int vehicle = route.Vehicle.Index;
        SearchRoute old = Routes[vehicle];
        if (_isChanged[vehicle])
        {
            _spare.Push(old);
        }
        else
        {
            _before.Add(old);
        }

        if (old.IsIdle != route.IsIdle)
        {
            _bidders.Clear();
        }

        Routes[vehicle] = route;
        _isChanged[vehicle] = true;
        Cost += route.Cost - old.Cost;
    }

    private void Hold(SearchRoute route)
    {
        foreach (int node in route.Nodes)
        {
            if (_model.IsMovable(node))
            {
                Holders[node >> 1] = route.Vehicle.Index;
            }
        }
    }

    private List<int> FindBidders()
    {
        Array.Clear(_hasIdleTwin);
        Work += Routes.Length / 8;
        foreach (SearchRoute route in Routes)
        {
            if (!route.Vehicle.IsPinned && !(route.IsIdle && _hasIdleTwin[route.Vehicle.Twin]))
            {
                _hasIdleTwin[route.Vehicle.Twin] |= route.IsIdle;
                _bidders.Add(route.Vehicle.Index);
            }
        }

        return _bidders;
    }
}
