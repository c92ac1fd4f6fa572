using TaskSwarm.App.Swarms;
using TaskSwarm.Experiments.Storms;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Scenarios.Format;

namespace TaskSwarm.Regret;

/// <summary>Small scenarios for storms, from the generators of regret, with a random strategy.</summary>
internal sealed class StormScenarios(string family, int seed)
{
    /// <summary>The family whose members are code, and have no text.</summary>
    public const string Programs = "programs";

    /// <summary>Has no factor in common with the 24 sorts of <see cref="Workload"/>, and makes even the first few seeds
    /// differ in each trait.</summary>
    private const int Stride = 17;

    private const double FleetSeconds = 2 * 3600;

    private static readonly string[] PeerProtocols = ["contract-net", "cbba", "sequential-auction", "cbaa", "pi"];

    private readonly RandomStream _random = new((ulong)seed, family, "storms");

    public static IReadOnlyList<string> Families { get; } =
    [
        "formations", "searches", "visits", "groups", "fleets", "crews", "peers", "workflows", "factories", "serving",
        "pipelines", "escorts",
    ];

    /// <summary>The largest fleet in formation. A storm on a hundred drones takes half a minute.</summary>
    public int MaxDrones { get; init; } = 100;

    public static StormSearch SearchOf(string text) => new(
        overrides => Shipped.Loader.LoadText("storm.yaml", text, overrides), ScenarioOverrides.None,
        CancellationToken.None);

    /// <summary>The storms of a family's scenario, or of a <see cref="RandomProgram"/>.</summary>
    public static StormSearch SearchOf(string family, int seed)
    {
        if (family != Programs)
        {
            return SearchOf(new StormScenarios(family, seed).Draw());
        }

        var kind = new FixedSwarmKind(new RandomProgram(seed, isCalm: true).Swarm, RandomProgram.Duration);
        ScenarioLoader loader = Shipped.With([kind]).Loader;
        return new StormSearch(
            overrides => loader.LoadText(kind.TemplateFileName, kind.Template, overrides), ScenarioOverrides.None,
            CancellationToken.None);
    }

    public string Draw() => family switch
    {
        "formations" => new FormationRegret()
            .Draw((3 * seed) + 1, With() with { MaxAgents = MaxDrones, HasFlightSite = true }).Text,
        "searches" => new FormationRegret().Draw(3 * seed, seed % 3 == 0 ? With(ScenarioLimits.Peers) : With()).Text,
        "visits" => new RandomInspection(seed).Scenario(),
        "escorts" => new RandomEscort(seed).Scenario(),
        "groups" => new RandomGroups(seed, maxDrones: 7).Scenario(),
        "fleets" => Fleet(With(Strategy("contract-net", "contract-net", "sequential-auction", "load-balancing"))),
        "crews" => From(new AssignmentRegret(), Crew() with { HasSquads = _random.OneIn(3) }),
        "peers" => Peers(),
        "workflows" => From(new WorkflowRegret(), With(CrewStrategy())),
        "factories" => From(new ManufacturingRegret(), With(CrewStrategy())),
        "serving" => From(
            new ServingRegret(), With(Strategy("contract-net", "contract-net", "round-robin", "least-loaded"))),
        "pipelines" => new RandomPipeline(seed).Scenario(Strategy("contract-net", "contract-net", "least-loaded")),
        _ => throw new ArgumentException($"Expected one of {string.Join(", ", Families)}, not {family}."),
    };

    /// <summary>Most crews have tasks that outlast a lease, so that a fault is noticed while the work is under way.
    /// </summary>
    private ScenarioLimits With(params string[] allocation) =>
        ScenarioLimits.Storms with { Allocation = allocation, MinTaskSeconds = _random.OneIn(3) ? 0 : 10 };

    private string From(RegretKind kind, ScenarioLimits limits) => kind.Draw(Stride * seed, limits).Text;

    private string Fleet(ScenarioLimits limits) =>
        From(new LogisticsRegret(), limits with { MaxSeconds = FleetSeconds });

    private ScenarioLimits Crew() => seed % 2 == 0
        ? With(Strategy("contract-net", "priority")) with { HasTeams = true }
        : With(CrewStrategy());

    private string Strategy(params string[] choices) => $"strategy: {_random.Pick(choices)}";

    private string CrewStrategy() => Strategy(
        "contract-net", "contract-net", "iterated-contract-net", "heft", "priority", "load-balancing", "static",
        "sequential-auction", "combinatorial-auction", "cbba");

    private string Peers()
    {
        string[] peers = [ScenarioLimits.Peers, $"knownTo: {_random.Pick("all", "nearest")}"];
        ScenarioLimits any = With([.. peers, $"strategy: {PeerProtocols[seed / 5 % PeerProtocols.Length]}"]);
        return (seed % 5) switch
        {
            0 => Fleet(any),
            1 => From(new WorkflowRegret(), any),
            2 => From(new ManufacturingRegret(), any),
            3 => From(new AssignmentRegret(), any),
            _ => From(new AssignmentRegret(), With(peers) with { HasTeams = true }),
        };
    }
}
