using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using TaskSwarm.Scenarios.Format;
using static System.FormattableString;

namespace TaskSwarm.Scenarios.Import;

/// <summary>Reads the cells of one column. What a cell leaves open is decided by the user, the title or the other
/// cells, in this order; failing that, it is a question.</summary>
/// <param name="table">Its table.</param>
/// <param name="place">Its place there.</param>
/// <param name="column">Its meaning.</param>
/// <param name="how">What the user has said: a unit, one of <see cref="Forms"/>, or <c>word=meaning</c>.</param>
public sealed partial class ColumnReader(TableReading table, int place, TableColumn column, string[] how)
{
    private const double MaxNumber = 1e12;
    private const double MinGridMetres = 10_000;
    private const string UnitExpected = "a unit for these numbers";

    /// <summary>Few enough for the errors of all columns to be listed.</summary>
    private const int MaxErrors = 3;

    private static readonly string[] Forms =
        ["decimal-comma", "decimal-point", "day-first", "month-first", "lon-lat", "lat-lon", ClockCell.AsClock, "skip"];

    private int _errors;
    private bool _mayHaveThousands;
    private double? _median;
    private bool? _isYesOrNo;
    private string? _expected;
    private string[] _answers = [];

    /// <summary>The index of the column in its table.</summary>
    public int Place => place;

    /// <summary>What the column means.</summary>
    public TableColumn Column => column;

    /// <summary>Its title as it is written, on one line.</summary>
    public string Title => table.Table.Names[place].ReplaceLineEndings(" ");

    /// <summary>The cells that have a value.</summary>
    public IEnumerable<string> Cells => table.Rows.Select(TextIn).Where(text => text != "");

    /// <summary>Whether a cell that cannot be read is passed over with a warning, since the column may well mean
    /// something else.</summary>
    internal bool IsGuessed { get; init; }

    /// <summary>A hint that says how the user can leave the column out.</summary>
    public string LeaveOut => $"{table.Option(column.Key, "")} leaves the column out";

    /// <summary>The unit that the user or the title gives; null if neither does.</summary>
    public string? StatedUnit => how.Select(ColumnTitle.Fold).Append(table.Titles[place].Unit)
        .FirstOrDefault(word => column.SizeOf(word) is not null || (word == ClockCell.AsClock && column.HasClocks));

    /// <summary>Whether it has times of day in no certain unit: opening hours may be written as on a clock.</summary>
    internal bool HasOpenClocks =>
        column.HasClocks && (StatedUnit is not { } unit || (how is [] && column.SizeOf(unit) == 60));

    /// <summary>The unit of bare numbers; empty if they have none or it is open.</summary>
    public string Unit => field ??= (HasOpenClocks
        ? table.ClockUnit
        : StatedUnit ?? GridUnit ?? UsualUnit) ?? "";

    /// <summary>Whether its first cells are what the meaning needs.</summary>
    internal bool IsPlausible => column.IsKey
        ? Cells.Distinct().Count() == Cells.Count()
        : Cells.Take(TextTable.TitleRows).Any(cell => (column.HasClocks && ClockCell.NumbersIn(cell).Length > 0)
            || Value(cell) is not null || _answers.Length > 0);

    private string? UsualUnit => column.BareUnit is { } usual ? usual(Median) : column.Units.FirstOrDefault();

    /// <summary>National grids count metres, and no other unit gives numbers as large as theirs.</summary>
    private string? GridUnit =>
        column.Form == CellForm.Metres && GridAxis().IsMatch(Title) && Median >= MinGridMetres ? "m" : null;

    private bool IsYesOrNo => _isYesOrNo ??= Cells.All(YesOrNo().IsMatch)
        && (table.Titles[place].Match(column, []) is null || Cells.Any(cell => cell.Length > 1));

    private double Median => _median ??=
        Cells.Select(AsRead).OfType<double>().Where(x => x != 0).Order().ToArray() is [_, ..] all
            ? all[(all.Length - 1) / 2]
            : 0;

    private WritingHabits Habits => field ??= new(
        Either(0) ?? (column.Form == CellForm.Any ? table.Table.Habits.HasDecimalComma : HasDecimalComma()),
        Either(2) ?? (Cells.Any(WritingHabits.IsDateInAnyOrder) ? table.Table.Habits.HasDayFirst : null));

