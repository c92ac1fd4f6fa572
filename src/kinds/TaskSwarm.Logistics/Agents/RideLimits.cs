using TaskSwarm.Kernel.Routing;

namespace TaskSwarm.Logistics.Agents;

/// <summary>Keeps the rides that have begun within their limits. A route knows nothing of the past, so the window of
/// such a delivery is made to end at the limit. Times are microseconds.</summary>
internal static class RideLimits
{
    /// <summary>Applies the limits of the loads aboard; false if the route has them all.</summary>
    public static bool TryApply(OwnedRoute own, IReadOnlyDictionary<int, long> rideBegan) =>
        rideBegan.Count > 0 && TryChange(own, stop => Limited(stop, rideBegan));

    /// <summary>Applies the limit of the pickup that the vehicle has set out for, and after which its route starts.
    /// </summary>
    public static void ApplyTo(OwnedRoute own, Stop? goal)
    {
        if (goal is { Kind: StopKind.Pickup, Request: { MaxRideMicros: long limit } order })
        {
            long end = Math.Min(order.Delivery.Window.Due, own.Route.Start.Time + limit);
            TryChange(own, stop => stop.Request.Id == order.Id && stop.Window.Due != end ? EndingAt(stop, end) : stop);
        }
    }

    private static Stop Limited(Stop stop, IReadOnlyDictionary<int, long> rideBegan)
    {
        if (stop.Request.MaxRideMicros is not long limit || !rideBegan.TryGetValue(stop.Request.Id, out long began))
        {
            return stop;
        }

        long end = began + limit;
        return end < stop.Request.Delivery.Window.Due ? EndingAt(stop, end) : stop;
    }

    private static bool TryChange(OwnedRoute own, Func<Stop, Stop> change)
    {
        if (own.Route.Stops.All(stop => ReferenceEquals(change(stop).Site, stop.Site)))
        {
            return false;
        }

        own.Change(route => route.Reset(route.Start, [.. route.Stops.Select(change)]));
        return true;
    }

    private static Stop EndingAt(Stop delivery, long end)
    {
        ServiceSite site = delivery.Site with { Window = delivery.Window with { Due = end } };
        return delivery with { Site = site, Request = delivery.Request with { Delivery = site } };
    }
}
