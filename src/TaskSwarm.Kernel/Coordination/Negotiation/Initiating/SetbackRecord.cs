using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>What has gone wrong with a task in all its announcements. It decides who may still win the task, and how
/// long the <see cref="BackOff"/> waits.</summary>
internal sealed class SetbackRecord
{
    /// <summary>The holders that have declined or failed the task, with one entry per failure.</summary>
    public List<AgentId> FailedBy { get; } = [];

    /// <summary>The agents that do not get the task again; null for none. They have given it back for its price, or
    /// failed it because one of its parts has used up its attempts.</summary>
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
