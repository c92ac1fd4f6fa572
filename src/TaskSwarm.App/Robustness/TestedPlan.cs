using TaskSwarm.Experiments.Comparison;
using TaskSwarm.Experiments.Robustness;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Reports.Export.Routes;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;

namespace TaskSwarm.App.Robustness;

/// <summary>A scenario with all its files, which can be changed and loaded again on any machine.</summary>
internal sealed record PortableScenario(ScenarioLoader Loader, string File, ScenarioResult Loaded)
{
    public Simulation Simulation => Loaded.Simulation!;

    private bool HasDispatcher => Simulation.Agents.Any(agent => agent.IsLeader);

    /// <exception cref="UsageException">The scenario is invalid, or has no routes.</exception>
    public static PortableScenario Of(ScenarioLoader loader, string file, ScenarioResult loaded)
    {
        if (loaded.Simulation is { Days: not null })
        {
            return new(loader, file, loaded);
        }

        if (loaded.Simulation is null)
        {
            throw new UsageException(loaded.Problems);
        }

        throw new UsageException($"{file} is of kind {loaded.Simulation.Kind}; expected vehicles and orders");
    }

    public PortableScenario With(params IEnumerable<string> settings) =>
        Of(Loader, File, Loader.LoadText(File, Loaded.Document, new() { Set = [.. settings] }, Loaded.Companions));

    /// <summary>Starts from the routes and times of a plan, which is read from its path if it has no content.</summary>
    public PortableScenario Following(string plan, byte[]? content, params IEnumerable<string> settings)
    {
        var files = Loaded.Companions.ToDictionary();
        files.Remove(plan);
        _ = content is null || files.TryAdd(plan, Convert.ToBase64String(content));
        return (this with { Loaded = Loaded with { Companions = files } }).With(
        [
            $"fromPlan={{ file: {TableImport.ToYaml(plan)}, timed: true }}", "districts=1", "balance=0",
            .. WithDispatcher(), .. settings,
        ]);
    }

    /// <summary>The route sheet of a run of it without faults, as CSV.</summary>
    public byte[] Plan() => Drive().Sheet;

    /// <summary>The <see cref="Plan"/>, and how many stops are late in its run.</summary>
    public (byte[] Sheet, int Late) Drive()
    {
        Simulation calm = With("faults=[]", "variation.day=0").Simulation;
        DrivenRoutes routes = DayDriver.Run(calm, keepsReaders: false).Routes;
        return (
            RouteFile.Csv(new RouteSheet(calm, routes, new SheetClock(calm.Calendar, routes.Day), [])),
            routes.Tours.SelectMany(tour => tour.Stops).Count(stop => stop.Late.Micros > 0));
    }

    /// <summary>Only a dispatcher can award a plan. A protocol of peers has none, whatever the initiator is, so the
    /// contract net takes its place.</summary>
    private string[] WithDispatcher()
    {
        const string Centre = "allocation.initiator=centre";
        return HasDispatcher || With(Centre).HasDispatcher
            ? [Centre]
            : [Centre, "allocation.strategy=contract-net", "allocation.rule=null"];
    }
}

/// <summary>A plan that is driven through many days, as it is or with renegotiation.</summary>
/// <remarks>A stored run that had faults is first planned again without them. A plan of peers is handed out by a
/// dispatcher, and renegotiated by the contract net.</remarks>
internal sealed class TestedPlan
{
    /// <summary>The stops in a trial: a second of work, against a tenth for loading the scenario.</summary>
    private const int StopsOfTrial = 30_000;

    private const long MaxStops = 100_000_000;

    /// <summary>Nobody takes over, so nobody needs the heartbeats, which would be most of the events.</summary>
    private static readonly string[] AsIs = ["fromPlan.asIs=true", "allocation.heartbeat=400d"];

    /// <inheritdoc cref="PortableScenario.Following"/>
    public TestedPlan(PortableScenario scenario, string plan, byte[]? content, params IEnumerable<string> settings)
        : this(scenario.Following(
            plan, content, ["faults=[]", "network=null", "variation.day=0", LongEnough(scenario), .. settings]))
    {
    }

    /// <param name="negotiable">The scenario of <see cref="Input"/>.</param>
    public TestedPlan(PortableScenario negotiable)
    {
        Input = new TrialScenario(negotiable.File, negotiable.Loaded.Document, negotiable.Loaded.Companions);
        Scenario = negotiable.With(AsIs);
        Driver = new DayDriver(Scenario.Simulation);
        LeftOut =
        [
            .. Driver.Planned.Orders.ExceptBy(Driver.Stops.Select(stop => stop.Order!.Task), order => order.Task)
                .Where(order => Driver.Calm.Ledger.Find(order.Task)?.State != TaskState.Cancelled),
        ];
    }

    /// <summary>The scenario of its trials, in which the vehicles may renegotiate the plan.</summary>
    public TrialScenario Input { get; }

    /// <summary>The scenario that only drives the plan.</summary>
    public PortableScenario Scenario { get; }

    public DayDriver Driver { get; }

    /// <summary>The orders that it does not serve.</summary>
    public IReadOnlyList<RouteOrder> LeftOut { get; }

    /// <summary>Whether a trial of <see cref="Trials"/> drives its days with renegotiation.</summary>
    public static bool Renegotiates(ComparisonColumn trial) => !trial.Overrides.Set.SequenceEqual(AsIs);

    /// <summary>The trials that drive it through some days, on its <see cref="Input"/>.</summary>
    /// <exception cref="UsageException">They are too many.</exception>
    public IEnumerable<ComparisonColumn> Trials(DayRange days, bool renegotiates)
    {
        if ((long)days.Count * Driver.Stops.Count > MaxStops)
        {
            long most = MaxStops / Math.Max(1, Driver.Stops.Count);
            throw new UsageException($"--days: found {days.Count}; expected at most {most} for this plan");
        }

        // Both ways must do the same work: serve the planned orders, late if need be.
        var overrides = new ScenarioOverrides
        {
            Set = !renegotiates ? AsIs
                : [.. LeftOut.Select(order => "cancelled[]=" + TableImport.ToYaml(order.Name)), "lateService=true"],
            Seed = FormattableString.Invariant($"{Scenario.Simulation.Seed}"),
        };
        string name = renegotiates ? "renegotiated days" : "days";
        int size = Math.Clamp(StopsOfTrial / (1 + Driver.Stops.Count), 10, Math.Max(10, days.Count / 8));
        return Enumerable.Range(days.First, days.Count).Chunk(size).Select(
            some => new ComparisonColumn($"{name} from {some[0]}", overrides) { Days = new(some[0], some.Length) });
    }

    /// <summary>A day that runs late must not be cut off.</summary>
    private static string LongEnough(PortableScenario scenario) =>
        FormattableString.Invariant($"duration={Math.Ceiling(scenario.Simulation.End.Seconds) + 86_400}s");
}
