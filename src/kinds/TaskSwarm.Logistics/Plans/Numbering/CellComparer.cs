using System.Globalization;

namespace TaskSwarm.Logistics.Plans.Numbering;

/// <summary>How strongly the cells indicate that two descriptions are of the same order or vehicle.</summary>
internal enum MatchLevel
{
    None,

    /// <summary>The evidence for and against a match is about equal.</summary>
    Doubtful,

    /// <summary>Probably a match: the row was corrected, or replaced by another row of the same customer.</summary>
    Likely,

    Proven,
}

/// <summary>Compares a plan's row with a scenario's row, cell by cell. The columns that identify a row are inferred
/// from the cells' contents, not from the column titles.</summary>
internal sealed class CellComparer
{
    /// <summary>The minimum number of row pairs needed to conclude that a whole column has changed.</summary>
    private const int LeastPairs = 3;

    /// <summary>The minimum length of an all-digit id; a shorter number may as well be an amount or a floor.</summary>
    private const int LeastDigits = 4;

    /// <summary>The minimum share of distinct values in an identifying column. It is below 1 because rows may share an
    /// id, as the parcels of one invoice do.</summary>
    private const double LeastDistinctShare = 0.6;

    private static readonly int[] Terms = [Description.Place, Description.Pickup, Description.Window, Description.Load];

    /// <summary>The note columns whose cells mostly differ from row to row, such as phone numbers.</summary>
    private readonly int[] _distinctive;

    /// <summary>The distinctive columns whose cells look like ids.</summary>
    private readonly int[] _ids;

    /// <summary>The customer column, and the distinctive columns that are not ids. They count alike, because a
    /// customer's name under an unknown title is read as a note.</summary>
    private readonly int[] _names;

    /// <param name="listed">The rows of the plan.</param>
    /// <param name="current">The rows of the scenario, in its order.</param>
    /// <param name="isSameDay">False if the plan may be from an earlier day, whose orders all had other ids.</param>
    public CellComparer(Description[] listed, Description[] current, bool isSameDay)
    {
        int[] all = [.. Enumerable.Range(0, current is [var any, ..] ? any.Cells.Length : 0)];
        int[] distinctive = Array.FindAll(
            all, c => c >= Description.FirstNote && IsDistinctive(listed, c) && IsDistinctive(current, c));
        int[] ids = Array.FindAll(distinctive, c => FilledIn(listed.Concat(current), c).All(IsId));
        (Description, Description)[] pairs =
        [
            .. AloneAtTheirPlace(listed).Join(
                AloneAtTheirPlace(current), one => one.Cells[Description.Place],
                other => other.Cells[Description.Place], (one, other) => (one, other)),
        ];
        Columns = Array.FindAll(
            all, c => !CountsRows(current, c) && ((isSameDay && ids.Contains(c)) || !HasChanged(pairs, c)));
        _distinctive = [.. distinctive.Intersect(Columns)];
        _ids = [.. ids.Intersect(Columns)];
        _names = [Description.Customer, .. _distinctive.Except(_ids)];
    }

    /// <summary>The columns to compare: all except those that number the rows or have changed in most rows, such as a
    /// time stamp.</summary>
    public int[] Columns { get; }

    public int Agreements(Description listed, Description current) => Columns.Count(c => Agree(listed, current, c));

    /// <summary>Whether the two rows have different customers, or differ in a distinctive column.</summary>
    public bool AreSetApart(Description listed, Description current) =>
        _distinctive.Append(Description.Customer).Any(c => Conflict(listed, current, c));

    /// <summary>Whether the two rows describe different orders: they differ in two of place, pickup, customer, window
    /// and load. An order that is not served is often corrected, so it must also have changed hands.</summary>
    public bool AreUnrelated(Description listed, Description current)
    {
        bool Conflicts(int column) => Conflict(listed, current, column);
        bool sharesName = _distinctive.Concat(_names).Any(c => Agree(listed, current, c));
        bool hasOtherName = !sharesName && _names.Any(Conflicts);
        int differences = Terms.Count(Conflicts) + (hasOtherName ? 1 : 0);
        bool hasChangedHands = hasOtherName || (!sharesName && Conflicts(Description.Place));
        return differences >= 2 && (listed.StopsDone > 0 || hasChangedHands);
    }

    /// <summary>Whether the two rows are at the same place, and agree in every compared cell that is known for both.
    /// </summary>
    public bool AreEqual(Description listed, Description current) =>
        Agree(listed, current, Description.Place) && !Columns.Any(c => Differ(listed, current, c));

    /// <summary>How messages name a row of the plan: by its name, followed by its customer or else its first
    /// distinctive note.</summary>
    public string NameOf(Description listed)
    {
        string? label = _distinctive.Select(c => listed.WrittenNotes[c - Description.FirstNote]).Prepend(listed.Label)
            .FirstOrDefault(text => text is [_, ..]);
        return label is null ? listed.Name : $"{listed.Name} ({label})";
    }

