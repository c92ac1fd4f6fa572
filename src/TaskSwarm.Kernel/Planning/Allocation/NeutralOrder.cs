using TaskSwarm.Kernel.Random;

namespace TaskSwarm.Kernel.Allocation;

/// <summary>
/// The tasks and agents of a problem, sorted by what they are. Rules break ties by index, and an index is the position
/// in a file; in this order, the position decides only between tasks or agents that look alike.
/// </summary>
/// <remarks>
/// Tasks go by priority, release and due time; then each follows the one from which the way or set-up is shortest; then
/// they go as in <see cref="TaskOrder"/>. Agents go by speed, and specialists come before those that can do more.
/// </remarks>
internal sealed class NeutralOrder
{
    /// <summary>Among how many tasks the nearest is sought, so that the time does not grow with their square.</summary>
    private const int MaxCompared = 200;

    private readonly AllocationProblem _problem;
    private readonly Totals[] _ofAgent;
    private readonly Totals[] _ofTask;
    private readonly int[] _agents;
    private readonly int[] _tasks;

    /// <param name="problem">The problem.</param>
    /// <param name="keepsOrder">Whether the order stays, except that the cheaper agent and the one with fewer skills
    /// come first.</param>
    public NeutralOrder(AllocationProblem problem, bool keepsOrder = false)
    {
        _problem = problem;
        _ofAgent = new Totals[problem.Agents.Count];
        _ofTask = new Totals[problem.Tasks.Count];
        AddUpPairs();
        _agents = keepsOrder ? CheaperAgentsFirst() : SortAgents();
        _tasks = keepsOrder ? [.. Enumerable.Range(0, _ofTask.Length)] : SortTasks();
    }

    /// <summary>Every task once, as indices into <see cref="AllocationProblem.Tasks"/>.</summary>
    public IReadOnlyList<int> Tasks => _tasks;

    /// <summary>Every agent once, as indices into <see cref="AllocationProblem.Agents"/>.</summary>
    public IReadOnlyList<int> Agents => _agents;

    /// <summary>Lets a strategy plan the sorted problem. The answer has the indices of the original one.</summary>
    public Assignment Allocate(IAllocator allocator, RandomStream random)
    {
        Assignment answer = allocator.CallAllocate(Sorted(), random);
        var placements = new TaskPlacement[_tasks.Length];
        for (int at = 0; at < _tasks.Length; at++)
        {
            TaskPlacement placement = answer.Placements[at];
            placements[_tasks[at]] = placement.IsPlaced
                ? placement with { Agents = [.. placement.Agents.Select(agent => _agents[agent]).Order()] }
                : placement;
        }

        return answer with { Placements = placements };
    }

    private void AddUpPairs()
    {
        for (int agent = 0; agent < _ofAgent.Length; agent++)
        {
            for (int task = 0; task < _ofTask.Length; task++)
            {
                if (_problem.CanDo(agent, task))
                {
                    double micros = _problem.Duration[agent, task];
                    double cost = _problem.Cost[agent, task];
                    double need = _problem.Need[agent, task];
                    _ofAgent[agent] = _ofAgent[agent].With(micros, cost, need);
                    _ofTask[task] = _ofTask[task].With(micros, cost, need);
                }
            }
        }
    }

    private int[] SortAgents()
    {
        IReadOnlyList<AllocationAgent> agents = _problem.Agents;
        return
        [
            .. Enumerable.Range(0, agents.Count)
                .OrderBy(a => (-agents[a].Speed, _ofAgent[a].Pairs, _ofAgent[a].MeanMicros, _ofAgent[a].MeanCost))
                .ThenByDescending(a => (agents[a].Slots, agents[a].BytesPerSecond, agents[a].Budget, agents[a].Memory))
                .ThenBy(a => (agents[a].Skills, agents[a].Place.X, agents[a].Place.Y)),
        ];
    }

    private int[] CheaperAgentsFirst() =>
    [
        .. Enumerable.Range(0, _ofAgent.Length)
            .OrderBy(a => (_ofAgent[a].MeanCost, ulong.PopCount(_problem.Agents[a].Skills))),
    ];

