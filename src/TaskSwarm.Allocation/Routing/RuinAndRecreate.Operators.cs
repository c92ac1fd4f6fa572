using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Allocation.Routing;

/// <content>Ruin: removes strings of neighbouring stops. Recreate: cheapest insertion of absent requests, with
/// blinks.</content>
internal sealed partial class RuinAndRecreate
{
    private const double MeanRemoved = 10;

    /// <summary>Maximum length of a string removed from one route.</summary>
    private const double LongestString = 10;

    /// <summary>Maximum number of nearest neighbours considered around a stop.</summary>
    private const int NeighbourLimit = 400;

    /// <summary>Probability of a split string: a part in its middle stays.</summary>
    private const double SplitRate = 0.5;

    private readonly int[][] _neighbours;
    private readonly List<int> _out = [];

    /// <summary>
    /// Removes strings of stops around a seed stop from several routes, always with both stops of a request
    /// (Christiaens and Vanden Berghe, Transportation Science 54(2), 2020).
    /// </summary>
    public void Ruin()
    {
        double assigned = Movable - _absent.Count;
        double mean = Math.Max(1, 2 * assigned / Math.Max(1, _active.Count));
        double longest = Math.Min(LongestString, mean);
        double maxStrings = (4 * MeanRemoved / (1 + longest)) - 1;
        int strings = Math.Max(1, (int)_random.NextUniform(1, maxStrings + 1));
        int centre = _absent.Count > 0 && _random.NextInt(2) == 0
            ? _absent[_random.NextInt(_absent.Count)]
            : _random.NextInt(Movable);
        int seed = (2 * centre) + _random.NextInt(2);
        foreach (int node in Neighbours(SiteOf(seed) is null ? seed | 1 : seed))
        {
            int vehicle = _holder[node >> 1];
            if (vehicle == Nobody || _touched[vehicle])
            {
                continue;
            }

            int most = (int)Math.Min(_routes[vehicle].Count, longest);
            TakeString(vehicle, node, 1 + _random.NextInt(Math.Max(1, most)));
            if (--strings == 0)
            {
                return;
            }
        }
    }

    private void TakeString(int vehicle, int node, int length)
    {
        Route route = _routes[vehicle];
        int at = route.IndexOf(node >> 1);
        at = (node & 1) == 1 && route.Stops[at].Kind == StopKind.Pickup ? route.IndexOf(node >> 1, at + 1) : at;
        int kept = length > 1 && length < route.Count && _random.NextDouble() < SplitRate ? 1 : 0;
        int span = length + kept;
        int first = Math.Max(0, at - span + 1);
        int last = Math.Min(at, route.Count - span);
        int from = first + _random.NextInt(Math.Max(1, last - first + 1));
        int hole = kept == 0 ? Nobody : from + 1 + _random.NextInt(length - 1);
        for (int k = from; k < from + span && k < route.Count; k++)
        {
            if (k != hole)
            {
                Mark(route.Stops[k].Request.Id);
            }
        }

        TakeOutMarked(vehicle);
    }

    /// <summary>The stops of movable requests by distance, starting with the stop itself.</summary>
    private int[] Neighbours(int node)
    {
        if (_neighbours[node] is { } known)
        {
            return known;
        }

        Vec3 centre = SiteOf(node)!.Place;
        (long Way, int Node)[] all =
        [
            .. Enumerable.Range(0, 2 * Movable)
                .Where(n => SiteOf(n) is not null)
                .Select(n => (n == node ? -1 : VehicleSpec.StraightWay(centre, SiteOf(n)!.Place), n)),
        ];
        Array.Sort(all);
        return _neighbours[node] = [.. all.Take(NeighbourLimit).Select(n => n.Node)];
    }

    /// <summary>The pickup (even numbers) or the delivery of a request; null for the pickup of a depot load.</summary>
    private ServiceSite? SiteOf(int node) =>
        (node & 1) == 0 ? _model.Requests[node >> 1].Pickup : _model.Requests[node >> 1].Delivery;

    /// <summary>Probability of skipping a route (a blink), which diversifies the repairs of a ruin.</summary>
    private const double BlinkRate = 0.01;

    private readonly int[][] _insertionVersion;
    private readonly Insertion[][] _insertions;
    private readonly List<int> _idle = [];
    private int _untilBlink = 1;

