using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using TaskSwarm.Scenarios.Format;
using static System.FormattableString;

namespace TaskSwarm.Scenarios.Import;

/// <summary>Reads one table by a layout: gives its columns their meanings, and says what it has understood.</summary>
public sealed partial class TableReading
{
    private readonly TableChoices? _choices;
    private readonly HashSet<string> _chosen = [];
    private readonly List<(int Line, string What)> _skipped = [];
    private readonly List<ColumnWarning> _warnings = [];
    private readonly Lazy<string?> _clockUnit;
    private readonly int[] _unitColumns;
    private List<ColumnReader> _readers = [];
    private bool _lacksColumns;

    /// <summary>Null without a map, or if the layout has no addresses.</summary>
    private readonly IAddressLookup? _lookup;

    /// <param name="table">The table.</param>
    /// <param name="layout">The columns that are known.</param>
    /// <param name="choices">What the user has said; null where there is no way to say anything.</param>
    public TableReading(TextTable table, TableLayout layout, TableChoices? choices)
    {
        Table = table;
        Layout = layout;
        _choices = choices;
        Rows = [.. table.Rows];
        choices?.Tables.Add(this);
        _unitColumns = OtherRows.JoinUnits(table, Rows);
        TableRow? units = OtherRows.TakeUnits(Rows);
        if (units is { } row)
        {
            _skipped.Add((row.Line, "units"));
        }

        Titles = [.. table.Names.Select((name, place) => new ColumnTitle(name, units?.Cells[place] ?? "",
            Rows.Select(r => r.Cells[place]).FirstOrDefault(cell => cell != "", "")))];
        _clockUnit = new(() => ClockCell.UnitOf([.. _readers.Where(reader => reader.HasOpenClocks)
            .SelectMany(reader => reader.Cells).SelectMany(ClockCell.NumbersIn)]));

        // What the user has said comes before any guess; a choice that no table takes is reported later.
        choices?.Columns.RemoveAll(choice => Choose(choice.Key, choice.Value));
        foreach (Likeness likeness in Enum.GetValues<Likeness>())
        {
            TableColumn[] open = [.. layout.Columns.Where(c => !_chosen.Contains(c.Key) && this[c.Key] is null)];
            foreach (TableColumn column in open)
            {
                Find(column, likeness);
            }
        }

        layout.Regroup?.Invoke(this);
        _lookup = choices?.Streets is { } map ? layout.LookUp?.Invoke(this, map) : null;
        if (HasAddresses)
        {
            MakePlacesOptional();
        }

        RequireColumns();
        if (_readers is [] && layout.Numbered is not null && !layout.KeepsOthers && !table.HasProblems)
        {
            Ask("", "no known column", $"a table of {layout.Numbered}s", $"say {Option("name", NameOf(0))}");
        }

        Fit = _lacksColumns ? 0 : Math.Max(_readers.Count, layout.KeepsOthers ? 1 : 0);
        _readers.AddRange([.. Free.Where(place => layout.KeepsOthers && !_chosen.Contains(table.Names[place]))
            .Where(place => table.Names[place] != table.NumberOf(place))
            .Select(place => new ColumnReader(this, place, TableSections.FieldColumn(table.Names[place]), []))]);
    }

    /// <summary>The table as text.</summary>
    public TextTable Table { get; }

    /// <summary>The columns that are known.</summary>
    public TableLayout Layout { get; }

    /// <summary>Its rows, without the header.</summary>
    public List<TableRow> Rows { get; }

    /// <summary>The title of each column.</summary>
    public ColumnTitle[] Titles { get; }

    /// <summary>The number of known columns; 0 if required ones are missing.</summary>
    public int Fit { get; }

    /// <summary>What bare numbers for times of day count. Both ends of a window are written alike.</summary>
    internal string? ClockUnit => _clockUnit.Value;

    /// <summary>The places of the columns that have no meaning.</summary>
    public IEnumerable<int> Free => Enumerable.Range(0, Titles.Length).Except(_readers.Select(r => r.Place));

    /// <summary>The columns with degrees, or with both degrees of a place.</summary>
    internal IEnumerable<ColumnReader> PlaceReaders =>
        _readers.Where(reader => reader.Column.HasPlaces || reader.Column.Form == CellForm.Degrees);

