using TaskSwarm.Serving.Requests;

namespace TaskSwarm.Serving.Routing;

/// <summary>The length of an output is known only at its end, so a router expects the mean of the earlier ones of the
/// same stream and step. Its first guess counts as one of them.</summary>
internal sealed class ExpectedOutputs(ServingPlan plan)
{
    /// <summary>By stream and entry of its steps.</summary>
    private readonly List<List<(long Tokens, long Count)>> _seen = [.. plan.Streams.Select(s => GuessesFor(plan, s))];

    /// <summary>The expected tokens of a request's output.</summary>
    public double Of(Request request)
    {
        (long tokens, long count) = _seen[request.Stream][request.Entry];
        return (double)tokens / count;
    }

    public void Note(Request request, long output)
    {
        (long tokens, long count) = _seen[request.Stream][request.Entry];
        _seen[request.Stream][request.Entry] = (tokens + output, count + 1);
    }

    /// <summary>Makes the first guesses for the streams that a fork has added.</summary>
    public void AddStreams() => _seen.AddRange([.. plan.Streams.Skip(_seen.Count).Select(s => GuessesFor(plan, s))]);

    private static List<(long Tokens, long Count)> GuessesFor(ServingPlan plan, StreamSection stream) =>
    [
        .. stream.Steps.Select(step => step.Output).DefaultIfEmpty(stream.Arrivals?.Output)
            .Select(mean => ((long)plan.Routing.FirstGuessFor(mean), 1L)),
    ];
}
