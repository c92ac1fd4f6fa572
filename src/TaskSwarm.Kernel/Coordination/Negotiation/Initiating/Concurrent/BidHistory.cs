using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>
/// Forecasts bids of which the initiator knows nothing but their costs. It takes a bid for a cost of the task's own,
/// which grows with its size, plus a cost of the bidder's backlog, which rises with each award. For a bid in seconds
/// both rates are the same; a price may not rise at all. Until a bid is seen to rise, none is expected to.
/// </summary>
/// <remarks>Costs may have any unit. To weigh a wait against them, it measures how long finished tasks have taken.
/// </remarks>
internal sealed class BidHistory : IBidForecast
{
    /// <summary>A further round must promise a gain: a stale bid is expected to rise by this factor more.</summary>
    private const double Caution = 1.05;

    /// <summary>Spreads waiting tasks over equal bidders: the share of a bid that each task ahead adds.</summary>
    private const double PerTaskAhead = 1e-9;

    private readonly Dictionary<int, Record> _records = [];

    /// <summary>The greatest rise of any agent, as a share of its own rate.</summary>
    private double _commonShare;

    /// <summary>Of the finished tasks: the seconds of their work, and their own costs.</summary>
    private (double Seconds, double Cost) _done;

    /// <summary>The awards that bids are compared with.</summary>
    public Bidders Bidders { get; } = new();

    public bool IsAnyDone { get; private set; }

    public bool RenewsRivals => true;

    public ExpectedBid Revise(AgentContext context, TaskSpec task, ReceivedBid bid, IReadOnlyList<TaskSpec> ahead)
    {
        Record known = _records[bid.Bidder.Index];
        double won = Bidders.SizeWonSince(bid.Bidder, bid.Call) + ahead.Sum(Bidders.SizeOf);
        double risen = bid.Cost + (Caution * RiseOf(known) * won);

        // Each task ahead takes a round trip, however little work it is.
        SimDuration wait = context.DelaysTo(bid.Bidder).RoundTrip * (ahead.Count + 1);
        double own = Math.Min(bid.Cost, known.Own * Bidders.SizeOf(task));
        double cost = Math.Max(risen, own + (wait.Seconds * PerSecondOf(known, task)));
        return new ExpectedBid(cost + (Math.Abs(cost) * PerTaskAhead * ahead.Count), Holds: false);
    }

    /// <remarks>An agent that has never bid may be far better, so one task at a time waits for it.</remarks>
    public double Predict(AgentContext context, TaskSpec task, AwaitedBid bid, IReadOnlyList<TaskSpec> ahead)
    {
        // The award has yet to travel, too. A wait that is as long as the task counts as much as the lowest bid.
        double roundTrip = context.DelaysTo(bid.Bidder).RoundTrip.Seconds;
        double seconds = bid.Wait.Seconds + (roundTrip * (ahead.Count + 0.5));
        double wait = bid.Lowest == 0 ? seconds : seconds * Math.Abs(bid.Lowest) / SecondsOf(task, bid.Lowest);
        if (_records.GetValueOrDefault(bid.Bidder.Index) is not { Last: var (cost, size, call) } known)
        {
            return ahead.Count == 0 ? Math.Min(0, 2 * bid.Lowest) + wait : double.PositiveInfinity;
        }

        if (cost <= 0)
        {
            return cost + wait;
        }

        double backlog = cost - (known.Own * size) + (RiseOf(known) * Bidders.SizeWonSince(bid.Bidder, call))
            - ((context.Now - call.At).Seconds * PerSecondOf(known, task));
        double start = _commonShare > 0 ? Math.Max(0, backlog) + (RiseOf(known) * ahead.Sum(Bidders.SizeOf)) : 0;
        return Math.Max(start, wait) + (known.Own * Bidders.SizeOf(task));
    }

    /// <remarks>Until a task is done, a bid is taken for seconds unless the task states its duration.</remarks>
    public double SecondsOf(TaskSpec task, double lowest)
    {
        if (_done is { Seconds: > 0, Cost: > 0 })
        {
            return Math.Abs(lowest) * _done.Seconds / _done.Cost;
        }

        return task.Duration.Micros > 0 ? task.Duration.Seconds : Math.Abs(lowest);
    }

    public double PremiumOf(AgentContext context, TaskSpec task, AgentId bidder) => 0;

    public bool Outlasts(AgentContext context, AgentId bidder, IReadOnlyList<TaskSpec> ahead) => false;

    public SimTime ReviewAt(SimTime now, SimDuration roundTrip) => now + new SimDuration(roundTrip.Micros / 2);

    /// <remarks>Until a task is done, nothing tells how long one takes. But a task loses no time by a wait while its
    /// best bidder is at work on another.</remarks>
    public bool CanWaitFreely(TaskSpec task, Bid[] bids) =>
        !IsAnyDone && task.Duration.Micros == 0 && Bidders.HasWon(bids.MinBy(static bid => bid.Cost).Bidder);

