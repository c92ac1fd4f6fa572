using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.LostLinks;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.FormationFlight.Visits;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Piloting;

/// <summary>How a task has ended for the drone.</summary>
/// <param name="Failure">Why it could not be done; null if it is done.</param>
internal readonly record struct TaskOutcome(FlightReason? Failure);

/// <summary>Decides what a drone flies in each tick, from the leg of the mission and the task that it holds.</summary>
internal sealed class DronePilot(FlightPlan plan, int number)
{
    /// <summary>How long a drone that is airborne at the start of a visit leg waits for the award of its first point.
    /// </summary>
    private static readonly SimDuration FirstAwardWithin = SimDuration.FromMillis(5000);

    private readonly Navigator _navigator = new(plan);
    private readonly TakeOff _takeOff = new(plan);
    private readonly LawHost _flock = new(plan);
    private readonly HoverPilot _hover = new(plan);
    [Transient]
    private readonly FlightMode? _fixedMode = plan switch
    {
        { Show: not null } => FlightMode.Show,
        { IsFlock: true } => FlightMode.Flock,
        _ => null,
    };

    private MissionState _mission = MissionState.None;
    private TaskId? _task;

    /// <summary>From this time on, a drone without a point is done with the visit leg. <see cref="SimTime.Never"/>
    /// before its first tick in that leg.</summary>
    private SimTime _freeFrom = SimTime.Never;
    private bool _isFree;

    public SlotKeeper Formation { get; } = new(plan);

    public Searcher Search { get; } = new(plan);

    public VisitPilot Visit { get; } = new(plan);

    public Lookout Lookout { get; } = new(plan, number);

    /// <summary>Null unless the drones fly a show.</summary>
    public PathFollower? Show { get; } = plan.Show is { } show ? new PathFollower(plan, show.Paths[number]) : null;

    public Lander Lander { get; } = new(plan, number);

    public ExitPilot Exit { get; } = new(plan);

    /// <summary>Whether the drone is on the way to a landing, or has landed.</summary>
    public bool IsLanding => Lander.Place is not null;

    public MissionLeg? Leg => plan.LegAt(_mission.Leg);

    public bool IsInReserve => _mission.Reserve >= 0 && Leg is FormationLeg;

    /// <summary>Whether the drone has no more work before the landing. It is called back if new work turns up.
    /// </summary>
    private bool IsDismissed => Leg is VisitLeg visit
        ? _isFree && visit.EndsAtHome(plan)
        : Leg is SearchLeg && _mission.Reserve >= 0 && !Search.IsBusy;

    private LandingPlace? PlannedLanding => IsDismissed ? LandingPlace.Home : (Leg as LandingLeg)?.Place;

    /// <summary>Whether the drone is on its final descent, and is not held back by an unheard drone.</summary>
    public bool IsDescending(DroneBody body) =>
        (Lander.IsDescending || Exit.IsDescending) && !(body.IsHeldBack && body.Missing.KeepsClear);

    /// <summary>Seconds since the frame of the current leg set off; 0 before.</summary>
    public double Flown(SimTime now) => Math.Max(0, Formation.SinceDeparture(now.Seconds));

    /// <summary>Applies a mission state from the ground station, unless it is out of date.</summary>
    public void Hear(MissionState mission, FrameHalt halt = default)
    {
        if (mission.Version > _mission.Version)
        {
            // Another group may need the place where this drone waits.
            _hover.MakesWay |= mission.Leg < _mission.Leg;
            _freeFrom = mission.Leg == _mission.Leg ? _freeFrom : SimTime.Never;
            _mission = mission;
            Formation.Halt = halt;
            Formation.Hear(mission);
        }
    }

    public void Restart(AgentContext context)
    {
        _hover.Reset();
        _hover.MakesWay = true;
        _navigator.Reset();
        Lander.Restart();
        Formation.Restart(context);
    }

