using TaskSwarm.Scenarios.Import;
using static System.FormattableString;

namespace TaskSwarm.Traffic.Import;

/// <summary>Reads flows of vehicles as <c>docs/source/flow.rst</c> of CityFlow describes them.</summary>
internal sealed class FlowFile(RoadnetFile roadnet)
{
    private const int MaxFlows = 200_000;
    private const double LongestRun = 3650 * 86_400.0;

    public Flow[] Read(JsonInstance json, string text) =>
        [.. json.OpenList(text, MaxFlows).Select((flow, i) => FlowOf(flow, Invariant($"[{i}]")))];

    private Flow FlowOf(JsonPart flow, string field)
    {
        JsonPart vehicle = flow["vehicle"].Or(flow);
        string Value(string name) => ImportText.Number(vehicle[name].Number(0.001, 100));
        string type = $"length: {Value("length")}m, gap: {Value("minGap")}m, speed: {Value("maxSpeed")}m/s, "
            + $"acceleration: {Value("maxPosAcc")}m/s2, braking: {Value("maxNegAcc")}m/s2, "
            + $"usualAcceleration: {Value("usualPosAcc")}m/s2, usualBraking: {Value("usualNegAcc")}m/s2, "
            + $"headway: {Value("headwayTime")}s";

        double Time(string key, double usual) => flow[key].Exists ? flow[key].Number(-LongestRun, LongestRun) : usual;
        double start = Math.Max(0, Time("startTime", 0));
        double end = Time("endTime", Flow.Endless);
        double interval = end != Flow.Endless && end <= start ? LongestRun : flow["interval"].Number(0.001, LongestRun);
        return new Flow(field, type, RouteOf(flow), start, end, interval);
    }

    private List<RoadnetRoad> RouteOf(JsonPart flow)
    {
        var route = new List<RoadnetRoad>();
        foreach (JsonPart item in flow["route"].List(10_000))
        {
            RoadnetRoad? road = roadnet.RoadOf(item.Value.ToString());
            if (road is not null && !ReferenceEquals(road, route.LastOrDefault()))
            {
                route.Add(road);
            }
            else if (road is null && roadnet.Json.Problems.Count == 0)
            {
                item.Refuse("the id of a road of the network", $"\"{item.Value}\"");
            }
        }

        return route;
    }
}

/// <summary>A flow of CityFlow.</summary>
/// <param name="Field">Where it stands in its file: <c>[3]</c>.</param>
/// <param name="Type">Its vehicle, as the fields of an entry of <c>types</c>.</param>
/// <param name="Route">Its roads; there may be gaps between them.</param>
/// <param name="Start">When the first vehicle starts, s.</param>
/// <param name="End">When the last one may, s, or <see cref="Endless"/>.</param>
/// <param name="Interval">Time between two vehicles, s.</param>
internal sealed record Flow(
    string Field, string Type, IReadOnlyList<RoadnetRoad> Route, double Start, double End, double Interval)
{
    public const double Endless = -1;

    /// <summary>Each two roads that follow one another.</summary>
    public IEnumerable<(RoadnetRoad From, RoadnetRoad To)> Steps => Route.Zip(Route.Skip(1));
}
