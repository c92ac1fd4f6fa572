using TaskSwarm.Crews.Protocols;
using TaskSwarm.Kernel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Crews.Agents;

/// <summary>
/// The dispatcher's view of all workers' queues: keeps each task behind the tasks that produce its inputs, and
/// forecasts start and end times.
/// </summary>
internal sealed class CrewQueues(CrewState crew)
{
    private readonly SortedSet<int> _reordered = [];

    /// <summary>For each task that is not awarded, the starts that bids have offered, the latest bid last.</summary>
    private readonly SortedDictionary<int, List<(int Agent, SimTime Start)>> _offers = [];

    [Transient]
    private CrewAvailabilityForecast? _forecast;

    public QueueNotices Notices { get; } = new(crew);

    public CrewAvailabilityForecast Forecast(SimTime now) =>
        _forecast ??= CrewAvailabilityForecast.ScheduleAll(crew, now);

    public void DiscardForecast() => _forecast = null;

    /// <summary>Updates the expected times of the tasks that produce a task's inputs and are still queued.</summary>
    public void UpdateInputs(SimTime now, int task)
    {
        IEnumerable<TaskProgress> makers = crew.InputsOf(task).Select(input => crew[input.Task]);
        if (makers.Where(maker => maker.Phase == TaskPhase.Held).SelectMany(maker => maker.Team).ToArray()
            is [_, ..] holders)
        {
            ForecastOf(now, holders);
        }
    }

    /// <summary>
    /// The few agents with queued tasks whose running task ends soonest. A directory knows only when whole queues end,
    /// but a short or urgent task may go to the front of a queue.
    /// </summary>
    public IEnumerable<int> SoonestToOvertake(int task)
    {
        // Only the oldest running tasks are sampled, so that the search time does not grow with the crew.
        const int Sampled = 200;
        const int Named = 4;
        bool mayOvertake = crew.Plan.ImprovesQueues && crew.Tasks.Objective.IsOrderOfInterest;
        return (mayOvertake ? crew.In(TaskPhase.Running).Take(Sampled) : [])
            .Select(running => (Agent: crew[running].Team[0], crew[running].End))
            .Where(each => crew.CurrentOf(each.Agent).Count > crew.Plan.Whole.Agents[each.Agent].Slots
                && crew.Tasks.CanDo(each.Agent, task))
            .OrderBy(each => each.End).Select(each => each.Agent).Distinct().Take(Named);
    }

    public void NoteOffer(int task, int agent, SimTime? start)
    {
        if (start is SimTime offered && crew.Plan.ReauctionsByBids)
        {
            _offers.GetOrAdd(task, static _ => []).Add((agent, offered));
        }
    }

    public void ForgetOffers(int task) => _offers.Remove(task);

    public void Hold(SimTime now, int task, IReadOnlyList<int> team, QueuePosition order)
    {
        ForgetOffers(task);
        crew.Move(task, TaskPhase.Held, team);
        crew[task].HeldSince = now;
        crew.Transfers.OnHeld(task, now);
        crew[task].Schedule(BehindInputs(task, order));
    }

    /// <summary>Records a task that an agent reports it still holds, with the times that the agent reports.</summary>
    public void Resume(SimTime now, int agent, AwardProgress progress)
    {
        int task = progress.Task.Number;
        Hold(now, task, [agent], new QueuePosition(progress.Start, progress.End, crew.Tasks.RankOf(task)));
        if (progress.HasBegun)
        {
            crew.Move(task, TaskPhase.Running);
            crew[task].Schedule(crew[task].Order with { Start = progress.Start, End = progress.End });
            crew.RecordPlace(task, now);
        }

        _forecast = null;
    }

    /// <summary>Puts a task at the end of the winners' queues, as their bids assumed.</summary>
    public void Append(SimTime now, int task, IReadOnlyList<int> team)
    {
        ForecastOf(now, team).Append(task, team);
        Hold(now, task, team, new QueuePosition(crew[task].Start, crew[task].End, crew.Tasks.RankOf(task)));
    }

