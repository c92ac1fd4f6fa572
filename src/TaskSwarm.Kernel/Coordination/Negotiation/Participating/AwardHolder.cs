using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Elections;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>Takes awards, and ends them by a result, a failure or a cancellation. <see cref="LeaseWatch"/> says when
/// one has lapsed.</summary>
internal sealed class AwardHolder(
    IParticipantHost host, HeldAwards awards, CallResponder responder, AwardHeartbeats heartbeats)
{
    /// <summary>The tasks that have ever been taken from it. Work on them may still end.</summary>
    private readonly SortedSet<int> _withdrawn = [];

    /// <summary>For each task, the last award that it gave up on request. A repeat of that may still arrive.</summary>
    private readonly SortedDictionary<int, (ConversationId Conversation, int Attempt)> _recalled = [];

    private ReportSender Reports => heartbeats.Reports;

    /// <summary>The record of an award that has arrived; null for a repeat of one that has ended here, and if the
    /// result of an earlier award is on its way to close the task.</summary>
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

    /// <summary>Takes an award, unless its bid is stale.</summary>
    public void Accept(AgentContext context, AgentId initiator, AcceptProposal accept)
    {
        if (Receive(context, accept) is not HeldTask held)
        {
            return;
        }

        if (awards.FindAward(accept.Task.Id) is HeldTask earlier)
        {
            // This is a repeat, or the initiator has withdrawn the earlier award. Work that has started goes on.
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

    /// <summary>Says whether an award has arrived. If not, the initiator sends it again.</summary>
    public void Answer(AgentContext context, AgentId initiator, AwardQuery asked)
    {
        // A receipt would say that it has the task.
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

    /// <summary>Answers a cancellation. One that names a later award ends the earlier one too; one that names an
    /// earlier award, or none that is held, changes nothing.</summary>
    public void TakeBack(AgentContext context, AgentId initiator, Cancel cancel)
    {
        HeldTask? held = awards.FindAward(cancel.Conversation.Task);
        bool matches = held is not null && held.Attempt <= cancel.Attempt && held.Conversation.Initiator == initiator;
        bool givenUp = !matches || GivesUp(context, held!, cancel.Reason);
        if (matches && givenUp)
        {
            _recalled[held!.Conversation.Task.Number] = (held.Conversation, held.Attempt);
        }

        context.Send(initiator, new CancelAnswer(cancel.Conversation, cancel.Round, cancel.Attempt, givenUp)
        {
            WasHeld = matches,
        });
    }

    /// <summary>Ends an award, if the host gives its task up or another initiator has awarded that too.</summary>
    /// <returns>Whether it did.</returns>
    public bool GivesUp(AgentContext context, HeldTask held, Reason reason)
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

    /// <summary>Whether the award is of a leader that an elected one may stand in for.</summary>
    public bool WorksForInterim(AgentContext context, HeldTask held) =>
        host is IInterimWorker && context.ElectionOf(held.Conversation.Initiator) is not null;

    private void End(AgentContext context, TaskId task, ContractNetMessage report)
    {
        Reports.Deliver(context, report);
        if (report is not InformFailure { Reason.Detail: Reason.Busy })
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

    /// <summary>The awards of a task; none if it has been withdrawn.</summary>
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
