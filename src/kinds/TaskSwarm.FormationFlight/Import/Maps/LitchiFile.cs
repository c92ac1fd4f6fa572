using System.Text.Json.Nodes;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Import;
using static System.FormattableString;

namespace TaskSwarm.FormationFlight.Import.Maps;

/// <summary>Reads the CSV files of Litchi's Mission Hub. A row's speed holds until the next waypoint.</summary>
internal static class LitchiFile
{
    private const int StayFor = 0, TakePhoto = 1, StartRecording = 2, StopRecording = 3, TiltCamera = 5;

    private static readonly string[] Actions = [.. Enumerable.Range(1, 15).Select(i => Invariant($"{i}"))];

    private static readonly TableLayout Layout = new(
        "waypoints",
        [
            new("latitude", CellForm.Degrees, "latitude", "lat") { IsRequired = true },
            new("longitude", CellForm.Degrees, "longitude", "lon") { IsRequired = true },
            new("altitude", CellForm.Metres, "altitude", "alt") { IsRequired = true },
            new("speed", CellForm.Number, "speed") { Units = ["m/s"] },
            .. Actions.SelectMany(n => new[] { "actiontype" + n, "actionparam" + n }).Append("altitudemode")
                .Select(name => new TableColumn(name, CellForm.Text, name)),
        ],
        values => values);

    public static FlightMap Read(FlightImportFile file, MapCoordinateConverter site)
    {
        List<MissionItem> items = [];
        double? speed = null;
        foreach ((int i, (int line, JsonObject row)) in file.Table(Layout).Index())
        {
            double? Code(string key) => (string?)row[key] is not { } text ? null
                : (TableLocale.IsNumberInTwoWays(text) ? null : ColumnReader.NumberOf(text))
                    ?? throw file.Error(line, key, InstanceText.Quoted(text), "a plain number such as 1500");
            var waypoint = MissionItem.Waypoint(
                i + 1, Code("altitudemode") == 1 ? MissionItem.AboveTerrain : MissionItem.Relative,
                new GeoPoint((double)row["latitude"]!, (double)row["longitude"]!), (double)row["altitude"]!,
                Actions.Where(n => Code("actiontype" + n) == StayFor).Sum(n => Code("actionparam" + n) ?? 0) / 1000,
                expected => file.Error(line, "row", "a waypoint", expected));
            bool acts = Actions.Any(n => Code("actiontype" + n) > StayFor);
            items.Add(waypoint.AtSpeed(i == 0 ? (double?)row["speed"] : speed));
            items.Add(waypoint with { MustStop = acts });
            speed = (double?)row["speed"];
            foreach (string n in Actions.Where(n => Code("actiontype" + n) > StayFor))
            {
                MissionItem? action = Code("actiontype" + n) switch
                {
                    TakePhoto => waypoint.TakePhoto(),
                    StartRecording => waypoint.StartVideo(),
                    StopRecording => waypoint.StopVideo(),
                    TiltCamera => waypoint.Tilt(Code("actionparam" + n) ?? 0),
                    _ => null,
                };
                if (action is null)
                {
                    file.Note("left out actions other than waits and those of the camera");
                }
                else
                {
                    items.Add(action);
                }
            }
        }

        file.Note("Litchi exports neither path mode nor finish action: the drone flies straight, returns and lands");
        return MavlinkRouteBuilder.Read(
            file, site, null, [.. items, .. items.TakeLast(1).Select(i => i.Then(MavCommand.ReturnToLaunch))], null);
    }
}
