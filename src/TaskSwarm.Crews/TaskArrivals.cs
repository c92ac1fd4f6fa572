namespace TaskSwarm.Crews;

/// <summary>The tasks of the plan in the order in which the dispatcher learns of them.</summary>
/// <remarks>It is no part of the dispatcher's state: a new one passes the tasks that are known already once more.
/// </remarks>
internal sealed class TaskArrivals(CrewTasks tasks)
{
    private readonly int[] _order = [.. Enumerable.Range(0, tasks.Plan.Whole.Tasks.Count).OrderBy(tasks.KnownFrom)];
    private int _passed;

    /// <summary>Takes the tasks that have arrived since the last call, ascending.</summary>
    public int[] TakeUntil(SimTime now)
    {
        int first = _passed;
        while (_passed < _order.Length && tasks.KnownFrom(_order[_passed]) <= now)
        {
            _passed++;
        }

        return [.. _order[first.._passed].Order()];
    }

    /// <summary>When the next of some tasks arrives; <see cref="SimTime.Never"/> if none does.</summary>
    /// <param name="isAwaited">Selects the tasks; one that is not awaited never is again.</param>
    public SimTime Next(Predicate<int> isAwaited)
    {
        while (_passed < _order.Length && !isAwaited(_order[_passed]))
        {
            _passed++;
        }

        return _passed < _order.Length ? tasks.KnownFrom(_order[_passed]) : SimTime.Never;
    }
}