    /// <summary>The number in a cell and its folded unit, which may be empty.</summary>
    public static (string Number, string Unit) Split(string cell) =>
        !(cell is [>= '0' and <= '9', ..] && !cell.Any(c => c is > '9' or '$'))
        && WithUnit().Match(cell) is { Success: true } both
            ? (both.Groups[2].Value, ColumnTitle.Fold(both.Groups[1].Value + both.Groups[3].Value))
            : (cell, "");

    /// <summary>A number that is written without thousands, so that a comma and a point mean the same.</summary>
    public static double? NumberOf(string text) => double.TryParse(
        text.Replace(',', '.').Replace('−', '-'), NumberStyles.Float, CultureInfo.InvariantCulture, out double value)
        && double.IsFinite(value) ? value : null;

    /// <summary>Reports what the user has said of it, or its title says, if that does not fit its meaning.</summary>
    internal void CheckChoice()
    {
        string unit = table.Titles[place].Unit is [_, ..] known ? known : Bracketed().Match(Title).Value;
        if (Array.Find(how, word => !Forms.Contains(word) && !word.Contains('=', StringComparison.Ordinal)
            && column.SizeOf(ColumnTitle.Fold(word)) is null) is { } unknown)
        {
            table.Ask(
                Title, $"\"{unknown}\"", $"a unit of {column.Key}, WORD=MEANING, {string.Join(", ", Forms)}", null);
        }
        else if (how is [] && column.Form == CellForm.Time && Rate().IsMatch(Title))
        {
            table.Ask(Title, "a rate", "the time that one takes", LeaveOut);
        }
        else if (StatedUnit is null && unit.Length > 1 && !column.HasClocks
            && column.Units is [not ("pcs" or "eur") and var own])
        {
            table.Ask(Title, $"the unit {unit}", Quantity.Of(TableColumn.Fold(own))!.Name,
                $"say {With(own)}, or another unit in its place");
        }
        else if (StatedUnit is null && column.Units is ["eur"] && Quantity.Of(unit) == Quantity.Length
            && !column.Known().Any(name => name.Key.EndsWith(unit, StringComparison.Ordinal)))
        {
            table.Ask(Title, $"a price by the {unit}", column.Key, AnswersForPriceBy(unit));
        }
    }

    /// <summary>Forgets what it has concluded from rows that have been skipped since.</summary>
    internal ColumnReader Anew() => new(table, place, column, how) { IsGuessed = IsGuessed };

    internal ColumnReader AsOptional() =>
        new(table, place, column with { IsRequired = false }, how) { IsGuessed = IsGuessed };

    /// <summary>Says how a number such as <c>1.200</c> was read, unless the user or the column has settled it.
    /// </summary>
    internal string? NoteOnMarks()
    {
        if (column.Form is not (CellForm.Number or CellForm.Time) || column.Notation is not null
            || Either(0) is not null)
        {
            return null;
        }

        string[] numbers = Numbers();
        if (Array.Find(numbers, WritingHabits.IsNumberInTwoWays) is not { } open
            || numbers.Any(number => DecimalCommaIn(number) is not null) || Habits.HasDecimalComma is not { } comma
            || _mayHaveThousands)
        {
            return null;
        }

        double? read = new WritingHabits(comma, null).Number(open, isWhole: false);
        double? other = new WritingHabits(!comma, null).Number(open, isWhole: false);
        string note = Invariant($"{Title}: '{open}' is read as {read}, taking the file to have decimal ")
            + (comma ? "commas" : "points");
        return table.TakesOptions ? Invariant($"{note}; {With(Forms[comma ? 1 : 0])} reads it as {other}") : note;
    }

    /// <summary>Whether the user wants a row to be skipped, because it has no value here.</summary>
    internal bool Skips(TableRow row) => SkipsRows && Peek(row) is null;

    internal bool SkipsRows => how.Contains("skip");

    /// <summary>The value in a row; null if there is none or it cannot be read.</summary>
    public JsonNode? Peek(TableRow row) => TextIn(row) is { Length: > 0 } text ? Value(text) : null;

