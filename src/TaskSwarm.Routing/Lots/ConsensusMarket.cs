using System.Collections.Immutable;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Random;

namespace TaskSwarm.Routing.Lots;

/// <summary>The initiator of CBBA. It only announces the tasks and keeps the rounds in step. The agents agree among
/// themselves (<see cref="ConsensusBidder"/>), and it awards what they claim. If lost messages or a graph in several
/// parts leave two claims to a task, the lower price wins.</summary>
/// <param name="tasks">The tasks of the present consensus.</param>
/// <param name="links">The pairs of agents that talk to each other; null if all do.</param>
internal sealed class ConsensusMarket(ILotTasks tasks, IReadOnlyList<(int From, int To)>? links) : BundleMarket(tasks)
{
    /// <summary>The further rounds without a change for which conflicting claims may be due to lost messages.</summary>
    private const int Patience = 8;

    private readonly SortedDictionary<int, BundleBuilt> _claims = [];
    private int _diameter;
    private int _quietRounds;
    private int _lastRound;
    private bool _isAwarding;

    /// <summary>Equal agents want the same tasks, so often only one keeps its bundle in a round.</summary>
    public override int StepsFor(int tasks, int agents) =>
        ((2 * Math.Min(tasks, agents)) + 2) * (links is null ? 1 : agents);

    protected override void Hurry(RandomStream random)
    {
        if (Offered.Count > 0)
        {
            AwardClaims();
            Advance(random);
        }
    }

    protected override void OnOpened()
    {
        base.OnOpened();
        _diameter = CommunicationGraph.DiameterOf(links, Allotment.Agents);
    }

    protected override void CallForRound(bool isFirst)
    {
        _isAwarding = false;
        if (isFirst)
        {
            // Choi, Brunet and How prove convergence within as many rounds as tasks, times the diameter.
            _lastRound = Rounds + (2 * (Offered.Count + Patience) * _diameter);
            _quietRounds = 0;
            _claims.Clear();
        }

        ImmutableArray<int> offered = isFirst ? [.. Offered] : [];
        foreach (int agent in Allotment.Agents)
        {
            Call(agent, new CallForConsensus(
                Current, offered, isFirst ? [.. CommunicationGraph.NeighboursOf(links, Allotment.Agents, agent)] : []));
        }
    }

    protected override void Hear(int agent, RoundCall call, RoundReply reply)
    {
        if (reply is BundleBuilt built)
        {
            _claims[agent] = built;
            BetweenAgents += built.Sent;
        }
        else if (reply is BundleTaken taken)
        {
            SetPrice(agent, taken.Price);
        }
    }

    protected override void OnAnswered(RandomStream random)
    {
        if (_isAwarding)
        {
            return;
        }

        _quietRounds = _claims.Values.Any(static claim => claim.HasChanged) ? 0 : _quietRounds + 1;
        bool hasConflict = _claims.Values.SelectMany(static claim => claim.Tasks).CountBy(static task => task)
            .Any(static claimed => claimed.Value > 1);
        if (_quietRounds >= _diameter + (hasConflict ? Patience : 0) || Rounds >= _lastRound)
        {
            AwardClaims();
            Offered.Clear();
        }
    }

    private void AwardClaims()
    {
        IEnumerable<(int Agent, int Task, double Price)> best =
            from claim in _claims
            from bid in claim.Value.Tasks.Zip(claim.Value.Prices)
            group (Agent: claim.Key, Task: bid.First, Price: bid.Second) by bid.First into rivals
            select rivals.MinBy(static rival => rival.Price);
        _isAwarding = true;
        BeginStep();
        foreach (IGrouping<int, (int Agent, int Task, double Price)> won in best.GroupBy(static bid => bid.Agent))
        {
            Award(won.Key, [.. won.Select(static bid => (bid.Task, new WinningBid(bid.Price) { Together = 1 }))]);
        }
    }
}
