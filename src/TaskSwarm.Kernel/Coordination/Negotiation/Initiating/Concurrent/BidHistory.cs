using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>Forecasts bids from the costs of earlier bids alone. A bid is modelled as the task's own cost, proportional
/// to its size, plus a backlog cost, which rises with each award that the bidder wins. For a bid in seconds both rates
/// are equal; a price may not rise at all. No rise is assumed until one is observed.</summary>
/// <remarks>Costs may have any unit. The measured durations of finished tasks convert waiting times into that unit.
/// </remarks>
internal sealed class BidHistory : IBidForecast
{
    /// <summary>A stale bid's expected rise is multiplied by this factor, so that a further round is held only for a
    /// clear gain.</summary>
    private const double RiseMargin = 1.05;

    /// <summary>The fraction added to a bid for each task that already waits for its bidder; it spreads waiting tasks
    /// over equal bidders.</summary>
    private const double PerTaskAhead = 1e-9;

    private readonly Dictionary<int, Record> _records = [];

    /// <summary>The largest ratio of <see cref="Record.Rise"/> to <see cref="Record.Own"/> seen for any agent, at most
    /// 1.</summary>
    private double _commonShare;

    /// <summary>Totals over the finished tasks: their durations in seconds, and their costs without backlog.</summary>
    private (double Seconds, double Cost) _done;

    /// <summary>The record of awards sent to each bidder, which shows whether a bid is stale.</summary>
    public Bidders Bidders { get; } = new();

    public bool IsAnyDone { get; private set; }

    public bool RenewsRivals => true;

    public ExpectedBid Revise(AgentContext context, TaskSpec task, ReceivedBid bid, IReadOnlyList<TaskSpec> ahead)
    {
        Record known = _records[bid.Bidder.Index];
        double won = Bidders.SizeWonSince(bid.Bidder, bid.Call) + ahead.Sum(Bidders.SizeOf);
        double risen = bid.Cost + (RiseMargin * RiseOf(known) * won);

        // Each task ahead delays this one by a round trip, however short that task is.
        SimDuration wait = context.DelaysTo(bid.Bidder).RoundTrip * (ahead.Count + 1);
        double own = Math.Min(bid.Cost, known.Own * Bidders.SizeOf(task));
        double cost = Math.Max(risen, own + (wait.Seconds * PerSecondOf(known, task)));
        return new ExpectedBid(cost + (Math.Abs(cost) * PerTaskAhead * ahead.Count), Holds: false);
    }

