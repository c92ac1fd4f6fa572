using System.CommandLine;
using System.Globalization;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using TaskSwarm.App.Output;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;
using TaskSwarm.Streets;
using TaskSwarm.Streets.Addresses;

namespace TaskSwarm.App.Scenarios;

/// <summary><c>matrix</c>: writes the trips between places as OSRM's table service does.</summary>
internal sealed class MatrixCommand(Terminal terminal)
{
    private readonly Argument<string> _file = Options.FileArgument("Table of places, with lat and lon or addresses");
    private readonly Option<string> _streets = StreetsOption.Required();
    private readonly Option<string> _out = Options.Required("--out", "FILE.json", "Table to write");
    private readonly Option<bool> _force = Options.Force();
    private readonly Option<string[]> _column = TableOptions.Column();

    private readonly Option<string?> _profile =
        Options.Choice("--profile", "Vehicle (default: car)", StreetProfile.Names);

    private readonly Option<string[]> _speed =
        Options.Repeated("--speed", "CLASS=KMH", "Speed on a class of highway, as in residential=20 (repeatable)");

    private readonly Option<bool> _routino = new("--like-routino")
    {
        Description = "To compare: time the ways without speed limits, and snap to any street",
        Hidden = true,
    };

    public Command Build() => new DocumentedCommand(
        "matrix", "Write travel times on streets in OSRM's table format",
        "matrix places.csv --streets town.osm.pbf --out table.json")
    {
        _file, _streets, _out, _profile, _speed, _column, _routino, _force,
    }.Does(Write);

    private static (string, double) SpeedOf(string text) => text.Split('=') is [var name, var number]
        && StreetProfile.Classes.Contains(name)
        && double.TryParse(number, CultureInfo.InvariantCulture, out double speed) && speed is >= 0 and <= 200
        ? (name, speed)
        : throw new UsageException(
            $"--speed {text}: expected 0 to 200 km/h for one of {string.Join(", ", StreetProfile.Classes)}");

    private static void WriteJson(StreetTable table, Stream stream)
    {
        using var json = new Utf8JsonWriter(stream);
        json.WriteStartObject();
        json.WriteString("code", "Ok");
        json.WriteString("attribution", table.Network.Map.Credit);
        JsonArray places = [.. table.Spots.Select((spot, p) => Waypoint(table, spot, table.Places[p].Degrees))];
        foreach ((string ends, string name, float[][] rows) in
            new[] { ("sources", "durations", table.Times), ("destinations", "distances", table.Lengths) })
        {
            json.WritePropertyName(ends);
            places.WriteTo(json);
            json.WriteStartArray(name);
            foreach (string row in rows.AsParallel().AsOrdered().Select(TextOf))
            {
                json.WriteRawValue(row, skipInputValidation: true);
                json.Flush();
            }

            json.WriteEndArray();
        }

        json.WriteEndObject();
    }

    /// <summary>Whole numbers are formatted several times faster than fractions.</summary>
    private static string TextOf(float[] tenths) => tenths.Aggregate(new StringBuilder(), (text, value) => value < 0
        ? text.Append(",null")
        : text.Append(',').Append((int)value / 10).Append('.').Append((char)('0' + ((int)value % 10))),
        text => $"\n[{text.Remove(0, 1)}]");

    private static JsonObject Waypoint(StreetTable table, StreetSpot? spot, GeoPoint place)
    {
        GeoPoint at = spot is null ? place : table.Network.PlaceOf(spot.Edge, spot.Offset);
        return new JsonObject
        {
            ["name"] = spot is null ? "" : table.Network.Edges[spot.Edge].Way.Name,
            ["location"] = new JsonArray(at.Longitude, at.Latitude),
            ["distance"] = Math.Round(spot?.Metres ?? 0, 2),
        };
    }

    private int Write(ParseResult parsed)
    {
        string file = parsed.GetRequiredValue(_file);
        string streets = parsed.GetRequiredValue(_streets);
        OutputFile.Require(parsed.GetValue(_out), parsed.GetValue(_force), "--out");
        StreetProfile profile = StreetProfile.Of(parsed.GetValue(_profile) ?? "car")! with
        {
            Speeds = [.. (parsed.GetValue(_speed) ?? []).Select(SpeedOf)],
            IsTimedByLimits = !parsed.GetValue(_routino),
            NeedsWayBack = !parsed.GetValue(_routino),
            IsPlain = parsed.GetValue(_routino),
        };
        Task<byte[]> map = Task.Run(() => OsmFile.Read(streets));
        (SourcePlace Row, StreetPlace Place)[] places = ReadPlaces(file, streets, parsed);
        try
        {
            var network = StreetNetwork.Of(map.GetAwaiter().GetResult(), profile);
            var table = StreetTable.Of(network, [.. places.Select(place => place.Place)]);
            if (table.Spots.All(spot => spot is null))
            {
                throw new UsageException(
                    $"{places[0].Row}: no place is on the streets of {streets}; the first {table.Faults[0]}");
            }

            terminal.Error.WriteLines(places.Zip(table.Faults).Where(place => place.Second is not null)
                .Select(place => $"{place.First.Row}: warning: the place {place.Second}"));
            return OutputFile.Export(
                terminal, parsed.GetRequiredValue(_out), "written", (stream, _) => WriteJson(table, stream));
        }
        catch (InvalidDataException e)
        {
            throw StreetsOption.Unreadable(streets, e);
        }
    }

    private (SourcePlace, StreetPlace)[] ReadPlaces(string file, string streets, ParseResult parsed)
    {
        List<Problem> problems = [];
        List<string> notes = [];
        TableColumn[] columns =
        [
            .. UsualColumns.Place("", "", "delivery_").Select(column => column with { IsRequired = true }),
            .. AddressColumns.OfDeliveries,
        ];
        TableLayout layout =
            new TableLayout("places", columns, row => row) { Places = UsualColumns.Places }.WithAddresses("");
        var choices = new TableChoices { Streets = streets, Columns = TableOptions.PairsOf(parsed, _column) };
        List<TableItem> read = choices.Open(file, layout, problems, notes) is { } table
            ? new TableReading(table, layout, choices) { ListsColumns = false }.Read(Path.GetFileName(file), notes)
            : [];
        problems.AddRange(choices.Tables is [] ? [] : choices.Unused());
        if (problems is not [])
        {
            throw new UsageException(problems);
        }

        if (read.Count is 0 or > StreetTable.MaxPlaces)
        {
            throw new UsageException($"{file}: found {read.Count} places; expected 1 to {StreetTable.MaxPlaces}");
        }

        // The table has no names, so a skipped row shifts the numbers of the places below it.
        terminal.Error.WriteLines(notes);
        return [.. read.Select(row => (row.Place, PlaceOf(row)))];
    }

    private static StreetPlace PlaceOf(TableItem row) => new(
        OsmPoint.Of(DegreesIn(row.Record, row.Place)), (string?)row.Record[AddressColumns.Street]);

    private static GeoPoint DegreesIn(JsonObject cells, SourcePlace row) =>
        UsualColumns.PlaceIn(cells, "") is JsonObject at && (double?)at["lat"] is >= -85 and <= 85 and double lat
        && (double?)at["lon"] is >= -180 and <= 180 and double lon
            ? new GeoPoint(lat, lon)
            : throw new UsageException($"{row}: expected a place in degrees: lat within 85, lon within 180");
}
