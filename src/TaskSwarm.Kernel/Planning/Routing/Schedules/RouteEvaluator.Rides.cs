namespace TaskSwarm.Kernel.Routing.Schedules;

/// <content>
/// Limits on rides. A ride that is too long because its vehicle waits on the way is begun later, by just its excess.
/// That can lengthen the rides that are under way then, so it is repeated. With fixed trips, this is the method of
/// Bellman and Ford: it ends after one round for each ride, with the earliest times that keep all limits.
/// </content>
internal sealed partial class RouteEvaluator
{
    /// <summary>Further rounds, for breaks that a later start runs into.</summary>
    private const int SpareRounds = 3;

    /// <summary>In a rush hour, a ride gets shorter only when it begins near the end of that. So on roads whose times
    /// change, the delay is doubled in so many more rounds, which takes it from a second to beyond a shift.</summary>
    private const int Doublings = 16;

    private Rides? _rides;

    /// <summary>Whether a delivery of the route has a limit on its ride.</summary>
    public bool HasRides { get; private set; }

    /// <summary>The deliveries whose rides are too long, each with the length of its ride.</summary>
    public IEnumerable<(Stop Delivery, Duration Length)> LongRides() =>
        from ride in HasRides ? _rides?.All ?? [] : []
        where LengthOf(ride) > ride.Limit
        select (_visits[ride.Last].Node.Stop, LengthOf(ride));

    private bool FindTimesWithRides()
    {
        _rides ??= new Rides();
        _rides.Find(Visits, Start.InDepot);
        if (_isTrial && Spec.Roads is not { DependsOnTime: true } && _rides.IsAnyHopeless(Visits))
        {
            return false;
        }

        bool isInTime = FindTimes();
        int plain = _rides.All.Count + SpareRounds;
        int rounds = plain + (_isByHour ? Doublings : 0);
        for (int round = 0; isInTime && round < rounds && TryDelayRides(Math.Max(0, round + 1 - plain)); round++)
        {
            isInTime = FindTimes();
        }

        foreach (Ride ride in _rides.All)
        {
            isInTime &= LengthOf(ride) <= ride.Limit;
        }

        return isInTime;
    }

    /// <summary>Holds back the trips with which the rides that are too long begin.</summary>
    /// <param name="doublings">How often the excess of each is doubled for its delay.</param>
    /// <returns>False if there is none that could begin later.</returns>
    private bool TryDelayRides(int doublings)
    {
        bool hasLatest = false;
        bool hasDelayed = false;
        foreach (Ride ride in _rides!.All)
        {
            Duration excess = LengthOf(ride) - ride.Limit;
            if (excess <= Duration.Zero)
            {
                continue;
            }

            if (!hasLatest)
            {
                FindLatest();
                hasLatest = true;
            }

            // No window is missed for a ride, so that a route which cannot keep both has times all the same.
            ref Visit first = ref _visits[ride.First];
            Duration delay = excess.Micros < TimeSpan.MicrosecondsPerDay ? new(excess.Micros << doublings) : excess;
            Instant wanted = ride.IsFromDepot ? BeginOf(ride) + delay : DepartureFor(ride.First, first.Begin + delay);
            var release = Instant.Min(wanted, LatestDepartureFor(ride.First));
            hasDelayed |= release > first.Release;
            first.Release = Instant.Max(first.Release, release);
        }

        return hasDelayed;
    }

    private Instant BeginOf(Ride ride)
    {
        ref Visit first = ref _visits[ride.First];
        return ride.IsFromDepot ? AfterBreak(ride.First, first.Free) : first.Begin + first.Stay;
    }

    private Duration LengthOf(Ride ride) => _visits[ride.Last].Begin - BeginOf(ride);
}
