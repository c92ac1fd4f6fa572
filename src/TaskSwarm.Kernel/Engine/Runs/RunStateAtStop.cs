using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Runs;

/// <summary>How a run ended.</summary>
public enum RunOutcome
{
    /// <summary>It reached its regular end.</summary>
    Completed,

    /// <summary>A bug in an agent, or a failure escalated above the top squad, stopped it.</summary>
    Failed,

    /// <summary>It can be resumed: the user stopped it, or a <see cref="UserCodeException"/> did.</summary>
    Interrupted,
}

/// <summary>The error that stopped a run: an exception in an agent's reaction, or a violated kernel rule.</summary>
/// <param name="Agent">The agent's name.</param>
/// <param name="Time">Simulated time.</param>
/// <param name="Event">The event being handled.</param>
/// <param name="Message">The error in one line.</param>
/// <param name="Seed">The scenario's seed, to reproduce it.</param>
/// <param name="Details">The exception in full, for the log file.</param>
public sealed record RunFailure(string Agent, SimTime Time, string Event, string Message, ulong Seed, string Details);

/// <summary>The state of a run at the moment when it stops.</summary>
/// <param name="At">The simulated time that it has reached.</param>
/// <param name="IsInterrupted">Whether the run can be resumed.</param>
/// <param name="Reason">Why it stops.</param>
/// <param name="Failure">The error that has stopped it, if any.</param>
/// <param name="Events">The number of events handled.</param>
/// <param name="Traffic">What the network has carried.</param>
internal sealed record RunStateAtStop(
    SimTime At, bool IsInterrupted, Reason Reason, RunFailure? Failure, long Events, TrafficCounts Traffic)
{
    /// <summary>Whether the failure's window was left uncommitted, so that the run can be resumed; see
    /// <see cref="UserCodeException"/>.</summary>
    public bool IsFailureResumable { get; init; }

    public RunOutcome Outcome => this switch
    {
        { Failure: not null, IsFailureResumable: false } => RunOutcome.Failed,
        { IsInterrupted: true } => RunOutcome.Interrupted,
        _ => RunOutcome.Completed,
    };
}

/// <summary>The messages that one agent has sent, its <see cref="Agents.Agent.MetresUntil"/>, and its share of the
/// negotiation.</summary>
internal readonly record struct AgentMessagesAndDistance(long Sent, double? Metres, NegotiationCost Negotiation);
