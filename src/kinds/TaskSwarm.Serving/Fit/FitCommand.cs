using TaskSwarm.Scenarios;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;
using TaskSwarm.Serving.Engine;
using static System.FormattableString;

namespace TaskSwarm.Serving.Fit;

/// <summary><c>taskswarm model fit</c>: the constants of a step from a user's own measurements.</summary>
internal sealed class FitCommand : IFileCommand
{
    private const int MaxSteps = 20_000;
    private const string Header = "prompt,done,decodes,context,ms";

    private static readonly string[] Columns = Header.Split(',');

    public string Name => "model fit";

    public string Description => "Fit the time of a step, for instances in scenarios of the kind serving.";

    public string FileDescription =>
        $"Measured steps, one a line, after the line {Header}: tokens of prompts computed, tokens of these prompts "
        + "computed before, sequences that decode, tokens of their contexts, time.";

    public FileAnswer Run(string text, string file)
    {
        var problems = new List<Problem>();
        var steps = new List<MeasuredStep>();
        foreach (TableRow row in TextTable.Open(file, text, problems, Header, Columns)?.Rows.Take(MaxSteps + 1) ?? [])
        {
            double Number(int column) => row.Number(column, InstanceLimits.MaxNumber * 100);
            var step = new MeasuredStep(Number(0), Number(1), Number(2), Number(3), Number(4));
            steps.Add(step);
            if (problems.Count == 0 && (step.Tokens == 0 || step.Millis == 0))
            {
                row.Refuse(step.Tokens == 0 ? 0 : 4, "more than 0, as every step computes a token and takes time");
            }
        }

        if (problems.Count == 0 && steps.Count is < StepTimeFit.Fewest or > MaxSteps)
        {
            problems.Add(new Problem(
                new SourcePlace(file, 1, 1), "file", Invariant($"{steps.Count} steps"),
                Invariant($"{StepTimeFit.Fewest} to {MaxSteps}")));
        }

        return new FileAnswer(problems.Count == 0 ? Answer(steps) : null, problems);
    }

    private static string Answer(List<MeasuredStep> steps)
    {
        (StepConstants c, double error) = StepTimeFit.Of(steps);
        (string Name, double Value)[] constants =
        [
            ("fixed", c.Fixed), ("weights", c.Weights), ("compute", c.Compute), ("token", c.Token),
            ("context", c.Context), ("mixed", c.Mixed), ("attention", c.Attention),
        ];
        string[] unknown = [.. constants.Where(x => x.Value == 0).Select(x => x.Name)];
        return Invariant($"# fitted to {steps.Count} steps; mean error {100 * error:0.0}%\n")
            + (unknown.Length == 0
                ? ""
                : $"# 0, as these steps do not determine it: {string.Join(", ", unknown)}\n"
                    + "# (measure steps of many sizes, with and without prompts, with short and long contexts)\n")
            + $"step: {{ {string.Join(", ", constants.Select(x => Invariant($"{x.Name}: {x.Value:0.####}")))} }}";
    }
}
