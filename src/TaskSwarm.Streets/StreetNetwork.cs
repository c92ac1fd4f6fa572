using TaskSwarm.Kernel;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Streets;

/// <summary>The streets that a profile may use, as edges between junctions. Arc 2e runs along edge e, and arc 2e + 1
/// against it. Lengths are centimetres and times milliseconds, so sums are the same on every machine.</summary>
internal sealed class StreetNetwork
{
    /// <summary>Cells of the spatial index are 360 m high.</summary>
    private const int CellBits = 15;

    private readonly Dictionary<int, List<int>> _cells = [];

    private StreetNetwork(StreetMap map, StreetProfile profile)
    {
        Map = map;
        Profile = profile;
        Dictionary<string, StreetUse?> uses = [];
        OsmWay[] ways = [.. map.Ways.Where(w => uses.GetOrAdd(w.Tags, tags => profile.UseOf(new(tags))) is not null)];
        var gates = map.Barriers.Select(b => (b.Node, Access: profile.AccessAt(new(b.Tags))))
            .Where(b => b.Access != StreetAccess.Yes).ToDictionary();
        int[] visits = new int[map.Points.Length];
        foreach (int node in ways.SelectMany(way => (int[])[.. way.Nodes, way.Nodes[0], way.Nodes[^1]])
            .Concat(gates.Keys).Concat(map.Restrictions.Select(r => (int)r.Node).Where(node => node >= 0)))
        {
            visits[node]++;
        }

        // Neighbours get near numbers, which keeps a search in the processor's cache.
        int[] numbers = new int[visits.Length];
        foreach (int node in Enumerable.Range(0, visits.Length).Where(n => visits[n] > 1)
            .OrderBy(n => ((long)(map.Points[n].North >> 16) << 32) + map.Points[n].East))
        {
            numbers[node] = Junctions++;
        }

        // Each street has a dead end of its own at a barrier.
        StreetAccess At(int node) => gates.GetValueOrDefault(node, StreetAccess.Yes);
        int JunctionAt(int node) => At(node) == StreetAccess.No ? Junctions++ : numbers[node];
        foreach (OsmWay way in ways)
        {
            StreetUse use = Timed(uses[way.Tags]!, way);
            for (int first = 0, last = 1, length = 0; last < way.Nodes.Length; last++)
            {
                int tail = way.Nodes[first];
                int head = way.Nodes[last];
                length += Index(map.Points[way.Nodes[last - 1]], map.Points[head]);
                if (visits[head] > 1)
                {
                    StreetUse own = Behind(At(tail), Behind(At(head), use));
                    Edges.Add(new StreetEdge(way, first, last, JunctionAt(tail), JunctionAt(head), length, own));
                    first = last;
                    length = 0;
                }
            }
        }

        HasFerries = Edges.Exists(edge => edge.Use.IsFerry);
        Graph = new TurnGraph(this);
    }

    /// <summary>Equal for the same map and profile.</summary>
    public required string Key { get; init; }

    public StreetMap Map { get; }

    public StreetProfile Profile { get; }

    public int Junctions { get; private set; }

    public List<StreetEdge> Edges { get; } = [];

    public TurnGraph Graph { get; }

    public bool HasFerries { get; }

    public bool HasUnplannedRestrictions => Edges.Exists(edge => edge.Use.Unplanned is not null);

    public bool HasZones => Edges.Exists(edge => edge.Use.Hours is not null);

    /// <summary>The network of a profile on a packed map, shared by all who hold it.</summary>
    /// <exception cref="InvalidDataException">The map is damaged.</exception>
    public static StreetNetwork Of(byte[] packed, StreetProfile profile)
    {
        string file = StreetCache.KeyOf(packed);
        StreetMap map = StreetCache.Shared(file, () => StreetMap.Unpack(packed));
        StreetProfile own = profile.On(map);
        return StreetCache.Shared(file + own.Key, () => new StreetNetwork(map, own) { Key = file + own.Key });
    }

    /// <summary>The point of an edge that is nearest to a place: centimetres from its tail, and metres from the place.
    /// </summary>
    public (int Offset, double Metres) NearestOn(int number, OsmPoint place)
    {
        StreetEdge edge = Edges[number];
        (int Offset, double Metres) best = (0, double.MaxValue);
        for (int i = edge.First, offset = 0; i < edge.Last; i++)
        {
            OsmPoint a = Map.Points[edge.Way.Nodes[i]];
            OsmPoint b = Map.Points[edge.Way.Nodes[i + 1]];
            Vec3 along = a.To(b);
            Vec3 aside = a.To(place);
            int length = LengthOf(a, b);
            double share = Math.Clamp(aside.Dot(along) / Math.Max(1e-9, along.LengthSquared), 0, 1);
            double metres = aside.DistanceTo(share * along);
            if (metres < best.Metres)
            {
                best = (offset + (int)Math.Round(share * length), metres);
            }

            offset += length;
        }

        return best;
    }

