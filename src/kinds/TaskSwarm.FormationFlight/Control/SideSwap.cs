using TaskSwarm.FormationFlight.Metrics;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Control;

/// <summary>How a symmetric formation comes to face the other way without turning. Each drone keeps to its track and
/// only moves along it, so that the left side becomes the right one.</summary>
/// <param name="Slide">How far ahead all slots move, m: in a column its length, so that the last drone leads.</param>
/// <param name="Folds">Whether instead those behind the origin go as far ahead of it, as the arms of a vee must.
/// </param>
/// <param name="IsOffCentre">Whether one side is longer, as in a grid of four, and is then the other side.</param>
internal readonly record struct SideSwap(double Slide, bool Folds, bool IsOffCentre)
{
    /// <summary>Slots that are nearer are the same, m.</summary>
    private const double Rounding = 0.01;

    /// <summary>The swap of a formation; null if it has no symmetry, or if a fold would bring slots nearer than a
    /// spacing, m.</summary>
    public static SideSwap? Of(Formation shape, double spacing)
    {
        var slots = new PointTree(shape.Offsets);
        double across = shape.Offsets.Min(offset => offset.Y) + shape.Offsets.Max(offset => offset.Y);
        bool Fits(SideSwap swap) => shape.Offsets.Select(offset => offset + swap.WayOf(offset))
            .All(moved => slots.Nearest(new Vec3(-moved.X, across - moved.Y, moved.Z)).First().Distance < Rounding);

        double along = shape.Rear + shape.Offsets.Max(offset => offset.X);
        var slide = new SideSwap(-along, Folds: false, IsOffCentre: Math.Abs(across) >= Rounding);
        if (Fits(slide))
        {
            return slide;
        }

        SideSwap fold = slide with { Slide = 0, Folds = true };
        Vec3[] abreast = [.. shape.Offsets.Select(offset => offset with { X = 0 })];
        return Fits(fold) && ProximityPairs.SmallestDistance(abreast) >= spacing ? fold : null;
    }

    /// <summary>The way of a slot in the formation's frame, m.</summary>
    public Vec3 WayOf(Vec3 offset) => new(Folds ? -2 * offset.X : Slide, 0, 0);
}
