using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>What has gone wrong with a task in all its announcements. It decides who may still win the task, and how
/// long the <see cref="BackOff"/> waits.</summary>
internal sealed class SetbackRecord
{
    /// <summary>The holders that have declined or failed the task, with one entry per failure.</summary>
    public List<AgentId> FailedBy { get; } = [];

    /// <summary>The contractors that failed the task because one of its parts failed; null for none. The part has used
    /// up its attempts, so these contractors do not get the task again.</summary>
    public List<AgentId>? GivenUpBy { get; set; }

    public Reason LastFailure { get; set; }

    /// <summary>The agents that have refused the task although they were free, after it had reached its announcement
    /// limit.</summary>
    public SortedSet<AgentId> Unable { get; } = [];

    /// <summary>Whether a winner of this task has ever answered that another initiator's award had made its bid stale.
    /// </summary>
    public bool IsContested { get; set; }

    /// <summary>How many calls for the task were unsuccessful after it had reached
    /// <see cref="ContractNetOptions.MaxReannouncements"/>.</summary>
    public int CallsWhileKept { get; set; }
}
