using System.Text.RegularExpressions;
using TaskSwarm.App.Runs;
using TaskSwarm.Experiments.Comparison;
using TaskSwarm.Hosting;

namespace TaskSwarm.App.Comparisons;

/// <summary>The warnings of a comparison's runs. Those that differ only in their figures are given once.</summary>
internal static partial class ComparisonWarnings
{
    public const string Title = "Warnings (with the figures of the first such run)";

    /// <summary>A line for each warning, the most frequent first.</summary>
    public static List<string> Lines(ComparisonResult result)
    {
        (string Text, ComparedRun[] Runs, bool AreEqual)[] warnings =
        [
            .. from run in result.All
               from text in run.Warnings
               group (Text: text, Run: run) by Figures().Replace(text, "#") into alike
               orderby alike.Count() descending
               let first = alike.First().Text
               select (first, alike.Select(one => one.Run).Distinct().ToArray(), alike.All(one => one.Text == first)),
        ];

        // The figures of one column must not be taken for those of all.
        string Example(ComparedRun[] runs, bool areEqual) => areEqual || runs.All(run => run.Column == runs[0].Column)
            ? ""
            : $", such as {result.Columns[runs[0].Column].Name}";
        List<string> lines =
        [
            .. warnings.Take(RunSummary.MaxListed)
                .Select(one => $"{Describe(result, one.Runs)}{Example(one.Runs, one.AreEqual)}: {one.Text}"),
        ];
        if (warnings.Length > lines.Count)
        {
            lines.Add($"and {Readable.Count(warnings.Length - lines.Count)} more, which --format json lists");
        }

        return lines;
    }

    private static string Describe(ComparisonResult result, ComparedRun[] runs)
    {
        if (runs.Length == result.All.Count())
        {
            return "all runs";
        }

        string[] columns = [.. runs.DistinctBy(run => run.Column).Select(run => result.Columns[run.Column].Name)];
        return $"{string.Join(", ", ComparisonSummary.First(columns))} "
            + $"({Readable.Count(runs.Length)} of {Readable.Of(columns.Length * result.Seeds.Count, "run")})";
    }

    /// <summary>Numbers that are no part of a name, each with the unit or noun that changes with it.</summary>
    [GeneratedRegex(@"(?<![\w\[-])(\d[\d.,:]*( \p{L}+)? ?)+")]
    private static partial Regex Figures();
}
