using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.LostLinks;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Agents;

/// <summary>What the pilot asks of the drone for one tick.</summary>
/// <param name="Velocity">Desired velocity, m/s.</param>
/// <param name="Acceleration">Its rate of change, for feed-forward, m/s^2.</param>
/// <param name="Floor">Height to stay above, m.</param>
/// <param name="Presses">
/// Whether the drone approaches others up to the minimum separation, so that they make way.
/// </param>
internal readonly record struct Setpoint(
    Vec3 Velocity, Vec3 Acceleration = default, double Floor = double.NegativeInfinity, bool Presses = false)
{
    /// <summary>Whether it is up to the control law to avoid drones and obstacles.</summary>
    public bool IsUnguarded { get; init; }

    /// <summary>
    /// Whether the separation guard keeps the drone clear of known slopes, by the floor's height above the ground.
    /// </summary>
    public bool AvoidsSlopes { get; init; }
}

/// <summary>
/// The physical part of a drone: motion, energy, sensing, collisions and sampling. Between ticks its state is that at
/// the next tick, which is what the other drones then sense.
/// </summary>
internal sealed class DroneBody(FlightPlan plan)
{
    /// <summary>Time constant of the wind estimate, s; faster changes of the wind act as a disturbance.</summary>
    private const double WindSeconds = 0.3;

    /// <summary>A drone that hits the ground faster than this is destroyed, m/s.</summary>
    private const double HardLanding = 8;

    /// <summary>
    /// Flocking drones crash only below this distance, m; for them, <c>control.collision</c> only measures risk.
    /// </summary>
    private const double Span = 0.6;

    /// <summary>The air counts as equally dense within layers of this height, m.</summary>
    private const double LayerHeight = 20;

    private readonly GpsReceiver _gps = new(plan);
    private readonly OwnBroadcasts _said = new(plan);
    [Transient]
    private readonly SeparationGuard _guard =
        new(plan.BrakingSeconds, plan.Tick.Seconds, plan.Model.MaxAcceleration, plan.TopSpeed);
    private readonly List<AgentId> _touching = [];
    private readonly List<int> _hit = [];
    private Vec3 _wind = plan.Wind.Mean;
    private Vec3 _gpsError;
    private double _charged;
    private bool _isOutside;

    /// <summary>Whether the drone is descending with its computer down.</summary>
    private bool _sinks;
    private bool _liesOnRoof;
    private int _light;

    /// <summary>
    /// Cache of the drone model for the air density at its last altitude; recomputed after a snapshot.
    /// </summary>
    [Transient]
    private (double Height, DroneModel Model) _layer = (double.NaN, plan.Model);

    /// <summary>True position, velocity and energy.</summary>
    public DroneState State { get; private set; }

    /// <summary>The drone's GPS estimate of its position, and its velocity.</summary>
    public Body Estimate => new(State.Position + _gpsError, State.Velocity);

    /// <summary>
    /// The state that the drone broadcasts, and compares with those of the drones <see cref="Around"/>.
    /// </summary>
    public Body Reported => Around.IsNoiseless ? State.Body : Estimate;

    public Surroundings Around { get; } = new(plan);

    public MissingDrones Missing { get; } = new(plan);

    public bool IsAirborne => !_liesOnRoof && Terrain.HeightOf(State.Position) > 0;

    /// <summary>Whether the separation guard changed the last command.</summary>
    public bool IsHeldBack { get; private set; }

    /// <summary>
    /// Whether the drone must land, and can no longer wait for airspace that is reserved for a silent drone.
    /// </summary>
    public bool MustLand { get; set; }

    /// <summary>Whether a fault, a low battery or terrain has ever forced the drone off the planned paths.</summary>
    public bool IsOffPlan { get; set; }

    /// <summary>Why it has no thrust any more; null while it can fly.</summary>
    public FlightReason? FallCause { get; private set; }

    private Terrain Terrain => plan.Airspace.Terrain;

