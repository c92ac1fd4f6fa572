using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import.Mappings;
using static System.FormattableString;

namespace TaskSwarm.Scenarios.Import.Inference;

/// <summary>Judges whether leaving a column out could change the result. Times, amounts and marks could, unless the
/// title shows them to be something else. So an unknown title is named, and needs no synonym.</summary>
internal sealed class UnusedColumn(ResolvedTable table, ColumnProfile column)
{
    /// <summary>Stands for the field in an option, where nothing tells which it is.</summary>
    public const string AnyField = "FIELD";

    /// <summary>Fewer numbers can be 1, 2, 3 by chance.</summary>
    private const int LeastNumbered = 6;
    private const int MaxStates = 20;

    private static readonly (string, string) AnyOffer = (AnyField, "reads it as a field of your choice");

    /// <summary>The fields of which any few words could be the values, in any language.</summary>
    private static readonly string[] OfWords = ["type", "priority", "requires", "status", "skills", "done", "pinned"];

    private readonly ColumnContent _content = column.Content;
    private readonly string _title = column.Folded;
    private readonly bool _isWatched = table.DeclaredAt(column.Place) is [{ IsWatched: true }];

    public Choice Decision => field ??= Judge();

    /// <summary>What only today's cells prove harmless is not confirmed for good.</summary>
    public Choice[] Notation =>
        Decision.Basis == Basis.Proven && table.Options.AreTaken && !IsJudgedElsewhere
            ? [Choice.Proven(NotationWords.Watch)]
            : [];

    /// <summary>Whether it has lists or records of JSON, which no field reads.</summary>
    public bool HasRecords => table.Options.AreTaken && !IsDeclared && Doubt is null && !HasOtherTitle
        && _content.Texts.Any(cell => cell is ['[', '{', ..]);

    private Choice? Doubt => table.Resolution.Doubts.LastOrDefault(one => one.Place == column.Place).Doubt;

    /// <summary>Whether a mapping ignores it, or the user has given its field to another column, or to none.</summary>
    private bool IsDeclared => (table.DeclaredAt(column.Place) is not [] && !_isWatched)
        || table.Layout.Columns.Any(known => table.IsChosen(known.Key) && (column.Means(known)
            || (table[known.Key] is null && (TitleWords.HaveNameOf(column.Words, known)
                || (column.Kind == CellKind.Period && _content.Fits(known))))));

    private bool IsJudgedElsewhere =>
        table.Layout.HarmlessTitles.Contains(column.Name) || RowStates.IsStateTitle(_title);

    private bool HasOtherTitle => OtherTitles.Label().IsMatch(_title) || OtherTitles.Topic().IsMatch(_title)
        || (OtherTitles.Money().IsMatch(_title) && !table.Language.IsForeign(column)
            && !table.Layout.Columns.Any(known => known is { Units: ["eur"], NeverAsks: false }))
        || column.Name.EndsWith('#');

    private bool IsCopy => table.Columns.Any(read => !read.Field.IsLabel && column.Means(read.Field)
        && table.Rows.All(row => row.Cells[column.Place] == row.Cells[read.Place]));

    /// <summary>Whether the unit or a word is that of a load or a time, as in <c>Time at door</c>.</summary>
    private bool IsMeasured => _title.Split('_') is var words && !OtherTitles.Topic().IsMatch(_title)
        && words is not [.., "id" or "code"] && !words.Intersect(["price", "cost", "rate"]).Any()
        && (UnitColumns.MeasuredIn.Any(unit => Quantity.SizeOf(_content.Unit, unit) is not null)
            || OtherTitles.Measure().IsMatch(_title)
            || table.Layout.Loads.Any(key => TitleWords.HaveNameOf(words, table.Layout.ColumnOf(key)!)));

    private bool NumbersRows => _content.Texts.Length >= LeastNumbered
        && _content.Texts.Select((cell, i) => ColumnReader.NumberOf(cell) - i).Distinct().ToArray() is [not null];

    /// <summary>Whether a few short texts repeat, or a few stand under an unknown title, of which any may cancel its
    /// row.</summary>
    private bool HasFewWords => _content.Kind is CellKind.Text or CellKind.Flag
        && OfWords.Any(key => table.Wanted(key) is not null) && (HasCategories || (!_isWatched
            && _content.Texts.Length <= Math.Clamp(table.Rows.Count / 2, CellKindHint.FewWords, MaxStates)
            && table.Language.IsForeign(column)));

