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

    /// <summary>For each order without a holder, the place at which a vehicle has found no turn for it.</summary>
    private readonly Dictionary<int, string> _lacking = [];

    /// <summary>The same for the orders that then got no bid at all, unless the morning's plan has made room.</summary>
    private readonly SortedDictionary<int, string> _withoutTurn = [];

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
                _lacking.Remove(award.Task.Number);
                if (record.Time.Micros < plan.PlanningEndMicros)
                {
                    _withoutTurn.Remove(award.Task.Number);
                }

                break;
            case TurnLacking lack:
                _lacking[lack.Request] = lack.Place;
                break;
            case TaskReannounced { Reason.Code: ReasonCode.NoBids, Task.Number: int order }
                when _lacking.TryGetValue(order, out string? place):
                _withoutTurn[order] = place;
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
        from order in _heldUp.Keys.Union(_withoutTurn.Keys).Order()
        let isUndone = IsUndone(result, order)
        where isUndone || _orders.Contains(order)
        let place = _withoutTurn.GetValueOrDefault(order) ?? _heldUp[order].Wait.Place
        group plan.Requests[order].Name by (Place: place, isUndone) into orders
        let more = orders.Count() > 1 ? Invariant($" and {orders.Count() - 1:N0} more") : ""
        let effect = orders.Key.isUndone ? $"left {orders.First()}{more} undone" : $"made {orders.First()}{more} late"
        select new AuditFinding(QueueAudit.Queues, $"the queue at {orders.Key.Place}", effect, IsDelay: true);

    public override IEnumerable<TaskCause> Causes(RunResult result)
    {
        foreach ((int order, string place) in
            _withoutTurn.Where(one => IsUndone(result, one.Key) || _orders.Contains(one.Key)))
        {
            yield return new TaskCause(new TaskId(order), $"no vehicle could get a turn at {place} in time")
            {
                IsQueue = true,
            };
        }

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

    private static bool IsUndone(RunResult result, int order) =>
        result.Ledger.Find(new TaskId(order))?.State != TaskState.Done;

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
