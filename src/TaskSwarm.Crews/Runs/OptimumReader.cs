using TaskSwarm.Crews.Recovery;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Monitors;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using static System.FormattableString;

namespace TaskSwarm.Crews.Runs;

/// <summary>
/// Compares the execution of a crew with the exact optimum if the problem is small: reports their ratio, and a
/// violation if an execution is better than the optimum. Solves after the run, by <c>mip</c> in deterministic time, and
/// reports nothing unless the optimum is proven.
/// </summary>
internal sealed class OptimumReader : IRunMonitor, IBaselineReader
{
    /// <summary>Maximum number of tasks of a problem that is solved.</summary>
    public const int MaxTasks = 12;

    /// <summary>Maximum number of pairs of agent and task of a problem that is solved.</summary>
    public const int MaxPairs = 100;

    // Deterministic seconds of CP-SAT, which can be several seconds of processor time.
    private const double Effort = 0.5;

    private readonly CrewLog _log;
    private readonly ViolationList _violations = new();

    /// <summary>The optimum, computed once, since metrics may be reported many times.</summary>
    [Transient]
    private readonly Lazy<Assignment?> _optimum;

    private bool _mayDoBetter;

    /// <summary>Creates a reader for one run.</summary>
    /// <param name="log">The record of the execution; it must precede this reader in the list of readers.</param>
    /// <param name="faults">The scenario's faults: faster agents may beat the plan's optimum.</param>
    public OptimumReader(CrewLog log, IReadOnlyList<Fault> faults)
    {
        ArgumentNullException.ThrowIfNull(log);
        ArgumentNullException.ThrowIfNull(faults);
        _log = log;
        _optimum = new Lazy<Assignment?>(() => IsSmall(log.Plan) ? Solve(log.Plan) : null);
        _mayDoBetter = log.Plan.Stragglers is not null || faults.Any(f => f is Fault.SlowDown { Factor: > 1 });
    }

    /// <inheritdoc/>
    public IReadOnlyList<Violation> Violations => _violations;

    /// <inheritdoc/>
    public void OnEvent(in EventRecord record) =>
        // A run may beat the optimum after a crash, since outputs then come from the store, which may be faster. The
        // same holds after a restored checkpoint, since the solver never moves a started task.
        _mayDoBetter |= record.Event is AgentCrashed or CheckpointRestored;

    /// <inheritdoc/>
    public void OnScenarioChanged(SimTime at) => _mayDoBetter = true;

    /// <inheritdoc/>
    public void Report(MetricSet metrics)
    {
        ArgumentNullException.ThrowIfNull(metrics);

        // Skip the comparison if a fork changed the agents: the solver would use the final agents for the whole run.
        if (_log.Periods.AreAlike && _optimum.Value is { } optimum)
        {
            Compare(metrics, optimum, _log.Done);
        }
    }

    internal void Compare(MetricSet metrics, Assignment optimum, IReadOnlyList<CrewExecution> done)
    {
        double stated = optimum.Objective - CrewObjectiveTerms.ProfitShiftOf(_log.Plan, optimum);
        metrics.Set(CrewMetrics.OptimumObjective, stated);
        AllocationProblem whole = _log.Plan.Whole;
        double achieved = ExecutedObjective.Of(whole, done);
        if (_log.Plan.Prices.Count > 0 && metrics.Find(CrewMetrics.Cost) is double bill)
        {
            achieved += whole.Objective.Cost * (bill - done.Sum(d => whole.Cost[d.Agents[0], d.Task]));
        }

        double size = Math.Abs(stated);
        double tolerance = 1e-6 * Math.Max(1, Math.Abs(optimum.Objective));
        if (achieved < optimum.Objective - tolerance && !_mayDoBetter && _violations.Count == 0)
        {
            _violations.Add(new Violation(
                "optimum", ExecutedObjective.LastOf(whole, done), AgentId.None, null,
                Invariant($"achieves {achieved}, better than the proven optimum {optimum.Objective}")));
        }

        // The penalty for unplaced tasks would dominate the ratio, and a ratio to an optimum of zero means nothing.
        int missed = optimum.Placed - done.Select(d => d.Task).Distinct().Count();
        if (missed > 0)
        {
            metrics.Set(CrewMetrics.OptimumTasksMissed, missed);
        }
        else if (size > tolerance)
        {
            metrics.Set(CrewMetrics.OptimumRatio, 1 + ((achieved - optimum.Objective) / size));
        }
        else if (Math.Abs(achieved - optimum.Objective) <= tolerance)
        {
            metrics.Set(CrewMetrics.OptimumRatio, 1);
        }
        else
        {
            metrics.Set(CrewMetrics.OptimumExcess, achieved - optimum.Objective);
        }
    }

    /// <summary>Whether the plan is small and simple enough to solve exactly. No solver models buffers, shared links,
    /// condition-based maintenance or a distance objective.</summary>
    private static bool IsSmall(CrewPlan plan) => plan.Divisible.Count == 0 && !plan.SharesLinks
        && plan.Whole.Objective.Distance == 0
        && plan.Buffer is null && plan.Conditions.All(c => c is null)
        && plan.Whole.Tasks.Count <= MaxTasks
        && plan.Whole.Tasks.Count * plan.Whole.Agents.Count <= MaxPairs
        && plan.KnownFrom.All(k => k <= plan.Opening);

