using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.FormationFlight.Piloting;
using TaskSwarm.FormationFlight.Surveys;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Missions;

/// <summary>An area is swept. Its tasks are the strips, then for each target the visits of the drones called to it.
/// </summary>
/// <param name="Heights">The search as written, and its heights.</param>
/// <param name="Survey">Its strips and routes.</param>
/// <param name="Spacing">The greatest distance between two neighbouring strips, m.</param>
/// <param name="Detection">For each drone, the probability that it finds a target in one pass.</param>
internal sealed record SearchLeg(StripHeights Heights, Survey Survey, double Spacing, IReadOnlyList<double> Detection)
    : MissionLeg("search", Survey.Strips.Count + (Heights.Search.Targets.Count * Heights.Search.Call))
{
    public SearchSection Search => Heights.Search;

    public IReadOnlyList<Strip> Strips => Survey.Strips;

    /// <summary>The straight lines in which all strips are flown.</summary>
    public IEnumerable<Strip> Lines => Strips.SelectMany(Heights.LinesOf);

    /// <summary>Whether the ground station plans the routes. Otherwise drones bid for one strip at a time.</summary>
    public bool HasRoutes => Survey.HasRoutes;

    /// <summary>The targets, as seen from above.</summary>
    public PointTree Targets { get; } = new(Heights.Search.Targets.Select(VectorMath.Horizontal));

    /// <summary>The width of the ground that a drone sees from a height above it, m.</summary>
    public double SwathAt(double height) => SensorFootprint.SwathAt(Search.Swath, Search.Height, height);

    /// <summary>The height at which drones pass below each other's routes, m; null if there is no need or no room.
    /// </summary>
    public double? TransitHeight(FlightPlan plan)
    {
        const double Downwashes = 1.5;
        double? height = Search.Height - (Downwashes * plan.Guard?.Downwash);
        bool isShared = Survey.Drones is [int first, .., int last] && first != last;
        return isShared && height >= Lander.SafeHeight && !plan.Airspace.Terrain.IsStated ? height : null;
    }

    public bool IsStrip(TaskId task) => IndexOf(task) < Strips.Count;

    /// <summary>Whether a drone has a sensor for the strips.</summary>
    public bool IsEquipped(int drone) => Detection[drone] > 0;

    public IEnumerable<TaskSpec> StripTasks(SimTime now) =>
        Strips.Select((strip, i) => MakeTask(i, Invariant($"strip-{i + 1:00}"), now, strip.From, strip.To));

    /// <summary>
    /// The tasks of visiting a found target: places on a ring around it, above the strips so that the search can
    /// continue.
    /// </summary>
    public IEnumerable<TaskSpec> VisitsTo(FlightPlan plan, int target, SimTime now)
    {
        double apart = Math.Max(plan.Scale, Math.Max(2 * plan.Control.Separation, Margins.SafeSpacing(plan)));
        double height = Math.Min(plan.Airspace.Ceiling, Heights.Above(Search.Targets[target]) + apart);
        Vec3 above = Search.Targets[target] + new Vec3(0, 0, height);
        return Polygon.Regular(above, apart, Search.Call).Select((place, k) => MakeTask(
            Strips.Count + (target * Search.Call) + k, Invariant($"target-{target + 1}-visit-{k + 1}"), now,
            plan.Airspace.IsFree(place) ? place : plan.Airspace.LandingSpot(place) with { Z = height }) with
        {
            Duration = Search.Inspect,
        });
    }
}
