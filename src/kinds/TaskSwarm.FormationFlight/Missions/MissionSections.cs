using System.Globalization;
using TaskSwarm.FormationFlight.Visits;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Format;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Missions;

/// <summary>The section <c>mission</c>: initial pose of the formation, and its legs.</summary>
[Section("the mission")]
internal sealed record MissionSection(
    [Place(
        "initial position of the formation: that of its leader, or the centre of a line or circle; required if a leg "
        + "has a formation, and no at or follow")]
    Vec3? At,
    [Field(
        "initial heading; unless it is given, a leg with waypoints forms up facing the first", Min = -1e6, Max = 1e6,
        Dimensions = 2, Default = "[1, 0]")]
    Vec3 Heading,
    [Field("groups of drones that fly legs of their own", MaxItems = DroneGroup.MaxCount, Default = "[]")]
    IReadOnlyList<GroupSection> Groups,
    [Field("legs of the mission, in order", MinItems = 1, MaxItems = 1000)] IReadOnlyList<LegSection> Legs,
    [Place(
        "corners of the field that legs with a swath are to cover (default: the ground along their course)",
        Dimensions = 2, MinItems = 3, MaxItems = 10_000)]
    IReadOnlyList<Vec3>? Area,
    [Place(
        "points of the ground in the order of the course, with heights above the launch point (default: flat)",
        MaxItems = 100_000, Default = "[]", FixedAtStart = "drones may have landed on it")]
    IReadOnlyList<Vec3> Ground,
    [Place("rally points for exported plans; simulated drones do not use them", MaxItems = 1000, Default = "[]")]
    IReadOnlyList<Vec3> Rally) : ICheckedSection
{
    public void Check(SectionProblems problems)
    {
        RequireDirection(problems, nameof(Heading), Heading);
        IEnumerable<LegSection> firsts =
            Legs.Where(leg => leg.Formation is not null).DistinctBy(leg => leg.Group?.Value);
        static bool HasOwnStart(LegSection leg) => leg.At is not null || leg.Follow is not null;
        if (At is null && !firsts.TakeWhile(leg => leg.Group is not null || !HasOwnStart(leg)).All(HasOwnStart))
        {
            problems.Add(nameof(At), "nothing", "the place of the first formation, such as [0, 0, 30]");
        }
    }

    public static void RequireDirection(SectionProblems problems, string member, Vec3? heading)
    {
        if (heading?.Length < 1e-9)
        {
            problems.Add(member, "[0, 0]", "a direction, such as [1, 0]");
        }
    }
}

