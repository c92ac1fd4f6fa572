using static TaskSwarm.Crews.CrewAgents;

namespace TaskSwarm.Crews.Agents;

/// <content>Slots, start and end of work.</content>
internal sealed partial class WorkerAgent
{
    /// <summary>Timeout for inputs and coalition members whose arrival time is unknown.</summary>
    private SimDuration Patience => _plan.ContractNet.Lease + _plan.ContractNet.RetryAfter;

    private void GoOn(AgentContext context)
    {
        while (BeginsOne(context))
        {
        }
    }

    /// <summary>
    /// Tries to start a job, in queue order. A waiting job reserves its slots, so that the order is kept. If its inputs
    /// are missing for longer than a lease, later jobs may overtake it, since the inputs may be queued behind them on
    /// some agent. Once its inputs have arrived it reserves its slots again, so it only waits for jobs started before.
    /// </summary>
    /// <returns>Whether a job was started or given up, so that the queue must be checked again.</returns>
    private bool BeginsOne(AgentContext context)
    {
        if (IsBlocked(context))
        {
            return false;
        }

        SimTime from = _tasks.OpenFrom(Index, SimTime.Max(context.Now, _plan.Opening));
        int free = _self.Slots - SlotsInUse(context.Now);
        bool isBusy = free < _self.Slots, isHeld = false, isBlocked = false;
        foreach (Job job in Upcoming())
        {
            int slots = _tasks[job.Task].Slots;
            if (IsStarting(job))
            {
                if (job.There == SimTime.Never && !((isBusy || isHeld) && HasToMove(job)))
                {
                    SetOut(context, job, from);
                }

                if (job.Start <= context.Now)
                {
                    BeginTogether(context, job, fits: slots <= free && job.There <= job.Start);
                    return true;
                }

                WakeAt(context, job.Start);
                (free, isHeld) = (free - slots, true);
            }
            else if (isBlocked)
            {
                PutOff(context, job);
            }
            else if (LetsOthersPass(context, job))
            {
                // The agent does not travel to it either; otherwise it could travel back and forth without working.
                Wait(context, job);
            }
            else if (slots > free || ((isBusy || isHeld) && HasToMove(job)))
            {
                isBlocked = true;
                if (Foresee(context, job, slots - free, isHeld, from))
                {
                    return true;
                }
            }
            else if (TryBegin(context, job, from))
            {
                return true;
            }
            else
            {
                (free, isHeld) = (free - slots, true);
            }
        }

        return false;
    }

    /// <summary>Jobs that have not started, those with a fixed start first.</summary>
    private List<Job> Upcoming() => !_jobs.Exists(IsStarting)
        ? _jobs.FindAll(static j => !j.Running)
        : [
            .. _jobs.Where(IsStarting).OrderBy(j => j.Start).ThenBy(j => j.Task),
            .. _jobs.Where(static j => !j.Running && !IsStarting(j)),
        ];

    private int SlotsInUse(SimTime now)
    {
        int used = 0;
        foreach (Job job in _jobs)
        {
            used += IsUnderWay(job, now) ? _tasks[job.Task].Slots : 0;
        }

        return used;
    }

    /// <summary>A coalition job can be past its end while its success is not confirmed yet.</summary>
    private static bool IsUnderWay(Job job, SimTime now) => job.Running && job.End > now;

    private bool TryBegin(AgentContext context, Job job, SimTime from)
    {
        if (!HasRoomFor(job.Task, job.Terms))
        {
            GiveUp(context, job, ReasonCode.NoRoom);
            return true;
        }

        SimTime there = SetOut(context, job, from);
        SimTime inputs = ReadyAt(job);
        if (inputs == SimTime.Never)
        {
            Withdraw(context, job);
            Wait(context, job);
            return false;
        }

        SimTime ready = _tasks.OpenFrom(
            Index, SimTime.Max(SimTime.Max(there, _tasks.EarliestOf(job.Task)), inputs), WorkMicros(context, job));
        if (job.IsTeamwork)
        {
            return Gather(context, job, ready);
        }

        job.WaitingSince = SimTime.Never;
        if (ready > context.Now)
        {
            WakeAt(context, ready);
            return false;
        }

        if (context.Now > _tasks[job.Task].LatestStart)
        {
            GiveUp(context, job, ReasonCode.StartMissed);
            return true;
        }

        Begin(context, job);
        return true;
    }

    private void Begin(AgentContext context, Job job)
    {
        long micros = _tasks.DurationOf(Index, job.Task, job.Terms.Parts);
        (job.Running, job.Start, job.Since, job.Speed) = (true, context.Now, context.Now, context.SpeedFactor);
        job.Version = ++_versions;
        job.Work = micros * StragglerFactor(job);
        TakeInputs(context, job);
        Announce(context, job);
        SetEnd(context, job);
        DrawBreakdown(context, job);
    }

    private void Announce(AgentContext context, Job job)
    {
        var task = new TaskId(job.Task);
        _participant.Start(context, task);
        context.Emit(new WorkBegan(task, job.Attempt, job.Terms.Team));
        context.Send(DispatcherId, new WorkStarted(job.Task, job.Attempt, job.Start));
    }

    private double StragglerFactor(Job job)
    {
        if (_plan.Stragglers is not StragglerModel model)
        {
            return 1;
        }

        var stream = new RandomStream(_plan.Seed, _tasks.NameOf(job.Task), StreamPurposes.Stragglers);
        double factor = 1;
        for (int draw = 0; draw <= job.Terms.Repeat; draw++)
        {
            bool straggles = stream.NextDouble() < model.Share;
            double slower = stream.NextUniform(model.LeastFactor, model.GreatestFactor);
            factor = straggles ? slower : 1;
        }

        return factor;
    }

