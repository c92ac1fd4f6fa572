using System.ComponentModel;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Runs;

/// <summary>
/// A plot of a run, independent of any drawing library: panels from top to bottom, provided by a kind's reader.
/// </summary>
/// <param name="Title">The heading above all panels.</param>
/// <param name="Panels">The panels, from top to bottom.</param>
public sealed record RunPlot(string Title, IReadOnlyList<PlotPanel> Panels);

/// <summary>One panel of a plot, below its title.</summary>
public abstract record PlotPanel(string Title)
{
    /// <summary>What it shows, if its title has figures that differ between the runs of a scenario; else null.
    /// </summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public string? Subject { get; init; }
}

/// <summary>A map seen from above, in metres or the scenario's unit of length, both axes at the same scale.</summary>
/// <param name="Title">The heading above the panel.</param>
/// <param name="Tracks">Lines, such as routes and flights.</param>
/// <param name="Marks">Points, such as depots, slots and failures.</param>
public sealed record MapPanel(string Title, IReadOnlyList<Track> Tracks, IReadOnlyList<Mark> Marks) : PlotPanel(Title)
{
    /// <summary>The label of the X axis in a side view, where Y is the height; null for a view from above.</summary>
    public string? SideAxis { get; init; }

    /// <summary>The scene whose outlines are drawn as the background of the tracks, with its map credit.</summary>
    public Scene? Ground { get; init; }

    /// <summary>Polygons filled in a warning colour, such as ground that was not surveyed. The legend shows the first
    /// of their names.</summary>
    public IReadOnlyList<SceneArea> Areas { get; init; } = [];
}

/// <summary>A line chart over time.</summary>
/// <param name="Title">The heading above the panel.</param>
/// <param name="YLabel">The quantity shown, with its unit.</param>
/// <param name="Series">The lines.</param>
/// <param name="Moments">Events marked by vertical lines, such as failures.</param>
public sealed record SeriesPanel(
    string Title, string YLabel, IReadOnlyList<Series> Series, IReadOnlyList<Moment> Moments) : PlotPanel(Title)
{
    /// <summary>The heading that images show, capitalised, instead of the title, such as the label of a metric.
    /// Exported tables keep the title, because scripts find their rows by it.</summary>
    public string? Caption { get; init; }

    /// <summary>The axis label that images show instead of <see cref="YLabel"/>.</summary>
    public string? YCaption { get; init; }

    /// <summary>A limit that the series should not cross, drawn as a horizontal line; null for none.</summary>
    public double? Limit { get; init; }
}

/// <summary>A Gantt chart.</summary>
/// <param name="Title">The heading above the panel.</param>
/// <param name="Rows">Labels of the rows from top to bottom, such as vehicles.</param>
/// <param name="Bars">The activities.</param>
/// <param name="Moments">Events marked by vertical lines.</param>
public sealed record GanttPanel(
    string Title, IReadOnlyList<string> Rows, IReadOnlyList<GanttBar> Bars, IReadOnlyList<Moment> Moments)
    : PlotPanel(Title)
{
    /// <summary>Whether the bars are stacked durations, so that the axis does not show clock times.</summary>
    public bool ShowsDurations { get; init; }

    /// <summary>Where a line marks the critical path.</summary>
    internal IReadOnlyList<GanttBar> CriticalPath { get; init; } = [];
}

/// <summary>A time-space diagram: where vehicles are along a road, over time.</summary>
/// <param name="Title">The heading above the panel.</param>
/// <param name="Paths">The trajectory of each vehicle, in metres along the road.</param>
/// <param name="StopLines">The signals on the road.</param>
public sealed record TimeSpacePanel(string Title, IReadOnlyList<Series> Paths, IReadOnlyList<StopLine> StopLines)
    : PlotPanel(Title);

/// <summary>A signal in a time-space diagram.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Metres">Its place along the road.</param>
/// <param name="Reds">The red phases, each with its start and end in seconds.</param>
public sealed record StopLine(string Name, double Metres, IReadOnlyList<(double From, double To)> Reds);

/// <summary>A line on a map.</summary>
/// <param name="Name">The track's name in the legend.</param>
/// <param name="Points">The points of the line, in order; Z is not drawn.</param>
/// <param name="Colour">The number of a colour in the palette; equal numbers share a colour.</param>
public sealed record Track(string Name, IReadOnlyList<Vec3> Points, int Colour)
{
    /// <summary>Whether the line is a road. Roads are drawn wide, however many tracks the map has.</summary>
    public bool IsRoad { get; init; }

    /// <summary>Whether the line is a boundary, such as a fence. Unlike a route, a boundary has no direction arrows.
    /// </summary>
    public bool IsOutline { get; init; }
}

