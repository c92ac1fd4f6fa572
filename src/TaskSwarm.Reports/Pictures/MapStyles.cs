using ScottPlot;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Reports.Pictures;

/// <summary>The colours and patterns of a map's tracks. Vehicles have the colours that they have on the page.</summary>
internal sealed class MapStyles(bool isOfFleet)
{
    public static Color AreaFill => Palette.Alarm.WithAlpha(0.55);

    public Color ColourOf(int number) =>
        isOfFleet ? new Color(Hues.Vehicles[(int)((uint)number % Hues.Vehicles.Count)]) : Palette.Colour(number);

    public LinePattern PatternOf(Track track)
    {
        if (track.IsRoad)
        {
            return LinePattern.Solid;
        }

        LinePattern ofVehicle = track.Colour / Hues.Vehicles.Count == 1 ? LinePattern.Dashed : LinePattern.Solid;
        return isOfFleet ? ofVehicle : Palette.Pattern(track.Colour);
    }
}

/// <summary>The style of a mark: kinds differ in shape, not only in colour. Its size is in pixels.</summary>
internal sealed record MarkStyle(string Name, MarkerShape Shape, float Size, Color Colour)
{
    public LegendItem Item => new()
    {
        LabelText = Name,
        MarkerShape = Shape,
        MarkerSize = Size,
        MarkerColor = Colour,
        MarkerLineColor = Colour,
        MarkerLineWidth = 1.5f,
        LineWidth = 0,
    };

    public static MarkStyle Of(MarkKind kind) => kind switch
    {
        MarkKind.Start => new("start", MarkerShape.OpenCircle, 7, Palette.Ink),
        MarkKind.End => new("end", MarkerShape.FilledCircle, 7, Palette.Ink),
        MarkKind.Depot => new("depot", MarkerShape.FilledSquare, 13, Colors.Black),
        MarkKind.Pickup => new("pickup", MarkerShape.OpenCircle, 9, Palette.Ink),
        MarkKind.Delivery => new("delivery", MarkerShape.FilledCircle, 9, Palette.Ink),
        MarkKind.Slot => new("slot", MarkerShape.OpenDiamond, 12, Palette.Ink),
        MarkKind.Failure => new("failure", MarkerShape.Eks, 13, Palette.Alarm),
        MarkKind.Obstacle => new("obstacle", MarkerShape.FilledCircle, 10, new Color("#a0a0a0")),
        MarkKind.Waypoint => new("waypoint", MarkerShape.Cross, 11, Palette.Ink),
        MarkKind.Crossing => new("crossing", MarkerShape.OpenDiamond, 9, Palette.Ink),
        MarkKind.Exit => new("exit", MarkerShape.OpenCircle, 7, Palette.Ink),
        _ => new(kind.ToString().ToLowerInvariant(), MarkerShape.FilledCircle, 6, Palette.Ink),
    };
}
