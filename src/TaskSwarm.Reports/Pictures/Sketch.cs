using ScottPlot;

namespace TaskSwarm.Reports.Pictures;

/// <summary>A part of a plot that is drawn in pixels, since it must not get too small or cover another.</summary>
internal sealed class Sketch(Action<RenderPack, IAxes> draw) : IPlottable
{
    public bool IsVisible { get; set; } = true;

    public IAxes Axes { get; set; } = new Axes();

    public IEnumerable<LegendItem> LegendItems => [];

    public AxisLimits GetAxisLimits() => AxisLimits.NoLimits;

    public void Render(RenderPack rp) => draw(rp, Axes);
}