    /// <remarks>An agent that has never bid may be far better than the others, so one task at a time waits for its bid.
    /// </remarks>
    public double Predict(AgentContext context, TaskSpec task, AwaitedBid bid, IReadOnlyList<TaskSpec> ahead)
    {
        // Add half a round trip for the award message. A wait as long as the task itself costs as much as the lowest
        // bid.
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

    /// <remarks>Until a first task is done, this is the task's stated duration or, without one, the lowest bid read as
    /// seconds.</remarks>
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

    /// <remarks>True while task durations are still unknown and the best bidder has already won another task: that
    /// bidder is busy anyway, so waiting for more bids loses no time.</remarks>
    public bool CanWaitFreely(TaskSpec task, Bid[] bids) =>
        !IsAnyDone && task.Duration.Micros == 0 && Bidders.HasWon(bids.MinBy(static bid => bid.Cost).Bidder);

    /// <summary>Updates a bidder's last bid and its cost per unit of task size.</summary>
    /// <param name="bid">The bid.</param>
    /// <param name="size">The size of the bid's task; see <see cref="Bidders.SizeOf"/>.</param>
    public void Learn(ReceivedBid bid, double size)
    {
        Record record = RecordOf(bid.Bidder);
        record.Last = (bid.Cost, size, bid.Call);
        record.Own = Math.Min(record.Own, Math.Max(0, bid.Cost) / size);
    }

    /// <summary>Estimates how much an agent's bids rise per award, from two of its bids for the same task.</summary>
    public void Compare(ReceivedBid earlier, ReceivedBid later)
    {
        AgentId agent = later.Bidder;
        double won = Bidders.SizeWonSince(agent, earlier.Call) - Bidders.SizeWonSince(agent, later.Call);
        if (won <= 0 || later.Cost <= earlier.Cost)
        {
            return;
        }

        // Keep the maximum: work done between the two bids can only have reduced the observed rise.
        Record record = RecordOf(agent);
        record.Rise = Math.Max(record.Rise, (later.Cost - earlier.Cost) / won);
        _commonShare = Math.Max(_commonShare, Math.Min(1, record.Rise / record.Own));
    }

    /// <summary>Measures the duration of a finished task, from the award's arrival or the end of the holder's previous
    /// task, whichever is later.</summary>
    public void LearnTime(AgentContext context, OpenTask open, AgentId by, SimTime end)
    {
        IsAnyDone = true;
        if (open.Holder != by || open.LastCall.Concurrent?.Bids.ContainsKey(by.Index) != true)
        {
            return;
        }

        Record record = _records[by.Index];
        SimTime arrival =
            open.LastCall.Concurrent.DecidedAt + new SimDuration(context.DelaysTo(by).RoundTrip.Micros / 2);
        double seconds = Math.Max(0, (end - SimTime.Max(arrival, record.DoneAt)).Seconds);
        record.DoneAt = SimTime.Max(record.DoneAt, end);
        _done = (_done.Seconds + seconds, _done.Cost + (record.Own * Bidders.SizeOf(open.Task)));
    }

    /// <summary>Records the call that a slow agent has yet to answer, so that its late bid can be learned from. An
    /// earlier call is kept until its deadline.</summary>
    public void Await(AgentId agent, OpenTask open, SimTime now)
    {
        Record record = RecordOf(agent);
        if (record.Awaited is not { } earlier || earlier.ReplyBy < now)
        {
            record.Awaited = new AwaitedCall(
                open.Task.Id, Bidders.SizeOf(open.Task), open.LastCall.Concurrent!.Stamp, open.Call.ReplyBy);
        }
    }

    /// <summary>Learns from a slow agent's proposal for the call recorded by <see cref="Await"/>, even if the round is
    /// over.</summary>
    public void Hear(AgentId agent, Propose proposal)
    {
        if (_records.GetValueOrDefault(agent.Index) is { Awaited: { } awaited } record && double.IsFinite(proposal.Cost)
            && (awaited.Task, awaited.Call.Round) == (proposal.Conversation.Task, proposal.Round))
        {
            record.Awaited = null;
            Learn(new ReceivedBid(agent, proposal.Cost, End: null, awaited.Call), awaited.Size);
        }
    }

    /// <summary>How much an agent's bids rise per unit of task size that it wins; at most its <see cref="Record.Own"/>
    /// rate, if that is positive. Work done between two bids hides most of a rise, so the estimate is at least the
    /// largest relative rise seen for any agent.</summary>
    private double RiseOf(Record known) =>
        known.Own > 0 ? Math.Max(_commonShare * known.Own, Math.Min(known.Rise, known.Own)) : known.Rise;

    /// <summary>The cost that one second of backlog adds to an agent's bids. It is 0 while task durations are unknown,
    /// since tasks then take longer than all waits so far.</summary>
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
        /// <summary>The agent's latest bid, with the size of its task and the call that it answered.</summary>
        public (double Cost, double Size, CallStamp Call)? Last { get; set; }

        /// <summary>The agent's cost per unit of task size, without backlog: the lowest ratio among its bids, or 0 if a
        /// bid was not positive.</summary>
        public double Own { get; set; } = double.MaxValue;

        /// <summary>The largest observed rise of the agent's bids per unit of task size won; 0 until a rise is seen.
        /// </summary>
        public double Rise { get; set; }

        /// <summary>When the agent last finished a task.</summary>
        public SimTime DoneAt { get; set; }

        public AwaitedCall? Awaited { get; set; }
    }

    private readonly record struct AwaitedCall(TaskId Task, double Size, CallStamp Call, SimTime ReplyBy);
}
