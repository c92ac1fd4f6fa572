using TaskSwarm.Kernel.Metrics;
using static TaskSwarm.Kernel.Metrics.MetricDirection;

namespace TaskSwarm.ModelCollaboration;

/// <summary>The metrics of the kind <c>model-collaboration</c>, and how its runs are described.</summary>
internal static class ModelMetrics
{
    public static readonly MetricDefinition ConsensusDisagreement =
        new("consensus.disagreement", "disagreement of models") { Direction = Lower };

    public static readonly MetricDefinition ConsensusFactor = new("consensus.factor", "contraction per step");

    public static readonly MetricDefinition ConsensusFactorErrorPercent =
        new("consensus.factor.error.percent", "contraction against theory", "%");

    public static readonly MetricDefinition ConsensusFactorTheory =
        new("consensus.factor.theory", "contraction per step in theory");

    public static readonly MetricDefinition ConsensusLinksChanged = new("consensus.links.changed", "links changed");
    public static readonly MetricDefinition ConsensusSteps = new("consensus.steps", "steps");

    public static readonly MetricDefinition FusionGainPoints =
        new("fusion.gain.points", "lead over the best member", "points");

    public static readonly MetricDefinition FusionKktResidual =
        new("fusion.kkt.residual", "KKT residual of the weights");

    public static readonly MetricDefinition FusionMembersMean = new("fusion.members.mean", "members per round");
    public static readonly MetricDefinition FusionOpinionsRefused = new("fusion.opinions.refused", "opinions refused");
    public static readonly MetricDefinition FusionRounds = new("fusion.rounds", "fusion rounds");

    public static readonly MetricDefinition FusionRuleChanges =
        new("fusion.rule.changes", "changes of the fusion rule");

    public static readonly MetricDefinition GossipAbandoned = new("gossip.abandoned", "exchanges abandoned");

    public static readonly MetricDefinition GossipDisagreement =
        new("gossip.disagreement", "distance between models") { Direction = Lower };

    public static readonly MetricDefinition GossipDrift = new("gossip.drift", "drift of the mean model");
    public static readonly MetricDefinition GossipExchanges = new("gossip.exchanges", "exchanges");
    public static readonly MetricDefinition GossipFactor = new("gossip.factor", "contraction per exchange");

    public static readonly MetricDefinition GossipFactorExpected =
        new("gossip.factor.expected", "expected contraction");

    public static readonly MetricDefinition GossipFactorTheory =
        new("gossip.factor.theory", "bound on the contraction");

    public static readonly MetricDefinition GossipRefused = new("gossip.refused", "exchanges refused");

    public static readonly MetricDefinition LearningAdjustments =
        new("learning.adjustments", "adjustments of training");

    public static readonly MetricDefinition LearningBytesUp = new("learning.bytes.up", "data uploaded", "B");
    public static readonly MetricDefinition LearningDropouts = new("learning.dropouts", "dropouts");
    public static readonly MetricDefinition LearningExamples = new("learning.examples", "examples trained on");
    public static readonly MetricDefinition LearningRounds = new("learning.rounds", "rounds");

    public static readonly MetricDefinition LearningRoundsTarget =
        new("learning.rounds.target", "rounds to the target");

    public static readonly MetricDefinition LearningRoundsVoid = new("learning.rounds.void", "void rounds");
    public static readonly MetricDefinition LearningTrainings = new("learning.trainings", "local trainings");
    public static readonly MetricDefinition LearningUpdatesLate = new("learning.updates.late", "late updates");
    public static readonly MetricDefinition LearningUpdatesMean = new("learning.updates.mean", "updates per round");
    public static readonly MetricDefinition LearningUpdatesRefused = new("learning.updates.refused", "updates refused");

    public static readonly MetricDefinition MemberAccuracyBest =
        new("member.accuracy.best", "accuracy of the best member", MetricDefinition.Share) { Direction = Higher };

    public static readonly MetricDefinition MemberAccuracyMean =
        new("member.accuracy.mean", "mean accuracy of members", MetricDefinition.Share);

    public static readonly MetricDefinition ModelAccuracy =
        new("model.accuracy", "accuracy", MetricDefinition.Share) { Direction = Higher };