    /// <summary>The same, but reports what is wrong.</summary>
    public JsonNode? Read(TableRow row)
    {
        _expected = null;
        _answers = [];
        JsonNode? value = Peek(row);
        string answers = _answers is [] ? "" : "say " + string.Join(" or ", _answers);
        if (value is null && answers != "" && column.NeverAsks && IsGuessed)
        {
            Warn(row, $"is ignored; expected {_expected}", answers);
        }
        else if (value is null && answers != "")
        {
            Refuse(row, _expected!, column.IsRequired ? answers : $"{answers}; {LeaveOut}");
            _errors = MaxErrors;
        }
        else if (value is null && _expected is not null && IsGuessed)
        {
            Warn(row, $"is ignored; expected {_expected}", LeaveOut);
        }
        else if (value is null && column.Otherwise is null && (_expected is not null || column.IsRequired))
        {
            Refuse(row, _expected ?? "a value in every row", column.IsRequired
                ? $"{With("skip")} skips such rows"
                : $"{LeaveOut}, or {With(row.Cells[place] + "=VALUE")} translates it");
        }
        else if (value is not null)
        {
            WarnOfOtherReading(row);
        }

        return value;
    }

    /// <summary>Reports that the column's cell in a row is wrong, with what was expected and what to do.</summary>
    public void Refuse(TableRow row, string expected, string remedy)
    {
        if (_errors++ < MaxErrors)
        {
            table.Ask(Title, InstanceText.Quoted(row.Cells[place]), expected, _errors == 1 ? remedy : null, row.Line);
        }
    }

    /// <summary>Warns of a cell with a sentence that has the cell as its subject.</summary>
    public void Warn(TableRow row, string predicate, string remedy) =>
        table.Warn(Title, $"{InstanceText.Quoted(row.Cells[place])} {predicate}", remedy, row.Line);

    /// <summary>The option that says one more thing about it.</summary>
    public string With(string word) => table.Option(column.Key, string.Join(':', [table.NameOf(place), .. how, word]));

    /// <summary>The option that gives it another meaning, and keeps what the user has said of its notation.</summary>
    public string As(string key, params string[] more) => table.Option(key, string.Join(
        ':', [table.NameOf(place), .. how.Where(word => column.SizeOf(ColumnTitle.Fold(word)) is null), .. more]));

    /// <summary>A cell without the apostrophe that marks text in spreadsheets, and as the user translates it.</summary>
    public string TextIn(TableRow row)
    {
        string cell = row.Cells[place];
        if (Array.Find(how, word => word.StartsWith(cell + "=", StringComparison.OrdinalIgnoreCase)) is { } said)
        {
            return said[(cell.Length + 1)..];
        }

        if (cell.Split(' ') is [var number, var unit]
            && Array.Find(how, word => word.StartsWith(unit + "=", StringComparison.OrdinalIgnoreCase)) is { } meant)
        {
            return $"{number} {meant[(unit.Length + 1)..]}";
        }

        bool isText = column.IsKey || column is { Form: CellForm.Text or CellForm.Any, Notation: null };
        if (!isText && Nothing().IsMatch(cell))
        {
            return "";
        }

        return cell is ['\'', <= '9', ..] ? cell.Trim('\'') : cell;
    }

    /// <summary>Warns of a number that is read as it always was, although another reading is as likely.</summary>
    private void WarnOfOtherReading(TableRow row)
    {
        (string digits, string unit) = Split(TextIn(row));
        if (_mayHaveThousands && WritingHabits.IsNumberInTwoWays(digits))
        {
            double? read = Habits.Number(digits, isWhole: false);
            double? other = new WritingHabits(true, null).Number(digits, isWhole: false);
            Warn(row, Invariant($"is read as {read}"), Invariant($"{With(Forms[0])} reads it as {other}"));
        }
        else if (unit == "" && StatedUnit is null && Median >= column.DoubtfulFrom && NumberOf(digits) is not null)
        {
            Warn(row, "is read as minutes", $"{With("s")} reads seconds");
        }
    }

    /// <summary>The number in a cell without a unit; an amount may have separators of thousands.</summary>
    private double? AsRead(string cell) =>
        (column.Form == CellForm.Number ? Habits.Number(cell, isWhole: false) : null) ?? NumberOf(cell);

