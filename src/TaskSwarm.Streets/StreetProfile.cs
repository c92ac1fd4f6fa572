using static System.FormattableString;

namespace TaskSwarm.Streets;

/// <summary>What the tags of OpenStreetMap mean for one sort of vehicle.</summary>
/// <param name="Name">One of <see cref="Names"/>.</param>
/// <param name="TopSpeed">In km/h.</param>
/// <param name="TurnSeconds">How long it takes to turn round; 0 without a motor.</param>
/// <param name="Modes">The keys of access that apply, the most specific first.</param>
internal sealed record StreetProfile(string Name, double TopSpeed, int TurnSeconds, params string[] Modes)
{
    /// <summary>By class of highway, in km/h: those of OSRM's car, and of a bicycle where cars do not belong.</summary>
    private static readonly (string Class, double Speed)[] UsualSpeeds =
    [
        ("motorway", 90), ("trunk", 85), ("primary", 65), ("secondary", 55), ("tertiary", 40), ("unclassified", 25),
        ("residential", 25), ("road", 25), ("service", 15), ("living_street", 10), ("ferry", 10), ("track", 12),
        ("cycleway", 15), ("path", 12), ("bridleway", 8), ("pedestrian", 8), ("footway", 8), ("steps", 2),
    ];

    private static readonly StreetProfile Car = new("car", 200, 20, "motorcar", "motor_vehicle", "vehicle");

    public static string[] Names { get; } = ["car", "van", "lorry", "bicycle", "foot"];

    public static IEnumerable<string> Classes => UsualSpeeds.Select(usual => usual.Class);

    /// <summary>Replace some of the usual speeds.</summary>
    public IReadOnlyList<(string Class, double Speed)> Speeds { get; init; } = [];

    public VehicleSize Size { get; init; }

    /// <summary>Whether speed limits lengthen the time of a way. They always count when the way is chosen.</summary>
    public bool IsTimedByLimits { get; init; } = true;

    /// <summary>Whether places are snapped only to streets from which the others can be reached, and back.</summary>
    public bool NeedsWayBack { get; init; } = true;

    /// <summary>Whether a stop is just the nearest point of a public street, at which walking and turning take no
    /// time. Routino's ways are so, and those of runs that were stored with a map of the first form.</summary>
    public bool IsPlain { get; init; }

    /// <inheritdoc cref="StreetMap.ReadsConditions"/>
    public bool ReadsConditions { get; init; } = true;

    public string Key => string.Join(' ', Speeds.Select(s => Invariant($"{s.Class}={s.Speed}")))
        + Invariant($" {Name} {Modes[0]} {Size.Tonnes} {Size.Height} {Size.Width}")
        + $" {IsTimedByLimits} {NeedsWayBack} {IsPlain}";

    public bool HasMotor => TurnSeconds > 0;

    /// <summary>The modes whose limits of size it keeps.</summary>
    private string[] LimitedModes => ReadsConditions ? Modes : Modes[..1];

    /// <summary>The profile of a name, for a vehicle of which a part of the size may be known; null for no such name.
    /// </summary>
    public static StreetProfile? Of(string name, VehicleSize size = default)
    {
        string[] heavy = ["hgv", "goods", .. Car.Modes];
        return name switch
        {
            "car" or "pkw" => Car with { Size = size, Modes = size.IsHeavy ? heavy : Car.Modes },
            "van" or "transporter" => new("van", Car.TopSpeed, 30, size.IsHeavy ? heavy : heavy[1..])
            {
                Size = size.Or(VehicleSize.Van),
            },
            "lorry" or "truck" or "hgv" or "lkw" =>
                new("lorry", 80, 60, heavy) { Size = size.Or(VehicleSize.Lorry) },
            "bicycle" or "bike" or "fahrrad" => new("bicycle", 15, 0, "bicycle", "vehicle"),
            "foot" => new("foot", 5, 0, "foot"),
            _ => null,
        };
    }

