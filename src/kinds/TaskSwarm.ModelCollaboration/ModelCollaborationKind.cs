using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.ModelCollaboration.Audits;
using TaskSwarm.ModelCollaboration.Consensus;
using TaskSwarm.ModelCollaboration.Gossip;
using TaskSwarm.ModelCollaboration.Serving;
using TaskSwarm.ModelCollaboration.ShardTraining;
using TaskSwarm.Scenarios;
using TaskSwarm.Scenarios.Format;

// Files of this kind with the protocol content-delivery are read by the kind of that name.
[assembly: TypesMovedTo("TaskSwarm.ContentDelivery")]

namespace TaskSwarm.ModelCollaboration;

/// <summary>
/// The kind <c>model-collaboration</c>: models that train on their own images and combine their results.
/// </summary>
internal sealed class ModelCollaborationKind : IScenarioKind<CollaborationSections>
{
    /// <inheritdoc/>
    public string Name => "model-collaboration";

    /// <inheritdoc/>
    public string Description => "models that learn from data of their own and combine what they know";

    /// <inheritdoc/>
    public string DefaultStrategy => "contract-net";

    /// <inheritdoc/>
    public IReadOnlyList<KeyFigure> KeyFigures => field ??=
    [
        KeyFigure.Of(ModelMetrics.ModelAccuracy), KeyFigure.Of(ModelMetrics.ModelAccuracyMean),
        KeyFigure.Of(ModelMetrics.ModelAccuracyAloneMean), KeyFigure.Of(ModelMetrics.ServingAccuracy),
        KeyFigure.Of(ModelMetrics.ServingLatencySeconds.Mean),
        KeyFigure.Of(ModelMetrics.ModelLoss), KeyFigure.Of(ModelMetrics.LearningRounds),
        KeyFigure.Of(ModelMetrics.FusionRounds), KeyFigure.Of(ModelMetrics.GossipExchanges),
        KeyFigure.Of(ModelMetrics.ConsensusSteps), KeyFigure.Of(ModelMetrics.SharingTaken), KeyFigure.Faults,
        KeyFigure.Of(ModelMetrics.ServingOffloadedRatio),
    ];

    /// <inheritdoc/>
    public KindVocabulary Vocabulary => ModelMetrics.Vocabulary;

    /// <inheritdoc/>
    public IReadOnlyList<MetricGoal> MetricGoals => field ??= Vocabulary.Goals();

    /// <inheritdoc/>
    public string Template => """
        taskswarm: 1
        kind: model-collaboration
        name: my-collaboration
        description: Twenty phones learn to read digits, and no image leaves its phone.
        seed: 1
        duration: 10h
        network: { latency: 20ms, bandwidth: 100Mbit/s }
        data:
          source: mnist-2000      # built in; mnist after: taskswarm data get mnist
          split: identical        # or by-class: most members then know two digits only
        model: { hidden: [50] }
        members:
          - { name: phone, count: 18, speed: 5 }            # billions of operations a second
          - { name: tablet, count: 2, speed: 1, dropOut: 10% }
        collaboration:
          protocol: federated-averaging
          rounds: 30
          share: 30%
          rate: 0.1
          target: 85%
        """;

    /// <inheritdoc/>
    public string? Objection(Strategy strategy) => strategy.Name == DefaultStrategy
        ? null
        : $"{strategy.Name} allocates tasks; members of a collaboration are drawn or agree among themselves";

    Simulation? IScenarioKind<CollaborationSections>.Build(ScenarioReading<CollaborationSections> scenario)
    {
        (_, _, IReadOnlyList<MemberGroup> groups, ProtocolSection protocol) = scenario.Sections;
        int count = groups.Sum(g => g.Count);
        if (count > protocol.MaxMembers)
        {
            scenario.Problem(nameof(scenario.Sections.Members), $"{count} members", $"at most {protocol.MaxMembers}");
            return null;
        }

        if (!scenario.RequireUniqueNames(groups.Select(g => (g.Name, g.Names)), protocol.Servers)
            || new ModelPlanBuilder(scenario).Build() is not { } plan)
        {
            return null;
        }

        Simulation? built = protocol.Build(new ProtocolContext(scenario, plan, [.. groups.SelectMany(g => g.Names)]));
        WarnOfUnusedFields(scenario, protocol);
        if (built is null)
        {
            return null;
        }

        bool trainsOnRestart = built.Squads.Any(squad => !squad.Policy.FromCheckpoint);
        return built with
        {
            CreateAudits = () => [new TrainingAudit(plan, protocol.Terms)],
            Forks = new CollaborationForks(protocol, plan, trainsOnRestart),
        };
    }

    private static void WarnOfUnusedFields(ScenarioReading scenario, ProtocolSection protocol)
    {
        scenario.WarnIfGiven("members have no places", ScenarioReading.FieldsOfDistance);
        if (protocol is ConsensusSection or GossipSection)
        {
            scenario.WarnIfGiven("members train once, before any fault, and then only exchange", "faults.slow");
        }

        if (protocol is not (ShardTrainingSection or ServingSection))
        {
            scenario.WarnIfGiven(
                "members bid only in the protocols shard-training and serving", "allocation.*", "faults.lie");
            return;
        }

        scenario.WarnIfGiven(
            "the protocol says what members bid, and awards each task once", "allocation.objective",
            "allocation.thinking", "allocation.rule", "allocation.maxRounds", "allocation.effort");
        scenario.WarnOfOtherStrategies();
    }
}
