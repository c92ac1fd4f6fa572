using TaskSwarm.Scenarios.Import;
using TaskSwarm.Scenarios.Import.Mappings;
using static TaskSwarm.Streets.Addresses.AddressColumns;

namespace TaskSwarm.Streets.Addresses;

/// <summary>Infers whose address each column of a table holds: the recipient's, the payer's or the sender's.</summary>
internal sealed class AddressInference(TableReading table)
{
    private static readonly string[] Recipients =
        ["shipping", "ship", "delivery", "deliver", "recipient", "receiver", "consignee", "empfanger", "lieferung"];

    private static readonly string[] Payers = ["billing", "bill", "invoice", "rechnungs", "rechnung"];
    private static readonly string[] Senders = ["sender", "shipper", "consignor", "absender", "pickup", "collect"];

    private static readonly TableColumn[] PlainParts = Of("", "");

    public void Complete()
    {
        KeepPartsTogether();
        AssumeOldDegrees("");
        AssumeOldDegrees(Pickup);
        if (table.Lookup is null)
        {
            return;
        }

        if (table.Layout.ColumnOf(Billing + Street) is null)
        {
            DropHomeOfDriver();
            return;
        }

        if (table.Lacks(Street) && !table.PlaceReaders.Any())
        {
            TakeAll("", Recipients);
            TakeAll(Pickup, Senders, "each order is fetched there");
        }

        if (table[Street] is not { } street)
        {
            return;
        }

        if (!IsPart(street.Place, street.Column, [""]))
        {
            TakeAll(Billing, Payers);
            TakeAll(Billing, [""]);
        }

        foreach (int place in table.Free.Where(place => IsPart(place, street.Column, Senders)))
        {
            table.Doubts[place] =
                Choice.AssumedField(
                    TableMapper.Ignored, "it is ignored: the goods lie at the depot", Pickup + Street);
        }
    }

    /// <summary>In a table with a billing and a shipping address, takes all parts from the one whose street is read.
    /// </summary>
    private void KeepPartsTogether()
    {
        bool IsShipping(int place) => ShippingPrefixes.Any(prefix => Spellings.KeyOf(table.Table.Names[place])
            .StartsWith(Spellings.KeyOf(prefix), StringComparison.Ordinal));
        bool Means(int place, TableColumn column) =>
            table.Titles[place].Match(column, table.Layout.Fillers) is not null;
        if (table[Street] is not { } street
            || !table.Free.Any(place => Means(place, street.Column) && IsShipping(place) != IsShipping(street.Place)))
        {
            return;
        }

        foreach (string part in new[] { Number, Suffix, SecondLine, Postcode, Town }.Where(p => !table.IsChosen(p)))
        {
            if (table[part] is { } other && IsShipping(other.Place) != IsShipping(street.Place))
            {
                table.Readers.Remove(other);
                Take(part, place => Means(place, other.Column) && IsShipping(place) == IsShipping(street.Place));
            }
        }
    }

    /// <summary>Beside orders in degrees, a vehicle's plain <c>address</c> may be its driver's home.</summary>
    private void DropHomeOfDriver()
    {
        TableReading orders = table.TablesOfImport[0];
        if (table[Street] is not { } street || table.IsChosen(Street) || orders == table || !orders.PlaceReaders.Any()
            || table.Titles[street.Place].Match(OfDeliveries[0], []) is null)
        {
            return;
        }

        table.Readers.Remove(street);
        if (!table.PlaceReaders.Any() && !table.HasChosenDepot)
        {
            table.Doubts[street.Place] =
                Choice.AssumedField(TableMapper.Ignored, "it is ignored: no vehicle starts there", Street);
        }
    }

    /// <summary><c>locate</c> has written which address the degrees of a row are those of.</summary>
    private void AssumeOldDegrees(string key)
    {
        int match = LocatedTable.MatchesIn(table, key);
        if (match < 0 || table[key + Street] is not { } street || table[key + "lat"] is not { } lat)
        {
            return;
        }

        foreach (TableRow row in table.Rows.Where(row => row.Cells[match] != "" && lat.TextIn(row) != ""))
        {
            string text = Join(part => table[key + part]?.TextIn(row));
            if (!new TypedAddress(text).HasHouseOf(row.Cells[match]))
            {
                table.Mapper.Assume(
                    street.Title, $"'{text}' is served at its degrees, which are those of '{row.Cells[match]}'",
                    "if the address is new, run locate again", row.Line);
            }
        }
    }

    /// <summary>Takes the parts of an address whose titles say whose it is, as in <c>City (Shipping)</c>.</summary>
    private void TakeAll(string key, string[] owners, string? doubt = null)
    {
        if (table.Layout.ColumnOf(key + Street) is null || !table.Lacks(key + Street)
            || !table.Undeclared.Any(place => IsPart(place, OfDeliveries[0], owners)))
        {
            return;
        }

        foreach (TableColumn part in OfDeliveries.Where(part => !table.IsChosen(key + part.Key)))
        {
            Take(key + part.Key, place => IsPart(place, part, owners), part.Key == Street ? doubt : null);
        }
    }

    private void Take(string key, Func<int, bool> fits, string? doubt = null)
    {
        if (table.Undeclared.FirstOrDefault(fits, -1) is >= 0 and var place)
        {
            table.Assign(place, key, doubt);
        }
    }

    private bool IsPart(int place, TableColumn part, string[] owners)
    {
        // WooCommerce has both lines in "Address 1&2".
        string title = string.Concat(table.Titles[place].Words.Where(word => word != "to"))
            .Replace("12", "", StringComparison.Ordinal);
        IEnumerable<string> names =
            Array.Find(PlainParts, plain => plain.Key == part.Key)!.Known().Select(name => name.Key);
        return names.Any(name => owners.Any(owner => title == owner + name || title == name + owner));
    }
}
