using System.Collections.Immutable;
using TaskSwarm.Crews.Protocols;
using TaskSwarm.Crews.Runs;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Routing.Lots;

namespace TaskSwarm.Crews.Lots;

/// <summary>
/// A re-auction by bids: workers auction lots of their waiting tasks in a <see cref="LotAuction"/>, and order their own
/// queues. The dispatcher hears prices, sets of tasks and at last the times offered. It awards the result if that is
/// better by what the workers have stated, and still possible.
/// </summary>
internal sealed class QueueMarket : ISessionAgenda
{
    /// <summary>Objectives that differ by less than this share are equal.</summary>
    private const double Rounding = 1e-9;

    private readonly CrewState _crew;
    private readonly PlanningWindow _window;
    private readonly SessionTasks _tasks;
    private readonly LotAuction _auction;

    /// <summary>What each worker has stated at the opening, at the last change of prices, and in the end.</summary>
    private readonly SortedDictionary<int, QueueValue> _before = [];
    private readonly SortedDictionary<int, QueueValue> _latest = [];
    private readonly SortedDictionary<int, TimesOffered> _offers = [];
    private SessionSchedule? _schedule;
    private int _sessions;
    private int _called;
    private int _stage;
    private bool _isImproved;

    public QueueMarket(CrewState crew, PlanningWindow window)
    {
        _crew = crew;
        _window = window;
        _tasks = new SessionTasks(crew.Tasks);
        _auction = new LotAuction(_tasks);
    }

    public PlanNegotiation Negotiation => _auction;

    /// <summary>Whether the last session has moved tasks although it had little time, so that another may gain more.
    /// </summary>
    public bool IsUnfinished { get; private set; }

    private AllocationObjective Weights => _crew.Plan.Whole.Objective;

    public bool TryOpen(AgentContext context, AllocationChange changes)
    {
        int[] agents = Reauction.NearAgents(_crew, context.Now);
        IReadOnlyCollection<int> open = _crew.In(TaskPhase.Open);
        _tasks.Begin(open.Concat(_crew.In(TaskPhase.Held)));
        ImmutableArray<int> numbers = _tasks.Numbers;
        long pairs = (long)agents.Length * numbers.Length;
        bool hasChoice = agents.Length > 1 || (numbers.Length > 1 && Weights.IsTimed) || open.Count > 0;
        if (pairs == 0 || pairs > Reauction.Tries * _crew.Plan.Options.Effort || !hasChoice)
        {
            return false;
        }

        SimDuration airtime = context.TimeToSend([.. agents.Select(CrewAgents.AgentOf)], RoundCall.TaskBytes);
        SimDuration roundTrip = (agents.Max(_crew.Tasks.Links.ArrivalAround) + airtime) * 2;
        SessionSchedule schedule = _schedule = SessionSchedule.Of(_crew, numbers.Length, context, roundTrip, _window);
        ILookup<int, int> held = Enumerable.Range(0, numbers.Length)
            .OrderBy(at => HolderOf(at) == Allotment.Nobody ? default : _crew[numbers[at]].Order).ToLookup(HolderOf);
        _before.Clear();
        _latest.Clear();
        _offers.Clear();
        (_sessions, _called, _stage, _isImproved) = (_sessions + 1, agents.Length, -1, false);
        _auction.ExpectLoss(context.IsNetworkLossy);
        _auction.Open(agents, held[Allotment.Nobody], (agent, at) => new OpenQueue(
            at, context.Now, numbers, [.. held[agent]], schedule.HandedOver, _crew.Promises.DiscountOf(agent)));
        return true;
    }

    public void Note(int agent, RoundReply reply)
    {
        if (reply is QueuePriced priced && _auction.Awaits(agent, reply))
        {
            _before.TryAdd(agent, priced.Stated);
            _latest[agent] = priced.Stated;
        }
        else if (reply is TimesOffered offer && _auction.Awaits(agent, reply))
        {
            _offers[agent] = offer;
        }
    }

    public bool TryStep(AgentContext context, List<Decision> decisions)
    {
        if (_auction.IsClosed)
        {
            return false;
        }

        if (_auction.HasLostAgent || _auction.IsEmpty || !TryBeginStep(context))
        {
            _auction.Close(isWanted: !_auction.IsEmpty);
        }

        return true;
    }

