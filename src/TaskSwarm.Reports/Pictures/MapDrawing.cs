using ScottPlot;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.World;
using TaskSwarm.Reports.Playback;
using static TaskSwarm.Reports.Pictures.PanelDrawing;

namespace TaskSwarm.Reports.Pictures;

/// <summary>Draws maps: equal scale on both axes, tracks below marks.</summary>
internal static class MapDrawing
{
    private const int LeastHeight = 260;
    private const int MaxHeight = 900;
    private const int MaxLabels = 40;
    private const int ManyTracks = 40;
    private const int ManyMarks = 100;
    private const double Kilometre = 1000;

    private static Color AreaFill => Palette.Alarm.WithAlpha(0.55);

    public static int Draw(Plot plot, MapPanel map)
    {
        Extent extent = Extent.Empty.With(map.Tracks.SelectMany(t => t.Points))
            .With(map.Areas.SelectMany(area => area.Corners)).With(
            from mark in map.Marks
            from sign in (int[])[-1, 1]
            select mark.At + new Vec3(sign * mark.Radius, sign * mark.Radius, 0));
        (Vec3 low, Vec3 high) = extent.IsEmpty ? new Extent(Vec3.Zero, new Vec3(1, 1, 0)) : extent;
        double size = Math.Max(Math.Max(high.X - low.X, high.Y - low.Y), 1e-3);
        double unit = size >= 5 * Kilometre ? Kilometre : 1;
        if (map.Ground is { Credit: not null } ground)
        {
            plot.HideGrid();
            plot.Add.Plottable(new StreetDrawing(ground, unit));
        }

        foreach (Mark obstacle in map.Marks.Where(m => m.Kind == MarkKind.Obstacle && m.Radius > 0))
        {
            ScottPlot.Plottables.Ellipse circle = plot.Add.Circle(
                obstacle.At.X / unit, obstacle.At.Y / unit, obstacle.Radius / unit);
            circle.FillColor = Palette.Faint;
            circle.LineColor = Palette.Ink;
        }

        foreach (Track track in map.Tracks.Where(t => t.Points.Count > 0))
        {
            DrawTrack(plot, track, unit, map.Tracks.Count);
        }

        foreach (SceneArea area in map.Areas)
        {
            ScottPlot.Plottables.Polygon filled =
                plot.Add.Polygon([.. area.Corners.Select(c => new Coordinates(c.X / unit, c.Y / unit))]);
            filled.FillColor = AreaFill;
            filled.LineColor = AreaFill;
            filled.LineWidth = 1;
        }

        foreach (IGrouping<MarkKind, Mark> marks in map.Marks
            .Where(m => m.Kind != MarkKind.Obstacle || m.Radius <= 0).GroupBy(m => m.Kind).OrderBy(g => g.Key))
        {
            (_, MarkerShape shape, float pixels, Color colour) = MarkStyle.Of(marks.Key);
            MarkerStyle style = plot.Add.Markers(
                marks.Select(m => new Coordinates(m.At.X / unit, m.At.Y / unit)).ToArray(),
                shape, marks.Count() > ManyMarks ? pixels * 0.6f : pixels, colour).MarkerStyle;
            style.LineWidth = 1.5f;
            style.LineColor = style.OutlineColor = colour;
        }

        DrawLabels(plot, map.Marks, unit);

        string name = unit == Kilometre ? "km" : "m";
        plot.XLabel($"{map.SideAxis ?? "east"} ({name})");
        plot.YLabel($"{(map.SideAxis is null ? "north" : "altitude")} ({name})");
        int most = map.SideAxis is null ? MaxHeight : LeastHeight;
        int height = Fit(plot, (low + high) / 2, high - low + (new Vec3(size, size, 0) * 0.1), unit, most);
        ShowLegend(plot, Legend(map, height));
        return height;
    }

