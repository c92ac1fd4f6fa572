using System.Collections.Immutable;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Format;
using static System.FormattableString;

namespace TaskSwarm.Traffic.Roads;

internal sealed class NetworkBuilder(ScenarioReading<TrafficSections> scenario)
{
    /// <summary>Unknown names that get a suggestion; each is compared with all names of the city.</summary>
    private const int MaxSuggestions = 10;

    private readonly TrafficSections _sections = scenario.Sections;
    private readonly List<Junction> _junctions = [];
    private readonly List<Road> _roads = [];
    private readonly Dictionary<string, int> _junctionNumbers = new(StringComparer.Ordinal);
    private readonly Dictionary<string, int> _roadNumbers = new(StringComparer.Ordinal);
    private int _unknown;

    /// <summary>The network; null if problems were reported.</summary>
    public RoadNetwork? Build()
    {
        bool isGood = _sections.Grid is { } grid ? AddGrid(grid) : AddJunctions() && AddRoads();
        if (!isGood)
        {
            return null;
        }

        ILookup<int, Road> roadsAt = RoadNetwork.ByJunction(_roads);
        var builder = new CrossingBuilder(scenario);
        SignalCrossing?[] crossings =
        [
            .. _junctions.Where(j => !j.IsExit)
                .Select(j => builder.At(j, [.. roadsAt[j.Number]], _sections.Crossings.ElementAtOrDefault(j.Number))),
        ];
        return crossings.Contains(null) ? null : new RoadNetwork(_junctions, _roads, crossings!);
    }

    /// <summary>The number of a crossing or exit; reports a problem if there is none.</summary>
    public int JunctionOf(Located<string> name) => Find(name, _junctionNumbers, "a crossing or exit");

    /// <summary>The number of a road; reports a problem if there is none.</summary>
    public int RoadOf(Located<string> name) => Find(name, _roadNumbers, "a road");

    private int Find(Located<string> name, Dictionary<string, int> known, string what)
    {
        if (known.TryGetValue(name.Value, out int number))
        {
            return number;
        }

        string? hint = _unknown++ < MaxSuggestions ? Suggestion.DidYouMean(name.Value, known.Keys) : null;
        scenario.Problem(name.Problem($"\"{name.Value}\"", $"the name of {what}", hint));
        return -1;
    }

    private bool AddGrid(GridSection grid)
    {
        Vec3 Place(int column, int row) => new((column - 1) * grid.Spacing, (row - 1) * grid.Spacing, 0);
        foreach ((int column, int row) in Cells(grid))
        {
            Add(Invariant($"crossing-{column}-{row}"), Place(column, row), grid.Width);
        }

        for (int row = 1; row <= grid.Rows; row++)
        {
            Add(Invariant($"west-{row}"), Place(0, row), 0);
            Add(Invariant($"east-{row}"), Place(grid.Columns + 1, row), 0);
        }

        for (int column = 1; column <= grid.Columns; column++)
        {
            Add(Invariant($"south-{column}"), Place(column, 0), 0);
            Add(Invariant($"north-{column}"), Place(column, grid.Rows + 1), 0);
        }

        var places = _junctions.ToDictionary(j => j.At);
        RoadShape shape = grid.Lanes.ToShape([]);
        foreach ((int column, int row) in Cells(grid))
        {
            Junction here = places[Place(column, row)];
            foreach ((int x, int y) in ((int, int)[])[(1, 0), (0, 1), (-1, 0), (0, -1)])
            {
                Junction there = places[Place(column + x, row + y)];
                Add(null, here, there, shape);
                if (there.IsExit)
                {
                    Add(null, there, here, shape);
                }
            }
        }

        return true;
    }

    private static IEnumerable<(int Column, int Row)> Cells(GridSection grid) =>
        Enumerable.Range(1, grid.Rows).SelectMany(row => Enumerable.Range(1, grid.Columns).Select(c => (c, row)));

    /// <summary>Goes on after a problem, to report all.</summary>
    private static bool Each<T>(IReadOnlyList<T> items, Func<T, bool> add) => items.Count(add) == items.Count;

    private bool AddJunctions() =>
        Each(_sections.Crossings, crossing => Add(crossing.Name.Value, crossing.At, crossing.Width))
        & Each(_sections.Exits, exit => Add(exit.Name, exit.At, 0));

    private bool Add(string name, Vec3 at, double width)
    {
        if (!_junctionNumbers.TryAdd(name, _junctions.Count))
        {
            scenario.Problem(
                nameof(_sections.Crossings), $"two called \"{name}\"", "names that differ, also from exits");
            return false;
        }

        _junctions.Add(new Junction(_junctions.Count, name, at, width));
        return true;
    }

