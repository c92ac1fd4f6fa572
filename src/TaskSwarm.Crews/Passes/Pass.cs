using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Crews.Passes;

/// <summary>Who has a task in a pass, and by which bid.</summary>
/// <param name="Team">Indices into <see cref="PassTask.Candidates"/>, ascending; empty if it is left out.</param>
/// <param name="Pass">The pass in which that bid won; 0 for the present holders.</param>
/// <param name="Price">The bid, by the terms of that pass.</param>
/// <param name="RunnerUp">The agent with the next bid; -1 for none.</param>
/// <param name="NextPrice">That agent's bid.</param>
internal sealed record PassAward(int[] Team, int Pass = 0, double Price = 0, int RunnerUp = -1, double NextPrice = 0)
{
    public static PassAward LeftOut { get; } = new([]);
}

/// <summary>What a pass tries.</summary>
/// <param name="Order">The order of the calls, in which each task follows its inputs.</param>
/// <param name="Holdings">Null for a task that is auctioned. The holders of any other are only asked for new times.
/// </param>
/// <param name="Haste">The factor on the price of a later end.</param>
/// <param name="Rent">The price of a second that a task occupies an agent, which later tasks may need, as a multiple of
/// the price of a later end.</param>
/// <param name="Barred">An auctioned task, and the candidate that is not asked for it; or -1 twice.</param>
internal sealed record PassPlan(
    int[] Order, PassAward?[] Holdings, double Haste, double Rent, (int Task, int Candidate) Barred);

/// <summary>The provisional awards of one pass so far, and their price by the objective.</summary>
internal sealed class Pass
{
    private readonly PassTasks _tasks;
    private readonly PassLinks? _links;
    private readonly (SimTime Start, SimTime End)[] _times;
    private readonly bool[] _isSettled;

    /// <summary>By agent: when it is done and home, and its seconds of work.</summary>
    private readonly (SimTime Done, double Load)[] _agents;
    private double _sum;

    /// <summary>The position in the order of the first task that is not settled.</summary>
    private int _first;

    public Pass(PassTasks tasks, PassPlan plan, int number, int lane)
    {
        _tasks = tasks;
        Plan = plan;
        Number = number;
        Lane = lane;
        _links = tasks.Links is null ? null : new PassLinks(tasks);
        _times = new (SimTime, SimTime)[tasks.Count];
        _isSettled = new bool[tasks.Count];
        _agents = new (SimTime, double)[tasks.Agents];
        foreach ((int agent, PassesOpened worker) in tasks.Workers)
        {
            _agents[agent] = (worker.Done, worker.Load);
        }
    }

    public PassPlan Plan { get; }

    /// <summary>From 1. The first pass only asks for the times of the present plan.</summary>
    public int Number { get; }

    /// <inheritdoc cref="PassRequest.Lane"/>
    public int Lane { get; }

    public bool IsPresent => Number == 1;

    /// <summary>Whether it has broken a rule of <see cref="PassTasks.KeepTo"/>, so that it need not go on.</summary>
    public bool IsVoid { get; private set; }

    public bool IsOver => IsVoid || Unsettled.IsEmpty;

    /// <summary>The rest of the order, from the first task that is not settled.</summary>
    public ReadOnlySpan<int> Unsettled => Plan.Order.AsSpan(_first);

    /// <summary>Whether a task is placed or left out.</summary>
    public bool IsSettled(int task) => _isSettled[task];

    public bool IsPlaced(int task) => _isSettled[task] && Plan.Holdings[task]!.Team.Length > 0;

    public SimTime StartOf(int task) => _times[task].Start;

    public SimTime EndOf(int task) => _times[task].End;

    public double LoadOf(int agent) => _agents[agent].Load;

    /// <summary>The agents of a settled task, ascending.</summary>
    public int[] TeamOf(int task) => [.. Plan.Holdings[task]!.Team.Select(at => _tasks[task].Candidates[at].Agent)];

    /// <summary>The first agent of a settled task; -1 for none.</summary>
    public int LeaderOf(int task) => IsPlaced(task) ? _tasks[task].Candidates[Plan.Holdings[task]!.Team[0]].Agent : -1;

    /// <summary>When the inputs of a task, which must all be placed, reach a candidate.</summary>
    public SimTime ReadyAt(int task, in Invitee candidate)
    {
        SimTime ready = candidate.Ready;
        SimTime received = SimTime.Zero;
        for (int input = 0; input < InputCountOf(task); input++)
        {
            OutputCopy copy = CopyOf(task, input, candidate.Agent);
            SimTime arrival = IsOnSharedLink(copy)
                ? _links!.ArrivalOf(copy, ref received)
                : copy.Ready + new SimDuration(_tasks.Table.Plan.Whole.TransferMicros(copy.From, copy.To, copy.Bytes));
            ready = SimTime.Max(ready, arrival);
        }

        return ready;
    }

