using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Audits;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Crews.Runs;

/// <summary>Checks a crew's work against its shifts and absences, and recomputes its metrics. The schedule violations
/// that <see cref="CrewMonitor"/> found are reported as findings too.</summary>
/// <param name="tasks">The scenario, and which task a part belongs to.</param>
internal sealed class CrewAudit(CrewTaskTable tasks) : RunAudit
{
    private const string Shifts = "shifts";
    private const int MaxReasons = 3;

    private readonly List<WorkCommitted> _work = [];
    private readonly Dictionary<int, int> _parts = [];
    private readonly LostAgents _lost = new();
    private readonly WorkAudit _allWork = new(tasks);
    private SimTime? _changed;

    public override IReadOnlyList<string> Rules => ["windows", "capacities", "precedence", "travel", Shifts];

    private CrewPlan Plan => tasks.Plan;

    public override void OnScenarioChanged(SimTime at) => _changed = at;

    public override void OnEvent(in EventRecord record)
    {
        _lost.OnEvent(record);
        _allWork.OnEvent(record);
        if (record.Event is WorkCommitted work)
        {
            _work.Add(work);
        }
        else if (record.Event is TaskSplit split)
        {
            _parts[tasks.WholeOf(split.Task.Number)] = split.Parts;
        }
    }

    public override IEnumerable<AuditFinding> Conclude(RunResult result) =>
    [
        .. (result.Reader<CrewMonitor>()?.Violations ?? []).Select(broken => new AuditFinding(
            broken.Law switch { "window" => "windows", "capacity" => "capacities", var law => law },
            broken.Conversation!, $"on {result.AgentNames[broken.Agent.Index]}: {broken.Message}", broken.Time)),
        .. CheckLedger(result.Ledger), .. _allWork.Findings(_changed ?? SimTime.Zero, result.Metrics.At),
        .. RepeatedOperations(), .. Calendar(result.Simulation.Faults),

        // Check the totals only if there was no fork, since a fork may have changed prices and slots.
        .. _changed is null ? Totals(result) : [],
    ];

    /// <summary>Explains why tasks were not done, in more detail than the dispatcher, which only knows that it found no
    /// agent.</summary>
    public override IEnumerable<TaskCause> Causes(RunResult result) =>
        MissingSkills(result).Concat(TooFewSkilled(result)).Concat(Ineligible(result))
            .Concat(Plan.HasPeers || _lost.IsEmpty ? [] : Stranded(result))
            .Concat(GivenUpDespiteDoneInput(result)).DistinctBy(static cause => cause.Task);

    /// <summary>The causes for tasks that the dispatcher gave up for a missing input, although that input was done and
    /// the dispatcher had not heard of it.</summary>
    private IEnumerable<TaskCause> GivenUpDespiteDoneInput(RunResult result)
    {
        foreach (TaskRecord task in result.Ledger.Tasks.Where(static task => task.State == TaskState.Failed))
        {
            foreach (TaskInput input in Plan.Whole.Tasks[tasks.WholeOf(task.Id.Number)].Inputs)
            {
                if (result.Ledger.Find(new TaskId(tasks.NumberOf(input.Task))) is { State: TaskState.Done } done
                    && task.Why == new Reason(ReasonCode.InputNotDone, done.Name))
                {
                    string cause = $"the dispatcher had not heard in time that {done.Name} was done";
                    yield return new TaskCause(task.Id, cause);
                }
            }
        }
    }

    /// <summary>The causes for open tasks that only lost agents could do, and for the tasks that depend on those.
    /// </summary>
    private IEnumerable<TaskCause> Stranded(RunResult result)
    {
        ILookup<int, TaskRecord> open = result.Ledger.Tasks.Where(task => !task.IsFinal)
            .ToLookup(task => tasks.WholeOf(task.Id.Number));
        var causes = new SortedDictionary<int, string>();
        foreach (int whole in open.Select(parts => parts.Key))
        {
            if (_lost.CauseFor(NeededFor(whole), result) is string cause)
            {
                causes[whole] = cause;
            }
        }

        var stuck = new Queue<int>(causes.Keys);
        while (stuck.TryDequeue(out int input))
        {
            string cause = $"waited for {Plan.Whole.Tasks[input].Name}, which was not done";
            foreach (int successor in tasks.SuccessorsOf(input))
            {
                if (causes.TryAdd(successor, cause))
                {
                    stuck.Enqueue(successor);
                }
            }
        }

        return causes.SelectMany(cause => open[cause.Key].Select(task => new TaskCause(task.Id, cause.Value)));
    }

