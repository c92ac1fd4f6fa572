using System.Runtime.CompilerServices;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Routing;

/// <summary>The trips to a place from another and back, rounded to single precision.</summary>
internal struct RoundTrip
{
    public const int Fields = 4;

    public float WayIn;
    public float TimeIn;
    public float WayOut;
    public float TimeOut;
}

/// <summary>The trips between all places of a problem, for the vehicles that drive alike. One more place, which is no
/// way from any other, ends open routes.</summary>
internal sealed class TripTable
{
    private const long HourMicros = 3_600_000_000;

    /// <summary>Times by the hour are sampled so often, over so long a shift. The table then only chooses the
    /// insertions that the evaluator tries.</summary>
    private const int SampleEveryHours = 3;
    private const int SampledHours = 12;

    private readonly VehicleSpec _vehicle;
    private readonly int _size;
    private readonly long[] _ways;

    /// <summary>Microseconds on roads. On straight lines they are the ways, so that all speeds share a table.</summary>
    private readonly long[] _times;
    private readonly RoundTrip[]?[] _roundTrips;

    /// <param name="vehicle">One of the vehicles.</param>
    /// <param name="places">The places.</param>
    /// <param name="goals">Those to which a vehicle may drive. At the others routes only start, often in the middle of
    /// a street, to which each way would take a search.</param>
    public TripTable(VehicleSpec vehicle, IReadOnlyList<Vec3> places, IReadOnlySet<Vec3> goals)
    {
        _vehicle = vehicle;
        _size = places.Count + 1;
        _ways = new long[_size * _size];
        _times = vehicle.Roads is null ? _ways : new long[_size * _size];
        _roundTrips = new RoundTrip[_size][];
        Waypoints = [.. places.Select(place => vehicle.Roads?.Locate(place) ?? new Waypoint(place, -1))];
        bool[] isGoal = [.. places.Select(goals.Contains)];
        for (int from = 0; from < Waypoints.Length; from++)
        {
            for (int to = 0; to < Waypoints.Length; to++)
            {
                Trip trip = isGoal[to] ? Fastest(Waypoints[from], Waypoints[to]) : Trip.None;
                _times[(from * _size) + to] = trip.Micros;
                _ways[(from * _size) + to] = trip.Millimetres;
            }
        }
    }

    /// <summary>The places as the vehicles' travel model knows them.</summary>
    public Waypoint[] Waypoints { get; }

    /// <summary>The place at which open routes end.</summary>
    public int Nowhere => _size - 1;

    /// <summary>Millimetres.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public long Way(int from, int to) => _ways[(from * _size) + to];

    /// <summary>Microseconds on roads, and millimetres on straight lines.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public long Time(int from, int to) => _times[(from * _size) + to];

    /// <summary>A place's row and column side by side, so that a scan of the routes stays in the cache.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public RoundTrip[] RoundTripsTo(int place) => _roundTrips[place] ??= FindRoundTrips(place);

    public bool Suits(VehicleSpec other)
    {
        if (other.Roads != _vehicle.Roads || other.DetourPermille != _vehicle.DetourPermille)
        {
            return false;
        }

        if (other.Roads is null)
        {
            return true;
        }

        bool isAsFast = other.PaceNanos == _vehicle.PaceNanos && other.TimeFactor == _vehicle.TimeFactor;
        bool startsAlike = other.HasOpenStart == _vehicle.HasOpenStart
            && (!other.HasOpenStart || other.Depot == _vehicle.Depot);
        return isAsFast && startsAlike;
    }

    private RoundTrip[] FindRoundTrips(int place)
    {
        var trips = new RoundTrip[_size];
        for (int other = 0; other < _size; other++)
        {
            trips[other] = new RoundTrip
            {
                WayIn = Way(other, place),
                TimeIn = Time(other, place),
                WayOut = Way(place, other),
                TimeOut = Time(place, other),
            };
        }

        return trips;
    }

    private Trip Fastest(in Waypoint from, in Waypoint to)
    {
        if (_vehicle.Roads is not { } roads)
        {
            return _vehicle.StraightTrip(from.Place, to.Place);
        }

        Trip fastest = roads.Between(_vehicle, from, to, 0);
        for (int hour = 0; roads.DependsOnTime && hour <= SampledHours; hour += SampleEveryHours)
        {
            Trip trip = roads.Between(_vehicle, from, to, _vehicle.Shift.Ready + (hour * HourMicros));
            if (trip.Micros < fastest.Micros)
            {
                fastest = trip;
            }
        }

        return fastest;
    }
}
