using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Hosting.Stories;

/// <summary>Rewords recorded reasons for display. <see cref="Reason.Text"/> is part of digests and exports, so it
/// cannot change.</summary>
internal static class ReasonRewriter
{
    public const string Expired = "the deadline passed";

    /// <summary>No wording calls the task "it", since one reason is often shown for several tasks.</summary>
    private static readonly Dictionary<Reason, Wording> Wordings = new()
    {
        [ReasonCode.NobodyToCall] = new("there is no suitable agent to ask"),
        [ReasonCode.NoBids] = new("nobody made a bid"),
        [ReasonCode.NoSufficientBid] = new("no bid was good enough"),
        [ReasonCode.NoBidInAuction] = new("nobody made a bid"),
        [ReasonCode.NotClaimed] = new("no agent volunteered"),
        [ReasonCode.NotPlanned] = new("no room in the plan"),
        [ReasonCode.NobodyUp] = new("all agents are down"),
        [ReasonCode.StartMissed] = new("could not start in time", IsOfHolder: true),
        [ReasonCode.WindowMissed] = new("would miss the time window", IsOfHolder: true),
        [ReasonCode.NoRoom] = new("has no capacity left", IsOfHolder: true),
        [ReasonCode.NoLongerPossible] = new("no longer has room in its schedule", IsOfHolder: true),
        [ReasonCode.HolderUnheard] = new("stopped answering", IsOfHolder: true),
        [ReasonCode.HolderRestarted] = new("restarted and forgot its tasks", IsOfHolder: true),
        [ReasonCode.HolderCrashed] = new("crashed", IsOfHolder: true),
        [ReasonCode.HolderBrokeDown] = new("broke down", IsOfHolder: true),
        [ReasonCode.HolderLost] = new("the agent that was to take over failed"),
        [ReasonCode.TeamMemberLost] = new("a member of the team failed"),
        [ReasonCode.AwardNotConfirmed] = new("never confirmed the assignment", IsOfHolder: true),
        [ReasonCode.InitiatorRestarted] = new("the agent that assigns the work restarted"),
        [ReasonCode.Replanned] = new("a new plan prefers another agent"),
        [ReasonCode.Overrun] = new("took too long", IsOfHolder: true),
        [ReasonCode.Scrapped] = new("spoilt beyond repair"),
        [ReasonCode.Doubtful] = new("was unsure of its answer", IsOfHolder: true),

        // These have no code: agents record the text, which is part of the digest.
        [Reason.DeadlinePassed] = new(Expired),
        [Reason.NoRetriesLeft] = new("no retry is left"),
        [Reason.LoadMissing] = new("did not find the load", IsOfHolder: true),
        ["it failed its check"] = new("the work failed its check"),
        ["it fits into no route"] = new("no route has room"),
        ["it gives way to a more important one"] = new("more important work comes first"),
        ["another has the load"] = new("another vehicle has the load"),
        ["cannot get there"] = new("cannot get there", IsOfHolder: true),
        ["a drone is free for it"] = new("no drone was free when the slot was last offered"),
        ["no longer wanted, and nobody holds it"] = new("no longer needed"),
        ["no opinion in time"] = new("no model answered in time"),
        ["its holder does not know of it"] = new("never got the assignment", IsOfHolder: true),
        ["its team did not come together"] = new("the team did not come together"),
        ["an agent of its team was kept elsewhere"] = new("a member of the team was busy elsewhere"),
        ["a part was not done"] = new("a member of the team did not do its part"),
        ["the maker of its input is silent"] = new("the agent that has the input does not answer"),
        ["it comes after a task that nobody has"] = new("no agent holds a task that must come first"),
        ["its drone is unheard, and the hold is nearly over"] =
            new("contact with the drone is lost, and the hold is nearly over"),
        ["gets neither far enough nor has the room for it"] = new("has neither the range nor the room"),
        ["nobody is left to take over"] = new("no agent is left to take over as leader"),
    };

    public static IEnumerable<Reason> Known => Wordings.Keys;

    /// <summary>A reason, with the name of the task's holder if that is known: <c>van-2 stopped answering</c>.
    /// </summary>
    public static string Of(Reason reason, string? holder = null) => reason.Code == ReasonCode.InputNotDone
        ? $"waited for {reason.Detail}, which was not done"
        : Clause(reason, holder);

    /// <summary>As <see cref="Of"/>, but fit to follow <c>because</c>.</summary>
    public static string Clause(Reason reason, string? holder = null)
    {
        if (Find(reason) is not Wording wording)
        {
            return RecordedTextRewriter.InPlainWords(reason.Text, holder);
        }

        string words = wording.IsOfHolder ? $"{holder ?? "the agent"} {wording.Text}" : wording.Text;
        return reason is { Code: not ReasonCode.Other, Detail: string detail }
            ? $"{words} ({RecordedTextRewriter.InPlainWords(detail, holder)})"
            : words;
    }

    public static string Undone(UndoneReason reason, SimTimeFormatter clock)
    {
        string detail = RecordedTextRewriter.Spans(RecordedTextRewriter.InPlainWords(reason.Detail ?? ""), clock);
        return reason.State switch
        {
            TaskState.Announced => reason.Detail is null ? "still waiting for an agent" : $"still waiting: {detail}",
            TaskState.Awarded => $"assigned, {reason.Detail}",
            TaskState.Started => reason.Text,
            _ => detail,
        };
    }

    /// <summary>As <see cref="Undone"/>, and says so if the task has failed.</summary>
    public static string Outcome(UndoneReason reason, SimTimeFormatter clock) =>
        (reason.State == TaskState.Failed ? "failed, " : "") + Undone(reason, clock);

    /// <summary>Why a task that an agent held is not done after its leader was lost for good; null for other tasks.
    /// </summary>
    public static string? WithoutLeader(UndoneReason reason) => reason.State switch
    {
        TaskState.Started => "begun, but no leader is left to receive a report",
        TaskState.Awarded => "assigned but not begun, and no leader is left",
        _ => null,
    };

    /// <summary>Why a task that an agent held is not done when the run's time is over; null for other tasks.</summary>
    public static string? OutOfTime(UndoneReason reason) => reason switch
    {
        { State: TaskState.Started } => "begun, but time ran out before it was reported done",
        { State: TaskState.Awarded, Detail: UndoneReason.HolderBusy } => "time ran out while waiting behind other work",
        { State: TaskState.Awarded } => "assigned, but not begun when time ran out",
        _ => null,
    };

    public static bool ConcernsHolder(Reason reason) => Find(reason) is { IsOfHolder: true };

    /// <summary>Why an agent crashed or left; empty for a scripted crash without a stated cause.</summary>
    public static string Cause(string cause, SimTimeFormatter clock) =>
        cause == Reason.ScriptedCrash
            ? ""
            : RecordedTextRewriter.Spans(RecordedTextRewriter.InPlainWords(cause), clock);

    /// <summary><see cref="Cause"/> in brackets, after a space; empty without one.</summary>
    public static string Aside(string cause, SimTimeFormatter clock) =>
        Cause(cause, clock) is { Length: > 0 } plain ? $" ({plain})" : "";

    private static Wording? Find(Reason reason) =>
        Wordings.GetValueOrDefault(reason.Code == ReasonCode.Other ? reason : reason.Code);

    /// <summary>The displayed text of a reason. If it concerns the task's holder, it follows the holder's
    /// name.</summary>
    private sealed record Wording(string Text, bool IsOfHolder = false);
}
