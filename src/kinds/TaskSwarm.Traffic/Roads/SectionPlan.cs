using System.Collections.Immutable;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Traffic.Roads;

/// <summary>
/// The part of the network that one agent simulates: a crossing, the roads that lead to it, and those from it to an
/// exit. Of the roads to other crossings it knows only the last vehicle of each lane.
/// </summary>
[Immutable]
internal sealed class SectionPlan
{
    private readonly List<Drivable> _drivables = [];

    public SectionPlan(RoadNetwork network, SignalCrossing crossing)
    {
        Crossing = crossing;
        Junction here = crossing.Junction;
        Road[] roads =
        [
            .. network.RoadsAt[here.Number].Where(r => r.To == here),
            .. network.RoadsAt[here.Number].Where(r => r.From == here).OrderBy(r => r.To.IsExit ? 0 : 1),
        ];
        OwnRoads = [.. roads.Where(r => r.To == here || r.To.IsExit)];
        for (int i = 0; i < roads.Length; i++)
        {
            AddLanes(roads[i], i);
        }

        LaneCount = _drivables.Count;
        OwnLanes = _drivables.Count(s => !s.IsAhead);
        Incoming = _drivables.Count(s => s.Road!.To == here);
        AddPaths(network);
        Drivables = [.. _drivables];
        FindConflicts();
        Neighbours =
        [
            .. roads.SelectMany(r => new[] { r.From, r.To }).Distinct().Where(j => j != here && !j.IsExit)
                .OrderBy(j => j.Number).Select(j => new AdjacentSection(
                    j.Number,
                    [.. Drivables.Take(LaneCount).Where(s => s.Road!.From == j).Select(s => s.Index)],
                    [.. Drivables.Take(LaneCount).Where(s => s.Road!.To == j).Select(s => s.Index)])),
        ];
        Drivable[][] greens = [.. crossing.Phases.Select(
            phase => Array.FindAll(Drivables, path => path.IsPath && phase.IsGreen[path.Movement!.Number]))];
        Greens = [.. greens.Select(green => Array.ConvertAll(green, path => (path.From, path.To)))];
        Waiting = [.. greens.Select(green => LanesOf(green, path => path.From))];
        Behind = [.. greens.Select(green => LanesOf(green, path => path.To))];
    }

    public SignalCrossing Crossing { get; }

    /// <summary>Lanes that lead to the crossing, lanes to exits, lanes ahead to other crossings, and paths.</summary>
    public Drivable[] Drivables { get; }

    /// <summary>Number of lanes, which come before the paths.</summary>
    public int LaneCount { get; }

    /// <summary>Number of lanes on which the section moves vehicles; they come first.</summary>
    public int OwnLanes { get; }

    /// <summary>The roads of these lanes.</summary>
    public ImmutableArray<Road> OwnRoads { get; }

    /// <summary>Number of lanes that lead to the crossing; they come first of all.</summary>
    public int Incoming { get; }

    /// <summary>The crossings that a road connects with this one.</summary>
    public IReadOnlyList<AdjacentSection> Neighbours { get; }

    /// <summary>For each phase the first and the last lane of each path that has green.</summary>
    public IReadOnlyList<IReadOnlyList<(int From, int To)>> Greens { get; }

    /// <summary>For each phase the lanes that need it: those for free turns do not, since they have green in all
    /// phases.</summary>
    public IReadOnlyList<ImmutableArray<int>> Waiting { get; }

    /// <summary>For each phase the lanes to which these lead.</summary>
    public IReadOnlyList<ImmutableArray<int>> Behind { get; }

    /// <summary>Number of points at which two paths meet.</summary>
    public int Conflicts { get; private set; }

    public int LaneOf(int road, int lane) =>
        Array.FindIndex(Drivables, s => s.Road?.Number == road && s.Lane == lane);

    /// <summary>The lanes of a road that lead to the <paramref name="next"/> one; all of them for -1.</summary>
    public IEnumerable<int> LanesTo(int road, int next) => Drivables.Take(OwnLanes)
        .Where(l => l.Road!.Number == road
            && (next < 0 || l.Paths.Any(p => Drivables[p].Movement!.To.Number == next)))
        .Select(l => l.Index);

    private void AddLanes(Road road, int index)
    {
        for (int lane = 0; lane < road.Lanes.Count; lane++)
        {
            _drivables.Add(new Drivable(_drivables.Count, road.Length, road.Limit)
            {
                Road = road,
                RoadIndex = index,
                Lane = lane,
                IsAhead = index >= OwnRoads.Length,
            });
        }
    }

