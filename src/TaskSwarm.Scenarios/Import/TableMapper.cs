using TaskSwarm.Kernel;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import.Encodings;
using TaskSwarm.Scenarios.Import.Mappings;

namespace TaskSwarm.Scenarios.Import;

/// <summary>Makes the mapping of one table. Its reader offers the readings that are possible; what the user has
/// declared wins, and a choice that the file does not prove becomes an assumption.</summary>
public sealed class TableMapper
{
    /// <summary>The field of a column that is not read.</summary>
    public const string Ignored = "ignore";

    /// <summary>Stands for the field of a column that the user has yet to choose. It declares nothing.</summary>
    internal const string ToDo = "todo";

    private const string Adapt = "adapt the mapping, or delete it to have it written again";

    private readonly OrderedDictionary<string, (InputTableAssumption First, List<int> Rows)> _aboutCells = [];

    /// <summary>The help for an entry reads all cells of its column, so it is made once.</summary>
    private readonly Dictionary<ColumnMapping, ColumnMapping> _helped = [];
    private readonly HashSet<string> _confirmed;
    private readonly HashSet<string> _reported = [];
    private readonly List<string> _notes = [];
    private IReadOnlyList<string> _titles = [];
    private ColumnMapping[][] _declared = [];
    private ColumnMapping[][] _listed = [];
    private CellTranslator[] _translators = [];
    private List<ColumnMapping>[] _columns = [];

    internal TableMapper(string name, string path, TableMapping? declared = null)
    {
        Path = path;
        Declared = declared;
        Source = new TableMapping(name);
        _confirmed = [.. declared?.Confirmed ?? []];
    }

    /// <summary>The option that gives a field to a title with some words after it, or to no title; null if only a
    /// mapping can.</summary>
    public Func<string, string, string[], string?> Option { get; set; } = (_, _, _) => null;

    internal string Name => Source.Name;

    internal string Path { get; }

    internal string File => System.IO.Path.GetFileName(Path);

    internal TableMapping? Declared { get; }

    /// <summary>The format, sheet and header that were found.</summary>
    internal TableMapping Source { get; set; }

    /// <summary>What stands before the name of a sheet to choose it; null if only a mapping can.</summary>
    internal string? SheetOption { get; set; }

    /// <summary>The marks of a <see cref="Worksheet"/> whose rows are skipped; null if the user has no way to say.
    /// </summary>
    internal IReadOnlyList<string>? SkippedMarks { get; init; }

    /// <summary>Whether the user has confirmed the table, and needs no account of it.</summary>
    internal bool IsQuiet { get; init; }

    /// <summary>The fields that its columns may have.</summary>
    internal IReadOnlyList<string> Fields { get; set; } = [];

    internal IReadOnlyList<IReadOnlyList<string>> FirstRows { get; set; } = [];

    /// <summary>The sentences that confirm its totals and footers.</summary>
    internal List<string> SkippedRows { get; } = [];

    internal IReadOnlyList<string> Titles => _titles;

    /// <summary>What reads the table by a layout; null if a kind reads it by itself.</summary>
    internal TableReading? Reading { get; set; }

    internal TableEncoding Encoding { get; init; } = new();

    /// <summary>The one in which the table is read; null for Unicode.</summary>
    internal CodePage? CodePage { get; private set; }

    /// <summary>How the table is read.</summary>
    internal TableMapping Used =>
        Source with { Columns = [.. _titles.SelectMany((_, at) => MappingsAt(at))], Confirmed = [.. _aboutCells.Keys] };

    /// <summary>Opens the table; see <see cref="TableFile"/>. Null if errors were reported.</summary>
    public TextTable? Open(
        byte[] bytes, List<Problem> problems, Func<TextTable, int>? fit = null, bool hasRowLimit = true) =>
        new TableSource(this, problems) { Fit = fit, HasRowLimit = hasRowLimit }.Open(bytes);

    /// <summary>The text of the table or of one of its lines. The first that is not Unicode decides the code page,
    /// unless the mapping declares one.</summary>
    public string Decode(ReadOnlySpan<byte> bytes)
    {
        if (CodePage is null && !TextBytes.IsUnicode(bytes))
        {
            Source = Source with { Encoding = Declared?.Encoding ?? Encoding.Choose(bytes) };
            CodePage = CodePage.Named(Source.Encoding.Word);
        }

        return CodePage is null ? TextBytes.Decode(bytes) : TextBytes.Decode(bytes, CodePage);
    }

