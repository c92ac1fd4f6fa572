using System.Globalization;
using Shouldly;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Scenarios;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;
using TaskSwarm.Serving.Engine;
using TaskSwarm.Serving.Fit;
using Xunit;

namespace TaskSwarm.Tests.Kinds.Serving;

public sealed class StepTimeFitTests
{
    private static readonly StepConstants Truth = new(1.7, 15.2, 88.4, 42, 0, 0.14, 0, 2.2, 4.1);

    [Theory]
    [InlineData("32,7", 32.7)]
    [InlineData("1.032,75", 1032.75)]
    public void Steps_may_have_decimal_commas(string text, double value)
    {
        var problems = new List<Problem>();
        TextTable.Open("steps.csv", $"prompt;ms\n0;{text}\n512;44,4", problems, "", ["prompt", "ms"])!
            .Rows.First().Number(1, 1e6).ShouldBe(value);
        problems.ShouldBeEmpty();
    }

    [Fact]
    public void Constants_are_found_in_the_steps_that_they_make()
    {
        (StepConstants found, double error) = StepTimeFit.Of([.. Steps(0)]);

        error.ShouldBeLessThan(1e-9);
        (found.Compute, found.Token, found.Mixed).ShouldBe((88.4, 42, 2.2), new Near(1e-6));
        (found.Fixed, found.Weights, found.Context).ShouldBe((1.7, 15.2, 0.14), new Near(1e-6));
    }

    [Fact]
    public void Fitted_constants_are_robust_to_measurement_noise()
    {
        (StepConstants found, double error) = StepTimeFit.Of([.. Steps(0.05)]);

        error.ShouldBeInRange(0.01, 0.05);
        found.Compute.ShouldBe(88.4, 4);
        (found.Fixed + found.Weights).ShouldBe(16.9, 0.5);
    }

    [Fact]
    public void The_command_prints_a_section_for_a_scenario()
    {
        string rows = string.Concat(Steps(0).Select(s => string.Create(
            CultureInfo.InvariantCulture, $"{s.Prompt},{s.Done},{s.Decodes},{s.Context},{s.Millis:0.000000}\n")));

        FileAnswer answer = new FitCommand().Run("prompt,done,decodes,context,ms\n" + rows, "steps.csv");

        answer.Text.ShouldNotBeNull().ShouldContain(
            "step: { fixed: 1.7, weights: 15.2, compute: 88.4, token: 42, context: 0.14, mixed: 2.2, attention: 4.1 }");
    }

    [Fact]
    public void Wrong_measurements_are_told_by_line()
    {
        FileAnswer answer = new FitCommand().Run("prompt,done,decodes,context,ms\n0,0,1,10,5\n0,0,x,10,5", "a.csv");

        answer.Text.ShouldBeNull();
        answer.Problems.ShouldHaveSingleItem().ToString()
            .ShouldStartWith("a.csv:3:1: decodes: found 'x'; expected a number");
    }

    private static IEnumerable<MeasuredStep> Steps(double noise)
    {
        var random = new RandomStream(3, "steps", "noise");
        for (int i = 0; i < 200; i++)
        {
            int decodes = random.NextInt(200);
            int prompt = i % 2 == 0 ? 0 : 1 + random.NextInt(2000);
            var step = new MeasuredStep(
                prompt, prompt == 0 ? 0 : random.NextInt(3000), decodes + 1,
                (decodes + 1) * (100 + random.NextInt(900)), 1);
            yield return step with { Millis = StepTimeFit.TimeOf(Truth, step) * (1 + (noise * random.NextNormal())) };
        }
    }

    private sealed class Near(double tolerance) : IEqualityComparer<(double, double, double)>
    {
        public bool Equals((double, double, double) x, (double, double, double) y) =>
            Math.Abs(x.Item1 - y.Item1) + Math.Abs(x.Item2 - y.Item2) + Math.Abs(x.Item3 - y.Item3) < tolerance;

        public int GetHashCode((double, double, double) obj) => 0;
    }
}
