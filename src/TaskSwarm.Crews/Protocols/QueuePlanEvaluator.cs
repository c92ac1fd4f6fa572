using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Crews.Protocols;

/// <summary>
/// Evaluates the objective ("price") of a re-auction's candidate plans as workers would execute them: from their
/// current positions, with the inputs and set-ups that they have, within their shifts, and including the time to hand a
/// task over.
/// </summary>
internal sealed class QueuePlanEvaluator
{
    private readonly CrewState _crew;
    private readonly CrewTaskTable _tasks;
    private readonly AllocationObjective _weights;
    private readonly AgentScheduleForecast[] _begun;
    private readonly AgentScheduleForecast[] _queues;
    private readonly Entry[] _entries;
    private readonly SimTime _now;
    private readonly SimTime _handedOver;
    private readonly SimDuration _arrival;
    private readonly bool _areSeparate;
    private readonly PlannedTransfers? _transfers;

    /// <summary>
    /// Each agent's part of the price in the last plan evaluated, and in the plan saved by <see cref="Keep"/>.
    /// </summary>
    private readonly Share[] _shares;
    private readonly Share[] _kept;

    /// <summary>Each agent's part of the price if it gets no task, and the totals of those parts.</summary>
    private readonly Share[] _idle;
    private readonly Totals _allIdle;

    /// <summary>
    /// The agents with tasks in the last plan. Only these are evaluated, so the time does not grow with the crew.
    /// </summary>
    private readonly List<int> _used = [];
    private readonly bool[] _isUsed;

    /// <param name="crew">What the dispatcher knows.</param>
    /// <param name="snapshot">The tasks that may move, with the costs that agents have reported.</param>
    /// <param name="now">The current time.</param>
    /// <param name="handedOver">When a task that moves reaches its new holder.</param>
    /// <param name="arrival">The longest time that a message of the re-auction takes.</param>
    public QueuePlanEvaluator(
        CrewState crew, OpenTaskProblem snapshot, SimTime now, SimTime handedOver, SimDuration arrival)
    {
        _arrival = arrival;
        _crew = crew;
        _tasks = crew.Tasks;
        _weights = snapshot.Problem.Objective;
        Problem = snapshot.Problem;
        _now = now;
        _handedOver = handedOver;
        _begun = [.. snapshot.Agents.Select(agent => snapshot.Forecast[agent])];
        _queues = [.. _begun.Select(agent => agent.Copy())];
        _transfers = PlannedTransfers.For(crew, snapshot, handedOver);
        _shares = new Share[_begun.Length];
        _kept = new Share[_begun.Length];
        _idle = [.. _begun.Select(agent => ShareOf(agent, cost: 0))];
        _allIdle = _idle.Aggregate(default(Totals), static (totals, share) => totals.With(share, instead: default));
        _isUsed = new bool[_begun.Length];
        _areSeparate = !Problem.HasPrecedence && !Problem.Tasks.Any(static task => task.IsCoalition)
            && _transfers is null;
        int[] placeOf = OpenTaskProblem.Inverse(snapshot.Agents, crew.Agents);
        _entries =
        [
            .. snapshot.Tasks.Select((task, t) => new Entry(
                task, crew.PartCountOf(task), [.. Problem.Tasks[t].Inputs],
                crew[task].Phase == TaskPhase.Held ? [.. crew[task].Team.Select(a => placeOf[a]).Order()] : [],
                new Offer?[_begun.Length])),
        ];
        Present = QueuePlan.Of(
            Problem, Enumerable.Range(0, _entries.Length).OrderBy(t => crew[snapshot.Tasks[t]].Order),
            _entries.Select(entry => entry.Holders));
        PresentPrice = Price(Present);
        static bool IsHeld(Entry entry) => entry.Holders.Length > 0 && entry.End < SimTime.Never;
        foreach (Entry entry in _entries)
        {
            // Until work begins, a task may make room for one that is cheaper to do.
            entry.MayLeave = _weights.HasOptionalTasks() || (IsHeld(entry) && handedOver <= crew.Plan.Opening);
            entry.MustStay = IsHeld(entry) && !entry.MayLeave;
        }

        // No task is left undone for the sake of a reservation.
        if (_tasks.Reservations.AreMade && Array.TrueForAll(_entries, IsHeld))
        {
            Reserve();
        }
    }

