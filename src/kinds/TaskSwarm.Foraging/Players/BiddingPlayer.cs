using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Foraging.Players;

/// <summary>The terms of a call or an award: the load, and in an award the team that lifts it.</summary>
internal sealed record LoadTerms(Piece Load, ImmutableArray<AgentId> Team) : IMessage;

/// <summary>The winner of a load asks another player for help. It names the episode, so that a late request does not
/// count for the next one.</summary>
internal sealed record HelpWanted(Piece Load, int Episode) : INegotiationMessage;

/// <summary>
/// Bids for loads, and lifts those that it has won, or that a winner wants help with (FIPA contract net; coalitions as
/// in Shehory and Kraus 1998, by exhaustive search over the bidders).
/// </summary>
/// <remarks>The first player of a field calls for proposals, one load after another, and awards each to the players who
/// are there together soonest and are strong enough.</remarks>
internal sealed class BiddingPlayer : PlayerStrategy, IParticipantHost, IInitiatorHost
{
    private const string TimeIsUp = "the episode is over";

    private readonly ForagingPlan _plan;
    private readonly Surroundings _around;
    private readonly int _field;
    private readonly ContractNetParticipant _participant;
    private readonly ContractNetInitiator? _initiator;
    private readonly SortedDictionary<int, LoadTerms> _awards = [];
    private ImmutableArray<AgentId> _team = [];
    private Piece? _target;
    private int _episode = -1;

    /// <summary>Creates a player.</summary>
    /// <param name="plan">The plan.</param>
    /// <param name="options">Timeouts of the contract net.</param>
    /// <param name="rule">The strategy's award rule; loads go to teams by <see cref="Decide"/> instead.</param>
    /// <param name="field">The player's field.</param>
    /// <param name="player">Its number on the field.</param>
    public BiddingPlayer(ForagingPlan plan, ContractNetOptions options, IAwardRule rule, int field, int player)
    {
        (_plan, _field) = (plan, field);
        _around = new Surroundings(plan.Rules);
        _participant = new ContractNetParticipant(options, this);
        _initiator = player == 0 ? new ContractNetInitiator(options, rule, this) : null;
    }

    public override PlayerAction Act(AgentContext context, in FieldSeen seen)
    {
        _around.Update(seen);
        if (seen.Episode != _episode)
        {
            EndEpisode(context, isAllCollected: seen.Left == 0);
            _episode = seen.Episode;
            Announce(context);
        }

        ReportCollected(context);
        CallForNext(context);
        if (_target is not { } load)
        {
            return PlayerAction.None;
        }

        AskForHelp(context, load);
        return _around.GoTo(load, context.Random);
    }

    public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        if (message is HelpWanted wanted)
        {
            _target = wanted.Episode == _episode && _target is null ? wanted.Load : _target;
            return;
        }

        if (message is AcceptProposal { Terms: LoadTerms terms })
        {
            _team = terms.Team;
        }