    public void Take(TaskSpec task, DroneBody body)
    {
        _task = task.Id;
        _hover.MakesWay = false;
        _hover.Goal = null;
        _navigator.Reset();
        switch (plan.LegOf(task.Id))
        {
            case FormationLeg leg:
                Formation.Take(leg.Number, leg.IndexOf(task.Id));
                break;
            case SearchLeg:
                Search.Take(task, body.Estimate.Position);
                break;
        }
    }

    /// <summary>Sets out for a point of a visit leg, and abandons any other point.</summary>
    public void SetOut(TaskId point, DroneBody body)
    {
        _hover.Goal = null;
        _hover.MakesWay = true;
        _freeFrom = SimTime.Zero;
        _navigator.Reset();
        Visit.Take(point, body.Estimate.Position);
    }

    /// <summary>Stops flying to the current point, if there is one, and moves away so that other drones can reach the
    /// neighbouring points.</summary>
    public void LeavePoint(DroneBody body) => _hover.Goal = Visit.Drop(body.Estimate.Position) ?? _hover.Goal;

    /// <summary>Sets the place where the drone hovers while it is airborne and idle.</summary>
    public void WaitAt(Vec3 place) => _hover.Goal = place;

    /// <summary>Called in each tick with whether the drone holds any point of a visit leg.</summary>
    public void NotePoints(SimTime now, bool hasAny)
    {
        _freeFrom = Leg is VisitLeg ? SimTime.Min(_freeFrom, now + FirstAwardWithin) : _freeFrom;
        _isFree = !hasAny && now >= _freeFrom;
    }

    /// <summary>Lets go of an unfinished task, and makes way for the drone that gets it next.</summary>
    public void GiveBack()
    {
        Drop();
        _hover.MakesWay = true;
    }

    public void Drop()
    {
        _task = null;
        Formation.Drop();
        Search.Drop();
    }

    /// <summary>What to fly in this tick; null to stay on the ground, and in a fall.</summary>
    public Setpoint? Steer(AgentContext context, DroneBody body, Failsafes failsafes)
    {
        if (failsafes.Withdrawal == Withdrawal.Fall)
        {
            return null;
        }

        Lookout.Look(context, _mission.Leg, body);
        Formation.Look(context, body);
        bool landsAtOnce = body.MustLand || PlannedLanding == LandingPlace.Here;
        bool isOnMission = !AimLander(context, body, failsafes, landsAtOnce);
        bool followsProcedure = body.IsAirborne
            ? !landsAtOnce && !Lander.IsTouchingDown(body) && Exit.Demands(context.Now, body)
            : Exit.Way is not null || body.Missing.WaitingPlace is not null;
        bool hasRoute = Search.IsBusy || Visit.Goal is not null;
        FlightMode mode = new FlightModeConditions(
            body.IsAirborne, followsProcedure, IsLanding, _fixedMode, hasRoute, Formation.HasPlace).Mode;
        _hover.MakesWay |= failsafes.Link.IsLost;
        if (mode != FlightMode.Hover)
        {
            _hover.Reset();
        }

        if (mode == FlightMode.LostLink)
        {
            Lander.Interrupt(body);
        }

        IModePilot? pilot = PilotOf(mode);
        if (pilot?.Steer(context, body, _navigator) is not { } setpoint)
        {
            return null;
        }

        return pilot.GoalAt(context.Now.Seconds, body) is Vec3 goal
            ? _takeOff.Steer(context.Now, body, goal) ?? (isOnMission ? BelowStrips(setpoint, body) : setpoint)
            : setpoint;
    }

    /// <summary>How the current task has ended; null while it goes on, or if there is no task.</summary>
    public TaskOutcome? Outcome(AgentContext context, DroneBody body)
    {
        if (_task is not TaskId task)
        {
            return null;
        }

        MissionLeg leg = plan.LegOf(task);
        bool isCurrent = leg.Number == _mission.Leg;
        return leg switch
        {
            SearchLeg => Search.Outcome,
            ShowLeg => Show!.Outcome(context.Now),
            LandingLeg when isCurrent && body.FallCause is null && Lander.StandsOn(plan.Pads[number], body) =>
                new TaskOutcome(null),
            FormationLeg when MissionLeg.PlannedNumberOf(task) < _mission.Released || IsDropped(task) =>
                new TaskOutcome(null),
            _ => null,
        };
    }