    /// <summary>The drone model for the air density at the current altitude.</summary>
    private DroneModel Model
    {
        get
        {
            double height = Math.Round(State.Position.Z / LayerHeight) * LayerHeight;
            if (height != _layer.Height)
            {
                _layer = (height, plan.ModelAt(height));
            }

            return _layer.Model;
        }
    }

    /// <summary>Places the drone at the start, with a full battery.</summary>
    public void Place(AgentContext context, Body body)
    {
        State = new DroneState(body.Position, body.Velocity, plan.Model.Battery);
        context.Publish(body);
    }

    /// <summary>
    /// After a restart, copies the physical state of the body that kept flying during the crash. GPS fixes and
    /// sightings of other drones are forgotten.
    /// </summary>
    public void TakeOver(DroneBody flown)
    {
        State = flown.State;
        FallCause = flown.FallCause;
        _charged = flown._charged;
        _isOutside = flown._isOutside;
        _liesOnRoof = flown._liesOnRoof;
        _light = flown._light;
        _touching.Clear();
        _touching.AddRange(flown._touching);
        _hit.Clear();
        _hit.AddRange(flown._hit);
        _gps.Reset();
        _said.Reset();
        Around.Reset(flown.Around);
        Missing.TakeOver(flown.Missing);
    }

    /// <summary>Makes the drone fall, for a fault in the scenario.</summary>
    public void CutMotors(AgentContext context)
    {
        if (FallCause is null)
        {
            FallCause = new FlightReason.PowerLost();
            context.Emit(new DroneFell(FallCause));
        }
    }

    public void Recharge()
    {
        _charged += plan.Model.Battery - State.EnergyJoules;
        State = State with { EnergyJoules = plan.Model.Battery };
    }

    /// <summary>Takes a GPS fix, senses the surroundings, and detects the collisions of this tick.</summary>
    public void Sense(AgentContext context)
    {
        _gpsError = _gps.Estimate(context, State.Body) - State.Position;
        Around.Sense(context, State.Body, _gpsError);
        _said.Add(Reported);
        Missing.Listen(context, State.Position, Around.Truth);
        WatchDrones(context);
        WatchObstacles(context);
    }

    /// <summary>Moves for one tick and publishes the motion. Without a setpoint, the rotors stay off.</summary>
    public void Move(AgentContext context, Setpoint? setpoint)
    {
        double seconds = plan.Tick.Seconds;
        bool rests = !IsAirborne && (_liesOnRoof || setpoint is not { } wanted
            || (!plan.Ideal && wanted.Velocity.Z <= 0)
            || !Missing.Space.AllowsTakeOff(Reported.Position)
            || (plan.Guard is { } guard && !Around.AllowsTakeOff(context, guard, Reported)));
        if (rests)
        {
            // In scenarios with battery pads a drone may wait for hours, so it is switched off on the ground.
            Spend(plan.BatteryPads.Count > 0 ? 0 : plan.Model.Avionics * seconds, Body.At(State.Position));
        }
        else if (plan.Ideal)
        {
            (Vec3 velocity, Vec3 acceleration, _, _) = setpoint.GetValueOrDefault();
            Vec3 position = State.Position + ((velocity + (acceleration * (seconds / 2))) * seconds);
            Spend(
                PowerModel.HoverWatts(Model) * seconds,
                new Body(position with { Z = Math.Max(Terrain.LevelAt(position), position.Z) }, velocity));
        }
        else
        {
            Fly(context, setpoint.GetValueOrDefault());
        }

        context.Publish(State.Body);
    }