    public AllocationProblem Problem { get; }

    /// <summary>The plan of the current awards.</summary>
    public QueuePlan Present { get; }

    public double PresentPrice { get; }

    /// <summary>Placements tried so far.</summary>
    public long Tried { get; private set; }

    /// <summary>
    /// The price of a plan; lower is better. Infinite if the plan drops a placed task that must stay.
    /// <paramref name="changed"/> names the only two agents whose queues differ from the plan saved by
    /// <see cref="Keep"/>; null if any queue may differ.
    /// </summary>
    public double Price(QueuePlan plan, (int One, int Other)? changed = null)
    {
        (int one, int other) = _areSeparate && changed is { One: >= 0, Other: >= 0 } two ? two : (-1, -1);
        foreach (int agent in _used)
        {
            _isUsed[agent] = false;
        }

        _used.Clear();
        _transfers?.Begin(plan);
        double sum = 0;
        foreach (int task in plan.Order)
        {
            int leader = plan.LeaderOf(task);
            if (leader < 0)
            {
                sum += Drop(_entries[task]);
                continue;
            }

            Use(leader, isAsKept: one >= 0 && leader != one && leader != other);
            if (!_shares[leader].IsKnown && (_shares[leader].Cost += Place(plan, task)) is double.PositiveInfinity)
            {
                return double.PositiveInfinity;
            }
        }

        return sum + Total();
    }

    /// <summary>Saves the last evaluated plan as the baseline for incremental evaluation.</summary>
    public void Keep() => _shares.CopyTo(_kept, 0);

    /// <summary>
    /// The awards of a plan. A held task that the plan does not place stays with its holders, behind all other tasks;
    /// one that may leave gets an award without a team.
    /// </summary>
    public IEnumerable<PlannedAward> AwardsOf(QueuePlan plan)
    {
        Price(plan);
        SimTime behind = _begun.Concat(_used.Select(agent => _queues[agent])).Max(static queue => queue.FreeFrom);
        return _entries.Select((entry, t) =>
        {
            bool isPlaced = entry.End < SimTime.Never;
            (SimTime start, SimTime end) = isPlaced ? (entry.Start, entry.End) : (behind, behind);
            int[] staying = entry.MayLeave ? [] : entry.Holders;
            return new PlannedAward(
                new TaskId(entry.Task), [.. (isPlaced ? plan.Teams[t] : staying).Select(a => _begun[a].Agent)],
                new QueuePosition(start, end, _tasks.RankOf(entry.Task)));
        }).Where((award, t) => award.Team.Count + _entries[t].Holders.Length > 0)
            .OrderBy(award => award.Order).ThenBy(award => award.Task.Number);
    }

    /// <summary>
    /// Reorders interchangeable tasks of each agent so that the oldest comes first. Null if they already are in that
    /// order, or if the objective does not depend on which task waits.
    /// </summary>
    public QueuePlan? InOrderOfArrival(QueuePlan plan)
    {
        Reservations reservations = _tasks.Reservations;
        if (!reservations.AreMade)
        {
            return null;
        }

        int[] order = [.. plan.Order];
        IEnumerable<int> placed = Enumerable.Range(0, order.Length).Where(place => plan.LeaderOf(order[place]) >= 0);
        foreach (IEnumerable<int> places in placed.ToLookup(place => SortOf(order[place], plan.LeaderOf(order[place]))))
        {
            IEnumerable<int> oldestFirst =
                places.Select(place => plan.Order[place]).OrderBy(task => reservations.ArrivalOf(_entries[task].Task));
            foreach ((int place, int task) in places.Zip(oldestFirst))
            {
                order[place] = task;
            }
        }

        return order.SequenceEqual(plan.Order) ? null : QueuePlan.Of(Problem, order, plan.Teams);
    }

