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
        Cause.Full => "full",
        Cause.TooLate => "too late",
        Cause.MessageLost => "call or bid lost on the way",
        Cause.BidTooLate => "bid too late",
        Cause.Crash => "down",
        Cause.Outbid => "another's bid was better",
        Cause.RunEnded => "the run ended",
        Cause.Plan => "decided together with others",
        _ => "other reasons",
    };

    /// <summary>A cost or score, formatted for display.</summary>
    public static string Number(double value) => value.ToString("#,0.###", CultureInfo.InvariantCulture);

    /// <summary>A task's release time, if it differs from its announcement, and its deadline, if it has one.</summary>
    public static Sentence Times(SimTime announced, SimTime release, SimTime due) =>
        $"{If(release != announced, $", released at {release}")}{If(due < SimTime.Never, $", due at {due}")}";

    public static Sentence? If(bool applies, Sentence clause) => applies ? clause : null;

    /// <summary>A reason in plain words for every reader.</summary>
    public static Quote Plainly(Reason reason, string? holder) => new(PlainWords.Of(reason, holder));

    public static Sentence TooLate(CallRound round) => $"comes too late: answers counted until {round.ReplyBy}";

    /// <summary>The slack before the deadline, or the time since the release if there is no deadline.</summary>
    public static string InTime(SimTime ended, SimTime release, SimTime due) => due < SimTime.Never
        ? $"in time ({due - ended} to spare)"
        : $"{ended - release} after its release";

    /// <summary>A list of agents' names, shortened if there are many.</summary>
    public static string Names(RunFacts facts, IReadOnlyList<AgentId> agents) => Enumerate(
        [.. agents.Select(facts.NameOf)]);

    /// <summary>A list of words, shortened if there are many.</summary>
    public static string Enumerate(IReadOnlyList<string> words) => words.Count switch
    {
        0 => "nobody",
        1 => words[0],
        <= MaxNames => string.Join(", ", words.SkipLast(1)) + " and " + words[^1],
        _ => $"{string.Join(", ", words.Take(MaxNames - 1))} and {words.Count - MaxNames + 1} others",
    };

    /// <summary>The components of a bid, in brackets; null if the bidder did not report them.</summary>
    public static Sentence? Terms(Reply answer)
    {
        BidTerms? terms = answer.Terms;
        Sentence?[] all =
        [
            terms?.Metres is double metres ? Distance(metres) : null,
            terms?.Load is double load ? (Sentence)$"load {100 * load:0.#} %" : null,
            If(terms?.Backlog is { Micros: > 0 }, $"{terms?.Backlog} of other work first"),
            If(terms is { Start: not null, End: not null }, $"from {terms?.Start} to {terms?.End}"),
            If(answer.Together > 1, $"for {answer.Together} tasks together"),
        ];
        Sentence[] parts = [.. all.OfType<Sentence>()];
        return parts.Length == 0 ? null : (Sentence)$" ({parts.Aggregate((list, part) => $"{list}, {part}")})";
    }

    /// <summary>The reason for a refusal, with details if available.</summary>
    public static Quote Refusal(Reply answer) =>
        new(answer.UnmetConstraint is { } unmet ? $"{answer.Refusal}: {unmet.Detail}" : answer.Refusal ?? "");

    private static Sentence Distance(double metres) =>
        metres < 1000 ? (Sentence)$"distance {metres:0.##} m" : $"distance {metres / 1000:0.##} km";
}
