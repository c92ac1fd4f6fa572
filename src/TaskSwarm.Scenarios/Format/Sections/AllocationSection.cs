using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Peers;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Scenarios.Format.Sections;

/// <summary>The section <c>allocation</c>; its strategies depend on the kind.</summary>
[Section("the allocation")]
internal sealed record AllocationSection(
    [Field("task allocation strategy")] Located<string> Strategy,
    [Field(
        "who calls for bids: a centre, such as the dispatcher, or the peers themselves (crews, vehicles, searches)",
        Default = "centre")]
    Located<InitiatorChoice> Initiator,
    [Field(
        "which peers know a new task without being told: the nearest that could do it, all, or those that sense "
        + "it (default: nearest; all in a search). With a dispatcher, all means that interim leaders know every task")]
    Located<KnownTo>? KnownTo,
    [Field(
        "distance within which a peer senses open tasks and stranded loads (default: it senses none)", Above = "0m",
        Max = "20000km")]
    double? SenseWithin,
    [Duration("timeout for bids (default: about as long as answers have been taking)", Above = "0s")]
    Located<SimDuration>? ReplyWithin,
    [Duration("heartbeat interval of agents that hold tasks (default: 1s; longer for long work)", Above = "0s")]
    SimDuration? Heartbeat,
    [Field(
        "missed heartbeats after which an agent counts as failed (default: 3; more where the network loses some)",
        Min = 1, Max = 1000)]
    int? MissedHeartbeats,
    [Field(
        "how often a task may be announced again before it fails (default: 10; in crews, flights, logistics and "
        + "serving, as long as it can still be done)", Min = 0,
        Max = 1_000_000)]
    int? MaxReannouncements,
    [Field(
        "whom a contract net calls for bids: none calls all agents; auto lets large swarms call only the agents "
        + "that a directory recommends for the task", Default = "auto")]
    DirectoryChoice Directory,
    [Duration(
        "simulated time that a central strategy takes each time it tries a task on an agent",
        Max = "1h", Default = "1us")]
    SimDuration Thinking,
    [Field("objective that strategies minimise (default: that of the kind)")] ObjectiveSection? Objective,
    [Field(
        "communication graph for cbba, and for peers without a contract net: complete, ring, line, star, or a "
        + "list of pairs of agents", Default = "complete")]
    Topology Topology,
    [Field("variant of the strategy, such as round-robin")] Located<string>? Rule,
    [Name("assignment for the strategy static with the rule table: agent names by task name", Default = "{}")]
    IReadOnlyList<KeyValuePair<string, Located<string>>> Table,
    [Field(
        "maximum rounds of an iterated call, or of a contract net's re-auction", Min = 1, Max = 1000, Default = 3)]
    int MaxRounds,
    [Field(
        "how long a strategy searches: a factor on its iterations, or for a solver its work limit, in seconds "
        + "that it counts by steps and not by the clock", Above = 0, Max = 10_000, Default = 1)]
    double Effort,
    [Field("population size; 0: 30, fewer in job shops", Min = 0, Max = 10_000, Default = 0)]
    int Population,
    [Field("number of generations or sweeps; 0: the strategy's default", Min = 0, Max = 1_000_000, Default = 0)]
    int Generations,
    [Field("strategies that an adaptive strategy chooses from; empty: the default set", Default = "[]")]
    IReadOnlyList<string> Arms,
    [Field(
        "number of recent plans by which the strategy adaptive judges the strategies in arms; 0: its default",
        Min = 0, Max = 1_000_000,
        Default = 0)]
    int Window,
    [Field(
        "what a program outside the run decides, such as a Python function: bid, award or both; awards are then final",
        OrSingle = true, MaxItems = 2, Default = "[]")]
    IReadOnlyList<OutsideDecision> Outside,
    [Agents("the agents that use a bid of your own, by name or pattern (default: all)", MinItems = 0)]
    IReadOnlyList<Located<string>>? Bidders,
    [Field("what the winner of a call is paid when the task is done; awards are then final (default: nothing)")]
    Located<PaymentRule>? Payment,
    [Field(
        "with a payment: what an agent pays for an award that it gives back or fails, in the unit of the bids "
        + "(default: awards are binding, and a failure costs nothing)", Min = 0, Max = 1e12)]
    Located<double>? Penalty)
{
    public bool HasPeers => Initiator.Value == InitiatorChoice.Peers;

    public static Shape<AllocationSection> ShapedFor(IScenarioKind kind, StrategyCatalog strategies)
    {
        // An existing strategy that the kind does not support is rejected with the reason.
        Shape<string> Among(IEnumerable<Strategy> suitable, Func<Strategy, string?> objection) => ScalarShapes.Word(
            [.. suitable.Select(strategy => strategy.Name)],
            word => Find(strategies, word) is { } known
                ? objection(known)
                : strategies.HintFor?.Invoke(kind.Name, word),
            isUnlisted: objection(PeerStrategies.Outside) is null ? PeerStrategies.IsOutside : null);

        IEnumerable<string> rules = strategies.All.SelectMany(strategy => strategy.Rules).Distinct();
        return SectionFields.Of(typeof(AllocationSection))
            .With(
                "strategy", Among(kind.StrategiesFrom(strategies), kind.Objection).Located(), or: kind.DefaultStrategy)
            .With("rule", ScalarShapes.Word([.. rules]).Located(), or: null)
            .With("arms", Shape.List(Among(kind.ArmsFrom(strategies), kind.ArmObjection), 0, 100), or: "[]")
            .ToShape<AllocationSection>();
    }

    public static Strategy? Find(StrategyCatalog strategies, string name) =>
        strategies.All.FirstOrDefault(known => known.Name == name) ?? PeerStrategies.FindOutside(name);

    /// <summary>A protocol of peers brings them with it, whatever the initiator is for other strategies.</summary>
    public AllocationSection For(Strategy strategy) => strategy.Family == StrategyFamily.Peers
        ? this with { Initiator = Initiator with { Value = InitiatorChoice.Peers } }
        : this;

    public AllocationSettings ToSettings(Strategy strategy, bool areAwardsFinal, SimDuration talkTime) => new(
        strategy,
        new StrategyOptions
        {
            Rule = areAwardsFinal && strategy.Rules.Contains(StrategyOptions.PlainRule)
                ? StrategyOptions.PlainRule
                : Rule?.Value,
            Table = new SortedDictionary<string, string>(
                Table.ToDictionary(entry => entry.Key, entry => entry.Value.Value, StringComparer.Ordinal),
                StringComparer.Ordinal),
            MaxRounds = MaxRounds,
            Effort = Effort,
            Population = Population,
            Generations = Generations,
            Arms = Arms,
            Window = Window,
        },
        new ContractNetOptions
        {
            StatedReplyWithin = ReplyWithin?.Value,
            DefaultReplyWithin = new ContractNetOptions().ReplyWithinAt(talkTime),
            Heartbeat = Heartbeat ?? DefaultHeartbeat.ShortestAt(talkTime),
            StatedMissedHeartbeats = MissedHeartbeats,
            StatedMaxReannouncements = MaxReannouncements,
            KeepsPossibleTasks = MaxReannouncements is null,
            Payment = Payment?.Value,
            Penalty = Penalty?.Value,

            // Other strategies need the bids, loads or heartbeats of all agents.
            Directory = strategy.Family == StrategyFamily.ContractNet && !HasPeers ? Directory.Options : null,
        })
    {
        Thinking = Thinking,
        Topology = Topology,
        Objective = Objective?.ToObjective(),
    };

    /// <summary>Only a call for bids by a leader has a price.</summary>
    public void RequireCallsForPayment(Strategy strategy, Problems problems)
    {
        if (Payment is { } payment && (strategy.Family != StrategyFamily.ContractNet || HasPeers))
        {
            problems.Add(payment.Problem(
                HasPeers ? "a payment among peers" : $"a payment under the strategy {strategy.Name}",
                "a leader that calls for bids, as under the strategy contract-net"));
        }
        else if (Penalty is { } penalty && Payment is null)
        {
            problems.Add(penalty.Problem("a penalty without a payment", "allocation.payment too"));
        }
    }

    /// <summary>Rejects a variant of another strategy if both are in the file; a strategy from the command line ignores
    /// variants of others.</summary>
    public void RequireRule(IReadOnlyList<string> rules, Problems problems)
    {
        if (Rule is { } rule && rule.Place.File == Strategy.Place.File && !rules.Contains(rule.Value))
        {
            problems.Add(rule.Problem(
                $"\"{rule.Value}\"",
                rules.Count == 0 ? "no rule" : (rules.Count == 1 ? "" : "one of ") + string.Join(", ", rules),
                rules.Count == 0
                    ? $"{Strategy.Value} has no variants"
                    : $"{rule.Value} is a variant of another strategy"));
        }
    }
}