    public static readonly MetricDefinition ModelAccuracyMean =
        new("model.accuracy.mean", "mean accuracy", MetricDefinition.Share) { Direction = Higher };

    public static readonly MetricDefinition ModelAccuracyAloneBest =
        new("model.accuracy.alone.best", "best accuracy without sharing", MetricDefinition.Share);

    public static readonly MetricDefinition ModelAccuracyAloneMean =
        new("model.accuracy.alone.mean", "mean accuracy without sharing", MetricDefinition.Share);

    public static readonly MetricDefinition ModelAccuracyBest =
        new("model.accuracy.best", "best accuracy", MetricDefinition.Share);

    public static readonly MetricDefinition ModelLoss = new("model.loss", "test loss") { Direction = Lower };

    public static readonly MetricDefinition ServingAccuracy =
        new("serving.accuracy", "accuracy of answers", MetricDefinition.Share) { Direction = Higher };

    public static readonly MetricDefinition ServingCases = new("serving.cases", "cases");
    public static readonly MetricDefinition ServingCasesDecided = new("serving.cases.decided", "cases decided");

    public static readonly MetricDefinition ServingCasesUndecided =
        new("serving.cases.undecided", "cases without an answer");

    public static readonly MetricDefinition ServingEnergyMeanJoules =
        new("serving.energy.mean.joules", "energy per case", "J");

    public static readonly MetricDefinition ServingGainPoints =
        new("serving.gain.points", "gain over the best member", "points");

    public static readonly MetricDefinition ServingLatencySeconds =
        new("serving.latency.seconds", "time to answer", "s") { Statistics = Distribution.Statistics };

    public static readonly MetricDefinition ServingMembersDistrusted =
        new("serving.members.distrusted", "members distrusted");

    public static readonly MetricDefinition ServingOffloadedRatio =
        new("serving.offloaded.ratio", "cases sent to other members", MetricDefinition.Share)
        {
            Matters = static (value, _) => value != 0,
        };

    public static readonly MetricDefinition ServingOpinionsMean = new("serving.opinions.mean", "opinions per case");

    public static readonly MetricDefinition ShardsMoved = new("shards.moved", "shards moved");
    public static readonly MetricDefinition ShardsMovedBytes = new("shards.moved.bytes", "data moved with shards", "B");
    public static readonly MetricDefinition ShardsTaken = new("shards.taken", "shard results used");

    public static readonly MetricDefinition ShardsTrainedVainly =
        new("shards.trained.vainly", "shards trained in vain");

    public static readonly MetricDefinition SharingDoubled = new("sharing.doubled", "records copied twice");
    public static readonly MetricDefinition SharingMiscounted = new("sharing.miscounted", "records miscounted");

    public static readonly MetricDefinition SharingMissing =
        new("sharing.missing", "copies missing") { Direction = Lower };

    public static readonly MetricDefinition SharingRecords = new("sharing.records", "records collected");
    public static readonly MetricDefinition SharingRefusals = new("sharing.refusals", "refusals to share");
    public static readonly MetricDefinition SharingSeconds = new("sharing.seconds", "time to share", "s");
    public static readonly MetricDefinition SharingTaken = new("sharing.taken", "records copied");
    public static readonly MetricDefinition SharingUpgraded = new("sharing.upgraded", "records upgraded");

    public static KindVocabulary Vocabulary => field ??= new()
    {
        Metrics = MetricDefinition.AllIn(typeof(ModelMetrics)),
        Summary =
        [
            ModelAccuracy, ModelAccuracyMean, ModelAccuracyAloneMean, ServingAccuracy, MemberAccuracyBest, ModelLoss,
            ServingLatencySeconds.Mean, ServingOffloadedRatio, LearningRounds, LearningBytesUp, FusionRounds,
            GossipExchanges, ConsensusSteps, ConsensusDisagreement, SharingRecords, SharingTaken, SharingMissing,
        ],
        Secondary =
        [
            ModelAccuracy, ModelAccuracyMean, ServingAccuracy, MemberAccuracyBest, ModelLoss,
            ServingLatencySeconds.Mean with { Direction = Lower }, ConsensusDisagreement, GossipDisagreement,
            SharingMissing,
        ],
    };
}
