using TaskSwarm.Crews.Machines;
using TaskSwarm.Crews.Recovery;
using TaskSwarm.Crews.Runs;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using static TaskSwarm.Crews.CrewAgents;

namespace TaskSwarm.Crews.Agents;

/// <summary>Starts a worker's jobs in queue order, as slots and memory allow, and commits them.</summary>
internal sealed class JobRunner(
    WorkerPlanView member, WorkQueue queue, Supplies supplies, Journey journey, Teamwork teamwork, Upkeep upkeep,
    Alarms alarms, ContractNetParticipant participant, Workpieces workpieces, Attempts attempts)
{
    private int _versions;

    /// <summary>Until when further messages of a new plan may arrive.</summary>
    private SimTime _planCompleteAt;

    private CrewTaskTable Tasks => member.Tasks;

    public void StartWhatCan(AgentContext context)
    {
        supplies.ResumeBrokenTransfers(context);
        while (!upkeep.IsBlocked(context) && StartsOne(context))
        {
        }

        workpieces.PutBack(context);
        journey.StopIfUnneeded(context);
        journey.GoHomeIfIdle(context);
        journey.SeekContactIfIdle(context);
    }

    /// <summary>
    /// For a short time, starts no job before its planned time: a reassigned task arrives a round trip later than the
    /// rest of a new plan, and may have to run first.
    /// </summary>
    public void AwaitRestOfPlan(AgentContext context) =>
        _planCompleteAt = context.Now + (Tasks.Links.ArrivalAround(member.Index) * 4);

    /// <summary>
    /// Recomputes the ends of running jobs at the new speed, except for committed jobs and coalition jobs.
    /// </summary>
    public void OnSpeedChanged(AgentContext context)
    {
        foreach (Job job in queue.Jobs.Where(j => j.Running && !j.Committed && !j.IsTeamwork).ToArray())
        {
            double left = Math.Max(0, job.Work - (Tasks.WorkedOn(job.Task, job.Since, context.Now).Micros * job.Speed));
            Run(context, job, context.Now, context.SpeedFactor, left);
        }
    }

    /// <summary>
    /// Commits a job: from now on it cannot fail. The report and the output are sent now and arrive at its end.
    /// </summary>
    public void Commit(AgentContext context, Job job)
    {
        if (!member.Leads(job))
        {
            teamwork.CommitPart(context, job);
        }
        else if (!job.HasAllParts)
        {
            // The report of the last part will trigger this commit again.
            alarms.ArmRetry(context);
        }
        else if (upkeep.Check(context, job) is Reason reason)
        {
            upkeep.Wear(context, job);
            teamwork.GiveUp(context, job, reason);
            return;
        }
        else
        {
            context.Emit(new WorkCommitted(job.Id, job.Attempt, job.Terms.Team, job.Start, job.End));
            if (!job.IsRemake)
            {
                participant.Complete(context, job.Id, at: job.End);
            }

            job.Committed = true;
            var done = new TeamDone(job.Task, job.Attempt, job.End);
            RecordDone(context, done, member.NeedOf(job));
            upkeep.Wear(context, job);
            teamwork.Tell(context, job, done);
        }

        if (job.End > context.Now)
        {
            context.Schedule(job.End - context.Now, new WorkerAgent.EndTag(job.Task, job.Version));
        }
        else if (job.Committed)
        {
            queue.Remove(job);
        }
    }

    public void RecordDone(AgentContext context, TeamDone done, double need)
    {
        queue.RecordDone(need);
        upkeep.Buffer(done.Task, done.End);
        supplies.Deliver(context, done.Task, done.Attempt, done.End);
    }

    /// <summary>
    /// Tries to start a job, in queue order. A waiting job reserves its slots and memory, so that the order is kept. If
    /// its inputs are missing for longer than the input timeout, later jobs may overtake it, because the tasks that
    /// produce those inputs may be queued behind those jobs on some agent. Once its inputs arrive the job reserves
    /// again, so it waits only for jobs that have already started.
    /// </summary>
    /// <returns>Whether a job was started or given up, so that the queue must be checked again.</returns>
    private bool StartsOne(AgentContext context)
    {
        SimTime from = Tasks.OpenFrom(member.Index, SimTime.Max(context.Now, member.Plan.Opening));
        int used = queue.SlotsInUse(context.Now);
        int free = member.Self.Slots - used;
        long memory = queue.MemoryLeft(member.Self, context.Now);
        bool isHeld = false;
        bool isBlocked = false;
        bool CannotLeaveFor(Job job) => (used > 0 || isHeld) && journey.HasToMove(job, context.Now);
        foreach (Job job in queue.Upcoming())
        {
            int slots = Tasks[job.Task].Slots;
            if (job.IsStarting)
            {
                if (!CannotLeaveFor(job))
                {
                    journey.SetOut(context, job, from);
                }

                if (job.Start <= context.Now)
                {
                    StartTogether(context, job, fits: slots <= free && job.There <= job.Start);
                    return true;
                }

                alarms.WakeAt(context, job.Start);
                free -= slots;
                isHeld = true;
            }
            else if (isBlocked)
            {
                PutOff(context, job);
            }
            else if (LetsOthersPass(context, job) || workpieces.IsElsewhere(context, job))
            {
                // The worker does not travel to it either; otherwise it could travel back and forth without working.
                alarms.Await(context, job);
            }
            else if (slots > free || CannotLeaveFor(job))
            {
                isBlocked = true;
                if (PromisesAhead(context, job, slots - free, isHeld, from))
                {
                    return true;
                }
            }
            else if (Tasks[job.Task].Memory <= memory && TryStart(context, job, from))
            {
                return true;
            }
            else
            {
                free -= slots;
                memory = Math.Max(0, memory - Tasks[job.Task].Memory);
                isHeld = true;
            }
        }

        return false;
    }

    private bool LetsOthersPass(AgentContext context, Job job) => job.WaitingSince < SimTime.Never
        && supplies.ReadyAt(job) == SimTime.Never
        && context.Now - SimTime.Max(job.WaitingSince, job.Order.Start) > member.InputTimeout;

    /// <summary>Makes a job wait behind an earlier job, and withdraws the worker's promise to its coalition.</summary>
    private void PutOff(AgentContext context, Job job)
    {
        job.WaitingSince = SimTime.Never;
        teamwork.Withdraw(context, job);
    }

    private bool TryStart(AgentContext context, Job job, SimTime from)
    {
        if (!queue.HasRoomFor(job.Task, job.Terms))
        {
            teamwork.GiveUp(context, job, ReasonCode.NoRoom);
            return true;
        }

        SimTime there = journey.SetOut(context, job, from);
        SimTime inputs = supplies.ReadyAt(job);
        if (inputs == SimTime.Never)
        {
            teamwork.Withdraw(context, job);
            alarms.Await(context, job, supplies.NextRequestFor(context, job));
            return false;
        }

        if (job.IsTeamwork && context.Now < teamwork.PromisesFrom)
        {
            alarms.WakeAt(context, teamwork.PromisesFrom);
            return false;
        }

        if (job.IsTeamwork)
        {
            return teamwork.Promise(context, job, EarliestStart(context, job, there, inputs));
        }

        job.WaitingSince = SimTime.Never;
        var settled = SimTime.Max(context.Now, SimTime.Min(job.Order.Start, _planCompleteAt));
        SimTime restored = attempts.Transfers.Restore(context, job);
        SimTime ready = EarliestStart(context, job, SimTime.Max(there, settled), SimTime.Max(inputs, restored));
        if (ready > context.Now)
        {
            alarms.WakeAt(context, ready);
            return false;
        }

        if (context.Now > Tasks[job.Task].LatestStart)
        {
            teamwork.GiveUp(context, job, ReasonCode.StartMissed);
            return true;
        }

        job.Start = context.Now;
        upkeep.TakeInputs(context, job);
        workpieces.Take(context, job);
        Begin(job);
        Announce(context, job);
        Run(context, job, context.Now, context.SpeedFactor, attempts.Begin(context, job));
        upkeep.DrawBreakdown(context, job);
        return true;
    }

    private SimTime EarliestStart(AgentContext context, Job job, SimTime there, SimTime inputs) => Tasks.StartOf(
        member.Index, job.Task, SimTime.Max(SimTime.Max(there, Tasks.EarliestOf(job.Task)), inputs),
        member.MicrosOf(job, context.SpeedFactor));

    /// <summary>Promises availability shortly before the current work ends, so that messages do not delay the next
    /// coalition task.</summary>
    private bool PromisesAhead(AgentContext context, Job job, int missing, bool isHeld, SimTime from)
    {
        bool moves = journey.HasToMove(job, context.Now);
        if (job.IsTeamwork && !(moves && isHeld) && supplies.ReadyAt(job) is SimTime inputs && inputs < SimTime.Never
            && IsFreeSoon(context, missing, moves, ref from))
        {
            SimTime there = job.There < SimTime.Never
                ? SimTime.Max(job.There, from)
                : journey.ArrivalAt(job, from, context.SpeedFactor);
            return teamwork.Promise(context, job, EarliestStart(context, job, there, inputs));
        }

        PutOff(context, job);
        return false;
    }

    /// <summary>
    /// Whether the missing slots (or all slots) become free within two latencies. Advances <paramref name="from"/> to
    /// that time.
    /// </summary>
    private bool IsFreeSoon(AgentContext context, int missing, bool all, ref SimTime from)
    {
        SimDuration notice = member.Plan.Latency * 2;
        foreach (Job ending in queue.Jobs.Where(j => j.IsUnderWay(context.Now)).OrderBy(j => (j.End, j.Task))
            .TakeWhile(_ => all || missing > 0))
        {
            if (ending.End > context.Now + notice)
            {
                alarms.WakeAt(context, ending.End - notice);
                return false;
            }

            missing -= Tasks[ending.Task].Slots;
            from = SimTime.Max(from, ending.End);
        }

        return missing <= 0;
    }

    /// <summary>
    /// Starts the worker's part at the coalition's common start. Gives up if the worker is not ready, as after a
    /// slow-down.
    /// </summary>
    private void StartTogether(AgentContext context, Job job, bool fits)
    {
        if (!fits || !queue.HasRoomFor(job.Task, job.Terms))
        {
            teamwork.GiveUp(context, job, new CrewReason.MemberElsewhere());
            return;
        }

        if (member.Leads(job))
        {
            Announce(context, job);
        }

        Begin(job);
        Run(context, job, job.Start, speed: 1, (job.End - job.Start).Micros);
    }

    private void Begin(Job job)
    {
        journey.BeginWork(job);
        queue.RecordBegun(job);
    }

    private void Announce(AgentContext context, Job job)
    {
        if (job.IsRemake)
        {
            context.Emit(new WorkBegan(job.Id, job.Attempt, job.Terms.Team));
            return;
        }

        participant.Start(context, job.Id);
        context.Emit(new WorkBegan(job.Id, job.Attempt, job.Terms.Team));
        context.Send(DispatcherId, new WorkStarted(job.Task, job.Attempt, job.Start));
    }

    /// <summary>
    /// Sets the end of a job and schedules its commit one latency before the end. Coalition members other than the
    /// leader commit two latencies before, so that the leader is informed in time.
    /// </summary>
    private void Run(AgentContext context, Job job, SimTime since, double speed, double work)
    {
        job.Running = true;
        job.Since = since;
        job.Speed = speed;
        job.Work = work;
        job.Version = ++_versions;
        job.End = Tasks.EndOf(job.Task, since, (long)Math.Ceiling(work / speed));
        Attempts.ScheduleNext(context, job);
        if (job.FailsAt is not null)
        {
            return;
        }

        long untilCertain = (job.End - context.Now).Micros - (member.Plan.Latency.Micros * (member.Leads(job) ? 1 : 2));
        if (untilCertain > 0)
        {
            context.Schedule(new SimDuration(untilCertain), new WorkerAgent.CommitTag(job.Task, job.Version));
        }
        else
        {
            Commit(context, job);
        }
    }
}
