using static TaskSwarm.Logistics.Agents.DriverMode;

namespace TaskSwarm.Logistics.Agents;

internal enum DriverMode
{
    /// <summary>Standing without a stop: in the depot, or where it has served the last one.</summary>
    Idle,

    /// <summary>On the way to a stop.</summary>
    Driving,

    /// <summary>At a stop whose window has not opened, or in its queue.</summary>
    Waiting,
    Serving,

    /// <summary>On the way to the end of its tour.</summary>
    Returning,

    /// <summary>On the way home after it has lost its last stop. Its route starts where it is, so that it can turn
    /// again.</summary>
    Retreating,

    /// <summary>On the way to the point at which it turns for a new request.</summary>
    Turning,

    /// <summary>Before the start of its route, which follows a part of the day that is done already.</summary>
    Suspended,
}

internal static class DriverModes
{
    /// <summary>The table of transitions. A breakdown or a sheet can end any mode.</summary>
    public static bool MayBecome(this DriverMode mode, DriverMode next) => (mode, next)
        is (Idle, Driving or Returning or Retreating)
        or (Driving, Waiting or Turning)
        or (Waiting, Serving)
        or (Retreating, Returning)
        or (Returning, Turning)
        or (_, Idle or Suspended);
}
