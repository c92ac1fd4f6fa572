using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Routing;

/// <summary>A first and a last temperature, as shares of the cost of driving to a mean request, and the share of
/// the work in which other vehicles are tried.</summary>
internal readonly record struct Cooling(double Hot, double Cold, double Fleet = 0.5);

/// <summary>Simulated annealing over <see cref="RuinAndRecreate"/>. A plan is better if it leaves out less important
/// requests, then fewer, and then if it costs less. Temperatures are in units of cost.</summary>
internal sealed class Annealing
{
    /// <summary>The steps between two changes of the fleet, and those in which one has to prove itself.</summary>
    private const int Period = 300;
    private const int Probation = 200;

    /// <summary>The steps in which a changed fleet has to fit its last request in; fewer if more are out.</summary>
    private const int Patience = 900;

    /// <summary>A smaller fleet has had less time to adapt, so its saving of fixed costs counts this much more.
    /// </summary>
    private const double FleetBonus = 0.6;

    private readonly RoutingModel _model;
    private readonly RandomStream _random;
    private readonly Draft _draft;
    private readonly RuinAndRecreate _moves;
    private readonly TailExchange _tails;
    private readonly long[] _absences;
    private readonly bool _isMixed;
    private Score _best;

    public Annealing(RoutingModel model, RandomStream random)
    {
        _model = model;
        _random = random;
        _draft = new Draft(model, random);
        _moves = new RuinAndRecreate(model, _draft, random);
        _tails = new TailExchange(model, _draft, random);
        _absences = new long[model.Requests.Length];
        _isMixed = model.Fleet.Any(vehicle => vehicle.Twin > 0);
        _moves.Recreate(0, double.PositiveInfinity);
        Best = _draft.Save();
    }

    /// <summary>The nodes of each route of the best plan so far.</summary>
    public int[][] Best { get; private set; }

    public long Work => _draft.Work;

    public bool IsComplete => _draft.Absent.Count == 0;

    private double FixedCost => _draft.Routes.Sum(route => route.IsIdle ? 0.0 : route.Vehicle.Spec.FixedCost);

    private long Absences => _draft.Absent.Sum(request => _absences[request]);

    private Score Current => IsComplete ? new([], _draft.Cost) : ScoreWithAbsent();

    /// <summary>Improves the best plan until the draft's work has reached an amount.</summary>
    public void Run(long until, Cooling cooling, Action onStep)
    {
        _draft.Load(Best);
        _model.MeanHours = _draft.Routes.Average(route => route.Hours);
        _draft.Load(Best);
        _best = Current;
        double fixedCost = FixedCost;
        double driving = _draft.Routes.Sum(route => route.Halts.Skip(1).Take(route.Count + 1)
            .Sum(halt => halt.Cost + (halt.Time * route.Vehicle.Wage)));
        double mean = Math.Max(1, driving / Math.Max(1, _model.Requests.Length - _draft.Absent.Count));
        double hot = cooling.Hot * mean;
        double cold = cooling.Cold * mean;
        if (!IsComplete || (fixedCost > driving && !_isMixed))
        {
            double share = IsComplete ? Math.Min(0.5, cooling.Fleet) : 0.15;
            MinimiseFleet(Work + (long)(share * (until - Work)), hot, onStep);
        }

        for (long from = Work; Work < until; onStep())
        {
            double share = (double)(Work - from) / (until - from);
            double temperature = hot * StableMath.Pow(cold / hot, share);
            for (int step = 0; step < Period && Work < until; step++)
            {
                Step(AnyRequest(), temperature, retries: step % 8 == 0, swaps: _isMixed && step % 16 == 1);
            }

            if (share < cooling.Fleet && Work < until && (_isMixed || fixedCost > 0))
            {
                ChangeFleet(temperature);
            }
        }
    }

    private int AnyRequest() => _random.NextInt(_model.Requests.Length);

    private int AbsentOr(int request) =>
        IsComplete || _random.NextInt(2) == 0 ? request : _draft.Absent[_random.NextInt(_draft.Absent.Count)];

    private void Step(int request, double temperature, bool retries, bool swaps = false)
    {
        int absent = _draft.Absent.Count;
        double tolerance = _random.NextExponential(temperature);
        double cost = _draft.Cost;
        Score? before = retries && absent > 0 ? Current : null;
        double limit = before is null ? _draft.Cost + tolerance : double.PositiveInfinity;
        if (swaps)
        {
            _moves.SwapVehicle(_draft.Holders[request], withIdle: _random.NextInt(2) == 0);
        }

        _moves.Ruin(retries ? AbsentOr(request) : request);
        if (_random.NextInt(6) == 0)
        {
            _tails.Try(cost + tolerance - _draft.Cost);
        }

        Settle(_moves.Recreate(absent, limit)
            && (before is { } old ? Current.Beats(old, tolerance) : _draft.Cost <= limit));
    }

