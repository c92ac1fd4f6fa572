using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Escorts;
using TaskSwarm.FormationFlight.LostLinks;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.FormationFlight.Piloting;
using TaskSwarm.FormationFlight.Visits;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Graphs;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Agents;

/// <summary>The static configuration of drones and ground station. Immutable and shared.</summary>
internal sealed record FlightPlan
{
    /// <summary>
    /// The limits that every drone type can keep; in a plan from <see cref="For(int)"/>, that drone's own model. Both
    /// are for the air density at ground level.
    /// </summary>
    public required DroneModel Model { get; init; }

    /// <summary>The types of the fleet, in the order of their drones.</summary>
    public IReadOnlyList<DroneType> Types
    {
        get;
        init
        {
            field = value;
            TopSpeed = value.Max(t => t.Model.MaxSpeed);
            LongestBraking = value.Max(t => t.Model.BrakingSeconds);
        }
    } = [];

    /// <summary>Maximum speed of the fastest type, m/s.</summary>
    public double TopSpeed { get; private init; }

    public Sensing Sensing { get; init; }

    /// <summary>
    /// In a plan from <see cref="For(int)"/>, the range at which that drone detects others without radio, m.
    /// </summary>
    public double SensorRange { get; init; }

    public IReadOnlyList<BatteryPad> BatteryPads { get; init; } = [];

    /// <summary>Whether drones track the commanded velocity exactly, without mass, drag, limits or wind, as linear
    /// theory assumes.</summary>
    public bool Ideal { get; init; }

    /// <summary>The fleet's noisiest GPS receiver; in a plan from <see cref="For(int)"/>, that drone's own.</summary>
    public required GpsSection Gps { get; init; }

    public GpsErrors GpsErrors { get; init; } = new(0, 0, []);

    public required WindField Wind { get; init; }

    public Air Air { get; init; } = Air.Standard;

    public IReadOnlyList<SolidObstacle> Obstacles { get; init; } = [];

    public IReadOnlyList<MovingTarget> Targets { get; init; } = [];

    public required Airspace Airspace { get; init; }

    public required ControlSection Control { get; init; }

    /// <summary>The control law; null if drones only track their slots or their leader.</summary>
    public ControlLawFactory? Law { get; init; }

    /// <summary>Communication graph of the slots, for a law that uses it.</summary>
    public InteractionGraph? Graph { get; init; }

    /// <summary>The separation guard's distances; null if drones avoid neither each other nor obstacles.</summary>
    public SeparationParameters? Guard { get; init; }

    /// <summary>
    /// The lost-link procedure; null if there is no mission, or no drone needs its radio to avoid another.
    /// </summary>
    public LostLinkPlan? LostLink { get; init; }

    public required FlockingParameters Flock { get; init; }

    /// <summary>The area that confines a flock.</summary>
    public Arena? Arena { get; init; }

    /// <summary>The legs of the mission; none for a flock.</summary>
    public IReadOnlyList<MissionLeg> Legs { get; init; } = [];

    /// <summary>Null unless a leg follows or orbits.</summary>
    public EscortForecast? EscortForecast { get; init; }

    /// <summary>The plan for the checks before take-off, which may know where targets go.</summary>
    public FlightPlan Foreseen => EscortForecast is null ? this : this with { Legs = EscortForecast.Legs };

    /// <summary>The field that legs with a swath are to cover; null for the ground along their course.</summary>
    public IReadOnlyList<Vec3>? Field { get; init; }

    /// <summary>The problems that the pre-flight check found in a show, one clause each.</summary>
    public IReadOnlyList<string> Findings { get; init; } = [];

    /// <summary>The clearance of each planned segment above the scenario's terrain, lowest first.</summary>
    public IReadOnlyList<GroundClearance> Clearances { get; init; } = [];

    /// <summary>Whether the pre-flight report warns that a planned path goes below the scenario's terrain.</summary>
    public bool LeadsIntoGround => Clearances is [{ IsUnderGround: true }, ..];

    /// <summary>The height of the search if it follows the ground, m; otherwise 0.</summary>
    public double HeightOverGround { get; init; }

    /// <summary>The height at which a drone that chooses its own way crosses hills, m.</summary>
    public double ClearanceOverHills => Math.Max(HeightOverGround, Lander.SafeHeight * Scale);

    public SlotBidderScope Call { get; init; }

