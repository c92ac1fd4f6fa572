using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using static System.FormattableString;

namespace TaskSwarm.ModelCollaboration;

internal sealed record ModelDrawn(long Fingerprint) : DomainEvent;

/// <summary>A round began: its members received requests.</summary>
internal sealed record RoundBegan(int Round, int Members, double Rate) : DomainEvent;

/// <summary>A member has trained a model.</summary>
/// <param name="Round">The round.</param>
/// <param name="Examples">Number of training images.</param>
/// <param name="Loss">Mean cross-entropy over its last epoch, nats; -1 if it is not finite.</param>
/// <param name="Fingerprint">Fingerprint of the reported model.</param>
internal sealed record ModelTrained(int Round, int Examples, double Loss, long Fingerprint) : DomainEvent;

/// <summary>A member dropped out of a task.</summary>
internal sealed record MemberDroppedOut(int Round) : DomainEvent, INotableEvent
{
    EventNote? INotableEvent.Note => new("drops out", IsFault: true);
}

/// <summary>The server rejected a model update.</summary>
/// <param name="Round">The round of the update.</param>
/// <param name="Member">The sender.</param>
/// <param name="IsLate">Whether it was late; else it contained a non-finite number.</param>
internal sealed record UpdateRefused(int Round, AgentId Member, bool IsLate) : DomainEvent, INotableEvent
{
    EventNote? INotableEvent.Note =>
        new(IsLate ? "refuses a late update" : "refuses a broken update", IsFault: true, Member);
}

/// <summary>The models of a round were aggregated, and the result was evaluated on the test images.</summary>
/// <param name="Round">Its number.</param>
/// <param name="Updates">Number of models received in time.</param>
/// <param name="Accuracy">Share of test images classified correctly.</param>
/// <param name="Loss">Mean cross-entropy on them, nats; -1 if it is not finite.</param>
/// <param name="Fingerprint">Fingerprint of the model.</param>
internal sealed record RoundJudged(int Round, int Updates, double Accuracy, double Loss, long Fingerprint)
    : DomainEvent, INotableEvent
{
    EventNote? INotableEvent.Note => new(Invariant($"ends round {Round}: {Accuracy:0.0%} are right"));
}

/// <summary>A round's model was evaluated on the held-out images, before the test images.</summary>
/// <param name="Round">Its number.</param>
/// <param name="Accuracy">Share of held-out images classified correctly.</param>
internal sealed record RoundValidated(int Round, double Accuracy) : DomainEvent;

/// <summary>A member of a decentralised protocol evaluated its model on the test images.</summary>
/// <param name="IsFinal">Whether the evaluation was after collaboration; else before.</param>
/// <param name="Accuracy">Share of test images classified correctly.</param>
/// <param name="Loss">Mean cross-entropy on them, nats; -1 if it is not finite.</param>
internal sealed record ModelJudged(bool IsFinal, double Accuracy, double Loss) : DomainEvent, INotableEvent
{
    EventNote? INotableEvent.Note => new(Invariant(
        $"{(IsFinal ? "ends" : "begins")} with a model that is right in {Accuracy:0.0%}"));
}

/// <summary>Timer of a member: training complete.</summary>
/// <param name="Round">The round of the training, if there are rounds.</param>
internal sealed record TrainingTimer(int Round = 0) : IMessage;

/// <summary>Timer of a server: aggregation and evaluation complete.</summary>
internal sealed record EvaluationTimer(int Round) : IMessage;