    private bool? Either(int form)
    {
        if (how.Contains(Forms[form]))
        {
            return true;
        }

        return how.Contains(Forms[form + 1]) ? false : null;
    }

    /// <summary>In a column of numbers, a repeated mark separates thousands; elsewhere it may be a telephone's.
    /// </summary>
    private static bool? DecimalCommaIn(string number)
    {
        if (number.Count('.') > 1)
        {
            return true;
        }

        return number.Count(',') > 1 ? false : WritingHabits.DecimalCommaIn(number);
    }

    private string[] Numbers() => [.. Cells.Select(cell => Split(cell).Number)];

    /// <summary>What the mark in <c>1.200</c> or <c>1,200</c> means; null if nothing shows it.</summary>
    private bool? HasDecimalComma()
    {
        string[] numbers = Numbers();
        string? open = Array.Find(numbers, WritingHabits.IsNumberInTwoWays);
        bool?[] shown = [.. numbers.Select(DecimalCommaIn).Where(comma => comma is not null).Distinct()];
        if (open is null || shown.Length > 0)
        {
            return shown is [var only] ? only : null;
        }

        // No load weighs thousands of tonnes.
        double? kilograms = column.Units is ["kg"] ? column.SizeOf(StatedUnit ?? Split(Cells.First()).Unit) : null;
        if (kilograms == 1000)
        {
            return open.Contains(',', StringComparison.Ordinal);
        }

        // Nor is one weighed to the milligram.
        if (kilograms == 0.001 && table.Table.Separator != "," && open.Contains('.', StringComparison.Ordinal))
        {
            return table.Table.Habits.HasDecimalComma == true ? true : null;
        }

        // No vehicle carries 900.000 kg.
        bool isOftenThousands = column.IsOftenThousands && numbers.All(number => number.Length <= "99.000".Length);
        bool? hasComma = NumberMarks.HasDecimalComma(table, isOftenThousands, numbers);
        _mayHaveThousands = hasComma == false && NumberMarks.AreInDoubt(table, isOftenThousands, numbers);
        return hasComma;
    }

    private string AnswersForPriceBy(string unit)
    {
        string asItIs = $"{With("eur")} to take it as it is";
        TableColumn? right = table.Layout.Columns.FirstOrDefault(other => other.Units is ["eur"]
            && other.Known().Any(name => name.Key.EndsWith(unit, StringComparison.Ordinal)));
        return right is null ? $"say {asItIs}" : $"say {table.Option(right.Key, table.NameOf(place))}, or {asItIs}";
    }

    private JsonNode? Value(string text) => column.Form switch
    {
        _ when column.HasClocks && ClockCell.NumbersIn(text) is [_, ..] numbers => Clocks(text, numbers),
        _ when column.Notation is { } own => column.HasPlaces ? Pair(text) : own.Read(text) ?? Not(own.Expected),
        CellForm.Date => Date(text, "yyyy-MM-dd", "a date such as 2026-03-02"),
        CellForm.Clock => ClockCell.Read(text)
            ?? Date(text, "yyyy-MM-dd HH:mm:ss" + (Zone().IsMatch(text) || table.Titles[place].IsInUtc ? "zzz" : ""),
                "a time such as 08:30"),
        CellForm.Degrees => PlaceCell.Degrees(text) ?? Not("degrees, such as 48.15"),
        CellForm.Time when Title.Contains("mm:ss", StringComparison.OrdinalIgnoreCase) && text.Count(':') == 1
            && !Title.Contains(":mm", StringComparison.OrdinalIgnoreCase) =>
            ClockCell.Duration("0:" + text.PadLeft(5, '0')) ?? Not("minutes and seconds, such as 05:30"),
        CellForm.Time when Split(text) is var (_, unit) && (unit == "" ? text.Contains(':', StringComparison.Ordinal)
            || text.Any(char.IsLetter) : column.SizeOf(unit) is null) =>
            ClockCell.Duration(text) ?? Not("a time such as 5min or 0:05"),
        CellForm.Number or CellForm.Metres or CellForm.Time => Amount(text),
        CellForm.Any when text is not ['0', >= '0' and <= '9', ..] && Habits.Number(text, isWhole: false) is { } x => x,
        CellForm.Any when bool.TryParse(text, out bool truth) => truth,
        CellForm.Words when IsYesOrNo =>
            YesOrNo().Match(text).Groups[1].Success ? new JsonArray(TableColumn.Fold(Title)) : [],
        CellForm.Words => new JsonArray([.. BetweenWords().Split(text.ToLowerInvariant())
            .Select(word => word.Trim().Trim('\'')).Where(word => word != "")]),
        _ => text,
    };

