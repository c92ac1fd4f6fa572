using System.ComponentModel;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;

namespace TaskSwarm.Kernel.Agents;

/// <summary>
/// An agent whose body keeps moving after a crash, as a drone does under its flight controller. While the agent is
/// down, it gets no messages, only the timers that it has set since the crash. After a permanent crash, it stays down
/// until it calls <see cref="AgentContext.Stop"/>.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public interface IMovesWhileDown
{
    /// <summary>Whether <see cref="OnDown"/> has been called for a permanent crash.</summary>
    bool IsLost { get; }

    /// <summary>Called when the agent has gone down; its earlier timers are gone.</summary>
    /// <param name="context">The agent's context.</param>
    /// <param name="loss">What its body does if it is lost for good; null if it may restart.</param>
    void OnDown(AgentContext context, Aftermath? loss);

    /// <summary>Called instead of <see cref="Agent.OnTimer"/>. Timers that are due after the restart go to the new
    /// instance.</summary>
    void OnTimerWhileDown(AgentContext context, IMessage tag);

    /// <summary>Copies the physical state from the failed instance, since restoring a checkpoint must not move the body
    /// back. Called on the new instance before <see cref="Agent.OnRestart"/>.</summary>
    void TakeBodyOf(IMovesWhileDown failed);
}
