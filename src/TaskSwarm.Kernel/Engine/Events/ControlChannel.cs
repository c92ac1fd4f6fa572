using TaskSwarm.Kernel.Agents;

namespace TaskSwarm.Kernel.Events;

/// <summary>
/// Carries the messages and timers of <see cref="Companion"/>s over the links of their machines. It has its own
/// sequence numbers and random stream, and stays out of the digest. So as long as companions only monitor, a run is the
/// same with and without them.
/// </summary>
internal static class ControlChannel
{
    /// <summary>
    /// The purpose of the channel's random stream. It seeds the draws, so another word would change stored runs.
    /// </summary>
    public const string Stream = "election";

    /// <summary>
    /// Control events are numbered from here, so they sort after a sender's other events of the same instant.
    /// </summary>
    private const long FirstSequence = 1L << 62;

    /// <summary>The sequence number of a machine's next control event, given how many it has created before.</summary>
    public static long SequenceOf(long earlier) => FirstSequence + earlier;

    /// <summary>
    /// Whether a sequence number belongs to a control event. This avoids a type check for every event of a run.
    /// </summary>
    public static bool Has(long sequence) => sequence >= FirstSequence;
}

/// <summary>A message or timer on the <see cref="ControlChannel"/>.</summary>
internal interface IControlMessage : IUnrecordedMessage
{
    /// <summary>The leader whose role the message concerns.</summary>
    AgentId Leader { get; }
}