    private void Settle(bool keeps)
    {
        Interruption.ThrowIfRequested();
        _draft.Work += 20 + (_draft.Absent.Count / 2);
        if (!keeps)
        {
            _draft.Undo();
            return;
        }

        _draft.Accept();
        if (Current is var score && score.Beats(_best, -1e-9 * _best.Cost))
        {
            Best = _draft.Save();
            _best = score;
        }
    }

    /// <summary>Empties a route, passes one to another kind of vehicle, or both. That seldom pays at once, so it is
    /// judged after the routes around have adapted.</summary>
    private void ChangeFleet(double temperature)
    {
        int[][] plan = _draft.Save();
        Score before = Current;
        int absent = _draft.Absent.Count;
        double fixedCost = FixedCost;
        int[] around = _model.Around((2 * AnyRequest()) + 1);
        int Near(int count) => around[_random.NextInt(Math.Min(count, around.Length))] >> 1;
        int Small() => Enumerable.Range(0, 1 + _random.NextInt(6)).Select(_ => _draft.Holders[Near(150)])
            .Where(_moves.MayEmpty).OrderBy(v => _draft.Routes[v].Count).FirstOrDefault(Draft.Nobody);
        int kind = _isMixed ? _random.NextInt(4) : 0;
        if (kind < 3 && Small() is not Draft.Nobody and int emptied)
        {
            around = _model.Around(_moves.Empty(emptied)[^1]);
        }

        if (kind > 0)
        {
            _moves.SwapVehicle(Small(), withIdle: true);
        }

        bool opens = kind == 3;
        _moves.Recreate(absent, double.PositiveInfinity, opens);
        Settle(keeps: true);
        Array.Fill(_absences, 1);
        for (int step = Patience / 16; (_draft.Absent.Count - absent) * step is > 0 and < Patience; step++)
        {
            Squeeze(temperature, opens, isThrifty: true);
        }

        for (int step = 0; step < Probation && _draft.Absent.Count <= absent; step++)
        {
            Step(step % 2 == 0 ? Near(60) : AnyRequest(), temperature / 2, retries: false);
        }

        if (!Current.Beats(before, _random.NextExponential(temperature) + (FleetBonus * (fixedCost - FixedCost))))
        {
            _draft.Load(plan);
        }
    }

    /// <summary>Fits absent requests in, and empties a route whenever there is none.</summary>
    private void MinimiseFleet(long until, double temperature, Action onStep)
    {
        Array.Clear(_absences);
        for (bool opens = !IsComplete; Work < until; onStep())
        {
            if (IsComplete)
            {
                int[] used = [.. _draft.Bidders.Where(v => !_draft.Routes[v].IsIdle && _moves.MayEmpty(v))];
                if (opens || used.Length < 2)
                {
                    break;
                }

                _moves.Empty(used.MinBy(v => _draft.Routes[v].Count));
                _draft.Accept();
            }

            Squeeze(temperature, opens, isThrifty: false);
        }

        _draft.Load(Best);
    }

    /// <summary>A step that is kept if the requests that it leaves out have been left out less often (Christiaens and
    /// Vanden Berghe 2020). A thrifty one must not spoil the routes for that.</summary>
    private void Squeeze(double temperature, bool opens, bool isThrifty)
    {
        int absent = _draft.Absent.Count;
        long before = Absences;
        double limit = _draft.Cost + _random.NextExponential(temperature);
        _moves.Ruin(AbsentOr(AnyRequest()));
        _moves.Recreate(absent, double.PositiveInfinity, opens);
        long after = Absences;
        bool spoils = isThrifty && (_draft.Absent.Count > absent || _draft.Cost >= limit + (5 * temperature));
        Settle(_draft.Absent.Count < absent || (after == before ? _draft.Cost <= limit : after < before && !spoils));
        foreach (int request in _draft.Absent)
        {
            _absences[request]++;
        }
    }

    /// <summary>A request of a kept plan does not give way to a cheaper one of its priority.</summary>
    private Score ScoreWithAbsent()
    {
        int[] ranks = new int[_draft.Absent.Count];
        for (int k = 0; k < ranks.Length; k++)
        {
            Node node = _model.Nodes[(2 * _draft.Absent[k]) + 1];
            ranks[k] = (2 * node.Stop.Request.Priority) + (node.KeptBy >= 0 ? 1 : 0);
        }

        Array.Sort(ranks);
        Array.Reverse(ranks);
        return new Score(ranks, _draft.Cost);
    }

    /// <summary>The ranks of the absent requests, highest first, and the cost.</summary>
    private readonly record struct Score(int[] Absent, double Cost)
    {
        public bool Beats(Score other, double tolerance) =>
            Absent.AsSpan().SequenceCompareTo(other.Absent) is not 0 and int order
                ? order < 0
                : Cost < other.Cost + tolerance;
    }
}
