using System.Globalization;
using TaskSwarm.Crews;
using TaskSwarm.Crews.Runs;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios.Import;
using static System.FormattableString;

namespace TaskSwarm.Workflow.Runs;

/// <summary>
/// The Gantt chart of a workflow: one row per core, colours by the kind of task, and a separate colour for lost work.
/// </summary>
internal sealed class WorkflowPicture(IReadOnlyList<PlannedTask> tasks, IReadOnlyList<PlannedJob> jobs)
{
    // With more rows than this the chart has one row per unit, regardless of its cores.
    private const int MaxRows = 250;

    /// <summary>The kinds in jobs follow the alphabet, since the order of jobs may depend on the seed. Single tasks
    /// come last, so that one which a fork adds changes no colour.</summary>
    private readonly Dictionary<string, int> _colours = jobs
        .SelectMany(job => Enumerable.Range(job.FirstTask, job.Tasks)).Select(task => KindOf(tasks[task]))
        .Distinct().Order(StringComparer.Ordinal).Union(tasks.Select(KindOf))
        .Index().ToDictionary(kind => kind.Item, kind => kind.Index);

    public RunPlot Of(string name, CrewPlan plan, IEnumerable<UnitWork> all, IReadOnlyList<Moment> moments)
    {
        var use = new CoreUse(plan);
        bool byCore = use.Cores <= MaxRows;
        GanttBar[] bars =
        [
            .. use.Assign(all).SelectMany(w => byCore ? w.Cores : [w.Work.Unit], (w, row) => BarOf(w.Work, row)),
        ];
        string[] rows = byCore
            ? [.. plan.Whole.Agents.SelectMany(RowsOf)]
            : [.. plan.Whole.Agents.Select(a => a.Name)];
        return new RunPlot(name, [new GanttPanel(byCore ? "Cores" : "Units", rows, bars, moments)]);
    }

    public GanttBar BarOf(UnitWork work, int row)
    {
        string kind = KindOf(tasks[work.Task]);
        string name = tasks[work.Task].Name;
        return work.IsLost
            ? new(row, work.Start.Seconds, work.End.Seconds, ActivityType.Lost, name)
            : new(row, work.Start.Seconds, work.End.Seconds, kind, name) { Colour = _colours[kind] };
    }

    /// <summary>The kind of a task, derived from its name: the part before an underscore, a dot or a trailing
    /// number.</summary>
    public static string KindOf(string name)
    {
        string first = name.Split('_', '.')[0];
        string kind = first.TrimEnd("0123456789".ToCharArray()).TrimEnd('-');
        return kind.Length > 0 ? kind : name;
    }

    private static string KindOf(PlannedTask task) => KindOf(task.Declared.Name.Value);

    private static IEnumerable<string> RowsOf(AllocationAgent unit) => unit.Slots == 1
        ? [unit.Name]
        : Enumerable.Range(1, unit.Slots).Select(core => Invariant($"{unit.Name}/{core}"));
}

/// <summary>Work on a unit, completed or lost. Task and part are as in <see cref="CrewExecution"/>.</summary>
internal readonly record struct UnitWork(int Task, int Part, int Unit, SimTime Start, SimTime End, bool IsLost);

/// <summary>
/// Assigns work to cores. Events only name units, so it takes the lowest free cores; a unit never runs more work than
/// it has cores for.
/// </summary>
internal sealed class CoreUse
{
    private readonly AllocationProblem _whole;
    private readonly int[] _first;

    public CoreUse(CrewPlan plan)
    {
        _whole = plan.Whole;
        _first = new int[_whole.Agents.Count + 1];
        for (int unit = 1; unit < _first.Length; unit++)
        {
            _first[unit] = _first[unit - 1] + _whole.Agents[unit - 1].Slots;
        }
    }

    /// <summary>Total number of cores, numbered unit by unit.</summary>
    public int Cores => _first[^1];

    /// <summary>The cores of each piece of work, by start time.</summary>
    public IEnumerable<(UnitWork Work, IReadOnlyList<int> Cores)> Assign(IEnumerable<UnitWork> all)
    {
        long[] freeFrom = new long[Cores];
        foreach (UnitWork work in all.OrderBy(w => w.Start).ThenBy(w => w.End).ThenBy(w => w.Task).ThenBy(w => w.Part))
        {
            var cores = new List<int>();
            int wanted = _whole.Tasks[work.Task].Slots;
            for (int core = _first[work.Unit]; core < _first[work.Unit + 1] && cores.Count < wanted; core++)
            {
                if (freeFrom[core] <= work.Start.Micros)
                {
                    freeFrom[core] = work.End.Micros;
                    cores.Add(core);
                }
            }

            yield return (work, cores);
        }
    }
}

/// <summary>
/// The executed schedule in the format of the public checker for task graphs: each core is a processor, numbered unit
/// by unit in the order of the scenario. The checker knows neither multi-core nor divisible tasks: a task on several
/// cores is listed at the first of them, and each part of a split task is an entry <c>task/part</c>.
/// </summary>
internal static class CheckerPlan
{
    /// <summary>The plan, with seconds from the opening.</summary>
    public static string Write(CrewPlan plan, IReadOnlyList<PlannedTask> tasks, IEnumerable<UnitWork> done)
    {
        var use = new CoreUse(plan);
        IEnumerable<string> entries = use.Assign(done).Select(w => string.Create(
            CultureInfo.InvariantCulture,
            $"  {{\"task\": {NameOf(tasks[w.Work.Task], w.Work.Part)}, \"processor\": {w.Cores[0]}, "
            + $"\"start\": {(w.Work.Start - plan.Opening).Seconds}, "
            + $"\"unit\": {ImportText.Quoted(plan.Whole.Agents[w.Work.Unit].Name)}}}"));
        return Invariant($"{{\"processors\": {use.Cores}, \"schedule\": [\n{string.Join(",\n", entries)}\n]}}\n");
    }

    private static string NameOf(PlannedTask task, int part)
    {
        string name = task.Declared.Id ?? task.Name;
        return ImportText.Quoted(part == 0 ? name : Invariant($"{name}/{part}"));
    }
}
