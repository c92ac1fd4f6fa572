using static System.FormattableString;

namespace TaskSwarm.Streets.Addresses;

/// <summary>Counts the addresses of a table by how they were found, and names each row that is not exact.</summary>
internal sealed class AddressReport
{
    /// <summary>In the order of <see cref="MatchQuality"/>.</summary>
    private static readonly string[] Outcomes = ["found exactly", "guessed", "ambiguous", "not found"];

    private readonly int[] _counts = new int[Outcomes.Length];
    private readonly List<string> _warnings = [];

    public int Unplaced => _counts[(int)MatchQuality.Ambiguous] + _counts[(int)MatchQuality.NotFound];

    /// <summary>What is to be said of an address that is not exact.</summary>
    public static string Sentence(string text, AddressMatch match) => match.Quality switch
    {
        MatchQuality.Guessed => $"'{text}' is taken for {match.Address}: {match.Remark}",
        MatchQuality.Ambiguous => $"'{text}' is ambiguous: {match.Remark}",
        _ => $"'{text}' is not found: {match.Remark}",
    };

    /// <summary>Counts an address that is named elsewhere.</summary>
    public void Count(AddressMatch match) => _counts[(int)match.Quality]++;

    public void Add(int line, string text, AddressMatch match)
    {
        Count(match);
        if (match.Quality != MatchQuality.Exact)
        {
            _warnings.Add(Invariant($"warning: row {line}: {Sentence(text, match)}"));
        }
    }

    /// <summary>None if no address was looked up.</summary>
    public IEnumerable<string> Sentences()
    {
        int all = _counts.Sum();
        IEnumerable<string> parts = _counts.Zip(Outcomes).Where((outcome, i) => outcome.First > 0 || i == 0)
            .Select(outcome => Invariant($"{outcome.First} {outcome.Second}"));
        string summary = Invariant($"{all} {(all == 1 ? "address" : "addresses")}: {string.Join(", ", parts)}");
        return all == 0 ? [] : [summary, .. _warnings];
    }
}