    private (int Agent, double Micros, int Slots, long Memory) SortOf(int task, int agent) =>
        (agent, Problem.Duration[agent, task], Problem.Tasks[task].Slots, Problem.Tasks[task].Memory);

    /// <summary>
    /// Sets a latest end for each task after which other tasks have arrived: its end in the current plan plus the slack
    /// of its reservation.
    /// </summary>
    private void Reserve()
    {
        Dictionary<int, WaitingTask> waits = [];
        foreach (int holder in _entries.Select(static entry => entry.Holders[0]).Distinct())
        {
            QueueForecast queue = CrewAvailabilityForecast.QueueOf(_crew, _now, _begun[holder].Agent);
            for (int place = 0; place < queue.Waiting.Count; place++)
            {
                waits[queue.Waiting[place].Task] = queue.WaitAt(place);
            }
        }

        double[] latest = _tasks.Reservations.LatestEndsOf(
            [.. _entries.Select(static entry => (entry.Task, entry.End))], task => waits[task]);
        foreach ((Entry entry, double end) in _entries.Zip(latest))
        {
            entry.LatestEnd = end;
        }
    }

    /// <summary>Initialises an agent's part of the plan being evaluated, on the agent's first use.</summary>
    private void Use(int agent, bool isAsKept)
    {
        if (_isUsed[agent])
        {
            return;
        }

        _isUsed[agent] = true;
        _used.Add(agent);
        _shares[agent] = isAsKept ? _kept[agent] : default;
        if (!_shares[agent].IsKnown)
        {
            _queues[agent].CopyFrom(_begun[agent]);
        }
    }

    private double Total()
    {
        Totals totals = _allIdle;
        foreach (int agent in _used)
        {
            if (!_shares[agent].IsKnown)
            {
                _shares[agent] = ShareOf(_queues[agent], _shares[agent].Cost);
            }

            totals = totals.With(_shares[agent], instead: _idle[agent]);
        }

        return totals.Cost + (_weights.Makespan * totals.Latest) + (_tasks.Objective.FinishWeight * totals.Finishes)
            + (_weights.Imbalance * (totals.Busiest - (totals.Loads / _shares.Length)));
    }

    private Share ShareOf(AgentScheduleForecast queue, double cost) => new(
        cost + (_weights.Distance > 0 ? _weights.Distance * queue.Metres : 0), (queue.Finish - Problem.Now).Seconds,
        queue.Load.Seconds, IsKnown: true);

    /// <summary>Appends a task to the queues of its team, and returns its part of the price.</summary>
    private double Place(QueuePlan plan, int t)
    {
        Entry entry = _entries[t];
        IReadOnlyList<int> team = plan.Teams[t];
        SimTime start = SimTime.Zero;
        long work = 0;
        double cost = 0;
        int members = team.Count;
        Tried += members;
        for (int m = 0; m < members; m++)
        {
            int agent = team[m];
            Use(agent, isAsKept: false);
            Offer offer = entry.Offers[agent] ??= OfferOf(t, agent);
            SimTime ready = offer.IsAble ? InputsAt(plan, t, agent, offer.Ready) : SimTime.Never;
            if (ready == SimTime.Never || !_queues[agent].HasRoomFor(offer.Need))
            {
                return Drop(entry);
            }

            start = SimTime.Max(start, _queues[agent].StartOf(entry.Task, offer.Work, ready));
            work = Math.Max(work, offer.Work);
            cost += offer.Cost;
        }

        SimTime end = _tasks.EndOf(entry.Task, start, work);
        if (end.Seconds > entry.LatestEnd || (_tasks.HasWindows && _tasks.IsTooLate(entry.Task, start, end)))
        {
            return Drop(entry);
        }

        entry.Start = start;
        entry.End = end;
        _transfers?.OnPlaced(t, team[0], end);
        for (int m = 0; m < members; m++)
        {
            _queues[team[m]].Add(entry.Task, entry.Offers[team[m]]!.Need, start, end);
        }

        CrewObjective objective = _tasks.Objective;
        return cost + objective.Of(entry.Task, end) - objective.WorthOf(entry.Task, entry.Parts, start);
    }

