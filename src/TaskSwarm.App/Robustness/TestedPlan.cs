using TaskSwarm.App.Clusters;
using TaskSwarm.App.Output;
using TaskSwarm.Cluster.Jobs;
using TaskSwarm.Cluster.Messages;
using TaskSwarm.Experiments.Comparison;
using TaskSwarm.Experiments.Robustness;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Reports.Export.Routes;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Scenarios.Import;
using TaskSwarm.Store;

namespace TaskSwarm.App.Robustness;

/// <summary>A scenario with all its files, which can be changed and loaded again on any machine.</summary>
internal sealed record PortableScenario(ScenarioLoader Loader, string File, ScenarioResult Loaded)
{
    public Simulation Simulation => Loaded.Simulation!;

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
            "allocation.initiator=centre", .. settings,
        ]);
    }

    /// <summary>The route sheet of a run of it without faults, as CSV.</summary>
    public byte[] Plan()
    {
        Simulation calm = With("faults=[]", "variation.day=0").Simulation;
        DrivenRoutes routes = DayDriver.Run(calm, keepsReaders: false).Routes;
        return RouteFile.Csv(new RouteSheet(calm, routes, new RunClock(calm.Calendar, routes.Day), []));
    }
}

/// <summary>A plan that is driven through many days, as it is or with renegotiation.</summary>
internal sealed class TestedPlan
{
    /// <summary>The stops in a trial: a second of work, against a tenth for loading the scenario.</summary>
    private const int StopsOfTrial = 30_000;

    private const long MaxStops = 100_000_000;

    /// <summary>Nobody takes over, so nobody needs the heartbeats, which would be most of the events.</summary>
    private static readonly string[] AsIs = ["fromPlan.asIs=true", "allocation.heartbeat=400d"];

    private readonly PortableScenario _negotiable;

    /// <inheritdoc cref="PortableScenario.Following"/>
    public TestedPlan(PortableScenario scenario, string plan, byte[]? content, params IEnumerable<string> settings)
    {
        // A day that runs late must not be cut off.
        string duration =
            FormattableString.Invariant($"duration={Math.Ceiling(scenario.Simulation.End.Seconds) + 86_400}s");
        _negotiable = scenario.Following(
            plan, content, ["faults=[]", "network=null", "variation.day=0", duration, .. settings]);
        Scenario = _negotiable.With(AsIs);
        Driver = new DayDriver(Scenario.Simulation);
        LeftOut =
        [
            .. Driver.Planned.Orders.ExceptBy(Driver.Stops.Select(stop => stop.Order!.Task), order => order.Task)
                .Where(order => Driver.Calm.Ledger.Find(order.Task)?.State != TaskState.Cancelled),
        ];
    }

    /// <summary>The scenario that only drives the plan.</summary>
    public PortableScenario Scenario { get; }

    public DayDriver Driver { get; }

    /// <summary>The orders that it does not serve.</summary>
    public IReadOnlyList<RouteOrder> LeftOut { get; }

    /// <summary>The outcomes in the order of their days, wherever they were computed.</summary>
    /// <exception cref="OperationCanceledException">The user has interrupted.</exception>
    public DayOutcome[] Drive(Terminal terminal, DayRange days, bool renegotiates, int? workers, JobClient? cluster)
    {
        if ((long)days.Count * Driver.Stops.Count > MaxStops)
        {
            long most = MaxStops / Math.Max(1, Driver.Stops.Count);
            throw new UsageException($"--days: found {days.Count}; expected at most {most} for this plan");
        }

        // Both ways must do the same work: serve the planned orders, late if need be.
        PortableScenario own = !renegotiates ? Scenario : _negotiable.With(
            LeftOut.Select(order => "cancelled[]=" + TableImport.ToYaml(order.Name)).Append("lateService=true"));
        int size = Math.Clamp(StopsOfTrial / (1 + Driver.Stops.Count), 10, Math.Max(10, days.Count / 8));
        ComparisonColumn[] trials = [.. Enumerable.Range(days.First, days.Count).Chunk(size).Select(
            some => new ComparisonColumn($"days from {some[0]}", new()) { Days = new(some[0], some.Length) })];
        var plan = new ComparisonPlan(
            own.File, own.Simulation.Name, own.Simulation.Kind, "setting", trials, [own.Simulation.Seed], [])
        {
            Text = own.Loaded.Document,
            Companions = own.Loaded.Companions,
        };
        ResultsLine[] results = Make(terminal, plan, renegotiates ? "renegotiating" : "driving", workers, cluster);
        return Array.Find(results, result => !result.IsComplete) is { } failed
            ? throw new ClusterException($"One of the {failed.Setting} has failed: {failed.Reason}")
            : [.. results.SelectMany(result => result.Days!)];
    }

    private ResultsLine[] Make(Terminal terminal, ComparisonPlan plan, string doing, int? workers, JobClient? cluster)
    {
        var progress = new ComparisonProgress(plan.Runs);
        using var signals = TerminationSignals.Announced(terminal, "Stopping");
        using var display =
            new ProgressDisplay(terminal, (_, _) => $"{doing}: {100 * progress.Ended / plan.Runs} % of the days");
        if (cluster is null)
        {
            new ComparisonService(Scenario.Loader, plan.File, plan.Text, plan.Companions)
                .Run(plan, workers ?? Environment.ProcessorCount, progress, signals.Token);
        }
        else
        {
            var row = new JobRow(RunStore.NewId(), "robustness", plan.Scenario, Trials: plan.Runs);
            var order = new JobOrder(plan, null, SingleRun.VersionOf(Scenario.Loader, plan.Kind), workers);
            cluster.Collect(new JobChange(row, [], order), progress, signals.Token);
        }

        signals.Token.ThrowIfCancellationRequested();
        return progress.Ended < plan.Runs
            ? throw new ClusterException("Not all days were driven, so there is no result.")
            : [.. progress.Results.OrderBy(result => result.Key).Select(result => result.Value)];
    }
}
