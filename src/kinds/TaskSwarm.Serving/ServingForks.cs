using TaskSwarm.Kernel.Forks;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Policies;
using TaskSwarm.Serving.Outcomes;
using TaskSwarm.Serving.Requests;
using TaskSwarm.Serving.Runs;

namespace TaskSwarm.Serving;

/// <summary>What a fork may change for routers and instances, or for a team of models.</summary>
/// <param name="sections">The scenario.</param>
/// <param name="plan">Its instances and requests; null for a team.</param>
/// <param name="end">The end of its run.</param>
internal sealed class ServingForks(ServingSections sections, ServingPlan? plan, SimTime end)
    : LearningForks(sections.Learning)
{
    private OutcomesSection? Outcomes => sections.Outcomes;

    private ServingPlan? Plan => plan;

    public override IEnumerable<ForkLimit> LimitsBrokenSince(ForkPolicy parent, SimTime at)
    {
        var before = (ServingForks)parent;
        if (before.Plan is { } old && plan is not null)
        {
            return LimitsOfInstances(old, plan).Concat(base.LimitsBrokenSince(parent, at));
        }

        return LearningOf(before.Outcomes) == LearningOf(Outcomes)
            ? []
            : [new ForkLimit("outcomes", "the models have learnt from its table, prices and columns at the start")];
    }

    public override void TakeOver(ForkPoint fork, IReadOnlyList<IRunReader> readers)
    {
        // A training has no log, and a team neither of the two.
        foreach ((ServingLog old, ServingLog log) in Pairs<ServingLog>())
        {
            log.TakeOver(old, fork);
        }

        foreach ((ServingAudit old, ServingAudit audit) in Pairs<ServingAudit>())
        {
            audit.TakeOver(old, fork);
        }

        IEnumerable<(T Old, T New)> Pairs<T>() => fork.ParentReaders.OfType<T>().Zip(readers.OfType<T>());
    }

    /// <summary>The fields that decide what the models of a team learn from.</summary>
    private static string LearningOf(OutcomesSection? section) => section is null ? "" : string.Join(
        '|', string.Join(',', section.Table.Value), section.Columns.Text, section.Columns.Describe?.Count,
        string.Join(',', section.Columns.Describe ?? []), section.Prices?.Value, section.RightFrom, section.Missing,
        section.LearnFrom?.Value);

    private IEnumerable<ForkLimit> LimitsOfInstances(ServingPlan before, ServingPlan after)
    {
        if (before.Requests.FirstOrDefault(request => IsMoved(request, before, after)) is { } moved)
        {
            yield return new ForkLimit(
                "requests",
                $"it moves or removes {before.NameOf(moved)}, and arrivals are planned at the start (a fork can add a "
                + "stream with requests[]=value)");
        }

        bool addsStream = before.Streams.Count != after.Streams.Count;
        if (before.Routing.ExpectedOutput != after.Routing.ExpectedOutput && !addsStream)
        {
            yield return new ForkLimit("routing.expectedOutput", "it is only the first guess for a new stream");
        }

        if (before.Models.Zip(after.Models)
            .Any(m => m.First.Name != m.Second.Name && before.Models.Any(old => old.Name == m.Second.Name)))
        {
            yield return new ForkLimit(
                "models",
                "answers are counted by a model's place in the list (a fork can add one with models[]=value)");
        }

        if (before.Scaling is null && after.Scaling is not null)
        {
            yield return new ForkLimit("scaling", "it can only begin at the start");
        }
    }

    private bool IsMoved(Request old, ServingPlan before, ServingPlan after) =>
        after.Requests.ElementAtOrDefault(old.Number) is { } now
            ? PositionOf(now, after) != PositionOf(old, before)
            : old.Arrival <= end;

    private static (int, SimTime, int, int, int) PositionOf(Request request, ServingPlan plan) =>
        (request.Stream, request.Arrival, request.Place, request.Step, plan.GraphOf(request.Session).Steps.Length);
}
