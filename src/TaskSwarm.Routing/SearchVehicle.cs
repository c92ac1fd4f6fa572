using System.Runtime.CompilerServices;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Routing;

/// <summary>A vehicle in a search. An arc is an index into its <see cref="TripTable"/>.</summary>
internal sealed class SearchVehicle
{
    private readonly long _pace;

    public SearchVehicle(Route route, TripTable trips, Dictionary<Vec3, int> places, bool isPriced)
    {
        (Spec, Start, Trips, Origin) = (route.Vehicle, route.Start, trips, places[route.Start.Place]);
        static Stop At(Vec3 place, long stay) =>
            new(Tours.NoRequest, StopKind.Reload, new ServiceSite(place, TimeWindow.Always, stay));
        Depot = new Node(At(Spec.Depot, Spec.TurnaroundMicros), places[Spec.Depot]);
        End = new Node(At(Spec.LastPlace, 0), Spec.IsOpenEnded && HasRoads ? places.Count : places[Spec.LastPlace]);
        _pace = HasRoads ? 1000 : Spec.PaceNanos;
        PerWay = Spec.CostPerMillimetre;
        PerTime = HasRoads ? (Spec.Duty?.CostPerDrivingSecond ?? 0) / 1e6 : 0;
        Wage = (Spec.Duty?.CostPerSecond ?? 0) / 1e6;
        Range = Spec.ChargeMicros > 0 ? VehicleSpec.Unlimited : Spec.RangeMillimetres;
        Whole = Spec.Roads is { } roads && (roads.DependsOnTime || Spec.ChargeMicros > 0) ? route.Copy() : null;
        HasSchedule = Spec.Duty is { LeavesLate: true } or { MaxDrivingMicros: not null };
        (MaxStops, Reloads) = (Spec.Duty?.MaxStops ?? int.MaxValue, !Spec.HasOneTour);
        HasExactEstimates = Whole is null && !HasSchedule && !isPriced && MaxStops == int.MaxValue;
    }

    public VehicleSpec Spec { get; }

    public RouteStart Start { get; }

    public TripTable Trips { get; }

    public int Index { get; init; }

    /// <summary>The first vehicle that equals it while both are idle.</summary>
    public int Twin { get; init; }

    public bool IsPinned { get; init; }

    public int Origin { get; }

    public Node Depot { get; }

    public Node End { get; }

    /// <summary>Cost of a millimetre.</summary>
    public double PerWay { get; }

    /// <summary>Cost of a microsecond of driving.</summary>
    public double PerTime { get; }

    /// <summary>Cost of a microsecond of work.</summary>
    public double Wage { get; }

    public long Range { get; }

    public int MaxStops { get; }

    public bool Reloads { get; }

    /// <summary>Prices its routes where no table can: with chargers, or travel times by the hour.</summary>
    public Route? Whole { get; }

    /// <summary>Whether its working time has rules, which only a <see cref="DutySchedule"/> knows.</summary>
    public bool HasSchedule { get; }

    /// <summary>Whether the constant-time test of an insertion is exact, and not only a bound.</summary>
    public bool HasExactEstimates { get; }

    public bool HasRoads => Spec.Roads is not null;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public long Micros(int arc) => (long)((ulong)((Trips.Times[arc] * _pace) + 999) / 1000);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public double Cost(int arc) => (PerWay * Trips.Ways[arc]) + (PerTime * Trips.Times[arc]);
}

/// <summary>The trips between all places, row by row. One more place, which is no way from any other, ends open
/// routes.</summary>
internal sealed class TripTable
{
    private const long HourMicros = 3_600_000_000;

    /// <summary>The travel time where no road leads.</summary>
    public static readonly long NoRoad = Trip.None.Micros;

    private readonly VehicleSpec _vehicle;

    public TripTable(VehicleSpec vehicle, IReadOnlyList<Vec3> places)
    {
        (_vehicle, Size) = (vehicle, places.Count + 1);
        Ways = new long[Size * Size];
        Times = vehicle.Roads is null ? Ways : new long[Size * Size];
        Waypoint[] points = [.. places.Select(place => vehicle.Roads?.Locate(place) ?? new Waypoint(place, -1))];
        for (int from = 0; from < points.Length; from++)
        {
            for (int to = 0, arc = from * Size; to < points.Length; to++, arc++)
            {
                Trip trip = Fastest(points[from], points[to]);
                (Times[arc], Ways[arc]) = (trip.Micros, trip.Millimetres);
            }
        }
    }

    public int Size { get; }

    /// <summary>Millimetres.</summary>
    public long[] Ways { get; }

    /// <summary>Microseconds on roads. On straight lines they are the ways, so that all speeds share a table.</summary>
    public long[] Times { get; }

    public bool Suits(VehicleSpec other) => other.Roads == _vehicle.Roads
        && other.DetourPermille == _vehicle.DetourPermille
        && (other.Roads is null || (other.PaceNanos == _vehicle.PaceNanos && other.TimeFactor == _vehicle.TimeFactor
            && other.HasOpenStart == _vehicle.HasOpenStart && (!other.HasOpenStart || other.Depot == _vehicle.Depot)));

    /// <summary>Times by the hour are sampled: the table then only chooses the insertions to try.</summary>
    private Trip Fastest(in Waypoint from, in Waypoint to)
    {
        ITravelModel? roads = _vehicle.Roads;
        Trip fastest = roads?.Between(_vehicle, from, to, 0) ?? _vehicle.StraightTrip(from.Place, to.Place);
        for (int hour = 0; roads is { DependsOnTime: true } && hour <= 12; hour += 3)
        {
            Trip trip = roads.Between(_vehicle, from, to, _vehicle.Shift.Ready + (hour * HourMicros));
            fastest = trip.Micros < fastest.Micros ? trip : fastest;
        }

        return fastest;
    }
}
