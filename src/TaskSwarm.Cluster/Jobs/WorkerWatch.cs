namespace TaskSwarm.Cluster.Jobs;

/// <summary>Decides whether a worker is frozen: it neither prints a heartbeat nor uses processor time. A garbage
/// collection stops only the first, and a trial that waits only the second.</summary>
/// <remarks>It counts checks and reads no clock, so the time in which the node itself did not run, as on a machine that
/// sleeps or is overloaded, is not held against the worker.</remarks>
/// <param name="maxSilent">The checks in a row without a sign of life at which it gives up.</param>
/// <param name="maxChecks">The checks at which it gives up in any case.</param>
internal sealed class WorkerWatch(int maxSilent, long maxChecks = long.MaxValue)
{
    public const int SilentChecksOfTrial = 30;

    private const int SilentChecksOfStart = 10;

    /// <summary>A start in an endless loop uses processor time, and is given up so many times later.</summary>
    private const int BusyStartFactor = 20;

    private (long Lines, TimeSpan ProcessorTime) _last;
    private int _silent;
    private long _checks;

    /// <summary>The time between two heartbeats, and between two checks.</summary>
    public static TimeSpan Interval { get; } = TimeSpan.FromSeconds(1);

    public static WorkerWatch OfTrial() => new(SilentChecksOfTrial);

    /// <param name="usual">How long the node has taken to start: a user's program may wait for something first.</param>
    public static WorkerWatch OfStart(TimeSpan usual)
    {
        int silent = SilentChecksOfStart + (int)Math.Max(0, 2 * usual / Interval);
        return new WorkerWatch(silent, (long)BusyStartFactor * silent);
    }

    /// <summary>Makes one check, with the worker's totals so far.</summary>
    public bool GivesUp(long lines, TimeSpan processorTime)
    {
        _silent = (lines, processorTime) == _last ? _silent + 1 : 0;
        _last = (lines, processorTime);
        _checks++;
        return _silent >= maxSilent || _checks >= maxChecks;
    }
}
