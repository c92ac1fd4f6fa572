using TaskSwarm.Scenarios.Import.Mappings;
using static System.FormattableString;

namespace TaskSwarm.Scenarios.Import.Inference;

/// <summary>Infers the decimal mark of a column, and its order of day and month. Only the columns in use prove these.
/// Others rank the readings, so that a table which they once decided is still read alike.</summary>
internal sealed class LocaleInference(ResolvedTable table, ResolvedColumn own)
{
    public List<Choice> Decisions { get; } = [];

    /// <summary>The two values of a number such as <c>1.200</c>, that with thousands first.</summary>
    public static IEnumerable<(string Word, string Value)> ReadingsOf(string number) =>
        from hasComma in new[] { number[^4] == '.', number[^4] != '.' }
        select (MarkOf(hasComma), ValueOf(number, hasComma));

    public TableLocale Infer() => new(
        own.Says(NotationWords.DecimalComma, NotationWords.DecimalPoint) ?? HasDecimalComma(),
        own.Says(NotationWords.DayFirst, NotationWords.MonthFirst) ?? HasDayFirst());

    /// <summary>Whether the column, or else the others in use, show a decimal comma; null if they show none or both.
    /// </summary>
    public bool? ProvenMark() => MarksIn(own) is [_, ..] marks ? Only(marks) : ProvenByOthers();

    /// <summary>The decimal marks that the cells of a column show: true for a comma.</summary>
    private static bool[] MarksIn(ResolvedColumn column) =>
        [.. NumbersIn(column).Select(CellConverter.DecimalCommaIn).OfType<bool>().Distinct()];

    private static IEnumerable<string> NumbersIn(ResolvedColumn column) =>
        column.Texts.Select(cell => ColumnReader.Split(cell).Number);

    private static string MarkOf(bool hasComma) => hasComma ? NotationWords.DecimalComma : NotationWords.DecimalPoint;

    private static string OrderOf(bool hasDayFirst) => hasDayFirst ? NotationWords.DayFirst : NotationWords.MonthFirst;

    private static string ValueOf(string number, bool hasComma) =>
        Invariant($"{new TableLocale(hasComma, null).Number(number, isWhole: false)}");

    private static bool HasAmounts(ResolvedColumn column) =>
        column.Field is { Form: CellForm.Number or CellForm.Time or CellForm.Any, Notation: null };

    private static bool HasDates(ResolvedColumn column) => column.Field.Form is CellForm.Date or CellForm.Clock;

    private bool? HasDecimalComma()
    {
        if (!HasAmounts(own))
        {
            return null;
        }

        string? open = NumbersIn(own).FirstOrDefault(TableLocale.IsNumberInTwoWays);
        bool? proven = ProvenMark();
        bool? hasComma = own.Field.Form switch
        {
            CellForm.Any => proven ?? table.Cells.Table.Locale.HasDecimalComma,
            _ when open is null || MarksIn(own) is not [] => proven,
            _ => Likeliest(open, proven),
        };
        if (hasComma is { } mark && mark == proven && (own.Field.Units is not ["pcs"] || open is not null))
        {
            Decisions.Add(Choice.Proven(MarkOf(mark)));
        }
        else if (hasComma is { } guess && open is not null)
        {
            Decisions.Add(Choice.Assumed(
                MarkOf(guess), $"'{open}' is read as {ValueOf(open, guess)}",
                (MarkOf(!guess), $"reads it as {ValueOf(open, !guess)}")));
        }

        return hasComma;
    }

    private static bool? Only(IEnumerable<bool> shown) => shown.Distinct().ToArray() is [var only] ? only : null;

    /// <summary>Degrees are copied from maps with their points in any language. Those count only where commas
    /// separate the cells, which nobody does who writes decimal commas.</summary>
    private bool? ProvenByOthers()
    {
        bool[] ofAmounts = [.. table.Columns.Where(HasAmounts).SelectMany(MarksIn)];
        IEnumerable<bool> ofDegrees = table.Columns.Where(other => other.Field.Form == CellForm.Degrees)
            .SelectMany(degrees => degrees.Cells.Take(TextTable.TitleRows))
            .Select(TableLocale.DecimalCommaIn).OfType<bool>();
        bool countsPoints = table.Cells.Table.Separator == ",";
        return Only(ofAmounts is [] ? ofDegrees.Where(isComma => isComma || countsPoints) : ofAmounts);
    }

    /// <summary>Null if neither reading is likely enough.</summary>
    private bool? Likeliest(string open, bool? proven)
    {
        TableColumn column = own.Field;
        string unit = own.StatedUnit ?? ColumnReader.Split(own.Texts[0]).Unit;
        double? kilograms = column.Units is ["kg"] ? column.SizeOf(unit) : null;

        // No load weighs thousands of tonnes.
        if (kilograms == 1000)
        {
            return open[^4] == ',';
        }

        // Nor is one weighed to the milligram.
        if (kilograms == 0.001 && table.Cells.Table.Separator != "," && open[^4] == '.')
        {
            return (proven ?? table.Cells.Table.Locale.HasDecimalComma) == true ? true : null;
        }

        // No vehicle carries 900.000 kg.
        string[] numbers = [.. NumbersIn(own)];
        bool isOftenThousands = column.IsOftenThousands && numbers.All(number => number.Length <= "99.000".Length);
        return proven ?? NumberMarks.HasDecimalComma(table, isOftenThousands, numbers);
    }

    private bool? HasDayFirst()
    {
        if (!HasDates(own) || Array.FindAll(own.Texts, TableLocale.IsDateInAnyOrder) is not [_, ..] dates)
        {
            return null;
        }

        IEnumerable<string> used = dates.Concat(table.Columns.Where(HasDates).SelectMany(other => other.Texts));
        if (used.Select(TableLocale.DayFirstIn).FirstOrDefault(order => order is not null) is { } proven)
        {
            Decisions.Add(Choice.Proven(OrderOf(proven)));
            return proven;
        }

        static string DayOf(string date, bool hasDayFirst) =>
            Invariant($"{new TableLocale(null, hasDayFirst).Date(date):d MMMM yyyy}");
        if (Array.Find(dates, date => DayOf(date, true) != DayOf(date, false)) is not { } open)
        {
            return true;
        }

        if (table.Cells.Table.Locale.HasDayFirst is not { } guess)
        {
            return null;
        }

        Decisions.Add(Choice.Assumed(
            OrderOf(guess), $"{InstanceText.Quoted(open)} is read as {DayOf(open, guess)}",
            (OrderOf(!guess), $"reads it as {DayOf(open, !guess)}")));
        return guess;
    }
}
