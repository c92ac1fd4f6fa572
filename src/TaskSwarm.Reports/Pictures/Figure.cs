using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Reports.Pictures;

/// <summary>A plot, with what its scenario says of its axes and colours.</summary>
internal sealed record Figure(RunPlot Plot)
{
    /// <summary>Without one, times count from the start of the run.</summary>
    public LocalClock? Clock { get; init; }

    /// <summary>Whether its tracks are those of vehicles, each of which has a colour of its own on the page.</summary>
    public bool IsOfFleet { get; init; }
}
