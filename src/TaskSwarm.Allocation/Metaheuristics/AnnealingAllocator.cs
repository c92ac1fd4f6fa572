using TaskSwarm.Allocation.GeneralizedAssignment;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Allocation.Metaheuristics;

/// <summary>
/// Simulated annealing (Kirkpatrick, Gelatt and Vecchi, Science 220, 1983) on the plans and moves of <c>genetic</c>: a
/// worse plan is accepted with probability exp(-loss / temperature), and the temperature falls geometrically. Never
/// worse than <c>static</c>, whose plan is a possible start.
/// </summary>
internal sealed class AnnealingAllocator(StrategyOptions options) : SearchAllocator("annealing", 1_000_000)
{
    protected override Assignment Schedule(AllocationProblem problem, RandomStream random)
    {
        var space = new ScheduleSearch(problem, random, options.Effort);
        ActivityList now = space.Seeds().MinBy(p => p.Value)!;
        double hot = Math.Max(1e-9, 0.02 * Math.Abs(now.Value) / Math.Sqrt(problem.Tasks.Count));
        double cooling = StableMath.Pow(1e-3, 1 / Math.Max(1, 70.0 * problem.Tasks.Count * options.Effort));
        for (double heat = hot; !space.IsOver && heat > hot * 1e-4; heat *= cooling)
        {
            ActivityList next = space.Varied(now, 1);
            if (IsTaken(next.Value - now.Value, heat, random))
            {
                now = next;
            }
        }

        return space.Answer();
    }

    protected override Assignment Assign(GapModel model, RandomStream random)
    {
        // Starts from a Lagrangian solution: small moves rarely repair an unassigned task.
        GapSolution now = new LagrangianRelaxation(model).Solutions(60).MinBy(p => p.Value)!;
        var best = new GapSolution(now);
        long steps = (long)(Math.Clamp(20_000L * model.Tasks, 1000, 4_000_000) * options.Effort);
        double hot = Math.Max(1e-9, Spread(model));
        double cooling = StableMath.Pow(1e-3, 1.0 / Math.Max(1, steps));
        double heat = hot;
        for (long i = 0; i < steps; i++, heat *= cooling)
        {
            ReactionCancellation.ThrowIfRequested();
            Change(now, model, heat, random);
            if (now.Value < best.Value - 1e-9)
            {
                best = new GapSolution(now);
            }
        }

        best.Improve();
        return model.Answer(best, best.Effort + steps, random);
    }

    private static void Change(GapSolution solution, GapModel model, double heat, RandomStream random)
    {
        int task = random.NextInt(model.Tasks);
        if (random.NextUInt64() >> 63 == 0)
        {
            int agent = random.NextInt(model.Agents);
            double loss = solution.CostOf(task, agent) - solution.CostOf(task, solution.Agent[task]);
            if (agent != solution.Agent[task] && solution.Fits(task, agent) && IsTaken(loss, heat, random))
            {
                solution.Move(task, agent);
            }

            return;
        }

        int other = random.NextInt(model.Tasks);
        if (solution.CanSwap(task, other) && IsTaken(solution.SwapGain(task, other), heat, random))
        {
            solution.Swap(task, other);
        }
    }

    private static bool IsTaken(double loss, double heat, RandomStream random) =>
        loss <= 0 || random.NextDouble() < StableMath.Exp(-loss / heat);

    // The typical cost difference between two agents for the same task.
    private static double Spread(GapModel model)
    {
        double sum = 0;
        int pairs = 0;
        for (int t = 0; t < model.Tasks; t++)
        {
            for (int a = 1; a < model.Nobody; a++)
            {
                double apart = Math.Abs(model.Cost[(t * model.Agents) + a] - model.Cost[(t * model.Agents) + a - 1]);
                if (apart < GapModel.Forbidden / 2)
                {
                    (sum, pairs) = (sum + apart, pairs + 1);
                }
            }
        }

        return pairs == 0 ? 0 : 0.3 * sum / pairs;
    }
}
