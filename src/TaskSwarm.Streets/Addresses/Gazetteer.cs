using TaskSwarm.Kernel.World;

namespace TaskSwarm.Streets.Addresses;

/// <summary>How surely a house lies in a town or has a postcode.</summary>
internal enum Membership
{
    None,

    /// <summary>The town is the nearest, or other houses of the house's town have the postcode.</summary>
    Likely,

    /// <summary>A tag or a border says so.</summary>
    Certain,
}

/// <summary>The towns and postcodes of a map, and which of them a house belongs to. Most maps say that of few houses.
/// </summary>
internal sealed class Gazetteer
{
    /// <summary>A house may be said to lie in a hamlet or a suburb whose middle is so near.</summary>
    private const double DistrictMetres = 1500;

    /// <summary>A town that is further away is not that of a house, although it is the nearest on the map.</summary>
    private const double TownMetres = 15_000;

    /// <summary>So many houses show where a postcode or a town lies.</summary>
    private const int Witnesses = 20;

    private readonly Locality[] _bordered;
    private readonly Locality[] _settlements;
    private readonly PointTree _middles;
    private readonly ILookup<string, House> _witnesses;
    private readonly Dictionary<string, string> _keys = [];
    private readonly Dictionary<House, Whereabouts> _known = [];
    private readonly Dictionary<string, HashSet<string?>> _townsOfPostcodes = [];

    public Gazetteer(OsmAddresses map)
    {
        _bordered = [.. map.Areas.Where(area => area.HasBorder).OrderByDescending(area => area.Level)];
        _settlements = [.. map.Areas.Where(area => !area.HasBorder)];
        _middles = new PointTree(_settlements.Select(area => OnPlane(area.Middle)));
        IEnumerable<House> middles = map.Areas.SelectMany(
            area => area.Names, (area, name) => new House("", [], area.Middle, name, null));
        _witnesses = middles.Concat(map.Houses).SelectMany(TagsOf, (house, name) => (Name: name, House: house))
            .GroupBy(tag => tag.Name).SelectMany(same => same.Take(Witnesses))
            .ToLookup(tag => KeyOf(tag.Name), tag => tag.House);
        Keys = new KeyIndex<string>(
            _keys.SelectMany(name => Spellings.Of(name.Key).Append(name.Value), (name, key) => (key, name.Value)));
    }

    /// <summary>Finds the key by which a town or postcode is known here.</summary>
    public KeyIndex<string> Keys { get; }

    /// <summary>Null if the map does not tell.</summary>
    public string? TownOf(House house) => WhereaboutsOf(house).Town;

    public Membership Holds(string key, House house)
    {
        Whereabouts where = WhereaboutsOf(house);
        if (where.Memberships.TryGetValue(key, out Membership membership) || !key.Any(char.IsAsciiDigit))
        {
            return membership;
        }

        if (!_townsOfPostcodes.TryGetValue(key, out HashSet<string?>? towns))
        {
            towns = _townsOfPostcodes[key] = [.. _witnesses[key].Where(other => other.Street != "").Select(TownOf)];
        }

        // Without towns, a house may have any postcode unless it has another.
        bool isLikely = where.Town is null ? house.Postcode is null : towns.Contains(where.Town);
        return isLikely ? Membership.Likely : Membership.None;
    }

    /// <summary>The metres from a house to the nearest place that is known to belong to a town or postcode.</summary>
    public double DistanceTo(string key, House house) => _witnesses[key].Min(other => house.At.To(other.At).Length);

    private static IEnumerable<string> TagsOf(House house) => new[] { house.Town, house.Postcode }.OfType<string>();

    private Vec3 OnPlane(OsmPoint point) => _settlements[0].Middle.To(point);

    /// <summary>Spreadsheets drop the leading zeros of postcodes.</summary>
    private string KeyOf(string name)
    {
        if (!_keys.TryGetValue(name, out string? key))
        {
            key = _keys[name] = Spellings.KeyOf(name).TrimStart('0');
        }

        return key;
    }

    /// <summary>The nearest first.</summary>
    private IEnumerable<Locality> SettlementsAround(House house, double metres) => _settlements is [] ? []
        : _middles.Nearest(OnPlane(house.At)).TakeWhile(middle => middle.Distance < metres)
            .Select(middle => _settlements[middle.Point]);

    private Whereabouts WhereaboutsOf(House house)
    {
        if (_known.TryGetValue(house, out Whereabouts? known))
        {
            return known;
        }

        Locality[] around = Array.FindAll(_bordered, area => area.Contains(house.At));
        Locality? nearest = SettlementsAround(house, TownMetres).FirstOrDefault(area => area.IsTown);
        IEnumerable<Locality> near =
            SettlementsAround(house, DistrictMetres).Where(area => !area.IsTown).Append(nearest).OfType<Locality>();
        Dictionary<string, Membership> memberships = [];
        foreach (string name in near.SelectMany(area => area.Names))
        {
            memberships[KeyOf(name)] = Membership.Likely;
        }

        foreach (string name in TagsOf(house).Concat(around.SelectMany(area => area.Names)))
        {
            memberships[KeyOf(name)] = Membership.Certain;
        }

        string? town = Array.Find(around, area => area.IsTown)?.Name ?? house.Town ?? nearest?.Name;
        return _known[house] = new Whereabouts(town, memberships);
    }

    private sealed record Whereabouts(string? Town, Dictionary<string, Membership> Memberships);
}
