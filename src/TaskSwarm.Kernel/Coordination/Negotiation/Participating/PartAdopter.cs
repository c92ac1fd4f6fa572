using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>Handles the calls and awards for parts of subcontracted tasks. A contractor that takes over from a lost one
/// announces the same parts under new task numbers. Such parts are recognised by their keys, and reuse the work that is
/// done or under way.</summary>
internal sealed class PartAdopter(
    IParticipantHost host, HeldAwards awards, CallResponder responder, AwardHolder holder, AwardHeartbeats heartbeats)
{
    private readonly FinishedParts _finished = new();

    /// <summary>The task id of each accepted part, by part key. Some parts may have been withdrawn since.</summary>
    private readonly Dictionary<long, TaskId> _accepted = [];

    /// <summary>Answers a call for a part. If the agent already holds or has done the part, it bids even if the host
    /// refuses, and flags the bid with <c>HasPart</c>.</summary>
    public void Answer(AgentContext context, AgentId initiator, CallForProposals call, BidDecision builtIn)
    {
        PartTerms part = TaskTerms.PartOf(call.Terms)!;
        if (_finished.Find(part.Key) is { Failure: null } || FindHeld(part) is not null)
        {
            double usual = builtIn.Refusal is null ? builtIn.Cost : 0;
            context.Send(
                initiator, new ProposeOffer(call.Conversation, call.Round, usual, builtIn.Offer, HasPart: true));
            return;
        }

        // Do not let a part wait for a higher-level task that is itself waiting for parts; that could deadlock.
        bool IsWorthWaitingFor(HeldTask held) => (held.Part?.Depth ?? 0) < part.Depth
            ? !host.WaitsForOthers(held.Task.Id)
            : held.Conversation.Initiator != call.Conversation.Initiator;
        responder.Answer(context, initiator, call, builtIn, IsWorthWaitingFor);
    }

    public void Accept(AgentContext context, AgentId initiator, AcceptProposal accept)
    {
        if (holder.Receive(context, accept) is not HeldTask award)
        {
            return;
        }

        if (awards.FindAward(accept.Task.Id) is HeldTask earlier)
        {
            AcceptAgain(context, award with { Task = earlier.Task, Started = earlier.Started }, earlier.Attempt);
            return;
        }

        heartbeats.Add(initiator);
        if (_finished.Find(award.Part!.Key) is FinishedPart finished)
        {
            ReportFinished(context, award, finished);
        }
        else if (FindHeld(award.Part) is HeldTask same)
        {
            Adopt(context, award, same);
        }
        else
        {
            _accepted[award.Part.Key] = accept.Task.Id;
            holder.Accept(context, initiator, accept);
        }
    }

    /// <summary>Caches the result of a task that is about to end, if the task is a subcontracted part. A failure is
    /// cached only if a sub-part caused it.</summary>
    public void Remember(FinishedPart end)
    {
        if (awards.Find(end.Task)?.Part is not PartTerms part)
        {
            return;
        }

        _accepted.Remove(part.Key);
        if (end.Failure is null or { Data: TaskReason.PartFailed })
        {
            _finished.Add(part.Key, end);
        }
    }

    private HeldTask? FindHeld(PartTerms part) =>
        _accepted.TryGetValue(part.Key, out TaskId task) ? awards.Find(task) : null;

    private void AcceptAgain(AgentContext context, HeldTask award, int earlierAttempt)
    {
        awards.Put(award);
        if (award.Started && award.Attempt > earlierAttempt)
        {
            context.Emit(new PartAdopted(award.Conversation.Task, award.Conversation.Task, IsDone: false));
        }

        host.OnAwardedAgain(context, award);
    }

    private void ReportFinished(AgentContext context, HeldTask award, FinishedPart finished)
    {
        if (finished.Failure is Reason failure)
        {
            heartbeats.Reports.Deliver(
                context, new InformFailure(award.Conversation, award.Round, award.Attempt, failure));
            return;
        }

        context.Emit(new PartAdopted(award.Task.Id, finished.Task, IsDone: true));
        heartbeats.Reports.Deliver(context, ReportSender.ReportOf(award, finished.Result, finished.At));
    }

    /// <summary>Adds a second award for a part that is already held. The part's result is reported to both contractors.
    /// </summary>
    private void Adopt(AgentContext context, HeldTask award, HeldTask same)
    {
        awards.Put(award with { Task = same.Task, Started = same.Started });
        if (same.Started)
        {
            context.Emit(new TaskStarted(award.Task.Id, award.Attempt));
        }

        context.Emit(new PartAdopted(award.Task.Id, same.Conversation.Task, IsDone: false));
        heartbeats.Beat(context);
    }
}
