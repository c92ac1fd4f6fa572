using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.LostLinks;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Piloting;

/// <summary>Watches for a fall, too much weight, a low battery, too much wind and a lost link. Each of these ends the
/// drone's task, and determines where it has to land. In a show, only falls are watched for.</summary>
internal sealed class Failsafes(FlightPlan plan, int number, DroneAgent drone, DroneBody body, DronePilot pilot)
{
    private static readonly SimDuration BatteryCheck = SimDuration.FromMillis(1000);

    [Transient]
    private readonly bool _isShow = plan.Show is not null;

    /// <summary>Not saved in snapshots, since a fork can change the wind.</summary>
    [Transient]
    private readonly bool _isTooWindy = EnergyBudget.IsTooWindy(plan);
    private SimTime _nextBatteryCheck;

    /// <summary>Where the drone has chosen to land, while a failsafe makes it leave a one-way flight.</summary>
    private Vec3? _chosenLanding;

    public StationLink Link { get; } = new(plan);

    public BatteryKeeper Battery { get; } = new(plan, number);

    public Withdrawal Withdrawal { get; private set; }

    /// <summary>Whether the drone has to land at once.</summary>
    public bool IsEmergency { get; set; }

    public bool HasWithdrawn => Withdrawal != Withdrawal.None;

    /// <summary>Whether this peer must wait at home because it is the turn of a peer that it cannot hear.</summary>
    public bool YieldsToPeer { get; private set; }

    public bool UsesPads => plan.HasPads && !_isTooWindy;

    /// <summary>The reason that the drone reports if its energy does not suffice: the battery, or a wind against which
    /// it makes no headway.</summary>
    public Withdrawal Shortage => EnergyBudget.MakesHeadway(plan) ? Withdrawal.Battery : Withdrawal.Wind;

    /// <summary>Where the drone has to land whatever the mission says; null if it follows the mission.</summary>
    public LandingPlace? Landing => this switch
    {
        { IsEmergency: true } => LandingPlace.Here,
        { HasWithdrawn: true } when plan.IsFlock => LandingPlace.Here,
        { Link.IsLost: true } when plan.Control.WithoutStation == WithoutStation.Land => LandingPlace.Here,
        { HasWithdrawn: true } or { Link.IsLost: true } or { YieldsToPeer: true } => LandingPlace.Home,
        _ => null,
    };

    /// <summary>Where the drone lands instead of at home, once it is past the point of no return; else null.</summary>
    public Vec3? Diversion => _chosenLanding == plan.Pads[number] ? null : _chosenLanding;

    public void Restart(AgentContext context)
    {
        if (IsEmergency)
        {
            Withdraw(context, Shortage);
        }
        else if (Link.IsLost)
        {
            // The restored checkpoint may be from before the drone gave up its task.
            drone.Finish(context, new FlightReason.ContactLost());
        }
    }

    /// <summary>Called in each tick, after the drone has sensed.</summary>
    public void Review(AgentContext context)
    {
        if (body.FallCause is not null)
        {
            Withdraw(context, Withdrawal.Fall);
        }

        if (!_isShow)
        {
            CheckFitness(context);
        }

        Link.IsDelayed |= body.Missing.Review(context, body, Link, pilot.IsLanding);
        Link.Rejoin(context.Now, body.Missing);
        YieldsToPeer = body.Missing.YieldsToPeer(context.Self, context.Now);
        if (YieldsToPeer && drone.HasTask && pilot.Leg is not LandingLeg)
        {
            drone.Finish(context, new FlightReason.ContactLost());
        }

        body.IsOffPlan |= Link.IsDelayed || HasWithdrawn || Battery.IsAway;
        body.MustLand = IsEmergency;
        if (Landing != LandingPlace.Home)
        {
            _chosenLanding = null;
        }
        else if (pilot.Leg is not LandingLeg { Place: LandingPlace.Here })
        {
            _chosenLanding ??= OneWayMissionRange.Of(plan)?.LandingFor(number, drone.Position, body.State.EnergyJoules);
        }
    }

    /// <summary>Checks the battery before a take-off as in the air, since it drains on the ground too.</summary>
    /// <returns>False if the check has changed where the drone has to land, so that it must steer anew.</returns>
    public bool AllowsTakeOff(AgentContext context)
    {
        LandingPlace? before = Landing;
        if (!_isShow)
        {
            CheckBattery(context, staysAloft: true);
        }

        return Landing == before;
    }

