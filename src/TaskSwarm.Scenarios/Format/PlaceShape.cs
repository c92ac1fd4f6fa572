using System.Diagnostics.CodeAnalysis;

namespace TaskSwarm.Scenarios.Format;

/// <summary>A place, displacement or speed, as a list of its components; <see cref="EarthPlaces"/> has replaced places
/// in degrees.</summary>
internal sealed class PlaceShape(Shape<double> number, FieldAttribute field) : Shape<Vec3>
{
    /// <summary>Half the length of the equator: only a field for places on the Earth has this bound.</summary>
    private const string HalfEquator = "20000km";

    private readonly Shape<IReadOnlyList<double>> _list = List(number, field.Dimensions, field.Dimensions);

    /// <summary>A place on the Earth, for the forms of a field that has others too.</summary>
    public static Shape<Vec3> OnEarth { get; } = (Shape<Vec3>)TypeShapes.Of(
        typeof(Vec3), new FieldAttribute("a place") { Min = "-" + HalfEquator, Max = HalfEquator, Dimensions = 2 });

    internal override string Expected => _list.Expected;

    internal override JsonObject Schema()
    {
        var degrees = new JsonObject { ["type"] = "object", ["required"] = new JsonArray("lat", "lon") };
        return field.Max is HalfEquator
            ? new JsonObject { ["anyOf"] = new JsonArray(_list.Schema(), degrees) }
            : _list.Schema();
    }

    internal override bool TryRead(
        SourceNode node, NodePath path, Problems problems, [MaybeNullWhen(false)] out Vec3 value)
    {
        value = default;
        if (!_list.TryRead(node, path, problems, out IReadOnlyList<double>? read))
        {
            return false;
        }

        value = new Vec3(read[0], read[1], read.Count > 2 ? read[2] : 0);
        if (node is ListNode written)
        {
            problems.Places.Add(written, path, value, isOnEarth: field.Max is HalfEquator);
        }

        return true;
    }
}
