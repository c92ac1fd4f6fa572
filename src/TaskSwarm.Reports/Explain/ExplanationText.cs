using System.Globalization;
using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Hosting.Stories;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Reports.Explain;

/// <summary>Wording shared by all explanations.</summary>
internal static class ExplanationText
{
    /// <summary>Maximum number of names in a list; further ones are only counted.</summary>
    public const int MaxNames = 6;

    /// <summary>A short description of why agents do not get a task.</summary>
    public static string Describe(Cause cause) => cause switch
    {
        Cause.NoSkill => "no skill for it",
        Cause.OutOfRange => "out of range",
        Cause.Full => "no capacity left",
        Cause.TooLate => "too late",
        Cause.MessageLost => "call or bid lost on the way",
        Cause.BidTooLate => "bid too late",
        Cause.Crash => "down",
        Cause.Outbid => "another's bid was better",
        Cause.RunEnded => "the run ended",
        Cause.Plan => "decided together with others",
        Cause.Declined => "declined by your own bid",
        _ => "other reasons",
    };

    /// <summary>A cost or score, formatted for display.</summary>
    public static string Number(double value) => value.ToString("#,0.###", CultureInfo.InvariantCulture);

    /// <summary>A task's release time, if it differs from its announcement, and its deadline, if it has one.</summary>
    public static Sentence Times(SimTime announced, SimTime release, SimTime due) =>
        $"{If(release != announced, $", released at {release}")}{If(due < SimTime.Never, $", due at {due}")}";

    /// <summary>The same, with the deadline in the terms of the scenario.</summary>
    public static Sentence Times(RunMetadata facts, TaskId task, SimTime announced, SimTime release, SimTime due) =>
        $"{Times(announced, release, SimTime.Never)}{If(due < SimTime.Never, Due(facts, task, due))}";

    public static Sentence? If(bool applies, Sentence clause) => applies ? clause : null;

    /// <summary>A reason in plain words for every reader.</summary>
    public static Quote Plainly(Reason reason, string? holder) => new(reason.Phrase(holder));

    /// <summary>What the run's kind calls a task.</summary>
    public static string TaskNoun(RunMetadata facts) => facts.Simulation.Vocabulary.TaskNoun;

    /// <summary>An instant, with a remark if the run ended before it.</summary>
    public static Sentence Ahead(RunMetadata facts, SimTime at) =>
        $"{at}{If(at >= facts.SimulatedTime && !facts.IsRunning, $", after the run's end")}";

    /// <summary>Why the run has ended, for a task that is not done.</summary>
    public static string EndOf(RunMetadata facts) =>
        facts.Simulation.Vocabulary.Describe(facts.Ending, isAllDone: false);

    public static Sentence TooLate(Exchange bid) => bid.WasNotAwaited
        ? (Sentence)$"comes too late: it was not expected to be worth the wait"
        : $"comes too late: answers counted until {bid.Round.ReplyBy}";

    /// <summary>The slack before the deadline, or the time since the release if there is no deadline.</summary>
    public static Sentence InTime(SimTime ended, SimTime release, SimTime due) => due < SimTime.Never
        ? (Sentence)$"in time ({due - ended} to spare)"
        : $"{ended - release} after its release";

    /// <summary>A list of words, shortened if there are many.</summary>
    public static string Enumerate(IReadOnlyList<string> words) =>
        words.Count == 0 ? "nobody" : Readable.List(words, MaxNames);

    /// <summary>A written number with the unit of the run's bids, if they have one.</summary>
    public static string WithBidUnit(this RunMetadata facts, string number) =>
        facts.BidUnit.Length == 0 ? number : $"{number} {facts.BidUnit}";

    /// <summary>A bid with its unit. Where the highest wins, it is a score, which has none.</summary>
    public static string Bid(this RunMetadata facts, double value, CallRound? round) =>
        round is { HighestWins: true } ? Number(value) : facts.WithBidUnit(Number(value));

    /// <summary>What an agent that has answered bids: a typed offer, or else a cost.</summary>
    public static string BidOf(this RunMetadata facts, Exchange bid) =>
        bid.Answer!.Offer?.Shortened() ?? facts.Bid(bid.Answer.Cost, bid.Round);

    /// <summary>The components of a bid, in brackets; null if the bidder did not report them.</summary>
    public static Sentence? Terms(Reply answer) => ListedTerms(answer) is { } terms ? (Sentence)$" ({terms})" : null;

    /// <summary>The same without brackets.</summary>
    public static Sentence? ListedTerms(Reply answer) =>
        PartsOf(answer).DefaultIfEmpty().Aggregate((list, part) => $"{list}, {part}");

    /// <summary>The reason for a refusal, with details if available.</summary>
    public static Quote Refusal(Reply answer) => answer.UnmetConstraint is { } unmet && unmet.Detail != answer.Refusal
        ? new($"{answer.Refusal}: {unmet.Detail}")
        : new($"{answer.Refusal}");

    /// <summary>The due time as the user wrote it: the recorded one includes a stop's service, or the planning.
    /// </summary>
    private static Sentence Due(RunMetadata facts, TaskId task, SimTime due) => facts.Simulation.Facts switch
    {
        IRoutingFacts routes when routes.RequestOf(task) is { } order =>
            $", its window closes at {new SimTime(order.Delivery.Window.Due)}",
        IPlanningPhaseDuration { Planning: { Micros: > 0 } planning }
            when due.Micros >= planning.Micros && !SimTimeFormatter.Of(facts.Simulation).HasClockTimes =>
            $", due at {due} ({due - SimTime.Zero - planning} after the {planning} of planning)",
        _ => $", due at {due}",
    };

    private static IEnumerable<Sentence> PartsOf(Reply answer)
    {
        if (answer.Offer is not null && double.IsFinite(answer.Cost))
        {
            yield return $"scored {Number(answer.Cost)}";
        }

        if (answer.HasPart)
        {
            yield return $"has it already";
        }

        if (answer.Terms?.Metres is double metres)
        {
            yield return metres < 1000 ? (Sentence)$"distance {metres:0.##} m" : $"distance {metres / 1000:0.##} km";
        }

        if (answer.Terms?.Load is double load)
        {
            yield return $"load {100 * load:0.#} %";
        }

        if (answer.Terms?.Backlog is { Micros: > 0 } backlog)
        {
            yield return $"{backlog} of other work queued";
        }

        if (answer.Terms is { Start: { } start, End: { } end })
        {
            yield return $"from {start} to {end}";
        }

        if (answer.Together > 1)
        {
            yield return $"for {answer.Together} together";
        }
    }
}