    public MatchLevel Compare(Description listed, Description current)
    {
        bool sharesId = _ids.Any(c => Agree(listed, current, c));
        int[] changed = Array.FindAll(Columns, c => Differ(listed, current, c));
        bool sharesPlace = Agree(listed, current, Description.Place);
        if (_ids.Any(c => Conflict(listed, current, c)))
        {
            // A served order whose only change is its id stays a candidate; otherwise its customer would be served
            // twice.
            bool mayHaveNewId = sharesPlace && listed.StopsDone > 0 && changed.All(_ids.Contains);
            return sharesId || mayHaveNewId ? MatchLevel.Doubtful : MatchLevel.None;
        }

        bool sharesName = _names.Any(c => Agree(listed, current, c));

        // If no customer is named, the customer cell holds the street (it has a digit), which changes whenever the
        // coordinates are corrected.
        bool isOtherCustomer = Conflict(listed, current, Description.Customer)
            && !listed.Cells[Description.Customer]!.Any(char.IsDigit);
        bool hasOnlyMoved = changed.All(c => c <= Description.Address) && (sharesPlace || !isOtherCustomer);
        if (sharesId)
        {
            return sharesPlace || sharesName || hasOnlyMoved ? MatchLevel.Proven : MatchLevel.Doubtful;
        }

        if (sharesPlace && changed.All(c => c >= Description.FirstNote && !_distinctive.Contains(c)))
        {
            return MatchLevel.Proven;
        }

        bool IsRespelt(int column) => _names.Contains(column) && AreSpeltAlike(listed, current, column);
        if (sharesPlace && changed.Any(IsRespelt) && changed.All(c => c == Description.Address || IsRespelt(c)))
        {
            return MatchLevel.Likely;
        }

        if (!sharesName && !(sharesPlace && !Conflict(listed, current, Description.Customer)))
        {
            return hasOnlyMoved ? MatchLevel.Doubtful : MatchLevel.None;
        }

        bool isCorrection = (sharesPlace || hasOnlyMoved) && !_distinctive.Any(c => Conflict(listed, current, c));
        return isCorrection ? MatchLevel.Likely : MatchLevel.Doubtful;
    }

    private static bool Agree(Description one, Description other, int column) =>
        one.Cells[column] is [_, ..] cell && cell == other.Cells[column];

    private static bool Differ(Description one, Description other, int column) =>
        one.Cells[column] is { } cell && other.Cells[column] is { } own && cell != own;

    /// <summary>Whether both cells are non-empty, and differ.</summary>
    private static bool Conflict(Description one, Description other, int column) =>
        Differ(one, other, column) && one.Cells[column] != "" && other.Cells[column] != "";

    /// <summary>Whether two texts share at least half of their pairs of letters (Dice's coefficient).</summary>
    private static bool AreSpeltAlike(Description one, Description other, int column)
    {
        static HashSet<(char, char)> PairsIn(string? text) => [.. (text ?? "").Zip((text ?? "").Skip(1))];
        HashSet<(char, char)> first = PairsIn(one.Cells[column]);
        HashSet<(char, char)> second = PairsIn(other.Cells[column]);
        return first.Count > 0 && 4 * first.Count(second.Contains) >= first.Count + second.Count;
    }

    private static string[] FilledIn(IEnumerable<Description> all, int column) =>
        [.. all.Select(one => one.Cells[column] ?? "").Where(cell => cell != "")];

    private static bool IsDistinctive(Description[] all, int column) =>
        FilledIn(all, column) is [_, ..] cells && cells.Distinct().Count() >= LeastDistinctShare * cells.Length
        && 2 * cells.Length >= all.Length;

    /// <summary>Whether a cell looks like an id, such as <c>INV-701</c> or <c>176-12345675</c>, and not like an amount,
    /// time, mail address or sentence.</summary>
    private static bool IsId(string cell) =>
        cell.All(c => char.IsLetterOrDigit(c) || c is '-' or '_' or '/' or '#')
        && cell.Count(char.IsDigit) >= (cell.Any(char.IsLetter) ? 1 : LeastDigits);

    private static IEnumerable<Description> AloneAtTheirPlace(Description[] all) => all
        .GroupBy(one => one.Cells[Description.Place]).Where(same => same.Count() == 1).Select(same => same.First());

    private static bool CountsRows(Description[] current, int column) => current.Index()
        .All(one => one.Item.Cells[column] == (one.Index + 1).ToString(CultureInfo.InvariantCulture));

    private static bool HasChanged((Description Listed, Description Current)[] pairs, int column) =>
        pairs.Length >= LeastPairs && 2 * pairs.Count(pair => Differ(pair.Listed, pair.Current, column)) > pairs.Length;
}
