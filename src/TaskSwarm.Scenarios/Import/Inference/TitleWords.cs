using System.Text.RegularExpressions;

namespace TaskSwarm.Scenarios.Import.Inference;

/// <summary>Compares titles with the names of fields word by word.</summary>
internal static partial class TitleWords
{
    /// <summary>The words before the unit. German compounds with a load are two.</summary>
    public static string[] Of(ColumnTitle title) =>
        [.. title.Words.SelectMany(word => BeforeLoad().Split(word)).Where(word => word != "")];

    /// <summary>All words in the names of a field.</summary>
    public static IEnumerable<string> AllOf(TableColumn field) =>
        NamesOf(field).SelectMany(name => name.TrimEnd('*', '?').Split('_'));

    /// <summary>Whether some words hold, in any order, a name that means the field by itself.</summary>
    public static bool HaveNameOf(string[] words, TableColumn field) =>
        NamesOf(field).Any(name => name.Split('_').All(words.Contains));

    private static IEnumerable<string> NamesOf(TableColumn field) => field.Names.SelectMany(equal => equal.Split(' '));

    [GeneratedRegex(@"(?=(?:gewicht|menge|volumen)\z)")]
    private static partial Regex BeforeLoad();
}
