using System.Text.RegularExpressions;

namespace TaskSwarm.Scenarios.Import.Inference;

/// <summary>Chooses one way in which the rows of a table give their places, and asks for the columns that are missing.
/// </summary>
internal sealed partial class PlaceInference(TableReading table)
{
    /// <summary>Whether a title that is not known hints at a latitude.</summary>
    public static bool IsNorthward(string title) => Northward().IsMatch(title);

    /// <summary>Lets rows do without degrees. A number right after the street is that of the house, unless it has
    /// another meaning in a table with degrees.</summary>
    public void AllowAddresses()
    {
        table.Readers = table.Readers.ConvertAll(
            reader => IsPlace(reader.Column) ? reader.Renewed(reader.Column with { IsRequired = false }) : reader);
        int next = table[IAddressLookup.Address]!.Place + 1;
        if (!table.Lacks(IAddressLookup.HouseNumber) || next == table.Titles.Length
            || !BareNumber().IsMatch(table.Table.Names[next]))
        {
            return;
        }

        ColumnReader? former = table.Readers.Find(reader => reader.Place == next);
        if (former is null)
        {
            table.Assign(next, IAddressLookup.HouseNumber);
        }
        else if (!table.IsChosen(former.Column.Key) && !table.Readers.Exists(reader => IsPlace(reader.Column)))
        {
            table.Assign(next, IAddressLookup.HouseNumber);
            new FieldInference(table).FindAll(former.Column);
        }
    }

    /// <summary>Leaves out the columns of all ways but one.</summary>
    /// <returns>The keys of that way.</returns>
    public string[] ChooseWay()
    {
        string[] way = table.Layout.Places.OrderBy(keys => !keys.Any(key => Has(key) && table.IsChosen(key)))
            .ThenBy(keys => !keys.All(Has)).FirstOrDefault([]);
        bool isWhole = way.All(Has);
        table.Readers.RemoveAll(reader => way.Contains(reader.Column.Key)
            ? !isWhole && table.Titles[reader.Place].Match(reader.Column, []) is (Likeness.Vague, _)
            : IsPlace(reader.Column));
        return way;
    }

    /// <summary>Asks for what is missing or open.</summary>
    /// <returns>Whether all required columns are there.</returns>
    public bool Require(string[] way)
    {
        if (way is ["x", "y"] && table["x"] is { } x && table["y"] is { } y && MayBeDegrees(x) && MayBeDegrees(y))
        {
            AskWhatAxesMean(x, y);
            table.Readers.RemoveAll(reader => way.Contains(reader.Column.Key));
            return true;
        }

        bool IsWanted(TableColumn column) =>
            way.Contains(column.Key) ? IsNeeded(column) || way.Any(Has) : IsNeeded(column) && !IsPlace(column);
        TableColumn[] missing = [.. table.Layout.Columns.Where(column => !Has(column.Key) && IsWanted(column))];
        Queue<int> degrees =
            new(table.Free.Where(AreDegrees).OrderBy(at => !IsNorthward(table.Table.Names[at])));
        foreach (TableColumn column in missing)
        {
            string? guess = column.Form == CellForm.Degrees && degrees.TryDequeue(out int at) ? table.NameOf(at) : null;
            table.Ask(column.Key, "no such column", $"one among {string.Join(", ", table.Table.Names)}",
                $"say which, as in {table.Option(column.Key, guess ?? "COLUMN")}"
                + (guess is null && way.Contains(column.Key) ? OtherWaysThan(way) : ""));
        }

        return missing is [];
    }

    private bool Has(string key) => table[key] is not null;

    private string OtherWaysThan(string[] way)
    {
        string[] others = [.. table.Layout.Places.Where(keys => keys != way)
            .Select(keys => string.Join(' ', keys.Select(key => table.Option(key, "COLUMN"))))];
        string addresses = (table.Layout.LookUp, table.Lookup) switch
        {
            (null, _) => "addresses are not looked up",
            (_, null) => "to look up addresses, give a map: --streets FILE.osm.pbf",
            _ => $"to look up addresses, say {table.Option(IAddressLookup.Address, "COLUMN")}",
        };
        return (others is [] ? "" : $", or give the place by {string.Join(" or ", others)}") + $"; {addresses}";
    }

    private bool IsPlace(TableColumn column) => table.Layout.Places.Any(keys => keys.Contains(column.Key));

    private bool IsNeeded(TableColumn column) => column.IsRequired && !(table.HasAddresses && IsPlace(column));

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
            $"{table.Option("lat", table.NameOf(lat.Place))} {table.Option("lon", table.NameOf(lon.Place))}";

        List<string> answers = [AsDegrees(y, x), AsDegrees(x, y)];
        if (y.Cells.Any(cell => PlaceCell.Degrees(cell) is < -90 or > 90))
        {
            answers.Reverse();
        }

        answers.Add($"{x.With("km")} {y.With("km")}");
        answers.Add($"{x.With("m")} {y.With("m")}");
        table.Ask(
            $"{x.Title}, {y.Title}", "numbers that look like degrees", "their meaning",
            "say " + string.Join(" or ", answers));
    }

    private bool AreDegrees(int place) =>
        table.Rows.Take(TextTable.TitleRows).Select(row => row.Cells[place]).ToArray() is var cells
        && cells.Select(PlaceCell.Degrees).OfType<double>().ToArray() is var found && 2 * found.Length > cells.Length
        && found.Max() - found.Min() < 20 && found.Any(degrees => Math.Round(degrees, 2) != degrees);

    [GeneratedRegex(@"lat|y\z", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Northward();

    [GeneratedRegex(@"\A(?:nr|no|number|nummer|num|#)\.?\z", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex BareNumber();
}
