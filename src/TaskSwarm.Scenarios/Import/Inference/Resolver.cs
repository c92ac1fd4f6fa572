using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import.Mappings;

namespace TaskSwarm.Scenarios.Import.Inference;

/// <summary>Gives columns their fields. The strongest evidence wins, a column has one field, and a field one column.
/// </summary>
internal sealed class Resolver
{
    private readonly TableProfile _profile;
    private readonly List<Candidate> _taken;
    private readonly List<(int, Choice)> _doubts = [];
    private readonly List<(Problem, int[])> _questions = [];

    private Resolver(TableProfile profile)
    {
        _profile = profile;
        _taken = [.. profile.Declared.Columns];
    }

    private TableLayout Layout => _profile.Layout;

    /// <summary>Asks the rules in three rounds: what titles say, what follows from those, and what the cells of the
    /// remaining columns show. After each, all candidates are weighed anew, so the order within a round does not
    /// matter.</summary>
    public static ResolvedTable Resolve(TableProfile profile)
    {
        IColumnRule[][] rounds =
        [
            [new TitleRule()],
            [new OrderNumberRule(), new TitleWordsRule(), new OwnWordsRule(), .. profile.Layout.Rules],
            [new DegreesRule(), new TimesRule(), new AmountsRule(), new IdRule(), new AnyTitleRule()],
        ];
        ResolvedTable table = new Resolver(profile).Weigh([]);
        foreach (IColumnRule[] round in rounds)
        {
            table = new Resolver(profile).Weigh(
                [.. table.Resolution.Candidates, .. round.SelectMany(rule => rule.Candidates(table))]);
        }

        return RequiredColumns.Ask(table);
    }

    /// <summary>Of several masses, the one that overloads no vehicle: the largest of an order, which is its gross
    /// weight, or the smallest of a vehicle, which is its payload. Null if the rows disagree.</summary>
    public static ResolvedColumn? SafestMass(ResolvedTable table, ResolvedColumn[] masses)
    {
        int sign = table.Layout.Loads is [] ? -1 : 1;
        bool IsSafer(ResolvedColumn one, ResolvedColumn other) => table.Rows.All(
            row => other.TextIn(row) == "" || sign * ((double?)one.Peek(row) - (double?)other.Peek(row)) >= 0);
        return Array.Find(masses, one => masses.All(other => other == one || IsSafer(one, other)));
    }

    private ResolvedTable Weigh(Candidate[] candidates)
    {
        Candidate[] against = Array.FindAll(candidates, one => one.Evidence == Strength.Against);
        bool IsOpen(Candidate one) => Lacks(one.Key) && !_taken.Exists(other => other.Place == one.Place)
            && !against.Any(other => (other.Place, other.Key) == (one.Place, one.Key))
            && (one.Evidence != Strength.Ids || _taken is not []);
        foreach (IEnumerable<Candidate> ofField in candidates.Except(against).OrderBy(one => one.Evidence)
            .GroupBy(one => (one.Evidence, one.Key)))
        {
            Take([.. ofField.Where(IsOpen).GroupBy(one => one.Rank).MinBy(equal => equal.Key)?.ToArray() ?? []]);
        }

        TableColumn[] missing = KeepOneWayOfPlaces();
        _doubts.AddRange(against.Where(one => one.Doubt is not null).Select(one => (one.Place, one.Doubt!)));
        return new ResolvedTable(_profile, new Resolution(candidates, _taken.ConvertAll(WithRivals))
        {
            Doubts = _doubts,
            Questions = _questions,
            Missing = missing,
        });
    }

    /// <summary>Of candidates that are equally good, guesses cancel each other out. Of equal labels, any will do.
    /// </summary>
    private void Take(Candidate[] best)
    {
        if (best.Length < 2 || best[0].Evidence >= Strength.Cells)
        {
            _taken.AddRange(best is [_] ? best : []);
            return;
        }

        var table = new ResolvedTable(_profile, new Resolution([], [.. _taken]));
        ResolvedColumn[] rivals = [.. best.Select(one => new ResolvedColumn(table, one))];
        _taken.Add(best[0].Field.IsLabel || rivals.All(rival => rival.Cells.SequenceEqual(rivals[0].Cells))
            ? best[0]
            : ChooseAmong(table, [.. rivals.OrderBy(PrecedenceOf)]));
    }

