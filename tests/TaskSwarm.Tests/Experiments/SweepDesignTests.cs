using System.Globalization;
using Shouldly;
using TaskSwarm.Experiments.Comparison;
using TaskSwarm.Experiments.Sweeps;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Store;
using Xunit;

namespace TaskSwarm.Tests.Experiments;

public sealed class SweepDesignTests
{
    private static readonly SweepParameter[] TwoReals = [RangeOf("a=0.0..1"), RangeOf("b=0.0..1")];

    [Theory]
    [InlineData("a=1,2", "1", "2")]
    [InlineData("a=[1,2],[3]", "[1,2]", "[3]")]
    [InlineData("a={b: 1, c: 2}, 'x,y'", "{b: 1, c: 2}", "'x,y'")]
    [InlineData("a=1, 1,2", "1", "2")]
    public void Listed_values_are_cut_outside_of_brackets(string assignment, params string[] expected) =>
        ListedParameter.Parse(assignment)!.Values.ShouldBe(expected);

    [Theory]
    [InlineData("faults[0].at=10s..90s", "10s", "30s", "50s", "70s", "90s")]
    [InlineData("network.loss=0..1%", "0%", "0.25%", "0.5%", "0.75%", "1%")]
    [InlineData("count=1..3", "1", "2", "3")]
    [InlineData("x=-1.0..1", "-1", "-0.5", "0", "0.5", "1")]
    [InlineData("size=0B..10B", "0B", "2B", "5B", "8B", "10B")]
    public void A_range_has_even_steps_in_its_unit(string assignment, params string[] expected) =>
        RangeOf(assignment).Grid(5).ShouldBe(expected);

    /// <summary>Times are counted in whole microseconds.</summary>
    [Theory]
    [InlineData("network.latency=1ms..9ms", "3.667ms")]
    [InlineData("network.latency=1us..9us", "4us")]
    [InlineData("network.latency=0.001ms..0.009ms", "0.004ms")]
    [InlineData("drones.bytes=1.0kB..2kB", "1.333kB")]
    public void Values_of_a_range_are_whole_in_the_smallest_unit(string assignment, string third) =>
        RangeOf(assignment).AtLevel(1 / 3m).ShouldBe(third);

    [Theory]
    [InlineData("a=1")]
    [InlineData("a=2..1")]
    [InlineData("a=1..1")]
    [InlineData("a=1s..2ms")]
    [InlineData("a=..2")]
    [InlineData("=1..2")]
    [InlineData("1..2")]
    public void A_malformed_range_is_refused(string assignment) => RangeParameter.Parse(assignment).ShouldBeNull();

    /// <summary>The points in the example of Joe and Kuo's program.</summary>
    [Fact]
    public void Sobol_points_are_the_published_ones() =>
        Enumerable.Range(0, 10).Select(i => Enumerable.Range(0, 3).Select(
            d => SobolSequence.Coordinate((uint)i, d) / 4294967296.0).ToArray()).ShouldBe(
            [
                [0, 0, 0], [0.5, 0.5, 0.5], [0.75, 0.25, 0.25], [0.25, 0.75, 0.75], [0.375, 0.375, 0.625],
                [0.875, 0.875, 0.125], [0.625, 0.125, 0.875], [0.125, 0.625, 0.375], [0.1875, 0.3125, 0.9375],
                [0.6875, 0.8125, 0.4375],
            ]);