    private bool AddRoads() => Each(_sections.Roads, road =>
        (JunctionOf(road.From), JunctionOf(road.To)) is (int from and >= 0, int to and >= 0)
        && Add(road.Name, _junctions[from], _junctions[to], road.Lanes.ToShape(road.Bends)));

    private bool Add(string? given, Junction from, Junction to, RoadShape shape)
    {
        string name = given ?? $"{from.Name}.{to.Name}";
        var road = new Road(_roads.Count, name, from, to, shape);
        (string Found, string Expected)? problem = null;
        if (!_roadNumbers.TryAdd(name, _roads.Count))
        {
            problem = ($"two called \"{name}\"", "names that differ");
        }
        else if (from.IsExit && to.IsExit)
        {
            problem = ($"{name}, which has no crossing", "roads that begin or end at one");
        }
        else if (road.Length < 1)
        {
            problem = ($"{name}, of which {road.Length:0.#} m are between the stop lines", "at least 1 m");
        }

        if (problem is var (found, expected))
        {
            scenario.Problem(nameof(_sections.Roads), found, expected);
            return false;
        }

        _roads.Add(road);
        return true;
    }
}

/// <summary>The ways through a crossing.</summary>
internal static class MovementRules
{
    /// <summary>The movements at a crossing: from each road to all others but the one back, if a lane serves
    /// them.</summary>
    public static IReadOnlyList<TurnMovement> At(Junction junction, IReadOnlyList<Road> roads)
    {
        var movements = new List<TurnMovement>();
        foreach (Road from in roads.Where(r => r.To == junction))
        {
            foreach (Road to in roads.Where(r => r.From == junction))
            {
                if (TurnBetween(from.EndHeading, to.StartHeading) is Turn turn
                    && from.Lanes.Any(use => turn.IsServedBy(use)))
                {
                    movements.Add(new TurnMovement(movements.Count, from, to, turn));
                }
            }
        }

        return movements;
    }

    /// <summary>The turn between two directions; null for one back.</summary>
    private static Turn? TurnBetween(Vec3 from, Vec3 to)
    {
        double ahead = from.Dot(to);
        double left = (from.X * to.Y) - (from.Y * to.X);
        if (ahead > Math.Abs(left))
        {
            return Turn.Straight;
        }

        if (ahead < -0.98)
        {
            return null;
        }

        return left > 0 ? Turn.Left : Turn.Right;
    }
}

/// <summary>
/// The phases of a crossing for which the scenario names none: opposite roads straight on, then left; then each road by
/// itself. East comes before north.
/// </summary>
internal static class UsualPhases
{
    public static SignalCrossing Of(Junction junction, IReadOnlyList<TurnMovement> movements, bool rightOnRed)
    {
        Road[][] axes =
        [
            .. movements.Select(m => m.From).Distinct().Select(r => (Road: r, Angle: AngleOf(r.EndHeading)))
                .GroupBy(r => (int)Math.Round(r.Angle % 180 / 60) % 3).OrderBy(g => g.Key)
                .Select(g => (Road[])[.. g.OrderBy(r => r.Angle).Select(r => r.Road)]),
        ];
        var phases = new List<SignalPhase>();
        void Add(Func<TurnMovement, bool> hasGreen)
        {
            ImmutableArray<bool> green =
                [.. movements.Select(m => hasGreen(m) || (m.Turn == Turn.Right && rightOnRed))];
            if (movements.Any(hasGreen) && !phases.Any(p => p.IsGreen.SequenceEqual(green)))
            {
                phases.Add(new SignalPhase(green));
            }
        }

        foreach (Turn turn in (Turn[])[Turn.Straight, Turn.Left])
        {
            foreach (Road[] axis in axes)
            {
                Add(m => axis.Contains(m.From) && (m.Turn == turn || (m.Turn == Turn.Right && turn == Turn.Straight)));
            }
        }

        int cycle = phases.Count;
        foreach (Road road in axes.SelectMany(axis => axis))
        {
            Add(m => m.From == road);
        }

        return new SignalCrossing(junction, movements, phases, cycle);
    }

    /// <summary>Degrees from the east, anticlockwise, from 0; a heading just south of east counts as 0.</summary>
    private static double AngleOf(Vec3 heading)
    {
        double angle = StableMath.Atan2(heading.Y, heading.X) * 180 / Math.PI;
        if (angle >= 0)
        {
            return angle;
        }

        return angle > -30 ? 0 : angle + 360;
    }
}
