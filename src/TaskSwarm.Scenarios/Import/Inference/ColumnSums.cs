namespace TaskSwarm.Scenarios.Import.Inference;

/// <summary>Recognises a row of totals by its numbers, before the meaning or notation of any column is known.</summary>
internal static class ColumnSums
{
    /// <summary>The relative error of a sum that is shown with fewer digits.</summary>
    private const double Rounding = 1e-3;

    private static readonly WritingHabits[] Locales = [new(true, null), new(false, null)];

    /// <summary>Whether at least half of a row's cells after its label are the sums of their columns.</summary>
    public static bool AreIn(TableRow total, List<TableRow> rows)
    {
        int[] filled = [.. Enumerable.Range(0, total.Cells.Count).Where(place => total.Cells[place] != "")];
        int sums = filled.Count(place => Locales.Any(locale => NumberIn(total, place, locale) is > 0 and var sum
            && Math.Abs(rows.Sum(row => NumberIn(row, place, locale)) - sum) < Rounding * sum));
        return rows.Count > 1 && sums > 0 && 2 * sums >= filled.Length - 1;
    }

    private static double NumberIn(TableRow row, int place, WritingHabits locale) =>
        locale.Number(ColumnReader.Split(ForeignCell.Rewrite(row.Cells[place])).Number, isWhole: false) ?? 0;
}
