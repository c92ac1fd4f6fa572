using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Protocols;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.ModelCollaboration;

/// <summary>
/// Reports failures of neighbours, without a server. Every message carries the time of its sender's last start.
/// </summary>
/// <remarks>Several neighbours detect a failure; only the one with the lowest number reports it, so that it counts
/// once.</remarks>
/// <param name="plan">The members and their graph.</param>
/// <param name="number">The member.</param>
/// <param name="timeout">Silence after which <see cref="CheckSilence"/> counts a neighbour as failed; zero if
/// silence means nothing.</param>
internal sealed class PeerFailureDetector(PeerPlan plan, int number, SimDuration timeout = default)
{
    private readonly PeerWatch _watch = new(timeout);

    /// <summary>Time of this member's last start.</summary>
    public SimTime Incarnation { get; private set; }

    public void Begin(SimTime now)
    {
        Incarnation = now;
        if (timeout == default)
        {
            return;
        }

        foreach (int neighbour in plan.Graph.Neighbours(number))
        {
            _watch.Watch(plan.Members[neighbour], now);
        }
    }

    public void Hear(AgentContext context, AgentId neighbour, SimTime incarnation)
    {
        // Failures before this member's own restart may have been reported already.
        if (_watch.Hear(neighbour, context.Now, incarnation) == PeerNews.Restarted && incarnation > Incarnation)
        {
            Report(context, neighbour);
        }
    }

    /// <summary>Marks a neighbour as failed until its next message.</summary>
    public void Lose(AgentContext context, AgentId neighbour)
    {
        if (_watch.Suspect(neighbour))
        {
            Report(context, neighbour);
        }
    }

    /// <summary>Marks neighbours as failed that have been silent for too long.</summary>
    public void CheckSilence(AgentContext context)
    {
        foreach (AgentId neighbour in _watch.FindSilent(context.Now))
        {
            Report(context, neighbour);
        }
    }

    private void Report(AgentContext context, AgentId neighbour)
    {
        if (plan.Graph.Neighbours(neighbour.Index)[0] == number)
        {
            context.Emit(new FailureDetected(neighbour));
        }
    }
}
