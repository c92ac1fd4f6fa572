using System.Diagnostics;

namespace TaskSwarm.Hosting.Runs;

/// <summary>Decides by real time when the next snapshot is due.</summary>
/// <remarks>A run that was interrupted once may be again, and sooner than its next snapshot. So a resumed run begins
/// with a sixteenth of the usual interval, and doubles it with each snapshot: however short its life, it keeps about
/// half of the work.</remarks>
internal sealed class SnapshotSchedule(StorageSettings settings, bool isResumed)
{
    private double _fraction = isResumed ? 1.0 / 16 : settings.FirstSnapshotFactor;
    private long _last = Stopwatch.GetTimestamp();
    private TimeSpan _cost;

    public bool IsDue
    {
        get
        {
            TimeSpan since = Stopwatch.GetElapsedTime(_last) / _fraction;
            return since >= _cost * settings.SnapshotShare && since >= settings.SnapshotTime;
        }
    }

    /// <summary>Notes a snapshot, and how long the run stood still for it.</summary>
    public void Taken(TimeSpan cost)
    {
        _cost = cost;
        _last = Stopwatch.GetTimestamp();
        _fraction = Math.Min(1, 2 * _fraction);
    }

    /// <summary>Adds to the cost of the last snapshot, for which the run stood still until now.</summary>
    public void Delayed(TimeSpan cost)
    {
        _cost += cost;
        _last = Stopwatch.GetTimestamp();
    }
}
