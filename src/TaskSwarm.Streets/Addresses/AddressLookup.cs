using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.Streets.Addresses;

/// <summary>Looks up the addresses of a table's rows, and names each that is not found exactly.</summary>
/// <param name="table">The table.</param>
/// <param name="map">The path of the extract, which is read for the first address.</param>
/// <param name="keys">What stands before the keys of each place of a row and its address.</param>
internal sealed partial class AddressLookup(TableReading table, string map, string[] keys) : IAddressLookup
{
    private readonly AddressReport _report = new();
    private AddressBook? _book;
    private bool _isUnreadable;

    /// <summary>Whether a row has a place in degrees or metres. Zeros stand for none in many exports.</summary>
    public static bool HasPlace(JsonObject values, string key) => UsualColumns.PlaceIn(values, key) switch
    {
        JsonObject degrees => ((double?)degrees["lat"], (double?)degrees["lon"]) is not (0, 0),
        var other => other is not null,
    };

    public bool Locate(TableRow row, JsonObject values)
    {
        bool isKept = true;
        foreach (string key in keys.Where(key => !HasPlace(values, key) && values[DepotOf(key)] is not JsonObject))
        {
            ColumnReader? street = table[key + AddressColumns.Street];
            string text = AddressColumns.Join(part => (string?)values[key + part]);
            bool isNeeded = key == "" && table.Layout.ColumnOf("lat")!.IsRequired;
            bool isGiven = street is not null && values[street.Column.Key] is not null;
            if (isGiven && (isNeeded || Counts(street!, key)))
            {
                isKept &= Place(row, values, key, street!, text);
            }
            else if (street is not null && isNeeded)
            {
                street.Refuse(
                    row, "an address or degrees in every row",
                    $"if the goods go to the billing address, copy it here; {street.With("skip")} skips such rows");
            }
            else if (!isNeeded && !IsOverruled(key))
            {
                PlaceDepot(row, values, key);
            }
        }

        return isKept;
    }

    public IEnumerable<string> Report() => _report.Sentences();

    /// <summary>The column in which a vehicle may have that place as degrees, as an address or by a name.</summary>
    private static string DepotOf(string key) => key == "" ? "depot" : key.TrimEnd('.');

    /// <summary>Beside orders in degrees, a vehicle's plain <c>address</c> may be its driver's home.</summary>
    private bool Counts(ColumnReader street, string key)
    {
        TableReading orders = table.TablesOfImport[0];
        bool isPlain = !table.IsChosen(street.Column.Key)
            && table.Titles[street.Place].Match(AddressColumns.OfDeliveries[0], []) is not null;
        return !IsOverruled(key) && !(isPlain && orders != table && orders.PlaceReaders.Any());
    }

    /// <summary>Where vehicles start, <c>--depot</c> says.</summary>
    private bool IsOverruled(string key) => key == "" && table.HasChosenDepot;

    /// <summary>A vehicle's start or end is the name of a depot, unless it is an address.</summary>
    private void PlaceDepot(TableRow row, JsonObject values, string key)
    {
        if (table[DepotOf(key)] is not { Column.HasPlaces: true } column
            || values[column.Column.Key] is not JsonValue cell || !StreetAndNumber().IsMatch($"{cell}"))
        {
            return;
        }

        // Beside orders in degrees, a name that only resembles an address stays a name.
        string text =
            AddressColumns.Join(part => part == AddressColumns.Street ? $"{cell}" : (string?)values[key + part]);
        MatchQuality worst = table.TablesOfImport[0].PlaceReaders.Any() ? MatchQuality.Exact : MatchQuality.Ambiguous;
        if (Find(text)?.Quality <= worst)
        {
            Place(row, values, key, column, text);
            values[column.Column.Key] = UsualColumns.PlaceIn(values, key);
        }
    }

    /// <summary>False if the row is to be skipped.</summary>
    private bool Place(TableRow row, JsonObject values, string key, ColumnReader column, string text)
    {
        if (Find(text) is not { } match)
        {
            return true;
        }

        if (match.At is null && !column.SkipsRows)
        {
            _report.Count(match);
            Refuse(row, column, text, match);
            return true;
        }

        _report.Add(row.Line, text, match, isSkipped: match.At is null);
        if (match.At is not { Degrees: var degrees })
        {
            return false;
        }

        values[key + "lat"] = degrees.Latitude;
        values[key + "lon"] = degrees.Longitude;
        return true;
    }

    private void Refuse(TableRow row, ColumnReader column, string text, AddressMatch match)
    {
        string remedy = $"correct it, give the row a lat and lon, or leave such rows out with {column.With("skip")}";
        string expected = match.Quality == MatchQuality.Ambiguous ? "its town or postcode" : "an address on the map";
        bool isFirst = _report.Unplaced == 1;
        table.Ask(column.Title, $"'{text}' ({match.Remark})", expected, isFirst ? remedy : null, row.Line);
    }

    /// <summary>Null if the map cannot be read, which is reported once.</summary>
    private AddressMatch? Find(string text)
    {
        try
        {
            return _isUnreadable ? null : (_book ??= AddressBook.Read(map)).Find(text);
        }
        catch (InvalidDataException e)
        {
            _isUnreadable = true;
            table.Ask("", $"addresses, and as their map \"{map}\" ({e.Message})", OsmFile.Expected, null);
            return null;
        }
    }

    /// <summary>A word and a number, but not <c>Depot 2</c>.</summary>
    [GeneratedRegex(
        @"\A(?!(?:depot|hub|lager|warehouse)\W*[0-9]+\z)(?=.*\p{L}{3})(?=.*[0-9])",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex StreetAndNumber();
}
