using System.Globalization;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.Serving.Outcomes;

/// <summary>The columns that hold the parts of one outcome, and how their cells are read.</summary>
internal sealed class OutcomeCells
{
    private const double Largest = 1e9;

    private static readonly HashSet<string> Right = Words(
        "true t yes y pass passed correct c right success succeeded ok resolved solved wahr ja ✓ ✔ ✅");

    private static readonly HashSet<string> Wrong = Words(
        "false f no n fail failed failure incorrect i wrong error timeout unresolved unsolved falsch nein ✗ ✘ ❌");

    private static readonly HashSet<string> Unknown = Words("nan na n/a null none #n/a - ?");

    private readonly Dictionary<OutcomePart, PartColumn> _parts = [];

    public IEnumerable<(int Column, TitleMeaning Meaning)> Parts => _parts.Values.Select(p => (p.Column, p.Meaning));

    /// <summary>Whether tokens of reasoning are apart from those of the output, which usually include them.</summary>
    public bool AddsReasoning { get; private set; }

    public int? ColumnOf(OutcomePart part) => _parts.TryGetValue(part, out PartColumn found)
        ? found.Column
        : null;

    /// <summary>Takes a column, unless one with a surer title has the same meaning.</summary>
    public void Offer(int column, TitleMeaning meaning)
    {
        if (!_parts.TryGetValue(meaning.Part, out PartColumn known) || meaning.Rank < known.Meaning.Rank)
        {
            _parts[meaning.Part] = new PartColumn(column, meaning);
        }
    }

    /// <summary>Finds out from some rows how tokens are counted.</summary>
    public void Study(IEnumerable<TableRow> sample) => AddsReasoning = sample.Any(
        row => TokensIn(row, OutcomePart.ReasoningTokens) > TokensIn(row, OutcomePart.OutputTokens));

    /// <summary>The tokens of input that cost as much as a request with a cache, at Anthropic's rates.</summary>
    public static double InputWith(double input, double reads, double writes)
    {
        const double ReadRate = 0.1;
        const double WriteRate = 1.25;
        return input + (ReadRate * OrZero(reads)) + (WriteRate * OrZero(writes));
    }

    public static double OrZero(double amount) => double.IsNaN(amount) ? 0 : amount;

    public static bool IsEmpty(string cell) => cell.Length == 0 || Unknown.Contains(cell);

    /// <summary>1 or 0 for a word such as <c>pass</c> or <c>no</c>; null for any other text.</summary>
    public static double? ScoreOfWord(string word)
    {
        // So promptfoo begins each cell of its table.
        if (word is ['[', ..] && word.IndexOf(']', StringComparison.Ordinal) is int end and > 1)
        {
            word = word[1..end];
        }

        if (Right.Contains(word))
        {
            return 1;
        }

        return Wrong.Contains(word) ? 0 : null;
    }

    /// <summary>The score in a cell; null if it holds none.</summary>
    public static double? ScoreIn(TextTable table, string cell) => cell.EndsWith('%')
        ? NumberIn(table, cell[..^1].TrimEnd()) / 100
        : ScoreOfWord(cell) ?? NumberIn(table, cell);

    /// <summary>An amount in a cell, which may have a dollar sign; NaN if it is empty. Reports any other text.
    /// </summary>
    public static double DollarsIn(TableRow row, int column)
    {
        string bare = row.Cells[column].Replace("USD", "", StringComparison.OrdinalIgnoreCase).Trim('$', ' ');
        return AmountIn(row, column, bare, "US dollars, such as 0.012");
    }

