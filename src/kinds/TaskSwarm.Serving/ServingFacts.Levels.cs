using TaskSwarm.Serving.Agents;

namespace TaskSwarm.Serving;

/// <summary>A request is due after the sum of its two limits, but has to keep each of them.</summary>
internal sealed partial class ServingFacts : IServiceLevels
{
    public MissedLevel? MissedBy(DomainEvent told, SimTime release)
    {
        if (told is not RequestAnswered { IsAccepted: true } answer
            || Plan.Requests.ElementAtOrDefault(answer.Task.Number) is not { } request)
        {
            return null;
        }

        StreamSection level = Plan.StreamOf(request);
        int further = Math.Max(1, request.Output - 1);
        (SimDuration wait, SimDuration rest) = (answer.FirstToken - release, answer.End - answer.FirstToken);
        long waited = Math.Max(0, (wait - level.FirstToken).Micros);
        long slowed = Math.Max(0, (rest - (level.PerToken * further)).Micros);
        if (waited + slowed == 0)
        {
            return null;
        }

        var each = new SimDuration((rest.Micros + further - 1) / further);
        string first = $"its first token came after {wait} (limit {level.FirstToken})";
        string others = $"it took {each} per token (limit {level.PerToken})";
        return new MissedLevel(
            new SimDuration(waited + slowed), slowed == 0 ? first : waited == 0 ? others : $"{others}, and {first}",
            waited > 0 ? answer.FirstToken : null);
    }
}
