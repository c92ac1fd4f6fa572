using TaskSwarm.Crews.Protocols;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Crews;

/// <summary>A task that waits in a queue.</summary>
/// <param name="Task">The task or part.</param>
/// <param name="Parts">The number of parts into which its task was split.</param>
/// <param name="Ready">When its inputs, and the other members of its team, are expected.</param>
/// <param name="IsFixed">Whether other agents rely on its start, so that no award may delay it.</param>
internal readonly record struct QueuedTask(int Task, int Parts, SimTime Ready, bool IsFixed);

/// <summary>A candidate position for inserting a task into a queue.</summary>
/// <param name="Index">How many waiting tasks come before it.</param>
/// <param name="Start">When it starts.</param>
/// <param name="End">When it ends.</param>
/// <param name="Cost">
/// What the task adds to the objective, including the delay of the tasks behind it. Infinite if the task or a delayed
/// task would miss its window, or if a delayed task's reservation would be broken.
/// </param>
/// <param name="Metres">The distance to the task; null without travel.</param>
internal readonly record struct QueuePlace(int Index, SimTime Start, SimTime End, double Cost, double? Metres);

/// <summary>
/// The expected times of one agent's queue, and the position at which another task costs least (cheapest insertion;
/// Rosenkrantz, Stearns and Lewis, SIAM J. Comput. 6(3), 1977). The agent uses it to bid, and the dispatcher to
/// forecast bids and to find the position that a bid stands for.
/// </summary>
internal sealed class QueueForecast
{
    /// <summary>
    /// A tiny cost per second until a task's end, added to every bid so that ties go to the earlier end. Ties are
    /// common if times do not matter or nothing is late yet.
    /// </summary>
    public const double LeastPace = 1e-9;

    // Trying a position takes time for each task behind it. So in a long queue only the first and last positions are
    // tried, plus the position that the call order suggests. If distance counts, all positions are tried, because the
    // detour rules most of them out at once.
    private const int FirstPlaces = 4;
    private const int LastPlaces = 16;

    private readonly AgentScheduleForecast _begun;
    private readonly (SimTime Start, SimTime End)[] _times;

    /// <summary>The index of the last waiting task before which the agent is idle; -1 for none.</summary>
    private readonly int _lastGap = -1;

    /// <summary>The index of the first waiting task with <see cref="WaitingTask.AwaitsRoom"/>; -1 for none.</summary>
    private readonly int _awaitingRoom = -1;

    /// <summary>The total work of the waiting tasks, in slot-seconds.</summary>
    private readonly double _work;

    /// <param name="begun">The agent with its finished and running work.</param>
    /// <param name="waiting">The other tasks that it holds, in their order.</param>
    public QueueForecast(AgentScheduleForecast begun, IReadOnlyList<QueuedTask> waiting)
    {
        _begun = begun;
        Waiting = waiting;
        _times = new (SimTime, SimTime)[waiting.Count];
        Whole = waiting.Count == 0 ? begun : begun.Copy();
        for (int i = 0; i < waiting.Count; i++)
        {
            SimTime free = Whole.FreeFrom;
            bool isItsTurn = i == 0 || Whole.FirstFreeFrom <= begun.Now;
            if (_awaitingRoom < 0 && isItsTurn && Whole.RoomFrom(waiting[i].Task) > Whole.FirstFreeFrom)
            {
                _awaitingRoom = i;
            }

            _times[i] = Whole.Append(waiting[i].Task, waiting[i].Parts, waiting[i].Ready);
            _work += WorkAt(i);
            if (_times[i].Start > free)
            {
                _lastGap = i;
            }
        }
    }

    public IReadOnlyList<QueuedTask> Waiting { get; }

    public AgentScheduleForecast Whole { get; }

    /// <summary>The queue positions that give a worker this order, for the tasks that are not fixed.</summary>
    public IEnumerable<(int Task, QueuePosition Order)> Positions =>
        from each in Waiting.Zip(_times)
        where !each.First.IsFixed
        select (each.First.Task, new QueuePosition(each.Second.Start, each.Second.End, Tasks.RankOf(each.First.Task)));

    private CrewTaskTable Tasks => _begun.Tasks;

