using Shouldly;
using TaskSwarm.Scenarios;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Format.Sections;
using Xunit;

namespace TaskSwarm.Tests.Scenarios.Format;

public sealed class KindFormatTests
{
    [Fact]
    public void Every_kinds_template_loads()
    {
        foreach (IScenarioKind kind in Shipped.Kinds)
        {
            ScenarioResult result = Shipped.Loader.LoadText(kind.Name, kind.Template, ScenarioOverrides.None);

            result.Problems.ShouldBeEmpty();
            result.Simulation.ShouldNotBeNull().Kind.ShouldBe(kind.Name);
        }
    }

    [Fact]
    public void No_kind_takes_the_name_of_a_common_field()
    {
        foreach (IScenarioKind kind in Shipped.Kinds)
        {
            IScenarioFields.Of(kind, Shipped.Strategies).Fields.Select(field => field.Name).ShouldBeUnique();
        }
    }
}
