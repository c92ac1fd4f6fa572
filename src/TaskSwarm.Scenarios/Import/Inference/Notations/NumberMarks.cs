namespace TaskSwarm.Scenarios.Import.Inference;

/// <summary>Ranks the readings of the mark in <c>1.200</c> or <c>1,200</c> where the columns in use prove none.
/// </summary>
internal static class NumberMarks
{
    /// <summary>Whether a column has decimal commas; null if the user has to say it.</summary>
    /// <param name="table">The table, whose other numbers show how its author writes.</param>
    /// <param name="isOftenThousands">Whether the meaning of the column makes thousands likelier.</param>
    /// <param name="numbers">All numbers of the column. At least one can be read in two ways.</param>
    public static bool? HasDecimalComma(ResolvedTable table, bool isOftenThousands, string[] numbers)
    {
        bool? others = table.Cells.Table.Locale.HasDecimalComma;
        if (others == true)
        {
            return true;
        }

        // Who writes decimal commas cannot well separate cells by commas.
        bool hasCommasBetweenCells = table.Cells.Table.Separator == ",";
        IEnumerable<string> cells = table.Profile.Earlier.Append(table)
            .SelectMany(other => other.Rows).SelectMany(row => row.Cells);
        string[] open = Array.FindAll(numbers, TableLocale.IsNumberInTwoWays);
        bool isOpenByComma = open[0].Contains(',', StringComparison.Ordinal);
        string[] places = [.. table.Places.SelectMany(column => column.Cells).Where(IsPlace)];
        bool hasPoints = others == false || places.Any(place => place.Contains('.', StringComparison.Ordinal));
        bool hasCommasInPlaces = !hasPoints && places.Any(place => place.Contains(',', StringComparison.Ordinal));
        if (!hasCommasBetweenCells && (hasCommasInPlaces || cells.Any(ShowsDecimalComma)))
        {
            return isOpenByComma || hasPoints || cells.Any(ShowsDecimalPoint) ? null : true;
        }

        if (isOpenByComma)
        {
            return others;
        }

        if (hasCommasInPlaces)
        {
            return null;
        }

        return hasCommasBetweenCells || hasPoints || !LookLikeThousands(isOftenThousands, numbers, open, hasPoints)
            ? false
            : null;
    }

    /// <summary>Degrees are copied from maps with their points in any language, so a column can speak against them.
    /// </summary>
    private static bool LookLikeThousands(bool isOftenThousands, string[] numbers, string[] open, bool hasPoints)
    {
        // Who pads 1.2 to 1.200 pads 950 as well.
        bool hasHundreds = numbers.Any(number => number.Length == 3 && number.All(char.IsAsciiDigit));
        if (hasHundreds && (!hasPoints || open.Any(number => number.EndsWith('0'))))
        {
            return true;
        }

        return open.All(number => number.EndsWith('0')) && (isOftenThousands || !hasPoints);
    }

    private static bool ShowsDecimalComma(string cell) =>
        TableLocale.DecimalCommaIn(ColumnReader.Split(cell).Number) == true;

    private static bool ShowsDecimalPoint(string cell) =>
        TableLocale.DecimalCommaIn(ColumnReader.Split(cell).Number) == false;

    private static bool IsPlace(string cell) => PlaceCell.Degrees(cell) is not null || PlaceCell.Read(cell) is not null;
}
