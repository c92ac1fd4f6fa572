using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Piloting;

/// <summary>A point that a drone follows.</summary>
internal interface ITrack
{
    /// <summary>Whether the drone has to stay where it is, even if the guard holds it back from the point.</summary>
    bool IsWaiting => false;

    /// <summary>Whether another drone's point may be so near that only one of the two can get to its own.</summary>
    bool MayBeContested => false;

    /// <summary>Whether other drones may surround the point.</summary>
    bool MayBeEnclosed => false;

    /// <summary>Its position and velocity at a time since the start of the run, s, as far as known now.</summary>
    Body At(double seconds);

    /// <summary>Where the mission puts the drone at such a time; null if the drone chooses its way itself.</summary>
    Vec3? PlannedAt(double seconds) => null;
}
