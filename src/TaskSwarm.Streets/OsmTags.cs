using System.Globalization;
using System.Text.RegularExpressions;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Streets;

/// <summary>The tags that matter for routing. Maps hold them as one text, so that equal ones are judged once.</summary>
internal sealed partial class OsmTags(string text)
{
    private readonly Dictionary<string, string> _values = text.Split('\n').Select(tag => tag.Split('=', 2))
        .DistinctBy(tag => tag[0]).ToDictionary(tag => tag[0], tag => tag[^1]);

    public string? Class => this["highway"]?.Replace("_link", "", StringComparison.Ordinal) ?? this["route"];

    public bool MayLimitSize => LimitSize(text);

    public bool HasContraflow => text.Contains("=opposite", StringComparison.Ordinal);

    /// <summary>Whether nobody can unload there, whatever stands beside it, above it or below it.</summary>
    public bool IsOffTheGround => this["bridge"] is not (null or "no")
        || this["highway"]?.EndsWith("_link", StringComparison.Ordinal) == true;

    /// <summary>Whether it is too large or too fast for turning round.</summary>
    public bool IsLargeRoad => Class is "motorway" or "trunk" || this["motorroad"] == "yes" || Limit("lanes") >= 4;

    /// <summary>The seconds of a ferry's crossing, given as <c>45</c>, <c>00:45</c>, <c>0:45:00</c> or <c>PT45M</c>.
    /// </summary>
    public double? Crossing
    {
        get
        {
            Match time = Duration().Match(this["duration"] ?? "");
            int Part(string name) => int.Parse("0" + time.Groups[name].Value, CultureInfo.InvariantCulture);
            int seconds = (3600 * Part("h")) + (60 * Part("m")) + Part("s");
            return Class == "ferry" && seconds > 0 ? seconds : null;
        }
    }

    public MapLineKind Look => Class switch
    {
        null => MapLineKind.Water,
        "motorway" or "trunk" or "primary" or "secondary" => MapLineKind.MainRoad,
        "tertiary" or "unclassified" or "residential" or "living_street" or "road" => MapLineKind.Street,
        _ => MapLineKind.Path,
    };

    /// <summary>The conditions on sizes in all its tags.</summary>
    public IEnumerable<SizeBound> Bounds => _values.Values.SelectMany(ConditionalRule.AllIn).SelectMany(r => r.Bounds);

    public string? this[string key] => _values.GetValueOrDefault(key);

    public static bool LimitSize(string tags) => SizeKey().IsMatch(tags);

    public static string Join((string Key, string Value)[] tags) =>
        string.Join('\n', tags.Where(tag => Routing().IsMatch(tag.Key)).Select(tag => $"{tag.Key}={tag.Value}"));

    /// <summary>In km/h, tonnes or metres; null for none, or for a word that is not known.</summary>
    public double? Limit(string key) => LimitIn(this[key]);

    /// <inheritdoc cref="Limit"/>
    public static double? LimitIn(string? value)
    {
        Match match = Measure().Match(value ?? "");
        double Number(int group) =>
            double.Parse("0" + match.Groups[group].Value.Replace(',', '.'), CultureInfo.InvariantCulture);
        return (Number(1), match.Success ? match.Groups[2].Value : value?.Split(':')[^1]) switch
        {
            (_, "urban" or "nsl_restricted") => 50,
            (_, "walk" or "living_street") => 7,
            (0, _) => null,
            (var miles, "mph") => miles * 1.609344,
            (var feet, "'" or "ft") => (feet * 0.3048) + (Number(3) * 0.0254),
            (var amount, var unit) => amount * unit switch { "kg" => 1e-3, "lbs" => 4.536e-4, "st" => 0.907, _ => 1 },
        };
    }

    [GeneratedRegex("([0-9]+(?:[.,][0-9]+)?) *([a-z']*) *([0-9]*)")]
    private static partial Regex Measure();

    [GeneratedRegex(@"\A(?:(?<m>[0-9]{1,4})(?: ?min)?|(?<h>[0-9]{1,2}):(?<m>[0-9]{2})(?::(?<s>[0-9]{2}))?"
        + @"|PT(?:(?<h>[0-9]{1,2})H)?(?:(?<m>[0-9]{1,4})M)?)\z")]
    private static partial Regex Duration();

    [GeneratedRegex("weight|height|width")]
    private static partial Regex SizeKey();

    [GeneratedRegex("^(highway|route|area|service|junction|oneway|cycleway|tunnel|motorroad|barrier|locked|zone|type"
        + "|access|vehicle|motor_vehicle|motorcar|goods|hgv|bicycle|foot|max(speed|weight|weightrating|height|width)"
        + "|restriction|except)(:|$)|^(bridge|lanes|duration)$")]
    private static partial Regex Routing();
}
