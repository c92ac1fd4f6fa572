using System.Text.Json;
using TaskSwarm.Scenarios.Import;
using static System.FormattableString;

namespace TaskSwarm.Serving.Outcomes;

/// <summary>The results of <c>promptfoo eval --output</c>, as JSON or JSON Lines. Each provider is a model, once for
/// each prompt if there are several.</summary>
internal sealed class PromptfooLog(string path, OutcomeRows rows, ICollection<string> notes, ColumnChoices choices)
    : EvaluationLog(path, rows, notes)
{
    /// <summary>The <c>failureReason</c> of a result for which the provider or an assertion threw.</summary>
    private const int ErrorReason = 2;

    public static bool Matches(string head) =>
        head.Contains("\"evalId\"", StringComparison.Ordinal)
        || head.Contains("\"promptIdx\"", StringComparison.Ordinal)
        || head.Contains("\"gradingResult\"", StringComparison.Ordinal)
        || head.Contains("\"testPassCount\"", StringComparison.Ordinal);

    protected override void Read(List<JsonElement> values)
    {
        JsonElement[] results = [.. values.SelectMany(ResultsIn)];
        if (results.Length == 0)
        {
            throw new InputException(File, "no results", "the output of promptfoo eval --output results.json");
        }

        string[] prompts = [.. results.Select(PromptOf).Distinct().Order(StringComparer.Ordinal)];
        bool isTriedTwice = results.GroupBy(ProviderOf).Any(own => own.DistinctBy(PromptOf).Count() > 1);
        string? score = choices.Right is null ? null : Choose("score", results.SelectMany(ScoresIn), choices.Right);
        foreach (JsonElement result in results)
        {
            int task = Rows.Task(TaskOf(result));
            string variant = isTriedTwice ? Invariant($" prompt {Array.IndexOf(prompts, PromptOf(result)) + 1}") : "";
            string model = ProviderOf(result) + variant;
            if (!Gives(model, task))
            {
                continue;
            }

            TakePrompt(task, At(result, "vars"));
            Describe(task, At(result, "testCase", "metadata"));
            Describe(task, At(result, "vars"));
            Rows.Add(model, task, OutcomeOf(result, score));
        }

        if (isTriedTwice)
        {
            Note($"each provider is a model for each prompt: {string.Join("; ", prompts.Select(NumberedPrompt))}");
        }
    }

    private static string NumberedPrompt(string prompt, int index) =>
        Invariant($"{index + 1} is {ImportText.Quoted(prompt[..Math.Min(prompt.Length, 40)])}");

    private static IEnumerable<JsonElement> ResultsIn(JsonElement value) =>
        At(value, "provider").ValueKind == JsonValueKind.Undefined
            ? ItemsOf(At(value, "results", "results")).Concat(ItemsOf(At(value, "results")))
            : [value];

    private static IEnumerable<string> ScoresIn(JsonElement result) =>
        FieldsOf(At(result, "namedScores")).Select(named => named.Name).Prepend("score").Prepend("success");

    private static string ProviderOf(JsonElement result) =>
        TextOf(At(result, "provider", "label")) ?? TextOf(At(result, "provider", "id"))
        ?? At(result, "provider").ToString();

    private static string PromptOf(JsonElement result) =>
        TextOf(At(result, "prompt", "label")) ?? TextOf(At(result, "prompt", "display"))
        ?? At(result, "promptId").ToString();

    /// <summary>A test is known by its variables, which also match between files and repetitions.</summary>
    private static string TaskOf(JsonElement result)
    {
        IEnumerable<string> variables = FieldsOf(At(result, "vars")).Concat(FieldsOf(At(result, "testCase", "vars")))
            .Select(variable => $"{variable.Name}={variable.Value}").Distinct().Order(StringComparer.Ordinal);
        string? description = TextOf(At(result, "testCase", "description"));
        string key = string.Join(", ", variables.Prepend(description).OfType<string>());
        return key.Length > 0 ? key : $"test-{At(result, "testIdx")}";
    }

    private RecordedOutcome OutcomeOf(JsonElement result, string? score)
    {
        Errors += AmountOf(At(result, "failureReason")) == ErrorReason ? 1 : 0;
        JsonElement verdict = score is null or "success" or "score"
            ? At(result, score ?? "success")
            : At(result, "namedScores", score);
        JsonElement response = At(result, "response");
        JsonElement usage = At(response, "tokenUsage");
        double input = AmountOf(At(usage, "prompt"));
        double output = AmountOf(At(usage, "completion"));

        // Some providers count reasoning as part of the completion, and others beside it.
        double reasoning = AmountOf(At(usage, "completionDetails", "reasoning"));
        output += reasoning > output || AmountOf(At(usage, "total")) >= input + output + reasoning ? reasoning : 0;
        if (input + output is not > 0)
        {
            input = AmountOf(At(usage, "total"));
            output = double.NaN;
        }

        double usd = AmountOf(At(result, "cost"));
        double seconds = AmountOf(At(result, "latencyMs")) / 1000;
        if (At(response, "cached").ValueKind == JsonValueKind.True)
        {
            // The latency of a cached answer is that of the cache, and its cost may be.
            seconds = double.NaN;
            if (usd == 0)
            {
                usd = double.NaN;
            }
        }

        int ballot = AnswerText.BallotOf(At(response, "output").ToString());
        return new RecordedOutcome(ScoreOf(verdict) ?? 0, usd, (float)seconds, (float)input, (float)output, ballot);
    }
}
