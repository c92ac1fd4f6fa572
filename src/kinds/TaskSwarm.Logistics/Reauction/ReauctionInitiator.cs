using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Logistics.Reauction;

/// <summary>
/// Parameters of re-auction. All limits count rounds, never wall time: the run must not depend on the machine.
/// </summary>
/// <param name="Rounds">Rounds of re-auction in a planning session; 0 is the plain contract net.</param>
/// <param name="ClusterSize">Mean number of loads withdrawn in a round; at least 1.</param>
/// <param name="Swaps">Whether pairs of loads are swapped between two vehicles as well.</param>
/// <param name="TradeEffort">If positive, vehicles trade before the day instead, with this effort.</param>
internal sealed record ReauctionOptions(int Rounds, int ClusterSize = 10, bool Swaps = true, double TradeEffort = 0);

/// <summary>
/// The dispatcher's side of re-auction: repeated auctions of clusters of related loads (Heap and Pagnucco 2012) in the
/// manner of slack induction by string removals (Christiaens and Vanden Berghe 2020). In a round some vehicles offer
/// strings of neighbouring stops, all vehicles bid, and the loads are awarded one after the other to the lowest bid.
/// Then the round is kept or undone. A worse joint plan may be kept for a while to escape local optima; the best one is
/// restored at the end.
/// </summary>
/// <remarks>
/// An anytime heuristic without optimality guarantee: the plan is complete after every round. The number of messages
/// per round is proportional to the cluster's size.
/// </remarks>
internal sealed class ReauctionInitiator(AuctionState state, ReauctionOptions options, Vec3 depot) : RoundInitiator
{
    private readonly LoadSelection _selection = new(state, options);
    private readonly ClusterAuction _auction = new(state, depot);
    private readonly Acceptance _acceptance = new(state);
    private Phase _phase;
    private bool _isKept;

    private enum Phase
    {
        Idle,
        Polling,
        Offering,
        Bidding,
        Settling,
    }

    public AuctionState State => state;

    public override bool IsIdle => _phase == Phase.Idle;

    /// <summary>Rounds finished in this session.</summary>
    public int Rounds { get; private set; }

    /// <summary>Rounds of this session that improved the joint plan.</summary>
    public int Improvements { get; private set; }

    public int Swaps { get; private set; }

    /// <summary>Asks every vehicle for the version and cost of its plan: the first step with a new state.</summary>
    public void Poll() => CallAll(at => new CallForQuotes(at, []));

    /// <summary>Begins a session. The tolerance for worse plans decreases over its planned rounds; during the day there
    /// are none, and no worse plan is kept.</summary>
    public void BeginPlanning(int rounds)
    {
        Rounds = 0;
        Improvements = 0;
        Swaps = 0;
        _selection.ForgetNeighbours();
        _acceptance.BeginSession(rounds);
    }

    /// <summary>Begins a round. Does nothing if there is nothing to auction.</summary>
    public void BeginRound(RandomStream random)
    {
        if (!IsIdle)
        {
            throw new InvalidOperationException($"Round [{Current.Round}] is still under way.");
        }

        if (state.Count == 0)
        {
            return;
        }

        NextRound();
        Enter(Phase.Offering);
        _acceptance.BeginRound(Rounds, random);
        RoundKind kind = _selection.KindOf(Current.Round);
        List<StringOfStops> strings = _selection.Choose(kind, random);
        _auction.Open(kind, strings);
        foreach (StringOfStops s in strings)
        {
            Call(s.Vehicle, new OfferLoads(Current, s.Request, s.Stops, _acceptance.Epoch));
        }

        GoOn(random);
    }

    /// <summary>Restores the best joint plan of this session on every vehicle.</summary>
    public void RevertToBest()
    {
        foreach (TransportRequest request in state.Requests)
        {
            state.Assign(request.Id, AuctionState.Nobody);
        }

        CallAll(at => new RevertToBest(at, _acceptance.Epoch));
    }