    private int[] SortTasks()
    {
        IReadOnlyList<AllocationTask> tasks = _problem.Tasks;
        double[] keys = TaskOrder.KeysOf(_problem, Array.ConvertAll(_ofTask, static totals => totals.MeanMicros));
        int[] order =
        [
            .. Enumerable.Range(0, tasks.Count)
                .OrderBy(t => (UrgencyOf(t), keys[t], -_ofTask[t].MeanMicros, _ofTask[t].Pairs))
                .ThenByDescending(t => (tasks[t].Weight, tasks[t].Value, tasks[t].Decay, tasks[t].Slots))
                .ThenByDescending(t => (_ofTask[t].MeanNeed, _ofTask[t].MeanCost, tasks[t].Memory))
                .ThenBy(t => (tasks[t].Skills, tasks[t].Place?.X, tasks[t].Place?.Y)),
        ];
        if (_problem.HasTravel)
        {
            ChainNeighbours(order);
        }

        return order;
    }

    private (int Priority, long Release, long Due, long Deadline, long LatestStart) UrgencyOf(int task)
    {
        AllocationTask t = _problem.Tasks[task];
        return (-t.Priority, t.Release.Micros, t.Due.Micros, t.Deadline.Micros, t.LatestStart.Micros);
    }

    /// <summary>Orders equally urgent tasks by the rule of the nearest neighbour.</summary>
    private void ChainNeighbours(int[] order)
    {
        int[] travellers = new int[order.Length];
        foreach (int task in order)
        {
            travellers[task] = _agents.FirstOrDefault(agent => _problem.CanDo(agent, task), -1);
        }

        for (int at = 0; at < order.Length; at++)
        {
            int previous = at == 0 ? -1 : order[at - 1];
            int end = Math.Min(order.Length, at + MaxCompared);
            int nearest = at;
            long shortest = long.MaxValue;
            for (int other = at; other < end && UrgencyOf(order[other]) == UrgencyOf(order[at]); other++)
            {
                int agent = travellers[order[other]];
                long way = agent < 0 ? long.MaxValue : _problem.TravelMicros(agent, previous, order[other]);
                if (way < shortest)
                {
                    nearest = other;
                    shortest = way;
                }
            }

            int next = order[nearest];
            Array.Copy(order, at, order, at + 1, nearest - at);
            order[at] = next;
        }
    }

    /// <summary>The problem with its agents and tasks in this order.</summary>
    public AllocationProblem Sorted()
    {
        int[] agentAt = PositionsIn(_agents);
        int[] taskAt = PositionsIn(_tasks);
        return new AllocationProblem
        {
            Now = _problem.Now,
            Agents = [.. _agents.Select(agent => _problem.Agents[agent])],
            Tasks = [.. _tasks.Select(Renumbered)],
            Duration = _problem.Duration.InOrder(_agents, _tasks),
            Cost = _problem.Cost.InOrder(_agents, _tasks),
            Need = _problem.Need.InOrder(_agents, _tasks),
            Objective = _problem.Objective,
            Latencies = _problem.Latencies,
            Travel = _problem.Travel is { } travel
                ? (agent, from, to) => travel(_agents[agent], Find(_tasks, from), Find(_tasks, to))
                : null,
        };

        // Ids stay in their positions, since round robin, an arm of the adaptive strategy, counts by them.
        AllocationTask Renumbered(int task, int at)
        {
            AllocationTask t = _problem.Tasks[task];
            return t with
            {
                Id = _problem.Tasks[at].Id,
                Holder = Find(agentAt, t.Holder),
                Inputs = [.. t.Inputs.Select(input => input with { Task = taskAt[input.Task] })],
                KnownInputs = [.. t.KnownInputs.Select(input => input with { Agent = Find(agentAt, input.Agent) })],
            };
        }
    }

    /// <summary>Translates an index; -1, which stands for none, stays.</summary>
    private static int Find(int[] indices, int index) => index < 0 ? index : indices[index];

    private static int[] PositionsIn(int[] order)
    {
        int[] positions = new int[order.Length];
        for (int at = 0; at < order.Length; at++)
        {
            positions[order[at]] = at;
        }

        return positions;
    }

    /// <summary>Sums over the feasible pairs of one agent, or of one task.</summary>
    private readonly record struct Totals(int Pairs, double Micros, double Cost, double Need)
    {
        public double MeanMicros => Micros / Math.Max(1, Pairs);

        public double MeanCost => Cost / Math.Max(1, Pairs);

        public double MeanNeed => Need / Math.Max(1, Pairs);

        public Totals With(double micros, double cost, double need) =>
            new(Pairs + 1, Micros + micros, Cost + cost, Need + need);
    }
}
