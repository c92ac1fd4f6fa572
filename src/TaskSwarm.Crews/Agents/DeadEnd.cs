using TaskSwarm.Kernel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using static TaskSwarm.Crews.CrewAgents;

namespace TaskSwarm.Crews.Agents;

/// <summary>
/// Ends a run in which all remaining tasks wait for permanently lost agents. The dispatcher cannot tell such agents
/// from agents in repair, and would wait until the simulated time runs out. This observer sees the true state of the
/// world, but tells the dispatcher nothing: it can only end the run.
/// </summary>
internal sealed class DeadEnd(CrewState crew, TaskArrivals arrivals)
{
    /// <summary>
    /// Tasks that the dispatcher keeps waiting, although the agents that they need are permanently lost.
    /// </summary>
    private readonly SortedSet<int> _stranded = [];
    private SimTime _nextLook;

    /// <summary>Records a task that the dispatcher keeps open because some agents may still do it.</summary>
    /// <param name="context">The dispatcher's context.</param>
    /// <param name="task">The task.</param>
    /// <param name="able">The agents that can do the task.</param>
    /// <param name="isEnough">Whether a subset of those agents may still do the task.</param>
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

    /// <summary>Records that a worker waits for an output which no agent can send or recompute now.</summary>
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

        // A check takes time linear in the number of tasks, so it runs at most once per retry interval.
        _nextLook = context.Now + crew.Plan.ContractNet.RetryAfter;
        _stranded.RemoveWhere(task => crew[task].Phase >= TaskPhase.Done);
        HashSet<int> behind = Behind(_stranded.Select(crew.Tasks.WholeOf));
        bool IsStuck(int task) => _stranded.Contains(task) || behind.Contains(crew.Tasks.WholeOf(task));
        if (_stranded.Count > 0 && crew.In(TaskPhase.Open).All(IsStuck) && crew.In(TaskPhase.Held).All(IsStuck)
            && arrivals.Unknown.All(behind.Contains))
        {
            context.FinishRun(new CommonEnding.Hopeless());
        }
    }

    /// <summary>The tasks of the plan that depend on any of the given tasks, directly or transitively.</summary>
    private HashSet<int> Behind(IEnumerable<int> wholes) =>
        [.. Sequences.Reachable([.. wholes.SelectMany(crew.Tasks.SuccessorsOf)], crew.Tasks.SuccessorsOf)];
}