    private static Assignment? Solve(CrewPlan plan)
    {
        if (ShiftScheduleSolver.IsNeeded(plan))
        {
            return ShiftScheduleSolver.Of(plan);
        }

        // Try HEFT first: if it reaches the lower bound, it is optimal. Loading the MIP solver takes longer than a
        // small run.
        Assignment quick = Run(plan.Strategies.CreateAllocator("heft", new StrategyOptions()));
        if (quick.Placed == plan.Whole.Tasks.Count && quick.Objective <= ExecutedObjective.Least(plan.Whole))
        {
            return quick;
        }

        IAllocator exact = plan.Strategies.CreateAllocator("mip", new StrategyOptions { Effort = Effort });
        return exact.Objection(plan.Whole) is null && Run(exact) is { IsOptimal: true } answer ? answer : null;

        Assignment Run(IAllocator by) => by.Allocate(plan.Whole, new RandomStream(plan.Seed, "optimum", "reader"));
    }
}

/// <summary>The objective of an execution: <see cref="Timetable.Objective"/> with the actual times.</summary>
internal static class ExecutedObjective
{
    /// <summary>The weighted sum; tasks that were not done count as unplaced.</summary>
    public static double Of(AllocationProblem problem, IReadOnlyList<CrewExecution> done)
    {
        AllocationObjective weights = problem.Objective;
        double sum = weights.Unplaced * (problem.Tasks.Count - done.Select(d => d.Task).Distinct().Count());
        foreach (CrewExecution execution in done.OrderBy(d => d.Task))
        {
            sum += execution.Agents.Sum(a => weights.Cost > 0 ? weights.Cost * problem.Cost[a, execution.Task] : 0);
            sum = weights.AddTask(sum, problem.Tasks[execution.Task], execution.Start.Micros, execution.End.Micros);
        }

        sum += weights.Makespan > 0 ? weights.Makespan * ((LastOf(problem, done) - problem.Now).Micros / 1e6) : 0;
        return sum + (weights.Imbalance > 0 ? weights.Imbalance * (Imbalance(problem, done) / 1e6) : 0);
    }

    /// <summary>A lower bound on the objective: every task runs on its fastest agent as soon as its inputs are done,
    /// ignoring conflicts between tasks.</summary>
    /// <returns>Negative infinity if the objective includes cost or worth, if no agent can do some task, or if leaving
    /// a task unplaced could be cheaper.</returns>
    public static double Least(AllocationProblem problem)
    {
        AllocationObjective weights = problem.Objective;
        int[] tasks = [.. Enumerable.Range(0, problem.Tasks.Count)];
        double[] shortest =
        [
            .. tasks.Select(t => Enumerable.Range(0, problem.Agents.Count).Where(a => problem.CanDo(a, t))
                .Select(a => problem.Duration[a, t]).DefaultIfEmpty(double.PositiveInfinity).Min()),
        ];
        if (weights.Cost > 0 || weights.Worth > 0 || !shortest.All(double.IsFinite))
        {
            return double.NegativeInfinity;
        }

        // Repeat once per task, which propagates the end times along even the longest chain of inputs.
        long[] end = new long[tasks.Length];
        foreach (int t in tasks.SelectMany(_ => tasks))
        {
            AllocationTask task = problem.Tasks[t];
            end[t] = (long)shortest[t] + task.Inputs.Select(i => end[i.Task])
                .Append(Math.Max(problem.Now.Micros, task.Release.Micros)).Max();
        }

        double least = (weights.Makespan * ((end.Append(problem.Now.Micros).Max() - problem.Now.Micros) / 1e6))
            + tasks.Sum(t => weights.AddDelay(0, problem.Tasks[t], end[t]));
        return least <= weights.Unplaced ? least : double.NegativeInfinity;
    }

    /// <summary>When all tasks are done and all agents are home.</summary>
    public static SimTime LastOf(AllocationProblem problem, IReadOnlyList<CrewExecution> done)
    {
        SimTime last = done.Aggregate(problem.Now, (at, d) => SimTime.Max(at, d.End));
        for (int a = 0; problem.HasTravel && a < problem.Agents.Count; a++)
        {
            if (problem.Agents[a].Home is not null || problem.Travel is not null)
            {
                CrewExecution? own = done.Where(d => d.Agents.Contains(a)).OrderBy(d => d.End).ThenBy(d => d.Start)
                    .LastOrDefault();
                SimTime free = own?.End ?? problem.Now;
                last = SimTime.Max(last, free + new SimDuration(problem.TravelMicros(a, own?.Task ?? -1, -1)));
            }
        }

        return last;
    }

    private static double Imbalance(AllocationProblem problem, IReadOnlyList<CrewExecution> done)
    {
        double[] load = new double[Math.Max(1, problem.Agents.Count)];
        foreach (CrewExecution execution in done)
        {
            foreach (int agent in execution.Agents)
            {
                load[agent] += problem.Tasks[execution.Task].LoadOf(execution.End - execution.Start).Micros;
            }
        }

        return load.Max() - load.Average();
    }
}
