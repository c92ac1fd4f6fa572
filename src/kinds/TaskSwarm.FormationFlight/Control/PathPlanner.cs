using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Control;

/// <summary>Finds a short path round or over obstacles and within the fence: A* on a visibility graph (Lozano-Perez and
/// Wesley, CACM 22(10), 1979) whose nodes lie at the corners of the enlarged hazards. The graph holds only hazards that
/// a candidate path has run into, so its size does not depend on how many there are elsewhere. If a search with a
/// comfortable margin fails, a tight search follows with almost none.</summary>
/// <remarks>Among fences and obstacles that stand on the ground, a path is found whenever one exists that keeps 2 %
/// more than the clearances: a shortest path bends only at corners, and there is no less room higher up.</remarks>
internal sealed class PathPlanner(Airspace airspace, Vec3 from, Vec3 to, bool isTight)
{
    /// <summary>Adjoining hazards are added to the graph until it has this many hazards; more if no path is found.
    /// </summary>
    private const int Adjoining = 48;

    /// <summary>With more nodes than this, A* is weighted, and the path may be longer by the factor
    /// <see cref="Weight"/>.</summary>
    private const int ManyNodes = 500;
    private const double Weight = 1.25;

    /// <summary>The largest number of heights under overhangs that a tight search tries.</summary>
    private const int MaxLevels = 8;

    /// <summary>How far nodes lie beyond a hazard's clearance, except in a tight search, m.</summary>
    private const double Margin = 0.5;

    /// <summary>Height that a path keeps above the ground outdoors, m.</summary>
    private const double UsualLowest = 2;

    private readonly List<Vec3> _nodes = [from, to];
    private readonly List<FenceWall?> _bends = [null, null];
    private readonly List<Hazard> _met = [];
    private readonly HashSet<Hazard> _known = new(ReferenceEqualityComparer.Instance);

    /// <summary>Hazards that cover a corner of a hazard in the graph, so that a detour may have to go round them too.
    /// </summary>
    private readonly Queue<Hazard> _adjoining = [];
    private int _lastBlocker;

    private double Lowest => UsualLowest * airspace.Scale;

    /// <summary>The heights that a tight search tries: those of start and goal, above all obstacles, and just under
    /// overhangs.</summary>
    private double[] Levels => field ??=
    [
        .. airspace.Hazards.OrderBy(hazard => hazard.Solid.DistanceTo(from, to))
            .Select(hazard => hazard.Solid.Bounds.Low.Z - Room(hazard))
            .Where(z => z > 0 && z < airspace.Ceiling).Distinct().Take(MaxLevels)
            .Concat([FlyableHeight(from.Z), FlyableHeight(to.Z), FlyableHeight(airspace.Hazards
                .Max(hazard => hazard.Solid is FenceWall ? to.Z : hazard.Solid.Bounds.High.Z + Room(hazard)))])
            .Distinct(),
    ];

    /// <summary>The corners of a path, without its start and with its goal; null if there is no path.</summary>
    public static List<Vec3>? Find(Airspace airspace, Vec3 from, Vec3 to)
    {
        if (airspace.IsClear(from, to))
        {
            return [to];
        }

        if ((airspace.Covering(from) ?? airspace.Covering(to)) is not null)
        {
            return null;
        }

        return new PathPlanner(airspace, from, to, isTight: false).Search()
            ?? new PathPlanner(airspace, from, to, isTight: true).Search();
    }

    /// <summary>Length of the planned path between two places, m; infinite if there is none.</summary>
    public static double Length(Airspace airspace, Vec3 from, Vec3 to) => Length(from, Find(airspace, from, to));

    public static double Length(Vec3 from, List<Vec3>? way)
    {
        double length = 0;
        foreach (Vec3 corner in way ?? [])
        {
            length += from.DistanceTo(corner);
            from = corner;
        }

        return way is null ? double.PositiveInfinity : length;
    }

    private List<Vec3>? Search()
    {
        if (isTight)
        {
            _nodes.AddRange(Levels.SelectMany(z => new[] { from, to }.Select(at => at with { Z = z })));
        }

        for (List<Vec3>? way = [to]; way is not null || _adjoining.Count > 0; way = Shortest())
        {
            Hazard[] hit = [.. way?.Prepend(from).Zip(way, airspace.Blocking).SelectMany(some => some) ?? []];
            if (way is not null && hit.Length == 0)
            {
                return way;
            }

            foreach (Hazard first in hit)
            {
                AddHazard(first);
            }

            for (int most = Adjoining + (way is null ? 2 * _met.Count : 0); _met.Count < most && _adjoining.Count > 0;)
            {
                AddHazard(_adjoining.Dequeue());
            }
        }

        return null;
    }