internal enum OutsideDecision
{
    /// <summary>What an agent bids for a task that it could do.</summary>
    Bid,

    /// <summary>Which of the bids for a task wins.</summary>
    Award,
}

internal enum InitiatorChoice
{
    /// <summary>A leader announces and awards all tasks.</summary>
    Centre,

    /// <summary>The workers do so among themselves.</summary>
    Peers,
}

/// <summary>The value of <c>allocation.directory</c>.</summary>
/// <param name="Options">The directory that the scenario asks for; null for none.</param>
/// <param name="IsAutomatic">Whether the scenario leaves the choice to its kind.</param>
internal sealed record DirectoryChoice(DirectoryOptions? Options, bool IsAutomatic = false) : IShaped<DirectoryChoice>
{
    public static Shape<DirectoryChoice> Shaped { get; } = Shape.Form(
        scalar: Shape.Choice(
            ("auto", new DirectoryChoice(null, IsAutomatic: true)),
            ("none", new DirectoryChoice(Options: null))),
        map: Shape.Of<DirectorySection>().Select(
            section => new DirectoryChoice(new DirectoryOptions { First = section.First, Renew = section.Renew })));
}

/// <summary>The section <c>allocation.directory</c>: whom initiators call.</summary>
[Section("the directory")]
internal sealed record DirectorySection(
    [Field(
        "number of agents called first; without an acceptable bid, twice as many others follow, until all capable "
        + "agents have been called", Min = 1, Max = 1_000_000, Default = 8)]
    int First,
    [Duration(
        "time after which an agent without tasks registers again; this time doubles with each renewal",
        Above = "0s", Max = "3650d", Default = "5min")]
    SimDuration Renew);

