using SkiaSharp;
using TaskSwarm.Reports.Playback;

namespace TaskSwarm.Reports.Pictures.Frames;

/// <summary>The edges of obstacles and areas, as a video draws them.</summary>
internal static class AreaOutlines
{
    private const int CornersOfCircle = 32;

    /// <summary>A round wall has an upright edge at so many of its corners.</summary>
    private const int Posts = 8;

    /// <summary>The edges of an area: its outline on the ground and at its top, and between them; of a sphere its
    /// equator and a meridian.</summary>
    public static IEnumerable<(SKPoint3 From, SKPoint3 To)> Of(PlaybackArea area, bool isVolume)
    {
        double[] low = area.Low;
        double[] high = area.High;
        double Across(int axis, double share) => (low[axis] + high[axis] + (share * (high[axis] - low[axis]))) / 2;
        (double Cos, double Sin)[] circle = [.. Enumerable.Range(0, CornersOfCircle)
            .Select(i => (double.CosPi(2.0 * i / CornersOfCircle), double.SinPi(2.0 * i / CornersOfCircle)))];
        double[][] outline = area.Form switch
        {
            "polygon" => area.Corners ?? [],
            "box" => [low, [high[0], low[1]], high, [low[0], high[1]]],
            _ => [.. circle.Select(p => new[] { Across(0, p.Cos), Across(1, p.Sin) })],
        };
        SKPoint3[] At(double height) => [.. outline.Select(corner => Point(corner[0], corner[1], height))];
        if (!isVolume || high[2] <= low[2])
        {
            return Ring(At(low[2]));
        }

        if (area.Form == "sphere")
        {
            return [
                .. Ring(At(Across(2, 0))),
                .. Ring([.. circle.Select(p => Point(Across(0, p.Cos), Across(1, 0), Across(2, p.Sin)))]),
            ];
        }

        return [
            .. Ring(At(low[2])), .. Ring(At(high[2])),
            .. At(low[2]).Zip(At(high[2])).Where((_, i) => i % Math.Max(1, outline.Length / Posts) == 0),
        ];
    }

    private static SKPoint3 Point(double x, double y, double z) => new((float)x, (float)y, (float)z);

    private static IEnumerable<(SKPoint3 From, SKPoint3 To)> Ring(SKPoint3[] corners) =>
        corners.Select((corner, i) => (corner, corners[(i + 1) % corners.Length]));
}
