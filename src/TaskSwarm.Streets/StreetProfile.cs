using System.Globalization;
using System.Text.RegularExpressions;
using TaskSwarm.Kernel.World;
using static System.FormattableString;

namespace TaskSwarm.Streets;

/// <summary>What the tags of OpenStreetMap mean for one sort of vehicle.</summary>
/// <param name="Name">Car, lorry, bicycle or foot.</param>
/// <param name="TopSpeed">In km/h.</param>
/// <param name="Modes">The keys of access that apply, the most specific first.</param>
internal sealed record StreetProfile(string Name, double TopSpeed, params string[] Modes)
{
    /// <summary>By class of highway, in km/h: those of OSRM's car, and of a bicycle where cars do not belong.</summary>
    private static readonly (string Class, double Speed)[] UsualSpeeds =
    [
        ("motorway", 90), ("trunk", 85), ("primary", 65), ("secondary", 55), ("tertiary", 40), ("unclassified", 25),
        ("residential", 25), ("road", 25), ("service", 15), ("living_street", 10), ("ferry", 10), ("track", 12),
        ("cycleway", 15), ("path", 12), ("bridleway", 8), ("pedestrian", 8), ("footway", 8), ("steps", 2),
    ];

    public static IEnumerable<string> Classes => UsualSpeeds.Select(usual => usual.Class);

    /// <summary>Replace some of the usual speeds.</summary>
    public IReadOnlyList<(string Class, double Speed)> Speeds { get; init; } = [];

    public (double Tonnes, double Height) Size { get; init; }

    /// <summary>Whether speed limits lengthen the time of a way. They always count when the way is chosen.</summary>
    public bool IsTimedByLimits { get; init; } = true;

    /// <summary>Whether places are snapped only to streets from which the others can be reached, and back.</summary>
    public bool NeedsWayBack { get; init; } = true;

    public string Key => string.Join(' ', Speeds.Select(s => Invariant($"{s.Class}={s.Speed}")))
        + Invariant($" {Name} {Size.Tonnes} {Size.Height} {IsTimedByLimits} {NeedsWayBack}");

    private bool HasMotor => Name is "car" or "lorry";

    public static StreetProfile? Of(string name, double? tonnes = null, double? height = null) => name switch
    {
        "car" or "van" => new("car", 200, "motorcar", "motor_vehicle", "vehicle"),
        "lorry" or "truck" or "hgv" =>
            new("lorry", 80, "hgv", "motorcar", "motor_vehicle", "vehicle") { Size = (tonnes ?? 12, height ?? 3.8) },
        "bicycle" or "bike" => new("bicycle", 15, "bicycle", "vehicle"),
        "foot" => new("foot", 5, "foot"),
        _ => null,
    };

    /// <summary>Null for a way that it must not use.</summary>
    public StreetUse? UseOf(OsmTags way)
    {
        bool isUsual = way.Class switch
        {
            _ when way.Class == "motorway" || way["motorroad"] == "yes" => HasMotor,
            "track" or "cycleway" or "path" => !HasMotor,
            "bridleway" or "pedestrian" or "footway" or "steps" or "ferry" => Name == "foot",
            _ => !HasMotor || way["service"] != "emergency_access",
        };
        string? oneWay = Name == "foot" ? way["oneway:foot"] : Own(way, "oneway:")
            ?? (!HasMotor && way.HasContraflow ? "no" : way["oneway"])
            ?? (way["junction"] is "roundabout" or "circular" || way.Class == "motorway" ? "yes" : null);
        double usual = Math.Min(TopSpeed, UsualSpeeds.Concat(Speeds).LastOrDefault(s => s.Class == way.Class).Speed);
        double Speed(string side, bool isAgainst) => isAgainst || AccessTo(way, isUsual, side) == StreetAccess.No ? 0
            : Math.Min(
                Math.Min(usual, way.Limit("maxspeed:" + Modes[0]) ?? usual),
                way.Limit("maxspeed" + side) ?? way.Limit("maxspeed") ?? way.Limit("zone:maxspeed") ?? usual);
        var use = new StreetUse(
            Speed(":forward", oneWay is "-1" or "reverse"), Speed(":backward", oneWay is "yes" or "true" or "1"),
            AccessTo(way, isUsual) == StreetAccess.Destination,
            way.Class is not ("motorway" or "ferry") && way["tunnel"] is null or "no" && way["motorroad"] != "yes",
            IsTimedByLimits ? null : usual);
        bool isOpen = oneWay != "reversible" && !(HasMotor && way["area"] == "yes");
        return isOpen && use.Forward + use.Backward > 0 ? use : null;
    }

