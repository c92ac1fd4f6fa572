using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Processes;

/// <summary>Something that a <see cref="ProcessAgent"/> waits for. The agent's methods create steps, and its
/// <c>Life</c> yields them.</summary>
public abstract record Step
{
    private protected Step()
    {
    }

    /// <summary>Waits until a simulated time.</summary>
    internal sealed record Pause(SimTime Until) : Step;

    /// <summary>Waits for a message, with a deadline.</summary>
    internal sealed record Mail(SimTime Until) : Step;

    /// <summary>Waits for a resource, store or container to serve a request.</summary>
    internal sealed record Service(AgentId Stock, StockRequest Request, bool IsPlace) : Step;

    /// <summary>Waits for the award of a task.</summary>
    internal sealed record Award(TaskSpec Task, IReadOnlyList<AgentId> Bidders) : Step;

    /// <summary>Waits for a task to reach a final state.</summary>
    internal sealed record Closure(TaskId Task) : Step;

    /// <summary>Runs a nested iterator to its end.</summary>
    internal sealed record Chapter(IEnumerable<Step> Steps) : Step;
}
