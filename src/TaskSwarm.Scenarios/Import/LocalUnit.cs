using System.Text.RegularExpressions;

namespace TaskSwarm.Scenarios.Import;

/// <summary>A unit that the user states as a multiple of a known one, such as <c>0.5kg</c>.</summary>
internal static partial class LocalUnit
{
    /// <summary>Folds a declared unit, unless that would change its factor.</summary>
    public static string Fold(string word) =>
        word.TakeWhile(c => !char.IsLetter(c)).Any(char.IsDigit) ? word : ColumnTitle.Fold(word);

    /// <summary>Its size in the unit of a column; null if the word is no such unit.</summary>
    public static double? SizeOf(string word, TableColumn column) =>
        word is [>= '0' and <= '9', ..] && Suits(column) && Multiple().Match(word) is { Success: true } parts
        && ColumnReader.NumberOf(parts.Groups[1].Value) is > 0 and var factor
            ? factor * column.SizeOf(ColumnTitle.Fold(parts.Groups[2].Value))
            : null;

    public static bool Suits(TableColumn column) => column.Form is CellForm.Number or CellForm.Time or CellForm.Metres;

    [GeneratedRegex(@"\A([0-9]{1,9}(?:\.[0-9]+)?) ?(\p{L}.*)\z")]
    private static partial Regex Multiple();
}
