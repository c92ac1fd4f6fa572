using System.Numerics;
using System.Runtime.InteropServices;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Routing.Queues;
using static TaskSwarm.Routing.RoutingModel;

namespace TaskSwarm.Routing;

/// <summary>The nodes of each route, and the times at shared places with which the routes fit together.</summary>
internal sealed record SavedSolution(int[][] Routes, PlaceCalendar? Calendar);

/// <summary>The routes of a fleet during a search. They are feasible, and changes can be undone until they are
/// accepted. A change builds a new route and keeps the old one, so undoing it only swaps them back.</summary>
internal sealed class Solution
{
    public const int Nobody = -1;

    /// <summary>A route that is too much for its new vehicle loses one request at a time, and one more for so
    /// many stops, since each try takes a pass over the route.</summary>
    private const int CutOneIn = 10;

    /// <summary>A request is tried in the routes of so many neighbours (granular search; Toth and Vigo 2003), or in
    /// all if there are few.</summary>
    private const int NearestNeighbours = 20;
    private const int FewRoutes = 5;
    private const int MaskBits = 64;

    private readonly RoutingModel _model;
    private readonly InsertionCandidates _candidates;
    private readonly Stack<SearchRoute> _pool = new();

    /// <summary>The nodes of the route that is built next.</summary>
    private readonly List<int> _nodes = [];
    private readonly List<int> _distinctVehicles = [];

    /// <summary>By type of vehicle; found together with <see cref="DistinctVehicles"/>.</summary>
    private readonly bool[] _typeHasIdle;

    // Also found with those: whether each vehicle is one of them, and a mask of such as no neighbour would name.
    private readonly bool[] _isDistinct;
    private ulong _unlocated;
    private readonly List<int> _near = [];

    // What was accepted last.
    private readonly List<SearchRoute> _replaced = [];
    private readonly List<int> _absentBefore = [];
    private readonly bool[] _isChanged;
    private double _costBefore;

    public Solution(RoutingModel model, RandomStream random)
    {
        _model = model;
        _candidates = new InsertionCandidates(model, random);
        VehicleOf = new int[model.Requests.Length];
        Routes = [.. model.Fleet.Select(_ => new SearchRoute(model))];
        _isChanged = new bool[Routes.Length];
        _typeHasIdle = new bool[Routes.Length];
        _isDistinct = new bool[Routes.Length];
        Load(new SavedSolution(model.Start, model.Calendar));
    }

    public SearchRoute[] Routes { get; }

    /// <summary>By request; <see cref="Nobody"/> for one that is absent or about to be inserted.</summary>
    public int[] VehicleOf { get; }

    /// <summary>The requests without a vehicle.</summary>
    public List<int> Absent { get; } = [];

    /// <summary>Of the routes; absent requests add nothing.</summary>
    public double Cost { get; private set; }

    /// <summary>How much less the routes cost than those that were accepted last.</summary>
    public double Saving => _costBefore - Cost;

    /// <summary>Whether an insertion with a limit on its cost looks at distant routes too.</summary>
    public bool ScansAllRoutes { get; set; }

    /// <summary>The work so far; see <see cref="SearchWork"/>.</summary>
    public long Work { get; set; }

    /// <summary>The vehicles that have stops or are on tour, and one idle vehicle of each type; none that is pinned.
    /// </summary>
    public List<int> DistinctVehicles => _distinctVehicles.Count > 0 ? _distinctVehicles : FindDistinctVehicles();

    /// <summary>The routes that have changed, as they were.</summary>
    public IReadOnlyList<SearchRoute> Replaced => _replaced;

    public bool IsChanged(int vehicle) => _isChanged[vehicle];

    public SavedSolution Save() => new(Array.ConvertAll(Routes, route => route.Nodes.ToArray()), _model.Calendar);

