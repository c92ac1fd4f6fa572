using Google.OrTools.Sat;
using TaskSwarm.Allocation.Scheduling;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Allocation.LinearProgramming;

/// <summary>
/// The exact model of an allocation problem. Identical agents form one group with a common capacity. The solution is
/// mapped to single agents afterwards: in the order of their starts, tasks always find a free agent.
/// </summary>
/// <remarks>Three files, since all constrain the same variables: the assignment (this one), its times and travel
/// (<c>Schedule</c>), and its value (<c>Objective</c>).</remarks>
internal sealed partial class MipModel
{
    public const long MaxPairs = 200_000;

    private const long MaxArcs = 200_000;

    private readonly AllocationProblem _problem;
    private readonly List<List<int>> _groups;
    private readonly CpModel _model = new();
    private readonly Assignment _start;

    // By group and task; null if the group cannot do the task.
    private readonly BoolVar?[,] _does;

    // By task; null if the task must be placed.
    private readonly BoolVar?[] _placed;

    public MipModel(AllocationProblem problem, Assignment start)
    {
        _problem = problem;
        _start = start;
        _groups = MayGroup(problem)
            ? ClassesOfAlike(problem, problem.Agents.All(a => a.Slots == 1))
            : [.. Enumerable.Range(0, problem.Agents.Count).Select(a => new List<int> { a })];
        _does = new BoolVar?[_groups.Count, problem.Tasks.Count];
        _placed = new BoolVar?[problem.Tasks.Count];
        bool mustPlaceAll = MustPlaceAll();
        for (int t = 0; t < problem.Tasks.Count; t++)
        {
            AddCrew(t, mustPlaceAll);
        }

        AddBudgets();
        if (NeedsTimes(problem))
        {
            AddTimes();
        }
        else
        {
            AddPrecedenceOfPlacing();
        }

        AddSymmetryBreaking();
        AddObjective();
    }

    public CpModel Cp => _model;

    /// <summary>Whether rounding has tightened budgets: solutions stay feasible, but the bound may not hold.</summary>
    public bool IsNarrowed { get; private set; }

    public IntegerObjective Objective { get; } = new();

    /// <summary>Why the model cannot represent a problem; null if it can.</summary>
    public static string? Objection(AllocationProblem problem)
    {
        if (problem.Objective.Distance > 0 && problem.HasTravel && problem.Tasks.Any(t => t.Place is null))
        {
            return "mip minimises the distance only if every task has a place";
        }

        if (problem.SizeObjection("mip", MaxPairs) is { } tooLarge)
        {
            return tooLarge;
        }

        if (!NeedsTimes(problem))
        {
            return null;
        }

        long agents = problem.Agents.Count;
        long stops = problem.Tasks.Count + 1;
        if (problem.HasTravel && agents * stops * stops > MaxArcs)
        {
            return $"mip reaches {MaxArcs} ways between tasks; the problem has {agents * stops * stops}";
        }

        if (problem.HasTravel && problem.Agents.Any(a => a.Slots > 1))
        {
            return "mip cannot model travel of agents that do several tasks at once";
        }

        if (problem.HasTransfers() && problem.Tasks.Any(t => HasCoalitionTransfer(problem, t)))
        {
            return "mip cannot model transfers from or to coalitions";
        }

        AllocationTask? fading = problem.Objective.Worth <= 0 ? null : problem.Tasks.FirstOrDefault(t => t.Decay > 0
            && t.LatestStart > SimTime.Max(t.Release, problem.Now));
        return fading is null ? null
            : $"mip cannot model worth that fades while a task waits, as that of {fading.Name} does";
    }

    /// <summary>Whether starts and ends matter, not only the assignment.</summary>
    public static bool NeedsTimes(AllocationProblem problem)
    {
        AllocationObjective o = problem.Objective;
        bool decays = o.Worth > 0 && problem.Tasks.Any(t => t.Decay > 0);

        // Whether an agent's end is the sum of its work, in any order.
        bool isLoadAlone = !problem.HasPrecedence && !problem.HasTravel && problem.Agents.All(a => a.Slots == 1)
            && problem.Tasks.All(t => !t.IsCoalition && t.KnownInputs.Count == 0 && t.Release <= problem.Now);
        return o.Tardiness > 0 || o.Response > 0 || decays || problem.HasWindows() || (o.Makespan > 0 && !isLoadAlone)
            || (o.Imbalance > 0 && problem.Tasks.Any(t => t.IsCoalition)) || (o.Distance > 0 && problem.HasTravel);
    }

