using ScottPlot;

namespace TaskSwarm.Reports.Pictures;

/// <summary>The colours of plots, the faint yellow last. After it they repeat with another line pattern.</summary>
internal static class Palette
{
    /// <summary>For frames, grids and background elements.</summary>
    public static readonly Color Faint = new("#d0d0d0");

    /// <summary>For text outside the data area.</summary>
    public static readonly Color Ink = new("#404040");

    /// <summary>For failures.</summary>
    public static readonly Color Alarm = new(Hues.Red.Light);

    private static readonly Color[] Colours =
    [
        new(Hues.Blue.Light), new(Hues.Orange.Light), new(Hues.Green.Light), new(Hues.Pink.Light), new(Hues.Sky.Light),
        Colors.Black, new(Hues.Red.Light), new("#b8a800"),
    ];

    private static readonly LinePattern[] Patterns =
        [LinePattern.Solid, LinePattern.Dashed, LinePattern.Dotted, LinePattern.DenselyDashed];

    /// <summary>The number of lines that are easily told apart: the solid and the dashed ones.</summary>
    public static int Styles => 2 * Colours.Length;

    public static Color Colour(int number) => Colours[(int)((uint)number % Colours.Length)];

    public static LinePattern Pattern(int number) => Patterns[(int)((uint)number / Colours.Length % Patterns.Length)];
}
