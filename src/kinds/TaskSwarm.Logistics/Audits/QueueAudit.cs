using TaskSwarm.Kernel.Audits;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Logistics.Queues;
using static System.FormattableString;

namespace TaskSwarm.Logistics.Audits;

/// <summary>Checks that no place serves too many vehicles at once, and names those that still queue at the end.
/// </summary>
internal sealed class QueueAudit(FleetPlan plan) : RunAudit
{
    public const string Queues = "queues";

    private readonly List<PlaceLeft> _visits = [];
    private readonly SortedDictionary<int, QueueJoined> _waiting = [];

    public override IReadOnlyList<string> Rules => [Queues];

    public override void OnEvent(in EventRecord record)
    {
        int vehicle = FleetDirectory.IndexOf(record.Agent);
        if (record.Event is QueueJoined { For: not StayFor.Recharging } joined)
        {
            _waiting[vehicle] = joined;
        }
        else if (record.Event is PlaceLeft visit)
        {
            _waiting.Remove(vehicle);
            _visits.Add(visit);
        }
    }

    public override IEnumerable<AuditFinding> Conclude(RunResult result)
    {
        ILookup<string, PlaceLeft> byPlace = _visits.ToLookup(visit => visit.Place);
        foreach (SharedPlace place in plan.Places.All)
        {
            (int count, long at) =
                QueueReader.MostAtOnce(byPlace[place.Name].Select(visit => (visit.Began.Micros, visit.Until.Micros)));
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
}
