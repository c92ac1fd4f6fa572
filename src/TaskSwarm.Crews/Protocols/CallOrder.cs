namespace TaskSwarm.Crews.Protocols;

/// <summary>
/// The order in which a contract net calls for the open tasks whose inputs are placed: the most urgent first, then the
/// one with the highest upward rank (Topcuoglu, Hariri and Wu, IEEE TPDS 13(3), 2002), the longest path to the end of
/// the graph. It follows the crew's state and holds nothing else, so it is built anew after a restore.
/// </summary>
internal sealed class CallOrder
{
    private readonly CrewState _crew;
    private readonly double[] _rank;

    /// <summary>All tasks that can be called for, and some that could be when they last moved.</summary>
    private readonly SortedSet<int> _candidates;

    public CallOrder(CrewState crew)
    {
        (_crew, _rank) = (crew, UpwardRanks(crew.Tasks));
        _candidates = new SortedSet<int>(crew.In(TaskPhase.Open), Comparer<int>.Create(Compare));
        crew.Follow(OnMoved);
    }

    /// <summary>The task to call for next; null if there is none.</summary>
    /// <param name="isPutOff">Whether a task waits until it is announced again, which moves it.</param>
    public int? First(Predicate<int> isPutOff)
    {
        while (_candidates.Count > 0)
        {
            int task = _candidates.Min;
            if (_crew[task].Phase == TaskPhase.Open && !isPutOff(task) && IsDue(task))
            {
                return task;
            }

            _candidates.Remove(task);
        }

        return null;
    }

    private bool IsDue(int task) => _crew.HasPlacedInputs(task)
        && !(_crew.Tasks.AreCalledLate && _crew.InputsOf(task).Any(input => _crew[input.Task].Phase == TaskPhase.Held));

    private void OnMoved(int task) => _candidates.UnionWith(_crew[task].Phase == TaskPhase.Open
        ? [task]
        : _crew.SuccessorsOf(task).Where(successor => _crew[successor].Phase == TaskPhase.Open));

    private int Compare(int task, int other)
    {
        CrewTasks tasks = _crew.Tasks;
        AllocationTask a = tasks[task], b = tasks[other];
        return a.Priority != b.Priority ? b.Priority.CompareTo(a.Priority)
            : tasks.Plan.Whole.Objective.Tardiness > 0 && a.Due != b.Due ? a.Due.CompareTo(b.Due)
            : (_rank[tasks.WholeOf(other)], task).CompareTo((_rank[tasks.WholeOf(task)], other));
    }

    private static double[] UpwardRanks(CrewTasks tasks)
    {
        double[] rank = new double[tasks.Plan.Whole.Tasks.Count];
        foreach (int task in tasks.SuccessorsFirst)
        {
            rank[task] = tasks.Abilities.MeanMicros(task)
                + tasks.SuccessorsOf(task).Select(s => rank[s]).DefaultIfEmpty(0).Max();
        }

        return rank;
    }
}
