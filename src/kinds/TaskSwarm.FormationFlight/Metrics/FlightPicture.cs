namespace TaskSwarm.FormationFlight.Metrics;

/// <summary>
/// Draws a flight: the map with tracks, slots and obstacles (boxes as outlines); below it the time series.
/// </summary>
internal static class FlightPicture
{
    private const int MaxNamedTracks = 40;
    private const int BlackInThePalette = 5;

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
        Track[] tracks =
        [
            .. ways.Select((t, i) => new Track(named ? agentNames[t.Drone] : "", t.Points, i)),
            .. plan.Obstacles.OfType<BoxObstacle>().Select(b => new Track(
                b.Name, [.. b.Outline(), b.Outline()[0]], BlackInThePalette)),
            .. (plan.Airspace.Fence?.Polygons ?? []).Select(p => new Track("fence", [.. p, p[0]], BlackInThePalette)),
            .. plan.Legs.OfType<SearchLeg>().Select(leg => new Track(
                "search area", [.. leg.Search.Area, leg.Search.Area[0]], BlackInThePalette)),
        ];
        Mark[] marks =
        [
            .. ways.Select(t => new Mark("", t.Points[0], MarkKind.Start)),
            .. plan.Obstacles.Where(o => o is not BoxObstacle).Select(MarkOf),
            .. FlightScene.MarksOf(plan),
            .. slots.Select(s => new Mark("", s, MarkKind.Slot)),
            .. failures,
        ];
        return new RunPlot(
            "Formation flight",
            [new MapPanel("Tracks and last slots", tracks, marks), .. Charts(plan, reader, moments)]);
    }

    private static IEnumerable<SeriesPanel> Charts(
        FlightPlan plan, FlightReader reader, IReadOnlyList<Moment> moments)
    {
        if (plan.Control.Law == ControlLaw.Flocking)
        {
            yield return Chart(
                "Order parameters", "share", reader.Instants, ("phi_corr", i => i.Flock.Correlation),
                ("phi_vel", i => i.Flock.Speed));
        }
        else if (reader.Instants.Any(i => i.Holders > 0))
        {
            yield return Chart(
                "Formation error", "RMSE, m", reader.Instants.Where(i => i.Holders > 0),
                ("distance from slots", i => i.Error));
        }

        if (reader.Instants.Any(i => double.IsFinite(i.Separation)))
        {
            yield return Chart(
                "Smallest separation", "m", reader.Instants.Where(i => double.IsFinite(i.Separation)),
                ("nearest two drones", i => i.Separation));
        }

        SeriesPanel Chart(
            string title, string unit, IEnumerable<FlightInstant> instants,
            params (string Name, Func<FlightInstant, double> Value)[] lines)
        {
            double[] seconds = [.. instants.Select(i => i.At.Seconds)];
            IEnumerable<Series> series = lines.Select(l => new Series(l.Name, seconds, [.. instants.Select(l.Value)]));
            return new SeriesPanel(title, unit, [.. series], moments);
        }
    }

    private static Mark MarkOf(SolidObstacle obstacle) => obstacle switch
    {
        SphereObstacle sphere => new Mark(sphere.Name, sphere.Centre, MarkKind.Obstacle, sphere.Radius),
        CylinderObstacle cylinder => new Mark(cylinder.Name, cylinder.Base, MarkKind.Obstacle, cylinder.Radius),
        _ => new Mark(obstacle.Name, obstacle.Outline()[0], MarkKind.Obstacle),
    };
}
