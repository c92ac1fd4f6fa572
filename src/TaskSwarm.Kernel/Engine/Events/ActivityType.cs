namespace TaskSwarm.Kernel.Events;

/// <summary>What an agent does for a time. It decides the colour in every Gantt chart, and whether the agent counts as
/// busy. Legends have this order.</summary>
public enum ActivityType
{
    /// <summary>Work that has no other type.</summary>
    Work,

    /// <summary>All work of an agent, in a sum of its times.</summary>
    Busy,

    /// <summary>Work on a task that was done.</summary>
    Done,

    /// <summary>Travel; explanations count it apart from work.</summary>
    Driving,

    /// <summary>Work at a stop.</summary>
    Service,

    /// <summary>Work at a stop after its window.</summary>
    LateService,

    /// <summary>Charging a battery.</summary>
    Charging,

    /// <summary>A driver's break.</summary>
    Break,

    /// <summary>Preparing for the next task.</summary>
    SetUp,

    /// <summary>Loading goods or a model.</summary>
    Loading,

    /// <summary>Data are on their way to the agent.</summary>
    Transfer,

    /// <summary>The agent cannot pass its output on.</summary>
    Blocked,

    /// <summary>Waiting for a shared place.</summary>
    Queueing,

    /// <summary>Waiting for the parts of a task that others do.</summary>
    WaitingForParts,

    /// <summary>Waiting on a tour.</summary>
    Standing,

    /// <summary>The agent has nothing to do.</summary>
    Idle,

    /// <summary>Work on a task that was not done.</summary>
    NotDone,

    /// <summary>Work whose result was lost, or did not count.</summary>
    Lost,

    /// <summary>Work whose result has failed its check.</summary>
    FailedCheck,

    /// <summary>Planned maintenance.</summary>
    Maintenance,

    /// <summary>The agent has crashed.</summary>
    Down,

    /// <summary>A leader's role is on another agent's machine.</summary>
    TakenOver,

    /// <summary>The agent is outside its shifts.</summary>
    ShiftClosed,
}

internal static class ActivityWording
{
    /// <summary>The name in a legend.</summary>
    public static string Label(this ActivityType type) => type switch
    {
        ActivityType.Work => "work",
        ActivityType.Busy => "busy",
        ActivityType.Done => "done",
        ActivityType.Driving => "driving",
        ActivityType.Service => "service",
        ActivityType.LateService => "late service",
        ActivityType.Charging => "charging",
        ActivityType.Break => "break",
        ActivityType.SetUp => "set-up",
        ActivityType.Loading => "loading",
        ActivityType.Transfer => "transfer",
        ActivityType.Blocked => "blocked",
        ActivityType.Queueing => "queueing",
        ActivityType.WaitingForParts => "waiting for parts",
        ActivityType.Standing => "standing",
        ActivityType.Idle => "idle",
        ActivityType.NotDone => "not done",
        ActivityType.Lost => "lost",
        ActivityType.FailedCheck => "failed check",
        ActivityType.Maintenance => "maintenance",
        ActivityType.Down => "down",
        ActivityType.TakenOver => "taken over",
        ActivityType.ShiftClosed => "shift closed",
        _ => throw new ArgumentOutOfRangeException(nameof(type), type, "This activity has no name."),
    };
}
