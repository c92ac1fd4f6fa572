using System.IO.Enumeration;
using System.Text.Json.Nodes;
using Shouldly;
using TaskSwarm.Store.Tests;
using Xunit;

namespace TaskSwarm.System.Tests;

/// <summary>Every shipped scenario has one digest per seed, on every host and with every store.</summary>
public sealed class ScenarioTests(ScenarioTests.Databases databases) : IClassFixture<ScenarioTests.Databases>
{
    public static TheoryData<string> Scenarios => [.. PublicFiles.Scenarios];

    public static TheoryData<string> Few => [.. PublicFiles.OneOfEachKind];

    public static TheoryData<string> Stored => TestExtent.Of(Few, Scenarios);

    [Fact]
    public void Every_kind_runs_in_every_layout() => PublicFiles.OneOfEachKind.Select(file => file.Split('/')[1])
        .ShouldBe(Shipped.Kinds.Select(kind => kind.Name), ignoreOrder: true);

    /// <summary>The table has the digests of one loop, so each scenario need only be run in another layout.</summary>
    [SkippableTheory]
    [MemberData(nameof(Scenarios))]
    public void A_shipped_scenario_loses_no_task_as_actors_and_has_its_pinned_digest(string scenario)
    {
        if (PinnedDigests.AreUpdated)
        {
            PinnedDigests.Pin(scenario, databases.Oracle(scenario).Digest);
        }

        TaskSwarmProcess.Ended actors = databases.AsActors(scenario);

        ShouldHaveGoneWell(actors);
        actors.Error.ShouldNotContain("warning");
        actors.Json["audit"]!["findings"]!.ToJsonString().ShouldBe("[]");
        actors.Digest.ShouldBe(PinnedDigests.Of(scenario) ?? databases.Oracle(scenario).Digest, PinnedDigests.Remedy);
    }

    [SkippableTheory]
    [MemberData(nameof(Stored))]
    public void A_shipped_scenario_has_the_same_events_and_metrics_in_one_loop(string scenario)
    {
        TaskSwarmProcess.Ended oracle = databases.Oracle(scenario);
        TaskSwarmProcess.Ended actors = databases.AsActors(scenario);

        actors.Digest.ShouldBe(oracle.Digest);
        actors.Json["events"]!.ToJsonString().ShouldBe(oracle.Json["events"]!.ToJsonString());
        actors.Json["metrics"]!.ToJsonString().ShouldBe(oracle.Json["metrics"]!.ToJsonString());
    }

    /// <summary>Takes hardly any time of its own: the tests above need the same runs.</summary>
    [SkippableFact]
    public void The_metrics_of_shipped_scenarios_are_listed_in_the_interface()
    {
        string[] listed = [.. InProcess.Run("interface").Output.Split(Environment.NewLine)
            .Select(line => line.Replace("metric any ", "metric * ", StringComparison.Ordinal))
            .Where(line => line.StartsWith("metric ", StringComparison.Ordinal))];
        IEnumerable<string> found =
            from scenario in PublicFiles.Scenarios.Where(PublicFiles.HasItsData)
            let run = databases.AsActors(scenario).Json
            from metric in run["metrics"]!.AsObject()
            select $"metric {run["kind"]} {metric.Key}";

        found.Distinct()
            .Where(metric => !listed.Any(l => FileSystemName.MatchesSimpleExpression(l, metric, ignoreCase: false)))
            .ShouldBeEmpty("is new: declare it among the metrics of its kind's vocabulary");
        Needs.Scenarios(PublicFiles.Scenarios);
    }

    [SkippableTheory]
    [MemberData(nameof(Stored))]
    public void A_shipped_scenario_is_replayed_from_SQLite(string scenario) =>
        ShouldBeReplayed(databases.Oracle(scenario), databases.Sqlite);

