using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Escorts;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using static TaskSwarm.FormationFlight.Ground.FormationPhase;

namespace TaskSwarm.FormationFlight.Ground;

/// <summary>
/// Runs a formation leg through its <see cref="FormationPhase"/>s: fills the slots, starts the reference frame along
/// the course, halts it for missing members, and ends the leg when the hold is over or the drones stop approaching
/// their slots.
/// </summary>
internal sealed class FormationControl : ILegControl
{
    public static readonly SimDuration UsualFormWithin = SimDuration.FromMillis(40_000);

    /// <summary>
    /// After <see cref="UsualFormWithin"/>, an incomplete formation departs once its drones have come no nearer to
    /// their slots for this long, s.
    /// </summary>
    public const double FormingStallSeconds = 10;

    private readonly FlightPlan _plan;
    private readonly Fleet _fleet;
    private readonly ContractNetInitiator _contracts;
    private readonly SlotBook _slots;
    private readonly SlotAssignment _assignment;
    private readonly SlotArrivals _arrivals;
    private readonly HaltPlanner _halts;
    private readonly ReliefRota _rota;
    private FormationPhase _phase = new Forming(default, SimTime.Zero);

    public FormationControl(FlightPlan plan, Fleet fleet, ContractNetInitiator contracts)
    {
        _plan = plan;
        _fleet = fleet;
        _contracts = contracts;
        _slots = new SlotBook(plan, fleet, contracts);
        _assignment = new SlotAssignment(plan, fleet);
        _arrivals = new SlotArrivals(plan, fleet, _slots);
        _halts = new HaltPlanner(plan, fleet, _slots, _arrivals);
        _rota = new ReliefRota(plan, fleet);
        Escort = new EscortControl(plan);
    }

    public EscortControl Escort { get; }

    /// <summary>Whether no slot waits for a drone.</summary>
    public bool IsManned => !_slots.Vacant.Any();

    /// <summary>The frame's departure time, shifted later by the time lost in halts.</summary>
    public SimTime Departure =>
        _phase is Halted halted ? halted.Since + SimDuration.FromSeconds(-Halt.Seconds) : _phase.Start.At;

    public FrameHalt Halt => _halts.Last;

    public bool IsHalted => _phase is Halted;

    private FormationLeg Leg => _slots.Leg;

    private bool HasLittleHoldLeft => (Leg.Route.Hold - _phase.Held).Seconds < SlotArrivals.MaxStallSeconds;

    /// <summary>The time that an announcement needs to reach every drone, even if one message is lost.</summary>
    private SimDuration Notice => SimDuration.FromMillis(500) + (_plan.TalkTime * 3);

    public IReadOnlyList<TaskSpec> Begin(AgentContext context, MissionLeg leg)
    {
        SimTime now = context.Now;
        var next = (FormationLeg)leg;
        _phase = new Forming(new FrameStart(DepartureOf(next, now)), now);
        _halts.Begin();
        if (next.Escort is not null)
        {
            Escort.Begin(next, now);
        }

        Reference start = FrameOf(next, now);
        IReadOnlyList<TaskSpec> tasks = _slots.Begin(leg.Number, now, start);
        _arrivals.Clear();
        if (_plan.HasPads && leg.Number > 0 && next.Change is null
            && _fleet.FreeFor(leg).Count(drone => _fleet.ReportOf(drone)?.IsAirborne == true) < _slots.Count)
        {
            HaltAt(0, now);
        }

        _assignment.Begin(Leg, _slots.Count, start, now + Notice);
        context.Emit(new LegBegan(leg.Number, leg.Name, _slots.Count));
        return tasks;
    }

    /// <summary>Restores one slot of a shrunken formation if a drone is free, unless the leg is about to end.</summary>
    /// <returns>The task to announce, if any.</returns>
    public IReadOnlyList<TaskSpec> Grow(AgentContext context)
    {
        if ((_phase is AtRest && HasLittleHoldLeft) || !_slots.CanGrow)
        {
            return [];
        }

        _halts.OnOpened(_slots.Count, FlownAt(context.Now));
        _arrivals.Clear();
        return [_slots.Grow(context.Now, FrameAt(context.Now))];
    }

