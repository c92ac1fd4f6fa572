using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Reports.Playback;

/// <summary>
/// Places for agents that have none: group by group, or around a hub to which all others are linked, or in the rings of
/// a tree, or in the order of a ring, else on a circle or, if they are many, in a grid. If anything else has a place,
/// they stand below it.
/// </summary>
internal sealed class SceneLayout
{
    private const int MaxOnCircle = 60;
    private const double Margin = 0.12;
    private const double Aspect = 1.8;

    /// <summary>The free border of a group, and the distance between two, by the distance between agents.</summary>
    private const double Border = 0.4;

    /// <summary>Places some agents; <paramref name="taken"/> is the extent of all that has a place.</summary>
    public SceneLayout(IReadOnlyList<int> agents, Scene scene, Extent taken)
    {
        if (!taken.IsEmpty)
        {
            StandBelow(agents, taken);
        }
        else if (scene.Groups.Count > 0)
        {
            FillShelves(agents.ToHashSet(), scene.Groups);
            int[] others = [.. agents.Where(a => !Places.ContainsKey(a))];
            StandBelow(others, Extent.Empty.With(Areas.SelectMany(a => new[] { a.Low, a.High })));
        }
        else
        {
            FollowLinks(agents, scene.Links);
        }
    }

    /// <summary>The places of the agents, by number.</summary>
    public Dictionary<int, Vec3> Places { get; private set; } = [];

    public List<SceneArea> Areas { get; } = [];

    private void FollowLinks(IReadOnlyList<int> agents, IReadOnlyList<AgentLink> links)
    {
        ILookup<int, int> neighbours = Neighbours(agents, links);
        if (agents.Count > 3 && agents.Where(a => neighbours[a].Count() == agents.Count - 1).ToArray() is [int hub])
        {
            Places.Add(hub, Vec3.Zero);
            int[] others = [.. agents.Where(a => a != hub)];
            FillCircle(others, Neighbours(others, links));
        }
        else if (TreeLayout.Place(agents.Count, neighbours) is { } tree)
        {
            Places = tree;
        }
        else if (neighbours.Count > 0 || agents.Count <= MaxOnCircle)
        {
            FillCircle(agents, neighbours);
        }
        else
        {
            FillGrid(agents, Aspect, new Vec3(0, 1, 0), 1);
        }
    }

    private static ILookup<int, int> Neighbours(IReadOnlyList<int> agents, IReadOnlyList<AgentLink> links)
    {
        var known = agents.ToHashSet();
        return links.Where(l => l.First != l.Second && known.Contains(l.First.Index) && known.Contains(l.Second.Index))
            .SelectMany(l => new[] { (l.First.Index, l.Second.Index), (l.Second.Index, l.First.Index) })
            .Distinct().Order().ToLookup(l => l.Item1, l => l.Item2);
    }

    /// <summary>Agents in the order of a walk along their links (depth first), so that a ring becomes a
    /// circle.</summary>
    public static IEnumerable<(int Agent, int Parent, int Depth)> Walk(
        IReadOnlyList<int> agents, ILookup<int, int> neighbours)
    {
        var seen = new HashSet<int>();
        var open = new Stack<(int, int, int)>(agents.Reverse().Select(agent => (agent, -1, 0)));
        while (open.TryPop(out (int Agent, int Parent, int Depth) at))
        {
            if (seen.Add(at.Agent))
            {
                yield return at;
                foreach (int next in neighbours[at.Agent].Reverse())
                {
                    open.Push((next, at.Agent, at.Depth + 1));
                }
            }
        }
    }

    private void FillCircle(IReadOnlyList<int> agents, ILookup<int, int> neighbours)
    {
        foreach ((int i, (int agent, _, _)) in Walk(agents, neighbours).Index())
        {
            // Clockwise from the top.
            (double sine, double cosine) = Math.SinCos(2 * Math.PI * i / agents.Count);
            Places.Add(agent, new Vec3(sine, cosine, 0));
        }
    }

    /// <summary>Places groups side by side, as books on shelves.</summary>
    private void FillShelves(HashSet<int> agents, IReadOnlyList<AgentGroup> groups)
    {
        (AgentGroup Group, int[] Members, int Columns, int Rows)[] boxes =
        [
            .. from one in groups
               let members = one.Agents.Select(a => a.Index).Where(agents.Contains).ToArray()
               where members.Length > 0
               let columns = (int)Math.Ceiling(Math.Sqrt(members.Length))
               select (one, members, columns, (members.Length + columns - 1) / columns),
        ];
        double width = Math.Sqrt(Aspect * boxes.Sum(b => (b.Columns + (3 * Border)) * (b.Rows + (3 * Border))));
        double x = 0;
        double y = 0;
        double height = 0;
        foreach ((AgentGroup group, int[] members, int columns, int rows) in boxes)
        {
            if (x > 0 && x + columns > width)
            {
                x = 0;
                y = y - height - Border;
                height = 0;
            }

            var low = new Vec3(x, y - rows - (2 * Border), 0);
            var high = new Vec3(x + columns + (2 * Border), y, 0);
            Areas.Add(new SceneArea(group.Name, AreaForm.Box, low, high));
            FillGrid(members, (double)columns / rows, new Vec3(x + Border, y - Border - 0.5, 0), rows);
            x = high.X + Border;
            height = Math.Max(height, y - low.Y);
        }
    }

    private void StandBelow(IReadOnlyList<int> agents, Extent taken)
    {
        double size = Math.Max(Math.Max(taken.Max.X - taken.Min.X, taken.Max.Y - taken.Min.Y), 1e-3);
        double width = Math.Max(taken.Max.X - taken.Min.X, size / 2);
        double left = ((taken.Min.X + taken.Max.X) / 2) - (width / 2);
        double height = Math.Min(size / 3, Margin * size * Math.Ceiling(agents.Count / 20.0));
        FillGrid(agents, width / height, new Vec3(left, taken.Min.Y - (Margin * size), 0), height);
    }

    /// <summary>Fills a rectangle row by row; the first row is at the top of it.</summary>
    private void FillGrid(IReadOnlyList<int> agents, double aspect, Vec3 corner, double height)
    {
        int rows = Math.Max(1, (int)Math.Round(Math.Sqrt(agents.Count / aspect)));
        int columns = (agents.Count + rows - 1) / rows;
        double step = aspect * height / Math.Max(1, columns);
        for (int i = 0; i < agents.Count; i++)
        {
            Places.Add(agents[i], corner + new Vec3(((i % columns) + 0.5) * step, -(i / columns) * height / rows, 0));
        }
    }
}
