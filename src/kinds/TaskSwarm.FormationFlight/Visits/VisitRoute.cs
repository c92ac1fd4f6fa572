using System.Runtime.InteropServices;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Routing.Lots;

namespace TaskSwarm.FormationFlight.Visits;

/// <summary>A sequence of points on which a drone bids. It bids the marginal price of the cheapest insertion.</summary>
/// <remarks>
/// A user-defined bid function is asked about each point that is added or removed. Points removed together share the
/// saving equally, which is exact for any bid that multiplies the built-in one by a factor and adds an amount.
/// </remarks>
internal sealed class VisitRoute(RouteTerms terms) : IPricedPlan
{
    /// <summary>
    /// How many insertion positions are forecast, those with the shortest detours: if only a route's length counts, and
    /// if each point's time or turn counts.
    /// </summary>
    private const int Positions = 3, TimedPositions = 32;

    /// <summary>The most points that one improvement moves, and the longest stretch that it reverses.</summary>
    private const int MaxMoved = 100;

    /// <summary>A smaller change of price counts as a rounding error.</summary>
    private const double Slight = 1e-9;

    private readonly List<int> _points = [];

    /// <summary>What backlogs and the user's own bid have added to the price.</summary>
    private double _markup;
    private double _builtIn;

    public IReadOnlyList<int> Points => _points;

    public RouteForecast Forecast { get; private set; }

    public double Price => _builtIn + _markup;

    public VisitRoute Reset(IEnumerable<int> points)
    {
        int[] all = [.. points];
        _points.Clear();
        _points.AddRange(all);
        Reprice();
        _markup = MarkupOn(all, _builtIn - (terms.OwnBid.HasRule ? terms.PriceOf(terms.Forecast([])) : 0));
        return this;
    }

    public void CopyFrom(IPricedPlan other)
    {
        var route = (VisitRoute)other;
        _points.Clear();
        _points.AddRange(route._points);
        Forecast = route.Forecast;
        _builtIn = route._builtIn;
        _markup = route._markup;
    }

    public int[] TasksAround(int task, int count, RandomStream random) =>
        [.. TaskStrings.Around(_points, task, count, random).Where(terms.MayTake)];

    public bool TryCopyWithout(IPricedPlan other, ReadOnlySpan<int> tasks)
    {
        var whole = (VisitRoute)other;
        _points.Clear();
        foreach (int point in whole._points)
        {
            if (!tasks.Contains(point))
            {
                _points.Add(point);
            }
        }

        Reprice();
        _markup = whole._markup - MarkupOn(tasks, whole._builtIn - _builtIn);
        return Forecast.Failure is null;
    }

    public double PriceOfAdding(int task, double limit) => BidOn(task, Cheapest(task).Forecast);

    public bool TryAdd(int task, double limit)
    {
        (int position, RouteForecast longer) = Cheapest(task);
        double price = Price + BidOn(task, longer);
        if (!double.IsFinite(price))
        {
            return false;
        }

        _points.Insert(position, task);
        Forecast = longer;
        _builtIn = terms.PriceOf(longer);
        _markup = price - _builtIn;
        return true;
    }

    /// <summary>Its bid in a call, with the details that explain it.</summary>
    public BidDecision Quote(int point)
    {
        RouteForecast longer = Cheapest(point).Forecast;
        return longer.Failure is not null
            ? PointRefusalReasons.Refuse(new FlightReason.NoRoom())
            : BidDecision.Propose(
                BidOn(point, longer),
                new BidTerms { Metres = longer.Metres - Forecast.Metres, End = SimTime.FromSeconds(longer.Done) });
    }

    /// <summary>
    /// Local search: relocates single points and reverses stretches (2-opt), in a random window of a long route.
    /// </summary>
    public void Improve(double effort, RandomStream random)
    {
        int count = _points.Count;
        int from = count > MaxMoved ? random.NextInt(count - MaxMoved + 1) : 0;
        int until = Math.Min(count, from + MaxMoved);
        for (int first = from; first < until; first++)
        {
            Move(first);
            for (int last = first + 1; last < until; last++)
            {
                ReverseStretch(first, last);
            }
        }
    }

    private void Reprice()
    {
        Forecast = terms.Forecast(CollectionsMarshal.AsSpan(_points));
        _builtIn = terms.PriceOf(Forecast);
    }

    private double BidOn(int point, in RouteForecast longer)
    {
        if (longer.Failure is not null || Forecast.Failure is not null)
        {
            return double.PositiveInfinity;
        }

        double bid = terms.PriceOf(longer) - _builtIn + terms.BacklogOf(Forecast);
        return terms.OwnBid.HasRule ? bid + MarkupOn(point, bid) : bid;
    }

