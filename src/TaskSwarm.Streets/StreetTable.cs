using System.Collections.Concurrent;
using System.Runtime.InteropServices;
using TaskSwarm.Kernel.World;
using static System.FormattableString;

namespace TaskSwarm.Streets;

/// <summary>Places on the streets of a profile, and the fastest trips between them. Shared by threads.</summary>
internal sealed class StreetTable
{
    public const int MaxPlaces = 10_000;

    /// <summary>A place is named if its street is further away.</summary>
    private const double NearMetres = 200;

    /// <summary>A component with fewer states is a fragment, such as a car park or a clipped street.</summary>
    private const int LeastComponent = 100;

    private readonly ConcurrentQueue<StreetSearch> _idle = [];
    private readonly int _component;

    private StreetTable(StreetNetwork network, OsmPoint[] places, string networkKey, string key, int? home)
    {
        Network = network;
        Places = places;
        NetworkKey = networkKey;
        Key = key;
        TurnGraph graph = network.Graph;
        StreetSpot?[] nearest = [.. places.AsParallel().AsOrdered().Select(place => network.Snap(place, null))];
        int? wanted = home is { } row && nearest[row] is { } own ? graph.Components[own.Edge] : null;
        _component = nearest.OfType<StreetSpot>().CountBy(spot => graph.Components[spot.Edge])
            .Where(c => graph.Sizes.GetValueOrDefault(c.Key) >= LeastComponent)
            .OrderByDescending(c => (c.Key == wanted, c.Value))
            .Concat(graph.Sizes.OrderByDescending(c => c.Value)).FirstOrDefault().Key;
        StreetSpot? Connected(StreetSpot? near, int place)
        {
            if (near is null || graph.Components[near.Edge] == _component)
            {
                return near;
            }

            return Snap(places[place]) is { } other && other.Metres <= near.Metres + NearMetres ? other : null;
        }

        Spots = network.Profile.NeedsWayBack ? [.. nearest.Select(Connected)] : nearest;
        Faults = [.. places.Select((place, p) => FaultOf(place, nearest[p], Spots[p]))];
        bool isSlow = (long)places.Length * graph.Links.Length > 1e7 && places.Length <= 4000;
        byte[] table = StreetCache.OnDisk(key, isSlow, Measure);
        int size = 4 * places.Length;
        float[][] Rows(int half) => [.. places.Select(
            (_, p) => MemoryMarshal.Cast<byte, float>(table.AsSpan(((2 * p) + half) * size, size)).ToArray())];
        Times = Rows(0);
        Lengths = Rows(1);
    }

    public StreetNetwork Network { get; }

    public OsmPoint[] Places { get; }

    /// <summary>Equal for the same map and profile; <see cref="Key"/> also covers the places.</summary>
    public string NetworkKey { get; }

    public string Key { get; }

    /// <summary>Null for a place that cannot be reached.</summary>
    public StreetSpot?[] Spots { get; }

    /// <summary>What is wrong with each place, as a clause after its name; null if nothing.</summary>
    public string?[] Faults { get; }

    /// <summary>Tenths of a second; -1 where no way leads.</summary>
    public float[][] Times { get; }

    /// <summary>Tenths of a metre; -1 where no way leads.</summary>
    public float[][] Lengths { get; }

    /// <summary>Uses the streets that connect most places, or those around the one with a number.</summary>
    /// <exception cref="InvalidDataException">The map is damaged.</exception>
    public static StreetTable Of(byte[] map, StreetProfile profile, IEnumerable<GeoPoint> places, int? home = null)
    {
        OsmPoint[] points = [.. places.Select(OsmPoint.Of)];
        string file = StreetCache.KeyOf(map);
        string network = file + profile.Key;
        string key = StreetCache.KeyOf(MemoryMarshal.AsBytes(points.AsSpan()), network + home);
        StreetNetwork Build() => new(StreetCache.Shared(file, () => StreetMap.Unpack(map)), profile);
        return StreetCache.Shared(
            key, () => new StreetTable(StreetCache.Shared(network, Build), points, network, key, home));
    }

    /// <summary>Snaps onto the streets that connect most of the places.</summary>
    public StreetSpot? Snap(OsmPoint place) => Network.Snap(place, _component);

    /// <inheritdoc cref="StreetSearch.Way"/>
    public StreetStretch[] Way(StreetSpot start, StreetSpot goal, ILookup<int, int>? blocks)
    {
        StreetSearch search = Rent();
        search.Run(start, [goal], blocks);
        StreetStretch[] way = search.Way(start, goal);
        _idle.Enqueue(search);
        return way;
    }

    /// <summary>Measures the ways from a spot to all places.</summary>
    /// <param name="from">The spot.</param>
    /// <param name="row">Receives a row of <see cref="Times"/> and then one of <see cref="Lengths"/>, except where no
    /// way leads.</param>
    public void MeasureRow(StreetSpot from, Span<float> row)
    {
        StreetSearch search = Rent();
        search.Run(from, [.. Spots.OfType<StreetSpot>()]);
        for (int to = 0; to < Spots.Length; to++)
        {
            if (Spots[to] is { } goal && search.Best(from, goal) is { Exists: true } way)
            {
                row[to] = (way.Time + 50) / 100;
                row[Spots.Length + to] = (way.Length + 5) / 10;
            }
        }

        _idle.Enqueue(search);
    }

    private StreetSearch Rent() => _idle.TryDequeue(out StreetSearch? idle) ? idle : new StreetSearch(Network.Graph);

    private byte[] Measure()
    {
        int count = Spots.Length;
        byte[] table = new byte[8 * count * count];
        MemoryMarshal.Cast<byte, float>(table.AsSpan()).Fill(-1);
        var cores = new ParallelOptions { MaxDegreeOfParallelism = Environment.ProcessorCount };
        Parallel.ForEach(
            Enumerable.Range(0, count).Where(p => Spots[p] is not null).ToArray(), cores,
            from => MeasureRow(Spots[from]!, MemoryMarshal.Cast<byte, float>(table.AsSpan(8 * count * from))));
        return table;
    }

    private string? FaultOf(OsmPoint place, StreetSpot? nearest, StreetSpot? spot)
    {
        if (spot?.Metres <= NearMetres)
        {
            return null;
        }

        if (spot is not null)
        {
            return Invariant($"is {spot.Metres:0} m from the nearest street by {Network.Profile.Name}; ")
                + "ways end on that street, so check the place";
        }

        string why = nearest switch
        {
            not null => "its street is an island, with no way there and back; move the place, or take a larger extract",
            null when Network.Map.Covers(place) => "it is over 1 km from any street; correct the place",
            null => "it is outside the extract; correct the place, or take a larger extract",
        };
        return $"cannot be reached by {Network.Profile.Name}: {why}";
    }
}
