using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Peers;

/// <content>
/// Implements the paths of a <see cref="Peer"/>. By default the worker orders its tasks itself, and every price assumes
/// that it keeps the tasks that it holds.
/// </content>
public abstract partial class PeerWork
{
    /// <summary>The tasks that the worker has not begun, in their order.</summary>
    internal virtual IEnumerable<TaskId> Waiting =>
        Contacts.Own.Claims.Where(static claim => !claim.IsStarted).Select(static claim => claim.Task);

    /// <summary>Whether a held task waits for something that may never come, so that other tasks go first.</summary>
    internal virtual bool IsSetAside(TaskId task) => false;

    internal Vec3 PositionAt(SimTime now) => PlaceAt(now);

    /// <summary>A function that gives the best position and cost of a further task in a path.</summary>
    internal virtual Func<TaskSpec, PathBid?> BidsOn(AgentContext context, IReadOnlyList<TaskId> path)
    {
        int end = path.Count;
        Func<TaskSpec, double?> costs = CostsAfter(context, NewIn(path));
        return task => !Board.IsHeld(task.Id) && costs(task) is double cost ? new PathBid(cost, end) : null;
    }

    /// <inheritdoc cref="Peer.CostOf"/>
    internal virtual double? CostOf(AgentContext context, IReadOnlyList<TaskId> path)
    {
        TaskSpec[] added = NewIn(path);
        double? sum = 0;
        for (int count = 0; count < added.Length && sum is not null; count++)
        {
            sum += CostsAfter(context, added[..count])(added[count]);
        }

        return sum;
    }

    /// <summary>
    /// Takes the vacant tasks of a path. A task that the worker refuses is postponed; otherwise the protocol might
    /// choose it again endlessly.
    /// </summary>
    internal virtual void Follow(AgentContext context, IReadOnlyList<TaskId> path)
    {
        foreach (TaskSpec task in NewIn(path).Where(task => Board.VacancyOf(task.Id) is not null))
        {
            if (Bid(context, task) is { Refusal: null } bid)
            {
                Take(context, task, attempt: 0, bid, award: null);
            }
            else
            {
                Board.Postpone(context.Now, task.Id);
            }
        }
    }

    /// <summary>
    /// Gives a task up, and leaves it to other peers for as long as they need to hear of that. After repeated releases
    /// the wait grows exponentially, so that simulated time advances.
    /// </summary>
    internal void Release(AgentContext context, TaskId task)
    {
        const int FreeReleases = 10;
        if (OfferAgain(context, task) is Vacancy vacancy)
        {
            int setbacks = Board.Find(task)!.Setbacks++;
            vacancy.From = context.Now
                + (setbacks < FreeReleases ? Board.Plan.Arrival : Board.Plan.PauseAfter(setbacks));
        }
    }

    /// <summary>Gives a task up without increasing its back-off.</summary>
    /// <returns>The resulting vacancy; null if another peer also holds the task.</returns>
    internal Vacancy? OfferAgain(AgentContext context, TaskId task)
    {
        TakeBack(context, task, new TaskReason.GivenUpByProtocol());
        if (Board.VacancyOf(task) is not Vacancy vacancy)
        {
            return null;
        }

        vacancy.Reason = ReasonCode.Replanned;
        vacancy.From = context.Now + Board.Plan.Arrival;
        return vacancy;
    }

    private TaskSpec[] NewIn(IEnumerable<TaskId> path) =>
        [.. path.Where(task => !Board.IsHeld(task)).Select(Board.SpecOf)];
}
