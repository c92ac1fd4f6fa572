using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Faults;

/// <summary>How a squad's supervisor handles a crashed agent, in simulated time.</summary>
/// <remarks>An escalated failure reaches the squad after the network's smallest latency. Only then does the squad's
/// back-off begin.
/// <para>A restart of the squad does not reset the counts of restarts of its members.</para>
/// </remarks>
public sealed record SupervisionPolicy
{
    private const long DefaultMaxBackoffMicros = 30_000_000;

    /// <summary>Restart from the last checkpoint after a second, at most three times a minute.</summary>
    public static readonly SupervisionPolicy Default = new();

    /// <summary>The directive.</summary>
    public SupervisionDirective Directive { get; init; } = SupervisionDirective.Restart;

    /// <summary>Whether a restarted agent restores its last checkpoint, or starts empty.</summary>
    public bool FromCheckpoint { get; init; } = true;

    /// <summary>Checkpoint interval; the first checkpoint is the agent's start.</summary>
    public SimDuration CheckpointEvery { get; init; } = SimDuration.FromMillis(5000);

    /// <summary>Delay before the first restart.</summary>
    public SimDuration Backoff { get; init; } = SimDuration.FromMillis(1000);

    /// <summary>Growth of the delay with each further restart inside <see cref="Within"/>; at least 1.</summary>
    public double BackoffFactor { get; init; } = 2;

    /// <summary>Maximum delay. The default of 30 s rises to a longer <see cref="Backoff"/>; any other value also
    /// limits the first delay.</summary>
    public SimDuration MaxBackoff
    {
        get => field.Micros == DefaultMaxBackoffMicros && Backoff > field ? Backoff : field;
        init;
    } = new(DefaultMaxBackoffMicros);

    /// <summary>After this many restarts inside <see cref="Within"/>, <see cref="AfterMaxRestarts"/> applies.</summary>
    public int MaxRestarts { get; init; } = 3;

    /// <summary>The directive once <see cref="MaxRestarts"/> is reached; by default the agent is stopped.</summary>
    public SupervisionDirective AfterMaxRestarts { get; init; } = SupervisionDirective.Stop;

    /// <summary>The span in which restarts are counted, from crash to crash; a minute by default. It includes the
    /// delays: if it is shorter than they are, they do not grow, and <see cref="MaxRestarts"/> is never reached.
    /// </summary>
    public SimDuration Within { get; init; } = SimDuration.FromMillis(60_000);

    /// <summary>Decides instead of the settings above; null: they decide. It is also asked about the agents'
    /// exceptions, whatever the <see cref="ErrorPolicy"/>. If it throws, the run fails.</summary>
    /// <remarks>It is called on any thread and node, so it must depend only on its argument, and change nothing.
    /// <para>It is not asked about faults that state their own outcome: permanent crashes, those with a time of repair,
    /// and random crashes.</para>
    /// </remarks>
    [Transient]
    public Func<AgentFailure, SupervisionDecision>? Decider
    {
        get;
        init
        {
            field = value;
            HasDecider = value is not null;
        }
    }

    /// <summary>
    /// Whether there is a <see cref="Decider"/>. A stored run keeps only this flag, not the function.
    /// </summary>
    internal bool HasDecider { get; init; }

    internal bool EscalatesAtLimit =>
        Directive == SupervisionDirective.Restart && AfterMaxRestarts == SupervisionDirective.Escalate;

    internal bool MayEscalate => HasDecider || Directive == SupervisionDirective.Escalate || EscalatesAtLimit;

    /// <summary>The delay before restart number <paramref name="earlier"/> + 1.</summary>
    /// <param name="earlier">Restarts already inside <see cref="Within"/>.</param>
    public SimDuration DelayAfter(int earlier)
    {
        double delay = Backoff.Micros;
        for (int i = 0; i < earlier && delay < MaxBackoff.Micros; i++)
        {
            delay *= BackoffFactor;
        }

        return new SimDuration(Math.Max(1, (long)Math.Min(delay, MaxBackoff.Micros)));
    }

