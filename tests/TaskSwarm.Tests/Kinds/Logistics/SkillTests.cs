using Shouldly;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Logistics.Runs;
using Xunit;

namespace TaskSwarm.Tests.Kinds.Logistics;

/// <summary>Requests that only some vehicles can serve.</summary>
public sealed class SkillTests
{
    /// <summary>The truck, agent 3, is far away, and the only one with a fridge.</summary>
    private static readonly string Town = SomeTown.With("""
          - { name: milk, load: { kg: 1 }, requires: [fridge], delivery: { at: [1km, 0km] } }
          - { name: bread, load: { kg: 1 }, delivery: { at: [1km, 0km] } }
          - { name: cheese, load: { kg: 1 }, requires: fridge, delivery: { at: [2km, 0km] } }
        """)
        .Replace("home: [0m, 0m]", "home: [0m, 0m], far: [50km, 0m]", StringComparison.Ordinal)
        .Replace(
            "requests:",
            "  - { name: truck, depot: far, speed: 60km/h, capacity: { kg: 9 }, skills: [fridge, tail-lift] }\n"
                + "requests:",
            StringComparison.Ordinal);

    [Theory]
    [InlineData("contract-net")]
    [InlineData("lp")]
    [InlineData("large-neighbourhood-search")]
    public void Only_vehicles_with_all_skills_get_a_request(string strategy)
    {
        (RunResult result, SomeTown.EventKeeper events) = SomeTown.Watch(Town.Replace(
            "allocation: {", $"allocation: {{ strategy: {strategy}, effort: 0.1,", StringComparison.Ordinal));

        result.Ledger.Done.ShouldBe(3);
        events.Records.Where(r => r.Event is StopServed { Request: 0 or 2 })
            .ShouldAllBe(r => r.Agent == new AgentId(3));
    }

    [Fact]
    public void A_request_whose_only_skilled_vehicle_is_lost_stays_undone()
    {
        RunResult result = SomeTown.Run(Town + "\nfaults: [ { at: 1min, crash: truck, permanent: true } ]\n");

        // For all that the dispatcher knows, the truck may still be repaired.
        result.Ledger.Tasks.Select(t => t.State).ShouldBe([TaskState.Announced, TaskState.Done, TaskState.Announced]);
    }

    [Fact]
    public void A_request_with_skills_that_no_single_vehicle_has_stays_undone()
    {
        string town = SomeTown.With("  - { name: x, requires: [a, b], delivery: { at: [1km, 0km] } }");
        RunResult result = SomeTown.Run(town.Replace(
            "capacity: { kg: 10 } }",
            "skills: a }\n  - { name: truck, depot: home, speed: 1m/s, skills: [b] }", StringComparison.Ordinal));

        result.Ledger.Tasks.ShouldHaveSingleItem().State.ShouldBe(TaskState.Failed);
    }

    [Fact]
    public void A_misspelt_skill_is_refused_with_its_place() =>
        SomeTown.ProblemsOf(SomeTown.With("  - { name: x, requires: frigde, delivery: { at: [1km, 0km] } }").Replace(
            "capacity: { kg: 10 } }", "skills: fridge }", StringComparison.Ordinal))
            .ShouldBe(["town.yaml:12:26: requests[0].requires: found \"frigde\", which no vehicle has (did you "
                + "mean \"fridge\"?); expected a skill of a vehicle"]);
}
