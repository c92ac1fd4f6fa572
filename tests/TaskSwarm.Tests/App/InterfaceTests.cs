using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Shouldly;
using TaskSwarm.App.Clusters;
using TaskSwarm.App.Interface;
using TaskSwarm.App.Runs;
using TaskSwarm.Cluster;
using TaskSwarm.Cluster.Jobs;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Audits;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Store;
using Xunit;

namespace TaskSwarm.Tests.App;

/// <summary>
/// Scripts and scenario files that work with a release work with every later version: each line that
/// <c>taskswarm interface</c> printed then, in <c>tests/Released/RELEASE/interface.txt</c>, is still printed, and
/// nothing more is required. Additions are free.
/// </summary>
/// <remarks>
/// <para>Most lines follow from definitions. Those of <c>declared.txt</c> are compared with runs and sources here; new
/// ones are added by hand. <c>ScenarioTests</c> compares the metrics with the runs of all shipped scenarios.</para>
/// <para>A release adds its list with the environment variable TASKSWARM_RELEASE, such as <c>TASKSWARM_RELEASE=0.3.0
/// dotnet test -c Release tests/TaskSwarm.Tests --filter InterfaceTests</c>. Lists are never overwritten.</para>
/// </remarks>
public sealed partial class InterfaceTests : CommandLineTest
{
    private const string Released = "interface.txt";

    private const string Null = " null";

    private static readonly ScenarioCatalog Drill = Shipped.With([new DrillKind()]);

    private static readonly Lazy<string[]> Sources = new(() =>
    [
        .. Directory.EnumerateFiles(WorkingCopy.PathOf("src"), "*.cs", SearchOption.AllDirectories)
            .Where(file => !file.Split(Path.DirectorySeparatorChar).Contains("obj"))
            .Select(File.ReadAllText),
    ]);

    private string Store => Path.Combine(_folder, "runs.db");

    [Fact]
    [Trait("Category", "Long")]
    public void What_a_release_offers_to_scripts_is_still_there()
    {
        string[] now = Interface();
        string releases = WorkingCopy.PathOf("tests", "Released");
        if (Environment.GetEnvironmentVariable("TASKSWARM_RELEASE") is { Length: > 0 } name
            && !File.Exists(Path.Combine(releases, name, Released)))
        {
            File.WriteAllText(
                Path.Combine(Directory.CreateDirectory(Path.Combine(releases, name)).FullName, Released),
                string.Concat(now.Select(line => line + "\n")));
        }

        string[] lists = Directory.GetFiles(releases, Released, SearchOption.AllDirectories);
        lists.ShouldNotBeEmpty();
        lists.SelectMany(file => Breaks(File.ReadAllLines(file), now)
            .Select(problem => $"since {Path.GetFileName(Path.GetDirectoryName(file))}: {problem}")).ShouldBeEmpty();
    }

    [Theory]
    [InlineData("command run --seed VALUE", "command run", "\"command run --seed VALUE\" is gone: keep the old "
        + "name as an alias of the new one")]
    [InlineData("command run", "command run|required command run --seed", "\"required command run --seed\" is new: "
        + "give it a default")]
    [InlineData("field a.b", "field a.b|required field a.c", "\"required field a.c\" is new: give it a default")]
    [InlineData("command run", "command run|command walk|required command walk --seed", null)]
    [InlineData("field a.b", "field a.b|field a.c|required field a.c.d", null)]
    [InlineData("required command run --seed|command run --seed VALUE", "command run --seed VALUE", null)]
    public void Only_a_line_that_is_gone_or_demands_more_is_found(string released, string now, string? problem) =>
        Breaks(released.Split('|'), now.Split('|')).ShouldBe(problem is null ? [] : [problem]);

