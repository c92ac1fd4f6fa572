using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Elections;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>Accepts a participant's awards, and ends them by a result, a failure or a cancellation.
/// <see cref="LeaseWatch"/> detects expired leases.</summary>
internal sealed class AwardHolder(
    IParticipantHost host, HeldAwards awards, CallResponder responder, AwardHeartbeats heartbeats)
{
    /// <summary>The tasks that have ever been withdrawn from this agent. The agent's code may still report on them,
    /// which is then ignored.</summary>
    private readonly SortedSet<int> _withdrawn = [];

    /// <summary>For each task, the last award that the agent gave up on request, so that a late duplicate of that award
    /// is ignored.</summary>
    private readonly SortedDictionary<int, (ConversationId Conversation, int Attempt)> _recalled = [];

    private ReportSender Reports => heartbeats.Reports;

    /// <summary>Creates the record for an incoming award. Returns null for a duplicate of an award that has ended here,
    /// or if the task's result from an earlier award is still unacknowledged.</summary>
    public HeldTask? Receive(AgentContext context, AcceptProposal accept)
    {
        bool isRecalled = _recalled.TryGetValue(accept.Task.Id.Number, out (ConversationId, int) award)
            && award == (accept.Conversation, accept.Attempt);
        if (Reports.IsReported(accept.Conversation, accept.Attempt) || isRecalled
            || Reports.HasResultFor(accept.Task.Id))
        {
            return null;
        }

        return new HeldTask(accept.Conversation, accept.Round, accept.Attempt, accept.Task, Started: false)
        {
            LeasedFrom = accept.LeasedFrom ?? context.Now,
            Terms = accept.Terms,
        };
    }

    /// <summary>Accepts an award, or replies with a new bid if the winning bid has become stale.</summary>
    public void Accept(AgentContext context, AgentId initiator, AcceptProposal accept)
    {
        if (Receive(context, accept) is not HeldTask held)
        {
            return;
        }

        if (awards.FindAward(accept.Task.Id) is HeldTask earlier)
        {
            // The task is already held: this award is a duplicate, or replaces a withdrawn one. Started work continues.
            held = held with { Started = earlier.Started };
            awards.Put(held);
            host.OnAwardedAgain(context, held);
            return;
        }

        heartbeats.Add(initiator);
        if (responder.Renew(context, accept) is NewBid bid)
        {
            Reports.Deliver(context, bid);
            return;
        }

        responder.OnAccepted(initiator);
        awards.Put(held);

        // The host may have completed or failed the task within the callback.
        if (!host.OnAwarded(context, held) && awards.Find(accept.Task.Id) is not null)
        {
            Fail(context, accept.Task.Id, ReasonCode.NoLongerPossible);
        }

        heartbeats.Beat(context);
    }

    /// <summary>Gives back a new award that would lose the agent more than its penalty (levelled commitment; Sandholm
    /// and Lesser, AAAI 1996).</summary>
    /// <returns>Whether it has.</returns>
    public bool TryGiveBack(AgentContext context, AgentId initiator, PricedAward priced)
    {
        AcceptProposal award = priced.Award;
        if (!responder.IsUnprofitable(context, priced) || awards.FindAward(award.Task.Id) is not null)
        {
            return false;
        }

        heartbeats.Add(initiator);
        Reports.Deliver(
            context, new InformFailure(award.Conversation, award.Round, award.Attempt, new TaskReason.Unprofitable()));
        return true;
    }

    /// <summary>Tells the initiator whether an award has arrived. If it has not, the initiator resends the award.
    /// </summary>
    public void Answer(AgentContext context, AgentId initiator, AwardQuery asked)
    {
        // If the award was declined as stale, repeat that report; a receipt would wrongly say that the agent holds the
        // task.
        if (Reports.FindStale(asked.Conversation, asked.Attempt) is InformFailure stale)
        {
            Reports.Send(context, stale);
            return;
        }

        bool hasArrived = awards.FindAward(asked.Conversation.Task)?.Attempt == asked.Attempt
            || Reports.IsReported(asked.Conversation, asked.Attempt);
        context.Send(initiator, new AwardReceipt(asked, hasArrived));
    }

    /// <inheritdoc cref="ContractNetParticipant.Start"/>
    public void Start(AgentContext context, TaskId task)
    {
        foreach (HeldTask held in AwardsOf(context, task))
        {
            awards.Start(held);
            context.Emit(new TaskStarted(held.Conversation.Task, held.Attempt));
        }
    }

    /// <inheritdoc cref="ContractNetParticipant.Complete"/>
    public void Complete(AgentContext context, TaskId task, TaskResult result, SimTime at)
    {
        foreach (HeldTask held in Drop(context, task))
        {
            if (held.Terms is TaskTerms { Types: not null } && result is not { Number: null, Value: not null })
            {
                throw new InvalidOperationException(
                    $"{held.Task.Name} needs its result: give Work or Complete the job, not its task.");
            }

            InformDone done = ReportSender.ReportOf(held, result, at);
            if (at <= held.Task.Deadline && WorksForInterim(context, held))
            {
                Reports.Results.Add(done);
            }

            End(context, task, done);
        }
    }

    /// <inheritdoc cref="ContractNetParticipant.Fail"/>
    public void Fail(AgentContext context, TaskId task, Reason reason)
    {
        foreach (HeldTask held in Drop(context, task))
        {
            End(context, task, new InformFailure(held.Conversation, held.Round, held.Attempt, reason));
        }
    }

    /// <summary>Whether an award has been withdrawn, and the task is not held again.</summary>
    public bool HasLost(TaskId task) => _withdrawn.Contains(task.Number) && awards.Find(task) is null;

    /// <summary>Handles and answers a cancellation. It applies to the held award if it names that award or a later one
    /// for the task; otherwise nothing changes.</summary>
    public void HandleCancel(AgentContext context, AgentId initiator, Cancel cancel)
    {
        HeldTask? held = awards.FindAward(cancel.Conversation.Task);
        bool matches = held is not null && held.Attempt <= cancel.Attempt && held.Conversation.Initiator == initiator;
        bool givenUp = !matches || TryGiveUp(context, held!, cancel.Reason);
        if (matches && givenUp)
        {
            _recalled[held!.Conversation.Task.Number] = (held.Conversation, held.Attempt);
        }

        context.Send(initiator, new CancelAnswer(cancel.Conversation, cancel.Round, cancel.Attempt, givenUp)
        {
            WasHeld = matches,
        });
    }

    /// <summary>Ends an award if the host agrees to give up the task. If another initiator has awarded the same task,
    /// the award is removed without asking the host.</summary>
    /// <returns>Whether the award was ended.</returns>
    public bool TryGiveUp(AgentContext context, HeldTask held, Reason reason)
    {
        if (awards.FindAll(held.Task.Id).Count > 1)
        {
            awards.Remove(held);
            return true;
        }

        bool givesUp = host.OnCancelled(context, held, reason);
        if (givesUp)
        {
            Withdraw(context, held, reason);
        }

        return givesUp;
    }

    public void Withdraw(AgentContext context, HeldTask held, Reason reason)
    {
        awards.Remove(held);
        _withdrawn.Add(held.Task.Id.Number);
        responder.OnFreed(context, held.Conversation.Initiator);
        host.OnWithdrawn(context, held, reason);
    }

    /// <summary>Whether the award comes from a leader that an elected leader may replace, and this agent can work for
    /// an interim leader.</summary>
    public bool WorksForInterim(AgentContext context, HeldTask held) =>
        host is IInterimWorker && context.ElectionOf(held.Conversation.Initiator) is not null;

    private void End(AgentContext context, TaskId task, ContractNetMessage report)
    {
        Reports.Deliver(context, report);
        if (report is not InformFailure { Reason.Data: TaskReason.Busy })
        {
            responder.OnFreed(context, report.Conversation.Initiator);
        }

        host.OnReported(context, task, (report as InformFailure)?.Reason);
    }

    private List<HeldTask> Drop(AgentContext context, TaskId task)
    {
        List<HeldTask> dropped = AwardsOf(context, task);
        foreach (HeldTask held in dropped)
        {
            awards.Remove(held);
        }

        return dropped;
    }

    /// <summary>The held awards of a task; empty if the task has been withdrawn.</summary>
    private List<HeldTask> AwardsOf(AgentContext context, TaskId task)
    {
        List<HeldTask> found = awards.FindAll(task);
        return found.Count > 0 || _withdrawn.Contains(task.Number)
            ? found
            : throw new InvalidOperationException(TaskAliases.IsAlias(task)
                ? $"{context.Name} does not hold this task, which has no award: use the task that OnAwarded gets."
                : $"{context.Name} does not hold {task}.");
    }
}