    public void Load(SavedSolution plan)
    {
        Array.Fill(VehicleOf, Nobody);
        _model.Calendar = plan.Calendar?.AsBinding();
        for (int vehicle = 0; vehicle < Routes.Length; vehicle++)
        {
            Routes[vehicle].Set(_model.Fleet[vehicle], plan.Routes[vehicle]);
            AssignRequestsOf(Routes[vehicle]);
            Book(Routes[vehicle]);
        }

        _model.Calendar = _model.Calendar?.AsOpen();
        Absent.Clear();
        Absent.AddRange(Enumerable.Range(0, VehicleOf.Length).Where(request => VehicleOf[request] == Nobody));
        Cost = Routes.Sum(route => route.Cost);
        _distinctVehicles.Clear();
        Accept();
    }

    public void Accept()
    {
        foreach (SearchRoute route in _replaced)
        {
            _isChanged[route.Vehicle.Index] = false;
            _pool.Push(route);
        }

        _replaced.Clear();
        _absentBefore.Clear();
        _absentBefore.AddRange(Absent);
        _costBefore = Cost;
    }

    public void Undo()
    {
        foreach (SearchRoute route in _replaced)
        {
            // The vehicle still counts as changed, so this does not add to the list.
            Put(route);
            AssignRequestsOf(route);
            _isChanged[route.Vehicle.Index] = false;
        }

        _replaced.Clear();
        Absent.Clear();
        foreach (int request in _absentBefore)
        {
            VehicleOf[request] = Nobody;
            Absent.Add(request);
        }

        Cost = _costBefore;
    }

    /// <summary>Takes the requests of some nodes out of a route, unless the rest would be infeasible: a road past a
    /// stop can be slower than the one through it, and a break can need the stop.</summary>
    public void Remove(int vehicle, ReadOnlySpan<int> nodes)
    {
        int absentBefore = Absent.Count;
        foreach (int node in nodes)
        {
            if (_model.LocatesRequest(node) && VehicleOf[RequestOf(node)] != Nobody)
            {
                VehicleOf[RequestOf(node)] = Nobody;
                Absent.Add(RequestOf(node));
            }
        }

        _nodes.Clear();
        foreach (int node in Routes[vehicle].Nodes)
        {
            if (!_model.IsMovable(node) || VehicleOf[RequestOf(node)] != Nobody)
            {
                _nodes.Add(node);
            }
        }

        if (Build(vehicle) is { } rest)
        {
            Put(rest);
            return;
        }

        AssignRequestsOf(Routes[vehicle]);
        Absent.RemoveRange(absentBefore, Absent.Count - absentBefore);
    }

    /// <summary>Gives an idle vehicle the absent nodes of another's route, less those at one end that do not fit.
    /// </summary>
    public void HandOver(int[] nodes, int vehicle, bool keepsHead)
    {
        VehicleSpec spec = _model.Fleet[vehicle].Spec;
        _nodes.Clear();
        _nodes.AddRange(nodes.Where(node => node == Reload || spec.IsSkilledFor(_model.Requests[RequestOf(node)])));
        SearchRoute? route = Build(vehicle);
        while (route is null)
        {
            for (int cuts = _nodes.Count / CutOneIn; cuts >= 0; cuts--)
            {
                // If a reload is at that end, all reloads go, and the rest is cut down to one tour.
                int request = RequestOf(keepsHead ? _nodes[^1] : _nodes[0]);
                _nodes.RemoveAll(node => RequestOf(node) == request);
            }

            route = Build(vehicle);
        }

        Put(route);
        AssignRequestsOf(route);
        Absent.RemoveAll(request => VehicleOf[request] != Nobody);
    }

