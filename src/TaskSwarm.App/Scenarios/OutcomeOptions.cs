using System.CommandLine;
using TaskSwarm.Scenarios;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.App.Scenarios;

/// <summary>The options for a file of outcomes. They are short for fields of the section <c>outcomes</c>.</summary>
internal sealed class OutcomeOptions
{
    /// <summary>The name of the section, and of its importer.</summary>
    public const string Section = "outcomes";

    private readonly Option<string?> _budget = Options.Text(
        "--budget", "USD", "For outcomes of models: US dollars that a task may cost on average");

    private readonly Option<string?> _prices = Options.Text(
        "--prices", "PRICES.csv", "For outcomes of models: the prices of those that have none");

    public Option[] All => [_budget, _prices];

    /// <summary>The overrides that the options stand for.</summary>
    public IEnumerable<string> Set(ParseResult parsed)
    {
        if (parsed.GetValue(_budget) is string budget)
        {
            yield return $"{Section}.budget={budget.TrimStart('$')}";
        }

        if (parsed.GetValue(_prices) is { Length: > 0 } prices)
        {
            yield return $"{Section}.prices={TableImport.ToYaml(Path.GetFullPath(prices))}";
        }
    }

    /// <summary>The scenario for a file or folder of outcomes; null for any other file. A table has outcomes, whatever
    /// its columns are called, if an override is about them.</summary>
    public static ImportResult? Import(ScenarioCatalog catalog, string file, IEnumerable<string> overrides)
    {
        if (catalog.Importers.FirstOrDefault(importer => importer.Name == Section) is not { } outcomes)
        {
            return null;
        }

        bool isTable = Directory.Exists(file) || (TableImport.IsTable(file) && !file.EndsWithIgnoringCase(".json"));
        bool isSaid = isTable && overrides.Any(set => set.StartsWith(Section + ".", StringComparison.Ordinal));
        if (!isSaid && (!outcomes.Recognises(file) || HasOtherReading(catalog, file)))
        {
            return null;
        }

        ImportResult imported = outcomes.ImportFile(file);
        return imported with { Scenario = imported.ScenarioAt(file) };
    }

    /// <summary>Any two columns of zeros and ones could be models, so every other reading comes first. Only a
    /// workbook can hold both orders and vehicles.</summary>
    private static bool HasOtherReading(ScenarioCatalog catalog, string file) =>
        catalog.Importers.Any(importer => importer.Name != Section && importer.Recognises(file))
        || (TableFile.IsWorkbook(file)
            && catalog.Importers.FirstOrDefault(i => i.ReadsTables)?.ImportFile(file).Scenario is not null);
}
