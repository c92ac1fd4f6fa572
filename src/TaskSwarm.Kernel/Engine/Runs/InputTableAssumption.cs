namespace TaskSwarm.Kernel.Runs;

/// <summary>A guess about how to read an input table, which the file does not confirm and which could change the
/// result. Runs store it as JSON.</summary>
/// <param name="File">The name of the file.</param>
/// <param name="Column">The title of the column; empty if it is about the whole table.</param>
/// <param name="Reading">How the column was interpreted, as a clause.</param>
/// <param name="Alternatives">Each other interpretation and how to choose it, as a clause.</param>
/// <param name="Rows">The rows that the guess concerns; empty if it concerns all.</param>
internal sealed record InputTableAssumption(
    string File, string Column, string Reading, IReadOnlyList<string> Alternatives, IReadOnlyList<int> Rows)
{
    /// <summary>The column, its rows and the reading.</summary>
    public string Statement()
    {
        string rows = Listing.Some(Rows);
        string place = $"{Column}{(rows == "" ? "" : ", row " + rows)}".TrimStart(',', ' ');
        return place == "" ? Reading : $"{place}: {Reading}";
    }

    public string ToWarning() => $"{File}: warning: {WithAlternatives()}";

    public override string ToString() => $"{File}: {WithAlternatives()}";

    private string WithAlternatives() => string.Join("; ", Alternatives.Prepend(Statement()));
}
