using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Reports.Playback;

/// <summary>Grids that show how many agents are where, if they are too many to show singly.</summary>
internal static class DensityColumns
{
    private const int MaxFrames = 60;

    /// <summary>Writes grids of at most a number of cells.</summary>
    public static PlaybackDensity Write(PlaybackFile file, PlaybackBuilder run, PlaybackStage stage, int cells)
    {
        SimTime[] frames = FramesOf(run);
        PlaybackGrid grid = stage.Grid;
        double aspect = Math.Clamp(grid.Size.X / grid.Size.Y, 1.0 / cells, cells);
        int width = Math.Clamp((int)Math.Sqrt(cells * aspect), 1, cells);
        int height = Math.Max(1, cells / width);
        int[] counts = new int[frames.Length * width * height];
        foreach (IReadOnlyList<Keyframe> path in Enumerable.Range(0, run.AgentCount).Select(stage.PathOf))
        {
            for (int frame = 0, next = 0; path.Count > 0 && frame < frames.Length; frame++)
            {
                Vec3 part = PlaceAt(path, frames[frame], ref next) - grid.Min;
                int x = Math.Clamp((int)(part.X / grid.Size.X * width), 0, width - 1);
                int y = Math.Clamp((int)(part.Y / grid.Size.Y * height), 0, height - 1);
                counts[(((frame * height) + y) * width) + x]++;
            }
        }

        int max = Math.Max(1, counts.Max());
        file.Add("density.time", frames.Select(at => run.Clock.Of(at)));
        file.Add("density.cells", counts.Select(n => (byte)Math.Ceiling(n * (double)byte.MaxValue / max)));
        return new PlaybackDensity(width, height, max);
    }

    /// <summary>The instants at which bodies were sampled, or some at equal distances.</summary>
    private static SimTime[] FramesOf(PlaybackBuilder run)
    {
        List<SimTime> frames = new Thinned<SimTime>(MaxFrames).AddRange(run.Movement.SampledAt).Kept;
        return frames.Count > 1
            ? [.. frames]
            : [.. Enumerable.Range(0, MaxFrames).Select(i => new SimTime(run.Now.Micros / MaxFrames * i))];
    }

    private static Vec3 PlaceAt(IReadOnlyList<Keyframe> path, SimTime at, ref int next)
    {
        while (next < path.Count && path[next].At <= at)
        {
            next++;
        }

        Keyframe from = path[Math.Max(0, next - 1)];
        Keyframe to = path[Math.Min(next, path.Count - 1)];
        double part = (at - from.At).Micros / (double)Math.Max(1, (to.At - from.At).Micros);
        return from.Position + ((to.Position - from.Position) * part);
    }
}
