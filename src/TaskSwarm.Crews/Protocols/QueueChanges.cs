using TaskSwarm.Crews.Runs;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Crews.Protocols;

/// <summary>Records how the awards of a re-auction change the order of tasks that stay with their holders.</summary>
internal static class QueueChanges
{
    /// <summary>Call it before the decisions are carried out.</summary>
    public static void Report(AgentContext context, CrewState crew, IEnumerable<Decision> decisions)
    {
        IEnumerable<IGrouping<int, PlannedAward>> queues =
            from award in decisions.OfType<PlannedAward>()
            let held = crew[award.Task.Number]
            where held.Phase == TaskPhase.Held && held.Team.SequenceEqual(award.Team)
            from agent in award.Team
            orderby agent, award.Order
            group award by agent;
        foreach (IGrouping<int, PlannedAward> queue in queues)
        {
            var before = new Queue<TaskId>(
                queue.Select(static award => award.Task).OrderBy(task => crew[task.Number].Order));
            HashSet<TaskId> passed = [];
            foreach (PlannedAward award in queue)
            {
                while (passed.Contains(before.Peek()))
                {
                    before.Dequeue();
                }

                passed.Add(award.Task);
                if (before.Peek() != award.Task)
                {
                    context.Emit(new TaskMovedAhead(
                        award.Task, crew.Plan.Whole.Agents[queue.Key].Name, crew.Tasks.NameOf(before.Peek().Number),
                        award.Order.Start));
                }
            }
        }
    }
}
