using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Serving;

/// <summary>Why an instance, or a model of a team, refuses a request or returns it, and which constraint it does not
/// meet.</summary>
internal closed record ServingReason : ReasonData
{
    public sealed record NoModel : ServingReason;

    public sealed record ModelLoaded : ServingReason;

    public sealed record TooLong : ServingReason;

    public sealed record ContextTooSmall : ServingReason;

    public sealed record OtherModel : ServingReason;

    public sealed record LacksModel : ServingReason;

    public sealed record BelowQuality : ServingReason;

    public sealed record LacksQuality : ServingReason;

    public sealed record BeyondBudget : ServingReason;

    public sealed record TooDear : ServingReason;

    public sealed record BidChanged : ServingReason;

    public sealed record NoStatedChance : ServingReason;

    public sealed record AfterDeadline : ServingReason;

    public sealed record NotWorthRetry : ServingReason;

    public sealed record BudgetSpent : ServingReason;

    public sealed record BeyondEveryContext(long Prompt, long Output, long Longest) : ServingReason;

    public sealed record NonePassed(Reason? Obstacle) : ServingReason;

    public sealed record CutOff : ServingReason;

    public sealed record FailedCheck : ServingReason;

    /// <summary>A live model's server has given no answer.</summary>
    public sealed record NoAnswer(string Cause) : ServingReason;

    /// <summary>A model's answer has not yet decided a vote.</summary>
    public sealed record Ballot(string Answer) : ServingReason;

    public override FormattableString Words => this switch
    {
        NoModel => $"no model loaded",
        ModelLoaded => $"an instance has loaded its model",
        TooLong => $"longer than its context",
        ContextTooSmall => $"cannot hold its context",
        OtherModel => $"asks for another model",
        LacksModel => $"lacks the model that it asks for",
        BelowQuality => $"below the required quality",
        LacksQuality => $"lacks the required quality",
        BeyondBudget => $"beyond the budget",
        TooDear => $"is too dear",
        BidChanged => $"its bid function differs from the forecast",
        NoStatedChance => $"a model states no usable chance",
        AfterDeadline => $"an answer would come after the deadline",
        NotWorthRetry => $"another try is not worth its price",
        BudgetSpent => $"the budget has too little left",
        BeyondEveryContext c => $"{c.Prompt} + {c.Output} tokens are more than the longest context, {c.Longest}",
        NonePassed { Obstacle: null } => $"no model's answer passed the check",
        NonePassed c => $"no answer passed the check, and {c.Obstacle}",
        CutOff => $"no usable answer: the budget ran out",
        FailedCheck => $"its answer failed the check",
        NoAnswer c => $"no usable answer: {c.Cause}",
        Ballot => $"has voted, and another vote is wanted",
    };

    public override bool IsOfHolder => this is Ballot;
}
