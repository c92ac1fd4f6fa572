using TaskSwarm.Scenarios.Import.Mappings;

namespace TaskSwarm.Scenarios.Import.Inference;

/// <summary>What speaks for a column having a field, the strongest first.</summary>
internal enum Strength
{
    /// <summary>The column is not that field, whatever its title says.</summary>
    Against,
    Declared,

    /// <summary>The other columns show which of several titles is meant, or the cells leave no doubt.</summary>
    Neighbours,
    WholeTitle,
    TitleWithFillers,
    VagueTitle,

    /// <summary>The title is made of known words.</summary>
    TitleWords,

    /// <summary>The title is unknown, but the cells are degrees, times or amounts with a unit.</summary>
    Cells,

    /// <summary>Every table has some, so they count only beside other evidence.</summary>
    Ids,
    BareNumbers,

    /// <summary>The layout takes any title for a field. What follows is too weak to read a column, and is suggested.
    /// </summary>
    AnyTitle,

    /// <summary>The cells are words that only this field has.</summary>
    OwnWords,
    NameInTitle,
    SharedWord,
    KindOfCells,

    /// <summary>Nothing, but the cells do not rule it out. Only the draft of a mapping lists these.</summary>
    None,
}

/// <summary>A field that a column may have.</summary>
internal sealed record Candidate(int Place, TableColumn Field, Strength Evidence)
{
    public string Key => Field.Key;

    /// <summary>Among equal evidence, the lowest is the likeliest.</summary>
    public int Rank { get; init; }

    /// <summary>What the user has said: a unit, a word such as <c>day-first</c>, or <c>word=meaning</c>.</summary>
    public string[] Words { get; init; } = [];

    /// <summary>Whether a cell that cannot be read is passed over with a warning, since the column may well mean
    /// something else.</summary>
    public bool IsLenient { get => field || Words.Contains(NotationWords.Lenient); init; }

    /// <summary>What is assumed if it is taken; for <see cref="Strength.Against"/>, if the column stays unread.
    /// </summary>
    public Choice? Doubt { get; init; }

    /// <summary>The other fields that the title could mean as well.</summary>
    public string[] Rivals { get; init; } = [];

    /// <summary>What following it as a suggestion does, if that is more than to read the column.</summary>
    public string? Effect { get; init; }

    public Choice Decision => Doubt ?? new(Key, Evidence == Strength.Declared ? Basis.Declared : Basis.Proven);
}

/// <summary>One source of evidence. It decides nothing: the <see cref="Resolver"/> weighs what all rules offer.
/// </summary>
internal interface IColumnRule
{
    /// <param name="table">As the earlier rounds of the resolver have left it.</param>
    IEnumerable<Candidate> Candidates(ResolvedTable table);
}
