using TaskSwarm.Crews.Agents;
using TaskSwarm.Crews.Runs;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Forks;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Crews.Forks;

internal sealed class CrewForkPolicy(CrewPlan plan) : ForkPolicy
{
    public override ForkLists Lists => plan.Lists!;

    private CrewPlan Plan => plan;

    public override Revision? Compare(ForkPoint fork) => new CrewForkComparer(
        new CrewTaskTable(((CrewForkPolicy)fork.ParentPolicy).Plan), new CrewTaskTable(plan), fork).Make();

    public override void Inform(
        IReadOnlyList<IRunReader> readers, IReadOnlyList<(SimTime Until, ForkPolicy Policy)> past)
    {
        foreach (CrewMonitor monitor in readers.OfType<CrewMonitor>())
        {
            monitor.Log.Periods = new(plan, [.. past.Select(part => (part.Until, ((CrewForkPolicy)part.Policy).Plan))]);
        }
    }
}

/// <summary>
/// Finds what a fork changes for a crew, and refuses changes to the past. Queues depend on each other, and most
/// strategies never reorder them, so after any change all tasks that have not begun are reallocated.
/// </summary>
internal sealed class CrewForkComparer(CrewTaskTable before, CrewTaskTable after, ForkPoint fork)
{
    private readonly WorkerAgent[] _workers = WorkersOf(fork.Parent);
    private bool? _changesDrawnWork;

    private CrewPlan Old => before.Plan;

    private CrewPlan New => after.Plan;

    /// <summary>The tasks whose start a worker has fixed, which the ledger may not know yet.</summary>
    private HashSet<int> Starting => field ??=
    [
        .. _workers.Where((worker, a) => !worker.IsBroken && fork.Parent.Cells[a + 1].Status == AgentStatus.Up)
            .SelectMany(worker => worker.Jobs).Where(job => job.HasStart).Select(job => job.Task),
    ];

    /// <summary>
    /// One agent of each type whose rates are unchanged. If a task's duration or cost differs on such an agent, then
    /// the task itself has changed.
    /// </summary>
    private int[] Witnesses => field ??=
    [
        .. Enumerable.Range(0, _workers.Length).Where(HasSameRates).DistinctBy(a =>
            Old.AgentTypes.Count > 0 && New.AgentTypes.Count > 0 ? (Old.AgentTypes[a], New.AgentTypes[a]) : (a, a)),
    ];

    public Revision? Make()
    {
        if (Old.Opening != New.Opening && SimTime.Min(Old.Opening, New.Opening) < fork.Now)
        {
            throw ForkPoint.ChangeOfPast("moves the end of the planning");
        }

        if (Old.DispatcherPlace != New.DispatcherPlace)
        {
            throw ForkPoint.ChangeOfPast("moves the dispatcher from where it was set up");
        }

        int[] announced = [.. Enumerable.Range(0, before.Count).Where(task => fork.Find(task) is not null)];
        int changes = Enumerable.Range(0, _workers.Length).Count(CheckAgent) + announced.Count(CheckTask);
        if (!CheckCalendar() && changes == 0 && New.Whole.Agents.Count == _workers.Length
            && New.Cancelled.SetEquals(Old.Cancelled) && New.Retired.SetEquals(Old.Retired)
            && ((Old.HasDefaultObjective && New.HasDefaultObjective) || Old.Whole.Objective == New.Whole.Objective))
        {
            return null;
        }

        SortedSet<int> open = [.. announced.Where(task => !HasBegun(task))];
        return new Revision(open, branch =>
        {
            branch.RemovePending(e => e.Payload is Join join && open.Contains(join.Task));
            (branch.Cells[0].Agent as DispatcherAgent)?.Revise(open);
            foreach ((int a, WorkerAgent worker) in WorkersOf(branch).Take(_workers.Length).Index())
            {
                worker.Revise(open);
                Rescale(a, worker);
                Retime(a, worker);
            }
        });
    }

    private static WorkerAgent[] WorkersOf(RunCore run) => ForkPoint.AgentsOf<WorkerAgent>(run);

    private bool HasBegun(int task) => fork.Find(task)?.State >= TaskState.Started || Starting.Contains(task);

