using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.FormationFlight.Visits;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.LostLinks;

/// <summary>Chooses the heights at which an unheard drone may fly home: below the working drones if there is room,
/// since descending costs no extra energy, and else above them.</summary>
[Immutable]
internal sealed class ReturnHeightSelector
{
    private const int MaxLayers = 6;

    /// <summary>The distance between layers, as a multiple of the downwash distance.</summary>
    private const double Room = 1.1;

    /// <summary>The interval at which courses are sampled, s, and the limit on the samples of all courses together.
    /// </summary>
    private const double SampleSeconds = 1, MaxSamples = 2000;

    private readonly double _ceiling;

    /// <summary>The height of the tallest formation, m.</summary>
    private readonly double _tallest;

    /// <summary>The distance from the lowest layer to the highest, unless ground or ceiling limit it, m.</summary>
    private readonly double _span;

    private readonly Work[] _work;

    public ReturnHeightSelector(FlightPlan plan)
    {
        Gap = Room * plan.Guard!.Downwash;
        _ceiling = plan.Airspace.Ceiling;
        _span = Gap * Math.Min(MaxLayers - 1, Math.Ceiling(Math.Sqrt(plan.Drones.Count) / 2));
        _work = [.. WorkOf(plan).DefaultIfEmpty()];
        _tallest = _work.Max(work => work.Highest - work.Lowest);
    }

    /// <summary>The distance between two layers, m.</summary>
    public double Gap { get; }

    /// <summary>The band of layers for a drone at a place. A drone that is already in its band gets about the same band
    /// again.</summary>
    /// <param name="place">Where the drone waits.</param>
    /// <param name="floor">The lowest height at which the drone may fly home, m.</param>
    /// <param name="commonFloor">A floor that is the same for any drone above or below this one, m. It decides between
    /// down and up, since drones that wait above each other must not choose opposite directions.</param>
    public HeightBand For(Vec3 place, double floor, double commonFloor)
    {
        double Distance(Work work) => Math.Max(0, VectorMath.Horizontal(work.Centre - place).Length - work.Radius);
        double reach = _work.Min(Distance) + Gap;
        Work[] near = Array.FindAll(_work, work => Distance(work) <= reach);
        double lowest = near.Min(work => work.Lowest);
        double highest = near.Max(work => work.Highest);

        double top = Math.Min(Math.Max(place.Z - _tallest, lowest) - Gap, Math.Max(place.Z, floor + _span));
        var below = new HeightBand(Math.Max(floor, top - _span), Math.Min(top, _ceiling), IsFree: true);
        double over = Math.Min(Math.Max(place.Z, lowest) + _tallest, highest) + Gap;
        double bottom = Math.Max(Math.Max(floor, over), place.Z - _span);
        var above = new HeightBand(bottom, Math.Min(_ceiling, bottom + _span), IsFree: true);

        double roomAbove = _ceiling - Math.Max(commonFloor, highest + Gap);
        bool prefersBelow = place.Z < lowest - Gap || roomAbove < 0
            || lowest - Gap - commonFloor >= Math.Min(_span / 4, roomAbove);
        HeightBand[] choices = prefersBelow ? [below, above] : [above, below];
        var shared = new HeightBand(floor, Math.Min(_ceiling, floor + _span), IsFree: false);
        return choices.FirstOrDefault(band => band.Depth >= 0, shared);
    }

    private static IEnumerable<Work> WorkOf(FlightPlan plan)
    {
        var layers = new FlightPhaseHeights(plan);
        FormationLeg[] legs = [.. plan.Legs.OfType<FormationLeg>()];
        double interval = Math.Max(SampleSeconds, legs.Sum(leg => leg.Course.Seconds) / MaxSamples);
        foreach (FormationLeg leg in legs)
        {
            IReadOnlyList<Vec3> offsets = leg.Shape.With(leg.Slots).Offsets;
            double radius = leg.Shape.With(leg.Slots).Reach;
            double lowest = offsets.Min(offset => offset.Z);
            double highest = layers.HighestIn(leg).Z;
            for (double seconds = 0; seconds < leg.Course.Seconds + interval; seconds += interval)
            {
                Vec3 origin = leg.Course.At(seconds).Origin;
                yield return new Work(origin, radius, origin.Z + lowest, origin.Z + highest);
            }
        }

        foreach (VisitLeg leg in plan.Legs.OfType<VisitLeg>())
        {
            Vec3 low = leg.Places.Aggregate(VectorMath.Min);
            Vec3 high = leg.Places.Aggregate(VectorMath.Max);
            yield return new Work((low + high) / 2, VectorMath.Horizontal(high - low).Length / 2, low.Z, high.Z);
        }

        if (plan.Search?.Search is { Area: var area, Height: var height })
        {
            Vec3 centre = (area.Aggregate(VectorMath.Min) + area.Aggregate(VectorMath.Max)) / 2;
            yield return new Work(centre, area.Max(centre.DistanceTo), height, layers.Visits ?? height);
        }
    }

    /// <summary>An upright cylinder in which drones work at some time, m.</summary>
    private readonly record struct Work(Vec3 Centre, double Radius, double Lowest, double Highest);
}

/// <summary>A range of heights, m. <c>IsFree</c> is false if other drones work in it.</summary>
internal readonly record struct HeightBand(double Bottom, double Top, bool IsFree)
{
    public double Depth => Top - Bottom;
}
