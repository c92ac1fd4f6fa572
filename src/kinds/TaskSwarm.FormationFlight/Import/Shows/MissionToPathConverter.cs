using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Import.Maps;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.FormationFlight.Import.Shows;

/// <summary>Turns the mission plans of several drones into timed paths, as if all were started at once.</summary>
internal static class MissionToPathConverter
{
    /// <summary>Points a second.</summary>
    private const double Rate = 5;

    /// <summary>The acceleration from rest to the greatest speed, m/s^2. It is twice as high where a path reverses.
    /// </summary>
    private const double Acceleration = 3.5;

    /// <summary>A drone that lands within this distance of a plan's home lands at that home's height, m.</summary>
    private const double PadRadius = 3;

    public static Show Read(
        FlightImportFile show, IReadOnlyList<FlightImportFile> files, MapCoordinateConverter site,
        PathPointLimit budget)
    {
        FlightMap[] plans = [.. files.Select(file => FlightMap.Read(file, site)).Select(AboveGround)];
        site.LowerOrigin(plans[0].HomeHeight);
        show.Note("each plan is one drone; all start at once, round their corners, and avoid nothing");
        if (plans.Any(plan => plan.Ground.Count > 0))
        {
            show.Note("left out the terrain; validate each plan by itself");
        }

        IEnumerable<Vec3> fence = plans[0].Zones.SelectMany(zone => zone.Corners);
        bool shareFence = plans.All(plan => plan.Zones.SelectMany(zone => zone.Corners).SequenceEqual(fence));
        if (!shareFence)
        {
            show.Note("the run does not check the fences, since they differ; validate each plan by itself");
        }

        // A moving average limits the acceleration, and delays all drones alike.
        double fastest = plans.SelectMany(plan => plan.Stops).Select(stop => stop.Flown).Append(Acceleration).Max();
        int window = (int)Math.Ceiling(fastest / Acceleration * Rate);
        TimedPath[] paths = [.. Drones(show, files, plans, shareFence).Select(drone =>
        {
            (FlightImportFile file, TimedPath path) = drone;
            budget.Take((path.End * Rate) + window, file, 0);
            Vec3 Mean(int k) => Enumerable.Range(k - window + 1, window)
                .Aggregate(Vec3.Zero, (sum, i) => sum + path.PositionAt(i / Rate)) / window;
            IEnumerable<int> steps = Enumerable.Range(0, (int)(path.End * Rate) + window + 1);
            PathPoint[] points = [.. steps.Select(k => new PathPoint(k / Rate, Mean(k), 0))];

            // A command is due when the averaged path comes nearest to its place.
            double Delayed(double seconds) => points.Skip((int)(seconds * Rate)).Take(window + 1)
                .MinBy(point => point.Position.DistanceTo(path.PositionAt(seconds))).Seconds;
            return path with { Points = points, Commands = Retimed(path.Commands, Delayed) };
        })];
        double? ceiling = plans.All(plan => plan.Ceiling is not null) ? plans.Max(plan => plan.Ceiling) : null;
        var shared = MapFence.Of(show, shareFence ? plans[0].Zones : [], plans[0].Home, ceiling);
        return new Show(paths, IsMission: true, shared);
    }

    /// <summary>The plan with its heights measured from the ground that all plans share, not from its own home.
    /// </summary>
    private static FlightMap AboveGround(FlightMap plan)
    {
        var lift = new Vec3(0, 0, plan.HomeHeight);
        MapRoute Lift(MapRoute route) => route with
        {
            Stops = [.. route.Stops.Select(stop => stop with { At = stop.At + lift })],
            Commands = [.. route.Commands.Select(command => command with { At = command.At + lift })],
            AfterLanding = [.. route.AfterLanding.Select(command => command with { At = command.At + lift })],
        };
        return plan with
        {
            Home = plan.Home + lift,
            Routes = [.. plan.Routes.Select(Lift)],
            Rally = [.. plan.Rally.Select(place => place + lift)],
            Ceiling = plan.Ceiling + plan.HomeHeight,
        };
    }

