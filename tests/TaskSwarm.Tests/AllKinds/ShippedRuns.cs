using System.Collections.Concurrent;
using Shouldly;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Tests.AllKinds;

/// <summary>Runs of shipped scenarios on the sequential host, cached for all tests.</summary>
internal static class ShippedRuns
{
    private static readonly ConcurrentDictionary<string, Lazy<RunResult>> Made = new(StringComparer.Ordinal);

    /// <summary>All scenarios whose data are there, for tests that pass over those which show nothing new.</summary>
    public static IEnumerable<string> ShortOnesFirst =>
        PublicFiles.OneOfEachKind.Union(PublicFiles.Scenarios).Where(PublicFiles.HasItsData);

    /// <summary>The result of a scenario.</summary>
    /// <param name="scenario">Its path from the root of the working copy.</param>
    /// <param name="set">Field overrides, such as <c>seed=2</c>.</param>
    public static RunResult Of(string scenario, params string[] set) => Made.GetOrAdd(
        string.Join('\n', [scenario, .. set]),
        _ => new Lazy<RunResult>(() => SequentialHost.Run(Load(scenario, set)))).Value;

    /// <summary>Loads a scenario without running it. The test is skipped if a data set is missing.</summary>
    public static Simulation Load(string scenario, params string[] set)
    {
        ScenarioResult loaded = Shipped.Loader.LoadFile(
            WorkingCopy.PathOf(Needs.Scenario(scenario)), ScenarioOverrides.None with { Set = set });
        return loaded.Simulation.ShouldNotBeNull(string.Join('\n', loaded.Problems));
    }
}
