using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.Scenarios;

/// <summary>The supported kinds of scenarios and strategies.</summary>
public sealed class ScenarioCatalog
{
    /// <summary>Creates a catalogue.</summary>
    /// <param name="kinds">The kinds, in the order of user-facing lists.</param>
    /// <param name="strategies">The strategies.</param>
    /// <exception cref="ArgumentException">Two kinds, or two strategies of a kind, have the same name.</exception>
    public ScenarioCatalog(IReadOnlyList<IScenarioKind> kinds, StrategyCatalog strategies)
    {
        if (kinds.GroupBy(k => k.Name).FirstOrDefault(g => g.Count() > 1) is { } twice)
        {
            throw new ArgumentException($"There are two kinds named '{twice.Key}'.", nameof(kinds));
        }

        foreach (IScenarioKind kind in kinds)
        {
            _ = kind.CatalogFrom(strategies);
        }

        Kinds = kinds;
        Strategies = strategies;
        Importers = [.. kinds.SelectMany(k => k.Importers)];
        Loader = new ScenarioLoader(kinds, strategies);
    }

    /// <summary>The kinds, in the order of user-facing lists.</summary>
    public IReadOnlyList<IScenarioKind> Kinds { get; }

    /// <summary>The strategies; not every kind supports each, see <see cref="KindStrategies"/>.</summary>
    public StrategyCatalog Strategies { get; }

    /// <summary>The import formats of all kinds.</summary>
    public IReadOnlyList<IScenarioImporter> Importers { get; }

    /// <summary>The commands of all kinds.</summary>
    public IReadOnlyList<IFileCommand> Commands => [.. Kinds.SelectMany(k => k.Commands)];

    /// <summary>Loads scenario files of these kinds.</summary>
    public ScenarioLoader Loader { get; }

    /// <summary>The JSON Schema of scenario files, with the strategies that each kind supports.</summary>
    public string Schema() => ScenarioSchema.ToJson(Kinds, Strategies);
}
