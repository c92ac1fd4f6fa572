using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Logistics.Reauction;
using TaskSwarm.Logistics.Routing;
using TaskSwarm.Routing;

namespace TaskSwarm.Logistics.Agents;

/// <summary>A vehicle's bids and awards in the contract net: it bids the marginal cost of the best insertion.</summary>
internal sealed class RouteBids(VehicleSpec spec, VehicleBidder bidder, IReadOnlyList<string> skills)
{
    private Route Route => bidder.Route;

    /// <summary>The answer to a call, whose terms may ask for additional tours or the places of others.</summary>
    public BidDecision For(TransportRequest request, IMessage? terms)
    {
        if (bidder.Kept?.Bars(spec.Name, request.Id) == true)
        {
            return BidDecision.Refuse("pinned", new UnmetConstraint(Obstacle.Room, "keeps the route of the plan"));
        }

        if (!request.Load.FitsIn(spec.Capacity))
        {
            return BidDecision.Refuse("too small", RouteShortfall.Of(Route, request, skills));
        }

        Insertion insertion = Route.BestInsertion(request);
        if (insertion.IsFeasible)
        {
            Route with = Route.Copy();
            with.Insert(request, insertion);
            return Propose(insertion.Cost, request, with);
        }

        Route? changed = terms switch
        {
            AdditionalTours => Route.WithTourFor(request),
            PlacesOfOthers => WithRoomFor(request),
            _ => null,
        };
        return changed is not null
            ? Propose(changed.Cost - Route.Cost, request, changed)
            : RouteShortfall.Refuse(Route, request, skills);
    }

    /// <summary>Adds an awarded request to the route, in another tour or in place of others if need be.</summary>
    /// <returns>The less important requests that gave way; null if there is no room.</returns>
    public int[]? Take(TransportRequest request)
    {
        if (bidder.TryTake(request))
        {
            return [];
        }

        if (WithRoomFor(request) is not { } changed)
        {
            return null;
        }

        int[] displaced = [.. Route.Stops.Where(s => s.Kind != StopKind.Reload).Select(s => s.Request.Id).Distinct()
            .Where(id => changed.IndexOf(id) < 0)];
        Route.Reset(Route.Start, changed.Stops);
        bidder.NextVersion();
        return displaced;
    }

    private Route? WithRoomFor(TransportRequest request) =>
        Route.WithTourFor(request) ?? Route.InPlaceOfOthers(request, id => bidder.IsOpen(id) && !bidder.IsPinned(id));

    /// <summary>A bid with its effect on distance, load and times, for explanations of the award.</summary>
    private BidDecision Propose(long cost, TransportRequest request, Route with)
    {
        int first = with.IndexOf(request.Id);
        int last = Math.Max(first, with.IndexOf(request.Id, first + 1));
        double load = with.InitialLoad.ShareOf(spec.Capacity);
        for (int stop = 0; stop < with.Count; stop++)
        {
            load = Math.Max(load, with.LoadAfter(stop).ShareOf(spec.Capacity));
        }

        long surcharge = bidder.SurchargeOn(with) - bidder.SurchargeOn(Route);
        return BidDecision.Propose((cost + surcharge) / PlanTerms.Unit, new BidTerms
        {
            Metres = (with.Length - Route.Length) / 1e3,
            Load = load,
            Start = new SimTime(with.BeginOf(first)),
            End = new SimTime(with.BeginOf(last) + with.Stops[last].ServiceMicros),
        });
    }
}