    /// <summary>Names the columns, before any is mapped.</summary>
    /// <param name="titles">Their titles.</param>
    /// <param name="fields">The fields that a mapping may give them.</param>
    /// <exception cref="InputException">The mapping has another field.</exception>
    public void Begin(IReadOnlyList<string> titles, params IReadOnlyList<string> fields)
    {
        Fields = fields;
        ILookup<string, string> same = titles.ToLookup(title => title);
        SetTitles([.. titles.Select((text, i) => text != "" && same[text].Count() == 1 ? text : $"#{i + 1}")]);
        _translators = Array.ConvertAll(_declared, all => new CellTranslator(all.SelectMany(one => one.DeclaredWords)));
        string[] known = [Ignored, ToDo, .. fields];
        if (Declared?.Columns.FirstOrDefault(one => !known.Contains(one.Field.Word)) is { } unknown)
        {
            throw new InputException([Unknown(unknown, unknown.Field.Word, [Ignored, .. fields])]);
        }
    }

    /// <summary>The fields that the user's mapping gives a column; none if it does not have the column, or only
    /// watches it.</summary>
    public IReadOnlyList<string> DeclaredFields(int column) =>
        [.. _declared[column].Where(one => !one.IsWatched).Select(one => one.Field.Word)];

    /// <summary>Gives a field to the column that is declared for it, or else to the first candidate.</summary>
    /// <param name="field">The field.</param>
    /// <param name="candidates">The columns that could have it, the likeliest first.</param>
    /// <param name="rivalsMatter">Whether another of them would change the result.</param>
    /// <returns>The column; -1 if there is none.</returns>
    public int Choose(string field, IEnumerable<int> candidates, bool rivalsMatter = true)
    {
        int[] ranked =
        [
            .. Enumerable.Range(0, _titles.Count).Where(column => DeclaredFields(column).Contains(field)),
            .. candidates.Distinct().Where(column => _declared[column] is []),
        ];
        if (ranked is not [var best, .. var rivals])
        {
            return -1;
        }

        if (rivals is [var second, ..] && _declared[second] is [var twice, ..])
        {
            throw new InputException([Repeated(twice, _titles[best])]);
        }

        Map(best, field);
        foreach (int rival in rivals.Where(rival => rivalsMatter && _columns[rival] is []))
        {
            Record(rival, Choice.Rival(field, _titles[best]), []);
        }

        return best;
    }

    /// <summary>Records that a column has a field.</summary>
    /// <param name="column">The column.</param>
    /// <param name="field">The field, or <see cref="Ignored"/>.</param>
    /// <param name="doubt">The reading as a clause, if the file does not prove it.</param>
    /// <param name="others">The fields that it could have instead.</param>
    public void Map(int column, string field, string? doubt = null, params string[] others)
    {
        Choice inferred = doubt is null ? Choice.Proven(field) : Choice.AssumedField(field, doubt, others);
        Record(column, _declared[column] is [] ? inferred : Choice.Declared(field), [.. TranslationsAt(column)]);
    }

    /// <summary>The size of the unit of a column that has a field: as declared, as stated, or else the first.
    /// </summary>
    /// <param name="column">The column.</param>
    /// <param name="stated">The size that the file states; null if it states none.</param>
    /// <param name="units">The units that are possible, the likeliest first.</param>
    /// <exception cref="InputException">The mapping has another unit.</exception>
    public double ChooseUnit(int column, double? stated, params (string Word, double Size)[] units)
    {
        string[] words = [.. units.Select(unit => unit.Word)];
        var decision = Choice.AssumedUnit(words[0], "it", words[1..]);
        if (_declared[column] is [var declared, ..]
            && declared.Notation.FirstOrDefault(one => !NotationWords.IsTranslation(one.Word)) is { } said)
        {
            decision =
                words.Contains(said.Word) ? said : throw new InputException([Unknown(declared, said.Word, words)]);
        }
        else if (stated is not null)
        {
            decision = units.Where(unit => unit.Size == stated).Select(u => Choice.Proven(u.Word)).FirstOrDefault();
        }

        if (decision is null)
        {
            return stated!.Value;
        }

        _columns[column][^1] = _columns[column][^1] with { Notation = [decision, .. TranslationsAt(column)] };
        return units[Array.IndexOf(words, decision.Word)].Size;
    }

    /// <summary>Records an assumption that no field or unit settles. A mapping confirms it by its sentence.</summary>
    /// <param name="title">The column; empty for the whole table.</param>
    /// <param name="reading">How it is read, as a clause.</param>
    /// <param name="alternative">The other reading and how to choose it, as a clause.</param>
    /// <param name="rows">The lines that it is about.</param>
    public void Assume(string title, string reading, string alternative, params IEnumerable<int> rows) =>
        Assume(reading, new InputTableAssumption(File, title, reading, [alternative], [.. rows]));

    /// <summary>Says how the table was read, unless the user has confirmed that.</summary>
    public void Note(string sentence)
    {
        if (!IsQuiet)
        {
            _notes.Add(sentence);
        }
    }

