using ScottPlot;
using SkiaSharp;
using TaskSwarm.Kernel.Runs;
using static System.FormattableString;

namespace TaskSwarm.Reports.Pictures;

/// <summary>The size of a picture in pixels. Without a height, each panel is as high as its data need.</summary>
internal sealed record PlotSize(int Width, int? Height);

/// <summary>Lays out a picture: a column for each figure, and a row with one legend for each panel of the same name.
/// All lengths are in pixels.</summary>
internal sealed class PlotSheet
{
    private const int WidthOfOne = 1200;
    private const int WidthOfEachMore = 500;
    private const int TitleHeight = 46;
    private const int SubtitleHeight = 20;

    // Space around the data: for the panel's title, and for the horizontal axis.
    private const int Top = 34;
    private const int Bottom = 60;
    private const int Edge = 14;
    private const int LeastDataWidth = 160;
    private const int LeastDataHeight = 60;

    private readonly IReadOnlyList<Figure> _figures;
    private readonly Row[] _rows;
    private readonly int _left;
    private readonly int _right;
    private readonly int _legendWidth;

    public PlotSheet(IReadOnlyList<Figure> figures, PlotSize? size)
    {
        EmbeddedFont.Use();
        _figures = figures;
        Width = size?.Width ?? WidthOfOne + (WidthOfEachMore * (figures.Count - 1));
        Cell?[][] cells = CellsOf(figures);
        _left = cells.SelectMany(row => row).Max(cell => cell?.Drawing.LeftMargin) ?? 0;
        _right = cells.SelectMany(row => row).Max(cell => cell?.Drawing.RightMargin) ?? 0;

        // A legend lists what has no room for a label, so it is made for the data beside the widest legend.
        _legendWidth = PlotLegend.MaxWidth;
        PlotLegend[] legends = Array.ConvertAll(
            cells, row => new PlotLegend(row.SelectMany(cell => cell?.Drawing.LegendAt(DataWidth) ?? [])));
        _legendWidth = legends.Select(legend => legend.Width).DefaultIfEmpty().Max();
        _rows = [.. cells.Zip(legends, (row, legend) => new Row(row, legend, HeightOf(row, legend)))];
        Height = size?.Height ?? Margins + _rows.Sum(row => row.Height);
    }

    public int Width { get; }

    public int Height { get; }

    /// <summary>Why the panels do not fit; null if they do.</summary>
    public string? Objection
    {
        get
        {
            int width = _legendWidth + (_figures.Count * (_left + LeastDataWidth + _right));
            int height = Margins + (_rows.Length * LeastDataHeight);
            return Width < width || Height < height
                ? Invariant($"too small for these panels; expected at least {width}x{height}")
                : null;
        }
    }

    private int ColumnWidth => (Width - _legendWidth) / _figures.Count;

    private int DataWidth => Math.Max(1, ColumnWidth - _left - _right);

    private int HeadHeight => TitleHeight + (_figures.Any(figure => figure.Subtitle.Length > 0) ? SubtitleHeight : 0);

    private int Margins => HeadHeight + (_rows.Length * (Top + Bottom));

    public void Draw(SKCanvas canvas, bool isSvg)
    {
        canvas.Clear(SKColors.White);
        foreach ((int column, Figure figure) in _figures.Index())
        {
            WriteAbove(canvas, column, TitleHeight * 0.55f, figure.Plot.Title, PlotText.Title);
            WriteAbove(canvas, column, TitleHeight + 4, figure.Subtitle, PlotText.Normal);
        }

        // Each row gets its least height, and its share of the rest.
        long wanted = Math.Max(1, _rows.Sum(row => row.Height - LeastDataHeight));
        long spare = Height - Margins - (_rows.Length * LeastDataHeight);
        int top = HeadHeight;
        foreach (Row row in _rows)
        {
            int height = LeastDataHeight + (int)(spare * (row.Height - LeastDataHeight) / wanted);
            DrawRow(canvas, row, top, height, isSvg);
            top += Top + height + Bottom;
        }
    }

