using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Random;

namespace TaskSwarm.Crews.Protocols;

/// <summary>
/// The moves of a <see cref="QueueLocalSearch"/> that change the members of coalitions. Every team that they form
/// covers all skills of its task and has no redundant member.
/// </summary>
internal sealed class CoalitionSearchMoves(AllocationProblem problem, RandomStream random)
{
    private readonly int[]?[] _able = new int[problem.Tasks.Count][];

    /// <summary>
    /// Adds a random agent to a task's team, removes a random member, and covers any missing skills with other agents.
    /// </summary>
    /// <returns>Whether the team has changed.</returns>
    public bool Recruit(QueuePlan plan, int task)
    {
        int[] able = AbleFor(task);
        if (able.Length == 0)
        {
            return false;
        }

        int newcomer = able[random.NextInt(able.Length)];
        IReadOnlyList<int> present = plan.Teams[task];
        if (present.Contains(newcomer))
        {
            return false;
        }

        // One member leaves even if it takes several others to replace it.
        int leaver = present.Count > 0 ? present[random.NextInt(present.Count)] : -1;
        int first = random.NextInt(able.Length);
        IEnumerable<int> others = able.Skip(first).Concat(able.Take(first));
        IEnumerable<int> candidates = present.Concat(others).Where(agent => agent != leaver);
        return Form(plan, task, candidates.Prepend(newcomer).Append(leaver).Where(agent => agent >= 0));
    }

    /// <summary>Swaps two agents in all teams from a position in the order onwards, where skills allow.</summary>
    /// <returns>Whether a team has changed.</returns>
    public bool ExchangeRest(QueuePlan plan, int at)
    {
        IReadOnlyList<int> team = plan.Teams[plan.Order[at]];
        if (team.Count == 0)
        {
            return false;
        }

        int one = team[random.NextInt(team.Count)];
        int other = random.NextInt(problem.Agents.Count);
        bool hasChanged = false;
        foreach (int task in plan.Order.AsSpan(at))
        {
            IReadOnlyList<int> members = plan.Teams[task];
            bool hasOne = members.Contains(one);
            int leaver = hasOne ? one : other;
            int newcomer = hasOne ? other : one;
            if (hasOne != members.Contains(other) && problem.CanDo(newcomer, task))
            {
                hasChanged |= Form(plan, task, members.Where(agent => agent != leaver).Prepend(newcomer));
            }
        }

        return hasChanged;
    }

    /// <summary>
    /// Forms a task's team from the first candidates that together cover its skills; false if they cannot.
    /// </summary>
    private bool Form(QueuePlan plan, int task, IEnumerable<int> candidates)
    {
        if (problem.TeamOf(task, candidates) is not { } members)
        {
            return false;
        }

        members.Sort();
        plan.Teams[task] = members;
        return true;
    }

    private int[] AbleFor(int task) => _able[task] ??= FindAble(task);

    private int[] FindAble(int task) =>
        [.. Enumerable.Range(0, problem.Agents.Count).Where(agent => problem.CanDo(agent, task))];
}
