using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.FormationFlight.Physics;

/// <summary>The physical parameters of a drone model, in SI units. The defaults describe a 1.2 kg quadrotor with four
/// 25 cm propellers.</summary>
internal sealed record DroneModel(
    [Field("mass of one drone with its battery", Above = "0kg", Max = "1t", Default = "1.2kg")] double Mass,
    [Field("drag at sea level over the square of the airspeed, kg/m", Min = 0, Max = 100, Default = 0.03)] double Drag,
    [Field("maximum commanded ground speed", Above = "0m/s", Max = "200m/s", Default = "12m/s")]
    double MaxSpeed,
    [Field("maximum commanded acceleration", Above = "0m/s2", Max = "200m/s2", Default = "5m/s2")]
    double MaxAcceleration,
    [Field("maximum rate of climb", Above = "0m/s", Max = "200m/s", Default = "10m/s")] double MaxClimb,
    [Field("maximum rate of descent", Above = "0m/s", Max = "200m/s", Default = "4m/s")] double MaxDescent,
    [Field("maximum angle between thrust and the vertical", Min = "5deg", Max = "85deg", Default = "45deg")]
    double MaxTilt,
    [Field(
        "maximum thrust at sea level, divided by the weight at maxTakeOffMass if that is set, or else without payload",
        Min = 1.05, Max = 30, Default = 2)]
    double ThrustToWeight,
    [Field("energy of a full battery", Above = "0J", Default = "50Wh")] double Battery,
    [Field("area swept by all rotors, m^2", Above = 0, Max = 1000, Default = 0.2)] double RotorArea,
    [Field("ratio of ideal to real hover power", Above = "0", Unit = "%", Default = 0.5)] double Efficiency,
    [Field("constant power of computer and radio", Default = "8W")] double Avionics,
    [Field("time in which the inner loop closes a velocity error, s", Above = 0, Max = 60, Default = 0.4)]
    double TimeConstant)
{
    /// <summary>Standard gravity, rounded, m/s^2.</summary>
    public const double Gravity = 9.8;

    /// <summary>Density of air at sea level, kg/m^3.</summary>
    public const double AirDensity = 1.225;

    /// <summary>The least ground speed that a drone is taken to keep against a wind near its limit, m/s.</summary>
    public const double MinGroundSpeed = 0.5;

    /// <summary>The least <see cref="Reserve"/> of a drone whose scenario gives none.</summary>
    public const double UsualReserve = 0.1;

    /// <summary>The share of its thrust that a drone counts on for braking; the rest is for the wind.</summary>
    private const double BrakingShare = 0.6;

    /// <summary>The lowest thrust-to-weight ratio with which a drone can climb and steer.</summary>
    private const double LeastLift = 1.02;

    private const double UsableShare = 0.9;

    /// <summary>The share of the battery that must remain after landing at home.</summary>
    public double Reserve { get; init; } = UsualReserve;

    /// <summary>Density of the air around the drone, kg/m^3.</summary>
    public double Density { get; private init; } = AirDensity;

    /// <summary>The motors' factor in <see cref="Efficiency"/>; their losses are proportional to the power. The
    /// remaining losses are those of the blades.</summary>
    public double MotorEfficiency { get; init; } = 1;

    /// <summary>The share of the blades' losses that does not fall with the induced power. It is 1 if the user states
    /// the efficiency, which then combines motors and blades.</summary>
    public double ProfileShare { get; init; } = 1;

    /// <summary>The autopilot's vertical speeds, m/s: the highest rate of climb when the drone chooses its own path,
    /// and the rate of descent in a landing.</summary>
    public (double Climb, double Descent) Pace { get; init; } = (double.PositiveInfinity, 2);

    public double LandingSpeed => Math.Min(Pace.Descent, MaxDescent);

    public bool CanLift => ThrustToWeight >= LeastLift;

    /// <summary>Largest level thrust over vertical thrust.</summary>
    public double TiltSlope { get; } = StableMath.Tan(MaxTilt);

    /// <summary>Highest level acceleration at constant height in still air, m/s^2.</summary>
    public double LevelAcceleration =>
        Gravity * Math.Min(TiltSlope, Math.Sqrt((Lift * Lift) - 1));

    /// <summary>The highest airspeed that the manufacturer allows, m/s; infinite if only the thrust limits the
    /// airspeed.</summary>
    public double RatedAirspeed { get; init; } = double.PositiveInfinity;

    /// <summary>The highest airspeed, m/s: where drag takes all horizontal thrust, or a little above the rated airspeed
    /// if that is lower. Infinite without drag or rating.</summary>
    public double TopAirspeed => Math.Min(Math.Sqrt(Mass * LevelAcceleration / Drag), RatedAirspeed / UsableShare);

    /// <summary>The highest airspeed that leaves thrust for steering, m/s. Against a stronger wind the drone makes no
    /// headway.</summary>
    public double UsableAirspeed => UsableShare * TopAirspeed;

    /// <summary>Deceleration that is available in level flight and in a climb, m/s^2.</summary>
    public double Braking => Math.Min(MaxAcceleration, BrakingShare * LevelAcceleration);

    /// <summary>The time to brake from top speed in the steepest descent that is allowed at that speed, s.</summary>
    public double BrakingSeconds => MaxSpeed / BrakingIn(Math.Min(1, MaxDescent / MaxSpeed));

    /// <summary>The thrust-to-weight ratio, raised to the minimum so that the limits are valid numbers even for a drone
    /// that cannot take off.</summary>
    private double Lift => Math.Max(LeastLift, ThrustToWeight);

    /// <summary>The deceleration that is available in a descent, m/s^2; <paramref name="descent"/> is the sine of its
    /// angle. The same limit applies to accelerating in an equally steep climb.</summary>
    public double BrakingIn(double descent) => Math.Min(Braking, BrakingShare * AccelerationUp(descent));

    /// <summary>Shortens an acceleration to what the thrust allows, and keeps its direction. Otherwise a laden drone
    /// would spend all thrust on a climb, and could not steer.</summary>
    public Vec3 WithinThrust(Vec3 acceleration) => Gravity * (Lift - 1) >= MaxAcceleration
        ? acceleration
        : acceleration.ClampLength(AccelerationUp(acceleration.Normalized().Z));

    /// <summary>The same drone with a payload, kg. Its greatest thrust stays as it is.</summary>
    public DroneModel Carrying(double payload) =>
        this with { Mass = Mass + payload, ThrustToWeight = ThrustToWeight * (Mass / (Mass + payload)) };

    /// <summary>The same drone in air whose density is <paramref name="share"/> times that at sea level. Drag, and the
    /// thrust of rotors at their top speed, are proportional to the density.</summary>
    public DroneModel InAir(double share)
    {
        double factor = share * AirDensity / Density;
        return this with
        {
            Density = share * AirDensity,
            Drag = Drag * factor,
            ThrustToWeight = ThrustToWeight * factor,
        };
    }

    /// <summary>A velocity within the limits of speed, climb and descent, in the same direction.</summary>
    public Vec3 Limit(Vec3 velocity)
    {
        Vec3 limited = velocity.ClampLength(MaxSpeed);
        double max = limited.Z > 0 ? MaxClimb : MaxDescent;
        return Math.Abs(limited.Z) > max ? limited * (max / Math.Abs(limited.Z)) : limited;
    }

    /// <summary>Scales a velocity down so that it climbs no faster than the autopilot's <see cref="Pace"/>.</summary>
    public Vec3 Paced(Vec3 velocity) => velocity.Z > Pace.Climb ? velocity * (Pace.Climb / velocity.Z) : velocity;

    /// <summary>Limits a velocity so that its horizontal airspeed in the <paramref name="mean"/> wind is at most the
    /// rated airspeed, on the same track. In the current <paramref name="wind"/> the airspeed may be a little higher,
    /// to hold position against a gust.</summary>
    public Vec3 LimitInWind(Vec3 velocity, Vec3 mean, Vec3 wind)
    {
        if (double.IsInfinity(RatedAirspeed))
        {
            return velocity;
        }

        Vec3 level = VectorMath.Horizontal(velocity);
        mean = VectorMath.Horizontal(mean);
        double fastest = GroundSpeed(level.Normalized(), mean, Math.Max(RatedAirspeed, mean.Length + MinGroundSpeed));
        if (level.Length > fastest)
        {
            velocity = level.ClampLength(fastest) with { Z = velocity.Z };
        }

        Vec3 throughAir = VectorMath.Horizontal(velocity - wind);
        double most = RatedAirspeed / UsableShare;
        return throughAir.Length > most ? velocity - throughAir + throughAir.ClampLength(most) : velocity;
    }

    /// <summary>Highest speed over ground along a unit vector that leaves thrust to steer with, m/s; 0 if the wind
    /// (m/s) allows none.</summary>
    public double SpeedAlong(Vec3 direction, Vec3 wind) =>
        Math.Clamp(GroundSpeed(direction, wind, UsableAirspeed), 0, Limit(direction * MaxSpeed).Length);

    /// <summary>Solves the wind triangle for the speed along a unit vector; all in m/s.</summary>
    private static double GroundSpeed(Vec3 direction, Vec3 wind, double airspeed)
    {
        double tailwind = wind.Dot(direction);
        double squared = (airspeed * airspeed) - wind.LengthSquared + (tailwind * tailwind);
        return squared <= 0 ? 0 : tailwind + Math.Sqrt(squared);
    }

    /// <summary>The acceleration at full thrust, m/s^2, in a direction whose angle above the horizontal has the given
    /// sine.</summary>
    private double AccelerationUp(double sine) => Gravity * (Math.Sqrt((sine * sine) + (Lift * Lift) - 1) - sine);
}