    /// <summary>Adds the notes, and a warning for each assumption, as far as it has not done so before.</summary>
    public void Report(ICollection<string> notes)
    {
        _notes.AddRange(Assumptions().Select(assumption => assumption.ToWarning()).Except(_reported));
        _reported.UnionWith(_notes);
        ReportNotes(notes);
    }

    internal void ReportNotes(ICollection<string> notes)
    {
        foreach (string note in _notes)
        {
            notes.Add(note);
        }

        _notes.Clear();
    }

    internal static Problem Unknown(ColumnMapping column, string word, IReadOnlyList<string> known) => new(
        column.Place, column.Title, $"\"{word}\"", $"one of {string.Join(", ", known)}",
        Suggestion.DidYouMean(word, known));

    internal static Problem Repeated(ColumnMapping column, string other) => new(
        column.Place, column.Title, $"\"{column.Field.Word}\"", "each field once",
        $"{other} has it too; set one of them to {Ignored}");

    /// <summary>Says what a confirmed mapping does not tell, such as which rows were skipped today.</summary>
    internal void NoteAlways(string sentence) => _notes.Add(sentence);

    /// <summary>Assumptions of one column and topic become one with all their rows, and are confirmed together.
    /// </summary>
    internal void Assume(string topic, InputTableAssumption assumption)
    {
        string key = SentenceOf(assumption.Column, topic);
        _aboutCells.TryAdd(key, (assumption, []));
        _aboutCells[key].Rows.AddRange(assumption.Rows);
    }

    /// <summary>Records that a row is taken for a total or a footer.</summary>
    internal void AssumeSkipped(string label, string what, string alternative, int line)
    {
        SkippedRows.Add($"{InstanceText.Quoted(label)} is skipped as {what}");
        Assume("", SkippedRows[^1], alternative, line);
    }

    internal void Confirm(string title, string reading) => _confirmed.Add(SentenceOf(title, reading));

    /// <summary>Titles must differ. A declared one also counts in another case or spacing, or as it looked
    /// before the user corrected the encoding.</summary>
    internal void SetTitles(IReadOnlyList<string> titles)
    {
        ILookup<string, ColumnMapping> exact = (Declared?.Columns ?? []).ToLookup(column => column.Title);
        ILookup<string, ColumnMapping> alike = exact.ExceptBy(titles, same => same.Key).SelectMany(same => same)
            .ToLookup(column => TableColumn.Fold(column.Title));
        IEnumerable<ColumnMapping> EntriesOf(string title)
        {
            IEnumerable<string> misread = exact.Count > 0 ? CodePage?.MisreadingsOf(title) ?? [] : [];
            string? written = misread.SelectMany(text => new[] { text, CellTranslator.OnOneLine(text) })
                .Except(titles).Prepend(title).FirstOrDefault(exact.Contains);
            return written is null ? alike[TableColumn.Fold(title)] : exact[written];
        }

        _titles = titles;
        _listed = [.. titles.Select(title => EntriesOf(title).ToArray())];
        _declared = Array.ConvertAll(_listed, all => Array.FindAll(all, one => !one.IsToDo));
        _columns = [.. titles.Select(_ => new List<ColumnMapping>())];
    }

    /// <summary>A sheet that has turned out to be another table is no other reading of this one.</summary>
    internal void RuleOutSheetOf(TableMapper other)
    {
        if (other.Path == Path && Source.Sheet is { Basis: Basis.Assumed } sheet)
        {
            (string, string)[] left = [.. sheet.Others.Where(rival => rival.Word != other.Source.Sheet?.Word)];
            Source = Source with
            {
                Sheet = left is [] ? Choice.Proven(sheet.Word) : Choice.Assumed(sheet.Word, sheet.Reading, left),
            };
        }
    }

    /// <summary>Says which of two sheets is which table, where they would fit the other way round too.</summary>
    internal void AssumeSheetBeside(TableMapper other)
    {
        if (other.Path == Path && Source.Sheet is { Basis: Basis.Assumed } sheet && other.Source.Sheet is { } beside)
        {
            string reading = $"the sheet {InstanceText.Quoted(sheet.Word)} is read as the {Name}, and "
                + $"{InstanceText.Quoted(beside.Word)} as the {other.Name}";
            Source = Source with { Sheet = Choice.Assumed(sheet.Word, reading, sheet.Others) };
        }
    }

    internal ColumnMapping[] DeclaredAt(int column) => _declared[column];

    /// <summary>A cell as the mapping translates it, in a table that a kind reads by itself.</summary>
    internal string Translated(int column, string cell) =>
        column < _translators.Length ? _translators[column].Translate(cell) : cell;

