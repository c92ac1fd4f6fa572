using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Elections;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Routing.Lots;

namespace TaskSwarm.Tests.AllKinds.Protocols;

/// <summary>Keeps what leaves the bidders, whose names have a prefix.</summary>
internal sealed class SentMessages(string prefix) : IMessageTap
{
    public List<IMessage> Messages { get; } = [];

    /// <summary>The only receiver that counts; null for any.</summary>
    public AgentId? To { get; init; }

    /// <summary>Whether a message of the shared protocols tells only prices, sets of tasks, progress and refusals. A
    /// type that is not named here fails, so that somebody has to look at its fields.</summary>
    public static bool IsPublic(IMessage message) => message switch
    {
        Propose bid => bid.Terms is null,
        ParticipantHeartbeat beat => beat.Description?.Capacity is null && beat.Lapsed.Count == 0,
        UnansweredHeartbeat again => IsPublic(again.Heartbeat),
        PlanPriced priced => priced.Tasks.IsDefault || IsSet(priced.Tasks),
        OffersMade made => made.Offers.All(offer => IsSet(offer.Tasks)),
        BundlesPriced bids => bids.Bundles.All(bundle => IsSet(bundle.Tasks)),
        BundleBuilt built => IsSet(built.Tasks),
        BeliefsShared shared => IsSet(shared.News.Beliefs.Select(belief => belief.Task.Number)),
        BidsMade or LotKept or PlanImproved or BundleTaken or PlanAdopted or RoundSettled => true,
        Refuse or InformDone or InformFailure or CancelAnswer or AwardReceipt => true,
        LeaderProbe or VoteRequest or VoteCast or VacancyQuery => true,
        _ => false,
    };

    /// <summary>Whether some tasks are sorted, and so tell no order of a route.</summary>
    public static bool IsSet(IEnumerable<int> tasks) => tasks.SequenceEqual(tasks.Order());

    public void OnSent(AgentCell sender, AgentId to, long sequence, IMessage message, SimTime at)
    {
        if (sender.Name.StartsWith(prefix, StringComparison.Ordinal) && to != sender.Id && to == (To ?? to))
        {
            Messages.Add(MessageBoxPool.Keep(message));
        }
    }

    public void OnDue(AgentCell receiver, in Envelope envelope)
    {
    }
}