    /// <summary>The drones, by ascending number.</summary>
    public IReadOnlyList<AgentId> Drones { get; init; } = [];

    public IReadOnlyList<DroneGroup> Groups { get; init; } = [];

    /// <summary>Where each drone starts, m.</summary>
    public IReadOnlyList<Vec3> Pads { get; init; } = [];

    /// <summary>The ground station; none in a flock.</summary>
    public AgentId Ground { get; init; } = AgentId.None;

    /// <summary>Where the ground station stands, m.</summary>
    public Vec3 Station { get; init; }

    /// <summary>Range of the radio, m; 0 is unlimited.</summary>
    public double RadioRange { get; init; }

    /// <summary>Up to this distance, no radio link loses quality with distance, m.</summary>
    public double SureRadioRange { get; init; } = double.PositiveInfinity;

    /// <summary>No drone beyond this distance from the ground station hears it, m; infinite if that is not known, and
    /// for peers.</summary>
    public double LongestRadioRange { get; init; } = double.PositiveInfinity;

    /// <summary>How visit points are allocated; null without a visit leg.</summary>
    public VisitSettings? Visits { get; init; }

    /// <summary>The pre-flight forecast for the visit legs; null if there are none.</summary>
    public VisitForecast? VisitForecast { get; init; }

    /// <summary>Advice for users whose battery is too small. Shows and peers cannot use pads.</summary>
    public string BatteryRemedy => "raise drones.battery"
        + (Show is null && LostLink?.Peers is null ? ", or add pads: [{ swap: 60s }] within reach" : "");

    /// <summary>The longest delay of a message.</summary>
    public SimDuration TalkTime { get; init; }

    public SimDuration Tick => Control.Tick.Value;

    /// <summary>By how much the longest delay of a message exceeds a tick.</summary>
    public SimDuration Lateness => TalkTime > Tick ? TalkTime - Tick : SimDuration.Zero;

    /// <inheritdoc cref="Airspace.Scale"/>
    public double Scale => Airspace.Scale;

    public bool HasTeams => Legs.Any(leg => leg is VisitLeg { Teams.Count: > 0 });

    public bool HasPads => BatteryPads.Count > 0;

    /// <summary>Whether the control law steers without slots.</summary>
    public bool IsFlock { get; init; }

    /// <summary>Whether a directory could help to find bidders. In a search, or with matched slots, the station knows
    /// the right drones itself.</summary>
    public bool CanUseDirectory => Call == SlotBidderScope.All && Legs.All(leg => leg is FormationLeg);

    /// <summary>
    /// Whether the formation uses consensus without pinning, so that only its shape is controlled, not its position.
    /// </summary>
    public bool IsUnpinned => Control is { Law: LawFamily.Consensus, Pin: <= 0 };

    /// <summary>
    /// Whether the formation's position matters. For ideal drones without waypoints, only its shape does.
    /// </summary>
    public bool HasPlaceToBe => Legs.OfType<FormationLeg>()
        .Any(leg => !Ideal || leg.Route.Waypoints.Count > 0 || leg.Escort is not null);

    public SearchLeg? Search => Legs.OfType<SearchLeg>().FirstOrDefault();

    public ShowLeg? Show => Legs is [ShowLeg show] ? show : null;

    /// <summary>Time constant of braking, s, the same for all types: see <see cref="SeparationGuard"/>.</summary>
    public double BrakingSeconds => Math.Max(Tick.Seconds, LongestBraking);

    /// <summary>
    /// <see cref="BrakingSeconds"/> for predicting where a drone stops; 0 for ideal drones, which stop at once.
    /// </summary>
    public double StoppingSeconds => Ideal ? 0 : BrakingSeconds;

    /// <summary>
    /// Speed of a drone that flies alone, m/s; the margin to its maximum is kept for avoiding others.
    /// </summary>
    public double CruiseSpeed => 0.8 * Model.MaxSpeed;

    /// <summary>Start pads within this distance of their centre count as one launch site, m.</summary>
    public double SiteRadius => 10 * Math.Sqrt(Drones.Count);

    /// <summary>Whether drones plan paths round hazards.</summary>
    public bool PlansWays => !Ideal && Airspace.Hazards.Count > 0 && (Guard is not null || Airspace.Fence is not null);

    private double LongestBraking { get; init; }