    private static Cell?[][] CellsOf(IReadOnlyList<Figure> figures)
    {
        TimeAxis[] times = [.. figures.Select(figure => TimeAxis.Of(
            figures.Where(figure.SharesAxesWith).SelectMany(other => other.Plot.Panels), figure.Clock))];
        return [.. PanelRows.Of(figures).Select(row => row.Select((_, column) => CellOf(row, column)).ToArray())];

        Cell? CellOf(PlotPanel?[] row, int column)
        {
            if (row[column] is not PlotPanel panel)
            {
                return null;
            }

            Figure figure = figures[column];
            PlotPanel[] peers =
            [
                .. row.Where((_, other) => figure.SharesAxesWith(figures[other])).OfType<PlotPanel>()
                    .Where(peer => PanelRows.AreAlike(peer, panel)),
            ];
            return new Cell(PanelNames.TitleOf(panel), PanelDrawing.Of(panel, peers, figure, times[column]));
        }
    }

    /// <summary>Writes the label of the vertical axis at one place for all panels. The library would put it where it
    /// can touch the numbers.</summary>
    private static void MoveLabelAside(SKCanvas canvas, Plot plot, float x, float top, float height)
    {
        string label = PlotText.Normal.Fit(plot.Axes.Left.Label.Text, height + Top + Bottom);
        plot.YLabel("");
        canvas.Save();
        canvas.Translate(x, top + (height / 2));
        canvas.RotateDegrees(-90);
        PlotText.Normal.Write(canvas, label, -PlotText.Normal.WidthOf(label) / 2, 0, SKColors.Black);
        canvas.Restore();
    }

    private int HeightOf(Cell?[] row, PlotLegend legend) => Math.Max(
        Math.Max(LeastDataHeight + 1, legend.Height - Bottom), row.Max(cell => cell?.Drawing.HeightAt(DataWidth)) ?? 0);

    private void DrawRow(SKCanvas canvas, Row row, int top, int height, bool isSvg)
    {
        int bottom = top + Top + height + Bottom;
        foreach ((int column, Cell? cell) in row.Cells.Index())
        {
            if (cell is null)
            {
                continue;
            }

            WriteAbove(canvas, column, top + (Top / 2), cell.Title, PlotText.Heading);
            using Plot plot = PanelDrawing.NewPlot();
            cell.Drawing.Draw(plot, new PixelSize(DataWidth, height));
            plot.Layout.Fixed(new PixelPadding(_left, _right, Bottom, Top));
            int margin = (column * ColumnWidth) + _left - cell.Drawing.LeftMargin;
            MoveLabelAside(canvas, plot, margin + Edge + 6, top + Top, height);
            Render(plot, new PixelRect(column * ColumnWidth, (column + 1) * ColumnWidth, bottom, top));
        }

        if (row.Legend.Width > 0)
        {
            using Plot legend = row.Legend.PlotFor(height + Bottom);

            // Higher than its entries need, which would otherwise go on in a second column.
            Render(legend, new PixelRect(Width - _legendWidth - Edge, Width, bottom + Bottom, top + Top));
        }

        void Render(Plot plot, PixelRect place)
        {
            if (isSvg)
            {
                SvgDashes.Keep(plot);
            }

            // The library renders a new plot twice, which would double what is translucent, and every shape of an SVG.
            using var nowhere = new SKNoDrawCanvas(Width, Height);
            plot.Render(nowhere, place);
            plot.Render(canvas, place);
        }
    }

    /// <summary>Writes a text above the middle of a column's data, or as near to it as the column allows.</summary>
    private void WriteAbove(SKCanvas canvas, int column, float middle, string text, PlotText style)
    {
        float room = (_figures.Count == 1 ? Width : ColumnWidth) - (2 * Edge);
        string shown = style.Fit(text, room);
        float width = style.WidthOf(shown);
        float left = Math.Min(_left + ((DataWidth - width) / 2), room + Edge - width);
        style.Write(canvas, shown, (column * ColumnWidth) + Math.Max(Edge, left), middle, SKColors.Black);
    }

    private sealed record Cell(string Title, PanelDrawing Drawing);

    private sealed record Row(Cell?[] Cells, PlotLegend Legend, int Height);
}
