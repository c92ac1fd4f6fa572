using TaskSwarm.Crews.Agents;
using TaskSwarm.Crews.Runs;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Protocols;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using static TaskSwarm.Crews.CrewAgents;

namespace TaskSwarm.Crews.Protocols;

/// <summary>Offers tasks to an agent whose current bids are unknown.</summary>
/// <param name="Round">The number of the round; bids carry it.</param>
/// <param name="From">The earliest start of any task.</param>
/// <param name="ReplyBy">The deadline for bids.</param>
/// <param name="Tasks">The tasks on offer, ascending.</param>
/// <param name="Won">Tasks awarded to the agent since its last call; the awards may still be in transit.</param>
internal sealed record AuctionCall(
    int Round, SimTime From, SimTime ReplyBy, IReadOnlyList<OfferedTask> Tasks, IReadOnlyList<OfferedTask> Won)
    : IAuctionMessage, IStrategyPart
{
    public AuctionContent Tell() => new("auction", Round, IsCall: true, ReplyBy, [.. Tasks.Select(t => t.ToOffer())]);

    public int SizeBytes => 64 + Tasks.Sum(t => t.SizeBytes) + Won.Sum(t => t.SizeBytes);
}

/// <summary>
/// A bid on a bundle of tasks at its marginal cost: all of the tasks (in order, each with its planned times) or none.
/// It is valid while all of the tasks are on offer.
/// </summary>
internal sealed record AuctionBid(
    IReadOnlyList<int> Tasks, double Cost, IReadOnlyList<(SimTime Start, SimTime End)> Times)
{
    public int SizeBytes => SizeFor(Tasks.Count);

    public static int SizeFor(int tasks) => 16 + (20 * tasks);
}

/// <summary>An agent's bids in a round, best first; empty if it wants no task.</summary>
internal sealed record AuctionBids(int Round, IReadOnlyList<AuctionBid> Bids) : IAuctionMessage, IStrategyPart
{
    public AuctionContent Tell() => new(
        "auction", Round, IsCall: false, SimTime.Never,
        [
            .. Bids.SelectMany(b => b.Tasks.Select((task, at) => new AuctionOffer(
                new TaskId(task), b.Cost, b.Tasks.Count,
                new BidTerms { Start = b.Times[at].Start, End = b.Times[at].End }))),
        ]);

    public int SizeBytes => 32 + Bids.Sum(b => b.SizeBytes);
}