    public DroneType TypeOf(int drone) => Types[Sorted.LastUpTo(Types, drone, static type => type.First)];

    /// <summary>The plan as a drone sees it, with its own model, receiver and sensor.</summary>
    public FlightPlan For(int drone)
    {
        DroneType type = TypeOf(drone);
        return Types.Count > 1
            ? this with { Model = type.Model, Gps = type.Gps, SensorRange = type.SensorRange }
            : this;
    }

    /// <summary>The plan with the flight limits of a group's weakest drones.</summary>
    public FlightPlan For(DroneGroup? group) => group is null || Types.Count == 1 ? this : this with
    {
        Model = FleetPlanner.Weakest([.. group.Drones.Select(drone => TypeOf(drone.Index).Model).Distinct()]),
    };

    /// <summary>The <see cref="Model"/> in the air at a height, m.</summary>
    public DroneModel ModelAt(double height) => Model.InAir(Air.DensityAt(height));

    /// <summary>
    /// A message prefix that names a type's drones, such as "drone-01 to drone-04: "; empty if there is only one type.
    /// </summary>
    public string PrefixOf(DroneType type)
    {
        int next = Types.FirstOrDefault(other => other.First > type.First)?.First ?? Drones.Count;
        IEnumerable<string> ends = new[] { type.First, next - 1 }.Distinct().Select(i => NameOf(i, Drones.Count));
        return Types.Count == 1 ? "" : string.Join(" to ", ends) + ": ";
    }

    public static string NameOf(int drone, int drones) =>
        "drone-" + Invariant($"{drone + 1}").PadLeft(Math.Max(2, Invariant($"{drones}").Length), '0');

    /// <summary>
    /// The altitude assigned to a peer while it has lost contact with another, m; null at other times.
    /// </summary>
    public double? OwnHeightOf(AgentId drone, DroneBody body) =>
        body.Missing.IsLostPeer ? LostLink!.Peers!.Of(drone) : null;

    /// <summary>Whether the drones' states are recorded in a tick.</summary>
    public bool IsSampledAt(SimTime tick) => tick.Micros % Control.Sample.Micros == 0;

    /// <summary>A leg by its number; null before the first.</summary>
    public MissionLeg? LegAt(int number) => number >= 0 && number < Legs.Count ? Legs[number] : null;

    public IReadOnlyList<AgentId> DronesOf(MissionLeg leg) => leg.Group?.Drones ?? Drones;

    public IEnumerable<MissionLeg> LegsOf(int drone) => Legs.Where(leg => leg.IsFlownBy(new AgentId(drone)));

    /// <summary>The landing with which a drone's mission ends; null if it ends in the air.</summary>
    public LandingLeg? FinalLandingOf(int drone) =>
        Legs.LastOrDefault(leg => leg.IsFlownBy(new AgentId(drone))) as LandingLeg;

    /// <summary>A bit mask of the groups that a drone belongs to. Drones with equal masks fly the same legs.</summary>
    public ulong GroupsOf(int drone) =>
        Groups.Aggregate(0UL, (bits, group) => group.Has(new AgentId(drone)) ? bits | (1UL << group.Number) : bits);

    /// <summary>
    /// The tasks that the flight has not announced yet: single visit points, and all tasks of the other legs that have
    /// not begun, as planned for the full fleet.
    /// </summary>
    public IEnumerable<TaskSpec> Unannounced(Predicate<TaskId> isAnnounced) => Legs
        .Where(leg => leg is VisitLeg || !Enumerable.Range(0, leg.Tasks).Any(task => isAnnounced(leg.TaskOf(task))))
        .SelectMany(leg => leg switch
        {
            SearchLeg search => search.StripTasks(SimTime.Zero),
            VisitLeg visit => visit.Points.Select((_, i) => visit.TaskAt(i)).Where(task => !isAnnounced(task.Id)),
            FormationLeg => Enumerable.Range(0, leg.Tasks)
                .Select(slot => leg.MakeTask(slot, Invariant($"slot-{slot:00}"), SimTime.Zero)),
            _ => OwnTasks(leg),
        });

    /// <summary>The task of each drone in a landing or a show.</summary>
    public IEnumerable<TaskSpec> OwnTasks(MissionLeg leg) => DronesOf(leg).Select(drone => leg.MakeTask(
        drone.Index, NameOf(drone.Index, Pads.Count), SimTime.Zero, VectorMath.Horizontal(Pads[drone.Index])));