/// <summary>The section <c>allocation.objective</c>: what strategies minimise.</summary>
[Section("the weights of an objective")]
internal sealed record ObjectiveSection(
    [Field("weight of the total cost", Min = 0, Max = 1e9, Default = 0)] double Cost,
    [Field("weight of the seconds until all tasks are done and all agents are home", Min = 0, Max = 1e9, Default = 0)]
    double Makespan,
    [Field("weight of the total tardiness, in seconds", Min = 0, Max = 1e9, Default = 0)] double Tardiness,
    [Field("weight of the seconds from release to end, summed over all tasks", Min = 0, Max = 1e9, Default = 0)]
    double Response,
    [Field(
        "weight of the seconds of work by which the busiest agent exceeds the mean", Min = 0, Max = 1e9, Default = 0)]
    double Imbalance,
    [Field(
        "weight of the value of completed tasks, which is subtracted from the objective",
        Min = 0, Max = 1e9, Default = 0)] double Worth,
    [Field("weight of the metres that all robots travel, with their ways home", Min = 0, Max = 1e9, Default = 0)]
    double Distance,
    [Field("penalty per unassigned task; set it to 0 to make tasks optional", Min = 0, Max = 1e12)] double? Unplaced)
    : ICheckedSection
{
    public void Check(SectionProblems problems)
    {
        if (Cost + Makespan + Tardiness + Response + Imbalance + Worth + Distance == 0)
        {
            problems.Add(nameof(Makespan), "no weight above 0", "at least one");
        }
    }

    public AllocationObjective ToObjective() => new()
    {
        Cost = Cost,
        Makespan = Makespan,
        Tardiness = Tardiness,
        Response = Response,
        Imbalance = Imbalance,
        Worth = Worth,
        Distance = Distance,
        Unplaced = Unplaced ?? new AllocationObjective().Unplaced,
    };
}
