using TaskSwarm.Kernel.Forks;
using TaskSwarm.Policies;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Serving;
using TaskSwarm.Serving.Outcomes;
using TaskSwarm.Serving.Requests;

[assembly: ServingForkLimits]

namespace TaskSwarm.Serving;

/// <summary>What a fork cannot change for routers and instances.</summary>
internal sealed class ServingForkLimitsAttribute : ForkLimitsAttribute
{
    public override void Check(NewFork fork)
    {
        (ScenarioReading<ServingSections> running, ScenarioReading<ServingSections> forked) =
            fork.Readings<ScenarioReading<ServingSections>>();
        if (running.Sections.Outcomes is not null || forked.Sections.Outcomes is not null)
        {
            fork.RefuseIf(
                LearningOf(running.Sections.Outcomes) != LearningOf(forked.Sections.Outcomes), "outcomes",
                "the models have learnt from its table, prices and columns at the start");
            fork.RefuseIf(
                running.Sections.Outcomes?.Votes.Value != forked.Sections.Outcomes?.Votes.Value, "outcomes.votes",
                "the votes that are under way would not be counted alike");
            return;
        }

        ServingPlan before = PlanOf(fork.Before);
        ServingPlan after = PlanOf(fork.After);
        if (before.Requests.FirstOrDefault(request => IsMoved(request, after, fork)) is { } moved)
        {
            fork.Refusals.Add((
                "requests",
                $"it moves or removes {before.NameOf(moved)}, and arrivals are planned at the start (a fork can add a "
                + "stream with requests[]=value)"));
        }

        fork.RefuseIf(
            before.Routing.ExpectedOutput != after.Routing.ExpectedOutput
                && before.Streams.Count == after.Streams.Count,
            "routing.expectedOutput", "it is only the first guess for a new stream");
        fork.RefuseIf(
            before.Models.Zip(after.Models)
                .Any(m => m.First.Name != m.Second.Name && before.Models.Any(old => old.Name == m.Second.Name)),
            "models", "answers are counted by a model's place in the list (a fork can add one with models[]=value)");
        fork.RefuseIf(before.Scaling is null && after.Scaling is not null, "scaling", "it can only begin at the start");
        fork.KeepFirstPolicy<ServingSections>(s => s.Learning);
    }

    /// <summary>The fields that decide what the models of a team learn from.</summary>
    private static string LearningOf(OutcomesSection? section) => section is null ? "" : string.Join(
        '|', string.Join(',', section.Table.Value), section.Columns.Text, section.Columns.Describe?.Count,
        string.Join(',', section.Columns.Describe ?? []), section.Prices?.Value, section.RightFrom, section.Missing,
        section.LearnFrom?.Value);

    private static bool IsMoved(Request old, ServingPlan after, NewFork fork) =>
        after.Requests.ElementAtOrDefault(old.Number) is { } now
            ? (now.Stream, now.Arrival, now.Turns) != (old.Stream, old.Arrival, old.Turns)
            : old.Arrival <= fork.After.Simulation.End;

    private static ServingPlan PlanOf(BuiltScenario scenario) => ((ServingFacts)scenario.Simulation.Facts!).Plan;
}
