using Shouldly;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Regret;
using TaskSwarm.Scenarios.Format;
using Xunit;
using static System.FormattableString;

namespace TaskSwarm.Tests.AllKinds.Payments;

/// <summary>Prices, profits and penalties. The values are worked by hand.</summary>
public sealed class PaymentTests
{
    private const string Head = "taskswarm: 1\nkind: assignment\nname: paid\nduration: 10h\n";

    /// <summary>The true costs are 6, 9 and 15.</summary>
    [Theory]
    [InlineData("first-price", "a", 1, "a", 6, 0)]
    [InlineData("first-price", "a", 1.25, "a", 7.5, 1.5)]
    [InlineData("first-price", "a", 2, "b", 9, 0)]
    [InlineData("first-price", "b", 0.5, "b", 4.5, -4.5)]
    [InlineData("second-price", "a", 1, "a", 9, 3)]
    [InlineData("second-price", "a", 1.25, "a", 9, 3)]
    [InlineData("second-price", "a", 2, "b", 12, 3)]
    [InlineData("second-price", "b", 0.5, "b", 6, -3)]
    public void The_winner_is_paid_by_the_rule_and_has_its_true_cost(
        string rule, string liar, double factor, string winner, double paid, double profit)
    {
        IReadOnlyDictionary<string, double> metrics = OneTask($"payment: {rule}", [6, 9, 15], liar, factor);

        metrics["payments.total"].ShouldBe(paid, tolerance: 1e-6);
        metrics[$"account.{winner}.income"].ShouldBe(paid, tolerance: 1e-6);
        metrics[$"account.{winner}.profit"].ShouldBe(profit, tolerance: 1e-6);
        metrics["account.c.profit"].ShouldBe(0);
    }

    /// <summary>The liar wins at 4.5 what costs it 9.</summary>
    [Theory]
    [InlineData(2, -2, 6)]
    [InlineData(5, -4.5, 4.5)]
    public void A_winner_gives_a_task_back_if_the_penalty_is_less_than_its_loss(
        double penalty, double profit, double paid)
    {
        IReadOnlyDictionary<string, double> metrics =
            OneTask(Invariant($"payment: first-price, penalty: {penalty}"), [6, 9, 15], "b", 0.5);

        metrics["account.b.profit"].ShouldBe(profit, tolerance: 1e-6);
        metrics["payments.total"].ShouldBe(paid, tolerance: 1e-6);
    }

    [Fact]
    public void A_holder_that_crashes_pays_the_penalty_and_earns_nothing()
    {
        IReadOnlyDictionary<string, double> metrics = TextRuns.Run(Head + """
            allocation: { payment: first-price, penalty: 4, objective: { cost: 1 } }
            agents: [{ name: a }, { name: b }]
            tasks: [{ name: job, cost: [6, 9], duration: 1h }]
            faults: [{ at: 30min, crash: a, permanent: true }]
            """).Metrics.Values;

        (metrics["account.a.income"], metrics["account.a.profit"]).ShouldBe((0, -4));
        metrics["account.b.income"].ShouldBe(9, tolerance: 1e-3);
    }

    [Fact]
    public void Without_a_payment_nothing_is_paid() => OneTask("rule: plain", [6, 9, 15], "a", 1)
        .Keys.ShouldNotContain(key => key.StartsWith("payments.") || key.StartsWith("account."));

    [Theory]
    [InlineData("penalty: 3", "a penalty without a payment")]
    [InlineData("payment: first-price, strategy: cbba", "a payment under the strategy cbba")]
    [InlineData("payment: first-price, initiator: peers", "a payment among peers")]
    public void A_payment_that_no_call_could_price_is_refused(string allocation, string problem) => Shipped.Loader
        .LoadText("paid.yaml", TextOf(allocation, [6, 9, 15], "a", 1), ScenarioOverrides.None)
        .Problems.ShouldContain(one => one.ToString().Contains(problem));

    [Fact]
    public void In_one_call_at_a_second_price_no_lie_raises_the_profit_of_the_liar()
    {
        foreach (int seed in LawCases.Seeds(1, 100))
        {
            var random = new RandomStream((ulong)seed, "payments", "lie");
            int[] costs = [random.Between(1, 30), random.Between(1, 30), random.Between(1, 30)];
            double factor = random.Between(2, 30) / 10.0;

            OneTask("payment: second-price", costs, "b", factor)["account.b.profit"]
                .ShouldBeLessThanOrEqualTo(Math.Max(0, Math.Min(costs[0], costs[2]) - costs[1]) + 1e-6, $"seed {seed}");
        }
    }

    /// <summary>The second lowest of four costs that are drawn evenly from 0 to 1 is 2 / 5 on average.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public void Four_truthful_bidders_get_a_mean_second_price_of_two_fifths()
    {
        var random = new RandomStream(1, "payments", "costs");
        string Task(int number) => Invariant($"{{ name: t{number}, cost: [")
            + string.Join(", ", Enumerable.Range(0, 4).Select(_ => Invariant($"{random.NextDouble():0.0000}"))) + "] }";
        double MeanOfRun(int _) => TextRuns.Run(Head + $$"""
            allocation: { payment: second-price }
            agents: [{ name: a, count: 4 }]
            tasks: [{{string.Join(", ", Enumerable.Range(1, 100).Select(Task))}}]
            """).Metrics.Values["payments.mean"];

        Enumerable.Range(1, 100).Average(MeanOfRun).ShouldBe(0.4, tolerance: 0.008);
    }

    /// <summary>Each task costs each agent 5, so every price is 5.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public void Under_crashes_and_loss_each_task_that_is_done_is_paid_once_and_no_other()
    {
        foreach (int seed in LawCases.Seeds(1, 60))
        {
            string tasks = string.Join(
                ", ", Enumerable.Range(1, 12).Select(k => $"{{ name: t{k}, cost: [5, 5, 5], duration: 40s }}"));
            string text = Head + Invariant($$"""
                seed: {{seed}}
                allocation: { payment: {{(seed % 2 == 0 ? "first" : "second")}}-price, penalty: 1,
                              objective: { cost: 1 } }
                network: { loss: {{seed % 3 * 10}}% }
                supervision: { maxRestarts: 1000 }
                faults: [{ mtbf: 150s, mttr: 20s, agents: '*' }]
                agents: [{ name: a }, { name: b }, { name: c }]
                tasks: [{{tasks}}]
                """);

            RunResult result = TextRuns.Run(text);

            IReadOnlyDictionary<string, double> metrics = result.Metrics.Values;
            metrics["payments.total"].ShouldBe(5 * result.Ledger.Done, tolerance: 0.01, text);
            foreach (string name in new[] { "a", "b", "c" })
            {
                int done = result.Ledger.Tasks.Count(
                    task => task.State == TaskState.Done && result.AgentNames[task.Holder.Index] == name);
                metrics[$"account.{name}.income"].ShouldBe(5 * done, tolerance: 0.01, text);
            }
        }
    }

    private static IReadOnlyDictionary<string, double> OneTask(
        string allocation, int[] costs, string liar, double factor) =>
        TextRuns.Run(TextOf(allocation, costs, liar, factor)).Metrics.Values;

    private static string TextOf(string allocation, int[] costs, string liar, double factor) => Head + Invariant($$"""
        allocation: { {{allocation}} }
        agents: [{ name: a }, { name: b }, { name: c }]
        tasks: [{ name: job, cost: [{{string.Join(", ", costs)}}] }]
        faults: [{ at: 0s, lie: {{liar}}, factor: {{factor}} }]
        """);
}
