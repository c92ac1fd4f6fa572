using System.Collections.Immutable;
using System.Text.Json;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.Serving.Outcomes;

/// <summary>What a model costs in US dollars: for each answer, and for each token that it reads or writes. What a list
/// does not state is NaN.</summary>
internal readonly record struct ListedPrice(double PerAnswer, double PerInput, double PerOutput)
{
    /// <summary>NaN if the price is by tokens, and those are not known. A bare total is priced at the mean of the two.
    /// </summary>
    public double Of(RecordedOutcome outcome)
    {
        double byTokens = float.IsNaN(outcome.OutputTokens)
            ? outcome.InputTokens * (PerInput + PerOutput) / 2
            : (outcome.InputTokens * PerInput) + (outcome.OutputTokens * PerOutput);
        return double.IsNaN(byTokens) ? PerAnswer : byTokens;
    }
}

/// <summary>A table with a row for each model, and its price for an answer or for tokens.</summary>
internal sealed class PriceList
{
    private readonly List<(string Model, ListedPrice Price)> _prices = [];

    /// <exception cref="InputException">It is no such table.</exception>
    public PriceList(string file, byte[] content)
    {
        if (ReadByName(content))
        {
            return;
        }

        var problems = new List<Problem>();
        TextTable table = TableFile.Open(file, content, [], problems) ?? throw new InputException(problems);
        string[] titles = [.. table.Names.Select(OutcomeTitles.Fold)];
        int model = Math.Max(0, Array.FindIndex(titles, OutcomeTitles.Models.Contains));
        int Find(string words, params int[] taken) => Enumerable.Range(0, titles.Length).FirstOrDefault(
            c => c != model && !taken.Contains(c) && HasAny(titles[c], words) && !HasAny(titles[c], "cache cached max"),
            -1);
        int input = Find("input prompt");
        int output = Find("output completion out");
        if (input < 0 && output >= 0)
        {
            input = Find("in", output);
        }

        int single = Find("price cost usd dollars per", input, output);
        if ((input < 0 || output < 0) && single < 0)
        {
            throw new InputException(
                file, $"the columns {string.Join(", ", table.Names)}",
                "model with input and output, in US dollars for a million tokens, or model with price, for an answer");
        }

        bool isByTokens = single >= 0 && HasAny(titles[single], "token tokens mtok 1m million");
        foreach (TableRow row in table.Rows)
        {
            double PerToken(int column) => OutcomeCells.DollarsIn(row, column) / TokensIn(titles[column]);
            double each = isByTokens ? PerToken(single) : double.NaN;
            double perAnswer = single < 0 || isByTokens
                ? double.NaN
                : OutcomeCells.DollarsIn(row, single) / AnswersIn(titles[single]);
            double perInput = input < 0 ? each : PerToken(input);
            double perOutput = output < 0 ? each : PerToken(output);
            _prices.Add((row.Cells[model], new ListedPrice(perAnswer, perInput, perOutput)));
        }

        if (problems.Count > 0)
        {
            throw new InputException(problems);
        }
    }

    public IEnumerable<string> Models => _prices.Select(listed => listed.Model);

    /// <summary>The price of a model by its name, or by that without its provider if only one row fits.</summary>
    public ListedPrice? Find(string model)
    {
        static bool EndsIn(string whole, string end) => whole.EndsWith(end, StringComparison.OrdinalIgnoreCase)
            && (whole.Length == end.Length || whole[^(end.Length + 1)] is '/' or ':');
        string provider = model.Split(" prompt ")[0];
        ListedPrice[] Where(Func<string, bool> fits) => [.. _prices.Where(row => fits(row.Model)).Select(r => r.Price)];
        if (Where(name => name.Equals(model, StringComparison.OrdinalIgnoreCase)) is [ListedPrice same, ..])
        {
            return same;
        }

        return Where(name => EndsIn(provider, name) || EndsIn(name, provider)) is [ListedPrice alike] ? alike : null;
    }

    /// <summary>Reads LiteLLM's list, a JSON object with an entry for each model.</summary>
    /// <returns>Whether the content is such a list.</returns>
    private bool ReadByName(byte[] content)
    {
        try
        {
            _prices.AddRange(
                from entry in EvaluationLog.FieldsOf(JsonElement.Parse(content))
                let input = EvaluationLog.AmountOf(EvaluationLog.At(entry.Value, "input_cost_per_token"))
                let output = EvaluationLog.AmountOf(EvaluationLog.At(entry.Value, "output_cost_per_token"))
                where input >= 0 && output >= 0
                select (entry.Name, new ListedPrice(double.NaN, input, output)));
            return _prices.Count > 0;
        }
        catch (JsonException)
        {
            return false;
        }
    }

    private static bool HasAny(string title, string words) => title.Split('_').Intersect(words.Split(' ')).Any();

    private static double AnswersIn(string title) => HasAny(title, "1k 1000 k thousand") ? 1000 : 1;

    /// <summary>The number of tokens that a column's prices are for: a million unless its title says otherwise.
    /// </summary>
    private static double TokensIn(string title)
    {
        if (HasAny(title, "1k 1000 k thousand"))
        {
            return 1000;
        }

        return title.EndsWith("per_token", StringComparison.Ordinal) ? 1 : 1e6;
    }
}
