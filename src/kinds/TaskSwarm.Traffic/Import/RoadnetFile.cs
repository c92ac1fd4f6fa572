using System.Collections.Immutable;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Import;
using TaskSwarm.Traffic.Roads;

namespace TaskSwarm.Traffic.Import;

/// <summary>Reads a road network as <c>docs/source/roadnet.rst</c> of CityFlow describes it.</summary>
internal sealed class RoadnetFile
{
    private const int MaxItems = 100_000;
    private const int MaxLanes = 20;
    private const double Far = InstanceLimits.MaxNumber;

    private readonly OrderedDictionary<string, Intersection> _intersections = [];
    private readonly OrderedDictionary<string, RoadnetRoad> _roads = [];

    public RoadnetFile(string text, string file)
    {
        Json = new JsonInstance(file);
        if (Json.OpenObject(text) is not { } root)
        {
            return;
        }

        JsonPart[] intersections = root["intersections"].List(MaxItems);
        JsonPart[] roads = root["roads"].List(MaxItems);
        foreach (JsonPart part in intersections)
        {
            AddIntersection(part);
        }

        for (int i = 0; i < roads.Length && Json.Problems.Count == 0; i++)
        {
            AddRoad(roads[i]);
        }

        for (int i = 0; i < intersections.Length && Json.Problems.Count == 0; i++)
        {
            AddLinks(_intersections.GetAt(i).Value, intersections[i]);
        }
    }

    public JsonInstance Json { get; }

    public IReadOnlyList<Intersection> Intersections => _intersections.Values;

    public IReadOnlyList<RoadnetRoad> Roads => _roads.Values;

    /// <summary>The road with an id; null if there is none.</summary>
    public RoadnetRoad? RoadOf(string id) => _roads.GetValueOrDefault(id);

    private void AddIntersection(JsonPart item)
    {
        string id = item["id"].Word();
        bool isVirtual = item["virtual"].Truth == true;
        var intersection = new Intersection(
            id, PlaceOf(item["point"].Or(item)), isVirtual ? 0 : item["width"].Number(0, 1000), isVirtual);
        if (!_intersections.TryAdd(id, intersection))
        {
            item["id"].Refuse("names that differ", $"\"{id}\" once more");
        }
    }

    private static Vec3 PlaceOf(JsonPart at) => new(at["x"].Number(-Far, Far), at["y"].Number(-Far, Far), 0);

    private void AddRoad(JsonPart item)
    {
        string id = item["id"].Word();
        if (EndOf(item["startIntersection"]) is not { } from || EndOf(item["endIntersection"]) is not { } to)
        {
            return;
        }

        JsonPart[] lanes = item["lanes"].List(MaxLanes);
        JsonPart[] points = item["points"].List(1000);
        if (lanes.Length == 0 || points.Length < 2)
        {
            item.Refuse("at least one lane and two points", "no lane or no line");
            return;
        }

        // A piece without length has no direction.
        Vec3[] bends = [.. points[1..^1].Select(PlaceOf).Where(p => p != from.At && p != to.At).Distinct()];
        double limit = lanes[0]["maxSpeed"].Number(0.1, 100);
        var shape = new RoadShape(
            [.. lanes.Select(_ => LaneUse.Any)], limit, lanes[0]["width"].Number(0.1, 10), bends);
        bool hasOneLimit = lanes.All(lane => (lane["maxSpeed"].Optional ?? limit) == limit);
        if (!_roads.TryAdd(id, new RoadnetRoad(id, from, to, shape, hasOneLimit)))
        {
            item["id"].Refuse("names that differ", $"\"{id}\" once more");
        }
    }

    private Intersection? EndOf(JsonPart name)
    {
        string id = name.Word();
        return _intersections.TryGetValue(id, out Intersection? end) || Json.Problems.Count > 0 ? end
            : name.Instead(end, "the id of an intersection", $"\"{id}\"");
    }

    private void AddLinks(Intersection here, JsonPart item)
    {
        // CityFlow reads no links of a virtual intersection, so nothing in them is an error.
        if (here.IsVirtual)
        {
            item = item with { File = new JsonInstance("") };
        }

        RoadLink?[] links = [.. item["roadLinks"].List(MaxItems).Select(link => LinkOf(here, link))];
        here.Links.AddRange(links.OfType<RoadLink>());
        if (here.IsVirtual || here.Links.Count == 0 || Json.Problems.Count > 0)
        {
            return;
        }

        here.Phases.AddRange(item["trafficLight"].Or(item)["lightphases"].List(100).Select(phase => new LightPhase(
            phase["time"].Exists ? Math.Max(0, phase["time"].Number(-1, 1e8)) : 0,
            [.. phase["availableRoadLinks"].List(MaxItems).Select(i => links[(int)i.Number(0, links.Length - 1)]!)])));
    }

    private RoadLink? LinkOf(Intersection here, JsonPart item)
    {
        string start = item["startRoad"].Word();
        string end = item["endRoad"].Word();
        RoadnetRoad? from = RoadOf(start);
        RoadnetRoad? to = RoadOf(end);
        if (from?.To != here || to?.From != here)
        {
            (string key, string id, string verb) =
                from?.To != here ? ("startRoad", start, "ends") : ("endRoad", end, "begins");
            return item[key].Instead<RoadLink?>(null, $"the id of a road that {verb} at {here.Id}", $"\"{id}\"");
        }

        JsonPart[] paths = item["laneLinks"].List(MaxItems);
        int[] lanes = [.. paths.Select(path => (int)path["startLaneIndex"].Number(0, from.Shape.Lanes.Count - 1))];
        Turn turn = item["type"].Word() switch
        {
            "turn_left" or "turn_u" => Turn.Left,
            "turn_right" => Turn.Right,
            _ => Turn.Straight,
        };
        JsonPart first = item["laneLinks"][0]["points"][0];
        bool hasStopLine = here.Width == 0 && first["x"].Optional is not null && first["y"].Optional is not null;
        return new RoadLink(from, to, turn, lanes, hasStopLine ? PlaceOf(first) : null);
    }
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

/// <summary>A phase of a signal; it lasts 0 seconds if the file has no time.</summary>
internal sealed record LightPhase(double Seconds, RoadLink[] Green);
