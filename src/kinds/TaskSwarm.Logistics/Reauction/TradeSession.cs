using TaskSwarm.Kernel.Agents;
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

/// <summary>
/// Vehicles trade requests. In a round, groups of neighbours disclose their routes to one member, which
/// proposes a cheaper deal among them (a multi-agent contract; Sandholm, AAAI Spring Symposium 1998). Each member
/// checks its new route, and the deals hold if all agree. A deal takes four round trips however many requests it moves,
/// and the groups think at the same time. During the day they trade what is not aboard yet, after each change.
/// </summary>
internal sealed class TradeSession(FleetPlan plan, FleetState fleet, RequestBook requests)
    : ReauctionSession(plan, fleet, requests)
{
    /// <summary>The last stage is repeated while it saves this share of the cost, at most so often.</summary>
    private const double LeastGain = 0.0005;
    private const int MaxRepeats = 12;

    /// <summary>A longer route would need too large a table of trips; the vehicles then hold auctions.</summary>
    private const int MaxRequestsOfRoute = 3000;

    /// <summary>From so many requests on, each gets the whole effort of a stage: usually, and if one has no vehicle or
    /// rides are limited.</summary>
    private const int FullEffortFrom = 150;
    private const int FullEffortToFitFrom = 40;

    /// <summary>During the day: the requests in a group, and the search for each. That grows with the new requests up
    /// to so many. In a larger group each step takes longer too, so it shrinks with the square.</summary>
    private const int DayGroup = 60;

    private const double DayEffort = 150;
    private const double MaxBurst = 10;

    /// <summary>A deal takes effect within so many reply times.</summary>
    private const int RepliesOfDeal = 3;

    private static readonly Cooling DayCooling = new(1, 0.05, 0.3);

    /// <summary>The requests in a group, the search for each, and its cooling. The first is quick, for whoever
    /// interrupts the planning. Large and hot deals then choose the vehicles; small and cool ones keep what has been
    /// gained.</summary>
    private static readonly (int Size, double Effort, Cooling Cooling)[] Stages =
    [
        (120, 100, new(1, 0.05, 0)),
        (400, 1700, new(3, 0.15, 0.8)),
        (400, 1200, new(2, 0.1, 0.3)),
        (300, 500, new(0.7, 0.04, 0.3)),
        (120, 150, new(0.3, 0.02, 0)),
    ];

    private readonly CentralRoutePlanner _deals = new();

    /// <summary>By request, who has its award, and who has it after the deals so far.</summary>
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

    protected override RoundInitiator Rounds => _isTrading ? _deals : base.Rounds;

    private int RoundsOfStage => RoundsOfStageFor(_owners.Count);

    private int PlannedRounds => Stages.Length * RoundsOfStage;

    private int[] Unassigned => Fleet.Holdings.Of(Allotment.Nobody).ToArray();

    /// <summary>Whether vehicles can trade, if the longest route has so many requests.</summary>
    public static bool MayTrade(int longestRoute) => longestRoute <= MaxRequestsOfRoute;

    /// <summary>The requests in the largest group that the first rounds of trades aim at.</summary>
    public static int LargestGroup(int rounds, int requests) =>
        Stages.Take(1 + ((rounds - 1) / RoundsOfStageFor(requests))).Max(stage => stage.Size);

    /// <summary>A fleet of several groups divides each stage into rounds, so that requests can cross their borders.
    /// </summary>
    private static int RoundsOfStageFor(int requests) => Math.Clamp(requests / 250, 1, 3);

    protected override bool TryBegin(AgentContext context, AllocationChange changes)
    {
        int longest = Fleet.Available.Select(vehicle => Fleet.Holdings.Of(vehicle).Length).DefaultIfEmpty().Max();
        bool trades = Plan.Reauction.Trades && MayTrade(longest);
        bool isRepeated = (changes & News) == AllocationChange.Again && Unassigned.SequenceEqual(_leftOut);
        RoundStep last = LastRound;
        IsPlanStanding &= (changes & (AllocationChange.NewTasks | AllocationChange.Lost)) == 0;
        _isTraded &= (changes & (AllocationChange.NewTasks | AllocationChange.Lost | AllocationChange.Back)) == 0;
        _isDaytime = context.Now.Micros >= Plan.PlanningEndMicros;
        _isTrading = trades && !_isTraded && (!_isDaytime || Plan.ImprovesByDay);
        _leftOut = Unassigned;
        GoOnAfter(last);

        // A short session would undo balance and makespan, and finds no room for what has only been announced again.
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

    protected override void Receive(AgentContext context, int vehicle, RoundReply reply)
    {
        if (_isTrading)
        {
            _deals.Receive(vehicle, reply);
            return;
        }

        base.Receive(context, vehicle, reply);
    }

    protected override IReadOnlyList<Decision> GoOn(AgentContext context)
    {
        while (_isTrading && (_deals.IsPolled || _deals.IsIdle))
        {
            if (_deals.IsIdle)
            {
                Record();
                _deals.Begin(_deals.Reports.Keys.ToArray());
            }
            else if (!(_isDaytime ? TryCallForDayDeals(context) : TryCallForDeals(context)))
            {
                return Close(context);
            }
        }

        return _isTrading ? [] : base.GoOn(context);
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

        // Small problems need less for each request, but room for one that is left out is hard to find in them too.
        bool isAnyLeftOut = _owners.Values.Any(owner => owner.Traded == Allotment.Nobody);
        bool isTight = isAnyLeftOut || Plan.Requests.Any(static order => order.MaxRideMicros is not null);
        double fullEffortFrom = isTight ? FullEffortToFitFrom : FullEffortFrom;
        effort *= Plan.Reauction.Effort * Math.Min(1, _owners.Count / fullEffortFrom) / RoundsOfStage;
        _deals.CallForDeals(TradeGroups.Form(_deals.Reports, held, size, random), effort, cooling);
        return true;
    }

    /// <summary>During the day there is one round, among the groups that have something new.</summary>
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
        List<TradeGroup> groups = TradeGroups.Form(_deals.Reports, held, DayGroup, random)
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
        _deals.CallForDeals(groups, effort, DayCooling, from, Fleet.IsDisrupted);
        return true;
    }

    private void Record()
    {
        int deals = _outcome.Improvements + (_deals.IsKept && _deals.HasNewRoutes ? 1 : 0);
        _outcome = _outcome with { Rounds = _outcome.Rounds + 1, Improvements = deals };
        foreach ((int id, int vehicle) in _deals.Holders.Where(_ => _deals.IsKept))
        {
            _owners[id] = (_owners[id].Awarded, vehicle);
        }
    }

    /// <summary>Awards what has changed hands, and announces again what has given way.</summary>
    private List<Decision> Close(AgentContext context)
    {
        End(context, isByBids: false);
        _deals.Abort();
        PlanningProgress.Report(1, 0, 0, () => []);
        context.Emit(_outcome);
        if (!_isDaytime && _outcome.Rounds < PlannedRounds && !IsCallDue)
        {
            context.Emit(new ReauctionCutShort(_outcome.Rounds, PlannedRounds));
        }

        return
        [
            .. from owner in _owners
               let awarded = owner.Value.Awarded
               where owner.Value.Traded != awarded
                   && (owner.Value.Traded != Allotment.Nobody || Fleet.IsHeldBy(owner.Key, awarded))
               select owner.Value.Traded == Allotment.Nobody
                   ? new Decision.Reannounce(new TaskId(owner.Key), ReasonCode.NotPlanned)
                   : (Decision)Move(owner.Key, awarded, owner.Value.Traded),
        ];
    }
}