    /// <summary>This table and those that were read with it so far, which mostly come from the same office.</summary>
    internal IReadOnlyList<TableReading> TablesOfImport => _choices?.Tables ?? [this];

    /// <summary>Whether the user can say how a column is to be read.</summary>
    internal bool TakesOptions => _choices is not null;

    /// <summary>Whether rows without degrees get their places from a map.</summary>
    internal bool HasAddresses => _lookup is not null && this[IAddressLookup.Address] is not null;

    /// <summary>Whether the user has given the place of the depots on the command line.</summary>
    internal bool HasChosenDepot => _choices?.Depots.Exists(depot => depot.Key == "") == true;

    /// <summary>The reader of the column with a meaning; null if the table has none.</summary>
    public ColumnReader? this[string key] => _readers.Find(reader => reader.Column.Key == key);

    /// <summary>Whether the user has named the column of a meaning, or left it out.</summary>
    public bool IsChosen(string key) => _chosen.Contains(key);

    /// <summary>How the user would say that a column has a meaning; empty where there is no way to say it.</summary>
    public string Option(string key, string value) => _choices?.Option(this, key, value) ?? "";

    /// <summary>Reports a problem, by default in the header, with the option that mends it.</summary>
    public void Ask(string column, string found, string expected, string? remedy, int? line = null) =>
        Table.Refuse(line, column, found, expected, _choices is null ? null : remedy);

    /// <summary>Gives the meaning of a column to another, or to none.</summary>
    internal void Move(ColumnReader reader, int? place)
    {
        _readers.Remove(reader);
        if (place is { } other)
        {
            _readers.Add(new ColumnReader(this, other, reader.Column, []));
        }
    }

    /// <summary>Warns of what is read although it is in doubt. A column gets one warning for all its rows.</summary>
    internal void Warn(string column, string sentence, string remedy, int? line = null) =>
        _warnings.Add(new ColumnWarning(column, sentence, remedy, line));

    /// <summary>The items of the rows. The notes receive what was understood and what was not.</summary>
    public List<TableItem> Read(string file, ICollection<string> notes)
    {
        _skipped.AddRange(OtherRows.Take(this, _readers));
        _readers = _readers.ConvertAll(reader => reader.Anew());
        DropUnfitNames();
        var keys = new Dictionary<string, int>(StringComparer.Ordinal);
        JsonObject?[] all = [.. Rows.Select(row => Read(row, keys))];
        JsonObject[] values = [.. all.OfType<JsonObject>()];
        HashSet<int> unplaced = [.. Rows.Where((_, i) => all[i] is null).Select(row => row.Line)];
        Rows.RemoveAll(row => unplaced.Contains(row.Line));
        IEnumerable<string> meanings = _choices is null ? [] : Meanings(file, values);
        IEnumerable<string> remarks =
            HandOnOthers(values).Concat(Remarks(values)).Concat(Warnings()).Concat(_lookup?.Report() ?? []);
        foreach (string note in meanings.Concat(remarks.Select(remark => $"{file}: {remark}")))
        {
            notes.Add(note);
        }

        if (Table.HasProblems)
        {
            return [];
        }

        for (int i = 0; Layout.Numbered is { } noun && i < values.Length; i++)
        {
            values[i]["name"] ??= Invariant($"{noun}-{i + 1}");
        }

        return [.. Rows.Select((row, i) =>
        {
            return new TableItem(Table.PlaceOf(row.Line), Layout.ToRecord(values[i]));
        })];
    }

    /// <summary>Leaves out a column that was only guessed to name the rows, if one of its cells cannot be a name.
    /// </summary>
    private void DropUnfitNames()
    {
        if (Layout.Numbered is null || this["name"] is not { IsGuessed: true, Column.IsKey: true } reader)
        {
            return;
        }

        var names = new HashSet<string>(StringComparer.Ordinal);
        foreach (TableRow row in Rows)
        {
            if (reader.Peek(row)?.ToString() is not { } name)
            {
                continue;
            }

            bool isName = Shape.IsName(name);
            if (!isName || !names.Add(name))
            {
                string expected = isName ? "a name of its own" : Shape.Name().Expected;
                reader.Warn(row, $"cannot name a row, so all are numbered; expected {expected}", reader.LeaveOut);
                _readers.Remove(reader);
                return;
            }
        }
    }

