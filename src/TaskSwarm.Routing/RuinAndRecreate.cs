using System.Runtime.InteropServices;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Routing.Schedules;
using static TaskSwarm.Routing.RoutingModel;

namespace TaskSwarm.Routing;

/// <summary>The moves of the search: strings of neighbouring stops are removed, and their requests inserted again
/// (slack induction by string removals; Christiaens and Vanden Berghe, Transportation Science 54(2), 2020).</summary>
internal sealed class RuinAndRecreate(RoutingModel model, Solution solution, RandomStream random)
{
    /// <summary>The mean number of stops that a ruin removes, and the longest string; both as in the paper.</summary>
    private const double MeanRemoved = 10;
    private const double LongestString = 10;

    /// <summary>Strings may be this long even where routes are shorter on average.</summary>
    private const double ShortRouteString = 3;

    /// <summary>A route with more stops than so many of the longest strings may lose several.</summary>
    private const int LongRouteStrings = 4;

    /// <summary>Of the requests that were absent before a step, it tries so many; a day with far too many orders would
    /// otherwise spend all its work on them.</summary>
    private const int MaxRetried = 8;

    /// <summary>The positions that are tried in a route. Estimates know neither slack, nor the order of a kept plan,
    /// nor the waits and rides of other requests, so these need more.</summary>
    private const int UsualTrials = 3;
    private const int TrialsWithSlack = 5;
    private const int TrialsWithPricedOrder = 16;

    /// <summary>A request that is still out will cost at least about this share of what a mean one has saved. A step
    /// that leaves less for it is given up early.</summary>
    private const double ShareToReinsert = 0.4;

    /// <summary>Times are blurred by this share when requests are sorted, so that equal windows come in any order.
    /// </summary>
    private const double Blur = 0.1;

    /// <summary>One entry is drawn for each step. The weights of the first three and of the last are the paper's;
    /// the orders by time serve problems with windows.</summary>
    private static readonly RequestOrder[] Orders =
    [
        .. Enumerable.Repeat(RequestOrder.LargestLoad, 4),
        .. Enumerable.Repeat(RequestOrder.Farthest, 2),
        RequestOrder.Nearest,
        .. Enumerable.Repeat(RequestOrder.NarrowestWindow, 2),
        RequestOrder.EarliestDue,
        .. Enumerable.Repeat(RequestOrder.Random, 4),
    ];

    private readonly List<int> _string = [];
    private readonly List<(int Rank, float Key, int Request)> _queue = [];

    private enum RequestOrder
    {
        LargestLoad,
        Farthest,
        Nearest,
        NarrowestWindow,
        EarliestDue,
        Random,
    }

    private int Trials => model.Terms switch
    {
        { Kept.Count: > 0 } => TrialsWithPricedOrder,
        _ when model.Fleet[0].PerResponseMicro > 0 => TrialsWithPricedOrder,
        _ when model.NeedsTimes => TrialsWithPricedOrder,
        { Slack: not null } => TrialsWithSlack,
        _ => UsualTrials,
    };

    /// <summary>Removes a string from each of some routes around a request.</summary>
    public void Ruin(int request)
    {
        double meanRoute = (double)model.Requests.Length / Math.Max(1, solution.DistinctVehicles.Count);
        double longest = Math.Clamp(meanRoute, ShortRouteString, LongestString);
        int strings = (int)random.NextUniform(1, 4 * MeanRemoved / (1 + longest));
        bool isAroundPickup = model.LocatesRequest(PickupOf(request)) && random.NextInt(2) == 0;
        foreach (int node in model.NeighboursOf(isAroundPickup ? PickupOf(request) : DeliveryOf(request)))
        {
            int vehicle = solution.VehicleOf[RequestOf(node)];
            if (vehicle == Solution.Nobody || (solution.IsChanged(vehicle) && !IsLong(solution.Routes[vehicle])))
            {
                continue;
            }

            RemoveString(vehicle, node, longest);
            strings--;
            if (strings == 0)
            {
                return;
            }
        }
    }

