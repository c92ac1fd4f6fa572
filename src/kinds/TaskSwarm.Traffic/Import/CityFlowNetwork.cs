using System.Collections.Immutable;
using System.Text;
using System.Text.Json;
using TaskSwarm.Kernel.World;
using TaskSwarm.Scenarios.Import;
using TaskSwarm.Traffic.Roads;
using static System.FormattableString;

namespace TaskSwarm.Traffic.Import;

/// <summary>A road network of CityFlow as the sections <c>crossings</c>, <c>exits</c>, <c>roads</c> and
/// <c>signals</c>. The names of its junctions and roads are YAML.</summary>
internal sealed class CityFlowNetwork
{
    /// <summary>The least width of a crossing, m.</summary>
    private const double Narrowest = 0.1;

    private readonly OrderedDictionary<string, Junction> _junctions = [];
    private readonly OrderedDictionary<string, Road> _roads = [];
    private readonly List<CityFlowCrossing> _crossings;
    private readonly ILookup<int, int> _onwards;
    private readonly Dictionary<int, HashSet<int>> _reached = [];
    private readonly ImportNotes _notes;

    public CityFlowNetwork(RoadnetFile file, IReadOnlyList<Flow> flows, ImportNotes notes)
    {
        _notes = notes;
        AddJunctions(file, flows);
        AddRoads(file);
        ILookup<int, Road> roadsAt = RoadNetwork.ByJunction(_roads.Values);
        _crossings =
        [
            .. file.Intersections.Where(i => !_junctions[i.Id].IsExit).Select(i => new CityFlowCrossing(
                i, _junctions[i.Id], [.. roadsAt[_junctions[i.Id].Number]], road => _roads[road.Id], notes)),
        ];
        _onwards = _crossings.SelectMany(c => c.Movements).ToLookup(m => m.From.Number, m => m.To.Number);
    }

    /// <summary>The name of a road on which vehicles can drive.</summary>
    public string NameOf(RoadnetRoad road) => _roads[road.Id].Name;

    /// <summary>Whether there is a way along the route of a flow.</summary>
    public bool CanDrive(Flow flow) => flow.Route.Count > 0 && flow.Route.All(road => _roads.ContainsKey(road.Id))
        && flow.Steps.All(step => Leads(_roads[step.From.Id].Number, _roads[step.To.Id].Number));

    public void Write(StringBuilder yaml)
    {
        WriteSignals(yaml);
        yaml.Append("crossings:\n");
        foreach (CityFlowCrossing crossing in _crossings)
        {
            crossing.Write(yaml);
        }

        Junction[] exits = [.. _junctions.Values.Where(j => j.IsExit)];
        yaml.Append(exits.Length > 0 ? "exits:\n" : "");
        foreach (Junction exit in exits)
        {
            yaml.Append(Invariant($"  - {{ name: {exit.Name}, at: {PointOf(exit.At)} }}\n"));
        }

        yaml.Append("roads:\n");
        foreach (Road road in _roads.Values)
        {
            (IReadOnlyList<LaneUse> lanes, double limit, double width, IReadOnlyList<Vec3> bends) = road.Shape;
            bool hasUsualLanes = lanes is [LaneUse.Left, LaneUse.Straight, LaneUse.Right];
            yaml.Append(Invariant($"  - {{ name: {road.Name}, from: {road.From.Name}, to: {road.To.Name}"))
                .Append(Invariant($", limit: {ImportText.Number(limit)}m/s"))
                .Append(hasUsualLanes ? "" : $", lanes: {ImportText.List(lanes.Select(use => WordOf(use)))}")
                .Append(width == 4 ? "" : $", laneWidth: {ImportText.Number(width)}m")
                .Append(bends.Count == 0 ? "" : $", bends: {ImportText.List(bends.Select(PointOf))}")
                .Append(" }\n");
        }
    }

    public static string PointOf(Vec3 at) => $"[{ImportText.Number(at.X)}, {ImportText.Number(at.Y)}]";

    public static string WordOf(Enum value) => JsonNamingPolicy.KebabCaseLower.ConvertName(value.ToString());

    private void WriteSignals(StringBuilder yaml)
    {
        CityFlowCrossing[] signals = [.. _crossings.Where(c => c.Program.Count > 1)];
        if (signals.Length > 0 && signals.All(c => c.HasGeneratorsProgram))
        {
            _notes.Add(
                "all signals have the phases of CityFlow's generator, made for a controller: fixed-time shows those "
                + "straight on and left with yellow between; signals.programs=true shows all as the file lists them");
            yaml.Append("signals: { programs: false }    # true: fixed-time shows each program as it stands\n");
        }
        else if (signals.SelectMany(c => c.Program).Where(s => s.IsClearing && s.For.Seconds is >= 1 and <= 60)
            .CountBy(s => Math.Ceiling(s.For.Seconds)).OrderByDescending(p => p.Value).ThenBy(p => p.Key).ToArray()
            is [var usual, ..])
        {
            yaml.Append(Invariant($"signals: {{ yellow: {usual.Key}s }}\n"));
        }
    }

