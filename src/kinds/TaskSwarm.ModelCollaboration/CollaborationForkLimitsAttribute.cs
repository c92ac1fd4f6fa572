using TaskSwarm.Kernel.Forks;
using TaskSwarm.ModelCollaboration;
using TaskSwarm.ModelCollaboration.Consensus;
using TaskSwarm.ModelCollaboration.DataSharing;
using TaskSwarm.ModelCollaboration.Fusion;
using TaskSwarm.ModelCollaboration.Gossip;
using TaskSwarm.ModelCollaboration.ShardTraining;
using TaskSwarm.Scenarios.Format;

[assembly: CollaborationForkLimits]

namespace TaskSwarm.ModelCollaboration;

/// <summary>What a fork cannot change for members and their models.</summary>
internal sealed class CollaborationForkLimitsAttribute : ForkLimitsAttribute
{
    public override void Check(NewFork fork)
    {
        (ScenarioReading<CollaborationSections> before, ScenarioReading<CollaborationSections> after) =
            fork.Readings<ScenarioReading<CollaborationSections>>();
        ProtocolSection old = before.Sections.Collaboration;
        ProtocolSection now = after.Sections.Collaboration;
        void Keep(string path, Func<ProtocolSection, object?> value, string reason) =>
            fork.RefuseIf(old.GetType() == now.GetType() && !Equals(value(old), value(now)), path, reason);

        Keep("collaboration.heldOut", p => (p as FusionSection)?.HeldOut, "images are held out at the start");
        Keep("collaboration.shards", p => (p as ShardTrainingSection)?.Shards.Value, "shards are cut at the start");
        Keep("collaboration.learnAt", p => (p as DataSharingSection)?.LearnAt?.Value, "members read it at the start");

        // A member that restarts without its state trains again.
        if (fork.After.Simulation.Squads.All(squad => squad.Policy.FromCheckpoint))
        {
            Keep(
                "collaboration", p => (p as ConsensusSection)?.Training ?? (p as GossipSection)?.Training,
                "members train only at the start, with the initial rate, batch, epochs, momentum and proximal");
        }

        // Members that share data make their models at the end.
        if (old is not DataSharingSection)
        {
            fork.RefuseIf(
                LayersOf(before).Zip(LayersOf(after)).Any(member => member.First != member.Second),
                "model", "models keep their layers, which follow from hidden, onnx and the data");
        }
    }

    private static IEnumerable<string> LayersOf(ScenarioReading<CollaborationSections> scenario)
    {
        ModelPlan plan = new ModelPlanBuilder(scenario).Build()!;
        return plan.Traits.Select((traits, member) => traits.Pretrained is null ? $"{plan.ShapeOf(member)}" : "");
    }
}
