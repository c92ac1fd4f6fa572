using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import.Mappings;

namespace TaskSwarm.Scenarios.Import.Inference;

/// <summary>Infers what the columns of a table mean, by their titles and their cells.</summary>
internal sealed class FieldInference(TableReading table)
{
    public const string ReadingOfDates = "each row is planned for this day";

    /// <summary>Gives each meaning that is still open its likeliest column, the surest titles first.</summary>
    public void FindAll(params IReadOnlyList<TableColumn> columns)
    {
        ILookup<string, (int, char)>[] names = [.. columns.Select(column => column.Known())];
        foreach (Likeness likeness in Enum.GetValues<Likeness>())
        {
            foreach ((int i, TableColumn column) in columns.Index().Where(one => table.Lacks(one.Item.Key)))
            {
                Find(column, names[i], likeness);
            }
        }
    }

    /// <summary>Takes the columns whose titles are made of known words, such as <c>Due By</c>, if the cells fit.
    /// </summary>
    public void FindLoosely()
    {
        TableColumn[] fields = [.. table.Layout.LooselyTitled.Select(key => table.Layout.ColumnOf(key)!)];
        bool hasTimes = fields.Any(field => field.HasClocks && !table.Lacks(field.Key));
        (int Place, TableColumn Field)[] found =
        [
            .. from place in fields is [] ? [] : table.Undeclared
               let field = LooseFieldOf(place, fields)
               where field is not null && table.Lacks(field.Key) && !(field.HasClocks && hasTimes)
               orderby ItemInference.IsOfPiece(table.Titles[place])
               select (place, field),
        ];
        foreach ((int place, TableColumn field) in found)
        {
            // Two columns of times may be a window, or a plan and what happened.
            if (!table.Lacks(field.Key) || (field.HasClocks && found.Count(other => other.Field.HasClocks) > 1))
            {
                continue;
            }

            table.Readers.Add(new ColumnReader(table, place, field with { NeverAsks = true }, [])
            {
                IsLenient = true,
                Field = TitleWords.Of(table.Titles[place]).Any(ItemInference.Words.Contains)
                    ? Choice.Proven(field.Key)
                    : Choice.AssumedField(
                        field.Key, $"it is read as {table.Layout.MeaningOf(field.Key)}", TableMapper.Ignored),
            });
        }
    }

