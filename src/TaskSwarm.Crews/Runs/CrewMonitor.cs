using TaskSwarm.Crews.Recovery;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Monitors;
using TaskSwarm.Kernel.Time;
using static System.FormattableString;

namespace TaskSwarm.Crews.Runs;

/// <summary>Checks the execution of a crew against the constraints of its plan: slots, skills, budgets, task limits,
/// time windows, inputs and their transfers, durations and travel. It runs at the end: slots, skills, travel, durations
/// and inputs are checked for all successful work, the rest only for the executions whose results were accepted.
/// </summary>
/// <param name="log">The record of the execution; it must precede this monitor in the list of readers.</param>
/// <param name="faults">The scenario's faults: some speed agents up.</param>
internal sealed class CrewMonitor(CrewLog log, IReadOnlyList<Fault> faults) : IRunMonitor
{
    private const string Capacity = "capacity";
    private const string Precedence = "precedence";
    private const string Window = "window";
    private const string Travel = "travel";

    private readonly ViolationList _violations = new();
    private readonly SortedDictionary<int, double> _fastest = [];
    private SimTime _since;

    /// <inheritdoc/>
    public IReadOnlyList<Violation> Violations => _violations;

    internal CrewLog Log => log;

    private AllocationProblem Whole => log.Plan.Whole;

    /// <inheritdoc/>
    public void OnEvent(in EventRecord record)
    {
    }

    /// <inheritdoc/>
    public void OnScenarioChanged(SimTime at) => _since = at;

    /// <inheritdoc/>
    public void Report(MetricSet metrics) => Check(log.Worked, log.Done);

    internal void Check(IReadOnlyList<CrewExecution> worked, IReadOnlyList<CrewExecution> done)
    {
        foreach (Fault.SlowDown fault in faults.OfType<Fault.SlowDown>().Where(static f => f.Factor > 1))
        {
            int agent = CrewAgents.PlaceOf(fault.Agent);
            _fastest[agent] = _fastest.GetValueOrDefault(agent, 1) * fault.Factor;
        }

        CheckInputs(worked);
        ILookup<int, DivisibleTask> divisible = log.Plan.Divisible.ToLookup(d => d.Task);
        foreach (CrewExecution execution in worked)
        {
            CheckTeam(execution);
            CheckLength(execution, divisible[execution.Task].FirstOrDefault());
        }

        foreach (CrewExecution execution in done)
        {
            CheckWindow(execution);
        }

        ILookup<int, CrewExecution> workedBy = CrewLog.ByAgent(worked);
        ILookup<int, CrewExecution> doneBy = CrewLog.ByAgent(done);
        for (int agent = 0; agent < Whole.Agents.Count; agent++)
        {
            CrewExecution[] own = [.. workedBy[agent].OrderBy(w => w.Start).ThenBy(w => w.End).ThenBy(w => w.Task)];
            CheckSlots(agent, own);
            CheckWays(agent, own);
            CheckBounds(agent, doneBy[agent]);
        }
    }

    private void CheckInputs(IReadOnlyList<CrewExecution> worked)
    {
        // A task may be executed twice; consumers of the first output are not affected by the second execution.
        ILookup<(int Task, int Part), CrewExecution> made = worked.ToLookup(w => (w.Task, w.Part));
        foreach (CrewExecution execution in worked)
        {
            foreach (TaskInput input in Whole.Tasks[execution.Task].Inputs)
            {
                int makers = log.Parts.GetValueOrDefault(input.Task, 0);
                int first = makers == 0 ? 0 : 1;
                double bytes = input.Bytes / Math.Max(1, makers) / PartsOf(execution);
                for (int part = first; part <= makers; part++)
                {
                    CheckInput(execution, input.Task, bytes, [.. made[(input.Task, part)]]);
                }
            }
        }
    }

    private void CheckInput(CrewExecution execution, int input, double bytes, CrewExecution[] makers)
    {
        string maker = Whole.Tasks[input].Name;
        if (makers.Length == 0)
        {
            Add(Precedence, execution, $"started although {maker} never finished");
            return;
        }

        SimTime end = makers.Min(static m => m.End);
        if (execution.Start < end)
        {
            Add(Precedence, execution, $"started before {maker} finished at {end}");
            return;
        }

        foreach (int agent in execution.Agents)
        {
            // Assumes that the input comes from the store, which has the fastest link.
            SimTime here = end + new SimDuration(Whole.TransferMicros(-1, agent, bytes));
            foreach (CrewExecution own in makers.Where(m => m.Agents.Contains(agent)))
            {
                here = SimTime.Min(here, own.End);
            }

            if (execution.Start < here && end >= _since)
            {
                Add(Precedence, execution, $"started before the output of {maker} could arrive at {here}", agent);
            }
        }
    }

    private void CheckTeam(CrewExecution execution)
    {
        AllocationTask task = Whole.Tasks[execution.Task];
        foreach (int agent in execution.Agents.Where(a => !IsAble(a, execution.Task)))
        {
            Add(Capacity, execution, "done by an agent that cannot do it", agent);
        }

        if (task.IsCoalition && !Whole.LackOf(execution.Agents.Distinct(), execution.Task).IsMet)
        {
            Add(Capacity, execution, "done without a required skill");
        }

        if (execution.Agents.Count > 1
            && (!task.IsCoalition || execution.Agents.Distinct().Count() < execution.Agents.Count))
        {
            Add(Capacity, execution, "done by too many agents");
        }
    }