    /// <summary>Puts a task into the winner's queue: where its bid has offered to start it, or under the rule
    /// <c>central</c>, where it costs least.</summary>
    public void Insert(SimTime now, int task, int agent)
    {
        if (!crew.Plan.ImprovesQueues || crew.CurrentOf(agent).Count == 0)
        {
            Append(now, task, [agent]);
            return;
        }

        QueueForecast queue = CrewAvailabilityForecast.QueueOf(crew, now, agent);
        var added = new QueuedTask(task, crew.PartCountOf(task), crew.InputsAt(task, agent, now), IsFixed: false);
        QueuePlace place =
            crew.Plan.ReauctionsByBids ? queue.Offered(added, OfferOf(task, agent)) : queue.Cheapest(added);

        // Queues are sorted by planned times, which may differ from the expected ones.
        var order = new QueuePosition(place.Start, place.End, crew.Tasks.RankOf(task));
        Hold(now, task, [agent], place.Index == 0 ? order : After(queue.Waiting[place.Index - 1].Task, order));
        if (crew.Plan.ReauctionsByBids)
        {
            // Successors ask for a lost input only once it is overdue, so they must not be told the later planned end.
            (crew[task].Start, crew[task].End) = (place.Start, place.End);
        }

        int previous = task;
        foreach (int next in queue.Waiting.Skip(place.Index).Select(static waiting => waiting.Task))
        {
            Reorder(next, After(previous, crew[next].Order));
            previous = next;
        }

        _forecast = null;
    }

    public void Reorder(int task, QueuePosition order)
    {
        order = BehindInputs(task, order);
        if (crew[task].Order != order)
        {
            crew[task].Schedule(order);
            _reordered.Add(task);
            PushBack(task);
        }
    }

    /// <summary>Moves held successors of a task behind it in all queues; otherwise two agents could deadlock.</summary>
    public void PushBack(int task)
    {
        var changed = new SortedSet<(int Rank, int Task)> { (crew.Tasks.RankOf(task), task) };
        while (changed.Count > 0)
        {
            (int Rank, int Task) first = changed.Min;
            changed.Remove(first);
            foreach (int successor in crew.SuccessorsOf(first.Task))
            {
                TaskProgress next = crew[successor];
                if (next.Phase == TaskPhase.Held && next.Order.CompareTo(crew[first.Task].Order) <= 0)
                {
                    next.Schedule(Behind(first.Task, successor, next.Order));
                    _forecast = null;
                    _reordered.Add(successor);
                    changed.Add((crew.Tasks.RankOf(successor), successor));
                }
            }
        }
    }

    /// <summary>The earliest queue position after all inputs that are still queued.</summary>
    public QueuePosition BehindInputs(int task, QueuePosition order) => crew.InputsOf(task)
        .Where(input => crew[input.Task].Phase == TaskPhase.Held)
        .Aggregate(order, (at, input) => at.CompareTo(crew[input.Task].Order) <= 0 ? Behind(input.Task, task, at) : at);

    /// <summary>
    /// Whether a running task has started ahead of a task with a time window that was planned before it. A reassigned
    /// task is awarded a round trip later than the rest of its plan, and by then its new holder may have begun the next
    /// task.
    /// </summary>
    public bool Overtakes(int running, int task, QueuePosition order) =>
        crew.Tasks.HasWindow(task) && order.CompareTo(crew[running].Order) < 0;

    public void SendOrders(AgentContext context)
    {
        if (_reordered.Count == 0)
        {
            return;
        }

        foreach (IGrouping<int, int> agent in _reordered.Where(t => crew[t].Phase == TaskPhase.Held)
            .SelectMany(t => crew[t].Team, (task, member) => (Task: task, Member: member))
            .GroupBy(t => t.Member, t => t.Task).OrderBy(a => a.Key))
        {
            Notices.Send(context, agent.Key, agent);
        }

        _reordered.Clear();
    }

    /// <summary>The start in an agent's latest bid; <see cref="SimTime.Never"/> if it has stated none.</summary>
    private SimTime OfferOf(int task, int agent) => (_offers.GetValueOrDefault(task) ?? [])
        .LastOrDefault(offer => offer.Agent == agent, (Agent: agent, Start: SimTime.Never)).Start;

    /// <summary>
    /// A forecast that covers at least the given agents. Forecasting the whole crew takes time for every held task, so
    /// that is done only if queues depend on each other and the crew is small.
    /// </summary>
    private CrewAvailabilityForecast ForecastOf(SimTime now, IEnumerable<int> agents) =>
        _forecast is null && (crew.Plan.IsLarge || crew.Tasks.AreIndependent)
            ? CrewAvailabilityForecast.ScheduleQueues(crew, now, agents)
            : Forecast(now);