    /// <summary>Adds a hazard to the graph. For a side of a polygon, adds all sides of that polygon.</summary>
    private void AddHazard(Hazard first)
    {
        if (_known.Contains(first))
        {
            return;
        }

        Hazard[] unknown = [.. (first.Sides ?? [first]).Distinct().Where(side => !_known.Contains(side))];
        _known.UnionWith(unknown);
        foreach (Hazard hazard in unknown)
        {
            _met.Add(hazard);
            foreach (Vec3 node in isTight
                ? Levels.SelectMany(z => hazard.Solid.Contour(Room(hazard), z))
                : NodesOf(hazard))
            {
                if (airspace.Covering(node, slack: 0) is not { } other)
                {
                    _nodes.Add(node);
                    _bends.Add(hazard.Solid as FenceWall);
                }
                else if (!_known.Contains(other))
                {
                    _adjoining.Enqueue(other);
                }
            }
        }
    }

    private double Room(Hazard hazard) =>
        hazard.Clearance + (isTight ? 2 * Airspace.Touching : Margin * airspace.Scale);

    private double FlyableHeight(double height) => Math.Min(
        airspace.Ceiling, Math.Max(height, Lowest + (height < -Lowest ? airspace.Terrain.Floor : 0)));

    private IEnumerable<Vec3> NodesOf(Hazard hazard)
    {
        double margin = Room(hazard);
        double ceiling = airspace.Ceiling;
        (Vec3 low, Vec3 high) = hazard.Solid.Bounds;
        IReadOnlyList<Vec3> outline = hazard.Solid.Outline(margin);

        // Put the corners at the higher end's height: the shortest path would skim the ground up to the first corner.
        double beside = FlyableHeight(from.Z - to.Z < 2 * margin ? to.Z : from.Z);
        IEnumerable<Vec3> round = outline.Select(corner => corner with { Z = beside });

        // A path over or under the hazard crosses its outline at the points nearest to start and goal.
        Vec3 Rim(Vec3 end) => Polygon.Sides(outline)
            .Select(side => VectorMath.NearestOnSegment(
                VectorMath.Horizontal(side.From - end), VectorMath.Horizontal(side.To - end)))
            .MinBy(offset => offset.LengthSquared) + end;
        double[] across = [high.Z + margin, low.Z - margin];
        return round.Concat(across.Where(height => height >= Lowest && height <= ceiling && double.IsFinite(height))
            .SelectMany(height => new[] { Rim(from), Rim(to), from, to }.Select(at => at with { Z = height })));
    }

    /// <summary>Whether an edge is tangent to the fence corners at its ends, as edges of a shortest path are. Edges
    /// from the start or to the goal always pass: these may lie within the margin, from where no line is tangent.
    /// </summary>
    private bool IsTangent(int a, int b) => isTight || a == 0 || b == 1
        || (_bends[a]?.IsCutBy(_nodes[b] - _nodes[a]) != true && _bends[b]?.IsCutBy(_nodes[b] - _nodes[a]) != true);

    /// <summary>Whether a hazard of the graph blocks a line. Tries the last blocker first, since neighbouring nodes
    /// usually lie behind the same hazard.</summary>
    private bool IsBlocked(Vec3 here, Vec3 there)
    {
        Vec3 low = VectorMath.Min(here, there);
        Vec3 high = VectorMath.Max(here, there);
        for (int k = 1; k <= _met.Count; k++)
        {
            int i = (_lastBlocker + (k % 2 == 0 ? k / 2 : _met.Count - (k / 2))) % _met.Count;
            if (_met[i].IsNear(low, high) && _met[i].Blocks(here, there))
            {
                _lastBlocker = i;
                return true;
            }
        }

        return false;
    }

    /// <summary>A* from node 0, the start, to node 1, the goal. Ties go to the node with the lower index.</summary>
    private List<Vec3>? Shortest()
    {
        List<Vec3> nodes = _nodes;
        double weight = _nodes.Count > ManyNodes ? Weight : 1;
        double[] length = [0, .. Enumerable.Repeat(double.PositiveInfinity, nodes.Count - 1)];
        int[] before = new int[nodes.Count];
        bool[] isDone = new bool[nodes.Count];
        var open = new PriorityQueue<int, (double Estimate, int Node)>([(0, (0, 0))]);
        while (open.TryDequeue(out int at, out _) && at != 1)
        {
            for (int next = 1; next < nodes.Count && !isDone[at]; next++)
            {
                Vec3 here = nodes[at];
                Vec3 there = nodes[next];
                double through = length[at] + here.DistanceTo(there);
                if (through < length[next] && !isDone[next] && IsTangent(at, next) && !IsBlocked(here, there))
                {
                    length[next] = through;
                    before[next] = at;
                    open.Enqueue(next, (through + (weight * there.DistanceTo(to)), next));
                }
            }

            isDone[at] = true;
        }

        List<Vec3> way = [];
        for (int at = 1; at != 0; at = before[at])
        {
            way.Insert(0, nodes[at]);
        }

        return double.IsFinite(length[1]) ? way : null;
    }
}
