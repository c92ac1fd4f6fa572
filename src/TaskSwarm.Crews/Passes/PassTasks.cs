using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Crews.Passes;

/// <summary>A worker that may bid for a task.</summary>
/// <param name="Agent">Its index in the plan.</param>
/// <param name="Ready">When the award, and the inputs from outside the session, reach it.</param>
/// <param name="Premium">What the dispatcher adds to its bids: for ties, for tasks that are yet to arrive, and for
/// handing the task over.</param>
internal readonly record struct Invitee(int Agent, SimTime Ready, double Premium);

/// <summary>A task on offer in a session.</summary>
internal sealed class PassTask
{
    /// <summary>Its number in the crew.</summary>
    public required int Number { get; init; }

    /// <summary>The number of parts into which its task was split.</summary>
    public required int Parts { get; init; }

    /// <summary>Its inputs from other tasks on offer, by their indices in the session.</summary>
    public required TaskInput[] Inputs { get; init; }

    /// <summary>Its other inputs that cross shared links, each with the time from which it can be sent.</summary>
    public required InputSource[] Downloads { get; init; }

    /// <summary>Ascending; empty for an open task.</summary>
    public required int[] Holders { get; init; }

    /// <summary>Ascending by agent.</summary>
    public required Invitee[] Candidates { get; init; }

    /// <summary>The indices of the tasks that need its output.</summary>
    public List<int> Successors { get; } = [];

    /// <summary>Whether a pass that leaves it out is void.</summary>
    public bool MustStay { get; set; }

    /// <summary>The latest end that its reservation allows, in seconds.</summary>
    public double LatestEnd { get; set; } = double.PositiveInfinity;

    /// <summary>The index of an agent in <see cref="Candidates"/>.</summary>
    public int IndexOf(int agent) => Array.FindIndex(Candidates, candidate => candidate.Agent == agent);
}

/// <summary>What the dispatcher knows of the tasks and workers of a session. A task is an index into it, and these
/// follow the present order of the queues.</summary>
internal sealed class PassTasks(CrewState crew)
{
    private PassTask[] _tasks = [];

    public int Count => _tasks.Length;

    public int Agents => crew.Agents;

    public CrewTaskTable Table => crew.Tasks;

    public AllocationObjective Weights => crew.Plan.Whole.Objective;

    /// <summary>The answers to the opening, by agent.</summary>
    public SortedDictionary<int, PassesOpened> Workers { get; } = [];

    /// <summary>The times of the present session, or of the last.</summary>
    public PassSchedule Schedule { get; set; } = new(default, default, 0, default, 0);

    /// <summary>Null if the tasks use no shared link.</summary>
    public BusyLinks? Links { get; private set; }

    /// <summary>Groups of tasks that cost the same in any order, each from the oldest to the newest; empty if it does
    /// not matter which task waits.</summary>
    public int[][] Equal { get; private set; } = [];

    public PassTask this[int task] => _tasks[task];

    /// <summary>Forgets the session, so that snapshots do not carry it.</summary>
    public void Clear()
    {
        _tasks = [];
        Equal = [];
        Links = null;
        Workers.Clear();
    }

    /// <summary>Sets the tasks by their numbers, once the workers have answered the opening.</summary>
    public void Offer(IReadOnlyList<int> numbers)
    {
        int[] ordered = [.. numbers.OrderBy(task => (crew[task].Phase == TaskPhase.Open, crew[task].Order))];
        var indices = ordered.Index().ToDictionary(static task => task.Item, static task => task.Index);
        int[] agents = [.. Workers.Keys];
        _tasks = [.. ordered.Select(number => TaskOf(number, indices, agents))];
        for (int task = 0; task < Count; task++)
        {
            foreach (TaskInput input in _tasks[task].Inputs)
            {
                _tasks[input.Task].Successors.Add(task);
            }
        }

        Equal = [.. FindEqual()];
        bool Transfers(PassTask task) => task.Downloads.Length > 0 || task.Inputs.Any(static input => input.Bytes > 0);
        Links = crew.Plan.SharesLinks && _tasks.Any(Transfers) ? BusyLinks.Of(crew, _tasks) : null;
    }

