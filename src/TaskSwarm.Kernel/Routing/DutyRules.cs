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

    /// <summary>Most stops in a shift, at least 1; loading in its own depot is none.</summary>
    public int MaxStops { get; init; } = int.MaxValue;

    /// <summary>Longest time from first leaving the depot to the end of the last tour, microseconds.</summary>
    public long MaxDutyMicros { get; init; } = Unlimited;

    /// <summary>The driver's breaks, at most 64, in order; null if there are none.</summary>
    public IReadOnlyList<DriverBreak>? Breaks { get; init; }

    /// <summary>Whether a request's pickup in the depot counts against <see cref="MaxStops"/>, too.</summary>
    internal bool CountsTasks { get; init; }

    /// <summary>Longest driving time in a shift, microseconds.</summary>
    internal long? MaxDrivingMicros { get; init; }

    /// <summary>Whether breaks before and after the tours need time of their own within the shift.</summary>
    internal bool TakesAllBreaks { get; init; }

    /// <summary>Whether the vehicle leaves its depot as late as it can without being back later.</summary>
    public bool LeavesLate => CostPerSecond > 0 || MaxDutyMicros < Unlimited || Breaks is not null;

    /// <summary>Whether the rules are the same, breaks included.</summary>
    public bool Equals(DutyRules? other) => other is not null
        && (CostPerSecond, MaxStops, MaxDutyMicros) == (other.CostPerSecond, other.MaxStops, other.MaxDutyMicros)
        && CountsTasks == other.CountsTasks && TakesAllBreaks == other.TakesAllBreaks
        && MaxDrivingMicros == other.MaxDrivingMicros
        && CostPerDrivingSecond == other.CostPerDrivingSecond && (Breaks ?? []).SequenceEqual(other.Breaks ?? []);

    /// <inheritdoc/>
    public override int GetHashCode() => unchecked((int)(CostPerSecond ^ MaxDutyMicros) ^ MaxStops);

    /// <summary>The breaks that a driver has had on leaving the depot, one bit each: those on tour, and those for
    /// which there was time in the depot.</summary>
    /// <param name="log">The shift so far; null before the first tour.</param>
    /// <param name="now">The departure, microseconds.</param>
    public ulong RestedBy(DutyLog? log, long now)
    {
        (ulong rested, long free) = (log?.Rested ?? 0, log?.Back ?? 0);
        for (int b = 0; b < (Breaks?.Count ?? 0); b++)
        {
            if ((rested >> b & 1) == 0 && Breaks![b].EndFrom(free) is var end && end <= now)
            {
                (rested, free) = (rested | (1UL << b), TakesAllBreaks ? end : free);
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
}

/// <summary>A break of a driver on tour.</summary>
/// <param name="Window">When it may begin.</param>
/// <param name="DurationMicros">How long it lasts, microseconds.</param>
public readonly record struct DriverBreak(TimeWindow Window, long DurationMicros)
{
    /// <summary>Its earliest end if the driver is free from a time on; never if its window is over then.</summary>
    internal long EndFrom(long free) =>
        Math.Max(free, Window.Ready) is var begin && begin <= Window.Due ? begin + DurationMicros : long.MaxValue;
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
    internal long Driving { get; init; }
}
