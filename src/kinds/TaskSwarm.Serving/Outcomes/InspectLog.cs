using System.Text.Json;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.Serving.Outcomes;

/// <summary>A log of Inspect: one model on one evaluation.</summary>
internal sealed class InspectLog(string path, OutcomeRows rows, ICollection<string> notes, ColumnChoices choices)
    : EvaluationLog(path, rows, notes)
{
    public static bool Matches(string head) => Array.Exists(
        [["eval", "task_id"], ["eval", "model", "samples", "scores"]],
        (string[] keys) => keys.All(key => head.Contains($"\"{key}\"", StringComparison.Ordinal)));

    protected override void Read(List<JsonElement> values)
    {
        JsonElement log = values.FirstOrDefault();
        JsonElement[] samples = [.. ItemsOf(At(log, "samples")).OrderBy(sample => AmountOf(At(sample, "epoch")))];
        if (!samples.SelectMany(ScoresIn).Any())
        {
            Note("warning: left out, since it has no scored samples");
            return;
        }

        if (TextOf(At(log, "eval", "model")) is not string model)
        {
            throw new InputException(File, "a log without a model", "a log of Inspect with the outcome of each sample");
        }

        string evaluation = At(log, "eval", "task").ToString().Split('/')[^1];
        string scorer = Choose("scorer", samples.SelectMany(ScoresIn).Select(score => score.Name), choices.Right);
        foreach (JsonElement sample in samples)
        {
            int task = Rows.Task($"{evaluation}/{At(sample, "id")}");
            if (!Gives(model, task))
            {
                continue;
            }

            Rows.SetPrompt(task, "input", TextIn(At(sample, "input")));
            Rows.Describe(task, "evaluation", evaluation);
            Describe(task, At(sample, "metadata"));
            Rows.Add(model, task, OutcomeOf(sample, model, scorer));
        }
    }

    /// <summary>An input is a text or a list of messages, whose content is a text or a list of blocks.</summary>
    private static string TextIn(JsonElement input) => input.ValueKind switch
    {
        JsonValueKind.Array => string.Join('\n', ItemsOf(input).Select(TextIn)),
        JsonValueKind.Object => TextIn(At(input, "content")) + At(input, "text"),
        _ => input.ToString(),
    };

    /// <summary>A scorer whose value is a map has a score for each key.</summary>
    private static IEnumerable<(string Name, JsonElement Value, string Answer)> ScoresIn(JsonElement sample)
    {
        foreach (JsonProperty scorer in FieldsOf(At(sample, "scores")))
        {
            JsonElement value = At(scorer.Value, "value");
            string answer = At(scorer.Value, "answer").ToString();
            if (value.ValueKind != JsonValueKind.Object)
            {
                yield return (scorer.Name, value, answer);
            }

            foreach (JsonProperty part in FieldsOf(value))
            {
                yield return ($"{scorer.Name}.{part.Name}", part.Value, answer);
            }
        }
    }

    private RecordedOutcome OutcomeOf(JsonElement sample, string model, string scorer)
    {
        (string? name, JsonElement value, string? answer) = ScoresIn(sample).FirstOrDefault(s => s.Name == scorer);
        bool hasFailed = name is null && At(sample, "error").ValueKind == JsonValueKind.Object;
        Errors += hasFailed ? 1 : 0;

        // P is Inspect's partial credit.
        double? score = value.ToString() == "P" ? 0.5 : ScoreOf(value);
        if (name is not null && score is null && TextOf(value) is not (null or "NaN"))
        {
            throw new InputException(
                File, $"the score {ImportText.Quoted(value.ToString())} of sample {At(sample, "id")}",
                "C, I, P, N, true, false or a number", "outcomes.columns.right can choose another scorer");
        }

        // Other entries are those of graders.
        JsonElement usage = At(sample, "model_usage", model);
        if (usage.ValueKind != JsonValueKind.Object)
        {
            usage = At(sample, "output", "usage");
        }

        double working = AmountOf(At(sample, "working_time"));
        return new RecordedOutcome(
            hasFailed ? 0 : score ?? double.NaN, AmountOf(At(usage, "total_cost")),
            (float)(double.IsNaN(working) ? AmountOf(At(sample, "total_time")) : working),
            (float)InputIn(usage), (float)AmountOf(At(usage, "output_tokens")), AnswerText.BallotOf(answer ?? ""));
    }

    /// <summary>Tokens of a cache are part of the input for some providers; the total tells.</summary>
    private static double InputIn(JsonElement usage)
    {
        double input = AmountOf(At(usage, "input_tokens"));
        double reads = AmountOf(At(usage, "input_tokens_cache_read"));
        double writes = AmountOf(At(usage, "input_tokens_cache_write"));
        bool areApart = AmountOf(At(usage, "total_tokens")) > input + AmountOf(At(usage, "output_tokens"));
        return areApart ? OutcomeCells.InputWith(input, reads, writes) : input;
    }
}
