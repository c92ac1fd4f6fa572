using System.ComponentModel;
using TaskSwarm.Crews;
using TaskSwarm.Crews.Runs;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Manufacturing.Import;
using TaskSwarm.Manufacturing.Runs;
using TaskSwarm.Scenarios;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.Manufacturing;

/// <summary>
/// Job shops and flexible job shops: jobs of operations on machines, with set-ups that depend on the sequence,
/// transport, shifts, breakdowns with few repair crews, maintenance by the clock or by condition, and rework.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class ManufacturingKind : IScenarioKind<ManufacturingSections>
{
    /// <inheritdoc/>
    public string Name => "manufacturing";

    /// <inheritdoc/>
    public string Description => "jobs of operations on machines, with set-ups, shifts and breakdowns";

    /// <inheritdoc/>
    public string DefaultStrategy => "contract-net";

    /// <inheritdoc/>
    public IReadOnlyList<KeyFigure> KeyFigures => field ??=
    [
        KeyFigure.Done("jobs") with { Metric = CrewKindMetrics.JobsDone }, KeyFigure.Late("jobs"),
        KeyFigure.Of(CrewMetrics.MakespanSeconds), KeyFigure.Of(ShopMetrics.MachinesBusyShare), KeyFigure.Faults,
    ];

    /// <inheritdoc/>
    public KindVocabulary Vocabulary => ShopMetrics.Vocabulary;

    /// <inheritdoc/>
    public IReadOnlyList<MetricGoal> MetricGoals => field ??= Vocabulary.Goals();

    /// <inheritdoc/>
    public IReadOnlyList<IScenarioImporter> Importers { get; } =
        [new JobShopImporter(isFlexible: false), new JobShopImporter(isFlexible: true)];

    /// <inheritdoc/>
    public IReadOnlyList<TableLayout> Tables => [OperationTable.Layout];

    /// <inheritdoc/>
    public string Template => """
        # Five jobs on four machines. Try: taskswarm run FILE --strategy mip --plot shop.png
        taskswarm: 1
        kind: manufacturing
        name: my-shop
        description: A saw, two mills and a paint shop, which has to be cleaned between colours.
        seed: 1
        duration: 1d

        network: { latency: 1ms }
        allocation: { strategy: contract-net, heartbeat: 10s }

        planning: 10s              # all times below count from its end
        machines:
          - { name: saw }
          - { name: mill, count: 2 }
          - { name: paint }
        setups:
          - { on: paint, from: red, to: blue, takes: 10min }
          - { on: paint, from: blue, to: red, takes: 20min }
        transport: 30s             # from one machine to another
        jobs:
          - { name: door, family: red, due: 90min,
              operations: [{ on: saw, takes: 10min }, { on: "mill-*", takes: 25min }, { on: paint, takes: 15min }] }
          - { name: frame, family: blue, due: 2h, weight: 3,
              operations: [{ on: saw, takes: 15min }, { on: paint, takes: 10min }] }
          - { name: board, family: red,
              operations: [{ on: [mill-1, mill-2], takes: [20min, 30min] }, { on: paint, takes: 15min }] }
          - { name: rail, family: blue, operations: [{ on: "mill-*", takes: 20min }, { on: saw, takes: 5min }] }
          - { name: sill, family: blue, release: 10min,
              operations: [{ on: saw, takes: 10min }, { on: "mill-*", takes: 15min }, { on: paint, takes: 10min }] }
        """;

    /// <inheritdoc/>
    public string? Objection(Strategy strategy) => CrewAgents.Objection(strategy);

    /// <inheritdoc/>
    Simulation? IScenarioKind<ManufacturingSections>.Build(ScenarioReading<ManufacturingSections> scenario)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        var shop = new ShopPlans(scenario);
        return shop.Make() is { } plan
            && CrewAgents.Simulate(scenario, plan, (log, _) => new ManufacturingLog(
                log, shop.Jobs, scenario.Sections.BestKnown)) is { } simulation
            ? simulation with
            {
                // Declared faults come last, so that those which a fork adds do not change the numbers of others.
                Faults = [.. shop.Breakdowns, .. simulation.Faults],
                Scene = () => simulation.Scene() with { Tasks = [], Groups = shop.Machines.Groups() },
            }
            : null;
    }
}
