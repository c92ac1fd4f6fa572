namespace TaskSwarm.FormationFlight.Control;

/// <summary>
/// Finds a short way round or over obstacles and within the fence: A* on a visibility graph (Lozano-Perez and Wesley,
/// CACM 22(10), 1979) whose nodes lie at the corners of the enlarged hazards. The graph holds only hazards that a
/// way has run into, so its size does not depend on how many there are elsewhere.
/// </summary>
internal static class PathPlanner
{
    private const int MaxHazards = 48;

    /// <summary>Distance of nodes beyond the clearance, m.</summary>
    private const double Margin = 0.5;

    /// <summary>Height that a way keeps from the ground, m.</summary>
    private const double Lowest = 2;

    /// <summary>The corners of a way, without its start and with its goal; null if none is found.</summary>
    public static List<Vec3>? Find(Airspace airspace, Vec3 from, Vec3 to)
    {
        List<Hazard> met = [];
        List<Vec3> nodes = [from, to];
        List<Vec3>? way = [to];
        while (way is not null && met.Count < MaxHazards)
        {
            List<Vec3> corners = [from, .. way];
            Hazard[] more = [.. airspace.Hazards.Where(b => way.Where((at, i) => b.Blocks(corners[i], at)).Any())];
            if (more.Length == 0)
            {
                break;
            }

            foreach (Hazard hazard in more.SelectMany(b => WithAdjoining(airspace, b)).Distinct().Except(met).ToArray())
            {
                met.Add(hazard);
                nodes.AddRange(NodesOf(hazard, from, to, airspace.Ceiling).Where(airspace.IsFree));
            }

            way = Shortest(nodes, met);
        }

        return way;
    }

    /// <summary>A hazard and those that cover its corners: the way round it leads round them.</summary>
    private static List<Hazard> WithAdjoining(Airspace airspace, Hazard first)
    {
        List<Hazard> found = [first];
        for (int i = 0; i < found.Count && found.Count < MaxHazards; i++)
        {
            (Vec3 low, Vec3 high) = found[i].Solid.Bounds;
            double height = Math.Max(Lowest, low.Z);
            found.AddRange(found[i].Solid.Outline(found[i].Clearance + Margin)
                .Select(corner => airspace.Nearby(corner with { Z = Math.Min(height, high.Z) }, 0)).OfType<Hazard>()
                .Except(found).ToArray());
        }

        return found;
    }

    private static IEnumerable<Vec3> NodesOf(Hazard hazard, Vec3 from, Vec3 to, double ceiling)
    {
        double margin = hazard.Clearance + Margin;
        (Vec3 low, Vec3 high) = hazard.Solid.Bounds;
        IReadOnlyList<Vec3> outline = hazard.Solid.Outline(margin);
        double Flown(double height) => Math.Min(ceiling, Math.Max(Lowest, height));
        double[] beside = Math.Abs(from.Z - to.Z) < 2 * margin ? [Flown(to.Z)] : [Flown(from.Z), Flown(to.Z)];
        IEnumerable<Vec3> round = beside.SelectMany(height => outline.Select(corner => corner with { Z = height }));

        // Over and under it, a way crosses the outline where that is nearest to its ends.
        Vec3 Rim(Vec3 end) => Polygon.Sides(outline)
            .Select(side => VectorMath.NearestOnSegment(
                VectorMath.Horizontal(side.From - end), VectorMath.Horizontal(side.To - end)))
            .MinBy(offset => offset.LengthSquared) + end;
        double[] across = [high.Z + margin, low.Z - margin];
        return round.Concat(across.Where(height => height >= Lowest && height <= ceiling && double.IsFinite(height))
            .SelectMany(height => new[] { Rim(from), Rim(to), from, to }.Select(at => at with { Z = height })));
    }

    /// <summary>A* from the first node to the second; ties go to the lower node.</summary>
    private static List<Vec3>? Shortest(List<Vec3> nodes, List<Hazard> hazards)
    {
        double[] length = [0, .. Enumerable.Repeat(double.PositiveInfinity, nodes.Count - 1)];
        int[] before = new int[nodes.Count];
        bool[] isDone = new bool[nodes.Count];
        var open = new PriorityQueue<int, (double Estimate, int Node)>([(0, (0, 0))]);
        while (open.TryDequeue(out int at, out _) && at != 1)
        {
            for (int next = 1; next < nodes.Count && !isDone[at]; next++)
            {
                (Vec3 here, Vec3 there) = (nodes[at], nodes[next]);
                double through = length[at] + here.DistanceTo(there);
                if (through < length[next] && !hazards.Exists(hazard => hazard.Blocks(here, there)))
                {
                    (length[next], before[next]) = (through, at);
                    open.Enqueue(next, (through + there.DistanceTo(nodes[1]), next));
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
