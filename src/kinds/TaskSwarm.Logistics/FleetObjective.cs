using TaskSwarm.Kernel.Routing;
using TaskSwarm.Routing;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Logistics;

/// <summary>The weights of <c>allocation.objective</c>, converted to prices per second of response time, of
/// makespan and of lateness, in the unit of route costs.</summary>
internal sealed record FleetObjective(double Response, double Makespan, double Tardiness, bool CountsCost)
{
    /// <summary>Caps the price of one second at the cost of this many seconds of driving with the most expensive
    /// vehicle. Routes always include their cost, so where cost has little or no weight, this high price leaves cost
    /// only to break ties.</summary>
    private const double MaxSecondsOfDriving = 1000;

    /// <summary>Upper limit on the price of one second, so that the sums of a long run do not overflow.</summary>
    private const double MaxPrice = 10 * PlanTerms.Unit;

    /// <summary>What the vehicles minimise, for the summary.</summary>
    public string InWords => string.Join(" and ", new[]
    {
        CountsCost || Response + Makespan + Tardiness == 0 ? "cost" : null,
        Response > 0 ? "response time" : null,
        Makespan > 0 ? "makespan" : null,
        Tardiness > 0 ? "lateness" : null,
    }.OfType<string>());

    public static FleetObjective Read(ScenarioReading scenario, IReadOnlyList<VehicleSpec> fleet)
    {
        if (scenario.Allocation.Objective is not { } weights)
        {
            return new FleetObjective(0, 0, 0, CountsCost: true);
        }

        scenario.WarnIfGiven("the distance is a part of the vehicles' cost", "allocation.objective.distance");
        scenario.WarnIfGiven("vehicles even out their hours by balance", "allocation.objective.imbalance");
        scenario.WarnIfGiven(
            "orders are chosen by their priority and costIfUnserved", "allocation.objective.worth",
            "allocation.objective.unplaced");
        double driving = fleet.Max(CostOfDrivingSecond);
        double heaviest = Math.Max(weights.Tardiness, Math.Max(weights.Response, weights.Makespan));
        double highest = Math.Min(MaxPrice, MaxSecondsOfDriving * Math.Max(1, driving));
        double perWeight = heaviest == 0 ? 0 : Math.Min(PlanTerms.Unit / weights.Cost, highest / heaviest);
        return new FleetObjective(
            weights.Response * perWeight, weights.Makespan * perWeight, weights.Tardiness * perWeight,
            weights.Cost > 0);
    }

    /// <summary>Puts a price per second on the windows of a request that have none.</summary>
    public static TransportRequest WithLatePrice(TransportRequest request, double price)
    {
        ServiceSite Priced(ServiceSite site) => site is { Window.Due: < TimeWindow.Latest, CostPerLateSecond: 0 }
            ? site with { CostPerLateSecond = (long)Math.Ceiling(price) }
            : site;
        return price == 0 ? request : request with
        {
            Pickup = request.Pickup is { } pickup ? Priced(pickup) : null,
            Delivery = Priced(request.Delivery),
        };
    }

    public static double CostOfDrivingSecond(VehicleSpec van)
    {
        const long Second = 1_000_000;
        return van.CostOf(0, 1_000_000_000 / van.PaceNanos, Second, Second);
    }

    public IReadOnlyList<TransportRequest> ApplyTo(IReadOnlyList<TransportRequest> requests) =>
        [.. requests.Select(request => WithLatePrice(request, Tardiness))];

    public IReadOnlyList<VehicleSpec> ApplyTo(IReadOnlyList<VehicleSpec> fleet) =>
        [.. fleet.Select(van => van with { CostPerResponseSecond = (long)Math.Ceiling(Response) })];
}