    /// <summary>Adds what the drones need to know of the formation.</summary>
    public MissionState Describe(MissionState state) => state with
    {
        Slots = _slots.Count,
        Departure = _phase.Start.At,
        Transit = _assignment.Transit,
        Holders = _plan.Graph is null ? [] : [.. Enumerable.Range(0, _slots.Count).Select(_slots.HolderOf)],
    };

    public IReadOnlyList<AgentId> ParticipantsFor(TaskSpec task) =>
        Leg.IndexOf(task.Id) < _slots.Count ? _assignment.Candidates(Leg.IndexOf(task.Id), task) : [];

    public TaskSpec Revise(AgentContext context, TaskSpec task, AgentId lastHolder, Reason reason)
    {
        int slot = Leg.IndexOf(task.Id);
        _halts.OnVacated(slot, lastHolder);
        if (slot >= _slots.Count)
        {
            return task;
        }

        if (_plan.HasPads && !IsHalted && !_slots.IsKept(slot)
            && (lastHolder != AgentId.None || _fleet.AwayFrom(Leg) > 0))
        {
            HaltAt(_halts.ForRelief(slot, FlownAt(context.Now)), context.Now);
        }

        return task with { Locations = [_slots.PlaceOf(slot, FrameAt(context.Now))] };
    }

    /// <summary>Whether a free drone should fly along as a spare.</summary>
    public bool Wants(AgentId spare) => !_plan.HasPads || _rota.IsCalled(spare);

    public void Note(SimTime now, AgentId drone, StatusReport report, Sighting? sighting)
    {
        if (_plan.LegAt(_slots.LegNumber) is FormationLeg { Escort: not null } leg && leg.IsFlownBy(drone))
        {
            Escort.Hear(sighting);
        }

        _arrivals.OnReport(drone, report, now);
        var task = new TaskId(report.Task);
        if (report.Task >= 0 && _plan.LegOf(task).Number == _slots.LegNumber)
        {
            _halts.OnReport(Leg.IndexOf(task), drone, report.Error, FlownAt(now));
        }
    }

    /// <inheritdoc cref="SlotAssignment.OnBid"/>
    public void OnBid(TaskSpec task, Bid bid) => _assignment.OnBid(Leg.IndexOf(task.Id), task, bid);

    public bool IsOverpriced(AgentId drone) => _assignment.IsOverpriced(drone);

    /// <inheritdoc cref="SlotBook.OnCallEnded"/>
    public void OnCallEnded(TaskId task, Reason? putOffFor) => _slots.OnCallEnded(task, putOffFor);

    /// <summary>Restarts the timeout for arrivals, because a slot has a new holder or the station was down.</summary>
    public void RestartArrivalTimeout() => _arrivals.ResetStall();

    public bool Proceed(AgentContext context)
    {
        if (_slots.CloseGaps(context, isHoldEnding: _phase.Held > SimDuration.Zero && HasLittleHoldLeft))
        {
            AwaitArrivals();
        }

        if (Leg.Escort is not null)
        {
            Escort.Proceed(context, Departure);
        }

        HaltForDelayed(context.Now);
        if (_plan.HasPads)
        {
            ProceedWithPads(context);
        }
        else
        {
            ResumeIfComplete(context);
        }

        if (IsHalted)
        {
            return false;
        }

        if (Leg.FliesThrough && HasFlownCourse(context.Now))
        {
            return Leg.Escort is not null || !_halts.MayHaltAtEnd(FlownAt(context.Now));
        }

        if (_phase is Cruising && HasFlownCourse(context.Now))
        {
            Apply(new FormationTrigger.CourseFlown(), context.Now);
            AwaitArrivals();
        }

        int[] missing = _arrivals.Review(context.Now);
        if (_phase is Forming forming && (missing.Length == 0 || IsOverdue(forming, context.Now, missing)))
        {
            Apply(new FormationTrigger.Ready(Leg.Route.DepartureFrom(context.Now + Notice)), context.Now);
            context.Emit(new FormationReady(Leg.Number, missing.Length == 0));
        }

        return _phase is AtRest && ProceedAtRest(context, [.. missing.Union(_arrivals.AboveStandingDrones())]);
    }

