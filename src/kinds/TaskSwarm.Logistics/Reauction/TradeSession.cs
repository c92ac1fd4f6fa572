using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Logistics.Agents;
using TaskSwarm.Logistics.Runs;
using TaskSwarm.Routing;

namespace TaskSwarm.Logistics.Reauction;

/// <summary>
/// Before the day, vehicles trade requests. In a round, groups of neighbours disclose their routes to one member, which
/// proposes a cheaper deal among them (a multi-agent contract; Sandholm, AAAI Spring Symposium 1998). Each member
/// checks its new route, and the deals hold if all agree. A deal takes four round trips however many requests it moves,
/// and the groups think at the same time. Later sessions are re-auctions.
/// </summary>
internal sealed class TradeSession(FleetPlan plan, FleetState fleet, IReadOnlyCollection<int> waiting)
    : ReauctionSession(plan, fleet, waiting)
{
    /// <summary>The last stage is repeated while it saves this share of the cost, at most so often.</summary>
    private const double LeastGain = 0.0005;
    private const int MaxRepeats = 12;

    /// <summary>A longer route would need too large a table of trips; the vehicles then hold auctions.</summary>
    private const int MaxRequestsOfRoute = 3000;

    /// <summary>From so many requests on, each gets the whole effort of a stage: if all have a vehicle, and if not.
    /// </summary>
    private const int FullEffortFrom = 150;
    private const int FullEffortToFitFrom = 40;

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
    private ReauctionEnded _outcome = new(0, 0, 0, 0, 0);
    private int[] _leftOut = [];
    private int _idleRounds;
    private bool _isTrading;

    /// <summary>Whether the trades have ended, and no request or vehicle has come or gone since.</summary>
    private bool _isTraded;

    protected override RoundInitiator Rounds => _isTrading ? _deals : base.Rounds;

    private int RoundsOfStage => RoundsOfStageFor(_owners.Count);

    private int PlannedRounds => Stages.Length * RoundsOfStage;

    private int[] Unassigned => Fleet.Holdings.Of(AuctionState.Nobody).ToArray();

    /// <summary>Whether vehicles trade before the day, if the longest route has so many requests.</summary>
    public static bool Trades(FleetPlan plan, int longestRoute) =>
        plan.Reauction is { Rounds: > 0, TradeEffort: > 0 } && longestRoute <= MaxRequestsOfRoute;

    /// <summary>The requests in the largest group that the first rounds of trades aim at.</summary>
    public static int LargestGroup(int rounds, int requests) =>
        Stages.Take(1 + ((rounds - 1) / RoundsOfStageFor(requests))).Max(stage => stage.Size);

    /// <summary>A fleet of several groups divides each stage into rounds, so that requests can cross their borders.
    /// </summary>
    private static int RoundsOfStageFor(int requests) => Math.Clamp(requests / 250, 1, 3);

    protected override bool TryBegin(AgentContext context, AllocationChange changes)
    {
        int longest = Fleet.Available.Select(vehicle => Fleet.Holdings.Of(vehicle).Length).DefaultIfEmpty().Max();
        bool trades = Trades(Plan, longest);
        bool isEarly = context.Now.Micros < Plan.PlanningEndMicros;
        _isTraded &= (changes & (AllocationChange.NewTasks | AllocationChange.Lost | AllocationChange.Back)) == 0;
        RoundStep last = LastRound;
        int[] before = _leftOut;
        _isTrading = trades && isEarly && !_isTraded;
        _leftOut = Unassigned;
        GoOnAfter(last);
        if (!_isTrading)
        {
            // A re-auction would undo balance and makespan, and finds no room for what has only been announced again.
            bool isRepeated = _isTraded && (changes & News) == AllocationChange.Again && _leftOut.SequenceEqual(before);
            bool isEvened = Plan.Terms.Makespan > 0 || (trades && Plan.Terms.Balance > 0);
            bool isFutile = _leftOut.Length > 0 ? trades && isRepeated : isEvened;
            return !isFutile && base.TryBegin(context, changes);
        }

        _owners.Clear();
        foreach ((TransportRequest request, int holder) in Fleet.Assignable)
        {
            _owners[request.Id] = (holder, holder);
        }

        _outcome = new(0, 0, 0, 0, 0);
        _idleRounds = 0;
        Fleet.Called.Clear();
        _deals.Begin(Fleet.Available);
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
            else if (!TryCallForDeals(context))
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
                held[AuctionState.Nobody].Count(), () => routes.Select(route => (route.Vehicle.Name, route.Stops)));
        }

        RandomStream random = context.Stream(StreamPurposes.Market);
        int stage = Math.Min(_outcome.Rounds / RoundsOfStage, Stages.Length - 1);
        (int size, double effort, Cooling cooling) = Stages[stage];

        // Small problems need less for each request, but room for one that is left out is hard to find in them too.
        bool isAnyLeftOut = _owners.Values.Any(owner => owner.Traded == AuctionState.Nobody);
        double fullEffortFrom = isAnyLeftOut ? FullEffortToFitFrom : FullEffortFrom;
        effort *= Plan.Reauction.TradeEffort * Math.Min(1, _owners.Count / fullEffortFrom) / RoundsOfStage;
        _deals.CallForDeals(TradeGroups.Form(_deals.Reports, held, size, random), effort, cooling);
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
        End();
        _deals.Abort();
        PlanningProgress.Report(1, 0, 0, () => []);
        context.Emit(_outcome);
        if (_outcome.Rounds < PlannedRounds && !IsCallDue)
        {
            context.Emit(new ReauctionCutShort(_outcome.Rounds, PlannedRounds));
        }

        return
        [
            .. from owner in _owners
               let awarded = owner.Value.Awarded
               where owner.Value.Traded != awarded
                   && (owner.Value.Traded != AuctionState.Nobody || Fleet.IsHeldBy(owner.Key, awarded))
               select owner.Value.Traded == AuctionState.Nobody
                   ? new Decision.Reannounce(new TaskId(owner.Key), ReasonCode.NotPlanned)
                   : (Decision)Move(owner.Key, awarded, owner.Value.Traded),
        ];
    }
}
