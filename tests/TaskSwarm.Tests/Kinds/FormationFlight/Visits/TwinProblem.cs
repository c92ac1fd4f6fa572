using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.World;
using TaskSwarm.Regret;
using static System.FormattableString;

namespace TaskSwarm.Tests.Kinds.FormationFlight.Visits;

/// <summary>One calm problem, written as a flight and as an assignment. All points are at one height.</summary>
internal sealed class TwinProblem
{
    /// <summary>The default drone cruises at this share of its top speed, and speeds up and brakes by so many m/s².
    /// </summary>
    private const double Cruise = 0.8, Acceleration = 2.86;

    /// <summary>A drone gains most of its height on the way.</summary>
    private const double TakeOffSeconds = 3;

    /// <summary>Drones wait for each other at points that are nearer, m. An assignment has no such waits.</summary>
    private const double Apart = 5;
    private const int Height = 10;
    private const int PadSpacing = 12;

    private readonly int _seed;
    private readonly int[] _topSpeeds;
    private readonly VisitedPoint[] _points;

    public TwinProblem(int seed, int maxPoints)
    {
        var random = new RandomStream((ulong)seed, "twins", "tests");
        bool isMixed = random.OneIn(2);
        int side = random.LogBetween(200, 600);
        int longestStay = random.Pick(5, 20);
        _seed = seed;
        _topSpeeds = [.. Enumerable.Range(0, random.Between(2, 5)).Select(_ => isMixed ? random.Pick(6, 12, 18) : 12)];
        VisitedPoint Draw() => new(
            new Vec3(random.Between(20, 20 + side), random.Between(-side / 2, side / 2), Height),
            random.Between(1, longestStay));
        VisitedPoint[] drawn = [.. Enumerable.Range(0, random.Between(4, maxPoints)).Select(_ => Draw())];
        _points = [.. drawn.Where((point, k) => drawn.Take(k).All(other => other.At.DistanceTo(point.At) > Apart))];
    }

    public int Points => _points.Length;

    /// <summary>The seconds to take off, and those that a drone loses on each way by speeding up and braking.</summary>
    public double Overhead(int drone, int points) =>
        TakeOffSeconds + (points * Cruise * _topSpeeds[drone] / Acceleration);

    public string Flight(string allocation) => Head("formation-flight", allocation) + Invariant($$"""
        drones: [{{Drones((speed, y) => $"{{ maxSpeed: {speed}m/s, start: {{ pads: [[0, {y}, 0]] }} }}")}}]
        control: { tick: 100ms }
        mission: { legs: [{ visit: [{{Tasks((point, _) => $"{{ at: {PlaceOf(point)}, stay: {point.Stay}s }}")}}] }] }
        """);

    public string Assignment(string allocation) => Head("assignment", allocation) + Invariant($$"""
        agents: [{{Drones((speed, y) => $"{{ name: a{y}, speed: {Cruise * speed}m/s, at: [0, {y}] }}")}}]
        tasks: [{{Tasks((point, k) => $"{{ name: t{k}, at: [{point.At.X}, {point.At.Y}], duration: {point.Stay}s }}")}}]
        """);

    private static string PlaceOf(VisitedPoint point) => Invariant($"[{point.At.X}, {point.At.Y}, {point.At.Z}]");

    private string Head(string kind, string allocation) =>
        Invariant($"taskswarm: 1\nkind: {kind}\nname: twin\nseed: {_seed}\nduration: 1h\n")
        + $"allocation: {{ {allocation} }}\n";

    private string Drones(Func<int, int, FormattableString> entry) =>
        string.Join(", ", _topSpeeds.Select((speed, drone) => Invariant(entry(speed, PadSpacing * drone))));

    private string Tasks(Func<VisitedPoint, int, FormattableString> entry) =>
        string.Join(", ", _points.Select((point, number) => Invariant(entry(point, number))));
}
