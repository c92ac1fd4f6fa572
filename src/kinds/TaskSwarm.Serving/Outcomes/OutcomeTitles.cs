using System.Collections.Immutable;
using System.Text.RegularExpressions;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.Serving.Outcomes;

/// <summary>What a column says about an answer.</summary>
internal enum OutcomePart
{
    Score,
    Price,
    InputPrice,
    OutputPrice,
    Time,
    InputTokens,
    OutputTokens,
    ReasoningTokens,

    /// <summary>Tokens from a cache that are part of the input, as OpenAI counts.</summary>
    CachedTokens,

    /// <summary>Tokens from a cache beside the input, as Anthropic counts.</summary>
    CacheReads,
    CacheWrites,
    Tokens,
    Answer,
}

/// <summary>The meaning of a title. Of several titles with one meaning, that with the lowest rank is read. The scale
/// converts its numbers to US dollars or seconds.</summary>
internal readonly record struct TitleMeaning(OutcomePart Part, int Rank, double Scale = 1);

/// <summary>The titles that people and tools give to the columns of outcomes, folded, the surest first.</summary>
internal static partial class OutcomeTitles
{
    public static readonly string[] Models =
        Words("model model_name model_id llm system agent engine provider candidate");

    public static readonly string[] Tasks = Words(
        "task_id instance_id question_id problem_id sample_id doc_id test_id case_id example_id item_id prompt_id "
        + "ticket_id query_id qid id task instance question problem item test case test_case sample example ticket "
        + "idx index prompt query input text");

    /// <summary>Ids often begin anew in each of these.</summary>
    public static readonly string[] Groups =
        Words("dataset benchmark suite eval eval_name split subset subject category");

    public static readonly string[] Prompts =
        Words("prompt question input query problem text problem_statement instruction");

    public static readonly string[] Expected = Words(
        "expected expected_answer expected_output target gold gold_answer reference ground_truth correct_answer "
        + "right_answer true_answer solution label");

    /// <summary>Numbers from 0 to 1 that are about a task, not the scores of a model.</summary>
    public static readonly string[] OfTasks = Words("difficulty hard easy weight level priority complexity");

    /// <summary>Objects of JSON that hold what is known only after an answer.</summary>
    public static readonly string[] Graders =
        Words("grading grade grader grading_result evaluation judge judgement judgment scoring scores");

    /// <summary>Rows and columns that sum up the others.</summary>
    public static readonly string[] Summaries = Words(
        "all any n num count total sum mean average avg accuracy overall oracle best max min majority pass_rate");

    private static readonly (OutcomePart Part, string[] Titles)[] Parts =
    [
        (OutcomePart.Score, Words(
            "correct is_correct right is_right resolved solved passed pass success succeeded ok acc accuracy "
            + "exact_match em score result outcome grade verdict reward status")),
        (OutcomePart.Price, Words(
            "usd cost_usd price_usd usd_cost cost_in_usd total_cost_usd cost price dollars cost_dollars total_cost "
            + "instance_cost api_cost response_cost spend cost_per_call cost_per_request cost_per_task")),
        (OutcomePart.InputPrice, Words("input_cost prompt_cost input_cost_usd prompt_cost_usd")),
        (OutcomePart.OutputPrice, Words("output_cost completion_cost output_cost_usd completion_cost_usd")),
        (OutcomePart.InputTokens, Words("input_tokens prompt_tokens tokens_in in_tokens tokens_input tokens_prompt")),
        (OutcomePart.OutputTokens, Words(
            "output_tokens completion_tokens tokens_out out_tokens tokens_output tokens_completion")),
        (OutcomePart.ReasoningTokens, Words("reasoning_tokens thinking_tokens thoughts_tokens")),
        (OutcomePart.CachedTokens, Words("cached_tokens")),
        (OutcomePart.CacheReads, Words("cache_read_input_tokens cache_read_tokens")),
        (OutcomePart.CacheWrites, Words("cache_creation_input_tokens cache_creation_tokens cache_write_tokens")),
        (OutcomePart.Tokens, Words("total_tokens tokens tokens_total tokens_used")),
        (OutcomePart.Answer, Words(
            "prediction predicted pred predicted_answer model_answer extracted_answer answer choice model_output "
            + "model_response output response completion")),
    ];

    private static readonly string[] Cents = Words("cents cost_cents price_cents");

    private static readonly string[] Currencies = Words("eur euro gbp chf cny rmb jpy inr cad aud credits");

    /// <summary>What tools keep under such names gives an answer away.</summary>
    private static readonly string[] Revealing =
        ["answer", "target", "label", "solution", "expected", "gold", "correct", "reference", "truth", "score"];

