using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Runs;

/// <summary>The days on which the routes of a scenario can be driven. The number of a day is its seed; on day 0 all
/// goes as planned.</summary>
public interface IVaryingDays
{
    /// <summary>How they vary, in words.</summary>
    string Variation { get; }

    /// <summary>The vehicles, in the order of their agents.</summary>
    IReadOnlyList<VehicleSpec> Fleet { get; }

    /// <summary>The scenario on a day, without a calendar or a map.</summary>
    Simulation On(int day);

    /// <summary>The names of the vehicles and orders that are struck on a day.</summary>
    ILookup<DelayCause, string> MishapsOn(int day);

    /// <summary>Plans as usual, and prepares to add slack for a chance of being on time, from 0.5 to below 1.</summary>
    ISlackPlanner PlannerFor(double chance);
}

/// <summary>Changes routes, departures and breaks until each stop has the slack that it needs.</summary>
public interface ISlackPlanner
{
    /// <summary>The run without slack.</summary>
    RunResult Usual { get; }

    /// <summary>Plans, or plans again, and returns the rows of a route sheet.</summary>
    /// <param name="missed">The orders that were late too often with the last plan, with their chances.</param>
    IEnumerable<string[]> Plan(IEnumerable<(TaskId Order, double Chance)> missed);
}

/// <summary>Jobs store these by their numbers.</summary>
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
}

/// <summary>The share of days on which service at a stop begins in time, with its 95% confidence interval, and the
/// times between which it begins on nine days in ten.</summary>
internal sealed record StopRisk(double OnTime, double Low, double High, SimTime From, SimTime Until);
