using System.Text.Json;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.Traffic.Import;

/// <summary>Reads a road network as <c>docs/source/roadnet.rst</c> of CityFlow describes it.</summary>
internal sealed class RoadnetFile
{
    private const int MostItems = 100_000;
    private const int MostLanes = 20;

    private readonly OrderedDictionary<string, Intersection> _intersections = [];
    private readonly OrderedDictionary<string, RoadnetRoad> _roads = [];

    public RoadnetFile(string text, string file)
    {
        Json = new JsonInstance(file);
        if (Json.Root(text) is not { } root)
        {
            return;
        }

        IReadOnlyList<JsonElement> intersections = Json.List(root, "intersections", MostItems);
        IReadOnlyList<JsonElement> roads = Json.List(root, "roads", MostItems);
        for (int i = 0; i < intersections.Count; i++)
        {
            AddIntersection(intersections[i], Invariant($"intersections[{i}]"));
        }

        for (int i = 0; i < roads.Count && Json.Problems.Count == 0; i++)
        {
            AddRoad(roads[i], Invariant($"roads[{i}]"));
        }

        for (int i = 0; i < intersections.Count && Json.Problems.Count == 0; i++)
        {
            AddLinks(_intersections.GetAt(i).Value, intersections[i], Invariant($"intersections[{i}]"));
        }
    }

    public JsonInstance Json { get; }

    public IReadOnlyList<Intersection> Intersections => _intersections.Values;

    public IReadOnlyList<RoadnetRoad> Roads => _roads.Values;

    /// <summary>The road with an id; null if there is none.</summary>
    public RoadnetRoad? RoadOf(string id) => _roads.GetValueOrDefault(id);

    private void AddIntersection(JsonElement item, string field)
    {
        string id = Json.Text(item, field + ".id");
        bool isVirtual = JsonInstance.Find(item, "virtual")?.ValueKind == JsonValueKind.True;
        var intersection = new Intersection(
            id, PlaceOf(JsonInstance.Find(item, "point") ?? item, field + ".point"),
            isVirtual ? 0 : Json.Number(item, field + ".width", 0, 1000), isVirtual);
        if (!_intersections.TryAdd(id, intersection))
        {
            Json.Add(field + ".id", $"\"{id}\" once more", "names that differ");
        }
    }

    private Vec3 PlaceOf(JsonElement point, string field)
    {
        double Coordinate(string name) =>
            Json.Number(point, $"{field}.{name}", -InstanceLimits.MaxNumber, InstanceLimits.MaxNumber);
        return new Vec3(Coordinate("x"), Coordinate("y"), 0);
    }

    private void AddRoad(JsonElement item, string field)
    {
        string id = Json.Text(item, field + ".id");
        if (EndOf(item, field + ".startIntersection") is not { } from
            || EndOf(item, field + ".endIntersection") is not { } to)
        {
            return;
        }

        IReadOnlyList<JsonElement> lanes = Json.List(item, field + ".lanes", MostLanes);
        IReadOnlyList<JsonElement> points = Json.List(item, field + ".points", 1000);
        if (lanes.Count == 0 || points.Count < 2)
        {
            Json.Add(field, "no lane or no line", "at least one lane and two points");
            return;
        }

        // A piece without length has no direction.
        Vec3[] bends =
        [
            .. points.Skip(1).SkipLast(1).Select((p, i) => PlaceOf(p, Invariant($"{field}.points[{i + 1}]")))
                .Where(p => p != from.At && p != to.At).Distinct(),
        ];
        double limit = Json.Number(lanes[0], field + ".lanes[0].maxSpeed", 0.1, 100);
        var shape = new RoadShape(
            [.. lanes.Select(_ => LaneUse.Any)], limit, Json.Number(lanes[0], field + ".lanes[0].width", 0.1, 10),
            bends);
        bool hasOneLimit = lanes.All(lane =>
            JsonInstance.Find(lane, "maxSpeed") is not { ValueKind: JsonValueKind.Number } speed
            || speed.GetDouble() == limit);
        if (!_roads.TryAdd(id, new RoadnetRoad(id, from, to, shape, hasOneLimit)))
        {
            Json.Add(field + ".id", $"\"{id}\" once more", "names that differ");
        }
    }

    private Intersection? EndOf(JsonElement road, string field)
    {
        string id = Json.Text(road, field);
        if (!_intersections.TryGetValue(id, out Intersection? end) && Json.Problems.Count == 0)
        {
            Json.Add(field, $"\"{id}\"", "the id of an intersection");
        }

        return end;
    }

