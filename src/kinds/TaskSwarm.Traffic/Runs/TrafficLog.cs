using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Traffic.Agents;
using TaskSwarm.Traffic.Roads;
using static System.FormattableString;

namespace TaskSwarm.Traffic.Runs;

/// <summary>Computes travel times, queues and emissions of a run.</summary>
internal sealed class TrafficLog(TrafficPlan plan, string name) : IRunReader, IPlotSource, ITroubleSource
{
    /// <summary>Roads on which nobody moved for so long are blocked: no red light lasts as long.</summary>
    private const int GridlockSeconds = 300;

    /// <summary>Fewer blocked roads are no gridlock, but a queue that is never served.</summary>
    private const int GridlockRoads = 3;

    /// <summary>The number of the trip of each vehicle's agent.</summary>
    [Transient]
    private readonly Dictionary<AgentId, int> _vehicles =
        Enumerable.Range(0, plan.Trips.Count).ToDictionary(plan.Agents.VehicleOf);

    /// <summary>For each road how long its vehicles have stood.</summary>
    private readonly Standstill[] _standstills = new Standstill[plan.Network.Roads.Count];

    private readonly VehicleArrived?[] _arrived = new VehicleArrived?[plan.Trips.Count];
    private readonly List<(int Second, int Standing)> _queues = [];
    private readonly RoadCount[] _roads = [.. plan.Network.Roads.Select(r => RoadCount.None(r.Number))];
    private readonly Corridor _corridor = new(plan);
    private double _carbon;
    private SimTime _now;