    /// <summary>Sobol's property A, for which these direction numbers were chosen.</summary>
    [Fact]
    public void Sobol_points_lie_in_every_orthant_once()
    {
        const int Dimensions = 16;
        Enumerable.Range(0, 1 << Dimensions).Select(i => Enumerable.Range(0, Dimensions).Aggregate(
            0u, (orthant, d) => (orthant << 1) | (SobolSequence.Coordinate((uint)i, d) >> 31)))
            .Distinct().Count().ShouldBe(1 << Dimensions);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void A_latin_hypercube_has_one_point_in_every_interval_of_every_parameter(ulong seed)
    {
        var design = SweepDesign.LatinHypercube(TwoReals, 20, seed);

        for (int p = 0; p < 2; p++)
        {
            design.Points.Select(point => (int)(Number(point[p]) * 20)).Order().ShouldBe(Enumerable.Range(0, 20));
        }
    }

    [Fact]
    public void Designs_follow_from_their_seed()
    {
        foreach (Func<ulong, SweepDesign> make in (Func<ulong, SweepDesign>[])
        [
            seed => SweepDesign.LatinHypercube(TwoReals, 8, seed), seed => SweepDesign.Sobol(TwoReals, 8, seed),
            seed => SweepDesign.Morris(TwoReals, 8, seed),
        ])
        {
            make(5).Points.SelectMany(p => p).ShouldBe(make(5).Points.SelectMany(p => p));
            make(5).Points.SelectMany(p => p).ShouldNotBe(make(6).Points.SelectMany(p => p));
        }
    }

    [Fact]
    public void Listed_values_are_sampled_equally_often()
    {
        SweepParameter[] parameters = [RangeOf("a=0.0..1"), ListedParameter.Parse("b=x,y,z,w")!];

        foreach (SweepDesign design in (SweepDesign[])
            [SweepDesign.Sobol(parameters, 16, 0), SweepDesign.LatinHypercube(parameters, 16, 0)])
        {
            design.Points.CountBy(p => p[1]).Select(c => c.Value).ShouldBe([4, 4, 4, 4]);
        }
    }

    [Fact]
    public void On_a_trajectory_each_parameter_with_several_values_moves_once()
    {
        SweepParameter[] parameters =
            [RangeOf("a=1..2"), ListedParameter.Parse("b=x,y,z")!, ListedParameter.Parse("c=1")!, RangeOf("d=5s..9s")];

        var design = SweepDesign.Morris(parameters, 30, 3);

        design.Trajectories.Count.ShouldBe(30);
        foreach (MorrisTrajectory trajectory in design.Trajectories)
        {
            trajectory.Moved.Order().ShouldBe([0, 1, 3]);
            for (int i = 0; i < trajectory.Moved.Count; i++)
            {
                (IReadOnlyList<string> before, IReadOnlyList<string> after) =
                    (design.Points[trajectory.Points[i]], design.Points[trajectory.Points[i + 1]]);
                Enumerable.Range(0, 4).Where(p => before[p] != after[p]).ShouldBe([trajectory.Moved[i]]);
            }
        }
    }

    /// <summary>y = 10 a + 0 b + c d, over ranges of length 2, 1, 1 and 1.</summary>
    [Fact]
    public void Elementary_effects_tell_linear_from_interacting_and_idle_parameters()
    {
        var design = SweepDesign.Morris(
            [RangeOf("a=3.0..5"), RangeOf("b=0.0..1"), RangeOf("c=0.0..1"), RangeOf("d=0.0..1")], 40, 1);

        ParameterEffect[] effects = [.. Result(
            design, v => (10 * v[0]) + (v[2] * v[3])).Effects.Where(e => e.Metric == "worth.total")];

        effects.Select(e => e.Parameter).First().ShouldBe("a");
        Effect("a").MeanSize.ShouldBe(20, 0.01);
        Effect("a").Deviation.ShouldBe(0, 0.01);
        Effect("b").MeanSize.ShouldBe(0, 1e-9);
        Effect("c").MeanSize.ShouldBe(0.5, 0.15);
        Effect("c").Deviation.ShouldBeGreaterThan(0.2);
        effects.ShouldAllBe(e => e.Count == 40);

        ParameterEffect Effect(string parameter) => effects.Single(e => e.Parameter == parameter);
    }

    /// <summary>A finished sweep whose only metric is a function of the parameters, plus noise that runs with the same
    /// seed share.</summary>
    internal static ComparisonResult Result(SweepDesign design, Func<double[], double> metric) => ComparisonResult.Of(
        new ComparisonPlan(
            "some.yaml", "some", "drill", "setting",
            [.. design.Points.Select(p => new ComparisonColumn(string.Join(' ', p), ScenarioOverrides.None))],
            [1, 2, 3], [])
        {
            Design = design,
        },
        [
            .. design.Points.Select((point, c) => Enumerable.Range(0, 3).Select(s => new ComparedRun(c, s)
            {
                Outcome = RunState.Completed,
                Metrics = new SortedDictionary<string, double>
                {
                    ["worth.total"] = metric([.. point.Select(Number)]) + (7 * s),
                },
                Goals = [new MetricGoal("worth.total", MetricDirection.Higher)],
            }).ToArray()),
        ]);

    private static RangeParameter RangeOf(string assignment) => RangeParameter.Parse(assignment).ShouldNotBeNull();

    private static double Number(string text) => double.Parse(text, CultureInfo.InvariantCulture);
}
