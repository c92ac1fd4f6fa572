using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm;

/// <summary>The tag of a timer that needs no record of its own: <c>if (tag is NamedTimer("close"))</c>.</summary>
/// <param name="Name">What was given to <see cref="ContextShortcuts.Schedule"/>.</param>
public sealed record NamedTimer(string Name) : IMessage;

/// <summary>Shortcuts for common calls on an <see cref="AgentContext"/>. They are extension methods, so that they do
/// not hide a program's own extensions of the same names.</summary>
public static class ContextShortcuts
{
    private static readonly NamedTimer Unnamed = new("");

    /// <summary>Sets a timer whose tag is a <see cref="NamedTimer"/>.</summary>
    /// <param name="context">The agent's context.</param>
    /// <param name="delay">Above zero.</param>
    /// <param name="name">Distinguishes the agent's timers; an agent with one timer needs none.</param>
    /// <exception cref="ArgumentOutOfRangeException">The delay is not above zero.</exception>
    public static TimerId Schedule(this AgentContext context, SimDuration delay, string name = "")
    {
        ArgumentNullException.ThrowIfNull(context);
        ArgumentNullException.ThrowIfNull(name);
        return context.Schedule(delay, name.Length == 0 ? Unnamed : new NamedTimer(name));
    }

    /// <summary>The other agents of a type within a radius of this agent, sorted by distance and then by agent number.
    /// All positions, including the agent's own, are those published before the current window.</summary>
    /// <typeparam name="TAgent">Their class, or a base class.</typeparam>
    /// <param name="context">The agent's context.</param>
    /// <param name="radius">Metres, above zero.</param>
    /// <exception cref="ArgumentOutOfRangeException">The radius is not above zero.</exception>
    /// <exception cref="InvalidOperationException">The agent has no position.</exception>
    public static IReadOnlyList<Neighbour> Neighbours<TAgent>(this AgentContext context, double radius)
        where TAgent : Agent
    {
        ArgumentNullException.ThrowIfNull(context);
        if (!context.World.HasBody(context.Self))
        {
            throw new InvalidOperationException(
                $"{context.Name} looks for neighbours, but has no position: give Add a position, or its blueprint a "
                + "Body, or call context.Publish in an earlier reaction.");
        }

        List<Neighbour> found = [];
        context.World.Neighbours(context.World.BodyOf(context.Self).Position, radius, context.Self, found);
        found.RemoveAll(neighbour => !context.IsA<TAgent>(neighbour.Id));
        found.Sort(static (a, b) =>
            (a.Offset.LengthSquared, a.Id.Index).CompareTo((b.Offset.LengthSquared, b.Id.Index)));
        return found;
    }
}
