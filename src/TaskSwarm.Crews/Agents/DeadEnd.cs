using TaskSwarm.Kernel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Audits;
using TaskSwarm.Kernel.Time;
using static TaskSwarm.Crews.CrewAgents;

namespace TaskSwarm.Crews.Agents;

/// <summary>
/// Ends a run in which all that is left waits for agents that are lost for good. The dispatcher cannot tell these from
/// agents in repair, and would wait until the end of the simulated time. So this is an observer beside it: it sees the
/// world, answers no question, and can only cut the run short.
/// </summary>
internal sealed class DeadEnd(CrewState crew, TaskArrivals arrivals)
{
    /// <summary>The tasks that the dispatcher keeps in vain.</summary>
    private readonly SortedSet<int> _stranded = [];
    private SimTime _nextLook;

    /// <summary>Notes a task that the dispatcher keeps in the hope that some agents will do it.</summary>
    /// <param name="context">The dispatcher's context.</param>
    /// <param name="task">The task.</param>
    /// <param name="able">The agents.</param>
    /// <param name="isEnough">Whether some of them would justify that hope.</param>
    public void NoteKept(AgentContext context, int task, int[] able, Predicate<int[]> isEnough)
    {
        if (isEnough(Array.FindAll(able, agent => !context.World.HasLeft(AgentOf(agent)))))
        {
            _stranded.Remove(task);
        }
        else
        {
            _stranded.Add(task);
        }
    }

    /// <summary>Notes a worker that waits for an output which nobody can send or make now.</summary>
    public void NoteLacking(AgentContext context, int worker, int output)
    {
        IEnumerable<int> able = crew.Tasks.Abilities.AbleFor(crew.Tasks.WholeOf(output));
        if (able.All(agent => context.World.HasLeft(AgentOf(agent))))
        {
            _stranded.UnionWith(crew.SuccessorsOf(output).Intersect(crew.CurrentOf(worker)));
        }
    }

    /// <summary>A fork may have added agents.</summary>
    public void OnScenarioChanged() => _stranded.Clear();

    public void EndRunIfReached(AgentContext context)
    {
        if (_stranded.Count == 0 || context.Now < _nextLook || crew.In(TaskPhase.Running).Count > 0)
        {
            return;
        }

        // A look takes as long as there are tasks.
        _nextLook = context.Now + crew.Plan.ContractNet.RetryAfter;
        _stranded.RemoveWhere(task => crew[task].Phase >= TaskPhase.Done);
        HashSet<int> behind = Behind(_stranded.Select(crew.Tasks.WholeOf));
        bool IsStuck(int task) => _stranded.Contains(task) || behind.Contains(crew.Tasks.WholeOf(task));
        if (_stranded.Count > 0 && crew.In(TaskPhase.Open).All(IsStuck) && crew.In(TaskPhase.Held).All(IsStuck)
            && arrivals.Unknown.All(behind.Contains))
        {
            context.FinishRun(LostAgents.EndReason);
        }
    }

    /// <summary>The tasks of the plan that need one of some others, directly or not.</summary>
    private HashSet<int> Behind(IEnumerable<int> wholes) =>
        [.. Sequences.Reachable([.. wholes.SelectMany(crew.Tasks.SuccessorsOf)], crew.Tasks.SuccessorsOf)];
}
