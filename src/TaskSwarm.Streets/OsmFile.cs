using TaskSwarm.Streets.Pbf;

namespace TaskSwarm.Streets;

/// <summary>Reads the streets of an extract in two passes: ways and restrictions, then only their nodes.</summary>
internal static class OsmFile
{
    public const string Expected = "an OpenStreetMap extract (.osm.pbf) of at most 200 MB";

    /// <summary>The <c>source</c> in the header of a file whose streets are made up, such as the shipped town.
    /// </summary>
    private const string InventedSource = "invented";

    /// <summary>Smaller files are read faster than their copy in the cache.</summary>
    private const int LeastCachedBytes = 1_000_000;

    /// <summary>The streets of a file, for <see cref="StreetMap.Unpack"/>.</summary>
    /// <exception cref="InvalidDataException">The message is a noun phrase with the cause and the remedy.</exception>
    public static byte[] Read(string path) => PbfFile.Read(path, file => StreetCache.OnDisk(
        StreetCache.KeyOf(file), file.Length > LeastCachedBytes, () => MapOf(new PbfFile(file)).Pack()));

    private static StreetMap MapOf(PbfFile file)
    {
        (OsmWay Way, long[] Ids)[] lines = file.Collect(PbfItems.Ways, LinesIn);
        OsmRestriction[] rules = file.Collect(PbfItems.Relations, RestrictionsIn);
        long[] ids = PbfFile.Sorted(lines.SelectMany(line => line.Ids));
        var points = new OsmPoint[ids.Length];
        string?[] tags = new string?[ids.Length];
        file.ReadNodes((id, at, own) =>
        {
            if (Array.BinarySearch(ids, id) is >= 0 and var n)
            {
                points[n] = at;
                tags[n] = Array.Exists(own.All, IsObstacle) ? OsmTags.Join(own.All) : "";
            }
        });

        // A way that leaves a clipped extract and comes back becomes several.
        List<OsmWay> ways = [];
        foreach ((OsmWay way, long[] named) in lines)
        {
            int[] nodes =
                Array.ConvertAll(named, id => Array.BinarySearch(ids, id) is var n && tags[n] is not null ? n : -1);
            foreach (Range part in nodes.AsSpan().Split(-1))
            {
                ways.Add(way with { Nodes = nodes[part] });
            }
        }

        if (!ways.Exists(way => way.Nodes.Length > 1))
        {
            throw new InvalidDataException("a file without streets");
        }

        return new StreetMap(
            points, [.. ways.Where(way => way.Nodes.Length > 1)],
            [.. tags.Index().Where(node => node.Item?.Length > 0).Select(node => (node.Index, node.Item!))],
            [.. rules.Select(rule => rule with { Node = Array.BinarySearch(ids, rule.Node) })])
        {
            IsInvented = file.Source == InventedSource,
        };
    }

    private static bool IsObstacle((string Key, string Value) tag) =>
        tag.Key is "barrier" or "maxheight" or "maxweight" or "maxwidth";

    private static IEnumerable<(OsmWay, long[])> LinesIn(PbfBlock block) =>
        from way in block.Ways()
        where Array.Exists(way.Tags.All, tag => tag is ("highway", _) or ("route", "ferry")
            or ("waterway", "river" or "canal") or ("natural", "coastline" or "water"))
        let name = way.Tags["name"] ?? way.Tags["ref"] ?? ""
        select (new OsmWay(way.Id, name, OsmTags.Join(way.Tags.All), []), way.ReadNodes());

    private static bool IsRestriction(PbfTags tags) =>
        Array.Exists(tags.All, tag => tag.Key.StartsWith("restriction", StringComparison.Ordinal));

    private static IEnumerable<OsmRestriction> RestrictionsIn(PbfBlock block) =>
        from rule in block.Relations(IsRestriction)
        let via = rule.Members.FirstOrDefault(member => member is { Role: "via", IsWay: false })?.Id ?? long.MinValue
        select new OsmRestriction(
            OsmTags.Join(rule.Tags.All), rule.Ways("from"), rule.Ways("via"), rule.Ways("to"), via);
}
