namespace TaskSwarm.Reports.Playback;

/// <summary>
/// Finds the points of a path that straight lines between them need, so that interpolation in time reproduces every
/// point within a tolerance on each axis: a swing filter (Elmeleegy et al., "Online piece-wise linear approximation of
/// numerical streams with precision guarantees", VLDB 2009) whose lines end at given points.
/// </summary>
internal struct SwingFilter(Vec3 tolerance)
{
    private double _startTime;
    private double _time;
    private Vec3 _start;
    private Vec3 _at;
    private Vec3 _least;
    private Vec3 _most;

    /// <summary>Whether all points since the start of the line are where it began.</summary>
    public readonly bool IsAtRest => Allows(Vec3.Zero);

    /// <summary>Starts a line at a point.</summary>
    public void Begin(double time, Vec3 at)
    {
        (_startTime, _start, _time, _at) = (time, at, time, at);
        (_least, _most) = (Extent.Empty.Max, Extent.Empty.Min);
    }

    /// <summary>Adds a later point to the line.</summary>
    /// <returns>False if the point before it had to end the line and to start another.</returns>
    public bool Extend(double time, Vec3 at)
    {
        Vec3 slope = (at - _start) / (time - _startTime);
        bool isAllowed = Allows(slope);
        if (!isAllowed)
        {
            Begin(_time, _at);
            slope = (at - _start) / (time - _startTime);
        }

        Vec3 swing = tolerance / (time - _startTime);
        (Vec3 low, Vec3 high) = (slope - swing, slope + swing);
        _least = new Vec3(Math.Max(_least.X, low.X), Math.Max(_least.Y, low.Y), Math.Max(_least.Z, low.Z));
        _most = new Vec3(Math.Min(_most.X, high.X), Math.Min(_most.Y, high.Y), Math.Min(_most.Z, high.Z));
        (_time, _at) = (time, at);
        return isAllowed;
    }

    private readonly bool Allows(Vec3 slope) =>
        slope.X >= _least.X && slope.X <= _most.X && slope.Y >= _least.Y && slope.Y <= _most.Y
        && slope.Z >= _least.Z && slope.Z <= _most.Z;
}
