using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Hosting.Runs;

/// <summary>The clock of explanations and stories: the scenario's own, and for a fleet without one that of its route
/// sheet.</summary>
internal static class ExplanationClock
{
    /// <summary>Null if instants count from the start of the run.</summary>
    public static RunClock? Of(Simulation simulation) =>
        RunClock.Of(simulation) ?? (MidnightOf(simulation) is SimTime day ? new RunClock(null, day) : null);

    /// <summary>When a clock without dates shows 00:00; null if there is none.</summary>
    public static SimTime? MidnightOf(Simulation simulation) => simulation is { Midnight: null, Facts: IRoutingFacts }
        ? simulation.CreateReaders().OfType<IRouteSource>().FirstOrDefault()?.NewRouteReader().Routes.Day
        : simulation.Midnight;
}
