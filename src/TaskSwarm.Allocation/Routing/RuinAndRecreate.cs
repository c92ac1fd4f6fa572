using TaskSwarm.Kernel.Routing;

namespace TaskSwarm.Allocation.Routing;

/// <summary>
/// The plan of a fleet under ruin and recreate (Schrimpf et al., J. Computational Physics 159, 2000). Changes can be
/// undone until they are accepted. The cheapest insertion of each request into each route is cached until the route
/// changes, so the time of a step grows with the number of changed routes, not with the fleet.
/// </summary>
internal sealed partial class RuinAndRecreate
{
    private const int Nobody = -1;

    private readonly RoutingModel _model;
    private readonly RandomStream _random;
    private readonly Route[] _routes;
    private readonly Route[] _before;
    private readonly bool[] _touched;
    private readonly List<int> _touchedRoutes = [];
    private readonly int[] _holder;
    private readonly List<int> _active = [];
    private readonly List<int> _absent = [];
    private readonly List<int> _absentBefore = [];
    private readonly List<(int Request, int Holder)> _moved = [];
    private readonly bool[] _marked;
    private readonly Func<int, bool> _isMarked;
    private int _versions;

    public RuinAndRecreate(RoutingModel model, RandomStream random)
    {
        _model = model;
        _random = random;
        _routes = [.. model.InitialRoutes()];
        _before = [.. _routes.Select(r => r.Copy())];
        _touched = new bool[_routes.Length];
        _marked = new bool[Movable];
        _isMarked = request => request < Movable && _marked[request];
        _holder = new int[Movable];
        _insertionVersion = new int[Movable][];
        _insertions = new Insertion[Movable][];
        _neighbours = new int[2 * Movable][];
        Load(Save());
    }

    /// <summary>Requests without a route, in no particular order.</summary>
    public IReadOnlyList<int> Absent => _absent;

    public long Cost { get; private set; }

    /// <summary>Insertions into routes tried so far.</summary>
    public long Effort { get; private set; }

    /// <summary>Number of requests that may move to other vehicles.</summary>
    public int Movable => _model.Requests.Length;

    /// <summary>Vehicles with stops or in motion.</summary>
    public IReadOnlyList<int> Active => _active;

    public IReadOnlyList<Route> Routes => _routes;

    /// <summary>The vehicle of each request; -1 for absent ones.</summary>
    public IReadOnlyList<int> Carriers => _holder;

    public Stop[][] Save() => [.. _routes.Select(r => r.Stops.ToArray())];

    public void Load(Stop[][] plan)
    {
        Array.Fill(_holder, Nobody);
        for (int v = 0; v < plan.Length; v++)
        {
            _routes[v].Reset(_routes[v].Start, plan[v]);
            _routes[v].Version = ++_versions;
            foreach (Stop stop in plan[v].Where(s => s.Request.Id < Movable))
            {
                _holder[stop.Request.Id] = v;
            }
        }

        Cost = _routes.Sum(r => r.Cost);
        _active.Clear();
        _active.AddRange(Enumerable.Range(0, _routes.Length).Where(v => !_routes[v].IsIdle));
        _absent.Clear();
        _absent.AddRange(Enumerable.Range(0, Movable).Where(j => _holder[j] == Nobody));
        Accept();
    }

    /// <summary>Accepts all changes since the last accepted plan.</summary>
    public void Accept()
    {
        foreach (int v in _touchedRoutes)
        {
            _touched[v] = false;
        }

        _touchedRoutes.Clear();
        _moved.Clear();
        _absentBefore.Clear();
        _absentBefore.AddRange(_absent);
    }

    /// <summary>Undoes all changes since the last accepted plan.</summary>
    public void Undo()
    {
        foreach (int v in _touchedRoutes)
        {
            Cost += _before[v].Cost - _routes[v].Cost;
            (_routes[v], _before[v]) = (_before[v], _routes[v]);
            NoteActive(v);
            _touched[v] = false;
        }

        for (int m = _moved.Count - 1; m >= 0; m--)
        {
            _holder[_moved[m].Request] = _moved[m].Holder;
        }

        _touchedRoutes.Clear();
        _moved.Clear();
        _absent.Clear();
        _absent.AddRange(_absentBefore);
    }

    /// <summary>Removes all movable requests from a route.</summary>
    public void Empty(int vehicle)
    {
        foreach (Stop stop in _routes[vehicle].Stops)
        {
            Mark(stop.Request.Id);
        }

        TakeOutMarked(vehicle);
    }

    /// <summary>Whether all requests of a route may move to other vehicles.</summary>
    public bool CanBeEmptied(int vehicle) =>
        _routes[vehicle].Start.InDepot && _routes[vehicle].Count > 0
        && _routes[vehicle].Stops.All(s => s.Request.Id < Movable);

    private void Touch(int vehicle)
    {
        if (!_touched[vehicle])
        {
            _touched[vehicle] = true;
            _touchedRoutes.Add(vehicle);
            _before[vehicle].CopyFrom(_routes[vehicle]);
        }
    }

    private void Changed(int vehicle, long costBefore)
    {
        Cost += _routes[vehicle].Cost - costBefore;
        _routes[vehicle].Version = ++_versions;
        NoteActive(vehicle);
    }

    private void NoteActive(int vehicle)
    {
        int at = _active.BinarySearch(vehicle);
        if (_routes[vehicle].IsIdle && at >= 0)
        {
            _active.RemoveAt(at);
        }
        else if (!_routes[vehicle].IsIdle && at < 0)
        {
            _active.Insert(~at, vehicle);
        }
    }

    private void Mark(int request)
    {
        if (request < Movable && !_marked[request])
        {
            _marked[request] = true;
            _out.Add(request);
        }
    }

    /// <summary>Removes the marked requests from their route; they are absent until they are inserted again.</summary>
    private void TakeOutMarked(int vehicle)
    {
        if (_out.Count == 0)
        {
            return;
        }

        Touch(vehicle);
        long cost = _routes[vehicle].Cost;
        bool isRemoved = _routes[vehicle].TryRemoveAll(_isMarked);
        Changed(vehicle, cost);
        foreach (int request in _out)
        {
            _marked[request] = false;
            if (isRemoved)
            {
                _moved.Add((request, vehicle));
                _holder[request] = Nobody;
                _absent.Add(request);
            }
        }

        _out.Clear();
    }

    private void PutIn(int request, int vehicle, Insertion at)
    {
        Touch(vehicle);
        long cost = _routes[vehicle].Cost;
        _routes[vehicle].Insert(_model.Requests[request], at);
        Changed(vehicle, cost);
        _moved.Add((request, Nobody));
        _holder[request] = vehicle;
    }
}