    /// <summary>Decides about a failure, for an agent or a squad.</summary>
    /// <param name="failure">The failure.</param>
    /// <param name="restarts">The earlier restarts, as recorded by <see cref="NoteRestart"/>.</param>
    /// <param name="now">When the decision takes effect.</param>
    /// <exception cref="UserCodeException">The decider has failed.</exception>
    internal SupervisionDecision Decide(AgentFailure failure, ReadOnlySpan<SimTime> restarts, SimTime now)
    {
        int recent = 0;
        while (recent < restarts.Length && now - restarts[^(recent + 1)] <= Within)
        {
            recent++;
        }

        bool isAtLimit = Directive == SupervisionDirective.Restart && recent >= MaxRestarts;
        SupervisionDecision builtIn = (isAtLimit ? AfterMaxRestarts : Directive) switch
        {
            SupervisionDirective.Stop => SupervisionDecision.Stop,
            SupervisionDirective.Escalate => SupervisionDecision.Escalate,
            _ => SupervisionDecision.Restart(DelayAfter(recent)),
        };
        if (Decider is null)
        {
            return builtIn;
        }

        try
        {
            return Decider(failure with { Restarts = restarts.Length, Default = builtIn })
                ?? throw new UserCodeException(typeof(SupervisionPolicy), nameof(Decider), "returned null");
        }
        catch (Exception error) when (error is not UserCodeException)
        {
            throw new UserCodeException(typeof(SupervisionPolicy), nameof(Decider), error);
        }
    }

    /// <summary>The rule by which this policy comes to a directive.</summary>
    internal SupervisionRule RuleOf(SupervisionDirective decided)
    {
        if (HasDecider)
        {
            return SupervisionRule.Decider;
        }

        return decided == Directive ? SupervisionRule.Directive : SupervisionRule.RestartLimit;
    }

    /// <summary>Records a restart. Restarts older than <see cref="Within"/> are dropped, unless there is a
    /// <see cref="Decider"/>, which is told the total.</summary>
    internal void NoteRestart(List<SimTime> restarts, SimTime now)
    {
        if (Decider is null)
        {
            restarts.RemoveAll(earlier => now - earlier > Within);
        }

        restarts.Add(now);
    }
}

/// <summary>A supervisor's decision about a failure; the names are Akka's.</summary>
public enum SupervisionDirective
{
    /// <summary>A new instance starts after a back-off.</summary>
    Restart,

    /// <summary>The agent is permanently removed.</summary>
    Stop,

    /// <summary>The failure is escalated: the squad as a whole restarts, by its own policy.</summary>
    Escalate,
}

/// <summary>A squad: agents under one supervisor; squads may nest.</summary>
/// <param name="Name">Unique in the run.</param>
/// <param name="Policy">For the squad's agents.</param>
public sealed record SquadSpec(string Name, SupervisionPolicy Policy)
{
    /// <summary>The default squad.</summary>
    public const string DefaultName = "swarm";

    /// <summary>The parent squad; null at the top.</summary>
    public string? Parent { get; init; }

    /// <summary>
    /// Policy for an escalated failure of a member: the whole squad restarts after this policy's back-off
    /// (<see cref="SupervisionDirective.Restart"/>), stops, or escalates to its parent.
    /// </summary>
    public SupervisionPolicy OnEscalation { get; init; } = SupervisionPolicy.Default;
}

/// <summary>How a run handles an exception in agent code, which is a bug. If a <see cref="SupervisionPolicy.Decider"/>
/// supervises the agent, the decider chooses instead.</summary>
public enum ErrorPolicy
{
    /// <summary>The run stops and reports agent, time, event, seed and the command that reproduces it.</summary>
    Escalate,

    /// <summary>The agent restarts by its squad's policy, as after a simulated crash.</summary>
    Restart,

    /// <summary>The agent is stopped.</summary>
    Stop,
}
