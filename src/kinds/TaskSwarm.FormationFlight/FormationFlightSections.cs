using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Escorts;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Graphs;

namespace TaskSwarm.FormationFlight;

internal sealed record FormationFlightSections(
    [Field("the drones, or a list with an entry for each type")] DronesSection Drones,
    [Field("the wind", Default = "{}")] WindSection Wind,
    [Field("elevation and temperature, which determine the density of the air", Default = "{}")] AirSection Air,
    [Field("obstacles to avoid", MaxItems = 10_000, Default = "[]")] IReadOnlyList<SolidObstacle> Obstacles,
    [Field("things that move, for legs to follow", MaxItems = 100, Default = "[]")]
    IReadOnlyList<TargetSection> Targets,
    [Field("formations by name", MaxItems = 1000, Default = "{}")]
    IReadOnlyList<KeyValuePair<string, FormationShape>> Formations,
    [Field("flight control", Default = "{}")] ControlSection Control,
    [Field("parameters of the control law flocking", Default = "{}")] FlockingParameters Flock,
    [Field("mission to fly; required unless there is a search, a show or a flock")] MissionSection? Mission,
    [Field("area to search before the mission's landing")] SearchSection? Search,
    [Field("geofence: where drones may fly")] FenceSection? Fence,
    [Field("the ground station", Default = "{}")] GroundStationSection Ground,
    [Field("pads on which batteries are swapped or charged", MaxItems = 100, Default = "[]")]
    IReadOnlyList<PadSection> Pads,
    [Field(
        "what drones know of each other: with noisy, what their radios and sensors report; with exact, the true state",
        Default = "noisy")]
    Sensing Sensing);

internal enum Sensing
{
    Noisy,
    Exact,
}

[Section("the ground station")]
internal sealed record GroundStationSection(
    [Place(
        "position, for the radio range (default: among the pads)", FixedAtStart = "the station is set up at the start")]
    Vec3? At);

/// <summary>The section <c>drones</c>: number, flight performance and start positions.</summary>
[Section("the drones")]
internal sealed record DronesSection(
    [Field(
        "number of drones, named drone-01, drone-02, ... (default: one per pad or path)", Min = 1,
        Max = 100_000)]
    int? Count,
    [Field(
        "slots in a formation; further drones are spares (default: one per drone)", Min = 1, Max = 100_000)]
    int? Slots,
    [Field(
        "full: mass, drag, limits and wind; ideal: drones follow commands exactly, as in linear theory",
        Default = "full")]
    Dynamics Dynamics,
    [Inline] DroneModel Model,
    [Field(
        "share of the battery that must remain after landing at home (default: what the lost-link procedure needs, "
        + "and at least 10%)",
        Unit = "%")]
    double? Reserve,
    [Field("figures of the data sheet, from which drag, rotorArea, efficiency and avionics follow")]
    DataSheetFigures? Maker,
    [Field("mass that each drone carries beside its own", Min = "0kg", Max = "1t", Default = "0kg")] double Payload,
    [Field("greatest mass with payload that the maker allows; the thrust follows from it", Above = "0kg", Max = "2t")]
    double? MaxTakeOffMass,
    [Field("positioning accuracy: rtk, standard, off, or a receiver", Default = "rtk")] GpsSection Gps,
    [Field("range of a sensor that sees other drones without radio (default: none)", Above = "0m", Max = "10km")]
    double? Sensor,
    [Name("skills that points may ask for, such as a camera", MaxItems = 64, Default = "[]")]
    IReadOnlyList<string> Skills,
    [Field("start positions", Default = "{}")] StartSection Start,
    [Field("show file with a timed path for each drone, instead of a mission")] Located<string>? Paths)
    : ICheckedSection, IShaped<DronesSection>
{
    public static Shape<DronesSection> Shaped { get; } = Shape.Form(
        list: Shape.List(Shape.Fields<DronesSection>(), 1, 100).Select(types => types[0] with
        {
            Slots = types.Any(type => type.Slots is not null) ? types.Sum(type => type.Slots ?? type.Size) : null,
            Listed = types,
        }),
        map: Shape.Fields<DronesSection>());

    /// <summary>
    /// One section for each drone type. If <c>drones</c> is a list, this section copies its first entry, except that
    /// <see cref="Slots"/> is the total of all entries.
    /// </summary>
    public IReadOnlyList<DronesSection> Types() => Listed ?? [this];

    public bool IsList => Listed is not null;

    /// <summary>Number of drones of this type; 0 if a show decides it.</summary>
    public int Size => Count ?? Start.Pads?.Count ?? 0;

    private IReadOnlyList<DronesSection>? Listed { get; init; }

    public void Check(SectionProblems problems)
    {
        int? count = Count ?? Start.Pads?.Count;
        if (count is null && Paths is null)
        {
            problems.Add(nameof(Count), "nothing", "a whole number from 1 to 100000");
        }

        if (Count > Start.Pads?.Count)
        {
            problems.Add(nameof(Count), $"{Count} drones", $"at most {Start.Pads!.Count}, one for each pad");
        }

        foreach (string needed in Maker is null ? [] : (string[])[nameof(Model.Mass), nameof(Model.Battery)])
        {
            if (!problems.States(needed))
            {
                problems.Add(needed, "nothing", "the value of the data sheet, since the maker's figures depend on it");
            }
        }

        if (MaxTakeOffMass < Model.Mass)
        {
            problems.Add(nameof(MaxTakeOffMass), "less than the drone's own mass", "its mass with the largest payload");
        }

        if (Slots > count)
        {
            problems.Add(nameof(Slots), $"{Slots} slots", $"at most {count}, one for each drone");
        }
    }
}