    /// <summary>Leaves out a column that was only guessed to name the rows, if one of its cells cannot be a name.
    /// </summary>
    public void DropUnfitNames()
    {
        if (table.Layout.Numbered is null || table["name"] is not { IsLenient: true, Column.IsKey: true } reader)
        {
            return;
        }

        var names = new HashSet<string>(StringComparer.Ordinal);
        foreach (TableRow row in table.Rows)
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
                table.Readers.Remove(reader);
                return;
            }
        }
    }

    /// <summary>Of several masses, the one that overloads no vehicle: the largest of an order, which is its gross
    /// weight, or the smallest of a vehicle, which is its payload. Null if the rows disagree.</summary>
    public static ColumnReader? SafestMass(TableReading table, ColumnReader[] masses)
    {
        int sign = table.Layout.Loads is [] ? -1 : 1;
        bool IsSafer(ColumnReader one, ColumnReader other) => table.Rows.TrueForAll(
            row => other.TextIn(row) == "" || sign * ((double?)one.Peek(row) - (double?)other.Peek(row)) >= 0);
        return Array.Find(masses, one => masses.All(other => other == one || IsSafer(one, other)));
    }

    /// <summary>Whether the first cells are what the meaning needs.</summary>
    private static bool IsPlausible(ColumnReader reader, Likeness likeness)
    {
        TableColumn column = reader.Column;
        string[] first = [.. reader.Cells.Take(TextTable.TitleRows)];
        bool Fits(string cell) => (column.HasClocks && ClockCell.NumbersIn(cell).Length > 0)
            || reader.Convert(cell) is { Value: not null } or { Lacks: not Undecided.Nothing };
        return (column.IsKey ? reader.Texts.Length == reader.Cells.Count() : first.Any(Fits))
            && (likeness == Likeness.Among || column.Resembles is null || first.Any(column.Resembles));
    }

    private TableColumn? LooseFieldOf(int place, TableColumn[] fields)
    {
        ColumnTitle title = table.Titles[place];
        string[] words = TitleWords.Of(title);
        ColumnContent content = table.ContentOf(place);
        TableColumn[] fitting = Array.FindAll(fields, field => content.Fits(field) && content.Kind != CellKind.Instant);
        IEnumerable<string> known = fitting.SelectMany(TitleWords.AllOf).Concat(table.Layout.Fillers)
            .Concat(content.Kind == CellKind.Number ? ItemInference.Words : []);
        bool isEvident =
            content.Kind == CellKind.Period || (content.Unit != "" && words.Any(ItemInference.Words.Contains));
        return words is [] || words.Except(known).Any()
            ? null
            : Array.Find(fitting, field => TitleWords.HaveNameOf(words, field) || (isEvident && fitting is [_]));
    }

    /// <summary>Only a whole name is believed whatever the cells say. Of equal labels, any will do.</summary>
    private void Find(TableColumn column, ILookup<string, (int, char)> names, Likeness likeness)
    {
        IEnumerable<IGrouping<(bool IsEmpty, int Rank), ColumnReader>> ranks =
            from place in table.Undeclared
            let match = table.Titles[place].Match(column, table.Layout.Fillers, names)
            where match?.Likeness == likeness
            let reader = new ColumnReader(table, place, column, [])
            {
                IsLenient = IsGuess(place, column, likeness),
                Field = DecisionOn(place, column, likeness),
            }
            where likeness == Likeness.Whole || IsPlausible(reader, likeness)
            group reader by (!reader.Cells.Any(), match!.Value.Rank);
        ColumnReader[] best = ranks.MinBy(equal => equal.Key)?.ToArray() ?? [];
        if (best.Length < 2 || column.IsLabel || best.All(other => other.Cells.SequenceEqual(best[0].Cells)))
        {
            table.Readers.AddRange(best.Take(1));
            return;
        }

        ChooseAmong([.. best.OrderBy(reader => PrecedenceOf(reader.Place))]);
    }

    private Choice DecisionOn(int place, TableColumn column, Likeness likeness)
    {
        ColumnTitle title = table.Titles[place];

        // A bare "date" may be the day on which each order came in.
        if (column.Form == CellForm.Date && (title.Is("date") || title.Is("datum")) && table.Layout.Columns[0].IsKey
            && table.ContentOf(place).Texts.Length > 1)
        {
            return Choice.AssumedField(column.Key, ReadingOfDates, TableMapper.Ignored);
        }

        // The weight of a vehicle is its payload or its own.
        if (column.Form != CellForm.Number || column.NeverAsks || (likeness != Likeness.Vague && title.Words is not []))
        {
            return Choice.Proven(column.Key);
        }

        string[] others =
        [
            .. from other in table.Layout.Columns
               where other != column && other.Form == column.Form && table.Lacks(other.Key)
                   && title.Match(other, []) is (Likeness.Vague, _)
               select other.Key,
        ];
        return others is []
            ? Choice.Proven(column.Key)
            : Choice.Assumed(
                column.Key, $"it is read as {table.Layout.MeaningOf(column.Key)}", others.Select(table.Layout.Offer));
    }

    /// <summary>Takes the first of several columns that differ, and asks unless its title has precedence, its
    /// meaning never asks, or one is the gross weight.</summary>
    private void ChooseAmong(ColumnReader[] rivals)
    {
        ColumnReader first = rivals[0];
        string key = first.Column.Key;
        bool asks = !first.Column.NeverAsks && PrecedenceOf(first.Place) == PrecedenceOf(rivals[1].Place);
        if (asks && table.Layout.Loads.Contains(key) && first.Column.Units is ["kg"]
            && SafestMass(table, rivals) is { } gross)
        {
            first = gross;
            asks = false;
        }

        table.Readers.Add(first);
        foreach (ColumnReader rival in rivals.Except([first]))
        {
            table.Doubts[rival.Place] = asks ? Choice.Proven(TableMapper.Ignored) : Choice.Rival(key, first.Title);
        }

        if (asks)
        {
            table.Questioned.UnionWith(rivals.Select(rival => rival.Place));
            table.Ask(
                key, $"the columns {string.Join(" and ", rivals.Select(one => one.Title))}", "one of them",
                $"say {string.Join(" or ", rivals.Select(one => table.Option(key, table.NameOf(one.Place))))}");
        }
    }

    /// <summary>The position of a column's title among the established ones; their number if it is none.</summary>
    private int PrecedenceOf(int place) =>
        table.Layout.EstablishedTitles.TakeWhile(name => !table.Titles[place].Is(name)).Count();

    /// <summary>A title such as <c>size</c> or <c>appointment</c> must not stop a table that runs without it.</summary>
    private bool IsGuess(int place, TableColumn column, Likeness likeness) => column.NeverAsks
        || (likeness == Likeness.Vague && table.Layout.EstablishedTitles.Count > 0
            && PrecedenceOf(place) == table.Layout.EstablishedTitles.Count
            && !column.HasPlaces && column.Form is not (CellForm.Degrees or CellForm.Metres));
}