        if (!_participant.OnMessage(context, sender, message))
        {
            _initiator?.OnMessage(context, sender, message);
        }
    }

    public override void OnRestart(AgentContext context)
    {
        _participant.OnRestart(context);
        _initiator?.OnRestart(context);
    }

    public override void OnTimer(AgentContext context, IMessage tag)
    {
        if (!_participant.OnTimer(context, tag))
        {
            _initiator?.OnTimer(context, tag);
        }
    }

    // ---- The first player calls for proposals. ----------------------------------------------------------------------

    public IReadOnlyList<AgentId> ParticipantsFor(AgentContext context, TaskSpec task) =>
        [.. Enumerable.Range(0, _plan.Rules.Players).Select(player => _plan.PlayerAt(_field, player))];

    public bool CallsAtOnce(AgentContext context, TaskSpec task) => false;

    public IMessage TermsOf(AgentContext context, TaskSpec task, AgentId winner) =>
        winner == AgentId.None ? _awards[task.Id.Number] with { Team = [] } : _awards[task.Id.Number];

    /// <summary>Awards the load to the strong enough team whose last member arrives first; among equals to the
    /// smallest, then to the lowest numbers.</summary>
    public AwardDecision? Decide(AgentContext context, TaskSpec task, IReadOnlyList<Bid> bids)
    {
        Piece load = _awards[task.Id.Number].Load;
        (double Steps, int Count, int Members) best = (double.PositiveInfinity, 0, 0);
        for (int members = 1; members < 1 << bids.Count; members++)
        {
            int levels = 0;
            double steps = 0;
            for (int i = 0; i < bids.Count; i++)
            {
                if ((members >> i & 1) == 1)
                {
                    levels += LevelOf(bids[i].Bidder);
                    steps = Math.Max(steps, bids[i].Cost);
                }
            }

            (double, int, int) team = (steps, System.Numerics.BitOperations.PopCount((uint)members), members);
            best = levels >= load.Level && team.CompareTo(best) < 0 ? team : best;
        }

        if (best.Members == 0)
        {
            return AwardDecision.Nobody;
        }

        Bid[] winners = [.. bids.Where((_, i) => (best.Members >> i & 1) == 1).OrderBy(bid => bid.Cost)];
        ImmutableArray<AgentId> ids = [.. winners.Select(bid => bid.Bidder)];
        _awards[task.Id.Number] = new LoadTerms(load, ids);
        return AwardDecision.Award(winners[0], ids[1..]);
    }

    public void OnClosed(AgentContext context, TaskSpec task, TaskState final) => _awards.Remove(task.Id.Number);

    private void Announce(AgentContext context)
    {
        for (int i = 0; _initiator is not null && _episode < _plan.Episodes && i < _around.Loads.Count; i++)
        {
            Piece load = _around.Loads[i];
            TaskId task = _plan.TaskOf(_field, _episode, i);
            _awards[task.Number] = new LoadTerms(load, []);
            _initiator.Announce(context, new TaskSpec(task, _plan.NameOf(task))
            {
                Release = context.Now,
                Locations = [_plan.PlaceOf(_field, load.Row, load.Column)],
            });
        }
    }

    /// <summary>Calls for the next load as soon as the players without one are strong enough for it.</summary>
    private void CallForNext(AgentContext context)
    {
        if (_initiator is null || _initiator.IsCalling)
        {
            return;
        }

        // Loads that are gone have no carriers any more, though their winners have not reported yet.
        var busy = _initiator.OpenTasks.Select(task => _awards[task.Id.Number])
            .Where(award => _around.Loads.Contains(award.Load)).SelectMany(award => award.Team).ToHashSet();
        int idle = Enumerable.Range(0, _plan.Rules.Players).Select(player => _plan.PlayerAt(_field, player))
            .Where(player => !busy.Contains(player)).Sum(LevelOf);
        TaskSpec? next = _initiator.WaitingTasks.Where(task => _awards[task.Id.Number].Load.Level <= idle)
            .MinBy(task => StepsTo(_awards[task.Id.Number].Load));
        if (next is not null)
        {
            _initiator.CallFor(context, next.Id);
        }
    }

    /// <summary>Steps until everybody could be at a load.</summary>
    private int StepsTo(Piece load) =>
        _around.Others.Append(_around.Self).Max(player => player.DistanceTo(load));

    private int LevelOf(AgentId player)
    {
        int number = player.Index - _plan.PlayerAt(_field, 0).Index;
        return number == 0 ? _around.Self.Level
            : number <= _around.Others.Count ? _around.Others[number - 1].Level
            : 0;
    }

    // ---- All players bid. -------------------------------------------------------------------------------------------

    public BidDecision Evaluate(AgentContext context, CallForProposals call) => _target is not null
        ? BidDecision.Refuse("carries another load")
        : BidDecision.Propose(_around.Self.DistanceTo(((LoadTerms)call.Terms!).Load));

    public bool OnAwarded(AgentContext context, HeldTask held)
    {
        if (_target is not null || held.Task.Locations.Count == 0)
        {
            return false;
        }

        int place = _around.Loads.FindIndex(load => IsOf(held, load));
        if (place < 0)
        {
            return false;
        }

        _target = _around.Loads[place];
        _participant.Start(context, held.Task.Id);
        AskForHelp(context, _around.Loads[place]);
        return true;
    }

    public bool OnCancelled(AgentContext context, HeldTask held, Reason reason) => true;

    private bool IsOf(HeldTask held, Piece load) =>
        _plan.PlaceOf(_field, load.Row, load.Column) == held.Task.Locations[0];

    /// <summary>Reports won loads that are gone, and turns from a load that is gone.</summary>
    private void ReportCollected(AgentContext context)
    {
        foreach (HeldTask held in _participant.Held.ToArray())
        {
            if (!_around.Loads.Exists(load => IsOf(held, load)))
            {
                _participant.Complete(context, held.Task.Id);
            }
        }

        _target = _target is { } load && _around.Loads.Contains(load) ? load : null;
    }

    /// <summary>A winner asks its team in every step, since a request may have been lost.</summary>
    private void AskForHelp(AgentContext context, Piece load)
    {
        if (_participant.Held.Count > 0)
        {
            foreach (AgentId helper in _team.Where(player => player != context.Self))
            {
                context.Send(helper, new HelpWanted(load, _episode));
            }
        }
    }

    private void EndEpisode(AgentContext context, bool isAllCollected)
    {
        _target = null;
        foreach (TaskSpec task in _initiator?.OpenTasks.ToArray() ?? [])
        {
            if (!isAllCollected || _initiator!.HolderOf(task.Id) == AgentId.None)
            {
                _initiator!.CancelTask(context, task.Id, TimeIsUp);
            }
        }

        foreach (HeldTask held in _participant.Held.ToArray())
        {
            if (isAllCollected)
            {
                _participant.Complete(context, held.Task.Id);
            }
            else
            {
                _participant.Fail(context, held.Task.Id, TimeIsUp);
            }
        }
    }
}
