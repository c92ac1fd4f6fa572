using ScottPlot;
using SkiaSharp;
using TaskSwarm.Kernel.Runs;
using static System.FormattableString;

namespace TaskSwarm.Reports.Pictures;

/// <summary>Marks moments by vertical lines, with labels in rows above the data. Moments at one place share a label,
/// and no label covers another. Lengths are in pixels.</summary>
internal sealed class MomentLabels
{
    private const int Rows = 3;
    private const int MostLines = 24;
    private const float SamePlace = 4;
    private const float MaxWidth = 240;
    private const float Gap = 4;

    private readonly List<float> _lines = [];
    private readonly List<(string Text, SKRect Box)> _labels = [];

    public MomentLabels(IReadOnlyList<Moment> moments, TimeAxis time, float width)
    {
        List<List<string>> texts = [];
        foreach (Moment moment in moments.OrderBy(moment => moment.Seconds))
        {
            float x = (float)(time.ShareOf(moment.Seconds) * width);
            if (_lines.Count == 0 || x - _lines[^1] >= SamePlace)
            {
                _lines.Add(x);
                texts.Add([]);
            }

            texts[^1].Add(moment.Label);
        }

        if (AreMany)
        {
            Height = 2 * Gap;
            return;
        }

        foreach ((float x, List<string> same) in _lines.Zip(texts))
        {
            Place(Join([.. same.Where(text => text.Length > 0).Distinct()]), x, width);
        }

        Height = _labels.Select(label => label.Box.Bottom + (Gap / 2)).DefaultIfEmpty().Max();
    }

    /// <summary>The room that they need above the data.</summary>
    public float Height { get; }

    /// <summary>From the upper left corner of the panel's data.</summary>
    public IReadOnlyList<(string Text, SKRect Box)> Labels => _labels;

    /// <summary>Their lines would hide the data, so they are only ticks above them.</summary>
    private bool AreMany => _lines.Count > MostLines;

    public void AddTo(Plot plot) => plot.Add.Plottable(new Sketch((pack, _) => Draw(pack.Canvas, pack.DataRect)));

    private static string Join(string[] texts)
    {
        string all = string.Join(", ", texts);
        string more = Invariant($" and {texts.Length - 1} more");
        return texts.Length < 2 || PlotText.Small.WidthOf(all) <= MaxWidth
            ? PlotText.Small.Fit(all, MaxWidth)
            : PlotText.Small.Fit(texts[0], MaxWidth - PlotText.Small.WidthOf(more)) + more;
    }

    /// <summary>Takes the first free place beside a line, and none if there is none.</summary>
    private void Place(string text, float x, float room)
    {
        float width = PlotText.Small.WidthOf(text) + Gap;
        IEnumerable<SKRect> free =
            from left in (float[])[x + 1, x - 1 - width]
            from row in Enumerable.Range(0, Rows)
            let box = SKRect.Create(left, 2 + (row * PlotText.Small.Height), width, PlotText.Small.Height)
            where left >= 0 && box.Right <= room && !_labels.Exists(label => label.Box.IntersectsWith(box))
            select box;
        if (text.Length > 0)
        {
            _labels.AddRange(free.Take(1).Select(box => (text, box)).ToList());
        }
    }

    private void Draw(SKCanvas canvas, PixelRect data)
    {
        using var dashes = SKPathEffect.CreateDash([5, 4], 0);
        using var pen = new SKPaint { Color = SKColors.DimGray, IsStroke = true, StrokeWidth = 1 };
        pen.PathEffect = AreMany ? null : dashes;
        canvas.Save();
        canvas.Translate(data.Left, data.Top);
        foreach (float x in _lines)
        {
            // A path, since Skia writes no dashes of a single line to SVG.
            using var line = new SKPath();
            line.MoveTo(x, 0);
            line.LineTo(x, AreMany ? Height : data.Height);
            canvas.DrawPath(line, pen);
        }

        foreach ((string text, SKRect box) in Labels)
        {
            PlotText.Small.Label(canvas, text, box);
        }

        canvas.Restore();
    }
}
