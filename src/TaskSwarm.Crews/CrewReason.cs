using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Crews;

/// <summary>Why a crew's worker refuses a task or gives it up, and which constraint it does not meet.</summary>
internal closed record CrewReason : ReasonData
{
    public sealed record Retired : CrewReason;

    public sealed record NoTerms : CrewReason;

    public sealed record Unable : CrewReason;

    public sealed record Full : CrewReason;

    public sealed record TooLate : CrewReason;

    public sealed record LacksSkills(string Names, bool AreSeveral) : CrewReason;

    public sealed record NotEligible : CrewReason;

    public sealed record TooLittleMemory : CrewReason;

    public sealed record TooFewSlots(int Has, int Needs) : CrewReason;

    public sealed record BudgetTooSmall(double Has, double Needs) : CrewReason;

    public sealed record BudgetSpent(double Left, double Needs) : CrewReason;

    public sealed record TaskLimit(int Tasks) : CrewReason;

    public sealed record OutsideWindow(SimTime Start, SimTime End) : CrewReason;

    [FormerSentence("its team did not come together")]
    public sealed record TeamNotTogether : CrewReason;

    [FormerSentence("an agent of its team was kept elsewhere")]
    public sealed record MemberElsewhere : CrewReason;

    [FormerSentence("a part was not done")]
    public sealed record PartMissing : CrewReason;

    public sealed record ProducerBack : CrewReason;

    [FormerSentence("the maker of its input is silent")]
    public sealed record ProducerSilent : CrewReason;

    public sealed record InputLate : CrewReason;

    [FormerSentence("its holder does not know of it")]
    public sealed record AwardUnknown : CrewReason;

    public sealed record PartElsewhere : CrewReason;

    public sealed record LaterCheckpoint : CrewReason;

    [FormerSentence("it failed its check")]
    public sealed record FailedCheck : CrewReason;

    public override FormattableString Words => this switch
    {
        Retired => $"retired",
        NoTerms => $"no terms",
        Unable => $"cannot do it",
        Full => $"no capacity left",
        TooLate => $"too late",
        LacksSkills c => $"lacks the {(c.AreSeveral ? "skills" : "skill")} {c.Names}",
        NotEligible => $"is not among those that can do it",
        TooLittleMemory => $"has too little memory",
        TooFewSlots c => $"has room for {c.Has} at once, but the task needs {c.Needs}",
        BudgetTooSmall c => $"has a budget of {c.Has}, but the task needs {c.Needs}",
        BudgetSpent c => $"has {c.Left:0.###} of its budget left, but the task needs {c.Needs:0.###}",
        TaskLimit c => $"has reached its task limit of {c.Tasks}",
        OutsideWindow c => $"could do it from {c.Start} to {c.End} only",
        TeamNotTogether => $"the team did not come together",
        MemberElsewhere => $"a member of the team was busy elsewhere",
        PartMissing => $"a member of the team did not do its part",
        ProducerBack => $"its producer is back, and sends the output",
        ProducerSilent => $"the agent that has the input does not answer",
        InputLate => $"its input does not arrive",
        AwardUnknown => $"never got the assignment",
        PartElsewhere => $"its part is in another machine",
        LaterCheckpoint => $"the store has a later checkpoint",
        FailedCheck => $"the work failed its check",
    };

    public override bool IsOfHolder => this is AwardUnknown;
}
