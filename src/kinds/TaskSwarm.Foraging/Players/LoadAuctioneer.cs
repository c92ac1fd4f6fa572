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
        Initiator = new ContractNetInitiator(options, rule, this);
    }

    public ContractNetInitiator Initiator { get; }

    public IReadOnlyList<AgentId> ParticipantsFor(AgentContext context, TaskSpec task) => [.. _plan.PlayersOf(_field)];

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
            if (levels >= load.Level && team.CompareTo(best) < 0)
            {
                best = team;
            }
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

    /// <summary>Cancels the loads of an episode that is over, unless their holders are to report them.</summary>
    public void CancelOpen(AgentContext context, bool isAllCollected)
    {
        foreach (TaskSpec task in Initiator.OpenTasks.ToArray())
        {
            if (!isAllCollected || Initiator.HolderOf(task.Id) == AgentId.None)
            {
                Initiator.CancelTask(context, task.Id, BiddingPlayer.TimeIsUp);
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

    /// <summary>Calls for the next load as soon as the players without one are strong enough for it.</summary>
    public void CallForNext(AgentContext context)
    {
        if (Initiator.IsCalling)
        {
            return;
        }

        // Loads that are gone have no carriers any more, though their winners have not reported yet.
        var busy = Initiator.OpenTasks.Select(task => _awards[task.Id.Number])
            .Where(award => _around.Loads.Contains(award.Load)).SelectMany(award => award.Team).ToHashSet();
        int idle = _plan.PlayersOf(_field).Where(player => !busy.Contains(player)).Sum(LevelOf);
        TaskSpec? next = Initiator.WaitingTasks.Where(task => _awards[task.Id.Number].Load.Level <= idle)
            .MinBy(task => StepsTo(_awards[task.Id.Number].Load));
        if (next is not null)
        {
            Initiator.CallFor(context, next.Id);
        }
    }

    /// <summary>Steps until everybody could be at a load.</summary>
    private int StepsTo(Piece load) =>
        _around.Others.Append(_around.Self).Max(player => player.DistanceTo(load));

    private int LevelOf(AgentId player)
    {
        int number = player.Index - _plan.PlayerAt(_field, 0).Index;
        if (number == 0)
        {
            return _around.Self.Level;
        }

        return number <= _around.Others.Count ? _around.Others[number - 1].Level : 0;
    }
}