internal enum Dynamics
{
    /// <summary>Point mass with drag, limits and wind.</summary>
    Full,

    /// <summary>Exact tracking of the commanded velocity.</summary>
    Ideal,
}

/// <summary>Where the drones start: on a grid of pads, or scattered.</summary>
[Section("the start")]
internal sealed record StartSection(
    [Place("centre of the pads; with a height above zero the drones start in the air", Default = "[0, 0, 0]")] Vec3 At,
    [Field(
        "distance between pads; when scattered, the smallest distance", Above = "0m", Max = "10km", Default = "6m")]
    double Spacing,
    [Field(
        "side of the square in which the drones are scattered at random; 0 for a grid of pads", Min = "0m",
        Max = "1000km", Default = "0m")]
    double Scatter,
    [Place("position of each drone, instead of a grid", MinItems = 1, MaxItems = 100_000)] IReadOnlyList<Vec3>? Pads)
{
    private const int MaxTries = 1000;

    /// <summary>The start positions, or null when the square is too small for the count.</summary>
    public IReadOnlyList<Vec3>? Places(int count, ulong seed)
    {
        if (Pads is not null)
        {
            return [.. Pads.Take(count)];
        }

        return Scatter > 0 ? Scattered(count, seed) : Grid(count);
    }

    private Vec3[] Grid(int count)
    {
        int width = (int)Math.Ceiling(Math.Sqrt(count));
        double half = (width - 1) / 2.0;
        return
        [
            .. Enumerable.Range(0, count).Select(i => At + new Vec3(
                (half - (i / width)) * Spacing, ((i % width) - half) * Spacing, 0)),
        ];
    }

    private List<Vec3>? Scattered(int count, ulong seed)
    {
        var random = new RandomStream(seed, "scenario", "start");
        var blocked = new HashSet<long>(9 * count);
        long first = CellOf(-Scatter / 2);
        long last = CellOf(Scatter / 2);

        // Cells are numbered row by row, with one more on each side of the square.
        long NumberOf(long x, long y) => (x * (last - first + 3)) + y;
        double clear = (last - first + 1.0) * (last - first + 1.0);
        var places = new List<Vec3>(count);
        for (int tries = 0; places.Count < count; tries++)
        {
            if (tries > (long)count * MaxTries || places.Count + clear < count)
            {
                return null;
            }

            var offset = new Vec3(
                random.NextUniform(-Scatter / 2, Scatter / 2), random.NextUniform(-Scatter / 2, Scatter / 2), 0);
            // At most one drone per cell, with the eight neighbouring cells empty, guarantees the spacing.
            long x = CellOf(offset.X);
            long y = CellOf(offset.Y);
            if (!blocked.Contains(NumberOf(x, y)))
            {
                places.Add(At + offset);
                for (int k = 0; k < 9; k++)
                {
                    (long X, long Y) cell = (x + (k / 3) - 1, y + (k % 3) - 1);
                    bool isInside = Math.Min(cell.X, cell.Y) >= first && Math.Max(cell.X, cell.Y) <= last;
                    clear -= blocked.Add(NumberOf(cell.X, cell.Y)) && isInside ? 1 : 0;
                }
            }
        }

        return places;
    }

    private long CellOf(double metres) => (long)Math.Floor(metres / Spacing);
}

[Section("the wind")]
internal sealed record WindSection(
    [Field("velocity of the steady wind", Min = "-60m/s", Max = "60m/s", Default = "[0, 0, 0]")] Vec3 Mean,
    [Field("maximum deviation on each horizontal axis", Min = "0m/s", Max = "60m/s", Default = "0m/s")] double Gust,
    [Field("size of a gust", Above = "0m", Max = "100km", Default = "40m")] double Scale,
    [Duration("time scale on which gusts change", Above = "0s", Default = "8s")] SimDuration Persistence)
{
    public WindField Make(ulong seed) => new(
        Mean, Gust, Scale, Persistence.Seconds, StableHash.Combine(seed, StableHash.Of("wind")));
}