/// <summary>
/// Auctions in rounds: all open tasks whose inputs are placed are on offer; a round is decided when all called agents
/// have bid, or at the deadline. Bids stay valid while all their tasks are on offer, so only winners, and bidders that
/// lost a task of their bids, are called again; new tasks are offered to all agents.
/// </summary>
internal sealed class AuctionInitiator(CrewState crew, ContractNetInitiator contractNet)
    : AllocationInitiator(crew, contractNet)
{
    /// <summary>How often a silent agent is called within one round, at most.</summary>
    private const int MaxCalls = 6;

    private readonly IAuctionRule _rule = RuleOf(crew.Plan);
    private readonly SortedSet<int> _offered = [];
    private readonly Inquiry _round = new("auction");
    private readonly SortedDictionary<int, IReadOnlyList<AuctionBid>> _standing = [];
    private readonly SortedDictionary<int, IReadOnlyList<int>> _won = [];
    private readonly Recall _recall = new(crew, contractNet);
    private int _asked;
    private AuctionCall? _call;

    public static IAuctionRule RuleOf(CrewPlan plan) =>
        plan.Strategies.CreateAuctionRule(plan.Strategy.Name, plan.Options);

    public override IReadOnlyList<Decision> OnChange(AgentContext context, AllocationChange changes)
    {
        _recall.Note(context, changes);
        if ((changes & (AllocationChange.Lost | AllocationChange.Back)) != 0)
        {
            // Earlier bids may be outdated: in the next round all agents are called.
            _offered.Clear();
        }

        if (!_round.IsOpen)
        {
            return Ask(context);
        }

        foreach (int lost in Enumerable.Range(0, Crew.Agents).Where(a => !Crew.IsUp(a)))
        {
            _round.Release(AgentOf(lost));
        }

        return DecideIfComplete(context);
    }

    public override void OnRestart()
    {
        EndAuction();
        _recall.OnRestart();
    }

    public override IReadOnlyList<Decision> OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        if (message is not AuctionBids bids)
        {
            return [];
        }

        int place = PlaceOf(sender);
        if (!_round.Awaits(sender, bids.Round))
        {
            context.Emit(new AuctionBidCameLate(bids.Round, place));
            return [];
        }

        _round.Release(sender);
        _won.Remove(place);
        _standing[place] = bids.Bids;
        return DecideIfComplete(context);
    }

    public override IReadOnlyList<Decision> OnTimer(AgentContext context, IMessage tag)
    {
        if (tag is Recall.WakeTag)
        {
            return OnChange(context, AllocationChange.None);
        }

        if (tag is ResendTimer repeat && context.Now + repeat.Policy.Timeout <= _call?.ReplyBy)
        {
            _round.RepeatIfDue(context, tag, CallFor);
        }

        return _round.OnTimer(tag) ? Decide(context) : [];
    }

    private void EndAuction()
    {
        _offered.Clear();
        _round.Abort();
        _standing.Clear();
        _won.Clear();
    }

    /// <summary>Opens a round: calls all agents without valid bids.</summary>
    private IReadOnlyList<Decision> Ask(AgentContext context)
    {
        int[] offered = [.. Crew.In(TaskPhase.Open).Where(t => !IsPutOff(t) && Crew.HasPlacedInputs(t))];
        if (_recall.Collect(context) || offered.Length == 0)
        {
            EndAuction();
            return [];
        }

        var from = SimTime.Max(context.Now, Plan.Opening);
        if (!offered.All(_offered.Contains))
        {
            CrewAvailabilityForecast.UpdateExpectedTimes(Crew, from);
            _standing.Clear();
        }

        _offered.Clear();
        _offered.UnionWith(offered);
        foreach (int place in _standing.Keys.Where(p => !Stands(p)).ToArray())
        {
            _standing.Remove(place);
        }

        AgentId[] bidders = [.. Crew.Up.Where(a => !_standing.ContainsKey(a)).Select(AgentOf)];
        var call = new AuctionCall(_round.Number + 1, from, SimTime.Never, [.. offered.Select(Offered)], Won: []);

        // Allow for transmission time; otherwise, on a slow link, only the agents called first could answer in time.
        int bytes = call.SizeBytes + (_rule.BidsEach * AuctionBid.SizeFor(_rule.MaxBundle));
        SimDuration airtime = context.TimeToSend(bidders, bytes) * 2;
        SimDuration wait = Plan.ContractNet.ReplyWithin + (airtime * MaxCalls);
        wait = new SimDuration(
            Math.Min(wait.Micros, (Plan.ContractNet.WaitFor(context, bidders, bytes) + airtime).Micros * MaxCalls));
        _call = call with { ReplyBy = context.Now + wait };
        _round.Ask(context, bidders, CallFor, wait);

        var every = new SimDuration(Math.Max(wait.Micros / MaxCalls, ((Plan.Arrival * 2) + airtime).Micros + 1));
        _round.KeepAsking(context, new ResendPolicy(every));
        _asked = _round.Awaited.Count;
        return DecideIfComplete(context);
    }

    private AuctionCall CallFor(AgentId bidder) =>
        _call! with { Won = [.. _won.GetValueOrDefault(PlaceOf(bidder), []).Select(Offered)] };

    private bool Stands(int place) => Crew.IsUp(place) && _standing[place].All(b => b.Tasks.All(_offered.Contains));

    private IReadOnlyList<Decision> DecideIfComplete(AgentContext context) => _round.TryEnd() ? Decide(context) : [];

    private IReadOnlyList<Decision> Decide(AgentContext context)
    {
        int silent = _round.Awaited.Count;
        BundleBid[] bids =
        [
            .. _standing.Where(s => Crew.IsUp(s.Key)).SelectMany(s => s.Value.Select(b => new BundleBid(
                AgentOf(s.Key), [.. b.Tasks.Select(t => new TaskId(t))], b.Cost))),
        ];
        BundleBid[] winners =
            [.. _rule.Decide(bids).Where(w => w.Tasks.All(t => Crew[t.Number].Phase == TaskPhase.Open))];
        if (_recall.HasHappened)
        {
            // After a recall, award one bundle per round: a bundle for every bidder would refill the queue of a slow or
            // busy agent.
            winners = [.. winners.OrderBy(static winner => winner.Cost / winner.Tasks.Count).Take(1)];
        }

        context.Emit(new AuctionRoundDecided(
            _round.Number, _offered.Count, _asked, silent, bids.Length, winners.Sum(w => w.Tasks.Count)));
        if (winners.Length > 0)
        {
            return [.. winners.SelectMany(winner => AwardsOf(context.Now, winner))];
        }

        if (_offered.All(task => Crew[task].Phase != TaskPhase.Open))
        {
            // During the round, an agent failed or came back, or late reports closed all tasks: the bids are outdated.
            return Ask(context);
        }

        int[] left = [.. _offered];
        EndAuction();
        var noBid = new Reason(ReasonCode.NoBidInAuction) { Data = silent > 0 ? new MissingBids([], silent) : null };
        return [.. PutOff(left, noBid)];
    }

    private PlannedAward[] AwardsOf(SimTime now, BundleBid winner)
    {
        int place = PlaceOf(winner.Bidder);
        AuctionBid bid = _standing[place].First(
            b => b.Cost == winner.Cost && b.Tasks.SequenceEqual(winner.Tasks.Select(t => t.Number)));
        _won[place] = bid.Tasks;
        _standing.Remove(place);
        return PathInsertion.Serves(_rule, Plan.Whole)
            ? Inserted(now, bid.Tasks[0], place)
            : [.. bid.Tasks.Zip(bid.Times, (task, time) => AwardOf(task, place, time.Start, time.End))];
    }

    /// <summary>The award of a task, and the positions of the winner's other tasks around it.</summary>
    private PlannedAward[] Inserted(SimTime now, int task, int place)
    {
        var insertion =
            new QueueInsertion(CrewAvailabilityForecast.QueueOf(Crew, now, place), SimTime.Max(now, Plan.Opening));
        var added = new QueuedTask(task, Crew.PartCountOf(task), Crew.InputsAt(task, place, now), IsFixed: false);
        return
        [
            .. insertion.With(added).Positions.Select(each => new PlannedAward(new(each.Task), [place], each.Order)),
        ];
    }
}

