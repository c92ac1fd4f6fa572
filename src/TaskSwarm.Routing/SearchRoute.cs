using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Routing.Queues;
using TaskSwarm.Kernel.Routing.Schedules;

namespace TaskSwarm.Routing;

/// <summary>A route in a search: its nodes, its segments, and its price. Where segments know all rules of its vehicle,
/// they judge it alone; otherwise the evaluator has the last word.</summary>
internal sealed class SearchRoute(RoutingModel model) : RouteSegments
{
    /// <summary>Routes share the price of the makespan by this power of their ends: one that ends a fifth sooner than
    /// the last pays a fifth as much for a second. The makespan itself would give no step a reason to shorten it.
    /// </summary>
    private const int MakespanPower = 8;

    private readonly RouteColumns _columns = new();
    private bool _hasColumns;
    private int[] _nodes = [];

    /// <summary>By the halt at which a tour begins; only set if the model has departures.</summary>
    private TimeWindow[] _departures = [];

    public SearchVehicle Vehicle { get; private set; } = null!;

    /// <summary>The node of each stop; the stop with index k is halt k + 1.</summary>
    public ReadOnlySpan<int> Nodes => _nodes.AsSpan(0, Count);

    /// <summary>The vehicle's cost, and the prices of the <see cref="PlanTerms"/>.</summary>
    public double Cost { get; private set; }

    /// <summary>Paid time that is neither driving nor service.</summary>
    public Duration PaidSlack { get; private set; }

    /// <summary>Its times at shared places.</summary>
    public List<PlaceStay> Stays { get; } = [];

    /// <summary>The length of its day.</summary>
    public double Hours { get; private set; }

    /// <summary>The earliest end of its last tour.</summary>
    public Instant End => Halts[Count + 1].Head.Leave;

    /// <summary>Filled at first use, since many routes are only tried.</summary>
    public RouteColumns Columns
    {
        get
        {
            if (!_hasColumns)
            {
                _columns.Fill(this);
                _hasColumns = true;
            }

            return _columns;
        }
    }

    /// <summary>What the <see cref="PlanTerms.Departures"/> of a tour's requests have in common.</summary>
    /// <param name="first">The halt at which the tour begins.</param>
    public TimeWindow DepartureOf(int first) => _departures[first];

    /// <summary>Becomes the route over some nodes, without empty tours.</summary>
    /// <param name="vehicle">Its vehicle.</param>
    /// <param name="nodes">The nodes, with <see cref="RoutingModel.Reload"/> between two tours.</param>
    /// <param name="before">A route of the same vehicle with which it may share its first and last stops.</param>
    /// <param name="tooMuch">Slack takes long to price, and is left out if the route costs this much anyway.</param>
    /// <returns>Whether it is feasible.</returns>
    public bool Set(
        SearchVehicle vehicle, ReadOnlySpan<int> nodes, SearchRoute? before = null, double tooMuch = double.MaxValue)
    {
        Vehicle = vehicle;
        _hasColumns = false;
        Stays.Clear();
        bool fits = SetSegments(WithoutEmptyTours(nodes), before is { IsInTime: true } ? before : null)
            && (!model.HasGoods || AreGoodsApart);
        Cost = DrivingCost;
        PaidSlack = Duration.Zero;
        Instant departure = Halts[1].Head.Leave - Halts[1].Stay - Halts[1].Trip.Duration;
        Hours = (End - departure).Hours;
        if (IsIdle || !fits)
        {
            return fits;
        }

        if (vehicle.NeedsEvaluator)
        {
            fits = Evaluate();
        }

        Cost += vehicle.CostOfLateStart;
        if (vehicle.HasPrices)
        {
            double excess = Math.Max(0, Hours - model.MeanHours);
            Cost += (model.Terms.Balance * excess * excess) + (model.MovePrice * Moves()) + PriceOfEnd();
            Cost += model.Terms.Margin?.PriceOf(this) ?? 0;
        }

        if (model.Terms.Slack is { } slack && fits && Cost < tooMuch)
        {
            Cost += slack.PriceOf(this, model.Evaluator);
        }

        return fits;
    }

    private ReadOnlySpan<int> WithoutEmptyTours(ReadOnlySpan<int> nodes)
    {
        if (_nodes.Length < nodes.Length)
        {
            _nodes = new int[2 * nodes.Length];
        }

        if (!nodes.Contains(RoutingModel.Reload))
        {
            nodes.CopyTo(_nodes);
            return nodes;
        }

        int count = 0;
        bool isInDepot = Vehicle.Start.InDepot;
        foreach (int node in nodes)
        {
            bool isReload = node == RoutingModel.Reload;
            if (!(isReload && isInDepot))
            {
                _nodes[count] = node;
                count++;
            }

            isInDepot = isReload;
        }

        return _nodes.AsSpan(0, isInDepot && count > 0 ? count - 1 : count);
    }

