using Shouldly;
using TaskSwarm.Kernel.Runs;
using Xunit;
using static System.FormattableString;

namespace TaskSwarm.Tests.Kinds.Serving.Sessions;

/// <summary>Compares random graphs without load with their critical paths, prices and chances.</summary>
public sealed class SessionLaws
{
    private const int Sessions = 40;

    /// <summary>Those of <see cref="SessionRuns"/>, with seconds for a token, and dollars for a million.</summary>
    private static readonly (string Name, double Seconds, double Input, double Output, double Quality)[] Models =
        [("fast", 0.01, 1, 2, 0.8), ("middle", 0.02, 2, 4, 0.7), ("slow", 0.05, 10, 30, 0.6)];

    [Fact]
    [Trait("Category", "Long")]
    public void Latency_cost_and_accuracy_follow_from_the_graph()
    {
        double surplus = 0;
        double variance = 0;
        foreach (int seed in LawSeeds.From(1, TestExtent.Of(50, 200)))
        {
            var random = new Random(seed);
            List<Step> steps = DrawSteps(random);
            string all = string.Join(", ", steps.Select((_, i) => $"s{i}"));
            int rounds = random.Next(3) == 0 ? 2 : 1;
            int attempts = rounds == 1 ? random.Next(1, 4) : 1;
            string ending = rounds > 1
                ? "loop: { from: s0, mean: 2, min: 2 }"
                : $"checker: {{ of: s0, falseAccept: 20%, falseReject: 10%, retries: {attempts - 1} }}";
            string text = string.Join(
                ", ", [.. steps.Select(step => step.Text), $"{{ name: end, after: [{all}], takes: 0s, {ending} }}"]);

            RunResult run = SessionRuns.Run(text, $"count: {Sessions}", more: $"seed: {seed}");

            // How often the steps ran is chance, but each time costs the same.
            double passes = run.Metric("sessions.calls.mean") / steps.Sum(step => step.Calls);
            run.Cost().ShouldBe(passes * steps.Sum(s => s.Cost), (passes * steps.Sum(s => s.CostSlack)) + 1e-9, text);
            double failed = 1 - run.Metric("sessions.done.share");
            double passesIfDone = (passes - (failed * attempts)) / (1 - failed);
            run.Latency().ShouldBeInRange(
                passesIfDone * steps.Max(step => step.End), passesIfDone * steps.Max(step => step.LatestEnd), text);

            double first = steps[0].Right;
            double again = (first * 0.1) + ((1 - first) * 0.8);
            double others = steps.Skip(1).Aggregate(1.0, (product, step) => product * step.Right);
            double right = rounds > 1
                ? Math.Pow(first * others, rounds)
                : first * 0.9 * others * (1 - Math.Pow(again, attempts)) / (1 - again);
            surplus += Sessions * (run.Metric("sessions.right.share") - right);
            variance += Sessions * right * (1 - right);
        }

        Math.Abs(surplus).ShouldBeLessThan(3.5 * Math.Sqrt(variance));
    }

    /// <summary>The first step is one call, and all others come after it.</summary>
    private static List<Step> DrawSteps(Random random)
    {
        var steps = new List<Step>();
        for (int i = 0, count = random.Next(1, 7); i < count; i++)
        {
            int[] after = i == 0 ? [] : [.. new[] { random.Next(i), random.Next(i) }.Distinct()];
            Step work = DrawWork(random, i == 0 ? 0 : random.Next(5));
            steps.Add(work with
            {
                Text = $"{{ name: s{i}, after: [{string.Join(", ", after.Select(k => $"s{k}"))}], {work.Text} }}",
                End = work.End + after.Select(k => steps[k].End).DefaultIfEmpty().Max(),
                LatestEnd = work.End + 0.101 + after.Select(k => steps[k].LatestEnd).DefaultIfEmpty().Max(),
            });
        }

        return steps;
    }

    private static Step DrawWork(Random random, int sort)
    {
        int prompt = random.Next(10, 2000);
        int output = random.Next(50, 400);
        string tokens = $"prompt: {prompt}, output: {output}";
        double PriceUntil(int model, double seconds) => ((prompt * Models[model].Input)
            + (Math.Min(output, seconds / Models[model].Seconds) * Models[model].Output)) / 1000;

        int its = random.Next(Models.Length);
        double takes = output * Models[its].Seconds;
        if (sort == 1)
        {
            return new Step(Invariant($"takes: {takes:0.00}s"), takes, Calls: 0, Cost: 0, Right: 1);
        }

        if (sort == 2)
        {
            // The models are listed by speed. A cancelled call may have written two tokens more or less.
            return new Step(
                $"only: [fast, middle, slow], count: 3, first: {its + 1}, {tokens}", takes, Calls: 3,
                Enumerable.Range(0, 3).Sum(model => PriceUntil(model, takes)),
                Models.Take(its + 1).Aggregate(1.0, (product, model) => product * model.Quality), CostSlack: 0.12);
        }

        int calls = sort == 3 ? random.Next(2, 4) : 1;
        return new Step(
            $"only: {Models[its].Name}, count: {calls}, {tokens}", takes, calls, calls * PriceUntil(its, takes),
            Math.Pow(Models[its].Quality, calls));
    }

    private sealed record Step(string Text, double End, int Calls, double Cost, double Right, double CostSlack = 0)
    {
        /// <summary>Its end if each call waits for two steps of the slowest engine.</summary>
        public double LatestEnd { get; init; }
    }
}
