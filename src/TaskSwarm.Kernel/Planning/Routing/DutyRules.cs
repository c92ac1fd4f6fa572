using System.Collections.ObjectModel;
using TaskSwarm.Kernel.Routing.Schedules;

namespace TaskSwarm.Kernel.Routing;

/// <summary>What the working time of a vehicle costs, and its limits. Working time lasts from leaving the depot to the
/// end of the tour, waiting included.</summary>
public sealed record DutyRules
{
    /// <summary>No limit on working time, microseconds.</summary>
    public const long Unlimited = TimeWindow.Latest;

    /// <summary>Cost of a second of working time, in the scenario's smallest unit of cost.</summary>
    public long CostPerSecond { get; init; }

    /// <summary>Cost of a second of driving, in addition, in the same unit.</summary>
    public long CostPerDrivingSecond { get; init; }

    /// <summary>Most stops in a shift, at least 1: those in a row at one place are one, loading at home none.</summary>
    public int MaxStops { get; init; } = int.MaxValue;

    /// <summary>Longest time from first leaving the depot to the end of the last tour, microseconds.</summary>
    public long MaxDutyMicros { get; init; } = Unlimited;

    /// <summary>The driver's breaks, at most 64, in order; null if there are none.</summary>
    public IReadOnlyList<DriverBreak>? Breaks
    {
        get;
        init => field = value is null ? null : new BreakList([.. value]);
    }

    /// <summary>Whether every pickup and delivery of a request counts against <see cref="MaxStops"/>.</summary>
    public bool CountsTasks { get; init; }

    /// <summary>Longest driving time in a shift, microseconds.</summary>
    public long? MaxDrivingMicros { get; init; }

    /// <summary>Whether breaks before and after the tours need time of their own within the shift.</summary>
    public bool TakesAllBreaks { get; init; }

    /// <summary>The rule by which breaks fall due after some work or driving; null if there is none.</summary>
    public BreakRule? BreakAfter { get; init; }

    /// <summary>Whether the vehicle leaves its depot as late as it can without being back later. Only then is its
    /// working time computed, so every rule that depends on that time is named here.</summary>
    public bool LeavesLate => CostPerSecond > 0 || MaxDutyMicros < Unlimited || (Breaks, BreakAfter) != (null, null);

    /// <summary>The breaks that a driver has had on leaving the depot, one bit each: those on tour, and those for
    /// which there was time in the depot.</summary>
    /// <param name="log">The shift so far; null before the first tour.</param>
    /// <param name="now">The departure, microseconds.</param>
    public ulong RestedBy(DutyLog? log, long now)
    {
        ulong rested = log?.Rested ?? 0;
        long free = log?.Back ?? 0;
        for (int number = 0; number < (Breaks?.Count ?? 0); number++)
        {
            if (log?.HasHad(number) != true && Breaks![number].EndFrom(free) is long end && end <= now)
            {
                rested |= 1UL << number;
                free = end;
            }
        }

        return rested;
    }

    /// <summary>Cost of working time in microseconds, rounded down.</summary>
    public long CostOf(long micros) => At(CostPerSecond, micros);

    /// <summary>Cost of working time and of the driving in it, both in microseconds.</summary>
    public long CostOf(long worked, long driving) => CostOf(worked) + At(CostPerDrivingSecond, driving);

    private static long At(long rate, long micros) =>
        (micros / 1_000_000 * rate) + (micros % 1_000_000 * rate / 1_000_000);

    /// <summary>A list that is compared by its items, so that the record's own equality covers every rule.</summary>
    private sealed class BreakList(DriverBreak[] breaks) : ReadOnlyCollection<DriverBreak>(breaks)
    {
        public override bool Equals(object? obj) => obj is BreakList other && this.SequenceEqual(other);

        public override int GetHashCode() => Count;
    }
}

