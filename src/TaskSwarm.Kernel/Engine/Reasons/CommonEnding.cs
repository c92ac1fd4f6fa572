using System.ComponentModel;

namespace TaskSwarm.Kernel.Tasks;

/// <summary>Why a run has ended. A kind derives its own endings from this.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public abstract record Ending : ReasonData
{
    /// <summary>The words of a summary, which knows what became of the tasks.</summary>
    /// <param name="task">What the run's kind calls a task.</param>
    /// <param name="isAllDone">Whether no task was given up or cancelled.</param>
    public virtual string Describe(string task, bool isAllDone) => Text;
}

/// <summary>The endings that all kinds share.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public closed record CommonEnding : Ending
{
    /// <summary>Every task is done, or has been given up.</summary>
    public sealed record AllClosed : CommonEnding;

    /// <summary>The remaining tasks all need agents that have stopped permanently.</summary>
    public sealed record Hopeless : CommonEnding;

    /// <summary>The scenario's duration is over.</summary>
    /// <param name="Leaderless">Null unless the run has lost its leader for good.</param>
    public sealed record OutOfTime(LostLeader? Leaderless) : CommonEnding;

    /// <summary>No message is under way, and no timer is set.</summary>
    /// <param name="Leaderless">Null unless the run has lost its leader for good.</param>
    public sealed record NoEventsLeft(LostLeader? Leaderless) : CommonEnding;

    /// <summary>The user has stopped the run, which can be resumed.</summary>
    public sealed record Interrupted : CommonEnding;

    /// <summary>The run's process has ended without storing an ending.</summary>
    public sealed record CutOff : CommonEnding;

    /// <summary>An agent's code has thrown an exception, or a failure has passed the top supervisor.</summary>
    public sealed record Failed : CommonEnding;

    /// <inheritdoc/>
    public override FormattableString Words => this switch
    {
        AllClosed => $"every task is closed",
        Hopeless => $"what is left to do needs agents that are lost for good",
        OutOfTime c => $"end of the simulated time{Aside(c.Leaderless)}",
        NoEventsLeft c => $"no events left{Aside(c.Leaderless)}",
        Interrupted => $"interrupted",
        CutOff => $"cut off",
        Failed => $"an error has stopped the run",
    };

    /// <inheritdoc/>
    public override string Describe(string task, bool isAllDone) => this switch
    {
        AllClosed => $"every {task} is {(isAllDone ? "done" : "closed")}",
        NoEventsLeft { Leaderless: null } => "the agents have nothing more to do",
        _ => Text,
    };

    private static string Aside(LostLeader? leader) => leader switch
    {
        null => "",
        { IsJournalCutOff: true } => $"; nobody replaced {leader.Name}, since no agent could reach its journal",
        _ => $"; {leader.Name} was lost, and nobody took over",
    };
}

/// <summary>A leader whose role nobody has taken over.</summary>
/// <param name="Name">The leader's name.</param>
/// <param name="IsJournalCutOff">Whether agents could have been elected, but none could reach its journal.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record LostLeader(string Name, bool IsJournalCutOff);
