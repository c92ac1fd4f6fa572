using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>
/// Gets the quotes on which a contractor bids. If its bid needs quotes that are not here, the answer is deferred, the
/// suppliers get ordinary calls for proposals, and the contractor bids again when all have answered, or at the last
/// instant that keeps the call's deadline. A quote ends with an award of its part, or with a rejection.
/// </summary>
/// <remarks>A part has its number from its quote on, but is announced only if the job is won. So a supplier knows the
/// award by its bid, and can answer that this has become stale.</remarks>
internal sealed class QuoteBook(ContractNetOptions options, IContractorHost host, ContractNetInitiator initiator)
{
    private const string NoOffer = "its suppliers have made no offer";
    private const string NoAnswer = "its suppliers have not answered in time";

    private readonly SortedDictionary<TaskId, QuotedJob> _jobs = [];
    private readonly Dictionary<TaskId, QuotedPart> _parts = [];

    /// <summary>The bid that is being made; null at other times.</summary>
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

    /// <summary>Gives a refusal for lack of quotes its reason. Suppliers that are busy, or may be in repair, are
    /// worth waiting for.</summary>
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
            return BidDecision.Refuse(NoAnswer, null);
        }

        string reason = missing.Silent.Count == 0 ? NoOffer : NoAnswer;
        bool mayOfferLater = missing.IsAnyBusy || missing.Silent.Any(agent => !context.World.HasLeft(agent));
        return BidDecision.Refuse(reason, mayOfferLater ? UnmetConstraint.BusyForAnother : null);
    }

    /// <summary>The best quote for each part; null if any has none, or has yet to be asked for.</summary>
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

    /// <summary>Takes the quote for a part of a job that is won, and rejects the other suppliers.</summary>
    /// <returns>Null if the part needs a call.</returns>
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

    /// <summary>Rejects the quotes for a job that are left.</summary>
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

    /// <summary>Releases the suppliers of a bid that has lost, unless the contractor has been called again.</summary>
    public void OnRejected(AgentContext context, RejectProposal rejection)
    {
        if (_jobs.GetValueOrDefault(rejection.Conversation.Task)?.Call is CallForProposals call
            && call.Conversation == rejection.Conversation && call.Round <= rejection.Round)
        {
            Release(context, call.Task.Id);
        }
    }

    /// <returns>Whether it is a supplier's answer.</returns>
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
            // The initiator of the parts rejects it as late.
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

    /// <returns>Whether the timer is its own.</returns>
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
            CallSilent(context, job);
        }
        else
        {
            Bid(context, job);
        }

        return true;
    }

    /// <summary>Its timers are lost, and its managers will call again.</summary>
    public void OnRestart(AgentContext context)
    {
        foreach ((TaskId task, QuotedJob job) in _jobs.ToArray())
        {
            job.Timer = null;
            Release(context, task);
        }
    }

    /// <summary>The last instant at which an answer to a call is sure to be in time.</summary>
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

    /// <summary>Quotes that are under way serve any call for their job; others only the call that they are for.
    /// </summary>
    private QuotedJob? FindFor(CallForProposals call) => _jobs.GetValueOrDefault(call.Task.Id) is QuotedJob job
        && (job.Awaited > 0 || (job.Call.Conversation, job.Call.Round) == (call.Conversation, call.Round))
            ? job
            : null;

    /// <summary>The lowest score wins, but a supplier that holds or has done the part comes first.</summary>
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
            CallSilent(context, job);
        }
    }

    /// <summary>On a lossy network, it calls again whenever answers are overdue.</summary>
    private static void CallSilent(AgentContext context, QuotedJob job)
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

            // The wait grows, since a supplier may be asking its own.
            SimDuration overdue = silent.Max(context.LongestRoundTripTo) * ReplyTimes.Margin * part.Round;
            wait = context.IsNetworkLossy && overdue < wait ? overdue : wait;
        }

        SetTimer(context, job, wait);
    }

    /// <summary>If neither an award nor a rejection comes, the suppliers are released when they forget their bids.
    /// </summary>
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

        /// <summary>How often the bid has named each input.</summary>
        public Dictionary<string, int> Used { get; } = [];

        /// <summary>The first part that was asked for, and has no quote.</summary>
        public QuotedPart? Missing { get; set; }
    }
}
