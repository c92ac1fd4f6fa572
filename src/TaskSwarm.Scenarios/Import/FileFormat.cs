using System.ComponentModel;
using System.Text;
using System.Text.RegularExpressions;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Scenarios.Import;

/// <summary>A format that users give where another is expected. It is told by the start of a file, since the endings of
/// downloads and exports are often wrong.</summary>
/// <param name="Name">What such a file is, as a noun phrase.</param>
/// <param name="Pattern">A regular expression for its first bytes.</param>
/// <param name="Remedy">What to do with it.</param>
/// <param name="Importer">The importer that reads it.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed partial record FileFormat(
    string Name, string Pattern, string? Remedy = null, string? Importer = null)
{
    private const int Glance = 1 << 16;
    private const int MaxKeys = 1000;
    private const string Save = "save the table as .xlsx or CSV";
    private const string Layer = "save the layer as GeoJSON in WGS 84, with QGIS or ogr2ogr";
    private const string Show = "export the show as Skybrush CSV";
    private const string Track = "export its track as KML";
    private const string Mavlink = "give its .mavlink file to import qgc";
    private const string Zip = @"PK\x03\x04.*";
    private const string Json = @"\s*[{[].*";
    private const string Xml = @"\s*(?=<).*<";

    internal static readonly FileFormat Excel =
        new("an Excel workbook", Zip + "xl/work", "save the sheet as CSV, unless a scenario names it as a table");

    internal static readonly FileFormat Trace = new(
        "a trace of requests to language models",
        Json + @"""(hash_ids|input_length|input_toks|resourceSpans|gen_ai\.[a-z_.]+)""\s*:",
        "name it in a scenario of kind serving, as in requests: [{ name: calls, trace: { file: FILE } }]");

    /// <summary>The CSV files of missions that the app Litchi writes.</summary>
    public static readonly FileFormat Litchi = new(
        "a Litchi mission",
        @"(?i)([^\n]*\n){0,10}(?=[^\n]*latitude)(?=[^\n]*altitude)[^\n]*(curve.?size|heading.?\(deg\))",
        Importer: "litchi");

    private static readonly FileFormat[] Binary =
    [
        new("an Excel 97-2003 workbook (.xls), or an Office file with a password", @"\xD0\xCF\x11\xE0", Save),
        new("an OpenDocument spreadsheet (.ods)", Zip + @"opendocument\.spreadsheet", Save),
        new("a binary Excel workbook (.xlsb)", Zip + @"xl/workbook\.bin", Save),
        new("a spreadsheet of Apple Numbers", Zip + @"Index/Document\.iwa", Save),
        new("a Word document", Zip + @"word/document\.xml", Save),
        Excel,
        new("a shapefile", $@"\0\0\x27\x0A|{Zip}\.shp", Layer),
        new("a dBASE table (.dbf)", @"\x03.[\x01-\x0C][\x01-\x1F]", Save),
        new("a PDF document", "%PDF-", "export the data from the program that printed it"),
        new("a Parquet file", @"PAR1\x15", Save),
        new("an Arrow (Feather) file", @"ARROW1\0", Save),
        new("a GeoPackage", @"SQLite format 3\0.{52}GP", Layer),
        new("an SQLite database", @"SQLite format 3\0", "export its table as CSV; --store opens stored runs"),
        new("a PX4 log (.ulg)", @"ULog\x01", "convert it with ulog2csv"),
        new("an ArduPilot log (.bin)", @"\xA3\x95\x80", Track),
        new("a MAVLink telemetry log (.tlog)", @"\0[\x04-\x07].{6}[\xFD\xFE]", Track),
        new("a binary Litchi mission", "lchm", "export it as CSV in the Mission Hub"),
        new("a compiled Skybrush show (.skyc, .skyb)", $@"skyb|{Zip}show\.json", Show),
        new("a ROS bag", @"#ROSBAG|\x89MCAP", "export its positions as CSV with time_s, x, y and z"),
        new("a picture", @"\x89PNG|\xFF\xD8\xFF"),
        new("a 7z, RAR, xz, bzip2 or zstd archive", @"7z\xBC|Rar!\x1A|\xFD7zXZ|BZh\d1AY|\x28\xB5/\xFD", "unpack it"),
    ];

    private static readonly FileFormat[] Textual =
    [
        new("a GPX file", Xml + @"gpx\b", "convert it to KML, GeoJSON or CSV, for example with gpsbabel"),
        new("a KML map", Xml + @"kml\b", Importer: "kml"),
        new("a web page (HTML)", Xml + @"(?i:html|table)\b(?<!<Workbook.*)", Save),
        new("an SVG picture", Xml + @"svg\b", "name it as the file of a formation of shape picture"),
        new("an OpenStreetMap file", Xml + @"osm\b", Layer),
        new("a SUMO network or its routes", Xml + @"(net|routes)\b", "convert it to CityFlow's format"),
        new("an XML file", @"\s*<\?xml"),
        new("a Git LFS pointer", "version https://git-lfs", "fetch the file with git lfs pull"),
        new("a mission for a drone", $@"QGC WPL|{Json}""(geoFence|plannedHomePosition)""", Importer: "qgc"),
        new("a flight log of Litchi, Airdata or DJI", @"(sep=.\s+)?[^\n]*(flycState|isTakingVideo|OSD\.lat)", Track),
        Litchi,
        new("an ArduPilot log (.log)", "FMT, ?128,", Track),
        new("a Parrot flight plan", Json + @"""takeoff""\s*:.*""wayPoints""", Mavlink),
        new("a UgCS route", Json + @"""algorithmClassName""", Track),
        new("a show in VVIZ", Json + @"""agentTraversal""", Show),
        new("a solution of VROOM", Json + @"""unassigned""\s*:", "import its problem instead"),
        new("a problem for VROOM", Json + @"""(start_index|location_index|shipments)""\s*:"
            + @"|(?=\s*\{)(?=.*""(jobs|vehicles)""\s*:).*""(location|start)""\s*:\s*\[", Importer: "vroom"),
        new("a table of travel times", Json + @"""durations""\s*:", "give it to a run with --matrix"),
        new("GeoJSON", Json + @"""FeatureCollection""", "give it the ending .geojson"),
        new("a workflow in WfFormat", Json + @"""workflow""\s*:", Importer: "wfformat"),
        new("a CityFlow network", Json + @"""(intersections|startIntersection)""\s*:", Importer: "cityflow"),
        new("the vehicles of a CityFlow network", Json + @"""maxPosAcc""", "give it to import cityflow with --flow"),
        new("an instance of MRTA-Benchmark", Json + @"""T_e""", Importer: "mrta"),
        new("a problem for CBBA", Json + @"""nom_velocity""", Importer: "cbba"),
        new("a job shop", Json + @"""duration_matrix""", Importer: "jobshop"),
        Trace,
        new("a VRPLIB instance", @"(.*\n)?[ \t]*DIMENSION\s*:", Importer: "vrplib"),
        new("a Solomon instance", @".*VEHICLE\s+NUMBER\b", Importer: "solomon"),
        new("an instance of Li and Lim", @"\s*\d+([ \t]+\d+){2}\s+0([ \t]+\d+){8}[ \t\r]*\n\s*1\s", Importer: "li-lim"),
        new("a Standard Task Graph", @"\s*\d+[ \r]*\n\s*0\s+0\s+0\s", Importer: "stg"),
        new("rows of numbers, as in a benchmark instance", @"(#[^\n]*\n)*\s*([\d.]+\s+){8}",
            "convert it with import jobshop, fjsp or gap"),
        new("a table", @"([^\0-\x1F:#,;{[]+[,;\t]){2}[^\n:]*\n", "give it to import, or name it in a scenario"),
    ];

    /// <summary>The format of a file that is certainly no text; null for any other.</summary>
    public static FileFormat? OfBinary(ReadOnlySpan<byte> bytes) =>
        bytes.StartsWith("%PDF"u8) || bytes[..Math.Min(bytes.Length, 1024)].ContainsAnyInRange((byte)0, (byte)8)
            ? Among(Binary, Encoding.Latin1.GetString(
                bytes.Length > Glance ? [.. bytes[..Glance], .. bytes[^Glance..]] : bytes))
            : null;

    /// <summary>The format of a text with flights that no importer reads; null for any other.</summary>
    internal static FileFormat? OfFlight(string head) =>
        Array.Find(Textual, format => format.Remedy is Track or Show or Mavlink && format.Matches(head));

    /// <summary>The likely format of a text that could not be read; null if it is unknown.</summary>
    public static FileFormat? Of(string text) =>
        Among(Textual, text.Length <= Glance ? text : text[..Glance] + (IsJson(text) ? KeysIn(text) : ""));

    /// <summary>The likely format of a regular file; null if it is unknown, or the file cannot be read.</summary>
    internal static FileFormat? OfFile(string path)
    {
        byte[] head = PackedFile.HeadOrNothing(path, Glance);
        bool isLongJson = head.Length == Glance && IsJson(TextBytes.Decode(head));
        return OfBinary(head)
            ?? Of(TextBytes.Decode(isLongJson ? PackedFile.HeadOrNothing(path, ScenarioLimits.FileBytes) : head));
    }

    /// <summary>The problem that a file is of this format, and not what is expected.</summary>
    public Problem InsteadOf(string expected, string path) => new(
        new SourcePlace(path, 1, 1), "", Name, expected,
        Importer is null ? Remedy : $"convert it first: import {Importer} {path} --out SCENARIO.yaml");

    /// <summary>Whether the beginning of a file is that of this format.</summary>
    public bool Matches(string text) =>
        Regex.IsMatch(text, $@"\A(?:{Pattern})", RegexOptions.Singleline | RegexOptions.CultureInvariant);

    private static FileFormat? Among(FileFormat[] formats, string head) => Array.Find(formats, f => f.Matches(head));

    private static bool IsJson(string text) => text.AsSpan().TrimStart() is ['{' or '[', ..];

    /// <summary>Keys have no order, so the one that tells the format may follow a long list.</summary>
    private static string KeysIn(string json) =>
        string.Concat(Key().Matches(json).Select(key => key.Value).Distinct().Take(MaxKeys));

    [GeneratedRegex(@"""[A-Za-z_]{1,32}""\s*:(?:\s*\[)?|""FeatureCollection""")]
    private static partial Regex Key();
}
