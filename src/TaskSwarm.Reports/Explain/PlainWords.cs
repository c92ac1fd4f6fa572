using System.Collections.Frozen;
using System.Text.RegularExpressions;
using TaskSwarm.Hosting;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Reports.Explain;

/// <summary>
/// Reasons in words for people. The recorded texts are part of events, digests and exports and cannot change, and the
/// ledger keeps nothing but them: so they are translated where they are shown. Unknown texts stay as they are.
/// </summary>
internal static partial class PlainWords
{
    private const string Holder = "{holder}";
    private const string ScriptedCrash = "crash in the scenario";

    /// <summary>None says "it" of the task, since one reason is often told for several tasks.</summary>
    private static readonly FrozenDictionary<string, string> Reasons = new (Reason Recorded, string Plain)[]
    {
        (ReasonCode.NobodyToCall, "there is no agent to ask"),
        (ReasonCode.NoBids, "nobody made a bid"),
        (ReasonCode.NoSufficientBid, "no bid was good enough"),
        (ReasonCode.NoBidInAuction, "nobody made a bid"),
        (ReasonCode.NotClaimed, "no agent volunteered"),
        (ReasonCode.NotPlanned, "no room in the plan"),
        (ReasonCode.NobodyUp, "all agents are down"),
        (ReasonCode.StartMissed, $"{Holder} could not start in time"),
        (ReasonCode.WindowMissed, $"{Holder} would miss the time window"),
        (ReasonCode.NoRoom, $"{Holder} has no capacity left"),
        (ReasonCode.NoLongerPossible, $"{Holder} no longer has room in its schedule"),
        (ReasonCode.HolderUnheard, $"{Holder} stopped answering"),
        (ReasonCode.HolderRestarted, $"{Holder} restarted and forgot its tasks"),
        (ReasonCode.HolderCrashed, $"{Holder} crashed"),
        (ReasonCode.HolderBrokeDown, $"{Holder} broke down"),
        (ReasonCode.HolderLost, "the agent that was to take over failed"),
        (ReasonCode.TeamMemberLost, "a member of the team failed"),
        (ReasonCode.AwardNotConfirmed, $"{Holder} never confirmed the assignment"),
        (ReasonCode.InitiatorRestarted, "the agent that assigns the work restarted"),
        (ReasonCode.Replanned, "a new plan prefers another agent"),
        (ReasonCode.Overrun, $"{Holder} took too long"),
        (ReasonCode.Scrapped, "spoilt beyond repair"),
        (ReasonCode.Doubtful, $"{Holder} was unsure of its answer"),
        ("deadline passed", "the deadline passed"),
        ("it failed its check", "the work failed its check"),
        ("it fits into no route", "no route has room"),
        ("it gives way to a more important one", "more important work comes first"),
        ("another has the load", "another vehicle has the load"),
        ("cannot get there", $"{Holder} cannot get there"),
        ("a drone is free for it", "a drone has become free"),
        ("no longer wanted, and nobody holds it", "no longer needed"),
        ("no opinion in time", "no model answered in time"),
        ("its holder does not know of it", $"{Holder} never got the assignment"),
        ("its team did not come together", "the team did not come together"),
        ("an agent of its team was kept elsewhere", "a member of the team was busy elsewhere"),
    }.ToFrozenDictionary(r => r.Recorded.Text, r => r.Plain);

    /// <summary>A recorded reason as a clause of its own.</summary>
    private static readonly Regex Clause = new(
        $@"(?<=^|[:,] |\(|because |afterwards )(?:{string.Join('|', Reasons.Keys.Select(Regex.Escape))})"
        + @"(?=$|[.,:;)]| \()");

    /// <summary>Terms of the protocol in conclusions, which route sheets export.</summary>
    private static readonly (string Recorded, string Plain)[] Terms =
    [
        ("because its holder ", "because "), ("a holder that", "an agent that"),
        ("the award ", "the assignment "), ("was awarded ", "was assigned "), ("the heartbeats of", "the messages of"),
        ("it was taken for lost", "it seemed to have failed"), ("it was announced ", "it was offered "),
    ];

    /// <summary>How the ledger's reasons for tasks that are not done begin.</summary>
    private static readonly (string Recorded, string Plain)[] States =
    [
        ("nobody has it: ", "still waiting: "), ("nobody has it", "still waiting for an agent"),
        ("awarded, ", "assigned, "), ("begun, but not finished", "still in progress"), ("failed, ", ""),
        ("expired, ", ""),
    ];

    /// <summary>A reason, such as <c>van-2 stopped answering</c>.</summary>
    /// <param name="reason">The recorded reason.</param>
    /// <param name="holder">The name of the agent that held the task; null if there is none or it is unknown.</param>
    public static string Of(Reason reason, string? holder = null) => reason.Code == ReasonCode.InputNotDone
        ? $"waited for {reason.Detail}, which was not done"
        : Within(reason.Text, holder);

    /// <summary>A sentence with its reasons in plain words.</summary>
    /// <param name="sentence">The sentence.</param>
    /// <param name="holder">As for <see cref="Of"/>.</param>
    public static string Within(string sentence, string? holder = null) => Clause.Replace(
        Silent().Replace(sentence, "did not answer"),
        clause => Reasons[clause.Value].Replace(Holder, holder ?? "the agent", StringComparison.Ordinal));

    public static string Conclusion(string text) => Terms.Aggregate(
        Within(WithoutScript(text)),
        (plain, term) => plain.Replace(term.Recorded, term.Plain, StringComparison.Ordinal));

    /// <summary>A sentence without the remark that a crash is in the scenario, which tells no cause.</summary>
    public static string WithoutScript(string text) =>
        text.Replace($" ({ScriptedCrash})", "", StringComparison.Ordinal);

    /// <summary>Why tasks are not done, of a key of <see cref="TaskLedger.Undone"/>.</summary>
    public static string Undone(string reason)
    {
        (string recorded, string plain) = States.FirstOrDefault(
            state => reason.StartsWith(state.Recorded, StringComparison.Ordinal), (Recorded: "", Plain: ""));
        return Readable.Spans(plain + Within(reason[recorded.Length..]));
    }

    /// <summary>Whether a reason is about the agent that held the task.</summary>
    public static bool ConcernsHolder(Reason reason) =>
        Within(reason.Text, Holder).Contains(Holder, StringComparison.Ordinal);

    /// <summary>Why an agent crashed or left; empty if only because the scenario says so.</summary>
    public static string Cause(string cause) => cause == ScriptedCrash ? "" : Readable.Spans(cause);

    /// <summary><see cref="Cause"/> in brackets, after a space; empty without one.</summary>
    public static string Aside(string cause) => Cause(cause) is { Length: > 0 } plain ? $" ({plain})" : "";

    [GeneratedRegex(@"(?<=(?:\(|, )[0-9]+ )silent(?=\))")]
    private static partial Regex Silent();
}