    private bool HasSameRates(int agent) => Old.RatesOf(agent).Equals(New.RatesOf(agent));

    /// <summary>
    /// Compares two skill masks by name, since bit numbers follow the order in which a scenario mentions skills.
    /// </summary>
    private bool AreSame(ulong old, ulong skills) => Old.SkillsOf(old).ToHashSet().SetEquals(New.SkillsOf(skills));

    /// <summary>Rescales the remaining work of running jobs to the new speed and shifts.</summary>
    private void Rescale(int agent, WorkerAgent worker)
    {
        foreach (Job job in worker.Jobs.Where(job => job.Running && !job.Committed && !job.IsTeamwork))
        {
            double factor = HasSameRates(agent) ? 1
                : (double)worker.Member.MicrosOf(job) / Math.Max(1, _workers[agent].Member.MicrosOf(job));
            double done = before.WorkedOn(job.Task, job.Since, fork.Now).Micros * job.Speed;
            job.Work = Math.Max(0, job.Work - done) * factor;
            job.Checkpoint = job.Checkpoint?.Scaled(factor);
            job.FailsAt *= factor;
            job.Since = fork.Now;
        }
    }

    /// <summary>Continues the transfers in progress at the new rate.</summary>
    private void Retime(int agent, WorkerAgent worker)
    {
        foreach ((int task, InputSource input) in worker.Jobs
            .SelectMany(job => job.Terms.Inputs, (job, input) => (job.Task, Input: input))
            .OrderByDescending(need => need.Input.Bytes).DistinctBy(need => need.Input.Task))
        {
            if (input.Bytes == 0 || worker.Supplies.Received(input.Task) is not { From: not InputSource.Unknown } sent)
            {
                continue;
            }

            // In a factory, the bytes of an input encode its transport time.
            double BytesIn(CrewTaskTable tasks) =>
                Old.AreInputsData ? input.Bytes : tasks[task].Inputs.Sum(i => i.Bytes);
            long old = Old.Whole.TransferMicros(sent.From, agent, BytesIn(before));
            long now = New.Whole.TransferMicros(sent.From, agent, BytesIn(after));
            if (old != now && Old.SharesLinks && sent.Since + new SimDuration(old) > fork.Now)
            {
                throw ForkPoint.ChangeOfPast(
                    $"changes a shared link on which the input of {before.NameOf(task)} is already scheduled");
            }

            if (old != now)
            {
                worker.Supplies.Retime(input.Task, fork.Now, old, now);
            }
        }
    }

    /// <returns>Whether shifts or absences have changed.</returns>
    private bool CheckCalendar()
    {
        IEnumerable<PlannedAbsence> Past(CrewPlan plan) => plan.Absences
            .Where(away => away.From < fork.At && away.Agent < _workers.Length)
            .Select(away => away with { Until = SimTime.Min(away.Until, fork.At) });
        if (!Past(Old).ToHashSet().SetEquals(Past(New)))
        {
            throw ForkPoint.ChangeOfPast("changes a maintenance before the fork");
        }

        return !Old.Absences.SequenceEqual(New.Absences) || Old.Shifts?.Every != New.Shifts?.Every
            || !(Old.Shifts?.Open ?? []).SequenceEqual(New.Shifts?.Open ?? [])
            || Old.Pausing.Zip(New.Pausing).Any(pauses => pauses.First != pauses.Second);
    }

    /// <returns>Whether the agent has changed.</returns>
    private bool CheckAgent(int agent)
    {
        AllocationAgent old = Old.Whole.Agents[agent];
        AllocationAgent now = New.Whole.Agents[agent];
        if (old.Place != now.Place)
        {
            throw new InvalidOperationException(
                $"it moves the place where {old.Name} has started; add one there with {New.Lists!.Agents}[]=value");
        }

        WorkerAgent worker = _workers[agent];
        if (!worker.IsWithin(now, fork.Now) && worker.IsWithin(old, fork.Now))
        {
            throw ForkPoint.ChangeOfPast(
                $"lowers the limits of {old.Name} below what its finished and running tasks use");
        }

        bool isChanged = !HasSameRates(agent) || !AreSame(old.Skills, now.Skills)
            || old with { Skills = now.Skills, FreeFrom = now.FreeFrom } != now;
        foreach (Job job in worker.Jobs.Where(job => job.HasStart))
        {
            bool isUnable = !after.CanDo(agent, job.Task)
                || Old.SkillsOf(old.Skills & before[job.Task].Skills).Except(New.SkillsOf(now.Skills)).Any();
            if (isUnable)
            {
                throw ForkPoint.ChangeOfPast(
                    $"leaves {old.Name} unable to do {before.NameOf(job.Task)}, which it has begun");
            }
        }

        return isChanged;
    }

