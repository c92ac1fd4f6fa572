namespace TaskSwarm.Kernel.Runs;

/// <summary>
/// Synchronises the windows of a run whose regions are distributed over several processes. Each process holds the whole
/// run but executes only its own regions; it receives the other regions' windows as reports, and all processes then
/// commit the same.
/// </summary>
public interface IWindowExchange
{
    /// <summary>Writes the report of a local region's window for the other processes. Called on the region's thread
    /// after its last turn.</summary>
    void Close(RegionCore region);

    /// <summary>Sends the reports after all regions of this process have closed the window.</summary>
    /// <param name="run">The run.</param>
    /// <param name="arrived">Called once, on any thread, when the reports of all other processes have arrived, or can
    /// no longer arrive.</param>
    void Send(RunCore run, Action arrived);

    /// <summary>Applies the received reports to the run, before the window is committed.</summary>
    /// <returns>How the run continues after this window: the same in every process.</returns>
    /// <exception cref="WindowExchangeException">Another process was lost, so the window cannot be closed.</exception>
    ExchangeVerdict Accept(RunCore run);

    /// <summary>Sends the final states of this process's agents at the end of the run.</summary>
    /// <param name="run">The run.</param>
    /// <param name="arrived">As in <see cref="Send"/>.</param>
    void SendEnd(RunCore run, Action arrived);

    /// <summary>Applies the final states of the other processes' agents.</summary>
    /// <exception cref="WindowExchangeException">Another process was lost.</exception>
    void AcceptEnd(RunCore run);
}

/// <summary>An exchange that can migrate agents to other processes between two windows.</summary>
internal interface IMigratingExchange : IWindowExchange
{
    /// <summary>Called after each commit. Blocks while agents migrate.</summary>
    /// <returns>False if no agent has migrated.</returns>
    /// <exception cref="WindowExchangeException">Another process was lost.</exception>
    bool HandOver(RunCore run);
}

/// <summary>How a distributed run continues after a window.</summary>
public enum ExchangeVerdict
{
    /// <summary>The next window opens.</summary>
    Continue,

    /// <summary>The run stops, as requested.</summary>
    Stop,

    /// <summary>The run is paused for repartitioning.</summary>
    Pause,
}

/// <summary>A window cannot be closed, because a process that executes some of the run's regions was lost.</summary>
internal sealed class WindowExchangeException(string message) : Exception(message);
