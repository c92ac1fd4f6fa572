using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Escorts;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.FormationFlight.Piloting;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Missions;

/// <summary>A part of the mission, with a range of <paramref name="Tasks"/> task numbers of its own.</summary>
internal abstract record MissionLeg(string Name, int Tasks)
{
    /// <summary>A slot that was dropped and is opened again is a new task, whose number is higher by this.</summary>
    public const int Reopening = 1 << 25;

    /// <summary>Its position in the mission, from 0.</summary>
    public int Number { get; init; }

    public int FirstTask { get; init; }

    /// <summary>The drones that fly it; null for all.</summary>
    public DroneGroup? Group { get; init; }

    /// <summary>The number of its group; 0 if all drones fly it.</summary>
    public int GroupNumber => Group?.Number ?? 0;

    /// <summary>
    /// The legs that must end before this one begins: the latest earlier leg of each group that shares a drone with it.
    /// </summary>
    public IReadOnlyList<int> Awaits { get; init; } = [];

    /// <summary>The leg that all its drones fly next; -1 if there is none, or if they split up.</summary>
    public int Next { get; init; } = -1;

    /// <summary>The legs of other groups that form up where it does, or come to rest where it does. Drones would block
    /// each other's places, so such legs are flown one after the other.</summary>
    public IReadOnlyList<int> Rivals { get; init; } = [];

    /// <summary>Its commands for exported plans, in the order of their waypoints.</summary>
    public IReadOnlyList<CommandSection> Commands { get; init; } = [];

    public bool IsFlownBy(AgentId drone) => Group?.Has(drone) != false;

    public bool EndsAtHome(FlightPlan plan) => plan.LegAt(Next) is LandingLeg { Place: LandingPlace.Home };

    public virtual bool Has(TaskSpec task) => (uint)IndexOf(task.Id) < (uint)Tasks;

    public virtual TaskId TaskOf(int index) => new(FirstTask + index);

    public virtual int IndexOf(TaskId task) => PlannedNumberOf(task) - FirstTask;

    /// <summary>A task's number in the plan, which stays the same when its slot is reopened.</summary>
    public static int PlannedNumberOf(TaskId task) => task.Number % Reopening;

    public TaskSpec MakeTask(int index, string what, SimTime now, params Vec3[] places) =>
        new(TaskOf(index), Invariant($"leg-{Number + 1}-{Name}-{what}")) { Release = now, Locations = places };
}

