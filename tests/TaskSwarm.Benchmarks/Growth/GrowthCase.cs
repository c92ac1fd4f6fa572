namespace TaskSwarm.Benchmarks.Growth;

/// <summary>A scenario that can be made at any size, with the same density and load.</summary>
/// <param name="Name">Its name for <c>--only</c> and in the table.</param>
/// <param name="UsualSize">What it has at size 1, such as "10 vehicles, 64 orders".</param>
/// <param name="Scenario">The YAML for so many times the agents and the work of the usual size.</param>
internal sealed record GrowthCase(string Name, string UsualSize, Func<int, string> Scenario)
{
    /// <summary>Options without which a run of two microseconds, which measures the start, would be refused.</summary>
    public IReadOnlyList<string> StartOptions { get; init; } = [];
}