    /// <summary>
    /// Moves a queue position behind that of the task <paramref name="other"/>, unless it is behind already. On an
    /// agent with several slots only the start is moved behind the other start: the two tasks may run in parallel, and
    /// a reordered worker starts nothing before its planned time.
    /// </summary>
    private QueuePosition After(int other, QueuePosition order)
    {
        bool hasOneSlot = crew.Plan.Whole.Agents[crew[other].Team[0]].Slots == 1;
        SimTime start = (hasOneSlot ? crew[other].Order.End : crew[other].Order.Start) + new SimDuration(1);
        return order.CompareTo(crew[other].Order) > 0
            ? order
            : order with { Start = start, End = start + (order.End - order.Start) };
    }

    private QueuePosition Behind(int maker, int task, QueuePosition order)
    {
        var start = SimTime.Max(SimTime.Max(crew[maker].End, crew[maker].Order.End), order.Start);
        return new QueuePosition(start, start + (order.End - order.Start), crew.Tasks.RankOf(task));
    }
}

/// <summary>
/// Conservative backfilling. Most strategies append to queues, so a task that is released late blocks its agent for all
/// the time before it. A task that would miss its window behind the queues is put into such a gap, if that is expected
/// to delay no other task.
/// </summary>
internal sealed class Backfilling(CrewState crew, CrewQueues queues)
{
    private CrewTaskTable Tasks => crew.Tasks;

    /// <summary>The award of an open task in the earliest gap into which it fits; null if there is none.</summary>
    public PlannedAward? Find(SimTime now, int task)
    {
        if (crew[task].Phase != TaskPhase.Open || !crew.HasPlacedInputs(task))
        {
            return null;
        }

        CrewAvailabilityForecast forecast = queues.Forecast(now);
        return forecast.Gaps
            .Where(gap => crew.IsUp(gap.Agent) && Tasks.CanDo(gap.Agent, task))
            .Select(gap => PlaceIn(gap, task, now)).OfType<PlannedAward>()
            .Where(award => IsTooLateBehind(forecast[award.Team[0]], task, now) && crew.HasRoomFor(award.Team[0], task))
            .MinBy(award => award.Order);
    }

    /// <summary>
    /// Whether a task would miss its window at the end of a queue. If not, the strategy could have placed the task
    /// there and chose not to.
    /// </summary>
    private bool IsTooLateBehind(AgentScheduleForecast queue, int task, SimTime now)
    {
        (SimTime start, SimTime end) = queue.Peek(task, crew.PartCountOf(task), crew.InputsAt(task, queue.Agent, now));
        return Tasks.IsTooLate(task, start, end);
    }

    /// <summary>The award of a task in a gap; null if it does not fit.</summary>
    private PlannedAward? PlaceIn(IdleGap gap, int task, SimTime now)
    {
        double speedFactor = crew.SpeedFactorOf(gap.Agent);
        var leaves = SimTime.Max(gap.From, now + crew.Plan.ContractNet.ReplyWithin);
        SimTime there = gap.Leg.ArrivalAt(Tasks, gap.Agent, task, leaves, speedFactor);
        var ready = SimTime.Max(there, SimTime.Max(crew.InputsAt(task, gap.Agent, now), Tasks.EarliestOf(task)));
        var work = new SimDuration(crew.ExpectedMicros(gap.Agent, task));
        SimTime start = Tasks.StartOf(gap.Agent, task, ready, work.Micros);
        SimTime end = Tasks.EndOf(task, start, work.Micros);
        SimTime atNext = gap.Leg.After(Tasks, task).ArrivalAt(Tasks, gap.Agent, gap.Next, end, speedFactor);
        if (Tasks.IsTooLate(task, start, end) || atNext > crew[gap.Next].Start)
        {
            return null;
        }

        // Queues are sorted by planned times, which may differ from the expected ones.
        SimTime planned = gap.Previous < 0 ? start : SimTime.Max(start, crew[gap.Previous].Order.End);
        QueuePosition order = queues.BehindInputs(task, new QueuePosition(planned, planned + work, Tasks.RankOf(task)));
        return order.CompareTo(crew[gap.Next].Order) < 0
            ? new PlannedAward(new TaskId(task), [gap.Agent], order)
            : null;
    }
}
