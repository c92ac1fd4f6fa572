using System.Collections.Immutable;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Traffic.Roads;

/// <summary>The roads of a scenario and the junctions that they connect.</summary>
/// <param name="Junctions">Crossings first, then exits; each by its number.</param>
/// <param name="Roads">By number.</param>
/// <param name="Crossings">The movements and phases of each crossing; as many as crossings.</param>
[Immutable]
internal sealed record RoadNetwork(
    IReadOnlyList<Junction> Junctions, IReadOnlyList<Road> Roads, IReadOnlyList<SignalCrossing> Crossings)
{
    /// <summary>The roads onto which a vehicle can drive from each road.</summary>
    public ILookup<int, int> Onwards { get; } = Crossings.SelectMany(c => c.Movements)
        .ToLookup(m => m.From.Number, m => m.To.Number);

    /// <summary>The roads that begin or end at each junction, by number.</summary>
    public ILookup<int, Road> RoadsAt { get; } = ByJunction(Roads);

    /// <summary>Roads by the numbers of the junctions at their ends, in their order.</summary>
    public static ILookup<int, Road> ByJunction(IEnumerable<Road> roads) => roads
        .SelectMany(road => new[] { road.From.Number, road.To.Number }.Distinct(), (road, end) => (road, end))
        .ToLookup(pair => pair.end, pair => pair.road);
}

/// <summary>A point where roads meet.</summary>
/// <param name="Number">Its number.</param>
/// <param name="Name">Its name.</param>
/// <param name="At">Its centre, m.</param>
/// <param name="Width">From the centre to the stop lines, m; 0 for an exit, where vehicles enter and leave the
/// map.</param>
internal sealed record Junction(int Number, string Name, Vec3 At, double Width)
{
    public bool IsExit => Width == 0;

    /// <summary>The name of the agent of a crossing's roads; its signal has the name itself.</summary>
    public string RoadsName => Name + ".roads";
}

/// <summary>The lanes from one junction to the next; traffic keeps to the right of the road's line.</summary>
[Immutable]
internal sealed class Road(int number, string name, Junction from, Junction to, RoadShape shape)
{
    private readonly Vec3[] _line = [from.At, .. shape.Bends, to.At];

    public int Number { get; } = number;

    public string Name { get; } = name;

    public Junction From { get; } = from;

    public Junction To { get; } = to;

    /// <summary>The crossing whose section has the road: the one at its end, or before an exit the one at its start.
    /// </summary>
    public Junction SectionCrossing => To.IsExit ? From : To;

    public RoadShape Shape { get; } = shape;

    /// <summary>The lanes from left to right.</summary>
    public IReadOnlyList<LaneUse> Lanes => Shape.Lanes;

    /// <summary>Speed limit, m/s.</summary>
    public double Limit => Shape.Limit;

    /// <summary>Length between the crossings, m.</summary>
    public double Length { get; } = Polyline.LengthOf([from.At, .. shape.Bends, to.At]) - from.Width - to.Width;

    /// <summary>Time that the road takes when it is empty, s.</summary>
    public double FreeSeconds => Length / Limit;

    /// <summary>Direction in which vehicles leave the first junction.</summary>
    public Vec3 StartHeading => (_line[1] - _line[0]).Normalized();

    /// <summary>Direction in which vehicles reach the second junction.</summary>
    public Vec3 EndHeading => (_line[^1] - _line[^2]).Normalized();

    /// <summary>The middle of a lane, counted from the left, so many metres from its beginning.</summary>
    public Vec3 PlaceOn(double lane, double metres)
    {
        (Vec3 at, Vec3 heading) = Polyline.At(_line, From.Width + metres);
        return at + (new Vec3(heading.Y, -heading.X, 0) * ((lane + 0.5) * Shape.LaneWidth));
    }
}

/// <summary>What a road has beside its ends.</summary>
/// <param name="Lanes">From left to right.</param>
/// <param name="Limit">Speed limit, m/s.</param>
/// <param name="LaneWidth">Width of a lane, m.</param>
/// <param name="Bends">Points between the ends.</param>
internal sealed record RoadShape(
    IReadOnlyList<LaneUse> Lanes, double Limit, double LaneWidth, IReadOnlyList<Vec3> Bends);

/// <summary>The turns for which a lane may be used.</summary>
internal enum LaneUse
{
    Left,
    Straight,
    Right,
    LeftStraight,
    StraightRight,
    Any,
}

/// <summary>The direction that a vehicle takes at a crossing, in ascending order of right of way.</summary>
internal enum Turn
{
    Right = 1,
    Left,
    Straight,
}

