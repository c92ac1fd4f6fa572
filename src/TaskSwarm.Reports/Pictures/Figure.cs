using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Reports.Pictures;

/// <summary>A plot, with what its scenario says of its axes and colours.</summary>
internal sealed record Figure(RunPlot Plot)
{
    /// <summary>Without one, times count from the start of the run.</summary>
    public LocalClock? Clock { get; init; }

    /// <summary>The kind of its scenario.</summary>
    public string Kind { get; init; } = "";

    /// <summary>Whether its tracks are those of vehicles, each of which has a colour of its own on the page.</summary>
    public bool IsOfFleet { get; init; }

    /// <summary>A line below the title, which tells it from the figures beside it; empty for none.</summary>
    public string Subtitle { get; init; } = "";

    /// <summary>Whether both measure the same things by the same clock.</summary>
    public bool SharesAxesWith(Figure other) => Kind == other.Kind && Clock?.Periods[0] == other.Clock?.Periods[0];
}