    private JsonNode? Amount(string text)
    {
        (string digits, string unit) = Split(text);
        bool isPlace = column.Form == CellForm.Metres;
        bool? comma = DecimalCommaIn(digits) ?? Habits.HasDecimalComma;
        if (!isPlace && comma is null && WritingHabits.IsNumberInTwoWays(digits))
        {
            string[] forms = digits[^4] == '.' ? Forms[..2] : [Forms[1], Forms[0]];
            _answers = [.. forms.Select(form => Invariant(
                $"{With(form)} (reads it as {new WritingHabits(form == Forms[0], null).Number(digits, false)})"))];
            return Not("a number that can be read in one way only");
        }

        double? number = isPlace ? NumberOf(digits) : new WritingHabits(comma, null).Number(digits, isWhole: false);
        if (number is not { } value || !(Math.Abs(value) <= MaxNumber) || (value < 0 && !isPlace))
        {
            return Not(isPlace ? "metres, such as -12.5" : Invariant($"a number from 0 to {MaxNumber}"));
        }

        if ((unit = unit == "" ? Unit : unit) == "")
        {
            return column.Form switch
            {
                CellForm.Metres => AskUnitOfAxis(),
                CellForm.Number when column.Units is ["km"] => Not(UnitExpected, "m", "km"),
                _ => AskUnitOfTime(["h", "min", "s"], 60),
            };
        }

        return (column.Form, column.SizeOf(unit)) switch
        {
            // Crates or rolls can be counted, as long as all rows count the same.
            (_, null) when Quantity.Of(unit) is null => column.Units is ["pcs"] && unit == Split(Cells.First()).Unit
                ? value
                : Not("a known unit", $"{text.Split(' ')[^1]}={(column.Units is ["pcs"] ? "pcs" : "UNIT")}"),
            (_, null) => Not($"{Quantity.Of(TableColumn.Fold(column.Units[0]))!.Name}, such as 5 {column.Units[0]}"),
            (CellForm.Time, 1) when value * 60 % 1 == 0 => ImportText.Number(value) + "min",
            (CellForm.Time, 60) when value * 60 % 1 == 0 => ImportText.Number(value) + "h",
            (CellForm.Time, double size) => ImportText.Number(Math.Round(value * size * 60, 6)) + "s",
            (CellForm.Metres, double size) when Math.Abs(value * size) > 1e6 && column.BareUnit is null =>
                Not("metres within 1000 km, such as -12.5"),
            _ when column.Units is ["eur"] && how is [] && Hundredths().IsMatch(Title) => value / 100,
            (_, double size) => value * size,
        };
    }

    private JsonNode? Clocks(string text, string[] numbers)
    {
        if (Unit == "")
        {
            return AskUnitOfTime([ClockCell.AsClock, "min", "h", "s"], 2400);
        }

        string?[] times = [.. numbers.Select(number => ClockCell.InUnit(number, Unit))];
        return (column.Notation, times) switch
        {
            ({ } own, _) => own.Read(Unit == ClockCell.AsClock ? string.Join('-', numbers) : string.Join('-', times))
                ?? Not(own.Expected),
            (_, [{ } time]) => time,
            _ => Not("a time such as 08:30"),
        };
    }

    /// <summary>Lists of JSON have the longitude first as often as the latitude.</summary>
    private JsonNode? Pair(string text) => (column.Notation!.Value.Read(text), Either(4)) switch
    {
        (JsonObject at, true) => PlaceCell.At((double)at["lon"]!, (double)at["lat"]!),
        (JsonObject, null) when text[0] == '[' => Not("to know which is the latitude", Forms[4..6]),
        (var value, _) => value ?? Not(column.Notation.Value.Expected),
    };

