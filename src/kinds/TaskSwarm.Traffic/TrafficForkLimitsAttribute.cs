using TaskSwarm.Kernel.Forks;
using TaskSwarm.Policies;
using TaskSwarm.Traffic;

[assembly: TrafficForkLimits]

namespace TaskSwarm.Traffic;

internal sealed class TrafficForkLimitsAttribute : ForkLimitsAttribute
{
    public override void Check(NewFork fork)
    {
        TrafficPlan before = PlanOf(fork.Before);
        TrafficPlan after = PlanOf(fork.After);
        fork.KeepFirstPolicy<TrafficSections>(s => s.Learning);
        fork.RefuseIf(
            !SignalsOf(before).SequenceEqual(SignalsOf(after)), "crossings",
            "signals keep the number of their phases and turns");
        fork.RefuseIf(
            before.Trips.Any(trip => trip.Start < fork.At.Seconds)
            && !before.Network.Roads.Select(r => r.Length).SequenceEqual(after.Network.Roads.Select(r => r.Length)),
            "roads", "roads keep their lengths once a vehicle has set out");

        // A training repeats its trips in each episode, and the kernel refuses another number of vehicles.
        if (!after.IsTraining && before.Trips.Count == after.Trips.Count)
        {
            string? moved = before.Trips.Zip(after.Trips)
                .Where(t => t.First.Start != t.Second.Start)
                .Where(t => Math.Min(t.First.Start, t.Second.Start) < fork.At.Seconds)
                .Select(t => t.First.Name).FirstOrDefault();
            fork.RefuseIf(moved is not null, "vehicles", $"it moves the departure of {moved} from or into the past");
        }
    }

    private static TrafficPlan PlanOf(BuiltScenario scenario) => ((TrafficFacts)scenario.Simulation.Facts!).Plan;

    private static IEnumerable<(int Phases, int Turns)> SignalsOf(TrafficPlan plan) =>
        plan.Network.Crossings.Select(crossing => (crossing.Phases.Count, crossing.Movements.Count));
}
