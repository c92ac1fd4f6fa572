using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Peers;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Crews.Peers;

/// <content>Maps a peer protocol's path (its ordered list of tasks) to the worker's queue.</content>
internal sealed partial class CrewWork
{
    /// <summary>
    /// The queue positions of the path that <see cref="Follow"/> is applying; empty between reactions.
    /// </summary>
    [Transient]
    private Dictionary<int, QueuePosition> _path = [];

    internal override IEnumerable<TaskId> Waiting =>
        _worker.Jobs.Where(static job => !job.Running && !job.IsRemake).Select(static job => job.Id);

    public override Func<TaskSpec, double?> CostsAfter(AgentContext context, IEnumerable<TaskSpec> taken)
    {
        Func<TaskSpec, PathBid?> bids = BidsOn(context, [.. Waiting, .. taken.Select(static task => task.Id)]);
        return task => bids(task)?.Cost;
    }

    internal override bool IsSetAside(TaskId task) => _worker.Workpieces.IsMissed(task.Number);

    internal override Func<TaskSpec, PathBid?> BidsOn(AgentContext context, IReadOnlyList<TaskId> path)
    {
        QueueForecast queue = QueueOf(context, path);
        return task => Board.HasInputs(task.Id) && queue.Whole.HasRoomFor(Tasks.NeedOf(index, task.Id.Number, parts: 1))
            && queue.Cheapest(Queued(context, task.Id)) is { Cost: < double.PositiveInfinity } place
                ? new PathBid(plan.WithTieBreak(place.Cost + PenaltyFor(task.Id), index, task.Id.Number), place.Index)
                : null;
    }

    internal override double? CostOf(AgentContext context, IReadOnlyList<TaskId> path) =>
        QueueOf(context, path).Cost() + path.Sum(PenaltyFor);

    internal override void Follow(AgentContext context, IReadOnlyList<TaskId> path)
    {
        bool isReordered = !Waiting.Intersect(path).SequenceEqual(path.Intersect(Waiting));
        (int Task, QueuePosition Order)[] orders = [.. QueueOf(context, path).Positions];
        _worker.Reorder(orders);
        _path = orders.ToDictionary();
        base.Follow(context, path);
        _path.Clear();
        if (isReordered)
        {
            Tell(context, new QueueChanged(orders));
        }
    }

    private QueueForecast QueueOf(AgentContext context, IReadOnlyList<TaskId> path)
    {
        QueueForecast present = _worker.ForecastQueue(context);
        var held = present.Waiting.ToDictionary(static waiting => new TaskId(waiting.Task));
        QueuedTask Of(TaskId task) => held.TryGetValue(task, out QueuedTask waiting) ? waiting : Queued(context, task);

        // Held tasks that are no longer waiting have begun, so they are left out.
        return present.Instead([.. path.Where(task => held.ContainsKey(task) || !Board.IsHeld(task)).Select(Of)]);
    }

    private QueuedTask Queued(AgentContext context, TaskId task) =>
        new(task.Number, Parts: 1, InputsAt(context, Board.SpecOf(task)), IsFixed: false);
}
