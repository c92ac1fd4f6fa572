using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Routing;

/// <summary>The trips to a place from another and back, rounded.</summary>
internal readonly record struct Spoke(float WayIn, float TimeIn, float WayOut, float TimeOut);

/// <summary>The trips between all places, row by row. One more place, which is no way from any other, ends open
/// routes.</summary>
internal sealed class TripTable
{
    private const long HourMicros = 3_600_000_000;

    /// <summary>The travel time where no road leads.</summary>
    public static readonly long NoRoad = Trip.None.Micros;

    private readonly VehicleSpec _vehicle;
    private readonly Spoke[]?[] _spokes;

    public TripTable(VehicleSpec vehicle, IReadOnlyList<Vec3> places)
    {
        _vehicle = vehicle;
        Size = places.Count + 1;
        Ways = new long[Size * Size];
        _spokes = new Spoke[Size][];
        Times = vehicle.Roads is null ? Ways : new long[Size * Size];
        Waypoint[] points = [.. places.Select(place => vehicle.Roads?.Locate(place) ?? new Waypoint(place, -1))];
        for (int from = 0; from < points.Length; from++)
        {
            for (int to = 0, arc = from * Size; to < points.Length; to++, arc++)
            {
                Trip trip = Fastest(points[from], points[to]);
                Times[arc] = trip.Micros;
                Ways[arc] = trip.Millimetres;
            }
        }
    }

    public int Size { get; }

    /// <summary>Millimetres.</summary>
    public long[] Ways { get; }

    /// <summary>Microseconds on roads. On straight lines they are the ways, so that all speeds share a table.</summary>
    public long[] Times { get; }

    /// <summary>A place's row and column side by side, so that a scan of the routes stays in the cache.</summary>
    public Spoke[] SpokesOf(int place) => _spokes[place] ??= FindSpokes(place);

    public bool Suits(VehicleSpec other) => other.Roads == _vehicle.Roads
        && other.DetourPermille == _vehicle.DetourPermille
        && (other.Roads is null || (other.PaceNanos == _vehicle.PaceNanos && other.TimeFactor == _vehicle.TimeFactor
            && other.HasOpenStart == _vehicle.HasOpenStart && (!other.HasOpenStart || other.Depot == _vehicle.Depot)));

    private Spoke[] FindSpokes(int place) =>
    [
        .. Enumerable.Range(0, Size).Select(other => (In: (other * Size) + place, Out: (place * Size) + other))
            .Select(arc => new Spoke(Ways[arc.In], Times[arc.In], Ways[arc.Out], Times[arc.Out])),
    ];

    /// <summary>Times by the hour are sampled: the table then only chooses the insertions to try.</summary>
    private Trip Fastest(in Waypoint from, in Waypoint to)
    {
        ITravelModel? roads = _vehicle.Roads;
        Trip fastest = roads?.Between(_vehicle, from, to, 0) ?? _vehicle.StraightTrip(from.Place, to.Place);
        for (int hour = 0; roads is { DependsOnTime: true } && hour <= 12; hour += 3)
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
