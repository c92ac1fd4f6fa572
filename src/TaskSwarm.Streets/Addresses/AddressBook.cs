using TaskSwarm.Scenarios.Format;
using TaskSwarm.Streets.Pbf;

namespace TaskSwarm.Streets.Addresses;

/// <summary>The houses and points of all streets with one name, in any town.</summary>
internal sealed class NamedStreet(House[] sites)
{
    /// <summary>As most of its sites write it.</summary>
    public string Name { get; } = sites.CountBy(site => site.Street).MaxBy(name => name.Value).Key;

    public House[] Sites => sites;
}

/// <summary>Looks up addresses in an extract, without a server.</summary>
internal sealed class AddressBook
{
    private const int MaxSuggestions = 3;

    private readonly KeyIndex<NamedStreet> _streets;
    private readonly (string Key, NamedStreet Street)[] _names;
    private readonly Gazetteer _areas;
    private readonly Dictionary<string, AddressMatch> _matches = [];
    private readonly Lock _lock = new();

    private AddressBook(OsmAddresses map)
    {
        var streets = map.Houses.GroupBy(house => house.Street).GroupBy(same => Spellings.IdentityOf(same.Key))
            .ToDictionary(same => same.Key, same => new NamedStreet([.. same.SelectMany(houses => houses)]));

        // The name of one street is not taken for the second name of another.
        IEnumerable<(string Name, NamedStreet Street)> names =
        [
            .. streets.Values.SelectMany(street => street.Sites.Select(site => (site.Street, street)).Distinct()),
            .. from alias in map.OtherNames
               let street = streets.GetValueOrDefault(Spellings.IdentityOf(alias.Name))
               where street is not null && !streets.ContainsKey(Spellings.IdentityOf(alias.Other))
               select (alias.Other, street),
        ];
        _streets = new(names.SelectMany(name => Spellings.Of(name.Name), (name, key) => (key, name.Street)));
        _names = [.. streets.Values.Select(street => (Spellings.KeyOf(street.Name), street))];
        _areas = new Gazetteer(map);
    }

    /// <exception cref="InvalidDataException">The message is a noun phrase with the cause and the remedy.</exception>
    public static AddressBook Read(string path) => PbfFile.Read(path, file => StreetCache.Shared(
        StreetCache.KeyOf(file), () => new AddressBook(new OsmAddresses(new PbfFile(file)))));

    public AddressMatch Find(string text)
    {
        lock (_lock)
        {
            return _matches.TryGetValue(text, out AddressMatch? known) ? known : _matches[text] = Search(new(text));
        }
    }

    /// <summary>A reading with a house number wins, and then the one that explains more letters.</summary>
    private static StreetReading? BestOf(IEnumerable<StreetReading> readings) => readings
        .Where(reading => reading.Streets is not [])
        .MaxBy(reading => (reading.Number is not null, reading.Name.Key.Length - (reading.HasTypo ? 2 : 0)));

    private AddressMatch Search(TypedAddress typed)
    {
        // A town is a street only with a house number.
        Phrase[] names = Array.FindAll(typed.Phrases, phrase => !phrase.Key.All(char.IsAsciiDigit));
        StreetReading? reading = BestOf(
            from name in names
            let streets = _streets.Exactly(name.Key)
            where streets is not []
            let number = NumberOf(typed, name)
            where number is not null || !IsArea(name)
            select new StreetReading(name, streets, number, HasTypo: false));
        if (reading?.Number is null || typed.GoesOn(reading.Name))
        {
            IEnumerable<StreetReading> misspelt = names.Where(name => typed.IsPlain(name) && !IsArea(name))
                .Select(name => new StreetReading(name, _streets.WithTypo(name.Key), NumberOf(typed, name), true));
            reading = BestOf(reading is null ? misspelt : misspelt.Prepend(reading));
        }

        return reading is null
            ? AddressMatch.Missing("the map has no such street", Suggestions(typed))
            : new HouseSearch(_areas, typed, reading).Run();
    }

    private bool IsArea(Phrase phrase) => _areas.Keys.Exactly(phrase.Key) is not [];

    /// <summary>Not the postcode in <c>Dorf 9494 Schaan</c>.</summary>
    private Phrase? NumberOf(TypedAddress typed, Phrase street) =>
        typed.NumberOf(street) is { } number && !(number.Key.Length >= TypedAddress.PostcodeDigits
            && number.Key.All(char.IsAsciiDigit) && IsArea(number))
            ? number
            : null;

    /// <summary>Streets that end in the typed words, and then those that begin alike and differ little.</summary>
    private string[] Suggestions(TypedAddress typed) =>
    [
        .. (from name in typed.Phrases
            where name.Key != "" && typed.IsPlain(name) && !typed.GoesOn(name) && !IsArea(name)
            from street in _names
            let endsAlike = street.Key.EndsWith(name.Key, StringComparison.Ordinal)
            where endsAlike || street.Key.StartsWith(name.Key[0])
            let distance = endsAlike ? 0 : Suggestion.Distance(name.Key, street.Key)
            where 2 * distance <= Math.Max(name.Key.Length, street.Key.Length)
            orderby distance
            select street.Street.Name).Distinct().Take(MaxSuggestions),
    ];
}

/// <summary>Words of an address, the streets that they may name, and the words of the house number beside them.
/// </summary>
internal sealed record StreetReading(Phrase Name, NamedStreet[] Streets, Phrase? Number, bool HasTypo);
