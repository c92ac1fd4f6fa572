using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.World;
using TaskSwarm.Tests.Scenarios.Format;
using Xunit;

namespace TaskSwarm.Tests.Kinds.FormationFlight;

public sealed class FlightLawTests
{
    private const double Tick = 0.05;
    private static readonly Terrain Flat = new(0, [], Roofs.None);
    private static readonly DroneModel Model = Defaults.Of<DroneModel>();

    [Property]
    public bool Thrust_never_exceeds_twice_the_weight_or_tilts_by_more_than_45_degrees(int seed, byte wind)
    {
        Vec3 thrust = DroneDynamics.Thrust(Model, Wild(seed, 1, 12), Wild(seed, 2, 30), Wild(seed, 3, wind), Tick);
        return thrust.Length <= 19.6 + 1e-9 && double.Hypot(thrust.X, thrust.Y) <= thrust.Z + 1e-9;
    }

    [Property]
    public bool Commands_keep_the_limits_of_speed_climb_descent_and_acceleration(int seed)
    {
        var state = new DroneState(new Vec3(0, 0, 500), Vec3.Zero, Model.Battery);
        for (int k = 0; k < 200; k++)
        {
            DroneState next = Tracked(state, Wild(seed, k / 50, 40), Vec3.Zero);
            if (next.Velocity.Length > 12 + 1e-9 || next.Velocity.Z is > 10 + 1e-9 or < -4 - 1e-9
                || (next.Velocity - state.Velocity).Length > (5 * Tick) + 1e-9)
            {
                return false;
            }

            state = next;
        }

        return true;
    }

    [Fact]
    public void A_storm_carries_a_drone_off_at_its_speed_less_the_top_airspeed()
    {
        var state = new DroneState(new Vec3(0, 0, 30), Vec3.Zero, Model.Battery);
        for (int k = 0; k < 400; k++)
        {
            state = Tracked(state, Vec3.Zero, new Vec3(60, 0, 0));
        }

        // At 45 degrees the level thrust equals the weight, 11.76 N, which drag takes at sqrt(11.76 / 0.03) m/s.
        Assert.Equal(60 - 19.8, state.Velocity.X, 0.01);
    }

    [Property]
    public bool Energy_never_grows_and_never_falls_below_zero(int seed)
    {
        var state = new DroneState(new Vec3(0, 0, 20), Vec3.Zero, 2_000);
        for (int k = 0; k < 400; k++)
        {
            DroneState next = DroneDynamics.Step(Model, state, Wild(seed, k, 10), Vec3.Zero, Tick, Flat);
            if (next.EnergyJoules > state.EnergyJoules || next.EnergyJoules < 0)
            {
                return false;
            }

            state = next;
        }

        return true;
    }

    [Property]
    public bool Nobody_sinks_into_the_ground(int seed)
    {
        var state = new DroneState(new Vec3(0, 0, 1), Vec3.Zero, Model.Battery);
        for (int k = 0; k < 200; k++)
        {
            state = DroneDynamics.Step(Model, state, Wild(seed, k, 20) - new Vec3(0, 0, 5), Vec3.Zero, Tick, Flat);
            if (state.Position.Z < 0)
            {
                return false;
            }
        }

        return true;
    }

    [Property]
    public bool Gusts_stay_within_their_strength(int seed, short x, short y, ushort t)
    {
        var field = new WindField(new Vec3(4, 0, 0), 3, 40, 8, (ulong)seed);
        Vec3 gust = field.At(new Vec3(x * 0.37, y * 0.41, 30), t * 0.01) - field.Mean;
        return Math.Abs(gust.X) <= 3 && Math.Abs(gust.Y) <= 3 && Math.Abs(gust.Z) <= 1.5;
    }

    [Fact]
    public void Wind_is_a_function_of_place_time_and_seed_alone()
    {
        var one = new WindField(new Vec3(4, 1, 0), 3, 40, 8, 7);
        var same = new WindField(new Vec3(4, 1, 0), 3, 40, 8, 7);
        var other = new WindField(new Vec3(4, 1, 0), 3, 40, 8, 8);
        var place = new Vec3(12, 34, 56);
        _ = same.At(new Vec3(1, 2, 3), 99);

        Assert.Equal(one.At(place, 5), same.At(place, 5));
        Assert.NotEqual(one.At(place, 5), other.At(place, 5));
    }

    [Fact]
    public void Wind_has_no_jumps()
    {
        var field = new WindField(new Vec3(5, 0, 0), 3, 40, 8, 3);
        for (int k = 0; k < 2000; k++)
        {
            Vec3 here = field.At(new Vec3(k * 0.1, 0, 20), k * 0.01);
            Vec3 there = field.At(new Vec3((k + 1) * 0.1, 0, 20), (k + 1) * 0.01);

            Assert.True((here - there).Length < 0.2);
        }
    }

    [Fact]
    public void Hover_power_is_that_of_momentum_theory()
    {
        // 11.76 N over 0.2 m^2: 11.76^1.5 / sqrt(2 * 1.225 * 0.2) = 57.61 W ideal, half of it lost, 8 W avionics.
        Assert.Equal(123.2, PowerModel.HoverWatts(Model), 0.1);
    }

    [Fact]
    public void Climb_power_is_that_of_momentum_theory()
    {
        // Weight and 3 N of drag: 14.76 N induce 5.488 m/s in hover, and -5 + sqrt(25 + 5.488^2) = 2.424 m/s at 10 m/s.
        Assert.Equal((14.76 * 12.424 / 0.5) + 8, PowerModel.CruiseWatts(Model, new Vec3(0, 0, 10), Vec3.Zero), 0.1);
    }

    [Fact]
    public void An_empty_battery_ends_on_the_ground()
    {
        var state = new DroneState(new Vec3(0, 0, 20), new Vec3(3, 0, 0), 0);
        for (int k = 0; k < 200; k++)
        {
            state = DroneDynamics.Step(Model, state, new Vec3(0, 0, 5), Vec3.Zero, Tick, Flat);
        }

        Assert.Equal(0, state.Position.Z);
        Assert.Equal(0, state.Velocity.Length);
    }

    [Fact]
    public void The_inner_loop_reaches_the_wanted_velocity_in_steady_wind()
    {
        var wind = new Vec3(5, 2, 0);
        var wanted = new Vec3(-6, 0, 1);
        var state = new DroneState(new Vec3(0, 0, 50), Vec3.Zero, Model.Battery);
        for (int k = 0; k < 200; k++)
        {
            state = Tracked(state, wanted, wind);
        }

        Assert.True((state.Velocity - wanted).Length < 1e-6);
    }

    /// <summary>One tick of the inner loop in a wind that it knows.</summary>
    private static DroneState Tracked(DroneState state, Vec3 wanted, Vec3 wind)
    {
        Vec3 acceleration = DroneDynamics.Track(Model, state.Velocity, wanted, Vec3.Zero, Tick);
        Vec3 thrust = DroneDynamics.Thrust(Model, state.Velocity, acceleration, wind, Tick);
        return DroneDynamics.Step(Model, state, thrust, wind, Tick, Flat);
    }

    /// <summary>An erratic command that depends only on its arguments.</summary>
    private static Vec3 Wild(int seed, int step, double strength) => new(
        strength * Math.Sin((seed * 0.7) + (step * 1.3)),
        strength * Math.Sin((seed * 0.3) + (step * 2.1)),
        strength * Math.Sin((seed * 0.9) + (step * 0.17)));
}
