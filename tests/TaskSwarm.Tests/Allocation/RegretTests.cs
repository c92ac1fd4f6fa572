using Shouldly;
using TaskSwarm.Regret;
using Xunit;

namespace TaskSwarm.Tests.Allocation;

/// <summary>The short form of the benchmark <c>regret</c>.</summary>
public sealed class RegretTests
{
    /// <summary>Where the default is far behind. In logistics, a late order of seeds 7 and 41 comes when no van can
    /// reach it within its shift any more, while the dearer routes of a simple rule happen to leave one that can. That
    /// order costs about as much as the day.</summary>
    private static readonly (string Kind, int Seed)[] KnownMisses = [("logistics", 7), ("logistics", 41)];

    /// <summary>Usually two kinds: the table of quality holds the default's results on all of them.</summary>
    public static TheoryData<string> Kinds =>
    [
        .. TestExtent.Of(
            ["assignment", "serving"], RegretKind.All.Where(kind => kind.HasGoal).Select(kind => kind.Name)),
    ];

    [Theory]
    [Trait("Category", "Long")]
    [MemberData(nameof(Kinds))]
    [Trait("Category", "Exhaustive")]
    public void The_default_beats_each_simple_rule_and_is_never_far_behind_the_best(string name)
    {
        RegretKind kind = RegretKind.All.Single(known => known.Name == name);
        RegretTable table = TableOf(kind);

        table.Rules.ShouldAllBe(rule => rule.Excess > 0);
        table.Outcomes.Where(outcome => outcome.Ratio > 1 + RegretTable.Far).Select(outcome => (name, outcome.Seed))
            .ShouldBe(KnownMisses.Where(miss => miss.Kind == name));
        table.Near.ShouldBeGreaterThan(0.8);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void The_library_is_never_far_behind_an_ideal_list_scheduler()
    {
        RegretTable table = TableOf(new LibraryRegret());

        table.Worst.ShouldBeLessThanOrEqualTo(RegretTable.Far);
        table.Near.ShouldBeGreaterThan(0.8);
    }

    /// <summary>Bursts of graphs with transfers on shared links. Bids that fill idle times are 2.5 times as late.
    /// The best rule here is <c>plain</c>. The others lose 3 to 25 times as much, and take six minutes to simulate, so
    /// they run only at the full extent.</summary>
    [Fact]
    [Trait("Category", "Long")]
    [Trait("Category", "Exhaustive")]
    public void Workflows_on_congested_shared_links_are_not_far_behind_the_best_rule()
    {
        var kind = new WorkflowRegret();
        RegretTrial trial = kind.TrialOf(30143, ScenarioLimits.Wide);

        double best = TestExtent.Of(["plain"], kind.Rules).Min(rule => trial.RunRule(rule).Loss);

        (trial.RunDefault().Loss / best).ShouldBeLessThan(1 + RegretTable.Far);
    }

    /// <summary>142 caches on a busy shared channel, which hasty retries would jam for good.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public void Caches_on_a_shared_channel_are_not_far_behind_no_caches() => RegretOutcome
        .Of(new ContentDeliveryRegret(), 50061, ScenarioLimits.Wide).Ratio.ShouldBeLessThan(1 + RegretTable.Far);

    /// <summary>Every fifth seed, so that twelve scenarios differ in each trait. Days of logistics vary too much for a
    /// share of twelve, so there all 60 seeds count.</summary>
    private static RegretTable TableOf(IRegretSubject subject) => new(
        subject,
        [
            .. Enumerable.Sequence(1, 60, subject.Name == "logistics" ? 1 : 5)
                .Select(seed => RegretOutcome.Of(subject, seed, ScenarioLimits.Small)),
        ]);
}
