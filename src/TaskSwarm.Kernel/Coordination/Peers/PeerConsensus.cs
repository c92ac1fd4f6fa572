using System.Buffers;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Peers;

/// <summary>A peer's beliefs in CBBA, with the statuses that tell far peers of the tasks as quickly.</summary>
internal sealed record PeerBeliefs(ConsensusNews News, Gossip Gossip) : IMessage
{
    public int SizeBytes => Gossip.SizeBytes + (16 * News.Beliefs.Count) + (12 * News.Stamps.Count);
}

/// <summary>
/// CBBA among peers (Choi, Brunet and How, IEEE T-RO 25(4), 2009), on whichever tasks are vacant. In each round a peer
/// extends its bundle and sends its beliefs to those in reach. It takes its bundle when its beliefs have not changed
/// for twice the greatest possible number of hops. Should lost messages let two take a task, one of them gives way.
/// </summary>
internal sealed class PeerConsensus(PeerWork work) : IPeerProtocol
{
    private readonly IBundleConsensus _bundle = work.Board.Plan.Settings.Consensus!(work.Board.Self);
    private readonly SortedSet<TaskId> _offered = [];
    private SimTime _nextRound = SimTime.Never;
    private int _changesSeen = -1;
    private int _quietRounds;

    private PeerBoard Board => work.Board;

    private SwarmPlan Plan => Board.Plan;

    public void OnHeartbeat(AgentContext context)
    {
        _changesSeen = -1;
        foreach (AgentId winner in _bundle.Beliefs.Select(static belief => belief.Winner).Distinct())
        {
            if (winner != AgentId.None && !work.Contacts.IsLive(winner))
            {
                _bundle.Forget(winner, context.Now);
                Stir(context.Now);
            }
        }

        // One round finds out whether anything has changed, here or for the neighbours.
        if (_offered.Count > 0)
        {
            _nextRound = SimTime.Min(_nextRound, RoundAfter(context.Now));
        }
    }

    public bool OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        if (message is PeerBeliefs beliefs)
        {
            work.Contacts.Hear(context, sender, beliefs.Gossip);
            FollowBoard(context);
            if (_bundle.Hear(beliefs.News))
            {
                Stir(context.Now);
            }
        }

        // Calls may still be on their way after a fork from the contract net.
        return message is PeerBeliefs or ContractNetMessage;
    }

    public SimTime GoOn(AgentContext context)
    {
        FollowBoard(context);
        if (context.Now >= _nextRound)
        {
            Round(context);
        }

        return _nextRound;
    }

    /// <summary>A gain that is above zero, falls as the cost rises, and is greater for any task of a higher priority.
    /// </summary>
    private static double GainOf(TaskSpec task, double cost) =>
        Math.Max(0, task.Priority) + 0.5 - (0.5 * cost / (1 + Math.Abs(cost)));

    private void FollowBoard(AgentContext context)
    {
        if (_changesSeen == Board.Changes)
        {
            return;
        }

        _changesSeen = Board.Changes;
        foreach (TaskId task in _offered.Where(task => Board.VacancyOf(task) is null).ToArray())
        {
            _offered.Remove(task);
            _bundle.Withdraw(task);
        }

        foreach (Vacancy vacancy in Board.Vacancies)
        {
            if (vacancy.From > context.Now || !_offered.Add(vacancy.Task))
            {
                continue;
            }

            if (vacancy.IsMine || work.Contacts.IsFirst)
            {
                vacancy.Announce(context);
            }

            _bundle.Offer(vacancy.Task);
            Stir(context.Now);
        }

        // The worker may have room for a task that it could not take before.
        _nextRound = _offered.Count > 0 ? SimTime.Min(_nextRound, RoundAfter(context.Now)) : SimTime.Never;
    }

    private void Round(AgentContext context)
    {
        TaskId[]? taken = null;
        Func<TaskSpec, double?>? costs = null;
        (double, int) Score(IReadOnlyList<TaskId> path, TaskId task)
        {
            if (taken?.SequenceEqual(path) != true)
            {
                taken = [.. path];
                costs = work.CostsAfter(context, path.Select(Board.SpecOf));
            }

            TaskSpec spec = Board.SpecOf(task);
            return Board.Find(task)!.Refusal is null && Plan.CanDo(context.Self, task) && costs!(spec) is double cost
                ? (GainOf(spec, cost * context.BidFactor), path.Count)
                : (double.NegativeInfinity, 0);
        }

        _quietRounds = _bundle.Build(Score) ? 0 : _quietRounds + 1;
        var beliefs = new PeerBeliefs(_bundle.News(context.Now), work.Contacts.All);
        context.Broadcast(work.Contacts.InReach(context), beliefs);
        int hops = Plan.Settings is { HasRange: false, Links: null } ? 1 : work.Contacts.Live.Count();
        _nextRound = _quietRounds <= 2 * hops ? RoundAfter(context.Now) : SimTime.Never;
        if (_nextRound == SimTime.Never)
        {
            TakeBundle(context);
        }
    }

    private void TakeBundle(AgentContext context)
    {
        foreach (TaskId task in _bundle.Path.ToArray())
        {
            _offered.Remove(task);
            _bundle.Withdraw(task);
            TaskSpec spec = Board.SpecOf(task);
            if (Board.VacancyOf(task) is not null && work.Bid(context, spec) is { Refusal: null } bid)
            {
                work.Take(context, spec, 0, bid, award: null);
            }
        }
    }

    private void Stir(SimTime now)
    {
        _quietRounds = 0;
        _nextRound = SimTime.Min(_nextRound, RoundAfter(now));
    }

    /// <summary>Rounds follow the clock, which all peers share.</summary>
    private SimTime RoundAfter(SimTime now) => new(((now.Micros / Plan.Arrival.Micros) + 1) * Plan.Arrival.Micros);
}
