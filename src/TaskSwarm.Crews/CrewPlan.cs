using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Crews;

/// <summary>
/// The agents, tasks and allocation settings of a scenario, in the form that a crew's agents use. Immutable and shared.
/// </summary>
public sealed record CrewPlan
{
    /// <summary>
    /// All agents and tasks of the scenario, as one allocation problem. Agent i has id i + 1 in the run, since the
    /// dispatcher is agent 0; task i has id i unless it was <see cref="Added"/>. All times are absolute; Now
    /// is the opening.
    /// </summary>
    public required AllocationProblem Whole { get; init; }

    /// <summary>
    /// How many of the last tasks were added by forks. Their numbers follow those of all other tasks and parts, which
    /// thereby keep theirs.
    /// </summary>
    public int Added { get; init; }

    /// <summary>
    /// A number for each agent, -1 or more: agents with one number have the same durations, costs and needs for all
    /// tasks, so a large crew need not look at each of them for each task. Empty if these differ from pair to pair;
    /// such a crew gets no directory unless the scenario asks for one.
    /// </summary>
    public IReadOnlyList<int> AgentTypes { get; init; } = [];

    /// <summary>The largest crew in which a contract net always calls all agents unless the scenario says otherwise.
    /// </summary>
    internal int MostAsked { get; init; } = 100;

    /// <summary>Whether the crew is too large for a dispatcher to consider all of it for each task.</summary>
    internal bool IsLarge => Whole.Agents.Count > MostAsked;

    /// <summary>The earliest start of work. The time before it is for planning.</summary>
    public SimTime Opening { get; init; }

    /// <summary>
    /// When the dispatcher learns of each task; <see cref="SimTime.Zero"/>, or an empty list, for the start of
    /// planning.
    /// </summary>
    public IReadOnlyList<SimTime> KnownFrom { get; init; } = [];

    /// <summary>The allocation strategy.</summary>
    public required Strategy Strategy { get; init; }

    /// <summary>Creates the parts of the strategy.</summary>
    public required StrategyCatalog Strategies { get; init; }

    /// <summary>The scenario's options for the strategy.</summary>
    public StrategyOptions Options { get; init; } = new();

    /// <summary>Timeouts and limits of awards, heartbeats and calls.</summary>
    public ContractNetOptions ContractNet { get; init; } = new();

    /// <summary>Simulated computing time of a central strategy for each placement tried.</summary>
    public SimDuration ThinkingStep { get; init; }

    /// <summary>
    /// The greatest one-way latency between agents, without jitter. Reports of completion are sent this long before the
    /// end of the work, so that they arrive at the end, or later with jitter, but never earlier.
    /// </summary>
    public SimDuration Latency { get; init; }

    /// <summary>
    /// The greatest message delay between agents, jitter included: the length of a round in consensus strategies.
    /// Longer delays only postpone the agreement.
    /// </summary>
    public SimDuration TalkTime { get; init; }

    /// <summary>After this time a message has arrived or was lost: a microsecond or more.</summary>
    internal SimDuration Arrival => new(Math.Max(1, Math.Max(TalkTime.Micros, Latency.Micros)));

    /// <summary>The scenario's seed, for random draws that must be equal under all strategies.</summary>
    public ulong Seed { get; init; }

    /// <summary>Which tasks take longer than expected; null if none does.</summary>
    public StragglerModel? Stragglers { get; init; }

    /// <summary>When work may begin; null for always.</summary>
    public ShiftCalendar? Shifts { get; init; }

    /// <summary>Spans of time in which single agents do not work, such as planned maintenance.</summary>
    public IReadOnlyList<PlannedAbsence> Absences { get; init; } = [];

    /// <summary>Room for finished outputs at each agent; null for no limit.</summary>
    public OutputBuffer? Buffer { get; init; }

    /// <summary>Maintenance that depends on how much an agent has worked; null for none.</summary>
    public WearModel? Wear { get; init; }

    /// <summary>For each agent how it degrades, or null; empty if none does.</summary>
    public IReadOnlyList<ConditionModel?> Conditions { get; init; } = [];

    /// <summary>Share of tasks that fail the check at their end, and are awarded and done again.</summary>
    public double ReworkShare { get; init; }

    /// <summary>Share of tasks that fail the check for good; tasks that need their outputs then fail too.</summary>
    public double ScrapShare { get; init; }

    /// <summary>Whether inputs are data, whose bytes are a metric; not so if they are parts to be carried.</summary>
    public bool AreInputsData { get; init; } = true;

    /// <summary>The divisible tasks.</summary>
    public IReadOnlyList<DivisibleTask> Divisible { get; init; } = [];

    /// <summary>
    /// The communication graph of consensus strategies, as pairs of agent indices; null for a complete graph.
    /// </summary>
    public IReadOnlyList<(int From, int To)>? Links { get; init; }

    /// <summary>Names of the skills by bit number; empty if skills have no names.</summary>
    public IReadOnlyList<string> SkillNames { get; init; } = [];

    /// <summary>The names of the skills in a bit mask; their numbers if they have none.</summary>
    internal IReadOnlyList<string> SkillsOf(ulong bits) =>
    [
        .. Enumerable.Range(0, 64).Where(b => (bits >> b & 1) != 0)
            .Select(b => b < SkillNames.Count ? SkillNames[b] : FormattableString.Invariant($"number {b}")),
    ];

    /// <summary>Whether the dispatcher learns of tasks after the opening, other than those that forks have added.
    /// </summary>
    internal bool HasArrivals => KnownFrom.SkipLast(Added).Any(known => known > Opening);

    /// <summary>Whether a directory costs little. It knows neither costs nor durations of single pairs, and rules out
    /// the re-auction, which pays most before the opening.</summary>
    private bool SuitsDirectory =>
        AgentTypes.Count > 0 && Whole.Objective is { IsTimed: true, Cost: 0 } && !IsReauctionedBeforeOpening;