    /// <returns>Whether an announced task or part has changed.</returns>
    private bool CheckTask(int task)
    {
        AllocationTask old = before[task];
        AllocationTask now = after[task];
        int whole = before.WholeOf(task);
        bool isLast = !before.SuccessorsOf(whole).Any();

        // A job's weight and removal are recorded on all its operations, but affect only those not yet begun.
        bool isOfOpenJob = !isLast && (!Old.AreInputsData || Old.IsDrawn(whole));
        bool isRemoved = New.Cancelled.Contains(whole) && !Old.Cancelled.Contains(whole);
        AllocationTask same = old with { Id = now.Id, Demand = now.Demand, Inputs = now.Inputs };
        bool hasOtherInputs = !old.Inputs.Select(i => i.Task).SequenceEqual(now.Inputs.Select(i => i.Task));
        bool isOther = hasOtherInputs || (Old.Cancelled.Contains(whole) && !New.Cancelled.Contains(whole))
            || (isOfOpenJob ? same with { Weight = now.Weight, Value = now.Value } : same) != now;
        bool isOtherWork = IsOtherWork(task);
        if (HasBegun(task) && (isOther || (isOtherWork && !IsTemplateChange(whole)) || (isRemoved && !isOfOpenJob)))
        {
            throw ForkPoint.ChangeOfPast(fork.Find(task)!, isRemoved);
        }

        if (before.KnownFrom(whole) != after.KnownFrom(whole))
        {
            throw ForkPoint.ChangeOfPast($"changes when {old.Name} became known, which has passed");
        }

        if (old.Release != now.Release && now.Release < fork.At)
        {
            throw ForkPoint.ChangeOfPast($"releases {old.Name} before the fork");
        }

        if (after.IsTooLate(task, fork.At, fork.At)
            && (old.Deadline, old.LatestStart) != (now.Deadline, now.LatestStart))
        {
            throw ForkPoint.ChangeOfPast($"gives {old.Name} a deadline or latest start that has passed");
        }

        if (hasOtherInputs && fork.Parent.Simulation.HasPeers)
        {
            throw ForkPoint.ChangeOfPast($"changes what {old.Name} comes after, which the peers have been told");
        }

        return isOther || isOtherWork || !old.Inputs.SequenceEqual(now.Inputs);
    }

    /// <summary>
    /// Whether a task changed because its template did, and that change also affects tasks that have not begun.
    /// </summary>
    private bool IsTemplateChange(int whole) => Old.IsDrawn(whole)
        && (_changesDrawnWork ??= Enumerable.Range(0, Math.Min(before.Count, after.Count))
            .Any(task => Old.IsDrawn(before.WholeOf(task)) && !HasBegun(task) && IsOtherWork(task)));

    private bool IsOtherWork(int task)
    {
        int whole = before.WholeOf(task);
        (double, double, double) TermsOf(CrewPlan plan, int agent) => (
            plan.Whole.Duration[agent, whole], plan.Whole.Need[agent, whole],
            (plan.WrittenCost ?? plan.Whole.Cost)[agent, whole]);
        static IEnumerable<(string, int)> CountsOf(CrewPlan plan, AllocationTask one) =>
            one.Demand.Counts().Select(skill => (plan.SkillsOf(1UL << skill.Skill)[0], skill.Count));
        return !CountsOf(Old, before[task]).ToHashSet().SetEquals(CountsOf(New, after[task]))
            || before.DivisibleOf(whole) != after.DivisibleOf(whole)
            || before.RecoveryOf(task) != after.RecoveryOf(task)
            || (Old.AreInputsData && !before[task].Inputs.SequenceEqual(after[task].Inputs))
            || Witnesses.Any(agent => TermsOf(Old, agent) != TermsOf(New, agent));
    }
}
