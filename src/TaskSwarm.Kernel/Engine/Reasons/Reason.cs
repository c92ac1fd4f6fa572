using System.ComponentModel;
using TaskSwarm.Kernel.Codec;

namespace TaskSwarm.Kernel.Tasks;

/// <summary>
/// Why an award was withdrawn or returned, or a task was announced again or closed. Decisions depend on this code,
/// never on <see cref="Reason.Text"/>.
/// </summary>
public enum ReasonCode
{
    /// <summary>Any other reason: a user's text, or <see cref="Reason.Data"/>.</summary>
    Other,

    /// <summary>No agent is available for a call for proposals.</summary>
    NobodyToCall,

    /// <summary>All called agents refused or did not answer.</summary>
    NoBids,

    /// <summary>There were bids, but the award rule accepted none.</summary>
    NoSufficientBid,

    /// <summary>An auction ended without a bid for the task.</summary>
    NoBidInAuction,

    /// <summary>No agent has the task in its consensus bundle.</summary>
    NotClaimed,

    /// <summary>The central plan omits the task.</summary>
    NotPlanned,

    /// <summary>All agents are down.</summary>
    NobodyUp,

    /// <summary>The predecessor named in the detail was not done, and the task needs its output.</summary>
    InputNotDone,

    /// <summary>The latest start or the deadline has passed.</summary>
    TooLate,

    /// <summary>The holder could not start the task in its time window.</summary>
    StartMissed,

    /// <summary>The holder cannot meet the task's time window.</summary>
    WindowMissed,

    /// <summary>The holder has no budget left, or has reached its task limit.</summary>
    NoRoom,

    /// <summary>Tasks accepted since the holder's bid leave no room in its schedule.</summary>
    NoLongerPossible,

    /// <summary>The holder sent no heartbeat for the length of a lease.</summary>
    HolderUnheard,

    /// <summary>The holder has crashed and lost the task from its state.</summary>
    HolderRestarted,

    /// <summary>The holder reports that it had crashed.</summary>
    HolderCrashed,

    /// <summary>The holder, a vehicle or machine, reports a breakdown.</summary>
    HolderBrokeDown,

    /// <summary>The agent that was to take over the task was lost.</summary>
    HolderLost,

    /// <summary>A member of the team that holds the task was lost.</summary>
    TeamMemberLost,

    /// <summary>The holder is up but does not report the task as held.</summary>
    AwardNotConfirmed,

    /// <summary>The initiator has crashed.</summary>
    InitiatorRestarted,

    /// <summary>A new plan assigns the task to another agent; the holder returns it only if it has not been
    /// started.</summary>
    Replanned,

    /// <summary>The task has been running for too long, and another agent is idle.</summary>
    Overrun,

    /// <summary>The result and its input material are both unusable, so the task cannot be repeated.</summary>
    Scrapped,

    /// <summary>The holder doubts its result: a better agent should repeat the task.</summary>
    Doubtful,
}

