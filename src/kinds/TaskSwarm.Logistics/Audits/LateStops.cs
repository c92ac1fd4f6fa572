using TaskSwarm.Kernel.Audits;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Logistics.Queues;
using TaskSwarm.Logistics.Runs;
using static System.FormattableString;

namespace TaskSwarm.Logistics.Audits;

/// <summary>Explains late orders: names those with a late stop (such as the pickup) or too long a ride, and the queues
/// that delayed them.</summary>
internal sealed class LateStops(FleetPlan plan) : RunAudit
{
    private readonly SortedSet<int> _orders = [];
    private readonly RideLog _rides = new();

    /// <summary>For each vehicle, its longest wait in a queue since the end of its last tour.</summary>
    private readonly Dictionary<int, QueueJoined> _longestWait = [];

    /// <summary>For each late or handed-back order, its vehicle and that vehicle's longest wait in a queue.</summary>
    private readonly SortedDictionary<int, (int Vehicle, QueueJoined Wait)> _heldUp = [];
    private readonly Dictionary<int, int> _holders = [];

    public override IReadOnlyList<string> Rules => [];

    public override void OnEvent(in EventRecord record)
    {
        _rides.OnEvent(record, plan);
        int vehicle = FleetAgentIds.IndexOf(record.Agent);
        switch (record.Event)
        {
            case QueueJoined joined when IsLongestWait(vehicle, joined):
                _longestWait[vehicle] = joined;
                break;
            case TourEnded:
                _longestWait.Remove(vehicle);
                break;
            case TaskAwarded award when plan.Places.HasQueues:
                _holders[award.Task.Number] = FleetAgentIds.IndexOf(award.Winner);
                break;
            case TaskReannounced { Reason.Code: ReasonCode.WindowMissed, Task.Number: int order }:
                NoteWait(order, _holders.GetValueOrDefault(order, -1));
                break;
            case StopServed stop when _rides.LatenessOf(stop) > 0:
                _orders.Add(stop.Request);
                NoteWait(stop.Request, vehicle);
                break;
        }
    }

    public override IEnumerable<AuditFinding> Conclude(RunResult result) =>
        from held in _heldUp
        let isUndone = result.Ledger.Find(new TaskId(held.Key))?.State != TaskState.Done
        where isUndone || _orders.Contains(held.Key)
        group plan.Requests[held.Key].Name by (held.Value.Wait.Place, isUndone) into orders
        let more = orders.Count() > 1 ? Invariant($" and {orders.Count() - 1:N0} more") : ""
        let effect = orders.Key.isUndone ? $"left {orders.First()}{more} undone" : $"made {orders.First()}{more} late"
        select new AuditFinding(QueueAudit.Queues, $"the queue at {orders.Key.Place}", effect, IsDelay: true);

    public override IEnumerable<TaskCause> Causes(RunResult result)
    {
        foreach (TaskRecord task in result.Ledger.Tasks.Where(task => task.State == TaskState.Done))
        {
            int order = task.Id.Number;
            bool hasQueued = _heldUp.TryGetValue(order, out (int Vehicle, QueueJoined Wait) held);
            string after = hasQueued
                ? $", after {plan.Fleet[held.Vehicle].Name} had queued at {held.Wait.Place} for "
                    + FleetAudit.Span(Length(held.Wait))
                : "";
            if (_rides.Excess.TryGetValue(order, out long excess))
            {
                yield return new TaskCause(task.Id, $"its ride was {FleetAudit.Span(excess)} too long{after}")
                {
                    IsQueue = hasQueued,
                };
            }
            else if (_orders.Contains(order) && (task.EndedAt <= task.Due || hasQueued))
            {
                yield return new TaskCause(task.Id, $"a stop was served after its window{after}")
                {
                    IsQueue = hasQueued,
                };
            }
        }
    }

    private static long Length(QueueJoined wait) => (wait.Turn - wait.Since).Micros;

    private bool IsLongestWait(int vehicle, QueueJoined wait) =>
        !_longestWait.TryGetValue(vehicle, out QueueJoined? longest) || Length(wait) > Length(longest);

    private void NoteWait(int order, int vehicle)
    {
        if (_longestWait.TryGetValue(vehicle, out QueueJoined? wait))
        {
            _heldUp.TryAdd(order, (vehicle, wait));
        }
    }
}
