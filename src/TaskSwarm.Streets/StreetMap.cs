using System.IO.Compression;
using Google.Protobuf;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Streets;

/// <summary>What routing and drawing need of an extract, for all profiles.</summary>
internal sealed record StreetMap(
    OsmPoint[] Points, OsmWay[] Ways, (int Node, string Tags)[] Barriers, OsmRestriction[] Restrictions)
{
    /// <summary>Stored runs hold packed maps: another form needs another number.</summary>
    private const int Form = 3;

    /// <summary>It has the same content, but its runs drove by fewer conditional tags.</summary>
    private const int HoursOnlyForm = 2;

    /// <summary>It has the same layout, but fewer tags.</summary>
    private const int PlainForm = 1;

    private const int MaxDrawnPoints = 60_000;

    /// <summary>Whether its file only has OpenStreetMap's format, and none of its data.</summary>
    public bool IsInvented { get; init; }

    /// <summary>Whether it comes from a stored run whose vehicles drove by <see cref="StreetProfile.IsPlain"/> rules.
    /// </summary>
    public bool IsPlain { get; init; }

    /// <summary>False for a stored run whose vehicles knew neither conditions on their size, nor limits for wider
    /// classes of vehicles. It goes on by its own rules.</summary>
    public bool ReadsConditions { get; init; } = true;

    /// <summary>The different tags of ways and barriers that limit the size of vehicles.</summary>
    public OsmTags[] SizeLimits => field ??=
    [
        .. Ways.Select(way => way.Tags).Concat(Barriers.Select(barrier => barrier.Tags)).Distinct()
            .Where(OsmTags.LimitSize).Select(tags => new OsmTags(tags)),
    ];

    /// <summary>What is shown wherever the map is drawn or exported.</summary>
    public string Credit => IsInvented ? "Invented streets" : "© OpenStreetMap contributors";

    private OsmPoint[] Bounds => field ??= Ways.SelectMany(way => way.Nodes, (_, n) => Points[n]).ToArray() is var all
        ? [new(all.Min(p => p.North), all.Min(p => p.East)), new(all.Max(p => p.North), all.Max(p => p.East))] : [];

    public bool Covers(OsmPoint at) =>
        Bounds[0].To(at) is { X: >= 0, Y: >= 0 } && Bounds[1].To(at) is { X: <= 0, Y: <= 0 };

    /// <exception cref="InvalidDataException">The bytes are damaged.</exception>
    public static StreetMap Unpack(byte[] packed)
    {
        using var input = new CodedInputStream(new ZLibStream(new MemoryStream(packed), CompressionMode.Decompress));
        T[] List<T>(Func<T> read) => [.. Enumerable.Range(0, input.ReadInt32()).Select(_ => read())];
        long[] Ids() => List(input.ReadInt64);
        int north = 0;
        int east = 0;
        int node = 0;
        int form = input.ReadInt32();
        if (form is not (Form or HoursOnlyForm or PlainForm))
        {
            throw new InvalidDataException("streets of another version");
        }

        return new(
            List(() => new OsmPoint(north += input.ReadSInt32(), east += input.ReadSInt32())),
            List(() => new OsmWay(
                input.ReadInt64(), input.ReadString(), input.ReadString(), List(() => node += input.ReadSInt32()))),
            List(() => (input.ReadInt32(), input.ReadString())),
            List(() => new OsmRestriction(input.ReadString(), Ids(), Ids(), Ids(), input.ReadInt64())))
        {
            IsInvented = !input.IsAtEnd && input.ReadBool(),
            IsPlain = form == PlainForm,
            ReadsConditions = form == Form,
        };
    }

    public byte[] Pack()
    {
        var bytes = new MemoryStream();
        using (var output = new CodedOutputStream(new ZLibStream(bytes, CompressionLevel.Optimal)))
        {
            void List<T>(T[] items, params Action<T>[] fields)
            {
                output.WriteInt32(items.Length);
                foreach (T item in items)
                {
                    foreach (Action<T> write in fields)
                    {
                        write(item);
                    }
                }
            }

            void Ids(long[] ids) => List(ids, output.WriteInt64);
            void Step(ref int last, int next) => output.WriteSInt32(-last + (last = next));
            int north = 0;
            int east = 0;
            int node = 0;
            int form = ReadsConditions ? Form : HoursOnlyForm;
            output.WriteInt32(IsPlain ? PlainForm : form);
            List(Points, p => Step(ref north, p.North), p => Step(ref east, p.East));
            List(Ways, w => output.WriteInt64(w.Id), w => output.WriteString(w.Name), w => output.WriteString(w.Tags),
                w => List(w.Nodes, n => Step(ref node, n)));
            List(Barriers, b => output.WriteInt32(b.Node), b => output.WriteString(b.Tags));
            List(Restrictions, r => output.WriteString(r.Tags), r => Ids(r.From), r => Ids(r.Via), r => Ids(r.To),
                r => output.WriteInt64(r.Node));

            // It comes last and only if true, so that other maps keep their form.
            if (IsInvented)
            {
                output.WriteBool(true);
            }
        }

        return bytes.ToArray();
    }

    /// <summary>The lines around some places. Of a large map, the minor and the far streets are left out.</summary>
    public MapLine[] Draw(MapProjection plane, OsmPoint[] places)
    {
        var middle = new OsmPoint((int)places.Average(p => p.North), (int)places.Average(p => p.East));
        double reach = (2.5 * places.Max(p => middle.To(p).Length)) + 1000;
        IEnumerable<(MapLineKind Kind, int[] Nodes)> lines =
            from ways in Ways.GroupBy(way => way.Tags)
            let kind = new OsmTags(ways.Key).Look
            from way in ways
            let away = way.Nodes.Min(n => middle.To(Points[n]).Length) / reach
            where away < 1
            orderby away + RankOf(kind)
            select (kind, Thinned(way.Nodes, reach / 2000));
        List<(MapLineKind Kind, int[] Nodes)> drawn = [];
        int points = 0;
        foreach ((MapLineKind kind, int[] nodes) in lines)
        {
            points += nodes.Length;
            if (points > MaxDrawnPoints)
            {
                break;
            }

            drawn.Add((kind, nodes));
        }

        return [.. drawn.AsParallel().AsOrdered()
            .Select(line => new MapLine(line.Kind, line.Nodes.Select(n => plane.ToPlane(Points[n].Degrees))))];
    }

    /// <summary>Where not all can be drawn, paths are left out first, then small streets.</summary>
    private static int RankOf(MapLineKind kind) => kind switch
    {
        MapLineKind.Path => 2,
        MapLineKind.Street => 1,
        _ => 0,
    };

    private int[] Thinned(int[] nodes, double metres)
    {
        List<int> kept = [nodes[0]];
        foreach (int node in nodes[1..^1])
        {
            if (Points[kept[^1]].To(Points[node]).Length > metres)
            {
                kept.Add(node);
            }
        }

        return [.. kept, nodes[^1]];
    }
}

