using TaskSwarm.Kernel.Events;
using TaskSwarm.Serving;
using TaskSwarm.Serving.Agents;
using TaskSwarm.Serving.Sessions;
using TaskSwarm.Serving.Teams;

[assembly: ServingWording]

namespace TaskSwarm.Serving;

internal sealed class ServingWordingAttribute : EventWordingAttribute
{
    public override FormattableString? Tell(DomainEvent domainEvent) => domainEvent switch
    {
        EngineWorked e => $"has computed from {e.From} to {e.Until}",
        RequestDropped e => $"drops {e.Task} after {e.Input} tokens of input and {e.Output} of output",
        ToolQueued e => $"queues for the tool {e.StepName}",
        ToolBegun e => $"begins the tool {e.StepName}",
        ToolUsed e => $"has the result of the tool {e.StepName}, asked for at {e.Asked} and begun at {e.Began}",
        SessionDone { IsRight: true } e => $"has finished the session {e.SessionName} with right answers",
        SessionDone e => $"has finished the session {e.SessionName} with a wrong answer",
        SessionFailed e => $"gives up the session {e.SessionName}: {e.Reason}",
        ModelPaid { IsForBid: true } e => $"costs {e.Usd} USD for reading the call for {e.Task}",
        ModelPaid e => $"costs {e.Usd} USD for answering {e.Task}",
        _ => null,
    };

    public override EventImportance ImportanceOf(DomainEvent domainEvent) => domainEvent switch
    {
        // A wrong answer is a result of the model, and no failure of its agent.
        ModelPaid or AnswerGiven or RequestDropped or SessionDone => EventImportance.Routine,
        ToolQueued or ToolBegun or ToolUsed => EventImportance.Routine,
        EngineWorked => EventImportance.Sample,
        _ => base.ImportanceOf(domainEvent),
    };
}
