using TaskSwarm.Fuzz.Trials;
using TaskSwarm.Tests.AllKinds.Referee;

namespace TaskSwarm.Fuzz;

/// <summary>All kinds of trials.</summary>
internal static class TrialCatalog
{
    public static IReadOnlyList<ITrial> All { get; } =
    [
        new ScenarioTrial(), new ValueTrial(), new InstanceTrial(), new FileTrial(), new StoreTrial(),
        new CommandLineTrial(), new PortTrial(), new InterruptionTrial(), new DayTrial(RandomDays.Fleets),
        new DayTrial(RandomDays.Crews),
    ];

    /// <summary>The kind of this name.</summary>
    public static ITrial Of(string name) => All.Single(t => t.Name == name);
}