    public void Receive(int vehicle, RoundReply answer, RandomStream random)
    {
        if (!Take(vehicle, answer))
        {
            return;
        }

        state.SetPlan(vehicle, answer.Version, answer.Cost);
        switch (answer)
        {
            case LoadsOffered offered:
                _auction.Withdraw(vehicle, offered.Requests);
                break;
            case QuotesGiven given:
                state.SetQuotes(vehicle, given.Quotes);
                break;
            case AwardAnswered answered:
                state.SetQuotes(vehicle, answered.Quotes);
                _auction.ConfirmAward(answered.Taken);
                break;
            case Reverted reverted:
                foreach (int request in reverted.Requests.Where(state.Knows))
                {
                    state.Assign(request, vehicle);
                }

                break;
        }

        GoOn(random);
    }

    public override void Abort()
    {
        base.Abort();
        _phase = Phase.Idle;
    }

    /// <summary>Excludes the silent vehicles and undoes the round, unless its outcome has been sent already.</summary>
    protected override void GoOnWithoutSilent()
    {
        foreach (int vehicle in Awaited.Keys)
        {
            state.SetAbsent(vehicle);
            _auction.CostsBefore.Remove(vehicle);
        }

        Awaited.Clear();
        if (_phase is Phase.Offering or Phase.Bidding)
        {
            Settle(keep: false);
        }

        FinishIfAnswered();
    }

    private void Enter(Phase phase)
    {
        _phase = phase;
        NextStep();
    }

    private void CallAll(Func<RoundStep, RoundCall> call)
    {
        NextRound();
        Enter(Phase.Polling);
        foreach (int vehicle in state.Present)
        {
            Call(vehicle, call(Current));
        }

        FinishIfAnswered();
    }

    /// <summary>Takes the steps of the round until one has to wait for answers.</summary>
    private void GoOn(RandomStream random)
    {
        if (Awaited.Count == 0 && _phase == Phase.Offering)
        {
            CollectBids(random);
        }

        while (Awaited.Count == 0 && _phase == Phase.Bidding)
        {
            AwardNext(random);
        }

        FinishIfAnswered();
    }

    private void CollectBids(RandomStream random)
    {
        if (!_auction.TryBeginBidding(random))
        {
            Settle(keep: false);
            return;
        }

        Enter(Phase.Bidding);
        AskForMissingQuotes(except: AuctionState.Nobody);
    }

    private void AwardNext(RandomStream random)
    {
        if (_auction.Left == 0)
        {
            Settle(_acceptance.Keeps(_auction.Change, _auction.HasDropped));
        }
        else if (_acceptance.IsHopeless(_auction.Change, _auction.Left))
        {
            Settle(keep: false);
        }
        else if (_auction.AwardNext(random) is (int winner, TransportRequest request))
        {
            NextStep();
            Call(winner, new AwardOnCondition(Current, request, _auction.Others(), _acceptance.Epoch));
            AskForMissingQuotes(except: winner);
        }
    }

    private void AskForMissingQuotes(int except)
    {
        foreach ((int vehicle, List<TransportRequest> requests) in _auction.MissingQuotes(except))
        {
            Call(vehicle, new CallForQuotes(Current, requests));
        }
    }

    private void Settle(bool keep)
    {
        _isKept = keep;
        Enter(Phase.Settling);
        if (!keep)
        {
            _auction.Undo();
        }
        else if (_auction.Change < 0)
        {
            Improvements++;
            Swaps += _auction.Kind == RoundKind.Swap ? 1 : 0;
        }

        foreach (int vehicle in _auction.CostsBefore.Keys)
        {
            Call(vehicle, new SettleRound(Current, keep));
        }
    }

    private void FinishIfAnswered()
    {
        if (Awaited.Count > 0)
        {
            return;
        }

        Rounds += _phase == Phase.Settling ? 1 : 0;
        if (_phase == Phase.Settling && _isKept)
        {
            _acceptance.RememberIfBest();
        }

        _phase = Phase.Idle;
    }
}
