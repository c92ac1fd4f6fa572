namespace TaskSwarm.Kernel.Events;

/// <summary>
/// Provides display texts for the domain events of an assembly: derive from it and apply it to the assembly. For an
/// event without a text, the page shows its explanation or its note, or else its name and its fields.
/// </summary>
[AttributeUsage(AttributeTargets.Assembly)]
public abstract class EventWordingAttribute : Attribute
{
    /// <summary>Text that continues the name of the emitting agent: <c>$"hands {e.Task} to {e.Peer}"</c>. Agents,
    /// tasks, times, numbers and lists among its arguments are formatted for display.</summary>
    /// <param name="domainEvent">An event whose type is declared in the assembly.</param>
    /// <returns>The text; null for none.</returns>
    public abstract FormattableString? Tell(DomainEvent domainEvent);
}
