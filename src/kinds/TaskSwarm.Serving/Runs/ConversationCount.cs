using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Serving.Requests;
using static System.FormattableString;

namespace TaskSwarm.Serving.Runs;

/// <summary>How far the conversations of a run have got. A turn is sent only after the answer to the one before, so the
/// turns after an unanswered request are missing from all figures of requests.</summary>
/// <param name="Begun">The conversations whose first turn has arrived, in streams that have further turns.</param>
/// <param name="Broken">Those whose last turn has no answer.</param>
/// <param name="UnsentTurns">Their further turns that were never sent.</param>
internal readonly record struct ConversationCount(int Begun, int Broken, int UnsentTurns)
{
    /// <summary>A clause for the headline of the summary, if any turn is missing from its count of requests.</summary>
    public IReadOnlyList<string> Troubles => UnsentTurns == 0 ? [] :
    [
        Invariant($"{Broken} of {Counted.Of(Begun, "conversation")} broke off, ")
            + $"with {Counted.Of(UnsentTurns, "turn")} never sent",
    ];

    /// <summary>Counts the conversations that begin before an instant, from the numbers of the requests that were
    /// answered, and of those that were sent in vain.</summary>
    public static ConversationCount Of(
        ServingPlan plan, SimTime end, IEnumerable<int> answered, IEnumerable<int> unanswered)
    {
        HashSet<int> streams = [.. plan.Requests.Where(r => r is { Role: null, Place: > 0 }).Select(r => r.Stream)];
        if (streams.Count == 0)
        {
            return default;
        }

        HashSet<int> done = [.. answered];
        HashSet<int> sent = [.. done, .. unanswered];
        Request[] begun = [.. plan.ArrivingBefore(end).Where(first => streams.Contains(first.Stream))];
        int FurtherTurns(Request first) => plan.GraphOf(first.Number).Steps.Length - 1;
        return new ConversationCount(
            begun.Length, begun.Count(first => !done.Contains(first.Number + FurtherTurns(first))),
            begun.Sum(first => Enumerable.Range(first.Number + 1, FurtherTurns(first)).Count(n => !sent.Contains(n))));
    }

    public void Report(MetricSet metrics)
    {
        if (Begun > 0)
        {
            metrics.Set(ServingMetrics.ConversationsBegun, Begun);
            metrics.Set(ServingMetrics.ConversationsBroken, Broken);
            metrics.Set(ServingMetrics.ConversationsTurnsUnsent, UnsentTurns);
        }
    }
}
