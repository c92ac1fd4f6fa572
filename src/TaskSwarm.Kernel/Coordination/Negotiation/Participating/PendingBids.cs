using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Protocols;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>
/// What a participant owes to several initiators, none of which knows the others' awards: it notes which of its bids
/// such an award has made stale, and tells those that it has refused meanwhile when it has finished.
/// </summary>
internal sealed class PendingBids(ContractNetOptions options)
{
    /// <summary>A bid without an answer is forgotten so many deadlines after its call: its rejection was lost.
    /// </summary>
    public const int KeptDeadlines = 100;

    private readonly ResendPolicy _policy = new(options.ReplyWithin) { MaxDoublings = 4, MaxRepeats = 4 };
    private readonly ConfirmedSender<AgentId> _notices = new(nameof(Available));
    private readonly List<SentBid> _bids = [];
    private readonly SortedSet<AgentId> _refused = [];

    /// <summary>Notes the answer to a call; null for a refusal.</summary>
    public void OnAnswered(SimTime now, CallForProposals call, double? cost, Payload? offer)
    {
        _notices.Confirm(call.Conversation.Initiator);
        Take(call.Conversation);
        while (_bids.Count > 0 && now - _bids[0].At > options.ReplyWithin * KeptDeadlines)
        {
            _bids.RemoveAt(0);
        }

        if (cost is double bid)
        {
            _bids.Add(new SentBid(call, bid, offer, now, IsStale: false));
        }
    }

    public void OnRefusedWhileBusy(AgentId initiator) => _refused.Add(initiator);

    public void OnRejected(RejectProposal reject)
    {
        int place = IndexOf(reject.Conversation);
        if (place >= 0 && _bids[place].Call.Conversation == reject.Conversation
            && _bids[place].Call.Round <= reject.Round)
        {
            _bids.RemoveAt(place);
        }
    }

    /// <summary>Removes the bid for the task of a conversation; null if there is none.</summary>
    public SentBid? Take(ConversationId conversation)
    {
        int place = IndexOf(conversation);
        if (place < 0)
        {
            return null;
        }

        SentBid bid = _bids[place];
        _bids.RemoveAt(place);
        return bid;
    }

    /// <summary>An initiator knows its own awards, and asks again itself.</summary>
    public void OnAccepted(AgentId initiator)
    {
        for (int i = 0; i < _bids.Count; i++)
        {
            if (_bids[i].Call.Conversation.Initiator != initiator)
            {
                _bids[i] = _bids[i] with { IsStale = true };
            }
        }
    }

    /// <summary>Called when a task has ended here. Its own initiator knows that.</summary>
    public void OnFreed(AgentContext context, AgentId owner)
    {
        if (_refused.Count == 0)
        {
            return;
        }

        foreach (AgentId initiator in _refused.Where(initiator => initiator != owner))
        {
            _notices.Send(context, initiator, initiator, new Available(), _policy);
        }

        _refused.Clear();
    }

    /// <returns>Whether the timer is its own.</returns>
    public bool OnTimer(AgentContext context, IMessage tag)
    {
        _notices.OnTimer(context, tag);
        return _notices.Owns(tag);
    }

    private int IndexOf(ConversationId conversation)
    {
        for (int i = 0; i < _bids.Count; i++)
        {
            ConversationId other = _bids[i].Call.Conversation;
            if (other.Task == conversation.Task && other.Initiator == conversation.Initiator)
            {
                return i;
            }
        }

        return -1;
    }
}

internal readonly record struct SentBid(CallForProposals Call, double Cost, Payload? Offer, SimTime At, bool IsStale);
