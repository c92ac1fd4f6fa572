using TaskSwarm.Kernel.Time;

namespace TaskSwarm.FormationFlight.Piloting;

/// <summary>Detects a stall: measures for how long the distance to a goal has not reached a new minimum.</summary>
/// <param name="scale">The factor on the thresholds; below 1 in a room.</param>
internal sealed class Progress(double scale = 1)
{
    /// <summary>The least decrease that counts as progress, m.</summary>
    private const double Step = 0.5;

    /// <summary>A sudden increase by more than this means that a new path was planned, m.</summary>
    private const double Jump = 10;

    private double _last;
    private double _least = double.PositiveInfinity;
    private SimTime _since;

    public void Reset() => _least = double.PositiveInfinity;

    /// <summary>Seconds without progress. Pass a null distance while the drone waits for a good reason, which restarts
    /// the count.</summary>
    public double StalledFor(SimTime now, double? metres)
    {
        _least += metres - _last is double growth && growth > Jump * scale ? growth : 0;
        _last = metres ?? 0;
        if (metres is null || metres < _least - (Step * scale))
        {
            _least = metres ?? double.PositiveInfinity;
            _since = now;
        }

        return (now - _since).Seconds;
    }
}
