using Shouldly;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Scenarios;
using TaskSwarm.Scenarios.Format;
using Xunit;

namespace TaskSwarm.Tests.Scenarios.Format;

public sealed class UniqueNameTests
{
    [Fact]
    public void A_kind_that_does_not_check_names_reports_twins_as_a_problem_of_the_file()
    {
        ScenarioLoader loader = Shipped.With([new GuestsKind()]).Loader;
        string text = "taskswarm: 1\nkind: guests\nname: party\nduration: 1s\nnames: [ann, bob, ann]";

        loader.LoadText("party.yaml", text, ScenarioOverrides.None).Problems.Select(problem => problem.ToString())
            .ShouldBe(["party.yaml:1:1: found two agents called \"ann\"; expected unique names"]);
    }

    private sealed record Guests([Field("who comes")] IReadOnlyList<string> Names);

    private sealed class GuestsKind : IScenarioKind<Guests>
    {
        public string Name => "guests";

        public string Description => "agents with given names";

        public string DefaultStrategy => "contract-net";

        public string Template => "";

        public string? Objection(Strategy strategy) => null;

        public Simulation Build(ScenarioReading<Guests> scenario) =>
            scenario.Assemble([.. scenario.Sections.Names.Select(name => new AgentBlueprint(name, () => new Guest()))]);
    }

    private sealed class Guest : Agent;
}
