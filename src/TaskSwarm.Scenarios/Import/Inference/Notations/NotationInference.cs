using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import.Mappings;

namespace TaskSwarm.Scenarios.Import.Inference;

/// <summary>Infers how the cells of a column are written. The user's words come first, then the title and the cells.
/// The size of numbers only ranks the units.</summary>
internal sealed partial class NotationInference
{
    private const double MinGridMetres = 10_000;

    /// <summary>No length that a vehicle drives has so many kilometres, and no parcel so many kilograms.</summary>
    private const double Large = 2000;

    private readonly ResolvedTable _table;
    private readonly ResolvedColumn _column;
    private readonly TableColumn _field;
    private readonly List<Choice> _decisions = [];
    private readonly TableLocale _locale;
    private double? _median;

    public NotationInference(ResolvedTable table, ResolvedColumn column)
    {
        _table = table;
        _column = column;
        _field = column.Field;
        var locale = new LocaleInference(table, column);
        _locale = locale.Infer();
        bool hasMinutesFirst = _field.Form == CellForm.Time && HasMinutesFirst();
        Notation = new CellNotation(column.HasOpenClocks ? UnitOfClocks() : UnitOfAmounts(), _locale)
        {
            HasLonFirst = column.Says(NotationWords.LonFirst, NotationWords.LatFirst) ?? ProvenLonFirst(),
            HasMinutesFirst = hasMinutesFirst,
            HasPaddedTimes = column.Says(NotationWords.MinutesAndSeconds) && column.Texts.All(Padded().IsMatch),
            LocalUnits = Translation.In(column.Words)
                .ToLookup(pair => ColumnTitle.Fold(pair.Cell), pair => LocalUnit.SizeOf(pair.Meaning, _field)),
            IsInUtc = Title.IsInUtc,
            IsInHundredths =
                _field.Units is ["eur"] && column.DeclaredUnit is null && Hundredths().IsMatch(column.Title),

            // Crates or rolls can be counted, as long as all rows count the same.
            Pieces = _field.Units is ["pcs"] ? ColumnReader.Split(column.Cells.FirstOrDefault("")).Unit : null,
            Flag = _field.Form == CellForm.Words && IsYesOrNo() ? TableColumn.Fold(column.Title) : null,
            IsAnswer = OwnWordsRule.AnswersItsTitle(column.Profile, _field),
        };
        _decisions.AddRange(locale.Decisions);
    }

    public CellNotation Notation { get; }

    /// <summary>What was decided beyond the user's words.</summary>
    public IReadOnlyList<Choice> Decisions => _decisions;

    private ColumnTitle Title => _column.Profile.Title;

    /// <summary>Of the bare numbers other than zero; 0 without any.</summary>
    private double Median => _median ??=
        _column.Cells.Select(BareNumberIn).OfType<double>().Where(x => x != 0).Order().ToArray() is [_, ..] all
            ? all[(all.Length - 1) / 2]
            : 0;

    /// <summary>The words that would decide a cell, each with its option; the likeliest first.</summary>
    public IEnumerable<(string Word, string Option)> AnswersTo(Undecided question, string cell) => question switch
    {
        Undecided.Unit => AnswersThatRead(cell, PossibleUnits()).Concat(AsDegrees().Select(option => ("", option))),
        Undecided.UnitInCell => [Answer($"{cell.Split(' ')[^1]}={(_field.Units is ["pcs"] ? "pcs" : "UNIT")}")],
        Undecided.DecimalMark =>
            from reading in LocaleInference.ReadingsOf(ColumnReader.Split(cell).Number)
            let effect = $" (reads it as {reading.Value})"
            select (reading.Word + effect, _column.With(reading.Word) + effect),
        Undecided.DateOrder => AnswersThatRead(cell, NotationWords.DayFirst, NotationWords.MonthFirst),
        Undecided.DegreeOrder => AnswersThatRead(cell, NotationWords.LonFirst, NotationWords.LatFirst),
        _ => [],
    };

    private static IEnumerable<string> BareClocksOf(ResolvedColumn column) => column.Texts.Where(cell =>
        ClockCell.NumbersIn(cell) is not []
        && (column.Field.Form != CellForm.Clock || ClockCell.WithDash(cell) is null));

    private (string, string) Answer(string word) => (word, _column.With(word));