    /// <summary>Rebuilds the schedule from CP-SAT's solution: each task starts as early as the order allows.</summary>
    public Assignment Rebuild(CpSolver answer)
    {
        IReadOnlyList<int> order = new PrecedenceGraph(_problem).Order();
        var table = new Timetable(_problem);
        IEnumerable<int> tasks = _begin is null
            ? order
            : order.OrderBy(t => answer.Value(_begin[t])).ThenBy(t => answer.Value(_finish![t]));
        foreach (int task in tasks)
        {
            int[] groups = [.. CrewOf(task).Where(c => answer.BooleanValue(c.Does)).Select(c => c.Group)];
            if (_problem.Tasks[task].IsCoalition)
            {
                table.TryPlace(task, [.. groups.Select(g => _groups[g][0])]);
            }
            else if (groups is [int group, ..])
            {
                (long start, int agent) = _groups[group].Min(a => (table.EarliestStart(task, a, true), a));
                table.TryPlace(task, agent, start);
            }
        }

        return table.ToAssignment(0);
    }

    /// <summary>Whether an input of a task can take time to arrive, and a coalition sends or receives it.</summary>
    private static bool HasCoalitionTransfer(AllocationProblem problem, AllocationTask task) => task.Inputs.Any(input =>
        (input.Bytes > 0 || problem.Latencies is not null)
        && (task.IsCoalition || problem.Tasks[input.Task].IsCoalition));

    /// <summary>Whether identical agents may share one capacity.</summary>
    private static bool MayGroup(AllocationProblem problem) => NeedsTimes(problem)
        && !problem.HasTravel && problem.Objective.Imbalance <= 0
        && problem.Agents.All(a => double.IsPositiveInfinity(a.Budget) && a.MaxTasks >= problem.Tasks.Count)
        && (problem.Agents.All(a => a.Slots == 1) || problem.Tasks.All(t => t is { Slots: 1, Memory: 0 }))
        && problem.Tasks.All(t => !t.IsCoalition)
        && !problem.HasTransfers();

    /// <summary>The classes of identical agents, each ascending, ordered by their first members. Swapping two agents of
    /// a class does not change the objective.</summary>
    /// <param name="problem">The problem.</param>
    /// <param name="mayDifferInFreeFrom">Whether agents that become free at different times count as identical.</param>
    private static List<List<int>> ClassesOfAlike(AllocationProblem problem, bool mayDifferInFreeFrom)
    {
        var classes = new List<List<int>>();
        bool travels = problem.HasTravel;
        for (int a = 0; a < problem.Agents.Count; a++)
        {
            List<int>? like = problem.Travel is not null
                ? null
                : classes.Find(c => IsAlike(problem, c[0], a, travels, mayDifferInFreeFrom));
            if (like is null)
            {
                classes.Add(like = []);
            }

            like.Add(a);
        }

        return classes;
    }

    private static bool IsAlike(AllocationProblem problem, int first, int second, bool travels, bool anyFreeFrom)
    {
        AllocationAgent a = problem.Agents[first];
        AllocationAgent b = problem.Agents[second];
        return a.Skills == b.Skills && a.Slots == b.Slots && a.Budget.Equals(b.Budget) && a.Load == b.Load
            && a.MaxTasks == b.MaxTasks && a.Memory == b.Memory && a.BytesPerSecond.Equals(b.BytesPerSecond)
            && problem.Latencies?.GroupOf(a.Id) == problem.Latencies?.GroupOf(b.Id)
            && (anyFreeFrom || (a.FreeFrom.SequenceEqual(b.FreeFrom) && a.MemoryUses.SequenceEqual(b.MemoryUses)))
            && (!travels || (a.Place == b.Place && a.Home == b.Home && a.Speed.Equals(b.Speed)))
            && Enumerable.Range(0, problem.Tasks.Count).All(t =>
                problem.Duration[first, t].Equals(problem.Duration[second, t])
                && problem.Cost[first, t].Equals(problem.Cost[second, t])
                && problem.Need[first, t].Equals(problem.Need[second, t])
                && problem.Tasks[t].KnownInputs.All(k => k.Agent != first && k.Agent != second));
    }

