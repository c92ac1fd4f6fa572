using System.Collections.Immutable;
using System.ComponentModel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Policies;
using TaskSwarm.Scenarios;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;
using TaskSwarm.Traffic.Agents;
using TaskSwarm.Traffic.Import;
using TaskSwarm.Traffic.Roads;
using TaskSwarm.Traffic.Runs;
using TaskSwarm.Traffic.Signals;

namespace TaskSwarm.Traffic;

/// <summary>
/// The kind <c>traffic</c>: vehicles that drive through a city and choose their way, and crossings that decide who has
/// green.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class TrafficKind : IScenarioKind<TrafficSections>
{
    /// <inheritdoc/>
    public string Name => "traffic";

    /// <inheritdoc/>
    public string Description => "vehicles on the roads of a city, and signals that decide";

    /// <inheritdoc/>
    public string DefaultStrategy => "auction";

    /// <inheritdoc/>
    public IReadOnlyList<Strategy> Strategies { get; } = [.. SignalMethod.All.Select(method => method.Strategy)];

    /// <inheritdoc/>
    public IReadOnlyList<IScenarioImporter> Importers { get; } = [new CityFlowImporter()];

    /// <inheritdoc/>
    public string? Objection(Strategy strategy)
    {
        ArgumentNullException.ThrowIfNull(strategy);
        return Strategies.Contains(strategy) ? null : $"{strategy.Name} allocates tasks, and signals have none";
    }

    /// <inheritdoc/>
    public IReadOnlyList<KeyFigure> KeyFigures => field ??=
    [
        KeyFigure.Done("trips"), KeyFigure.Of(TrafficMetrics.TravelSeconds.Mean),
        KeyFigure.Of(TrafficMetrics.DelaySeconds.Mean), KeyFigure.Of(TrafficMetrics.StopsMean),
    ];

    /// <inheritdoc/>
    public KindVocabulary Vocabulary => TrafficMetrics.Vocabulary;

    /// <inheritdoc/>
    public IReadOnlyList<MetricGoal> MetricGoals => field ??= Vocabulary.Goals();

    /// <inheritdoc/>
    public string Template => """
        # Four crossings in a square. Try: taskswarm compare FILE, or taskswarm run FILE --plot city.png
        taskswarm: 1
        kind: traffic
        name: my-city
        description: Cars and an ambulance drive through four crossings.
        seed: 1
        duration: 30min

        allocation: { strategy: auction }    # or fixed-time, actuated, max-pressure, learned
        learning: { train: true, episodes: 3 }    # with --strategy learned; see taskswarm train

        grid: { columns: 2, rows: 2, spacing: 300m }
        types:
          - { name: ambulance, speed: 80km/h, priority: 100 }    # a second of its time is worth 100 of a car's
        vehicles:
          - { from: west-1, to: east-1, perHour: 500 }
          - { from: east-2, to: west-2, perHour: 500 }
          - { from: south-1, to: north-2, perHour: 300 }
          - { name: ambulance, type: ambulance, from: north-1, to: south-1, at: 10min }
        incidents:
          - { at: 15min, for: 5min, dark: crossing-1-1 }         # its signal fails
        """;

    /// <inheritdoc/>
    Simulation? IScenarioKind<TrafficSections>.Build(ScenarioReading<TrafficSections> scenario)
    {
        if (new TrafficPlanBuilder(scenario).Build() is not { } plan)
        {
            return null;
        }

        scenario.WarnIfGiven("the section signals says how green time is shared", "allocation.*");
        scenario.WarnIfGiven("a vehicle talks to the signal ahead of it", ScenarioReading.FieldsOfDistance);
        scenario.WarnIfGiven("the type of a vehicle says what it bids for green time", "faults.lie");
        scenario.WarnIfAfterEnd("vehicles.at", SimTime.Zero);
        scenario.WarnIfAfterEnd("incidents.at", SimTime.Zero);
        List<AgentBlueprint> others = plan.Learning?.Learner is { } learner ? [learner] : [];
        if (plan.Information is not null)
        {
            others.Add(new AgentBlueprint("traffic-information", () => new TrafficInformation(plan)));
        }

        var agents = new AgentBlueprint[plan.Agents.Count];
        foreach (Junction crossing in plan.Network.Crossings.Select(c => c.Junction))
        {
            int i = crossing.Number;
            agents[plan.Agents.SignalOf(i).Index] = new AgentBlueprint(crossing.Name, () => new SignalAgent(plan, i));
            agents[plan.Agents.RoadsOf(i).Index] =
                new AgentBlueprint(crossing.RoadsName, () => new RoadsAgent(plan, i)) { IsEnvironment = true };
        }

        foreach ((int i, PlannedTrip trip) in plan.Trips.Index())
        {
            agents[plan.Agents.VehicleOf(i).Index] = new AgentBlueprint(trip.Name, () => new DriverAgent(plan, i));
        }

        Simulation simulation = scenario.Assemble([.. agents, .. others]);
        return simulation with
        {
            End = plan.Learning is { IsTraining: true } learning
                ? SimTime.Zero + ((scenario.End - SimTime.Zero) * learning.Episodes) + learning.Closing
                : simulation.End,
            Facts = new TrafficFacts(plan),
            Forks = new TrafficForks(plan, scenario.Sections.Learning),
            CreateReaders = () => plan.Learning is { IsTraining: true } learning
                ? [new LearningLog(learning, scenario.Name)]
                : [new TrafficLog(plan, scenario.Name)],
            Scene = () => TrafficScene.Of(plan),
        };
    }
}

/// <summary>The trips by name, for explanations.</summary>
internal sealed class TrafficFacts(TrafficPlan plan) : IScenarioFacts
{
    public TrafficPlan Plan => plan;

    public IReadOnlyList<AgentId> Workers { get; } =
        [.. Enumerable.Range(0, plan.Trips.Count).Select(plan.Agents.VehicleOf)];

    public TaskId? Find(string taskName) =>
        plan.Trips.Index().FirstOrDefault(t => t.Item.Name == taskName) is { Item: not null } found
            ? new TaskId(found.Index)
            : null;

    public string? NameOf(TaskId task) =>
        (uint)task.Number < (uint)plan.Trips.Count ? plan.Trips[task.Number].Name : null;

    public UnmetConstraint? WhyUnable(AgentId agent, TaskId task) =>
        plan.Agents.VehicleOf(task.Number) == agent ? null : new UnmetConstraint(Obstacle.Other, new AnotherVehicle());
}

/// <summary>A trip belongs to one vehicle, so no other can make it.</summary>
internal sealed record AnotherVehicle : ReasonData
{
    public override FormattableString Words => $"is another vehicle";
}
