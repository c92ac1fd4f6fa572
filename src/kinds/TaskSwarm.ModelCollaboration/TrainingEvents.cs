namespace TaskSwarm.ModelCollaboration;

internal sealed record ModelDrawn(long Fingerprint) : DomainEvent;

/// <summary>A round began: its members received requests.</summary>
internal sealed record RoundBegan(int Round, int Members, double Rate) : DomainEvent;

/// <summary>A member has trained a model. The loss is the mean cross-entropy over its last epoch, nats; -1 if it is not
/// finite.</summary>
internal sealed record ModelTrained(int Round, int Examples, double Loss, long Fingerprint) : DomainEvent;

internal sealed record MemberDroppedOut(int Round) : DomainEvent, INotableEvent
{
    EventNote? INotableEvent.Note => new("drops out", IsFault: true);
}

/// <summary>The server rejected a model update. It was late, or else contained a non-finite number.</summary>
internal sealed record UpdateRefused(int Round, AgentId Member, bool IsLate) : DomainEvent, INotableEvent
{
    EventNote? INotableEvent.Note =>
        new(IsLate ? "refuses a late update" : "refuses a broken update", IsFault: true, Member);
}

/// <summary>The models of a round were aggregated, and the result was evaluated on the test images. Only updates in
/// time count. The loss is the mean cross-entropy, nats; -1 if it is not finite.</summary>
internal sealed record RoundJudged(int Round, int Updates, double Accuracy, double Loss, long Fingerprint)
    : DomainEvent, INotableEvent
{
    EventNote? INotableEvent.Note => new(Invariant($"ends round {Round}: {Accuracy:0.0%} are right"));
}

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
