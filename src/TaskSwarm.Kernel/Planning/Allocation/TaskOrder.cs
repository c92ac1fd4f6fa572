namespace TaskSwarm.Kernel.Allocation;

/// <summary>Priority order for strategies that allocate one task after another: predecessors first; then higher
/// priority, which a task inherits from its successors; then by objective. Tardiness: least slack first (latest start
/// that keeps all successors in time). Makespan, and all problems with precedence: highest upward rank first, the
/// longest path to the end with mean durations and transfers (Topcuoglu, Hariri and Wu, IEEE TPDS 13(3), 2002).
/// Response: shortest first.</summary>
internal static class TaskOrder
{
    /// <summary>Every task once, as indices into <see cref="AllocationProblem.Tasks"/>.</summary>
    public static IReadOnlyList<int> Of(AllocationProblem problem) => Sort(problem).Order;

    /// <summary>Ranks the tasks by urgency, from 1; the highest rank is the most urgent. Tasks of equal priority share
    /// a rank if their sort keys differ by at most the tolerance in microseconds, so that task indices do not break the
    /// tie.</summary>
    internal static int[] UrgenciesOf(AllocationProblem problem, double tolerance)
    {
        (List<int> order, int[] priorities, double[] keys) = Sort(problem);
        int[] urgencies = new int[order.Count];
        int first = 0;
        for (int at = 0; at < order.Count; at++)
        {
            int task = order[at];
            int leader = order[first];

            // The equality test is for infinite keys, which tasks without a due time have.
            bool isClose = keys[task] == keys[leader] || Math.Abs(keys[task] - keys[leader]) <= tolerance;
            if (!isClose || priorities[task] != priorities[leader])
            {
                first = at;
            }

            urgencies[task] = order.Count - first;
        }

        return urgencies;
    }

    /// <summary>The sort keys that order tasks of equal priority, lowest first, given the tasks' mean durations in
    /// microseconds.</summary>
    internal static double[] KeysOf(AllocationProblem problem, double[] mean)
    {
        ILookup<int, int> consumers = Successors(problem.Tasks.Select(task => task.Inputs));
        return Keys(problem, mean, consumers, ReverseOrder(problem, consumers));
    }

    internal static ILookup<int, int> Successors(IEnumerable<IReadOnlyList<TaskInput>> inputs) =>
        inputs.SelectMany((own, t) => own.Select(i => (i.Task, By: t))).ToLookup(edge => edge.Task, edge => edge.By);

    /// <summary>Mean duration in microseconds over the agents that can do the task; 0 if none can.</summary>
    public static double MeanDuration(AllocationProblem problem, int task)
    {
        double sum = 0;
        int able = 0;
        for (int a = 0; a < problem.Agents.Count; a++)
        {
            if (problem.CanDo(a, task))
            {
                sum += problem.Duration[a, task];
                able++;
            }
        }

        return able == 0 ? 0 : sum / able;
    }

    private static (List<int> Order, int[] Priorities, double[] Keys) Sort(AllocationProblem problem)
    {
        int count = problem.Tasks.Count;
        double[] mean = [.. Enumerable.Range(0, count).Select(t => MeanDuration(problem, t))];
        ILookup<int, int> consumers = Successors(problem.Tasks.Select(task => task.Inputs));
        List<int> backwards = ReverseOrder(problem, consumers);
        double[] keys = Keys(problem, mean, consumers, backwards);
        int[] priorities = new int[count];
        foreach (int task in backwards)
        {
            priorities[task] = consumers[task].Select(t => priorities[t]).Append(problem.Tasks[task].Priority).Max();
        }

        return (TopologicalOrder.Of(count, t => consumers[t], t => (-priorities[t], keys[t])), priorities, keys);
    }

    private static List<int> ReverseOrder(AllocationProblem problem, ILookup<int, int> consumers)
    {
        List<int> order = TopologicalOrder.Of(problem.Tasks.Count, t => consumers[t]);
        if (order.Count < problem.Tasks.Count)
        {
            throw new ArgumentException("The inputs of the tasks form a cycle.", nameof(problem));
        }

        order.Reverse();
        return order;
    }

    private static double[] Keys(
        AllocationProblem problem, double[] mean, ILookup<int, int> consumers, IEnumerable<int> backwards)
    {
        int count = mean.Length;
        double slowness = MeanMicrosPerByte(problem);
        bool isTardy = problem.Objective.Tardiness > 0;
        bool isShort = problem.Objective is { Makespan: 0, Response: > 0 } && !problem.HasPrecedence;
        double[] key = new double[count];
        foreach (int task in backwards)
        {
            double rank = 0;
            double slack = problem.Tasks[task].Due == Time.SimTime.Never
                ? double.PositiveInfinity
                : problem.Tasks[task].Due.Micros;
            foreach (int consumer in consumers[task])
            {
                double carried = problem.Tasks[consumer].Inputs.Where(i => i.Task == task).Sum(i => i.Bytes) * slowness;
                rank = Math.Max(rank, carried - key[consumer]);
                slack = Math.Min(slack, key[consumer] - carried);
            }

            if (isTardy)
            {
                key[task] = slack - mean[task];
            }
            else if (isShort)
            {
                key[task] = mean[task];
            }
            else
            {
                key[task] = -(rank + mean[task]);
            }
        }

        return key;
    }

    // Mean microseconds per byte; transfers within one agent are excluded, as in HEFT.
    private static double MeanMicrosPerByte(AllocationProblem problem) =>
        problem.Agents.Count == 0 ? 0 : problem.Agents.Sum(agent => 1e6 / agent.BytesPerSecond) / problem.Agents.Count;
}
