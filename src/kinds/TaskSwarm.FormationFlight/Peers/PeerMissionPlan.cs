using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Visits;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Peers;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Peers;

/// <summary>
/// The tasks of a mission with visits that has no ground station. Points appear when they become known. Each drone
/// discovers a formation's slots, and its own landing, when it reaches that leg.
/// </summary>
internal sealed class PeerMissionPlan(PeerSettings settings, FlightPlan flight) : SwarmPlan(settings, TasksOf(flight))
{
    public FlightPlan Flight => flight;

    public override bool IsMission => true;

    public bool HasFormations { get; } = flight.Legs.Any(static leg => leg is FormationLeg);

    /// <summary>Why peers cannot fly a flight that is no search; null if they can.</summary>
    public static string? Objection(FlightPlan flight) => flight switch
    {
        { Visits: null } =>
            "drones are peers in a search, or in a mission with a visit; not in formations alone, shows or flocks",
        { Search: not null } => "peers fly a search or visits, not both",
        { EscortForecast: not null } => "only a ground station steers a formation that follows or orbits",
        { HasTeams: true } => "only a ground station brings the team of a point together",
        { Groups.Count: > 0 } =>
            "only a ground station coordinates groups; let skills decide which drone takes a point",
        _ => null,
    };

    public override bool CanDo(AgentId peer, TaskId task) => flight.LegOf(task) switch
    {
        VisitLeg leg => leg.Points[leg.IndexOf(task)].LackOf(flight.TypeOf(peer.Index)) is null,
        LandingLeg leg => leg.IndexOf(task) == peer.Index,
        _ => true,
    };

    /// <summary>
    /// The tasks by number. Points added by forks leave gaps in the numbers, which get placeholders that never appear.
    /// </summary>
    private static PeerTask[] TasksOf(FlightPlan flight)
    {
        int[] priorities =
        [
            .. flight.Legs.OfType<VisitLeg>().SelectMany(static leg => leg.Points, static (_, point) => point.Priority)
                .Distinct().OrderDescending(),
        ];
        var tasks = flight.Legs.SelectMany(leg => TasksOf(flight, leg, priorities))
            .ToDictionary(static task => task.Spec.Id.Number);
        return
        [
            .. Enumerable.Range(0, tasks.Keys.Max() + 1).Select(number => tasks.GetValueOrDefault(number)
                ?? new PeerTask(new TaskSpec(new TaskId(number), Invariant($"unused-{number}")), SimTime.Never, 0)),
        ];
    }

    /// <summary>Tasks are ranked by their legs, and points then by their priorities.</summary>
    private static IEnumerable<PeerTask> TasksOf(FlightPlan flight, MissionLeg leg, int[] priorities)
    {
        int rank = leg.Number * priorities.Length;
        return leg switch
        {
            VisitLeg visit => visit.Points.Select((point, index) =>
                new PeerTask(visit.TaskAt(index), point.Known, rank + Array.IndexOf(priorities, point.Priority))),
            FormationLeg formation => formation.StartPlaces.Select((place, slot) => new PeerTask(
                leg.MakeTask(slot, Invariant($"slot-{slot:00}"), SimTime.Zero, place), SimTime.Never, rank)),
            _ => flight.OwnTasks(leg).Select(landing => new PeerTask(landing, SimTime.Never, rank)),
        };
    }
}
