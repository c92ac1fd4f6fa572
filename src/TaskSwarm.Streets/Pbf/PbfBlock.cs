namespace TaskSwarm.Streets.Pbf;

[Flags]
internal enum PbfItems
{
    None = 0,
    Nodes = 1,
    Ways = 2,
    Relations = 4,
}

/// <summary>The nodes, ways and relations in one block of a <see cref="PbfFile"/>.</summary>
internal sealed class PbfBlock(ProtoMessage block)
{
    private const int PlainNodes = 1;
    private const int DenseNodes = 2;
    private const int WayField = 3;
    private const int RelationField = 4;

    private readonly string[] _texts = [.. block.Parts(1).First().Texts(1)];
    private readonly ProtoMessage[] _groups = [.. block.Parts(2)];
    private readonly long _step = block.Number(17, 100);
    private readonly long _south = block.Number(19);
    private readonly long _west = block.Number(20);

    public PbfItems Contents => If(PlainNodes, PbfItems.Nodes) | If(DenseNodes, PbfItems.Nodes)
        | If(WayField, PbfItems.Ways) | If(RelationField, PbfItems.Relations);

    public IEnumerable<PbfWay> Ways() => Items(WayField).Select(way => new PbfWay(way.Number(1), TagsOf(way), way));

    /// <summary>The relations with some tags.</summary>
    public IEnumerable<PbfRelation> Relations(Func<PbfTags, bool> isWanted) =>
        from relation in Items(RelationField)
        let tags = TagsOf(relation)
        where isWanted(tags)
        let members = relation.Numbers(8).Zip(relation.Sums(9), relation.Numbers(10))
        select new PbfRelation(tags, [.. members.Select(m => new PbfMember(_texts[m.First], m.Second, m.Third))]);

    public void ReadNodes(Action<long, OsmPoint, PbfTags> take)
    {
        foreach (ProtoMessage node in Items(PlainNodes))
        {
            take(node.Sums(1)[0], PointAt(node.Sums(8)[0], node.Sums(9)[0]), TagsOf(node));
        }

        foreach (ProtoMessage dense in Items(DenseNodes))
        {
            long[] id = dense.Sums(1);
            long[] north = dense.Sums(8);
            long[] east = dense.Sums(9);
            long[] words = dense.Numbers(10);
            List<(string, string)> own = [];
            for (int i = 0, w = 0; i < id.Length; i++, w++)
            {
                for (own.Clear(); w < words.Length && words[w] != 0; w += 2)
                {
                    own.Add((_texts[words[w]], _texts[words[w + 1]]));
                }

                take(id[i], PointAt(north[i], east[i]), new PbfTags([.. own]));
            }
        }
    }

    /// <summary>Reads the places that ways have of their nodes. One that is not known lies beyond the pole.</summary>
    public void ReadLocationsOnWays(Action<long, OsmPoint, PbfTags> take)
    {
        foreach (ProtoMessage way in Items(WayField))
        {
            foreach ((long id, long north, long east) in way.Sums(8).Zip(way.Sums(9), way.Sums(10)))
            {
                if (PointAt(north, east) is { Degrees.Latitude: >= -90 and <= 90 } at)
                {
                    take(id, at, new PbfTags([]));
                }
            }
        }
    }

    private OsmPoint PointAt(long north, long east) =>
        new((int)((_south + (_step * north)) / 100), (int)((_west + (_step * east)) / 100));

    private PbfItems If(int field, PbfItems items) =>
        _groups.Any(group => group.Bytes(field).Any()) ? items : PbfItems.None;

    private IEnumerable<ProtoMessage> Items(int field) => _groups.SelectMany(group => group.Parts(field));

    private PbfTags TagsOf(ProtoMessage item) =>
        new([.. item.Numbers(2).Zip(item.Numbers(3), (key, value) => (_texts[key], _texts[value]))]);
}

internal readonly record struct PbfTags((string Key, string Value)[] All)
{
    public string? this[string key]
    {
        get
        {
            foreach ((string own, string value) in All)
            {
                if (own == key)
                {
                    return value;
                }
            }

            return null;
        }
    }
}

internal sealed class PbfWay(long id, PbfTags tags, ProtoMessage way)
{
    public long Id => id;

    public PbfTags Tags => tags;

    /// <summary>The ids of its nodes.</summary>
    public long[] ReadNodes() => way.Sums(8);
}

internal sealed record PbfRelation(PbfTags Tags, PbfMember[] Members)
{
    /// <summary>The ids of the ways with a role.</summary>
    public long[] Ways(string role) => [.. Members.Where(m => m.IsWay && m.Role == role).Select(m => m.Id)];
}

internal sealed record PbfMember(string Role, long Id, long Type)
{
    /// <summary>The types of members.</summary>
    public const long Node = 0;
    public const long Way = 1;

    public bool IsWay => Type == Way;
}
