using TaskSwarm.FormationFlight.Control;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Shapes;

/// <summary>A piece of a stroke from one corner or end to the next.</summary>
internal sealed class StrokePart
{
    /// <summary>Cosine of 40 degrees: a stroke that turns by more has a corner.</summary>
    private const double StraightCosine = 0.766;

    private readonly List<(double Along, Vec3 At)> _points;

    private StrokePart(Vec3 start) => _points = [(0, start)];

    public double Length => _points[^1].Along;

    /// <summary>The parts of a stroke.</summary>
    /// <param name="stroke">Its points; one for a dot.</param>
    /// <param name="reach">The length before and after a point over which a turn is measured, so that a slightly
    /// rounded corner counts as a corner and a ripple does not.</param>
    public static IEnumerable<StrokePart> Of(IReadOnlyList<Vec3> stroke, double reach)
    {
        var whole = new StrokePart(stroke[0]);
        foreach (Vec3 point in stroke)
        {
            whole.Add(point);
        }

        double[] straightness = [.. whole._points.Select(p => p.Along == 0 || p.Along == whole.Length ? 1
            : (p.At - whole.At(p.Along - reach)).Normalized().Dot((whole.At(p.Along + reach) - p.At).Normalized()))];
        var part = new StrokePart(stroke[0]);
        for (int i = 1; i < straightness.Length; i++)
        {
            part.Add(whole._points[i].At);
            if (straightness[i] < StraightCosine && whole.Within(i, reach).All(
                other => other < i ? straightness[i] < straightness[other] : straightness[i] <= straightness[other]))
            {
                yield return part;
                part = new StrokePart(whole._points[i].At);
            }
        }

        yield return part;
    }

    /// <summary>The point at a distance from the start, clamped to the part's ends.</summary>
    public Vec3 At(double along)
    {
        int i = Sorted.LastUpTo(_points, along, static point => point.Along);
        (double begin, Vec3 from) = _points[i];
        return along <= 0 || i == _points.Count - 1
            ? from
            : from + ((_points[i + 1].At - from) * ((along - begin) / (_points[i + 1].Along - begin)));
    }

    private IEnumerable<int> Within(int point, double reach)
    {
        int Last(double offset) => Sorted.LastUpTo(_points, _points[point].Along + offset, static p => p.Along);
        return Enumerable.Range(Last(-reach) + 1, Last(reach) - Last(-reach));
    }

    private void Add(Vec3 point)
    {
        if (Length + point.DistanceTo(_points[^1].At) is var along && along > Length)
        {
            _points.Add((along, point));
        }
    }
}