    /// <summary>The corners of a stretch with both ends, and their distances from its start.</summary>
    public IEnumerable<(OsmPoint At, int Length)> CornersOf(StreetStretch stretch)
    {
        StreetEdge edge = Edges[stretch.Edge];
        List<(OsmPoint At, int Length)> corners = [];
        for (int i = edge.First, start = 0, end = 0; i < edge.Last; i++, start = end)
        {
            OsmPoint a = Map.Points[edge.Way.Nodes[i]];
            OsmPoint b = Map.Points[edge.Way.Nodes[i + 1]];
            end += LengthOf(a, b);
            corners.AddRange(
                from at in new[] { stretch.From, stretch.To, end }
                where at >= start && at <= end && stretch.Covers(at)
                select (a.Towards(b, (double)(at - start) / (end - start)), Math.Abs(at - stretch.From)));
        }

        return corners.DistinctBy(corner => corner.Length).OrderBy(corner => corner.Length);
    }

    public GeoPoint PlaceOf(int edge, int offset) => CornersOf(new(edge, offset, offset)).First().At.Degrees;

    /// <summary>The edges within some metres of a place, and more; an edge may come several times.</summary>
    public IEnumerable<int> EdgesNear(OsmPoint place, double metres)
    {
        Vec3 unit = place.To(new OsmPoint(place.North + 1, place.East + 1));
        IEnumerable<int> Around(int at, double size) => (int)((metres + 25) / Math.Max(size, 5e-4)) is var reach
            ? Enumerable.Sequence((at - reach) >> CellBits, (at + reach) >> CellBits, 1) : [];
        return Around(place.North, unit.Y).SelectMany(_ => Around(place.East, unit.X), CellAt)
            .SelectMany(cell => _cells.GetValueOrDefault(cell) ?? []);
    }

    private static StreetUse Behind(StreetAccess gate, StreetUse use) =>
        gate != StreetAccess.No && gate < use.Access ? use with { Access = gate } : use;

    private static int LengthOf(OsmPoint a, OsmPoint b) => (int)Math.Clamp(Math.Round(100 * a.To(b).Length), 2, 1e8);

    private static int CellAt(int row, int column) => (row * 100_003) + column;

    /// <summary>Gives a ferry the speed at which it takes its tagged time.</summary>
    private StreetUse Timed(StreetUse use, OsmWay way)
    {
        if (use.Crossing is not { } seconds)
        {
            return use;
        }

        long length = way.Nodes.Zip(way.Nodes.Skip(1), (a, b) => (long)LengthOf(Map.Points[a], Map.Points[b])).Sum();
        double speed = length * 0.036 / seconds;
        return use with { Forward = Math.Sign(use.Forward) * speed, Backward = Math.Sign(use.Backward) * speed };
    }

    /// <summary>Enters a segment of the next edge into the cells of points 50 m apart, and returns its length.
    /// </summary>
    private int Index(OsmPoint a, OsmPoint b)
    {
        int length = LengthOf(a, b);
        int steps = 1 + (length / 5000);
        for (int step = 0; step < steps; step++)
        {
            OsmPoint at = a.Towards(b, (step + 0.5) / steps);
            List<int> cell = _cells.GetOrAdd(CellAt(at.North >> CellBits, at.East >> CellBits), static _ => []);
            if (cell is [] || cell[^1] != Edges.Count)
            {
                cell.Add(Edges.Count);
            }
        }

        return length;
    }
}

/// <summary>The part of a way between two of its nodes, which are the junctions tail and head.</summary>
internal readonly record struct StreetEdge(
    OsmWay Way, int First, int Last, int Tail, int Head, int Length, StreetUse Use);

/// <summary>A drive on an edge between two distances from its tail.</summary>
internal readonly record struct StreetStretch(int Edge, int From, int To)
{
    public int Length => Math.Abs(To - From);

    /// <summary>1 along the edge, -1 against it, and 0 if it is empty.</summary>
    public int Direction => Math.Sign(To - From);

    public bool Covers(int offset) => offset >= Math.Min(From, To) && offset <= Math.Max(From, To);

    public bool Passes(ILookup<int, int> blocks) => Length > 0 && blocks[Edge].Any(Covers);
}

/// <summary>A stretch of a way, and what it costs.</summary>
internal sealed record StreetRamp(StreetStretch Stretch, StreetStep Step);

/// <summary>The cost of a drive to or from a state or link. Searches minimise the weight: the time, plus penalties that
/// take no time.</summary>
internal readonly record struct StreetStep(int Index, int Weight, int Time, int Length)
{
    public static StreetStep None => new(-1, 1 << 30, 0, 0);

    public bool Exists => Weight < None.Weight;

    public StreetStep Then(in StreetStep next, int index) =>
        new(index, Weight + next.Weight, Time + next.Time, Length + next.Length);
}