    /// <summary>Connects every lane that serves a movement with every lane of the next road.</summary>
    private void AddPaths(RoadNetwork network)
    {
        Drivable[] lanes = [.. _drivables];
        double width = Crossing.Junction.Width;
        foreach (TurnMovement movement in Crossing.Movements)
        {
            foreach (Drivable from in lanes.Where(l => l.Road == movement.From && movement.Lanes.Contains(l.Lane)))
            {
                foreach (Drivable to in lanes.Where(l => l.Road == movement.To))
                {
                    Vec3[] line = Polyline.Curve(
                        movement.From.PlaceOn(from.Lane, movement.From.Length), movement.To.PlaceOn(to.Lane, 0),
                        movement.From.EndHeading * width, movement.To.StartHeading * width);
                    _drivables.Add(new Drivable(_drivables.Count, Polyline.LengthOf(line), double.PositiveInfinity)
                    {
                        Line = line,
                        Movement = movement,
                        From = from.Index,
                        To = to.Index,
                        Lane = Math.Abs(from.Lane - to.Lane),
                        Onwards = OnwardsOf(network, to),
                    });
                    from.Paths.Add(_drivables.Count - 1);
                }
            }
        }
    }

    /// <summary>Numbers of the roads onto which a lane leads.</summary>
    private static ImmutableArray<int> OnwardsOf(RoadNetwork network, Drivable lane) => lane.Road!.To.IsExit ? []
        : [.. network.Crossings[lane.Road.To.Number].Movements
            .Where(m => m.From == lane.Road && m.Lanes.Contains(lane.Lane)).Select(m => m.To.Number)];

    private void FindConflicts()
    {
        for (int a = LaneCount; a < Drivables.Length; a++)
        {
            for (int b = a + 1; b < Drivables.Length; b++)
            {
                Drivable first = Drivables[a];
                Drivable second = Drivables[b];
                if (Polyline.Meet(first.Line, second.Line) is var (onFirst, onSecond))
                {
                    first.Conflicts.Add(new ConflictPoint(
                        onFirst, 2 * Conflicts, (2 * Conflicts) + 1, second.Movement!.Turn));
                    second.Conflicts.Add(new ConflictPoint(
                        onSecond, (2 * Conflicts) + 1, 2 * Conflicts, first.Movement!.Turn));
                    Conflicts++;
                }
            }
        }

        foreach (Drivable path in Drivables.AsSpan(LaneCount))
        {
            path.Conflicts.Sort((a, b) => (a.At, a.Own).CompareTo((b.At, b.Own)));
        }
    }

    private ImmutableArray<int> LanesOf(Drivable[] green, Func<Drivable, int> lane) =>
        [.. green.Where(path => !Crossing.IsFree(path.Movement!)).Select(lane).Distinct()];
}

/// <summary>A lane, or a path through a crossing: vehicles drive on it in single file (CityFlow's term). Its length is
/// in m, its limit in m/s.</summary>
[Immutable]
internal sealed class Drivable(int index, double length, double limit)
{
    public int Index => index;

    public double Length => length;

    public double Limit => limit;

    /// <summary>The road of a lane; null for a path.</summary>
    public Road? Road { get; init; }

    /// <summary>Index of that road among those of the section.</summary>
    public int RoadIndex { get; init; }

    /// <summary>The lane's place from the left; for a path, by how many places it changes.</summary>
    public int Lane { get; init; }

    /// <summary>Whether another section moves the vehicles on the lane.</summary>
    public bool IsAhead { get; init; }

    /// <summary>The movement of a path; null for a lane.</summary>
    public TurnMovement? Movement { get; init; }

    /// <summary>Index of the lane from which a path leads.</summary>
    public int From { get; init; } = -1;

    /// <summary>Index of the lane to which a path leads.</summary>
    public int To { get; init; } = -1;

    /// <summary>Numbers of the roads that a path's last lane serves.</summary>
    public ImmutableArray<int> Onwards { get; init; } = [];

    public Vec3[] Line { get; init; } = [];

    /// <summary>Indices of the paths that begin at a lane.</summary>
    public List<int> Paths { get; } = [];

    /// <summary>Where other paths meet a path, in the order in which a vehicle reaches them.</summary>
    public List<ConflictPoint> Conflicts { get; } = [];

    public bool IsPath => From >= 0;
}

/// <summary>A point of a path where another meets it.</summary>
/// <param name="At">Distance from the start of the path, m.</param>
/// <param name="Own">Index of this path's claim to the point.</param>
/// <param name="Other">Index of the other path's claim.</param>
/// <param name="OtherTurn">The turn of the other path.</param>
internal readonly record struct ConflictPoint(double At, int Own, int Other, Turn OtherTurn);

/// <summary>A neighbouring crossing.</summary>
/// <param name="Crossing">Its number.</param>
/// <param name="Entrances">Lanes from it to this crossing, in the order in which it knows them.</param>
/// <param name="Exits">Lanes from this crossing to it.</param>
internal sealed record AdjacentSection(int Crossing, ImmutableArray<int> Entrances, ImmutableArray<int> Exits);

internal static class LaneUses
{
    public static bool IsServedBy(this Turn turn, LaneUse use) => use switch
    {
        LaneUse.Left => turn == Turn.Left,
        LaneUse.Straight => turn == Turn.Straight,
        LaneUse.Right => turn == Turn.Right,
        LaneUse.LeftStraight => turn is Turn.Left or Turn.Straight,
        LaneUse.StraightRight => turn is Turn.Straight or Turn.Right,
        _ => true,
    };
}
