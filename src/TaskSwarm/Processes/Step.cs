using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Processes;

/// <summary>Something that a <see cref="ProcessAgent"/> waits for. Its methods make steps, and its life yields them.
/// </summary>
public abstract record Step
{
    private protected Step()
    {
    }

    /// <summary>An instant.</summary>
    internal sealed record Pause(SimTime Until) : Step;

    /// <summary>A message, until an instant at most.</summary>
    internal sealed record Mail(SimTime Until) : Step;

    /// <summary>The answer of a stock.</summary>
    internal sealed record Service(AgentId Stock, StockRequest Request, bool IsPlace) : Step;

    /// <summary>The award of a task.</summary>
    internal sealed record Award(TaskSpec Task, IReadOnlyList<AgentId> Bidders) : Step;

    /// <summary>The final state of a task.</summary>
    internal sealed record Closure(TaskId Task) : Step;

    /// <summary>The end of another story.</summary>
    internal sealed record Chapter(IEnumerable<Step> Steps) : Step;
}
