using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>Collects the suppliers' quotes that a contractor needs for its own bid. If quotes are missing, the
/// contractor's answer is deferred, and the suppliers get ordinary calls for proposals. The contractor bids again when
/// all have answered, or just in time for its own deadline. Each quote is finally either awarded or rejected.</summary>
/// <remarks>A part gets its task number when it is quoted, but is announced only if the job is won. So a supplier can
/// match the award to its bid, and can reply that the bid has become stale.</remarks>
internal sealed class QuoteBook(ContractNetOptions options, IContractorHost host, ContractNetInitiator initiator)
{
    private readonly SortedDictionary<TaskId, QuotedJob> _jobs = [];
    private readonly Dictionary<TaskId, QuotedPart> _parts = [];

    /// <summary>The state of the contractor's current <c>Bid</c> call; null outside that call.</summary>
    [Transient]
    private Evaluation? _evaluation;

    /// <summary>The parts for which the last bid lacked quotes.</summary>
    [Transient]
    private List<(TaskTerms Terms, AgentId[] Suppliers)>? _wanted;

    /// <summary>Called before the contractor bids.</summary>
    public void BeginBid(CallForProposals call)
    {
        _evaluation = new Evaluation(call);
        _wanted = null;
    }

    /// <summary>Called after the contractor bids. If the contractor refused because quotes are missing, sets the
    /// refusal's reason. The refusal is marked as temporary if a supplier is busy, or is silent but may come back.
    /// </summary>
    public BidDecision EndBid(AgentContext context, BidDecision bid)
    {
        QuotedPart? missing = _evaluation!.Missing;
        _evaluation = null;
        if (bid.Refusal is null || (missing is null && _wanted is null))
        {
            return bid;
        }

        if (missing is null)
        {
            return BidDecision.Refuse(new CommonRefusal.NoSupplierAnswers());
        }

        CommonRefusal reason =
            missing.Silent.Count == 0 ? new CommonRefusal.NoSupplierOffers() : new CommonRefusal.NoSupplierAnswers();
        bool mayOfferLater = missing.IsAnyBusy || missing.Silent.Any(agent => !context.World.HasLeft(agent));
        return BidDecision.Refuse(reason, mayOfferLater ? UnmetConstraint.BusyForAnother : null);
    }

    /// <summary>The best quote for each part; null if a part has no quote, or if its suppliers have not been asked yet.
    /// </summary>
    /// <exception cref="InvalidOperationException">The contractor is not bidding.</exception>
    public List<Payload>? Find(AgentContext context, IEnumerable<TaskTerms> parts, AgentId[] suppliers)
    {
        Evaluation bid = _evaluation
            ?? throw new InvalidOperationException($"{context.Name} can ask for quotes only in its Bid.");
        QuotedJob? job = FindFor(bid.Call);
        List<Payload>? quotes = [];
        foreach (TaskTerms terms in parts)
        {
            string input = terms.Input!.Json;
            int earlier = bid.Used.GetValueOrDefault(input);
            bid.Used[input] = earlier + 1;
            if (job?.Parts.GetValueOrDefault(input)?.ElementAtOrDefault(earlier) is not QuotedPart part)
            {
                (_wanted ??= []).Add((terms, suppliers));
                quotes = null;
            }
            else if (job.Awaited == 0 && Choose(context, part) is Payload best)
            {
                quotes?.Add(best);
            }
            else
            {
                bid.Missing ??= part;
                quotes = null;
            }
        }

        return quotes;
    }

    /// <inheritdoc cref="IParticipantHost.DefersAnswer"/>
    public bool Defers(AgentContext context, CallForProposals call, BidDecision bid)
    {
        QuotedJob? job = FindFor(call);
        List<(TaskTerms Terms, AgentId[] Suppliers)>? wanted = _wanted;
        _wanted = null;
        if (job is { Awaited: > 0 })
        {
            job.Call = call;
            return true;
        }

        if (job is null || (wanted is null && bid.Refusal is not null))
        {
            Release(context, call.Task.Id);
        }

        if (wanted is null || DeadlineOf(context, call) <= context.Now)
        {
            return false;
        }

        Ask(context, _jobs[call.Task.Id] = job ?? new QuotedJob(call), wanted);
        return true;
    }