    /// <summary>
    /// Moves for one tick with the computer down. The drone brakes as other drones predict, so that its stopping point
    /// stays fixed, and descends at <paramref name="sinking"/>, m/s.
    /// </summary>
    public void Coast(AgentContext context, double sinking)
    {
        double seconds = plan.Tick.Seconds;
        _sinks = sinking > 0;
        if (FallCause is not null)
        {
            Fly(context, default);
        }
        else
        {
            double height = State.Position.Z;
            Vec3 down = VectorMath.Up * -sinking;
            Body braked = plan.Ideal
                ? Body.At(State.Position)
                : SeparationGuard.Braked(new Body(State.Position, State.Velocity - down), plan.BrakingSeconds, seconds);
            var next = new Body(braked.Position + (down * seconds), braked.Velocity + down);
            Spend(
                PowerModel.CruiseWatts(Model, next.Velocity, plan.Wind.Mean) * seconds,
                Terrain.HeightOf(next.Position) > 0 ? next : Body.At(Terrain.Below(next.Position)));
            RestOnRoof(fromHeight: _sinks ? height : double.NegativeInfinity);
        }

        context.Publish(State.Body);
    }

    /// <summary>Records the state for the readers of the run.</summary>
    public void Sample(AgentContext context, Vec3 target, int slot, int leg, int light)
    {
        context.Emit(new DroneSampled(
            Round(State.Position), Round(State.Velocity), Round(target), slot, leg,
            Math.Round(plan.Model.Battery + _charged - State.EnergyJoules, 1), Math.Round(Around.TakeClosest(), 3)));
        if (light != _light)
        {
            _light = light;
            context.Emit(new LightChanged(light));
        }

        bool isOutside = IsAirborne && plan.Airspace.Fence?.Allows(State.Position) == false;
        if (isOutside && !_isOutside)
        {
            context.Emit(new FenceBreached());
        }

        _isOutside = isOutside;
    }

    /// <summary>Rounds to millimetres, so that metrics never depend on the last bits of a double.</summary>
    private static Vec3 Round(Vec3 v) => new(Math.Round(v.X, 3), Math.Round(v.Y, 3), Math.Round(v.Z, 3));

    private void Spend(double joules, Body body) =>
        State = new DroneState(body.Position, body.Velocity, Math.Max(0, State.EnergyJoules - joules));

    private void Fly(AgentContext context, Setpoint setpoint)
    {
        double seconds = plan.Tick.Seconds;
        Vec3 thrust = FallCause is null
            ? DroneDynamics.Thrust(Model, State.Velocity, Command(context, setpoint), _wind, seconds)
            : Vec3.Zero;
        Vec3 wind = plan.Wind.At(State.Position, context.Now.Seconds);
        _wind += (wind - _wind) * Math.Min(1, seconds / (WindSeconds + (seconds / 2)));
        double speed = State.Velocity.Length;
        double height = State.Position.Z;
        State = DroneDynamics.Step(Model, State, thrust, wind, seconds, Terrain);
        if (FallCause is not null)
        {
            RestOnRoof(height);
        }

        // Ground above the drone's last altitude is a hillside. Slow contact is allowed on stated terrain, since a
        // drone that lands on a slope may drift against it.
        bool hitsSide = State.Position.Z > height && (!Terrain.IsStated || speed > Terrain.MaxTouchdownSpeed);
        if (IsAirborne ? State.EnergyJoules <= 0 : speed > HardLanding || hitsSide)
        {
            Fall(context, IsAirborne ? new FlightReason.BatteryEmpty() : new FlightReason.HitGround());
        }
    }