    // The parser would take today for a date that is left out.
    private JsonNode? Date(string text, string format, string expected)
    {
        if (HasYear().IsMatch(text) && Habits.Date(text) is { } at)
        {
            return at.ToString(format, CultureInfo.InvariantCulture);
        }

        if (WritingHabits.IsDateInAnyOrder(text) && Habits.HasDayFirst is null)
        {
            return Not("a date whose day and month cannot be confused, such as 2024-05-10", Forms[2..4]);
        }

        return Not(expected);
    }

    /// <summary>Offers the likeliest unit first: the last if the numbers are large.</summary>
    private JsonNode? AskUnitOfTime(string[] usual, double large)
    {
        List<string> units = [.. usual];
        if (Median > large)
        {
            units.Reverse();
        }

        // Spreadsheets count in days, from 1900 if there is a date, and programs in milliseconds.
        if (Median < 2 || (column.HasClocks && Median is > 40_000 and < 60_000))
        {
            units.Add("d");
        }

        if (Median >= 10_000)
        {
            units.Add("ms");
        }

        return Not(UnitExpected, [.. units]);
    }

    private JsonNode? AskUnitOfAxis()
    {
        JsonNode? nothing = Not(UnitExpected, Median > 1000 ? ["m", "km"] : ["km", "m"]);
        string prefix = column.Key[..^1];
        string[] meanings = column.Key.EndsWith('x') ? ["lon", "lat"] : ["lat", "lon"];
        if (Cells.All(cell => PlaceCell.Degrees(cell) is not null)
            && table.Layout.Columns.Any(other => other.Key == prefix + meanings[0]))
        {
            _answers = [.. _answers, .. meanings.Select(key => table.Option(prefix + key, table.NameOf(place)))];
        }

        return nothing;
    }

    private JsonNode? Not(string expected, params string[] answers)
    {
        _expected = expected;
        if (answers is not [])
        {
            _answers = Array.ConvertAll(answers, With);
        }

        return null;
    }

    [GeneratedRegex(@"\A(\p{Sc}?)\s?(-?[0-9.,'’ ]*[0-9])\s?([\p{L}\p{Sc}][\p{L}/ ]*[3³.]?)?\z")]
    private static partial Regex WithUnit();

    /// <summary>What may be a unit that is not known, as opposed to the remark in <c>Weight (net)</c>.</summary>
    [GeneratedRegex(
        @"(?<=[(\[])(?!(?:net|est|avg|max|tot|sum|plan|act|opt|new|old|ca|ist|soll|gps|wgs|dec|dd)\b)"
        + @"\p{L}{1,4}(?=\.?[)\]]\z)",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Bracketed();

    [GeneratedRegex("easting|northing|rechtswert|hochwert", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex GridAxis();

    /// <summary>Pieces by the hour, or hours for a hundred pieces.</summary>
    [GeneratedRegex(
        @"(?:(?:pcs|pieces|units|stk) ?(?:/|per) ?(?:h|min)|(?:/|per) ?10)",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Rate();

    [GeneratedRegex(
        @"(?<!\p{L})(?:ct|cents?|pence|100[ _]?km)(?!\p{L})", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Hundredths();

    [GeneratedRegex(
        @"\A(?:(x|y|yes|true|ja)|n|no|false|nein)\z", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex YesOrNo();

    /// <summary>Not the slash of <c>a/c</c>.</summary>
    [GeneratedRegex("""[,;|\[\]"]|(?<=\p{L}{3}) ?/ ?(?=\p{L}{3})""")]
    private static partial Regex BetweenWords();

    [GeneratedRegex(@"\A(?:[-–—]+|n/?a|nan|null|none)\z", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Nothing();

    [GeneratedRegex(@":[0-9.]+ ?(?:Z|GMT|[+-][0-9]{2}(?::?[0-9]{2})?)\z")]
    private static partial Regex Zone();

    [GeneratedRegex(@"\A[^:]*(?:[0-9]{4}|[0-9][-./ ]\w+[-./ ][0-9]{2})")]
    private static partial Regex HasYear();
}
