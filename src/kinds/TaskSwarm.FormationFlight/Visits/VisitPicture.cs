using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.World;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Visits;

/// <summary>Draws who has visited which point, and in which order: on a map, and over time.</summary>
internal static class VisitPicture
{
    /// <summary>A chart of more drones would have no room for their names.</summary>
    private const int MaxRows = 40;

    /// <param name="plan">The flight.</param>
    /// <param name="log">Its visits.</param>
    /// <param name="trackOf">A line with the name and the style of a drone.</param>
    /// <param name="obstacles">What both maps show of the site.</param>
    /// <param name="moments">What the charts mark.</param>
    public static IEnumerable<PlotPanel> Panels(
        FlightPlan plan, VisitLog log, Func<int, IReadOnlyList<Vec3>, Track> trackOf, MapPanel obstacles,
        IReadOnlyList<Moment> moments)
    {
        IGrouping<int, Stay>[] routes =
            [.. log.Stays.GroupBy(static stay => stay.Drone).OrderBy(static route => route.Key)];
        if (routes is [])
        {
            yield break;
        }

        Vec3 PlaceOf(Stay stay) => VectorMath.Horizontal(plan.PointOf(stay.Point)!.At);
        HashSet<TaskId> done = [.. log.Stays.Select(static stay => stay.Point)];
        IEnumerable<Mark> visited = routes.SelectMany(route => route.Select((stay, k) =>
            new Mark(Invariant($"{k + 1}: {NameOf(plan, stay.Point)}"), PlaceOf(stay), MarkKind.Waypoint)));
        IEnumerable<Mark> missed = plan.Legs.OfType<VisitLeg>()
            .SelectMany(static leg => leg.Points.Select((point, index) => (Task: leg.TaskOf(index), point.At)))
            .Where(point => !done.Contains(point.Task))
            .Select(point => new Mark($"{NameOf(plan, point.Task)}, not visited", point.At, MarkKind.Failure));
        yield return new MapPanel(
            "Points, numbered in the order of each drone",
            [.. routes.Select(route => trackOf(route.Key, [.. route.Select(PlaceOf)])), .. obstacles.Tracks],
            [.. visited, .. missed, .. obstacles.Marks]);
        if (routes.Length <= MaxRows)
        {
            yield return new GanttPanel(
                "Stays at the points", [.. routes.Select(route => FlightPlan.NameOf(route.Key, plan.Drones.Count))],
                [
                    .. routes.SelectMany((route, row) => route.Select(stay =>
                        new GanttBar(row, stay.From, stay.Until, GroupOf(plan, stay.Point), NameOf(plan, stay.Point)))),
                ],
                moments);
        }
    }

    private static string GroupOf(FlightPlan plan, TaskId point) =>
        plan.LegOf(point).Group is { } group ? $"group {group.Name}" : "at a point";

    private static string NameOf(FlightPlan plan, TaskId task)
    {
        var leg = (VisitLeg)plan.LegOf(task);
        return leg.LabelOf(leg.IndexOf(task));
    }
}
