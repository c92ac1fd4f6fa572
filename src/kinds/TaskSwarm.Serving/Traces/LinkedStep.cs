using System.Collections.Immutable;
using TaskSwarm.Serving.Engine;
using TaskSwarm.Serving.Requests;

namespace TaskSwarm.Serving.Traces;

/// <summary>A call as a trace of agents has it. Stored runs keep the names of the members, as JSON.</summary>
/// <param name="Line">Its line in the file.</param>
/// <param name="Prompt">Tokens of its prompt.</param>
/// <param name="Output">Tokens of its output.</param>
/// <param name="Model">The name of the model that it asks for; null for any.</param>
/// <param name="Prefix">See <see cref="Request.Prefix"/>.</param>
internal sealed record TracedCall(
    int Line, int Prompt, int Output, string? Model, ImmutableArray<PrefixSegment> Prefix)
{
    /// <summary>In a stored part, how many segments of the call before it come before its <see cref="Prefix"/>.
    /// </summary>
    public int Repeated { get; init; }
}

/// <summary>A call, a tool, or with neither a mere wait. Stored runs keep the names of the members, as JSON.</summary>
/// <param name="Name">Its name within the session.</param>
/// <param name="After">The indices of the earlier steps that must have ended.</param>
/// <param name="Delay">Microseconds from then, or from the arrival, until it begins.</param>
/// <param name="Call">Its call.</param>
/// <param name="Takes">The microseconds of its tool.</param>
internal sealed record TracedStep(
    string Name, ImmutableArray<int> After, long Delay, TracedCall? Call = null, long? Takes = null);

/// <summary>What a step waits for: so many microseconds after the end of another one, or after its beginning.
/// </summary>
internal readonly record struct StepLink(LinkedStep To, long Delay, bool IsFromBeginning = false);

/// <summary>A step of a trace while it is being read, with any sort of dependency that the formats have.</summary>
/// <param name="name">Its name within the session.</param>
internal sealed class LinkedStep(string name)
{
    public string Name => name;

    public TracedCall? Call { get; set; }

    /// <summary>The microseconds of a tool.</summary>
    public long? Takes { get; init; }

    /// <summary>Its earliest start, in microseconds of the trace.</summary>
    public long? NotBefore { get; set; }

    public List<StepLink> Links { get; } = [];

    /// <summary>One session as an item of a trace, from its steps, each after those that it waits for. What a step with
    /// one delay cannot express becomes a wait of its own.</summary>
    /// <param name="number">Its place among the sessions of the file, from 1.</param>
    /// <param name="linked">The steps.</param>
    public static TracedRequest SessionOf(int number, IReadOnlyList<LinkedStep> linked)
    {
        long arrival = linked.Where(step => step.Links.Count == 0).Min(step => step.NotBefore) ?? 0;
        HashSet<LinkedStep> watched =
            [.. linked.SelectMany(step => step.Links).Where(link => link.IsFromBeginning).Select(link => link.To)];
        var steps = new List<TracedStep>();
        var indices = new Dictionary<(LinkedStep Step, bool IsBeginning), int>();
        foreach (LinkedStep step in linked)
        {
            List<TracedStep> waits =
            [
                .. step.Links.GroupBy(link => link.Delay, link => indices[(link.To, link.IsFromBeginning)])
                    .Select(same => new TracedStep(step.Name, [.. same.Distinct()], same.Key)),
            ];
            if (step.NotBefore > arrival || waits.Count == 0)
            {
                waits.Add(new TracedStep(step.Name, [], (step.NotBefore ?? arrival) - arrival));
            }

            TracedStep start = waits is [TracedStep only] ? only : After(waits);
            if (watched.Contains(step))
            {
                start = After([start]);
                indices[(step, true)] = steps.Count - 1;
            }

            indices[(step, false)] = steps.Count;
            steps.Add(start with { Call = step.Call is { Output: > 0 } ? step.Call : null, Takes = step.Takes });
        }

        return new TracedRequest(number, arrival, Prompt: 0, Output: 1) { Steps = [.. steps] };

        TracedStep After(List<TracedStep> waits)
        {
            steps.AddRange(waits);
            return new TracedStep(waits[0].Name, [.. Enumerable.Range(steps.Count - waits.Count, waits.Count)], 0);
        }
    }
}
