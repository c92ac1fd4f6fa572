using System.Globalization;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Reports.Explain;

/// <summary>Wording shared by all explanations.</summary>
internal static class ExplanationText
{
    /// <summary>Maximum number of names in a list; further ones are only counted.</summary>
    public const int MostNames = 6;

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
    public static string Times(SimTime announced, SimTime release, SimTime due) =>
        (release != announced ? $", released at {release}" : "") + (due < SimTime.Never ? $", due at {due}" : "");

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
        <= MostNames => string.Join(", ", words.SkipLast(1)) + " and " + words[^1],
        _ => $"{string.Join(", ", words.Take(MostNames - 1))} and {words.Count - MostNames + 1} others",
    };

    /// <summary>The components of a bid, in brackets; empty if the bidder did not report them.</summary>
    public static string Terms(Reply answer)
    {
        var parts = new List<string>();
        if (answer.Terms is BidTerms terms)
        {
            AddTerms(parts, terms);
        }

        if (answer.Together > 1)
        {
            parts.Add($"for {answer.Together} tasks together");
        }

        return parts.Count == 0 ? "" : $" ({string.Join(", ", parts)})";
    }

    /// <summary>The reason for a refusal, with details if available.</summary>
    public static string Refusal(Reply answer) => answer.UnmetConstraint is UnmetConstraint shortfall
        ? $"{answer.Refusal}: {shortfall.Detail}"
        : answer.Refusal ?? "";

    private static void AddTerms(List<string> parts, BidTerms terms)
    {
        if (terms.Metres is double metres)
        {
            parts.Add(metres < 1000
                ? string.Create(CultureInfo.InvariantCulture, $"distance {metres:0.##} m")
                : string.Create(CultureInfo.InvariantCulture, $"distance {metres / 1000:0.##} km"));
        }

        if (terms.Load is double load)
        {
            parts.Add(string.Create(CultureInfo.InvariantCulture, $"load {100 * load:0.#} %"));
        }

        if (terms.Backlog is { Micros: > 0 } backlog)
        {
            parts.Add($"{backlog} of other work first");
        }

        if (terms.Start is { } start && terms.End is { } end)
        {
            parts.Add($"from {start} to {end}");
        }
    }
}
