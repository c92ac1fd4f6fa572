using Google.OrTools.Sat;
using TaskSwarm.Allocation.Metaheuristics;
using TaskSwarm.Allocation.Scheduling;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Allocation.LinearProgramming;

/// <summary>
/// The exact model, solved by CP-SAT within deterministic time. Warm-started from the best of
/// several heuristic plans, including <c>heft</c>, <c>lp</c> and <c>static</c>, and never worse than it.
/// <see cref="Assignment.Bound"/> is CP-SAT's bound; <see cref="Assignment.IsOptimal"/> is set if it is reached.
/// </summary>
/// <remarks>The model has a binary variable and an optional interval for each pair of agent and task, and a circuit for
/// each agent's travel.</remarks>
internal sealed class MipAllocator : IAllocator
{
    /// <summary>Effort of one deterministic second, in placements tried.</summary>
    private const double EffortPerSecond = 1e6;

    /// <summary>A shop with at least this many eligible agents per task counts as flexible.</summary>
    private const double FlexibleFrom = 1.4;

    private readonly double _deterministicSeconds;

    /// <param name="deterministicSeconds">CP-SAT's deterministic time, about a second of a fast processor; more than
    /// 0.</param>
    public MipAllocator(double deterministicSeconds)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(deterministicSeconds);
        _deterministicSeconds = deterministicSeconds;
    }

    public string Name => "mip";

    /// <summary>Runs CP-SAT deterministically: one worker, a fixed seed, deterministic time.</summary>
    /// <remarks>By default, CP-SAT installs its own SIGINT handler and then restores the system's default: from then on
    /// Ctrl-C would kill the process instead of ending the run cleanly.</remarks>
    private string CommonSettings => FormattableString.Invariant(
        $"num_workers:1 random_seed:1 max_deterministic_time:{_deterministicSeconds} catch_sigint_signal:false");

    public string? Objection(AllocationProblem problem) => MipModel.Objection(problem) ?? SolverLibrary.Objection;

    public Assignment Allocate(AllocationProblem problem, RandomStream random)
    {
        SolverLibrary.Require();
        Assignment start = WarmStart.Of(problem, random);
        if (problem.IsEmpty())
        {
            return start.BoundedBy(start.Objective);
        }

        var model = new MipModel(problem, start);
        using var solver = new CpSolver { StringParameters = $"{CommonSettings} {SettingsFor(problem)}" };
        bool hasAnswer = ReactionCancellation.During(() => solver.Solve(model.Cp), solver.StopSearch)
            is CpSolverStatus.Optimal or CpSolverStatus.Feasible;
        Assignment found = hasAnswer ? model.Rebuild(solver) : start;
        Assignment best = found.Objective < start.Objective ? found : start;
        double bound = model.IsNarrowed || !hasAnswer
            ? double.NegativeInfinity
            : model.BoundOf(solver.BestObjectiveBound);
        long effort = (long)Math.Ceiling((solver.Response?.DeterministicTime ?? 0) * EffortPerSecond);
        return best.BoundedBy(bound).WithQuickBound(problem) with { Effort = start.Effort + effort };
    }

    /// <summary>
    /// The linear relaxation of a job shop does not constrain sequences, and takes most of the time: without it, shops
    /// of 10 and 15 machines are solved to optimality in seconds. It gives useful bounds for flexible shops, which
    /// share the work among machines. Both need the stronger propagation of disjunctive constraints.
    /// </summary>
    private static string SettingsFor(AllocationProblem problem)
    {
        if (!CriticalPathSearch.Fits(problem))
        {
            return "linearization_level:2";
        }

        int pairs = Enumerable.Range(0, problem.Tasks.Count).Sum(t => problem.AgentsFor(t).Count());
        return (pairs < FlexibleFrom * problem.Tasks.Count ? "linearization_level:0 " : "linearization_level:1 ")
            + "use_dynamic_precedence_in_disjunctive:true use_strong_propagation_in_disjunctive:true";
    }
}

/// <summary>The warm start: the best of list schedules by several priority rules, HEFT, LP and static.</summary>
internal static class WarmStart
{
    /// <summary>CP-SAT soon proves the optimum of a graph with up to so many tasks, from any start.</summary>
    private const int FewTasks = 12;

    public static Assignment Of(AllocationProblem problem, RandomStream random)
    {
        IAllocator[] quick = [new Heft(), new LpAllocator(), new StaticAllocator(new StrategyOptions())];

        // CP-SAT proves the optimum of a job shop much faster if it only has to refute a shorter makespan.
        // Other list schedules, of routes or graphs with a few dozen tasks, are poor, and it hardly improves them.
        bool isShop = CriticalPathSearch.Fits(problem);
        if (RouteMoves.Fits(problem) || (problem.HasPrecedence && !isShop && problem.Tasks.Count > FewTasks))
        {
            quick = [.. quick, new AnnealingAllocator(new()), new GeneticAllocator(new())];
        }
        else if (isShop || problem.HasTravel)
        {
            quick = [.. quick, new GeneticAllocator(new StrategyOptions { Effort = 0.3 })];
        }

        Assignment[] plans =
        [
            .. ListSchedules(problem),
            .. quick.Where(q => q.Objection(problem) is null).Select(q => q.Allocate(problem, random)),
        ];
        return plans.MinBy(p => p.Objective)! with
        {
            Effort = plans.Sum(p => p.Effort),
            Bound = double.NegativeInfinity,
            IsOptimal = false,
        };
    }

    // Tasks are ordered by a priority rule, then by the longest path to the end; each goes to the agent with the
    // earliest end or the least cost.
    private static IEnumerable<Assignment> ListSchedules(AllocationProblem problem)
    {
        var graph = new PrecedenceGraph(problem);
        double[] rates = [.. problem.Agents.Select(a => a.BytesPerSecond).Where(double.IsFinite)];
        double[] rank = graph.UpwardRanks(1e6 / rates.DefaultIfEmpty(double.PositiveInfinity).Average());
        IReadOnlyList<AllocationTask> tasks = problem.Tasks;
        Func<int, double>[] rules =
        [
            t => -rank[t],
            t => tasks[t].Due.Micros,
            t => Math.Min(tasks[t].Deadline.Micros, tasks[t].LatestStart.Micros),
            _ => 0,
        ];
        foreach (Func<int, double> rule in rules)
        {
            int[] order = graph.Order(t => (rule(t), -rank[t]));
            foreach (bool byEnd in new[] { true, false })
            {
                var builder = new ScheduleBuilder(problem);
                foreach (int task in order)
                {
                    builder.TryPlaceWhereLeast(task, (agent, start) => Key(task, agent, start, byEnd), mayInsert: true);
                }

                yield return builder.Timetable.ToAssignment((long)order.Length * problem.Agents.Count);
            }
        }

        (double, double) Key(int task, int agent, long start, bool byEnd)
        {
            AllocationObjective weights = problem.Objective;
            double end = start + problem.Duration[agent, task];
            double price = weights.Cost * problem.Cost[agent, task];
            double loss = (weights.Tardiness * tasks[task].Weight * Math.Max(0, end - tasks[task].Due.Micros) / 1e6)
                + (weights.Response * end / 1e6) - (weights.Worth * PlacementBid.Worth(tasks[task], start));
            return byEnd ? (end, price) : (price + loss, end);
        }
    }
}
