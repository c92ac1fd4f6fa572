using System.Collections.Concurrent;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Routing;
using TaskSwarm.Streets;

namespace TaskSwarm.Logistics.Travel;

/// <summary>
/// The ways of one profile between any two points: the fastest, and the detours around closures. They do not depend on
/// the time and differ in length, so the length of a leg says which it takes, and no state or event holds a way.
/// </summary>
internal sealed class StreetTravel(StreetTable table, MapProjection plane, StreetClosure[] closures)
{
    private const int MaxSearches = 64;
    private const int MaxKeptPairs = 20_000;
    private const int MaxKeptRows = 500;

    private readonly ConcurrentDictionary<(Vec3 From, Vec3 To), StreetWay[]> _ways = new();
    private readonly ConcurrentDictionary<Vec3, Trip[]> _rows = new();

    public StreetTable Table => table;

    public StreetClosure[] Closures => closures;

    public MapLine[] Lines => field ??= table.Network.Map.Draw(
        plane, [.. table.Places.Where((_, p) => table.Spots[p] is not null)]);

    public static StreetTravel? Of(ITravelModel? roads) => (roads as RoadTimes)?.Streets;

    /// <summary>The way of a leg; null for a straight line.</summary>
    public static StreetWay? WayOf(VehicleSpec vehicle, Vec3 from, Vec3 to, long millimetres) =>
        millimetres > 0 && Of(vehicle.Roads) is { } streets
            ? streets.Ways(from, to).MinBy(way => Math.Abs(way.Trip.Millimetres - millimetres))
            : null;

    /// <summary>The corners of a leg, and its end.</summary>
    public static IEnumerable<Vec3> PathOf(VehicleSpec vehicle, Vec3 from, Vec3 to, long millimetres) =>
        (WayOf(vehicle, from, to, millimetres)?.Corners ?? []).Select(corner => corner.At).Append(to);

    public static bool CloseAlike(ITravelModel? one, ITravelModel? other) => (Of(one)?.Closures ?? [])
        .Select(c => c.During).SequenceEqual((Of(other)?.Closures ?? []).Select(c => c.During));

    /// <summary>The fastest way first; none if a point has no street.</summary>
    public StreetWay[] Ways(Vec3 from, Vec3 to) =>
        _ways.TryGetValue((from, to), out StreetWay[]? known) ? known : _ways[(from, to)] = Search(from, to);

    /// <summary>The fastest trip from a point that the table lacks to one of its places. One search finds them all.
    /// </summary>
    public Trip TripFrom(Vec3 from, int row)
    {
        if (_rows.Count > MaxKeptRows)
        {
            _rows.Clear();
        }

        return _rows.GetOrAdd(from, MeasureFrom)[row];
    }

    /// <summary>Whether the fastest way is closed at some time.</summary>
    public bool MeetsClosure(Vec3 from, Vec3 to) => closures is not [] && Ways(from, to) is [{ Passes: not [] }, ..];

    /// <summary>Whether every way is closed at some time.</summary>
    public bool CutsOff(Vec3 from, Vec3 to) =>
        MeetsClosure(from, to) && Ways(from, to).All(way => way.Passes is not []);

    /// <summary>The leg that arrives first without passing a closed street: by a detour, a later departure, or both.
    /// Each way keeps the order of departures (FIFO), and so does the best of them.</summary>
    public RoadLeg AroundClosures(RoadLeg leg, VehicleSpec vehicle, TrafficModel traffic, WorkClock clock)
    {
        if (leg.Millimetres == 0 || !MeetsClosure(leg.From, leg.To))
        {
            return leg;
        }

        double Micros(StreetWay way, long at) => Math.Max(1, ((RoadTimes)vehicle.Roads!).MicrosOn(way, vehicle, at));
        double factor = leg.FreeMicros / Micros(WayOf(vehicle, leg.From, leg.To, leg.Millimetres)!, leg.DepartMicros);
        RoadLeg Earliest(StreetWay way)
        {
            for (long at = leg.DepartMicros; ;)
            {
                long free = (long)Math.Round(factor * Micros(way, at));
                RoadLeg own = leg with { Millimetres = way.Trip.Millimetres, DepartMicros = at, FreeMicros = free };
                long wait = way.WaitAt(at, traffic.Arrival(own) - at);
                if (wait == 0)
                {
                    return own;
                }

                at = vehicle.Duty?.BreakAfter?.Departure(clock, at + wait) ?? at + wait;
            }
        }

        StreetWay[] ways = Ways(leg.From, leg.To);
        return Earliest(ways[0]) is var usual && usual.DepartMicros == leg.DepartMicros ? usual
            : ways.Select(Earliest).MinBy(own => traffic.Arrival(own));
    }

    private Trip[] MeasureFrom(Vec3 from)
    {
        int count = table.Places.Length;
        float[] row = new float[2 * count];
        Array.Fill(row, -1);
        if (Snap(from) is { } start)
        {
            table.MeasureRow(start, row);
        }

        Trip TripTo(int to) => row[to] < 0 ? Trip.None : new((long)row[count + to] * 100, (long)row[to] * 100_000);
        return [.. Enumerable.Range(0, count).Select(TripTo)];
    }