    /// <summary>Takes the chosen quote for a part of a job that the contractor has won, and rejects the other
    /// suppliers' quotes.</summary>
    /// <returns>Null if there is no usable quote, so that the part needs a call for proposals.</returns>
    public (TaskId Part, Bid Winner)? Take(AgentContext context, TaskId task, TaskTerms terms, AgentId[] participants)
    {
        if (terms.Input is null || _jobs.GetValueOrDefault(task) is not { Awaited: 0 } job
            || job.Parts.GetValueOrDefault(terms.Input.Json) is not { } alike
            || alike.Find(part => participants.Contains(part.Chosen)) is not QuotedPart quoted)
        {
            return null;
        }

        double cost = host.Score(context, terms.Input, quoted.Offers[quoted.Chosen].Offer!, quoted.Chosen);
        if (!double.IsFinite(cost))
        {
            return null;
        }

        alike.Remove(quoted);
        quoted.Offers.Remove(quoted.Chosen);
        Reject(context, quoted, RejectionReason.Outbid);
        return (quoted.Part.Task.Id, new Bid(quoted.Chosen, cost));
    }

    /// <summary>Rejects all remaining quotes for a job, which releases their suppliers.</summary>
    public void Release(AgentContext context, TaskId task)
    {
        if (!_jobs.Remove(task, out QuotedJob? job))
        {
            return;
        }

        StopTimer(context, job);
        foreach (QuotedPart part in job.All)
        {
            Reject(context, part, RejectionReason.NotWanted);
        }
    }

    /// <summary>Rejects the suppliers' quotes when the contractor's own bid has lost, unless a newer call for the job
    /// has arrived.</summary>
    public void OnRejected(AgentContext context, RejectProposal rejection)
    {
        if (_jobs.GetValueOrDefault(rejection.Conversation.Task)?.Call is CallForProposals call
            && call.Conversation == rejection.Conversation && call.Round <= rejection.Round)
        {
            Release(context, call.Task.Id);
        }
    }

    /// <returns>Whether the message was handled as a supplier's answer to a request for quotes.</returns>
    public bool OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        if (message is not ((Propose or Refuse) and ContractNetMessage answer)
            || !_parts.TryGetValue(answer.Conversation.Task, out QuotedPart? part))
        {
            return false;
        }

        QuotedJob job = _jobs[part.Part.Parent];
        if (job.Awaited == 0 || answer.Round < part.Round || context.Now > part.ReplyBy || !part.Silent.Remove(sender))
        {
            // Leave a late or duplicate answer to the initiator of the parts, which rejects it.
            return false;
        }

        if (answer is Propose bid)
        {
            part.Offers[sender] =
                bid as ProposeOffer ?? new ProposeOffer(bid.Conversation, bid.Round, bid.Cost, null, HasPart: false);
        }

        part.IsAnyBusy |= (answer as Refuse)?.UnmetConstraint == UnmetConstraint.BusyForAnother;
        if (--job.Awaited == 0)
        {
            Bid(context, job);
        }

