using Shouldly;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Scenarios.Format;
using Xunit;

namespace TaskSwarm.Tests.AllKinds;

/// <summary>Kinds with strategies: usually each strategy once and each kind once more, and at the full
/// <see cref="TestExtent"/> every pair.</summary>
public static class StrategyPairs
{
    public static TheoryData<string, string> Rows()
    {
        (string Kind, string Strategy)[] all =
            [.. Shipped.Kinds.SelectMany(Shipped.StrategiesOf, (kind, strategy) => (kind.Name, strategy))];
        IEnumerable<(string, string)> sample = all.GroupBy(pair => pair.Strategy)
            .Select((pairs, turn) => pairs.ElementAt(turn % pairs.Count())).Union(all.DistinctBy(pair => pair.Kind));
        var rows = new TheoryData<string, string>();
        foreach ((string kind, string strategy) in TestExtent.Of(sample, all))
        {
            rows.Add(kind, strategy);
        }

        return rows;
    }

    /// <summary>The kind's template with the strategy, which must accept it.</summary>
    internal static Simulation Load(string kind, string strategy)
    {
        ScenarioResult loaded = Shipped.LoadTemplate(kind, strategy);
        return loaded.Simulation.ShouldNotBeNull(string.Join('\n', loaded.Problems));
    }
}
