using TaskSwarm.Kernel.Forks;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.ModelCollaboration.Audits;
using TaskSwarm.ModelCollaboration.Consensus;
using TaskSwarm.ModelCollaboration.DataSharing;
using TaskSwarm.ModelCollaboration.Gossip;

namespace TaskSwarm.ModelCollaboration;

/// <summary>What a fork may change for members and their models.</summary>
/// <param name="protocol">How they collaborate.</param>
/// <param name="plan">Their models.</param>
/// <param name="trainsOnRestart">Whether a member can restart without its state, and then trains again.</param>
internal sealed class CollaborationForks(ProtocolSection protocol, ModelPlan plan, bool trainsOnRestart) : ForkPolicy
{
    private ProtocolSection Protocol => protocol;

    /// <summary>The training of the protocols in which members train only at the start.</summary>
    private object? InitialTraining =>
        (protocol as ConsensusSection)?.Training ?? (protocol as GossipSection)?.Training;

    private IEnumerable<string> Layers =>
        plan.Traits.Select((traits, member) => traits.Pretrained is null ? $"{plan.ShapeOf(member)}" : "");

    public override IEnumerable<ForkLimit> LimitsBrokenSince(ForkPolicy parent, SimTime at)
    {
        var before = (CollaborationForks)parent;
        bool isSameProtocol = before.Protocol.GetType() == protocol.GetType();
        if (isSameProtocol && !trainsOnRestart && !Equals(before.InitialTraining, InitialTraining))
        {
            yield return new ForkLimit(
                "collaboration",
                "members train only at the start, with the initial rate, batch, epochs, momentum and proximal");
        }

        if (isSameProtocol && (before.Protocol.HeldOutShare == 0) != (protocol.HeldOutShare == 0))
        {
            bool isByTarget = before.Protocol.Terms.Target < 1 || protocol.Terms.Target < 1;
            yield return new ForkLimit(
                isByTarget ? "collaboration.target" : "collaboration.adjust", "its images are held out at the start");
        }

        // Members that share data make their models at the end.
        if (before.Protocol is not DataSharingSection && before.Layers.Zip(Layers).Any(m => m.First != m.Second))
        {
            yield return new ForkLimit(
                "model", "models keep their layers, which follow from hidden, onnx and the data");
        }
    }

    public override void TakeOver(ForkPoint fork, IReadOnlyList<IRunReader> readers)
    {
        IEnumerable<TrainingAudit> before = fork.ParentReaders.OfType<TrainingAudit>();
        foreach ((TrainingAudit old, TrainingAudit audit) in before.Zip(readers.OfType<TrainingAudit>()))
        {
            audit.TakeOver(old, fork);
        }
    }
}
