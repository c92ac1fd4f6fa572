namespace TaskSwarm.Reports;

/// <summary>The colours of charts, plots and videos as <c>#rrggbb</c>, on a light and on a dark background: the
/// colour-blind-safe ones of Okabe and Ito (2008), Tol's indigo and wine, and two greys.</summary>
internal static class Hues
{
    public static readonly (string Light, string Dark) Blue = ("#0072b2", "#3a9fe0"), Orange = ("#e69f00", "#f0b429"),
        Green = ("#009e73", "#2bbf95"), Pink = ("#cc79a7", "#dd92ba"), Sky = ("#56b4e9", "#8fd0f5"),
        Yellow = ("#e6d82e", "#f0e442"), Red = ("#d55e00", "#ff7a33"), Indigo = ("#332288", "#7563d8"),
        Wine = ("#882255", "#b8436f"), Slate = ("#4d535b", "#c4c9d0"), Silver = ("#bfc4cb", "#565d67");

    /// <summary>The colours of a fleet's vehicles in turn, on a light background: <c>--own-1</c> and so on in the
    /// page's styles.</summary>
    public static readonly IReadOnlyList<string> Vehicles =
    [
        "#332288", "#117733", "#cc6677", "#0077bb", "#8f8f1f", "#aa4499", "#2f9c8c", "#882255", "#8c5a2b", "#4fa3d1",
    ];
}
