using TaskSwarm.Hosting.Stories;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Reports.Explain;

/// <summary>Why an agent counts as refusing a task, although it has sent no refusal.</summary>
internal closed record ImpliedRefusal : ReasonData
{
    public sealed record NoClaim : ImpliedRefusal;

    public sealed record NoBid : ImpliedRefusal;

    public sealed record Unacceptable(Payload Offer) : ImpliedRefusal;

    public override FormattableString Words => this switch
    {
        NoClaim => $"does not claim it",
        NoBid => $"does not bid for it",
        Unacceptable c => $"it offers only {c.Offer.Shortened()}, which is not acceptable",
    };
}