    private static void DrawTrack(Plot plot, Track track, double unit, int tracks)
    {
        ScottPlot.Plottables.Scatter line = AddLine(
            plot, track.Points.Select(p => new Coordinates(p.X / unit, p.Y / unit)), track.Colour);

        // Draw overlapping tracks thinner and half transparent, so that their density is visible.
        bool many = tracks > ManyTracks;
        line.Color = track.IsRoad ? line.Color : line.Color.WithAlpha(many ? 0.35 : 0.85);
        float trackWidth = many ? 1 : 1.6f;
        line.LineWidth = track.IsRoad ? 4 : trackWidth;
        line.LinePattern = track.IsRoad || many ? LinePattern.Solid : line.LinePattern;
    }

    // Marks at the same place share one label with several lines.
    private static void DrawLabels(Plot plot, IEnumerable<Mark> marks, double unit)
    {
        IEnumerable<IGrouping<Vec3, Mark>> places = marks
            .GroupBy(m => m.Kind).Where(g => g.Count() <= MaxLabels).SelectMany(g => g)
            .Where(m => m.Name.Length > 0).GroupBy(m => m.At);
        foreach (IGrouping<Vec3, Mark> place in places)
        {
            string label = string.Join('\n', place.Select(m => Shorten(m.Name, 24)).Distinct());
            AddLabel(plot, label, new Coordinates(place.Key.X / unit, place.Key.Y / unit), Alignment.LowerLeft, 5, -3);
        }
    }

    private static List<LegendItem> Legend(MapPanel map, int height)
    {
        Track[] named = [.. map.Tracks.Where(t => t.Name.Length > 0).DistinctBy(t => t.Name)];
        MarkKind[] kinds = [.. map.Marks.Select(m => m.Kind).Distinct().Order()];
        return
        [
            .. HeightFor(named.Length + kinds.Length) <= height ? named.Select(t => LineItem(t.Name, t.Colour)) : [],
            .. map.Areas.Where(area => area.Name.Length > 0).Take(1)
                .Select(area => new MarkStyle(area.Name, MarkerShape.FilledSquare, 11, AreaFill).Item),

            // In a side view the dots are the agents themselves, as its title says.
            .. kinds.Where(k => k != MarkKind.End || map.SideAxis is null).Select(k => MarkStyle.Of(k).Item),
        ];
    }

    private static int Fit(Plot plot, Vec3 centre, Vec3 span, double unit, int most)
    {
        int height = (int)Math.Clamp(DataWidth * span.Y / span.X, LeastHeight, most);

        // The tighter axis determines the scale; the other one shows more of the surroundings.
        double scale = Math.Max(span.X / DataWidth, span.Y / height);
        double halfX = scale * DataWidth / 2;
        double halfY = scale * height / 2;
        plot.Axes.SetLimits(
            (centre.X - halfX) / unit, (centre.X + halfX) / unit, (centre.Y - halfY) / unit, (centre.Y + halfY) / unit);
        return height;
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
        MarkKind.Pickup => new("pickup", MarkerShape.FilledTriangleUp, 8, new Color(Hues.Green.Light)),
        MarkKind.Delivery => new("delivery", MarkerShape.FilledTriangleDown, 8, new Color(Hues.Blue.Light)),
        MarkKind.Slot => new("slot", MarkerShape.OpenDiamond, 12, Palette.Ink),
        MarkKind.Failure => new("failure", MarkerShape.Eks, 13, Palette.Alarm),
        MarkKind.Obstacle => new("obstacle", MarkerShape.FilledCircle, 10, new Color("#a0a0a0")),
        MarkKind.Waypoint => new("waypoint", MarkerShape.Cross, 11, Palette.Ink),
        MarkKind.Crossing => new("crossing", MarkerShape.OpenDiamond, 9, Palette.Ink),
        MarkKind.Exit => new("exit", MarkerShape.OpenCircle, 7, Palette.Ink),
        _ => new(kind.ToString().ToLowerInvariant(), MarkerShape.FilledCircle, 6, Palette.Ink),
    };
}