/// <summary>The motion and energy of one drone: metres, metres a second, joules left.</summary>
/// <param name="Position">Position; z is the height above the launch point.</param>
/// <param name="Velocity">Speed over ground.</param>
/// <param name="EnergyJoules">Remaining battery energy; never negative, never increasing.</param>
internal readonly record struct DroneState(Vec3 Position, Vec3 Velocity, double EnergyJoules)
{
    public Body Body => new(Position, Velocity);
}

/// <summary>
/// A drone as a point mass under gravity, quadratic drag relative to the moving air, and a thrust that is bounded in
/// size and tilt; the ground supports it. Position is integrated by the trapezoidal rule, which is exact for constant
/// acceleration.
/// </summary>
/// <remarks>Attitude is not modelled: a real quadrotor tilts before it accelerates (about 0.1 s), which the inner
/// loop's time constant represents.</remarks>
internal static class DroneDynamics
{
    private static readonly Vec3 Weight = new(0, 0, DroneModel.Gravity);

    /// <summary>Drag acceleration, m/s^2, over a step of <paramref name="seconds"/>: at most what brings the body to
    /// the speed of the <paramref name="wind"/>, so that long steps are stable.</summary>
    public static Vec3 DragAcceleration(DroneModel model, Vec3 velocity, Vec3 wind, double seconds)
    {
        Vec3 air = wind - velocity;
        return air * Math.Min(model.Drag * air.Length / model.Mass, 1 / seconds);
    }

