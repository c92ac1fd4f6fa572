using System.Collections.Immutable;
using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.FormationFlight.Ground;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Routing.Lots;

namespace TaskSwarm.FormationFlight.Visits;

/// <summary>The agenda of the station's <see cref="MarketSession"/>: opens a <see cref="Market"/> for points, and
/// awards what it has agreed on. The drones fly on meanwhile.</summary>
internal abstract class VisitAgenda(FlightPlan plan, Fleet fleet, ContractNetInitiator contracts, PointBook book)
    : ISessionAgenda
{
    /// <summary>How long a drone that has agreed to give up a point holds it back, waiting for the award.</summary>
    public static readonly SimDuration AwardsWithin = SimDuration.FromMillis(5000);

    /// <summary>The round trips from the last bids until the awards have arrived.</summary>
    private const int StepsToClose = 5;

    private static readonly Reason NoRoom = new(ReasonCode.NoBids) { Data = new FlightReason.FitsNoRoute() };
    private static readonly Reason NoAnswer = new(ReasonCode.NoBids) { Data = new FlightReason.NoDroneTakesPart() };

    private readonly StationSessionLink _link = new(plan, book);
    private SimTime _closedAt;

    public PlanNegotiation Negotiation => Market;

    protected FlightPlan Plan => plan;

    protected PointBook Book => book;

    protected VisitSettings Settings => plan.Visits!;

    protected LotPoints Points { get; } = new(plan);

    protected abstract Market Market { get; }

    /// <summary>Each participating drone's answer to the opening call.</summary>
    protected SortedDictionary<int, PointsPriced> Members { get; } = [];

    protected SimTime Began => _link.Session.Began;

    /// <summary>Whether the points that have found no drone were offered for long enough.</summary>
    protected virtual bool HasOfferedAll => true;

    public static VisitAgenda For(FlightPlan plan, Fleet fleet, ContractNetInitiator contracts, PointBook book) =>
        plan.Visits switch
        {
            { IsCentral: true } => new CentralVisits(plan, fleet, contracts, book),
            { Bundles: not null } => new BundleVisits(plan, fleet, contracts, book),
            _ => new ReauctionedVisits(plan, fleet, contracts, book),
        };

    public MarketSession NewSession() => new(this, _link);

    /// <summary>Notes that a call has awarded a point.</summary>
    public virtual void OnAwarded()
    {
    }

    /// <summary>
    /// Notes that a drone has run out of points. <paramref name="isBack"/> means that a drone has also just become
    /// available again, and must not stay idle.
    /// </summary>
    public abstract void OnDroneFree(AgentContext context, bool isBack);

    public bool TryOpen(AgentContext context, AllocationChange changes)
    {
        if (Prepare(context) is not var (until, offersHeld))
        {
            return false;
        }

        _link.Session = new SessionId(book.LegNumber, context.Now);
        Members.Clear();
        Points.LegNumber = book.LegNumber;
        ImmutableArray<int> open = [.. book.Open.Order()];
        ILookup<int, int> held = book.Holders.Where(_ => offersHeld).ToLookup(one => one.Value.Index, one => one.Key);
        IEnumerable<int> drones = plan.DronesOf(book.Leg).Where(drone => fleet.IsAble(drone) || fleet.IsAway(drone))
            .Select(static drone => drone.Index);
        SimTime closed = until + (TalkTime(context) * (2 * StepsToClose));
        Market.Open(drones, open, (drone, at) => new OpenPoints(at, [.. held[drone]], open, closed));
        return true;
    }

    public void Note(int agent, RoundReply reply)
    {
        if (reply is PointsPriced priced && Market.Awaits(agent, priced))
        {
            var drone = new AgentId(agent);
            Members[agent] = priced;
            foreach ((int point, FlightReason reason) in priced.Refused.Where(one => IsOpenTask(one.Point)))
            {
                book.Refuse(point, drone, reason);
            }
        }
    }

    public bool TryStep(AgentContext context, List<Decision> decisions)
    {
        if (Market.IsClosed)
        {
            return false;
        }

        if (Market.HasLostAgent || Market.IsEmpty || !TryBeginStep(context))
        {
            _closedAt = context.Now;
            Market.Close(!Market.IsEmpty && IsWanted());
        }

        return true;
    }

    /// <summary>The station is no <see cref="Dispatcher"/>, so the awards go to its contract net at once.</summary>
    public void Conclude(AgentContext context, SimTime began, Volume traffic, List<Decision> decisions)
    {
        int awarded = 0;
        bool isSettled = Market.IsAdopted ? HasOfferedAll : Market.Allotment.Agents.Count == 0;
        foreach ((int point, int before, int winner) in Market.Results.Where(one => IsOpenTask(one.Task)).ToArray())
        {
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

        context.Emit(new PointsNegotiated(began, awarded, traffic.Messages));
    }

    /// <summary>Plans a session: when its last bids are due, and whether drones offer the points that they hold. Null
    /// if none is due.</summary>
    protected abstract (SimTime Until, bool OffersHeld)? Prepare(AgentContext context);

    /// <summary>Begins the next step of the protocol; false if there is none.</summary>
    protected abstract bool TryBeginStep(AgentContext context);

    /// <summary>Whether the best allocation found should replace the one at the start of the session.</summary>
    protected virtual bool IsWanted() => !Market.HasLostAgent;

    /// <inheritdoc cref="StationSessionLink.DelayToAll"/>
    protected SimDuration TalkTime(AgentContext context) => _link.DelayToAll(context);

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

    private bool IsOpenTask(int point) =>
        book.LegNumber == _link.Session.Leg && contracts.Find(book.Leg.TaskOf(point)) is not null;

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
