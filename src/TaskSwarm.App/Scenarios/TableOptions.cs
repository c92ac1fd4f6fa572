using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.App.Scenarios;

internal sealed class TableOptions
{
    public Option<string?> Vehicles { get; } = Options.Text(
        "--vehicles", "VEHICLES.csv", "Vehicles for a table of orders: names, shifts and capacities");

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
        .ToArray() is [var columns, var sheets, var depots] and not [[], [], []]
        ? new TableChoices { Columns = columns, Sheets = sheets, Depots = depots }
        : null;

    /// <summary>The options as they were given, for a command that repeats a run.</summary>
    public string[] Words(ParseResult parsed) =>
        [.. Options.Given(parsed, [Vehicles, .. Choices]).SelectMany(words => words)];
}
