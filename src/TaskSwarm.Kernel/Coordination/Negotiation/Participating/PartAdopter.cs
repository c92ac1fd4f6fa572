using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>
/// Handles the calls and awards for parts of subcontracted tasks. A contractor that takes over from a lost one
/// announces the same parts under other numbers. They are known by their keys, and served by the work that is done or
/// under way.
/// </summary>
internal sealed class PartAdopter(
    IParticipantHost host, HeldAwards awards, CallResponder responder, AwardHolder holder, AwardHeartbeats heartbeats)
{
    private readonly FinishedParts _finished = new();

    /// <summary>The task of each part that it has accepted. Some may have been withdrawn since.</summary>
    private readonly Dictionary<long, TaskId> _accepted = [];

    /// <summary>If it holds or has done the part, it bids whatever the host says, and says so.</summary>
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

        // A part must not wait for a split task of a higher level, which may be waiting for it.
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

    /// <summary>Remembers how a task is about to end, if it is a part.</summary>
    public void Remember(FinishedPart end)
    {
        if (awards.Find(end.Task)?.Part is not PartTerms part)
        {
            return;
        }

        _accepted.Remove(part.Key);
        if (end.Failure is not { IsOfPart: false })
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

    /// <summary>Holds a second award of the same work. Its end is reported to both contractors.</summary>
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
