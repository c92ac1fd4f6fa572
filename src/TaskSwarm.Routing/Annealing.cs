using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Routing.Schedules;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Routing;

/// <summary>A first and a last temperature, as shares of the cost of driving from one request to the next, and the
/// share of the work in which other vehicles are tried.</summary>
internal readonly record struct Cooling(double Hot, double Cold, double Fleet = 0.5);

/// <summary>Simulated annealing over <see cref="RuinAndRecreate"/>. A plan is better if it leaves out less important
/// requests, then fewer, and then if it costs less. Temperatures are in units of cost.</summary>
internal sealed partial class Annealing
{
    /// <summary>The steps at one temperature, after which the fleet may change.</summary>
    private const int Period = 300;

    /// <summary>One in so many steps looks at all routes, and tries the absent requests again. That has no limit on
    /// its cost, so it cannot be given up early, and takes longer. Only such steps choose which requests with a price
    /// are served, so with those every other step is one.</summary>
    private const int RetryEvery = 8;

    /// <summary>One in so many steps swaps the vehicles of two routes in a mixed fleet. That rebuilds both, and
    /// seldom pays.</summary>
    private const int SwapEvery = 16;

    /// <summary>About one in so many steps exchanges tails, which seldom fit.</summary>
    private const int ExchangeOneIn = 4;

    /// <summary>Trips from and to the depot count this much for the temperature. Steps hardly change them, and a
    /// distant depot would make the search too hot.</summary>
    private const double ShareOfDepotTrips = 0.1;

    /// <summary>A plan is a new best only if it is cheaper by this share; less is noise of the running sum.</summary>
    private const double Rounding = 1e-9;

    private readonly RoutingModel _model;
    private readonly RandomStream _random;
    private readonly Solution _solution;
    private readonly RuinAndRecreate _moves;
    private readonly TailExchange _tails;

    /// <summary>Whether the fleet has several types of vehicles.</summary>
    private readonly bool _isMixed;
    private Score _best;

    public Annealing(RoutingModel model, RandomStream random)
    {
        _model = model;
        _random = random;
        _solution = new Solution(model, random);
        _moves = new RuinAndRecreate(model, _solution, random);
        _tails = new TailExchange(model, _solution, random);
        _absences = new long[model.Requests.Length];
        _isMixed = model.Fleet.Any(vehicle => vehicle.Type > 0);
        _moves.Recreate(absentBefore: 0, limit: double.PositiveInfinity);
        Best = _solution.Save();
    }

    public SavedSolution Best { get; private set; }

    public long Work => _solution.Work;

    public bool IsComplete => _solution.Absent.Count == 0;

    private double FixedCost => _solution.Routes.Sum(route => route.IsIdle ? 0.0 : route.Vehicle.Spec.FixedCost);

    private Score Current => IsComplete
        ? new Score([], _solution.Cost)
        : new Score(_model.Terms.LossOf(Absent), _solution.Cost + CostOfAbsent);

    private IEnumerable<TransportRequest> Absent => _solution.Absent.Select(request => _model.Requests[request]);

    private double CostOfAbsent => _model.HasOptionalRequests ? PlanTerms.CostOfLeavingOut(Absent) : 0;

