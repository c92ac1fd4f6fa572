using System.ComponentModel;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Routing;

/// <summary>One stop of a route.</summary>
/// <param name="Request">The request served.</param>
/// <param name="Kind">Pickup, delivery, or drop-off of a load from the depot.</param>
/// <param name="Site">Place, time window and service time.</param>
public readonly record struct Stop(TransportRequest Request, StopKind Kind, ServiceSite Site)
{
    /// <summary>Position of the stop.</summary>
    public Vec3 Place => Site.Place;

    /// <summary>Time window for the start of service.</summary>
    public TimeWindow Window => Site.Window;

    /// <summary>Service time, microseconds.</summary>
    public long ServiceMicros => Site.ServiceMicros;

    /// <summary>Change of the load by the service: negative for a delivery.</summary>
    public LoadVector Change =>
        Kind is StopKind.Pickup or StopKind.Collection ? Request.Load : Request.TakenBack - Request.Load;

    /// <summary>The <see cref="TransportRequest.Goods"/> that stay aboard from here until the end of the tour.
    /// What is taken back in an exchange counts as the goods that were brought.</summary>
    public ulong CollectedGoods => Collected == LoadVector.Zero ? 0 : Request.Goods;

    /// <summary>The load that is taken aboard here and stays aboard until the end of the tour.</summary>
    public LoadVector Collected => Kind == StopKind.Pickup ? LoadVector.Zero : Request.Kept;
}

/// <summary>The kind of service at a stop.</summary>
public enum StopKind
{
    /// <summary>A load is picked up; its delivery comes later on the same route.</summary>
    Pickup,

    /// <summary>A load picked up on this tour is delivered.</summary>
    Delivery,

    /// <summary>A load taken aboard in the depot is delivered.</summary>
    DropOff,

    /// <summary>A depot visit between two tours, at which the vehicle is reloaded and its range is restored. The stop
    /// belongs to no request.</summary>
    Reload,

    /// <summary>The only stop of a request without a delivery; see <see cref="TransportRequest.IsCollected"/>.
    /// </summary>
    Collection,

    /// <summary>A charging stop on the way; see <see cref="Route.NextCharge"/>. Such stops never appear in
    /// <see cref="Route.Stops"/>.</summary>
    Charge,
}

/// <summary>The state from which a vehicle continues: the start of the part of its tour that can still be
/// changed.</summary>
/// <param name="Place">Position of the vehicle after its current commitment.</param>
/// <param name="Time">Earliest departure, microseconds.</param>
/// <param name="Load">Load at departure, without drop-offs of the route while still in the depot.</param>
/// <param name="Driven">Distance driven on the tour until then, millimetres.</param>
/// <param name="InDepot">Whether the tour has not begun: loads from the depot can still be put aboard.</param>
public readonly record struct RouteStart(Vec3 Place, long Time, LoadVector Load, long Driven, bool InDepot)
{
    /// <summary>The part of <see cref="Load"/> that stays aboard until the tour ends.</summary>
    public LoadVector Collected { get; init; }

    /// <summary>The <see cref="TransportRequest.Goods"/> of <see cref="Collected"/>.</summary>
    public ulong CollectedGoods { get; init; }

    /// <summary>The range gained at chargers on the tour so far, minus the extra range that a drone's loads have
    /// consumed, millimetres.</summary>
    public long Charged { get; init; }

    /// <summary>Whether a vehicle in its depot has had its turn at a shared dock, or has it now.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public bool IsLoaded { get; init; }

    /// <summary>The vehicle's shift so far; null before its first departure, or if its working time has no rules.
    /// </summary>
    public DutyLog? Duty { get; init; }
}
