using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Logistics.Plans;

namespace TaskSwarm.Logistics.Routing;

/// <summary>Reorders the stops of a delayed vehicle's tour to reduce lateness. The route search cannot do that, since
/// it neither moves loads that are aboard nor models lateness. Times are microseconds.</summary>
internal sealed class LateTourResequencer
{
    /// <summary>For tours of up to this many stops, all permutations are tried.</summary>
    private const int MaxStopsPermuted = 6;

    /// <summary>Only the first this many stops of a tour are reordered, which bounds the size of the travel time table.
    /// </summary>
    private const int MaxStopsMoved = 200;

    /// <summary>The search budget, counted in stops of estimated sequences; a stop of an exact schedule counts as
    /// <see cref="WorkOfExactStop"/>. In a jam, the search continues at each departure.</summary>
    private const int MaxWork = 1_500_000;
    private const int WorkOfExactStop = 20;

    /// <summary>Each late stop adds this fixed penalty to the score, in addition to its lateness.</summary>
    private const long PenaltyOfLateStop = 30 * PlannedTimes.Minute;

    /// <summary>In the score, a minute of driving counts as this share of a minute of lateness.</summary>
    private const double DrivingWeight = 0.25;

    /// <summary>The weight of a stop whose priority is above the lowest of its route.</summary>
    private const int ImportantWeight = 10;

    private readonly Route _before;
    private readonly Func<int, bool> _isPinned;
    private readonly int _lowestPriority;
    private readonly Lateness _lateBefore;
    private readonly Route _trial;
    private readonly Stop[] _tour;

    /// <summary>Cached trips between the tour's stops, computed on demand. The last row holds the trips from the
    /// route's start.</summary>
    private readonly Trip?[,] _trips;
    private Route _best;
    private int[] _sequence;
    private int _work;

    private LateTourResequencer(Route route, Func<int, bool> isPinned)
    {
        _before = route;
        _best = route;
        _trial = route.Copy();
        _tour = [.. RouteSteps.StopsOfTour(route).Take(MaxStopsMoved)];
        _sequence = [.. Enumerable.Range(0, _tour.Length)];
        _trips = new Trip?[_tour.Length + 1, _tour.Length];
        _isPinned = isPinned;
        _lowestPriority = route.Stops.Where(stop => stop.Kind != StopKind.Reload).Min(stop => stop.Request.Priority);
        _lateBefore = LatenessOf(route);
    }

    /// <summary>The route with its first tour reordered so that the number of late stops or the total lateness falls,
    /// and neither rises. Null if no such order is found.</summary>
    /// <param name="route">The route, which is not changed.</param>
    /// <param name="isPinned">Whether the stops of a request, by its number, keep their positions.</param>
    public static Route? Of(Route route, Func<int, bool> isPinned)
    {
        if (LateStopsOf(route) == 0 || RouteSteps.StopsOfTour(route).Count(stop => !isPinned(stop.Request.Id)) < 2)
        {
            return null;
        }

        Route best = new LateTourResequencer(route, isPinned).Search();
        return best == route ? null : WithoutNeedlessExtensions(best);
    }

    public static int LateStopsOf(Route route) => Enumerable.Range(0, route.Count).Count(k => LateAt(route, k) > 0);

    private static long LateAt(Route route, int index) => Math.Max(0, route.BeginOf(index) - DueOf(route.Stops[index]));

    /// <summary>The original deadline of a stop, from its request. The stop's own window is extended when the vehicle
    /// falls behind.</summary>
    private static long DueOf(Stop stop) => stop.Kind switch
    {
        StopKind.Reload => TimeWindow.Latest,
        StopKind.Pickup => (stop.Request.Pickup ?? stop.Site).Deadline,
        _ => stop.Request.Delivery.Deadline,
    };

    /// <summary>Shrinks extended time windows back as far as the new sequence allows. Otherwise the next inserted order
    /// could make those stops late again.</summary>
    private static Route WithoutNeedlessExtensions(Route route)
    {
        Stop Narrowed(Stop stop, int index)
        {
            long due = Math.Min(stop.Site.Deadline, Math.Max(DueOf(stop), route.BeginOf(index)));
            return stop with { Site = stop.Site.WithDeadline(due) };
        }

        return new Route(route.Vehicle, route.Start, route.Stops.Select(Narrowed));
    }

    private static Route WithLateness(Route route)
    {
        Route late = route.Copy();
        late.AllowLateness();
        return late;
    }

