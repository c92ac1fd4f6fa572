using System.Collections.Concurrent;
using System.Globalization;
using TaskSwarm.Streets.Pbf;

namespace TaskSwarm.Streets.Addresses;

/// <summary>A house of a street or, without numbers, a point on the street itself.</summary>
internal sealed record House(string Street, HouseNumber[] Numbers, OsmPoint At, string? Town, string? Postcode)
{
    /// <summary>Whether its place is worked out from those of its neighbours.</summary>
    public bool IsInterpolated { get; init; }
}

/// <summary>Reads the houses, street names and towns of an extract, in three passes: relations, ways and nodes.
/// </summary>
internal sealed class OsmAddresses
{
    private const string Number = "addr:housenumber";
    private const string Street = "addr:street";
    private const string Interpolation = "addr:interpolation";
    private const int MaxInterpolated = 1000;

    private readonly Dictionary<long, (PbfTags Tags, long[] Nodes)> _ways;
    private readonly Dictionary<(long Id, long Type), string> _associated = [];
    private readonly SortedDictionary<long, (OsmPoint At, PbfTags Tags)> _nodes;
    private readonly long[] _ids;
    private readonly OsmPoint?[] _points;

    public OsmAddresses(PbfFile file)
    {
        PbfRelation[] relations = file.Collect(PbfItems.Relations, block => block.Relations(
            tags => tags[Number] is not null || Locality.IsBoundary(tags) || tags["type"] == "associatedStreet"));
        HashSet<long> members = [.. relations.SelectMany(r => r.Members).Where(m => m.IsWay).Select(m => m.Id)];
        _ways = file.Collect(PbfItems.Ways, block => block.Ways()
                .Where(way => members.Contains(way.Id) || IsAddressed(way.Tags) || NameOfStreet(way.Tags) is not null)
                .Select(way => (way.Id, Line: (Tags: Needed(way.Tags), Nodes: way.ReadNodes()))))
            .DistinctBy(way => way.Id).ToDictionary(way => way.Id, way => way.Line);
        _ids = PbfFile.Sorted(_ways.Values.SelectMany(way => way.Nodes));
        _points = new OsmPoint?[_ids.Length];
        ConcurrentDictionary<long, (OsmPoint, PbfTags)> tagged = [];
        file.ReadNodes((id, at, tags) =>
        {
            if (Array.BinarySearch(_ids, id) is >= 0 and var n)
            {
                _points[n] = at;
            }

            if (tags[Number] is not null || Locality.IsSettlement(tags))
            {
                tagged[id] = (at, Needed(tags));
            }
        });
        _nodes = new(tagged);
        foreach (PbfRelation relation in relations.Where(r => r.Tags["type"] == "associatedStreet"))
        {
            Associate(relation);
        }

        Houses = [.. AllHouses(relations).OfType<House>()];
        Areas =
        [
            .. _nodes.Values.Where(node => Locality.IsSettlement(node.Tags))
                .Select(node => Locality.At(node.Tags, node.At)),
            .. relations.Where(relation => Locality.IsBoundary(relation.Tags)).Select(BoundaryOf).OfType<Locality>(),
        ];
        OtherNames =
        [
            .. (from way in _ways.Values
                let name = NameOfStreet(way.Tags)
                where name is not null
                from other in Locality.NamesIn(way.Tags).Skip(1)
                select (name, other)).Distinct(),
        ];
    }

    public House[] Houses { get; }

    public Locality[] Areas { get; }

    /// <summary>What streets are also called, as in another language.</summary>
    public (string Name, string Other)[] OtherNames { get; }

    private static bool IsAddressed(PbfTags tags) => (tags[Number] ?? tags[Interpolation]) is not null;

    private static string? NameOfStreet(PbfTags tags) =>
        tags["highway"] is null or "motorway" or "proposed" or "platform" or "bus_stop" ? null : tags["name"];

    private static PbfTags Needed(PbfTags tags) => new(Array.FindAll(tags.All, tag =>
        tag.Key is "highway" or "place" or "postal_code" || tag.Key.StartsWith("addr:", StringComparison.Ordinal)
        || tag.Key.Contains("name", StringComparison.Ordinal)));

    private static House? HouseOf(PbfTags tags, OsmPoint? at, string? street)
    {
        street = tags[Street] ?? street ?? tags["addr:place"];
        return at is { } point && street is not null && HouseNumber.In(tags[Number] ?? "") is [_, ..] numbers
            ? new House(street, numbers, point, tags["addr:city"], tags["addr:postcode"])
            : null;
    }

    /// <summary>The middle of the box around some points.</summary>
    private static OsmPoint? MiddleOf(OsmPoint[] points) => points is [] ? null
        : new OsmPoint(points.Min(p => p.North), points.Min(p => p.East))
            .Towards(new OsmPoint(points.Max(p => p.North), points.Max(p => p.East)), 0.5);