/// <summary>A point on a map.</summary>
/// <param name="Name">For the legend or label; empty for none.</param>
/// <param name="At">Position.</param>
/// <param name="Kind">The mark's meaning, which determines its symbol.</param>
/// <param name="Radius">Size in map units for obstacles; 0 for a fixed-size mark.</param>
public sealed record Mark(string Name, Vec3 At, MarkKind Kind, double Radius = 0)
{
    /// <summary>The <see cref="Track.Colour"/> of the track to which the mark belongs; null for the default colour of
    /// its <see cref="MarkKind"/>.</summary>
    public int? Colour { get; init; }

    /// <summary>For a mark of a <see cref="Scene"/> that moves: its places at seconds of the run, in order. It moves
    /// straight between them, and stands before the first and after the last.</summary>
    public IReadOnlyList<(double Seconds, Vec3 At)> Path { get; init; } = [];

    /// <summary>Where the mark is at a time of the run, s.</summary>
    public Vec3 PlaceAt(double seconds)
    {
        (int low, int high) = (0, Path.Count - 1);
        while (high - low > 1)
        {
            int middle = (low + high) / 2;
            (low, high) = Path[middle].Seconds <= seconds ? (middle, high) : (low, middle);
        }

        return high <= low ? At : Path[low].At + ((Path[high].At - Path[low].At)
            * Math.Clamp((seconds - Path[low].Seconds) / (Path[high].Seconds - Path[low].Seconds), 0, 1));
    }
}

/// <summary>The meaning of a mark.</summary>
public enum MarkKind
{
    /// <summary>A start point.</summary>
    Start,

    /// <summary>An end point.</summary>
    End,

    /// <summary>A depot.</summary>
    Depot,

    /// <summary>A pickup location.</summary>
    Pickup,

    /// <summary>A delivery location.</summary>
    Delivery,

    /// <summary>A formation slot.</summary>
    Slot,

    /// <summary>The location of a failure.</summary>
    Failure,

    /// <summary>An area that agents must avoid.</summary>
    Obstacle,

    /// <summary>A waypoint.</summary>
    Waypoint,

    /// <summary>A crossing of roads.</summary>
    Crossing,

    /// <summary>A point where the map ends, and vehicles enter and leave.</summary>
    Exit,
}

/// <summary>One line of a chart: its name in the legend, ascending times, and a value for each.</summary>
public sealed record Series(string Name, IReadOnlyList<double> Seconds, IReadOnlyList<double> Values)
{
    /// <summary>The legend text that images show instead of the name. Exported tables keep the name.</summary>
    public string? Caption { get; init; }

    /// <summary>The number of a colour in the palette, as in <see cref="Track.Colour"/>; null to use the series' index
    /// in its chart.</summary>
    public int? Colour { get; init; }
}

/// <summary>An event marked by a vertical line.</summary>
/// <param name="Seconds">Time of the event.</param>
/// <param name="Label">Text at the line.</param>
public sealed record Moment(double Seconds, string Label);

/// <summary>A bar of a Gantt chart.</summary>
/// <param name="Row">The row's number from 0.</param>
/// <param name="FromSeconds">Start.</param>
/// <param name="ToSeconds">End.</param>
/// <param name="What">The name of the work, such as a product's, for the legend. Bars with the same name share a
/// colour, in all panels.</param>
/// <param name="Label">The text on the bar; empty for none.</param>
public sealed record GanttBar(int Row, double FromSeconds, double ToSeconds, string What, string Label = "")
{
    /// <summary>A bar of an activity that has the same name and colour in every plot.</summary>
    public GanttBar(int row, double fromSeconds, double toSeconds, ActivityType type, string label = "")
        : this(row, fromSeconds, toSeconds, type.Label(), label) => Type = type;

    /// <summary>Null for work that has only a name.</summary>
    public ActivityType? Type { get; private init; }

    /// <summary>The task that is worked on; null for none.</summary>
    public TaskId? Task { get; init; }

    /// <summary>The index of <see cref="What"/> among the scenario's tasks, products or models, from 0. The index
    /// selects the colour, so that all runs of the scenario use the same colours. If null, colours are assigned
    /// alphabetically.</summary>
    public int? Colour { get; init; }
}

/// <summary>A run reader that lists the activities of agents, so that the page's Gantt chart has the colours and the
/// legend of the plot.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IActivitySource
{
    /// <summary>
    /// The bars so far; a bar's row is the number of its agent. A bar names the work that an event states
    /// (<see cref="IExplainedEvent.Work"/>) if both begin at the same instant. Other bars are shown if they are
    /// states without useful work, such as <see cref="ActivityType.Standing"/> or <see cref="ActivityType.Lost"/>.
    /// </summary>
    IEnumerable<GanttBar> Activities();
}