/// <summary>An entry of <c>mission.legs</c>: a formation with its way, points to visit, or a landing.</summary>
[Section("a leg")]
internal sealed record LegSection(
    [Name("the group that flies this leg (default: all drones)")] Located<string>? Group,
    [Name("name of a formation")] Located<string>? Formation,
    [Field("instead of a formation: all drones land, on their pads or where they are")] LandingPlace? Land,
    [Place("where the formation forms up (default: where these drones have ended their last formation)")] Vec3? At,
    [Place("waypoints of the formation, in order", MaxItems = LegSection.MaxWaypoints, Default = "[]")]
    IReadOnlyList<Vec3> Waypoints,
    [Field(
        "whether the heights of at and waypoints count from the ground, which the formation follows between them",
        Default = false)]
    bool FollowGround,
    [Field("how often the waypoints or the orbit are flown", Min = 1, Max = LegSection.MaxWaypoints, Default = 1)]
    int Repeat,
    [Field("true: the formation flies on into the next leg, and changes its shape on the way", Default = false)]
    bool FlyThrough,
    [Name("instead of waypoints: the target to follow, by default until it has moved and then stands for 5s or hold")]
    Located<string>? Follow,
    [Duration(
        "instead of waypoints: the time of one anticlockwise turn round the target, or round the leg's at",
        Above = "0s")]
    SimDuration? Orbit,
    [Place(
        "where the formation is from the target or the orbit's centre: ahead, to the left, up (default: 30 m above a "
        + "target)")]
    Vec3? Offset,
    [Duration("how long the formation follows or orbits once it has formed", Above = "0s")] SimDuration? For,
    [Place("the formation follows until the target has passed this place")] Vec3? Until,
    [Instant("time of the run before which the formation does not set off", Max = "3650d", Default = "0s")]
    SimDuration Departure,
    [Field("cruise speed", Above = "0m/s", Max = "100m/s", Default = "6m/s")] Located<double> Speed,
    [Field(
        "instead of speed: the speed on the way to each waypoint", Above = "0m/s", Max = "100m/s",
        MaxItems = LegSection.MaxWaypoints, Default = "[]")]
    IReadOnlyList<Located<double>> Speeds,
    [Field(
        "number of each waypoint in the imported file, for messages", Min = 0, MaxItems = LegSection.MaxWaypoints,
        Default = "[]")]
    IReadOnlyList<int> Items,
    [Field(
        "waypoints at which the formation stops instead of flying through, counted from 1", Min = 1,
        MaxItems = LegSection.MaxWaypoints, Default = "[]")]
    IReadOnlyList<int> Stops,
    [Field("commands for cameras, gimbals and servos, which exported plans keep", MaxItems = 100_000, Default = "[]")]
    IReadOnlyList<CommandSection> Commands,
    [Field(
        "fixed heading for the whole leg (default: the direction of flight)", Min = -1e6,
        Max = 1e6, Dimensions = 2)]
    Vec3? Heading,
    [Duration(
        "time for which the formation is held at the end of the leg, or a drone stays at a point", Default = "2s")]
    SimDuration Hold,
    [Duration(
        "timeout for forming; then the leg continues even if slots are empty (default: 40s, and then for as long as "
        + "the drones come nearer)",
        Above = "0s")]
    SimDuration? FormWithin,
    [Duration(
        "how much later than the formation a drone may arrive (default: as long as the drone gets closer)",
        Above = "0s")]
    SimDuration? ArriveWithin,
    [Field("whether the formation moves while it is still forming", Default = false)] bool OnTheWay,
    [Field("colour of the lights of drones with a slot: a name, or \"#rrggbb\"", Default = "off")] string Light,
    [Field("width of the ground that each drone sees from its slot; gives the coverage", Above = "0m", Max = "10km")]
    double? Swath,
    [Field(
        "instead of a formation: points that the drones share out and visit", MinItems = 1,
        MaxItems = LegSection.MaxWaypoints)]
    IReadOnlyList<Located<VisitPointSection>>? Visit)
    : ICheckedSection
{
    public const int MaxWaypoints = 10_000;

    private static readonly string[] OfFormations =
    [
        nameof(Formation), nameof(Land), nameof(At), nameof(Waypoints), nameof(Speed), nameof(Speeds),
        nameof(Heading), nameof(FormWithin), nameof(ArriveWithin), nameof(OnTheWay), nameof(Light), nameof(Swath),
        nameof(Commands), nameof(FollowGround), nameof(Repeat), nameof(Departure), nameof(FlyThrough),
        nameof(Follow), nameof(Orbit), nameof(Offset), nameof(For), nameof(Until),
    ];

    private static readonly string[] OfCourses =
        [nameof(Waypoints), nameof(Speed), nameof(OnTheWay), nameof(Swath)];

    private static readonly (string Name, int Rgb)[] Colours =
    [
        ("off", 0), ("white", 0xFFFFFF), ("red", 0xFF0000), ("orange", 0xFF8000), ("yellow", 0xFFFF00),
        ("green", 0x00FF00), ("cyan", 0x00FFFF), ("blue", 0x0000FF), ("magenta", 0xFF00FF),
    ];

    /// <summary>The colour as 0xRRGGBB; null if <see cref="Light"/> is none.</summary>
    public int? Rgb { get; } = Light is ['#', _, _, _, _, _, _]
        && int.TryParse(Light.AsSpan(1), NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out int rgb)
            ? rgb
            : Colours.Where(colour => colour.Name == Light).Select(colour => (int?)colour.Rgb).FirstOrDefault();

    public Located<double> Fastest { get; } = Speeds.DefaultIfEmpty(Speed).MaxBy(speed => speed.Value);

    /// <summary>How many waypoints the scenario lists, also after the leg is <see cref="Unrolled"/>.</summary>
    public int WaypointsInRound { get; } = Waypoints.Count;

    public double SpeedTo(int waypoint) => (Speeds.Count > 0 ? Speeds[waypoint] : Speed).Value;

    /// <summary>A waypoint's name in messages; both arguments count from 0.</summary>
    public string NameOf(int waypoint, int leg) => Items.Count > 0
        ? Invariant($"item {Items[waypoint % WaypointsInRound]}")
        : Invariant($"waypoint {(waypoint % WaypointsInRound) + 1} of leg {leg + 1}");

    /// <summary>The leg with all the rounds of <see cref="Repeat"/> written out.</summary>
    public LegSection Unrolled()
    {
        int[] rounds = [.. Enumerable.Range(0, Repeat).Select(round => round * Waypoints.Count)];
        return this with
        {
            Waypoints = [.. rounds.SelectMany(_ => Waypoints)],
            Speeds = [.. rounds.SelectMany(_ => Speeds)],
            Stops = [.. rounds.SelectMany(_ => Stops, (before, stop) => before + stop)],
            Commands =
            [
                .. from before in rounds
                   from command in Commands
                   where before == 0 || command.Waypoint > 0
                   select command with { Waypoint = before + command.Waypoint },
            ],
        };
    }

    /// <summary>When the formation sets off if it is ready at a time.</summary>
    public SimTime DepartureFrom(SimTime ready) => SimTime.Max(ready, SimTime.Zero + Departure);

    public void Check(SectionProblems problems)
    {
        foreach ((string list, int count) in new[] { (nameof(Speeds), Speeds.Count), (nameof(Items), Items.Count) })
        {
            if (count > 0 && count != Waypoints.Count)
            {
                problems.Add(list, $"a list of {count}", $"{Waypoints.Count}, one for each waypoint, or []");
            }
        }

        if (Stops.Any(stop => stop > Waypoints.Count))
        {
            problems.Add(nameof(Stops), $"waypoint {Stops.Max()}", $"at most {Waypoints.Count}, the leg's last one");
        }

        if (Commands.FirstOrDefault(command => command.Waypoint > Waypoints.Count) is { Waypoint: int beyond })
        {
            problems.Add(nameof(Commands), $"waypoint {beyond}", $"at most {Waypoints.Count}, the leg's last one");
        }

        CheckRounds(problems);
        CheckEscort(problems);
        if (Formation is null && Land is null && Visit is null)
        {
            problems.Add(
                nameof(Formation), "nothing", "the name of a formation, or instead visit, land: home or land: here");
        }

        foreach (string field in OfFormations.Where(field => Visit is not null && problems.States(field)))
        {
            problems.Add(field, "it in a leg with visit", "only hold there", "each drone flies at its own pace");
        }

        if (Land is not null && (Formation is not null || At is not null || Waypoints.Count > 0))
        {
            problems.Add(nameof(Land), "a landing with a formation or waypoints", "a leg of its own: { land: home }");
        }

        if (Rgb is null)
        {
            problems.Add(
                nameof(Light), $"\"{Light}\"",
                $"\"#rrggbb\" or one of {string.Join(", ", Colours.Select(c => c.Name))}");
        }

        MissionSection.RequireDirection(problems, nameof(Heading), Heading);
    }

    private void CheckRounds(SectionProblems problems)
    {
        if (Repeat > 1 && Waypoints.Count < 2 && Orbit is null)
        {
            problems.Add(
                nameof(Repeat), "a leg without a round to repeat", "an orbit, or at least two waypoints",
                "each round flies from the last waypoint back to the first");
        }

        if (Repeat * Waypoints.Count > MaxWaypoints)
        {
            problems.Add(nameof(Repeat), $"{Repeat * Waypoints.Count} waypoints in all", $"at most {MaxWaypoints}");
        }

        if (FlyThrough && Waypoints.Count > 0 && problems.States(nameof(Hold)) && Hold > SimDuration.Zero)
        {
            problems.Add(nameof(Hold), "a hold in a leg with flyThrough", "only one of them");
        }
    }

    private void CheckEscort(SectionProblems problems)
    {
        bool isEscort = Follow is not null || Orbit is not null;
        foreach (string field in OfCourses.Where(field => isEscort && problems.States(field)))
        {
            problems.Add(field, "it in a leg with follow or orbit", "a leg of its own for a course");
        }

        foreach (string field in ((string[])[nameof(Offset), nameof(For)]).Where(problems.States).Where(_ => !isEscort))
        {
            problems.Add(field, "it in a leg without follow or orbit", "one of those beside it", "others have a hold");
        }

        if (Until is not null && Follow is null)
        {
            problems.Add(nameof(Until), "it in a leg that follows no target", "follow beside it");
        }

        if (FollowGround && isEscort)
        {
            problems.Add(
                nameof(FollowGround), "it in a leg with follow or orbit", "a height by at or offset instead",
                "only legs with waypoints follow the ground");
        }
    }
}