    public IReadOnlyList<string> Troubles
    {
        get
        {
            int now = (int)Math.Ceiling(_now.Seconds);
            Standstill[] blocked = [.. _standstills.Where(
                s => s.Vehicles > 0 && now - s.Until < RoadsAgent.CountEvery && s.Until - s.Since >= GridlockSeconds)];
            return blocked.Length < GridlockRoads
                ? []
                : [Invariant(
                    $"gridlock since {blocked.Min(s => s.Since) / 60} min: {blocked.Sum(s => s.Vehicles)} vehicles on {
                        blocked.Length} roads block each other")];
        }
    }

    public void OnEvent(in EventRecord record)
    {
        _now = record.Time;
        switch (record.Event)
        {
            case VehicleArrived arrived:
                _arrived[_vehicles[record.Agent]] = arrived;
                break;
            case RoadDriven driven:
                _corridor.Add(driven);
                break;
            case PhaseShown shown:
                _corridor.Add(record.Agent, record.Time, shown);
                break;
            case TrafficCounted counted:
                Count(counted);
                break;
        }
    }

    public void Report(MetricSet metrics)
    {
        int seconds = (int)Math.Ceiling(_now.Seconds);
        int[] started = [.. Enumerable.Range(0, plan.Trips.Count).Where(i => plan.Trips[i].Start < seconds)];
        VehicleArrived[] arrived = [.. _arrived.OfType<VehicleArrived>()];
        started.Select(i => TravelSeconds(i, seconds)).ToDistribution().Report(metrics, TrafficMetrics.TravelSeconds);
        foreach (IGrouping<int, int> type in
            started.GroupBy(i => plan.Trips[i].Type).Where(type => type.Count() < started.Length))
        {
            metrics.Set(
                TrafficMetrics.TravelSecondsOfType.Of(plan.Types[type.Key].Name),
                type.Average(i => TravelSeconds(i, seconds)));
        }

        arrived.Select(a => a.Delay.Seconds).ToDistribution().Report(metrics, TrafficMetrics.DelaySeconds);
        metrics.Set(TrafficMetrics.VehiclesArrived, arrived.Length);
        metrics.Set(TrafficMetrics.VehiclesUnderway, started.Length - arrived.Length);
        metrics.Set(TrafficMetrics.ThroughputPerHour, arrived.Length * 3600.0 / seconds);
        metrics.Set(TrafficMetrics.StopsMean, arrived.Sum(a => (double)a.Log.Stops) / arrived.Length);
        metrics.Set(TrafficMetrics.QueueVehiclesMean, _roads.Sum(r => (double)r.Standing) / seconds);
        metrics.Set(TrafficMetrics.SpillbackLaneMinutes, _roads.Sum(r => (double)r.Spilled) / 60);
        metrics.Set(TrafficMetrics.DistanceKm, _roads.Sum(r => r.Metres) / 1000);
        metrics.Set(TrafficMetrics.Co2Kg, _carbon / 1000);
        metrics.Set(TrafficMetrics.FairnessDirections, Fairness());
    }

    public RunPlot Plot(IReadOnlyList<string> agentNames) => new(
        name,
        [
            TrafficMap.Of(plan, _roads),
            new SeriesPanel(
                "Vehicles that stand", "vehicles",
                [new Series(
                    "standing", [.. _queues.Select(q => (double)q.Second)],
                    [.. _queues.Select(q => (double)q.Standing / RoadsAgent.CountEvery)])],
                [.. plan.Incidents.Select(i => new Moment(
                    i.From, $"{plan.Network.Junctions[i.Crossing].Name} {i.What}"))])
            {
                Caption = "vehicles queuing",
            },
            _corridor.Plot(_now.Seconds),
        ]);

    /// <summary>Time since the planned start of a vehicle until its arrival, or until now.</summary>
    private double TravelSeconds(int vehicle, int now) =>
        _arrived[vehicle]?.Travel.Seconds ?? now - plan.Trips[vehicle].Start;

    /// <summary>Jain's index of the mean delays of vehicles that start in different directions: 1 if they are equal,
    /// 1/n if all delay is in one of n.</summary>
    private double Fairness()
    {
        double[] delays =
        [
            .. Enumerable.Range(0, _arrived.Length).Where(i => _arrived[i] is not null)
                .GroupBy(i => DirectionOf(plan.Network.Roads[plan.Trips[i].Route[0]])).OrderBy(g => g.Key)
                .Select(g => Math.Max(0, g.Average(i => _arrived[i]!.Delay.Seconds))),
        ];
        double squares = delays.Sum(d => d * d);
        return squares > 0 ? delays.Sum() * delays.Sum() / (delays.Length * squares) : 1;
    }

    /// <summary>0 to 3 for east, north, west and south.</summary>
    private static int DirectionOf(Road road)
    {
        Vec3 heading = road.StartHeading;
        if (Math.Abs(heading.X) >= Math.Abs(heading.Y))
        {
            return heading.X > 0 ? 0 : 2;
        }

        return heading.Y > 0 ? 1 : 3;
    }

    private void Count(TrafficCounted counted)
    {
        int second = (int)Math.Ceiling(_now.Seconds);
        int standing = 0;
        foreach (RoadCount road in counted.Roads)
        {
            RoadCount sum = _roads[road.Road];
            _roads[road.Road] = new RoadCount(
                road.Road, sum.Vehicles + road.Vehicles, sum.Standing + road.Standing, sum.Metres + road.Metres,
                sum.Spilled + road.Spilled);
            standing += road.Standing;
            _standstills[road.Road] = _standstills[road.Road].With(second, road);
        }

        _carbon += counted.Carbon;
        if (_queues.Count > 0 && _queues[^1].Second == second)
        {
            _queues[^1] = (second, _queues[^1].Standing + standing);
        }
        else
        {
            _queues.Add((second, standing));
        }
    }

    /// <summary>Counts of a road, one after another, in which its vehicles stood.</summary>
    /// <param name="Since">The start of the first count, in seconds.</param>
    /// <param name="Until">The end of the last one, in seconds.</param>
    /// <param name="Vehicles">Vehicles on the road; 0 if they moved in the last count.</param>
    private readonly record struct Standstill(int Since, int Until, int Vehicles)
    {
        public Standstill With(int second, in RoadCount road)
        {
            // A vehicle that closes up in its queue drives some metres.
            bool isStill = road.Metres * RoadsAgent.CountEvery < road.Vehicles;
            bool goesOn = Vehicles > 0 && second - Until <= RoadsAgent.CountEvery;
            return new Standstill(
                goesOn ? Since : second - RoadsAgent.CountEvery, second,
                isStill ? Math.Max(1, road.Vehicles / RoadsAgent.CountEvery) : 0);
        }
    }
}