    /// <summary>The point that a task visits; null for any other task.</summary>
    public VisitPoint? PointOf(TaskId task) => LegOf(task) is VisitLeg leg ? leg.Points[leg.IndexOf(task)] : null;

    public MissionLeg LegOf(TaskId task)
    {
        int number = MissionLeg.PlannedNumberOf(task);
        return number >= Legs[^1].FirstTask + Legs[^1].Tasks
            && Legs.OfType<VisitLeg>().FirstOrDefault(leg => leg.IsAdded(task)) is { } added
            ? added
            : Legs[Sorted.LastUpTo(Legs, number, static leg => leg.FirstTask)];
    }

    /// <summary>Whether no chain of relays could link a place with the ground station.</summary>
    public bool IsBeyondRadio(Vec3 place) => place.DistanceTo(Station) > LongestRadioRange;
}

/// <summary>A run of identical drones, numbered from <paramref name="First"/>.</summary>
internal sealed record DroneType(int First, DroneModel Model, GpsSection Gps, double SensorRange)
{
    /// <summary>Whether the scenario gives its reserve. Otherwise that follows from the lost-link procedure.</summary>
    public bool HasStatedReserve { get; init; }

    /// <summary>Whether the lost-link procedure has made its reserve larger than usual.</summary>
    public bool HasRaisedReserve => !HasStatedReserve && Model.Reserve > DroneModel.UsualReserve;

    /// <summary>Capabilities that visit points may require, such as a camera.</summary>
    public IReadOnlyList<string> Skills { get; init; } = [];

    /// <summary>The part of the model's mass that is payload, kg.</summary>
    public double Payload { get; init; }

    /// <summary>The greatest mass that its maker allows, kg; null if that is unknown.</summary>
    public double? MaxTakeOffMass { get; init; }

    /// <summary>The maker's figures to which the model is fitted; empty if it is not.</summary>
    public IReadOnlyList<FittedFigure> Figures { get; init; } = [];
}

internal enum BidMeasure
{
    /// <summary>Flight time to the slot, acceleration and braking included, s.</summary>
    Time,

    /// <summary>Distance to the slot, m.</summary>
    Distance,

    /// <summary>Energy to reach the slot, J.</summary>
    Energy,
}

internal static class BidCost
{
    /// <summary>
    /// The cost of flying to a task. In a mixed fleet, a search strip also costs the flight along it, and the total is
    /// divided by the drone's probability of detection. A move in a change of shape costs in proportion to its length,
    /// so that the least sum of squared bids keeps the drones apart.
    /// </summary>
    public static double Of(FlightPlan plan, int drone, Vec3 position, TaskSpec task)
    {
        (Vec3 start, Vec3 end) = Searcher.EndsOf(task, position);
        if (plan.Control.Bid != BidMeasure.Distance && plan.LegOf(task.Id) is FormationLeg { Change: { } change })
        {
            double perSecond = plan.Control.Bid == BidMeasure.Energy ? PowerModel.HoverWatts(plan.Model) : 1;
            return perSecond * position.DistanceTo(start) / change.Speed;
        }

        double way = Of(plan.Control.Bid, plan.Model, position, start);
        if (plan.Types.Count == 1 || plan.LegOf(task.Id) is not SearchLeg leg || !leg.IsStrip(task.Id))
        {
            return way;
        }

        DroneModel sweeping = plan.Model with { MaxSpeed = Math.Min(plan.Model.MaxSpeed, leg.Search.Speed) };
        return (way + Of(plan.Control.Bid, sweeping, start, end)) / leg.Detection[drone];
    }

    /// <summary>Cost in the unit of the measure: metres, seconds or joules.</summary>
    public static double Of(BidMeasure measure, DroneModel model, Vec3 from, Vec3 to)
    {
        Vec3 way = to - from;
        double seconds = SpeedProfile.Of(way.Length, model.MaxSpeed, 0.5 * model.MaxAcceleration).Seconds;
        return measure switch
        {
            BidMeasure.Distance => way.Length,
            BidMeasure.Time => seconds,
            _ => (PowerModel.HoverWatts(model) * seconds)
                + (model.Mass * DroneModel.Gravity * Math.Max(0, way.Z) / model.Efficiency),
        };
    }
}
