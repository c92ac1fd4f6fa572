using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Logistics.Queues;
using TaskSwarm.Logistics.Reauction;
using TaskSwarm.Logistics.Routing;
using TaskSwarm.Routing;

namespace TaskSwarm.Logistics.Agents;

/// <summary>Computes a vehicle's bids in the contract net, and adds awarded requests to its route. A bid is the
/// marginal cost of the best way to serve the request. During the day, that may be an additional tour, or a turn off
/// the current leg.</summary>
internal sealed class RouteBids(
    FleetPlan plan, VehicleSpec spec, OwnedRoute own, VehicleBidder bidder, VehicleBookings bookings)
{
    /// <summary>Two prices count as equal if they differ by at most the cost of this many millimetres, which covers
    /// rounding.</summary>
    private const long RoundedMillimetres = 10;

    /// <summary>A vehicle turns back for a load that could wait only if turning costs at most this share of fetching
    /// the load later. The later tour will probably be shared with other loads, so its price is overstated.</summary>
    private const double MaxShareForTurningBack = 2.0 / 3;

    /// <summary>The details of a bid: the added distance, the route's peak load, and the request's start and end. They
    /// are given to a user-defined bid rule, and used in explanations unless routes are private.</summary>
    public static BidTerms TermsOf(int request, Route with, double millimetres)
    {
        int first = with.IndexOf(request);
        int last = Math.Max(first, with.IndexOf(request, first + 1));
        double load = with.InitialLoad.ShareOf(with.Vehicle.Capacity);
        for (int stop = 0; stop < with.Count; stop++)
        {
            load = Math.Max(load, with.LoadAfter(stop).ShareOf(with.Vehicle.Capacity));
        }

        return new BidTerms
        {
            Metres = millimetres / 1e3,
            Load = load,
            Start = new SimTime(with.BeginOf(first)),
            End = new SimTime(with.BeginOf(last) + with.Stops[last].ServiceMicros),
        };
    }

    /// <summary>The bid or refusal for a call. The call's terms may allow additional tours, or displacing other
    /// requests.</summary>
    /// <param name="request">The request.</param>
    /// <param name="terms">The terms of the call.</param>
    /// <param name="now">The time, microseconds.</param>
    /// <param name="turn">The option to turn off the current leg; null if the vehicle cannot turn.</param>
    /// <param name="isOnTour">Whether the vehicle has left its depot, and is not back yet.</param>
    public BidDecision For(TransportRequest request, IMessage? terms, long now, Diversion? turn, bool isOnTour)
    {
        if (plan.Kept.Bars(spec.Name, request.Id))
        {
            return BidDecision.Refuse(
                new FleetReason.Pinned(), new UnmetConstraint(Obstacle.Room, new FleetReason.KeepsRoute()));
        }

        if (!request.Load.FitsIn(spec.Capacity))
        {
            return BidDecision.Refuse(
                new FleetReason.TooSmall(), InsertionDiagnosis.Of(own.Route, request, plan.Skills));
        }

        Route route = bookings.ForBids(own.Route);
        Option? best = WithAnyTimes(route, request, now, turn);
        Route? changed = best is not null ? null : terms switch
        {
            AdditionalTours => route.WithTourFor(request),
            PlacesOfOthers => WithRoomFor(route, request),
            _ => null,
        };
        best ??= changed is null ? null : OptionOf(route, changed);
        return best is null
            ? InsertionDiagnosis.Refuse(route, request, plan.Skills)
            : Propose(best, request, now, winsTies: isOnTour && PaysToWait(request));
    }

    /// <summary>Inserts an awarded request into the route in the way that is cheapest now, displacing other requests if
    /// necessary.</summary>
    /// <param name="request">The request.</param>
    /// <param name="now">The time, microseconds.</param>
    /// <param name="turn">The option to turn off the current leg; null if the vehicle cannot turn.</param>
    /// <param name="takeTurn">Called if the cheapest option needs the turn.</param>
    /// <returns>The less important requests that were displaced; null if the request does not fit.</returns>
    public int[]? Take(TransportRequest request, long now, Diversion? turn, Action<Diversion> takeTurn)
    {
        Route route = bookings.ForBids(own.Route);
        if (WithAnyTimes(route, request, now, turn) is { } best)
        {
            if (best.Turn is not null)
            {
                takeTurn(best.Turn);
            }

            Follow(best.After);
            return [];
        }

        if (WithRoomFor(route, request) is not { } changed)
        {
            return null;
        }

        int[] displaced = [.. DisplacedBy(changed).Select(other => other.Id)];
        Follow(changed);
        return displaced;
    }

    /// <summary>Whether a load should wait in the depot for a vehicle that is on tour. Later loads can then share its
    /// tour, whereas an idle vehicle would leave at once. That requires room for a second such load, and no price on
    /// response time or makespan.</summary>
    private bool PaysToWait(TransportRequest request)
    {
        bool liesInDepot = !request.IsCollected && FleetPlan.OriginOf(request, spec) == spec.Depot;
        bool isHurried = spec.CostPerResponseSecond > 0 || plan.Terms.Makespan > 0;
        return liesInDepot && !isHurried && (request.Load + request.Load).FitsIn(spec.Capacity);
    }

    private void Follow(Route planned)
    {
        own.Change(route => OwnedRoute.Replace(route, planned.Stops, planned.Vehicle.Calendar?.With(planned)));
        bookings.AskAgain();
    }

    private Route? WithRoomFor(Route route, TransportRequest request)
    {
        Route? changed =
            route.WithTourFor(request) ?? route.InPlaceOfOthers(request, id => own.IsOpen(id) && !own.IsPinned(id));
        return changed is not null
            && plan.Terms.LossOf(DisplacedBy(changed)).AsSpan().SequenceCompareTo(plan.Terms.LossOf([request])) < 0
            ? changed
            : null;
    }

    private IEnumerable<TransportRequest> DisplacedBy(Route changed) => own.Route.Stops
        .Where(stop => stop.Kind != StopKind.Reload && changed.IndexOf(stop.Request.Id) < 0)
        .Select(stop => stop.Request).DistinctBy(request => request.Id);

    /// <summary>With the free times at shared places, or else with those that others can give up.</summary>
    private Option? WithAnyTimes(Route route, TransportRequest request, long now, Diversion? turn)
    {
        if (Cheapest(route, request, now, turn) is { } best)
        {
            return best;
        }

        Option? free = null;
        Route? moved = bookings.WithOthersMoved(route, empty => (free = Cheapest(empty, request, now, turn))?.After);
        return moved is null ? null : OptionOf(free!.Before, moved) with { Turn = free.Turn };
    }

    private Option? Cheapest(Route route, TransportRequest request, long now, Diversion? turn)
    {
        Option? ahead = CheapestOn(route, request, addsTours: now >= plan.PlanningEndMicros);
        if (turn is null
            || CheapestOn(turn.Route.TimedBy(route.Vehicle.Calendar), request, addsTours: true) is not { } turning
            || turn.IsNeedlessFor(turning.After.Stops))
        {
            return ahead;
        }

        if (!turn.IsHomeward && PaysToWait(request) && turning.Price > MaxShareForTurningBack * ahead?.Price)
        {
            return ahead;
        }

        // At equal prices the turn wins, so that a stop on the way is served first.
        long rounding = RoundedMillimetres * spec.CostPerMillimetre;
        return ahead is null || turning.Price <= ahead.Price + rounding ? turning with { Turn = turn } : ahead;
    }

    private Option? CheapestOn(Route route, TransportRequest request, bool addsTours)
    {
        Option? within = null;
        Insertion at = route.BestInsertion(request);
        if (at.IsFeasible)
        {
            Route longer = route.Copy();
            longer.Insert(request, at);
            within = OptionOf(route, longer);
        }

        // Searching for an additional tour is slow. Such a tour costs at least the fixed cost, so skip the search if
        // the insertion is cheaper.
        bool mayBeCheaper = addsTours && !route.IsIdle && (within is null || within.Price > spec.FixedCost);
        Option? further = mayBeCheaper && route.WithTourFor(request) is { } more ? OptionOf(route, more) : null;
        return within is null || further?.Price < within.Price ? further : within;
    }

    private Option OptionOf(Route before, Route after) => new(
        before, after, after.Cost - before.Cost + bidder.SurchargeOn(after) - bidder.SurchargeOn(before));

    private BidDecision Propose(Option option, TransportRequest request, long now, bool winsTies)
    {
        Route with = option.After;
        BidTerms terms = TermsOf(request.Id, with, with.Length - option.Before.Length);
        long end = terms.End!.Value.Micros;

        // The makespan is a maximum, not a sum, so each vehicle bids its own route's end (the MiniMax rule; Lagoudakis
        // et al. 2005).
        double makespan = plan.Terms.Makespan * (with.ReturnTime - now) / 1e6;
        double tieBreak = now >= plan.PlanningEndMicros && !winsTies ? PlanTerms.TieBreakPerMicro * (end - now) : 0;
        return BidDecision.Propose((option.Price + makespan + tieBreak) / PlanTerms.Unit, terms);
    }

    /// <summary>A way to serve a request: the route before and after adding the request, and the increase in price.
    /// </summary>
    private sealed record Option(Route Before, Route After, long Price)
    {
        /// <summary>The turn that this option needs; null if the vehicle finishes its current leg first.</summary>
        public Diversion? Turn { get; init; }
    }
}
