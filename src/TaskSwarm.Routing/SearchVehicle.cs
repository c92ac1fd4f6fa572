using System.Runtime.CompilerServices;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Routing;

/// <summary>A vehicle in a search. An arc is an index into its <see cref="TripTable"/>.</summary>
internal sealed class SearchVehicle
{
    private readonly long _pace;

    public SearchVehicle(Route route, TripTable trips, Dictionary<Vec3, int> places, bool isPriced)
    {
        Spec = route.Vehicle;
        Start = route.Start;
        Trips = trips;
        Origin = places[route.Start.Place];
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
        HasOneBreak = Spec.Duty?.Breaks is [{ DurationMicros: > 0 }] && Start is { InDepot: true, Duty: null };
        Break = HasOneBreak ? Spec.Duty!.Breaks![0] : default;
        HasSchedule = (HasOneBreak && !isPriced ? Spec.Duty! with { Breaks = null } : Spec.Duty)
            is { LeavesLate: true } or { MaxDrivingMicros: not null };
        MaxStops = Spec.Duty?.MaxStops ?? int.MaxValue;
        Reloads = !Spec.HasOneTour;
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

    /// <summary>Whether its day is ahead and has one <see cref="Break"/>, as most have.</summary>
    public bool HasOneBreak { get; }

    public DriverBreak Break { get; }

    /// <summary>Whether its working time has rules, which only a <see cref="DutySchedule"/> knows.</summary>
    public bool HasSchedule { get; }

    /// <summary>Whether the constant-time test of an insertion is exact, and not only a bound.</summary>
    public bool HasExactEstimates { get; }

    public bool HasRoads => Spec.Roads is not null;

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public long Micros(int arc) => (long)((ulong)((Trips.Times[arc] * _pace) + 999) / 1000);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public double Cost(int arc) => (PerWay * Trips.Ways[arc]) + (PerTime * Trips.Times[arc]);

    /// <summary>Earliest departure from a node after the break, which is taken before the node or at it.</summary>
    /// <param name="node">The node.</param>
    /// <param name="arrival">Earliest arrival after the break.</param>
    /// <param name="stay">The time at the node.</param>
    /// <param name="leave">Earliest departure without the break.</param>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public long RestedAt(Node node, long arrival, long stay, long leave) => leave <= Break.Window.Due
        ? Math.Min(Math.Max(leave, Break.Window.Ready) + Break.DurationMicros, node.DoneAt(arrival, stay))
        : node.DoneAt(arrival, stay);

    /// <summary>Latest start of the break that lets it end by a time; negative if there is none.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public long LatestBreak(long end) =>
        end - Break.DurationMicros < Break.Window.Ready ? -1 : Math.Min(end - Break.DurationMicros, Break.Window.Due);
}