    private bool IsReauctionedBeforeOpening => !HasArrivals && Options.Rule != StrategyOptions.PlainRule
        && (long)Whole.Agents.Count * (Whole.Tasks.Count - Added) <= Protocols.Reauction.Tries * Options.Effort;

    /// <summary>The plan with a directory if the crew is large and loses little by it.</summary>
    internal CrewPlan ForItsSize(ScenarioReading scenario)
    {
        DirectoryOptions? directory = ContractNet.Directory;
        if (directory is null && SuitsDirectory)
        {
            // A directory does not know set-up times: with 8 machines called, jobs spend 5% longer in a shop.
            int? first = Whole.Travel is null ? null : 16;
            directory = scenario.ForFleet(Whole.Agents.Count, MostAsked, first).ContractNet.Directory;
        }

        return IsLarge && directory is not null
            ? this with { ContractNet = ContractNet with { Directory = directory with { ForgivesLateness = true } } }
            : this;
    }

    /// <summary>Creates the plan of a scenario from its common sections.</summary>
    /// <param name="scenario">The scenario.</param>
    /// <param name="whole">Its agents and tasks.</param>
    public static CrewPlan Of(ScenarioReading scenario, AllocationProblem whole)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        ArgumentNullException.ThrowIfNull(whole);
        AllocationSettings allocation = scenario.Allocation;
        return new CrewPlan
        {
            Whole = whole,
            Opening = whole.Now,
            Strategy = allocation.Strategy,
            Strategies = scenario.Strategies,
            Options = allocation.Options,
            ContractNet = allocation.ContractNet,
            ThinkingStep = allocation.Thinking,
            Latency = scenario.Link.Latency,
            TalkTime = scenario.TalkTime,
            Links = allocation.Topology.LinksOf(scenario, [.. whole.Agents.Select(a => a.Name)]),
            Seed = scenario.Seed,
        };
    }
}

/// <summary>A task that may be split into parts, which agents do independently.</summary>
/// <param name="Task">Its index in the plan.</param>
/// <param name="LeastParts">Minimum number of parts; 1 or more.</param>
/// <param name="GreatestParts">Maximum number of parts.</param>
/// <param name="Overhead">The time that each part takes beyond its share of the work.</param>
public sealed record DivisibleTask(int Task, int LeastParts, int GreatestParts, SimDuration Overhead)
{
    /// <summary>Tasks of the same family share one learned granularity.</summary>
    public string Family { get; init; } = "";
}

/// <summary>
/// The section <c>stragglers</c>: tasks that take longer than expected. The random draws of a task depend only on the
/// scenario's seed and the task's name, so they are the same under every strategy; a task taken back draws again.
/// </summary>
[Section("stragglers")]
public sealed record StragglerModel(
    [Field("share of tasks that take longer than they should", Unit = "%")] double Share,
    [Field(
        "how many times longer, from and to", Min = 1, Max = 1000, MinItems = 2, MaxItems = 2, Default = "[2, 4]")]
    IReadOnlyList<double> Factor,
    [Field(
        "a task that has run for so many times its expected duration is taken back when another unit is idle; 0: never",
        Min = 0, Max = 1000, Default = 0)]
    double TakeBackAfter) : ICheckedSection
{
    /// <summary>Least multiple of the expected duration, at least 1.</summary>
    public double LeastFactor => Factor[0];

    /// <summary>Greatest multiple of the expected duration.</summary>
    public double GreatestFactor => Factor[1];

    /// <inheritdoc/>
    public void Check(SectionProblems problems)
    {
        ArgumentNullException.ThrowIfNull(problems);
        if (GreatestFactor < LeastFactor)
        {
            problems.Add(nameof(Factor), "factors that fall", "the smaller factor first");
        }
    }
}

/// <summary>
/// The section <c>buffers</c>: how many outputs can wait at an agent until the tasks that need them begin. With more,
/// the agent begins nothing (blocking after service).
/// </summary>
[Section("the buffers")]
public sealed record OutputBuffer(
    [Field("how many finished parts can wait at a machine for their next operation", Min = 0, Max = 1_000_000)]
    int Size,
    [Field(
        "after so long a waiting part is set aside, so that machines that wait for each other go on", Above = "0s",
        Max = "3650d", Default = "1h")]
    SimDuration Longest);

/// <summary>The section <c>wear</c>: an agent that has worked for some time is maintained before it goes on.</summary>
[Section("the wear")]
public sealed record WearModel(
    [Field("after how much work a machine is maintained", Above = "0s", Max = "3650d")] SimDuration After,
    [Field("how long that takes", Above = "0s", Max = "365d")] SimDuration Takes);

/// <summary>Assigns a bit to each skill that a scenario names, in the order of first use.</summary>
public sealed class SkillCatalog(ScenarioReading scenario)
{
    private const int Most = 64;

    private readonly List<string> names = [];

    /// <summary>Names of the skills by bit number.</summary>
    public IReadOnlyList<string> Names => names;

    /// <summary>The bit mask of some skills; reports a problem if there are more skills than bits.</summary>
    public ulong BitsOf(Located<IReadOnlyList<string>> skills)
    {
        var bits = 0UL;
        foreach (var skill in skills.Value)
        {
            var index = names.IndexOf(skill);
            if (index < 0 && names.Count == Most)
            {
                scenario.Problem(skills.Problem($"a skill more, \"{skill}\"", $"at most {Most} different skills"));
                return bits;
            }

            if (index < 0)
            {
                index = names.Count;
                names.Add(skill);
            }

            bits |= 1UL << index;
        }

        return bits;
    }
}
