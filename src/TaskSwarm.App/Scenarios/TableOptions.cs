using System.CommandLine;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.App.Scenarios;

internal sealed class TableOptions
{
    public Option<string?> Vehicles { get; } = Options.Text(
        "--vehicles", "VEHICLES.csv", "Vehicles for a table of orders: names, shifts and capacities");

    public Option<string?> Streets { get; } = Options.Text(
        "--streets", "FILE.osm.pbf", "OpenStreetMap extract, for streets and addresses");

    public MappingOptions Mapping { get; } = new();

    /// <summary>All but <see cref="Vehicles"/>, which <c>import</c> has from its importer.</summary>
    public Option<string[]>[] Choices { get; } =
    [
        Column(), Sheet(),
        Options.Repeated("--depot", "LAT,LON", "Place or address of the depot, or NAME=LAT,LON (repeatable)"),
    ];

    public static Option<string[]> Column() =>
        Options.Repeated("--column", "MEANING=COLUMN", "A column's meaning, as in weight=\"Gross Wt:lb\" (repeatable)");

    public static Option<string[]> Sheet() =>
        Options.Repeated("--sheet", "NAME", "Sheet of the orders, or vehicles=NAME (default: the one that fits)");

    /// <summary>What the user has chosen; null if nothing.</summary>
    public TableChoices? Read(ParseResult parsed)
    {
        List<(string Key, string Value)> columns = PairsOf(parsed, Choices[0]);
        bool hasPlan = IsGiven(parsed, FleetOptions.FromPlan);
        bool hasHistory = IsGiven(parsed, FleetOptions.History);
        var choices = new TableChoices
        {
            Columns = columns,
            AllColumns = [.. columns],
            ForOtherFiles = columns.FindAll(column =>
                (hasPlan && PlanColumns.Knows(column.Key)) || (hasHistory && HistoryOption.IsAddressed(column.Key))),
            Sheets = PairsOf(parsed, Choices[1]),
            Depots = PairsOf(parsed, Choices[2]),
            Streets = PathOf(parsed),
        };
        return columns.Count > 0 || choices.NeedsTable || choices.Streets is not null ? choices : null;
    }

    /// <summary>The override that gives any scenario the streets.</summary>
    public string[] Set(ParseResult parsed) =>
        PathOf(parsed) is { } path ? ["travel.streets=" + TableImport.ToYaml(path)] : [];

    /// <summary>The options as they were given, for a command that repeats a run.</summary>
    public string[] Words(ParseResult parsed) =>
        [.. Options.Given(parsed, [Vehicles, .. Choices, Mapping.File, Mapping.Skip]).SelectMany(words => words)];

    private static bool IsGiven(ParseResult parsed, string option) =>
        parsed.CommandResult.Children.OfType<System.CommandLine.Parsing.OptionResult>()
            .Any(given => given.Option.Name == option && !given.Implicit);

    public static List<(string Key, string Value)> PairsOf(ParseResult parsed, Option<string[]> option) =>
    [
        .. (parsed.GetValue(option) ?? [])
            .Select(text => text.Split('=', 2) is [var key, var value] ? (key, value) : ("", text)),
    ];

    private string? PathOf(ParseResult parsed) =>
        parsed.GetValue(Streets) is { Length: > 0 } path ? Path.GetFullPath(path) : null;
}