    private void Apply(FormationTrigger trigger, SimTime now) => _phase = _phase.After(trigger, now);

    private double FlownAt(SimTime now) => Math.Max(Halt.Seconds, now.Seconds - _phase.Start.At.Seconds);

    private Reference FrameAt(SimTime now) => FrameOf(Leg, now);

    private Reference FrameOf(FormationLeg leg, SimTime now) =>
        leg.Escort is null ? leg.Course.At(FlownAt(now)) : Escort.FrameAt(now);

    /// <summary>The departure of a leg that is about to begin. One that takes over in flight has set off already, when
    /// the frame reached the end of the current leg.</summary>
    private SimTime DepartureOf(FormationLeg next, SimTime now) => next switch
    {
        { Change: not null, Escort: null } => Departure + SimDuration.FromSeconds(Leg.Course.Seconds),
        { MovesWhileForming: true } => next.Route.DepartureFrom(now + Notice),
        _ => SimTime.Never,
    };

    /// <summary>A leg that flies through lasts until the frame has its speed back after a halt, since the next leg
    /// knows nothing of that halt.</summary>
    private bool HasFlownCourse(SimTime now)
    {
        double regained = Leg.FliesThrough && Halt.Seconds > 0 ? Halt.Seconds + FrameHalt.Loss : 0;
        return Leg.Escort is null
            ? now >= Departure && (now - Departure).Seconds >= Math.Max(Leg.Course.Seconds, regained)
            : Escort.IsOver(Departure, now);
    }

    private bool IsOverdue(Forming forming, SimTime now, int[] missing) =>
        (Leg.Route.FormWithin is not null || _plan.IsUnpinned
            || _arrivals.StalledFor(now, missing) > FormingStallSeconds)
        && now - forming.Since >= (Leg.Route.FormWithin ?? UsualFormWithin);

    private void AwaitArrivals()
    {
        _arrivals.Clear();
        _arrivals.ResetStall();
    }

    /// <summary>Halts the frame, unless a target or an orbit moves it.</summary>
    private void HaltAt(double place, SimTime now, SimTime settledFrom = default)
    {
        if (Leg.Escort is not null)
        {
            return;
        }

        _halts.HaltAt(place);
        _arrivals.ForgetSilent(now);
        Apply(new FormationTrigger.Pause(settledFrom), now);
    }

    private void HaltForDelayed(SimTime now)
    {
        bool standsStill = IsHalted || (_phase is Forming && !Leg.MovesWhileForming);
        if (standsStill || Leg.Escort is not null || _phase.Start.IsIncomplete || _plan.IsUnpinned)
        {
            return;
        }

        if (_halts.ForDelayed(FlownAt(now)) is double place)
        {
            HaltAt(place, now, settledFrom: now + Notice);
            _arrivals.ResetStall();
        }
    }

    private void ResumeIfComplete(AgentContext context)
    {
        SimTime now = context.Now;
        if (_phase is not Halted halted || !_slots.HasAllMembers || now <= halted.SettledFrom)
        {
            return;
        }

        int[] missing = _arrivals.Review(now);
        if (missing.Length > 0 && _arrivals.StalledFor(now, missing) <= SlotArrivals.MaxStallSeconds)
        {
            return;
        }

        context.Emit(new FormationResumed((now - halted.Since).Seconds));
        SimTime departure =
            Leg.Route.DepartureFrom(now + Notice) + SimDuration.FromSeconds(FrameHalt.Loss - Halt.Seconds);
        Apply(new FormationTrigger.Resume(new FrameStart(departure, IsIncomplete: missing.Length > 0)), now);
        _halts.Resume();
    }

