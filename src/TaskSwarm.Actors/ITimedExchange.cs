namespace TaskSwarm.Actors;

/// <summary>An exchange that weighs its cost against the work of the agents.</summary>
internal interface ITimedExchange
{
    /// <summary>Whether anything depends on the times.</summary>
    bool WantsTimes { get; }

    /// <summary>Takes the real time of a region's turns in the open window, on the region's thread.</summary>
    void NoteTurns(int region, TimeSpan time);
}