    /// <summary>The agents that can do a task. If the surviving agents lack a required skill, only the agents that have
    /// a missing skill.</summary>
    private AgentId[] NeededFor(int whole)
    {
        AllocationAgent[] able = [.. Plan.Whole.Agents.Where((_, agent) => Plan.Whole.CanDo(agent, whole))];
        ulong missing = Plan.Whole.Tasks[whole].Demand.Less(able.Where(agent => !_lost.Contains(agent.Id))).Skills;
        return [.. able.Where(agent => missing == 0 || (agent.Skills & missing) != 0).Select(agent => agent.Id)];
    }

    private IEnumerable<TaskCause> MissingSkills(RunResult result) =>
        from task in result.Ledger.Tasks
        where task.State is not (TaskState.Done or TaskState.Cancelled)
        let whole = Plan.Whole.Tasks[tasks.WholeOf(task.Id.Number)]
        let missing = Plan.Whole.Agents.Aggregate(whole.Skills, static (rest, agent) => rest & ~agent.Skills)
        where missing != 0 || (!whole.IsCoalition && Plan.Whole.Agents.All(a => (whole.Skills & ~a.Skills) != 0))
        select new TaskCause(task.Id, "every agent lacks the skill " + (missing != 0
            ? string.Join(" and ", Plan.SkillsOf(missing))
            : string.Join(" or ", Plan.SkillsOf(whole.Skills))));

    private IEnumerable<TaskCause> TooFewSkilled(RunResult result) =>
        from task in result.Ledger.Tasks
        where task.State is not (TaskState.Done or TaskState.Cancelled)
        let demand = Plan.Whole.Tasks[tasks.WholeOf(task.Id.Number)].Demand
        where demand.HasRepeats
        let missing = demand.Less(Plan.Whole.Agents)
        where !missing.IsMet
        select new TaskCause(
            task.Id, $"too few agents have the skill {string.Join(" and ", Plan.SkillsOf(missing.Skills))}");

    /// <summary>The causes for tasks for which no agent is eligible. A central plan asks nobody, so no refusal tells
    /// them.</summary>
    private IEnumerable<TaskCause> Ineligible(RunResult result) =>
        from task in result.Ledger.Tasks
        where task.State is not (TaskState.Done or TaskState.Cancelled)
        let whole = tasks.WholeOf(task.Id.Number)
        let agents = Plan.Whole.Agents.Index()
        where agents.All(agent => !Plan.Whole.CanDo(agent.Index, whole))
        let byReason = agents.GroupBy(agent => CrewScenarioFacts.Why(Plan, agent.Index, whole)!.Detail).ToArray()
        select new TaskCause(task.Id, byReason is [var all]
            ? $"every agent {all.Key.Text}"
            : "no agent can do it: " + string.Join("; ", byReason.Take(MaxReasons).Select(
                static same => $"{same.First().Item.Name} {same.Key.Text}")));

    private IEnumerable<AuditFinding> CheckLedger(TaskLedger ledger)
    {
        HashSet<TaskId> worked = [.. _work.Select(work => work.Task)];
        bool[] isListed = new bool[Plan.Whole.Tasks.Count];
        foreach (TaskRecord task in ledger.Tasks)
        {
            isListed[tasks.WholeOf(task.Id.Number)] = true;
            if (task.State == TaskState.Done && !worked.Contains(task.Id))
            {
                yield return new(AuditFinding.Tasks, task.Name, "counts as done without the work for it", task.EndedAt);
            }
        }

        foreach (AllocationTask task in Plan.Whole.Tasks.Where((_, index) => !isListed[index]))
        {
            yield return new(AuditFinding.Tasks, task.Name, "is missing from the run");
        }
    }

    /// <summary>Reports an operation that two machines did on the same part. Data may be computed twice, but a physical
    /// part exists only once.</summary>
    private IEnumerable<AuditFinding> RepeatedOperations() =>
        from work in Plan.AreInputsData ? [] : _work
        group work by work.Task into same
        where same.DistinctBy(static work => work.Team[0]).Count() > 1
        select new AuditFinding(
            AuditFinding.Tasks, tasks.NameOf(same.Key.Number), "is done to one part by two machines", same.Last().End);

