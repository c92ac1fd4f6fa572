using System.Text.Json;
using Shouldly;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Reports.Explain;
using TaskSwarm.Store;
using TaskSwarm.Tests.Kinds.Logistics;
using Xunit;

namespace TaskSwarm.Tests.Reports.Explain.Law;

/// <summary>Explains every task and agent of runs with faults, and asks referees that know only the export.</summary>
[Trait("Category", "Long")]
public sealed class ExplanationLaws : DispatcherTest
{
    /// <summary>A van is lost on its first leg; a batch of requests outlasts the time for which a server holds one.
    /// </summary>
    private static readonly int[] Pinned = [72, 84];

    public static TheoryData<int> Seeds => [.. LawSeeds.From(1, TestExtent.Of(6, 100)).Union(Pinned)];

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task An_explanation_agrees_with_the_exported_events_and_its_parts_add_up(int seed)
    {
        var scenario = new FaultyScenario(seed);
        IEnumerable<string> settings = scenario.Settings.SelectMany(setting => new[] { "--set", setting });

        // A mission may fail, and is explained all the same.
        Try(["run", Save("faulty.yaml", scenario.Text), "--host", "sequential", .. settings]);
        Do("export", "last", "--format", "jsonl", "--out", PathOf("tables"));

        List<string> findings = await JudgeAsync(scenario);
        findings.Take(10).ShouldBeEmpty(string.Join('\n', [scenario.Text, .. scenario.Settings]));
    }

    /// <summary>The command would read the run again for each explanation.</summary>
    private async Task<List<string>> JudgeAsync(FaultyScenario scenario)
    {
        await using RunStore store = await RunStore.OpenAsync(StoreAddress.Parse(PathOf("runs.db")));
        var archive = new RunArchive(store, Shipped.Loader, new RunService(Serilog.Core.Logger.None));
        var history = new StoredHistory(archive, await archive.FindAsync("last"));
        var tables = new ExportedTables(PathOf("tables"), history.Facts.SimulatedTime.Seconds);
        var referee = new TextReferee(tables)
        {
            SlowDowns = scenario.SlowDowns,
            Cut = scenario.Cut,
        };
        var tasks = tables.Tasks.ToDictionary(t => new TaskId((int)t.Value["task"]!), t => t.Key);
        AgentId[] agents = [.. tables.Agents.Select((_, index) => new AgentId(index))];
        var explainer = new Explainer(history, tasks.Keys, agents);
        var clock = SimTimeFormatter.Of(history.Facts.Simulation);
        var json = new ExplanationJson(history.Facts, clock, "any");
        List<string> findings = [];
        foreach (Explanation told in tasks.Select(t => explainer.Explain(t.Key, t.Value))
            .Concat(agents.Select(explainer.Explain)))
        {
            findings.AddRange(referee.Check(told.Subject, told.ToText(clock)));
            findings.AddRange(new JsonReferee(referee, JsonSerializer.SerializeToNode(json.Of(told))!).Check());
            findings.AddRange(UntoldSlowDowns(told, tables, scenario));
        }

        return findings;
    }

    /// <summary>An explanation must also be complete: it tells what has slowed the agent that did the task.</summary>
    private static IEnumerable<string> UntoldSlowDowns(Explanation told, ExportedTables run, FaultyScenario scenario) =>
        from slow in scenario.SlowDowns
        let task = told.Subject
        where run.Tasks.ContainsKey(task) && run.IsDone(task) && run.Events(task, "TaskAwarded").Count() == 1
        where run.Awards(task, slow.Agent).Any(award => award.Time < slow.From) && slow.From < run.EndOf(task)
        where !run.Events(task, "TaskReannounced").Any()
        where !told.ToText(null).Contains($"{slow.Agent} works at", StringComparison.Ordinal)
        select $"{task}: the slow-down of {slow.Agent} is not told";
}
