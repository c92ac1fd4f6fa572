using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight;

/// <summary>
/// Steers a drone in its slot, or in a flock if the scenario has no mission. Take-offs, searches, landings and the
/// lost-link procedure are flown without it.
/// </summary>
/// <remarks>Each drone has its own instance, whose fields are stored with the run and with the drone's checkpoints.
/// <para>The fields start anew if a later build of the class has other fields.</para>
/// <para>The slot's own acceleration is added to the drone's command (feed-forward), so a law need not anticipate it.
/// When drones enter a tight formation, or change formation with <c>control.call: matched</c>, each drone's path is
/// planned. <see cref="DroneView.Slot"/> is then a point that moves along this path, and not yet the drone's final
/// place.</para>
/// <para>A fork can change <c>control.law</c> in flight. A change to or from <c>virtual-structure</c> would change the
/// planned course, so it is refused once the formation has begun to fly that course.</para>
/// </remarks>
public abstract class ControlLaw
{
    /// <summary>
    /// Whether the built-in avoidance keeps the drone away from other drones and obstacles while the law steers. It
    /// plans no path round them. Avoidance is always on at the fence, and while airspace is reserved for a silent
    /// drone. This property is read once.
    /// </summary>
    public virtual bool UsesAvoidance => true;

    /// <summary>
    /// Whether drones send their states along <c>control.graph</c> in each tick, for
    /// <see cref="DroneView.GraphNeighbours"/>. This property is read once.
    /// </summary>
    public virtual bool UsesGraph => false;

    /// <summary>The velocity to fly in this tick, m/s. The drone follows it as far as its limits allow. In a flock, up
    /// to 1 m/s towards <c>flock.height</c> is added.</summary>
    public abstract Vec3 Steer(DroneView drone);
}

/// <summary>What a drone knows in one tick. A unit test can make one with the properties that its law reads.</summary>
public readonly ref struct DroneView
{
    /// <summary>The drone.</summary>
    public AgentId Id { get; init; }

    /// <summary>The time of this tick.</summary>
    public SimTime Now { get; init; }

    /// <summary>The control period, <c>control.tick</c>.</summary>
    public SimDuration Tick { get; init; }

    /// <summary><c>control.gain</c>, 1/s.</summary>
    public double Gain { get; init; }

    /// <summary>The drone's estimate of its own position, m.</summary>
    public Vec3 Position { get; init; }

    /// <summary>Its velocity, m/s.</summary>
    public Vec3 Velocity { get; init; }

    /// <summary>Its slot; null in a flock.</summary>
    public FormationSlot? Slot { get; init; }

    /// <summary>Whether the drone has heard from a leader of the formation, or has been the leader.</summary>
    public bool KnowsLeader { get; init; }

    /// <summary>The drones that it hears or senses within <c>control.sensing</c>, or in a flock within
    /// <c>flock.range</c>, by ascending number.</summary>
    public ReadOnlySpan<DroneNeighbour> Neighbours { get; init; }

    /// <summary>The holders of the adjacent slots in <c>control.graph</c> that it still hears, by ascending slot. Empty
    /// without <see cref="ControlLaw.UsesGraph"/>.</summary>
    public ReadOnlySpan<GraphNeighbour> GraphNeighbours { get; init; }

    /// <summary>The nearest point of each obstacle within the range of <see cref="Neighbours"/>, m.</summary>
    public ReadOnlySpan<Vec3> Obstacles { get; init; }

    /// <summary>The drone's own seeded random numbers.</summary>
    public RandomStream Random
    {
        get => field ?? Context?.Random ?? throw new InvalidOperationException("This view was made without Random.");
        init;
    }

    /// <summary>The source of <see cref="Random"/>, which is fetched on demand since few laws use it.</summary>
    internal AgentContext? Context { get; init; }
}

/// <summary>A drone's place in the formation, as planned for this tick.</summary>
/// <param name="Number">Its number, from 0.</param>
/// <param name="Origin">The origin of the formation, m.</param>
/// <param name="Offset">Offset of the slot from the origin, in world axes, m.</param>
/// <param name="Velocity">The slot's velocity, turns included, m/s.</param>
public readonly record struct FormationSlot(int Number, Vec3 Origin, Vec3 Offset, Vec3 Velocity)
{
    /// <summary>Where the slot is, m.</summary>
    public Vec3 Position => Origin + Offset;
}

/// <summary>A drone nearby, as last heard or sensed.</summary>
/// <param name="Id">The drone.</param>
/// <param name="Position">Its last reported position, extrapolated to this tick, m.</param>
/// <param name="Velocity">Its velocity by that report, m/s.</param>
/// <param name="Age">The age of the report. A latency of up to one tick may count as zero.</param>
public readonly record struct DroneNeighbour(AgentId Id, Vec3 Position, Vec3 Velocity, SimDuration Age);

/// <summary>The last message from the holder of an adjacent slot.</summary>
/// <param name="Slot">The number of its slot.</param>
/// <param name="Offset">The present <see cref="FormationSlot.Offset"/> of that slot, m.</param>
/// <param name="Position">Its position as sent, m.</param>
/// <param name="Velocity">Its velocity as sent, m/s.</param>
/// <param name="Age">The time since the message arrived.</param>
public readonly record struct GraphNeighbour(int Slot, Vec3 Offset, Vec3 Position, Vec3 Velocity, SimDuration Age);
