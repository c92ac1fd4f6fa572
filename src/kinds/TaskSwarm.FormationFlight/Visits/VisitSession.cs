using System.Collections.Immutable;
using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Ground;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Protocols;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Routing.Lots;

namespace TaskSwarm.FormationFlight.Visits;

/// <summary>The timer at which a session checks for lost messages.</summary>
internal sealed record SessionTimer(SessionId Session) : IMessage, IStrategyPart;

/// <summary>The station's side of a <see cref="Market"/> for points: opens it, carries its messages, and awards what it
/// has agreed on. The drones fly on meanwhile.</summary>
internal abstract class VisitSession(FlightPlan plan, Fleet fleet, ContractNetInitiator contracts, PointBook book)
    : IStrategyPart
{
    /// <summary>How long a drone that has agreed to give up a point holds it back, waiting for the award.</summary>
    public static readonly SimDuration AwardsWithin = SimDuration.FromMillis(5000);

    /// <summary>The round trips from the last bids until the awards have arrived.</summary>
    private const int StepsToClose = 5;

    private static readonly Reason NoRoom = new(ReasonCode.NoBids) { Data = new FlightReason.FitsNoRoute() };
    private static readonly Reason NoAnswer = new(ReasonCode.NoBids) { Data = new FlightReason.NoDroneTakesPart() };

    /// <summary>The holder of each point of the market when that was opened.</summary>
    private readonly SortedDictionary<int, int> _holders = [];
    private SessionId _id;
    private Stage _stage;
    private SimTime _closedAt;
    private long _messages;

    /// <summary>The size of the largest answer so far, bytes.</summary>
    private int _replyBytes = RoundCall.TaskBytes;

    private enum Stage
    {
        Closed,
        Opening,
        Bidding,
        Closing,
    }

    public bool IsOpen => _stage != Stage.Closed;

    protected FlightPlan Plan => plan;

    protected PointBook Book => book;

    protected VisitSettings Settings => plan.Visits!;

    protected LotPoints Points { get; } = new(plan);

    protected abstract Market Market { get; }

    /// <summary>Each participating drone's answer to the opening call.</summary>
    protected SortedDictionary<int, PointsPriced> Members { get; } = [];

    protected SimTime Began => _id.Began;

    /// <summary>Whether the points that have found no drone were offered for long enough.</summary>
    protected virtual bool HasOfferedAll => true;

    public static VisitSession For(FlightPlan plan, Fleet fleet, ContractNetInitiator contracts, PointBook book) =>
        plan.Visits switch
        {
            { IsCentral: true } => new CentralVisits(plan, fleet, contracts, book),
            { Bundles: not null } => new BundleVisits(plan, fleet, contracts, book),
            _ => new ReauctionedVisits(plan, fleet, contracts, book),
        };

    /// <summary>Notes that a call has awarded a point.</summary>
    public virtual void OnAwarded()
    {
    }

    /// <summary>
    /// Notes that a drone has run out of points. <paramref name="isBack"/> means that a drone has also just become
    /// available again, and must not stay idle.
    /// </summary>
    public abstract void OnDroneFree(AgentContext context, bool isBack);

    public void BeginIfDue(AgentContext context)
    {
        if (Prepare(context) is not var (until, offersHeld))
        {
            return;
        }

        _id = new SessionId(book.LegNumber, context.Now);
        _stage = Stage.Opening;
        _messages = 0;
        Members.Clear();
        Points.LegNumber = book.LegNumber;
        ImmutableArray<int> open = [.. book.Open.Order()];
        ILookup<int, int> held = book.Holders.Where(_ => offersHeld).ToLookup(one => one.Value.Index, one => one.Key);
        IEnumerable<int> drones = plan.DronesOf(book.Leg).Where(drone => fleet.IsAble(drone) || fleet.IsAway(drone))
            .Select(static drone => drone.Index);
        SimTime closed = until + (TalkTime(context) * (2 * StepsToClose));
        Market.Open(drones, open, (drone, at) => new OpenPoints(at, [.. held[drone]], open, closed));
        Market.WatchProgress();
        Advance(context);
        context.Schedule(Resends(context).Timeout, new SessionTimer(_id));
    }

    public void Hear(AgentContext context, AgentId drone, SessionReply message)
    {
        if (!IsOpen || message.Session != _id)
        {
            return;
        }

        _messages++;
        _replyBytes = Math.Max(_replyBytes, message.SizeBytes);
        if (message.Reply is PointsPriced priced && Market.Awaits(drone.Index, priced))
        {
            Members[drone.Index] = priced;
            foreach ((int point, FlightReason reason) in priced.Refused.Where(one => IsOpenTask(one.Point)))
            {
                book.Refuse(point, drone, reason);
            }
        }

        Market.Receive(drone.Index, message.Reply, context.Stream(StreamPurposes.Market));
        Advance(context);
    }

    public void OnTimer(AgentContext context, SessionTimer timer)
    {
        if (IsOpen && timer.Session == _id)
        {
            Market.CheckProgress(Resends(context));
            Advance(context);
            context.Schedule(Resends(context).Timeout, timer);
        }
    }

    public void Abort()
    {
        Market.Abort();
        _stage = Stage.Closed;
    }

    /// <summary>Plans a session: when its last bids are due, and whether drones offer the points that they hold. Null
    /// if none is due.</summary>
    protected abstract (SimTime Until, bool OffersHeld)? Prepare(AgentContext context);

    /// <summary>Begins the next step of the protocol; false if there is none.</summary>
    protected abstract bool TryStep(AgentContext context);

    /// <summary>Whether the best allocation found should replace the one at the start of the session.</summary>
    protected virtual bool IsWanted() => !Market.HasLostAgent;

    /// <summary>The longest one-way delay of a call to all drones, or of their answers.</summary>
    protected SimDuration TalkTime(AgentContext context) =>
        RoundInitiator.TalkTimeTo(context, plan.DronesOf(book.Leg), _replyBytes, plan.TalkTime);

    /// <summary>
    /// Takes back the points that drones have not set out for. Used by methods whose awards are otherwise final.
    /// </summary>
    protected void RecallWaiting(AgentContext context)
    {
        foreach ((int point, AgentId holder) in book.Holders.ToArray())
        {
            if (fleet.ReportOf(holder)?.Rest?.Task != book.Leg.TaskOf(point))
            {
                contracts.Reannounce(context, book.Leg.TaskOf(point), ReasonCode.Replanned);
            }
        }
    }

    /// <summary>
    /// When to resend calls. On a slow radio, resending before the answers can arrive would congest it.
    /// </summary>
    private ResendPolicy Resends(AgentContext context)
    {
        SimDuration talk = TalkTime(context);
        SimDuration usual = Settings.Allocation.ContractNet.ReplyWithin;
        return Market.ResendsFor(usual + ((talk - plan.TalkTime) * 2), talk);
    }

    private bool IsOpenTask(int point) =>
        book.LegNumber == _id.Leg && contracts.Find(book.Leg.TaskOf(point)) is not null;

    private void Advance(AgentContext context)
    {
        while (IsOpen && Market.IsIdle)
        {
            TakeStep(context);
        }

        foreach ((int drone, RoundCall call) in Market.Outbox)
        {
            context.Send(new AgentId(drone), new SessionCall(_id, call));
            _messages++;
        }

        Market.Outbox.Clear();
    }

    private void TakeStep(AgentContext context)
    {
        Allotment allotment = Market.Allotment;
        if (_stage == Stage.Opening)
        {
            _holders.Clear();
            allotment.Tasks.ForEach(point => _holders[point] = allotment.HolderOf(point));
            _stage = Stage.Bidding;
        }
        else if (_stage == Stage.Closing)
        {
            End(context);
        }
        else if (Market.HasLostAgent || allotment.Agents.Count == 0 || allotment.Tasks.Count == 0 || !TryStep(context))
        {
            _stage = Stage.Closing;
            _closedAt = context.Now;
            Market.Close(allotment.Agents.Count > 0 && allotment.Tasks.Count > 0 && IsWanted());
        }
    }

    private void End(AgentContext context)
    {
        _stage = Stage.Closed;
        int awarded = 0;
        bool isSettled = Market.IsAdopted ? HasOfferedAll : Market.Allotment.Agents.Count == 0;
        foreach ((int point, int before) in _holders.Where(one => IsOpenTask(one.Key)).ToArray())
        {
            int winner = Market.IsAdopted ? Market.Allotment.HolderOf(point) : before;
            TaskId task = book.Leg.TaskOf(point);
            if (winner != before && winner != Allotment.Nobody)
            {
                Award(context, point, new AgentId(winner));
                awarded++;
            }
            else if (winner != before)
            {
                contracts.Reannounce(context, task, ReasonCode.NotPlanned);
            }
            else if (winner == Allotment.Nobody && isSettled && !Settings.HasCalls && !book.PutOff.Contains(point))
            {
                contracts.PutOff(context, task, Market.IsAdopted ? NoRoom : NoAnswer);
            }
        }

        long messages = _messages + ((Market as ConsensusMarket)?.BetweenAgents.Messages ?? 0);
        context.Emit(new PointsNegotiated(_id.Began, awarded, messages));
    }

    private void Award(AgentContext context, int point, AgentId winner)
    {
        var bid = new Bid(winner, Market.Allotment.BidOn(point).Price);
        if (book.HolderOf(point) != AgentId.None && context.Now - _closedAt >= AwardsWithin)
        {
            // Its holder may have begun it by now.
            contracts.Reannounce(context, book.Leg.TaskOf(point), ReasonCode.Replanned);
        }

        contracts.Transfer(context, book.Leg.TaskOf(point), bid, new FlightReason.Traded());
        book.Assign(point, winner);
        fleet.Links.OnAwarded(winner);
    }
}
