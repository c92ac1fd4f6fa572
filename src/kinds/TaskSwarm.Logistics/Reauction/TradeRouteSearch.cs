using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Logistics.Futures;
using TaskSwarm.Routing;

namespace TaskSwarm.Logistics.Reauction;

/// <summary>The route search that one vehicle runs in a trade, to find cheaper routes (a deal) for its group.</summary>
internal static class TradeRouteSearch
{
    /// <summary>During the day, routes are replaced only if the new ones save at least this share of the cost.
    /// </summary>
    private const double LeastGain = 0.001;

    /// <summary>When the fleet is overloaded, one second of an order's waiting time costs as much as this many seconds
    /// of driving.</summary>
    private const double WaitWeight = 0.1;

    public static RoutingPlan For(CallForDeal call, FleetPlan plan, RandomStream random, ArrivalsSoFar? arrivals)
    {
        VehicleState[] group = plan.StatesFrom(call.From, call.Vehicles, call.Routes);
        var problem = new RoutingProblem { Vehicles = group, Requests = call.Requests };
        PlanTerms terms = plan.TermsFor(problem, call.From, call.IsDisrupted);
        RoutingPlan Search(RoutingProblem posed) =>
            new RouteSearch(posed, terms) { Passes = [call.Cooling] }.Run(call.Effort, random);
        if (call.From == 0)
        {
            return Search(problem);
        }

        if (plan.VehiclesWait && arrivals?.IsOverloadAt(call.From) == true)
        {
            problem = new RoutingProblem { Vehicles = WithPriceOnWaits(group), Requests = call.Requests };
        }

        var pickups = new DepotPickupRewriter(problem);
        RoutingPlan deal = pickups.AreFree ? pickups.Restore(Search(pickups.Problem())) : Search(problem);
        RoutingPlan present = PresentPlanOf(problem);
        IEnumerable<TransportRequest> LeftOutBy(RoutingPlan one) => one.Unplaced.Select(r => call.Requests[r]);
        int order = terms.LossOf(LeftOutBy(deal)).AsSpan().SequenceCompareTo(terms.LossOf(LeftOutBy(present)));
        double PriceOf(RoutingPlan one) => one.Cost + PlanTerms.CostOfLeavingOut(LeftOutBy(one)) + group.Zip(one.Routes)
            .Select(own => new Route(own.First.Vehicle, own.First.Start, own.Second))
            .Sum(route => (terms.Margin?.PriceOf(route) ?? 0) + (terms.Slack?.PriceOf(route) ?? 0));
        return order < 0 || (order == 0 && PriceOf(deal) < (1 - LeastGain) * PriceOf(present)) ? deal : present;
    }

    /// <summary>Adds a cost for the waiting time of orders, for use in an overload. By driving cost alone, one
    /// vehicle's shift fills up while the next vehicle stands idle, and that idle time is then lacking for later
    /// orders.</summary>
    public static VehicleSpec WithPriceOnWaits(VehicleSpec vehicle, double costOfDrivingSecond) =>
        vehicle with { CostPerResponseSecond = (long)(WaitWeight * costOfDrivingSecond) };

    private static VehicleState[] WithPriceOnWaits(VehicleState[] group)
    {
        double costOfSecond = group.Average(own => FleetObjective.CostOfDrivingSecond(own.Vehicle));
        return [.. group.Select(own => own with { Vehicle = WithPriceOnWaits(own.Vehicle, costOfSecond) })];
    }

    private static RoutingPlan PresentPlanOf(RoutingProblem problem)
    {
        Route[] routes = [.. problem.Vehicles.Select(own => new Route(own.Vehicle, own.Start, own.Stops))];
        return new RoutingPlan(
            [.. problem.Vehicles.Select(own => own.Stops)],
            [.. problem.Requests.Select(request => Array.FindIndex(routes, route => route.IndexOf(request.Id) >= 0))],
            routes.Sum(route => route.Cost), Effort: 0);
    }
}
