using System.Collections.Immutable;
using TaskSwarm.Crews.Lots;
using TaskSwarm.Crews.Protocols;
using TaskSwarm.Crews.Runs;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Routing.Lots;

namespace TaskSwarm.Crews.Passes;

/// <summary>A re-auction by bids, in a <see cref="PassAuction"/>, of the open tasks and of those that will not have
/// begun when it ends. It awards the best pass if that is better than the present plan, and still possible.</summary>
internal sealed class PassMarket : ISessionAgenda
{
    /// <summary>The most bids at effort 1: before the opening, and later for each award since the last session.
    /// </summary>
    private const long BidsToOpening = 400_000, BidsPerAward = 15_000;

    /// <summary>Few tasks leave little to try: so many passes for each way to move one task.</summary>
    private const int PassesPerMove = 8;

    private readonly CrewState _crew;
    private readonly ReauctionInterval _interval;
    private readonly PlanningWindow _window;
    private readonly PassTasks _tasks;
    private readonly PassAuction _auction;
    private ImmutableArray<int> _offered = [];
    private PassSearch? _search;
    private long _bids;
    private int _sessions;
    private int _called;

    public PassMarket(CrewState crew, ReauctionInterval interval, PlanningWindow window)
    {
        _crew = crew;
        _interval = interval;
        _window = window;
        _tasks = new PassTasks(crew);
        _auction = new PassAuction(_tasks);
    }

    public PlanNegotiation Negotiation => _auction;

    public bool TryOpen(AgentContext context, AllocationChange changes)
    {
        int[] agents = Reauction.NearAgents(_crew, context.Now);
        int waiting = _crew.In(TaskPhase.Open).Count + _crew.In(TaskPhase.Held).Count;
        if (agents.Length == 0 || waiting == 0 || !_interval.IsDue(context.Now))
        {
            return false;
        }

        AgentId[] bidders = [.. agents.Select(CrewAgents.AgentOf)];
        PassSchedule schedule = _tasks.Schedule = PassSchedule.Of(
            _crew, waiting, context, agents.Max(_crew.Tasks.Links.ArrivalAround),
            context.TimeToSend(bidders, RoundCall.TaskBytes), _window);
        CrewAvailabilityForecast.UpdateExpectedTimes(_crew, context.Now);
        int[] tasks = Movable(static _ => true, agent => Array.BinarySearch(agents, agent) >= 0);
        _bids = BidsFor(context, tasks.Length, bidders);
        long pairs = (long)agents.Length * tasks.Length;
        if (pairs == 0 || pairs > _bids || !Reauction.HasChoice(_crew, agents, tasks))
        {
            return false;
        }

        _offered = [.. tasks];
        _search = null;
        _sessions = _sessions + 1;
        _called = agents.Length;
        ImmutableArray<int> parts = [.. tasks.Select(_crew.PartCountOf)];
        _auction.ExpectLoss(context.IsNetworkLossy);
        _auction.Open(agents, (agent, at) => new OpenPasses(
            at, context.Now, _offered, parts, schedule.HandedOver, _crew.Promises.DiscountOf(agent)));
        return true;
    }

    public void Note(int agent, RoundReply reply)
    {
    }

    public bool TryStep(AgentContext context, List<Decision> decisions)
    {
        if (_search is null)
        {
            _tasks.Offer(Movable(task => _offered.BinarySearch(task) >= 0, _tasks.Workers.ContainsKey));
            _search = new PassSearch(_tasks, _bids);
        }

        RandomStream random = context.Stream(StreamPurposes.Market);
        double progress = _auction.HasLostAgent ? 1 : _tasks.Schedule.ProgressAt(_auction.Current.Step, context.Now);
        if (_tasks.Count == 0 || _tasks.Workers.Count == 0 || !_search.Turn(_auction.Lanes, progress, random)
            || progress >= 1)
        {
            return false;
        }

        _auction.Step(random);
        return true;
    }

    public void Conclude(AgentContext context, SimTime began, Volume traffic, List<Decision> decisions)
    {
        context.Emit(new QueuesNegotiated(began, traffic.Messages, traffic.Bytes));
        Decide(context, _search!, decisions);
        _offered = [];
        _search = null;
        _auction.Clear();
        _interval.Reset();
    }

