namespace TaskSwarm.Kernel.Events;

/// <summary>
/// Puts the domain events of an assembly into words for the page: derive from it and apply it to the assembly. An event
/// without words is told by its explanation or its note, or else by its name and its fields.
/// </summary>
[AttributeUsage(AttributeTargets.Assembly)]
public abstract class EventWordingAttribute : Attribute
{
    /// <summary>Text that continues the name of the emitting agent: <c>$"hands {e.Task} to {e.Peer}"</c>. Agents,
    /// tasks, times, numbers and lists among its arguments are written for people.</summary>
    /// <param name="domainEvent">An event whose type is declared in the assembly.</param>
    /// <returns>The text; null for none.</returns>
    public abstract FormattableString? Tell(DomainEvent domainEvent);
}
