using System.Collections.Immutable;
using System.ComponentModel;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Routing.Queues;

/// <summary>What a shared place is.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum PlaceKind
{
    /// <summary>Vehicles are loaded or charged there between tours.</summary>
    Depot,

    /// <summary>Vehicles charge there on tour.</summary>
    Charger,

    /// <summary>Vehicles serve a customer's stops there.</summary>
    Site,
}

/// <summary>A depot, charger or customer's site that has a loading time, or can serve only a limited number of vehicles
/// at once.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record SharedPlace(int Number, string Name, PlaceKind Kind, Vec3 At, int? Capacity, long LoadingMicros)
{
    /// <summary>The time to unload the returns that a vehicle brings to a depot.</summary>
    public long UnloadingMicros { get; init; }

    /// <summary>Whether its capacity counts docks, and not plugs.</summary>
    public bool HasDocks => LoadingMicros + UnloadingMicros > 0;
}

/// <summary>The places that a fleet shares; the index of each is its number.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record SharedPlaces(ImmutableArray<SharedPlace> All)
{
    /// <summary>Stops within this many metres of a site belong to it, since two addresses of one site seldom have
    /// identical coordinates.</summary>
    private const double SiteRadius = 10;

    /// <summary>No places.</summary>
    public static SharedPlaces None { get; } = new([]);

    /// <summary>Whether any has a capacity.</summary>
    public bool HasQueues { get; } = All.Any(static place => place.Capacity is not null);

    /// <summary>The depot at a position; null if none is declared there.</summary>
    public SharedPlace? DepotAt(Vec3 at) => Nearest(PlaceKind.Depot, at, radius: 0);

    /// <summary>The loading time of the depot at a position, in microseconds; 0 if no depot is declared there.
    /// </summary>
    public long LoadingAt(Vec3 at) => DepotAt(at)?.LoadingMicros ?? 0;

    /// <summary>The depot at a position if vehicles queue there for loading; else null.</summary>
    public SharedPlace? DocksAt(Vec3 at) => DepotAt(at) is { LoadingMicros: > 0 } depot ? Limited(depot) : null;

    /// <summary>The place with a limited number of charging plugs at a position; null if charging there is unlimited.
    /// </summary>
    public SharedPlace? PlugsAt(Vec3 at) => Limited(
        Nearest(PlaceKind.Charger, at, radius: 0) ?? (DepotAt(at) is { HasDocks: false } depot ? depot : null));

    /// <summary>The place at which a vehicle must queue to serve a stop; null if there is no capacity limit.</summary>
    public SharedPlace? QueueFor(in Stop stop)
    {
        if (!HasQueues)
        {
            return null;
        }

        return stop.Kind == StopKind.Charge
            ? PlugsAt(stop.Place)
            : Limited(DepotAt(stop.Place) ?? Nearest(PlaceKind.Site, stop.Place, SiteRadius));
    }

    private static SharedPlace? Limited(SharedPlace? place) => place is { Capacity: not null } ? place : null;

    private SharedPlace? Nearest(PlaceKind kind, Vec3 at, double radius)
    {
        SharedPlace? nearest = null;
        foreach (SharedPlace place in All)
        {
            if (place.Kind == kind && place.At.DistanceTo(at) is var metres && metres <= radius
                && (nearest is null || metres < nearest.At.DistanceTo(at)))
            {
                nearest = place;
            }
        }

        return nearest;
    }
}
