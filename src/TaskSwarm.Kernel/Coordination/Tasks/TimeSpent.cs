using System.ComponentModel;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Tasks;

/// <summary>How the time until a task is done is spent.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum TimeUse
{
    /// <summary>An agent held the task and did not finish it.</summary>
    Lost,

    /// <summary>The task is not released.</summary>
    Release,

    /// <summary>Work on the task itself.</summary>
    Work,

    /// <summary>A predecessor is not done.</summary>
    Input,

    /// <summary>Its agent is down, or maintained.</summary>
    Repair,

    /// <summary>Its agent does something else.</summary>
    Busy,

    /// <summary>Its agent is on its way, as long as it takes without traffic.</summary>
    Travel,

    /// <summary>Its agent is held up on its way.</summary>
    Traffic,

    /// <summary>The driver of its agent has a break.</summary>
    Break,

    /// <summary>Its agent charges its battery.</summary>
    Charging,

    /// <summary>Its agent is being set up.</summary>
    SetUp,

    /// <summary>Data or parts are on their way to its agent.</summary>
    Transfer,

    /// <summary>Its time window is not open.</summary>
    Window,

    /// <summary>Its agent's shift is over, or has not begun.</summary>
    Shift,

    /// <summary>No agent has it.</summary>
    Unplaced,

    /// <summary>Its agent waits to begin as planned.</summary>
    Planned,

    /// <summary>An agent holds it that will pass it on, or lose it.</summary>
    EarlierHolder,

    /// <summary>Its agent waits for a dock or a plug.</summary>
    Queue,

    /// <summary>Its agent is loaded in its depot.</summary>
    Loading,

    /// <summary>Its agent waits for further orders.</summary>
    FurtherOrders,

    /// <summary>Its agent begins a ride later, so that it is short enough.</summary>
    ShortRide,

    /// <summary>Its agent waits so as to reach its next stop when that opens. A kind tells only the end of this.
    /// </summary>
    NextWindow,
}

/// <summary>Time that an agent spent.</summary>
/// <param name="Use">On what.</param>
/// <param name="From">Start.</param>
/// <param name="Until">End.</param>
/// <param name="Task">The task on which it was spent, or whose output was transferred; null for none.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly record struct TimeSpent(TimeUse Use, SimTime From, SimTime Until, TaskId? Task = null)
{
    /// <summary>The name of the place at which it was spent; null for none.</summary>
    public string? Place { get; init; }
}