    /// <summary>Puts the inputs of a task on the shared links to an agent, unless they are there already.</summary>
    public void SendInputs(int task, int agent)
    {
        for (int input = 0; _links is not null && input < InputCountOf(task); input++)
        {
            if (CopyOf(task, input, agent) is var copy && IsOnSharedLink(copy))
            {
                _links.Reserve(copy);
            }
        }
    }

    /// <summary>Settles a task at common times; <see cref="Add"/> then follows for each member.</summary>
    public void Place(int task, PassAward holding, SimTime start, SimTime end)
    {
        PassTask placed = _tasks[task];
        CrewObjective objective = _tasks.Table.Objective;
        _times[task] = (start, end);
        _sum += objective.Of(placed.Number, end) - objective.WorthOf(placed.Number, placed.Parts, start)
            + (objective.EndWeight * (end - _tasks.Schedule.HandedOver).Seconds);
        IsVoid |= end.Seconds > placed.LatestEnd;
        Settle(task, holding);
    }

    /// <summary>Adds a member's part of a task that is placed.</summary>
    public void Add(int task, in Invitee member, in PassBid bid)
    {
        CrewTaskTable table = _tasks.Table;
        (SimTime start, SimTime end) = _times[task];
        int number = _tasks[task].Number;
        ref (SimTime Done, double Load) agent = ref _agents[member.Agent];
        agent.Done = bid.Done + (SimTime.Max(end, bid.End) - bid.End);
        agent.Load += table[number].LoadOf(table.WorkedOn(number, start, end)).Seconds;
        _sum += bid.Cost + member.Premium;
        SendInputs(task, member.Agent);
    }

    public void LeaveOut(int task)
    {
        _times[task] = (SimTime.Never, SimTime.Never);
        _sum += _tasks.Weights.Unplaced;
        IsVoid |= _tasks[task].MustStay;
        Settle(task, PassAward.LeftOut);
    }

    /// <summary>The objective of a pass that is over, by what the workers have stated; infinite if it is void.
    /// </summary>
    public double Price()
    {
        // The rules may have become known only after the tasks were settled.
        for (int task = 0; task < _times.Length && !IsVoid; task++)
        {
            IsVoid = IsPlaced(task) ? EndOf(task).Seconds > _tasks[task].LatestEnd : _tasks[task].MustStay;
        }

        var from = SimTime.Max(_tasks.Schedule.From, _tasks.Table.Plan.Opening);
        (double latest, double finishes, double busiest, double loads) = (0, 0, 0, 0);
        foreach (int agent in _tasks.Workers.Keys)
        {
            (double seconds, double load) = ((_agents[agent].Done - from).Seconds, _agents[agent].Load);
            (latest, finishes) = (Math.Max(latest, seconds), finishes + seconds);
            (busiest, loads) = (Math.Max(busiest, load), loads + load);
        }

        AllocationObjective weights = _tasks.Weights;
        return IsVoid
            ? double.PositiveInfinity
            : _sum + (weights.Makespan * latest) + (_tasks.Table.Objective.FinishWeight * finishes)
                + (weights.Imbalance * (busiest - (loads / _tasks.Workers.Count)));
    }

    private void Settle(int task, PassAward holding)
    {
        Plan.Holdings[task] = holding;
        _isSettled[task] = true;
        while (_first < _isSettled.Length && _isSettled[Plan.Order[_first]])
        {
            _first++;
        }
    }

    private int InputCountOf(int task) => _tasks[task].Downloads.Length + _tasks[task].Inputs.Length;

    private bool IsOnSharedLink(in OutputCopy copy) => _links is not null && copy.Bytes > 0 && copy.From != copy.To;

    /// <summary>Each member of a team has its output; the leader sends it to others.</summary>
    private OutputCopy CopyOf(int task, int index, int to)
    {
        PassTask consumer = _tasks[task];
        if (index < consumer.Downloads.Length)
        {
            InputSource source = consumer.Downloads[index];
            return new OutputCopy(source.Task, source.Agent, to, source.Bytes, source.Expected);
        }

        TaskInput input = consumer.Inputs[index - consumer.Downloads.Length];
        Invitee[] candidates = _tasks[input.Task].Candidates;
        int[] makers = Plan.Holdings[input.Task]!.Team;
        int from = candidates[makers[0]].Agent;
        for (int member = 1; member < makers.Length; member++)
        {
            from = candidates[makers[member]].Agent == to ? to : from;
        }

        return new OutputCopy(_tasks[input.Task].Number, from, to, input.Bytes, EndOf(input.Task));
    }
}
