using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Serving.Sessions;

/// <summary>All steps of a job have ended.</summary>
/// <param name="Session">The number of its first request.</param>
/// <param name="SessionName">Its name.</param>
/// <param name="IsRight">Whether all answers that it has used are right.</param>
[OfNewScenarios]
internal sealed record SessionDone(int Session, string SessionName, bool IsRight) : DomainEvent;

/// <summary>A job was given up.</summary>
/// <param name="Session">The number of its first request.</param>
/// <param name="SessionName">Its name.</param>
/// <param name="Reason">A <see cref="SessionReason"/>.</param>
[OfNewScenarios]
internal sealed record SessionFailed(int Session, string SessionName, Reason Reason) : DomainEvent;

/// <summary>A step joins the queue of its tool. See <see cref="ToolUsed"/>.</summary>
[OfNewScenarios]
internal sealed record ToolQueued(int Session, int Step, string StepName) : DomainEvent;

/// <summary>A tool has begun. See <see cref="ToolUsed"/>.</summary>
[OfNewScenarios]
internal sealed record ToolBegun(int Session, int Step, string StepName, SimTime Asked) : DomainEvent;

/// <summary>A tool has ended.</summary>
/// <param name="Session">The number of its session's first request.</param>
/// <param name="Step">The index of its step in the <see cref="SessionGraph"/>.</param>
/// <param name="StepName">The name of that step.</param>
/// <param name="Asked">When it could have begun, but for its queue.</param>
/// <param name="Began">When it began.</param>
[OfNewScenarios]
internal sealed record ToolUsed(int Session, int Step, string StepName, SimTime Asked, SimTime Began) : DomainEvent;

/// <summary>An instance tells the router what a call of a job with a budget has cost, in US dollars per 1,000.
/// </summary>
internal sealed record CallBilled(int Request, double Price) : IUnrecordedMessage;

/// <summary>Why a job fails, or a call of it is cancelled.</summary>
internal closed record SessionReason : ReasonData
{
    [OfNewScenarios]
    public sealed record NoLongerNeeded : SessionReason;

    [OfNewScenarios]
    public sealed record PastDeadline : SessionReason;

    [OfNewScenarios]
    public sealed record OverBudget : SessionReason;

    [OfNewScenarios]
    public sealed record NonePassed : SessionReason;

    [OfNewScenarios]
    public sealed record CallFailed : SessionReason;

    public override FormattableString Words => this switch
    {
        NoLongerNeeded => $"its session no longer needs it",
        PastDeadline => $"the deadline passed",
        OverBudget => $"the budget (USD for 1,000 sessions) had too little left for the next call, without a cache",
        NonePassed => $"no attempt passed the check",
        CallFailed => $"a call failed",
    };

    public override bool IsSurplus => this is NoLongerNeeded;
}
