using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.ModelCollaboration;

/// <summary>Why models stop training or deciding.</summary>
internal closed record CollaborationEnding : Ending
{
    public sealed record TargetMet : CollaborationEnding;

    public sealed record RoundsOver : CollaborationEnding;

    [FormerSentence("they get no better, whatever the rule")]
    public sealed record EnsembleStalled : CollaborationEnding;

    public sealed record ModelStalled : CollaborationEnding;

    public sealed record AllDecided : CollaborationEnding;

    public override FormattableString Words => this switch
    {
        TargetMet => $"the model is as accurate as it has to be",
        RoundsOver => $"all rounds are over",
        EnsembleStalled => $"the models get no better, whatever the rule",
        ModelStalled => $"the model gets no better, whatever the terms",
        AllDecided => $"all cases are decided",
    };
}