    private IEnumerable<(string, string)> AnswersThatRead(string cell, params IEnumerable<string> words) =>
        TrialReading.BestWords(_table, _column, cell, words).DefaultIfEmpty($"{cell}=VALUE").Select(Answer);

    private double? BareNumberIn(string cell) =>
        (_field.Form == CellForm.Number ? _locale.Number(cell, isWhole: false) : null) ?? ColumnReader.NumberOf(cell);

    private bool IsYesOrNo() => _column.Texts.All(CellConverter.IsYesOrNo)
        && (Title.Match(_field, []) is null || _column.Texts.Any(cell => cell.Length > 1));

    /// <summary>Null unless every place shows it, since a single one among others may be mistyped.</summary>
    private bool? ProvenLonFirst()
    {
        IEnumerable<JsonObject> places =
            _field.HasPlaces ? _column.Cells.Select(PlaceCell.Read).OfType<JsonObject>() : [];
        if (!places.Any() || !places.All(PlaceCell.IsBeyondPole))
        {
            return null;
        }

        _decisions.Add(Choice.Proven(NotationWords.LonFirst));
        return true;
    }

    private string UnitOfAmounts()
    {
        bool isMeasured = _field.Units is [not ("pcs" or "eur" or "deg")];
        if (_field.Form == CellForm.Time && !_column.Says(NotationWords.DecimalHours)
            && ShortTimes.LikeClockWithUnit(_column.Texts) is { } withUnit)
        {
            AssumeDecimalHours(NotationWords.DecimalHours, withUnit);
        }

        if (_column.StatedUnit is { } stated)
        {
            if (_field.Form == CellForm.Time && _field.SizeOf(stated) == TimeSpan.MinutesPerHour
                && _column.DeclaredUnit is null
                && ShortTimes.LikeClock([.. _column.Texts.Where(cell => BareNumberIn(cell) is not null)]) is { } open)
            {
                AssumeDecimalHours(stated, open);
                return stated;
            }

            // A unit below the title may be another tomorrow, so a mapping must not fix it.
            if (isMeasured && _column.DeclaredUnit is null && Title.HasUnit && stated != _field.Key)
            {
                _decisions.Add(Choice.Proven(stated.Replace('_', '/')));
            }

            return stated;
        }

        // National grids count metres, and no other unit gives numbers as large as theirs.
        bool isGrid = _field.Form == CellForm.Metres && GridAxis().IsMatch(_column.Title) && Median >= MinGridMetres;
        string? usual = _field.BareUnit is { } rank ? rank(Median) : _field.Units.FirstOrDefault();
        string unit = isGrid ? "m" : usual ?? "";
        if (isMeasured && unit != "" && _table.Options.AreTaken
            && Array.Find(_column.Texts, cell => BareNumberIn(cell) is not (null or 0)) is { } bare)
        {
            Assume(unit, bare, isGrid ? ["ft"] : PossibleUnits());
        }

        return unit;
    }

    private void AssumeDecimalHours(string word, string cell) => _decisions.Add(Choice.Assumed(
        word, $"{InstanceText.Quoted(cell)} is read as a decimal number of hours",
        (NotationWords.HoursAndMinutes, "reads hours and minutes")));

    /// <summary>Both ends of a window are written alike, so all columns of times count.</summary>
    private string UnitOfClocks()
    {
        if (BareClocksOf(_column).FirstOrDefault() is not { } bare)
        {
            return "";
        }

        IEnumerable<ResolvedColumn> clocks = _table.Columns.Where(other => other.HasOpenClocks).Union([_column]);
        string[] numbers = [.. clocks.SelectMany(BareClocksOf).SelectMany(ClockCell.NumbersIn)];
        string unit = ClockUnits.Likeliest(numbers) ?? "";
        if (unit == "" || numbers.All(ClockUnits.IsWholeHour))
        {
            return unit;
        }

        string[] others =
            [.. TrialReading.BestWords(_table, _column, bare, ClockUnits.Others(numbers).Union([unit])).Except([unit])];
        if (others is [] || (unit == ClockCell.AsClock && numbers.Any(ClockUnits.IsPadded)))
        {
            _decisions.Add(Choice.Proven(unit));
        }
        else
        {
            Assume(unit, bare, others);
        }

        return unit;
    }

