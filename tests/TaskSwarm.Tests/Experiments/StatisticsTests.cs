using FsCheck;
using FsCheck.Fluent;
using Shouldly;
using TaskSwarm.Experiments.Comparison;
using TaskSwarm.Hosting;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Scenarios;
using TaskSwarm.Scenarios.Format;
using Xunit;

namespace TaskSwarm.Tests.Experiments;

public sealed class StatisticsTests
{
    /// <summary>Critical values for 5% from tables of Student's t.</summary>
    [Theory]
    [InlineData(1, 12.7062047362)]
    [InlineData(2, 4.3026527299)]
    [InlineData(9, 2.2621571628)]
    [InlineData(29, 2.0452296421)]
    [InlineData(1000, 1.9623390808)]
    [InlineData(99_999, 1.9599877078)]
    public void Intervals_and_tests_use_the_critical_values_of_the_tables(int degrees, double critical)
    {
        // One 1 among n - 1 zeros has the mean 1 / n and the standard error 1 / n.
        int n = degrees + 1;
        double[] values = [1, .. new double[degrees]];

        (Estimate.Of(values).HalfWidth * n).ShouldBe(critical, 1e-7);
        PairedDifference.Student([.. values.Select(v => v + ((critical - 1) / n))]).ShouldBe(0.05, 1e-8);
    }

    [Fact]
    public void A_confidence_interval_is_that_of_the_textbook()
    {
        // Ten values, mean 5.5, deviation sqrt(55 / 6), half-width 2.2622 * 3.0277 / sqrt(10).
        var estimate = Estimate.Of([1, 2, 3, 4, 5, 6, 7, 8, 9, 10]);

        estimate.Mean.ShouldBe(5.5);
        estimate.Deviation.ShouldBe(3.0276503541, 1e-9);
        estimate.HalfWidth.ShouldBe(2.1658506, 1e-6);
        Estimate.Of([3]).HalfWidth.ShouldBe(double.NaN);
        Estimate.Of([]).Mean.ShouldBe(double.NaN);
        Estimate.Of([0.1, 0.1, 0.1]).ShouldBe(new Estimate(3, 0.1, 0, 0));
        Estimate.Of([0.3, 0.1 + 0.2]).ShouldBe(new Estimate(2, 0.3, 0, 0));
    }

    /// <summary>Wilcoxon signed-rank test: 25 of the 1024 subsets of the ranks 1 to 10 have a sum of at most 8, the 5%
    /// value of the tables.</summary>
    [Theory]
    [InlineData(2.0 / 64, 1, 2, 3, 4, 5, 6)]
    [InlineData(2.0 / 1024, -1, -2, -3, -4, -5, -6, -7, -8, -9, -10)]
    [InlineData(50.0 / 1024, 1, 2, 3, 4, 5, 6, 7, -8, 9, 10)]
    [InlineData(1.0, 0, 0, 0)]
    [InlineData(2.0 / 8, 1, 0, 1, 1)]
    [InlineData(1.0, 1, 1, -1)]
    public void The_signed_rank_test_gives_exact_p_values_for_small_samples(
        double expected, params int[] differences) =>
        SignedRank.TwoSided([.. differences.Select(d => (double)d)]).ShouldBe(expected, 1e-12);

    [Property(MaxTest = 60)]
    public Property Signed_ranks_are_those_of_trying_every_sign() => Prop.ForAll(
        Gen.Choose(-4, 4).ListOf().Where(l => l.Count is > 0 and <= 10).ToArbitrary(),
        list =>
        {
            double[] differences = [.. list.Select(v => (double)v)];
            SignedRank.TwoSided(differences).ShouldBe(BruteForce(differences), 1e-12);
        });

    [Fact]
    public void Many_signed_ranks_are_near_their_normal_approximation()
    {
        double[] sixty = [.. Enumerable.Range(1, 60).Select(i => i % 3 == 0 ? -(double)i : i)];
        double[] more = [.. sixty, 61];
        double exact = SignedRank.TwoSided(sixty), approximate = SignedRank.TwoSided(more);

        exact.ShouldBeInRange(0.001, 0.05);
        approximate.ShouldBe(exact, 0.015);
    }

    [Fact]
    public void Holm_corrects_from_the_smallest_on() =>
        PairedDifference.Holm([0.01, 0.04, 0.03]).Select(p => Math.Round(p, 12)).ShouldBe([0.03, 0.06, 0.06]);