/// <summary>
/// A formation flown along a course; each slot is a task. <paramref name="Slots"/> holds while enough drones are left.
/// <paramref name="Detoured"/> is the course with the detours that drones take on their own, and
/// <paramref name="Joules"/> is one drone's energy for it.
/// </summary>
internal sealed record FormationLeg(
    FormationCache Shape, LegSection Route, Course Course, int Slots, double Joules, Course Detoured,
    IReadOnlyList<Detour> Detours) : MissionLeg(Shape.Name, Slots)
{
    private const double ReserveGap = 15;
    private const int LongestColumn = 4;

    /// <summary>What it follows or orbits; null if it flies its course. That course stands where it forms up.</summary>
    public Escort? Escort { get; init; }

    /// <summary>How it takes over from the leg before in flight; null if it forms up at rest.</summary>
    public ShapeChange? Change { get; init; }

    /// <summary>Whether the next leg takes over in flight.</summary>
    public bool FliesThrough { get; init; }

    /// <summary>The steps from which its course was planned.</summary>
    public IReadOnlyList<Course.Step> Steps { get; init; } = [];

    /// <summary>How fast its outermost slot circles the origin, m/s.</summary>
    public double OrbitSpeed => (Escort?.OrbitRate ?? 0) * Shape.With(Slots).Reach;

    public bool MovesWhileForming => Route.OnTheWay || Change is not null;

    /// <summary>From when its drones keep up with its target. One that takes over in flight has set off already.
    /// </summary>
    public SimTime FollowsFrom => Change is null ? Route.DepartureFrom(SimTime.Zero) : SimTime.Zero;

    /// <summary>Where the slots are when it forms up, m.</summary>
    public IEnumerable<Vec3> StartPlaces => Shape.With(Slots).Offsets.Select(Course.At(0).Place);

    /// <summary>Where the slots come to rest, m.</summary>
    public IEnumerable<Vec3> EndPlaces => Shape.With(Slots).Offsets.Select(Course.End.Place);

    /// <summary>The height of its highest waypoint, m.</summary>
    public double Top { get; } = Route.Waypoints.DefaultIfEmpty(Course.End.Origin).Max(place => place.Z);

    /// <summary>The height above the ground for which its swath is given, m: the greatest at a waypoint or at its
    /// start. A start above <see cref="Top"/> counts as no higher, since the leg descends from there to its work.
    /// </summary>
    public double SwathHeightOver(Terrain terrain)
    {
        Vec3 start = Course.At(0).Origin;
        return Route.Waypoints.Append(start with { Z = Math.Min(start.Z, Top) }).Max(terrain.HeightOf);
    }

    /// <summary>Where the slots come to rest if only <paramref name="slots"/> are left, m.</summary>
    public Vec3[] EndPlacesOf(int slots) => [.. EndPlaces.Take(slots)];

    /// <summary>Until when drones that are all on the ground wait there for a late departure, s of the run.</summary>
    public double WaitsOnGroundUntil(FlightPlan plan)
    {
        const double FormingSeconds = 30;
        if (Route.Departure == SimDuration.Zero)
        {
            return 0;
        }

        Vec3 start = Course.At(0).Origin;
        FlightPlan group = plan.For(Group);
        double flight =
            plan.DronesOf(this).Max(drone => Navigator.ProfileOf(group, start - plan.Pads[drone.Index]).Seconds);
        return Route.Departure.Seconds - flight - (Shape.With(Slots).Radius / group.CruiseSpeed) - FormingSeconds;
    }

    public int SparesIn(FlightPlan plan) => plan.DronesOf(this).Count - Slots;

    /// <summary>The offset of a spare drone in the frame: behind and above the formation, in a column, or in a block if
    /// there are many. In an orbit it is above the centre, since it could not keep up outside.</summary>
    public Vec3 ReservePlace(FlightPlan plan, int slots, int rank)
    {
        int spares = SparesIn(plan);
        int width = spares <= LongestColumn ? 1 : (int)Math.Ceiling(Math.Sqrt(spares));
        double spacing = Math.Max(2 * plan.Control.Separation, Margins.ForWaiting(plan));
        Formation shape = Shape.With(slots);
        Vec3 first = Escort is { OrbitRate: > 0 }
            ? VectorMath.Up * (shape.Offsets.Max(offset => offset.Z) + spacing)
            : new Vec3(shape.Rear - (plan.Scale < 1 ? spacing : ReserveGap), Escort?.Offset.Y ?? 0, spacing);
        return first + new Vec3(-spacing * (rank / width), spacing * ((rank % width) - ((width - 1) / 2.0)), 0);
    }
}

/// <summary>All drones land; each drone's landing is a task.</summary>
internal sealed record LandingLeg(LandingPlace Place, int Tasks) : MissionLeg("land", Tasks);

/// <summary>Each drone flies a timed path, which is its task.</summary>
internal sealed record ShowLeg(IReadOnlyList<TimedPath> Paths) : MissionLeg("show", Paths.Count);

/// <summary>
/// Caches a shape's formations for recently used slot counts. All agents share it, since a copy per drone would take
/// quadratic memory.
/// </summary>
/// <remarks>
/// Threads may race for an entry; each writes a complete formation, and equal slot counts give equal formations.
/// </remarks>
[Kernel.Codec.Immutable]
internal sealed class FormationCache(FormationShape plan, string name, int planned, Vec3 shift)
{
    private readonly Lazy<Formation> _whole =
        new(() => plan.Make(Math.Clamp(planned, 1, plan.MaxSlots)).Shifted(shift));
    private readonly Formation?[] _made = new Formation?[16];

    /// <summary>The key of the shape in <c>formations</c>.</summary>
    public string Name => name;

    public int MaxSlots => plan.MaxSlots;

    public bool IsColumn => plan is ColumnFormationShape;

    /// <summary>
    /// The first slots of the shape as drawn for the planned count. So a slot keeps its position however many drones
    /// are left, and the pre-flight checks cover every position that is flown.
    /// </summary>
    public Formation With(int slots)
    {
        slots = Math.Clamp(slots, 1, _whole.Value.Count);
        return _made[slots % _made.Length] is { } known && known.Count == slots
            ? known
            : _made[slots % _made.Length] = _whole.Value.First(slots);
    }
}