    /// <summary>Bids for a task: its marginal cost by the plan's objective.</summary>
    public BidDecision Bid(int task, int parts, SimTime inputs)
    {
        if (!Tasks.CanDo(_begun.Agent, task))
        {
            return BidDecision.Refuse(
                new CrewReason.Unable(), CrewScenarioFacts.Why(Tasks.Plan, _begun.Agent, Tasks.WholeOf(task)));
        }

        double need = Tasks.NeedOf(_begun.Agent, task, parts);
        if (!Whole.HasRoomFor(need))
        {
            return BidDecision.Refuse(new CrewReason.Full(), new UnmetConstraint(Obstacle.Room, Whole.RoomLeft(need)));
        }

        QueuePlace best = Cheapest(new QueuedTask(task, parts, inputs, IsFixed: false));
        return double.IsFinite(best.Cost)
            ? BidDecision.Propose(best.Cost + ReturnCost(task, best.End), new BidTerms
            {
                Metres = best.Metres,
                Backlog = Whole.Backlog,
                Start = best.Start,
                End = best.End,
            })
            : BidDecision.Refuse(new CrewReason.TooLate(), new UnmetConstraint(
                Obstacle.Time, new CrewReason.OutsideWindow(best.Start, best.End)));
    }

    /// <summary>The cheapest position for a task; the end of the queue unless another position is better.</summary>
    public QueuePlace Cheapest(QueuedTask added)
    {
        QueuePlace best = Try(Whole, Waiting.Count, added, double.PositiveInfinity, trial: null, urgency: null);
        bool isLate = double.IsInfinity(best.Cost);
        int last = isLate || Tasks.Objective.IsOrderOfInterest ? Waiting.Count - 1 : _lastGap;
        bool inserts = Tasks.Plan.ImprovesQueues
            || (Tasks.Plan.HasPeers && (isLate || Tasks.Plan.Strategy.Family != StrategyFamily.ContractNet));
        if (last < 0 || !inserts || Tasks[added.Task].IsCoalition
            || !(isLate || Tasks.Plan.Whole.Objective.IsTimed))
        {
            return best;
        }

        TaskUrgency? urgency = UrgencyBeside(best, added.Task);
        int first = FirstPlaceFor(added);
        int byUrgency = last - first < FirstPlaces + LastPlaces ? -1 : PlaceByUrgency(added.Task, first);
        AgentScheduleForecast before = _begun.Copy();
        AgentScheduleForecast trial = _begun.Copy();
        for (int place = 0; place <= last; place++)
        {
            bool isTried = place > last - LastPlaces || Tasks.Plan.Whole.Objective.Distance > 0
                || ((place < first + FirstPlaces || place == byUrgency) && !_begun.IsBeforeOpening);
            if (place >= first && isTried && Try(before, place, added, best.Cost, trial, urgency) is var other
                && other.Cost < best.Cost - 1e-7)
            {
                best = other;
            }

            before.Add(Waiting[place].Task, need: 0, _times[place].Start, _times[place].End);
        }

        return best;
    }

    /// <summary>
    /// The position that a bid stands for: that at which the task begins nearest to <paramref name="start"/>. Of
    /// several, the one with the least detour, then the last. But the end of the queue, if that is in time and awards
    /// since the bid have left no room at its position.
    /// </summary>
    public QueuePlace Offered(QueuedTask added, SimTime start)
    {
        (long, double) MisfitOf(AgentScheduleForecast ahead, int place)
        {
            // A bid stays valid through awards that delay it by up to a round trip, so it need not overtake those.
            long delay = ahead.Peek(added.Task, added.Parts, added.Ready).Start.Micros - start.Micros;
            long misfit = delay < 0 ? -delay : Math.Max(0, delay - Tasks.Plan.RoundTripTo(_begun.Agent).Micros);
            return (misfit, DetourCost(ahead, place, added.Task));
        }

        QueuePlace last = Try(Whole, Waiting.Count, added, double.PositiveInfinity, trial: null, urgency: null);
        int first = FirstPlaceFor(added);
        AgentScheduleForecast before = _begun.Copy();
        AgentScheduleForecast beforeBest = _begun.Copy();
        (int Place, (long, double) Misfit) best = (Waiting.Count, MisfitOf(Whole, Waiting.Count));
        for (int place = 0; place < Waiting.Count; place++)
        {
            if (place >= first && MisfitOf(before, place) is var misfit
                && misfit.CompareTo(best.Misfit) < (best.Place == Waiting.Count ? 0 : 1))
            {
                best = (place, misfit);
                beforeBest.CopyFrom(before);
            }

            before.Add(Waiting[place].Task, need: 0, _times[place].Start, _times[place].End);
        }

        if (best.Place == Waiting.Count)
        {
            return last;
        }

        QueuePlace offered =
            Try(beforeBest, best.Place, added, double.PositiveInfinity, before, UrgencyBeside(last, added.Task));
        return double.IsInfinity(offered.Cost) && double.IsFinite(last.Cost) ? last : offered;
    }