/// <summary>Why something happened: a task was returned or closed, a call refused, an agent lost. A string converts to
/// a reason that is only ever shown.</summary>
/// <param name="Code">The category on which the contract net's decisions depend.</param>
/// <param name="Detail">A user's text, or a name. No decision depends on it.</param>
public readonly record struct Reason(ReasonCode Code, string? Detail = null) : IShownAsText
{
    /// <summary>The holder did not find the task's load at the expected place.</summary>
    public static Reason LoadMissing => new TaskReason.LoadMissing();

    /// <summary>A vehicle or machine has broken down.</summary>
    public static Reason Breakdown => new CrashCause.Breakdown();

    /// <summary>The reason as a typed value; with a code other than <see cref="ReasonCode.Other"/>, its details.
    /// </summary>
    public ReasonData? Data { get; init; }

    /// <summary>The reason in words, for display. They are not stored, and may change in any version.</summary>
    public string Text => Wording.TextOf(Clause(holder: null));

    /// <summary>Whether a task that its holder returns for this reason has failed permanently.</summary>
    internal bool IsFinal => Code == ReasonCode.Scrapped || Data is TaskReason.NoRetriesLeft;

    /// <summary>Whether the words continue the name of the task's holder.</summary>
    internal bool IsOfHolder => Code == ReasonCode.Other ? Data?.IsOfHolder == true : WordingOf(Code).IsOfHolder;

    /// <summary>A reason without details.</summary>
    public static implicit operator Reason(ReasonCode code) => new(code);

    /// <inheritdoc cref="FromText"/>
    public static implicit operator Reason(string text) => FromText(text);

    /// <summary>A text from outside the product, such as a user's or a server's, which is shown as it is.</summary>
    public static Reason FromText(string text) => new(ReasonCode.Other, text);

    /// <inheritdoc/>
    public override string ToString() => Text;

    /// <summary>The words that follow <c>because</c>, with the name of the task's holder if that is known:
    /// <c>van-2 stopped answering</c>.</summary>
    internal FormattableString Clause(string? holder)
    {
        object? details = Data?.Words ?? (object?)Detail;
        FormattableString words = Code switch
        {
            ReasonCode.Other => $"{details ?? ""}",
            ReasonCode.InputNotDone => $"{details} was not done",
            _ when details is null => $"{WordingOf(Code).Text}",
            _ => $"{WordingOf(Code).Text} ({details})",
        };
        return IsOfHolder ? $"{holder ?? "the agent"} {words}" : words;
    }

    /// <summary>As <see cref="Clause"/>, but fit to follow a task's name and a colon.</summary>
    internal FormattableString Phrase(string? holder) =>
        Code == ReasonCode.InputNotDone ? $"waited for {Detail}, which was not done" : Clause(holder);

    // No wording calls the task "it", since one reason is often shown for several tasks.
    private static (string Text, bool IsOfHolder) WordingOf(ReasonCode code) => code switch
    {
        ReasonCode.NobodyToCall => ("there is no suitable agent to ask", false),
        ReasonCode.NoBids or ReasonCode.NoBidInAuction => ("nobody made a bid", false),
        ReasonCode.NoSufficientBid => ("no bid was good enough", false),
        ReasonCode.NotClaimed => ("no agent volunteered", false),
        ReasonCode.NotPlanned => ("no room in the plan", false),
        ReasonCode.NobodyUp => ("all agents are down", false),
        ReasonCode.InputNotDone => ("an input was not done", false),
        ReasonCode.TooLate => ("too late", false),
        ReasonCode.StartMissed => ("could not start in time", true),
        ReasonCode.WindowMissed => ("would miss the time window", true),
        ReasonCode.NoRoom => ("has no capacity left", true),
        ReasonCode.NoLongerPossible => ("no longer has room in its schedule", true),
        ReasonCode.HolderUnheard => ("stopped answering", true),
        ReasonCode.HolderRestarted => ("restarted and forgot its tasks", true),
        ReasonCode.HolderCrashed => ("crashed", true),
        ReasonCode.HolderBrokeDown => ("broke down", true),
        ReasonCode.HolderLost => ("the agent that was to take over failed", false),
        ReasonCode.TeamMemberLost => ("a member of the team failed", false),
        ReasonCode.AwardNotConfirmed => ("never confirmed the assignment", true),
        ReasonCode.InitiatorRestarted => ("the agent that assigns the work restarted", false),
        ReasonCode.Replanned => ("a new plan prefers another agent", false),
        ReasonCode.Overrun => ("took too long", true),
        ReasonCode.Scrapped => ("spoilt beyond repair", false),
        ReasonCode.Doubtful => ("was unsure of its answer", true),
        _ => throw new ArgumentOutOfRangeException(nameof(code), code, "This reason has no words."),
    };
}

/// <summary>A <see cref="Reason"/> as a typed value: an immutable record with its numbers and names as fields. Its type
/// and fields are stored and count in the digest; its words do not.</summary>
public abstract record ReasonData
{
    /// <summary>The words, for display. Times among their values are shown on the run's clock.</summary>
    public abstract FormattableString Words { get; }

    /// <summary>The words, with times in seconds.</summary>
    public string Text => Wording.TextOf(Words);

    /// <summary>Whether the words continue the name of the task's holder: <c>did not find the load</c>.
    /// </summary>
    public virtual bool IsOfHolder => false;

    /// <summary>Whether a task that is cancelled for this reason is not missed, such as the slowest of several that do
    /// the same work. It does not count as undone.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public virtual bool IsSurplus => false;

    /// <inheritdoc/>
    public sealed override string ToString() => Text;

    /// <summary>A reason without a code.</summary>
    public static implicit operator Reason(ReasonData data) => new(ReasonCode.Other) { Data = data };
}
