namespace TaskSwarm.Regret;

/// <summary>A change to a drawn scenario that should not make its result worse.</summary>
internal enum Variant
{
    AsDrawn,

    /// <summary>Agents and tasks are listed in another order.</summary>
    Shuffled,

    /// <summary>One more agent has a tenth of the speed of the slowest.</summary>
    SlowAgent,

    /// <summary>One more agent is 100 ms away, or twice as far as the usual latency if that is more.</summary>
    DistantAgent,
}

/// <summary>What the user of a generator allows. A generator draws over orders of magnitude within these limits.
/// </summary>
/// <param name="MaxAgents">The most agents, from 2.</param>
/// <param name="MaxTasks">The most tasks, orders or requests.</param>
/// <param name="MaxSeconds">About the longest simulated time that the work takes without faults.</param>
internal sealed record ScenarioLimits(int MaxAgents, int MaxTasks, double MaxSeconds)
{
    /// <summary>The entry of <see cref="Allocation"/> for a swarm without a dispatcher.</summary>
    public const string Peers = "initiator: peers";

    private const double Day = 86_400;

    /// <summary>The largest scenarios.</summary>
    public static ScenarioLimits Wide { get; } = new(MaxAgents: 200, MaxTasks: 600, MaxSeconds: 30 * Day);

    /// <summary>For the table of regret.</summary>
    public static ScenarioLimits Harsh { get; } = Wide with { IsHarsh = true };

    /// <summary>For the table of quality, and the short form of regret.</summary>
    public static ScenarioLimits Small { get; } = new(MaxAgents: 12, MaxTasks: 60, MaxSeconds: 2 * Day);

    /// <summary>For laws that strike a run with faults. Tasks outlast a lease, so that the faults strike work.
    /// </summary>
    public static ScenarioLimits Faults { get; } =
        new(MaxAgents: 8, MaxTasks: 48, MaxSeconds: Day) { MinTaskSeconds = 10 };

    /// <summary>For storms, each of which is a run.</summary>
    public static ScenarioLimits Storms { get; } =
        new(MaxAgents: 6, MaxTasks: 16, MaxSeconds: 600) { IsAlwaysFeasible = true };

    /// <summary>The least mean length of a crew's tasks, beside that of one round trip.</summary>
    public double MinTaskSeconds { get; init; }

    /// <summary>Whether the kinds with crews also draw <see cref="HarshTraits"/>.</summary>
    public bool IsHarsh { get; init; }

    /// <summary>Gives a crew a steady stream of <see cref="MaxTasks"/> with this load, above 0. It has no travel,
    /// set-ups, transfers, shifts, stragglers or <see cref="TaskExtras"/>, which would add to the load.</summary>
    public double? StreamLoad { get; init; }

    /// <summary>The share of that stream after which nothing more arrives, up to 1.</summary>
    public double StreamShare { get; init; } = 1;

    /// <summary>Only for generators with <see cref="IRegretSubject.HasVariants"/>.</summary>
    public Variant Variant { get; init; }

    /// <summary>Whether nothing may make work impossible, such as a hard deadline, a shift or a budget. Storms ask for
    /// that, so that all undone work needs a proof.</summary>
    public bool IsAlwaysFeasible { get; init; }

    /// <summary>Fields of <c>allocation</c> that the scenario must have, such as <c>strategy: cbba</c>.</summary>
    public IReadOnlyList<string> Allocation { get; init; } = [];

    /// <summary>Whether some tasks need a team, which not every strategy can form.</summary>
    public bool HasTeams { get; init; }

    /// <summary>Whether formations fly at a <see cref="FlightSite"/>, some with small batteries. That tests their
    /// safety, and takes the same time under every rule of allocation.</summary>
    public bool HasFlightSite { get; init; }

    /// <summary>Whether the agents are supervised in squads.</summary>
    public bool HasSquads { get; init; }

    /// <summary>The line <c>allocation</c> of a scenario, with <see cref="Allocation"/> and a generator's own fields.
    /// </summary>
    public string AllocationLine(params string[] own) =>
        $"allocation: {{ {string.Join(", ", Allocation.Concat(own))} }}\n";
}
