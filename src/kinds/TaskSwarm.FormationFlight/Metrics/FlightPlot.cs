using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Control;
using TaskSwarm.FormationFlight.Escorts;
using TaskSwarm.FormationFlight.Missions;
using TaskSwarm.FormationFlight.Physics;
using TaskSwarm.FormationFlight.Visits;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.World;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Metrics;

/// <summary>
/// Draws a flight: the map with tracks, slots and obstacles (boxes as outlines); upright shapes from the side; and
/// the time series.
/// </summary>
internal static class FlightPlot
{
    private const int MaxNamedTracks = 40;
    private const int MaxNamedHeights = 8;
    private const int MaxSideViews = 4;
    private const int Steps = 400;

    /// <summary>After so many colours, the palette goes on with the next pattern of line.</summary>
    private const int Colours = 8;
    private const int BlackInThePalette = 5;
    private const int DashedBlack = 13;

    public static RunPlot Draw(
        FlightPlan plan,
        FlightReader reader,
        IReadOnlyList<Moment> moments,
        IReadOnlyList<Mark> failures,
        IReadOnlyList<Vec3> slots,
        IReadOnlyList<string> agentNames)
    {
        (int Drone, IReadOnlyList<Vec3> Points)[] ways = [.. reader.Tracks];
        bool named = ways.Length <= MaxNamedTracks;
        Track TrackOf(int drone, IReadOnlyList<Vec3> points) => GroupOf(plan, drone) is { } group
            ? new Track(named ? $"{agentNames[drone]}, {group.Name}" : "", points, StyleOf(drone, group))
            : new Track(named ? agentNames[drone] : "", points, drone);
        Track[] outlines =
        [
            .. plan.Obstacles.OfType<BoxObstacle>().Select(b => new Track(
                b.Name, [.. b.Outline(), b.Outline()[0]], BlackInThePalette)),
            .. (plan.Airspace.Fence?.Polygons ?? []).Select(p => new Track("fence", [.. p, p[0]], BlackInThePalette)),
            .. plan.Legs.OfType<SearchLeg>().Select(leg => new Track(
                "search area", [.. leg.Search.Area, leg.Search.Area[0]], DashedBlack)),
            .. plan.Field is { } area ? [new Track("field", [.. area, area[0]], DashedBlack)] : Array.Empty<Track>(),
        ];
        double seen = reader.Instants.Count > 0 ? reader.Instants[^1].At.Seconds : 0;
        Mark[] marks =
        [
            .. ways.Select(t => new Mark("", t.Points[0], MarkKind.Start)),
            .. plan.Obstacles.Where(o => o is not BoxObstacle).Select(MarkOf),
            .. FlightAnimationScenery.MarksOf(plan),
            .. VisitPlotBuilder.Marks(plan, reader.Visits),
            .. slots.Select(s => new Mark("", s, MarkKind.Slot)),
            .. plan.Targets.Select(target => new Mark(target.Name, target.Path.PositionAt(seen), MarkKind.Waypoint)),
            .. failures,
        ];
        TimedPath[] paths = [.. ways.Zip(reader.Heights, (way, heights) => new TimedPath(
            agentNames[way.Drone], [.. way.Points.Zip(heights, (at, timed) => new PathPoint(timed.X, at, 0))]))];
        double end = paths.Select(path => path.End).DefaultIfEmpty().Max();
        double[] seconds = [.. Enumerable.Range(0, Steps + 1).Select(step => end * step / Steps)];
        return new RunPlot("Formation flight",
        [
            new MapPanel(
                "Tracks and last slots",
                [
                    .. ways.Select(way => TrackOf(way.Drone, way.Points)),
                    .. plan.Targets.Select(target => WayOf(target, seen)),
                    .. outlines.Select(outline => outline with { IsOutline = true }),
                ],
                marks)
            {
                Areas = [.. reader.Gaps],
            },
            .. VisitPlotBuilder.Charts(plan, reader.Visits, moments),
            .. paths is [] ? [] : SideViews(plan, reader, paths, seconds).OfType<MapPanel>().Take(MaxSideViews),
            .. Charts(plan, reader, paths, moments),
            new SeriesPanel("Height", "m", [.. Heights(paths, seconds)], moments) { Caption = "altitude" },
        ]);
    }

    /// <summary>The way of a target until a time, s.</summary>
    private static Track WayOf(MovingTarget target, double until) => new(
        target.Name,
        [.. target.Path.Points.Where(p => p.Seconds < until).Select(p => p.Position), target.Path.PositionAt(until)],
        DashedBlack);

    private static DroneGroup? GroupOf(FlightPlan plan, int drone) =>
        plan.Groups.FirstOrDefault(group => group.Has(plan.Drones[drone]));

    /// <summary>The drones of a group have one pattern of line.</summary>
    private static int StyleOf(int drone, DroneGroup group) => (drone % Colours) + (Colours * (group.Number - 1));

