using System.Collections.Immutable;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Policies;
using TaskSwarm.Scenarios;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;
using TaskSwarm.Serving.Agents;
using TaskSwarm.Serving.Fit;
using TaskSwarm.Serving.Outcomes;
using TaskSwarm.Serving.Routing;
using TaskSwarm.Serving.Runs;
using TaskSwarm.Serving.Sessions;
using TaskSwarm.Serving.Teams;

namespace TaskSwarm.Serving;

/// <summary>
/// The kind <c>serving</c>: language models of several sizes, prices and speeds on accelerators serve requests, and
/// routers decide which of them takes which. With <c>outcomes</c>, real models bid for tasks from their records.
/// </summary>
internal sealed class ServingKind : IScenarioKind<ServingSections>
{
    /// <inheritdoc/>
    public string Name => "serving";

    /// <inheritdoc/>
    public string Description => "language models on accelerators that share out requests";

    /// <inheritdoc/>
    public IReadOnlyList<Strategy> Strategies { get; } = [.. RoutingRule.All, LearnedBids.Strategy];

    /// <inheritdoc/>
    public IReadOnlyList<IFileCommand> Commands { get; } = [new FitCommand()];

    /// <inheritdoc/>
    public IReadOnlyList<IScenarioImporter> Importers { get; } = [new OutcomeImporter()];

    /// <inheritdoc/>
    public IReadOnlyList<KeyFigure> KeyFigures => field ??=
    [
        KeyFigure.Done("requests"), KeyFigure.Late("requests"), KeyFigure.Of(ServingMetrics.TtftSeconds.Median),
        KeyFigure.Of(ServingMetrics.CostPerThousandUsd),

        // While a run plays, they count the tasks that are closed. The endings of older runs have only the totals.
        KeyFigure.Of(TeamMetrics.CorrectShare) with { Metric = TeamMetrics.AnsweredCorrectShare },
        KeyFigure.Of(TeamMetrics.CostPerTaskUsd) with { Metric = TeamMetrics.AnsweredCostPerTaskUsd },
        KeyFigure.Of(TeamMetrics.CorrectShare), KeyFigure.Of(TeamMetrics.CostPerTaskUsd), KeyFigure.Faults,
    ];

    /// <inheritdoc/>
    public IReadOnlyList<RunExport> Exports => [TeamFacts.RuleExport];

    /// <inheritdoc/>
    public KindVocabulary Vocabulary => ServingMetrics.Vocabulary;

    /// <inheritdoc/>
    public IReadOnlyList<MetricGoal> MetricGoals => field ??= Vocabulary.Goals();

    /// <inheritdoc/>
    public string Template => """
        # Two small models and a large one share out questions. Try: taskswarm compare FILE --seeds 1..5
        taskswarm: 1
        kind: serving
        name: my-models
        description: Two small models and a large one answer questions.
        seed: 1
        duration: 10min

        network: { latency: 1ms }
        allocation: { strategy: contract-net }   # the models bid by latency, price and quality

        models:
          - { name: small, architecture: Llama-3.1-8B, price: { input: 0.2, output: 0.2 }, quality: { any: 60% } }
          - { name: large, architecture: Llama-3.1-70B, price: { input: 0.9, output: 0.9 }, quality: { any: 80% } }
        instances:
          - { name: small, count: 2, model: small, accelerator: L40S }
          - { name: large, model: large, accelerator: H100, parallel: 4 }
        requests:
          - name: question
            arrivals: { every: 200ms, count: 500, prompt: 600, output: 150 }
            firstToken: 1s         # the service level
            perToken: 60ms
            worth: 2               # what 1,000 right answers are worth, US dollars
        """;

    /// <inheritdoc/>
    public string? Objection(Strategy strategy)
    {
        ArgumentNullException.ThrowIfNull(strategy);
        return strategy.Name is "contract-net" or "mip" or "lp" || Strategies.Contains(strategy)
            ? null
            : $"{strategy.Name} decides when tasks begin or how agents exchange them; an engine decides that itself";
    }