    /// <summary>The queue with the added tasks inserted consecutively at the best position of the first.</summary>
    public QueueForecast With(params QueuedTask[] added) => With(added, Cheapest(added[0]).Index);

    public QueueForecast With(QueuedTask[] added, int place) =>
        Instead([.. Waiting.Take(place), .. added, .. Waiting.Skip(place)]);

    /// <summary>A forecast for the same agent with different waiting tasks.</summary>
    public QueueForecast Instead(IReadOnlyList<QueuedTask> waiting) => new(_begun, waiting);

    /// <summary>
    /// The agent's part of the objective from now on; null if a task misses its window or exceeds the budget or task
    /// limit.
    /// </summary>
    public double? Cost()
    {
        AllocationObjective weights = Tasks.Plan.Whole.Objective;
        AgentScheduleForecast before = _begun.Copy();
        double cost = (weights.Makespan * (Whole.Finish - Tasks.Plan.Opening).Seconds)
            + (weights.Imbalance * Whole.Load.Seconds) + (weights.Distance * Whole.Metres);
        foreach ((QueuedTask task, (SimTime start, SimTime end)) in Waiting.Zip(_times))
        {
            double need = Tasks.NeedOf(_begun.Agent, task.Task, task.Parts);
            if (Tasks.IsTooLate(task.Task, start, end) || !before.HasRoomFor(need))
            {
                return null;
            }

            before.Add(task.Task, need, start, end);
            cost += (weights.Cost * _begun.CostOf(task.Task, task.Parts))
                + Tasks.Objective.Estimate(task.Task, end) - Tasks.Objective.WorthOf(task.Task, task.Parts, start);
        }

        return cost;
    }

    public QueueForecast Without(int task) => new(_begun, [.. Waiting.Where(waiting => waiting.Task != task)]);

    /// <summary>The queue with its first waiting tasks only.</summary>
    public QueueForecast First(int count) => count == Waiting.Count ? this : new(_begun, [.. Waiting.Take(count)]);

    /// <summary>When the task at an index of the queue is expected to start.</summary>
    public SimTime StartOf(int place) => _times[place].Start;

    /// <summary>When the task at an index of the queue is expected to end.</summary>
    public SimTime EndOf(int place) => _times[place].End;

    /// <summary>Describes the wait of the task at an index of the queue.</summary>
    public WaitingTask WaitAt(int place)
    {
        (int task, _, SimTime ready, _) = Waiting[place];
        return new WaitingTask(
            task, _begun.Agent, _begun.Now, TurnOf(place), _times[place].End,
            HasInputs: ready <= _begun.Now + Tasks.Plan.RoundTripTo(_begun.Agent),
            AwaitsRoom: place == _awaitingRoom,
            OtherSeconds: (_work - WorkAt(place)) / _begun.Slots);
    }

    /// <summary>Null if the task is too late at the end of the queue: none is left undone for a reservation.</summary>
    private TaskUrgency? UrgencyBeside(QueuePlace last, int task) =>
        !double.IsInfinity(last.Cost) && Tasks.Reservations.AreMade
            ? Tasks.Reservations.UrgencyOf(task, last.End)
            : null;

    private double WorkAt(int place) => (EndOf(place) - TurnOf(place)).Seconds * Tasks[Waiting[place].Task].Slots;

    /// <summary>When the task at an index begins, including its travel or set-up.</summary>
    private SimTime TurnOf(int place)
    {
        SimTime free = place == 0 ? _begun.FreeFrom : EndOf(place - 1);
        return Tasks.HasTravel ? SimTime.Min(free, _times[place].Start) : _times[place].Start;
    }

    /// <summary>
    /// Whether an added task would break the reservation of the task at <paramref name="place"/> by delaying it until
    /// <paramref name="end"/>.
    /// </summary>
    private bool BreaksReservation(int added, TaskUrgency urgency, int place, SimTime end)
    {
        Reservations reservations = Tasks.Reservations;
        return end > EndOf(place) && reservations.ArrivalOf(added) > reservations.ArrivalOf(Waiting[place].Task)
            && (end - EndOf(place)).Seconds > reservations.SlackOf(WaitAt(place), urgency);
    }