/// <summary>A break of a driver on tour.</summary>
/// <param name="Window">When it may begin.</param>
/// <param name="DurationMicros">How long it lasts, microseconds.</param>
public readonly record struct DriverBreak(TimeWindow Window, long DurationMicros)
{
    /// <summary>Its earliest end if the driver is free from a time on, both in microseconds; null if its window is over
    /// then.</summary>
    public long? EndFrom(long free)
    {
        Instant end = BreakWindow.Of(this).EndFrom(new Instant(free));
        return end < Instant.Never ? end.Micros : null;
    }
}

/// <summary>What a vehicle has done in its shift.</summary>
/// <param name="Since">When it first left its depot, microseconds.</param>
/// <param name="Left">When it last left its depot, microseconds.</param>
/// <param name="Stops">Number of stops served, or being served.</param>
public sealed record DutyLog(long Since, long Left, int Stops)
{
    /// <summary>When it was last back in its depot, microseconds.</summary>
    public long Back { get; init; }

    /// <summary>The breaks that its driver has had, one bit each.</summary>
    public ulong Rested { get; init; }

    /// <summary>Its driving time, the current leg included, microseconds.</summary>
    public long Driving { get; init; }

    /// <summary>The orders of the stop at which its route starts; 0 if that is none.</summary>
    public int AtDoor { get; init; }

    /// <summary>The driver's work since the last break, under a <see cref="BreakRule"/>.</summary>
    public WorkClock Clock { get; init; }

    /// <summary>Whether the driver has had a break, given by its index in <see cref="DutyRules.Breaks"/>.</summary>
    internal bool HasHad(int number) => ((Rested >> number) & 1) == 1;
}

/// <summary>When the work since the last break began and ended, and the driving in it; microseconds.</summary>
public readonly record struct WorkClock(long Since, long Until, long Driving);

/// <summary>A break after some work or driving, in microseconds: on the road at the limit, or before a service that
/// would exceed it. A wait as long as a break is one, a shorter wait is work. This needs no look ahead, so plan and
/// driver agree, and it holds in jams too.</summary>
public sealed record BreakRule(long Work, long Driving, long Takes)
{
    /// <summary>Keeps the endless drive on a missing road from overflowing.</summary>
    private const long MaxBreaksOfLeg = 10_000;

    /// <summary>When a driver who is ready at a time may leave: then, or after a break that is due.</summary>
    public long Departure(WorkClock clock, long time) => DrivingLeft(clock, time) > 0 ? time : clock.Until + Takes;

    /// <summary>Accounts for a drive, and returns the arrival.</summary>
    public long Drive(ref WorkClock clock, long time, long travel)
    {
        if (travel <= 0)
        {
            return time;
        }

        time = Departure(clock, time);
        long beyond = travel - DrivingLeft(clock, time);
        long stint = Math.Min(Work, Driving);
        if (beyond > 0)
        {
            long breaks = ((beyond - 1) / stint) + 1;
            long last = ((beyond - 1) % stint) + 1;
            clock = default;
            time = time + travel - last + (Math.Min(breaks, MaxBreaksOfLeg) * Takes);
            travel = last;
        }

        clock = At(clock, time);
        clock = new(clock.Since, time + travel, clock.Driving + travel);
        return clock.Until;
    }

    /// <summary>Accounts for a service or turnaround, and returns its begin. No plan has a service longer than the
    /// limit, and so long a turnaround is not the driver's work.</summary>
    public long Serve(ref WorkClock clock, ServiceSite? site, long arrival, long stay)
    {
        long begin = site?.BeginAt(arrival) ?? arrival;
        long rested = clock.Until + Takes;
        if (stay <= Work)
        {
            begin = begin + stay - At(clock, begin).Since <= Work ? begin : site?.BeginAt(rested) ?? rested;
            clock = At(clock, begin) with { Until = begin + stay };
        }

        return begin;
    }

    /// <summary>How long the driver may drive from a time on before a break is due.</summary>
    public long DrivingLeft(WorkClock clock, long time) =>
        Math.Min(At(clock, time).Since + Work - time, Driving - At(clock, time).Driving);

    private WorkClock At(WorkClock clock, long time) =>
        clock == default || time - clock.Until >= Takes ? new(time, time, 0) : clock;
}