        return true;
    }

    /// <returns>Whether the timer belongs to this quote book.</returns>
    public bool OnTimer(AgentContext context, IMessage tag)
    {
        if (tag is not QuoteTag { Job: TaskId task })
        {
            return false;
        }

        QuotedJob job = _jobs[task];
        job.Timer = null;
        if (job.Awaited == 0)
        {
            Release(context, task);
        }
        else if (context.Now < DeadlineOf(context, job.Call))
        {
            CallSilentSuppliers(context, job);
        }
        else
        {
            Bid(context, job);
        }

        return true;
    }

    /// <summary>Rejects all quotes after a restart: the timers are lost, and the jobs' managers will call for bids
    /// again.</summary>
    public void OnRestart(AgentContext context)
    {
        foreach ((TaskId task, QuotedJob job) in _jobs.ToArray())
        {
            job.Timer = null;
            Release(context, task);
        }
    }

    /// <summary>The latest time at which the contractor can send its answer so that it arrives by the call's deadline.
    /// </summary>
    private static SimTime DeadlineOf(AgentContext context, CallForProposals call) =>
        call.ReplyBy - new SimDuration((context.LongestRoundTripTo(call.Conversation.Initiator).Micros / 2) + 1);

    private static void StopTimer(AgentContext context, QuotedJob job)
    {
        if (job.Timer is TimerId timer)
        {
            context.Cancel(timer);
        }
    }

    private static void SetTimer(AgentContext context, QuotedJob job, SimDuration delay)
    {
        StopTimer(context, job);
        job.Timer = context.Schedule(delay, new QuoteTag(job.Call.Task.Id));
    }

    /// <summary>The quotes that apply to a call; null if there are none. Pending quotes apply to any call for their
    /// job; completed quotes apply only to the call that they were collected for.</summary>
    private QuotedJob? FindFor(CallForProposals call) => _jobs.GetValueOrDefault(call.Task.Id) is QuotedJob job
        && (job.Awaited > 0 || (job.Call.Conversation, job.Call.Round) == (call.Conversation, call.Round))
            ? job
            : null;

    /// <summary>Chooses the quote with the lowest score, but prefers a supplier that already holds or has done the
    /// part.</summary>
    private Payload? Choose(AgentContext context, QuotedPart part)
    {
        Payload input = part.Part.Terms.Input!;
        part.Chosen = (
            from quote in part.Offers
            where quote.Value.Offer is not null
            let cost = host.Score(context, input, quote.Value.Offer!, quote.Key)
            where double.IsFinite(cost)
            orderby quote.Value.HasPart descending, cost
            select quote.Key).FirstOrDefault(AgentId.None);
        return part.Offers.GetValueOrDefault(part.Chosen)?.Offer;
    }

    private void Ask(AgentContext context, QuotedJob job, List<(TaskTerms Terms, AgentId[] Suppliers)> wanted)
    {
        foreach ((TaskTerms terms, AgentId[] suppliers) in wanted)
        {
            var part = new QuotedPart(
                job.Draft.Add(job.Call.Task.Part(), terms, suppliers, () => initiator.NextNumber(context)));
            job.Parts.GetOrAdd(terms.Input!.Json, static _ => []).Add(part);
            _parts.Add(part.Part.Task.Id, part);
        }

        job.Awaited = job.All.Sum(static part => part.Silent.Count);
        if (job.Awaited == 0)
        {
            Bid(context, job);
        }
        else
        {
            CallSilentSuppliers(context, job);
        }
    }

    /// <summary>Sends calls for proposals to the suppliers that have not answered. On a lossy network, the timer
    /// repeats this whenever answers are overdue.</summary>
    private static void CallSilentSuppliers(AgentContext context, QuotedJob job)
    {
        SimTime deadline = DeadlineOf(context, job.Call);
        SimDuration wait = deadline - context.Now;
        foreach (QuotedPart part in job.All.Where(static part => part.Silent.Count > 0))
        {
            AgentId[] silent = [.. part.Silent];
            part.Round++;
            part.ReplyBy = deadline;
            var conversation = new ConversationId(context.Self, part.Part.Task.Id, Announcement: 1);
            var call = new CallForProposals(conversation, part.Round, part.Part.Task, deadline);
            context.Broadcast(silent, call with { Terms = part.Part.Terms });

            // The timeout grows with each round, since a supplier may be waiting for its own suppliers.
            SimDuration overdue = silent.Max(context.LongestRoundTripTo) * ReplyTimes.Margin * part.Round;
            wait = context.IsNetworkLossy && overdue < wait ? overdue : wait;
        }

        SetTimer(context, job, wait);
    }

    /// <summary>Lets the contractor bid with the quotes received. If neither an award nor a rejection follows, a timer
    /// rejects the quotes at the time when the suppliers discard their bids.</summary>
    private void Bid(AgentContext context, QuotedJob job)
    {
        job.Awaited = 0;
        SetTimer(context, job, options.ReplyWithin * PendingBids.KeptDeadlines);
        host.Answer(context, job.Call);
    }

    private void Reject(AgentContext context, QuotedPart part, RejectionReason reason)
    {
        _parts.Remove(part.Part.Task.Id);
        foreach ((AgentId supplier, ProposeOffer quote) in part.Offers)
        {
            context.Send(supplier, new RejectProposal(quote.Conversation, quote.Round, reason));
        }
    }

    [OfNewScenarios]
    private sealed record QuoteTag(TaskId Job) : IUnrecordedMessage;

    private sealed class Evaluation(CallForProposals call)
    {
        public CallForProposals Call { get; } = call;

        /// <summary>How many parts with each input (as JSON) the current bid has requested quotes for.</summary>
        public Dictionary<string, int> Used { get; } = [];

        /// <summary>The first part whose suppliers were asked, but gave no acceptable quote.</summary>
        public QuotedPart? Missing { get; set; }
    }
}