    /// <summary>Learns from a bid.</summary>
    /// <param name="bid">The bid.</param>
    /// <param name="size">The size of its task; see <see cref="Bidders.SizeOf"/>.</param>
    public void Learn(ReceivedBid bid, double size)
    {
        Record record = RecordOf(bid.Bidder);
        record.Last = (bid.Cost, size, bid.Call);
        record.Own = Math.Min(record.Own, Math.Max(0, bid.Cost) / size);
    }

    /// <summary>Learns from two bids of an agent for one task.</summary>
    public void Compare(ReceivedBid earlier, ReceivedBid later)
    {
        AgentId agent = later.Bidder;
        double won = Bidders.SizeWonSince(agent, earlier.Call) - Bidders.SizeWonSince(agent, later.Call);
        if (won <= 0 || later.Cost <= earlier.Cost)
        {
            return;
        }

        // Work between the two bids can only have lowered the rise.
        Record record = RecordOf(agent);
        record.Rise = Math.Max(record.Rise, (later.Cost - earlier.Cost) / won);
        _commonShare = Math.Max(_commonShare, Math.Min(1, record.Rise / record.Own));
    }

    /// <summary>Learns from a task that its winner has done, after the one before or after the award's arrival.
    /// </summary>
    public void LearnTime(AgentContext context, OpenTask open, AgentId by, SimTime end)
    {
        IsAnyDone = true;
        if (open.Holder != by || open.Call?.Bids.ContainsKey(by.Index) != true)
        {
            return;
        }

        Record record = _records[by.Index];
        SimTime arrival = open.Call.DecidedAt + new SimDuration(context.DelaysTo(by).RoundTrip.Micros / 2);
        double seconds = Math.Max(0, (end - SimTime.Max(arrival, record.DoneAt)).Seconds);
        record.DoneAt = SimTime.Max(record.DoneAt, end);
        _done = (_done.Seconds + seconds, _done.Cost + (record.Own * Bidders.SizeOf(open.Task)));
    }

    /// <summary>Notes the call that a slow agent has yet to answer, unless it is still to answer another.</summary>
    public void Await(AgentId agent, OpenTask open, SimTime now)
    {
        Record record = RecordOf(agent);
        if (record.Awaited is not { } earlier || earlier.ReplyBy < now)
        {
            record.Awaited = new AwaitedCall(open.Task.Id, Bidders.SizeOf(open.Task), open.Call!.Stamp, open.ReplyBy);
        }
    }

    /// <summary>Learns from a proposal that may have come after its round.</summary>
    public void Hear(AgentId agent, Propose proposal)
    {
        if (_records.GetValueOrDefault(agent.Index) is { Awaited: { } awaited } record && double.IsFinite(proposal.Cost)
            && (awaited.Task, awaited.Call.Round) == (proposal.Conversation.Task, proposal.Round))
        {
            record.Awaited = null;
            Learn(new ReceivedBid(agent, proposal.Cost, End: null, awaited.Call), awaited.Size);
        }
    }

    /// <summary>By how much an agent's bids rise for each unit of size that it wins; at most its own rate, if it has
    /// one. Work between two bids hides most of a rise, so it is at least the share that others have shown.</summary>
    private double RiseOf(Record known) =>
        known.Own > 0 ? Math.Max(_commonShare * known.Own, Math.Min(known.Rise, known.Own)) : known.Rise;

    /// <summary>What a second of backlog adds to an agent's bids; 0 while the time of tasks is unknown, since they then
    /// take longer than all waits so far.</summary>
    private double PerSecondOf(Record known, TaskSpec task)
    {
        if (_done is { Seconds: > 0, Cost: > 0 } && known.Own > 0)
        {
            return RiseOf(known) / known.Own * _done.Cost / _done.Seconds;
        }

        return task.Duration.Micros > 0 ? RiseOf(known) * Bidders.SizeOf(task) / task.Duration.Seconds : 0;
    }

    private Record RecordOf(AgentId agent) => _records.GetOrAdd(agent.Index, static _ => new Record());

    private sealed class Record
    {
        /// <summary>Its latest bid, with the size of the task.</summary>
        public (double Cost, double Size, CallStamp Call)? Last { get; set; }

        /// <summary>The cost of a task for each unit of size: that of the bid with the least backlog in it; 0 if a bid
        /// was not positive.</summary>
        public double Own { get; set; } = double.MaxValue;

        /// <summary>The greatest rise of its bids for each unit of size that it has won; 0 before one is seen.
        /// </summary>
        public double Rise { get; set; }

        /// <summary>When it last finished a task.</summary>
        public SimTime DoneAt { get; set; }

        public AwaitedCall? Awaited { get; set; }
    }

    private readonly record struct AwaitedCall(TaskId Task, double Size, CallStamp Call, SimTime ReplyBy);
}