    private double MarkupOn(int point, double bid) =>
        terms.OwnBid.MarkupOn(terms.Leg.TaskAt(point), BidDecision.Propose(bid));

    /// <summary>
    /// The user-defined markup on points that together add <paramref name="price"/>. A point that the user's bid
    /// function would now refuse gets no markup.
    /// </summary>
    private double MarkupOn(ReadOnlySpan<int> points, double price)
    {
        double sum = 0;
        foreach (int point in terms.OwnBid.HasRule && double.IsFinite(price) ? points : [])
        {
            double markup = MarkupOn(point, price / points.Length);
            sum += double.IsFinite(markup) ? markup : 0;
        }

        return sum;
    }

    private (int Position, RouteForecast Forecast) Cheapest(int point)
    {
        (int, RouteForecast) best = (0, RouteForecast.FailsAt(0, new FlightReason.NoRoom()));
        if (!terms.MayTake(point) || _points.Contains(point))
        {
            return best;
        }

        int tried = terms.Leg.IsTimed || terms.Leg.Points[point].Team is not null ? TimedPositions : Positions;
        Span<(double Metres, int Position)> shortest = stackalloc (double, int)[Math.Min(_points.Count + 1, tried)];
        FindShortestDetours(terms.Leg.Points[point].At, shortest);
        double least = double.PositiveInfinity;
        foreach ((_, int position) in shortest)
        {
            _points.Insert(position, point);
            RouteForecast longer = terms.Forecast(CollectionsMarshal.AsSpan(_points));
            _points.RemoveAt(position);
            if (terms.PriceOf(longer) is var price && price < least)
            {
                least = price;
                best = (position, longer);
            }
        }

        return best;
    }

    /// <summary>Fills a span with the positions at which a place lengthens the straight lines least. Where times
    /// count, the first and the last position are among them.</summary>
    private void FindShortestDetours(Vec3 place, Span<(double Metres, int Position)> shortest)
    {
        shortest.Fill((double.PositiveInfinity, 0));
        for (int position = 0; position <= _points.Count; position++)
        {
            bool isWanted = terms.Leg.IsTimed && (position == 0 || position == _points.Count);
            Vec3 before = PlaceAt(position - 1);
            double metres = isWanted
                ? double.NegativeInfinity
                : before.DistanceTo(place) + Onward(place, position) - Onward(before, position);
            int at = shortest.Length;
            for (; at > 0 && metres < shortest[at - 1].Metres; at--)
            {
                if (at < shortest.Length)
                {
                    shortest[at] = shortest[at - 1];
                }
            }

            if (at < shortest.Length)
            {
                shortest[at] = (metres, position);
            }
        }
    }

    /// <summary>The place of the point at a position of the route; position -1 is the start.</summary>
    private Vec3 PlaceAt(int position) => position < 0 ? terms.Start.Place : terms.Leg.Points[_points[position]].At;

    /// <summary>
    /// The straight distance from a place to the point at a position, m. After the last point, it is the distance home,
    /// or 0.
    /// </summary>
    private double Onward(Vec3 from, int position)
    {
        if (position < _points.Count)
        {
            return from.DistanceTo(PlaceAt(position));
        }

        return terms.Ways.HomePad is Vec3 pad ? from.DistanceTo(pad) : 0;
    }

    private void Move(int position)
    {
        int point = _points[position];
        _points.RemoveAt(position);
        (int other, RouteForecast moved) = Cheapest(point);
        _points.Insert(TryKeep(moved) ? other : position, point);
    }

    private void ReverseStretch(int first, int last)
    {
        Vec3 before = PlaceAt(first - 1);
        double longer = before.DistanceTo(PlaceAt(last)) + Onward(PlaceAt(first), last + 1)
            - before.DistanceTo(PlaceAt(first)) - Onward(PlaceAt(last), last + 1);
        if (longer > 0 && (first > 0 || last < _points.Count - 1))
        {
            return;
        }

        _points.Reverse(first, last - first + 1);
        if (!TryKeep(terms.Forecast(CollectionsMarshal.AsSpan(_points))))
        {
            _points.Reverse(first, last - first + 1);
        }
    }

    /// <summary>Adopts the forecast of a reordered route, if that is cheaper.</summary>
    private bool TryKeep(in RouteForecast other)
    {
        double price = terms.PriceOf(other);
        if (price >= _builtIn - Slight)
        {
            return false;
        }

        Forecast = other;
        _builtIn = price;
        return true;
    }
}
