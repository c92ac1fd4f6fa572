using ScottPlot;
using SkiaSharp;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Reports.Pictures;

/// <summary>Draws what a map shows into a frame: the ground, tracks with their arrows, marks and labels.</summary>
/// <param name="pack">The canvas.</param>
/// <param name="frame">In pixels.</param>
/// <param name="centre">The place in the middle of the frame.</param>
/// <param name="scale">Metres for each pixel.</param>
/// <param name="styles">Of its tracks.</param>
internal sealed class MapView(RenderPack pack, SKRect frame, Vec3 centre, double scale, MapStyles styles)
{
    private const int MaxLabels = 40;
    private const int ManyTracks = 20;
    private const int ManyMarks = 100;
    private const float RoadWidth = 4;

    private SKCanvas Canvas => pack.Canvas;

    public void Draw(MapPanel map)
    {
        Canvas.Save();
        Canvas.ClipRect(frame);
        if (map.Ground is { Credit: not null } ground)
        {
            StreetDrawing.Draw(Canvas, ground.Outlines.Select(line => (MapLine.KindOf(line), Show(line))));
        }

        DrawObstacles(map);
        DrawTracks(map);
        using var fill = new SKPaint { Color = MapStyles.AreaFill.ToSKColor(), IsAntialias = true };
        using var areas = new SKPath();
        foreach (SceneArea area in map.Areas)
        {
            areas.AddPoly(Show(area.Corners));
        }

        Canvas.DrawPath(areas, fill);
        DrawMarks(map);
        DrawLabels(map);
        Canvas.Restore();
    }

    private static bool IsRound(Mark mark) => mark is { Kind: MarkKind.Obstacle, Radius: > 0 };

    /// <summary>Depots and failures lie on the other marks, and are the first to get labels.</summary>
    private static bool IsProminent(MarkKind kind) => kind is MarkKind.Depot or MarkKind.Failure;

    private SKPoint Show(Vec3 at) =>
        new((float)(frame.MidX + ((at.X - centre.X) / scale)), (float)(frame.MidY - ((at.Y - centre.Y) / scale)));

    private SKPoint[] Show(IEnumerable<Vec3> points) => [.. points.Where(point => point.IsFinite).Select(Show)];

    /// <summary>A road moves a little to its right, so that both of its directions are seen from afar.</summary>
    private SKPoint[] LineOf(Track track)
    {
        SKPoint[] points = Show(track.Points);
        if (!track.IsRoad || points is not [var first, .., var last] || first == last)
        {
            return points;
        }

        var heading = SKPoint.Normalize(last - first);
        var right = new SKPoint(-heading.Y * RoadWidth / 2, heading.X * RoadWidth / 2);
        return Array.ConvertAll(points, point => point + right);
    }

    private void DrawObstacles(MapPanel map)
    {
        using var fill = new SKPaint { Color = Palette.Faint.ToSKColor(), IsAntialias = true };
        foreach (Mark obstacle in map.Marks.Where(IsRound))
        {
            Canvas.DrawCircle(Show(obstacle.At), (float)(obstacle.Radius / scale), fill);
        }
    }

    private void DrawTracks(MapPanel map)
    {
        // Many tracks are thinner and half transparent, so that their density is visible.
        bool areMany = map.Tracks.DistinctBy(track => track.Colour).Count() > ManyTracks;
        SKPoint[][] lines = [.. map.Tracks.Select(LineOf)];
        foreach ((Track track, SKPoint[] points) in map.Tracks.Zip(lines))
        {
            bool isFaint = areMany && !track.IsRoad && !track.IsOutline;
            float width = isFaint ? 1 : 1.8f;
            var style = new LineStyle
            {
                Color = styles.ColourOf(track.Colour).WithAlpha(isFaint ? 0.65 : 1),
                Width = track.IsRoad ? RoadWidth : width,
                Pattern = isFaint ? LinePattern.Solid : styles.PatternOf(track),
            };
            using var path = new SKPath();
            path.AddPoly(points, close: false);
            Drawing.DrawPath(Canvas, pack.Paint, path, style);
            pack.Paint.SKPathEffect = null!;
        }

        (Track Track, SKPoint[] Points)[] ways = [.. map.Tracks.Zip(lines).Where(way => !way.First.IsOutline)];
        var arrows = new TrackArrows(ways.Select(way => way.Points), map.Marks.Select(mark => Show(mark.At)));
        foreach ((Track track, SKPoint[] points) in ways)
        {
            arrows.Draw(Canvas, points, styles.ColourOf(track.Colour).ToSKColor(), isBroad: track.IsRoad);
        }
    }

    private void DrawMarks(MapPanel map)
    {
        foreach (IGrouping<MarkKind, Mark> marks in map.Marks.Where(mark => !IsRound(mark))
            .GroupBy(mark => mark.Kind).OrderBy(same => (IsProminent(same.Key), same.Key)))
        {
            (_, MarkerShape shape, float size, Color usual) = MarkStyle.Of(marks.Key);
            float pixels = size * (float)Math.Clamp(Math.Sqrt(ManyMarks / 4.0 / marks.Count()), 0.45, 1);
            foreach (Mark mark in marks)
            {
                Color colour = mark.Colour is int own && !IsProminent(mark.Kind) ? styles.ColourOf(own) : usual;
                var style = new MarkerStyle(shape, pixels, colour) { LineWidth = pixels / 6, LineColor = colour };
                SKPoint at = Show(mark.At);
                Drawing.DrawMarker(Canvas, pack.Paint, new Pixel(at.X, at.Y), style);
            }
        }
    }

    private void DrawLabels(MapPanel map)
    {
        var labels = new PointLabels(frame, map.Marks.Select(mark => Show(mark.At)));
        IEnumerable<Mark> named = map.Marks.Where(mark => mark.Name.Length > 0).DistinctBy(mark => (mark.Name, mark.At))
            .GroupBy(mark => mark.Kind).Where(same => same.Count() <= MaxLabels)
            .OrderByDescending(same => IsProminent(same.Key)).SelectMany(same => same);

        // Marks at the same place share a label. One that only repeats the legend is left out.
        foreach (IGrouping<SKPoint, Mark> place in named.Where(mark => mark.Name != MarkStyle.Of(mark.Kind).Name)
            .GroupBy(mark => Show(mark.At)))
        {
            labels.Write(Canvas, string.Join(", ", place.Select(mark => mark.Name).Distinct()), place.Key);
        }
    }
}
