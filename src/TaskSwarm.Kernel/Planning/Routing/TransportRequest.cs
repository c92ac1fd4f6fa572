using System.ComponentModel;
using System.Runtime.CompilerServices;
using System.Runtime.Intrinsics;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Routing;

/// <summary>
/// A load to be transported: from a pickup to a delivery, or, without a pickup, from the vehicle's own depot, where it
/// is loaded before the vehicle leaves. Immutable, so that agents can share it.
/// </summary>
/// <param name="Id">Index of the request, unique in a run.</param>
/// <param name="Name">Its name in the scenario.</param>
/// <param name="Load">Size of the load; no dimension negative.</param>
/// <param name="Pickup">Pickup site; null if the load is in the depot.</param>
/// <param name="Delivery">Delivery site.</param>
/// <param name="ReleaseMicros">When the request becomes known, microseconds.</param>
public sealed record TransportRequest(
    int Id, string Name, LoadVector Load, ServiceSite? Pickup, ServiceSite Delivery, long ReleaseMicros = 0)
{
    /// <summary>Whether the request is a collection: <see cref="Delivery"/> is its only stop, where the load is taken
    /// aboard and stays until the end of the tour. With an empty load, the request is a mere visit.</summary>
    public bool IsCollected { get; init; }

    /// <summary>Higher is more important: if not all requests fit, those of lower priority are dropped first.</summary>
    public int Priority { get; init; }

    /// <summary>The skills that a vehicle needs to serve this request, one bit each.</summary>
    public ulong Requires { get; init; }

    /// <summary>The load that is taken aboard in exchange at the delivery, and stays aboard until the end of the tour.
    /// </summary>
    public LoadVector TakenBack { get; init; }

    /// <summary>The ride time limit: the longest time from the end of the pickup, or from leaving the depot, to the
    /// start of the delivery, microseconds; null for no limit.</summary>
    public long? MaxRideMicros { get; init; }

    /// <summary>What it costs to leave the request unserved, in the unit of <see cref="VehicleSpec.FixedCost"/>; null
    /// if it is to be served at any cost.</summary>
    public long? CostIfUnserved { get; init; }

    /// <summary>The class of its goods, as one bit; 0 if they may travel with all others.</summary>
    public ulong Goods { get; init; }

    /// <summary>The classes of goods that must not be aboard together with these, one bit each.</summary>
    public ulong ApartFrom { get; init; }

    /// <summary>The load that stays aboard after the request's last stop.</summary>
    internal LoadVector Kept => IsCollected ? Load : TakenBack;

    /// <summary>Whether the request is a collection with a non-empty load, which is carried to the end of the tour.
    /// </summary>
    public bool IsReturn => IsCollected && Load != LoadVector.Zero;
}

/// <summary>A stop required by a request: place, time window and service time.</summary>
/// <param name="Place">Position of the stop on the plane, metres.</param>
/// <param name="Window">Time window for the start of service.</param>
/// <param name="ServiceMicros">Service time, microseconds, at least 0.</param>
/// <param name="Node">Number of the node in the instance file or in a <see cref="DistanceTable"/>; -1 if there is none.
/// </param>
public sealed record ServiceSite(Vec3 Place, TimeWindow Window, long ServiceMicros, int Node = -1)
{
    /// <summary>The time windows, in order and without overlap, if there are several. <see cref="Window"/> then spans
    /// them all; if <see cref="Window"/> ends later than the last window, the last window counts as extended.</summary>
    public IReadOnlyList<TimeWindow>? Windows { get; init; }

    /// <summary>Time to park and get in, microseconds. Of consecutive stops at one place, only the first needs the
    /// set-up. The set-up must begin before a time window closes.</summary>
    public long SetupMicros { get; init; }

    /// <summary>Whether the set-up must wait for a time window to open, as in VROOM.</summary>
    public bool IsSetupInWindow { get; init; }

    /// <summary>The cost of each second by which the service begins after <see cref="Window"/>, in the unit of
    /// <see cref="VehicleSpec.FixedCost"/>; 0 if the window is a constraint.</summary>
    public long CostPerLateSecond { get; init; }

    /// <summary>The latest start of service that a plan may have, microseconds: the end of the window, unless lateness
    /// has a price.</summary>
    public long Deadline => CostPerLateSecond == 0 ? Window.Due : PricedUntil ?? TimeWindow.Latest;

    private long? PricedUntil { get; init; }

    /// <summary>Returns a copy of the site with another <see cref="Deadline"/>.</summary>
    public ServiceSite WithDeadline(long micros) => CostPerLateSecond == 0
        ? this with { Window = Window with { Due = micros } }
        : this with { PricedUntil = micros };

    /// <summary>How long before a time window opens the set-up may begin, microseconds.</summary>
    public long EarlySetupMicros => IsSetupInWindow ? 0 : SetupMicros;

    /// <summary>Returns a copy of the site whose service time includes the set-up, and whose time windows open when
    /// the set-up may begin.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public ServiceSite WithSetupInService()
    {
        TimeWindow Widened(TimeWindow window) =>
            window with { Ready = Math.Max(0, window.Ready - EarlySetupMicros) };
        return this with
        {
            Window = Widened(Window),
            Windows = Windows?.Select(Widened).ToArray(),
            ServiceMicros = SetupMicros + ServiceMicros,
            SetupMicros = 0,
        };
    }

