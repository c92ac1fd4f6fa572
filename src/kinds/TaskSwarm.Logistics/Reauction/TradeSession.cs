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
    private const int MaxRounds = 10;

    /// <summary>The trades end after so many rounds in a row without a deal. The first ones do not count: they are
    /// too hot to improve a good plan.</summary>
    private const int MaxIdleRounds = 4;

    /// <summary>The mean number of requests in a group.</summary>
    private const int GroupSize = 240;

    /// <summary>The search for a proposal, for each request of the group.</summary>
    private const double EffortPerRequest = 900;

    /// <summary>Each round begins cooler than the one before, so that it keeps more of what has been gained.</summary>
    private const double FirstHeat = 4.5;
    private const double LastHeat = 0.17;
    private const double CooledBy = 14;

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

    private int[] Unassigned => Fleet.Holdings.Of(AuctionState.Nobody).ToArray();

    protected override bool TryBegin(AgentContext context, AllocationChange changes)
    {
        bool trades = Plan.Reauction is { Rounds: > 0, TradeEffort: > 0 };
        bool isEarly = context.Now.Micros < Plan.PlanningEndMicros;
        _isTraded &= (changes & (AllocationChange.NewTasks | AllocationChange.Lost | AllocationChange.Back)) == 0;
        (RoundStep last, int[] before) = (LastRound, _leftOut);
        (_isTrading, _leftOut) = (trades && isEarly && !_isTraded, Unassigned);
        GoOnAfter(last);
        if (!_isTrading)
        {
            // A re-auction would undo the balance, and finds no room for what has only been announced again.
            bool isRepeated = _isTraded && (changes & News) == AllocationChange.Again && _leftOut.SequenceEqual(before);
            bool isFutile = trades && (_leftOut.Length > 0 ? isRepeated : Plan.Terms.Balance > 0);
            return !isFutile && base.TryBegin(context, changes);
        }

        _owners.Clear();
        foreach ((TransportRequest request, int holder) in Fleet.Assignable)
        {
            _owners[request.Id] = (holder, holder);
        }

        (_outcome, _idleRounds) = (new(0, 0, 0, 0, 0), 0);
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
        _outcome = _outcome with { CostBefore = _outcome.Rounds == 0 ? cost : _outcome.CostBefore, CostAfter = cost };
        _isTraded = _outcome.Rounds == MaxRounds || _idleRounds == MaxIdleRounds;
        if (_isTraded || IsCallDue || context.Now.Micros >= Plan.PlanningEndMicros)
        {
            return false;
        }

        ILookup<int, TransportRequest> held = Fleet.Assignable.Select(open => open.Request)
            .Where(request => _owners.ContainsKey(request.Id)).ToLookup(request => _owners[request.Id].Traded);
        VehicleState[] routes = [.. _deals.Reports.Values];
        PlanningProgress.Report(
            (double)_outcome.Rounds / MaxRounds, cost / PlanTerms.Unit, held[AuctionState.Nobody].Count(),
            () => routes.Select(route => (route.Vehicle.Name, route.Stops)));
        RandomStream random = context.Stream(StreamPurposes.Market);
        int size = (int)(GroupSize * random.NextUniform(0.5, 1.5));

        // Small problems need less for each request.
        double effort = Plan.Reauction.TradeEffort * EffortPerRequest * Math.Min(1, _owners.Count / 100.0);
        double hot = FirstHeat * Math.Pow(LastHeat / FirstHeat, _outcome.Rounds / (MaxRounds - 1.0));
        _deals.CallForDeals(TradeGroups.Form(_deals.Reports, held, size, random), effort, new(hot, hot / CooledBy));
        return true;
    }

    private void Record()
    {
        bool hasGained = _deals.IsKept && _deals.HasNewRoutes;
        _idleRounds = hasGained || _outcome.Rounds < MaxIdleRounds ? 0 : _idleRounds + 1;
        int deals = _outcome.Improvements + (hasGained ? 1 : 0);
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
        if (!_isTraded && !IsCallDue)
        {
            context.Emit(new ReauctionCutShort(_outcome.Rounds, MaxRounds));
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
