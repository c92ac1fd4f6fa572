namespace TaskSwarm.Logistics.Plans;

/// <summary>The periods in which a vehicle makes no progress, because its sheet states a delay. Times are microseconds.
/// </summary>
/// <param name="periods">The periods, sorted by their start. They may overlap.</param>
internal sealed class Standstills((long From, long Until)[] periods)
{
    /// <summary>The delays that have begun by <paramref name="now"/>. One without a start began when the vehicle
    /// <paramref name="reached"/> its last place. One without an end lasts until now, unless the vehicle has reached a
    /// place since.</summary>
    public static Standstills Of(IEnumerable<(long? From, long? Until)> delays, long reached, long now) => new(
    [
        .. from delay in delays
           let period = (From: delay.From ?? reached, Until: delay.Until ?? now)
           where period.From <= now && period.From < period.Until && (delay.Until is not null || period.From >= reached)
           orderby period.From
           select period,
    ]);

    public bool AnyAfter(long time) => periods.Any(period => period.Until > time);

    /// <summary>The first time from <paramref name="time"/> on at which the vehicle can move.</summary>
    public long FreeFrom(long time) =>
        periods.Aggregate(time, (free, period) => period.From <= free ? Math.Max(free, period.Until) : free);

    /// <summary>When a drive ends that takes <paramref name="micros"/> without delays.</summary>
    public long ArrivalAfter(long departure, long micros)
    {
        long arrival = departure + micros;
        long counted = departure;
        foreach ((long from, long until) in periods)
        {
            if (micros > 0 && from < arrival && until > counted)
            {
                arrival += until - Math.Max(from, counted);
                counted = until;
            }
        }

        return arrival;
    }

    /// <summary>When a drive began that takes <paramref name="micros"/> without delays.</summary>
    public long DepartureFor(long arrival, long micros) =>
        -new Standstills([.. periods.Select(period => (-period.Until, -period.From)).Order()])
            .ArrivalAfter(-arrival, micros);

    /// <summary>For how long the vehicle can move between two times.</summary>
    public long MovingWithin(long begin, long end)
    {
        long moving = 0;
        foreach ((long from, long until) in periods)
        {
            moving += Math.Max(0, Math.Min(from, end) - begin);
            begin = Math.Max(begin, until);
        }

        return moving + Math.Max(0, end - begin);
    }
}
