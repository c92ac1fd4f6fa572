using System.ComponentModel;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Runs;

/// <summary>
/// A plot of a run, independent of any drawing library: panels from top to bottom, provided by a kind's reader.
/// </summary>
/// <param name="Title">Above all panels.</param>
/// <param name="Panels">From top to bottom.</param>
public sealed record RunPlot(string Title, IReadOnlyList<PlotPanel> Panels);

/// <summary>One panel of a plot, below its title.</summary>
public abstract record PlotPanel(string Title);

/// <summary>A map seen from above, in metres or the scenario's unit of length, both axes at the same scale.</summary>
/// <param name="Title">Above the panel.</param>
/// <param name="Tracks">Lines, such as routes and flights.</param>
/// <param name="Marks">Points, such as depots, slots and failures.</param>
public sealed record MapPanel(string Title, IReadOnlyList<Track> Tracks, IReadOnlyList<Mark> Marks) : PlotPanel(Title)
{
    /// <summary>In a view from the side, where Y is the height: what X measures.</summary>
    public string? SideAxis { get; init; }

    /// <summary>Has the lines below the tracks, and their credit.</summary>
    public Scene? Ground { get; init; }

    /// <summary>Polygons that are filled in the colour of a warning, such as ground that was not seen. The legend has
    /// the first name among them.</summary>
    public IReadOnlyList<SceneArea> Areas { get; init; } = [];
}

/// <summary>A line chart over time.</summary>
/// <param name="Title">Above the panel.</param>
/// <param name="YLabel">The quantity shown, with its unit.</param>
/// <param name="Series">The lines.</param>
/// <param name="Moments">Events marked by vertical lines, such as failures.</param>
public sealed record SeriesPanel(
    string Title, string YLabel, IReadOnlyList<Series> Series, IReadOnlyList<Moment> Moments) : PlotPanel(Title)
{
    /// <summary>What pictures show instead of the title, such as the label of a metric; it gets a capital. Tables of
    /// curves keep the title, by which scripts find their rows.</summary>
    public string? Caption { get; init; }

    /// <summary>What pictures show instead of <see cref="YLabel"/>.</summary>
    public string? YCaption { get; init; }

    /// <summary>A value that the lines are not to cross, drawn as a horizontal line; null for none.</summary>
    public double? Limit { get; init; }
}

/// <summary>A Gantt chart.</summary>
/// <param name="Title">Above the panel.</param>
/// <param name="Rows">Labels of the rows from top to bottom, such as vehicles.</param>
/// <param name="Bars">The activities.</param>
/// <param name="Moments">Events marked by vertical lines.</param>
public sealed record GanttPanel(
    string Title, IReadOnlyList<string> Rows, IReadOnlyList<GanttBar> Bars, IReadOnlyList<Moment> Moments)
    : PlotPanel(Title)
{
    /// <summary>Whether the bars are stacked lengths of time, so that the axis is no clock.</summary>
    public bool ShowsDurations { get; init; }
}

/// <summary>A time-space diagram: where vehicles are along a road, over time.</summary>
/// <param name="Title">Above the panel.</param>
/// <param name="Paths">The way of each vehicle, in metres along the road.</param>
/// <param name="StopLines">The signals on the road.</param>
public sealed record TimeSpacePanel(string Title, IReadOnlyList<Series> Paths, IReadOnlyList<StopLine> StopLines)
    : PlotPanel(Title);

/// <summary>A signal in a time-space diagram.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Metres">Its place along the road.</param>
/// <param name="Reds">When nobody may pass: starts and ends in seconds.</param>
public sealed record StopLine(string Name, double Metres, IReadOnlyList<(double From, double To)> Reds);

/// <summary>A line on a map.</summary>
/// <param name="Name">For the legend.</param>
/// <param name="Points">In order; Z is not drawn.</param>
/// <param name="Colour">The number of a colour in the palette; equal numbers share a colour.</param>
public sealed record Track(string Name, IReadOnlyList<Vec3> Points, int Colour)
{
    /// <summary>Whether the line is a road, which is drawn broad however many there are.</summary>
    public bool IsRoad { get; init; }

    /// <summary>Whether the line is the edge of something, such as a fence. Unlike a way, it has no arrows.</summary>
    public bool IsOutline { get; init; }
}

/// <summary>A point on a map.</summary>
/// <param name="Name">For the legend or label; empty for none.</param>
/// <param name="At">Position.</param>
/// <param name="Kind">Determines its symbol.</param>
/// <param name="Radius">Size in map units for obstacles; 0 for a fixed-size mark.</param>
public sealed record Mark(string Name, Vec3 At, MarkKind Kind, double Radius = 0)
{
    /// <summary>The <see cref="Track.Colour"/> of the track to which it belongs; null for that of its kind.</summary>
    public int? Colour { get; init; }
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
    /// <summary>What pictures show instead of the name, which tables of curves keep.</summary>
    public string? Caption { get; init; }

    /// <summary>As <see cref="Track.Colour"/>; null for its place among the lines of its chart.</summary>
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
/// <param name="What">The activity; bars with the same text share a colour, in all panels. States such as
/// <c>driving</c>, <c>set-up</c> or <c>down</c> have the same colour in every plot.</param>
/// <param name="Label">On the bar; empty for none.</param>
public sealed record GanttBar(int Row, double FromSeconds, double ToSeconds, string What, string Label = "")
{
    /// <summary>The place of <see cref="What"/> among the scenario's tasks, products or models, from 0. It gives the
    /// colour, which is thus the same in all runs of the scenario. Without it, colours follow the alphabet.</summary>
    public int? Colour { get; init; }
}

/// <summary>A run reader that lists the activities of agents, so that the page's Gantt chart has the colours and the
/// legend of the plot.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IActivitySource
{
    /// <summary>
    /// The bars so far; a bar's row is the number of its agent. A bar names the work that an event states
    /// (<see cref="Events.IExplainedEvent.Work"/>) if both begin at the same instant. Other bars are shown if they are
    /// states without useful work, such as <c>standing</c>, <c>set-up</c>, <c>maintenance</c> or <c>lost</c>.
    /// </summary>
    IEnumerable<GanttBar> Activities();
}