    /// <summary>Inserts the absent requests one after another, in a randomly selected sort order.</summary>
    /// <param name="limit">Aborts as soon as the plan costs more.</param>
    /// <param name="opens">Whether idle vehicles at home may be used.</param>
    /// <param name="except">A vehicle that gets no requests; -1 if all may.</param>
    /// <returns>False if it was aborted.</returns>
    public bool Recreate(double limit, bool opens, int except = Nobody)
    {
        TransportRequest[] sorted = [.. _absent.Select(request => _model.Requests[request])];
        InsertionOrder.Sort(sorted, _routes[0].Vehicle.Depot, _random);
        _absent.Clear();
        _idle.Clear();
        if (opens)
        {
            FindIdle();
        }

        foreach (int request in sorted.Select(r => r.Id))
        {
            (int vehicle, Insertion at) = Cheapest(request, except);
            if (vehicle == Nobody)
            {
                _absent.Add(request);
                continue;
            }

            bool opened = _routes[vehicle].IsIdle;
            PutIn(request, vehicle, at);
            if (Cost > limit)
            {
                return false;
            }

            if (opened)
            {
                FindIdle();
            }
        }

        return true;
    }

    /// <summary>Adds tours for the requests that fit into none, the most important first, each of the cheapest vehicle.
    /// Where that is impossible, less important requests give way, and seek another place in turn. To be called last:
    /// the search neither adds nor moves tours.</summary>
    public void AddTours()
    {
        int least = _model.Requests.Min(r => r.Priority);
        var waiting = new SortedSet<(int Rank, int Request)>(_absent.Select(r => (-_model.Requests[r].Priority, r)));
        while (waiting.Count > 0)
        {
            Interruption.ThrowIfRequested();
            (int rank, int id) = waiting.Min;
            waiting.Remove((rank, id));
            TransportRequest request = _model.Requests[id];
            (int winner, Route? best) = Cheapest(route => route.With(request));
            if (best is null && request.Priority > least)
            {
                (winner, best) = Cheapest(route => route.InPlaceOfOthers(request, r => r < Movable));
            }

            if (best is not null)
            {
                int[] displaced =
                    [.. Enumerable.Range(0, Movable).Where(r => _holder[r] == winner && best.IndexOf(r) < 0)];
                waiting.UnionWith(displaced.Select(r => (-_model.Requests[r].Priority, r)));
                Replace(winner, best, request.Id, displaced);
            }
        }
    }

    /// <summary>The vehicle whose changed route costs least in addition; <see cref="Nobody"/> if none can change.
    /// </summary>
    private (int Vehicle, Route? Changed) Cheapest(Func<Route, Route?> change)
    {
        (int winner, Route? best) = (Nobody, null);
        for (int v = 0; v < _routes.Length; v++)
        {
            Effort++;
            Route? changed = change(_routes[v]);
            bool isCheaper = changed is not null
                && (best is null || changed.Cost - _routes[v].Cost < best.Cost - _routes[winner].Cost);
            (winner, best) = isCheaper ? (v, changed) : (winner, best);
        }

        return (winner, best);
    }

    private void Replace(int vehicle, Route route, int added, int[] removed)
    {
        Cost += route.Cost - _routes[vehicle].Cost;
        _routes[vehicle] = route;
        _holder[added] = vehicle;
        _absent.Remove(added);
        foreach (int request in removed)
        {
            _holder[request] = Nobody;
            _absent.Add(request);
        }
    }

    private (int Vehicle, Insertion At) Cheapest(int request, int except)
    {
        int[] versions = _insertionVersion[request] ??= new int[_routes.Length];
        Insertion[] insertions = _insertions[request] ??= new Insertion[_routes.Length];
        (int winner, Insertion best) = (Nobody, Insertion.None);
        (int passedOver, Insertion passed) = (Nobody, Insertion.None);
        for (int i = 0; i < _active.Count + _idle.Count; i++)
        {
            int vehicle = i < _active.Count ? _active[i] : _idle[i - _active.Count];
            Route route = _routes[vehicle];
            if (versions[vehicle] != route.Version)
            {
                versions[vehicle] = route.Version;
                insertions[vehicle] = route.BestInsertion(_model.Requests[request]);
                Effort++;
            }

            long cost = insertions[vehicle].Cost;
            if (cost >= best.Cost || vehicle == except)
            {
                continue;
            }

            if (Blinks())
            {
                (passedOver, passed) = (vehicle, insertions[vehicle]);
                continue;
            }

            (winner, best) = (vehicle, insertions[vehicle]);
        }

        return winner == Nobody ? (passedOver, passed) : (winner, best);
    }

    /// <summary>Draws the number of routes until the next blink, which is cheaper than one draw per route.</summary>
    private bool Blinks()
    {
        if (--_untilBlink > 0)
        {
            return false;
        }

        _untilBlink = 1 + (int)_random.NextExponential(1 / BlinkRate);
        return true;
    }

    private void FindIdle()
    {
        _idle.Clear();
        for (int v = 0; v < _routes.Length; v++)
        {
            if (_routes[v].IsIdle && !_idle.Exists(w => _model.Twins[w] == _model.Twins[v]))
            {
                _idle.Add(v);
            }
        }
    }
}
