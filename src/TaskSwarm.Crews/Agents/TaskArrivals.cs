using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Crews.Agents;

/// <summary>The tasks of the plan that the dispatcher has not announced yet, and when each becomes known.</summary>
internal sealed class TaskArrivals(CrewState crew)
{
    private int _planned = crew.Plan.Whole.Tasks.Count;
    private SimTime _awaited = SimTime.Never;

    /// <summary>
    /// Tasks by arrival time. Rebuilt after a restore, when it again includes the tasks that are already known.
    /// </summary>
    [Transient]
    private Queue<int>? _order;

    public SortedSet<int> Unknown { get; } = [.. Enumerable.Range(0, crew.Plan.Whole.Tasks.Count)];

    /// <summary>Whether a fork has added tasks, or has moved a task's arrival before the pending timer.</summary>
    public bool IsOutdated => _planned != Crew.Plan.Whole.Tasks.Count
        || (_awaited < SimTime.Never && Unknown.Any(t => Crew.Tasks.KnownFrom(t) < _awaited && !WaitsForInputs(t)));

    private CrewState Crew { get; } = crew;

    private IEnumerable<int> All => Enumerable.Range(0, Crew.Plan.Whole.Tasks.Count);

    private Queue<int> Order => _order ??= new(All.OrderBy(Crew.Tasks.KnownFrom));

    public void OnScenarioChanged()
    {
        _planned = Crew.Plan.Whole.Tasks.Count;
        _order = null;
        Unknown.Clear();
        Unknown.UnionWith(All.Where(t => Crew.PartsOf(t).Count == 0));
    }

    /// <summary>A divisible task is split only when its inputs are done.</summary>
    public bool WaitsForInputs(int whole) => Crew.Tasks.DivisibleOf(whole) is not null
        && !Crew.Plan.Whole.Tasks[whole].Inputs.All(i => Crew.IsDone(i.Task));

    /// <summary>Takes the tasks that have arrived since the last call, ascending.</summary>
    public SortedSet<int> TakeUntil(SimTime now)
    {
        SortedSet<int> arrived = [];
        while (Order.TryPeek(out int task) && Crew.Tasks.KnownFrom(task) <= now)
        {
            arrived.Add(Order.Dequeue());
        }

        return arrived;
    }

    /// <summary>When the next unknown task arrives; <see cref="SimTime.Never"/> if none does.</summary>
    public SimTime AwaitNext()
    {
        while (Order.TryPeek(out int task) && !Unknown.Contains(task))
        {
            Order.Dequeue();
        }

        return _awaited = Order.TryPeek(out int next) ? Crew.Tasks.KnownFrom(next) : SimTime.Never;
    }
}
