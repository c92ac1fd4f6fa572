using System.Globalization;
using System.Text.Json.Serialization;
using System.Text.RegularExpressions;
using TaskSwarm.Scenarios.Format;
using static System.FormattableString;

namespace TaskSwarm.Experiments.Sweeps;

/// <summary>A setting of the scenario that a sweep varies, such as <c>faults[0].at</c>.</summary>
[JsonDerivedType(typeof(ListedParameter), "list")]
[JsonDerivedType(typeof(RangeParameter), "range")]
internal abstract record SweepParameter(string Path)
{
    public virtual bool IsFixed => false;

    /// <summary>The value at a position in [0, 1). Equal intervals hold equally many values.</summary>
    public abstract string At(decimal position);

    /// <summary>The value at a level in [0, 1], from the first or lowest value to the last or highest.</summary>
    public abstract string AtLevel(decimal level);

    /// <summary>The level of a value; the inverse of <see cref="AtLevel"/>.</summary>
    public abstract double LevelOf(string value);

    /// <summary>The values in a grid; a range has <paramref name="steps"/> of them, at least 2.</summary>
    public abstract IReadOnlyList<string> Grid(int steps);
}

/// <summary>A parameter with distinct values, at least one.</summary>
internal sealed record ListedParameter(string Path, IReadOnlyList<string> Values) : SweepParameter(Path)
{
    public override bool IsFixed => Values.Count == 1;

    /// <summary>Parses <c>path=a,b,c</c>. Commas inside brackets, braces and quotes do not separate values.</summary>
    /// <returns>The parameter; null if there is no equals sign.</returns>
    public static ListedParameter? Parse(string assignment)
    {
        int equals = assignment.IndexOf('=', StringComparison.Ordinal);
        if (equals < 1)
        {
            return null;
        }

        var values = new List<string>();
        int from = equals + 1;
        int depth = 0;
        char quote = '\0';
        for (int i = equals + 1; i < assignment.Length; i++)
        {
            char c = assignment[i];
            if (quote != '\0')
            {
                if (c == quote)
                {
                    quote = '\0';
                }

                continue;
            }

            quote = c is '"' or '\'' ? c : '\0';
            depth += c switch
            {
                '[' or '{' => 1,
                ']' or '}' => -1,
                _ => 0,
            };
            if (c == ',' && depth == 0)
            {
                values.Add(assignment[from..i]);
                from = i + 1;
            }
        }

        values.Add(assignment[from..]);
        return new ListedParameter(assignment[..equals], [.. values.Select(v => v.Trim()).Distinct()]);
    }

    public override string At(decimal position) => Values[(int)(position * Values.Count)];

    public override string AtLevel(decimal level) => Values[(int)decimal.Round(level * (Values.Count - 1))];

    public override double LevelOf(string value) =>
        Enumerable.Range(0, Values.Count).First(i => Values[i] == value) / (double)Math.Max(1, Values.Count - 1);

    public override IReadOnlyList<string> Grid(int steps) => Values;
}

