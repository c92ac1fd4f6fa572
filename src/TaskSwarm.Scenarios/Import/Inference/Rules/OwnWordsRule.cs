using System.Text.RegularExpressions;
using TaskSwarm.Scenarios.Import.Mappings;

namespace TaskSwarm.Scenarios.Import.Inference;

/// <summary>Reads a column of a field's two opposite words, such as pickup and delivery, whatever its title. Leaving it
/// out would give every row the usual one of them.</summary>
internal sealed partial class OwnWordsRule : IColumnRule
{
    private static readonly string[] WordsOfQuestions = ["is", "ist", "a", "flag"];

    public IEnumerable<Candidate> Candidates(ResolvedTable table) =>
        from field in table.Layout.Columns
        where field is { Otherwise: not null, Notation: not null } && !table.IsChosen(field.Key)
            && table[field.Key]?.Texts.Any(cell => MeaningOf(field, cell) is not null) != true
        from column in table.Profile.Columns
        where table.DeclaredAt(column.Place) is []
        let candidate = AnswersItsTitle(column, field) ? JudgeAnswers(column, field) : Judge(table, column, field)
        where candidate is not null
        select candidate;

    /// <summary>Whether a column says yes or no to the unusual one of a field's two words, as <c>Is pickup</c> does.
    /// </summary>
    public static bool AnswersItsTitle(ColumnProfile column, TableColumn field) =>
        field is { Otherwise: not null, Notation: { } words }
        && MeaningOf(field, string.Join('_', column.Title.Words.Except(WordsOfQuestions))) == words.Expected
        && column.Content.Texts is [_, ..] cells && cells.All(cell => RowStates.IsYes(cell) || RowStates.IsNo(cell));

    /// <summary>A bare title is weaker evidence: <c>Return</c> may mark a delivery that also takes goods back, and
    /// <c>Pickup</c> one that the customer comes for.</summary>
    private static Candidate? JudgeAnswers(ColumnProfile column, TableColumn field)
    {
        if (column.Title.Words is ["is" or "ist", ..])
        {
            return new Candidate(column.Place, field, Strength.Neighbours) { Rank = column.Place };
        }

        string opposite = field.Notation!.Value.Expected;
        return !column.Title.Words.Contains(opposite) ? null : new Candidate(column.Place, field, Strength.Cells)
        {
            Rank = column.Place,
            Doubt = Choice.AssumedField(field.Key, $"a yes is read as a {opposite}", TableMapper.Ignored),
        };
    }

    private static Candidate? Judge(ResolvedTable table, ColumnProfile column, TableColumn field)
    {
        string opposite = field.Notation!.Value.Expected;
        string[] words = [.. column.Cells.Where(cell => cell.Any(char.IsLetter))
            .Distinct(StringComparer.OrdinalIgnoreCase).Take(CellKindHint.FewWords + 1)];
        string?[] meanings = Array.ConvertAll(words, word => MeaningOf(field, word));
        if (words.Length > CellKindHint.FewWords || !meanings.Contains(opposite))
        {
            return null;
        }

        int unknown = meanings.Count(meaning => meaning is null);
        bool hasBoth = meanings.Contains((string?)field.Notation.Value.Read(""));
        bool areLetters = words.All(word => word.Length == 1);
        if (hasBoth && unknown == 0 && !areLetters && !TitleOfHandover().IsMatch(column.Folded))
        {
            return new Candidate(column.Place, field, Strength.Neighbours) { Rank = column.Place };
        }

        bool isLikely = areLetters
            ? hasBoth && unknown == 0
            : meanings.All(meaning => meaning == opposite) || (hasBoth && 2 * unknown <= words.Length);
        string reading = $"it is read as {table.Layout.MeaningOf(field.Key)}, by its cells";
        return !isLikely ? null : new Candidate(column.Place, field, Strength.Cells)
        {
            Rank = column.Place,
            Doubt = Choice.AssumedField(field.Key, reading, TableMapper.Ignored),
        };
    }

    private static string? MeaningOf(TableColumn field, string cell) => (string?)field.Notation!.Value.Read(cell);

    /// <summary>In the table of a shop, "pickup" may say that the customer comes for the goods.</summary>
    [GeneratedRegex("method|shipping|fulfil|versand")]
    private static partial Regex TitleOfHandover();
}