    public void Conclude(AgentContext context, SimTime began, Volume traffic, List<Decision> decisions)
    {
        Result[] results = [.. _auction.Results.Select(static one => new Result(one.Task, one.Before, one.After))];
        double before = ObjectiveOf(_before.Values);
        double after = ObjectiveOf(_before.Select(own => _offers.GetValueOrDefault(own.Key)?.Stated ?? own.Value));
        int byLoss = LossOf(results, static one => one.After).SequenceCompareTo(LossOf(results, one => one.Before));
        bool isBetter = _auction.IsAdopted
            && (byLoss < 0 || (byLoss == 0 && after < before - (Rounding * Math.Abs(before))));
        Result[] moves = isBetter ? [.. results.Where(one => one.After != one.Before)] : [];
        IsUnfinished = moves.Length > 0 && _schedule!.IsCutShortAt(_auction.Counts.Rounds);
        context.Emit(new QueuesNegotiated(began, traffic.Messages, traffic.Bytes));
        if (isBetter && !(moves.All(IsStillPossible) && results.All(IsOffered)))
        {
            context.Emit(new ReauctionOvertaken(_sessions));
            return;
        }

        context.Emit(new ReauctionDecided(
            _sessions, results.Length, _called - _auction.Allotment.Agents.Count, before, isBetter ? after : before,
            moves.Length, SimDuration.Zero));
        if (isBetter)
        {
            Award(context, moves, decisions);
        }
    }

    /// <summary>Begins the next step: rounds in stages, and before and after them the workers' own improvements.
    /// </summary>
    private bool TryBeginStep(AgentContext context)
    {
        RandomStream random = context.Stream(StreamPurposes.Market);
        double progress = _schedule!.ProgressAt(_auction.Counts.Rounds, context.Now);
        int stage = SessionSchedule.StageAt(progress);
        if (stage > _stage && progress < 1 && (Weights.Makespan > 0 || Weights.Imbalance > 0))
        {
            _stage = stage;
            int squarings = SessionSchedule.SquaringsAt(stage);
            var finish = PeakPrice.For([.. _latest.Values.Select(static own => own.Seconds)], squarings);
            var load = PeakPrice.For([.. _latest.Values.Select(static own => own.Load)], squarings);
            _auction.Reprice(at => new SetLevels(at, finish, load), random);
        }
        else if (!_isImproved && (_auction.Counts.Rounds == 0 || progress >= 1))
        {
            _isImproved = true;
            _auction.Improve(effort: 1, random);
        }
        else if (progress < 1)
        {
            _isImproved = false;
            _auction.BeginRound(_schedule.OptionsAt(progress, _crew.Tasks.HasTravel), random);
        }
        else
        {
            return false;
        }

        return true;
    }

    private void Award(AgentContext context, Result[] moves, List<Decision> decisions)
    {
        foreach ((int task, _, int winner) in moves)
        {
            var id = new TaskId(_tasks.Numbers[task]);
            if (winner == Allotment.Nobody)
            {
                decisions.Add(new Decision.Reannounce(id, ReasonCode.NotPlanned));
                continue;
            }

            WinningBid bid = _auction.Allotment.BidOn(task);
            (string? runnerUp, double nextBid) =
                bid.RunnerUp == Allotment.Nobody ? (null, 0) : (NameOf(bid.RunnerUp), bid.NextPrice);
            context.Emit(new TaskAuctioned(
                id, bid.Round, bid.Together, NameOf(winner), bid.Price, runnerUp, nextBid, -bid.Change,
                _crew.Tasks.BidUnit));
        }

        decisions.AddRange(
            from offer in _offers
            from time in offer.Value.Times
            let task = _tasks.Numbers[time.Task]
            where HolderOf(time.Task) == offer.Key || moves.Any(move => move.Task == time.Task)
            let order = new QueuePosition(time.Start, time.End, _crew.Tasks.RankOf(task))
            orderby order, task
            select new PlannedAward(new TaskId(task), [offer.Key], order));
    }

    private string NameOf(int agent) => _crew.Plan.Whole.Agents[agent].Name;

    private int HolderOf(int task) =>
        _crew[_tasks.Numbers[task]] is { Phase: TaskPhase.Held } held ? held.Team[0] : Allotment.Nobody;

    private int[] LossOf(Result[] results, Func<Result, int> holder) =>
        ((ILotTasks)_tasks).LossOf(results.Where(one => holder(one) == Allotment.Nobody).Select(one => one.Task));

    private bool IsStillPossible(Result move) =>
        (move.After == Allotment.Nobody || _crew.IsUp(move.After)) && HolderOf(move.Task) == move.Before
        && _crew[_tasks.Numbers[move.Task]].Phase is TaskPhase.Open or TaskPhase.Held;

    /// <summary>False if a worker's draft has parted from the auction, as by a late call of an earlier session.
    /// </summary>
    private bool IsOffered(Result result) =>
        _offers.TryGetValue(result.After, out TimesOffered? offer)
            ? offer.Times.Any(time => time.Task == result.Task)
            : result.After == result.Before || result.After == Allotment.Nobody;

    private double ObjectiveOf(IEnumerable<QueueValue> stated)
    {
        QueueValue[] queues = [.. stated.DefaultIfEmpty()];
        return queues.Sum(queue => queue.Sum + (_crew.Tasks.Objective.FinishWeight * queue.Seconds))
            + (Weights.Makespan * queues.Max(queue => queue.Seconds))
            + (Weights.Imbalance * (queues.Max(queue => queue.Load) - queues.Average(queue => queue.Load)));
    }

    /// <summary>A task of the session, and its holders before and after it.</summary>
    private readonly record struct Result(int Task, int Before, int After);
}
