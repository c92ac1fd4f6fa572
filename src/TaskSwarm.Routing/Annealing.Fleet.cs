namespace TaskSwarm.Routing;

/// <content>The search for a smaller or cheaper fleet, and for room for absent requests. Single steps do not find
/// either, since a vehicle's fixed cost is saved only with its last stop.</content>
internal sealed partial class Annealing
{
    /// <summary>The share of a pass that first looks for room for absent requests. They may fit nowhere, so most of the
    /// work is kept for the cost.</summary>
    private const double ShareToFitRequests = 0.15;

    /// <summary>The largest share of a pass that first empties routes, where vehicles cost more than driving.</summary>
    private const double MaxShareToEmptyRoutes = 0.5;

    /// <summary>After a change of the fleet, the search for room ends when the steps times the requests that are still
    /// out reach this. The steps count from a sixteenth of it, so a change that leaves 17 out is given up at once.
    /// </summary>
    private const int Patience = 900;
    private const int HeadStart = Patience / 16;

    /// <summary>The steps in which the routes adapt to a changed fleet before it is judged.</summary>
    private const int Probation = 200;

    /// <summary>A smaller fleet has had less time to adapt, so its saving of fixed costs counts this much more.
    /// </summary>
    private const double FleetBonus = 0.6;

    /// <summary>The route to change is the shortest of up to so many, drawn from so many nodes around a request. Short
    /// routes are the easiest to empty, but always taking the shortest would try the same one again and again.
    /// </summary>
    private const int MaxDrawnRoutes = 6;
    private const int NodesToDrawFrom = 150;

    /// <summary>Half of the steps on probation begin at one of so many nodes around the change.</summary>
    private const int NodesAroundChange = 60;

    /// <summary>Making room may raise the cost by so many temperatures in a step. Routes that are spoilt more do not
    /// recover during the probation.</summary>
    private const double MaxSpoiling = 5;

    /// <summary>One is drawn for each change of a mixed fleet.</summary>
    private static readonly FleetChange[] ChangesOfMixedFleet =
        [FleetChange.Empty, FleetChange.EmptyAndSwap, FleetChange.EmptyAndSwap, FleetChange.Swap];

    /// <summary>By request, in how many steps it was absent (Christiaens and Vanden Berghe 2020).</summary>
    private readonly long[] _absences;

    private enum FleetChange
    {
        /// <summary>A route is emptied.</summary>
        Empty,

        /// <summary>A route is emptied, and another passes to an idle vehicle of another type, which may be larger.
        /// </summary>
        EmptyAndSwap,

        /// <summary>A route passes to such a vehicle; what does not fit may open another.</summary>
        Swap,
    }

    private long Absences => _solution.Absent.Sum(request => _absences[request]);

    /// <summary>Fits absent requests in. If there were none at first, empties a route whenever all are in.</summary>
    private void MinimiseFleet(long until, double temperature, Action onProgress)
    {
        Array.Clear(_absences);
        bool onlyFitsIn = !IsComplete;
        while (Work < until)
        {
            if (IsComplete)
            {
                int[] used =
                    [.. _solution.DistinctVehicles.Where(v => !_solution.Routes[v].IsIdle && _moves.MayEmpty(v))];
                if (onlyFitsIn || used.Length < 2)
                {
                    break;
                }

                _moves.Empty(used.MinBy(v => _solution.Routes[v].Count));
                _solution.Accept();
            }

            MakeRoom(temperature, opensTours: onlyFitsIn, mindsCost: false);
            onProgress();
        }

        _solution.Load(Best);
    }

    /// <summary>Empties a route, passes one to another type of vehicle, or both. That seldom pays at once, so it is
    /// judged after the routes around have adapted.</summary>
    private void ChangeFleet(double temperature)
    {
        SavedSolution plan = _solution.Save();
        Score before = Current;
        int absent = _solution.Absent.Count;
        double fixedCost = FixedCost;

        int[] around = _model.NeighboursOf(RoutingModel.DeliveryOf(AnyRequest()));
        FleetChange change =
            _isMixed ? ChangesOfMixedFleet[_random.NextInt(ChangesOfMixedFleet.Length)] : FleetChange.Empty;
        int emptied = change == FleetChange.Swap ? Solution.Nobody : DrawShortRoute(around);
        if (emptied != Solution.Nobody)
        {
            around = _model.NeighboursOf(_moves.Empty(emptied)[^1]);
        }

        if (change != FleetChange.Empty)
        {
            _moves.SwapVehicle(DrawShortRoute(around), withIdle: true);
        }

        bool opensTours = change == FleetChange.Swap;
        _moves.Recreate(absent, double.PositiveInfinity, opensTours);
        EndStep(isKept: true);
        Adapt(around, absent, temperature, opensTours);

        double tolerance = _random.NextExponential(temperature) + (FleetBonus * (fixedCost - FixedCost));
        if (!Current.Beats(before, tolerance))
        {
            _solution.Load(plan);
        }
    }

    /// <summary>Makes room for the requests that a change has left out, and then improves the routes.</summary>
    private void Adapt(int[] around, int absentBefore, double temperature, bool opensTours)
    {
        Array.Fill(_absences, 1);
        for (int step = HeadStart; LeftOut() > 0 && LeftOut() * step < Patience; step++)
        {
            MakeRoom(temperature, opensTours, mindsCost: true);
        }

        for (int step = 0; step < Probation && LeftOut() <= 0; step++)
        {
            int request = step % 2 == 0 ? DrawRequest(around, NodesAroundChange) : AnyRequest();
            Step(request, temperature / 2, retries: false, swaps: false);
        }

        int LeftOut() => _solution.Absent.Count - absentBefore;
    }

    private int DrawRequest(int[] neighbours, int nearest) =>
        RoutingModel.RequestOf(neighbours[_random.NextInt(Math.Min(nearest, neighbours.Length))]);

    /// <summary>The vehicle of a short route nearby that may be emptied; nobody if none is drawn.</summary>
    private int DrawShortRoute(int[] neighbours)
    {
        int shortest = Solution.Nobody;
        int draws = 1 + _random.NextInt(MaxDrawnRoutes);
        for (int draw = 0; draw < draws; draw++)
        {
            int vehicle = _solution.VehicleOf[DrawRequest(neighbours, NodesToDrawFrom)];
            if (_moves.MayEmpty(vehicle)
                && (shortest == Solution.Nobody || _solution.Routes[vehicle].Count < _solution.Routes[shortest].Count))
            {
                shortest = vehicle;
            }
        }

        return shortest;
    }

    /// <summary>A step that is kept if it leaves out fewer requests, or such as have been left out less often.
    /// </summary>
    /// <param name="temperature">Decides between steps that are equal in that.</param>
    /// <param name="opensTours">Whether tours may be begun.</param>
    /// <param name="mindsCost">Whether it must not spoil the routes just to leave out other requests.</param>
    private void MakeRoom(double temperature, bool opensTours, bool mindsCost)
    {
        int absent = _solution.Absent.Count;
        long before = Absences;
        double limit = _solution.Cost + _random.NextExponential(temperature);
        _moves.Ruin(AbsentOr(AnyRequest()));
        _moves.Recreate(absent, double.PositiveInfinity, opensTours);

        long after = Absences;
        bool spoils = mindsCost
            && (_solution.Absent.Count > absent || _solution.Cost >= limit + (MaxSpoiling * temperature));
        bool isBetter = after == before ? _solution.Cost <= limit : after < before && !spoils;
        EndStep(isKept: _solution.Absent.Count < absent || isBetter);
        foreach (int request in _solution.Absent)
        {
            _absences[request]++;
        }
    }
}
