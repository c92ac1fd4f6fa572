using TaskSwarm.Crews.Agents;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Crews.Machines;

/// <summary>
/// Tracks the physical parts in a machine. The part for an operation is a load in the world with the operation's
/// number, so it can be in only one place. A machine takes the part when it begins, and puts it back only if it does
/// not finish. Another machine that is awarded the operation meanwhile finds no part, and waits.
/// </summary>
internal sealed class Workpieces(CrewPlan plan, WorkQueue queue, Supplies supplies)
{
    /// <summary>Machines have no positions, so all parts wait at this single position.</summary>
    private static readonly Vec3 Shelf = Vec3.Zero;

    private readonly List<int> _taken = [];

    /// <summary>The operations whose parts this machine is waiting for.</summary>
    private readonly SortedSet<int> _missed = [];

    public bool IsMissed(int task) => _missed.Contains(task);

    /// <summary>
    /// Whether another machine has the part of a job. Emits <see cref="PartSought"/> when that changes.
    /// </summary>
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

    /// <summary>
    /// Puts back the unfinished parts that the machine no longer works on; with <paramref name="hasStopped"/>, all
    /// unfinished parts.
    /// </summary>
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

/// <summary>A machine finds the part for an operation missing, or gets a part that was missing.</summary>
[OfNewScenarios]
internal sealed record PartSought(TaskId Task, bool IsThere) : DomainEvent, IExplainedEvent
{
    public EventExplanation Explain() =>
        new(ExplanationKind.Work, Task, IsThere ? "has got the part" : "waits for the part, which another machine has");
}
