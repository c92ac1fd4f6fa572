using System.Collections.Immutable;
using TaskSwarm.Foraging.Field;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Foraging.Players;

/// <summary>
/// The part of a field's first player that calls for proposals, one load after another, and awards each to a team
/// (coalitions as in Shehory and Kraus 1998, by exhaustive search over the bidders).
/// </summary>
/// <remarks>The task is awarded to the team's leader, and is done when the load is gone. If a load is lifted before its
/// award, the task goes to the nearest player. Tasks whose loads are left at the end of the episode are
/// cancelled.</remarks>
internal sealed class LoadAuctioneer : IInitiatorHost
{
    private readonly ForagingPlan _plan;
    private readonly PlayerView _around;
    private readonly int _field;
    private readonly SortedDictionary<int, LoadTerms> _awards = [];

    /// <summary>The rule is not asked: loads go to teams by <see cref="Decide"/>.</summary>
    public LoadAuctioneer(
        ForagingPlan plan, ContractNetOptions options, IAwardRule rule, int field, PlayerView around)
    {
        _plan = plan;
        _field = field;
        _around = around;
        Initiator = new ContractNetInitiator(options with { StaleBids = StaleBidPolicy.Trust }, rule, this);
    }

    public ContractNetInitiator Initiator { get; }

    public IReadOnlyList<AgentId> ParticipantsFor(AgentContext context, TaskSpec task) => [.. _plan.PlayersOf(_field)];

    public bool CallsAtOnce(AgentContext context, TaskSpec task) => false;

    public IMessage TermsOf(AgentContext context, TaskSpec task, AgentId winner) =>
        winner == AgentId.None ? _awards[task.Id.Number] with { Team = [] } : _awards[task.Id.Number];

    public AwardDecision? Decide(AgentContext context, TaskSpec task, IReadOnlyList<Bid> bids)
    {
        LoadTerms terms = _awards[task.Id.Number];

        // The request for help may not have reached a member of the last team before this call did.
        HashSet<AgentId> busy = Busy();
        Bid[] winners = TeamFor(terms.Load, [.. bids.Where(bid => !busy.Contains(bid.Bidder))]);
        if (winners.Length == 0)
        {
            return AwardDecision.Nobody;
        }

        ImmutableArray<AgentId> ids = [.. winners.Select(bid => bid.Bidder)];
        _awards[task.Id.Number] = terms with { Team = ids };
        return AwardDecision.Award(winners[0], ids[1..]);
    }

    public void OnAwarded(AgentContext context, TaskSpec task, Bid winner)
    {
        if (!_awards[task.Id.Number].IsCollected)
        {
            CallForNext(context);
        }
    }

    public void OnClosed(AgentContext context, TaskSpec task, TaskState final) => _awards.Remove(task.Id.Number);

    /// <summary>Cancels the loads that are left at the end of an episode.</summary>
    public void CancelOpen(AgentContext context)
    {
        foreach (TaskSpec task in Initiator.OpenTasks.Where(task => !_awards[task.Id.Number].IsCollected).ToArray())
        {
            Initiator.CancelTask(context, task.Id, new PlayerReason.EpisodeOver());
        }
    }

    /// <summary>Awards each load that is gone and has no holder to the player who stands nearest, who reports it.
    /// The auctioneer stands in for one that seems to have failed.</summary>
    public void AwardCollected(AgentContext context, bool isAllCollected)
    {
        foreach (TaskSpec task in Initiator.OpenTasks.ToArray())
        {
            LoadTerms terms = _awards[task.Id.Number];
            if (!terms.IsCollected && (isAllCollected || !_around.Loads.Contains(terms.Load)))
            {
                AgentId nearest = _plan.PlayersOf(_field).MinBy(player => PieceOf(player).DistanceTo(terms.Load));
                terms = _awards[task.Id.Number] = terms with { IsCollected = true, Team = [nearest] };
            }

            if (terms.IsCollected && Initiator.HolderOf(task.Id) == AgentId.None)
            {
                AgentId reporter = Initiator.IsFailed(terms.Team[0]) ? context.Self : terms.Team[0];
                Initiator.Award(context, task.Id, new Bid(reporter, 0));
            }
        }
    }

    public void Announce(AgentContext context, int episode)
    {
        for (int i = 0; episode < _plan.Episodes && i < _around.Loads.Count; i++)
        {
            Piece load = _around.Loads[i];
            TaskId task = _plan.TaskOf(_field, episode, i);
            _awards[task.Number] = new LoadTerms(load, []);
            Initiator.Announce(context, new TaskSpec(task, _plan.NameOf(task))
            {
                Release = context.Now,
                Locations = [_plan.PlaceOf(_field, load.Row, load.Column)],

                // An award rule from outside chooses one winner, who has to be strong enough.
                IsTeamwork = context.HasOutsideAwards && _plan.PlayersOf(_field).Min(LevelOf) < load.Level,
            });
        }
    }

    /// <summary>Calls for the load at which enough players without one can gather soonest, if there is any.</summary>
    public void CallForNext(AgentContext context)
    {
        if (Initiator.IsCalling)
        {
            return;
        }

        AgentId[] idle = [.. _plan.PlayersOf(_field).Except(Busy())];
        TaskSpec? next = null;
        double least = double.PositiveInfinity;
        foreach (TaskSpec task in Initiator.WaitingTasks.Where(task => !_awards[task.Id.Number].IsCollected))
        {
            Piece load = _awards[task.Id.Number].Load;
            Bid[] team = TeamFor(load, [.. idle.Select(player => new Bid(player, PieceOf(player).DistanceTo(load)))]);
            if (team.Length > 0 && team[^1].Cost < least)
            {
                (next, least) = (task, team[^1].Cost);
            }
        }

        if (next is not null)
        {
            Initiator.CallFor(context, next.Id);
        }
    }

    /// <summary>The teams of the awarded loads that are still there.</summary>
    private HashSet<AgentId> Busy() =>
    [
        .. Initiator.OpenTasks.Where(task => Initiator.HolderOf(task.Id) != AgentId.None)
            .Select(task => _awards[task.Id.Number]).Where(award => !award.IsCollected).SelectMany(award => award.Team),
    ];

    /// <summary>The strong enough team whose last member arrives first; among equals the smallest, then that with the
    /// lowest numbers.</summary>
    /// <returns>Its bids in ascending order; none if the bidders are too weak.</returns>
    private Bid[] TeamFor(Piece load, Bid[] bids)
    {
        (double Steps, int Count, int Members) best = (double.PositiveInfinity, 0, 0);
        for (int members = 1; members < 1 << bids.Length; members++)
        {
            int levels = 0;
            double steps = 0;
            for (int i = 0; i < bids.Length; i++)
            {
                if ((members >> i & 1) == 1)
                {
                    levels += LevelOf(bids[i].Bidder);
                    steps = Math.Max(steps, bids[i].Cost);
                }
            }

            (double, int, int) team = (steps, System.Numerics.BitOperations.PopCount((uint)members), members);
            if (levels >= load.Level && team.CompareTo(best) < 0)
            {
                best = team;
            }
        }

        return [.. bids.Where((_, i) => (best.Members >> i & 1) == 1).OrderBy(bid => bid.Cost)];
    }

    private int LevelOf(AgentId player) => PieceOf(player).Level;

    private Piece PieceOf(AgentId player)
    {
        int number = player.Index - _plan.PlayerAt(_field, 0).Index;
        if (number == 0)
        {
            return _around.Self;
        }

        return number <= _around.Others.Count ? _around.Others[number - 1] : Piece.Unseen;
    }
}
