using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Routing.Queues;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Logistics.Agents;

namespace TaskSwarm.Logistics.Queues;

/// <summary>Computes waiting time and utilisation metrics for places with limited capacity, from the finished visits.
/// </summary>
internal sealed class QueueReader(FleetPlan plan) : IRunReader
{
    private readonly List<PlaceLeft> _visits = [];

    public void OnEvent(in EventRecord record)
    {
        if (record.Event is PlaceLeft visit)
        {
            _visits.Add(visit);
        }
    }

    public void Report(MetricSet metrics)
    {
        ILookup<string, PlaceLeft> byPlace = _visits.ToLookup(visit => visit.Place);
        foreach (SharedPlace place in plan.Places.All.Where(place => place.Capacity is not null))
        {
            PlaceLeft[] visits = [.. byPlace[place.Name]];
            double[] waits = [.. visits.Select(visit => (visit.Began - visit.Joined).Seconds).DefaultIfEmpty()];
            metrics.Set(FleetMetrics.PlaceVisits.Of(place.Name), visits.Length);
            metrics.Set(FleetMetrics.PlaceUtilisation.Of(place.Name), UtilisationOf(visits, place.Capacity!.Value));
            metrics.Set(FleetMetrics.PlaceWaitMeanSeconds.Of(place.Name), waits.Average());
            metrics.Set(FleetMetrics.PlaceWaitMaxSeconds.Of(place.Name), waits.Max());
            metrics.Set(FleetMetrics.PlaceQueueMax.Of(place.Name), LongestQueueOf(visits));
        }

        metrics.Set(FleetMetrics.QueuesWaitSeconds, _visits.Sum(visit => (visit.Began - visit.Joined).Micros) / 1e6);
    }

    /// <summary>The most vehicles that have waited at once.</summary>
    private static int LongestQueueOf(PlaceLeft[] visits)
    {
        int longest = 0;
        int waiting = 0;
        foreach ((_, int change) in
            visits.SelectMany(visit => new[] { (visit.Joined.Micros, 1), (visit.Began.Micros, -1) }).Order())
        {
            waiting += change;
            longest = Math.Max(longest, waiting);
        }

        return longest;
    }

    /// <summary>The share of the capacity that was used between the first arrival and the last departure.</summary>
    private static double UtilisationOf(PlaceLeft[] visits, int capacity)
    {
        long used = visits.Sum(visit => (visit.Until - visit.Began).Micros);
        return used == 0
            ? 0
            : (double)used / capacity / (visits.Max(visit => visit.Until) - visits.Min(visit => visit.Joined)).Micros;
    }
}
