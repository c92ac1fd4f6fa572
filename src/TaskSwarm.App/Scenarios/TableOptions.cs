using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.App.Scenarios;

internal sealed class TableOptions
{
    public Option<string?> Vehicles { get; } = Options.Text(
        "--vehicles", "VEHICLES.csv", "Vehicles for a table of orders: names, shifts and capacities");

    public Option<string?> Streets { get; } = Options.Text(
        "--streets", "FILE.osm.pbf", "OpenStreetMap extract on whose streets vehicles drive");

    /// <summary>All but <see cref="Vehicles"/>, which <c>import</c> has from its importer.</summary>
    public Option<string[]>[] Choices { get; } =
    [
        Options.Repeated("--column", "MEANING=COLUMN", "A column's meaning, as in weight='Gross Wt:lb' (repeatable)"),
        Options.Repeated("--sheet", "NAME", "Sheet of the orders, or vehicles=NAME (default: the one that fits)"),
        Options.Repeated("--depot", "LAT,LON", "Place of the depot of tables, or NAME=LAT,LON (repeatable)"),
    ];

    /// <summary>What the user has chosen; null if nothing.</summary>
    public TableChoices? Read(ParseResult parsed) => Choices.Select(option => (parsed.GetValue(option) ?? [])
            .Select(text => text.Split('=', 2) is [var key, var value] ? (key, value) : ("", text)).ToList())
        .ToArray() is [var columns, var sheets, var depots]
        && (columns.Count + sheets.Count + depots.Count > 0 || PathOf(parsed) is not null)
        ? new TableChoices { Columns = columns, Sheets = sheets, Depots = depots, Streets = PathOf(parsed) }
        : null;

    /// <summary>The override that gives any scenario the streets.</summary>
    public string[] Set(ParseResult parsed) =>
        PathOf(parsed) is { } path ? ["travel.streets=" + TableImport.ToYaml(path)] : [];

    /// <summary>The options as they were given, for a command that repeats a run.</summary>
    public string[] Words(ParseResult parsed) =>
        [.. Options.Given(parsed, [Vehicles, .. Choices]).SelectMany(words => words)];

    private string? PathOf(ParseResult parsed) =>
        parsed.GetValue(Streets) is { Length: > 0 } path ? Path.GetFullPath(path) : null;
}
