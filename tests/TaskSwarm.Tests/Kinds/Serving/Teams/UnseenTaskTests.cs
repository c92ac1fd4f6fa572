using System.Text.Json.Nodes;
using Shouldly;
using TaskSwarm.App;
using TaskSwarm.Kernel.Random;
using Xunit;

namespace TaskSwarm.Tests.Kinds.Serving.Teams;

/// <summary>The tasks on which a team is tested tell it nothing beforehand.</summary>
public sealed class UnseenTaskTests : TeamTest
{
    private const int Tasks = 200;

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("unknown", 0.01)]
    [InlineData("large", 0.01)]
    [InlineData("7.5", 5000)]
    public void A_task_that_is_not_learnt_from_does_not_change_the_rule(string size, double usd)
    {
        string plain = RuleWith("7.5", 0.01);

        RuleWith(size, usd).ShouldBe(plain);
    }

    /// <summary>The rule, if the last task of the run has a size and a price of the large model. The small model is
    /// right on small tasks, and a third of the large one's prices are gaps.</summary>
    private string RuleWith(string size, double usd)
    {
        int[] order = [.. Enumerable.Range(1, Tasks)];
        new RandomStream(1, "outcomes", "order").Shuffle(order.AsSpan());
        FormattableString RowsOf(int id)
        {
            bool isChanged = id == order[^1];
            string shown = isChanged ? size : FormattableString.Invariant($"{id}.5");
            double? price = id % 3 == 0 ? null : 0.01;
            string task = FormattableString.Invariant($"t{id:000},{shown}");
            return $"{task},small,{(id < Tasks / 2 ? 1 : 0)},0.001\n{task},large,1,{(isChanged ? usd : price)}";
        }

        Write("outcomes.csv", Table("task,size,model,correct,cost", Tasks, RowsOf));
        string file = Write("team.yaml", """
            { taskswarm: 1, kind: serving, name: team, duration: 9h, outcomes: { table: outcomes.csv, budget: 0.007 } }
            """);
        string rule = Path.Combine(_folder, Path.GetRandomFileName() + ".json");
        Call(Shipped.Catalog, "run", file, "--store", Store);
        Say(ExitCode.Done, "export", "last", "--format", "rule", "--out", rule, "--store", Store);
        JsonObject json = JsonNode.Parse(File.ReadAllText(rule))!.AsObject();
        json.Remove("unseen").ShouldBeTrue(json.ToJsonString());
        return json.ToJsonString();
    }
}
