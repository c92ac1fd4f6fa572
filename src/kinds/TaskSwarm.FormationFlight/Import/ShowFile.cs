namespace TaskSwarm.FormationFlight.Import;

/// <summary>Reads the files of a drone show.</summary>
internal static class ShowFile
{
    /// <summary>The paths of a show, one for each drone; null if problems were reported.</summary>
    public static IReadOnlyList<TimedPath>? Read(ScenarioReading scenario, Located<string> path)
    {
        scenario.Problem(path.Problem($"\"{path.Value}\"", "a show in a format that this version reads"));
        return null;
    }
}
