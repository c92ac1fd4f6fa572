using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Coverage;
using TaskSwarm.FormationFlight.Escorts;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.FormationFlight.Visits;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Metrics;

/// <summary>What surrounds the drones when a flight is animated: obstacles, waypoints, and the slots of each leg where
/// the formation comes to rest.</summary>
internal static class FlightAnimationScenery
{
    /// <summary>Height in which a fence without a ceiling is drawn at least, m.</summary>
    private const double LowestWall = 10;

    public static Scene Of(FlightPlan plan) => new()
    {
        Space = SceneSpace.Volume,
        Marks = [.. MarksOf(plan), .. plan.Targets.Select(MarkOf)],
        Areas = [.. plan.Obstacles.Select(AreaOf), .. PolygonsOf(plan), .. WallsOf(plan)],
        Agents = plan.Ground == AgentId.None ? [] : [new AgentPlace(plan.Ground, plan.Station)],
        Tasks = [.. plan.Legs.SelectMany(leg => TasksOf(plan, leg))],
        Coordinators = plan.Ground == AgentId.None ? [] : [plan.Ground],
        // A flock has no work at all, so none of its drones is called idle.
        CreateReader = plan.IsFlock ? null : () => new Flying(plan),
        Ceiling = plan.Airspace.Fence?.Ceiling,
    };

    /// <summary>Waypoints, points, the targets of a search, and pads.</summary>
    public static IEnumerable<Mark> MarksOf(FlightPlan plan) => plan.Legs.SelectMany(leg => leg switch
    {
        FormationLeg flown => flown.Route.Waypoints.Select(waypoint => new Mark("", waypoint, MarkKind.Waypoint)),
        SearchLeg search => search.Search.Targets.Select(
            (target, i) => new Mark(Invariant($"target {i + 1}"), target, MarkKind.Waypoint)),
        VisitLeg visit => visit.Places.Select(place => new Mark("", place, MarkKind.Waypoint)),
        _ => [],
    }).Concat(plan.BatteryPads.Select(
        (pad, i) => new Mark(Invariant($"pad {i + 1}"), pad.Section.At?.Value ?? pad.Spots[0], MarkKind.Waypoint)));

    private static Mark MarkOf(MovingTarget target) => new(target.Name, target.Start, MarkKind.Waypoint)
    {
        Path = [.. target.Path.Points.Select(point => (point.Seconds, point.Position))],
    };

    private static IEnumerable<TaskPlace> TasksOf(FlightPlan plan, MissionLeg leg) => leg switch
    {
        FormationLeg { Escort: not null } => [],
        FormationLeg flown => flown.EndPlaces.Select((place, slot) => new TaskPlace(leg.TaskOf(slot), place)),
        SearchLeg search => search.Strips.Select((strip, i) => new TaskPlace(leg.TaskOf(i), strip.From, strip.To)),
        VisitLeg visit => visit.Places.Select((place, i) => new TaskPlace(leg.TaskOf(i), place)),
        LandingLeg { Place: LandingPlace.Home } =>
            plan.OwnTasks(leg).Select(task => new TaskPlace(task.Id, task.Locations[0])),
        _ => [],
    };

    /// <summary>The areas of the search and the fence. Walls without a ceiling are as high as the flight.</summary>
    private static IEnumerable<SceneArea> PolygonsOf(FlightPlan plan)
    {
        FenceSection? fence = plan.Airspace.Fence;
        double top = fence?.Ceiling ?? plan.Legs.SelectMany(leg => TasksOf(plan, leg)).Select(task => task.At)
            .Concat(MarksOf(plan).Select(mark => mark.At)).Select(place => place.Z).Append(LowestWall).Max();
        return
        [
            .. plan.Legs.OfType<SearchLeg>().Select(leg => SceneArea.Polygon("search", leg.Search.Area, 0)),
            .. plan.Field is { } corners ? [SceneArea.Polygon("field", corners, 0)] : Array.Empty<SceneArea>(),
            .. fence?.Area is { } area
                ? [SceneArea.Polygon("fence", area, top) with { IsFence = true }]
                : Array.Empty<SceneArea>(),
            .. fence?.KeepOut.Select(zone => SceneArea.Polygon("keep out", zone, top, isObstacle: true)) ?? [],
        ];
    }

    /// <summary>The arena, at the height of the flock: walls from the ground would turn its map into a volume.
    /// </summary>
    private static IEnumerable<SceneArea> WallsOf(FlightPlan plan)
    {
        if (plan.Arena is { Centre: var centre, Side: var side })
        {
            Vec3 middle = centre with { Z = plan.Flock.Height };
            var half = new Vec3(side / 2, side / 2, 0);
            yield return new SceneArea("walls", AreaForm.Box, middle - half, middle + half) { IsWalled = true };
        }
    }

    private static SceneArea AreaOf(SolidObstacle obstacle)
    {
        AreaForm form = obstacle switch
        {
            SphereObstacle => AreaForm.Sphere,
            CylinderObstacle => AreaForm.Cylinder,
            _ => AreaForm.Box,
        };
        return new SceneArea(obstacle.Name, form, obstacle.Bounds.Low, obstacle.Bounds.High, IsObstacle: true);
    }

    /// <summary>Drones in the air are busy, also between two slots and on their way home.</summary>
    private sealed class Flying(FlightPlan plan) : ISceneReader
    {
        /// <summary>Height above which a drone flies, m.</summary>
        private const double Airborne = 0.5;

        private readonly CoverageReader _coverage = new(plan);

        /// <summary>The page gives areas that have a time the colour of a warning.</summary>
        public IEnumerable<SceneArea> Areas =>
            _coverage.Gaps.Select(gap => gap with { During = (SimTime.Zero, SimTime.Never) });

        public void OnEvent(in EventRecord record, ISceneChanges changes)
        {
            _coverage.OnEvent(record);
            if (record.Event is DroneSampled or DroneLanded or DroneFell)
            {
                bool flies = record.Event is DroneSampled sample
                    && plan.Airspace.Terrain.HeightOf(sample.Position) > Airborne;
                changes.SetActivity(record.Agent, record.Time, flies ? AgentActivity.Busy : AgentActivity.None);
            }
        }
    }
}