    /// <summary>Whether only the user can say what a column of a refused table means.</summary>
    internal bool IsOpen(int column) => _declared[column] is [] && _columns[column] switch
    {
        [{ Field.Basis: Basis.Declared }, ..] => false,
        [] or [{ IsIgnored: true, Field.Basis: Basis.Assumed }] => true,
        _ => Reading is not null && MappingDraft.IsOpen(Reading.Resolved, column),
    };

    internal IReadOnlyList<ColumnMapping> MappingsAt(int column)
    {
        if (_columns[column] is not [var first, .. var others])
        {
            var ignored = new Choice(Ignored, _declared[column] is [] ? Basis.Proven : Basis.Declared);
            return [new(_titles[column], ignored, [])];
        }

        bool needsHelp = Reading is not null && first.Field.Basis switch
        {
            Basis.Assumed => true,
            Basis.Proven when first.IsIgnored => !Reading.Layout.HarmlessTitles.Contains(first.Title),
            _ => Reading.Readers.Any(reader => reader.Place == column && reader.Unread.Count > 0),
        };
        return needsHelp
            ? [_helped.GetOrAdd(first, entry => MappingDraft.WithHelp(entry, this, column)), .. others]
            : _columns[column];
    }

    internal void Record(int column, Choice field, IReadOnlyList<Choice> notation)
    {
        _columns[column].RemoveAll(known => known.IsIgnored || known.Field.Word == field.Word);
        _columns[column].Add(new ColumnMapping(_titles[column], field, notation));
    }

    internal string ToText() => MappingFile.Write(Used, File);

    internal IEnumerable<InputTableAssumption> Assumptions()
    {
        if (Source.Encoding is { Basis: Basis.Assumed } encoding)
        {
            yield return Of("", encoding, name => InMapping("encoding", name));
        }

        if (Source.Sheet is { Basis: Basis.Assumed } sheet)
        {
            yield return Of("", sheet, name =>
                SheetOption is null ? InMapping("sheet", name) : SheetOption + InstanceText.Quoted(name));
        }

        foreach (InputTableAssumption assumption in Changes()
            .Concat(_columns.SelectMany(all => all).SelectMany(AssumptionsOn)))
        {
            yield return assumption;
        }

        foreach ((string key, (InputTableAssumption first, List<int> rows)) in _aboutCells)
        {
            if (!_confirmed.Contains(key) && !_confirmed.Contains(SentenceOf(first.Column, first.Reading)))
            {
                yield return first with { Rows = [.. rows.Distinct()] };
            }
        }
    }

    private static string SentenceOf(string title, string clause) => title == "" ? clause : $"{title}: {clause}";

    private static string InMapping(string key, string value) => $"\"{key}: {value}\" in a --mapping";

    private IEnumerable<Choice> TranslationsAt(int column) =>
        _declared[column].SelectMany(one => one.Notation).Where(one => NotationWords.IsTranslation(one.Word));

    /// <summary>The columns that are new or missing since the mapping was written.</summary>
    private IEnumerable<InputTableAssumption> Changes()
    {
        if (Declared is not { Columns: [_, ..] } || _titles is [])
        {
            yield break;
        }

        foreach (ColumnMapping lost in Declared.Columns.Except(_listed.SelectMany(all => all)))
        {
            yield return new(File, lost.Title, "this column of the mapping is missing", [Adapt], []);
        }

        foreach (int column in Enumerable.Range(0, _titles.Count).Where(column => _listed[column] is []))
        {
            ColumnMapping added = MappingsAt(column)[0];
            if (added.Field.Basis != Basis.Declared)
            {
                string reading = added.IsIgnored ? "ignored" : $"read for \"{added.Field.Word}\"";
                string remedy = $"add \"{added.Title}: {added.Field.Word}\" to the mapping, or give it another field";
                yield return new(File, added.Title, $"this column is new, and is {reading}", [remedy], []);
            }
        }
    }

    private IEnumerable<InputTableAssumption> AssumptionsOn(ColumnMapping column)
    {
        (string title, Choice field, IReadOnlyList<Choice> notation) = column;
        if (field.Basis == Basis.Assumed)
        {
            yield return Of(title, field, other =>
                (other == Ignored ? Option(field.Word, "", []) : Option(other, title, [])) ?? InMapping(title, other));
        }

        foreach (Choice decision in notation.Where(decision => decision.Basis == Basis.Assumed))
        {
            yield return Of(title, decision, other =>
                Option(field.Word, title, [.. column.DeclaredWords, other])
                    ?? InMapping(title, $"{field.Word}:{other}"));
        }
    }

    private InputTableAssumption Of(string title, Choice decision, Func<string, string> choiceOf) => new(
        File, title.ReplaceLineEndings(" "), decision.Reading,
        [.. decision.Others.Select(other => $"{choiceOf(other.Word)} {other.Effect}")], []);
}