    public void Withdraw(AgentContext context, Withdrawal why)
    {
        if (!HasWithdrawn && why != Withdrawal.Fall)
        {
            context.Emit(why == Withdrawal.Battery
                ? new DroneRetired(Math.Round(body.State.EnergyJoules))
                : new DroneWithdrew(why.ToReason()));
        }

        if (!HasWithdrawn || why == Withdrawal.Fall)
        {
            Withdrawal = why;
        }

        drone.Finish(context, why.ToReason());
    }

    /// <summary>Emits the event for a landing, with its distance from home and whether it was an emergency.</summary>
    public void OnLanded(AgentContext context)
    {
        bool isDiverted = pilot.Exit.Way is { } way ? way.Pad is null : Diversion is not null;
        Vec3 home = isDiverted ? plan.Pads[number] : pilot.Lander.Home;
        double fromHome = VectorMath.Horizontal(body.State.Position - home).Length;
        bool isEmergency = IsEmergency || pilot.Lander.IsStranded
            || (isDiverted && plan.Control.WithoutStation != WithoutStation.Land);
        context.Emit(new DroneLanded(Math.Round(fromHome, 1), isEmergency));
        IsEmergency |= plan.HasPads && pilot.Lander.IsStranded;
    }

    private void CheckFitness(AgentContext context)
    {
        if (!plan.Model.CanLift && !plan.Ideal)
        {
            Withdraw(context, Withdrawal.Weight);
        }

        bool isUnderWay = body.IsAirborne || (body.Missing.LeavesFrom is not null && drone.HasTask);
        if (!(isUnderWay || UsesPads) || Withdrawal == Withdrawal.Fall)
        {
            return;
        }

        CheckBattery(context, staysAloft: body.IsAirborne && !pilot.IsDescending(body));
        if (plan.Ground != AgentId.None && isUnderWay && Link.TimesOut(context.Now))
        {
            LoseLink(context);
        }
    }

    /// <summary>Does nothing if the last check was within the same second. <paramref name="staysAloft"/> is false if
    /// the drone stays on the ground, or is on its final descent.</summary>
    private void CheckBattery(AgentContext context, bool staysAloft)
    {
        if (plan.Ideal || context.Now < _nextBatteryCheck)
        {
            return;
        }

        _nextBatteryCheck = Ticks.After(context.Now, BatteryCheck);
        double joules = body.State.EnergyJoules;
        IsEmergency |= _isTooWindy || (staysAloft && joules < EnergyBudget.ForEmergency(plan, drone.Position));
        if (UsesPads)
        {
            KeepBattery(context);
        }
        else if (_isTooWindy
            || (!pilot.IsLanding && joules < EnergyBudget.ForLanding(plan, drone.Position, plan.Pads[number])))
        {
            Withdraw(context, Shortage);
        }
    }

    private void KeepBattery(AgentContext context)
    {
        if (Landing == LandingPlace.Here)
        {
            Battery.Resume();
        }
        else if (((pilot.Leg as LandingLeg)?.Place ?? Landing) is LandingPlace place)
        {
            bool isLast = HasWithdrawn
                || (pilot.Leg is LandingLeg leg && leg.Number == plan.FinalLandingOf(number)?.Number);
            Battery.Land(context.Now, body, pilot.Lander, place, isLast);
        }
        else
        {
            Battery.Work(context.Now, body, drone.IsAtWork || pilot.IsInReserve, pilot.Leg);
        }

        if (IsEmergency || Battery.IsCutOff)
        {
            Withdraw(context, Withdrawal.Battery);
        }
        else if (Battery.IsAway && drone.IsAtWork)
        {
            // The station should know how far the task has got when it is returned.
            drone.Report(context);
            drone.Finish(context, new FlightReason.NeedsBattery());
        }
    }

    /// <summary>Handles a lost link. Within radio range the station must have failed, and the drone rejoins when the
    /// station is back. Out of range the drone withdraws, since the mission would lead it out of range again, unless
    /// only a single point of a visit lies that far.</summary>
    private void LoseLink(AgentContext context)
    {
        double metres = drone.Position.DistanceTo(plan.Station);
        context.Emit(new LinkLost(Math.Round(metres)));
        if (pilot.IsLanding)
        {
            return;
        }

        if (!drone.Route.BlamesPointForLostLink() && plan.RadioRange > 0 && metres > plan.RadioRange)
        {
            Withdraw(context, Withdrawal.Radio);
        }

        drone.Finish(context, new FlightReason.ContactLost());
    }
}
