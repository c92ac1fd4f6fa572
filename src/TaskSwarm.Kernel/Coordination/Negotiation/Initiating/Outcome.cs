using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>
/// What a step of the contract net has decided or learnt. A step that concerns one task returns at most one outcome. A
/// step that concerns several returns a lazy sequence: it goes on to the next task only when the next outcome is asked
/// for, so that the host's reaction to one award or failure counts for the next.
/// </summary>
internal abstract record Outcome
{
    /// <summary>A sequence of one outcome, or of none.</summary>
    public static IEnumerable<Outcome> Of(Outcome? outcome) => outcome is null ? [] : [outcome];

    public sealed record Awarded(TaskSpec Task, Bid Winner) : Outcome;

    /// <summary>An award counts; see <see cref="AwardAccounts"/>.</summary>
    public sealed record Confirmed(TaskSpec Task, Bid Winner) : Outcome;

    /// <summary>An award that has counted has ended without a result.</summary>
    public sealed record Lost(TaskSpec Task, Bid Winner, Reason Reason) : Outcome;

    /// <summary>Lets the host hear the news of its accounts before a step goes on.</summary>
    public sealed record AccountsChanged : Outcome;

    public sealed record PutOff(TaskSpec Task, Reason Reason) : Outcome;

    public sealed record Returned(TaskSpec Task, bool WasHeld, Decision Next) : Outcome;

    public sealed record Kept(AgentId By, CancelAnswer Answer) : Outcome;

    public sealed record Done(TaskSpec Task, AgentId By, InformDone Report) : Outcome;

    public sealed record DoneAgain(AgentId By, InformDone Report) : Outcome;

    public sealed record Closed(TaskSpec Task, TaskState Final, Reason? Failure) : Outcome;

    public sealed record Suspected(AgentId Agent) : Outcome;

    public sealed record Back(AgentId Agent) : Outcome;
}
