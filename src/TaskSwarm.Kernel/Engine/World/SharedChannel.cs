using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.World;

/// <summary>
/// One radio channel that all agents share. It carries one message at a time, in the order in which they were sent, as
/// an ideal medium access without collisions would. It is part of the environment, so faults do not affect it.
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

    private SimTime _busyUntil;

    public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        var frame = (AirFrame)message;
        var start = SimTime.Max(_busyUntil, frame.SentAt);
        _busyUntil = start + frame.Airtime;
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
internal sealed record AirFrame(
    AgentId To, IMessage? Payload, long Sequence, SimTime SentAt, SimDuration Airtime, SimDuration Delay)
    : IUnrecordedMessage;
