namespace TaskSwarm.Kernel.Routing.Schedules;

/// <summary>
/// Keeps the limits on rides. A ride that is too long because its vehicle waits on the way is begun later, by just its
/// excess. That can lengthen the rides that are under way then, so it is repeated. With fixed trips, this is the method
/// of Bellman and Ford: it ends after one round for each ride, with the earliest times that keep all limits.
/// </summary>
internal static class RideDelays
{
    /// <summary>Further rounds, for breaks that a later start runs into.</summary>
    private const int SpareRounds = 3;

    /// <summary>In a rush hour, a ride gets shorter only when it begins near the end of that. So on roads whose times
    /// change, the delay is doubled in so many more rounds, which takes it from a second to beyond a shift.</summary>
    private const int Doublings = 16;

    /// <summary>Finds the times of a route; false if they break a rule, or a ride stays too long.</summary>
    public static bool FindTimes(RouteEvaluator route, Rides rides, bool areTripsByHour)
    {
        int plainRounds = rides.All.Count + SpareRounds;
        int rounds = plainRounds + (areTripsByHour ? Doublings : 0);
        for (int round = 1; route.FindTimes(); round++)
        {
            if (!rides.IsAnyTooLong(route.Visits))
            {
                return true;
            }

            if (round > rounds || !TryDelay(route, rides, doublings: Math.Max(0, round - plainRounds)))
            {
                return false;
            }
        }

        return false;
    }

    /// <summary>Holds back the trips with which the rides that are too long begin.</summary>
    /// <param name="route">The route, with its times.</param>
    /// <param name="rides">Its rides.</param>
    /// <param name="doublings">How often the excess of each is doubled for its delay.</param>
    /// <returns>False if there is none that could begin later.</returns>
    private static bool TryDelay(RouteEvaluator route, Rides rides, int doublings)
    {
        route.FindLatest();
        bool hasDelayed = false;
        foreach (Ride ride in rides.All)
        {
            Duration excess = ride.LengthIn(route.Visits) - ride.Limit;
            if (excess <= Duration.Zero)
            {
                continue;
            }

            Duration delay = excess.Micros < TimeSpan.MicrosecondsPerDay ? new(excess.Micros << doublings) : excess;
            Instant wanted = ride.IsFromDepot
                ? ride.BeginIn(route.Visits) + delay
                : route.DepartureFor(ride.First, route.Visits[ride.First].Begin + delay);
            hasDelayed |= route.TryHoldBack(ride.First, wanted);
        }

        return hasDelayed;
    }
}
