using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Tests.Scenarios.Format;

/// <summary>The fields of a patrol scenario.</summary>
internal sealed record Patrol(
    [Field("who patrols")] Guards Guards,
    [Field("the way")] Route? Route,
    [Field("where to look", Unit = "m", MaxItems = 5, Default = "[]")] IReadOnlyList<Vec3> Points,
    [Field("of meeting someone", Unit = "%", Default = "{}")] IReadOnlyList<KeyValuePair<string, double>> Odds,
    [Field("or by day", Default = false)] bool AtNight,
    [Field("at the end", Unit = "deg")] double? Turn);

[Section("the guards")]
internal sealed record Guards(
    [Field("how many", Min = 1, Max = 1000)] int Count,
    [Field("of one", Above = "0kg", Default = "1kg")] double Mass,
    [Field("top speed", Above = "0m/s")] double? Speed,
    [Field("when full", Unit = "J")] double? Battery,
    [Name("their squad")] string? Squad);

[Variants("a route", typeof(Round), typeof(Straight), Key = "type", Description = "its form")]
internal abstract record Route;

[Section("a circle", Word = "circle")]
internal sealed record Round([Field("radius", Above = "0m")] double Radius) : Route;

[Section("a line", Word = "line")]
internal sealed record Straight([Field("gap", Min = "0m", Default = "5m")] double Spacing) : Route;

/// <summary>A small kind that uses every field shape, for tests of the format.</summary>
internal sealed class PatrolKind : IScenarioKind<Patrol>
{
    public string Name => "patrol";

    public string Description => "guards on their way";

    public string DefaultStrategy => "contract-net";

    public string? Objection(Strategy strategy) => strategy.Name is "contract-net" or "iterated-contract-net"
        ? null
        : "guards agree by calls for proposals";

    public string Template => """
        taskswarm: 1
        kind: patrol
        name: by-night
        duration: 60s
        guards:
          count: 3
        """;

    public Simulation Build(ScenarioReading<Patrol> scenario)
    {
        (int count, string? squad) = (scenario.Sections.Guards.Count, scenario.Sections.Guards.Squad);
        IEnumerable<AgentBlueprint> agents =
            Enumerable.Range(1, count).Select(i => new AgentBlueprint($"guard-{i}", () => new Guard()));
        return scenario.Assemble([.. agents.Select(agent => squad is null ? agent : agent with { Squad = squad })]);
    }

    private sealed class Guard : Agent
    {
    }
}