    /// <summary>All tasks by ascending keys, as far as their inputs allow.</summary>
    public int[] InOrderOf(double[] keys) =>
        [.. TopologicalOrder.Of(Count, task => _tasks[task].Successors, task => keys[task])];

    /// <summary>Notes what every pass must keep of the present plan: its tasks, unless they are optional, and their
    /// reservations. No task is left undone for the sake of a reservation.</summary>
    public void KeepTo(Pass present)
    {
        for (int task = 0; task < Count; task++)
        {
            _tasks[task].MustStay = present.IsPlaced(task) && !Weights.HasOptionalTasks();
        }

        if (!Table.Reservations.AreMade || !Enumerable.Range(0, Count).All(present.IsPlaced))
        {
            return;
        }

        ILookup<int, WaitingTask> waits =
            Workers.Values.SelectMany(static worker => worker.Waits).ToLookup(static wait => wait.Task);
        double[] latest = Table.Reservations.LatestEndsOf(
            [.. _tasks.Select((task, at) => (task.Number, present.EndOf(at)))],
            number => waits[number].Cast<WaitingTask?>().FirstOrDefault());
        for (int task = 0; task < Count; task++)
        {
            _tasks[task].LatestEnd = latest[task];
        }
    }

    private PassTask TaskOf(int number, Dictionary<int, int> indices, int[] agents)
    {
        int[] holders = crew[number].Phase == TaskPhase.Held ? [.. crew[number].Team.Order()] : [];
        TaskInput[] inputs =
        [
            .. crew.InputsOf(number).Where(input => indices.ContainsKey(input.Task))
                .Select(input => new TaskInput(indices[input.Task], input.Bytes)),
        ];
        Predicate<int> isOutside = maker => !indices.ContainsKey(maker);
        bool hasOutside = crew.InputsOf(number).Any(input => isOutside(input.Task));
        (SimTime now, SimTime handedOver) = (Schedule.From, Schedule.HandedOver);
        Invitee CandidateOf(int agent)
        {
            bool moves = !holders.Contains(agent);
            SimTime inputsAt = hasOutside ? crew.InputsAt(number, agent, moves ? handedOver : now, isOutside) : now;
            bool isHandedOver = moves && holders.Length > 0 && handedOver > crew.Plan.Opening;
            return new Invitee(
                agent, SimTime.Max(inputsAt, handedOver),
                crew.PremiumOf(agent, number, now, Workers.Count, isHandedOver ? Schedule.Arrival : default));
        }

        IEnumerable<int> able = agents.Where(agent => holders.Contains(agent) || Table.CanDo(agent, number));
        return new PassTask
        {
            Number = number,
            Parts = crew.PartCountOf(number),
            Inputs = inputs,
            Downloads = [.. crew.Plan.SharesLinks ? DownloadsOf(number, isOutside) : []],
            Holders = holders,
            Candidates = [.. able.Select(CandidateOf)],
        };
    }

    private IEnumerable<InputSource> DownloadsOf(int number, Predicate<int> isOutside) =>
        from input in crew.InputsOf(number)
        where input.Bytes > 0 && isOutside(input.Task)
        let source = crew.SourceOf(input.Task, input.Bytes)
        where source.Agent >= 0
        let isDone = crew[input.Task].Phase == TaskPhase.Done
        select isDone ? source with { Expected = Schedule.HandedOver } : source;

    private IEnumerable<int[]> FindEqual() =>
        from task in Enumerable.Range(0, Table.Reservations.AreMade && !Table.HasTravel ? Count : 0)
        let number = _tasks[task].Number
        let declared = Table[number]
        where declared.Inputs.Count == 0 && declared.Release <= Schedule.HandedOver && !Table.HasWindow(number)
        orderby Table.Reservations.ArrivalOf(number), task
        group task by (
            crew.MeanSecondsOf(number), Table.Objective.TailOf(number), Table.Objective.DueOf(number), declared.Slots,
            declared.Memory, declared.Priority) into equal
        where equal.Count() > 1
        select equal.ToArray();
}