    /// <summary>
    /// Sets the end of a job and schedules its commit: one latency before the end, for coalition members two, so that
    /// the leader is informed in time.
    /// </summary>
    private void SetEnd(AgentContext context, Job job)
    {
        job.End = job.Since + new SimDuration((long)Math.Ceiling(job.Work / job.Speed));
        long notice = _plan.Latency.Micros * (job.IsTeamwork && job.Leader != Index ? 2 : 1);
        long untilCertain = (job.End - context.Now).Micros - notice;
        if (untilCertain > 0)
        {
            context.Schedule(new SimDuration(untilCertain), new CommitTag(job.Task, job.Version));
        }
        else
        {
            Commit(context, job);
        }
    }

    /// <summary>
    /// Commits a job: from now on it cannot fail. The report and the output are sent now and arrive at its end.
    /// </summary>
    private void Commit(AgentContext context, Job job)
    {
        if (job.IsTeamwork && job.Leader != Index)
        {
            CommitPart(context, job);
        }
        else if (job.IsTeamwork && job.Parts.Count < job.Terms.Team.Count - 1)
        {
            // Some part is not committed yet; its notice will trigger this commit again.
            ArmRetry(context);
        }
        else if (FailedCheck(context) is Reason reason)
        {
            context.Emit(new CheckFailed(new TaskId(job.Task), reason.Code == ReasonCode.Scrapped));
            RecordWear(context, job);
            GiveUp(context, job, reason);
            return;
        }
        else
        {
            context.Emit(new WorkCommitted(new TaskId(job.Task), job.Attempt, job.Terms.Team, job.Start, job.End));
            _participant.Complete(context, new TaskId(job.Task), at: job.End);
            job.Committed = true;
            double need = _tasks.NeedOf(Index, job.Task, job.Terms.Parts);
            RecordMade(context, job.Task, new Made(job.End, job.Attempt), need);
            RecordWear(context, job);
            TellTeam(context, job, new TeamDone(job.Task, job.Attempt, job.End));
        }

        if (job.End > context.Now)
        {
            context.Schedule(job.End - context.Now, new EndTag(job.Task, job.Version));
        }
        else if (job.Committed)
        {
            _jobs.Remove(job);
        }
    }

    /// <summary>Checks a result: null if it is good.</summary>
    private Reason? FailedCheck(AgentContext context)
    {
        double bad = _plan.ScrapShare + _plan.ReworkShare;
        double drawn = bad > 0 ? context.Stream("check").NextDouble() : 1;
        if (drawn >= bad)
        {
            return null;
        }

        return drawn < _plan.ScrapShare ? ReasonCode.Scrapped : "it failed its check";
    }

    private void RecordMade(AgentContext context, int task, Made made, double need)
    {
        _spent += need;
        _doneCount++;
        Deliver(context, task, made);
    }

    /// <summary>Postpones a job behind an earlier one.</summary>
    private void PutOff(AgentContext context, Job job)
    {
        job.WaitingSince = SimTime.Never;
        Withdraw(context, job);
    }

    private void Wait(AgentContext context, Job job)
    {
        job.WaitingSince = SimTime.Min(job.WaitingSince, context.Now);
        ArmRetry(context);
    }

    private void ArmRetry(AgentContext context)
    {
        if (!_retrying)
        {
            _retrying = true;
            context.Schedule(_plan.ContractNet.RetryAfter, new RetryTag());
        }
    }

    private bool LetsOthersPass(AgentContext context, Job job) => job.WaitingSince < SimTime.Never
        && ReadyAt(job) == SimTime.Never
        && context.Now - SimTime.Max(job.WaitingSince, job.Order.Start) > Patience;

    private void WakeAt(AgentContext context, SimTime at)
    {
        if (at < _wakeAt)
        {
            _wakeAt = at;
            context.Schedule(at - context.Now, new WakeTag(at));
        }
    }

    private readonly record struct Made(SimTime End, int Attempt);

    private int _place = -1;
    private SimTime _placeFrom;

    /// <summary>Whether the agent is neither at a task's place nor on its way there.</summary>
    private bool HasToMove(Job job) => job.There == SimTime.Never && Way(job.Task) > 0;

    private long Way(int task) => _plan.Whole.TravelMicros(Index, _place, _tasks.WholeOf(task));

    /// <summary>
    /// Travels to a task's location as soon as the agent is free, even before the inputs arrive. Jobs at other
    /// locations then need to travel again.
    /// </summary>
    /// <returns>The arrival time.</returns>
    private SimTime SetOut(AgentContext context, Job job, SimTime from)
    {
        if (job.There < SimTime.Never)
        {
            return job.There;
        }

        SimTime there = ArrivalAt(context, job, from);
        if (from > context.Now)
        {
            WakeAt(context, from);
            return there;
        }

        if (Way(job.Task) > 0 || _tasks[job.Task].Place is not null || _plan.Whole.Travel is not null)
        {
            foreach (Job other in _jobs.Where(static j => !j.Running && !IsStarting(j)))
            {
                other.There = SimTime.Never;
            }

            if (_plan.Whole.Travel is not null && there > context.Now)
            {
                context.Emit(new TravelBegan(new TaskId(job.Task), there));
            }

            (_place, _placeFrom) = (_tasks.WholeOf(job.Task), there);
        }

        job.There = there;
        return there;
    }

    private SimTime ArrivalAt(AgentContext context, Job job, SimTime from)
    {
        long way = CrewTasks.AtSpeed(Way(job.Task), context.SpeedFactor);
        return SimTime.Max(from, _placeFrom) + new SimDuration(way);
    }
}
