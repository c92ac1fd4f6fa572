using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.Streets.Addresses;

/// <summary>The columns of a table that give an address, in one or in several parts.</summary>
internal static class AddressColumns
{
    public const string Street = IAddressLookup.Address;
    public const string Number = IAddressLookup.HouseNumber;
    public const string Suffix = "house_suffix";
    public const string SecondLine = "address_2";
    public const string Postcode = "postcode";
    public const string Town = "city";

    /// <summary>What stands before the keys of further addresses.</summary>
    public const string Pickup = "pickup.";
    public const string Billing = "billing.";

    /// <summary>An address with one of these wins over a plain one, which is then the customer's own.</summary>
    public static readonly string[] ShippingPrefixes =
        ["delivery_", "shipping_", "ship_to_", "dropoff_", "abw_liefer_", "abweichende_liefer_", "liefer_", "versand_"];

    public static TableColumn[] OfDeliveries { get; } =
        Of("", [.. ShippingPrefixes, "", "to_", "drop_", "destination_"]);

    public static TableColumn[] OfPickups { get; } =
        Of(Pickup, "pickup_", "from_", "abhol_", "abholung_", "collection_", "origin_");

    /// <summary>They have no names, since they count only beside a shipping address.</summary>
    private static TableColumn[] OfBills { get; } = [.. Of(Billing).Select(part => part with { IsAlsoNote = true })];

    /// <summary>The columns of one address.</summary>
    /// <param name="key">What stands before their keys, such as <c>pickup.</c>.</param>
    /// <param name="prefixes">What may stand before their names, the most specific first.</param>
    public static TableColumn[] Of(string key, params string[] prefixes)
    {
        TableColumn Column(string own, params string[] names) => new(key + own, CellForm.Text,
        [
            .. from prefix in prefixes
               from equal in names
               select string.Join(' ', equal.Split(' ').Select(name => prefix + name)),
        ]);
        return
        [
            Column(Street, "address", "street", "adresse", "anschrift", "straße", "strasse", "street_address "
                + "full_address street_name address_1 address_line_1 street_1 addr "
                + "straße_nr strasse_nr straße_hausnummer strasse_hausnummer osoite katuosoite katu rue adres straat"),
            Column(Number, "house_number house_no house_nr street_number street_no building_number hausnummer haus_nr "
                + "hnr huisnummer"),
            Column(Suffix, "house_suffix house_number_suffix number_suffix house_letter zusatz hausnummerzusatz "
                + "hausnr_zusatz toevoeging huisletter"),
            Column(SecondLine, "address_2 address_line_2 street_2 adresszusatz"),
            Column(Postcode, "postcode", "postal_code", "zip", "plz", "zip_code postleitzahl postinumero code_postal"),
            Column(Town, "city", "town", "ort", "stadt", "plz_ort village municipality gemeinde kaupunki "
                + "postitoimipaikka ville plaats"),
        ];
    }

    /// <summary>The same layout, whose rows may give their places by addresses if there is a map.</summary>
    /// <param name="layout">A layout with such columns.</param>
    /// <param name="keys">What stands before the keys of each place and its address.</param>
    public static TableLayout WithAddresses(this TableLayout layout, params string[] keys) =>
        layout with
        {
            Columns = [.. layout.Columns, .. layout.Columns.Contains(OfDeliveries[^1]) ? OfBills : []],
            Regroup = table => new AddressInference(table).Complete(),
            LookUp = (table, map) => new AddressLookup(table, map, keys),
        };

    /// <summary>An address on one line, from its parts by their keys; empty if it has none.</summary>
    public static string Join(Func<string, string?> part)
    {
        string suffix = part(Suffix) switch
        {
            null or "" => "",
            [>= '0' and <= '9', ..] digits => "-" + digits,
            { Length: <= 3 } letters => " " + letters,
            var remark => ", " + remark,
        };
        string street = $"{part(Street)} {part(Number)}".Trim() + suffix;
        string?[] parts = [street, part(SecondLine), part(Postcode), part(Town)];
        return string.Join(", ", parts.Where(text => text is not (null or ""))).ReplaceLineEndings(", ");
    }
}
