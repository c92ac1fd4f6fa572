using System.ComponentModel;

namespace TaskSwarm.Kernel.Events;

/// <summary>A domain event that divides or ends the exported trajectory of its emitter.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IMilestoneEvent
{
    /// <summary>What has happened to the agent.</summary>
    TrajectoryMilestone Milestone { get; }
}

/// <summary>What divides or ends a trajectory.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum TrajectoryMilestone
{
    /// <summary>Its battery was swapped or charged.</summary>
    Renewal,

    /// <summary>It has landed as planned.</summary>
    Landing,

    /// <summary>It has landed because it could not go on.</summary>
    EmergencyLanding,

    /// <summary>It does not go on with its mission.</summary>
    Fault,
}
