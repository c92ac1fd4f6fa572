using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Logistics.Runs;
using TaskSwarm.Routing;
using TaskSwarm.Routing.Lots;

namespace TaskSwarm.Logistics.Reauction;

/// <summary>The vehicles trade requests. In each round, groups of neighbours disclose their routes to
/// one member, which proposes cheaper routes for the group: a deal (a multi-agent contract; Sandholm, AAAI Spring
/// Symposium 1998). The deals take effect only if every member accepts its new route. A deal takes four round trips
/// however many requests it moves, and the groups search in parallel. During the day, a trade of the requests not yet
/// aboard follows each change.</summary>
[FormerName("TaskSwarm.Logistics.Reauction.TradeSession")]
internal sealed class TradeAgenda(FleetPlan plan, FleetState fleet, RequestBook requests)
    : ReauctionAgenda(plan, fleet, requests)
{
    /// <summary>The last stage is repeated while it saves this share of the cost, at most <see cref="MaxRepeats"/>
    /// times.</summary>
    private const double LeastGain = 0.0005;
    private const int MaxRepeats = 12;

    /// <summary>If a route has more requests than this, vehicles hold re-auctions instead of trades, because the travel
    /// time table would be too large.</summary>
    private const int MaxRequestsOfRoute = 3000;

    /// <summary>Problems with fewer requests than this get proportionally less search effort.
    /// <see cref="FullEffortToFitFrom"/> applies instead if a request is unassigned or may be, or rides are limited.
    /// </summary>
    private const int FullEffortFrom = 150;
    private const int FullEffortToFitFrom = 40;

    /// <summary>The number of requests per group during the day. The search effort per request,
    /// <see cref="DayEffort"/>, grows with the number of new requests up to <see cref="MaxBurst"/> times, and shrinks
    /// quadratically for larger groups, whose steps are slower.</summary>
    private const int DayGroup = 60;

    private const double DayEffort = 150;
    private const double MaxBurst = 10;

    /// <summary>A deal takes effect within this many reply timeouts.</summary>
    private const int RepliesOfDeal = 3;

    private static readonly Cooling DayCooling = new(1, 0.05, 0.3);

    /// <summary>The stages of a trade before the day: requests per group, search effort per request, and annealing
    /// schedule. The first stage is quick, in case planning is interrupted. Large, hot stages then assign requests to
    /// vehicles, and small, cool stages refine the routes.</summary>
    private static readonly (int Size, double Effort, Cooling Cooling)[] Stages =
    [
        (120, 100, new(1, 0.05, 0)),
        (400, 1700, new(3, 0.15, 0.8)),
        (400, 1200, new(2, 0.1, 0.3)),
        (300, 500, new(0.7, 0.04, 0.3)),
        (120, 150, new(0.3, 0.02, 0)),
    ];

    private readonly CentralRoutePlanner _deals = new();

    /// <summary>By request, the vehicle that holds the award, and the vehicle that has the request after the deals so
    /// far.</summary>
    private readonly SortedDictionary<int, (int Awarded, int Traded)> _owners = [];

    /// <summary>The requests that were not in the last trade.</summary>
    private int[] _fresh = [];
    private ReauctionEnded _outcome = new(0, 0, 0, 0, 0);
    private int[] _leftOut = [];
    private bool _isDaytime;
    private int _idleRounds;
    private bool _isTrading;

    /// <summary>Whether the trades have ended, and no request or vehicle has come or gone since.</summary>
    private bool _isTraded;

    public override PlanNegotiation Negotiation => _isTrading ? _deals : base.Negotiation;

    private int RoundsOfStage => RoundsOfStageFor(_owners.Count);

    private int PlannedRounds => Stages.Length * RoundsOfStage;

    private int[] Unassigned => Fleet.Holdings.Of(Allotment.Nobody).ToArray();

    /// <summary>Whether the longest route, by its number of requests, is short enough for trades.</summary>
    public static bool MayTrade(int longestRoute) => longestRoute <= MaxRequestsOfRoute;

    /// <summary>The largest target group size, in requests, within the first <paramref name="rounds"/> rounds of a
    /// trade.</summary>
    public static int LargestGroup(int rounds, int requests) =>
        Stages.Take(1 + ((rounds - 1) / RoundsOfStageFor(requests))).Max(stage => stage.Size);

    /// <summary>The number of rounds per stage. Large problems get several, each with different groups, so that
    /// requests can move between groups.</summary>
    private static int RoundsOfStageFor(int requests) => Math.Clamp(requests / 250, 1, 3);

    protected override bool TryBegin(AgentContext context, AllocationChange changes)
    {
        int longest = Fleet.Available.Select(vehicle => Fleet.Holdings.Of(vehicle).Length).DefaultIfEmpty().Max();
        bool trades = Plan.Reauction.Trades && MayTrade(longest);
        bool isRepeated = (changes & News) == AllocationChange.Again && Unassigned.SequenceEqual(_leftOut);
        RoundStep last = Negotiation.Current;
        IsPlanStanding &= (changes & (AllocationChange.NewTasks | AllocationChange.Lost)) == 0;
        _isTraded &= (changes & (AllocationChange.NewTasks | AllocationChange.Lost | AllocationChange.Back)) == 0;
        _isDaytime = context.Now.Micros >= Plan.PlanningEndMicros;
        _isTrading = trades && !_isTraded && (!_isDaytime || Plan.ImprovesByDay);
        _leftOut = Unassigned;
        Negotiation.ResumeAfter(last);

        // Skip a pointless short session: it would worsen balance and makespan, and cannot place requests that the last
        // session already left out.
        bool isFutile = _leftOut.Length > 0 ? isRepeated && (_isTraded || IsPlanStanding) : Plan.IsEvened;
        if (isFutile && (_isDaytime || !(_isTrading || IsPlanningDue(context))))
        {
            return false;
        }

        if (!_isTrading)
        {
            return base.TryBegin(context, changes);
        }

        int[] members = [.. _isDaytime ? DayMembers : Fleet.Available];
        HashSet<int> known = [.. _owners.Keys];
        _owners.Clear();
        foreach ((TransportRequest open, int holder) in _isDaytime ? Fleet.AssignableAmong(members) : Fleet.Assignable)
        {
            _owners[open.Id] = (holder, holder);
        }

        _fresh = [.. _owners.Keys.Except(known)];
        _outcome = new(0, 0, 0, 0, 0);
        _idleRounds = 0;
        Fleet.Called.Clear();
        _deals.Begin(members);
        return true;
    }

    public override bool TryStep(AgentContext context, List<Decision> decisions)
    {
        if (!_isTrading)
        {
            return base.TryStep(context, decisions);
        }

        if (!_deals.IsClosed)
        {
            return _isDaytime ? TryCallForDayDeals(context) : TryCallForDeals(context);
        }

        Record();
        _deals.Begin(_deals.Reports.Keys.ToArray());
        return true;
    }

    private bool TryCallForDeals(AgentContext context)
    {
        long cost = _deals.ReportedCost;
        _idleRounds = Math.Abs(_outcome.CostAfter - cost) > LeastGain * cost ? 0 : _idleRounds + 1;
        _outcome = _outcome with { CostBefore = _outcome.Rounds == 0 ? cost : _outcome.CostBefore, CostAfter = cost };
        _isTraded = _outcome.Rounds >= PlannedRounds + (_idleRounds < 2 ? MaxRepeats : 0);
        if (_isTraded || IsCallDue || context.Now.Micros >= Plan.PlanningEndMicros)
        {
            return false;
        }

        ILookup<int, TransportRequest> held = Fleet.Assignable.Select(open => open.Request)
            .Where(request => _owners.ContainsKey(request.Id)).ToLookup(request => _owners[request.Id].Traded);
        if (Plan.Districts is null)
        {
            VehicleState[] routes = [.. _deals.Reports.Values];
            PlanningProgress.Report(
                Math.Min(0.99, (double)_outcome.Rounds / PlannedRounds), cost / PlanTerms.Unit,
                held[Allotment.Nobody].Count(), () => routes.Select(route => (route.Vehicle.Name, route.Stops)));
        }

        RandomStream random = context.Stream(StreamPurposes.Market);
        int stage = Math.Min(_outcome.Rounds / RoundsOfStage, Stages.Length - 1);
        (int size, double effort, Cooling cooling) = Stages[stage];

        // Small problems need less effort per request, but placing an unassigned request is hard even in a small
        // problem.
        bool isAnyLeftOut = _owners.Values.Any(owner => owner.Traded == Allotment.Nobody);
        bool isTight = isAnyLeftOut
            || Plan.Requests.Any(static order => order.MaxRideMicros is not null || order.CostIfUnserved is not null);
        double fullEffortFrom = isTight ? FullEffortToFitFrom : FullEffortFrom;
        effort *= Plan.Reauction.Effort * Math.Min(1, _owners.Count / fullEffortFrom) / RoundsOfStage;
        _deals.CallForDeals(TradeGroupPartitioner.Form(_deals.Reports, held, size, random), effort, cooling, random);
        return true;
    }

    /// <summary>Asks for deals during the day: a single round, among the groups with new or unassigned requests, or
    /// among all groups if there are no such requests.</summary>
    private bool TryCallForDayDeals(AgentContext context)
    {
        long cost = _deals.ReportedCost;
        _outcome = _outcome with { CostBefore = _outcome.Rounds == 0 ? cost : _outcome.CostBefore, CostAfter = cost };
        if (_outcome.Rounds > 0 || IsCallDue || _deals.Reports.Count == 0)
        {
            return false;
        }

        ILookup<int, TransportRequest> held = Fleet.AssignableAmong(_deals.Reports.Keys)
            .Where(open => _owners.ContainsKey(open.Request.Id))
            .Where(open => open.Holder == Allotment.Nobody || _deals.MayMove(open.Holder, open.Request.Id))
            .ToLookup(open => open.Holder, open => open.Request);
        HashSet<int> news = [.. _fresh, .. _leftOut];
        RandomStream random = context.Stream(StreamPurposes.Market);
        List<TradeGroup> groups = TradeGroupPartitioner.Form(_deals.Reports, held, DayGroup, random)
            .FindAll(group => news.Count == 0 || group.Requests.Exists(request => news.Contains(request.Id)));
        if (groups is [])
        {
            return false;
        }

        double burst = Math.Clamp((double)_fresh.Length / groups.Count, 1, MaxBurst);
        double bound = Math.Min(1, (double)DayGroup / groups.Max(group => group.Requests.Count));
        long from = context.Now.Micros + (RepliesOfDeal * Plan.ContractNet.ReplyWithin.Micros);
        context.Emit(new RoutesDisclosed(IsCentral: groups[0].Vehicles.Count == _deals.Reports.Count
            && Plan is { Districts: null, ContractNet.Directory: null }));
        double effort = DayEffort * Plan.Reauction.Effort * burst * bound * bound;
        _deals.CallForDeals(groups, effort, DayCooling, random, from, Fleet.IsDisrupted);
        return true;
    }

    private void Record()
    {
        int deals = _outcome.Improvements + (_deals.IsAdopted && _deals.HasNewRoutes ? 1 : 0);
        _outcome = _outcome with { Rounds = _outcome.Rounds + 1, Improvements = deals };
        foreach ((int id, int vehicle) in _deals.Holders.Where(_ => _deals.IsAdopted))
        {
            _owners[id] = (_owners[id].Awarded, vehicle);
        }
    }

    /// <summary>Awards the reassigned requests, and announces the displaced requests again.</summary>
    protected override void Conclude(AgentContext context, List<Decision> decisions)
    {
        if (!_isTrading)
        {
            base.Conclude(context, decisions);
            return;
        }

        PlanningProgress.Report(1, 0, 0, () => []);
        context.Emit(_outcome);
        if (!_isDaytime && _outcome.Rounds < PlannedRounds && !IsCallDue)
        {
            context.Emit(new ReauctionCutShort(_outcome.Rounds, PlannedRounds));
        }

        decisions.AddRange(
            from owner in _owners
            let awarded = owner.Value.Awarded
            where owner.Value.Traded != awarded
                && (owner.Value.Traded != Allotment.Nobody || Fleet.IsHeldBy(owner.Key, awarded))
            select owner.Value.Traded == Allotment.Nobody
                ? new Decision.Reannounce(new TaskId(owner.Key), WhyLeftOut(owner.Key, ReasonCode.NotPlanned))
                : (Decision)Move(owner.Key, awarded, owner.Value.Traded));
    }
}
