using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Runs;

/// <summary>Random variations of a scenario's day, on which its routes can be simulated. A day's number is its seed; on
/// day 0 everything goes as planned.</summary>
public interface IVaryingDays
{
    /// <summary>A description of how the days vary, for users.</summary>
    string Variation { get; }

    /// <summary>The vehicles, in the order of their agents.</summary>
    IReadOnlyList<VehicleSpec> Fleet { get; }

    /// <summary>The scenario as it runs on the given day, without a calendar or a map.</summary>
    Simulation On(int day);

    /// <summary>The names of the vehicles and orders that are hit by a disruption on the given day, by cause.</summary>
    ILookup<DelayCause, string> MishapsOn(int day);

    /// <summary>Plans the routes as usual, and returns a planner that adds slack until stops are on time with the given
    /// probability, from 0.5 to below 1.</summary>
    ISlackPlanner PlannerFor(double chance);
}

/// <summary>Changes routes, departures and breaks until each stop has the slack that it needs.</summary>
public interface ISlackPlanner
{
    /// <summary>The result of the run with the usual plan, without added slack.</summary>
    RunResult Usual { get; }

    /// <summary>Plans, or plans again, and returns the rows of a route sheet.</summary>
    /// <param name="missed">The orders that were late too often under the previous plan, each with its probability of
    /// being on time.</param>
    IEnumerable<string[]> Plan(IEnumerable<(TaskId Order, double Chance)> missed);
}

/// <summary>The reason why a stop was served late. Stored jobs refer to the members by number, so keep their order.
/// </summary>
public enum DelayCause
{
    /// <summary>The stop is late even if all goes as planned.</summary>
    ThePlanItself,

    /// <summary>Trips took longer than planned.</summary>
    SlowTraffic,

    /// <summary>Services took longer than planned.</summary>
    LongStops,

    /// <summary>Customers were not at home.</summary>
    CustomersNotAtHome,

    /// <summary>The vehicle broke down.</summary>
    Breakdowns,

    /// <summary>The vehicle waited for orders that were released late.</summary>
    LateOrders,

    /// <summary>The vehicle stood for breaks or at chargers.</summary>
    BreaksOrCharging,

    /// <summary>The vehicle waited for a dock or a plug.</summary>
    Queues,

    /// <summary>The stop kept its window, but the ride to it was too long.</summary>
    LongRides,
}

/// <summary>The share of days on which service at a stop begins in time, with its 95% confidence interval, and the
/// times between which it begins on nine days in ten.</summary>
internal sealed record StopPunctuality(double OnTime, double Low, double High, SimTime From, SimTime Until);