    /// <summary>Improves the best plan until the work has reached an amount.</summary>
    public void Run(long until, Cooling cooling, Action onProgress)
    {
        // The price of a long day depends on the other days, so the routes are priced again once those are known.
        _solution.Load(Best);
        _model.MeanHours = _solution.Routes.Average(route => route.Hours);
        _model.LastEnd = new Instant(_solution.Routes.Max(route => route.IsIdle ? 0 : route.End.Micros));
        _solution.Load(Best);
        _best = Current;

        double fixedCost = FixedCost;
        double driving = _solution.Routes.Sum(route => CostOfDriving(route, depotShare: 1));
        double scale = _solution.Routes.Sum(route => CostOfDriving(route, ShareOfDepotTrips));
        double perRequest = Math.Max(1, scale / Math.Max(1, _model.Requests.Length - _solution.Absent.Count));
        double hot = cooling.Hot * perRequest;
        double cold = cooling.Cold * perRequest;
        if (!IsComplete || (fixedCost > driving && !_isMixed))
        {
            double share = IsComplete ? Math.Min(MaxShareToEmptyRoutes, cooling.Fleet) : ShareToFitRequests;
            MinimiseFleet(Work + (long)(share * (until - Work)), hot, onProgress);
        }

        long from = Work;
        while (Work < until)
        {
            double progress = (double)(Work - from) / (until - from);
            double temperature = hot * StableMath.Pow(cold / hot, progress);
            for (int step = 0; step < Period && Work < until; step++)
            {
                bool retries = step % (_model.HasOptionalRequests ? 2 : RetryEvery) == 0;
                bool swaps = _isMixed && step % SwapEvery == 1;
                Step(AnyRequest(), temperature, retries, swaps);
            }

            if (progress < cooling.Fleet && Work < until && (_isMixed || fixedCost > 0))
            {
                ChangeFleet(temperature);
            }

            onProgress();
        }
    }

    /// <summary>The cost of a route's trips, with the driver's wage and the prices of their time.</summary>
    private double CostOfDriving(SearchRoute route, double depotShare)
    {
        double perMicro = route.Vehicle.PerWorkingMicro + route.Vehicle.PerResponseMicro
            + (_model.Terms.Makespan / 1e6 / _model.Fleet.Length);
        double cost = 0;
        for (int k = 1; k <= route.Count + 1; k++)
        {
            ref Halt halt = ref route.Halts[k];
            bool isAtDepot = halt.Node.EndsTour || route.Halts[k - 1].Node.EndsTour;
            cost += (halt.Cost + (halt.Trip.Micros * perMicro)) * (isAtDepot ? depotShare : 1);
        }

        return cost;
    }

    private int AnyRequest() => _random.NextInt(_model.Requests.Length);

    /// <summary>Half of the time an absent request, if there is one; else the given one.</summary>
    private int AbsentOr(int request) =>
        IsComplete || _random.NextInt(2) == 0 ? request : _solution.Absent[_random.NextInt(_solution.Absent.Count)];

    /// <summary>Ruins and recreates the routes around a request, and keeps the result by Metropolis' rule. How much
    /// dearer it may be is drawn first, so that a hopeless step can be given up.</summary>
    private void Step(int request, double temperature, bool retries, bool swaps)
    {
        int absent = _solution.Absent.Count;
        double tolerance = _random.NextExponential(temperature);
        double limit = _solution.Cost + tolerance;
        Score? before = retries && (absent > 0 || _model.HasOptionalRequests) ? Current : null;
        if (swaps)
        {
            _moves.SwapVehicle(_solution.VehicleOf[request], withIdle: _random.NextInt(2) == 0);
        }

        _solution.ScansAllRoutes = retries;
        _moves.Ruin(retries ? AbsentOr(request) : request);
        if (_random.NextInt(ExchangeOneIn) == 0)
        {
            _tails.Try(limit - _solution.Cost);
        }

        if (before is { } old)
        {
            _moves.Recreate(absent, double.PositiveInfinity);
            EndStep(isKept: Current.Beats(old, tolerance));
        }
        else
        {
            EndStep(isKept: _moves.Recreate(absent, limit) && _solution.Cost <= limit);
        }
    }

    private void EndStep(bool isKept)
    {
        ReactionCancellation.ThrowIfRequested();
        _solution.Work += SearchWork.OfStep(_solution.Absent.Count);
        if (!isKept)
        {
            _solution.Undo();
            return;
        }

        _solution.Accept();
        Score score = Current;
        if (score.Beats(_best, -Rounding * _best.Cost))
        {
            Best = _solution.Save();
            _best = score;
        }
    }

    /// <summary>The <see cref="PlanTerms.LossOf"/> the absent requests, and the cost.</summary>
    private readonly record struct Score(int[] Absent, double Cost)
    {
        public bool Beats(Score other, double tolerance)
        {
            int order = Absent.AsSpan().SequenceCompareTo(other.Absent);
            return order == 0 ? Cost < other.Cost + tolerance : order < 0;
        }
    }
}
