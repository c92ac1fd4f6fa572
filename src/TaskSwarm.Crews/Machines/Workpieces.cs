using TaskSwarm.Crews.Agents;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Crews.Machines;

/// <summary>
/// The parts in a machine. The part for an operation is a load with the operation's number, so it is in one place: a
/// machine takes it when it begins, and puts it back only if it does not finish. Another machine that is awarded the
/// operation meanwhile finds no part, and waits.
/// </summary>
internal sealed class Workpieces(CrewPlan plan, WorkQueue queue, Supplies supplies)
{
    /// <summary>Machines have no places, so all parts wait at the same.</summary>
    private static readonly Vec3 Shelf = Vec3.Zero;

    private readonly List<int> _taken = [];

    /// <summary>The operations whose parts it waits for.</summary>
    private readonly SortedSet<int> _missed = [];

    public bool IsMissed(int task) => _missed.Contains(task);

    /// <summary>Looks for the part of a job.</summary>
    public bool IsElsewhere(AgentContext context, Job job)
    {
        bool isThere = plan.AreInputsData || _taken.Contains(job.Task) || context.FindsLoad(job.Task, Shelf);
        if (isThere ? _missed.Remove(job.Task) : _missed.Add(job.Task))
        {
            context.Emit(new PartSought(job.Id, isThere));
        }

        return !isThere;
    }

    public void Take(AgentContext context, Job job)
    {
        if (!plan.AreInputsData && !_taken.Contains(job.Task))
        {
            _taken.Add(job.Task);
            context.TakeLoad(job.Task, Shelf);
        }
    }

    /// <summary>Puts back the unfinished parts on which it no longer works; if it has stopped, all of them.</summary>
    public void PutBack(AgentContext context, bool hasStopped = false)
    {
        for (int i = _taken.Count - 1; i >= 0; i--)
        {
            int task = _taken[i];
            if (!hasStopped && queue.Find(task) is { Running: true })
            {
                continue;
            }

            _taken.RemoveAt(i);
            if (supplies.Made(task) is null)
            {
                context.LeaveLoad(task, Shelf);
            }
        }
    }
}

/// <summary>A machine does not find the part for an operation, or finds it after all.</summary>
[OfNewScenarios]
internal sealed record PartSought(TaskId Task, bool IsThere) : DomainEvent, IExplainedEvent
{
    public EventExplanation Explain() =>
        new(ExplanationKind.Work, Task, IsThere ? "has got the part" : "waits for the part, which another machine has");
}