    [SkippableTheory]
    [MemberData(nameof(Stored))]
    public void A_shipped_scenario_is_replayed_from_PostgreSQL_and_verified(string scenario)
    {
        string store = databases.NeedPostgres();
        TaskSwarmProcess.Ended run = databases.AsActors(scenario);
        ShouldBeReplayed(run, store);

        TaskSwarmProcess.Ended verified = InProcess.Run("replay", run.Run, "--store", store, "--verify");

        verified.Code.ShouldBe(0, verified.Output + verified.Error);
        verified.Output.ShouldContain("is genuine");
    }

    [SkippableTheory]
    [Trait("Category", "Exhaustive")]
    [MemberData(nameof(Few))]
    public void Another_seed_makes_another_run(string scenario) =>
        Make(scenario, "none", "--seed", "987654", "--host", "sequential").Digest
            .ShouldNotBe(databases.Oracle(scenario).Digest);

    /// <summary><see cref="ProcessorTests"/> make a run of each kind in one other process.</summary>
    [SkippableTheory]
    [Trait("Category", "Exhaustive")]
    [MemberData(nameof(Few))]
    public void A_process_of_its_own_makes_the_same_run(string scenario) =>
        TaskSwarmProcess.Run("run", Needs.Scenario(scenario), "--store", "none", "--format", "json").Digest
            .ShouldBe(databases.Oracle(scenario).Digest);

    private static TaskSwarmProcess.Ended Make(string scenario, string store, params string[] options)
    {
        TaskSwarmProcess.Ended run = InProcess.Run(
            ["run", Needs.Scenario(scenario), "--store", store, "--format", "json", .. options]);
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

        // A formation that loses a drone drops a slot.
        ((int)tasks["done"]! + (int)tasks["dropped"]!).ShouldBe((int)tasks["total"]!, ended.Output);
        json["violations"]!.AsArray().ShouldBeEmpty();
        JsonNode metrics = json["metrics"]!;
        double failures = metrics["failures.total"]!.GetValue<double>();
        metrics["failures.detected"]!.GetValue<double>().ShouldBe(failures);
        metrics["failures.recovered"]!.GetValue<double>().ShouldBe(failures);
    }

    /// <summary>One store of each type, and the runs in them.</summary>
    public sealed class Databases : IDisposable
    {
        private readonly string _folder = Directory.CreateTempSubdirectory("taskswarm-stores-").FullName;
        private readonly PostgresServer? _server;
        private readonly string _whyNoServer;
        private readonly string? _postgres;
        private readonly Dictionary<(string Scenario, string Store), TaskSwarmProcess.Ended> _runs = [];

        public Databases()
        {
            _server = PostgresServer.TryStart(out _whyNoServer);
            _postgres = _server?.CreateDatabase();
        }

        public string Sqlite => Path.Combine(_folder, "runs.db");

        /// <summary>The address of the database; skips the test if there is no PostgreSQL.</summary>
        public string NeedPostgres()
        {
            Skip.If(_postgres is null, _whyNoServer);
            return _postgres;
        }

        /// <summary>A scenario's run in one loop, stored in the file if a test reads it.</summary>
        internal TaskSwarmProcess.Ended Oracle(string scenario) => Once(scenario, Sqlite, "--host", "sequential");

        /// <summary>A scenario's run on several threads, likewise in PostgreSQL if there is one.</summary>
        internal TaskSwarmProcess.Ended AsActors(string scenario) =>
            Once(scenario, _postgres ?? "none", "--workers", "4", "--regions", "7");

        public void Dispose()
        {
            _server?.Dispose();
            Directory.Delete(_folder, recursive: true);
        }

        private TaskSwarmProcess.Ended Once(string scenario, string store, params string[] options)
        {
            if (!_runs.TryGetValue((scenario, store), out TaskSwarmProcess.Ended? run))
            {
                bool isRead = TestExtent.IsAll || PublicFiles.OneOfEachKind.Contains(scenario);
                run = Make(scenario, isRead ? store : "none", options);
                _runs.Add((scenario, store), run);
            }

            return run;
        }
    }
}
