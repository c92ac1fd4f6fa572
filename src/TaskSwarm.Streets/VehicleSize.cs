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

    /// <summary>The keys of the limits of weight that it exceeds.</summary>
    public string[] ExceededWeights(OsmTags tags, string side, string[] modes) =>
        [.. Exceeded(Tonnes, WeightKeys, tags, side, modes)];

    /// <summary>The keys of all limits that could concern it.</summary>
    public IEnumerable<string> LimitKeys(string[] modes) =>
        this == default ? [] : KeysOf([.. WeightKeys, .. HeightKeys, .. WidthKeys], "", modes);

    public bool IsTooLarge(OsmTags tags, string side, string[] modes) =>
        Exceeded(Height, HeightKeys, tags, side, modes).Concat(Exceeded(Width, WidthKeys, tags, side, modes)).Any();

    /// <summary>The largest size that passes the same limits of a map, so that similar vehicles share their ways.
    /// </summary>
    public VehicleSize RoundedUp(StreetMap map, string[] modes)
    {
        IEnumerable<double> LimitsIn(OsmTags tags, string[] keys) =>
            Sides.SelectMany(side => KeysOf(keys, side, modes)).Select(tags.Limit).OfType<double>()
                .Concat(tags.Bounds.Where(bound => "max" + bound.Dimension == keys[0]).Select(bound => bound.Limit));
        double NextLimit(double size, string[] keys) => size == 0 ? 0 : map.SizeLimits
            .SelectMany(tags => LimitsIn(tags, keys)).Where(limit => limit >= size).Append(double.MaxValue).Min();

        return new(NextLimit(Tonnes, WeightKeys), NextLimit(Height, HeightKeys), NextLimit(Width, WidthKeys));
    }

    private static IEnumerable<string> KeysOf(string[] keys, string side, string[] modes) =>
        keys.SelectMany(key => modes.Select(mode => $"{key}:{mode}").Prepend(key))
            .SelectMany(key => new[] { key, key + side });

    /// <summary>What is below the legal height is still high enough for a van.</summary>
    private static IEnumerable<string> Exceeded(
        double size, string[] keys, OsmTags tags, string side, string[] modes) => size == 0 || !tags.MayLimitSize
        ? []
        : KeysOf(keys, side, modes)
            .Where(key => tags.Limit(key) < size || (modes[0] == "hgv" && tags[key] == "below_default"));
}
