using System.Text.Json;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Store;

namespace TaskSwarm.Hosting.Runs;

/// <summary>Stands in for the simulation of a stored run whose kind or scenario this program cannot load: enough to
/// show the run, not to repeat it.</summary>
internal static class StandIn
{
    private static readonly SimDuration LeastLatency = new(1);
    private static readonly SupervisionPolicy UnknownPolicy = new();

    /// <summary>False for a squad of which the store has only the name.</summary>
    public static bool KnowsPolicyOf(SquadSpec squad) => !ReferenceEquals(squad.Policy, UnknownPolicy);

    /// <summary>The ending names the agents; it is null if the run has none, or if the first version stored
    /// it.</summary>
    public static Simulation For(RunRecord record, RunDescription description, EndingData? ending)
    {
        using var document = JsonDocument.Parse(description.Scenarios[^1].Document);
        SimDuration latency = ending?.Lookahead ?? TimeAt(document.RootElement, "network.latency") ?? LeastLatency;
        SimDuration duration = TimeAt(document.RootElement, "duration") ?? SimDuration.Zero;
        string[] squads =
        [
            .. (ending?.Squads ?? []).SelectMany(static s => Enumerable.Repeat(s.Squad, s.Agents)),
        ];
        return new Simulation
        {
            Name = record.Scenario,
            Kind = record.Kind,
            Strategy = record.Strategy,
            Seed = record.Seed,
            End = SimTime.Max(new SimTime(record.SimulatedMicros), SimTime.Zero + duration),
            Network = new NetworkModel(new LinkSpec(latency)),
            Agents = [.. squads.Select((squad, i) => new AgentBlueprint(ending!.Agents[i], Refuse) { Squad = squad })],
            Squads = ending?.Supervisors ??
            [
                .. squads.Append(SquadSpec.DefaultName).Distinct()
                    .Select(static name => new SquadSpec(name, UnknownPolicy)),
            ],
        };
    }

    private static Agent Refuse() => throw new RunArchiveException("This program does not know the agents of the run.");

    /// <summary>A duration in the part of a scenario that all kinds have; null if it is not written there.</summary>
    private static SimDuration? TimeAt(JsonElement scenario, string path) =>
        StoredHistory.ValueAt(scenario, path) is { ValueKind: JsonValueKind.String } text
            ? TimeText.Parse(text.GetString()!) ?? ClockDurations.Parse(text.GetString()!)
            : null;
}