    private static CommandSection[] Retimed(IEnumerable<CommandSection> commands, Func<double, double> time) =>
        [.. commands.Select(command => command with { After = SimDuration.FromSeconds(time(command.After.Seconds)) })];

    private static SceneArea AreaOf(MapZone zone) =>
        SceneArea.Polygon(zone.Name, zone.Corners, 0, isObstacle: zone.Role == ZoneRole.Exclusion);

    private static double LevelAt(Vec3 place, FlightMap[] plans) => plans.Select(plan => plan.Home).OfType<Vec3>()
        .FirstOrDefault(home => home.DistanceTo(place with { Z = home.Z }) < PadRadius).Z;

    /// <summary>The path of each drone, with its first file. An exported run has one plan for each battery of a drone;
    /// these plans are joined.</summary>
    private static List<(FlightImportFile File, TimedPath Path)> Drones(
        FlightImportFile show, IReadOnlyList<FlightImportFile> files, FlightMap[] plans, bool shareFence)
    {
        List<(FlightImportFile File, TimedPath Path)> drones = [];
        foreach ((FlightImportFile file, FlightMap plan) in files.Zip(plans))
        {
            string name = Path.GetFileNameWithoutExtension(file.Name);
            string drone = name.Split("_battery-")[0];
            TimedPath next = PathOf(drone, file, plan, plans);
            if (drone == name || drones is not [.., var (first, path)] || path.Name != drone)
            {
                drones.Add((file, next with { OwnFence = shareFence ? [] : [.. plan.Zones.Select(AreaOf)] }));
                continue;
            }

            show.Note("the plans for the batteries of one drone are flown in a row, without time on the ground");
            IEnumerable<PathPoint> later =
                next.Points.Skip(1).Select(at => at with { Seconds = path.End + at.Seconds });
            drones[^1] = (first, path with
            {
                Points = [.. path.Points, .. later],
                Commands = [.. path.Commands, .. Retimed(next.Commands, seconds => path.End + seconds)],
                Rally = [.. path.Rally.Union(next.Rally)],
            });
        }

        return drones;
    }

    private static TimedPath PathOf(string drone, FlightImportFile file, FlightMap plan, FlightMap[] plans)
    {
        Vec3 home = plan.Home ?? throw file.Error(0, "mission", "no place", "a home or a waypoint");
        List<PathPoint> points = [new(0, home, 0)];
        List<CommandSection> commands = [];
        void Add(Vec3 at, double time)
        {
            if (time > 0)
            {
                points.Add(new(points[^1].Seconds + time, at, 0));
            }
        }

        void Fly(Vec3 to, double speed) => Add(to, points[^1].Position.DistanceTo(to) / speed);
        foreach (MapRoute route in plan.Routes)
        {
            List<double> arrivals = [points[^1].Seconds];
            Add(points[^1].Position, route.Delay);
            foreach (MapWaypoint stop in route.Stops)
            {
                Fly(stop.At, stop.Flown);
                arrivals.Add(points[^1].Seconds);
            }

            commands.AddRange(route.Commands.Select(due => due.DueAfter(arrivals[due.Waypoint] + due.After)));
            Vec3 last = points[^1].Position;
            Add(last, route.Hold);
            if (route.End != RouteEnd.FlyOn)
            {
                Fly(route.End == RouteEnd.LandHome ? home with { Z = last.Z } : last, route.Stops[^1].Flown);
                Fly(points[^1].Position with { Z = LevelAt(points[^1].Position, plans) }, MapScenarioWriter.Descent);
            }

            commands.AddRange(route.AfterLanding.Select(due => due.DueAfter(points[^1].Seconds)));
        }

        return new TimedPath(drone, points) { Commands = commands, Rally = plan.Rally };
    }
}