    /// <summary>Takes the first of several columns that differ, and asks unless its title has precedence, its field
    /// never asks, or one is the gross weight.</summary>
    private Candidate ChooseAmong(ResolvedTable table, ResolvedColumn[] rivals)
    {
        TableColumn field = rivals[0].Field;
        bool isTie = !field.NeverAsks && PrecedenceOf(rivals[0]) == PrecedenceOf(rivals[1]);
        ResolvedColumn? gross =
            isTie && Layout.Loads.Contains(field.Key) && field.Units is ["kg"] ? SafestMass(table, rivals) : null;
        ResolvedColumn first = gross ?? rivals[0];
        bool asks = isTie && gross is null;
        Choice doubt = asks ? Choice.Proven(TableMapper.Ignored) : Choice.Rival(field.Key, first.Title);
        _doubts.AddRange(rivals.Except([first]).Select(rival => (rival.Place, doubt)));
        if (asks)
        {
            Problem question = table.Options.Question(
                field.Key, $"the columns {string.Join(" and ", rivals.Select(one => one.Title))}", "one of them",
                $"say {string.Join(" or ", rivals.Select(one => table.Options.Of(field.Key, one.Place)))}");
            _questions.Add((question, [.. rivals.Select(rival => rival.Place)]));
        }

        return first.Candidate;
    }

    /// <summary>Leaves out the columns of all ways to give a place but one. Beside addresses, rows may lack it.
    /// </summary>
    /// <returns>The required fields that have no column.</returns>
    private TableColumn[] KeepOneWayOfPlaces()
    {
        string[] way = Layout.Places.OrderBy(keys => !keys.Any(key => Has(key) && _profile.Declared.Keys.Contains(key)))
            .ThenBy(keys => !keys.All(Has)).FirstOrDefault([]);
        bool isWhole = way.All(Has);
        _taken.RemoveAll(one => way.Contains(one.Key)
            ? !isWhole && _profile.Columns[one.Place].Title.Match(one.Field, []) is (Likeness.Vague, _)
            : Layout.IsPlace(one.Key));
        bool hasAddresses = _profile.HasMap && Has(IAddressLookup.Address);
        foreach (Candidate place in _taken.FindAll(one => hasAddresses && way.Contains(one.Key)))
        {
            _taken[_taken.IndexOf(place)] = place with { Field = place.Field with { IsRequired = false } };
        }

        bool IsWanted(TableColumn field) => way.Contains(field.Key)
            ? (field.IsRequired && !hasAddresses) || way.Any(Has)
            : field.IsRequired && !Layout.IsPlace(field.Key);
        return [.. Layout.Columns.Where(field => !Has(field.Key) && IsWanted(field))];
    }

    /// <summary>A title that could as well mean a field without a column is an assumption.</summary>
    private Candidate WithRivals(Candidate taken) => Array.FindAll(taken.Rivals, MayBeMeant) is [_, ..] rivals
        ? taken with
        {
            Doubt = Choice.Assumed(
                taken.Key, $"it is read as {Layout.MeaningOf(taken.Key)}", rivals.Select(Layout.Offer)),
        }
        : taken;

    /// <summary>A time such as <c>pickup.from</c> is wanted only if the table has pickups, and no other times for them.
    /// </summary>
    private bool MayBeMeant(string key) => Lacks(key) && (key.Split('.') is not [var part, _]
        || (_taken.FindAll(one => one.Key.StartsWith(part + '.', StringComparison.Ordinal)) is [_, ..] ofPart
            && !ofPart.Exists(one => one.Field.HasClocks)));

    private int PrecedenceOf(ResolvedColumn column) => Layout.PrecedenceOf(column.Profile.Title);

    private bool Has(string key) => _taken.Exists(one => one.Key == key);

    private bool Lacks(string key) => !Has(key) && !_profile.Declared.Keys.Contains(key);
}