    private void AddCrew(int task, bool mustPlace)
    {
        TaskPlacement planned = _start.Placements[task];
        var crew = new List<BoolVar>();
        for (int g = 0; g < _groups.Count; g++)
        {
            if (_problem.CanDo(_groups[g][0], task))
            {
                BoolVar does = _model.NewBoolVar($"does_{g}_{task}");
                _does[g, task] = does;
                crew.Add(does);
                _model.AddHint(does, planned.IsPlaced && planned.Agents.Any(_groups[g].Contains));
            }
        }

        if (!mustPlace)
        {
            _placed[task] = _model.NewBoolVar($"placed_{task}");
            _model.AddHint(_placed[task]!, planned.IsPlaced);
        }

        if (_problem.Tasks[task].IsCoalition)
        {
            AddCover(task, _problem.Tasks[task].Demand);
        }
        else
        {
            _model.AddExactlyOne(OrUnplaced(CrewOf(task).Select(c => c.Does), task));
        }
    }

    private IEnumerable<ILiteral> OrUnplaced(IEnumerable<ILiteral> literals, int task) =>
        _placed[task] is BoolVar placed ? literals.Append(placed.Not()) : literals;

    private void AddCover(int task, SkillDemand demand)
    {
        BoolVar[] crew = [.. CrewOf(task).Select(c => c.Does)];
        foreach ((int skill, int count) in demand.Counts())
        {
            IEnumerable<BoolVar> skilled = CrewOf(task)
                .Where(c => (_problem.Agents[_groups[c.Group][0]].Skills >> skill & 1) != 0).Select(c => c.Does);
            if (count == 1)
            {
                _model.AddBoolOr(OrUnplaced(skilled, task));
            }
            else
            {
                _model.Add(LinearExpr.Sum(skilled) >= count).OnlyEnforceIf(_placed[task] ?? _model.TrueLiteral());
            }
        }

        if (demand.IsMet)
        {
            _model.AddBoolOr(OrUnplaced(crew, task));
        }

        foreach (BoolVar does in crew.Where(_ => _placed[task] is not null))
        {
            _model.AddImplication(does, _placed[task]!);
        }
    }

    private IEnumerable<(int Group, BoolVar Does)> CrewOf(int task) =>
        Enumerable.Range(0, _groups.Count).Where(g => _does[g, task] is not null).Select(g => (g, _does[g, task]!));

    private int[] TasksOf(int group) =>
        [.. Enumerable.Range(0, _problem.Tasks.Count).Where(t => _does[group, t] is not null)];

    private LinearExpr SumOf(int group, Func<int, long> weight)
    {
        int[] tasks = TasksOf(group);
        return LinearExpr.WeightedSum(tasks.Select(t => _does[group, t]!), tasks.Select(weight));
    }

    private void AddBudgets()
    {
        for (int g = 0; g < _groups.Count; g++)
        {
            int member = _groups[g][0];
            AllocationAgent agent = _problem.Agents[member];
            int[] tasks = TasksOf(g);
            if (agent.MaxTasks < tasks.Length)
            {
                _model.Add(LinearExpr.Sum(tasks.Select(t => _does[g, t]!)) <= agent.MaxTasks);
            }

            double[] needs = [.. tasks.Select(t => _problem.Need[member, t])];
            if (needs.Sum() > agent.Limit)
            {
                double? exact = IntegerScaling.Factor([.. needs, agent.Budget]);
                double factor = exact ?? 1e12 / Math.Max(1e-9, agent.Budget);
                IsNarrowed |= exact is null;
                LinearExpr used = SumOf(g, t => (long)(exact is null
                    ? Math.Ceiling(_problem.Need[member, t] * factor)
                    : Math.Round(_problem.Need[member, t] * factor)));
                _model.Add(used
                    <= (long)Math.Floor(exact is null ? agent.Limit * factor : (agent.Budget * factor) + 1e-6));
            }
        }
    }

    private void AddPrecedenceOfPlacing()
    {
        for (int t = 0; t < _placed.Length; t++)
        {
            foreach (TaskInput input in _problem.Tasks[t].Inputs.Where(i => _placed[i.Task] is not null))
            {
                _model.AddImplication(_placed[t]!, _placed[input.Task]!);
            }
        }
    }

    /// <summary>Among identical agents, none gets its first task before the previous agent has one.</summary>
    private void AddSymmetryBreaking()
    {
        long size = (long)_problem.Tasks.Count * _problem.Tasks.Count * _problem.Agents.Count;
        if (_groups.Count < _problem.Agents.Count || size > 2_000_000)
        {
            return;
        }

        foreach (List<int> alike in ClassesOfAlike(_problem, false))
        {
            for (int i = 1; i < alike.Count; i++)
            {
                foreach (int task in TasksOf(alike[i]))
                {
                    _model.AddBoolOr([_does[alike[i], task]!.Not(), .. Enumerable.Range(0, task)
                        .Select(u => _does[alike[i - 1], u]).OfType<BoolVar>()]);
                }
            }
        }
    }
}