    public StreetAccess AccessAt(OsmTags node) => AccessTo(node, node["barrier"] switch
    {
        "wall" or "fence" => false,
        "stile" or "turnstile" or "full-height_turnstile" or "kissing_gate" => Name == "foot",
        "bollard" or "block" or "chain" or "cycle_barrier" or "motorcycle_barrier" or "jersey_barrier" or "bus_trap"
            or "sump_buster" or "planter" or "log" or "debris" or "post" or "yes" => !HasMotor,
        _ => node["locked"] != "yes",
    });

    /// <summary>Such as <c>no_left_turn</c>; null if the restriction is for others.</summary>
    public string? TurnRuleOf(OsmTags relation)
    {
        if (relation["except"]?.Split(';', StringSplitOptions.TrimEntries).Intersect(Modes).Any() == true)
        {
            return null;
        }

        bool applies = relation["type"]?.Split(':') is [_, var mode] ? Modes.Contains(mode) : Name != "foot";
        return Own(relation, "restriction:") ?? (applies ? relation["restriction"] : null);
    }

    /// <summary>The general key opens no footpath to cars.</summary>
    private StreetAccess AccessTo(OsmTags tags, bool isUsual, string side = "") =>
        Size != default && (Exceeds(Size.Tonnes, tags, side, "maxweight", "maxweightrating")
            || Exceeds(Size.Height, tags, side, "maxheight", "maxheight:physical")) ? StreetAccess.No
        : (Own(tags, "", side) ?? (isUsual ? tags["access"] ?? "yes" : "no")).Split(';').Max(word => word.Trim() switch
        {
            "yes" or "designated" or "permissive" or "official" or "public" or "unknown" => StreetAccess.Yes,
            "destination" or "delivery" or "customers" or "discouraged" or "dismount" => StreetAccess.Destination,
            _ => StreetAccess.No,
        });

    private static bool Exceeds(double size, OsmTags tags, string side, params string[] keys) => keys
        .SelectMany(key => new[] { key, key + side, key + ":hgv", key + ":hgv" + side })
        .Any(key => tags.Limit(key) < size || tags[key] == "below_default");

    private string? Own(OsmTags tags, string prefix, string side = "") =>
        Modes.Select(mode => tags[prefix + mode + side] ?? tags[prefix + mode]).FirstOrDefault(v => v is not null);
}

internal enum StreetAccess
{
    No,
    Destination,
    Yes,
}

/// <summary>The speeds on a way in km/h, 0 against a one-way street. Tunnels and motorways have no doors.</summary>
internal sealed record StreetUse(
    double Forward, double Backward, bool IsForDestination, bool HasDoors, double? TimedAt);

/// <summary>The tags that matter for routing. Maps hold them as one text, so that equal ones are judged once.</summary>
internal sealed partial class OsmTags(string text)
{
    private readonly Dictionary<string, string> _values = text.Split('\n').Select(tag => tag.Split('=', 2))
        .DistinctBy(tag => tag[0]).ToDictionary(tag => tag[0], tag => tag[^1]);

    public string? Class => this["highway"]?.Replace("_link", "", StringComparison.Ordinal) ?? this["route"];

    public bool HasContraflow => text.Contains("=opposite", StringComparison.Ordinal);

    public MapLineKind Look => Class switch
    {
        null => MapLineKind.Water,
        "motorway" or "trunk" or "primary" or "secondary" => MapLineKind.MainRoad,
        "tertiary" or "unclassified" or "residential" or "living_street" or "road" => MapLineKind.Street,
        _ => MapLineKind.Path,
    };

    public string? this[string key] => _values.GetValueOrDefault(key);

    public static string Join((string Key, string Value)[] tags) =>
        string.Join('\n', tags.Where(tag => Routing().IsMatch(tag.Key)).Select(tag => $"{tag.Key}={tag.Value}"));

    /// <summary>In km/h, tonnes or metres; null for none, or for a word that is not known.</summary>
    public double? Limit(string key)
    {
        Match match = Measure().Match(this[key] ?? "");
        double Number(int group) =>
            double.Parse("0" + match.Groups[group].Value.Replace(',', '.'), CultureInfo.InvariantCulture);
        return (Number(1), match.Success ? match.Groups[2].Value : this[key]?.Split(':')[^1]) switch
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

    [GeneratedRegex("^(highway|route|area|service|junction|oneway|cycleway|tunnel|motorroad|barrier|locked|zone|type"
        + "|access|vehicle|motor_vehicle|motorcar|hgv|bicycle|foot|max(speed|weight|weightrating|height)"
        + "|restriction|except)(:|$)")]
    private static partial Regex Routing();
}