/// <summary>A stateless bidder: computes marginal costs from its own schedule (<see cref="PlacementBid"/>).</summary>
internal sealed class AuctionParticipant(WorkerAgent worker) : AllocationParticipant(worker)
{
    private readonly IAuctionRule _rule = AuctionInitiator.RuleOf(worker.Member.Plan);

    public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        if (message is AuctionCall call)
        {
            bool inserts = PathInsertion.Serves(_rule, Tasks.Plan.Whole);
            AuctionBid[] bids = inserts ? InsertionsFor(context, call) : BidsFor(context, call);
            context.Send(sender, new AuctionBids(call.Round, bids));
        }
    }

    /// <summary>
    /// Bids for inserting each offered task into the queue. Tasks just won are inserted first, because their awards or
    /// the new queue order may still be in transit.
    /// </summary>
    private AuctionBid[] InsertionsFor(AgentContext context, AuctionCall call)
    {
        QueueInsertion Into(QueueForecast queue) => new(queue, call.From);
        QueuedTask Queued(OfferedTask task) =>
            new(task.Task, task.Terms.Parts, Worker.ExpectedAt(task.Terms, context.Now), IsFixed: false);
        bool HasBegun(OfferedTask task) => Worker.Jobs.Any(job => job.Task == task.Task && job.Running);

        QueueForecast queue = Worker.ForecastQueue(context);
        foreach (OfferedTask won in call.Won.Where(task => !HasBegun(task)))
        {
            queue = Into(queue.Without(won.Task)).With(Queued(won));
        }

        return
        [
            .. Into(queue).BidsFor([.. call.Tasks.Select(Queued)]).Take(_rule.BidsEach)
                .Select(bid => bid with { Cost = bid.Cost * context.BidFactor }),
        ];
    }

    private AuctionBid[] BidsFor(AgentContext context, AuctionCall call)
    {
        var state = BidderState.Of(Worker, context, call.From, call.Tasks, call.Won);
        AllocationProblem problem = state.ToProblem(Tasks);
        bool travels = problem.HasTravel;
        var track = new AgentSchedule(problem, 0, travels);
        var trial = new AgentSchedule(problem, 0, travels);
        var book = new BundleBidder(problem, track, trial, state.ReadyAt);
        book.Renew(Enumerable.Range(0, call.Tasks.Count));
        AuctionBid BidOf(BundleBid bundle)
        {
            trial.CopyFrom(track);
            return new AuctionBid(
                [.. bundle.Tasks.Select(t => call.Tasks[t.Number].Task)], bundle.Cost * context.BidFactor,
                [.. state.Schedule(problem, trial, bundle.Tasks).Select(t => (t.Start, t.End))]);
        }

        return [.. book.Best(context.Self, _rule.MaxBundle, _rule.BidsEach).Select(BidOf)];
    }
}
