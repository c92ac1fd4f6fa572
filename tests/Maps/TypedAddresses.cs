using System.Globalization;
using System.Text;
using TaskSwarm.Kernel.World;
using TaskSwarm.Streets;
using TaskSwarm.Streets.Pbf;

namespace TaskSwarm.Maps;

/// <summary>An address as somebody might type it, the object that it was drawn from, and all objects with the same
/// street and number in the same building or block.</summary>
internal sealed record TypedSample(string Text, GeoPoint At, GeoPoint[] Namesakes);

/// <summary>Draws addresses from the nodes and buildings of an extract, and types each in five habits.</summary>
internal static class TypedAddresses
{
    private const double BlockMetres = 100;

    private static readonly (string Long, string Short)[] Abbreviations =
        [("strasse", "str."), ("straße", "str."), ("Strasse", "Str."), ("platz", "pl."), ("katu", "k."), ("tie", "t.")];

    public static TypedSample[] Draw(string extract, int count, int seed)
    {
        (PbfTags Tags, OsmPoint At)[] all = Addressed(new PbfFile(File.ReadAllBytes(extract)));
        ILookup<string, OsmPoint> places = all.ToLookup(house => NameOf(house.Tags), house => house.At);
        var random = new Random(seed);
        random.Shuffle(all);
        return
        [
            .. from house in all.Take(count)
               let namesakes = places[NameOf(house.Tags)].Where(at => at.To(house.At).Length <= BlockMetres)
               from text in Habits(house.Tags, random)
               select new TypedSample(text.Trim(',', ' '), house.At.Degrees, [.. namesakes.Select(at => at.Degrees)]),
        ];
    }

    public static double Metres(GeoPoint one, GeoPoint other) => new MapProjection(one).ToPlane(other).Length;

    private static string NameOf(PbfTags tags) => $"{tags["addr:street"]} {tags["addr:housenumber"]}";

    private static bool IsAddressed(PbfTags tags) => tags["addr:street"] is not null
        && tags["addr:housenumber"] is [>= '0' and <= '9', ..];

    private static (PbfTags, OsmPoint)[] Addressed(PbfFile file)
    {
        SortedDictionary<long, (PbfTags Tags, OsmPoint At)> nodes = [];
        file.ReadNodes((id, at, tags) =>
        {
            lock (nodes)
            {
                nodes[id] = (tags, at);
            }
        });
        IEnumerable<(PbfTags, OsmPoint)> buildings =
            from way in file.Collect(PbfItems.Ways, block => block.Ways().Where(way => IsAddressed(way.Tags)))
            let corners = way.ReadNodes().Distinct().Where(nodes.ContainsKey).Select(id => nodes[id].At).ToArray()
            where corners is not []
            select (way.Tags, new OsmPoint((int)corners.Average(c => c.North), (int)corners.Average(c => c.East)));
        return [.. nodes.Values.Where(node => IsAddressed(node.Tags)), .. buildings];
    }

    /// <summary>In full; in capitals; abbreviated; in lower case without accents; with a typing error. A town or
    /// postcode is there only if the house has the tag.</summary>
    private static string[] Habits(PbfTags tags, Random random)
    {
        string street = tags["addr:street"]!;
        string number = tags["addr:housenumber"]!;
        string? town = tags["addr:city"];
        string? postcode = tags["addr:postcode"];
        string abbreviated = Abbreviations.Where(pair => street.EndsWith(pair.Long, StringComparison.Ordinal))
            .Select(pair => street[..^pair.Long.Length] + pair.Short).FirstOrDefault(street);
        string plain = string.Concat(street.Normalize(NormalizationForm.FormD)
            .Where(c => char.GetUnicodeCategory(c) != UnicodeCategory.NonSpacingMark));
        return
        [
            $"{street} {number}, {postcode} {town}",
            $"{street} {number} {town}".ToUpperInvariant(),
            $"{abbreviated} {number}, {postcode ?? town}",
            $"{plain} {number}, {town}".ToLowerInvariant(),
            $"{WithTypo(street, random)} {number}, {town ?? postcode}",
        ];
    }

    private static string WithTypo(string text, Random random)
    {
        int at = random.Next(text.Length - 1);
        char letter = (char)('a' + random.Next(26));
        return random.Next(4) switch
        {
            0 => text.Remove(at, 1),
            1 => text.Insert(at, $"{letter}"),
            2 => $"{text[..at]}{letter}{text[(at + 1)..]}",
            _ => $"{text[..at]}{text[at + 1]}{text[at]}{text[(at + 2)..]}",
        };
    }
}