    /// <summary>Null for a row that is skipped since its address is not found.</summary>
    private JsonObject? Read(TableRow row, Dictionary<string, int> keys)
    {
        var values = new JsonObject();
        foreach (ColumnReader reader in _readers)
        {
            if (reader.Column.Form == CellForm.Words && values[reader.Column.Key] is JsonArray words)
            {
                foreach (JsonNode? word in reader.Read(row)?.AsArray() ?? [])
                {
                    words.Add(word!.DeepClone());
                }
            }
            else if (reader.Read(row) is { } value && (values[reader.Column.Key] = value) is not null
                && reader.Column.IsKey && value.ToString() is var key && !keys.TryAdd(key, row.Line))
            {
                reader.Refuse(row, Invariant($"a name of its own; row {keys[key]} has the same"),
                    $"{reader.LeaveOut}, so that each row counts by itself, with all its amounts");
            }
        }

        if (_lookup?.Locate(row, values) == false)
        {
            return null;
        }

        Layout.Check?.Invoke(this, row, values);
        return values;
    }

    /// <summary>Lets rows do without degrees. A number right after the street is that of the house, unless it has
    /// another meaning in a table with degrees.</summary>
    private void MakePlacesOptional()
    {
        _readers = _readers.ConvertAll(reader => IsPlace(reader.Column) ? reader.AsOptional() : reader);
        int next = this[IAddressLookup.Address]!.Place + 1;
        ColumnReader? former = _readers.Find(reader => reader.Place == next);
        bool isTaken = former is not null
            && (IsChosen(former.Column.Key) || _readers.Exists(reader => IsPlace(reader.Column)));
        if (isTaken || this[IAddressLookup.HouseNumber] is not null || IsChosen(IAddressLookup.HouseNumber)
            || next == Titles.Length || !BareNumber().IsMatch(Table.Names[next]))
        {
            return;
        }

        _readers.RemoveAll(reader => reader == former);
        _readers.Add(new ColumnReader(this, next, Layout.ColumnOf(IAddressLookup.HouseNumber)!, []));
        foreach (Likeness likeness in Enum.GetValues<Likeness>())
        {
            if (former is not null && this[former.Column.Key] is null)
            {
                Find(former.Column, likeness);
            }
        }
    }

    private bool IsPlace(TableColumn column) => Layout.Places.Any(keys => keys.Contains(column.Key));

    /// <summary>Takes a choice if it names a meaning and a column of this table. A title may contain colons.</summary>
    private bool Choose(string key, string value)
    {
        string[] parts = value.Split(':');
        (int place, int length) = (
            from count in Enumerable.Range(1, parts.Length).Reverse()
            let title = string.Join(':', parts[..count])
            from at in Enumerable.Range(0, Titles.Length).OrderBy(at => Table.Names[at] != title)
            where Table.Names[at] == title || title == Table.NumberOf(at) || (title != ""
                && TableColumn.IsSame(TableColumn.Fold(Table.Names[at]), TableColumn.Fold(title)))
            select (at, count)).FirstOrDefault();
        if (Layout.ColumnOf(key) is not { } column || (length == 0 && value != ""))
        {
            return false;
        }

        _chosen.Add(column.Key);

        // Each skill may have a column of its own.
        _readers.RemoveAll(reader => reader.Column.Key == column.Key && (column.Form != CellForm.Words || length == 0));
        string[] how = length < parts.Length ? ColonOutsideTimes().Split(string.Join(':', parts[length..])) : [];
        if (length != 0)
        {
            _readers.Add(new ColumnReader(this, place, column, how));
        }

        return true;
    }

    /// <summary>Only a whole name is believed whatever the cells say. Of equal labels, any will do.</summary>
    private void Find(TableColumn column, Likeness likeness)
    {
        ILookup<string, (int, char)> names = column.Known();
        ColumnReader[] best =
        [
            .. (from place in Free
                let match = Titles[place].Match(column, Layout.Fillers, names)
                where match?.Likeness == likeness
                let reader = new ColumnReader(this, place, column, []) { IsGuessed = IsGuess(place, column, likeness) }
                where likeness == Likeness.Whole || (reader.IsPlausible && (likeness == Likeness.Among
                    || column.Resembles is null || reader.Cells.Take(TextTable.TitleRows).Any(column.Resembles)))
                group reader by (!reader.Cells.Any(), match!.Value.Rank)).MinBy(equal => equal.Key)?.ToList() ?? [],
        ];
        if (best.Length < 2 || column is { IsKey: true } or { Form: CellForm.Text, Notation: null }
            || best.All(other => other.Cells.SequenceEqual(best[0].Cells)))
        {
            _readers.AddRange(best.Take(1));
            return;
        }

        ChooseAmong([.. best.OrderBy(reader => PrecedenceOf(reader.Place))]);
    }

