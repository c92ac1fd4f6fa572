using System.Collections.Concurrent;
using System.Runtime.InteropServices;

namespace TaskSwarm.Streets;

/// <summary>Places on the streets of a profile, and the fastest trips between them. Shared by threads.</summary>
internal sealed class StreetTable
{
    public const int MaxPlaces = 10_000;

    private readonly ConcurrentQueue<StreetSearch> _idle = [];
    private readonly StreetStops _stops;
    private readonly StreetSpot[] _goals;

    private StreetTable(StreetNetwork network, StreetPlace[] places, string key, int? home)
    {
        Network = network;
        Places = [.. places.Select(place => place.At)];
        Key = key;
        _stops = new StreetStops(network, places, home);
        _goals = [.. Spots.OfType<StreetSpot>()];
        bool isSlow = (long)places.Length * network.Graph.Links.Length > 1e7 && places.Length <= 4000;
        byte[] table = StreetCache.OnDisk(key, isSlow, Measure);
        int size = 4 * places.Length;
        float[][] Rows(int half) => [.. places.Select(
            (_, p) => MemoryMarshal.Cast<byte, float>(table.AsSpan(((2 * p) + half) * size, size)).ToArray())];
        Times = Rows(0);
        Lengths = Rows(1);
    }

    public StreetNetwork Network { get; }

    public OsmPoint[] Places { get; }

    /// <summary>Equal for the same map, profile and places.</summary>
    public string Key { get; }

    /// <inheritdoc cref="StreetStops.Spots"/>
    public StreetSpot?[] Spots => _stops.Spots;

    /// <inheritdoc cref="StreetStops.Faults"/>
    public string?[] Faults => _stops.Faults;

    /// <summary>Tenths of a second; -1 where no way leads.</summary>
    public float[][] Times { get; }

    /// <summary>Tenths of a metre; -1 where no way leads.</summary>
    public float[][] Lengths { get; }

    /// <summary>Uses the streets that connect most places, or those around the one with a number.</summary>
    public static StreetTable Of(StreetNetwork network, StreetPlace[] places, int? home = null)
    {
        OsmPoint[] points = [.. places.Select(place => place.At)];
        string rest = string.Join('\n', places.Select(place => $"{place.EntersZones} {place.Address}"));
        string key = StreetCache.KeyOf(MemoryMarshal.AsBytes(points.AsSpan()), network.Key + home + rest);
        return StreetCache.Shared(key, () => new StreetTable(network, places, key, home));
    }

    /// <inheritdoc cref="StreetStops.Under"/>
    public StreetSpot? Under(OsmPoint vehicle) => _stops.Under(vehicle);

    /// <inheritdoc cref="StreetSearch.Way"/>
    public StreetRamp[] Way(StreetSpot start, StreetSpot goal, ILookup<int, int>? blocks)
    {
        StreetSearch search = Rent();
        search.Run(start, [goal], blocks);
        StreetRamp[] way = search.Way(start, goal);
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
        search.Run(from, _goals);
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
}
