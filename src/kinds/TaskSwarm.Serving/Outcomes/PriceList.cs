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
    private const string Thousand = "1k 1000 k thousand";

    private static readonly (string Word, double Count)[] PerTokens =
        [("per-million-tokens", 1e6), ("per-thousand-tokens", 1000), ("per-token", 1)];

    /// <summary>LiteLLM's providers that evaluation tools call otherwise.</summary>
    private static readonly (string OfTool, string Listed)[] Providers =
    [
        ("google", "gemini"), ("grok", "xai"), ("togetherai", "together"), ("azureopenai", "azure"),
        ("azureai", "azure"),
        ("hf", "huggingface"),
    ];

    /// <summary>Only LiteLLM's entries have a provider.</summary>
    private readonly List<(string Model, ListedPrice Price, string Provider)> _prices = [];

    /// <exception cref="InputException">It is no such table.</exception>
    public PriceList(string file, byte[] content, TableMapper mapper)
    {
        if (ReadByName(content))
        {
            return;
        }

        var problems = new List<Problem>();
        TextTable table = mapper.Open(content, problems) ?? throw new InputException(problems);
        string[] titles = [.. table.Names.Select(OutcomeTitles.Fold)];
        mapper.Begin(table.Names, "model", "input", "output", "price");
        int named = Math.Max(0, Array.FindIndex(titles, OutcomeTitles.Models.Contains));
        int model = Math.Max(0, mapper.Choose("model", [named]));
        IEnumerable<int> With(string words, params int[] taken) => Enumerable.Range(0, titles.Length).Where(
            c => c != model && !taken.Contains(c) && HasAny(titles[c], words)
                && !HasAny(titles[c], "cache cached max"));
        int output = mapper.Choose("output", With("output completion out"));
        int input = mapper.Choose(
            "input", With("input prompt").Any() || output < 0 ? With("input prompt") : With("in", output));
        int single = mapper.Choose("price", With("price cost usd dollars per", input, output));
        if ((input < 0 || output < 0) && single < 0)
        {
            throw new InputException(
                file, $"the columns {string.Join(", ", table.Names)}",
                "model with input and output, in US dollars for a million tokens, or model with price, for an answer");
        }

        double? stated = TokensInColumn(table, Array.IndexOf(titles, "unit"));
        double TokensOf(int column) =>
            column < 0 ? double.NaN : mapper.ChooseUnit(column, TokensIn(titles[column]) ?? stated, PerTokens);
        double inputs = TokensOf(input);
        double outputs = TokensOf(output);
        (double answers, double tokens) =
            single < 0 ? (double.NaN, double.NaN) : UnitOfPrice(mapper, single, titles[single]);
        double DollarsIn(TableRow row, int column) =>
            OutcomeCells.DollarsIn(row, column) / (HasAny(titles[column], "cent cents ct") ? 100 : 1);
        foreach (int column in new[] { input, output, single }.Where(column => column >= 0))
        {
            OutcomeTitles.AssumeDollars(table.Names[column], mapper);
        }

        foreach (TableRow row in table.Rows)
        {
            double price = single < 0 ? double.NaN : DollarsIn(row, single);
            double perInput = input < 0 ? price / tokens : DollarsIn(row, input) / inputs;
            double perOutput = output < 0 ? price / tokens : DollarsIn(row, output) / outputs;
            _prices.Add((row.Cells[model], new ListedPrice(price / answers, perInput, perOutput), ""));
        }

        if (problems.Count > 0)
        {
            throw new InputException(problems);
        }
    }

    public IEnumerable<string> Models => _prices.Select(listed => listed.Model);

    /// <summary>The row of a model: that with its name, that of its provider, that whose name its own ends in, that
    /// of the maker that it is named after, or the only one that ends in its name.</summary>
    public (string Model, ListedPrice Price)? Find(string model)
    {
        string name = model.Split(" prompt ")[0];
        string ofMaker = $"{name.Split('-')[0]}/{name}";
        (string Model, ListedPrice Price)?[] Where(Func<string, string, bool> fits) =>
        [
            .. _prices.Where(row => fits(row.Model, row.Provider)).OrderByDescending(row => row.Model.Length)
                .Select(row => (row.Model, row.Price)),
        ];
        return Where((listed, _) => listed.Equals(model, StringComparison.OrdinalIgnoreCase)).FirstOrDefault()
            ?? Where((listed, provider) => IsOfProvider(name, listed, provider)).FirstOrDefault()
            ?? Where((listed, _) => EndsIn(name, listed)).FirstOrDefault()
            ?? Where((listed, provider) => IsOfProvider(ofMaker, listed, provider)).FirstOrDefault()
            ?? (Where((listed, _) => EndsIn(listed, name)) is [var only] ? only : null);
    }

    /// <summary>The names under which providers offer a model.</summary>
    public string[] OffersOf(string model) => [.. Models.Where(listed => EndsIn(listed, model.Split('/', ':')[^1]))];

    private static bool EndsIn(string whole, string end) => whole.EndsWith(end, StringComparison.OrdinalIgnoreCase)
        && (whole.Length == end.Length || whole[^(end.Length + 1)] is '/' or ':');

    /// <summary>Whether a name such as <c>openai:chat:gpt-4.1</c> has the provider and the model of an entry.</summary>
    private static bool IsOfProvider(string name, string listed, string provider)
    {
        string company = provider.Split('_', '-')[0];
        string bare = listed.Split('/', 2) is [var first, var rest] && first.Split('_')[0] == company ? rest : listed;
        return company != "" && EndsIn(name, bare) && name[..^bare.Length].Split('/', ':', '_')
            .Any(word => word == company || Providers.Contains((word, company)));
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
                let provider = EvaluationLog.At(entry.Value, "litellm_provider").ToString()
                select (entry.Name, new ListedPrice(double.NaN, input, output), provider));
            return _prices.Count > 0;
        }
        catch (JsonException)
        {
            return false;
        }
    }

    private static bool HasAny(string title, string words) => title.Split('_').Intersect(words.Split(' ')).Any();

    /// <summary>The answers or the tokens that a single price is for; NaN for the other.</summary>
    private static (double Answers, double Tokens) UnitOfPrice(TableMapper mapper, int column, string title)
    {
        if (HasAny(title, "token tokens mtok 1m million"))
        {
            return (double.NaN, mapper.ChooseUnit(column, TokensIn(title), PerTokens));
        }

        double? stated = HasAny(title, "answer call request task query") ? 1 : null;
        double count = mapper.ChooseUnit(
            column, HasAny(title, Thousand) ? 1000 : stated,
            ("per-answer", 1), ("per-thousand-answers", 1000), PerTokens[0]);
        return count == PerTokens[0].Count ? (double.NaN, count) : (count, double.NaN);
    }

    /// <summary>The number of tokens that a column's prices are for; null if its title does not say.</summary>
    private static double? TokensIn(string title) => title switch
    {
        _ when HasAny(title, Thousand) => 1000,
        _ when title.EndsWith("per_token", StringComparison.Ordinal) => 1,
        _ => HasAny(title, "1m m mtok million mio") ? 1e6 : null,
    };

    /// <summary>The same by a column of units; null if there is none, or if its rows differ.</summary>
    private static double? TokensInColumn(TextTable table, int column) =>
        column >= 0 && table.Rows.Select(row => row.Cells[column]).Distinct().ToArray() is [var unit]
            ? TokensIn(TableColumn.Fold(unit))
            : null;
}