    /// <summary>Takes the first of several columns that differ, and asks unless its title has precedence or its
    /// meaning never asks.</summary>
    private void ChooseAmong(ColumnReader[] rivals)
    {
        static string TitlesOf(IEnumerable<ColumnReader> some) => string.Join(" and ", some.Select(one => one.Title));
        string OptionsFor(IEnumerable<ColumnReader> some) =>
            string.Join(" or ", some.Select(one => Option(one.Column.Key, NameOf(one.Place))));

        ColumnReader first = rivals[0];
        _readers.Add(first);
        if (first.Column.NeverAsks || PrecedenceOf(first.Place) < PrecedenceOf(rivals[1].Place))
        {
            Warn(
                first.Column.Key, $"{first.Title} is read, not {TitlesOf(rivals[1..])}",
                $"{OptionsFor(rivals[1..])} says otherwise");
        }
        else
        {
            Ask(first.Column.Key, $"the columns {TitlesOf(rivals)}", "one of them", $"say {OptionsFor(rivals)}");
        }
    }

    /// <summary>The position of a column's title among the established ones; their number if it is none.</summary>
    private int PrecedenceOf(int place) => Layout.EstablishedTitles.TakeWhile(name => !Titles[place].Is(name)).Count();

    /// <summary>A title such as <c>size</c> or <c>appointment</c> must not stop a table that runs without it.</summary>
    private bool IsGuess(int place, TableColumn column, Likeness likeness) => column.NeverAsks
        || (likeness == Likeness.Vague && Layout.EstablishedTitles.Count > 0
            && PrecedenceOf(place) == Layout.EstablishedTitles.Count
            && !column.HasPlaces && column.Form is not (CellForm.Degrees or CellForm.Metres));

    /// <summary>What names a column in an option: its title, or its number if another has the same.</summary>
    public string NameOf(int place) =>
        Table.Names.Count(name => name == Table.Names[place]) > 1 ? Table.NumberOf(place) : Table.Names[place];

    /// <summary>Keeps one way to give the place, and reports the columns that are missing.</summary>
    private void RequireColumns()
    {
        bool Has(string key) => this[key] is not null;
        string[] way = Layout.Places.OrderBy(keys => !keys.Any(key => Has(key) && _chosen.Contains(key)))
            .ThenBy(keys => !keys.All(Has)).FirstOrDefault([]);
        string[] others = [.. Layout.Places.SelectMany(keys => keys).Except(way)];
        _readers.RemoveAll(reader => others.Contains(reader.Column.Key) || (way.Contains(reader.Column.Key)
            && !way.All(Has) && Titles[reader.Place].Match(reader.Column, []) is (Likeness.Vague, _)));
        foreach (ColumnReader reader in _readers.FindAll(reader => _chosen.Contains(reader.Column.Key)))
        {
            reader.CheckChoice();
        }

        Queue<int> degrees = new(Free.Where(AreDegrees).OrderBy(place => Table.Names[place].ToUpperInvariant() is var t
            && (t.Contains("LAT", StringComparison.Ordinal) || t.EndsWith('Y')) ? 0 : 1));
        if (way is ["x", "y"] && this["x"] is { } x && this["y"] is { } y && MayBeDegrees(x) && MayBeDegrees(y))
        {
            AskWhatAxesMean(x, y);
            _readers.RemoveAll(reader => way.Contains(reader.Column.Key));
            return;
        }

        foreach (TableColumn column in Layout.Columns.Where(column => !Has(column.Key) && !others.Contains(column.Key)
            && (IsNeeded(column) || (way.Contains(column.Key) && way.Any(Has)))))
        {
            _lacksColumns = true;
            string guess = column.Form == CellForm.Degrees && degrees.TryDequeue(out int at) ? NameOf(at) : "COLUMN";
            Ask(column.Key, "no such column", $"one among {string.Join(", ", Table.Names)}",
                $"say which, as in {Option(column.Key, guess)}"
                + (guess == "COLUMN" && way.Contains(column.Key) ? OtherWaysThan(way) : ""));
        }
    }

