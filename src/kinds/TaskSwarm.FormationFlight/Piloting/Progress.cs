using TaskSwarm.Kernel.Time;

namespace TaskSwarm.FormationFlight.Piloting;

/// <summary>Measures for how long a distance has not reached a new low.</summary>
/// <param name="scale">The factor on its distances; below 1 in a room.</param>
internal sealed class Progress(double scale = 1)
{
    /// <summary>What counts as nearer, m.</summary>
    private const double Step = 0.5;

    /// <summary>A distance that grows by more at once is that of a new way, m.</summary>
    private const double Jump = 10;

    private double _last;
    private double _least = double.PositiveInfinity;
    private SimTime _since;

    public void Reset() => _least = double.PositiveInfinity;

    /// <summary>Seconds without progress. The distance is null while waiting for a good reason.</summary>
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