    private Route Search()
    {
        if (_tour.Length <= MaxStopsPermuted)
        {
            TryEach(StopReorderingMoves.Permutations(_sequence));
            return _best;
        }

        bool hasGained = true;
        while (hasGained && LateStopsOf(_best) > 0)
        {
            hasGained = TryMoves() || TryEach([[.. _sequence.OrderBy(k => DueOf(_tour[k]))]]);
        }

        return _best;
    }

    /// <summary>Tries the moves of each stop until one improves the tour. Late stops go first, since moving them helps
    /// most often.</summary>
    private bool TryMoves()
    {
        foreach (int index in Enumerable.Range(0, _tour.Length).OrderBy(k => LateAt(_best, k) == 0))
        {
            if (TryEach(StopReorderingMoves.MovesAt(index, _sequence)))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Adopts the best of the given sequences; false if none is better than the best so far.</summary>
    private bool TryEach(IEnumerable<int[]> sequences)
    {
        Route before = _best;
        double lowest = ScoreOf(_best.Length, LatenessOf(_best));
        foreach (int[] sequence in sequences.TakeWhile(_ => _work < MaxWork))
        {
            if ((_tour.Length > MaxStopsPermuted && Estimate(sequence) >= lowest) || !KeepsPositions(sequence))
            {
                continue;
            }

            _work += WorkOfExactStop * _before.Count;
            _trial.Reset(_before.Start, sequence.Select(k => _tour[k]).Concat(_before.Stops.Skip(_tour.Length)));
            Lateness late = LatenessOf(_trial);
            double score = ScoreOf(_trial.Length, late);
            if (score < lowest && late.IsLessThan(_lateBefore) && KeepsOtherRules(_trial))
            {
                _best = _trial.Copy();
                _sequence = sequence;
                lowest = score;
            }
        }

        return _best != before;
    }

    /// <summary>A quick estimate of a sequence's score up to its last stop. It ignores breaks, charging and changes in
    /// traffic.</summary>
    private double Estimate(int[] sequence)
    {
        _work += sequence.Length;
        RouteStart start = _before.Start;
        Lateness late = default;
        long time = start.Time;
        long length = 0;
        int last = _tour.Length;
        Vec3 place = start.Place;
        foreach (int next in sequence)
        {
            Stop stop = _tour[next];
            Trip trip = _trips[last, next] ??= _before.Vehicle.TripAt(place, stop.Place, start.Time);
            if (!trip.Exists)
            {
                return double.PositiveInfinity;
            }

            ServiceSite site = RouteSteps.SiteAfter(place, stop.Site);
            long begin = site.BeginAt(time + trip.Micros);
            late = late.With(begin - DueOf(stop), WeightOf(stop));
            time = begin + site.ServiceMicros;
            length += trip.Millimetres;
            last = next;
            place = stop.Place;
        }

        return ScoreOf(length, late);
    }

    private double ScoreOf(long millimetres, Lateness late) =>
        late.Micros + (late.Stops * PenaltyOfLateStop) + (DrivingWeight * _before.Vehicle.TravelMicros(millimetres));

    private int WeightOf(Stop stop) => stop.Request.Priority > _lowestPriority ? ImportantWeight : 1;

    private Lateness LatenessOf(Route route) => Enumerable.Range(0, route.Count)
        .Aggregate(default(Lateness), (sum, k) => sum.With(LateAt(route, k), WeightOf(route.Stops[k])));

    /// <summary>Whether pinned stops are where they were, and each pickup comes before its delivery.</summary>
    private bool KeepsPositions(int[] sequence)
    {
        HashSet<int> seen = [];
        foreach ((int k, int before) in sequence.Index())
        {
            Stop stop = _tour[before];
            int id = stop.Request.Id;
            bool followsDelivery = !seen.Add(id) && stop.Kind == StopKind.Pickup;
            if (followsDelivery || (k != before && _isPinned(id)))
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>Whether a reordered route is feasible apart from lateness. It may exceed the shift or the driver's
    /// limits only if the original route does too, and must then return no later.</summary>
    private bool KeepsOtherRules(Route route)
    {
        Route late = WithLateness(route);
        bool keepsHours = late.Vehicle == route.Vehicle
            || (route.ReturnTime <= _before.ReturnTime && WithLateness(_before).Vehicle != _before.Vehicle);
        return late.IsFeasible && keepsHours && RouteViolationDiagnosis.HasRoads(route);
    }

    /// <summary>The late stops of a route and the sum of their lateness, both weighted by priority.</summary>
    private readonly record struct Lateness(int Stops, double Micros)
    {
        public Lateness With(double micros, int weight) =>
            micros > 0 ? new Lateness(Stops + weight, Micros + (weight * micros)) : this;

        public bool IsLessThan(Lateness other) => this != other && Stops <= other.Stops && Micros <= other.Micros;
    }
}
