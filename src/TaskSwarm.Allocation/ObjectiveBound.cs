using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Allocation;

/// <summary>A quick lower bound on the objective of any plan that places all tasks, for searches that prove none. It
/// takes each term on its own: the critical path, the total work, the least costs, and a minimum spanning forest of the
/// places, since routes from the agents form such a forest.</summary>
internal static class ObjectiveBound
{
    /// <summary>The forest takes quadratic time, and is left out for more tasks.</summary>
    private const int MaxPlaces = 5000;

    /// <summary>Adds the bound to a plan, unless that has a better one.</summary>
    public static Assignment WithQuickBound(this Assignment answer, AllocationProblem problem)
    {
        // A plan that leaves tasks out could be below the bound.
        bool areAllWanted = answer.Placed == problem.Tasks.Count && answer.Objective < problem.Objective.Unplaced;
        bool hasGains = problem.Objective.Worth > 0 || (problem.Objective.Cost > 0 && HasProfits(problem));
        return answer.IsOptimal || !areAllWanted || hasGains
            ? answer
            : answer.BoundedBy(Math.Max(answer.Bound, Of(problem)));
    }

    private static bool HasProfits(AllocationProblem problem) => Enumerable.Range(0, problem.Tasks.Count)
        .Any(task => problem.AgentsFor(task).Any(agent => problem.Cost[agent, task] < 0));

    private static double Of(AllocationProblem problem)
    {
        AllocationObjective weights = problem.Objective;
        bool[] isPaced = [.. problem.Agents.Select(static agent => double.IsFinite(agent.Speed) && agent.Slots == 1)];
        bool allTravel = problem.Travel is null && !isPaced.Contains(false);
        double metres = allTravel ? ForestOf(problem) : 0;

        // Work is counted in the metres that its agent could travel instead, or in the seconds of one slot.
        double RateOf(int agent) => allTravel ? problem.Agents[agent].Speed : 1;
        double work = metres, sum = 0;
        double[] ends = new double[problem.Tasks.Count];
        ILookup<int, int> successors = TaskOrder.Successors(problem.Tasks.Select(static task => task.Inputs));
        foreach (int task in TopologicalOrder.Of(ends.Length, task => successors[task]))
        {
            AllocationTask declared = problem.Tasks[task];
            int[] able = [.. problem.AgentsFor(task)];
            double ready = declared.Inputs.Select(input => ends[input.Task])
                .Append(Math.Max(problem.Now.Micros, declared.Release.Micros)).Max();
            double ArrivalOf(int agent) => problem.Now.Micros + (allTravel ? problem.TravelMicros(agent, -1, task) : 0);
            ends[task] = able.Min(agent => Math.Max(ready, ArrivalOf(agent)) + problem.Duration[agent, task]);
            work += able.Min(agent => RateOf(agent) * problem.Duration[agent, task] / 1e6);
            sum = weights.AddDelay(sum, declared, ends[task]);
            sum += weights.Cost * able.Min(agent => problem.Cost[agent, task]);
        }

        double capacity = problem.Agents.Select((agent, at) => RateOf(at) * agent.Slots).Sum();
        double makespan = Math.Max(work / capacity, (ends.Append(problem.Now.Micros).Max() - problem.Now.Micros) / 1e6);

        // The objective counts only the metres that tasks add to the ways home.
        double added = metres - problem.Agents.Sum(static agent => agent.MetresBetween(agent.Place, agent.Home));
        return sum + (weights.Makespan * makespan) + (weights.Distance * Math.Max(0, added));
    }

    /// <summary>The metres of the shortest forest that joins each place of a task to an agent (Prim 1957).</summary>
    private static double ForestOf(AllocationProblem problem)
    {
        List<(Vec3 Place, double Metres)> unjoined =
        [
            .. problem.Tasks.Select(static task => task.Place).OfType<Vec3>()
                .Select(place => (place, problem.Agents.Min(agent => agent.Place.DistanceTo(place)))),
        ];
        double metres = 0;
        while (unjoined.Count is > 0 and <= MaxPlaces)
        {
            (Vec3 Place, double Metres) nearest = unjoined.MinBy(static one => one.Metres);
            unjoined.Remove(nearest);
            metres += nearest.Metres;
            for (int at = 0; at < unjoined.Count; at++)
            {
                (Vec3 place, double before) = unjoined[at];
                unjoined[at] = (place, Math.Min(before, place.DistanceTo(nearest.Place)));
            }
        }

        return metres;
    }
}