    private bool IsNeeded(TableColumn column) => column.IsRequired && !(HasAddresses && IsPlace(column));

    private string OtherWaysThan(string[] way)
    {
        string[] others = [.. Layout.Places.Where(keys => keys != way)
            .Select(keys => string.Join(' ', keys.Select(key => Option(key, "COLUMN"))))];
        string addresses = (Layout.LookUp, _lookup) switch
        {
            (null, _) => "addresses are not looked up",
            (_, null) => "to look up addresses, give a map: --streets FILE.osm.pbf",
            _ => $"to look up addresses, say {Option(IAddressLookup.Address, "COLUMN")}",
        };
        return (others is [] ? "" : $", or give the place by {string.Join(" or ", others)}") + $"; {addresses}";
    }

    /// <summary>Whole numbers are asked about as lengths, with degrees as the last answer.</summary>
    private bool MayBeDegrees(ColumnReader axis)
    {
        if (axis.StatedUnit is not null)
        {
            return false;
        }

        double?[] degrees = [.. axis.Cells.Select(PlaceCell.Degrees)];
        return AreDegrees(axis.Place)
            || (axis.Unit == "" && !degrees.Contains(null) && degrees.Any(value => value % 1 != 0));
    }

    private void AskWhatAxesMean(ColumnReader x, ColumnReader y)
    {
        string AsDegrees(ColumnReader lat, ColumnReader lon) =>
            $"{Option("lat", NameOf(lat.Place))} {Option("lon", NameOf(lon.Place))}";

        List<string> answers = [AsDegrees(y, x), AsDegrees(x, y)];
        if (y.Cells.Any(cell => PlaceCell.Degrees(cell) is < -90 or > 90))
        {
            answers.Reverse();
        }

        answers.Add($"{x.With("km")} {y.With("km")}");
        answers.Add($"{x.With("m")} {y.With("m")}");
        Ask(
            $"{x.Title}, {y.Title}", "numbers that look like degrees", "their meaning",
            "say " + string.Join(" or ", answers));
    }

    private bool AreDegrees(int place) =>
        Rows.Take(TextTable.TitleRows).Select(row => row.Cells[place]).ToArray() is var cells
        && cells.Select(PlaceCell.Degrees).OfType<double>().ToArray() is var found && 2 * found.Length > cells.Length
        && found.Max() - found.Min() < 20 && found.Any(degrees => Math.Round(degrees, 2) != degrees);

    private IEnumerable<string> Meanings(string file, JsonObject[] values)
    {
        yield return Invariant($"{file}: {values.Length} {(values.Length == 1 ? "row" : "rows")} of {Layout.Section}");
        foreach (ColumnReader reader in _readers.OrderBy(reader => reader.Place))
        {
            JsonNode[] found = [.. values.Select(row => row[reader.Column.Key]).OfType<JsonNode>()];
            string first = found is [] ? "nothing read" : ScalarNode.Shorten(TableImport.ToYaml(found[0]));
            int empty = values.Length - found.Length;
            string own = found is [] ? "" : reader.Column.ShownUnit;
            bool isBare = reader.Unit != TableColumn.Fold(own)
                && reader.Cells.Any(cell => ClockCell.NumbersIn(cell.TrimStart('-')).Length > 0);
            yield return $"  {reader.Title.PadRight(_readers.Max(other => other.Title.Length))}  {reader.Column.Key}"
                + (isBare && reader.Unit is not ("" or "eur" or "pcs") ? $" ({reader.Unit.Replace('_', '/')})" : "")
                + $": {first} {own}".TrimEnd()
                + (found.Length > 0 && empty > 0 ? Invariant($" ({empty} without)") : "");
        }
    }

    /// <summary>The first ten of a list, for a sentence.</summary>
    public static string Some<T>(IEnumerable<T> all) =>
        string.Join(", ", all.Take(10)) + (all.Skip(10).Any() ? " ..." : "");