    /// <summary>Whether an agent has the skills and slots for a task. Budgets are ignored, since a part uses less
    /// budget than the whole task.</summary>
    private bool IsAble(int agent, int task)
    {
        AllocationTask t = Whole.Tasks[task];
        ulong common = Whole.Agents[agent].Skills & t.Skills;
        return (t.IsCoalition ? t.Skills == 0 || common != 0 : common == t.Skills)
            && Whole.Agents[agent].Slots >= t.Slots && double.IsFinite(Whole.Duration[agent, task]);
    }

    private void CheckLength(CrewExecution execution, DivisibleTask? divisible)
    {
        CheckpointModel? checkpoint = log.Plan.Recoveries.ElementAtOrDefault(execution.Task).Checkpoint;
        double left = 1 - (log.AttemptOf(execution)?.RestoredShare ?? 0);
        foreach (int agent in execution.Agents.Where(a => double.IsFinite(Whole.Duration[a, execution.Task])))
        {
            double planned = Whole.Duration[agent, execution.Task];
            double whole = (checkpoint?.ComputingIn((long)planned) ?? planned) / PartsOf(execution);
            double computing = left * (whole + (divisible?.Overhead.Micros ?? 0));
            double least = (checkpoint?.AddTo((long)computing) ?? computing) / _fastest.GetValueOrDefault(agent, 1);
            if ((execution.End - execution.Start).Micros < Math.Floor(least))
            {
                Add(Window, execution, $"done in {execution.End - execution.Start}, faster than possible", agent);
            }
        }
    }

    private void CheckWindow(CrewExecution execution)
    {
        AllocationTask task = Whole.Tasks[execution.Task];
        var earliest = SimTime.Max(task.Release, log.Plan.Opening);
        if (execution.Start < earliest)
        {
            Add(Window, execution, $"started before its release at {earliest}");
        }

        if (log.Plan.Shifts is { } shifts && execution.Agents.Count == 1
            && shifts.FirstFrom(execution.Start, log.Plan.Opening) > execution.Start)
        {
            Add(Window, execution, "started between two shifts");
        }

        if (execution.Start > task.LatestStart)
        {
            Add(Window, execution, $"started after its latest start at {task.LatestStart}");
        }

        if (execution.End > task.Deadline)
        {
            Add(Window, execution, $"finished after its deadline at {task.Deadline}", at: execution.End);
        }
    }

    /// <summary>Slot use only rises when a task starts, so checking those instants is sufficient.</summary>
    private void CheckSlots(int agent, CrewExecution[] own)
    {
        int slots = Whole.Agents[agent].Slots;
        var running = new List<CrewExecution>();
        int used = 0;
        foreach (CrewExecution execution in own)
        {
            AllocationTask task = Whole.Tasks[execution.Task];
            used -= running.Where(r => r.End <= execution.Start).Sum(r => Whole.Tasks[r.Task].Slots);
            running.RemoveAll(r => r.End <= execution.Start);
            if (execution.End == execution.Start)
            {
                continue;
            }

            running.Add(execution);
            used += task.Slots;
            if (used > slots)
            {
                Add(Capacity, execution, $"uses {used} of {slots} slots", agent);
            }
        }
    }

    private void CheckWays(int agent, CrewExecution[] own)
    {
        double speed = _fastest.GetValueOrDefault(agent, 1);
        (int Task, SimTime Until) last = (-1, log.Plan.Opening);
        foreach (CrewExecution execution in own)
        {
            if (Whole.Tasks[execution.Task].Place is null && Whole.Travel is null)
            {
                continue;
            }

            long way = (long)(Whole.TravelMicros(agent, last.Task, execution.Task) / speed);
            SimTime there = last.Until + new SimDuration(way);
            if (way > 0 && execution.Start < there && last.Until >= _since)
            {
                Add(Travel, execution, $"started before the agent could arrive at {there}", agent);
            }

            last = (execution.Task, way > 0 ? execution.End : SimTime.Max(last.Until, execution.End));
        }
    }

    private void CheckBounds(int agent, IEnumerable<CrewExecution> done)
    {
        AllocationAgent a = Whole.Agents[agent];
        double used = 0;
        int count = 0;
        foreach (CrewExecution execution in done)
        {
            used += Whole.Need[agent, execution.Task] / PartsOf(execution);
            count++;
            if (used > a.Limit)
            {
                Add(Capacity, execution, Invariant($"uses {used} of a budget of {a.Budget}"), agent);
            }

            if (count > a.MaxTasks)
            {
                Add(Capacity, execution, Invariant($"does {count} tasks; the limit is {a.MaxTasks}"), agent);
            }
        }
    }

    private int PartsOf(CrewExecution execution) => log.Parts.GetValueOrDefault(execution.Task, 1);

    /// <summary>Records a violation. By default it is attributed to the execution's first agent and start time.
    /// </summary>
    private void Add(string law, CrewExecution execution, string message, int? agent = null, SimTime? at = null)
    {
        // Ignore violations before the last fork, when speeds, durations and windows may have been different.
        if ((at ??= execution.Start) >= _since)
        {
            AgentId id = Whole.Agents[agent ?? execution.Agents[0]].Id;
            _violations.Add(new Violation(law, at.Value, id, Whole.Tasks[execution.Task].Name, message));
        }
    }
}
