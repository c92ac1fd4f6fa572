namespace TaskSwarm.Streets;

/// <summary>The gross weight of a vehicle in tonnes, and its height and width in metres; 0 for what does not count.
/// </summary>
internal readonly record struct VehicleSize(double Tonnes, double Height, double Width)
{
    /// <summary>Above this weight, the rules for heavy goods vehicles apply.</summary>
    private const double LightTonnes = 3.5;

    private static readonly string[] WeightKeys = ["maxweight", "maxweightrating"];
    private static readonly string[] HeightKeys = ["maxheight", "maxheight:physical"];
    private static readonly string[] WidthKeys = ["maxwidth", "maxwidth:physical"];
    private static readonly string[] Sides = ["", ":forward", ":backward"];

    /// <summary>A loaded panel van with a high roof, without its mirrors.</summary>
    public static VehicleSize Van => new(LightTonnes, 2.6, 2.05);

    public static VehicleSize Lorry => new(12, 3.8, 2.55);

    public bool IsHeavy => Tonnes > LightTonnes;

    /// <summary>The same, with what it lacks from another.</summary>
    public VehicleSize Or(VehicleSize usual) => new(
        Tonnes > 0 ? Tonnes : usual.Tonnes,
        Height > 0 ? Height : usual.Height,
        Width > 0 ? Width : usual.Width);

    public bool IsTooHeavy(OsmTags tags, string side, string mode) => Exceeds(Tonnes, WeightKeys, tags, side, mode);

    public bool IsTooLarge(OsmTags tags, string side, string mode) =>
        Exceeds(Height, HeightKeys, tags, side, mode) || Exceeds(Width, WidthKeys, tags, side, mode);

    /// <summary>The largest size that passes the same limits of a map, so that similar vehicles share their ways.
    /// </summary>
    public VehicleSize RoundedUp(StreetMap map, string mode)
    {
        double NextLimit(double size, string[] keys) => size == 0 ? 0 : (
            from tags in map.SizeLimits
            from side in Sides
            from key in KeysOf(keys, side, mode)
            where tags.Limit(key) >= size
            select tags.Limit(key)).Min() ?? double.MaxValue;

        return new(NextLimit(Tonnes, WeightKeys), NextLimit(Height, HeightKeys), NextLimit(Width, WidthKeys));
    }

    private static IEnumerable<string> KeysOf(string[] keys, string side, string mode) =>
        keys.SelectMany(key => new[] { key, key + side, $"{key}:{mode}", $"{key}:{mode}{side}" });

    /// <summary>What is below the legal height is still high enough for a van.</summary>
    private static bool Exceeds(double size, string[] keys, OsmTags tags, string side, string mode) =>
        size > 0 && KeysOf(keys, side, mode)
            .Any(key => tags.Limit(key) < size || (mode == "hgv" && tags[key] == "below_default"));
}
