using System.Globalization;
using System.Reflection;
using System.Text.RegularExpressions;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Codec;

/// <summary>Converts the reasons that were stored as sentences, before <see cref="Reason.Data"/>. The texts here are a
/// stored format, so they never change. A sentence that is not recognised is shown as it is.</summary>
/// <param name="current">Has the reasons of the kinds, with their <see cref="FormerSentenceAttribute"/>.</param>
internal sealed partial class FormerReasons(StoredLayout current)
{
    private static readonly Dictionary<string, Reason> Sentences = new(StringComparer.Ordinal)
    {
        ["nobody to call"] = ReasonCode.NobodyToCall,
        ["no bids"] = ReasonCode.NoBids,
        ["no bids that suffice"] = ReasonCode.NoSufficientBid,
        ["nobody bids for it"] = ReasonCode.NoBidInAuction,
        ["nobody claims it"] = ReasonCode.NotClaimed,
        ["the plan has no place for it"] = ReasonCode.NotPlanned,
        ["nobody is up"] = ReasonCode.NobodyUp,
        ["too late"] = ReasonCode.TooLate,
        ["too late to start"] = ReasonCode.StartMissed,
        ["cannot keep its time window"] = ReasonCode.WindowMissed,
        ["no room left for it"] = ReasonCode.NoRoom,
        ["no longer possible"] = ReasonCode.NoLongerPossible,
        ["holder unheard"] = ReasonCode.HolderUnheard,
        ["holder restarted"] = ReasonCode.HolderRestarted,
        ["its holder crashed"] = ReasonCode.HolderCrashed,
        ["broke down"] = ReasonCode.HolderBrokeDown,
        ["its new holder was lost"] = ReasonCode.HolderLost,
        ["an agent of its team was lost"] = ReasonCode.TeamMemberLost,
        ["the award was not confirmed"] = ReasonCode.AwardNotConfirmed,
        ["initiator restarted"] = ReasonCode.InitiatorRestarted,
        ["a new plan has it elsewhere"] = ReasonCode.Replanned,
        ["it takes too long"] = ReasonCode.Overrun,
        ["scrapped"] = ReasonCode.Scrapped,
        ["doubtful answer"] = ReasonCode.Doubtful,
        ["deadline passed"] = new TaskReason.DeadlinePassed(),
        ["the attempt has failed, and no retry is left"] = new TaskReason.NoRetriesLeft(),
        ["the attempt has failed"] = new TaskReason.AttemptFailed(),
        ["its earlier holder is back"] = new TaskReason.HolderBack(),
        ["its earlier holder is back, and still at work on it"] = new TaskReason.WorkResumed(),
        ["its winner has won another task since its bid"] = new TaskReason.StaleBid(),
        ["its contractor no longer needs it"] = new TaskReason.ParentEnded(),
        ["its load was not found"] = new TaskReason.LoadMissing(),
        ["removed from the scenario"] = new TaskReason.RemovedFromScenario(),
        ["crash in the scenario"] = new CrashCause.Scripted(),
        ["random failure"] = new CrashCause.RandomFailure(),
        ["nobody is left to take over"] = new CrashCause.NoSuccessor(),
        ["every task is closed"] = new CommonEnding.AllClosed(),
        ["what is left to do needs agents that are lost for good"] = new CommonEnding.Hopeless(),
        ["end of the simulated time"] = new CommonEnding.OutOfTime(Leaderless: null),
        ["no events left"] = new CommonEnding.NoEventsLeft(Leaderless: null),
        ["interrupted"] = new CommonEnding.Interrupted(),
        ["its bid function declines"] = new CommonRefusal.Declined(Why: null),
    };

    private readonly ILookup<string?, Type> _ofKinds = current.Types.Select(static shape => shape.Type).OfType<Type>()
        .Where(static type => type.IsSubclassOf(typeof(ReasonData)))
        .ToLookup(static type => type.GetCustomAttribute<FormerSentenceAttribute>()?.Sentence);

    /// <summary>Whether a stored type is a <see cref="Reason"/> with only a code and a sentence.</summary>
    public static bool Describes(TypeShape stored) =>
        stored.Name == typeof(Reason).FullName && stored.Fields.All(static f => f.Name != nameof(Reason.Data));

    /// <summary>The words in which the version that stored a reason showed it.</summary>
    public static string SentenceOf(Reason stored)
    {
        if (stored.Code is ReasonCode.Other or ReasonCode.InputNotDone)
        {
            return stored.Text;
        }

        string words = Sentences.First(known => known.Value == stored.Code).Key;
        return stored.Detail is null ? words : $"{words} ({stored.Detail})";
    }

    public Reason Read(Reason stored) => stored.Code == ReasonCode.Other ? Read(stored.Detail ?? "") : stored;

    public Reason Read(string sentence)
    {
        if (Sentences.TryGetValue(sentence, out Reason known))
        {
            return known;
        }

        if (_ofKinds[sentence].FirstOrDefault() is Type ofKind)
        {
            return (ReasonData)Activator.CreateInstance(ofKind)!;
        }

        GroupCollection parts = WithFields().Match(sentence).Groups;
        string? Part(string name) => parts[name] is { Success: true } part ? part.Value : null;
        if (Part("limited") is string cause)
        {
            return new CrashCause.AtRestartLimit(
                Read(cause), int.Parse(Part("restarts")!, CultureInfo.InvariantCulture),
                SimDuration.FromSeconds(double.Parse(Part("seconds")!, CultureInfo.InvariantCulture)));
        }

        if (Part("leader") is string name)
        {
            var leader = new LostLeader(name, IsJournalCutOff: false);
            return Part("time") is null
                ? new CommonEnding.NoEventsLeft(leader)
                : (Reason)new CommonEnding.OutOfTime(leader);
        }

        if (Part("words") is string words && Sentences.GetValueOrDefault(words) is { Code: not ReasonCode.Other } coded)
        {
            return coded with { Detail = Part("detail") };
        }

        return (Part("bug"), Part("restarted"), Part("stopped"), Part("holder"), Part("declined")) switch
        {
            (string message, _, _, _, _) => new CrashCause.Bug(message),
            (_, string squad, _, _, _) => new CrashCause.SquadRestart(squad),
            (_, _, string squad, _, _) => new CrashCause.SquadStop(squad),
            (_, _, _, string holder, _) => new CrashCause.HolderDown(holder),
            (_, _, _, _, string why) => new CommonRefusal.Declined(Reason.FromText(why)),
            _ => Reason.FromText(sentence),
        };
    }

    [GeneratedRegex(
        @"^(?:(?<limited>.*); (?<restarts>[0-9]{1,9}) restarts within (?<seconds>[0-9]{1,12}(?:\.[0-9]+)?)s "
        + @"are the bound|error: (?<bug>.*)|squad (?<restarted>.*) restarts|squad (?<stopped>.*) is stopped"
        + @"|its holder (?<holder>\S+) is down|its bid function declines: (?<declined>.*)"
        + @"|(?:(?<time>end of the simulated time)|no events left); (?<leader>.*) was lost, and nobody took over"
        + @"|(?<words>[a-z ]+) \((?<detail>.*)\))$")]
    private static partial Regex WithFields();
}
