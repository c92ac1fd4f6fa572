namespace TaskSwarm.Kernel.Runs;

/// <summary>A reading of a table that the file does not prove and that could change the result. Runs store it as JSON.
/// </summary>
/// <param name="File">The name of the file.</param>
/// <param name="Column">The title of the column; empty if it is about the whole table.</param>
/// <param name="Reading">How it was read, as a clause.</param>
/// <param name="Alternatives">Each other reading with the way to choose it, as a clause.</param>
/// <param name="Rows">The lines that it is about; none if it holds for all.</param>
internal sealed record Assumption(
    string File, string Column, string Reading, IReadOnlyList<string> Alternatives, IReadOnlyList<int> Rows)
{
    private const int RowsShown = 10;

    /// <summary>The column, its rows and the reading.</summary>
    public string Statement()
    {
        string rows = string.Join(", ", Rows.Take(RowsShown)) + (Rows.Count > RowsShown ? " ..." : "");
        string place = $"{Column}{(rows == "" ? "" : ", row " + rows)}".TrimStart(',', ' ');
        return place == "" ? Reading : $"{place}: {Reading}";
    }

    public string ToWarning() => $"{File}: warning: {WithAlternatives()}";

    public override string ToString() => $"{File}: {WithAlternatives()}";

    private string WithAlternatives() => string.Join("; ", Alternatives.Prepend(Statement()));
}
