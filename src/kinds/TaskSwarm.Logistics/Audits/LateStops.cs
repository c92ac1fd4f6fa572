using TaskSwarm.Kernel.Audits;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Logistics.Runs;

namespace TaskSwarm.Logistics.Audits;

/// <summary>Names the orders that were done by their due times, but late at a stop, such as their pickup.</summary>
internal sealed class LateStops : RunAudit
{
    private readonly SortedSet<int> _orders = [];

    public override IReadOnlyList<string> Rules => [];

    public override void OnEvent(in EventRecord record)
    {
        if (record.Event is StopServed { LateMicros: > 0 } stop)
        {
            _orders.Add(stop.Request);
        }
    }

    public override IEnumerable<TaskCause> Causes(RunResult result) =>
        from task in result.Ledger.Tasks
        where task.State == TaskState.Done && task.EndedAt <= task.Due && _orders.Contains(task.Id.Number)
        select new TaskCause(task.Id, "a stop was served after its window");
}
