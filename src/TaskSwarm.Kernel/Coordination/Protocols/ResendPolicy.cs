using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Protocols;

/// <summary>When a message that gets no answer is sent again.</summary>
/// <param name="Timeout">The wait for the answer to the first copy; above zero.</param>
public sealed record ResendPolicy(SimDuration Timeout)
{
    /// <summary>The most times that the wait doubles; it doubles with each copy until then.</summary>
    public int MaxDoublings { get; init; }

    /// <summary>The most copies after the first.</summary>
    public int MaxRepeats { get; init; } = int.MaxValue;

    /// <summary>The repeats end when the wait has grown to this length; null for no limit.</summary>
    public SimDuration? MaxTimeout { get; init; }

    /// <summary>
    /// A policy of a few quick repeats for a message that heartbeats would eventually recover anyway. The repeats stop
    /// once the wait reaches the heartbeat interval.
    /// </summary>
    internal static ResendPolicy BeforeHeartbeat(SimDuration timeout, SimDuration heartbeat) =>
        new(timeout) { MaxDoublings = 4, MaxRepeats = 4, MaxTimeout = heartbeat };
}

/// <summary>
/// The timer for all resends. When it fires, its owner resends the subject if that is still unanswered.
/// </summary>
internal sealed record ResendTimer(IMessage Subject, ResendPolicy Policy, int Repeats = 0) : IUnrecordedMessage
{
    private SimDuration Wait => Policy.Timeout * (1L << Math.Min(Repeats, Policy.MaxDoublings));

    /// <summary>Schedules the timeout for the copy that is sent now, unless that is the last copy.</summary>
    public void Set(AgentContext context)
    {
        if (Repeats < Policy.MaxRepeats && !(Wait >= Policy.MaxTimeout))
        {
            context.Schedule(Wait, this with { Repeats = Repeats + 1 });
        }
    }
}