    private IEnumerable<string> Warnings()
    {
        foreach (IGrouping<string, ColumnWarning> ofColumn in _warnings.GroupBy(warning => warning.Column))
        {
            (string column, string sentence, string remedy, _) = ofColumn.First();
            int[] lines = [.. ofColumn.Select(warning => warning.Line).OfType<int>()];
            string rows = lines is [] ? "" : $", row {Some(lines)}";
            yield return $"warning: {column}{rows}: {sentence}" + (TakesOptions ? $"; {remedy}" : "");
        }
    }

    /// <summary>The columns that have no meaning, not even as the units of another.</summary>
    private int[] LeftOut() => [.. Free.Where(place => !_unitColumns.Contains(place) || Free.Contains(place - 1))];

    /// <summary>Gives the rows their other cells if the layout wants them, and says what becomes of these.</summary>
    private string[] HandOnOthers(JsonObject[] values)
    {
        int[] left = LeftOut();
        if (left is [])
        {
            return [];
        }

        string TitlesOf(IEnumerable<int> places) => string.Join(", ", places.Select(place => Table.Names[place]));
        string remark = $"left out the columns {TitlesOf(left)}";
        if (Layout.OthersKey is { } key)
        {
            remark += "; route sheets show them as text";
            remark += OtherCells.Add(this, left, values, key) is [_, ..] dropped
                ? $", except for the longest: {TitlesOf(dropped)}"
                : "";
        }

        return [remark];
    }

    private IEnumerable<string> Remarks(JsonObject[] values)
    {
        foreach (int place in LeftOut())
        {
            string title = TableColumn.Fold(ColumnTitle.Spaced(Table.Names[place]));
            if (Rows.FindAll(row => WithdrawnRows.IsMarked(title, row.Cells[place])) is [var first, ..] all)
            {
                yield return $"warning: rows count although {Table.Names[place]} says "
                    + $"{InstanceText.Quoted(first.Cells[place])}; to leave them out, delete row "
                    + Some(all.Select(row => row.Line));
            }
        }

        foreach (string note in _readers.Select(reader => reader.NoteOnMarks()).OfType<string>())
        {
            yield return note;
        }

        foreach (ColumnReader reader in _readers.Where(reader => reader.Column.HasClocks))
        {
            if (Rows.FindAll(row => SmallHour().IsMatch(reader.TextIn(row))) is [var first, ..] all)
            {
                yield return $"{reader.Title}: {InstanceText.Quoted(reader.TextIn(first))} is read as at night; "
                    + $"for the afternoon, add pm in row {Some(all.Select(row => row.Line))}";
            }
        }

        foreach (IGrouping<string, int> lines in _skipped.GroupBy(row => row.What, row => row.Line))
        {
            yield return $"skipped {(lines.Count() > 1 ? "rows" : "row")} {Some(lines)}: {lines.Key}";
        }

        foreach (TableColumn column in Layout.Columns.Where(column => values.Any(row => row[column.Key] is null)))
        {
            if (column.IfMissing is { } assumption)
            {
                yield return assumption;
            }

            if (column.Otherwise is { } taken && this[column.Key] is { } reader && reader.Cells
                .CountBy(cell => cell).OrderBy(word => word.Value).Select(word => word.Key)
                .Where(cell => column.Notation!.Value.Read(cell) is null).ToArray() is [var word, ..] unknown)
            {
                yield return $"{reader.Title}: unknown words are taken for {taken}: "
                    + $"{Some(unknown.Select(InstanceText.Quoted))}; "
                    + $"{reader.With($"{word}={column.Notation!.Value.Expected}")} says otherwise";
            }
        }
    }

    [GeneratedRegex(@"\A(?:nr|no|number|nummer|num|#)\.?\z", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex BareNumber();

    [GeneratedRegex(@"(?<![0-9]):|:(?![0-9]{2})")]
    private static partial Regex ColonOutsideTimes();

    /// <summary>A first hour from 1 to 5, without a leading zero, am or pm: <c>1-4</c>, <c>after 2:30</c>.</summary>
    [GeneratedRegex(@"\A(?:\p{L}+ )*[1-5](?::[0-9]{2})?(?: ?[-–] ?[1-9](?::[0-9]{2})?)?\z")]
    private static partial Regex SmallHour();

    private sealed record ColumnWarning(string Column, string Sentence, string Remedy, int? Line);
}
