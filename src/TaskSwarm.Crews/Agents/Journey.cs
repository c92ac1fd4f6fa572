using TaskSwarm.Crews.Runs;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Crews.Agents;

/// <summary>
/// Tracks a worker's position and its travel between tasks, and has each leg reported. For a machine, travel means
/// set-up.
/// </summary>
internal sealed class Journey(
    WorkerPlanView member, WorkQueue queue, Alarms alarms, RadioContact contact, WorkerReports reports)
{
    /// <summary>
    /// The last task with a location that the worker began, or -1, and when the worker first left that location.
    /// </summary>
    private (int Task, SimTime Left) _worked = (-1, SimTime.Never);

    /// <summary>Distance travelled before the current leg, in metres.</summary>
    private double _metres;

    /// <summary>Whether the present leg leads back into radio range.</summary>
    private bool _seeksContact;

    /// <summary>
    /// Whether the worker has left its home since its last task because the home is out of radio range.
    /// </summary>
    private bool _shunsHome;

    public Leg Leg
    {
        get;
        private set
        {
            _metres += member.Self.MetresBetween(field.From, value.From);
            field = value;
        }
    } = Leg.AtStart(member.Plan, member.Index);

    /// <summary>When the worker can next work or leave, after maintenance or a restart.</summary>
    public SimTime FreeFrom { get; set; }

    /// <summary>Whether the worker has no jobs and is travelling home.</summary>
    public bool IsHomeward { get; private set; }

    private CrewTaskTable Tasks => member.Tasks;

    private bool IsSetUp => member.Plan.Whole.Travel is not null;

    /// <summary>Whether the worker has begun a job or has set out for a job.</summary>
    private bool IsEngaged => queue.Jobs.Any(static job => job.HasStart || job.There < SimTime.Never);

    /// <summary>
    /// Metres travelled, including towards tasks that were never done; null if the crew has no locations.
    /// </summary>
    public double? MetresUntil(SimTime at) =>
        Tasks.HasTravel && !IsSetUp ? _metres + member.Self.MetresBetween(Leg.From, Leg.PositionAt(at)) : null;

    /// <summary>Whether the worker is neither at a job's location nor on its way there.</summary>
    public bool HasToMove(Job job, SimTime now) =>
        job.There == SimTime.Never && Leg.ArrivalAt(Tasks, member.Index, job.Task, now, speedFactor: 1) > now;

    /// <summary>
    /// When the worker would arrive at a job if it left as early as possible, but not before <paramref name="from"/>.
    /// </summary>
    public SimTime ArrivalAt(Job job, SimTime from, double speedFactor)
    {
        var leaves = SimTime.Max(from, FreeFrom);
        SimTime there = Leg.ArrivalAt(Tasks, member.Index, job.Task, leaves, speedFactor);
        if (!IsSetUp || _worked.Left >= leaves)
        {
            return there;
        }

        // An unused set-up in between must not make the change of set-up faster than the direct change.
        long direct = member.Plan.Whole.TravelMicros(member.Index, _worked.Task, Tasks.WholeOf(job.Task));
        return SimTime.Max(there, _worked.Left + new SimDuration(CrewTaskTable.AtSpeed(direct, speedFactor)));
    }

    /// <summary>
    /// Heads for a job's location as soon as the worker is free, even before the inputs arrive, from wherever it is.
    /// Jobs at other locations then need to travel again.
    /// </summary>
    /// <returns>
    /// The arrival time; <see cref="SimTime.Never"/> while the worker must stay in radio range to await inputs.
    /// </returns>
    public SimTime SetOut(AgentContext context, Job job, SimTime from)
    {
        if (contact.HoldsBack(context, job, Leg.To))
        {
            job.There = SimTime.Never;
            return job.There;
        }

        if (job.There < SimTime.Never)
        {
            return job.There;
        }

        var leaves = SimTime.Max(from, FreeFrom);
        SimTime there = ArrivalAt(job, leaves, context.SpeedFactor);
        if (leaves > context.Now)
        {
            alarms.WakeAt(context, leaves);
            return there;
        }

        if (Tasks.HasTravel && (Tasks.HasPlace(job.Task) || member.Self.Slots == 1))
        {
            ForgetArrivals();
        }

        if (Tasks.HasTravel && Tasks.HasPlace(job.Task))
        {
            Leg next = Leg.Towards(Tasks, member.Index, job.Task, leaves, context.SpeedFactor);
            if (next != Leg)
            {
                _worked.Left = SimTime.Min(_worked.Left, leaves);
            }

            if (IsSetUp && (there > context.Now || Leg.Until > context.Now))
            {
                context.Emit(new TravelBegan(job.Id, there));
            }

            Take(context, next);
        }

        job.There = there;
        return there;
    }

    public void BeginWork(Job job)
    {
        if (Tasks.HasPlace(job.Task))
        {
            Leg = Leg.After(Tasks, job.Task);
            _worked = (Tasks.WholeOf(job.Task), SimTime.Never);
            _shunsHome = false;
        }
    }

    /// <summary>Stops travel that no job needs any more. A set-up continues, because the next job may use it.</summary>
    public void StopIfUnneeded(AgentContext context)
    {
        IsHomeward &= queue.Jobs.Count == 0;
        _seeksContact = _seeksContact && Leg.Until > context.Now && !IsEngaged
            && (!member.Plan.HasPeers || contact.MeetingPlace is not null);
        if (!IsSetUp && !IsHomeward && !_seeksContact && Leg.Until > context.Now
            && !queue.Jobs.Any(job => job.There == Leg.Until))
        {
            Stop(context, context.Now);
        }
    }

    /// <summary>
    /// Sends an idle worker to its home, if it has one. The worker cannot know whether more tasks will come.
    /// </summary>
    public void GoHomeIfIdle(AgentContext context)
    {
        if (member.Self.Home is not Vec3 home || queue.Jobs.Count > 0 || _worked.Task < 0 || IsSetUp || _shunsHome)
        {
            return;
        }

        if (Leg.To != home)
        {
            IsHomeward = true;
            Take(context, Leg.Homeward(member.Self, context.Now, context.SpeedFactor));
        }

        if (Leg.Until > context.Now)
        {
            alarms.WakeAt(context, Leg.Until);
        }
        else if (IsHomeward)
        {
            IsHomeward = false;
            context.Emit(new HomeReached());
        }
    }

    /// <summary>Drives an idle worker back into radio range, to report its results and hear of new tasks.</summary>
    public void SeekContactIfIdle(AgentContext context)
    {
        if (member.Plan.RadioReach is null)
        {
            return;
        }

        Vec3 here = Leg.PositionAt(context.Now);
        contact.Locate(context, here);
        if (_seeksContact || IsHomeward || IsEngaged || contact.Seek(context, here) is not Vec3 goal || goal == here)
        {
            return;
        }

        _seeksContact = true;
        _shunsHome |= here == member.Self.Home;
        Take(context, Leg.Towards(goal, member.Self, context.Now, context.SpeedFactor));
    }

    /// <summary>
    /// Stops the current leg so that the rest is travelled at the new speed, unless a coalition relies on the arrival
    /// time.
    /// </summary>
    public void OnSpeedChanged(AgentContext context)
    {
        if (!IsSetUp && Leg.Until > context.Now && !queue.Jobs.Any(static job => job.IsStarting))
        {
            Stop(context, context.Now);
        }
    }

    /// <summary>Stops the worker at the position that it had at the given time.</summary>
    public void Stop(AgentContext context, SimTime at)
    {
        ForgetArrivals();
        Take(context, Leg.StoppedAt(Tasks, at), at);
    }

    /// <summary>
    /// Publishes the worker's position, which determines its radio range, and repeats that until the leg ends. Does
    /// nothing if the worker has abandoned the leg.
    /// </summary>
    public void ShowPlace(AgentContext context, Leg leg)
    {
        if (member.Plan.RadioReach is not double reach || IsSetUp || (leg != Leg && leg.To != Leg.From))
        {
            return;
        }

        context.Publish(Body.At(Leg.PositionAt(context.Now)));
        if (leg == Leg && leg.Until > context.Now)
        {
            SimDuration step = PlaceUpdates.IntervalOf(leg.From.DistanceTo(leg.To), leg.Until - leg.Since, reach);
            context.Schedule(SimTime.Min(context.Now + step, leg.Until) - context.Now, new WorkerAgent.PlaceTag(leg));
        }
    }

    private void Take(AgentContext context, Leg next, SimTime? since = null)
    {
        if (next != Leg)
        {
            Leg = next;
            reports.SendLeg(context, next, since ?? context.Now);
            ShowPlace(context, next);
        }
    }

    private void ForgetArrivals()
    {
        foreach (Job job in queue.Jobs.Where(static j => !j.HasStart))
        {
            job.There = SimTime.Never;
        }
    }
}