    [Fact]
    public void A_paired_t_test_is_that_of_the_textbook()
    {
        // Student's sleep data (1908): ten pairs, t = 4.0621, p = 0.002833.
        double[] extra = [1.2, 2.4, 1.3, 1.3, 0, 1.0, 1.8, 0.8, 4.6, 1.4];

        PairedDifference.Student(extra).ShouldBe(0.00283289, 1e-7);
    }

    [Fact]
    public void Only_pairs_count_and_equal_runs_are_no_difference()
    {
        IReadOnlyList<PairedDifference> differences = PairedDifference.Against(
            0, [[1, 2, null, 4], [1, 2, 3, 4 + 1e-15], [2, 3, 4, null]]);

        differences[0].ShouldBe(new PairedDifference(1, 3, 0, 1, 1));
        (differences[1].Pairs, differences[1].Mean).ShouldBe((2, 1));
        differences[1].StudentP.ShouldBe(0);
        differences[1].IsClear.ShouldBeFalse("two pairs say nothing by their ranks");
    }

    [Theory]
    [InlineData("tasks.makespan.seconds", MetricDirection.Lower)]
    [InlineData("tasks.success.rate", MetricDirection.Higher)]
    [InlineData("gap.distance.percent", MetricDirection.Lower)]
    [InlineData("load.utilisation", MetricDirection.Higher)]
    [InlineData("worth.total", MetricDirection.Higher)]
    [InlineData("consensus.lambda2", MetricDirection.Unknown)]
    public void Metrics_have_a_direction_if_it_is_known(string metric, MetricDirection expected) =>
        (new MetricCatalog([]).Find(metric)?.Direction ?? MetricDirection.Unknown).ShouldBe(expected);

    [Fact]
    public void A_kind_says_which_way_its_own_figures_should_go()
    {
        var catalog = new MetricCatalog(
        [
            new("shoes.forged", MetricDirection.Higher),
            new("shoes.iron.kg", MetricDirection.Lower, IsShown: false) { GainsByUndoneTasks = true },
        ]);

        catalog.Find("shoes.forged")!.Direction.ShouldBe(MetricDirection.Higher);
        catalog.Find("shoes.iron.kg")!.GainsByUndoneTasks.ShouldBeTrue();
        catalog.Choose(["network.messages", "shoes.forged", "shoes.iron.kg", "tasks.success.rate"])
            .ShouldBe(["tasks.success.rate", "shoes.forged", "network.messages"]);
    }

    [Fact]
    public void Every_simulation_carries_what_its_kind_says_of_figures()
    {
        foreach (IScenarioKind kind in Shipped.Kinds)
        {
            Shipped.Loader.LoadText("some.yaml", kind.Template, ScenarioOverrides.None)
                .Simulation!.MetricGoals.ShouldBe(kind.MetricGoals, kind.Name);
        }
    }

    [Theory]
    [InlineData("tasks.response.seconds.p95", "s")]
    [InlineData("tasks.throughput.per.second", "1/s")]
    [InlineData("vehicles.standing.hours", "h")]
    [InlineData("distance.km", "km")]
    [InlineData("formation.rmse.m.mean", "m")]
    [InlineData("gap.distance.percent", "%")]
    [InlineData("crew.utilisation.max", "1")]
    [InlineData("tasks.success.rate", "1")]
    [InlineData("network.bytes", "B")]
    [InlineData("energy.kj", "kJ")]
    [InlineData("network.messages", "")]
    [InlineData("collisions", "")]
    public void The_last_words_of_an_undeclared_metric_say_its_unit(string name, string unit) =>
        UndeclaredMetric.Of(name).Unit.ShouldBe(unit);

    private static double BruteForce(double[] differences)
    {
        double[] values = [.. differences.Where(d => d != 0)];
        double[] ranks = [.. values.Select(v => values.Count(o => Math.Abs(o) < Math.Abs(v))
            + ((values.Count(o => Math.Abs(o) == Math.Abs(v)) + 1) / 2.0))];
        double all = ranks.Sum();
        double up = values.Zip(ranks).Where(p => p.First > 0).Sum(p => p.Second);
        double least = Math.Min(up, all - up);
        int extreme = 0;
        for (int signs = 0; signs < 1 << values.Length; signs++)
        {
            double sum = ranks.Where((_, i) => (signs >> i & 1) == 1).Sum();
            extreme += Math.Min(sum, all - sum) <= least ? 1 : 0;
        }

        return extreme / Math.Pow(2, values.Length);
    }
}
