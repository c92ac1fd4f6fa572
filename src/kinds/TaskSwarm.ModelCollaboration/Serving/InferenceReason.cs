using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.ModelCollaboration.Serving;

/// <summary>Why a model refuses a case, and why the front end asks again or gives up.</summary>
internal closed record InferenceReason : ReasonData
{
    public sealed record Learning : InferenceReason;

    public sealed record QueueFull : InferenceReason;

    public sealed record HasFullQueue : InferenceReason;

    public sealed record NoCase : InferenceReason;

    public sealed record TooLate : InferenceReason;

    public sealed record AnswersAt(SimTime End) : InferenceReason;

    [FormerSentence("no opinion in time")]
    public sealed record NoOpinion : InferenceReason;

    public sealed record NobodyLeft : InferenceReason;

    public override FormattableString Words => this switch
    {
        Learning => $"still learning",
        QueueFull => $"queue is full",
        HasFullQueue => $"has a full queue",
        NoCase => $"no case",
        TooLate => $"too late",
        AnswersAt c => $"could answer at {c.End} only",
        NoOpinion => $"no model answered in time",
        NobodyLeft => $"nobody is left to ask",
    };
}