/// <summary>An entry of a leg's <c>commands</c>.</summary>
[Section("a command")]
internal sealed record CommandSection(
    [Field(
        "the waypoint at which it is due, counted from 1; 0 for the beginning of the leg, or after a landing", Min = 0,
        Default = 0)]
    int Waypoint,
    [Duration("time from the arrival at the waypoint", Default = "0s")] SimDuration After,
    [Field("its number in MAVLink's MAV_CMD", Min = 100, Max = 65_535)] int Command,
    [Field(
        "its parameters; the rest of the seven are 0", Min = -1e20, Max = 1e20, MaxItems = CommandSection.Size,
        Default = "[]")]
    IReadOnlyList<double> Params,
    [Field("the parameters that are NaN instead, counted from 1", Min = 1, Max = CommandSection.Size, Default = "[]")]
    IReadOnlyList<int> Unset,
    [Place("the place that it points at, instead of its last three parameters")] Vec3? At)
{
    /// <summary>The number of parameters of every MAVLink command.</summary>
    public const int Size = 7;
}

/// <summary>An entry of a leg's <c>visit</c>.</summary>
[Section("a point")]
internal sealed record VisitPointSection(
    [Place("position of the drone at the point")] Vec3 At,
    [Duration("time for which the drone stays there (default: the leg's hold)")] SimDuration? Stay,
    [Name("name of its task (default: by the numbers of leg and point)")] Located<string>? Name,
    [Name("skills that the drone needs", MaxItems = 64, Default = "[]")] IReadOnlyList<string> Skills,
    [Field(
        "instead of one drone: several that must be there at the same time, each in a place of its own", MinItems = 2,
        MaxItems = PointTeam.MaxSize)]
    IReadOnlyList<TeamMemberSection>? Team,
    [Instant("time of the run at which it becomes known", Max = "3650d", Default = "0s")] SimDuration Known,
    [Instant("earliest start of the stay", Max = "3650d", Default = "0s")] SimDuration Release,
    [Instant("latest start of the stay", Max = "3650d")] SimDuration? LatestStart,
    [Instant("due time; a later end of the stay is tardy", Max = "3650d")] SimDuration? Due,
    [Instant("time by which the drone should arrive; the point is then due at this time plus its stay", Max = "3650d")]
    SimDuration? ArriveBy,
    [Instant("deadline; a stay that ends later has no value", Max = "3650d")] SimDuration? Deadline,
    [Field("higher is more urgent", Min = -1000, Max = 1000, Default = 0)] int Priority);

