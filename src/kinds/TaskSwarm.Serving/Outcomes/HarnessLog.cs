using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.Serving.Outcomes;

/// <summary>
/// The samples that lm-evaluation-harness writes with <c>--log_samples</c>: one model on one evaluation. They name
/// neither, so the file's name gives the evaluation, and the results beside it or else the folder give the model.
/// </summary>
internal sealed partial class HarnessLog(
    string path, OutcomeRows rows, ICollection<string> notes, ColumnChoices choices) : EvaluationLog(path, rows, notes)
{
    private static readonly string[] UsualMetrics = ["acc", "exact_match", "acc_norm", "pass@1", "f1"];

    public static bool Matches(string head) =>
        head.Contains("\"doc_id\"", StringComparison.Ordinal) && head.Contains("\"doc\"", StringComparison.Ordinal);

    /// <summary>The time in a file's name; empty if it has none.</summary>
    public static string StampOf(string path) => FileName().Match(Path.GetFileName(path)).Groups["stamp"].Value;

    protected override void Read(List<JsonElement> values)
    {
        JsonElement[] samples = [.. values.SelectMany(v => v.ValueKind == JsonValueKind.Array ? ItemsOf(v) : [v])];
        Match name = FileName().Match(Path.GetFileName(File));
        string evaluation = name.Success ? name.Groups["evaluation"].Value : InstanceFile.NameOf(File);
        string model = ModelOf(StampOf(File));
        bool hasFilters = samples.DistinctBy(FilterOf).Count() > 1;
        IEnumerable<string> NamesIn(JsonElement sample) =>
            MetricsOf(sample).Select(metric => hasFilters ? $"{metric},{FilterOf(sample)}" : metric);
        string chosen = Choose("metric", samples.SelectMany(NamesIn), choices.Right);
        foreach (JsonElement sample in samples.Where(sample => NamesIn(sample).Contains(chosen)))
        {
            int task = Rows.Task($"{evaluation}/{At(sample, "doc_id")}");
            if (!Gives(model, task))
            {
                continue;
            }

            TakePrompt(task, At(sample, "doc"));
            Rows.Describe(task, "evaluation", evaluation);
            Describe(task, At(sample, "doc"));
            double score = ScoreOf(At(sample, chosen.Split(',')[0])) ?? throw new InputException(
                File, $"no number in {chosen} of sample {At(sample, "doc_id")}", "a score",
                "outcomes.columns.right can choose another metric");
            Rows.Add(model, task, new RecordedOutcome(score, Ballot: AnswerText.BallotOf(AnswerOf(sample))));
        }
    }

    private static string FilterOf(JsonElement sample) => At(sample, "filter").ToString();

    /// <summary>Older versions do not list their metrics.</summary>
    private static IEnumerable<string> MetricsOf(JsonElement sample) =>
        At(sample, "metrics").ValueKind == JsonValueKind.Array
            ? ItemsOf(At(sample, "metrics")).Select(metric => metric.ToString()).OrderBy(Loss().IsMatch)
            : UsualMetrics.Where(metric => At(sample, metric).ValueKind != JsonValueKind.Undefined);

    /// <summary>The text, or among several choices the number of that with the highest log-likelihood.</summary>
    private static string AnswerOf(JsonElement sample)
    {
        JsonElement[] responses = [.. ItemsOf(At(sample, "filtered_resps"))];
        if (responses.Length < 2)
        {
            return responses.FirstOrDefault().ToString();
        }

        static double LikelihoodOf(JsonElement choice) =>
            ScoreOf(ItemsOf(choice).FirstOrDefault()) ?? double.NegativeInfinity;
        int likeliest = responses.Index().MaxBy(choice => LikelihoodOf(choice.Item)).Index;
        return likeliest.ToString(CultureInfo.InvariantCulture);
    }

    private string ModelOf(string stamp)
    {
        string folder = Path.GetDirectoryName(Path.GetFullPath(File))!;

        // With --output_path x.json, the results are called x_STAMP.json, and several models share a folder.
        Match? named = Directory.GetFiles(folder, $"*_{stamp}.json").Where(other => StampOf(other) == "")
            .Order(StringComparer.Ordinal)
            .Select(results => ModelName().Match(InstanceFile.ReadText(results, out _) ?? ""))
            .FirstOrDefault(match => match.Success);
        return named is not null
            ? named.Groups[1].Value
            : Path.GetFileName(folder).Replace("__", "/", StringComparison.Ordinal);
    }

    [GeneratedRegex(@"\Asamples_(?<evaluation>.+)_(?<stamp>\d{4}-\d\d-\d\dT[\d\-:.]*\d)\.jsonl?")]
    private static partial Regex FileName();

    /// <summary>Metrics that say how surprised a model is, not whether it is right.</summary>
    [GeneratedRegex("perplexity|bits_per|brier|likelihood")]
    private static partial Regex Loss();

    [GeneratedRegex("""
        "model_name"\s*:\s*"([^"]+)"
        """)]
    private static partial Regex ModelName();
}
