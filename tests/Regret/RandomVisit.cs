using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.World;
using static System.FormattableString;

namespace TaskSwarm.Regret;

/// <summary>A point to visit, and the seconds to stay there.</summary>
internal readonly record struct VisitedPoint(Vec3 At, int Stay);

/// <summary>Drones on a row of pads, and points in a block of airspace beside them.</summary>
internal sealed class RandomVisit
{
    private const int PadSpacing = 6;

    private readonly RandomStream _random;

    public RandomVisit(int seed, int maxDrones = 12, int maxPoints = 60)
    {
        _random = new RandomStream((ulong)seed, "visits", "regret");
        Pads = [.. Enumerable.Range(0, _random.Between(4, maxDrones)).Select(k => new Vec3(0, PadSpacing * k, 0))];
        int side = _random.LogBetween(60, 400);
        int longestStay = _random.Pick(0, 5, 20);
        VisitedPoint Draw() => new(
            new Vec3(_random.Between(20, 20 + side), _random.Between(-side / 2, side / 2), _random.Between(10, 60)),
            _random.Between(0, longestStay));
        Points = [.. Enumerable.Range(0, _random.Between(10, maxPoints)).Select(_ => Draw()).DistinctBy(p => p.At)];
    }

    public IReadOnlyList<Vec3> Pads { get; }

    public IReadOnlyList<VisitedPoint> Points { get; }

    /// <summary>The sections of a calm flight that ends with its last visit.</summary>
    public static string Sections(IEnumerable<Vec3> pads, IEnumerable<VisitedPoint> points) => $$"""
        drones: { start: { pads: [{{string.Join(", ", pads.Select(TextOf))}}] } }
        control: { tick: 100ms }
        mission: { legs: [{{LegOver(points)}}] }
        """;

    private static string TextOf(Vec3 place) => Invariant($"[{place.X}, {place.Y}, {place.Z}]");

    private static string LegOver(IEnumerable<VisitedPoint> points) =>
        $"{{ visit: [{string.Join(", ", points.Select(EntryOf))}] }}";

    private static string EntryOf(VisitedPoint point) =>
        Invariant($"{{ at: {TextOf(point.At)}, stay: {point.Stay}s }}");
}
