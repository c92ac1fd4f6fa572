using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Faults;

/// <summary>A failure injected by the scenario. Other agents detect it only by its effects.</summary>
/// <remarks>A crash of an agent that is down has no effect, and the factors of overlapping slow-downs multiply. A
/// restarted agent draws new random numbers, and does not repeat those since its checkpoint. In logistics, a lie
/// affects only a vehicle's bids, not the trading or central planning of routes.</remarks>
public abstract record Fault
{
    private Fault()
    {
    }

    /// <summary>An agent crashes; its squad's supervisor decides whether it restarts. The cause is shown to
    /// users.</summary>
    public sealed record Crash(AgentId Agent, SimTime At, Reason Cause) : Fault
    {
        /// <summary>An agent crashes at a time since the start of the run.</summary>
        public Crash(AgentId agent, SimDuration at)
            : this(agent, SimTime.Zero + at, new CrashCause.Scripted())
        {
        }

        /// <summary>If set, the repair time, whatever the supervisor's back-off.</summary>
        public SimDuration? RepairAfter { get; init; }

        /// <summary>Whether the agent never restarts, whatever the squad's policy.</summary>
        public bool Permanent { get; init; }

        /// <summary>What an <see cref="IMovesWhileDown"/> does after a permanent crash.</summary>
        public Aftermath Then { get; init; }
    }

    /// <summary>An agent's speed is multiplied by a factor above 0 (0.5 is half as fast) for a while, or permanently:
    /// until <see cref="SimTime.Never"/>.</summary>
    public sealed record SlowDown(AgentId Agent, SimTime At, SimTime Until, double Factor) : Fault;

    /// <summary>An agent keeps working, but none of its messages is sent.</summary>
    public sealed record Silence(AgentId Agent, SimTime At, SimTime Until) : Fault;

    /// <summary>An agent misreports its costs: each bid is multiplied. The factor is above 0; below 1 the agent
    /// underbids.</summary>
    public sealed record Lie(AgentId Agent, SimTime At, SimTime Until, double Factor) : Fault;

    /// <summary>A drone gets no GPS fixes, so its estimate of its position drifts at <paramref name="Drift"/>, m/s.
    /// Other agents have no GPS.</summary>
    public sealed record GpsOutage(AgentId Agent, SimTime At, SimTime Until, double Drift) : Fault;

    /// <summary>
    /// An agent crashes at random: times between failures and repair times are exponential, from its own stream.
    /// </summary>
    /// <param name="Agent">The agent.</param>
    /// <param name="MeanTimeBetweenFailures">Mean time from being up to the next crash.</param>
    /// <param name="MeanTimeToRepair">Mean time from crash to being up again.</param>
    public sealed record RandomCrashes(
        AgentId Agent, SimDuration MeanTimeBetweenFailures, SimDuration MeanTimeToRepair) : Fault;
}

/// <summary>What a drone does after a permanent crash.</summary>
public enum Aftermath
{
    /// <summary>Its flight controller brakes, lands where it is, and broadcasts its position until then.</summary>
    Descend,

    /// <summary>It loses all power: it falls, and broadcasts nothing.</summary>
    Fall,

    /// <summary>Its flight controller hovers for as long as the battery allows, and then descends.</summary>
    Hover,
}

/// <summary>An agent crashed.</summary>
/// <param name="Cause">Why.</param>
/// <param name="Directive">The supervisor's directive.</param>
/// <param name="UpAt">When it will be up again; <see cref="SimTime.Never"/> if not.</param>
public sealed record AgentCrashed(Reason Cause, SupervisionDirective Directive, SimTime UpAt) : DomainEvent;

/// <summary>An agent is up again after a crash.</summary>
/// <param name="FromCheckpoint">Whether the state of its last checkpoint was restored.</param>
/// <param name="LostWork">Simulated time between that checkpoint and the crash.</param>
public sealed record AgentRestarted(bool FromCheckpoint, SimDuration LostWork) : DomainEvent;

/// <summary>An agent was permanently removed.</summary>
/// <param name="Reason">Why.</param>
public sealed record AgentStopped(Reason Reason) : DomainEvent;

/// <summary>An agent detected the failure of another, by missed heartbeats or a FIPA failure.</summary>
/// <param name="Failed">The agent considered failed.</param>
public sealed record FailureDetected(Agents.AgentId Failed) : DomainEvent;

/// <summary>An agent believes that it has dealt with the failure of another. The recovery metrics ignore this event:
/// they are computed from what happens to the tasks.</summary>
public sealed record FailureRecovered(Agents.AgentId Failed) : DomainEvent;