    private void AddLinks(Intersection here, JsonElement item, string field)
    {
        // CityFlow reads no links of a virtual intersection, so nothing in them is an error.
        JsonInstance json = here.IsVirtual ? new JsonInstance("") : Json;
        RoadLink?[] links =
        [
            .. json.List(item, field + ".roadLinks", MostItems)
                .Select((link, i) => LinkOf(here, link, Invariant($"{field}.roadLinks[{i}]"), json)),
        ];
        here.Links.AddRange(links.OfType<RoadLink>());
        if (here.IsVirtual || here.Links.Count == 0 || Json.Problems.Count > 0)
        {
            return;
        }

        JsonElement light = JsonInstance.Find(item, "trafficLight") ?? item;
        foreach ((int i, JsonElement phase) in Json.List(light, field + ".trafficLight.lightphases", 100).Index())
        {
            string at = Invariant($"{field}.trafficLight.lightphases[{i}]");
            RoadLink Listed(JsonElement index, int k) =>
                links[(int)Json.Value(index, Invariant($"{at}.availableRoadLinks[{k}]"), 0, links.Length - 1)]!;
            here.Phases.Add(new LightPhase(
                JsonInstance.Find(phase, "time") is { } time ? Math.Max(0, Json.Value(time, at + ".time", -1, 1e8)) : 0,
                [.. Json.List(phase, at + ".availableRoadLinks", MostItems).Select(Listed)]));
        }
    }

    private RoadLink? LinkOf(Intersection here, JsonElement item, string field, JsonInstance json)
    {
        (string start, string end) = (json.Text(item, field + ".startRoad"), json.Text(item, field + ".endRoad"));
        (RoadnetRoad? from, RoadnetRoad? to) = (RoadOf(start), RoadOf(end));
        if (from?.To != here || to?.From != here)
        {
            (string key, string id, string verb) =
                from?.To != here ? ("startRoad", start, "ends") : ("endRoad", end, "begins");
            json.Add($"{field}.{key}", $"\"{id}\"", $"the id of a road that {verb} at {here.Id}");
            return null;
        }

        IReadOnlyList<JsonElement> paths = json.List(item, field + ".laneLinks", MostItems);
        int[] lanes =
        [
            .. paths.Select((path, i) => (int)json.Number(
                path, Invariant($"{field}.laneLinks[{i}].startLaneIndex"), 0, from.Shape.Lanes.Count - 1)),
        ];
        Turn turn = json.Text(item, field + ".type") switch
        {
            "turn_left" or "turn_u" => Turn.Left,
            "turn_right" => Turn.Right,
            _ => Turn.Straight,
        };
        bool needsStopLine = here.Width == 0 && paths.Count > 0;
        return new RoadLink(from, to, turn, lanes, needsStopLine ? StartOf(paths[0]) : null);
    }

    private static Vec3? StartOf(JsonElement path) =>
        JsonInstance.Find(path, "points") is { ValueKind: JsonValueKind.Array } points && points.GetArrayLength() > 0
        && JsonInstance.Find(points[0], "x") is { ValueKind: JsonValueKind.Number } x
        && JsonInstance.Find(points[0], "y") is { ValueKind: JsonValueKind.Number } y
            ? new Vec3(x.GetDouble(), y.GetDouble(), 0)
            : null;
}

/// <summary>An intersection of CityFlow.</summary>
/// <param name="Id">Its id.</param>
/// <param name="At">Its centre, m.</param>
/// <param name="Width">From there to the stop lines, m; 0 if it is virtual.</param>
/// <param name="IsVirtual">Whether the file calls it an edge of the map.</param>
internal sealed record Intersection(string Id, Vec3 At, double Width, bool IsVirtual)
{
    public List<RoadLink> Links { get; } = [];

    public List<LightPhase> Phases { get; } = [];
}

/// <summary>A road of CityFlow.</summary>
/// <param name="Id">Its id.</param>
/// <param name="From">Where it begins.</param>
/// <param name="To">Where it ends.</param>
/// <param name="Shape">Its bends, and its lanes with the width and limit of the first.</param>
/// <param name="HasOneLimit">Whether the other lanes have that limit too.</param>
internal sealed record RoadnetRoad(string Id, Intersection From, Intersection To, RoadShape Shape, bool HasOneLimit)
{
    /// <summary>From centre to centre, m.</summary>
    public double Length => Polyline.LengthOf([From.At, .. Shape.Bends, To.At]);
}

/// <summary>A way through an intersection.</summary>
/// <param name="From">The road before it.</param>
/// <param name="To">The road behind it.</param>
/// <param name="Turn">Its type.</param>
/// <param name="Lanes">The lanes from which it is taken, from the left and from 0.</param>
/// <param name="Start">Where its first path begins, if the intersection has no width and the file has it.</param>
internal sealed record RoadLink(RoadnetRoad From, RoadnetRoad To, Turn Turn, int[] Lanes, Vec3? Start)
{
    public bool IsWayBack => From.From == To.To;
}

/// <summary>A phase of a signal.</summary>
/// <param name="Seconds">How long it lasts; 0 if the file has no time.</param>
/// <param name="Green">What it lets through.</param>
internal sealed record LightPhase(double Seconds, RoadLink[] Green);
