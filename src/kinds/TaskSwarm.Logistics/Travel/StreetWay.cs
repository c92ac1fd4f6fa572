using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.World;
using TaskSwarm.Streets;

namespace TaskSwarm.Logistics.Travel;

/// <summary>A way over streets. Shares are parts of its travel time.</summary>
internal sealed class StreetWay
{
    private readonly Lazy<(double Share, Vec3 At, double Done)[]> _corners;

    /// <summary>The share at the end of each stretch but the last.</summary>
    private readonly double[] _junctions;

    /// <summary>Rounds as the table does, and adds its rank in millimetres to tell it from ways as long.</summary>
    public StreetWay(StreetNetwork network, MapProjection plane, StreetRamp[] steps, StreetClosure[] closures, int rank)
    {
        StreetStretch[] stretches = [.. steps.Select(step => step.Stretch)];
        List<StreetStep> sums = [default];
        foreach (StreetRamp step in steps)
        {
            sums.Add(sums[^1].Then(step.Step, 0));
        }

        IEnumerable<StreetEdge> edges =
            stretches.Where(stretch => stretch.Length > 0).Select(stretch => network.Edges[stretch.Edge]);
        Ferries = [.. edges.Where(edge => edge.Use.IsFerry).DistinctBy(edge => edge.Way.Id)];
        Restricted = [.. edges.Where(edge => edge.Use.Unplanned is not null)];
        Trip = new Trip(((sums[^1].Length + 5) / 10 * 100L) + rank, (sums[^1].Time + 50) / 100 * 100_000L);
        double Share(int i, double part) =>
            (sums[i].Time + (part * (sums[i + 1].Time - sums[i].Time))) / Math.Max(1, sums[^1].Time);
        Passes = [.. stretches.SelectMany((stretch, i) => closures.Where(closure => stretch.Passes(closure.Blocks))
            .Select(closure => (closure, Share(i, 0), Share(i, 1))))];
        _junctions = [.. Enumerable.Range(0, stretches.Length - 1).Select(i => Share(i, 1))];
        _corners = new(() => [.. stretches.SelectMany((stretch, i) => network.CornersOf(stretch).Skip(Math.Sign(i))
            .Select(c => (Share(i, c.Length / Math.Max(1.0, stretch.Length)), plane.ToPlane(c.At.Degrees),
                (sums[i].Length + c.Length) / Math.Max(1.0, sums[^1].Length))))]);
    }

    public Trip Trip { get; }

    /// <summary>An edge of each ferry that it takes.</summary>
    public StreetEdge[] Ferries { get; }

    /// <summary>Its edges with a restriction that plans do not follow.</summary>
    public StreetEdge[] Restricted { get; }

    /// <summary>The shares between which it is on the street of a closure.</summary>
    public (StreetClosure Closure, double From, double To)[] Passes { get; }

    public IEnumerable<(double Share, Vec3 At)> Corners => _corners.Value.Select(corner => (corner.Share, corner.At));

    /// <summary>How much later a drive must begin to let the closures end that it meets, microseconds.</summary>
    public long WaitAt(long departure, long micros) =>
        Passes.Where(pass => departure + (pass.To * micros) > pass.Closure.During.Ready)
            .Select(pass => pass.Closure.During.Due - departure - (long)(pass.From * micros)).Append(0).Max();

    /// <summary>The junctions that it passes after a share, each as <see cref="After"/> gives it.</summary>
    public IEnumerable<(Vec3 At, double Done)> JunctionsAfter(double share) =>
        _junctions.Where(junction => junction > share).Select(After);

    /// <summary>The position at a share, and the part of the length that is driven by then.</summary>
    public (Vec3 At, double Done) After(double share)
    {
        (double Share, Vec3 At, double Done)[] corners = _corners.Value;
        int next = Array.FindIndex(corners, corner => corner.Share > share);
        if (next < 1)
        {
            return (corners[^1].At, 1);
        }

        (double before, Vec3 at, double done) = corners[next - 1];
        double part = (share - before) / (corners[next].Share - before);
        return (at + (part * (corners[next].At - at)), done + (part * (corners[next].Done - done)));
    }
}