    private bool HasCategories =>
        table.Layout.Loads is not [] && _content.Texts.Length is > 1 and <= CellKindHint.FewWords
        && _content.Texts.All(cell => cell.Count(' ') < 3 && cell.Any(char.IsLetter))
        && table.Rows.Count(row => row.Cells[column.Place] != "") > _content.Texts.Length
        && !column.Matches.Any(match => match.Field.IsLabel);

    private Choice Judge()
    {
        if (IsDeclared)
        {
            return Choice.Declared(TableMapper.Ignored);
        }

        if (Doubt is not null || HasRecords || !table.Options.AreTaken)
        {
            return Doubt ?? Choice.Proven(TableMapper.Ignored);
        }

        bool matters = Matters();
        if ((!matters || column.Kind is CellKind.Text or CellKind.Flag) && RemarkWithTime() is { } remark
            && table.Layout.Columns.FirstOrDefault(known => known.HasPeriods) is { } period)
        {
            var candidate = new Candidate(column.Place, period, Strength.None);
            return Ignoring("the times in its text", remark, table.Suggestions.OfferOf(candidate));
        }

        if (!matters)
        {
            return Choice.Proven(TableMapper.Ignored);
        }

        bool hasIds = column.Place == 0 && IdRule.HasIdsFirst(table);
        string what = column.Kind switch
        {
            CellKind.Text when hasIds => "ids",
            CellKind.Date => "dates",
            CellKind.Place => "places",
            CellKind.Number => "numbers",
            CellKind.Flag or CellKind.Text => "marks",
            _ => "times",
        };
        (string, string)[] offers = table.Suggestions.OffersAt(column.Place);
        offers = hasIds ? [table.Layout.Offer("name"), .. offers] : offers;
        return Ignoring($"its {what}", _content.Example, offers is [] ? [AnyOffer] : offers);
    }

    private Choice Ignoring(string what, string example, params (string, string)[] offers) => Choice.Assumed(
        TableMapper.Ignored,
        $"{what}, such as {InstanceText.Quoted(example)}, are ignored"
            + (_isWatched ? $" (to confirm that, delete its :{NotationWords.Watch} in the mapping)" : ""),
        offers);

    private bool Matters()
    {
        if (IsJudgedElsewhere || IsCopy
            || _content.Texts.All(cell => RowStates.IsNo(cell) || ColumnReader.NumberOf(cell) == 0))
        {
            return false;
        }

        bool isHarmless = column.Kind switch
        {
            CellKind.Date => HasOtherTitle || OtherTitles.Bookkeeping().IsMatch(_title),
            CellKind.Instant => HasOtherTitle || (OtherTitles.Bookkeeping().IsMatch(_title) && !MayBeRelease()),
            CellKind.Clock or CellKind.Period => HasOtherTitle
                && (!ForeignCell.Rewrite(_content.Example).Contains(':', StringComparison.Ordinal)
                    || char.IsLetter(_content.Example[0])),
            CellKind.Number => (HasOtherTitle && !IsMeasured) || NumbersRows,
            _ => HasOtherTitle,
        };

        // What the cells show counts under any title.
        Strength evidence = table.Suggestions.EvidenceAt(column.Place);
        return evidence == Strength.OwnWords || (!isHarmless && (evidence < Strength.None || HasFewWords));
    }

    /// <summary>The first cell that mentions a time; null if none does, or the column is one of timestamps, addresses
    /// or the like. One such row is enough to make a stop late.</summary>
    private string? RemarkWithTime() => column.Kind is CellKind.Date or CellKind.Instant || IsJudgedElsewhere
        || OtherTitles.Topic().IsMatch(_title) || OtherTitles.Address().IsMatch(_title) || IsCopy
            ? null
            : column.Cells.Distinct().FirstOrDefault(TimeMentions.AreIn);

    /// <summary>An order that came in before the first day is known in the morning anyway.</summary>
    private bool MayBeRelease()
    {
        string? firstDay = table["date"] is { } date
            ? date.Texts.Select(cell => (string?)date.Convert(cell).Value).Min(StringComparer.Ordinal)
            : null;
        return OtherTitles.Receipt().IsMatch(_title) && table.Wanted("release") is not null
            && !_content.Texts.All(cell => table.Cells.Table.DateIn(cell) is { } at
                && string.CompareOrdinal(Invariant($"{at:yyyy-MM-dd}"), firstDay) < 0);
    }
}
