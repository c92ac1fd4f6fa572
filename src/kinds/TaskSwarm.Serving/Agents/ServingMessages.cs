using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Serving.Fleet;

namespace TaskSwarm.Serving.Agents;

/// <summary>The terms of a call or an award for a request.</summary>
/// <param name="Request">Its number; its text is simulated by its size.</param>
/// <param name="ExpectedOutput">Tokens of output that the router expects.</param>
/// <param name="PromptTokens">Tokens of its prompt.</param>
internal sealed record RequestTerms(int Request, double ExpectedOutput, int PromptTokens) : IMessage
{
    public const int BytesPerToken = 4;

    public int SizeBytes => 16 + (BytesPerToken * PromptTokens);
}

internal sealed record LoadReport(SimTime SentAt, ModelState Model, EngineLoad Load) : IMessage;

/// <summary>The report of an instance that does not run at its usual speed, with the factor on that speed.</summary>
internal sealed record SpeedReport(LoadReport Report, double Speed) : IUnrecordedMessage;

/// <summary>A router asks an instance for a load report.</summary>
internal sealed record ReportRequest : IUnrecordedMessage;

/// <summary>What an instance does with its model. Only a ready one takes requests; a draining one serves those that it
/// has, and then gives up its model.</summary>
internal enum ModelState
{
    Unloaded,
    Loading,
    Ready,
    Draining,
}

/// <summary>A router orders an instance on standby to load or unload its model.</summary>
internal sealed record ScaleOrder(bool Loads) : IMessage;

/// <summary>In a cascade, a router knows of no dearer model for a request that it has awarded, so it takes even a
/// doubtful answer.</summary>
internal sealed record LastResort(int Request) : IUnrecordedMessage;

/// <summary>A router has no open requests left and expects no more; repeated until the run ends.</summary>
internal sealed record RouterIsDone : IMessage;

/// <summary>In a training, an instance reports that an answer has missed the service level.</summary>
internal sealed record AnswerWasLate : IMessage, IStrategyPart;

/// <summary>An instance has answered a request.</summary>
/// <param name="Task">The request.</param>
/// <param name="FirstToken">When its first token was computed.</param>
/// <param name="End">When its last token was computed.</param>
/// <param name="Cached">Tokens of its prompt that were cached.</param>
/// <param name="Preemptions">How often it lost its memory and was computed again.</param>
/// <param name="IsAccepted">Whether the answer is accepted; if not, a dearer model is asked.</param>
internal sealed record RequestAnswered(
    TaskId Task, SimTime FirstToken, SimTime End, int Cached, int Preemptions, bool IsAccepted)
    : DomainEvent, IExplainedEvent
{
    public EventExplanation? Explain() => EventExplanation.Of(
        ExplanationKind.Work, Task, $"has answered {Task}{Doubt}, with its first token at {FirstToken}");

    private string Doubt => IsAccepted ? "" : " doubtfully, so a dearer model is asked";
}

/// <summary>An instance has given up or lost a request of which it had computed a part.</summary>
/// <param name="Task">The request.</param>
/// <param name="Input">Tokens of its prompt that were read, including cached ones.</param>
/// <param name="Cached">Tokens of its prompt that were cached.</param>
/// <param name="Output">Tokens of its output so far.</param>
[OfNewScenarios]
internal sealed record RequestDropped(TaskId Task, int Input, int Cached, int Output) : DomainEvent;

internal sealed record EngineWorked(SimTime From, SimTime Until) : DomainEvent, IExplainedEvent
{
    public WorkInterval? Work() => new(From, Until);
}

/// <summary>An instance has loaded its model, or begins to do so.</summary>
internal sealed record ModelLoaded(bool IsReady) : DomainEvent, INotableEvent
{
    EventNote? INotableEvent.Note => new(IsReady ? "has loaded its model" : "loads its model");
}

/// <summary>An instance has given up its model, to wait on standby.</summary>
internal sealed record ModelUnloaded : DomainEvent, INotableEvent
{
    EventNote? INotableEvent.Note => new("gives up its model");
}