/// <summary>A parameter that takes any number, or any whole one, from <c>Low</c> to a greater <c>High</c>. Its unit may
/// be empty.</summary>
internal sealed partial record RangeParameter(string Path, decimal Low, decimal High, string Unit, bool IsWhole)
    : SweepParameter(Path)
{
    /// <summary>A description of valid texts.</summary>
    public const string Expected =
        "path=LOW..HIGH, LOW below HIGH and both in the same unit, such as faults[0].at=10s..90s";

    /// <summary>Maximum number of decimal places. Times and bytes are counted in whole microseconds and bytes, of which
    /// the last place must be a multiple.</summary>
    private static readonly SortedDictionary<string, int> MaxDecimals = new(StringComparer.Ordinal)
    {
        ["us"] = 0,
        ["ms"] = 3,
        ["s"] = 6,
        ["min"] = 7,
        ["m"] = 7,
        ["h"] = 8,
        ["d"] = 8,
        ["B"] = 0,
        ["kB"] = 3,
        ["MB"] = 6,
        ["GB"] = 9,
    };

    /// <summary>Values are rounded to the first decimal place whose unit is at most this part of the range.</summary>
    private const decimal Resolution = 0.0001m;

    /// <summary>Units whose quantities are counted in whole numbers.</summary>
    private static readonly string[] WholeUnits = ["", "us", "B"];

    /// <summary>Stands for the unit of seconds that are written as in <c>0:30..1:15</c>. The values keep that form,
    /// since only their field knows whether they are durations or clock times.</summary>
    private const string Clock = ":";

    private decimal Span => High - Low;

    /// <summary>Parses <c>path=10s..90s</c>. A range between whole numbers without unit, as in <c>count=5..50</c>, has
    /// only whole values; <c>5.0..50</c> has all. Null if the text is invalid.</summary>
    public static RangeParameter? Parse(string assignment)
    {
        if (assignment.Split('=', 2) is [[_, ..] path, var range]
            && range.Split("..", StringSplitOptions.TrimEntries) is [var first, var last]
            && SecondsOf(first) is { } from && SecondsOf(last) is { } to)
        {
            return from < to ? new RangeParameter(path, from, to, Clock, IsWhole: true) : null;
        }

        Match match = Pattern().Match(assignment);
        string unit = match.Groups["unit"].Value.Trim();
        string lowUnit = match.Groups["lowUnit"].Value.Trim();
        string low = match.Groups["low"].Value;
        string high = match.Groups["high"].Value;
        if (!match.Success || (lowUnit.Length > 0 && lowUnit != unit))
        {
            return null;
        }

        var parameter = new RangeParameter(
            match.Groups["path"].Value, decimal.Parse(low, CultureInfo.InvariantCulture),
            decimal.Parse(high, CultureInfo.InvariantCulture), unit,
            WholeUnits.Contains(unit) && !(low + high).Contains('.', StringComparison.Ordinal));
        return parameter.Low < parameter.High ? parameter : null;
    }

    public override string At(decimal position) =>
        Write(IsWhole ? Low + decimal.Floor(position * (Span + 1)) : Low + (position * Span));

    public override string AtLevel(decimal level) => Write(Low + (level * Span));

    public override double LevelOf(string value) => (double)((NumberOf(value) - Low) / Span);

    public override IReadOnlyList<string> Grid(int steps) =>
        [.. Enumerable.Range(0, steps).Select(i => AtLevel(i / (steps - 1m))).Distinct()];

    private static decimal? SecondsOf(string clock) => (decimal?)ClockDurations.Parse(clock)?.Seconds;

    private static string ClockOf(int seconds) => seconds % 60 == 0
        ? Invariant($"{seconds / 3600}:{seconds / 60 % 60:00}")
        : Invariant($"{seconds / 3600}:{seconds / 60 % 60:00}:{seconds % 60:00}");

    private decimal NumberOf(string value) =>
        SecondsOf(value) ?? decimal.Parse(value[..^Unit.Length], CultureInfo.InvariantCulture);

    private string Write(decimal value)
    {
        if (Unit == Clock)
        {
            return ClockOf((int)decimal.Round(value));
        }

        int decimals = 0;
        int max = IsWhole ? 0 : MaxDecimals.GetValueOrDefault(Unit, 12);
        for (decimal place = 1; place > Span * Resolution && decimals < max; place /= 10)
        {
            decimals++;
        }

        return Math.Clamp(decimal.Round(value, decimals), Low, High)
            .ToString("0.############", CultureInfo.InvariantCulture) + Unit;
    }

    [GeneratedRegex(
        @"\A(?<path>[^=]+)=\s*(?<low>-?[0-9]{1,15}(?:\.[0-9]{1,12})?)(?<lowUnit>[^.]*?)"
        + @"\.\.\s*(?<high>-?[0-9]{1,15}(?:\.[0-9]{1,12})?)(?<unit>[^.]*)\z")]
    private static partial Regex Pattern();
}