    /// <summary>Inserts a request where it costs least, trying positions in the order of their estimates.</summary>
    /// <param name="request">A request that has no vehicle and is not listed as absent.</param>
    /// <param name="maxTotalCost">What the solution may cost afterwards.</param>
    /// <param name="opensTours">Whether it may begin a tour.</param>
    /// <param name="trials">How many positions in a route may be tried.</param>
    public bool TryInsert(int request, double maxTotalCost, bool opensTours, int trials)
    {
        double maxIncrease = maxTotalCost - Cost;
        FindCandidates(request, maxIncrease, opensTours, trials);
        SearchRoute? best = null;

        // Estimates are rounded, so only one that promises a whole unit of cost is worth a trial.
        while (_candidates.TryTake(maxIncrease - 1, out Position at))
        {
            double before = Routes[at.Vehicle].Cost;
            SearchRoute? candidate = BuildWith(request, at, tooMuch: before + maxIncrease + 1);
            if (candidate is null)
            {
                continue;
            }

            if (candidate.Cost - before >= maxIncrease)
            {
                _pool.Push(candidate);
                continue;
            }

            if (best is not null)
            {
                _pool.Push(best);
            }

            best = candidate;
            maxIncrease = candidate.Cost - before;
        }

        if (best is null)
        {
            return false;
        }

        Put(best);
        VehicleOf[request] = best.Vehicle.Index;
        return true;
    }

    /// <summary>Lets two vehicles exchange all that follows a halt of each, if both can drive that.</summary>
    public bool TryExchangeTails(SearchRoute one, int i, SearchRoute other, int j)
    {
        if (BuildJoined(one, i, other.Nodes[j..]) is not { } first)
        {
            return false;
        }

        if (BuildJoined(other, j, one.Nodes[i..]) is not { } second)
        {
            _pool.Push(first);
            return false;
        }

        // Each was timed with the other's old stays, so the new ones could collide.
        if (first.Stays.Count > 0 && second.Stays.Count > 0)
        {
            _pool.Push(first);
            _pool.Push(second);
            return false;
        }

        Put(first);
        Put(second);
        AssignRequestsOf(first);
        AssignRequestsOf(second);
        return true;
    }

    private void FindCandidates(int request, double maxIncrease, bool opensTours, int trials)
    {
        _candidates.Begin(request, maxIncrease, trials);
        List<int> vehicles = DistinctVehicles;

        // The routes that have just changed are near and have room, so they bound the scan of the others.
        foreach (SearchRoute old in _replaced)
        {
            Scan(Routes[old.Vehicle.Index], request, opensTours);
        }

        if (!ScansAllRoutes && double.IsFinite(maxIncrease) && vehicles.Count > FewRoutes)
        {
            vehicles = VehiclesNear(request);
        }

        foreach (int vehicle in vehicles)
        {
            if (!_isChanged[vehicle])
            {
                Scan(Routes[vehicle], request, opensTours);
            }
        }
    }

    /// <summary>The vehicles of a request's nearest neighbours, and those that are idle or under way.</summary>
    private List<int> VehiclesNear(int request)
    {
        // A mask takes no branch, which the processor could not predict. Vehicles that are 64 apart share a bit.
        ulong mask = MaskAround(DeliveryOf(request));
        if (_model.LocatesRequest(PickupOf(request)))
        {
            mask |= MaskAround(PickupOf(request));
        }

        _near.Clear();
        for (mask |= _unlocated; mask != 0; mask &= mask - 1)
        {
            for (int vehicle = BitOperations.TrailingZeroCount(mask); vehicle < Routes.Length; vehicle += MaskBits)
            {
                if (_isDistinct[vehicle])
                {
                    _near.Add(vehicle);
                }
            }
        }

        return _near;
    }

    private ulong MaskAround(int node)
    {
        ulong mask = 0;
        int[] neighbours = _model.NeighboursOf(node);
        foreach (int neighbour in neighbours.AsSpan(0, Math.Min(neighbours.Length, NearestNeighbours)))
        {
            mask |= 1UL << VehicleOf[RequestOf(neighbour)];
        }

        return mask;
    }

