using System.Text.Json;
using System.Text.Json.Nodes;
using Shouldly;
using TaskSwarm.App;
using TaskSwarm.App.Output;
using TaskSwarm.Tests.Reports.Explain.Law;
using Xunit;

namespace TaskSwarm.Tests.AllKinds.Nonsense;

/// <summary>Sentences are only shown: with nonsense in their place, a run has the same digest, metrics, exported
/// numbers, causes and verdict.</summary>
[Trait("Category", "Long")]
public sealed class NonsenseLaws(NonsenseBuild nonsense) : IClassFixture<NonsenseBuild>, IDisposable
{
    private const int SampleSeeds = 4;
    private const int ExplainedTasks = 3;

    /// <summary>Fields that differ between any two executions.</summary>
    private static readonly string[] OfExecution = ["id", "run", "run_id", "startedAt", "wallSeconds"];

    private readonly string _folder = Directory.CreateTempSubdirectory("taskswarm-tests-").FullName;

    public static TheoryData<int> Seeds => [.. LawSeeds.From(1, SampleSeeds)];

    public static TheoryData<int> MoreSeeds => [.. LawSeeds.From(1, 200).Skip(SampleSeeds)];

    public static TheoryData<string> Scenarios => [.. SampleScenarios];

    public static TheoryData<string> MoreScenarios => [.. PublicFiles.Scenarios.Except(SampleScenarios)];

    private static IEnumerable<string> SampleScenarios => PublicFiles.OneOfEachKind.Where((_, at) => at % 2 == 0);

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void The_copy_speaks_nonsense()
    {
        string[] run = ["run", WorkingCopy.PathOf("scenarios/workflow/three-tasks.yaml"), "--host", "sequential"];

        Print(_folder, run).Text.ShouldContain("every task is done");
        nonsense.CopyOf(Print)(_folder, run).Text.ShouldNotContain("every task is done");
    }

    [Theory]
    [MemberData(nameof(Seeds))]
    public void A_random_run_with_faults_gives_the_same_facts(int seed)
    {
        var scenario = new FaultyScenario(seed);
        string file = Path.Combine(_folder, "faulty.yaml");
        File.WriteAllText(file, scenario.Text);
        Check([file, .. scenario.Settings.SelectMany(setting => new[] { "--set", setting })]);
    }

    [SkippableTheory]
    [MemberData(nameof(Scenarios))]
    public void A_shipped_scenario_gives_the_same_facts(string scenario) =>
        Check([WorkingCopy.PathOf(Needs.Scenario(scenario))]);

    [Theory]
    [Trait("Category", "Exhaustive")]
    [MemberData(nameof(MoreSeeds))]
    public void So_does_each_further_random_run(int seed) => A_random_run_with_faults_gives_the_same_facts(seed);

    [SkippableTheory]
    [Trait("Category", "Exhaustive")]
    [MemberData(nameof(MoreScenarios))]
    public void So_does_each_further_shipped_scenario(string scenario) =>
        A_shipped_scenario_gives_the_same_facts(scenario);

    private static (int Exit, string Text) Print(string folder, string[] args)
    {
        var text = new StringWriter();
        var terminal = new Terminal { Out = text, Error = new StatusWriter(TextWriter.Null, watched: false) };
        string store = "sqlite:" + Path.Combine(folder, "runs.db");
        return (CommandLine.Run([.. args, "--store", store], terminal, Shipped.Catalog), text.ToString());
    }

    /// <summary>The JSON documents of a run, each with its origin.</summary>
    private static IEnumerable<(string Origin, JsonNode? Json)> Observe(
        Func<string, string[], (int Exit, string Text)> print, string folder, string[] scenario)
    {
        (int exit, string summary) = print(folder, ["run", .. scenario, "--host", "sequential", "--format", "json"]);
        yield return ("exit code", exit);
        yield return ("run", JsonNode.Parse(summary));

        string tables = Path.Combine(folder, "tables");
        print(folder, ["export", "last", "--format", "jsonl", "--out", tables]).Exit.ShouldBe(ExitCode.Done);
        List<(string State, string Name)> tasks = [];
        foreach (string table in Directory.GetFiles(tables, "*.jsonl").Order(StringComparer.Ordinal))
        {
            foreach (JsonNode row in File.ReadLines(table).Select(line => JsonNode.Parse(line)!))
            {
                yield return (Path.GetFileName(table), row);
                if (Path.GetFileName(table) == "tasks.jsonl")
                {
                    tasks.Add(((string)row["state"]!, (string)row["task_name"]!));
                }
            }
        }

        foreach ((_, string task) in tasks.OrderBy(task => task.State == "done").Take(ExplainedTasks))
        {
            (exit, string explanation) = print(folder, ["explain", "last", task, "--format", "json"]);
            yield return ($"explain {task}", exit == ExitCode.Done ? JsonNode.Parse(explanation) : exit);
        }
    }

    /// <summary>Requires equal values, except in texts of several words.</summary>
    private static void Compare(JsonNode? sense, JsonNode? garbled, string origin)
    {
        if (sense is JsonObject fields && garbled is JsonObject others && fields.Count == others.Count)
        {
            foreach (int i in Enumerable.Range(0, fields.Count).Where(i => !OfExecution.Contains(fields.GetAt(i).Key)))
            {
                Compare(fields[i], others[i], origin);
            }
        }
        else if (sense is JsonArray items && garbled is JsonArray more && items.Count == more.Count)
        {
            foreach ((JsonNode? item, JsonNode? other) in items.Zip(more))
            {
                Compare(item, other, origin);
            }
        }
        else if (!(sense?.GetValueKind() == JsonValueKind.String && ((string)sense!).Contains(' '))
            && !JsonNode.DeepEquals(sense, garbled))
        {
            Assert.Fail($"{origin}, {sense?.GetPath()}: {sense?.ToJsonString()} became {garbled?.ToJsonString()}");
        }
    }

    private void Check(string[] scenario)
    {
        using IEnumerator<(string Origin, JsonNode? Json)> garbled =
            Observe(nonsense.CopyOf(Print), Path.Combine(_folder, "copy"), scenario).GetEnumerator();
        foreach ((string origin, JsonNode? json) in Observe(Print, _folder, scenario))
        {
            garbled.MoveNext().ShouldBeTrue(origin);
            Compare(json, garbled.Current.Json, origin);
        }

        garbled.MoveNext().ShouldBeFalse();
    }
}
