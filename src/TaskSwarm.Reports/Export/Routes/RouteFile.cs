using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Reports.Export.Routes;

/// <summary>Writes route sheets; the file's ending selects the format.</summary>
internal static class RouteFile
{
    private static readonly Format[] Formats =
    [
        new(".csv", false, WriteTable), new(".xlsx", false, RouteWorkbook.Write), new(".html", false, RoutePages.Write),
        new(".json", false, RouteSolution.Write), new(".geojson", true, RouteMap.WriteGeoJson),
        new(".gpx", true, RouteMap.WriteGpx),
    ];

    /// <summary>The endings, as a list in words.</summary>
    public static string Endings => InWords(Formats);

    /// <summary>Whether a file's ending is one of <see cref="Endings"/>.</summary>
    public static bool IsSupported(string path) => Find(path) is not null;

    /// <summary>Checks that a sheet can be written to a file.</summary>
    /// <exception cref="RunArchiveException">The file's format needs degrees, which the sheet lacks.</exception>
    public static void Check(RouteSheet sheet, string path)
    {
        if (sheet.Map is null && Find(path) is { NeedsDegrees: true } format)
        {
            throw new RunArchiveException(
                $"{format.Ending} needs latitudes and longitudes, and the places of {sheet.Name} are in metres: use "
                + $"{InWords(Formats.Where(f => !f.NeedsDegrees))}.");
        }
    }

    public static void Write(RouteSheet sheet, string path, Stream stream) => Find(path)!.Write(sheet, stream);

    public static byte[] Csv(RouteSheet sheet)
    {
        using var stream = new MemoryStream();
        WriteTable(sheet, stream);
        return stream.ToArray();
    }

    private static void WriteTable(RouteSheet sheet, Stream stream)
    {
        ExportTable<RouteRow> table = RouteTable.Of(sheet);
        var writer = new CsvWriter(table, stream, isForSpreadsheet: true);
        foreach (RouteRow row in RouteTable.RowsOf(sheet))
        {
            writer.Write(table.ValuesOf(row).Select(value => value is SimTime at ? sheet.Clock.TextOf(at) : value));
        }
    }

    private static Format? Find(string path) =>
        Array.Find(Formats, f => path.EndsWith(f.Ending, StringComparison.OrdinalIgnoreCase));

    private static string InWords(IEnumerable<Format> formats) =>
        $"{string.Join(", ", formats.SkipLast(1).Select(f => f.Ending))} or {formats.Last().Ending}";

    private sealed record Format(string Ending, bool NeedsDegrees, Action<RouteSheet, Stream> Write);
}