/// <summary>A crossing with signals.</summary>
/// <param name="Junction">Where it is.</param>
/// <param name="Movements">The ways from road to road, by number.</param>
/// <param name="Phases">The green phases.</param>
/// <param name="Cycle">How many of the phases, from the first, the fixed program shows in turn.</param>
internal sealed record SignalCrossing(
    Junction Junction, IReadOnlyList<TurnMovement> Movements, IReadOnlyList<SignalPhase> Phases, int Cycle)
{
    /// <summary>Its own fixed program; null if that shows the phases of the cycle with yellow between them.</summary>
    public SignalProgram? Program { get; init; }

    /// <summary>Whether controllers take it that a movement needs no phase: it has green in the whole program, or
    /// without one is a right turn.</summary>
    public bool IsFree(TurnMovement movement) => Program?.IsAlwaysGreen[movement.Number] ?? movement.Turn == Turn.Right;

    /// <summary>Whether a movement keeps its green while the others have yellow.</summary>
    public bool StaysGreen(TurnMovement movement, SignalSection signals) =>
        IsFree(movement) && (signals.RightOnRed || Program is not null);
}

/// <summary>The way from one road to another at a crossing.</summary>
internal sealed record TurnMovement(int Number, Road From, Road To, Turn Turn)
{
    /// <summary>The lanes from which it is taken, from the left and from 0: unless given, those for its turn.</summary>
    public ImmutableArray<int> Lanes { get; init; } =
        [.. Enumerable.Range(0, From.Lanes.Count).Where(lane => Turn.IsServedBy(From.Lanes[lane]))];
}

/// <summary>Which of a crossing's movements have green at the same time.</summary>
internal sealed record SignalPhase(ImmutableArray<bool> IsGreen);

internal static class Polyline
{
    private const int CurvePieces = 10;
    private const double Tolerance = 1e-9;

    public static double LengthOf(ReadOnlySpan<Vec3> line)
    {
        double length = 0;
        for (int i = 1; i < line.Length; i++)
        {
            length += line[i - 1].DistanceTo(line[i]);
        }

        return length;
    }

    /// <summary>The point at a distance from the start, and the direction there.</summary>
    public static (Vec3 At, Vec3 Heading) At(ReadOnlySpan<Vec3> line, double metres)
    {
        int piece = 1;
        for (; piece < line.Length - 1 && metres > line[piece - 1].DistanceTo(line[piece]); piece++)
        {
            metres -= line[piece - 1].DistanceTo(line[piece]);
        }

        Vec3 heading = (line[piece] - line[piece - 1]).Normalized();
        return (line[piece - 1] + (heading * metres), heading);
    }

    /// <summary>A cubic Hermite curve between two points, as straight pieces with ends in whole millimetres; CityFlow
    /// draws paths through crossings so.</summary>
    /// <param name="from">Start.</param>
    /// <param name="to">End.</param>
    /// <param name="fromHeading">Derivative at the start, m.</param>
    /// <param name="toHeading">Derivative at the end, m.</param>
    public static Vec3[] Curve(Vec3 from, Vec3 to, Vec3 fromHeading, Vec3 toHeading)
    {
        var points = new Vec3[CurvePieces + 1];
        for (int i = 0; i <= CurvePieces; i++)
        {
            double t = (double)i / CurvePieces;
            double end = t * t * (3 - (2 * t));
            Vec3 point = (from * (1 - end)) + (to * end)
                + (fromHeading * (t * (1 - t) * (1 - t))) + (toHeading * (t * t * (t - 1)));
            points[i] = new Vec3(Math.Round(point.X, 3), Math.Round(point.Y, 3), 0);
        }

        return points;
    }

    /// <summary>The first point of a line that lies on another, as its distance from the start of each; null if they do
    /// not meet.</summary>
    public static (double OnFirst, double OnSecond)? Meet(ReadOnlySpan<Vec3> first, ReadOnlySpan<Vec3> second)
    {
        double onFirst = 0;
        for (int i = 1; i < first.Length; i++)
        {
            Vec3 r = first[i] - first[i - 1];
            double onSecond = 0;
            for (int j = 1; j < second.Length; j++)
            {
                Vec3 s = second[j] - second[j - 1];
                Vec3 between = second[j - 1] - first[i - 1];
                double slant = (r.X * s.Y) - (r.Y * s.X);
                double t = ((between.X * s.Y) - (between.Y * s.X)) / slant;
                double u = ((between.X * r.Y) - (between.Y * r.X)) / slant;
                if (Math.Abs(slant) > 1e-8 && IsShare(t) && IsShare(u))
                {
                    return (onFirst + (t * r.Length), onSecond + (u * s.Length));
                }

                onSecond += s.Length;
            }

            onFirst += r.Length;
        }

        return null;
    }

    private static bool IsShare(double x) => x >= -Tolerance && x <= 1 + Tolerance;
}
