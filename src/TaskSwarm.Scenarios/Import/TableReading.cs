namespace TaskSwarm.Scenarios.Import;

/// <summary>Reads one table by a layout: gives its columns their meanings, and says what it has understood.</summary>
internal sealed partial class TableReading
{
    private readonly TableChoices? _choices;
    private readonly HashSet<string> _chosen = [];
    private readonly List<(int Line, string What)> _skipped = [];
    private readonly Lazy<string?> _clockUnit;
    private readonly int[] _unitColumns;
    private List<ColumnReader> _readers = [];
    private bool _lacksColumns;

    /// <summary>Choices are null where the user has no way to say anything.</summary>
    public TableReading(TextTable table, TableLayout layout, TableChoices? choices)
    {
        (Table, Layout, _choices, Rows) = (table, layout, choices, [.. table.Rows]);
        choices?.Tables.Add(this);
        _unitColumns = OtherRows.JoinUnits(table, Rows);
        TableRow? units = OtherRows.TakeUnits(Rows);
        _skipped.AddRange(units is { } row ? [(row.Line, "units")] : []);
        Titles = [.. table.Names.Select((name, place) => new ColumnTitle(name, units?.Cells[place] ?? "",
            Rows.Select(r => r.Cells[place]).FirstOrDefault(cell => cell != "", "")))];
        _clockUnit = new(() => ClockCell.UnitOf([.. _readers.Where(reader => reader.HasOpenClocks)
            .SelectMany(reader => reader.Cells).SelectMany(ClockCell.NumbersIn)]));
        choices?.Columns.RemoveAll(choice => Choose(choice.Key, choice.Value));
        foreach (Likeness likeness in Enum.GetValues<Likeness>())
        {
            layout.Columns.Where(c => !_chosen.Contains(c.Key) && this[c.Key] is null).ToList()
                .ForEach(column => Find(column, likeness));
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

    public TextTable Table { get; }

    public TableLayout Layout { get; }

    public List<TableRow> Rows { get; }

    public ColumnTitle[] Titles { get; }

    /// <summary>The number of known columns; 0 if required ones are missing.</summary>
    public int Fit { get; }

    /// <summary>What bare numbers for times of day count. Both ends of a window are written alike.</summary>
    public string? ClockUnit => _clockUnit.Value;

    /// <summary>The places of the columns that have no meaning.</summary>
    public IEnumerable<int> Free => Enumerable.Range(0, Titles.Length).Except(_readers.Select(r => r.Place));

    public ColumnReader? this[string key] => _readers.Find(reader => reader.Column.Key == key);

    public string Option(string key, string value) => _choices?.Option(this, key, value) ?? "";

    /// <summary>Reports a problem, by default in the header, with the option that mends it.</summary>
    public void Ask(string column, string found, string expected, string? remedy, int? line = null) =>
        Table.Refuse(line, column, found, expected, _choices is null ? null : remedy);

    /// <summary>The items of the rows. The notes receive what was understood and what was not.</summary>
    public List<TableItem> Read(string file, ICollection<string> notes)
    {
        _skipped.AddRange(OtherRows.Take(this, _readers));
        _readers = _readers.ConvertAll(reader => reader.Anew());
        var keys = new Dictionary<string, int>(StringComparer.Ordinal);
        JsonObject[] values = [.. Rows.Select(row => Read(row, keys))];
        IEnumerable<string> meanings = _choices is null ? [] : Meanings(file, values);
        foreach (string note in meanings.Concat(Remarks(values).Select(remark => $"{file}: {remark}")))
        {
            notes.Add(note);
        }

        return Table.HasProblems ? [] : [.. Rows.Select((row, i) =>
        {
            if (Layout.Numbered is { } noun)
            {
                values[i]["name"] ??= Invariant($"{noun}-{i + 1}");
            }

            return new TableItem(Table.PlaceOf(row.Line), Layout.ToRecord(values[i]));
        })];
    }

    private JsonObject Read(TableRow row, Dictionary<string, int> keys)
    {
        var values = new JsonObject();
        foreach (ColumnReader reader in _readers)
        {
            if (reader.Column.Form == CellForm.Words && values[reader.Column.Key] is JsonArray words)
            {
                reader.Read(row)?.AsArray().ToList().ForEach(word => words.Add(word!.DeepClone()));
            }
            else if (reader.Read(row) is { } value && (values[reader.Column.Key] = value) is not null
                && reader.Column.IsKey && value.ToString() is var key && !keys.TryAdd(key, row.Line))
            {
                reader.Refuse(row, Invariant($"a name of its own; row {keys[key]} has the same"),
                    $"{reader.LeaveOut}, so that each row counts by itself, with all its amounts");
            }
        }

        Layout.Check?.Invoke(this, row, values);
        return values;
    }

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
        _readers.AddRange(length == 0 ? [] : [new ColumnReader(this, place, column, how)]);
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
                let reader = new ColumnReader(this, place, column, [])
                where likeness == Likeness.Whole || (reader.IsPlausible && (likeness == Likeness.Among
                    || column.Resembles is null || reader.Cells.Take(TextTable.TitleRows).Any(column.Resembles)))
                group reader by (!reader.Cells.Any(), match!.Value.Rank)).MinBy(equal => equal.Key)?.ToList() ?? [],
        ];
        _readers.AddRange(best.Take(1));
        if (column is not ({ IsKey: true } or { Form: CellForm.Text, Notation: null })
            && best.Skip(1).Any(other => !other.Cells.SequenceEqual(best[0].Cells)))
        {
            Ask(column.Key, $"the columns {string.Join(" and ", best.Select(r => r.Title))}", "one of them",
                "say " + string.Join(" or ", best.Select(reader => Option(column.Key, NameOf(reader.Place)))));
        }
    }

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
        _readers.FindAll(reader => _chosen.Contains(reader.Column.Key)).ForEach(reader => reader.CheckChoice());

        Queue<int> degrees = new(Free.Where(AreDegrees).OrderBy(place => Table.Names[place].ToUpperInvariant() is var t
            && (t.Contains("LAT", StringComparison.Ordinal) || t.EndsWith('Y')) ? 0 : 1));
        if (way is ["x", "y"] && way.All(key => this[key] is { StatedUnit: null } axis && AreDegrees(axis.Place)))
        {
            (string x, string y) = (this["x"]!.Title, this["y"]!.Title);
            (string lat, string lon) =
                Math.Abs(ColumnReader.Decimal(this["y"]!.Cells.First()) ?? 0) > 90 ? (x, y) : (y, x);
            Ask($"{x}, {y}", "numbers that look like degrees", "their meaning", $"say {Option("lat", lat)} "
                + $"{Option("lon", lon)} or the reverse, or {this["x"]!.With("km")} {this["y"]!.With("km")}");
            _readers.RemoveAll(reader => way.Contains(reader.Column.Key));
            return;
        }

        foreach (TableColumn column in Layout.Columns.Where(column => !Has(column.Key) && !others.Contains(column.Key)
            && (column.IsRequired || (way.Contains(column.Key) && way.Any(Has)))))
        {
            _lacksColumns = true;
            string guess = column.Form == CellForm.Degrees && degrees.TryDequeue(out int at) ? NameOf(at) : "COLUMN";
            Ask(column.Key, "no such column", $"one among {string.Join(", ", Table.Names)}",
                $"say which, as in {Option(column.Key, guess)}"
                + (guess == "COLUMN" && way.Contains(column.Key) ? "; addresses are not looked up" : ""));
        }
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

    private IEnumerable<string> Remarks(JsonObject[] values)
    {
        static string Some<T>(IEnumerable<T> all) =>
            string.Join(", ", all.Take(10)) + (all.Skip(10).Any() ? " ..." : "");
        int[] left = [.. Free.Where(place => !_unitColumns.Contains(place) || Free.Contains(place - 1))];
        if (left.Length > 0)
        {
            yield return $"left out the columns {string.Join(", ", left.Select(place => Table.Names[place]))}";
        }

        foreach (int place in left)
        {
            if (Rows.FindAll(row => Withdrawn().IsMatch(row.Cells[place])) is [var first, ..] all)
            {
                yield return $"rows count although {Table.Names[place]} says {InstanceText.Quoted(first.Cells[place])}"
                    + $"; to leave them out, delete row {Some(all.Select(row => row.Line))}";
            }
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

    [GeneratedRegex(@"(?<![0-9]):|:(?![0-9]{2})")]
    private static partial Regex ColonOutsideTimes();

    /// <summary>A first hour from 1 to 5, without a leading zero, am or pm: <c>1-4</c>, <c>after 2:30</c>.</summary>
    [GeneratedRegex(@"\A(?:\p{L}+ )*[1-5](?::[0-9]{2})?(?: ?[-–] ?[1-9](?::[0-9]{2})?)?\z")]
    private static partial Regex SmallHour();

    [GeneratedRegex(
        @"\A(?:cancell?ed|void|inactive|unavailable|out of service|workshop|maintenance|completed?|finished"
        + @"|in shop|storniert|werkstatt|erledigt)\z",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Withdrawn();
}
