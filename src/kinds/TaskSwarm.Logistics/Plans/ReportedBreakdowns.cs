using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Logistics.Agents;

namespace TaskSwarm.Logistics.Plans;

/// <summary>The breakdowns that a user reports when planning again: vehicles that are dropped after they have set out,
/// and crashes at that very time.</summary>
internal static class ReportedBreakdowns
{
    /// <summary>The simulation with those breakdowns, each after the stop that is being served, which counts as done.
    /// </summary>
    /// <param name="simulation">That with the scenario's faults.</param>
    /// <param name="past">The day so far.</param>
    /// <param name="times">Receives the time of each by its vehicle.</param>
    public static Simulation AddTo(Simulation simulation, DaySoFar past, IDictionary<int, SimTime> times)
    {
        var now = new SimTime(past.Now);
        Fault Drop(int vehicle) =>
            new Fault.Crash(FleetDirectory.Vehicle(vehicle), now, "dropped") { Permanent = true };
        List<Fault> faults = [.. simulation.Faults, .. past.Dropped.Select(Drop)];
        for (int i = 0; i < faults.Count; i++)
        {
            if (faults[i] is Fault.Crash crash && crash.At == now && FleetDirectory.IndexOf(crash.Agent) is var vehicle
                && past.Vehicles.ElementAtOrDefault(vehicle) is { } own)
            {
                long served = own.Steps.OfType<PastStep.ServiceEnd>().LastOrDefault()?.At ?? -1;
                times[vehicle] = new SimTime(Math.Max(past.Now, served + 1));
                faults[i] = crash with { At = times[vehicle] };
            }
        }

        return simulation with { Faults = faults };
    }
}
