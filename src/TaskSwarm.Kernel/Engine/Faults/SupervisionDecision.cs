using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Faults;

/// <summary>A failure, as a <see cref="SupervisionPolicy.Decider"/> sees it.</summary>
/// <param name="Agent">The agent that has failed.</param>
/// <param name="Name">Its name.</param>
/// <param name="At">When it has failed.</param>
/// <param name="Cause">The cause that you gave the injected crash; otherwise words for display.</param>
public sealed record AgentFailure(AgentId Agent, string Name, SimTime At, string Cause)
{
    /// <summary>What the agent has thrown; null for an injected crash.</summary>
    public Exception? Exception { get; init; }

    /// <summary>How often this policy has restarted the agent since the run began; in
    /// <see cref="SquadSpec.OnEscalation"/>, how often it has restarted the squad.</summary>
    public int Restarts { get; init; }

    /// <summary>What the policy's other settings would decide, with their back-off and limit.</summary>
    public SupervisionDecision Default { get; init; } = SupervisionDecision.Stop;
}

/// <summary>A supervisor has decided about the failure of the agent under whose name the event stands. An escalated
/// failure has one such event for each supervisor that it reaches.</summary>
/// <param name="Squad">The squad whose supervisor has decided.</param>
/// <param name="Directive">What it has decided.</param>
/// <param name="IsForSquad">Whether that applies to the whole squad; otherwise only to the agent.</param>
/// <param name="Rule">By which rule.</param>
public sealed record SupervisorDecided(
    string Squad, SupervisionDirective Directive, bool IsForSquad, SupervisionRule Rule) : DomainEvent;

/// <summary>The rule by which a supervisor has decided.</summary>
public enum SupervisionRule
{
    /// <summary>The policy's <see cref="SupervisionPolicy.Directive"/>.</summary>
    Directive,

    /// <summary>The policy's <see cref="SupervisionPolicy.AfterMaxRestarts"/>, since its limit was reached.</summary>
    RestartLimit,

    /// <summary>The policy's <see cref="SupervisionPolicy.Decider"/>.</summary>
    Decider,
}

/// <summary>A supervisor's answer to a failure: restart after a pause, stop, or escalate.</summary>
public sealed record SupervisionDecision
{
    private SupervisionDecision(SupervisionDirective directive, SimDuration pause)
    {
        Directive = directive;
        Pause = pause;
    }

    /// <summary>Removes the agent for good; in <see cref="SquadSpec.OnEscalation"/>, the squad.</summary>
    public static SupervisionDecision Stop { get; } = new(SupervisionDirective.Stop, SimDuration.Zero);

    /// <summary>Passes the failure to the squad's <see cref="SquadSpec.OnEscalation"/>, or from there to that of its
    /// parent. Beyond the top squad, the run fails.</summary>
    public static SupervisionDecision Escalate { get; } = new(SupervisionDirective.Escalate, SimDuration.Zero);

    /// <summary>Whether to restart, stop or escalate.</summary>
    public SupervisionDirective Directive { get; }

    /// <summary>The time until the restart; zero without one.</summary>
    public SimDuration Pause { get; }

    /// <summary>Restarts the agent; in <see cref="SquadSpec.OnEscalation"/>, the squad.</summary>
    /// <param name="pause">Not negative. Zero counts as a microsecond.</param>
    public static SupervisionDecision Restart(SimDuration pause)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(pause, SimDuration.Zero);
        return new(SupervisionDirective.Restart, new SimDuration(Math.Max(1, pause.Micros)));
    }
}
