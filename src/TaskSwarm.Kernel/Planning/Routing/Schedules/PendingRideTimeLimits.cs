namespace TaskSwarm.Kernel.Routing.Schedules;

/// <summary>The time-limited transport of one load, given by the indices of the visits at which it begins and ends.
/// </summary>
/// <param name="First">The index of the pickup; for a depot load, of the first visit of its tour.</param>
/// <param name="Last">The index of the delivery.</param>
/// <param name="Limit">See <see cref="TransportRequest.MaxRideMicros"/>.</param>
/// <param name="IsFromDepot">Whether the ride begins when the vehicle leaves its depot.</param>
internal readonly record struct Ride(int First, int Last, Duration Limit, bool IsFromDepot)
{
    public Instant BeginIn(ReadOnlySpan<Visit> visits)
    {
        ref readonly Visit first = ref visits[First];
        return IsFromDepot ? first.AfterBreak(first.Free) : first.Begin + first.Stay;
    }

    public Duration LengthIn(ReadOnlySpan<Visit> visits) => visits[Last].Begin - BeginIn(visits);
}

/// <summary>The time-limited rides of a route that have not begun. A ride under way is not listed: its limit is
/// enforced by the shortened time window of its delivery.</summary>
internal sealed class PendingRideTimeLimits
{
    public List<Ride> All { get; } = [];

    /// <summary>Tightens a stop's time window by the ride limit and the window at the ride's other end (Cordeau,
    /// Operations Research 54, 2006); null if nothing is tightened. This lets segments rule out most rides that are too
    /// long.</summary>
    public static TimeWindow? UsableWindowOf(in Stop stop)
    {
        if (stop.Request is not { MaxRideMicros: long limit, Pickup: { } pickup, Delivery: var delivery })
        {
            return null;
        }

        long longest = pickup.SetupMicros + pickup.ServiceMicros + limit + delivery.SetupMicros;
        return stop.Kind == StopKind.Pickup
            ? new TimeWindow(Math.Max(stop.Window.Ready, delivery.Window.Ready - longest), stop.Site.Deadline)
            : new TimeWindow(stop.Window.Ready, Math.Min(stop.Site.Deadline, pickup.Deadline + longest));
    }

    /// <summary>Whether a load with a ride time limit is aboard on the trip to a visit.</summary>
    public static bool IsUnderWay(ReadOnlySpan<Visit> visits, int index)
    {
        for (int k = index; !visits[k].Node.EndsTour; k++)
        {
            if (visits[k].Node.EndsRide && PickupOf(visits, k) < index)
            {
                return true;
            }
        }

        return false;
    }

    public void Find(ReadOnlySpan<Visit> visits, bool startsInDepot)
    {
        All.Clear();
        int firstOfTour = startsInDepot ? 0 : -1;
        for (int k = 0; k < visits.Length; k++)
        {
            Node node = visits[k].Node;
            firstOfTour = node.EndsTour ? k + 1 : firstOfTour;
            if (!node.EndsRide)
            {
                continue;
            }

            bool isFromDepot = node.Stop.Kind == StopKind.DropOff;
            int first = isFromDepot ? firstOfTour : PickupOf(visits, k);
            if (first >= 0)
            {
                All.Add(new Ride(first, k, new Duration(node.Stop.Request.MaxRideMicros!.Value), isFromDepot));
            }
        }
    }

    public bool IsAnyTooLong(ReadOnlySpan<Visit> visits)
    {
        foreach (Ride ride in All)
        {
            if (ride.LengthIn(visits) > ride.Limit)
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Whether some ride is too long even without any wait.</summary>
    public bool IsAnyTooLongWithoutWaits(ReadOnlySpan<Visit> visits)
    {
        foreach (Ride ride in All)
        {
            Duration least = visits[ride.Last].Trip.Duration;
            for (int k = ride.IsFromDepot ? ride.First : ride.First + 1; k < ride.Last; k++)
            {
                least += visits[k].Trip.Duration + visits[k].Stay;
            }

            if (least > ride.Limit)
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>The visit at which the load of a delivery is picked up; -1 if that is not on the route.</summary>
    private static int PickupOf(ReadOnlySpan<Visit> visits, int delivery)
    {
        int request = visits[delivery].Node.Stop.Request.Id;
        int k = delivery - 1;
        while (k >= 0 && visits[k].Node.Stop.Request.Id != request)
        {
            k--;
        }

        return k;
    }
}
