using TaskSwarm.FormationFlight.Metrics;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Control;

/// <summary>How a symmetric formation comes to face the other way without turning: each drone goes to the slot that
/// mirrors its own, so that the left side becomes the right one.</summary>
/// <param name="Slide">The way that all slots share, m. It is zero if the formation's origin is its middle.</param>
/// <param name="Folds">Whether those behind the origin also go as far ahead of it, as the arms of a vee must.</param>
internal readonly record struct SideSwap(Vec3 Slide, bool Folds)
{
    /// <summary>Slots that are nearer are the same, m.</summary>
    private const double Rounding = 0.01;

    /// <summary>The swap of a formation; null if it has no symmetry, or if a fold would bring slots nearer than a
    /// spacing, m.</summary>
    public static SideSwap? Of(Formation shape, double spacing)
    {
        var slots = new PointTree(shape.Offsets);
        bool Fits(SideSwap swap) => shape.Offsets.Select(offset => offset + swap.WayOf(offset))
            .All(moved => slots.Nearest(new Vec3(-moved.X, -moved.Y, moved.Z)).First().Distance < Rounding);

        double across = shape.Offsets.Min(offset => offset.Y) + shape.Offsets.Max(offset => offset.Y);
        double along = shape.Rear + shape.Offsets.Max(offset => offset.X);
        var slide = new SideSwap(new Vec3(-along, -across, 0), Folds: false);
        if (Fits(slide))
        {
            return slide;
        }

        var fold = new SideSwap(new Vec3(0, -across, 0), Folds: true);
        Vec3[] abreast = [.. shape.Offsets.Select(offset => offset with { X = 0 })];
        return Fits(fold) && ProximityPairs.SmallestDistance(abreast) >= spacing ? fold : null;
    }

    /// <summary>The way of a slot in the formation's frame, m.</summary>
    public Vec3 WayOf(Vec3 offset) => Folds ? Slide with { X = -2 * offset.X } : Slide;
}
