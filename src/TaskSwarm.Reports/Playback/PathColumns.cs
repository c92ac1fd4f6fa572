namespace TaskSwarm.Reports.Playback;

/// <summary>Converts positions into whole numbers between the corners of a box.</summary>
internal readonly struct PlaybackGrid
{
    private const double Max = ushort.MaxValue;

    /// <summary>Creates a grid for an extent; a flat side gets a width, so that every position is a number.</summary>
    public PlaybackGrid(Extent extent)
    {
        (Vec3 min, Vec3 max) = extent.IsEmpty ? new Extent(Vec3.Zero, Vec3.Zero) : extent;
        double least = Math.Max(1e-3 * Math.Max(max.X - min.X, max.Y - min.Y), 1e-3);
        Size = new Vec3(
            Math.Max(max.X - min.X, least), Math.Max(max.Y - min.Y, least), Math.Max(max.Z - min.Z, least));
        Min = min;
    }

    public Vec3 Min { get; }

    public Vec3 Size { get; }

    public PlaybackBox Box => new([Min.X, Min.Y, Min.Z], [Min.X + Size.X, Min.Y + Size.Y, Min.Z + Size.Z]);

    public (ushort X, ushort Y, ushort Z) Of(Vec3 at) =>
        (Of(at.X - Min.X, Size.X), Of(at.Y - Min.Y, Size.Y), Of(at.Z - Min.Z, Size.Z));

    /// <summary>The units of each axis that correspond to a part of a pixel, if the whole box fills the
    /// screen.</summary>
    public Vec3 UnitsIn(double pixels, int width, int height)
    {
        double metres = pixels * Math.Max(Size.X / width, Size.Y / height);
        return new Vec3(metres / Size.X, metres / Size.Y, metres / Size.Z) * Max;
    }

    private static ushort Of(double from, double size) => (ushort)Math.Clamp(Math.Round(from / size * Max), 0, Max);
}

/// <summary>The columns of the agents' paths, with no more points than a tolerance needs.</summary>
/// <param name="tolerance">In units of the grid, for each axis.</param>
internal sealed class PathColumns(Vec3 tolerance)
{
    private readonly List<uint> _first = [0];
    private readonly List<(uint Time, ushort X, ushort Y, ushort Z)> _points = [];
    private SwingFilter _line = new(tolerance);
    private (uint Time, ushort X, ushort Y, ushort Z)? _last;
    private bool _isKept;

    /// <summary>Adds the next point of an agent. Another point at the same time is a jump.</summary>
    public void Add(uint time, (ushort X, ushort Y, ushort Z) at)
    {
        var place = new Vec3(at.X, at.Y, at.Z);
        if (_last is not { } last)
        {
            _line.Begin(time, place);
            Keep((time, at.X, at.Y, at.Z));
        }
        else if (time > last.Time)
        {
            if (!_line.Extend(time, place))
            {
                KeepLast();
            }

            (_last, _isKept) = ((time, at.X, at.Y, at.Z), false);
        }
        else if (at != (last.X, last.Y, last.Z))
        {
            KeepLast();
            _line.Begin(last.Time, place);
            Keep((last.Time, at.X, at.Y, at.Z));
        }
    }

    /// <summary>Ends the path of an agent; the next point belongs to the next one.</summary>
    public void End()
    {
        // An agent stays at its last point, so the end of a rest needs none.
        if (_last is not null && !_line.IsAtRest)
        {
            KeepLast();
        }

        _last = null;
        _first.Add((uint)_points.Count);
    }

    public void Write(PlaybackFile file, bool isVolume)
    {
        file.Add("path.first", _first);
        file.Add("path.time", _points.Select(p => p.Time));
        file.Add("path.x", _points.Select(p => p.X));
        file.Add("path.y", _points.Select(p => p.Y));
        if (isVolume)
        {
            file.Add("path.z", _points.Select(p => p.Z));
        }
    }

    private void KeepLast()
    {
        if (!_isKept)
        {
            Keep(_last!.Value);
        }
    }

    private void Keep((uint Time, ushort X, ushort Y, ushort Z) point)
    {
        (_last, _isKept) = (point, true);
        _points.Add(point);
    }
}