    private static IEnumerable<Series> Heights(TimedPath[] paths, double[] seconds)
    {
        // The path of a lost drone ends in the air.
        double[][] sorted = [.. seconds.Select(at => paths.Select(path => (path.End, path.PositionAt(at).Z))
            .Where(p => at <= p.End + 1 || p.Z < 1).Select(p => p.Z).Order().ToArray())];
        Series Ranked(string name, double rank) =>
            new(name, seconds, [.. sorted.Select(heights => heights[(int)(rank * (heights.Length - 1))])]);
        return paths.Length > MaxNamedHeights
            ? [Ranked("highest drone", 1), Ranked("median", 0.5), Ranked("lowest drone", 0)]
            : paths.Select(path => new Series(
                path.Name, [.. path.Points.Select(p => p.Seconds)], [.. path.Points.Select(p => p.Position.Z)]));
    }

    /// <summary>Each formation at the end of its first leg; a show when it is tall and still.</summary>
    private static IEnumerable<MapPanel?> SideViews(
        FlightPlan plan, FlightReader reader, TimedPath[] paths, double[] seconds)
    {
        Vec3[] At(double time) => [.. paths.Select(path => path.PositionAt(time))];
        if (plan.Show is not null)
        {
            double time = seconds.MaxBy(
                t => Span(At(t), p => p.Z) / (1 + At(t).Zip(At(t - 1), (a, b) => a.DistanceTo(b)).Average()));
            return [SideView("Drones", time, At(time), [], new Vec3(1, 0, 0))];
        }

        return
            from leg in plan.Legs.OfType<FormationLeg>().Where(leg => leg.Escort is null).DistinctBy(leg => leg.Name)
            from last in reader.Instants.Where(instant => instant.Leg == leg.Number).TakeLast(1)
            let time = paths[0].Points.LastOrDefault(point => point.Seconds <= last.At.Seconds).Seconds
            let right = leg.Course.End.Place(Vec3.Zero) - leg.Course.End.Place(new Vec3(0, 1, 0))
            let drones = At(time).Where((_, drone) => leg.IsFlownBy(plan.Drones[drone])).ToArray()
            let slots = leg.EndPlacesOf(reader.Progress.SlotsOf(leg.Number))
            select SideView($"Drones of formation {leg.Name}", time, drones, slots, right);
    }

    /// <summary>Faces the broad side of a shape, from where a text reads to the right; null if it lies flat.</summary>
    private static MapPanel? SideView(string name, double time, Vec3[] drones, Vec3[] slots, Vec3 right)
    {
        Vec3[] shape = slots is [] ? drones : slots;
        double Depth(Vec3 across) => Span(shape, at => at.Cross(across).Z);
        Vec3 across = Polygon.Inscribed(Vec3.Zero, 1, 72).Where(way => way.Dot(right) >= 0).Prepend(right).MinBy(Depth);
        IEnumerable<Mark> Seen(Vec3[] places, MarkKind kind) =>
            places.Select(at => new Mark("", new Vec3(at.Dot(across), at.Z, 0), kind));
        return Span(shape, at => at.Z) <= Math.Max(0.5, Depth(across) / 2) ? null : new MapPanel(
            Invariant($"{name} from the side, at {time:0} s"), [],
            [.. Seen(slots, MarkKind.Slot), .. Seen(drones, MarkKind.End)])
        {
            Subject = $"{name} from the side",
            SideAxis = across.X > 0.999 ? "east" : "across",
        };
    }

    private static double Span(Vec3[] places, Func<Vec3, double> along) => places.Max(along) - places.Min(along);

    private static IEnumerable<SeriesPanel> Charts(
        FlightPlan plan, FlightReader reader, TimedPath[] paths, IReadOnlyList<Moment> moments)
    {
        if (plan.IsFlock)
        {
            yield return Chart(
                "Order parameters", "order of the flock", "share",
                Line("phi_corr", i => i.Flock.Correlation) with { Caption = "alignment" },
                Line("phi_vel", i => i.Flock.Speed) with { Caption = "speed" });
        }
        else if (reader.Instants.Any(i => i.Holders > 0))
        {
            yield return Chart(
                "Formation error", DroneMetrics.FormationRmseM.Label, "RMSE, m",
                Line("distance from slots", i => i.Holders > 0 ? i.Error : double.NaN));
        }

        Series nearest = SeparationCurve.Of(plan, paths, Line("nearest two drones", SeparationCurve.SensedAt));
        if (nearest.Values.Count > 0)
        {
            yield return Chart("Smallest separation", DroneMetrics.SeparationSmallestM.Label, "m", nearest) with
            {
                Limit = plan.Ideal || plan.Control.Separation <= 0 ? null : plan.Control.Separation,
            };
        }

        // Of several groups, the worst counts. Max passes over NaN.
        Series Line(string name, Func<FlightInstant, double> value) => new(
            name, [.. reader.Instants.Select(i => i.At.Seconds).Distinct()],
            [.. reader.Instants.GroupBy(i => i.At, (_, groups) => groups.Max(value))]);

        SeriesPanel Chart(string title, string caption, string unit, params Series[] lines) =>
            new(title, unit, lines, moments) { Caption = caption };
    }

    private static Mark MarkOf(SolidObstacle obstacle) => obstacle switch
    {
        SphereObstacle sphere => new Mark(sphere.Name, sphere.Centre, MarkKind.Obstacle, sphere.Radius),
        CylinderObstacle cylinder => new Mark(cylinder.Name, cylinder.Base, MarkKind.Obstacle, cylinder.Radius),
        _ => new Mark(obstacle.Name, obstacle.Outline()[0], MarkKind.Obstacle),
    };
}