/// <summary>A street or a line of water; its nodes are indices of points.</summary>
internal sealed record OsmWay(long Id, string Name, string Tags, int[] Nodes);

/// <summary>A turn restriction between ways, by their ids. It leads via further ways, or else via a node.</summary>
internal sealed record OsmRestriction(string Tags, long[] From, long[] Via, long[] To, long Node);

/// <summary>A place in ten millionths of a degree.</summary>
internal readonly record struct OsmPoint(int North, int East)
{
    /// <summary>By bands of latitude, filled on demand: a stable cosine is too slow for each segment.</summary>
    private static readonly double[] Cosines = new double[1 << 16];

    public GeoPoint Degrees => new(North / 1e7, East / 1e7);

    public static OsmPoint Of(GeoPoint at) =>
        new((int)Math.Round(at.Latitude * 1e7), (int)Math.Round(at.Longitude * 1e7));

    /// <summary>Metres east and north to a point nearby, on the ellipsoid.</summary>
    public Vec3 To(OsmPoint other)
    {
        ref double known = ref Cosines[North >>> 16];
        double cos = known != 0 ? known : known = StableMath.Cos(((North >> 16) + 0.5) * (65536 * Math.PI / 180e7));
        return new Vec3(
            ((double)other.East - East) * cos * (111_693.3 - (374 * cos * cos)) / 1e7,
            ((double)other.North - North) * (111_693.3 - (1119 * cos * cos)) / 1e7, 0);
    }

    public OsmPoint Towards(OsmPoint other, double share) => new(
        North + (int)Math.Round(share * (other.North - North)), East + (int)Math.Round(share * (other.East - East)));
}