    /// <summary>The profile as it drives on a map. On a plain one, a van was a car.</summary>
    public StreetProfile On(StreetMap map)
    {
        StreetProfile own = map.IsPlain && Name == "van" ? Car with { Speeds = Speeds } : this;
        bool isPlain = IsPlain || map.IsPlain;
        return own with
        {
            Size = own.Size.RoundedUp(map, own.Modes),
            IsPlain = isPlain,
            ReadsConditions = map.ReadsConditions && !isPlain,
        };
    }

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
        DeliveryHours? hours = HoursOf(way, isUsual);
        double usual = Math.Min(TopSpeed, UsualSpeeds.Concat(Speeds).LastOrDefault(s => s.Class == way.Class).Speed);
        StreetAccess Access(string side) => AccessTo(way, isUsual, side, hours);
        double Speed(string side, bool isAgainst) => isAgainst || Access(side) == StreetAccess.No ? 0
            : Math.Min(
                Math.Min(usual, way.Limit("maxspeed:" + Modes[0]) ?? usual),
                way.Limit("maxspeed" + side) ?? way.Limit("maxspeed") ?? way.Limit("zone:maxspeed") ?? usual);
        var use = new StreetUse(
            Speed(":forward", oneWay is "-1" or "reverse"), Speed(":backward", oneWay is "yes" or "true" or "1"))
        {
            // What is barred in general may be open in one direction.
            Access = Access("") == StreetAccess.No ? StreetAccess.Yes : Access(""),
            HasDoors = way.Class is not ("motorway" or "ferry") && way["tunnel"] is null or "no"
                && way["motorroad"] != "yes" && (IsPlain || !way.IsOffTheGround),
            TimedAt = IsTimedByLimits ? null : usual,
            IsLarge = way.IsLargeRoad && HasMotor && !IsPlain,
            IsFerry = way.Class == "ferry",
            Crossing = way.Crossing,
            Hours = hours,
            Unplanned = hours is null ? new StreetConditions(this, way).Unplanned() : null,
        };
        bool isOpen = oneWay != "reversible" && !(HasMotor && way["area"] == "yes");
        return isOpen && use.Forward + use.Backward > 0 ? use : null;
    }

    public StreetAccess AccessAt(OsmTags node)
    {
        bool isUsual = node["barrier"] switch
        {
            "wall" or "fence" => false,
            "stile" or "turnstile" or "full-height_turnstile" or "kissing_gate" => Name == "foot",
            "bollard" or "block" or "chain" or "cycle_barrier" or "motorcycle_barrier" or "jersey_barrier" or "bus_trap"
                or "sump_buster" or "planter" or "log" or "debris" or "post" or "yes" => !HasMotor,
            _ => node["locked"] != "yes",
        };

        // The bollard of a pedestrian zone opens with the zone.
        return AccessTo(node, isUsual, "", HoursOf(node, isUsual));
    }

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

    /// <summary>What a value of access means, on a way where the vehicle usually belongs or not.</summary>
    public StreetAccess RightBy(string word, bool isUsual) => word switch
    {
        "yes" or "designated" or "permissive" or "official" or "public" or "unknown" => StreetAccess.Yes,
        "destination" or "delivery" or "customers" or "discouraged" or "dismount" => StreetAccess.Destination,
        "private" or "permit" or "residents" when !IsPlain && isUsual => StreetAccess.Private,
        _ => StreetAccess.No,
    };

    /// <summary>When a street or barrier is open that is not always so; null for all others.</summary>
    private DeliveryHours? HoursOf(OsmTags tags, bool isUsual)
    {
        string? rule = Modes.Append("access").Select(mode => tags[mode + StreetConditions.Suffix])
            .FirstOrDefault(value => value is not null);
        if (rule is null || IsPlain || !HasMotor)
        {
            return null;
        }

        bool isZone = tags.Class == "pedestrian";
        if (RightTo(tags, isUsual, "") >= StreetAccess.Destination)
        {
            return isZone ? DeliveryHours.UnlessClosed(rule) : null;
        }

        return isUsual || isZone || tags.Class is null ? DeliveryHours.WhenOpened(rule) : null;
    }

    private StreetAccess AccessTo(OsmTags tags, bool isUsual, string side, DeliveryHours? hours)
    {
        var conditions = new StreetConditions(this, tags);
        string[] exceeded = Size.ExceededWeights(tags, side, LimitedModes);
        if (Size.IsTooLarge(tags, side, LimitedModes) || !exceeded.All(conditions.ExemptsDeliveriesFrom))
        {
            return StreetAccess.No;
        }

        StreetAccess plain = hours is null ? RightTo(tags, isUsual, side) : StreetAccess.Private;
        StreetAccess right = conditions.Apply(plain, isUsual, side);
        return exceeded is [] ? right : (StreetAccess)Math.Min((int)right, (int)StreetAccess.Destination);
    }

    /// <summary>The general key opens no footpath to cars.</summary>
    private StreetAccess RightTo(OsmTags tags, bool isUsual, string side) =>
        (Own(tags, "", side) ?? (isUsual ? tags["access"] ?? "yes" : "no")).Split(';')
            .Max(word => RightBy(word.Trim(), isUsual));

    private string? Own(OsmTags tags, string prefix, string side = "") =>
        Modes.Select(mode => tags[prefix + mode + side] ?? tags[prefix + mode]).FirstOrDefault(v => v is not null);
}

/// <summary>Who may use a street, from nobody to all.</summary>
internal enum StreetAccess
{
    No,
    Private,
    Destination,
    Yes,
}

/// <summary>The speeds on a way in km/h, 0 against a one-way street.</summary>
internal sealed record StreetUse(double Forward, double Backward)
{
    public StreetAccess Access { get; init; }

    /// <summary>False for tunnels, bridges, ramps, motorways and ferries.</summary>
    public bool HasDoors { get; init; }

    /// <summary>The speed by which it is timed, if not by those above.</summary>
    public double? TimedAt { get; init; }

    /// <summary>Whether vehicles do not turn round on it.</summary>
    public bool IsLarge { get; init; }

    public bool IsFerry { get; init; }

    /// <summary>The seconds that a ferry takes for the whole way, if they are known.</summary>
    public double? Crossing { get; init; }

    /// <summary>When a pedestrian zone is open; null for a street that always is.</summary>
    public DeliveryHours? Hours { get; init; }

    /// <inheritdoc cref="StreetConditions.Unplanned"/>
    public string? Unplanned { get; init; }
}
