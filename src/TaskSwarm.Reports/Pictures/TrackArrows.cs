using SkiaSharp;

namespace TaskSwarm.Reports.Pictures;

/// <summary>Shows the direction of a map's tracks by arrowheads at even distances, clear of marks and of each other.
/// Lengths are in pixels.</summary>
internal sealed class TrackArrows(IEnumerable<SKPoint[]> tracks, IEnumerable<SKPoint> marks)
{
    private const float LeastSpacing = 170;
    private const int MostArrows = 90;
    private const float Clearance = 13;
    private const int MostMarks = 300;

    private readonly float _spacing = Math.Max(LeastSpacing, tracks.Sum(LengthOf) / MostArrows);

    // Among more marks, there would be no room for any arrow.
    private readonly List<SKPoint> _taken = marks.ToList() is { Count: <= MostMarks } few ? few : [];
    private int _count;

    public void Draw(SKCanvas canvas, SKPoint[] track, SKColor colour, bool isBroad)
    {
        float size = isBroad ? 7.5f : 6.5f;
        using var fill = new SKPaint { Color = colour, IsAntialias = true };
        foreach ((SKPoint at, SKPoint heading) in Place(track))
        {
            var along = new SKPoint(heading.X * size, heading.Y * size);
            var across = new SKPoint(-0.7f * along.Y, 0.7f * along.X);
            using var head = new SKPath();
            head.AddPoly([at + along, at - along + across, at - along - across]);
            canvas.DrawPath(head, fill);
        }
    }

    /// <summary>The arrows of a track, each with a unit vector of its direction. One whose place is taken moves on
    /// along the track.</summary>
    public List<(SKPoint At, SKPoint Heading)> Place(SKPoint[] track)
    {
        List<(SKPoint At, SKPoint Heading)> arrows = [];
        float next = 0.4f * Math.Min(_spacing, LengthOf(track));
        foreach ((SKPoint from, SKPoint to) in track.Zip(track.Skip(1)))
        {
            float length = SKPoint.Distance(from, to);
            while (next < length && _count < 2 * MostArrows)
            {
                var heading = SKPoint.Normalize(to - from);
                SKPoint at = from + new SKPoint(heading.X * next, heading.Y * next);
                bool isFree = !_taken.Exists(other => SKPoint.Distance(other, at) < Clearance);
                if (isFree)
                {
                    _taken.Add(at);
                    _count++;
                    arrows.Add((at, heading));
                }

                next += isFree ? _spacing : Clearance;
            }

            next -= length;
        }

        return arrows;
    }

    private static float LengthOf(SKPoint[] track) => track.Zip(track.Skip(1), SKPoint.Distance).Sum();
}