    private void AddJunctions(RoadnetFile file, IReadOnlyList<Flow> flows)
    {
        HashSet<(string, string)> links =
            [.. file.Intersections.SelectMany(i => i.Links).Select(link => (link.From.Id, link.To.Id))];
        HashSet<string> passed = [];
        bool hasGaps = false;
        foreach ((RoadnetRoad from, RoadnetRoad to) in flows.SelectMany(flow => flow.Steps))
        {
            bool isLinked = links.Contains((from.Id, to.Id));
            hasGaps |= !isLinked;
            passed.UnionWith(isLinked ? [from.To.Id] : []);
        }

        // SUMO's converters mark the edge of the map by a dead end, mostly with a U-turn, and some call every
        // intersection without a signal virtual.
        bool IsExit(Intersection at) => !passed.Contains(at.Id) && (at.IsVirtual
            || at.Links.Count == 0 || (!hasGaps && at.Links is [{ IsWayBack: true }] && at.Phases.Count <= 1));
        var widths =
            file.Intersections.ToDictionary(i => i.Id, i => IsExit(i) ? 0 : WidthOf(i));
        foreach (RoadnetRoad road in file.Roads)
        {
            Narrow(road, widths);
        }

        var names = new ScenarioNames(file.Intersections.Select(i => i.Id), "node", _notes);
        foreach (Intersection at in file.Intersections)
        {
            _junctions.Add(at.Id, new Junction(_junctions.Count, names.Of(at.Id), at.At, widths[at.Id]));
        }
    }

    private double WidthOf(Intersection at)
    {
        if (at.IsVirtual)
        {
            _notes.Add("virtual intersections that routes lead through are crossings without a signal", at.Id);
        }

        if (at.Width > 0)
        {
            return at.Width;
        }

        _notes.Add("crossings of width 0 have their stop lines where their laneLinks begin", at.Id);
        double width = at.Links.Where(link => link.Start is not null)
            .Select(link => (at.At - link.Start!.Value).Dot(
                (at.At - (link.From.Shape.Bends is [.., var bend] ? bend : link.From.From.At)).Normalized()))
            .DefaultIfEmpty().Average();
        return Math.Clamp(Math.Round(width, 1), Narrowest, 1000);
    }

    /// <summary>Gives a road half of its length back if its stop lines leave no room.</summary>
    private void Narrow(RoadnetRoad road, Dictionary<string, double> widths)
    {
        double both = widths[road.From.Id] + widths[road.To.Id];
        if (both == 0 || road.Length - both >= 1)
        {
            return;
        }

        _notes.Add("narrowed crossings that left no room for a road", road.Id);
        double share = Math.Min(road.Length / 2, road.Length - 1.1) / both;
        foreach (string end in new[] { road.From.Id, road.To.Id }.Where(end => widths[end] > 0))
        {
            widths[end] = Math.Max(0.001, Math.Floor(widths[end] * share * 100) / 100);
        }
    }

    private void AddRoads(RoadnetFile file)
    {
        var names = new ScenarioNames(file.Roads.Select(r => r.Id), "road", _notes);
        foreach (RoadnetRoad road in file.Roads)
        {
            Junction from = _junctions[road.From.Id];
            Junction to = _junctions[road.To.Id];
            if (from.IsExit && to.IsExit)
            {
                _notes.Add("left out roads between two exits", road.Id);
                continue;
            }

            if (!road.HasOneLimit)
            {
                _notes.Add("all lanes of a road have the speed limit of the first", road.Id);
            }

            RoadLink[] links = to.IsExit ? [] : [.. road.To.Links.Where(link => link.From.Id == road.Id)];
            RoadShape shape = road.Shape with { Lanes = [.. road.Shape.Lanes.Select((_, lane) => UseOf(lane, links))] };
            _roads.Add(road.Id, new Road(_roads.Count, names.Of(road.Id), from, to, shape));
        }
    }

    private static LaneUse UseOf(int lane, RoadLink[] links)
    {
        Turn[] turns = [.. links.Where(link => link.Lanes.Contains(lane)).Select(link => link.Turn)];
        return turns.Length == 0
            ? LaneUse.Any
            : Enum.GetValues<LaneUse>().First(use => turns.All(turn => turn.IsServedBy(use)));
    }

    private bool Leads(int from, int to)
    {
        if (_onwards[from].Contains(to))
        {
            return true;
        }

        if (!_reached.TryGetValue(from, out HashSet<int>? reached))
        {
            _reached[from] = reached = [from];
            for (var open = new Stack<int>([from]); open.TryPop(out int road);)
            {
                foreach (int next in _onwards[road])
                {
                    if (reached.Add(next))
                    {
                        open.Push(next);
                    }
                }
            }
        }

        return reached.Contains(to);
    }
}
