using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Time;
using static TaskSwarm.Allocation.ConsensusBundle.ConflictAction;

namespace TaskSwarm.Allocation.ConsensusBundle;

/// <summary>
/// Table 1 of Choi, Brunet and How (IEEE T-RO 25(4), 2009): how receiver i resolves a conflict about a task with sender
/// k. Equal bids are ordered by the lower agent id; otherwise the agents would never converge. One case differs from
/// the paper. Sender and receiver name different third agents, m and n, as winners; the sender has newer information
/// about n, and equally recent information about m. Here the receiver updates. In the paper it keeps its belief while
/// its stamp of n rises, so an outdated belief may look current for ever.
/// </summary>
internal static class ConflictTable
{
    /// <summary>Returns the action of the receiver.</summary>
    /// <param name="i">The receiver.</param>
    /// <param name="k">The sender.</param>
    /// <param name="theirs">The sender's belief about the task.</param>
    /// <param name="mine">The receiver's belief about the task.</param>
    /// <param name="sk">The sender's stamps.</param>
    /// <param name="si">The receiver's stamps.</param>
    public static ConflictAction Decide(
        AgentId i, AgentId k, ConsensusBelief theirs, ConsensusBelief mine, TimeStamps sk, TimeStamps si)
    {
        AgentId m = theirs.Winner;
        AgentId n = mine.Winner;
        if (m == k)
        {
            return n == k || n == AgentId.None || Beats(theirs, mine) || (n != i && IsNewer(n)) ? Update : Leave;
        }

        if (m == i || m == AgentId.None)
        {
            if (n == i || n == AgentId.None || (n != k && !IsNewer(n)))
            {
                return Leave;
            }

            return m == i ? Reset : Update;
        }

        // The sender names a third agent as the winner.
        if (n == k)
        {
            return IsNewer(m) ? Update : Reset;
        }

        if (n == m || n == AgentId.None)
        {
            return IsNewer(m) ? Update : Leave;
        }

        if (n != i && IsNewer(n))
        {
            return si[m] > sk[m] ? Reset : Update;
        }

        return IsNewer(m) && Beats(theirs, mine) ? Update : Leave;

        bool IsNewer(AgentId agent) => sk[agent] > si[agent];
    }

    /// <summary>Whether one bid is higher than another.</summary>
    public static bool Beats(ConsensusBelief one, ConsensusBelief other) => one.Bid > other.Bid
        || (one.Bid == other.Bid && other.Winner != AgentId.None && one.Winner < other.Winner);
}

internal enum ConflictAction
{
    /// <summary>Keeps its own belief.</summary>
    Leave,

    /// <summary>Adopts the sender's belief.</summary>
    Update,

    /// <summary>Clears winner and bid.</summary>
    Reset,
}

/// <summary>The time stamps s of CBBA: when the latest information about each agent was sent.</summary>
internal sealed class TimeStamps
{
    /// <summary>No information received.</summary>
    public const long Never = long.MinValue;

    private long[] _micros = [];

    /// <summary>When the latest information about an agent was sent, in microseconds, or <see cref="Never"/>.</summary>
    public long this[AgentId agent] =>
        agent.Index >= 0 && agent.Index < _micros.Length ? _micros[agent.Index] : Never;

    /// <summary>Raises a stamp; never lowers one.</summary>
    public void Raise(AgentId agent, long micros)
    {
        Reach(agent.Index);
        _micros[agent.Index] = Math.Max(_micros[agent.Index], micros);
    }

    public void Load(IReadOnlyList<AgentStamp> stamps)
    {
        Array.Fill(_micros, Never);
        Reach(stamps.Count == 0 ? -1 : stamps[^1].Agent.Index);
        foreach (AgentStamp stamp in stamps)
        {
            Raise(stamp.Agent, stamp.Heard.Micros);
        }
    }

    /// <summary>All known stamps, ascending by agent.</summary>
    public IReadOnlyList<AgentStamp> ToList() =>
    [
        .. _micros.Select((micros, agent) => new AgentStamp(new AgentId(agent), new SimTime(micros)))
            .Where(stamp => stamp.Heard.Micros != Never),
    ];

    // The array ends at the last known agent, so that equal stamps have equal arrays.
    private void Reach(int agent)
    {
        int known = _micros.Length;
        if (agent >= known)
        {
            Array.Resize(ref _micros, agent + 1);
            Array.Fill(_micros, Never, known, agent + 1 - known);
        }
    }
}
