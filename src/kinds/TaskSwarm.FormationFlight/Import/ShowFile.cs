using TaskSwarm.FormationFlight.Import.Maps;
using TaskSwarm.FormationFlight.Import.Shows;

namespace TaskSwarm.FormationFlight.Import;

/// <summary>Reads the show that <c>drones.paths</c> names. The scenario keeps its bytes, so a stored run needs the
/// files no longer.</summary>
internal static class ShowFile
{
    /// <summary>A path for each drone; null if problems were reported.</summary>
    public static IReadOnlyList<TimedPath>? Read(ScenarioReading scenario, Located<string> path)
    {
        try
        {
            var file = new FlightFile(path.Value, scenario.ReadBytes(path.Value, ShowFiles.Load), scenario.Note);
            return ShowFiles.Read(file, new MapSite(file, scenario.Map));
        }
        catch (InvalidDataException e)
        {
            scenario.Problem(path.Problem(
                $"\"{path.Value}\": {e.Message}",
                "a zip file or folder of CSV files, named from the scenario's folder"));
        }
        catch (FlightFileException e)
        {
            e.Problems.ToList().ForEach(scenario.Problem);
        }

        return null;
    }
}