    private static void WarnOfUnusedFields(ScenarioReading scenario, ServingPlan plan)
    {
        scenario.WarnIfGiven("routers minimise price, lost worth and delay", "allocation.objective");
        scenario.WarnIfGiven("instances have no places", ScenarioReading.FieldsOfDistance);
        scenario.WarnIfGiven("a call has a single round", "allocation.rule", "allocation.maxRounds");
        scenario.WarnIfGiven(
            "no strategy of this kind uses it", "allocation.table", "allocation.population", "allocation.generations",
            "allocation.arms", "allocation.window");
        string strategy = scenario.Allocation.Strategy.Name;
        if (strategy != "mip")
        {
            scenario.WarnIfGiven($"the strategy {strategy} does not use it", "allocation.effort");
        }

        if (plan.IsByBids)
        {
            scenario.WarnIfGiven("a router compares bids without delay", "allocation.thinking");
        }
        else
        {
            scenario.WarnIfGiven($"with {strategy} nobody bids", "faults.lie");
        }

        scenario.WarnOfOtherStrategies();
    }

    /// <summary>The routers, then the instances by model.</summary>
    private static Scene SceneOf(ServingPlan plan) => new()
    {
        Space = SceneSpace.Graph,
        Groups =
        [
            new AgentGroup("routers", plan.Routers),
            .. plan.Instances.Select((instance, i) => (instance.Model, Id: new AgentId(i))).GroupBy(i => i.Model)
                .Select(group => new AgentGroup(plan.Models[group.Key].Name, [.. group.Select(i => i.Id)])),
        ],
    };

    /// <inheritdoc/>
    Simulation? IScenarioKind<ServingSections>.Build(ScenarioReading<ServingSections> scenario)
    {
        if (scenario.Sections.Outcomes is OutcomesSection outcomes)
        {
            Simulation? team = new TeamBuilder(scenario, outcomes).Build();
            return team is null ? null : team with
            {
                Forks = new ServingForks(scenario.Sections, null, team.End),
                CreateReferee = () => new ServingStormReferee(scenario.Sections),
            };
        }

        // Requests take seconds, however rare they are.
        scenario.ForWork([], SimDuration.Zero, window: null);
        scenario.ObjectiveText = "price + lost worth + delay";
        var builder = new ServingPlanBuilder(scenario);
        if (builder.Build() is not { } plan)
        {
            return null;
        }

        WarnOfUnusedFields(scenario, plan);
        IAwardRule rule = plan.IsByBids ? scenario.AwardRule : new LowestCost();
        IAllocator? Allocator() => plan.IsByBids
            ? null
            : scenario.Strategies.CreateAllocator(scenario.Allocation.Strategy.Name, scenario.Allocation.Options);
        Simulation simulation = scenario.Assemble(
        [
            .. plan.Instances.Select((instance, i) =>
                new AgentBlueprint(instance.Name, () => new ModelInstance(plan, i))),
            .. NumberedNames.Of("router", plan.Routing.Routers).Select((name, place) =>
                new AgentBlueprint(name, () => new Router(plan, rule, Allocator(), place)) { IsLeader = true }),
            .. plan.Learning?.Learner is { } learner ? [learner] : Array.Empty<AgentBlueprint>(),
        ]);

        // The agents are created later, with this plan.
        plan = builder.Connect(plan, simulation);
        SimTime end = plan.Episodes.Count > 0 ? plan.EarliestEnd + (scenario.End - SimTime.Zero) : simulation.End;
        bool mayDrop = simulation.Faults.Count > 0 || simulation.Network.FixedDelay is null
            || plan.Streams.Any(static stream => stream.Deadline is not null);
        Type[] ofDrops = mayDrop ? [typeof(RequestDropped)] : [];
        bool hasTools = plan.Graphs.Values.Any(graph => graph.Steps.Any(step => step.Work is StepWork.Tool));
        return simulation with
        {
            End = end,
            AddedEvents = hasTools ? [.. ofDrops, typeof(ToolQueued), typeof(ToolBegun)] : ofDrops,
            Forks = new ServingForks(scenario.Sections, plan, end),
            Facts = new ServingFacts(plan, scenario.End),
            CreateReaders = () => plan.Learning is { IsTraining: true } learning
                ? [new LearningLog(learning, scenario.Name)]
                : [new ServingLog(plan, scenario.Name, scenario.End)],
            CreateAudits = () => [new ServingAudit(scenario.Sections, plan)],
            CreateReferee = () => new ServingStormReferee(scenario.Sections),
            Scene = () => SceneOf(plan),
        };
    }
}
