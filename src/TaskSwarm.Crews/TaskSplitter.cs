using TaskSwarm.Crews.Runs;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Crews;

/// <summary>
/// Decides the number of parts of a divisible task: as many as idle slots can run at once, times a learned granularity
/// factor. The factor rises if slots were idle while parts ran, and falls if overhead took too much of the work. Each
/// family of tasks has its own factor, since the right granularity depends on the work.
/// </summary>
/// <remarks>Tasks whose names differ only in a final number are one family, and so are the jobs of one
/// template.</remarks>
internal sealed class TaskSplitter(CrewState crew)
{
    private const double TooIdle = 0.2;
    private const double TooMuchOverhead = 0.1;
    private const double Step = 1.5;

    private readonly SortedDictionary<string, double> _grains = new(StringComparer.Ordinal);

    /// <summary>The number of parts for a task of the plan; 1 if it is not divisible.</summary>
    public int PartsFor(AgentContext context, int whole)
    {
        if (crew.Tasks.DivisibleOf(whole) is not DivisibleTask divisible)
        {
            return 1;
        }

        int idle = Places(whole, a => Math.Max(0, crew.Plan.Whole.Agents[a].Slots - SlotsInUse(a)));
        double grain = _grains.GetValueOrDefault(divisible.Family, 1);
        int parts = (int)Math.Clamp(
            Math.Round(Math.Max(1, idle) * grain), divisible.LeastParts, divisible.GreatestParts);
        context.Emit(new TaskSplit(new TaskId(crew.Tasks.NumberOf(whole)), parts, idle, grain));
        return parts;
    }

    /// <summary>Updates the granularity factor when the last part of a task is done.</summary>
    public void Learn(AgentContext context, int task)
    {
        int whole = crew.Tasks.WholeOf(task);
        if (crew.Tasks.DivisibleOf(whole) is not DivisibleTask divisible || !crew.IsDone(whole))
        {
            return;
        }

        IReadOnlyList<int> parts = crew.PartsOf(whole);
        SimTime first = SimTime.Never;
        SimTime last = SimTime.Zero;
        long work = 0;
        foreach (int part in parts)
        {
            TaskProgress progress = crew[part];
            var start = SimTime.Min(progress.Start, progress.End);
            first = SimTime.Min(first, start);
            last = SimTime.Max(last, progress.End);
            work += (progress.End - start).Micros;
        }

        int able = Places(whole, a => crew.Plan.Whole.Agents[a].Slots);
        double span = (double)(last - first).Micros * able * crew.Tasks[task].Slots;
        double idle = span > 0 ? Math.Clamp(1 - (BusyMicros(whole, first, last) / span), 0, 1) : 0;
        double overhead = work > 0
            ? Math.Clamp((double)divisible.Overhead.Micros * parts.Count / work, 0, 1)
            : 0;
        context.Emit(new SplitJudged(new TaskId(crew.Tasks.NumberOf(whole)), parts.Count, idle, overhead));
        double grain = _grains.GetValueOrDefault(divisible.Family, 1);
        if (overhead > TooMuchOverhead)
        {
            _grains[divisible.Family] = Math.Max(1.0 / 64, grain / Step);
        }
        else if (idle > TooIdle)
        {
            _grains[divisible.Family] = Math.Min(64, grain * Step);
        }
    }

    /// <summary>The number of parts of a task that can run at once, given the slots of each agent.</summary>
    private int Places(int whole, Func<int, int> slotsOf)
    {
        AllocationTask task = crew.Plan.Whole.Tasks[whole];
        long ByMemory(int agent) =>
            task.Memory == 0 ? int.MaxValue : crew.Plan.Whole.Agents[agent].Memory / task.Memory;
        return crew.Tasks.Abilities.AbleFor(whole).Where(crew.IsUp)
            .Sum(agent => (int)Math.Min(slotsOf(agent) / task.Slots, ByMemory(agent)));
    }

    private int SlotsInUse(int agent) => crew.CurrentOf(agent).Sum(task => crew.Tasks[task].Slots);

    /// <summary>
    /// The slot-microseconds in use between two instants, on agents that can do parts of a task. All their work counts:
    /// an agent that is busy with another task is not idle.
    /// </summary>
    private double BusyMicros(int whole, SimTime from, SimTime until)
    {
        double busy = 0;
        for (int task = 0; task < crew.Tasks.Count; task++)
        {
            TaskProgress progress = crew[task];
            if (progress.Phase is not TaskPhase.Done and not TaskPhase.Running)
            {
                continue;
            }

            SimTime end = progress.Phase == TaskPhase.Done ? progress.End : until;
            long micros = (SimTime.Min(end, until).Micros - SimTime.Max(progress.Start, from).Micros)
                * crew.Tasks[task].Slots;
            int able = progress.Team.Count(a => crew.Plan.Whole.CanDo(a, whole));
            busy += Math.Max(0, micros) * able;
        }

        return busy;
    }
}
