namespace TaskSwarm.Kernel.Events;

/// <summary>
/// Declares the sentence and the importance of the domain events of an assembly, for the story of a run, the log and
/// the web page: derive from it and apply it to the assembly. An event without a sentence is described by its
/// explanation or its note, or else by its name and its fields. The wording is not stored, so stored runs are shown in
/// the current version's words.
/// </summary>
[AttributeUsage(AttributeTargets.Assembly)]
public abstract class EventWordingAttribute : Attribute
{
    /// <summary>Text that continues the name of the emitting agent: <c>$"hands {e.Task} to {e.Peer}"</c>. Agents,
    /// tasks, times, numbers and lists among its arguments are formatted for display. The event belongs to the story of
    /// each agent and task among them.</summary>
    /// <param name="domainEvent">An event whose type is declared in the assembly.</param>
    /// <returns>The text; null for none.</returns>
    public abstract FormattableString? Tell(DomainEvent domainEvent);

    /// <summary>Where an event is shown. By default, a note of a fault or an explanation of a failure makes it a
    /// failure, a plan or a split is negotiation, work and transfers are routine, and movements and lights are samples.
    /// Any other event is a milestone.</summary>
    /// <param name="domainEvent">An event whose type is declared in the assembly.</param>
    public virtual EventImportance ImportanceOf(DomainEvent domainEvent) => DefaultImportanceOf(domainEvent);

    internal static EventImportance DefaultImportanceOf(DomainEvent domainEvent)
    {
        EventNote? note = (domainEvent as INotableEvent)?.Note;
        ExplanationKind? kind = (domainEvent as IExplainedEvent)?.Explain()?.Kind;
        return domainEvent switch
        {
            _ when note is { IsFault: true } || kind is ExplanationKind.Failure => EventImportance.Failure,
            _ when kind is ExplanationKind.Plan or ExplanationKind.Split => EventImportance.Negotiation,
            _ when note is not null => EventImportance.Milestone,
            IExplainedEvent or ITransferEvent => EventImportance.Routine,
            IMovementEvent or ITrajectoryEvent or ILightEvent => EventImportance.Sample,
            _ => EventImportance.Milestone,
        };
    }
}

/// <summary>Where an event is shown, in ascending order of importance.</summary>
public enum EventImportance
{
    /// <summary>A periodic measurement, such as a position. It is in no story and no log.</summary>
    Sample,

    /// <summary>A step of ordinary work. It is only in the story of its agent or task.</summary>
    Routine,

    /// <summary>A call, an award or a plan. It is in the story, and in the log at the level Debug.</summary>
    Negotiation,

    /// <summary>Progress of the run as a whole. It is in the story, and in the log at the level Debug.</summary>
    Milestone,

    /// <summary>A response to a failure, such as its detection, a restart or an election. It is shown as a failure is.
    /// </summary>
    Recovery,

    /// <summary>Something went wrong. The story names every agent to which it happened, and the log has it at the level
    /// Information.</summary>
    Failure,
}
