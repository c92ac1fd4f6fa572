using TaskSwarm.Scenarios.Import.Mappings;
using static System.FormattableString;

namespace TaskSwarm.Scenarios.Import.Inference;

/// <summary>Infers the decimal mark of a column, and its order of day and month. Only the columns in use prove these.
/// Others rank the readings, so that a table which they once decided is still read alike.</summary>
internal sealed class LocaleInference(TableReading table, ColumnReader reader)
{
    public List<Choice> Decisions { get; } = [];

    /// <summary>The two values of a number such as <c>1.200</c>, that with thousands first.</summary>
    public static IEnumerable<(string Word, string Value)> ReadingsOf(string number) =>
        from hasComma in new[] { number[^4] == '.', number[^4] != '.' }
        select (MarkOf(hasComma), ValueOf(number, hasComma));

    public WritingHabits Infer() => new(
        reader.Says(NotationWords.DecimalComma, NotationWords.DecimalPoint) ?? HasDecimalComma(),
        reader.Says(NotationWords.DayFirst, NotationWords.MonthFirst) ?? HasDayFirst());

    /// <summary>Whether the column, or else the others in use, show a decimal comma; null if they show none or both.
    /// </summary>
    public bool? ProvenMark() => MarksIn(reader) is [_, ..] own ? Only(own) : ProvenByOthers();

    /// <summary>The decimal marks that the cells of a column show: true for a comma.</summary>
    private static bool[] MarksIn(ColumnReader column) =>
        [.. NumbersIn(column).Select(CellConverter.DecimalCommaIn).OfType<bool>().Distinct()];

    private static IEnumerable<string> NumbersIn(ColumnReader column) =>
        column.Texts.Select(cell => ColumnReader.Split(cell).Number);

    private static string MarkOf(bool hasComma) => hasComma ? NotationWords.DecimalComma : NotationWords.DecimalPoint;

    private static string OrderOf(bool hasDayFirst) => hasDayFirst ? NotationWords.DayFirst : NotationWords.MonthFirst;

    private static string ValueOf(string number, bool hasComma) =>
        Invariant($"{new WritingHabits(hasComma, null).Number(number, isWhole: false)}");

    private static bool HasAmounts(ColumnReader column) =>
        column.Column is { Form: CellForm.Number or CellForm.Time or CellForm.Any, Notation: null };

    private static bool HasDates(ColumnReader column) => column.Column.Form is CellForm.Date or CellForm.Clock;

    private bool? HasDecimalComma()
    {
        if (!HasAmounts(reader))
        {
            return null;
        }

        string? open = NumbersIn(reader).FirstOrDefault(WritingHabits.IsNumberInTwoWays);
        bool? proven = ProvenMark();
        bool? hasComma = reader.Column.Form switch
        {
            CellForm.Any => proven ?? table.Table.Habits.HasDecimalComma,
            _ when open is null || MarksIn(reader) is not [] => proven,
            _ => Likeliest(open, proven),
        };
        if (hasComma is { } mark && mark == proven && (reader.Column.Units is not ["pcs"] || open is not null))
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
        bool[] ofAmounts = [.. table.Readers.Where(HasAmounts).SelectMany(MarksIn)];
        IEnumerable<bool> ofDegrees = table.Readers.Where(other => other.Column.Form == CellForm.Degrees)
            .SelectMany(degrees => degrees.Cells.Take(TextTable.TitleRows))
            .Select(WritingHabits.DecimalCommaIn).OfType<bool>();
        return Only(ofAmounts is [] ? ofDegrees.Where(isComma => isComma || table.Table.Separator == ",") : ofAmounts);
    }

    /// <summary>Null if neither reading is likely enough.</summary>
    private bool? Likeliest(string open, bool? proven)
    {
        TableColumn column = reader.Column;
        string unit = reader.StatedUnit ?? ColumnReader.Split(reader.Texts[0]).Unit;
        double? kilograms = column.Units is ["kg"] ? column.SizeOf(unit) : null;

        // No load weighs thousands of tonnes.
        if (kilograms == 1000)
        {
            return open[^4] == ',';
        }

        // Nor is one weighed to the milligram.
        if (kilograms == 0.001 && table.Table.Separator != "," && open[^4] == '.')
        {
            return (proven ?? table.Table.Habits.HasDecimalComma) == true ? true : null;
        }

        // No vehicle carries 900.000 kg.
        string[] numbers = [.. NumbersIn(reader)];
        bool isOftenThousands = column.IsOftenThousands && numbers.All(number => number.Length <= "99.000".Length);
        return proven ?? NumberMarks.HasDecimalComma(table, isOftenThousands, numbers);
    }

    private bool? HasDayFirst()
    {
        if (!HasDates(reader) || Array.FindAll(reader.Texts, WritingHabits.IsDateInAnyOrder) is not [_, ..] dates)
        {
            return null;
        }

        IEnumerable<string> used = dates.Concat(table.Readers.Where(HasDates).SelectMany(other => other.Texts));
        if (used.Select(WritingHabits.DayFirstIn).FirstOrDefault(order => order is not null) is { } proven)
        {
            Decisions.Add(Choice.Proven(OrderOf(proven)));
            return proven;
        }

        static string DayOf(string date, bool hasDayFirst) =>
            Invariant($"{new WritingHabits(null, hasDayFirst).Date(date):d MMMM yyyy}");
        if (Array.Find(dates, date => DayOf(date, true) != DayOf(date, false)) is not { } open)
        {
            return true;
        }

        if (table.Table.Habits.HasDayFirst is not { } guess)
        {
            return null;
        }

        Decisions.Add(Choice.Assumed(
            OrderOf(guess), $"{InstanceText.Quoted(open)} is read as {DayOf(open, guess)}",
            (OrderOf(!guess), $"reads it as {DayOf(open, !guess)}")));
        return guess;
    }
}