    /// <summary>Inserts absent requests, in one of several orders.</summary>
    /// <param name="absentBefore">How many were absent before the step.</param>
    /// <param name="limit">If finite, all that the step has removed must fit for no more than this cost of the
    /// solution, and no others are tried.</param>
    /// <param name="opensTours">Whether tours may be begun.</param>
    /// <returns>False if the limit was missed; the step must be undone then.</returns>
    public bool Recreate(int absentBefore, double limit, bool opensTours = true)
    {
        bool hasLimit = double.IsFinite(limit);
        RequestOrder order = Orders[random.NextInt(Orders.Length)];
        Span<int> absent = CollectionsMarshal.AsSpan(solution.Absent);
        int skipped = absentBefore;
        if (!hasLimit)
        {
            random.Shuffle(absent[..absentBefore]);
            skipped = Math.Max(0, absentBefore - MaxRetried);
        }

        // Where priorities add up, several lesser requests must get the chance to take the place of a greater one.
        bool isByPriority = model.HasPriorities && !hasLimit && (!model.Terms.SumsPriorities || random.NextInt(2) == 0);
        _queue.Clear();
        foreach (int request in absent[skipped..])
        {
            int rank = isByPriority ? -PlanTerms.PriorityOf(model.Requests[request]) : 0;
            _queue.Add((rank, KeyOf(request, order), request));
        }

        _queue.Sort();
        solution.Absent.RemoveRange(skipped, _queue.Count);
        int trials = Trials;
        double reserve = hasLimit ? ShareToReinsert * Math.Max(0, solution.Saving) / Math.Max(1, _queue.Count) : 0;
        int left = _queue.Count;

        // Requests that are worth serving only together get in if their prices are not minded one by one.
        bool mindsPrices = model.HasOptionalRequests && !hasLimit && random.NextInt(2) == 0;
        foreach ((_, _, int request) in _queue)
        {
            left--;
            double most = mindsPrices && model.Requests[request].CostIfUnserved is long price
                ? solution.Cost + price
                : limit - (reserve * left);
            if (solution.TryInsert(request, most, opensTours, trials))
            {
                continue;
            }

            solution.Absent.Add(request);
            if (hasLimit)
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>Whether a vehicle is in its depot, and all its stops may move.</summary>
    public bool MayEmpty(int vehicle) => vehicle != Solution.Nobody && model.Fleet[vehicle].Start.InDepot
        && !solution.Routes[vehicle].Nodes.ContainsAnyInRange(model.MovableNodes, int.MaxValue);

    /// <summary>Removes all stops of a route, and returns their nodes.</summary>
    public int[] Empty(int vehicle)
    {
        int[] nodes = [.. solution.Routes[vehicle].Nodes];
        solution.Remove(vehicle, nodes);
        return nodes;
    }

    /// <summary>Swaps a vehicle's route with that of a vehicle of another type. Insertions alone never begin a route
    /// for a large vehicle, nor pass one to a small vehicle.</summary>
    public void SwapVehicle(int vehicle, bool withIdle)
    {
        if (!MayEmpty(vehicle))
        {
            return;
        }

        int[] takers =
        [
            .. solution.DistinctVehicles.Where(
                v => model.Fleet[v].Type != model.Fleet[vehicle].Type && (!withIdle || solution.Routes[v].IsIdle)),
        ];
        int taker = takers.Length == 0 ? Solution.Nobody : takers[random.NextInt(takers.Length)];
        if (!MayEmpty(taker))
        {
            return;
        }

        int[] own = Empty(vehicle);
        int[] others = Empty(taker);
        solution.HandOver(own, taker, keepsHead: random.NextInt(2) == 0);
        solution.HandOver(others, vehicle, keepsHead: random.NextInt(2) == 0);
    }

    /// <summary>Removes consecutive stops around a node. Half of the strings are split: some stops in their middle
    /// stay.</summary>
    private void RemoveString(int vehicle, int node, double longest)
    {
        ReadOnlySpan<int> nodes = solution.Routes[vehicle].Nodes;
        int length = 1 + random.NextInt((int)Math.Min(nodes.Length, longest));
        bool isSplit = length > 1 && random.NextInt(2) == 0;
        int staying = isSplit ? random.NextInt(nodes.Length - length + 1) : 0;
        int beforeSplit = random.NextInt(length);

        int at = nodes.IndexOf(node);
        int earliest = Math.Max(0, at - length - staying + 1);
        int latest = Math.Min(at, nodes.Length - length - staying);
        int first = earliest + random.NextInt(latest - earliest + 1);

        _string.Clear();
        _string.AddRange(nodes.Slice(first, beforeSplit));
        _string.AddRange(nodes.Slice(first + beforeSplit + staying, length - beforeSplit));
        solution.Remove(vehicle, CollectionsMarshal.AsSpan(_string));
    }

    /// <summary>Whether a route may lose several strings: it is long, reloads, or fetches loads from depots.</summary>
    private bool IsLong(SearchRoute route) => route.Count > LongRouteStrings * LongestString
        || route.Halts[0].LastOfTour < route.Count
        || !model.LocatesRequest(route.Nodes[0]);

    /// <summary>Requests with a lower key are inserted first.</summary>
    private float KeyOf(int request, RequestOrder order)
    {
        Node node = model.Nodes[DeliveryOf(request)];
        SearchVehicle any = model.Fleet[0];
        long way = any.Trips.Way(any.Depot.At.Node, node.At.Node);
        LoadVector load = node.Stop.Request.Load;
        return order switch
        {
            RequestOrder.LargestLoad => 1f / (1 + load.A + load.B + load.C + load.D),
            RequestOrder.Farthest => 1f / (1 + way),
            RequestOrder.Nearest => way,
            RequestOrder.NarrowestWindow => Blurred((node.Due - node.Ready).Micros),
            RequestOrder.EarliestDue => Blurred(node.Due.Micros),
            _ => (float)random.NextDouble(),
        };
    }

    private float Blurred(long micros) => (float)(micros * (1 + (Blur * random.NextDouble())));
}
