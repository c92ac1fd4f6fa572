using TaskSwarm.Kernel.Audits;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Routing.Queues;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Logistics.Queues;
using static System.FormattableString;

namespace TaskSwarm.Logistics.Audits;

/// <summary>Checks that no place serves more vehicles at once than its capacity, and reports vehicles that are still
/// queueing when the run ends.</summary>
internal sealed class QueueAudit(FleetPlan plan) : RunAudit
{
    public const string Queues = "queues";

    /// <summary>For each place and instant, the change in the number of vehicles being served there.</summary>
    private readonly Dictionary<string, SortedDictionary<long, int>> _changes = [];
    private readonly SortedDictionary<int, QueueJoined> _waiting = [];

    public override IReadOnlyList<string> Rules => [Queues];

    public override void OnEvent(in EventRecord record)
    {
        int vehicle = FleetAgentIds.IndexOf(record.Agent);
        if (record.Event is QueueJoined { For: not StayFor.Recharging } joined)
        {
            _waiting[vehicle] = joined;
        }
        else if (record.Event is PlaceLeft visit)
        {
            _waiting.Remove(vehicle);
            Count(visit.Place, visit.Began, 1);
            Count(visit.Place, visit.Until, -1);
        }
    }

    public override IEnumerable<AuditFinding> Conclude(RunResult result)
    {
        foreach (SharedPlace place in plan.Places.All)
        {
            (int count, long at) = MostServedAt(place.Name);
            if (count > place.Capacity)
            {
                yield return new AuditFinding(
                    Queues, place.Name, Invariant($"serves {count} vehicles at once"), new SimTime(at));
            }
        }

        foreach ((int vehicle, QueueJoined joined) in _waiting.Where(one => one.Value.Turn > result.SimulatedTime))
        {
            yield return new AuditFinding(
                Queues, plan.Fleet[vehicle].Name, $"still queues at {joined.Place} when the run ends", joined.Since,
                IsDelay: true);
        }
    }

    private void Count(string place, SimTime at, int change)
    {
        SortedDictionary<long, int> changes = _changes.GetValueOrDefault(place) ?? (_changes[place] = []);
        changes[at.Micros] = changes.GetValueOrDefault(at.Micros) + change;
    }

    /// <summary>The largest number of vehicles that a place served at once, and when that number was first reached.
    /// </summary>
    private (int Count, long At) MostServedAt(string place)
    {
        (int Count, long At) most = default;
        int served = 0;
        foreach ((long at, int change) in _changes.GetValueOrDefault(place) ?? [])
        {
            served += change;
            most = served > most.Count ? (served, at) : most;
        }

        return most;
    }
}
