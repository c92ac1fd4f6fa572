using System.Collections.Immutable;
using System.ComponentModel;

namespace TaskSwarm.Kernel.Routing.Queues;

/// <summary>What a vehicle does at a shared place.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum StayKind
{
    /// <summary>Serving consecutive stops at one place.</summary>
    Service,

    /// <summary>Charging during a tour.</summary>
    Charge,

    /// <summary>Loading in the depot before a tour.</summary>
    Loading,

    /// <summary>Charging in the depot after a tour.</summary>
    Recharge,
}

/// <summary>Tells a vehicle's stays apart, and remains the same while the vehicle drives its route.</summary>
/// <param name="Place">The number of the shared place.</param>
/// <param name="Kind">What the vehicle does there.</param>
/// <param name="Request">The request of the stop that it serves there, or else next; -1 after the last stop.</param>
/// <param name="IsPickup">Whether that stop is a pickup.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly record struct StayKey(int Place, StayKind Kind, int Request, bool IsPickup);

/// <summary>A vehicle's need of a dock or plug. Times are microseconds.</summary>
/// <param name="Key">Which stay it is.</param>
/// <param name="Begin">When the vehicle plans to begin it.</param>
/// <param name="Length">How long it takes.</param>
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly record struct PlaceStay(StayKey Key, long Begin, long Length)
{
    /// <summary>The vehicle cannot be there sooner.</summary>
    public long Earliest { get; init; }

    /// <summary>The least time from the begin of the vehicle's previous stay to the begin of this one.</summary>
    public long Lag { get; init; }

    /// <summary>A later begin makes the route late.</summary>
    public long Latest { get; init; }

    /// <summary>What a microsecond of waiting for it costs, in the unit of a route's cost.</summary>
    public double PriceOfWait { get; init; }

    /// <summary>A later begin makes a stop late that may be late at a price.</summary>
    public long FreeUntil { get; init; } = TimeWindow.Latest;

    /// <summary>About what a microsecond beyond <see cref="FreeUntil"/> costs.</summary>
    public double PriceOfDelay { get; init; }

    /// <summary>Whether the vehicle is there or on its way, so that the stay cannot be put off.</summary>
    public bool IsFixed { get; init; }

    /// <summary>When the place is free again.</summary>
    public long End => Begin + Length;

    /// <summary>Whether a stay fits wherever another does.</summary>
    public bool NeedsNoMoreThan(in PlaceStay other) => Key.Place == other.Key.Place && Length <= other.Length
        && Earliest <= other.Earliest && Lag <= other.Lag && Latest >= other.Latest && FreeUntil >= other.FreeUntil;
}

/// <summary>A vehicle's stays at shared places, in its order. It is all that a place learns of a route.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly record struct PlaceItinerary(string Vehicle, ImmutableArray<PlaceStay> Stays)
{
    /// <summary>Its fixed stays, followed by others.</summary>
    public PlaceItinerary WithMovable(ImmutableArray<PlaceStay> stays) =>
        this with { Stays = [.. Stays.Where(static stay => stay.IsFixed), .. stays] };

    /// <summary>Whether an itinerary fits wherever another does.</summary>
    public bool NeedsNoMoreThan(PlaceItinerary other) => Stays.IsEmpty || (Stays.Length == other.Stays.Length
        && Stays.Zip(other.Stays).All(static pair => pair.First.NeedsNoMoreThan(pair.Second)));
}