    /// <summary>The point after a share of a line's length.</summary>
    private static OsmPoint Along(OsmPoint[] line, double share)
    {
        double left = share * line.Zip(line.Skip(1), (a, b) => a.To(b).Length).Sum();
        foreach ((OsmPoint a, OsmPoint b) in line.Zip(line.Skip(1)))
        {
            double length = a.To(b).Length;
            if (left < length)
            {
                return a.Towards(b, left / length);
            }

            left -= length;
        }

        return line[^1];
    }

    private OsmPoint[] PointsOf(IEnumerable<long> nodes) =>
        [.. nodes.Select(id => _points[Array.BinarySearch(_ids, id)]).OfType<OsmPoint>()];

    private void Associate(PbfRelation relation)
    {
        string? name = relation.Tags["name"] ?? relation.Ways("street").Where(_ways.ContainsKey)
            .Select(id => _ways[id].Tags["name"]).FirstOrDefault();
        foreach (PbfMember house in relation.Members.Where(member => member.Role != "street" && name is not null))
        {
            _associated[(house.Id, house.Type)] = name!;
        }
    }

    private IEnumerable<House?> AllHouses(PbfRelation[] relations)
    {
        foreach ((long id, (OsmPoint at, PbfTags tags)) in _nodes)
        {
            yield return HouseOf(tags, at, _associated.GetValueOrDefault((id, PbfMember.Node)));
        }

        foreach ((long id, (PbfTags tags, long[] nodes)) in _ways.OrderBy(way => way.Key))
        {
            OsmPoint[] line = PointsOf(nodes);
            string? street = _associated.GetValueOrDefault((id, PbfMember.Way));
            yield return HouseOf(tags, MiddleOf(line), street);
            if (NameOfStreet(tags) is { } name && line is not [])
            {
                yield return new House(name, [], Along(line, 0.5), null, tags["postal_code"]);
            }

            foreach (House house in tags[Interpolation] is null ? [] : Interpolated(tags, nodes, street))
            {
                yield return house;
            }
        }

        foreach (PbfRelation building in relations.Where(relation => relation.Tags[Number] is not null))
        {
            long[] nodes = [.. building.Ways("outer").Where(_ways.ContainsKey).SelectMany(id => _ways[id].Nodes)];
            yield return HouseOf(building.Tags, MiddleOf(PointsOf(nodes)), null);
        }
    }

    /// <summary>The houses on a line, from each numbered node to the next, evenly spaced.</summary>
    private IEnumerable<House> Interpolated(PbfTags line, long[] nodes, string? street)
    {
        (int Index, House House)[] ends =
        [
            .. from node in nodes.Index()
               where _nodes.ContainsKey(node.Item)
               let house = HouseOf(_nodes[node.Item].Tags, _nodes[node.Item].At, line[Street] ?? street)
               where house is not null
               select (node.Index, house),
        ];
        foreach (((int first, House start), (int last, House end)) in ends.Zip(ends.Skip(1)))
        {
            HouseNumber[] numbers = [.. Between(start.Numbers[0], end.Numbers[0], line[Interpolation]!)];
            OsmPoint[] points = PointsOf(nodes[first..(last + 1)]);
            foreach ((int k, HouseNumber number) in numbers.Index())
            {
                yield return new House(
                    start.Street, [number], Along(points, k / Math.Max(1.0, numbers.Length - 1)),
                    start.Town ?? line["addr:city"], start.Postcode ?? line["addr:postcode"])
                { IsInterpolated = true };
            }
        }
    }

    /// <summary>The numbers from one to another, with both.</summary>
    private static IEnumerable<HouseNumber> Between(HouseNumber start, HouseNumber end, string kind)
    {
        if (kind == "alphabetic")
        {
            return (start.Rest, end.Rest) is ([var first], [var last]) && first < last
                ? Enumerable.Sequence(first, last, (char)1).Select(letter => start with { Rest = $"{letter}" })
                : [];
        }

        int step = kind is "odd" or "even" ? 2 : 1;
        if (int.TryParse(kind, CultureInfo.InvariantCulture, out int given) && given > 0)
        {
            step = given;
        }

        int count = Math.Abs(end.Value - start.Value) / step;
        return count > MaxInterpolated ? [] : Enumerable.Range(0, count + 1)
            .Select(k => new HouseNumber(start.Value + (k * step * Math.Sign(end.Value - start.Value)), ""));
    }

    /// <summary>Null if the extract has only a part of its border.</summary>
    private Locality? BoundaryOf(PbfRelation relation)
    {
        List<OsmPoint[]> border = [];
        foreach (long id in relation.Ways("outer").Concat(relation.Ways("inner")).Concat(relation.Ways("")))
        {
            long[]? nodes = _ways.GetValueOrDefault(id).Nodes;
            OsmPoint[] line = PointsOf(nodes ?? []);
            if (line.Length != nodes?.Length)
            {
                return null;
            }

            border.Add(line);
        }

        return border.Exists(line => line.Length > 1) ? Locality.Within(relation.Tags, [.. border]) : null;
    }
}