    private bool SetSegments(ReadOnlySpan<int> nodes, SearchRoute? before)
    {
        SearchVehicle vehicle = Vehicle;
        Begin(vehicle, nodes.Length);
        bool hasDepartures = model.Departures is not null;
        bool mayLeave = !hasDepartures || !vehicle.Start.InDepot || HoldTour(nodes);

        // Where later tours are held, the halts of another route do not fit.
        int head = 0;
        int tail = 0;
        if (before is not null && !(hasDepartures && nodes.Contains(RoutingModel.Reload)))
        {
            head = nodes.CommonPrefixLength(before.Nodes);
            tail = CommonSuffixLength(nodes[head..], before.Nodes[head..]);
            AddHead(before, head);
        }

        int place = Halts[head].Place;
        for (int k = head; k < nodes.Length - tail; k++)
        {
            bool isReload = nodes[k] == RoutingModel.Reload;
            Node node = isReload ? vehicle.Depot : model.Nodes[nodes[k]];
            Add(vehicle.TripBetween(place, node.At.Node), node);
            place = node.At.Node;
            if (isReload && hasDepartures)
            {
                mayLeave &= HoldTour(nodes[(k + 1)..]);
            }
        }

        if (tail == 0)
        {
            return Finish(vehicle.TripBetween(place, vehicle.End.At.Node)) && mayLeave;
        }

        int joint = before!.Count + 1 - tail;
        return Finish(vehicle.TripBetween(place, before.Halts[joint].Place), before, joint) && mayLeave;
    }

    private static int CommonSuffixLength(ReadOnlySpan<int> one, ReadOnlySpan<int> other)
    {
        int length = 0;
        while (length < one.Length && length < other.Length && one[^(length + 1)] == other[^(length + 1)])
        {
            length++;
        }

        return length;
    }

    /// <summary>Lets the tour that begins at the last halt wait for its requests.</summary>
    /// <param name="nodes">The nodes from the tour's first on.</param>
    /// <returns>False if one of them may not wait so long.</returns>
    private bool HoldTour(ReadOnlySpan<int> nodes)
    {
        long from = 0;
        long until = TimeWindow.Latest;
        for (int k = 0; k < nodes.Length && nodes[k] != RoutingModel.Reload; k++)
        {
            from = Math.Max(from, model.Departures![nodes[k]].Ready);
            until = Math.Min(until, model.Departures[nodes[k]].Due);
        }

        if (_departures.Length < Halts.Length)
        {
            Array.Resize(ref _departures, Halts.Length);
        }

        _departures[Count] = new TimeWindow(from, until);
        Hold(new Instant(from));
        return from <= until;
    }

    private double PriceOfEnd()
    {
        if (model.Terms.Makespan == 0)
        {
            return 0;
        }

        double longest = Math.Max(1, (model.LastEnd - model.FirstStart).Micros / 1e6);
        double share = (End - model.FirstStart).Micros / 1e6 / longest;
        return model.Terms.Makespan * longest * StableMath.Pow(share, MakespanPower) / MakespanPower;
    }

    private bool Evaluate()
    {
        RouteEvaluator evaluator = model.Evaluator;

        // The prices of a long day and of slack need the times, which a trial may leave out.
        bool needsTimes = model.Terms.Balance > 0
            || (model.Terms.Slack is not null && (Vehicle.Charges || model.Calendar is not null));
        bool fits = evaluator.Evaluate(Vehicle, this, isTrial: !needsTimes);

        // Segments and estimates count in fractions, so the cost is not rounded where the table holds.
        Cost = Vehicle.HasFixedTrips
            ? Cost + (Vehicle.PerWorkingMicro * evaluator.Worked.Micros) + evaluator.CostOfResponse
                + evaluator.CostOfLateness
            : evaluator.Cost;
        PaidSlack = evaluator.PaidSlack;
        if (fits)
        {
            StayList.Fill(Stays, Vehicle, evaluator);
        }

        if (Vehicle.Spec.Duty is { LeavesLate: true })
        {
            Hours = (Busy + PaidSlack).Hours;
        }

        return fits;
    }

    /// <summary>The kept requests that come from another vehicle, or follow one that they preceded.</summary>
    private int Moves()
    {
        if (model.Terms.Kept.Count == 0)
        {
            return 0;
        }

        int moves = 0;
        int rank = -1;
        foreach (int node in Nodes)
        {
            KeptPlace kept = node == RoutingModel.Reload ? KeptPlace.None : model.KeptAt[node];
            if (kept.Vehicle == Vehicle.Index)
            {
                moves += kept.Rank < rank ? 1 : 0;
                rank = kept.Rank;
            }
            else if (kept.Exists)
            {
                moves++;
            }
        }

        return moves;
    }
}
