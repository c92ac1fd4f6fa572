using TaskSwarm.Kernel.Allocation;

namespace TaskSwarm.Allocation.Scheduling;

/// <summary>Builds a schedule task by task on a <see cref="Timetable"/>, counts the placements tried, and finally
/// places remaining tasks that still fit.</summary>
internal sealed class ScheduleBuilder(AllocationProblem problem)
{
    public Timetable Timetable { get; } = new(problem);

    /// <summary>Placements tried so far.</summary>
    public long Effort { get; private set; }

    /// <summary>Whether to leave a task unplaced if its cheapest placement costs more than the penalty.</summary>
    public bool LeavesLosses { get; init; }

    public IReadOnlyList<int> Agents { get; } = [.. Enumerable.Range(0, problem.Agents.Count)];

    /// <summary>The earliest start of a task on an agent; see
    /// <see cref="Timetable.EarliestStart(int, int, bool)"/>.</summary>
    public long StartOn(int task, int agent, bool mayInsert = false)
    {
        Effort++;
        return Timetable.EarliestStart(task, agent, mayInsert);
    }

    /// <summary>Places a task on an agent if feasible; a coalition task only if the agent has all its skills.</summary>
    public bool TryPlace(int task, int agent, bool mayInsert = false)
    {
        long start = StartOn(task, agent, mayInsert);
        bool hasSkills = problem.Tasks[task].Demand.Less(problem.Agents[agent].Skills).IsMet;
        return hasSkills && Timetable.TryPlace(task, agent, start);
    }

    /// <summary>
    /// Places a task on the first feasible agent in an order of preference; a coalition task on the first agents that
    /// together have all its skills.
    /// </summary>
    public bool TryPlaceFirst(int task, IEnumerable<int> preference, bool mayInsert = false)
    {
        if (problem.Tasks[task].IsCoalition)
        {
            return TryPlaceCoalition(task, preference);
        }

        foreach (int agent in preference)
        {
            if (TryPlace(task, agent, mayInsert))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Places a task where it adds least to the objective; ties by end, then agent index.</summary>
    public bool TryPlaceBest(int task, bool mayInsert = false) => TryPlaceWhereLeast(
        task,
        (agent, start) => (
            Bid: PlacementBid.Of(problem, task, agent, start, Timetable.LoadOf(agent)) + DetourCost(task, agent),
            End: EndOf(task, agent, start)),
        mayInsert,
        least => !LeavesLosses || least.Bid <= problem.Objective.Unplaced);

    /// <summary>Places a task on the agent with the lowest key; ties by agent index. Coalitions are formed from the
    /// agents that finish first.</summary>
    /// <param name="task">A task whose predecessors have been placed.</param>
    /// <param name="key">The key, from an agent and its earliest start.</param>
    /// <param name="mayInsert">Whether idle gaps may be used.</param>
    /// <param name="accepts">Whether the lowest key is acceptable; null accepts any.</param>
    public bool TryPlaceWhereLeast<TKey>(
        int task, Func<int, long, TKey> key, bool mayInsert = false, Predicate<TKey>? accepts = null)
    {
        if (problem.Tasks[task].IsCoalition)
        {
            return TryPlaceCoalition(task, Agents.Select(a => (Agent: a, Start: StartOn(task, a)))
                .Where(a => a.Start != Timetable.Impossible).OrderBy(a => EndOf(task, a.Agent, a.Start))
                .Select(a => a.Agent).ToList());
        }

        int best = -1;
        long at = 0;
        TKey? least = default;
        for (int agent = 0; agent < Agents.Count; agent++)
        {
            long start = StartOn(task, agent, mayInsert);
            if (start != Timetable.Impossible && key(agent, start) is var found
                && (best < 0 || Comparer<TKey>.Default.Compare(found, least) < 0))
            {
                best = agent;
                at = start;
                least = found;
            }
        }

        return best >= 0 && accepts?.Invoke(least!) != false && Timetable.TryPlace(task, best, at);
    }

    /// <summary>Places remaining tasks that still fit, and returns the assignment.</summary>
    public Assignment Finish()
    {
        int[] order = new PrecedenceGraph(problem).Order();
        bool travels = problem.HasTravel;
        bool placed = true;

        // After travelling, an agent may reach tasks that were out of reach before. Without travel one pass is enough.
        for (int pass = 0; placed && (pass == 0 || travels); pass++)
        {
            placed = false;
            foreach (int task in order)
            {
                placed |= !Timetable.IsPlaced(task) && TryPlaceBest(task);
            }
        }

        return Timetable.ToAssignment(Effort);
    }

    private bool TryPlaceCoalition(int task, IEnumerable<int> preference) =>
        problem.TeamOf(task, preference, agent => StartOn(task, agent) != Timetable.Impossible) is { } members
        && Timetable.TryPlace(task, members);

    private double DetourCost(int task, int agent) => LeavesLosses && problem.Objective.Distance > 0
        ? problem.Objective.Distance * Timetable.ScheduleOf(agent).DetourTo(task)
        : 0;

    private long EndOf(int task, int agent, long start) => start + (long)problem.Duration[agent, task];
}