    /// <summary>Thrust over mass, m/s^2, that gives an acceleration in a wind, as far as the limits allow. Height comes
    /// first, as in flight controllers: level thrust gets what is left.</summary>
    public static Vec3 Thrust(DroneModel model, Vec3 velocity, Vec3 acceleration, Vec3 wind, double seconds)
    {
        Vec3 wanted = acceleration + Weight - DragAcceleration(model, velocity, wind, seconds);
        double max = model.ThrustToWeight * DroneModel.Gravity;
        double up = Math.Clamp(wanted.Z, 0, max);
        double level = Math.Min(up * model.TiltSlope, Math.Sqrt((max * max) - (up * up)));
        return VectorMath.Horizontal(wanted).ClampLength(level) + new Vec3(0, 0, up);
    }

    /// <summary>The state after <paramref name="seconds"/> under a <see cref="Thrust"/>. A drone with an empty battery
    /// has no thrust, and falls.</summary>
    public static DroneState Step(
        DroneModel model, DroneState state, Vec3 thrust, Vec3 wind, double seconds, Terrain terrain)
    {
        thrust = state.EnergyJoules > 0 ? thrust : Vec3.Zero;
        Vec3 acceleration = thrust - Weight + DragAcceleration(model, state.Velocity, wind, seconds);
        Vec3 velocity = state.Velocity + (acceleration * seconds);
        Vec3 position = state.Position + ((state.Velocity + velocity) * (0.5 * seconds));

        // Look for the ground from the height before the step, so that the drone cannot pass through a thin roof.
        double level = terrain.LevelAt(position with { Z = state.Position.Z });
        if (position.Z <= level)
        {
            position = position with { Z = level };
            velocity = Vec3.Zero;
        }

        double watts = PowerModel.Watts(model, thrust, state.Velocity - wind);
        return new DroneState(position, velocity, Math.Max(0, state.EnergyJoules - (watts * seconds)));
    }

    /// <summary>The acceleration that the inner loop commands, m/s^2: it reaches the <paramref name="wanted"/> velocity
    /// within the model's time constant, or one step if that is longer. The wind limits that velocity.</summary>
    public static Vec3 Track(
        DroneModel model, Vec3 velocity, Vec3 wanted, Vec3 feedForward, double seconds,
        (Vec3 Mean, Vec3 Now) wind = default)
    {
        double within = Math.Max(model.TimeConstant, seconds);
        Vec3 allowed = model.LimitInWind(model.Limit(wanted + (feedForward * within)), wind.Mean, wind.Now);
        return ((allowed - velocity) / within).ClampLength(model.MaxAcceleration);
    }
}
