using TaskSwarm.Kernel;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Logistics.Audits;
using TaskSwarm.Logistics.Routing;
using TaskSwarm.Routing;
using TaskSwarm.Routing.Slack;

namespace TaskSwarm.Logistics.Days;

/// <summary>Finds the reasons why orders are late however many vehicles a fleet has, as clauses for the verdict of a
/// fleet comparison.</summary>
internal sealed class LateOrderDiagnosis(FleetPlan plan, VariationSection section, bool hasPeers)
{
    private const int MaxNames = 3;

    /// <summary>Describes the orders that would be late or unserved even with a dedicated vehicle waiting in its depot.
    /// </summary>
    public IEnumerable<string> OfOrders()
    {
        VehicleSpec[] kinds = [.. plan.Fleet.DistinctBy(van => van with { Name = "" })];
        double chance = Math.Max(0.5, section.OnTime);
        var slack = new SlackTerm(new DelayDistributions(plan, section, []), chance, plan.Requests.Count);
        string? LimitOf(TransportRequest order)
        {
            VehicleSpec[] able = [.. kinds.Where(van => van.IsSkilledFor(order) && order.Load.FitsIn(van.Capacity))];
            if (able is [])
            {
                return "no vehicle has the room or the skills for";
            }

            IEnumerable<Route> alone = TripsOnlyTo(order, able);
            if (!alone.Any())
            {
                return WhyNoTripTo(order, able);
            }

            return alone.All(slack.IsMissingIn) ? "delays too often make even a direct trip late at" : null;
        }

        return
            from order in plan.Requests
            where !plan.Cancelled.Contains(order.Id)
            group order.Name by LimitOf(order) into names
            where names.Key is not null
            select $"{names.Key} {Listing.Some(names, MaxNames)}";
    }

    public IEnumerable<string> OfDays(IEnumerable<Fault> faults)
    {
        if (section.Breakdowns > 0 || faults.Any())
        {
            yield return "vehicles break down or have other faults";
        }

        if (section.LateOrders > 0)
        {
            yield return "orders are released late";
        }

        bool searches =
            plan is { Router: ITermsRouter } or { Router: null, Reauction.Trades: true };
        if (hasPeers || !searches)
        {
            yield return "the routes of this strategy keep no slack";
        }
        else if (plan.Requests.Any(order => order.ReleaseMicros > 0))
        {
            yield return "orders that come in during the day get less slack";
        }
    }

    private static IEnumerable<Route> TripsOnlyTo(TransportRequest order, IEnumerable<VehicleSpec> vans) => vans
        .Select(van => new Route(van, Route.StartInDepot(van, order.ReleaseMicros), []).With(order)).OfType<Route>();

    /// <summary>Finds the limit that rules out even a direct trip to an order, by removing one limit after another.
    /// </summary>
    private static string WhyNoTripTo(TransportRequest order, VehicleSpec[] able)
    {
        const string TooShort = "too short even for a trip only to";
        TransportRequest anyTime = UnservedOrderDiagnosis.Later(order, TimeWindow.Latest);
        if (!able.Any(van => InsertionDiagnosis.HasRoads(van, order)))
        {
            return "no road leads to and from";
        }

        if (TripsOnlyTo(anyTime, able).Any())
        {
            return $"the window is {TooShort}";
        }

        return TripsOnlyTo(anyTime, able.Select(van => van with { RangeMillimetres = VehicleSpec.Unlimited })).Any()
            ? $"the range is {TooShort}"
            : $"the drivers' hours are {TooShort}";
    }
}