/// <summary>What drones do when the ground station is lost.</summary>
internal enum WithoutStation
{
    /// <summary>A drone takes over the station's role. A drone that hears no station at all still flies home.</summary>
    GoOn,

    /// <summary>The drones fly home.</summary>
    Return,

    Land,
}

/// <summary>The section <c>control</c>: control law, gains, periods and separation.</summary>
[Section("the control")]
internal sealed record ControlSection(
    [Field(
        "control law for keeping formation: a shipped one, or one that your program adds", Key = "law",
        Default = "virtual-structure")]
    Located<LawChoice> Choice,
    [Field(
        "speed towards the slot per metre of distance from it, 1/s; in consensus, the gain on each neighbour",
        Above = 0,
        Max = 1000, Default = 0.9)]
    Located<double> Gain,
    [Field(
        "in consensus, how strongly drones that know the leader are pulled to their planned positions, 1/s",
        Min = 0, Max = 1000,
        Default = 0)]
    double Pin,
    [Field("deceleration assumed for approaches", Above = "0m/s2", Default = "2m/s2")] double Deceleration,
    [Field(
        "in consensus, which slots listen to each other: a named graph, or a list of pairs of slots",
        Default = "ring")]
    Located<GraphSection> Graph,
    [Duration("control period", Above = "0s", Max = "10s", Default = "50ms")] Located<SimDuration> Tick,
    [Duration(
        "interval at which a drone's state is recorded: a multiple of the control period", Above = "0s", Max = "1h",
        Default = "200ms")]
    SimDuration Sample,
    [Duration("interval between the leader's formation position beacons", Above = "0s", Max = "1h", Default = "200ms")]
    SimDuration Beacon,
    [Duration("silence after which the leader counts as lost", Above = "0s", Max = "1h", Default = "1s")]
    SimDuration LeaderTimeout,
    [Duration(
        "time without contact to the ground station after which a drone flies home", Above = "0s", Default = "10s")]
    SimDuration LinkTimeout,
    [Field(
        "distance that drones keep from each other; 0 switches avoidance off", Min = "0m", Max = "1km",
        Default = "3m")]
    double Separation,
    [Field(
        "vertical distance that drones keep from each other (default: 1.5 times separation, or less if the slots "
        + "are too close)",
        Min = "0m", Max = "1km")]
    double? Downwash,
    [Field("distance that drones keep from obstacles", Min = "0m", Max = "1km", Default = "3m")] double Clearance,
    [Field(
        "sensing range between drones; extended where braking needs it", Above = "0m", Max = "10km", Default = "25m")]
    double Sensing,
    [Field("distance below which drones collide", Above = "0m", Max = "100m", Default = "0.6m")] double Collision,
    [Field("position tolerance for being in a slot", Above = "0m", Max = "1km", Default = "1m")] double Tolerance,
    [Field("cost measure of a bid for a slot", Default = "time")] BidMeasure Bid,
    [Field(
        "which drones bid for a slot: all, or only the one that the ground station has matched to it (default: all "
        + "in a small fleet, matched in a large one)")]
    SlotBidderScope? Call,
    [Field(
        "what drones do when the ground station is lost: go on with one drone in its role, return home, or land "
        + "where they are",
        Default = "go-on")]
    WithoutStation WithoutStation) : ICheckedSection
{
    public LawFamily Law => Choice.Value.Family;

    public void Check(SectionProblems problems)
    {
        if (Sample.Micros % Tick.Value.Micros != 0)
        {
            problems.Add(nameof(Sample), Sample.ToString(), $"a multiple of the control period {Tick.Value}");
        }

        if (Separation > 0 && Separation <= Collision)
        {
            problems.Add(
                nameof(Separation), $"{Separation} m", $"more than the collision distance {Collision} m");
        }
    }
}

internal enum SlotBidderScope
{
    /// <summary>Every free drone is asked to bid for a slot, and the allocation strategy picks the winner.</summary>
    All,

    /// <summary>
    /// Only the drone that the ground station matched to a slot is asked; if that fails, the nearest free drones.
    /// </summary>
    Matched,
}

/// <summary>A point in metres, x, y and height, within 1000 km.</summary>
[AttributeUsage(AttributeTargets.Parameter)]
internal sealed class PlaceAttribute : FieldAttribute
{
    public PlaceAttribute(string description)
        : base(description)
    {
        Min = "-1000km";
        Max = "1000km";
    }
}