    [Fact]
    [Trait("Category", "Long")]
    public void Json_output_has_the_fields_that_are_listed()
    {
        string old = CopyReleasedRun();
        string run = Json("run", Drill, Scenario("work"))["run"]!.GetValue<string>();
        string other = Json("run", Drill, Scenario("improvise"))["run"]!.GetValue<string>();
        string fork = Json("fork", Drill, run, "--at", "1s", "--set", "does=fail")["run"]!.GetValue<string>();
        ShouldBeListed(
            [
                .. Fields("run", JsonNode.Parse(RunJson.Of(Troubled()))),
                .. Fields("run", Json("run", Drill, Scenario("repeat"))),
                .. Fields("refused", Json("run", Drill, "nothing.yaml")),
                .. Fields("runs show", Json("runs show", Drill, fork)),
                .. Fields("runs list", Json("runs list", Drill)),
                .. Fields("runs list", JsonNode.Parse(RunListText.Json(
                    new RunListing([], [new DamagedRun("k7f2", "checksum")])))),
                .. Fields("replay --verify", Json("replay", Drill, other, "--verify")),
                .. Fields("replay --verify", Json("replay", Shipped.Catalog, old, "--verify")),
                .. Fields("runs copy", Json("runs copy", Drill, fork, "--to", Path.Combine(_folder, "copy.db"))),
                .. Fields("cluster status", JsonNode.Parse(ClusterCommand.Json(
                    new ClusterStatus([new ClusterMember("a:1", "up", "worker")], run, default!, []),
                    StoreStatus.Down("runs.db", "the disk is full")))),
                .. Fields("node status", JsonNode.Parse(NodeStatusText.Json(
                [
                    new NodeStatus(new ClusterMember("a:1", "up", "worker"), "idle") { RunId = run, Regions = [0] },
                ]))),
            ]);
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task Jobs_have_the_fields_that_are_listed_and_say_why_they_failed()
    {
        await using RunStore store = await RunStore.OpenAsync(StoreAddress.Parse(Store));
        await using var node = ClusterNode.Start(new() { Store = store }, Drill.Loader, Serilog.Core.Logger.None);
        JsonNode Ask(params string[] args) =>
            JsonNode.Parse(Output(Drill, [.. args, "--seed-nodes", node.Seed, "--format", "json"]))!;

        JsonNode run = Ask("run", Scenario("throw"), "--detach");
        Ask("sweep", Scenario("work"), "--set", "does=work,throw", "--seeds", "1");
        string error = $"{Ask("jobs", "attach", $"{run["job"]}")["error"]!["message"]}";
        JsonNode jobs = Ask("jobs", "list"), trials = Ask("jobs", "list", "last");

        $"{jobs["jobs"]![0]!["detail"]}".ShouldEndWith(error);
        $"{jobs["jobs"]![1]!["detail"]}".ShouldStartWith("trial 1: recruit");
        var busy = new JobNews(
            null, [new JobRow("k7", "sweep", "drill") { SecondsLeft = 9 }], default,
            [new TrialUnderWay("k7", 0, "does=work", 1, "a:1", 2, 1)], ["Node b:1 is left out."]);
        JsonNode[] lists = [jobs, trials, JsonNode.Parse(JobListing.OfJobs(busy, isJson: true))!];
        ShouldBeListed([.. Fields("--detach", run), .. lists.SelectMany(list => Fields("jobs list", list))]);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void Explanations_have_the_fields_that_are_listed()
    {
        string file = Path.Combine(_folder, "crew.yaml");
        File.WriteAllText(file, """
            taskswarm: 1
            kind: assignment
            name: crew
            duration: 2h
            agents: [{ name: anna }, { name: ben, skills: [weld] }]
            tasks: [{ name: seam, skills: [weld], duration: 30min }, { name: pump, duration: 5min, due: 10min }]
            faults: [{ at: 1min, crash: anna, permanent: true }]
            """);
        Json("run", Shipped.Catalog, file);
        IEnumerable<string> Of(string name) => Fields("explain", Json("explain", Shipped.Catalog, "last", name));

        string[] plain = [.. Of("pump"), .. Of("ben")];
        File.WriteAllText(file, """
            taskswarm: 1
            kind: serving
            name: steps
            duration: 1min
            models: [{ name: m, architecture: Llama-3.1-8B }]
            instances: [{ name: gpu, model: m, accelerator: H100 }]
            requests:
              - { name: job, arrivals: { every: 1s, count: 3 }, steps: [{ name: ask, prompt: 50, output: 5 }] }
            """);
        Json("run", Shipped.Catalog, file);
        plain = [.. plain, .. Of("job-1")];
        Json("run", HalvedJob.Catalog, HalvedJob.WriteTo(_folder));

        ShouldBeListed([.. plain, .. Fields("explain", Json("explain", HalvedJob.Catalog, "last", "job"))]);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void States_at_an_instant_and_storms_have_the_fields_that_are_listed()
    {
        string file = Path.Combine(_folder, "yard.yaml");
        File.WriteAllText(file, """
            taskswarm: 1
            kind: assignment
            name: yard
            duration: 4h
            allocation: { heartbeat: 10s }
            agents: [{ name: anna, skills: [weld] }, { name: ben }, { name: cleo, at: [20m, 0m], speed: 1m/s }]
            tasks:
              - { name: seam, skills: [weld], duration: 20min }
              - { name: wall, count: 3, at: [9m, 0m], duration: 20min }
            """);
        const string Faults = "faults=[{ at: 1min, crash: anna, repair: 1h }, { at: 1min, slow: cleo, factor: 0.5 }, "
            + "{ at: 1min, cut: { between: [ben], and: [dispatcher] }, for: 9min }]";
        Json("run", Shipped.Catalog, WorkingCopy.PathOf("scenarios/formation-flight/v-formation.yaml"));
        string[] ofFlight = [.. Fields("replay --at", Json("replay", Shipped.Catalog, "last", "--at", "90s"))];
        Json("run", Shipped.Catalog, file, "--set", Faults);
        IEnumerable<string> Storms(params string[] words) => Fields("stress --storms", JsonNode.Parse(
            Output(Shipped.Catalog, ["stress", file, "--storms", "8", "--format", "json", .. words])));

        ShouldBeListed(
            [
                .. Fields("replay --at", Json("replay", Shipped.Catalog, "last", "--at", "5min")), .. ofFlight,
                .. Storms().Concat(Storms("--set", "allocation.maxReannouncements=0"))
                    .Where(line => !line.EndsWith(Null, StringComparison.Ordinal)),
            ]);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void Differences_have_the_fields_that_are_listed()
    {
        string file = Path.Combine(_folder, "town.yaml");
        File.WriteAllText(file, Shipped.Kind("logistics").Template);
        string Without(string van) =>
            $"{Json("run", Shipped.Catalog, file, "--set", "retired=[drone]", "--drop-vehicle", van)["run"]}";
        IEnumerable<string> Of(string one, string other) => Fields("diff", Json("diff", Shipped.Catalog, one, other));
        string old = CopyReleasedRun();

        ShouldBeListed([.. Of(Without("van-1"), Without("van-2")), .. Of(old, "last")]);
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task Robustness_has_the_fields_that_are_listed_and_the_same_values_on_a_node()
    {
        (string file, string plan) = (Path.Combine(_folder, "town.yaml"), Path.Combine(_folder, "plan.csv"));
        await File.WriteAllTextAsync(file, Shipped.Kind("logistics").Template);
        await File.WriteAllTextAsync(plan, "vehicle,order\ndrone,medicine\ndrone,flowers");
        await using var node = ClusterNode.Start(new(), Shipped.Loader, Serilog.Core.Logger.None);
        string[] words = [plan, "--scenario", file, "--days", "30", "--set", "vehicles[1].range=5km"];

        JsonNode here = Json("robustness", Shipped.Catalog, words);

        $"{Json("robustness", Shipped.Catalog, [.. words, "--seed-nodes", node.Seed])}".ShouldBe($"{here}");
        ShouldBeListed(Fields("robustness", here));
    }

    [Fact]
    [Trait("Category", "Long")]
    public void Comparisons_have_the_fields_and_columns_that_are_listed()
    {
        string file = Path.Combine(_folder, "problem.yaml");
        File.WriteAllText(file, Shipped.Kind("assignment").Template);
        string work = Scenario("work");
        string week = Path.Combine(_folder, "week.yaml");
        File.WriteAllText(week, FleetDayTests.Week);
        string far = Path.Combine(_folder, "far.yaml");
        File.WriteAllText(far, ComparisonWarningTests.Scenario);
        (ScenarioCatalog, string[])[] comparisons =
        [
            (Shipped.Catalog, ["compare", file, "--strategies", "contract-net,static", "--seeds", "1,2"]),
            (Drill, ["sweep", work, "--set", "does=work,throw", "--seeds", "1"]),
            (Drill, ["sweep", work, "--vary", "network.loss=1%..9%", "--design", "morris", "--seeds", "1"]),
            (Shipped.Catalog, ["compare", week, "--days", "3", "--service-level", "1%"]),
            (Shipped.Catalog, ["compare", far, "--strategies", "contract-net,fifo", "--seeds", "1"]),
        ];
        var lines = new List<string>();
        foreach ((ScenarioCatalog catalog, string[] command) in comparisons)
        {
            // The second report is made of the first one's runs.
            string[] kept = [.. command, "--results", Path.Combine(_folder, $"{lines.Count}.results"), "--format"];
            lines.AddRange(Fields("compare, sweep", JsonNode.Parse(Output(catalog, [.. kept, "json"]))));
            lines.AddRange(Output(catalog, [.. kept, "csv"]).Split("\r\n")[0].Split(',')
                .Where(column => column is not ("does" or "splits") && !column.Contains('.', StringComparison.Ordinal))
                .Select(column => $"csv compare, sweep: {column}"));
        }

        // As if an earlier version had shipped another scenario.
        string former = Path.Combine(_folder, "0.results");
        File.WriteAllText(former, File.ReadAllText(former)
            .Replace("\"hash\":\"", "\"hash\":\"0", StringComparison.Ordinal)
            .Replace(", build ", ", build 0", StringComparison.Ordinal));
        string[] again = [.. comparisons[0].Item2, "--results", former, "--format", "json"];
        lines.AddRange(Fields("compare, sweep", JsonNode.Parse(Output(Shipped.Catalog, again))));
        ShouldBeListed(lines);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void Variables_settings_and_names_that_the_sources_use_are_listed()
    {
        string[] listed = Interface();

        ShouldBeListed(Sources.Value.Where(text => text.Contains("GetEnvironmentVariable", StringComparison.Ordinal))
            .SelectMany(text => Variable().Matches(text)).Select(match => "environment " + match.Groups[1].Value));
        ShouldBeListed(Sources.Value.SelectMany(text => Name().Matches(text))
            .Select(match => "name " + match.Groups[1].Value));
        ShouldBeListed(
            from text in Sources.Value
            from match in Setting().Matches(text)
            let key = match.Groups[1].Value
            select listed.FirstOrDefault(line => line.EndsWith("." + key, StringComparison.Ordinal), "setting " + key));
    }

    /// <summary>Compares what was found with the lines that are listed of the same things.</summary>
    private void ShouldBeListed(IEnumerable<string> lines)
    {
        string[] found = [.. lines.Distinct()];
        found = [.. found.Where(line => !IsExplained(line, found)).Order(StringComparer.Ordinal)];
        string[] listed = [.. Interface().Where(line => found.Any(f => Subject(f) == Subject(line)))];

        found.Except(listed).ShouldBeEmpty("is new: add it to src/TaskSwarm.App/Interface/declared.txt");
        listed.Except(found).ShouldBeEmpty("is gone: what a release had stays, beside its new name");
    }

    /// <summary>What a line is about: <c>json run</c> of <c>json run: seed number</c>, or its first word.</summary>
    private static string Subject(string line) =>
        line.Split(line.Contains(':', StringComparison.Ordinal) ? ':' : ' ')[0];

    /// <summary>Whether a field that was null has a value elsewhere.</summary>
    private static bool IsExplained(string line, string[] all) => line.EndsWith(Null, StringComparison.Ordinal)
        && all.Any(other => other != line && other.StartsWith(line[..^Null.Length], StringComparison.Ordinal)
            && other[line.Length - Null.Length] is ' ' or '.' or '[');

    /// <summary>What breaks scripts that rely on the released lines.</summary>
    private static IEnumerable<string> Breaks(string[] released, string[] now) =>
    [
        .. released.Except(now).Where(line => !IsDemand(line))
            .Select(line => $"\"{line}\" is gone: {Advice(line)}"),
        .. now.Except(released).Where(line => IsDemand(line) && IsKnown(released, line))
            .Select(line => $"\"{line}\" is new: give it a default"),
    ];

    private static string Advice(string line) => line.Split(' ')[0] switch
    {
        "command" => "keep the old name as an alias of the new one",
        "field" or "setting" or "environment" or "route" => "accept the old name, too",
        _ => "print it under its old name, too",
    };

    private static bool IsDemand(string line) => line.StartsWith(InterfaceCommand.Required, StringComparison.Ordinal);

    /// <summary>Whether a release has the command or the section to which something required was added.</summary>
    private static bool IsKnown(string[] released, string demand)
    {
        string line = demand[InterfaceCommand.Required.Length..];
        int end = line.LastIndexOfAny([' ', '.']);
        return released.Select(l => IsDemand(l) ? l[InterfaceCommand.Required.Length..] : l).Any(l =>
            l == line[..end] && line[end] == ' ' || l.StartsWith(line[..(end + 1)], StringComparison.Ordinal));
    }

    /// <summary>The fields of an object with their types. Keys of metrics and of a scenario are no fields.</summary>
    private static IEnumerable<string> Fields(string command, JsonNode? json) =>
        Fields(json, "").Select(field => $"json {command}: {field}");

    private static IEnumerable<string> Fields(JsonNode? node, string path) => node switch
    {
        _ when path is "tree[].input" or "tree[].result" => [path + " any"],
        null => [path + Null],
        JsonObject map when path.EndsWith("metrics", StringComparison.Ordinal) => [path + " object"],
        JsonObject map when path.EndsWith("losses", StringComparison.Ordinal) => [path + " object"],
        JsonObject map when path.EndsWith("resolvedScenario", StringComparison.Ordinal) => [path + " object"],
        JsonObject map => map.SelectMany(
            field => Fields(field.Value, path.Length == 0 ? field.Key : $"{path}.{field.Key}")),
        JsonArray { Count: 0 } => [path + "[]" + Null],
        JsonArray list => list.SelectMany(item => Fields(item, path + "[]")),
        _ => [$"{path} {(node.GetValueKind() is JsonValueKind.True or JsonValueKind.False ? "boolean"
            : node.GetValueKind().ToString().ToLowerInvariant())}"],
    };

    /// <summary>A run with everything that only some runs report.</summary>
    private static RunReport Troubled()
    {
        Simulation simulation = Drill.Loader.LoadText(
            "monday.yaml", DrillKind.Scenario, ScenarioOverrides.None with { Set = ["does=throw"] }).Simulation!;
        simulation = simulation with { Assumptions = [new("orders.csv", "Slot", "it is ignored", ["read it"], [2])] };
        var host = new HostSettings(HostKind.Sequential, 1, 1);
        AuditFinding[] found = [new("windows", "order-1", "is served early", SimTime.Zero)];
        simulation = simulation with { Vocabulary = Shipped.Kind("logistics").Vocabulary };
        RunResult result = SequentialHost.Run(simulation) with { Audit = new(["windows"], 1, found, found, []) };
        result.Metrics.Set("planning.disclosed", 0);
        return new RunReport("k7f2", new(result, host, 1, "taskswarm run"))
        {
            Trouble = new StoreException("the disk is full"),
            Cluster = new ClusterCost(3, 1, 10, 1000, 0.5),
            VersionAdvice = VersionAdvice.ToCompare(new("it differs", true), "a", SimTime.Zero, ("a", "b"), null),
        };
    }

    /// <summary>Begins with a released store, and returns a run of it that this version makes differently.</summary>
    private string CopyReleasedRun()
    {
        File.Copy(WorkingCopy.PathOf("tests", "Released", "832ee5a0", "runs.db"), Store);
        return "pq1mjb";
    }

    private string Scenario(string does)
    {
        string file = Path.Combine(_folder, does + ".yaml");
        File.WriteAllText(file, DrillKind.Scenario.Replace("does: work", "does: " + does, StringComparison.Ordinal));
        return file;
    }

    private string[] Interface() => Output(Shipped.Catalog, "interface").TrimEnd().Split(Environment.NewLine);

    private JsonNode Json(string command, ScenarioCatalog catalog, params string[] args) =>
        JsonNode.Parse(Output(catalog, [.. command.Split(' '), .. args, "--store", Store, "--format", "json"]))!;

    private string Output(ScenarioCatalog catalog, params string[] args)
    {
        _out.GetStringBuilder().Clear();
        Call(catalog, args);
        return _out.ToString();
    }

    [GeneratedRegex(@"""(taskswarm\.[a-z_.]+)""")]
    private static partial Regex Name();

    [GeneratedRegex("\"([A-Z]{2,}(?:_[A-Z]+)*)\"")]
    private static partial Regex Variable();

    [GeneratedRegex(@"(?:\.Get(?:String|Boolean|Int|TimeSpan|Section)\((?:[\w.]+ \+ )?|key != )""\.?([A-Za-z\d.-]+)""")]
    private static partial Regex Setting();
}
