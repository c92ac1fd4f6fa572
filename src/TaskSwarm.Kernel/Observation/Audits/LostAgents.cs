using System.ComponentModel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Runs;

namespace TaskSwarm.Kernel.Audits;

/// <summary>Tracks for an audit which agents have stopped permanently. A leader cannot tell these from agents that are
/// only silent.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class LostAgents
{
    private const int MaxNamed = 3;

    private readonly SortedSet<AgentId> _lost = [];

    /// <summary>Whether no agent is lost.</summary>
    public bool IsEmpty => _lost.Count == 0;

    internal bool Contains(AgentId agent) => _lost.Contains(agent);

    /// <summary>Records the agent as lost if the event is an <see cref="AgentStopped"/>. Call this method for every
    /// event.</summary>
    public void OnEvent(in EventRecord record)
    {
        if (record.Event is AgentStopped)
        {
            _lost.Add(record.Agent);
        }
    }

    /// <summary>The explanation for an undone task if all agents that could do the task are lost; otherwise null.
    /// </summary>
    public string? CauseFor(IReadOnlyList<AgentId> needed, RunResult result)
    {
        if (needed.Count == 0 || !needed.All(Contains))
        {
            return null;
        }

        string names = Listing.Some(needed.Select(agent => result.AgentNames[agent.Index]), MaxNamed);
        return $"every able agent is lost for good ({names})";
    }
}
