using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.LostLinks;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Piloting;

/// <summary>How a task has ended for the drone.</summary>
/// <param name="Failure">Why it could not be done; null if it is done.</param>
internal readonly record struct TaskOutcome(string? Failure);

/// <summary>Decides what a drone flies in each tick, from the leg of the mission and the task that it holds.</summary>
internal sealed class DronePilot(FlightPlan plan, int number) : ITrack
{
    private readonly Navigator _navigator = new(plan);
    private readonly TakeOff _takeOff = new(plan);
    private readonly LawHost _flock = new(plan);
    private MissionState _mission = MissionState.None;
    private TaskId? _task;
    private Vec3? _hover;

    /// <summary>Whether it has lost its last task, and so may hover where the next holder has to be.</summary>
    private bool _makesWay;

    public SlotKeeper Formation { get; } = new(plan);

    public Searcher Search { get; } = new(plan);

    public Lookout Lookout { get; } = new(plan, number);

    /// <summary>Null unless the drones fly a show.</summary>
    public PathFollower? Show { get; } = plan.Show is { } show ? new PathFollower(plan, show.Paths[number]) : null;

    public Lander Lander { get; } = new(plan, number);

    public ExitPilot Exit { get; } = new(plan);

    /// <summary>Whether it is on the way to a landing, or has landed.</summary>
    public bool IsLanding => Lander.Place is not null;

    public MissionLeg? Leg => plan.LegAt(_mission.Leg);

    public bool IsInReserve => _mission.Reserve >= 0 && Leg is FormationLeg;

    Body ITrack.At(double seconds) => Body.At(_hover!.Value);

    /// <summary>Whether it is on its last descent, and waits for no unheard drone.</summary>
    public bool IsDescending(DroneBody body) =>
        (Lander.IsDescending || Exit.IsDescending) && !(body.IsHeldBack && body.Missing.KeepsClear);

    /// <summary>Seconds since the frame of the current leg set off; 0 before.</summary>
    public double Flown(SimTime now) => Math.Max(0, Formation.SinceDeparture(now.Seconds));

    /// <summary>Applies a mission state from the ground station, unless it is out of date.</summary>
    public void Hear(MissionState mission, FrameHalt halt = default)
    {
        if (mission.Version > _mission.Version)
        {
            _mission = mission;
            Formation.Halt = halt;
            Formation.Hear(mission);
        }
    }

    public void Restart(AgentContext context)
    {
        _hover = null;
        _makesWay = true;
        _navigator.Reset();
        Lander.Restart();
        Formation.Restart(context);
    }