    /// <summary>
    /// The acceleration towards a setpoint that keeps all safety distances, m/s^2. Show paths get no avoidance.
    /// </summary>
    private Vec3 Command(AgentContext context, Setpoint setpoint)
    {
        SeparationParameters? distances = setpoint.IsUnguarded ? null : plan.Guard;
        Vec3 velocity = plan.Model.Limit(setpoint.Velocity).ClampLength(plan.Model.MaxSpeed * context.SpeedFactor)
            + (distances is null || setpoint.Presses ? Vec3.Zero : Around.Repulsion(distances, Reported.Position));
        Vec3 wanted = DroneDynamics.Track(
            plan.Model, State.Velocity, velocity, setpoint.Acceleration, plan.Tick.Seconds, (plan.Wind.Mean, _wind));
        if (plan.Show is not null)
        {
            return wanted;
        }

        wanted = Model.WithinThrust(wanted);
        _guard.Begin(Reported);
        _guard.StayBetween(setpoint.Floor, plan.Airspace.Ceiling, Estimate.Position.Z);
        if (setpoint.AvoidsSlopes && double.IsFinite(setpoint.Floor))
        {
            _guard.Avoid(Terrain, Estimate.Position, setpoint.Floor - Terrain.LevelAt(Estimate.Position));
        }

        for (int i = 0; distances is not null && i < Around.Drones.Count; i++)
        {
            Contact other = Around.Drones[i];

            // Count missed broadcasts in the age. Otherwise two drones that cannot hear each other, and do not yet
            // count as missing, would each use the whole gap between them.
            SimDuration age = plan.LostLink is null ? other.Delay : other.Delay + other.Missed;
            _guard.Avoid(distances, other, age.Micros > 0 && !other.IsDown ? _said.HeardAfter(age) : null);
        }

        foreach (int index in Around.Hazards)
        {
            Hazard hazard = plan.Airspace.Hazards[index];
            bool mayTouch = double.IsInfinity(setpoint.Floor)
                && Terrain.Roofs.IsBeneath(hazard.Solid, Estimate.Position, Margins.ForFix(plan.Gps));
            if (!mayTouch && (distances is not null || hazard.Solid is FenceWall))
            {
                _guard.Avoid(hazard, Estimate.Position);
            }
        }

        Missing.Space.Confine(_guard, Reported, MustLand);
        Vec3 safe = _guard.Filter(
            wanted, new SpeedLimits(plan.Model.MaxSpeed, plan.Model.MaxClimb, plan.Model.MaxDescent));
        IsHeldBack = safe != wanted;
        return safe;
    }

    /// <summary>Ends a descent without control on the top of an obstacle, if it has reached one in this tick.</summary>
    private void RestOnRoof(double fromHeight)
    {
        if (plan.Airspace.RoofUnder(State.Position with { Z = fromHeight }) is (_, double top)
            && State.Position.Z <= top)
        {
            _liesOnRoof = true;
            Spend(0, Body.At(State.Position with { Z = top }));
        }
    }

    private void Fall(AgentContext context, FlightReason cause)
    {
        if (FallCause is null && !plan.Ideal)
        {
            FallCause = cause;
            context.Emit(new DroneFell(cause));
        }
    }

    private void WatchDrones(AgentContext context)
    {
        Body self = State.Body;
        foreach (Contact other in Around.Truth)
        {
            double distance = Around.Passes(self, other);
            if (distance >= plan.Control.Collision)
            {
                _touching.Remove(other.Id);
                continue;
            }

            if (!_touching.Contains(other.Id))
            {
                _touching.Add(other.Id);
                if (context.Self < other.Id)
                {
                    context.Emit(new DronesCollided(other.Id));
                }
            }

            if (!plan.IsFlock || distance < Span)
            {
                Fall(context, new FlightReason.HitDrone());
            }
        }
    }

    private void WatchObstacles(AgentContext context)
    {
        // Test a point just above the drone's position, so that standing on a roof is no collision.
        Vec3 from = State.Position + (VectorMath.Up * (2 * Airspace.Touching));
        Vec3 to = from + (State.Velocity * plan.Tick.Seconds);
        foreach (int index in Around.Hazards)
        {
            SolidObstacle solid = plan.Airspace.Hazards[index].Solid;
            bool comesDownOnIt = (_sinks || _liesOnRoof || FallCause is not null) && solid.TopAt(to) <= from.Z;
            if (solid is FenceWall || comesDownOnIt || Terrain.Roofs.IsBeneath(solid, from)
                || solid.Distance(solid.NearestOn(from, to)) >= Airspace.Touching)
            {
                _hit.Remove(index);
            }
            else if (!_hit.Contains(index))
            {
                _hit.Add(index);
                context.Emit(new ObstacleHit(solid.Name));
                Fall(context, new FlightReason.HitObstacle());
            }
        }
    }
}
