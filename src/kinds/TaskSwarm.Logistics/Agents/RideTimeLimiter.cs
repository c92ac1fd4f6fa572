using TaskSwarm.Kernel.Routing;

namespace TaskSwarm.Logistics.Agents;

/// <summary>Enforces the maximum ride time of rides that have begun. A route does not know when a ride began, so the
/// delivery's time window is shortened to end at the limit. Times are microseconds.</summary>
internal static class RideTimeLimiter
{
    /// <summary>Shortens the delivery windows of the loads aboard to their ride limits; false if nothing had to change.
    /// </summary>
    public static bool TryApply(OwnedRoute own, IReadOnlyDictionary<int, long> rideBegan) =>
        rideBegan.Count > 0 && TryChange(own, stop => Limited(stop, rideBegan));

    /// <summary>If the vehicle has set out for a pickup with a ride limit, shortens that request's delivery window to
    /// the limit, counted from the end of the pickup.</summary>
    public static void ApplyTo(OwnedRoute own, Stop? goal)
    {
        if (goal is { Kind: StopKind.Pickup, Request: { MaxRideMicros: long limit } order })
        {
            long end = Math.Min(order.Delivery.Deadline, own.Route.Start.Time + limit);
            TryChange(
                own, stop => stop.Request.Id == order.Id && stop.Site.Deadline != end ? EndingAt(stop, end) : stop);
        }
    }

    private static Stop Limited(Stop stop, IReadOnlyDictionary<int, long> rideBegan)
    {
        if (stop.Request.MaxRideMicros is not long limit || !rideBegan.TryGetValue(stop.Request.Id, out long began))
        {
            return stop;
        }

        long end = began + limit;
        return end < stop.Request.Delivery.Deadline ? EndingAt(stop, end) : stop;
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
        ServiceSite site = delivery.Site.WithDeadline(end);
        return delivery with { Site = site, Request = delivery.Request with { Delivery = site } };
    }
}
