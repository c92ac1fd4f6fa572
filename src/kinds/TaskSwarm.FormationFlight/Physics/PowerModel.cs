using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Physics;

/// <summary>
/// Electrical power of a multirotor by momentum theory (Leishman, Principles of Helicopter Aerodynamics, 2006,
/// chapter 2): thrust times the speed of the air through the rotors, whose induced part follows from Glauert's
/// equation. In hover the ideal power is divided by the efficiency; the avionics are added.
/// </summary>
/// <remarks>Forward flight lowers the induced power, and the losses that go with it. The drag of the blades stays that
/// of hover at the same thrust. The work of a climb or descent passes only through the motors, so the blades lose what
/// they do in level flight. An efficiency that lumps motors and blades applies to all of a climb.</remarks>
internal static class PowerModel
{
    private const int NewtonSteps = 4;

    /// <summary>Momentum theory holds in a descent up to this share of the induced velocity in hover. In a faster
    /// descent the rotor sinks into its own wake, and saves no more power.</summary>
    private const double VortexRing = 0.5;

    /// <summary>Power, W, for a thrust over mass (m/s^2) at a velocity relative to the air (m/s).</summary>
    public static double Watts(DroneModel model, Vec3 thrust, Vec3 airVelocity)
    {
        double size = thrust.Length;
        if (size <= 0)
        {
            return model.Avionics;
        }

        double newtons = model.Mass * size;
        double hoverSquared = newtons / (2 * model.Density * model.RotorArea);
        Vec3 level = VectorMath.Horizontal(airVelocity);
        double ideal = newtons * Inflow(hoverSquared, thrust, size, airVelocity);
        double lossy = model.MotorEfficiency < 1 ? newtons * Inflow(hoverSquared, thrust, size, level) : ideal;
        double hovering = newtons * Math.Sqrt(hoverSquared);
        double ofBlades = (model.MotorEfficiency / model.Efficiency) - 1;
        double losses = (lossy + (model.ProfileShare * Math.Max(0, hovering - lossy))) * ofBlades;
        return ((ideal + losses) / model.MotorEfficiency) + model.Avionics;
    }

    /// <summary>Power at a velocity (m/s) in a steady wind (m/s), and with an acceleration (m/s^2), W.</summary>
    public static double CruiseWatts(DroneModel model, Vec3 velocity, Vec3 wind, Vec3 acceleration = default)
    {
        const double Instant = 1e-3;
        return Watts(model, DroneDynamics.Thrust(model, velocity, acceleration, wind, Instant), velocity - wind);
    }

    /// <summary>Power in still hover, W.</summary>
    public static double HoverWatts(DroneModel model) => CruiseWatts(model, Vec3.Zero, Vec3.Zero);

    /// <summary>The speed of the air through the rotors, m/s. <paramref name="size"/> is the length of
    /// <paramref name="thrust"/>.</summary>
    private static double Inflow(double hoverSquared, Vec3 thrust, double size, Vec3 airVelocity)
    {
        double axial = airVelocity.Dot(thrust) / size;
        double edgewiseSquared = Math.Max(0, airVelocity.LengthSquared - (axial * axial));
        axial = Math.Max(-VortexRing * Math.Sqrt(hoverSquared), axial);
        return Math.Max(0, axial + Induced(hoverSquared, axial, edgewiseSquared));
    }

    /// <summary>The induced velocity v, m/s, with v sqrt(edgewise^2 + (axial + v)^2) = hover^2. Newton's method starts
    /// from the solution without edgewise flow, which is an upper bound.</summary>
    private static double Induced(double hoverSquared, double axial, double edgewiseSquared)
    {
        double induced = hoverSquared / ((axial / 2) + Math.Sqrt((axial * axial / 4) + hoverSquared));
        for (int i = 0; i < NewtonSteps; i++)
        {
            double through = axial + induced;
            double flow = Math.Sqrt(edgewiseSquared + (through * through));
            induced -= ((induced * flow) - hoverSquared) / (flow + (induced * through / flow));
        }

        return induced;
    }
}