internal enum LandingPlace
{
    /// <summary>Each drone lands on its own pad.</summary>
    Home,

    /// <summary>Each drone lands straight below its position, or nearby if there is no room.</summary>
    Here,
}

/// <summary>The section <c>search</c>: an area that is swept in strips.</summary>
[Section("the search")]
internal sealed record SearchSection(
    [Place("corners of the area", Dimensions = 2, MinItems = 3, MaxItems = 10_000)] IReadOnlyList<Vec3> Area,
    [Field("width of the ground that a drone sees, if that is as far below it as height", Above = "0m", Max = "10km")]
    double Swath,
    [Field("share of the swath that neighbouring strips have in common", Max = "90%", Default = "10%")] double Overlap,
    [Field("flight height above the ground", Above = "0m", Max = "10km", Default = "30m")] double Height,
    [Field("false: the strips are level, at their height above the launch point", Default = true)] bool FollowGround,
    [Field("speed along a strip", Above = "0m/s", Max = "100m/s", Default = "6m/s")] double Speed,
    [Field(
        "sensors for the search; drones without one do not bid for strips", MinItems = 1, MaxItems = 100,
        Default = "[{ name: camera }]")]
    IReadOnlyList<SensorSection> Sensors,
    [Place("positions of the targets", Dimensions = 2, MaxItems = 1000, Default = "[]")]
    IReadOnlyList<Vec3> Targets,
    [Field("number of drones called to each target that is found", Min = 0, Max = 12, Default = 1)] int Call,
    [Duration("time that each called drone spends at the target", Default = "10s")] SimDuration Inspect);

[Section("a sensor")]
internal sealed record SensorSection(
    [Name("name of the sensor")] string Name,
    [Field("probability that it finds a target in one pass", Unit = "%", Default = "90%")] double Detection,
    [Agents("drones that carry it (default: all)")] IReadOnlyList<Located<string>>? Drones);
