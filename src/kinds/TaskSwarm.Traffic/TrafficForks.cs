using TaskSwarm.Kernel.Forks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Policies;

namespace TaskSwarm.Traffic;

/// <summary>What a fork may change in a city.</summary>
internal sealed class TrafficForks(TrafficPlan plan, LearningSection learning) : LearningForks(learning)
{
    private TrafficPlan Plan => plan;

    public override IEnumerable<ForkLimit> LimitsBrokenSince(ForkPolicy parent, SimTime at)
    {
        TrafficPlan before = ((TrafficForks)parent).Plan;
        TrafficPlan after = plan;
        foreach (ForkLimit limit in base.LimitsBrokenSince(parent, at))
        {
            yield return limit;
        }

        if (!SignalsOf(before).SequenceEqual(SignalsOf(after)))
        {
            yield return new ForkLimit("crossings", "signals keep the number of their phases and turns");
        }

        if (before.Trips.Any(trip => trip.Start < at.Seconds)
            && !before.Network.Roads.Select(r => r.Length).SequenceEqual(after.Network.Roads.Select(r => r.Length)))
        {
            yield return new ForkLimit("roads", "roads keep their lengths once a vehicle has set out");
        }

        // A training repeats its trips in each episode, and the kernel refuses another number of vehicles.
        if (!after.IsTraining && before.Trips.Count == after.Trips.Count)
        {
            string? moved = before.Trips.Zip(after.Trips)
                .Where(t => t.First.Start != t.Second.Start)
                .Where(t => Math.Min(t.First.Start, t.Second.Start) < at.Seconds)
                .Select(t => t.First.Name).FirstOrDefault();
            if (moved is not null)
            {
                yield return new ForkLimit("vehicles", $"it moves the departure of {moved} from or into the past");
            }
        }
    }

    private static IEnumerable<(int Phases, int Turns)> SignalsOf(TrafficPlan plan) =>
        plan.Network.Crossings.Select(crossing => (crossing.Phases.Count, crossing.Movements.Count));
}