    private StreetSpot? Snap(Vec3 place) => OsmPoint.Of(plane.ToEarth(place)) is var point
        && Array.IndexOf(table.Places, point) is >= 0 and var row ? table.Spots[row] : table.Snap(point);

    private StreetWay[] Search(Vec3 from, Vec3 to)
    {
        if (_ways.Count > MaxKeptPairs)
        {
            _ways.Clear();
        }

        StreetSpot? start = Snap(from);
        StreetSpot? goal = Snap(to);
        StreetClosure[] binding = start is null || goal is null ? [] : Array.FindAll(closures, closure =>
            !closure.AdmitsVisitors || !(closure.Blocks.Contains(start.Edge) || closure.Blocks.Contains(goal.Edge))
            || table.Way(start, goal, closure.Blocks) is not []);
        List<StreetWay> ways = [];
        List<HashSet<StreetClosure>> avoided = [[]];
        for (int i = 0; i < Math.Min(avoided.Count, MaxSearches) && start is not null && goal is not null; i++)
        {
            ILookup<int, int>? blocks = i == 0 ? null : avoided[i].SelectMany(closure => closure.Blocks)
                .SelectMany(edge => edge, (edge, offset) => (edge.Key, offset)).ToLookup(b => b.Key, b => b.offset);
            if (table.Way(start, goal, blocks) is [_, ..] stretches)
            {
                ways.Add(new StreetWay(table.Network, plane, stretches, binding, ways.Count));
                avoided.AddRange([.. ways[^1].Passes.Select(pass => pass.Closure).Distinct()
                    .Select(c => avoided[i].Append(c).ToHashSet()).Where(s => !avoided.Exists(s.SetEquals))]);
            }
        }

        return [.. ways];
    }
}

/// <summary>A street that is closed for a time. Its blocks are offsets by edge. Visitors come from or go to a place
/// on it, and have no other way.</summary>
internal sealed record StreetClosure(
    string Name, Vec3 At, TimeWindow During, ILookup<int, int> Blocks, bool AdmitsVisitors);

/// <summary>A way over streets. Shares are parts of its travel time.</summary>
internal sealed class StreetWay
{
    private readonly Lazy<(double Share, Vec3 At, double Done)[]> _corners;

    /// <summary>The share at the end of each stretch but the last.</summary>
    private readonly double[] _junctions;

    /// <summary>Rounds as the table does, and adds its rank in millimetres to tell it from ways as long.</summary>
    public StreetWay(
        StreetNetwork network, MapProjection plane, StreetStretch[] stretches, StreetClosure[] closures, int rank)
    {
        List<StreetStep> sums = [default];
        foreach (StreetStretch stretch in stretches)
        {
            sums.Add(sums[^1].Then(network.Graph.StepOn(stretch), 0));
        }

        Trip = new Trip(((sums[^1].Length + 5) / 10 * 100L) + rank, (sums[^1].Time + 50) / 100 * 100_000L);
        double Share(int i, double part) =>
            (sums[i].Time + (part * (sums[i + 1].Time - sums[i].Time))) / Math.Max(1, sums[^1].Time);
        Passes = [.. stretches.SelectMany((stretch, i) => closures.Where(closure => stretch.Passes(closure.Blocks))
            .Select(closure => (closure, Share(i, 0), Share(i, 1))))];
        _junctions = [.. Enumerable.Range(0, stretches.Length - 1).Select(i => Share(i, 1))];
        _corners = new(() => [.. stretches.SelectMany((stretch, i) => network.CornersOf(stretch).Skip(Math.Sign(i))
            .Select(c => (Share(i, c.Length / Math.Max(1.0, stretch.Length)), plane.ToPlane(c.At.Degrees),
                (sums[i].Length + c.Length) / Math.Max(1.0, sums[^1].Length))))]);
    }

    public Trip Trip { get; }

    /// <summary>The shares between which it is on the street of a closure.</summary>
    public (StreetClosure Closure, double From, double To)[] Passes { get; }

    public IEnumerable<(double Share, Vec3 At)> Corners => _corners.Value.Select(corner => (corner.Share, corner.At));

    /// <summary>How much later a drive must begin to let the closures end that it meets, microseconds.</summary>
    public long WaitAt(long departure, long micros) =>
        Passes.Where(pass => departure + (pass.To * micros) > pass.Closure.During.Ready)
            .Select(pass => pass.Closure.During.Due - departure - (long)(pass.From * micros)).Append(0).Max();

    /// <summary>The junctions that it passes after a share, each as <see cref="After"/> gives it.</summary>
    public IEnumerable<(Vec3 At, double Done)> JunctionsAfter(double share) =>
        _junctions.Where(junction => junction > share).Select(After);

    /// <summary>The position at a share, and the part of the length that is driven by then.</summary>
    public (Vec3 At, double Done) After(double share)
    {
        (double Share, Vec3 At, double Done)[] corners = _corners.Value;
        int next = Array.FindIndex(corners, corner => corner.Share > share);
        if (next < 1)
        {
            return (corners[^1].At, 1);
        }

        (double before, Vec3 at, double done) = corners[next - 1];
        double part = (share - before) / (corners[next].Share - before);
        return (at + (part * (corners[next].At - at)), done + (part * (corners[next].Done - done)));
    }
}
