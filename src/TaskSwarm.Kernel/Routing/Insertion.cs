namespace TaskSwarm.Kernel.Routing;

/// <summary>The cheapest feasible insertion of a request into a route.</summary>
/// <param name="Cost">Increase of the route's cost; <see cref="Impossible"/> if no insertion is feasible.</param>
/// <param name="PickupBefore">The pickup goes before the stop that currently has this index.</param>
/// <param name="DeliveryBefore">The delivery goes before the stop that currently has this index.</param>
public readonly record struct Insertion(long Cost, int PickupBefore, int DeliveryBefore)
{
    /// <summary>The cost of an infeasible insertion.</summary>
    public const long Impossible = long.MaxValue;

    /// <summary>No position is feasible.</summary>
    public static Insertion None => new(Impossible, -1, -1);

    /// <summary>Whether there is a feasible position.</summary>
    public bool IsFeasible => Cost != Impossible;
}

/// <summary>The search for the cheapest position of one request.</summary>
internal struct InsertionSearch(TransportRequest request, long room)
{
    /// <summary>What is aboard on the way to the delivery.</summary>
    public readonly LoadVector Load = request.IsCollected ? LoadVector.Zero : request.Load;
    public readonly long Ready = request.Delivery.Window.Ready;
    public readonly long Due = request.Delivery.Window.Due;
    public readonly long Service = request.Delivery.ServiceMicros;
    public readonly TransportRequest Request = request;
    public ServiceSite? Pickup;
    public bool IsDetailed;
    public long Cost = long.MaxValue;

    /// <summary>The first index in the tour from which there is room for what stays aboard.</summary>
    public int FirstDelivery;
    public long Room = room;
    public long Extra = long.MaxValue;
    public int PickupBefore = -1;
    public int DeliveryBefore = -1;

    /// <summary>Whether it makes no difference if a load is fetched before or after another at its place.</summary>
    public static bool IsLoadedTogether(in Stop stop, ServiceSite pickup) =>
        stop.Kind == StopKind.Pickup && stop.Site.Place == pickup.Place
        && stop.Site.ServiceMicros == 0 && pickup.ServiceMicros == 0
        && stop.Site.Window == TimeWindow.Always && pickup.Window == TimeWindow.Always;
}
