using SkiaSharp;

namespace TaskSwarm.Reports.Pictures;

/// <summary>Finds places for the labels of points, within a frame and clear of each other and of the points' symbols.
/// Lengths are in pixels.</summary>
internal sealed class PointLabels(SKRect frame, IEnumerable<SKPoint> symbols)
{
    private const float Gap = 7;
    private const float MaxWidth = 380;

    private readonly SKPoint[] _symbols = [.. symbols];
    private readonly List<SKRect> _taken = [];

    /// <summary>Writes a label beside its point, unless there is no room.</summary>
    public void Write(SKCanvas canvas, string text, SKPoint at)
    {
        string shown = PlotText.Small.Fit(text, Math.Min(MaxWidth, frame.Width / 2));
        if (Place(at, PlotText.Small.WidthOf(shown) + 4, PlotText.Small.Height) is SKRect box)
        {
            PlotText.Small.Label(canvas, shown, box);
        }
    }

    /// <summary>Takes the nearest free box at a corner of a point. It covers symbols only if all of them do.</summary>
    public SKRect? Place(SKPoint at, float width, float height)
    {
        float above = at.Y - Gap - height;
        float below = at.Y + Gap;
        SKRect[] free =
        [
            .. from top in (float[])[above, below, above - height, below + height]
               from left in (float[])[at.X + Gap, at.X - Gap - width]
               let box = SKRect.Create(left, top, width, height)
               where frame.Contains(box) && !_taken.Exists(box.IntersectsWith)
               select box,
        ];
        if (free.Length == 0)
        {
            return null;
        }

        _taken.Add(free.MinBy(box => _symbols.Any(SKRect.Inflate(box, Gap / 2, Gap / 2).Contains)));
        return _taken[^1];
    }
}
