using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Peers;

/// <summary>
/// Low-level access to claims, for a <see cref="PeerProtocol"/> that calls for bids and awards tasks with contract net
/// messages. Stored runs keep those messages, and a monitor checks them.
/// </summary>
public sealed class PeerClaims
{
    private const int BytesOfCallAndBid = 256;

    private readonly PeerWork _work;
    private SimDuration? _replyTime;

    internal PeerClaims(AgentContext context, PeerWork work)
    {
        Context = context;
        _work = work;
    }

    /// <summary>The context of the current reaction, for emitting events and looking up the names of agents.</summary>
    public AgentContext Context { get; }

    /// <summary>The rules of the swarm.</summary>
    public SwarmPlan Plan => Board.Plan;

    /// <summary>What the peer knows of the tasks.</summary>
    public PeerBoard Board => _work.Board;

    /// <summary>
    /// How long to wait for the answers to a call: <c>replyWithin</c>, or longer on a slow radio. There it is the time
    /// to send a call and an answer for each peer, assuming that heartbeats use half of the bandwidth.
    /// </summary>
    public SimDuration ReplyTime => _replyTime ??= new(Math.Max(
        Plan.Options.ReplyWithin.Micros, (Context.TimeToSend(Plan.Settings.Agents, BytesOfCallAndBid) * 2).Micros));

    /// <summary>The latest known status of a peer.</summary>
    public PeerStatus StatusOf(AgentId peer) => _work.Contacts.StatusOf(peer);

    /// <summary>Sends all known statuses to a peer whose knowledge is out of date.</summary>
    public void SendStatuses(AgentId to) => Context.Send(to, _work.Contacts.All);

    /// <summary>Records that this peer offers a known task, and returns the id of the new call.</summary>
    public ConversationId Announce(TaskId task)
    {
        Board.VacancyOf(task)?.Announce(Context);
        return new ConversationId(Board.Self, task, ++Board.Find(task)!.Announcement);
    }

    /// <summary>Learns of a task from a call for it.</summary>
    public void Hear(ConversationId call)
    {
        if (Board.Learn(Context.Now, call.Task) is KnownTask known)
        {
            known.Announcement = Math.Max(known.Announcement, call.Announcement);
        }

        if (Board.VacancyOf(call.Task) is Vacancy vacancy)
        {
            vacancy.CalledAt = Context.Now;
            vacancy.Reason = null;
        }
    }

    /// <summary>Leaves a vacant task to other peers for a while, with exponential back-off.</summary>
    public void Postpone(TaskId task) => Board.Postpone(Context.Now, task);

    /// <summary>The robot's bid for a task, with its terms or the reason of its refusal.</summary>
    public BidDecision Quote(TaskId task) => _work.Bid(Context, Board.SpecOf(task));

    /// <summary>Takes an awarded task at a bid, also from another holder. The terms may be a <see cref="PeerAward"/>.
    /// </summary>
    public void Take(AcceptProposal award, BidDecision bid) =>
        _work.Take(Context, Board.SpecOf(award.Task.Id), award.Attempt, bid, award.Terms as PeerAward);

    /// <summary>Raises the bid in a claim of this peer if the task has become more than 5 % more expensive.</summary>
    /// <returns>The claim as it is now.</returns>
    public Claim Reprice(Claim claim) => _work.Reprice(Context, claim);
}
