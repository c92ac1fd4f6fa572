namespace TaskSwarm.Reports.Playback;

/// <summary>Grids that show how many agents are where, if they are too many to show singly.</summary>
internal sealed class DensityColumns
{
    private const int MaxFrames = 60;

    private readonly SimTime[] _frames;
    private readonly PlaybackGrid _grid;
    private readonly int[] _counts;
    private readonly int _width;
    private readonly int _height;

    private DensityColumns(SimTime[] frames, PlaybackGrid grid, int cells)
    {
        (_frames, _grid) = (frames, grid);
        double aspect = Math.Clamp(grid.Size.X / grid.Size.Y, 1.0 / cells, cells);
        _width = Math.Clamp((int)Math.Sqrt(cells * aspect), 1, cells);
        _height = Math.Max(1, cells / _width);
        _counts = new int[frames.Length * _width * _height];
    }

    /// <summary>Writes grids of at most a number of cells.</summary>
    public static PlaybackDensity Write(PlaybackFile file, PlaybackBuilder run, PlaybackStage stage, int cells)
    {
        var density = new DensityColumns(FramesOf(run), stage.Grid, cells);
        for (int agent = 0; agent < run.AgentCount; agent++)
        {
            density.Count(stage.PathOf(agent));
        }

        int max = Math.Max(1, density._counts.Max());
        file.Add("density.time", density._frames.Select(at => run.Clock.Of(at)));
        file.Add("density.cells", density._counts.Select(n => (byte)Math.Ceiling(n * (double)byte.MaxValue / max)));
        return new PlaybackDensity(density._width, density._height, max);
    }

    /// <summary>The instants at which bodies were sampled, or some at equal distances.</summary>
    private static SimTime[] FramesOf(PlaybackBuilder run)
    {
        var frames = new Thinned<SimTime>(MaxFrames);
        frames.AddRange(run.Movement.SampledAt);
        return frames.Kept.Count > 1
            ? [.. frames.Kept]
            : [.. Enumerable.Range(0, MaxFrames).Select(i => new SimTime(run.Now.Micros / MaxFrames * i))];
    }

    private void Count(IReadOnlyList<Keyframe> path)
    {
        int next = 0;
        for (int frame = 0; path.Count > 0 && frame < _frames.Length; frame++)
        {
            SimTime at = _frames[frame];
            while (next < path.Count && path[next].At <= at)
            {
                next++;
            }

            Vec3 place = next == 0 ? path[0].Position
                : next == path.Count ? path[^1].Position
                : Between(path[next - 1], path[next], at);
            Vec3 part = place - _grid.Min;
            int x = Math.Clamp((int)(part.X / _grid.Size.X * _width), 0, _width - 1);
            int y = Math.Clamp((int)(part.Y / _grid.Size.Y * _height), 0, _height - 1);
            _counts[(((frame * _height) + y) * _width) + x]++;
        }
    }

    private static Vec3 Between(in Keyframe from, in Keyframe to, SimTime at) =>
        from.Position + ((to.Position - from.Position) * ((at - from.At).Micros / (double)(to.At - from.At).Micros));
}
