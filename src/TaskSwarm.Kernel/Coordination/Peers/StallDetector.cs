using System.Collections.Immutable;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Peers;

/// <summary>
/// No peer works on a task because the peers lack some knowledge. Only the <see cref="PeerWorld"/> can detect this.
/// </summary>
/// <param name="Task">The task.</param>
/// <param name="Obstacle">What is lacking; null when the stall has ended.</param>
internal sealed record TaskStalled(TaskId Task, Reason? Obstacle) : DomainEvent, IExplainedEvent
{
    public EventExplanation Explain() => Obstacle is null
        ? new(ExplanationKind.Work, Task, "sees that the task is no longer stalled")
        : new(ExplanationKind.Failure, Task, $"sees that no peer holds the task: {Obstacle}");
}

/// <summary>
/// Detects, for the reports of a run, the open tasks that are stalled because the peers lack some knowledge.
/// </summary>
internal sealed class StallDetector(SwarmPlan plan, SortedDictionary<TaskId, WorldTask> open, LoadPlaces loads)
{
    public static bool IsForgotten(WorldView world, WorldTask task) => task.Knowers.All(world.HasLeft);

    /// <summary>
    /// Emits <see cref="TaskStalled"/> for obstacles that have lasted a lease plus a heartbeat, the time that news
    /// usually needs to spread.
    /// </summary>
    public void Record(AgentContext context)
    {
        SimDuration threshold = plan.Options.Lease + plan.Options.Heartbeat;
        foreach ((TaskId id, WorldTask task) in open)
        {
            StallCause? obstacle = ObstacleOf(context, id, task);
            if (obstacle != task.Obstacle)
            {
                task.Obstacle = obstacle;
                task.ObstacleSince = context.Now;
            }

            if (obstacle != task.Stall && (obstacle is null || context.Now - task.ObstacleSince >= threshold))
            {
                task.Stall = obstacle;
                context.Emit(new TaskStalled(id, obstacle is null ? (Reason?)null : obstacle));
            }
        }
    }

    private static StallCause WhyUnknown(AgentContext context, WorldTask task, bool isSensed) =>
        task.Knowers.Count switch
        {
            0 => isSensed ? new StallCause.NotSensed() : new StallCause.NobodyUp(),
            1 => new StallCause.OnlyKnowerLost(context.NameOf(task.Knowers.Min)),
            _ => new StallCause.AllKnowersLost(),
        };

    private StallCause? ObstacleOf(AgentContext context, TaskId id, WorldTask task)
    {
        WorldView world = context.World;
        if (IsForgotten(world, task))
        {
            return WhyUnknown(context, task, plan.MustBeSensed(id));
        }

        bool IsWilling(AgentId peer) =>
            !world.HasLeft(peer) && plan.CanDo(peer, id) && !task.Refusals.ContainsKey(peer);
        if (plan.AreEnough(task.Ready.Where(IsWilling), id))
        {
            return null;
        }

        if (!plan.AreEnough(task.Knowers.Where(IsWilling), id))
        {
            return plan[id].Spec.IsTeamwork
                ? new StallCause.TooFewKnowers()
                : new StallCause.NoAbleKnower();
        }

        if (loads.CarrierOf(id) is AgentId carrier && world.HasLeft(carrier))
        {
            return new StallCause.LoadLost(context.NameOf(carrier));
        }

        return InputObstacleOf(context.Now, id);
    }

    private StallCause? InputObstacleOf(SimTime now, TaskId id)
    {
        bool isAnyOpen = false;
        foreach (TaskId input in plan[id].Spec.After)
        {
            WorldTask? earlier = open.GetValueOrDefault(input);
            if (earlier?.Stall is not null)
            {
                return new StallCause.InputStalled();
            }

            isAnyOpen |= earlier is not null || plan[input].KnownFrom > now;
        }

        return isAnyOpen || plan[id].Spec.After.Count == 0 ? null : new StallCause.InputUnheard();
    }
}
