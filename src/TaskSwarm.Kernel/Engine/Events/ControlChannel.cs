using TaskSwarm.Kernel.Agents;

namespace TaskSwarm.Kernel.Events;

/// <summary>
/// Carries the messages and timers of <see cref="Companion"/>s over the links of their machines. It has its own
/// sequence numbers and random stream, and stays out of the digest. So a run in which companions only watch is the run
/// without them.
/// </summary>
internal static class ControlChannel
{
    /// <summary>The purpose of its stream. It seeds the draws, so another word would change stored runs.</summary>
    public const string Stream = "election";

    /// <summary>A sender's control events follow its other events of the same instant.</summary>
    private const long FirstSequence = 1L << 62;

    /// <summary>The sequence number of a control event whose machine has made so many before.</summary>
    public static long SequenceOf(long earlier) => FirstSequence + earlier;

    /// <summary>Tells its events without a type check, which every event of a run would pay for.</summary>
    public static bool Has(long sequence) => sequence >= FirstSequence;
}

/// <summary>A message or timer on the <see cref="ControlChannel"/>.</summary>
internal interface IControlMessage : IUnrecordedMessage
{
    /// <summary>The leader whose role it is about.</summary>
    AgentId Leader { get; }
}