    private static readonly string[] Times =
        Words("latency duration elapsed runtime response_time wall_time total_time elapsed_time time");

    private static readonly Dictionary<string, double> TimeUnits = new(StringComparer.Ordinal)
    {
        ["s"] = 1,
        ["sec"] = 1,
        ["secs"] = 1,
        ["seconds"] = 1,
        ["ms"] = 0.001,
        ["msec"] = 0.001,
        ["millis"] = 0.001,
        ["milliseconds"] = 0.001,
        ["min"] = 60,
        ["minutes"] = 60,
    };

    public static string Fold(string title) => TableColumn.Fold(ColumnTitle.Spaced(title));

    public static bool MayReveal(string title) =>
        Revealing.Any(word => title.Contains(word, StringComparison.OrdinalIgnoreCase));

    /// <summary>Whether a column has the right answer or a verdict, beyond much doubt.</summary>
    public static bool Reveals(string title) => Fold(title).Split('_') switch
    {
        ["label"] => false,
        [.., "answer" or "expected"] or ["answer", "key"] or [.., "pass" or "solve" or "success", "rate"] => true,
        var words => Expected.Contains(Fold(title))
            || words.Intersect(["truth", "gold", "solution", "correct", "solved", "passed"]).Any(),
    };

    /// <summary>Names a column whose title has another currency.</summary>
    public static void AssumeDollars(string title, TableMapper mapper)
    {
        if (title.AsSpan().ContainsAny("€£¥₹") || Fold(title).Split('_').Intersect(Currencies).Any())
        {
            mapper.Assume(title, "it is not converted, so USD stands for its currency", "give a budget in the same");
        }
    }

    /// <summary>The seconds in a unit of time; null for another word.</summary>
    public static double? SecondsIn(string unit) => TimeUnits.TryGetValue(unit, out double seconds) ? seconds : null;

    /// <summary>The seconds in the unit that a title ends with; null if it has none.</summary>
    public static double? UnitOf(string title) => SecondsIn(Fold(title).Split('_')[^1]);

    public static TitleMeaning? MeaningOf(string title)
    {
        // JSON keeps tokens in an object of their own.
        string folded = Fold(title).Split("usage_")[^1];
        foreach ((OutcomePart part, string[] titles) in Parts)
        {
            if (Array.IndexOf(titles, folded) is int rank and >= 0)
            {
                return new TitleMeaning(part, rank);
            }
        }

        if (Cents.Contains(folded))
        {
            return new TitleMeaning(OutcomePart.Price, int.MaxValue, 0.01);
        }

        if (PriceOfThousand().IsMatch(folded))
        {
            return new TitleMeaning(OutcomePart.Price, int.MaxValue, 0.001);
        }

        double? unit = UnitOf(title);
        string[] words = folded.Split('_');
        string measure = string.Join('_', words.SkipLast(unit is null ? 0 : 1).Where(word => word != "in"));
        return Times.Contains(measure) || folded is "seconds" or "milliseconds"
            ? new TitleMeaning(OutcomePart.Time, Array.IndexOf(Times, measure), unit ?? 1)
            : null;
    }

    /// <summary>The model and the meaning in a title such as <c>gpt-4o cost</c> or <c>correct_gpt-4o</c>; null if it
    /// has no such form.</summary>
    public static (string Model, TitleMeaning Meaning)? Split(string title)
    {
        char[] marks = ['_', '|', ':', '.', ' ', '-', '/', '(', ')', '[', ']'];
        int[] cuts = [.. Enumerable.Range(1, Math.Max(0, title.Length - 2)).Where(i => marks.Contains(title[i]))];
        IEnumerable<(string Model, string Measure)> readings = cuts.Select(cut => (title[..cut], title[cut..]))
            .Concat(Enumerable.Reverse(cuts).Select(cut => (title[cut..], title[..cut])));
        foreach ((string model, string rest) in readings)
        {
            if (MeaningOf(rest) is TitleMeaning meaning && model.Trim('_', '|', ':', '.', ' ', '-') is [_, ..] name)
            {
                return (name, meaning);
            }
        }

        return null;
    }

    /// <summary>Such as <c>Cost per 1k requests (USD)</c>.</summary>
    [GeneratedRegex(@"\A(cost|price|usd)(_usd)?_(per_)?(1_?k|1_?000|thousand)(_(?!tok)[a-z]+)*\z")]
    private static partial Regex PriceOfThousand();

    private static string[] Words(string text) => text.Split(' ');
}
