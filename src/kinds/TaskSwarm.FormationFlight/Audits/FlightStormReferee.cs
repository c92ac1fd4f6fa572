using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.LostLinks;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Piloting;
using TaskSwarm.FormationFlight.Visits;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Audits;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Audits;

/// <summary>Judges a flight under random faults: collisions, falls and fence breaches are accidents. A collision is
/// excused only if the pre-flight report warned of a lack of room, of energy or of GPS, or if a drone whose computer
/// was down could not be heard or avoided.</summary>
internal sealed class FlightStormReferee(FlightPlan plan, Simulation simulation) : StormReferee
{
    private readonly List<Accident> _accidents = [];
    private readonly HashSet<AgentId> _down = [];

    /// <summary>The joules that each drone has used so far.</summary>
    private readonly double[] _used = new double[plan.Drones.Count];

    /// <summary>The joules that each drone had used when it last lost its link.</summary>
    private readonly Dictionary<AgentId, double> _usedAtLoss = [];
    private bool _hasLowBattery;

    /// <summary>The duration of the mission, and measures of how well it was flown.</summary>
    public override IReadOnlyList<ObjectiveTerm> Objective =>
    [
        new(CommonMetrics.TasksMakespanSeconds),
        new(DroneMetrics.SearchCoverage) { IsMaximised = true },
        new(DroneMetrics.FormationRmseM.Mean),
        new(DroneMetrics.OrderPhiCorr) { IsMaximised = true },
    ];

    private LostLinkCheck? Foreseen =>
        plan.LostLink is { } procedure ? new LostLinkCheck(plan.Foreseen, procedure) : null;

    public override void OnEvent(in EventRecord record)
    {
        switch (record.Event)
        {
            case AgentCrashed:
                _down.Add(record.Agent);
                break;
            case AgentRestarted:
                _down.Remove(record.Agent);
                break;
            case DroneSampled sample:
                _used[record.Agent.Index] = sample.Energy;
                break;
            case LinkLost:
                _usedAtLoss[record.Agent] = _used[record.Agent.Index];
                break;
            case DroneRetired:
                _hasLowBattery = true;
                break;
            case DronesCollided(AgentId other) when !plan.IsFlock && !plan.Ideal:
                Add(record, $"collides with {NameOf(other)}", ExcuseFor(record.Agent, other, record.Time));
                break;
            case DroneFell { Cause.Data: not FlightReason.PowerLost } fell
                when fell.Cause.Data is not FlightReason.HitDrone || plan.IsFlock:
                bool hasHit = fell.Cause.Data is FlightReason.HitObstacle or FlightReason.HitGround;
                Add(record, $"falls, {fell.Cause},", hasHit ? ExcuseOfGps(record.Agent, record.Time) : null);
                break;
            case FenceBreached:
                Add(record, "crosses the fence", ExcuseOfGps(record.Agent, record.Time));
                break;
        }
    }

    /// <summary>A drone that falls may hit others, so only the first accident is judged.</summary>
    public override IEnumerable<Accident> Accidents(RunResult run) => _accidents.Take(1);

    public override string? WhyImpossible(RunResult run, TaskId task, IReadOnlySet<AgentId> core) =>
        plan.LegOf(task) switch
        {
            SearchLeg leg when leg.IsStrip(task) && core.All(drone => leg.Detection[drone.Index] <= 0) =>
                "no drone of the core has a sensor",
            VisitLeg leg when leg.Points[leg.IndexOf(task)] is var point
                && !core.Any(drone => leg.IsFlownBy(drone) && point.LackOf(plan.TypeOf(drone.Index)) is null) =>
                "no drone of the core may visit it",
            VisitLeg leg when leg.Points[leg.IndexOf(task)].Team is { } team && team.Staffing(
                [.. core.Where(leg.IsFlownBy).Order()],
                (drone, place) => leg.Points[place].LackOf(plan.TypeOf(drone.Index)) is null) is null =>
                "the drones of the core cannot make up its team",
            { Group: { } group } when !group.Drones.Any(core.Contains) => "no drone of its group is in the core",
            (ShowLeg or LandingLeg) and var leg when !core.Contains(new AgentId(leg.IndexOf(task))) =>
                "the task is that of a drone outside the core",
            _ => null,
        };

    public override string? LimitOn(TaskId task, SimTime until)
    {
        if (plan.Show is not null)
        {
            return "the timing of the show";
        }

        return _hasLowBattery || plan.Drones.Any(drone => LacksEnergyFor(drone, task)) ? "a low battery" : null;
    }

    /// <summary>Whether a drone ends the run with too little energy to visit a point from its start. It refuses such a
    /// point without retiring, since it may still visit nearer ones.</summary>
    private bool LacksEnergyFor(AgentId drone, TaskId task)
    {
        if (plan.HasPads || plan.LegOf(task) is not VisitLeg leg)
        {
            return false;
        }

        FlightPlan own = plan.For(drone.Index);
        Vec3 start = plan.Pads[drone.Index];
        TaskSpec visit = leg.TaskAt(leg.IndexOf(task));
        return own.Model.Battery - _used[drone.Index]
            < EnergyBudget.ForTask(own, visit, start, start, flown: 0)
            + EnergyBudget.ForHover(own, visit.Duration.Seconds);
    }

    private string NameOf(AgentId drone) => simulation.Agents[drone.Index].Name;

    private void Add(in EventRecord record, string what, string? excuse = null) => _accidents.Add(
        new Accident(Invariant($"{NameOf(record.Agent)} {what} at {record.Time.Seconds:0.#} s"), excuse)
        {
            Sort = $"{record.Event.Name} {(record.Event as DroneFell)?.Cause.Data?.GetType().Name}",
        });

    private string? ExcuseFor(AgentId one, AgentId other, SimTime at) =>
        IsUnavoidable(one, other, at) || IsUnavoidable(other, one, at)
            ? "a drone whose computer is down is hit by a drone that cannot hear it or whose computer is down too"
            : Foreseen?.LackOfRoom ?? ExcuseOfBattery(one) ?? ExcuseOfBattery(other) ?? ExcuseOfGps(one, at)
                ?? ExcuseOfGps(other, at);

    /// <summary>The pre-flight warning of a drift, if the drone's estimate has drifted at an instant; else null.
    /// </summary>
    private string? ExcuseOfGps(AgentId drone, SimTime at) =>
        plan.GpsErrors.Drifts.Any(drift => drift.Outage.Agent == drone && drift.At(at) != Vec3.Zero)
            ? GpsOutageReport.Warning(plan, simulation.End)
            : null;

    /// <summary>The pre-flight warning of a lack of energy, if the drone lost its link with less energy than a way out
    /// may need; else null.</summary>
    private string? ExcuseOfBattery(AgentId drone) =>
        _usedAtLoss.TryGetValue(drone, out double used) && Foreseen is { } check
        && plan.TypeOf(drone.Index).Model.Battery - used < check.MostJoulesOf(plan.TypeOf(drone.Index))
            ? check.LackOfEnergy
            : null;

    private bool IsUnavoidable(AgentId drone, AgentId by, SimTime at) => _down.Contains(drone)
        && (_down.Contains(by) || simulation.Network.Cuts.Any(cut => cut.Stops(drone, by, at))
            || simulation.Faults.OfType<Fault.Silence>()
                .Any(silence => silence.Agent == drone && silence.At <= at && at < silence.Until));
}
