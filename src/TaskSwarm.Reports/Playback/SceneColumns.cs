using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Reports.Playback;

/// <summary>Writes what makes a world look like its subject: roles of agents, roads, and the background.</summary>
internal static class SceneColumns
{
    /// <summary>Points of a background's line are left out if nearer than this part of the world's size.</summary>
    private const double Detail = 1.0 / 2000;

    /// <summary>Writes the columns, and returns their part of the header.</summary>
    public static PlaybackScenery Write(
        PlaybackFile file, PlaybackBuilder run, PlaybackGrid grid, PlaybackLimits limits)
    {
        Scene scene = run.Scene;
        AgentRole[] roles = [.. scene.Roles.Take(byte.MaxValue)];
        if (run.AgentCount <= limits.Agents)
        {
            IEnumerable<AgentId> agents = Enumerable.Range(0, run.AgentCount).Select(a => new AgentId(a));
            ILookup<AgentId, byte> numbers = roles.SelectMany((r, i) => r.Agents.Select(agent => (agent, i)))
                .ToLookup(role => role.agent, role => (byte)role.i);
            file.Add("coordinates", agents.Select(a => (byte)(run.Coordinates(a.Index) ? 1 : 0)));
            file.Add("role", roles is [] ? [] : agents.Select(a => numbers[a].LastOrDefault()));
        }

        if (scene.Roads.Count > 0)
        {
            WriteLines(file, "road", [.. scene.Roads.Select(r => r.Line)], grid);
            file.Add("road.lanes", scene.Roads.Select(r => r.Lanes));
            file.Add("road.width", scene.Roads.Select(r => (float)(r.Lanes * r.LaneWidth)));
            file.Add("road.stop", scene.Roads.Select(r => (float)r.StopLine));
            run.Changes.WriteRoads(file, 2 * limits.Bars);
        }

        if (scene.Outlines.Count > 0)
        {
            List<IReadOnlyList<Vec3>> lines = Thinned(scene.Outlines, grid, limits.OutlinePoints);
            WriteLines(file, "outline", lines, grid);
            file.Add("outline.kind", lines.Select(line => (byte)MapLine.KindOf(line)));
        }

        ScenePicture? picture = limits.HasPicture ? scene.Picture : null;
        if (picture is not null)
        {
            file.Add("picture", picture.File.ToArray());
        }

        return new PlaybackScenery(
            [.. roles.Select(r => new PlaybackRole(r.Name, r.IsProminent))], scene.ColoursAgents,
            [scene.TaskEnds.At, scene.TaskEnds.To],
            picture is null ? null : new PlaybackBox(
                [picture.Low.X, picture.Low.Y, 0], [picture.High.X, picture.High.Y, 0]), scene.Credit);
    }

    /// <summary>Floats, since lines may leave the box; from its corner, so that they keep their precision.</summary>
    private static void WriteLines(
        PlaybackFile file, string name, IReadOnlyList<IReadOnlyList<Vec3>> lines, PlaybackGrid grid)
    {
        List<Vec3> points = file.AddGroups(name, lines);
        file.Add($"{name}.x", points.Select(at => (float)(at.X - grid.Min.X)));
        file.Add($"{name}.y", points.Select(at => (float)(at.Y - grid.Min.Y)));
    }

    /// <summary>The lines near the world, the largest first, as far as a number of points allows.</summary>
    private static List<IReadOnlyList<Vec3>> Thinned(
        IReadOnlyList<IReadOnlyList<Vec3>> lines, PlaybackGrid grid, int points)
    {
        double size = Math.Max(grid.Size.X, grid.Size.Y);
        Vec3 low = grid.Min - new Vec3(size, size, 0);
        Vec3 high = grid.Min + grid.Size + new Vec3(size, size, 0);
        var kept = new List<IReadOnlyList<Vec3>>();
        foreach ((IReadOnlyList<Vec3> line, _) in lines.Select(line => (line, Box: Extent.Empty.With(line)))
            .Where(l => l.Box.Max.X >= low.X && l.Box.Max.Y >= low.Y && l.Box.Min.X <= high.X && l.Box.Min.Y <= high.Y)
            .OrderByDescending(l => l.Box.Min.DistanceTo(l.Box.Max)))
        {
            var coarse = new MapLine(MapLine.KindOf(line), [line[0]]);
            for (int i = 1; i < line.Count; i++)
            {
                if (i == line.Count - 1 || line[i].DistanceTo(coarse[^1]) >= Detail * size)
                {
                    coarse.Add(line[i]);
                }
            }

            if (coarse.Count <= points)
            {
                points -= coarse.Count;
                kept.Add(coarse);
            }
        }

        return kept;
    }
}

/// <summary>The fields of <c>Header.scenery</c> in <c>playback.ts</c>.</summary>
internal sealed record PlaybackScenery(
    IReadOnlyList<PlaybackRole> Roles, bool ColoursAgents, string[] TaskEnds, PlaybackBox? Picture, string? Credit);

internal sealed record PlaybackRole(string Name, bool IsProminent);