    /// <summary>The cost of the delay with which a task's result reaches its successors over a slow link.</summary>
    private double ReturnCost(int task, SimTime end)
    {
        SimDuration delay = Tasks.ReturnTimeOf(_begun.Agent, task);
        return delay.Micros == 0
            ? 0
            : Tasks.Objective.Estimate(task, end + delay) - Tasks.Objective.Estimate(task, end)
                + (Tasks.Plan.Whole.Objective.Makespan * delay.Seconds);
    }

    /// <summary>
    /// The earliest index at which a task may be inserted: after coalition tasks, after tasks that start before its
    /// award can arrive, and after tasks that end before its inputs are ready, since the inputs may depend on those.
    /// </summary>
    private int FirstPlaceFor(QueuedTask added)
    {
        int place = Waiting.Count;
        SimTime awarded = Tasks.Plan.HasPeers ? SimTime.Zero : _begun.Now + Tasks.Plan.RoundTripTo(_begun.Agent);
        while (place > 0 && !Waiting[place - 1].IsFixed && _times[place - 1].End > added.Ready
            && _times[place - 1].Start >= awarded)
        {
            place--;
        }

        return place;
    }

    /// <summary>
    /// The index that a task would have if the queue from <paramref name="first"/> on were sorted in call order.
    /// </summary>
    private int PlaceByUrgency(int task, int first)
    {
        (int, double, double, int) key = TaskAnnouncementOrder.KeyOf(Tasks, task);
        return first
            + Waiting.Skip(first).Count(other => TaskAnnouncementOrder.KeyOf(Tasks, other.Task).CompareTo(key) < 0);
    }

    /// <summary>
    /// Evaluates inserting a task at an index, and stops early once the cost reaches <paramref name="bound"/>. Ignores
    /// reservations if <paramref name="urgency"/> is null.
    /// </summary>
    private QueuePlace Try(
        AgentScheduleForecast before, int place, QueuedTask added, double bound,
        AgentScheduleForecast? trial, TaskUrgency? urgency)
    {
        CrewObjective objective = Tasks.Objective;
        double makespan = Tasks.Plan.Whole.Objective.Makespan;
        (SimTime start, SimTime end) = before.Peek(added.Task, added.Parts, added.Ready);
        double cost = Tasks.IsTooLate(added.Task, start, end) ? double.PositiveInfinity : CostOf(added, start, end);
        cost += DetourCost(before, place, added.Task);

        // The makespan depends on the last task only, so the bid uses the latest end that the award causes.
        double latest = (end - Tasks.Plan.Opening).Seconds;
        double tail = objective.TailOf(added.Task);
        trial?.CopyFrom(before);
        trial?.Add(added.Task, need: 0, start, end);
        for (int i = place; i < Waiting.Count && cost + (makespan * latest) < bound; i++)
        {
            (int task, int parts, SimTime ready, _) = Waiting[i];
            (SimTime from, SimTime until) = trial!.Append(task, parts, ready);

            // With several slots, a task further back may be delayed although this one is not.
            if (from == _times[i].Start && trial.Slots == 1)
            {
                break;
            }

            bool misses = Tasks.IsTooLate(task, from, until) && !Tasks.IsTooLate(task, _times[i].Start, _times[i].End);
            cost += misses || (urgency is not null && BreaksReservation(added.Task, urgency.Value, i, until))
                ? double.PositiveInfinity
                : objective.Estimate(task, until) - objective.Estimate(task, _times[i].End)
                    + objective.WorthOf(task, parts, _times[i].Start) - objective.WorthOf(task, parts, from);
            latest = Math.Max(latest, (until - Tasks.Plan.Opening).Seconds + objective.TailOf(task) - tail);
        }

        cost += (makespan + LeastPace) * latest;
        return new QueuePlace(place, start, end, cost, before.MetresTo(added.Task));
    }

    private double CostOf(QueuedTask added, SimTime start, SimTime end)
    {
        AllocationObjective weights = Tasks.Plan.Whole.Objective;
        return (weights.Cost * _begun.CostOf(added.Task, added.Parts))
            + (weights.Imbalance * (Whole.Load + Tasks[added.Task].LoadOf(end - start)).Seconds)
            + Tasks.Objective.Estimate(added.Task, end) - Tasks.Objective.WorthOf(added.Task, added.Parts, start);
    }

    private double DetourCost(AgentScheduleForecast before, int place, int task)
    {
        double weight = Tasks.Plan.Whole.Objective.Distance;
        if (weight == 0)
        {
            return 0;
        }

        Vec3? next = Waiting.Skip(place).Select(later => Tasks[later.Task].Place).FirstOrDefault(at => at is not null);
        return weight * before.DetourTo(task, next);
    }
}
