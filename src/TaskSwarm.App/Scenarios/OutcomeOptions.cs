using System.CommandLine;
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
}
