using System.IO.Enumeration;
using System.Text.Json.Nodes;
using Shouldly;
using TaskSwarm.Store.Tests;
using Xunit;

namespace TaskSwarm.System.Tests;

/// <summary>Every shipped scenario has one digest per seed, on every host and with every store.</summary>
public sealed class ScenarioTests(ScenarioTests.Databases databases) : IClassFixture<ScenarioTests.Databases>
{
    public static TheoryData<string> Scenarios => Repository.Scenarios;

    /// <summary>One of each kind.</summary>
    public static TheoryData<string> Few =>
    [
        "scenarios/assignment/bundles.yaml", "scenarios/foraging/two-players.yaml",
        "scenarios/formation-flight/v-formation.yaml", "scenarios/logistics/city-couriers.yaml",
        "scenarios/manufacturing/factory-day.yaml", "scenarios/model-collaboration/shared-data.yaml",
        "scenarios/serving/burst-and-failure.yaml", "scenarios/traffic/crossing.yaml",
        "scenarios/workflow/map-reduce-stragglers.yaml", "scenarios/content-delivery/edge-caches.yaml",
    ];

    [Theory]
    [MemberData(nameof(Few))]
    public void A_scenario_of_each_kind_loses_no_task_and_is_the_same_run_as_actors(string scenario) =>
        A_shipped_scenario_loses_no_task_and_is_the_same_run_as_actors_and_from_both_databases(scenario);

    [Theory]
    [Trait("Category", "Long")]
    [MemberData(nameof(Scenarios))]
    public void A_shipped_scenario_loses_no_task_and_is_the_same_run_as_actors_and_from_both_databases(
        string scenario)
    {
        TaskSwarmProcess.Ended oracle = databases.Oracle(scenario);
        ShouldHaveGoneWell(oracle);
        oracle.Json["audit"]!["findings"]!.ToJsonString().ShouldBe("[]");

        TaskSwarmProcess.Ended actors = databases.AsActors(scenario);
        actors.Digest.ShouldBe(oracle.Digest);
        actors.Json["events"]!.ToJsonString().ShouldBe(oracle.Json["events"]!.ToJsonString());
        actors.Json["metrics"]!.ToJsonString().ShouldBe(oracle.Json["metrics"]!.ToJsonString());

        ShouldBeReplayed(oracle, databases.Sqlite);
        ShouldBeReplayed(actors, databases.Postgres);
    }

    /// <summary>Takes hardly any time of its own: the test above needs the same runs.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public void The_metrics_of_shipped_scenarios_are_listed_in_the_interface()
    {
        string[] listed = [.. InProcess.Run("interface").Output.Split(Environment.NewLine)
            .Select(line => line.Replace("metric any ", "metric * ", StringComparison.Ordinal))
            .Where(line => line.StartsWith("metric ", StringComparison.Ordinal))];
        IEnumerable<string> found =
            from row in Repository.Scenarios.Cast<object[]>()
            let run = databases.Oracle((string)row[0]).Json
            from metric in run["metrics"]!.AsObject()
            select $"metric {run["kind"]} {metric.Key}";

        found.Distinct()
            .Where(metric => !listed.Any(l => FileSystemName.MatchesSimpleExpression(l, metric, ignoreCase: false)))
            .ShouldBeEmpty("is new: add it to src/TaskSwarm.App/Interface/declared.txt");
    }

    [Theory]
    [Trait("Category", "Long")]
    [MemberData(nameof(Scenarios))]
    public void A_shipped_scenario_is_verified_from_its_store(string scenario)
    {
        TaskSwarmProcess.Ended run = databases.AsActors(scenario);

        TaskSwarmProcess.Ended verified = InProcess.Run(
            "replay", run.Run, "--store", databases.Postgres, "--verify");

        verified.Code.ShouldBe(0, verified.Output + verified.Error);
        verified.Output.ShouldContain("is genuine");
    }

    [Theory]
    [Trait("Category", "Long")]
    [MemberData(nameof(Few))]
    public void Another_seed_makes_another_run_and_another_process_the_same(string scenario)
    {
        TaskSwarmProcess.Ended one = databases.Oracle(scenario);

        Make(scenario, "none", "--seed", "987654").Digest.ShouldNotBe(one.Digest);
        TaskSwarmProcess.Run("run", scenario, "--store", "none", "--format", "json").Digest.ShouldBe(one.Digest);
    }

    private static TaskSwarmProcess.Ended Make(string scenario, string store, params string[] options)
    {
        TaskSwarmProcess.Ended run = InProcess.Run(
            ["run", scenario, "--store", store, "--format", "json", .. options]);
        run.Code.ShouldBe(0, run.Error);
        return run;
    }

    private static void ShouldBeReplayed(TaskSwarmProcess.Ended run, string store) =>
        InProcess.Run("replay", run.Run, "--store", store, "--format", "json").Output.ShouldBe(run.Output);

    private static void ShouldHaveGoneWell(TaskSwarmProcess.Ended ended)
    {
        JsonObject json = ended.Json;
        json["outcome"]!.GetValue<string>().ShouldBe("completed");
        JsonNode tasks = json["tasks"]!;
        tasks["done"]!.GetValue<int>().ShouldBe(tasks["total"]!.GetValue<int>(), ended.Output);
        json["violations"]!.AsArray().ShouldBeEmpty();
        JsonNode metrics = json["metrics"]!;
        double failures = metrics["failures.total"]!.GetValue<double>();
        metrics["failures.detected"]!.GetValue<double>().ShouldBe(failures);
        metrics["failures.recovered"]!.GetValue<double>().ShouldBe(failures);
    }

    /// <summary>One store of each type. Without PostgreSQL, which the store tests report, a second file replaces
    /// it.</summary>
    public sealed class Databases : IDisposable
    {
        private readonly string _folder = Directory.CreateTempSubdirectory("taskswarm-stores-").FullName;
        private readonly PostgresServer? _server = PostgresServer.TryStart(out _);
        private readonly Dictionary<(string Scenario, string Store), TaskSwarmProcess.Ended> _runs = [];

        public Databases() => Postgres = _server?.CreateDatabase() ?? Path.Combine(_folder, "others.db");

        public string Sqlite => Path.Combine(_folder, "runs.db");

        public string Postgres { get; }

        /// <summary>A scenario's run in one loop, stored in the file.</summary>
        internal TaskSwarmProcess.Ended Oracle(string scenario) => Once(scenario, Sqlite, "--host", "sequential");

        /// <summary>A scenario's run on several threads, stored in the other database.</summary>
        internal TaskSwarmProcess.Ended AsActors(string scenario) =>
            Once(scenario, Postgres, "--workers", "4", "--regions", "7");

        public void Dispose()
        {
            _server?.Dispose();
            Directory.Delete(_folder, recursive: true);
        }

        private TaskSwarmProcess.Ended Once(string scenario, string store, params string[] options)
        {
            if (!_runs.TryGetValue((scenario, store), out TaskSwarmProcess.Ended? run))
            {
                _runs.Add((scenario, store), run = Make(scenario, store, options));
            }

            return run;
        }
    }
}
