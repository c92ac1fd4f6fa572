namespace TaskSwarm.FormationFlight.Import.Shows;

/// <summary>Writes the scenario that flies a show. Its limits are those of the drones that fly such shows, not those
/// that this show needs: the run is to show where it breaks them.</summary>
internal static class ShowScenario
{
    /// <summary>A show that is smaller in every direction takes place in a room, m.</summary>
    private const double Room = 10;

    /// <summary>The distance that the drones of a show in the open keep, m.</summary>
    private const double OutdoorGap = 1.5;

    /// <summary>The scenario.</summary>
    /// <param name="file">The show; it receives what was guessed.</param>
    /// <param name="path">What the scenario calls it.</param>
    /// <param name="paths">Its paths.</param>
    /// <param name="origin">Where it is; null for a show in metres.</param>
    public static string Write(FlightFile file, string path, IReadOnlyList<TimedPath> paths, MapProjection? origin)
    {
        double seconds = paths.Max(drone => drone.End);
        var text = new ScenarioText(file, seconds + 30, origin);
        text.Line($"drones:\n  paths: {TableImport.ToYaml(path)}");
        IEnumerable<Vec3> places = paths.SelectMany(drone => drone.Points).Select(point => point.Position);
        if (places.Max(p => p.X) - places.Min(p => p.X) < Room && places.Max(p => p.Y) - places.Min(p => p.Y) < Room
            && places.Max(p => p.Z) < Room / 2)
        {
            file.Note("fits into a room: took the drones for Crazyflies, with motion capture");
            text.Line($"  mass: 34g\n  rotorArea: 0.0064\n  drag: 0.002\n  efficiency: 25%\n  avionics: 1W");
            text.Line($"  battery: 0.93Wh\n  maxSpeed: 3m/s\n  maxClimb: 2m/s\n  maxDescent: 2m/s");
            text.Line($"  maxAcceleration: 8m/s2\n  timeConstant: 0.1\n  gps: off");
            text.Line($"control: {{ separation: 0.2m, collision: 0.1m, tolerance: 0.1m, tick: 20ms, sample: 100ms }}");
        }
        else
        {
            text.Line($"  maxSpeed: 12m/s\n  maxAcceleration: 8m/s2");
            text.Battery(seconds);
            text.Line($"control: {{ separation: {OutdoorGap}m, collision: 0.4m, tolerance: 1m }}");
        }

        return text.ToString();
    }
}