    /// <summary>The time spent at the site, microseconds: the service, plus the set-up unless the vehicle comes from
    /// the same place.</summary>
    public long StayAfter(Vec3 before) =>
        SetupMicros == 0 || before == Place ? ServiceMicros : SetupMicros + ServiceMicros;

    /// <summary>Earliest start of service for a vehicle that arrives at a time, microseconds; the arrival if all
    /// windows are over.</summary>
    public long BeginAt(long arrival)
    {
        if (Windows is null)
        {
            return Math.Max(arrival, Window.Ready);
        }

        for (int w = 0; w < Windows.Count; w++)
        {
            if (arrival <= Windows[w].Due)
            {
                return Math.Max(arrival, Windows[w].Ready);
            }
        }

        return arrival;
    }

    /// <summary>Latest start of service up to a bound, microseconds; the bound if no window has opened then.</summary>
    public long LatestBegin(long bound)
    {
        for (int w = (Windows?.Count ?? 0) - 2; w >= 0 && bound < Windows![w + 1].Ready; w--)
        {
            if (bound >= Windows[w].Ready)
            {
                return Math.Min(bound, Windows[w].Due);
            }
        }

        return Math.Min(bound, Deadline);
    }
}

/// <summary>Time window for the start of service, in microseconds of simulated time, both ends included.</summary>
/// <param name="Ready">Earliest start; vehicles that arrive early wait.</param>
/// <param name="Due">Latest start.</param>
public readonly record struct TimeWindow(long Ready, long Due)
{
    /// <summary>No restriction.</summary>
    public static TimeWindow Always => new(0, Latest);

    /// <summary>The largest time allowed in a window: adding legs to it does not overflow.</summary>
    public const long Latest = long.MaxValue / 8;
}

/// <summary>
/// An amount in up to four independent dimensions (weight, volume, pallets, ...), in thousandths of the scenario's
/// units. Four fixed fields instead of an array: it is copied on the hottest path, the insertion search.
/// </summary>
public readonly record struct LoadVector(long A, long B = 0, long C = 0, long D = 0)
{
    /// <summary>Maximum number of dimensions of a load.</summary>
    public const int MaxDimensions = 4;

    /// <summary>Thousandths in one unit of a scenario file.</summary>
    public const long Scale = 1000;

    /// <summary>No load.</summary>
    public static LoadVector Zero => default;

    /// <summary>The amount in one dimension, 0 to 3.</summary>
    public long this[int dimension] => dimension switch
    {
        0 => A,
        1 => B,
        2 => C,
        3 => D,
        _ => throw new ArgumentOutOfRangeException(
            nameof(dimension), $"A load has dimensions 0 to {MaxDimensions - 1}, got [{dimension}]."),
    };

    /// <summary>A vector of up to four amounts, the rest zero.</summary>
    public static LoadVector Of(ReadOnlySpan<long> amounts)
    {
        if (amounts.Length > MaxDimensions)
        {
            throw new ArgumentException($"A load has at most {MaxDimensions} dimensions, got [{amounts.Length}].");
        }

        Span<long> all = [0, 0, 0, 0];
        amounts.CopyTo(all);
        return new LoadVector(all[0], all[1], all[2], all[3]);
    }

    /// <summary>True if every dimension is at most that of <paramref name="capacity"/>.</summary>
    public bool FitsIn(in LoadVector capacity) =>
        Vector256.LessThanOrEqualAll(Lanes, capacity.Lanes);

    /// <summary>Whether no dimension is negative.</summary>
    public bool IsNonNegative => Vector256.GreaterThanOrEqualAll(Lanes, Vector256<long>.Zero);

    /// <summary>The highest utilisation of a capacity over all dimensions.</summary>
    public double ShareOf(in LoadVector capacity)
    {
        double share = 0;
        for (int d = 0; d < MaxDimensions; d++)
        {
            if (capacity[d] > 0)
            {
                share = Math.Max(share, this[d] / (double)capacity[d]);
            }
        }

        return share;
    }

    /// <summary>Adds two loads in each dimension.</summary>
    public static LoadVector operator +(in LoadVector x, in LoadVector y) => Of(x.Lanes + y.Lanes);

    /// <summary>Subtracts a load in each dimension.</summary>
    public static LoadVector operator -(in LoadVector x, in LoadVector y) => Of(x.Lanes - y.Lanes);

    /// <summary>Negates each dimension.</summary>
    public static LoadVector operator -(in LoadVector x) => Of(-x.Lanes);

    /// <summary>The four dimensions as a SIMD vector, so that loops that sum loads can keep the sum in a register.
    /// </summary>
    internal Vector256<long> Lanes => Unsafe.BitCast<LoadVector, Vector256<long>>(this);

    internal static LoadVector Of(Vector256<long> lanes) => Unsafe.BitCast<Vector256<long>, LoadVector>(lanes);
}
