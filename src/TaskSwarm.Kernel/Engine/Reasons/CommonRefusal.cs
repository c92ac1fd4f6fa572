namespace TaskSwarm.Kernel.Tasks;

/// <summary>Why an agent makes no bid, and which constraint it does not meet. Kinds have such a type of their
/// own.</summary>
internal closed record CommonRefusal : ReasonData
{
    public sealed record Busy : CommonRefusal;

    public sealed record BusyForAnother : CommonRefusal;

    public sealed record AboveCeiling : CommonRefusal;

    public sealed record NotUnderstood : CommonRefusal;

    public sealed record Unacceptable : CommonRefusal;

    public sealed record NoOffer : CommonRefusal;

    public sealed record NoSupplierOffers : CommonRefusal;

    public sealed record NoSupplierAnswers : CommonRefusal;

    public sealed record Unskilled : CommonRefusal;

    public sealed record LacksSkill(string Skill) : CommonRefusal;

    public sealed record TooSmall : CommonRefusal;

    public sealed record LacksCapacity : CommonRefusal;

    public sealed record TooLate : CommonRefusal;

    public sealed record MissesWindow : CommonRefusal;

    public sealed record AwaitsInputs : CommonRefusal;

    /// <summary>The user's bid rule or function has declined.</summary>
    public sealed record Declined(Reason? Why) : CommonRefusal;

    public override FormattableString Words => this switch
    {
        Busy => $"busy",
        BusyForAnother => $"refuses while it is at work for another initiator",
        AboveCeiling => $"not below the ceiling",
        NotUnderstood => $"not understood",
        Unacceptable => $"its bid is not acceptable",
        NoOffer => $"no offer",
        NoSupplierOffers => $"its suppliers have made no offer",
        NoSupplierAnswers => $"its suppliers have not answered in time",
        Unskilled => $"lacks a skill",
        LacksSkill c => $"lacks the skill {c.Skill}",
        TooSmall => $"too small",
        LacksCapacity => $"has too little capacity",
        TooLate => $"too late",
        MissesWindow => $"cannot begin within its window",
        AwaitsInputs => $"awaits its inputs",
        Declined { Why: Reason why } => $"its bid function declines: {why}",
        Declined => $"its bid function declines",
    };
}