    public void Take(TaskSpec task, DroneBody body)
    {
        _task = task.Id;
        _makesWay = false;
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

    /// <summary>Lets go of an unfinished task, and makes way for the drone that gets it next.</summary>
    public void GiveBack()
    {
        Drop();
        _makesWay = true;
    }

    public void Drop()
    {
        _task = null;
        Formation.Drop();
        Search.Drop();
    }

    /// <summary>What to fly in this tick; null to stay on the ground. A <paramref name="forced"/> landing overrides the
    /// mission, and the way to a <paramref name="pad"/> both.</summary>
    public Setpoint? Steer(AgentContext context, DroneBody body, LandingPlace? forced, Vec3? pad, bool isLinkLost)
    {
        if (body.IsAirborne)
        {
            Lookout.Look(context, _mission.Leg, body.State.Position);
        }

        Vec3? hover = _hover;
        _hover = null;
        bool isDismissed = Leg is SearchLeg && _mission.Reserve >= 0 && !Search.IsBusy;
        LandingPlace? planned = isDismissed ? LandingPlace.Home : (Leg as LandingLeg)?.Place;
        LandingPlace? landing = planned == LandingPlace.Here ? planned : forced ?? planned;
        bool landsAtOnce = body.MustLand || planned == LandingPlace.Here;
        Exit.Review(context.Now, body);
        if (Exit.Way is { } way && !landsAtOnce)
        {
            pad = way.Pad ?? way.Spot;
        }

        Lander.Aim(pad is not null ? LandingPlace.Home : landing, pad ?? plan.Pads[number], body);
        Search.OwnHeight = body.Missing.IsLostPeer ? plan.LostLink!.Peers!.Of(context.Self) : null;
        if (Search.OwnHeight is double height)
        {
            Lander.FlyHomeAt(height, body);
        }

        _makesWay |= isLinkLost;
        if (!body.IsAirborne && (Exit.Way is not null || body.Missing.WaitingPlace is not null))
        {
            return null;
        }

        if (body.IsAirborne && !landsAtOnce && !Lander.IsTouchingDown(body) && Exit.Steer(context, body) is { } exit)
        {
            Lander.Interrupt(body);
            return exit;
        }

        Setpoint? setpoint;
        if (IsLanding)
        {
            setpoint = Lander.Steer(context, body, _navigator);
        }
        else if (Show is not null)
        {
            setpoint = Show.Steer(context, body);
        }
        else if (plan.IsFlock)
        {
            setpoint = _flock.SteerInFlock(context, body);
        }
        else if (Search.IsBusy)
        {
            setpoint = Search.Steer(context, body, _navigator);
        }
        else
        {
            setpoint = Formation.Steer(context, body, _navigator);
        }

        if (setpoint is { } level && forced is null && pad is null && (isDismissed || Search.IsFarFromStrip(body)))
        {
            setpoint = BelowStrips(level, body);
        }

        if (setpoint is not null && !body.IsAirborne && Show is null)
        {
            _takeOff.Begin(context.Now, body.Estimate.Position, GoalAt(context.Now.Seconds, body));
        }

        if (setpoint is not null)
        {
            return _takeOff.Steer(context.Now) ?? setpoint;
        }

        if (!body.IsAirborne)
        {
            return null;
        }

        _makesWay |= body.Missing.KeepsClear;
        if (_makesWay && plan.Guard is { } guard && body.Around.Repulsion(guard, body.Reported.Position) != Vec3.Zero)
        {
            hover = null;
        }

        Vec3 place = hover ?? SeparationGuard.StoppingPoint(body.Estimate, plan.Ideal ? 0 : plan.BrakingSeconds);
        _hover = place with { Z = Search.OwnHeight ?? place.Z };
        return _navigator.Follow(context, body, this);
    }

    /// <summary>Null while the task goes on, and without one.</summary>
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

    /// <summary>Length of the way to its slot, m; null without a slot on the current leg.</summary>
    public double? SlotError(SimTime now, Vec3 position) =>
        Formation.Error(Ticks.After(now, plan.Tick), position) is double error
            ? Math.Max(error, _navigator.WayLeft(position))
            : null;

    /// <summary>Records the drone with the place where it should be, and its light.</summary>
    public void Sample(AgentContext context, DroneBody body)
    {
        double now = context.Now.Seconds;
        (Vec3 target, int slot, int leg) = TargetAt(now, body);
        int light = body.FallCause is not null ? 0 : Show?.LightAt(now) ?? Formation.Light;
        body.Sample(context, target, slot, leg, light);
    }

    /// <summary>Keeps a drone in transit below those on their routes, which it would push off their strips.</summary>
    private Setpoint BelowStrips(Setpoint setpoint, DroneBody body)
    {
        if ((Leg as SearchLeg)?.TransitHeight(plan) is not double height || body.Missing.Space.HasReservations
            || body.Around.Hazards.Any(hazard => hazard < plan.Obstacles.Count))
        {
            return setpoint;
        }

        double climb = Math.Max(-Lander.ClimbSpeed, height - body.Estimate.Position.Z);
        return setpoint with { Velocity = setpoint.Velocity with { Z = Math.Min(setpoint.Velocity.Z, climb) } };
    }

    /// <summary>Where a drone with a setpoint is bound for.</summary>
    private Vec3 GoalAt(double now, DroneBody body)
    {
        if (IsLanding)
        {
            return plan.Airspace.Terrain.Below(Lander.Home) + (VectorMath.Up * (Lander.SafeHeight * plan.Scale));
        }

        if (plan.IsFlock)
        {
            return body.Estimate.Position with { Z = plan.Flock.Height };
        }

        return (Search.IsBusy ? Search.At(now) : Formation.At(now)).Position;
    }

    /// <summary>Where the drone should be; without a slot, where it is, and -1 for slot and leg.</summary>
    private (Vec3 Place, int Slot, int Leg) TargetAt(double now, DroneBody body)
    {
        if (Show is not null)
        {
            return (Show.At(now).Position, number, 0);
        }

        return Formation.SlotPlace(now) is Vec3 place
            ? (place, Formation.Slot, _mission.Leg)
            : (body.State.Position, -1, -1);
    }
}
