namespace TaskSwarm.Kernel.Agents;

/// <summary>
/// An agent's index in the run's directory. Scenario agents are numbered in scenario order, spawned agents in commit
/// order (time, parent, count): the number does not depend on region, thread or node.
/// </summary>
/// <param name="Index">0 and up; negative numbers are reserved for the kernel's senders.</param>
public readonly record struct AgentId(int Index) : IComparable<AgentId>
{
    /// <summary>Sender of the scenario's own events: faults and starts.</summary>
    public static readonly AgentId Environment = new(-1);

    /// <summary>Sender of the squad supervisors' events.</summary>
    public static readonly AgentId Supervisor = new(-2);

    /// <summary>Sender of messages from outside the run. What an agent sends to it goes to the participant outside that
    /// wrote to the agent last, if there is one.</summary>
    public static readonly AgentId Outside = new(-3);

    /// <summary>No agent.</summary>
    public static readonly AgentId None = new(int.MinValue);

    /// <inheritdoc/>
    public int CompareTo(AgentId other) => Index.CompareTo(other.Index);

    /// <summary>The number as display text, such as <c>#7</c>.</summary>
    public override string ToString() => "#" + Index.ToString(System.Globalization.CultureInfo.InvariantCulture);

    /// <summary>Whether <paramref name="a"/> has the lower number.</summary>
    public static bool operator <(AgentId a, AgentId b) => a.Index < b.Index;

    /// <summary>Whether <paramref name="a"/> has the higher number.</summary>
    public static bool operator >(AgentId a, AgentId b) => a.Index > b.Index;

    /// <summary>Whether the number of <paramref name="a"/> is not higher.</summary>
    public static bool operator <=(AgentId a, AgentId b) => a.Index <= b.Index;

    /// <summary>Whether the number of <paramref name="a"/> is not lower.</summary>
    public static bool operator >=(AgentId a, AgentId b) => a.Index >= b.Index;
}

/// <summary>An agent's life-cycle state.</summary>
public enum AgentStatus
{
    /// <summary>Handles events.</summary>
    Up,

    /// <summary>Crashed and waiting for its restart; incoming events are lost.</summary>
    Down,

    /// <summary>Permanently removed from the run.</summary>
    Stopped,
}