    private void Scan(SearchRoute route, int request, bool opensTours)
    {
        if (route.IsIdle && !opensTours)
        {
            return;
        }

        // An idle vehicle of the same type makes the same tour for the same cost, and sooner, unless the last
        // tour ends elsewhere.
        SearchVehicle vehicle = route.Vehicle;
        bool addsTours = opensTours && !route.IsIdle && vehicle.Reloads
            && (!_typeHasIdle[vehicle.Type] || vehicle.Spec.End is not null);
        _candidates.Scan(route, addsTours);
        Work += SearchWork.OfScan(route.Count, hasPickup: _model.Requests[request].Pickup is not null);
    }

    private SearchRoute? BuildJoined(SearchRoute head, int count, ReadOnlySpan<int> tail)
    {
        _nodes.Clear();
        _nodes.AddRange(head.Nodes[..count]);
        _nodes.AddRange(tail);
        return Build(head.Vehicle.Index);
    }

    private SearchRoute? BuildWith(int request, Position at, double tooMuch)
    {
        _nodes.Clear();
        _nodes.AddRange(Routes[at.Vehicle].Nodes);

        // A tour of its own has its reload after it, or before it if it is the last.
        int shift = at.IsOwnTour && at.Delivery == _nodes.Count ? 1 : 0;
        if (at.IsOwnTour)
        {
            _nodes.Insert(at.Delivery, Reload);
        }

        _nodes.Insert(at.Delivery + shift, DeliveryOf(request));
        if (_model.Requests[request].Pickup is not null)
        {
            _nodes.Insert(at.Pickup + shift, PickupOf(request));
        }

        return Build(at.Vehicle, tooMuch);
    }

    /// <summary>A vehicle's route over <see cref="_nodes"/>; null if it is not feasible.</summary>
    private SearchRoute? Build(int index, double tooMuch = double.MaxValue)
    {
        SearchVehicle vehicle = _model.Fleet[index];
        SearchRoute route = _pool.TryPop(out SearchRoute? spare) ? spare : new SearchRoute(_model);
        Work += SearchWork.OfBuild(_nodes.Count, vehicle);
        if (route.Set(vehicle, CollectionsMarshal.AsSpan(_nodes), Routes[index], tooMuch))
        {
            return route;
        }

        _pool.Push(route);
        return null;
    }

    private void Put(SearchRoute route)
    {
        int vehicle = route.Vehicle.Index;
        SearchRoute old = Routes[vehicle];
        if (_isChanged[vehicle])
        {
            _pool.Push(old);
        }
        else
        {
            _replaced.Add(old);
        }

        if (old.IsIdle != route.IsIdle)
        {
            _distinctVehicles.Clear();
        }

        if (old.Stays.Count + route.Stays.Count > 0 && !old.Stays.SequenceEqual(route.Stays))
        {
            Book(route);
        }

        Routes[vehicle] = route;
        _isChanged[vehicle] = true;
        Cost += route.Cost - old.Cost;
    }

    private void Book(SearchRoute route) =>
        _model.Calendar = _model.Calendar?.With(route.Vehicle.Spec.Name, CollectionsMarshal.AsSpan(route.Stays));

    private void AssignRequestsOf(SearchRoute route)
    {
        foreach (int node in route.Nodes)
        {
            if (_model.IsMovable(node))
            {
                VehicleOf[RequestOf(node)] = route.Vehicle.Index;
            }
        }
    }

    private List<int> FindDistinctVehicles()
    {
        Array.Clear(_typeHasIdle);
        _unlocated = 0;
        Work += SearchWork.OfGlances(Routes.Length);
        foreach (SearchRoute route in Routes)
        {
            SearchVehicle vehicle = route.Vehicle;
            _isDistinct[vehicle.Index] = !vehicle.IsPinned && !(route.IsIdle && _typeHasIdle[vehicle.Type]);
            if (_isDistinct[vehicle.Index])
            {
                _typeHasIdle[vehicle.Type] |= route.IsIdle;
                _distinctVehicles.Add(vehicle.Index);
                _unlocated |= route.IsIdle || !vehicle.Start.InDepot ? 1UL << vehicle.Index : 0;
            }
        }

        return _distinctVehicles;
    }
}
