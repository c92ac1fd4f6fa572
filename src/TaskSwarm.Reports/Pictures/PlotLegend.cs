using ScottPlot;
using static System.FormattableString;

namespace TaskSwarm.Reports.Pictures;

/// <summary>The legend of a row of panels, to the right of them, where it covers nothing. Lengths are in pixels.
/// </summary>
internal sealed class PlotLegend
{
    public const int MaxWidth = 260;

    private const int EntryHeight = 20;

    // Wide enough to distinguish line patterns.
    private const int SymbolWidth = 30;
    private const int BesideText = SymbolWidth + 16;

    private readonly LegendItem[] _items;

    public PlotLegend(IEnumerable<LegendItem> items)
    {
        _items =
        [
            .. items.Where(item => item.LabelText.Length > 0)
                .DistinctBy(item => (item.LabelText, item.LineColor.ARGB, item.FillColor.ARGB)),
        ];
        foreach (LegendItem item in _items)
        {
            item.LabelText = PlotText.Normal.Fit(item.LabelText, MaxWidth - BesideText);
            Width = Math.Max(Width, BesideText + (int)PlotText.Normal.WidthOf(item.LabelText));
        }
    }

    /// <summary>0 without entries.</summary>
    public int Width { get; }

    public int Height => _items.Length * EntryHeight;

    /// <summary>A plot of nothing but the entries that a height has room for.</summary>
    public Plot PlotFor(int height)
    {
        Plot plot = PanelDrawing.NewPlot();
        plot.HideAxesAndGrid();
        plot.Layout.Fixed(new PixelPadding(0));
        int room = height / EntryHeight;
        plot.Legend.ManualItems.AddRange(_items.Length <= room
            ? _items
            : [.. _items[..(room - 1)], new() { LabelText = Invariant($"{_items.Length - room + 1} more") }]);
        Legend legend = plot.ShowLegend(Alignment.UpperLeft);
        legend.BackgroundColor = Colors.Transparent;
        legend.OutlineColor = Colors.Transparent;
        legend.ShadowColor = Colors.Transparent;
        legend.FontSize = PlotText.Normal.Size;
        legend.Margin = new PixelPadding(0);
        legend.Padding = new PixelPadding(4, 0, 0, 0);

        // Higher than its text, which would be cut off at the top.
        legend.SymbolHeight = EntryHeight - 2;
        legend.InterItemPadding = new PixelPadding(10, 10, 1, 1);
        legend.SymbolWidth = SymbolWidth;
        return plot;
    }
}
