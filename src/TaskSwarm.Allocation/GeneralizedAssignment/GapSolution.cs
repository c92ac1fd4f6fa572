using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Allocation.GeneralizedAssignment;

/// <summary>An assignment of a <see cref="GapModel"/> within all budgets, and its local search.</summary>
internal sealed class GapSolution
{
    // Limit on placements tried in one local search: about a second. Only problems of 100,000 pairs or more reach it.
    private const long MaxTries = 100_000_000;

    private readonly GapModel _model;
    private readonly double[] _room;
    private readonly int[] _places;
    private long _until;

    public GapSolution(GapModel model)
    {
        _model = model;
        Agent = [.. Enumerable.Repeat(model.Nobody, model.Tasks)];
        _room = [.. model.Budget];
        _places = [.. model.MaxTasks];
        _places[model.Nobody] -= model.Tasks;
        Value = model.Tasks * model.Problem.Objective.Unplaced;
    }

    /// <summary>Assigns each task to the given agent if its budget suffices; the others, and those with -1, stay
    /// unassigned.</summary>
    public GapSolution(GapModel model, IReadOnlyList<int> agents)
        : this(model)
    {
        for (int t = 0; t < agents.Count; t++)
        {
            if (agents[t] >= 0 && Fits(t, agents[t]))
            {
                Move(t, agents[t]);
            }
        }
    }

    public GapSolution(GapSolution other)
    {
        _model = other._model;
        Value = other.Value;
        Effort = other.Effort;
        Agent = [.. other.Agent];
        _room = [.. other._room];
        _places = [.. other._places];
    }

    public int[] Agent { get; }

    public double Value { get; private set; }

    /// <summary>Placements tried.</summary>
    public long Effort { get; private set; }

    public double CostOf(int task, int agent) => _model.Cost[(task * _model.Agents) + agent];

    public double NeedOf(int task, int agent) => _model.Need[(task * _model.Agents) + agent];

    public double RoomOf(int agent) => _room[agent];

    public bool Fits(int task, int agent) => CostOf(task, agent) < GapModel.Forbidden
        && NeedOf(task, agent) <= _room[agent] && _places[agent] > 0;

    public void Move(int task, int agent)
    {
        int from = Agent[task];
        Value += CostOf(task, agent) - CostOf(task, from);
        _room[from] += NeedOf(task, from);
        _room[agent] -= NeedOf(task, agent);
        _places[from]++;
        _places[agent]--;
        Agent[task] = agent;
    }

    /// <summary>Whether a task fits on the agent of another task once that one is removed.</summary>
    public bool CanReplace(int task, int other) => CostOf(task, Agent[other]) < GapModel.Forbidden
        && NeedOf(task, Agent[other]) <= _room[Agent[other]] + NeedOf(other, Agent[other]);

    public bool CanSwap(int one, int other) =>
        Agent[one] != Agent[other] && CanReplace(one, other) && CanReplace(other, one);

    /// <summary>The change in cost if two tasks swap agents; negative if it falls.</summary>
    public double SwapGain(int one, int other) => GainOf(one, Agent[other], other, Agent[one]);

    public void Swap(int one, int other)
    {
        int a = Agent[one];
        int b = Agent[other];
        Move(one, b);
        Move(other, a);
    }

    /// <summary>Assigns a task to the agent with the lowest sum of cost and priced budget use.</summary>
    public void Settle(int task)
    {
        int best = _model.Nobody;
        double least = double.PositiveInfinity;
        for (int a = 0; a < _model.Nobody; a++)
        {
            Effort++;
            double priced = CostOf(task, a) + (_model.Price[a] * NeedOf(task, a));
            if (priced < least && Fits(task, a))
            {
                (best, least) = (a, priced);
            }
        }

        Move(task, best);
    }

    /// <summary>Recomputes the cost, since incremental updates accumulate rounding errors.</summary>
    public void Recompute() => Value = Agent.Select((agent, task) => CostOf(task, agent)).Sum();

    public void SettleRest(IEnumerable<int> tasks)
    {
        foreach (int task in tasks.Where(t => Agent[t] == _model.Nobody))
        {
            Settle(task);
        }
    }

    /// <summary>Local search by shifts, swaps and ejections, until no move lowers the cost, or about so many
    /// placements have been tried.</summary>
    public void Improve(long tries = MaxTries)
    {
        _until = Effort + tries;
        while (Effort < _until && (TryShifts() || TrySwaps() || TryEjections()))
        {
            ReactionCancellation.ThrowIfRequested();
        }
    }

    public Assignment ToAssignment(IEnumerable<int> order, long effort)
    {
        var timetable = new Timetable(_model.Problem);
        foreach (int task in order.Where(t => Agent[t] != _model.Nobody))
        {
            timetable.PlaceIfFeasible(task, Agent[task]);
        }

        return timetable.ToAssignment(effort);
    }

    // The penalty of an unassigned task is so large that costs of the same agent must cancel out first; otherwise
    // rounding would make swaps of identical tasks look like improvements, without end.
    private double GainOf(int one, int toOne, int other, int toOther) =>
        CostOf(one, toOne) - CostOf(other, Agent[other]) + (CostOf(other, toOther) - CostOf(one, Agent[one]));

    private bool TryShifts()
    {
        bool any = false;
        for (int t = 0; t < Agent.Length && Effort < _until; t++)
        {
            for (int a = 0; a < _model.Agents; a++)
            {
                Effort++;
                if (CostOf(t, a) - CostOf(t, Agent[t]) < _model.Gain && Fits(t, a))
                {
                    Move(t, a);
                    any = true;
                }
            }
        }

        return any;
    }

    private bool TrySwaps()
    {
        bool any = false;
        for (int t = 0; t < Agent.Length && Effort < _until; t++)
        {
            for (int u = t + 1; u < Agent.Length; u++)
            {
                Effort++;
                if (SwapGain(t, u) < _model.Gain && CanSwap(t, u))
                {
                    Swap(t, u);
                    any = true;
                }
            }
        }

        return any;
    }

    private bool TryEjections()
    {
        for (int t = 0; t < Agent.Length && Effort < _until; t++)
        {
            for (int a = 0; a < _model.Nobody; a++)
            {
                if (CostOf(t, a) - CostOf(t, Agent[t]) < _model.Gain && TryEject(t, a))
                {
                    return true;
                }
            }
        }

        return false;
    }

    // Ejection: a task replaces another, which moves to a third agent or to the first task's former agent.
    private bool TryEject(int task, int agent)
    {
        for (int u = 0; u < Agent.Length; u++)
        {
            if (Agent[u] != agent || !CanReplace(task, u))
            {
                continue;
            }

            for (int a = 0; a < _model.Agents; a++)
            {
                Effort++;
                if (a != agent && GainOf(task, agent, u, a) < _model.Gain && (a == Agent[task]
                    ? CanSwap(task, u)
                    : Fits(u, a)))
                {
                    Move(u, a);
                    Move(task, agent);
                    return true;
                }
            }
        }

        return false;
    }
}
