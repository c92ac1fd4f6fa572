using TaskSwarm.FormationFlight.Metrics;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.FormationFlight.Shapes;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.FormationFlight.Control;

/// <summary>
/// A formation: the offsets of its slots in its own frame (x ahead, y to the left, z up; metres). Slot 0 is the
/// leader's. Slots are listed by descending priority: with too few drones the last ones stay empty.
/// </summary>
internal sealed record Formation(string Name, IReadOnlyList<Vec3> Offsets)
{
    private readonly Lazy<double> _smallestSpacing = new(() => ProximityPairs.SmallestDistance(Offsets));
    private readonly Lazy<PointTree> _tree = new(() => new PointTree(Offsets));
    private readonly Vec3 _centre = Offsets.Aggregate((a, b) => a + b) / Offsets.Count;
    private readonly double _lowest = Offsets.Min(offset => offset.Z);

    public int Count => Offsets.Count;

    /// <summary>Smallest distance between two slots, m; infinity for fewer than two.</summary>
    public double SmallestSpacing() => _smallestSpacing.Value;

    /// <summary>The x offset of the rearmost slot, m; negative behind the origin.</summary>
    public double Rear { get; } = Offsets.Min(offset => offset.X);

    /// <summary>How far from the origin the farthest slot is, m.</summary>
    public double Radius { get; } = Offsets.Max(offset => offset.Length);

    /// <summary>Level distance of the outermost slot from the origin, m.</summary>
    public double Reach { get; } = Offsets.Max(offset => VectorMath.Horizontal(offset).Length);

    /// <summary>Whether the slot nearest to the centre is enclosed by others, unlike in a line or a ring.</summary>
    public bool HasInside => Neighbours(Offsets[_tree.Value.Nearest(_centre).First().Point]).Count() > 4;

    /// <summary>The same formation without the slots after the first <paramref name="count"/>.</summary>
    public Formation First(int count) => count < Count ? new Formation(Name, [.. Offsets.Take(count)]) : this;

    public Formation Shifted(Vec3 shift) =>
        shift == Vec3.Zero ? this : new Formation(Name, [.. Offsets.Select(offset => offset + shift)]);

    /// <summary>A slot's offset in a copy of the formation that is larger by a share. The copy grows sideways from the
    /// centre and upwards from the lowest slot.</summary>
    public Vec3 Widened(Vec3 offset, double share) => offset + ((offset - _centre with { Z = _lowest }) * share);

    /// <summary>The offsets of a slot's neighbours that are nearer to the centre than the slot is.</summary>
    public IEnumerable<Vec3> InnerNeighbours(Vec3 offset) =>
        Neighbours(offset).Where(other => other.DistanceTo(_centre) < offset.DistanceTo(_centre));

    private IEnumerable<Vec3> Neighbours(Vec3 offset) => _tree.Value.Nearest(offset).Skip(1)
        .TakeWhile(other => other.Distance < 1.5 * SmallestSpacing()).Select(other => Offsets[other.Point]);
}

/// <summary>An entry of the section <c>formations</c>: a shape for any number of slots.</summary>
[Variants(
    "a formation", typeof(VeeFormationShape), typeof(LineFormationShape), typeof(ColumnFormationShape),
    typeof(CircleFormationShape), typeof(GridFormationShape), typeof(CustomFormationShape), typeof(TextFormationPlan),
    typeof(PictureFormationPlan), Key = "shape", Description = "shape of the formation")]
internal abstract record FormationShape
{
    public virtual int MaxSlots => int.MaxValue;

    /// <summary>The formation with <paramref name="count"/> slots; a custom one drops its last offsets.</summary>
    public abstract Formation Make(int count);

    /// <summary>The formation whose offsets a function computes from the slot numbers.</summary>
    protected static Formation Make(string name, int count, Func<int, Vec3> place)
    {
        ArgumentOutOfRangeException.ThrowIfNegativeOrZero(count);
        return new Formation(name, [.. Enumerable.Range(0, count).Select(place)]);
    }
}

/// <summary>The leader at the apex, the others in pairs on two arms, left before right; spacing runs along an arm.
/// </summary>
[Section("a vee", Word = "vee")]
internal sealed record VeeFormationShape(
    [Spacing] double Spacing,
    [Field("half the angle between the arms", Min = "10deg", Max = "80deg", Default = "45deg")] double Angle)
    : FormationShape
{
    public override Formation Make(int count) => Make("vee", count, k =>
    {
        double along = Spacing * ((k + 1) / 2);
        return new Vec3(-StableMath.Cos(Angle) * along, (k % 2 == 1 ? 1 : -1) * StableMath.Sin(Angle) * along, 0);
    });
}

/// <summary>Centred on the origin: the leader nearest to it, the others alternately to its left and right.</summary>
[Section("a line abreast", Word = "line")]
internal sealed record LineFormationShape([Spacing] double Spacing) : FormationShape
{
    public override Formation Make(int count)
    {
        double middle = count % 2 == 0 ? Spacing / 2 : 0;
        return Make("line", count, k => new Vec3(0, ((k % 2 == 1 ? Spacing : -Spacing) * ((k + 1) / 2)) - middle, 0));
    }
}

/// <summary>A column in line astern.</summary>
[Section("a column", Word = "column")]
internal sealed record ColumnFormationShape([Spacing] double Spacing) : FormationShape
{
    public override Formation Make(int count) => Make("column", count, k => new Vec3(-Spacing * k, 0, 0));
}

/// <summary>A circle about the origin, the leader ahead.</summary>
[Section("a circle", Word = "circle")]
internal sealed record CircleFormationShape([Spacing] double Spacing) : FormationShape
{
    public override Formation Make(int count) => new("circle", [.. Polygon.Regular(Vec3.Zero, Spacing, count)]);
}

/// <summary>Rows of a near-square grid, the leader in the first row, filled row by row from the front.</summary>
[Section("a grid", Word = "grid")]
internal sealed record GridFormationShape([Spacing] double Spacing) : FormationShape
{
    public override Formation Make(int count)
    {
        int width = (int)Math.Ceiling(Math.Sqrt(count));
        return Make("grid", count, k =>
        {
            int column = k % width;
            int sideways = (column % 2 == 1 ? 1 : -1) * ((column + 1) / 2);
            return new Vec3(-Spacing * (k / width), Spacing * sideways, 0);
        });
    }
}

[Section("a custom formation", Word = "custom")]
internal sealed record CustomFormationShape(
    [Place(
        "offset of each slot: ahead, to the left, up; the leader's first", MinItems = 1, MaxItems = 10_000)]
    IReadOnlyList<Vec3> Offsets) : FormationShape
{
    public override int MaxSlots => Offsets.Count;

    public override Formation Make(int count) => new("custom", [.. Offsets.Take(count)]);
}

[AttributeUsage(AttributeTargets.Parameter)]
internal sealed class SpacingAttribute : FieldAttribute
{
    public SpacingAttribute()
        : base("distance between neighbours")
    {
        Above = "0m";
        Max = "10km";
        Default = "8m";
    }
}
