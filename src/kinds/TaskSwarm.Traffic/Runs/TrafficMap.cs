using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Traffic.Roads;

namespace TaskSwarm.Traffic.Runs;

/// <summary>Draws a map on which one sees where traffic was jammed.</summary>
internal static class TrafficMap
{
    /// <summary>Levels by the mean speed as a share of the limit, with colours of the palette.</summary>
    private static readonly (double Least, string Name, int Colour)[] Levels =
    [
        (0.6, "free (above 60%)", 2), (0.35, "slow (35 to 60%)", 1), (0.15, "dense (15 to 35%)", 6),
        (0, "jammed (below 15%)", 5),
    ];

    public static MapPanel Of(TrafficPlan plan, IReadOnlyList<RoadCount> counts) => new(
        "Mean speed on each road, as a share of its limit",
        [
            .. counts.Where(c => c.Vehicles > 0).Select(c => TrackOf(plan.Network.Roads[c.Road], c))
                .OrderBy(t => Array.FindIndex(Levels, l => l.Colour == t.Colour)),
        ],
        [
            .. plan.Network.Junctions.Select(j =>
                new Mark(j.Name, j.At, j.IsExit ? MarkKind.Exit : MarkKind.Crossing)),
        ]);

    private static Track TrackOf(Road road, RoadCount count)
    {
        double share = count.Metres / count.Vehicles / road.Limit;
        (_, string name, int colour) = Levels.First(l => share >= l.Least);
        double middle = (road.Lanes.Count - 1) / 2.0;
        return new Track(name, [road.PlaceOn(middle, 0), road.PlaceOn(middle, road.Length)], colour) { IsRoad = true };
    }
}

/// <summary>
/// The way straight on that most vehicles use, for a time-space diagram: how they drive along it and wait at its
/// signals.
/// </summary>
internal sealed class Corridor
{
    /// <summary>The diagram shows so much of the run, s.</summary>
    private const double Longest = 1200;

    [Transient]
    private readonly Dictionary<string, double> _starts = new(StringComparer.Ordinal);

    [Transient]
    private readonly List<Road> _roads = [];

    private readonly TrafficPlan _plan;
    private readonly List<(int Vehicle, double Metres, double Seconds)> _points = [];
    private readonly List<(int Crossing, double Seconds, int Phase)> _phases = [];

    public Corridor(TrafficPlan plan)
    {
        _plan = plan;
        int[] uses = new int[plan.Network.Roads.Count];
        foreach (int road in plan.Trips.SelectMany(t => t.Route))
        {
            uses[road]++;
        }

        TurnMovement[] straight =
            [.. plan.Network.Crossings.SelectMany(c => c.Movements).Where(m => m.Turn == Turn.Straight)];
        Road first = plan.Network.Roads.OrderByDescending(r => uses[r.Number]).First();
        _roads.Add(first);
        while (straight.FirstOrDefault(m => m.To == _roads[0]) is { } before && !_roads.Contains(before.From))
        {
            _roads.Insert(0, before.From);
        }

        while (straight.FirstOrDefault(m => m.From == _roads[^1]) is { } after && !_roads.Contains(after.To))
        {
            _roads.Add(after.To);
        }

        double metres = 0;
        foreach (Road road in _roads)
        {
            _starts.Add(road.Name, metres);
            metres += road.Length + (2 * road.To.Width);
        }
    }

    public void Add(RoadDriven driven)
    {
        if (_starts.TryGetValue(driven.Road, out double start) && driven.Drive.Arrival!.Value.Seconds < Longest)
        {
            Road road = _roads.First(r => r.Name == driven.Road);
            double Along(Vec3 at) => start + (at - road.PlaceOn(0, 0)).Dot(road.StartHeading);
            _points.Add((driven.Trip.Number, Along(driven.Drive.From), driven.Drive.Departure!.Value.Seconds));
            _points.Add((driven.Trip.Number, Along(driven.Drive.To), driven.Drive.Arrival.Value.Seconds));
        }
    }

    public void Add(AgentId signal, SimTime at, PhaseShown shown)
    {
        int crossing = _roads.FindIndex(r => !r.To.IsExit && _plan.Agents.RoadsOf(r.To.Number) == signal);
        if (crossing >= 0 && at.Seconds < Longest)
        {
            _phases.Add((crossing, at.Seconds, shown.Phase));
        }
    }

    public TimeSpacePanel Plot(double now)
    {
        double end = Math.Min(now, Longest);
        return new TimeSpacePanel(
            $"Vehicles from {_roads[0].From.Name} to {_roads[^1].To.Name}; red signals",
            [
                .. _points.GroupBy(p => p.Vehicle).OrderBy(g => g.Key).SelectMany(Stretches).Select(points =>
                    new Series("", [.. points.Select(p => p.Seconds)], [.. points.Select(p => p.Metres)])),
            ],
            [
                .. _roads.Index().Where(r => !r.Item.To.IsExit).Select(r => new StopLine(
                    r.Item.To.Name, _starts[r.Item.Name] + r.Item.Length, RedsOf(r.Index, r.Item, end))),
            ]);
    }

    /// <summary>The way of a vehicle, cut where it has left the road.</summary>
    private IEnumerable<List<(int Vehicle, double Metres, double Seconds)>> Stretches(
        IEnumerable<(int Vehicle, double Metres, double Seconds)> way)
    {
        // A vehicle is seen once a second, so up to a second's way before and behind the crossing is missing too.
        double crossing = 2 * _roads.Max(r => r.To.Width + r.Limit);
        var stretch = new List<(int Vehicle, double Metres, double Seconds)>();
        foreach ((int Vehicle, double Metres, double Seconds)[] drive in way.Chunk(2))
        {
            // A vehicle that leaves the stop line in the step in which it starts reports the drive that led there.
            if (stretch.Count > 0 && drive[0].Seconds < stretch[^1].Seconds)
            {
                stretch.Add(drive[1]);
                continue;
            }

            if (stretch.Count > 0 && Math.Abs(drive[0].Metres - stretch[^1].Metres) > crossing)
            {
                yield return stretch;
                stretch = [];
            }

            stretch.AddRange(drive);
        }

        yield return stretch;
    }

    private List<(double From, double To)> RedsOf(int index, Road road, double end)
    {
        SignalCrossing crossing = _plan.Network.Crossings[road.To.Number];
        TurnMovement? straight = crossing.Movements.FirstOrDefault(m => m.From == road && m.Turn == Turn.Straight);
        var reds = new List<(double, double)>();
        double? since = null;
        foreach ((_, double seconds, int phase) in _phases.Where(p => p.Crossing == index).Prepend((index, 0, 0)))
        {
            bool isGreen = phase >= 0 && straight is not null && crossing.Phases[phase].IsGreen[straight.Number];
            if (isGreen && since is double from)
            {
                reds.Add((from, seconds));
            }

            since = isGreen ? null : since ?? seconds;
        }

        return since is double open ? [.. reds, (open, end)] : reds;
    }
}