    private void Assume(string unit, string cell, IEnumerable<string> possible)
    {
        var choice = Choice.AssumedUnit(unit, InstanceText.Quoted(cell), possible.Except([unit]).Take(2));
        bool mayHaveUnknownUnit = _column.Title is [.., ')' or ']'] || !Ascii.IsValid(_column.Title);
        if (mayHaveUnknownUnit && _field.Form == CellForm.Number)
        {
            (string, string) multiple = ($"100{unit}", "reads a local unit of that size, or of any other");
            choice = Choice.Assumed(unit, choice.Reading, choice.Others.Append(multiple));
        }

        _decisions.Add(choice);
    }

    private bool HasMinutesFirst()
    {
        if (_column.Says(NotationWords.MinutesAndSeconds, NotationWords.HoursAndMinutes) is { } said)
        {
            return said;
        }

        if (PatternOfTime().Match(_column.Title) is { Success: true } pattern)
        {
            return !pattern.Groups["hours"].Success;
        }

        // What is counted in hours, such as a working day, is not written in minutes and seconds.
        bool isInHours = _field.BareUnit?.Invoke(1) == "h" || _field.SizeOf(_column.StatedUnit ?? "") == 60
            || _column.Says(ClockCell.AsClock);
        bool isLong = _column.Texts.All(Padded().IsMatch)
            && _column.Texts.Any(cell => ClockTimes.ClockOf(cell)?.TotalMinutes >= _field.DoubtfulFrom);
        if (!isInHours && Array.Find(_column.Texts, cell => isLong || cell.Count(':') == 1) is { } open)
        {
            _decisions.Add(Choice.Assumed(
                NotationWords.HoursAndMinutes, $"{InstanceText.Quoted(open)} is read as hours and minutes",
                (NotationWords.MinutesAndSeconds, "reads minutes and seconds")));
        }

        return false;
    }

    private IEnumerable<string> PossibleUnits() => _field.Units switch
    {
        _ when _field.HasClocks => UnitsOfTime([ClockCell.AsClock, "min", "h", "s"], large: 2400),
        _ when _field.Form == CellForm.Metres => Median > 1000 ? ["m", "km"] : ["km", "m"],
        ["kg"] when _field.IsOftenThousands => Median < 50 ? ["t", "lb"] : ["lb"],
        ["kg"] when Median > Large => ["g", "lb"],
        ["kg"] when Median < 20 => ["lb", "t"],
        ["kg"] => ["lb", "g"],
        ["t"] => ["lb", "kg", "t"],
        ["m3"] => ["l", "ft3"],
        ["km"] => Median > Large ? ["m", "km", "mi"] : ["km", "mi", "m"],
        ["m"] => ["ft", "cm", "m"],
        ["km/h" or "m/s"] => ["km/h", "mph", "m/s"],
        ["min"] => UnitsOfTime(["h", "min", "s"], large: 60),
        _ => _field.Units,
    };

    /// <summary>The usual units, the last first if the numbers are large.</summary>
    private List<string> UnitsOfTime(List<string> units, double large)
    {
        if (Median > large)
        {
            units.Reverse();
        }

        // Spreadsheets count in days, from 1900 if there is a date, and programs in milliseconds.
        if (Median < 2 || (_field.HasClocks && Median is > 40_000 and < 60_000))
        {
            units.Add("d");
        }

        if (Median >= 10_000)
        {
            units.Add("ms");
        }

        return units;
    }

    private IEnumerable<string> AsDegrees()
    {
        string prefix = _field.Key[..^1];
        string[] keys = _field.Key.EndsWith('x') ? ["lon", "lat"] : ["lat", "lon"];
        bool mayBeDegrees =
            _field.Form == CellForm.Metres && _column.Texts.All(cell => PlaceCell.Degrees(cell) is not null)
            && _table.Layout.Columns.Any(other => other.Key == prefix + keys[0]);
        return mayBeDegrees ? keys.Select(key => _table.Options.Of(prefix + key, _column.Place)) : [];
    }

    [GeneratedRegex("(?<hours>h:mm|:mm)|mm:ss|min:se[ck]", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex PatternOfTime();

    /// <summary>What a spreadsheet makes of <c>5:30</c>.</summary>
    [GeneratedRegex(@"\A[0-9]+:[0-9]{2}:00\z")]
    private static partial Regex Padded();

    [GeneratedRegex("easting|northing|rechtswert|hochwert", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex GridAxis();

    [GeneratedRegex(
        @"(?<!\p{L})(?:ct|cents?|pence|100[ _]?km)(?!\p{L})", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Hundredths();
}