    private void Decide(AgentContext context, PassSearch search, List<Decision> decisions)
    {
        Pass? best = search.Best is { IsPresent: false } better ? better : null;
        int[] moves = [.. Enumerable.Range(0, _tasks.Count).Where(task => best is not null && Moves(best, task))];
        if (!moves.All(task => IsStillPossible(_tasks[task], best!.TeamOf(task))))
        {
            context.Emit(new ReauctionOvertaken(_sessions));
            return;
        }

        context.Emit(new ReauctionDecided(
            _sessions, _tasks.Count, _called - _tasks.Workers.Count, search.PresentPrice, search.BestPrice,
            moves.Length, SimDuration.Zero));
        foreach (int task in moves)
        {
            Report(context, _tasks[task], best!.Plan.Holdings[task]!, decisions);
        }

        decisions.AddRange(best is null ? [] : AwardsOf(best));
    }

    /// <summary>A held task that neither plan can place stays with its holders, unless it is optional.</summary>
    private bool Moves(Pass best, int task) => !best.TeamOf(task).SequenceEqual(_tasks[task].Holders)
        && (best.IsPlaced(task) || _tasks.Weights.HasOptionalTasks());

    private int[] Movable(Predicate<int> isOffered, Func<int, bool> takesPart) => OpenTaskProblem.TasksToPlace(
        _crew, task => isOffered(task) && (_crew[task].Phase == TaskPhase.Open
            || (_crew[task].Start >= _tasks.Schedule.HandedOver && _crew[task].Team.All(takesPart))));

    private long BidsFor(AgentContext context, int tasks, AgentId[] bidders)
    {
        const int Sample = 1000;
        bool isFirst = context.Now < _crew.Plan.Opening && !_window.WasLimited;
        double pairs = (double)tasks * bidders.Length;
        double most = isFirst ? Math.Clamp(2 * pairs, BidsToOpening, Reauction.Tries) : BidsPerAward * _interval.Awards;
        double wanted = (double)PassesPerMove * tasks * (tasks + bidders.Length) * (tasks + bidders.Length);

        // Bids may take half of the airtime.
        double airtime = context.TimeToSend(bidders, Sample * (PassRequest.Bytes + PassBid.Bytes)).Seconds;
        double carried = (_tasks.Schedule.Until - context.Now).Seconds / 2 * Sample * bidders.Length / airtime;
        return (long)Math.Min(carried, _crew.Plan.Options.Effort * Math.Min(most, wanted));
    }

    private bool IsStillPossible(PassTask task, int[] team) => team.All(_crew.IsUp) && _crew[task.Number] switch
    {
        { Phase: TaskPhase.Held } held => held.Team.Order().SequenceEqual(task.Holders),
        var other => other.Phase == TaskPhase.Open && task.Holders.Length == 0,
    };

    private void Report(AgentContext context, PassTask task, PassAward holding, List<Decision> decisions)
    {
        var id = new TaskId(task.Number);
        if (holding.Team.Length == 0)
        {
            // An absent worker may yet want it. But under a maximum, a call cannot tell that it is better left out.
            decisions.Add(_tasks.Workers.Count < _crew.Agents && _tasks.Weights is { Makespan: 0, Imbalance: 0 }
                ? new Decision.Reannounce(id, ReasonCode.NotPlanned)
                : new Decision.Abandon(id, ReasonCode.NotPlanned));
            return;
        }

        string NameOf(int agent) => _crew.Plan.Whole.Agents[agent].Name;
        context.Emit(new TaskWonInPass(
            id, holding.Pass, [.. holding.Team.Select(member => NameOf(task.Candidates[member].Agent))], holding.Price,
            holding.RunnerUp < 0 ? null : NameOf(holding.RunnerUp), holding.NextPrice, _crew.Tasks.BidUnit));
    }

    /// <summary>A held task that stays unplaced goes behind all others.</summary>
    private IEnumerable<PlannedAward> AwardsOf(Pass best)
    {
        IEnumerable<int> all = Enumerable.Range(0, _tasks.Count);
        SimTime behind = all.Where(best.IsPlaced).Select(best.EndOf).Append(_tasks.Schedule.HandedOver).Max();
        return
            from task in all
            let number = _tasks[task].Number
            let team = best.IsPlaced(task) || Moves(best, task) ? best.TeamOf(task) : _tasks[task].Holders
            where team.Length > 0 && IsStillPossible(_tasks[task], team)
            let order = best.IsPlaced(task)
                ? new QueuePosition(best.StartOf(task), best.EndOf(task), _crew.Tasks.RankOf(number))
                : new QueuePosition(behind, behind, _crew.Tasks.RankOf(number))
            orderby order, number
            select new PlannedAward(new TaskId(number), team, order);
    }
}
