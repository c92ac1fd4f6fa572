using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.World;

/// <summary>
/// One radio channel that all agents share. It carries one message at a time, ordered by a <see cref="LinkQueue"/>,
/// as an ideal medium access without collisions would. It is part of the environment, so faults do not affect it.
/// </summary>
/// <remarks>
/// It is an agent because it must order the messages of all agents. A message travels to the channel and from there to
/// its receiver, each in half of the latency, so the lookahead is half as long.
/// </remarks>
internal sealed class SharedChannel : Agent
{
    /// <summary>The name of the channel's agent and of its squad. It cannot clash, since names in scenario files have
    /// no brackets.</summary>
    public const string Name = "(channel)";

    private LinkQueue _queue;

    public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        var frame = (AirFrame)message;
        (_queue, SimTime start) = _queue.With(frame.SentAt, frame.Airtime, frame.Class);
        context.PassOn(sender, frame, start);
    }
}

/// <summary>A message on its way through the <see cref="SharedChannel"/>.</summary>
/// <param name="To">The receiver.</param>
/// <param name="Payload">The message; null if it will be lost, so that it only takes its airtime.</param>
/// <param name="Sequence">Its number among the events of its sender.</param>
/// <param name="SentAt">When the sender began to wait for the channel.</param>
/// <param name="Airtime">How long the frame occupies the channel; zero for all receivers of a broadcast but the
/// first.</param>
/// <param name="Delay">The time from the end of the airtime to the arrival.</param>
/// <param name="Class">How the channel's queue treats the message.</param>
internal sealed record AirFrame(
    AgentId To, IMessage? Payload, long Sequence, SimTime SentAt, SimDuration Airtime, SimDuration Delay,
    MessageClass Class) : IUnrecordedMessage;
