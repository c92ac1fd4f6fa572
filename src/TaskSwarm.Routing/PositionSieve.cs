using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics;
using TaskSwarm.Kernel.Routing.Schedules;

namespace TaskSwarm.Routing;

/// <summary>The halts of a route as columns in single precision, which a <see cref="PositionSieve"/> reads. Index k
/// describes the position between halt k and the next. Times are microseconds.</summary>
internal sealed class RouteColumns
{
    /// <summary>Single precision rounds by less than this share, even over a few sums.</summary>
    public const float Rounding = 1e-6f;

    /// <summary>The place of each halt.</summary>
    public int[] Places { get; private set; } = [];

    /// <summary>When the vehicle leaves the halt.</summary>
    public float[] Leave { get; private set; } = [];

    /// <summary>By when it must be at the next, rounded up.</summary>
    public float[] Latest { get; private set; } = [];

    /// <summary>The cost of the trip to the next, rounded up.</summary>
    public float[] Cost { get; private set; } = [];

    public void Fill(RouteSegments route)
    {
        // A vector that begins at the last position reads beyond it.
        int length = route.Count + 1 + PositionSieve.Lanes;
        if (Places.Length < length)
        {
            Places = new int[2 * length];
            Leave = new float[2 * length];
            Latest = new float[2 * length];
            Cost = new float[2 * length];
        }

        ReadOnlySpan<Halt> halts = route.Halts.AsSpan(0, route.Count + 2);
        Places[0] = halts[0].Place;
        for (int k = 1; k < halts.Length; k++)
        {
            ref readonly Halt next = ref halts[k];
            Places[k] = next.Place;
            Leave[k - 1] = halts[k - 1].Head.Leave.Micros;
            Cost[k - 1] = (float)next.Cost * (1 + Rounding);

            // After a stop at the same place, the next one loses its set-up time.
            Latest[k - 1] = (next.Latest + next.Stay - next.Node.Service).Micros * (1 + Rounding);
        }
    }
}

/// <summary>
/// Estimates the cost of a single stop at all positions of a tour, eight at a time, and sorts out those that are too
/// late. It never refuses what segments accept. Each lane is computed by itself, so all processors find the same.
/// </summary>
internal sealed class PositionSieve
{
    public const int Lanes = 8;

    /// <summary>By position, from the tour's first on; infinite where the stop does not fit, or has been tried.
    /// </summary>
    private float[] _costs = [];
    private int _count;
    private int _first;

    /// <summary>Estimates the positions of the tour that begins at a halt.</summary>
    /// <returns>Whether any costs less than the limit.</returns>
    public bool Sift(SearchRoute route, int first, Node node, double limit)
    {
        _first = first;
        _count = route.Halts[first].LastOfTour + 1 - first;
        if (_costs.Length < _count + Lanes)
        {
            _costs = new float[2 * (_count + Lanes)];
        }

        SearchVehicle vehicle = route.Vehicle;
        RouteColumns columns = route.Columns;
        ref RoundTrip trips = ref MemoryMarshal.GetArrayDataReference(vehicle.Trips.RoundTripsTo(node.At.Node));
        var ready = Vector256.Create((float)node.Ready.Micros);
        var due = Vector256.Create(node.Due.Micros * (1 + RouteColumns.Rounding));
        var service = Vector256.Create((float)node.Service.Micros);
        var perWay = Vector256.Create((float)vehicle.PerMillimetre);
        var perTime = Vector256.Create((float)vehicle.PerDrivingMicro);
        var micros = Vector256.Create(vehicle.MicrosPerTime);
        var none = Vector256.Create(float.PositiveInfinity);
        Vector256<float> lowest = none;
        for (int k = 0; k < _count; k += Lanes)
        {
            // Most positions are too late or too early even if the trips took no time.
            var leave = Vector256.LoadUnsafe(ref columns.Leave[first + k]);
            var latest = Vector256.LoadUnsafe(ref columns.Latest[first + k]);
            Vector256<float> fits = Vector256.LessThan(Vector256<int>.Indices, Vector256.Create(_count - k)).AsSingle()
                & Vector256.LessThanOrEqual(leave, due)
                & Vector256.LessThanOrEqual(Vector256.Max(leave, ready) + service, latest);
            if (fits.ExtractMostSignificantBits() == 0)
            {
                none.StoreUnsafe(ref _costs[k]);
                continue;
            }

            ref int before = ref columns.Places[first + k];
            ref int after = ref Unsafe.Add(ref before, 1);
            Vector256<float> timeIn = Gather(ref trips.TimeIn, ref before);
            Vector256<float> timeOut = Gather(ref trips.TimeOut, ref after);
            Vector256<float> way = Gather(ref trips.WayIn, ref before) + Gather(ref trips.WayOut, ref after);
            Vector256<float> cost =
                (perWay * way) + (perTime * (timeIn + timeOut)) - Vector256.LoadUnsafe(ref columns.Cost[first + k]);

            Vector256<float> arrival = leave + (micros * timeIn);
            Vector256<float> atNext = Vector256.Max(arrival, ready) + service + (micros * timeOut);
            fits &= Vector256.LessThanOrEqual(arrival, due) & Vector256.LessThanOrEqual(atNext, latest);

            cost = Vector256.ConditionalSelect(fits, cost, none);
            cost.StoreUnsafe(ref _costs[k]);
            lowest = Vector256.Min(lowest, cost);
        }

        return Vector256.LessThanAny(lowest, Vector256.Create((float)limit));
    }

    /// <summary>Takes the cheapest position that is left, if it costs less than a limit.</summary>
    /// <param name="limit">The limit.</param>
    /// <param name="halt">The halt after which the stop goes.</param>
    public bool TryTake(double limit, out int halt)
    {
        var lowest = Vector256.Create((float)limit);
        for (int k = 0; k < _count; k += Lanes)
        {
            lowest = Vector256.Min(lowest, Vector256.LoadUnsafe(ref _costs[k]));
        }

        var half = Vector128.Min(lowest.GetLower(), lowest.GetUpper());
        half = Vector128.Min(half, Vector128.Shuffle(half, Vector128.Create(2, 3, 0, 1)));
        float cost = float.Min(half[0], half[1]);
        halt = _first;
        if (cost >= (float)limit)
        {
            return false;
        }

        while (_costs[halt - _first] != cost)
        {
            halt++;
        }

        _costs[halt - _first] = float.PositiveInfinity;
        return true;
    }

    /// <summary>A field of the round trips to eight places. Single loads are as fast as x86's instruction for this.
    /// </summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Vector256<float> Gather(ref float field, ref int places) => Vector256.Create(
        At(ref field, ref places, 0), At(ref field, ref places, 1), At(ref field, ref places, 2),
        At(ref field, ref places, 3), At(ref field, ref places, 4), At(ref field, ref places, 5),
        At(ref field, ref places, 6), At(ref field, ref places, 7));

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static float At(ref float field, ref int places, int lane) =>
        Unsafe.Add(ref field, (nuint)(uint)Unsafe.Add(ref places, lane) * RoundTrip.Fields);
}
