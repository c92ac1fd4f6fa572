using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.FormationFlight.Import.Maps;

/// <summary>Reads MAVLink's plain-text missions (<c>QGC WPL 110</c>), as Mission Planner and MAVProxy write them.
/// </summary>
internal static class WaypointsFile
{
    private const string Row = "12 numbers: index, current, frame, command, 4 parameters, latitude, longitude, "
        + "altitude, autocontinue";

    public static bool Begins(string text) => text.AsSpan().TrimStart().StartsWith("QGC WPL", StringComparison.Ordinal);

    public static FlightMap Read(FlightImportFile file, MapCoordinateConverter site)
    {
        (int number, string head) = file.Lines.First();
        string version = head["QGC WPL".Length..].Trim();
        if (version is not ("110" or "120"))
        {
            throw file.Error(number, "first line", InstanceText.Quoted(head), "QGC WPL 110 or QGC WPL 120");
        }

        MissionItem[] items =
            [.. file.Lines.Skip(1).Where(line => line.Text[0] != '#').Select(line => ItemOf(file, line))];

        // In version 110 the first row is home, with the ground's altitude; it is zeros where nobody has set it.
        return version == "110" && items is [{ Number: 0, Command: MavCommand.Waypoint or 0 } home, .. var rest]
            && (home.Frame == MissionItem.Global || !home.HasDegrees)
                ? MavlinkRouteBuilder.Read(file, site, home.HasDegrees ? home.Place : null, rest, null)
                : MavlinkRouteBuilder.Read(file, site, null, items, null);
    }

    private static MissionItem ItemOf(FlightImportFile file, (int Number, string Text) line)
    {
        InputException Error(string expected) =>
            file.Error(line.Number, "item", InstanceText.Quoted(line.Text.Replace('\t', ' ')), expected);

        static bool IsNaN(string cell) => cell.Equals("nan", StringComparison.OrdinalIgnoreCase);

        string[] cells = line.Text.Split('#')[0].Split([' ', '\t'], StringSplitOptions.RemoveEmptyEntries);
        double[] numbers =
            [.. cells.Select(cell => FlightImportFile.NumberIn(cell) ?? (IsNaN(cell) ? 0 : throw Error(Row)))];
        return numbers.Length is 11 or 12
            ? new MissionItem((int)numbers[0], (MavCommand)(int)numbers[3], (int)numbers[2], numbers[4..11], Error)
            {
                Unset = [.. Enumerable.Range(1, 7).Where(number => IsNaN(cells[3 + number]))],
            }
            : throw Error(Row);
    }
}
