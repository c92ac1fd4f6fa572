using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Logistics.Audits;

namespace TaskSwarm.Logistics.Runs;

/// <summary>Measures the rides of the orders that have a pickup or a limit. A ride goes on if another vehicle takes
/// the load over. Times are microseconds.</summary>
internal sealed class RideLog
{
    private readonly Dictionary<int, long> _began = [];
    private readonly Distribution _seconds = new();

    /// <summary>By order, how much longer its ride was than its limit.</summary>
    public SortedDictionary<int, long> Excess { get; } = [];

    /// <summary>By how much a stop that it has just read has missed its window, or the limit of its ride.</summary>
    public long LatenessOf(StopServed stop) => Math.Max(stop.LateMicros, Excess.GetValueOrDefault(stop.Request));

    public void OnEvent(in EventRecord record, FleetPlan plan)
    {
        switch (record.Event)
        {
            case TaskStarted started
                when plan.Requests[started.Task.Number] is { Pickup: null, MaxRideMicros: not null } order:
                _began.TryAdd(order.Id, record.Time.Micros);
                break;
            case StopServed { Kind: StopKind.Pickup } stop when plan.Requests[stop.Request].Pickup is not null:
                _began.TryAdd(stop.Request, record.Time.Micros);
                break;
            case StopServed { Kind: StopKind.Delivery or StopKind.DropOff } stop
                when _began.Remove(stop.Request, out long began):
                Add(plan.Requests[stop.Request], stop.Began.Micros - began);
                break;
        }
    }

    public void Report(MetricSet metrics, FleetPlan plan)
    {
        _seconds.Report(metrics, FleetMetrics.RidesSeconds);
        if (plan.Requests.Any(order => order.MaxRideMicros is not null))
        {
            metrics.Set(FleetMetrics.RidesLate, Excess.Count);
        }
    }

    private void Add(TransportRequest order, long micros)
    {
        _seconds.Add(micros / 1e6);
        if (micros - order.MaxRideMicros is long excess and > FleetAudit.Slack)
        {
            Excess[order.Id] = excess;
        }
    }
}