    private double Drop(Entry entry)
    {
        entry.End = SimTime.Never;
        return entry.MustStay ? double.PositiveInfinity : _weights.Unplaced;
    }

    /// <summary>
    /// When the inputs produced by tasks of the re-auction reach an agent; <see cref="SimTime.Never"/> if a producer is
    /// not placed.
    /// </summary>
    private SimTime InputsAt(QueuePlan plan, int t, int agent, SimTime ready)
    {
        if (_transfers is not null)
        {
            return SimTime.Max(ready, _transfers.InputsAt(t, agent));
        }

        foreach ((int maker, double bytes) in _entries[t].Inputs)
        {
            SimTime since = _entries[maker].End;
            if (since < SimTime.Never && (bytes > 0 || Problem.Latencies is not null) && plan.Teams[maker] is var makers
                && (makers.Count == 1 ? makers[0] != agent : !makers.Contains(agent)))
            {
                since += new SimDuration(Problem.TransferMicros(makers[0], agent, bytes));
            }

            ready = SimTime.Max(ready, since);
        }

        return ready;
    }

    private Offer OfferOf(int t, int agent)
    {
        Entry entry = _entries[t];
        bool moves = !entry.Holders.Contains(agent);
        bool IsOutside(int maker) =>
            _transfers is null && !Array.Exists(entry.Inputs, input => _entries[input.Task].Task == maker);
        SimTime ready = _crew.InputsAt(entry.Task, _begun[agent].Agent, moves ? _handedOver : _now, IsOutside);

        bool isHandedOver = moves && entry.Holders.Length > 0 && _handedOver > _tasks.Plan.Opening;
        double premium = Problem.CanDo(agent, t)
            ? _crew.PremiumOf(_begun[agent].Agent, entry.Task, _now, _begun.Length, isHandedOver ? _arrival : default)
            : 0;
        return new Offer(
            Problem.CanDo(agent, t), (long)Problem.Duration[agent, t],
            (_weights.Cost * Problem.Cost[agent, t]) + premium, Problem.Need[agent, t],
            moves ? SimTime.Max(ready, _handedOver) : ready);
    }

    /// <summary>A task on an agent: microseconds of work, weighted cost, use of the budget, and when the inputs from
    /// outside the re-auction are there.</summary>
    private sealed record Offer(bool IsAble, long Work, double Cost, double Need, SimTime Ready);

    /// <summary>A task of the re-auction, with its times in the plan that was priced last.</summary>
    private sealed record Entry(int Task, int Parts, TaskInput[] Inputs, int[] Holders, Offer?[] Offers)
    {
        public bool MustStay { get; set; }

        /// <summary>Whether its holders give it up if a plan does not place it.</summary>
        public bool MayLeave { get; set; }

        /// <summary>The latest end that the task's reservation allows, in seconds.</summary>
        public double LatestEnd { get; set; } = double.PositiveInfinity;

        public SimTime Start { get; set; }

        /// <summary><see cref="SimTime.Never"/> if the task is not placed.</summary>
        public SimTime End { get; set; }
    }

    /// <summary>
    /// An agent's part of the price: the cost of its tasks, the seconds until it finishes, and its seconds of work.
    /// </summary>
    private record struct Share(double Cost, double Finish, double Load, bool IsKnown);

    /// <summary>The sums and maxima of the agents' parts.</summary>
    private readonly record struct Totals(double Cost, double Finishes, double Latest, double Loads, double Busiest)
    {
        /// <summary>Replaces an agent's part with a part that has at least as much work.</summary>
        public Totals With(in Share share, in Share instead) => new(
            Cost + (share.Cost - instead.Cost), Finishes + (share.Finish - instead.Finish),
            Math.Max(Latest, share.Finish), Loads + (share.Load - instead.Load), Math.Max(Busiest, share.Load));
    }
}