    /// <summary>Reads an outcome, and reports the cells that make no sense. Without a score, an answer is right if it
    /// is the expected one.</summary>
    public RecordedOutcome Read(TableRow row, string? expected)
    {
        string answer = ColumnOf(OutcomePart.Answer) is int column ? row.Cells[column] : "";
        double input = TokensIn(row, OutcomePart.InputTokens);
        double output = TokensIn(row, OutcomePart.OutputTokens);
        double reads = TokensIn(row, OutcomePart.CacheReads);
        double writes = TokensIn(row, OutcomePart.CacheWrites);
        double all = TokensIn(row, OutcomePart.Tokens) - OrZero(reads) - OrZero(writes);
        double reasoning = TokensIn(row, OutcomePart.ReasoningTokens);
        output += AddsReasoning && reasoning > 0 ? reasoning : 0;
        if (double.IsNaN(input) && double.IsNaN(output))
        {
            // Prices of the two differ, so that is noted where tokens are priced.
            input = all;
        }
        else if (double.IsNaN(input + output) || all > input + output)
        {
            // What a total has beyond both is reasoning, which costs as much as output.
            if (double.IsNaN(input))
            {
                input = all - output;
            }

            output = all - input;
        }

        double usd = ColumnOf(OutcomePart.Price) is null
            ? PriceIn(row, OutcomePart.InputPrice) + PriceIn(row, OutcomePart.OutputPrice)
            : PriceIn(row, OutcomePart.Price);
        return new RecordedOutcome(
            ScoreOf(row, answer, expected), usd, (float)SecondsIn(row), (float)InputWith(input, reads, writes),
            (float)output, AnswerText.BallotOf(answer));
    }

    private static HashSet<string> Words(string text) => new(text.Split(' '), StringComparer.OrdinalIgnoreCase);

    /// <summary>Prices have many decimals, so a single point or comma is a decimal mark unless the table shows
    /// otherwise.</summary>
    private static double? NumberIn(TextTable table, string cell)
    {
        if (cell.Contains(',', StringComparison.Ordinal))
        {
            string withPoint = cell.Replace(',', '.');
            return table.NumberIn(cell, isWhole: false) ?? (table.Separator == ";" ? PlainNumberIn(withPoint) : null);
        }

        return PlainNumberIn(cell);
    }

    private static double? PlainNumberIn(string cell) =>
        double.TryParse(cell, NumberStyles.Float, CultureInfo.InvariantCulture, out double x) && double.IsFinite(x)
            ? x
            : null;

    private static double AmountIn(TableRow row, int column, string text, string expected)
    {
        if (IsEmpty(text))
        {
            return double.NaN;
        }

        if (NumberIn(row.Table, text) is double amount and >= 0 and <= Largest)
        {
            return amount;
        }

        bool isAmbiguous = TableLocale.IsNumberInTwoWays(text);
        row.Refuse(column, isAmbiguous ? "a number with a decimal point, and no separator of thousands" : expected);
        return double.NaN;
    }

    private double ScoreOf(TableRow row, string answer, string? expected)
    {
        if (ColumnOf(OutcomePart.Score) is not int column)
        {
            return answer.Length == 0 ? double.NaN : Convert.ToDouble(AnswerText.AreSame(answer, expected!));
        }

        if (IsEmpty(row.Cells[column]))
        {
            return double.NaN;
        }

        double? score = ScoreIn(row.Table, row.Cells[column]);
        if (score is null)
        {
            row.Refuse(column, "1 or 0, true or false, pass or fail, or a score");
        }

        return score ?? 0;
    }

    private double PriceIn(TableRow row, OutcomePart part) =>
        _parts.TryGetValue(part, out PartColumn price)
            ? DollarsIn(row, price.Column) * price.Meaning.Scale
            : double.NaN;

    private double TokensIn(TableRow row, OutcomePart part) =>
        ColumnOf(part) is int column && !IsEmpty(row.Cells[column]) ? row.Whole(column, (int)Largest) : double.NaN;

    private double SecondsIn(TableRow row)
    {
        if (!_parts.TryGetValue(OutcomePart.Time, out PartColumn time))
        {
            return double.NaN;
        }

        string cell = row.Cells[time.Column];

        // So pandas and Python write a duration.
        string clock = cell.Replace(" days ", ".", StringComparison.Ordinal);
        if (clock.Count(c => c == ':') == 2
            && TimeSpan.TryParse(clock, CultureInfo.InvariantCulture, out TimeSpan span))
        {
            return span.TotalSeconds;
        }

        int end = cell.AsSpan().LastIndexOfAnyInRange('0', '9') + 1;
        double? unit = end == cell.Length ? null : OutcomeTitles.SecondsIn(cell[end..].Trim());
        const string Expected = "a time such as 1.5 or 800ms; if it is none, set outcomes.columns.time=none";
        return AmountIn(row, time.Column, unit is null ? cell : cell[..end], Expected) * (unit ?? time.Meaning.Scale);
    }

    private readonly record struct PartColumn(int Column, TitleMeaning Meaning);
}
