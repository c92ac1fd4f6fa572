namespace TaskSwarm.Actors;

/// <summary>
/// A window exchange that measures the agents' work, to compare it with the cost of distributing the run.
/// </summary>
internal interface ITimedExchange
{
    /// <summary>Whether the exchange currently needs the measurements.</summary>
    bool WantsTimes { get; }

    /// <summary>
    /// Reports the wall-clock time of a region's turns in the open window. Called on the region's thread.
    /// </summary>
    void NoteTurns(int region, TimeSpan time);
}
