using System.Globalization;
using TaskSwarm.Streets.Pbf;

namespace TaskSwarm.Streets.Addresses;

/// <summary>A town, a part of one or a region, which a map gives by its middle or by its border.</summary>
internal sealed class Locality
{
    /// <summary>Municipalities have these levels of administration in most countries; the lowest one is the town.
    /// </summary>
    private const int HighestTownLevel = 6;
    private const int LowestTownLevel = 8;

    private readonly OsmPoint[][] _border;
    private readonly OsmPoint _low;
    private readonly OsmPoint _high;

    private Locality(PbfTags tags, OsmPoint[][] border)
    {
        _border = border;
        OsmPoint[] all = [.. border.SelectMany(line => line)];
        _low = new OsmPoint(all.Min(p => p.North), all.Min(p => p.East));
        _high = new OsmPoint(all.Max(p => p.North), all.Max(p => p.East));
        Name = tags["name"];
        Names = [.. NamesIn(tags), .. (tags["postal_code"] ?? tags["addr:postcode"])?.Split([',', ';']) ?? []];
        Level = int.TryParse(tags["admin_level"], CultureInfo.InvariantCulture, out int level) ? level : 0;
        IsTown = HasBorder
            ? Name is not null && Level is >= HighestTownLevel and <= LowestTownLevel
            : tags["place"] is "city" or "town" or "village";
    }

    /// <summary>Null for the area of a postcode.</summary>
    public string? Name { get; }

    /// <summary>Its names in all languages, and its postcodes.</summary>
    public string[] Names { get; }

    /// <summary>Its level of administration: 2 for a country, and more for what is smaller.</summary>
    public int Level { get; }

    public bool IsTown { get; }

    public bool HasBorder => _low != _high;

    public OsmPoint Middle => _low.Towards(_high, 0.5);

    public static Locality At(PbfTags tags, OsmPoint middle) => new(tags, [[middle]]);

    /// <summary>An area within lines that form rings, in any order.</summary>
    public static Locality Within(PbfTags tags, OsmPoint[][] border) => new(tags, border);

    public static bool IsSettlement(PbfTags tags) => tags["name"] is not null
        && tags["place"] is "city" or "town" or "village" or "hamlet" or "suburb" or "quarter" or "neighbourhood";

    public static bool IsBoundary(PbfTags tags) => tags["boundary"] is "administrative" or "postal_code";

    /// <summary>The usual name first.</summary>
    public static IEnumerable<string> NamesIn(PbfTags tags) => tags.All.OrderBy(tag => tag.Key != "name")
        .Where(tag => tag.Key is "name" or "alt_name" or "official_name" or "short_name"
            || tag.Key.Split(':') is ["name", { Length: 2 }])
        .Select(tag => tag.Value);

    /// <summary>A point is inside if the line from it to the east crosses the border an odd number of times.</summary>
    public bool Contains(OsmPoint point)
    {
        if (point.North < _low.North || point.North > _high.North || point.East < _low.East || point.East > _high.East)
        {
            return false;
        }

        bool isInside = false;
        foreach (OsmPoint[] line in _border)
        {
            for (int i = 1; i < line.Length; i++)
            {
                OsmPoint a = line[i - 1];
                OsmPoint b = line[i];
                if (a.North > point.North != b.North > point.North)
                {
                    isInside ^= a.Towards(b, (double)(point.North - a.North) / (b.North - a.North)).East > point.East;
                }
            }
        }

        return isInside;
    }
}