    /// <summary>Whether a task is a slot that the formation does not have, as far as the drone has heard.</summary>
    public bool IsDropped(TaskId task) =>
        plan.LegOf(task) is FormationLeg leg && leg.Number == _mission.Leg && leg.IndexOf(task) >= _mission.Slots;

    /// <summary>The distance that the drone still has to fly to its slot, m; null without a slot on the current leg.
    /// </summary>
    public double? SlotError(SimTime now, Vec3 position) =>
        Formation.Error(Ticks.After(now, plan.Tick), position) is double error
            ? Math.Max(error, _navigator.WayLeft(position))
            : null;

    /// <summary>Records a sample of the drone, with its target position and the colour of its light.</summary>
    public void Sample(AgentContext context, DroneBody body)
    {
        double now = context.Now.Seconds;
        (Vec3 target, int slot, int leg) = TargetAt(now, body);
        int light = body.FallCause is not null ? 0 : Show?.LightAt(now) ?? Formation.Light;
        body.Sample(context, target, slot, leg, light);
    }

    private IModePilot? PilotOf(FlightMode mode) => mode switch
    {
        FlightMode.LostLink => Exit,
        FlightMode.Land => Lander,
        FlightMode.Show => Show,
        FlightMode.Flock => _flock,
        FlightMode.Search => Search.IsBusy ? Search : Visit,
        FlightMode.Formation => Formation,
        FlightMode.Hover => _hover,
        _ => null,
    };

    /// <summary>Tells the lander where to land, if at all. A failsafe overrides the mission, and a flight to a pad
    /// overrides both.</summary>
    /// <returns>Whether the mission is overridden.</returns>
    private bool AimLander(AgentContext context, DroneBody body, Failsafes failsafes, bool landsAtOnce)
    {
        Exit.Review(context.Now, body);
        Vec3? pad = Exit.Way is { } way && !landsAtOnce
            ? way.Pad ?? way.Spot
            : failsafes.Battery.Spot ?? failsafes.Diversion;
        LandingPlace? place =
            PlannedLanding == LandingPlace.Here ? LandingPlace.Here : failsafes.Landing ?? PlannedLanding;
        Lander.Aim(pad is not null ? LandingPlace.Home : place, pad ?? plan.Pads[number], body);
        Search.OwnHeight = plan.OwnHeightOf(context.Self, body);
        if (Search.OwnHeight is double height)
        {
            Lander.FlyHomeAt(height, body);
        }

        return pad is not null || failsafes.Landing is not null;
    }

    /// <summary>Keeps a drone in transit below the search height, where it would push other drones off their strips.
    /// </summary>
    private Setpoint BelowStrips(Setpoint setpoint, DroneBody body)
    {
        if (!(IsDismissed || Search.IsFarFromStrip(body))
            || (Leg as SearchLeg)?.TransitHeight(plan) is not double height || body.Missing.Space.HasReservations
            || body.Around.Hazards.Any(hazard => hazard < plan.Obstacles.Count))
        {
            return setpoint;
        }

        double climb = Math.Max(-Lander.ClimbSpeed, height - body.Estimate.Position.Z);
        return setpoint with { Velocity = setpoint.Velocity with { Z = Math.Min(setpoint.Velocity.Z, climb) } };
    }

    /// <summary>Where the drone should be, with its slot and leg. Without a slot, its actual position, and -1 for slot
    /// and leg.</summary>
    private (Vec3 Place, int Slot, int Leg) TargetAt(double now, DroneBody body)
    {
        if (Show is not null)
        {
            return (Show.At(now).Position, number, 0);
        }

        return Formation.TrueSlotPlace(now) is Vec3 place
            ? (place, Formation.Slot, _mission.Leg)
            : (body.State.Position, -1, -1);
    }
}