    /// <summary>Halts for stragglers, resumes, relieves members, and calls for their successors.</summary>
    private void ProceedWithPads(AgentContext context)
    {
        int vacant = _slots.Vacant.Count();
        int[] missing = _arrivals.Review(context.Now);
        if (!IsHalted && _halts.ForStragglers(missing, FlownAt(context.Now)) is double corner)
        {
            HaltAt(corner, context.Now);
            _arrivals.ResetStall();
        }

        ResumeIfComplete(context);
        Relieve(context, missing);
        if (_rota.CanFill(Leg, vacant, context.Now))
        {
            foreach (TaskSpec task in _contracts.WaitingTasks.Where(Leg.Has).ToArray())
            {
                _contracts.CallFor(context, task.Id);
            }
        }
    }

    private void Relieve(AgentContext context, int[] missing)
    {
        double flown = FlownAt(context.Now);
        double done = Math.Min(flown, Leg.Course.Seconds) + _phase.Held.Seconds;
        IEnumerable<AgentId> members = _slots.Open.Except(missing).Except(_slots.Vacant).Select(_slots.HolderOf);
        int vacant = _slots.Vacant.Count(slot => !_slots.IsKept(slot));
        foreach (AgentId drone in _rota.Proceed(Leg, done, members, vacant, IsHalted))
        {
            int slot = _arrivals.SlotOf(drone);
            if (IsHalted || _halts.AllowsRelief(slot, flown))
            {
                _rota.OnRelieved(context.Now);
                _contracts.Reannounce(context, _slots.TaskOf(slot), new FlightReason.Relieved());
            }
        }
    }

    /// <returns>Whether the leg is over.</returns>
    private bool ProceedAtRest(AgentContext context, int[] missing)
    {
        SimTime now = context.Now;
        if (missing.Length == 0 || _arrivals.IsHeldUp(missing))
        {
            Apply(new FormationTrigger.Excused(), now);
        }

        if (Array.Exists(missing, slot => _fleet.IsBlocked(_slots.PlaceOf(slot, FrameAt(now)), now)))
        {
            _arrivals.ResetStall();
        }

        bool isOverdue = IsArrivalOverdue(now, missing);
        if ((isOverdue || IsInPlace(missing)) && !_arrivals.HasWaitingMember)
        {
            Apply(new FormationTrigger.InPlace(_arrivals.OldestReport(now)), now);
        }
        else
        {
            Apply(new FormationTrigger.OutOfPlace(), now);
        }

        bool isHeld = _phase is OnStation station && _arrivals.HaveStayedUntil(station.EndOf(Leg.Route.Hold), now);
        if (isOverdue && (isHeld || missing.Length == _slots.Count))
        {
            Abandon(context, missing);
            return true;
        }

        return isHeld && missing.Length == 0;
    }

    /// <summary>
    /// Whether the drones count as arrived. An unpinned consensus formation has no target position, so it is enough
    /// that all have reported from their slots; its hold is its time to converge.
    /// </summary>
    private bool IsInPlace(int[] missing) =>
        _plan.IsUnpinned ? Array.TrueForAll(missing, slot => _arrivals.ErrorOf(slot) is not null) : missing.Length == 0;

    private bool IsArrivalOverdue(SimTime now, int[] missing)
    {
        double stalled = _arrivals.StalledFor(now, missing);
        return Leg.Route.ArriveWithin is SimDuration within
            ? _phase is AtRest rest && now - rest.LateFrom > within
            : stalled > SlotArrivals.MaxStallSeconds;
    }

    private void Abandon(AgentContext context, int[] missing)
    {
        foreach (int slot in missing)
        {
            double? metres = _arrivals.ErrorOf(slot);
            if (metres is not null)
            {
                context.Emit(new SlotMissed(Leg.Number, _slots.MemberOf(slot), Math.Round(metres.Value, 1)));
            }

            TaskId task = _slots.TaskOf(slot);
            FlightReason reason = metres is null ? new FlightReason.NobodyTookSlot() : new FlightReason.NotInSlot();
            _contracts.Abandon(context, task, _slots.RefusalOf(task) ?? reason);
        }
    }
}