    private IEnumerable<AuditFinding> Calendar(IReadOnlyList<Fault> faults)
    {
        ILookup<int, PlannedAbsence> absences = Plan.Absences.ToLookup(away => away.Agent);
        HashSet<int> uneven = [.. faults.OfType<Fault.SlowDown>().Select(slow => CrewAgents.PlaceOf(slow.Agent))];
        foreach (WorkCommitted work in _work.Where(work => _changed is null || work.Start >= _changed))
        {
            int task = tasks.WholeOf(work.Task.Number);
            int agent = work.Team[0];
            long worked = Worked(task, work.Start, work.End);
            double needed = Plan.Whole.Duration[agent, task];
            if (worked < (work.End - work.Start).Micros && worked + 1 < needed && !uneven.Contains(agent))
            {
                yield return new(Shifts, tasks.NameOf(work.Task.Number), "does not pause between shifts", work.End);
            }

            foreach (PlannedAbsence away in absences[agent])
            {
                var from = SimTime.Max(work.Start, away.From);
                if (Worked(task, from, SimTime.Min(work.End, away.Until)) is var overlap and > 0)
                {
                    yield return new(
                        Shifts, tasks.NameOf(work.Task.Number),
                        $"takes {new SimDuration(overlap).InWords()} of the maintenance of "
                        + Plan.Whole.Agents[agent].Name,
                        from, IsDelay: work.Start < away.From && (worked > needed + 1 || uneven.Contains(agent)));
                }
            }
        }
    }

    private IEnumerable<AuditFinding> Totals(RunResult result)
    {
        double span = result.Metrics.Find(CrewMetrics.MakespanSeconds) ?? 0;
        double cost = 0;
        double last = 0;

        // An agent that restarts from a checkpoint may commit the same work again.
        foreach (WorkCommitted work in _work.DistinctBy(work => (work.Task, work.Start, work.Team[0])))
        {
            if (result.Ledger.Find(work.Task) is not { State: TaskState.Done } done)
            {
                continue;
            }

            int task = tasks.WholeOf(work.Task.Number);
            last = Math.Max(last, (SimTime.Min(done.EndedAt, work.End) - Plan.Opening).Seconds);
            double share = 0;
            if (!Plan.IsProfit)
            {
                share = 1.0 / _parts.GetValueOrDefault(task, 1);
            }
            else if (work.End == done.EndedAt && work.Team.Contains(CrewAgents.PlaceOf(done.Holder)))
            {
                share = -1;
            }

            foreach (int agent in work.Team)
            {
                cost += share * (Plan.WrittenCost ?? Plan.Whole.Cost)[agent, task];
            }
        }

        WorkAudit.Interval[] all = [.. _allWork.Intervals(result.Metrics.At)];
        double busy = all.Sum(work => SlotSeconds(work, Plan.Opening + SimDuration.FromSeconds(span))
            * work.Team.Sum(agent => 1.0 / Plan.Whole.Agents[agent].Slots));
        if (Plan.Prices.Count > 0)
        {
            cost = all.Sum(work => SlotSeconds(work, SimTime.Never) * Plan.Prices[work.Team[0]]);
        }

        // The makespan includes the agents' trips home, so with travel it may exceed the end of the last task.
        return
        [
            .. Total(result, CrewMetrics.MakespanSeconds, Plan.Whole.HasTravel ? Math.Max(span, last) : last, 1e-3),
            .. Total(result, CrewMetrics.Cost, cost, 1e-6 * (1 + Math.Abs(cost))),
            .. Total(result, CrewMetrics.Utilisation.Mean, busy / span / Plan.Whole.Agents.Count, 1e-4),
        ];
    }

    private double SlotSeconds(WorkAudit.Interval work, SimTime until) => tasks[work.Task].Slots
        * (Math.Max(0, Worked(tasks.WholeOf(work.Task), work.From, SimTime.Min(work.Until, until))) / 1e6);

    /// <summary>The working time on a task between two instants, in microseconds, without its pauses between shifts.
    /// </summary>
    private long Worked(int task, SimTime from, SimTime until)
    {
        if (Plan.Shifts is not { } shifts || Plan.Pausing.Count == 0 || !Plan.Pausing[task])
        {
            return (until - from).Micros;
        }

        long first = (from - Plan.Opening).Micros;
        long last = (until - Plan.Opening).Micros;
        long sum = 0;
        for (long period = first - (first % shifts.Every.Micros); period < last; period += shifts.Every.Micros)
        {
            foreach (Shift shift in shifts.Open)
            {
                long opens = period + shift.From.Micros;
                sum += Math.Max(0, Math.Min(last, opens + shift.For.Micros) - Math.Max(first, opens));
            }
        }

        return sum;
    }
}
