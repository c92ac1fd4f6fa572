using TaskSwarm.Kernel.Routing.Schedules;

namespace TaskSwarm.Routing;

/// <summary>A route in a search: its nodes, its segments, and its price. Where segments know all rules of its vehicle,
/// they judge it alone; otherwise the evaluator has the last word.</summary>
internal sealed class SearchRoute(RoutingModel model) : RouteSegments
{
    private int[] _nodes = [];

    public SearchVehicle Vehicle { get; private set; } = null!;

    /// <summary>The node of each stop; the stop with index k is halt k + 1.</summary>
    public ReadOnlySpan<int> Nodes => _nodes.AsSpan(0, Count);

    /// <summary>The vehicle's cost, and the prices of the <see cref="PlanTerms"/>.</summary>
    public double Cost { get; private set; }

    /// <summary>Paid time that is neither driving nor service.</summary>
    public Duration PaidSlack { get; private set; }

    /// <summary>The length of its day.</summary>
    public double Hours { get; private set; }

    /// <summary>Becomes the route over some nodes, without empty tours.</summary>
    /// <param name="vehicle">Its vehicle.</param>
    /// <param name="nodes">The nodes, with <see cref="RoutingModel.Reload"/> between two tours.</param>
    /// <param name="tooMuch">Slack takes long to price, and is left out if the route costs this much anyway.</param>
    /// <returns>Whether it is feasible.</returns>
    public bool Set(SearchVehicle vehicle, ReadOnlySpan<int> nodes, double tooMuch = double.MaxValue)
    {
        Vehicle = vehicle;
        bool fits = SetSegments(WithoutEmptyTours(nodes));
        Cost = DrivingCost;
        PaidSlack = Duration.Zero;
        Instant departure = Halts[1].Head.Leave - Halts[1].Stay - Halts[1].Trip.Duration;
        Hours = (Halts[Count + 1].Head.Leave - departure).Hours;
        if (IsIdle || !fits)
        {
            return fits;
        }

        if (vehicle.NeedsEvaluator)
        {
            fits = Evaluate();
        }

        if (vehicle.HasPrices)
        {
            double excess = Math.Max(0, Hours - model.MeanHours);
            Cost += (model.Terms.Balance * excess * excess) + (model.MovePrice * Moves());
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

    private bool SetSegments(ReadOnlySpan<int> nodes)
    {
        SearchVehicle vehicle = Vehicle;
        Begin(vehicle, nodes.Length);
        int place = vehicle.Origin.At.Node;
        foreach (int number in nodes)
        {
            Node node = number == RoutingModel.Reload ? vehicle.Depot : model.Nodes[number];
            Add(vehicle.TripBetween(place, node.At.Node), node);
            place = node.At.Node;
        }

        return Finish(vehicle.TripBetween(place, vehicle.End.At.Node));
    }

    private bool Evaluate()
    {
        RouteEvaluator evaluator = model.Evaluator;

        // The prices of a long day and of slack need the times, which a trial may leave out.
        bool needsTimes = model.Terms.Balance > 0 || (model.Terms.Slack is not null && Vehicle.Charges);
        bool fits = evaluator.Evaluate(Vehicle, this, isTrial: !needsTimes);

        // Segments and estimates count in fractions, so the cost is not rounded where the table holds.
        Cost = Vehicle.HasFixedTrips ? Cost + (Vehicle.PerWorkingMicro * evaluator.Worked.Micros) : evaluator.Cost;
        PaidSlack = evaluator.PaidSlack;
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
