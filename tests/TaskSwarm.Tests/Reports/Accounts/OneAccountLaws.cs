using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Shouldly;
using TaskSwarm.App.Runs;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Reports.Pictures;
using TaskSwarm.Reports.Playback;
using TaskSwarm.Store;
using TaskSwarm.Tests.Kinds.Logistics;
using TaskSwarm.Tests.Reports.Explain.Law;
using TaskSwarm.Tests.Reports.Playback;
using Xunit;
using static System.FormattableString;

namespace TaskSwarm.Tests.Reports.Accounts;

/// <summary>Summary, JSON, exported tables, <c>replay --at</c>, a plot's data and the page's data agree on counts,
/// states, leaders, losses and times.</summary>
[Trait("Category", "Long")]
public sealed partial class OneAccountLaws : DispatcherTest
{
    private const int Instants = 3;

    /// <summary>The page rounds times down to ticks of a few microseconds, and has no instant between closer changes.
    /// </summary>
    private const int LeastTicks = 3;

    private static readonly string[] Finals = ["done", "failed", "expired", "cancelled", "dropped"];

    /// <summary>A dropped slot, messages of peers to themselves, and an outage in a kind without a plot of its own.
    /// </summary>
    private static readonly string[] OnceWrong =
    [
        "scenarios/formation-flight/v-formation.yaml", "scenarios/assignment/twenty-targets.yaml",
        "scenarios/serving/help-desk.yaml",
    ];

    /// <summary>In the last, a worker that is cut off begins a task that was taken from it.</summary>
    public static TheoryData<int> Seeds => [.. LawSeeds.From(1, TestExtent.Of(8, 100)).Union([187])];

    public static TheoryData<string> Scenarios => [.. TestExtent.Of(
        PublicFiles.OneOfEachKind.Union(OnceWrong), PublicFiles.Scenarios)];

    [Theory]
    [MemberData(nameof(Seeds))]
    public async Task All_views_of_a_random_run_with_faults_agree(int seed)
    {
        var scenario = new FaultyScenario(seed);
        IEnumerable<string> settings = scenario.Settings.SelectMany(setting => new[] { "--set", setting });
        await CheckAsync(seed, [Save("faulty.yaml", scenario.Text), .. settings]);
    }

    [SkippableTheory]
    [MemberData(nameof(Scenarios))]
    public Task All_views_of_a_shipped_scenario_agree(string scenario) =>
        CheckAsync(seed: 1, [WorkingCopy.PathOf(Needs.Scenario(scenario))]);

    private async Task CheckAsync(int seed, string[] arguments)
    {
        JsonNode json = JsonNode.Parse(Printed(["run", .. arguments, "--host", "sequential", "--format", "json"]))!;
        await using RunStore store = await RunStore.OpenAsync(StoreAddress.Parse(PathOf("runs.db")));
        var archive = new RunArchive(store, Shipped.Loader, new RunService(Serilog.Core.Logger.None));
        PersistedRun run = await archive.FindAsync("last");
        Skip.IfNot(run.HasEvents, "the scenario stores no events");
        using var playback = new RunPlayback(archive, run.Record.Id);
        var page = new PageData(new PlaybackReader(await playback.ReadAsync(new PlaybackLimits())));
        Do("export", "last", "--format", "jsonl", "--out", PathOf("tables"));
        JsonNode[] rows = [.. File.ReadLines(PathOf("tables/tasks.jsonl")).Select(line => JsonNode.Parse(line)!)];
        double end = (double)json["simulatedSeconds"]!;

        CheckCounts(json["tasks"]!, Printed("runs", "show", "last"), rows, StateAt(end), page);
        CheckEnds(rows, page);
        CheckLosses(json["metrics"]!, page);
        var random = new Random(seed);
        double[] moments = [.. page.Moments.Where(at => at < end).Append(end).Distinct().Order().Prepend(0)];
        (double From, double To)[] spans =
            [.. moments.Zip(moments.Skip(1)).Where(span => span.Second - span.First > LeastTicks * page.Tick)];
        for (int i = 0; i < Instants; i++)
        {
            // Between two changes, since most of some runs is idle.
            (double from, double to) = spans[random.Next(spans.Length)];
            CheckInstant(StateAt(double.Lerp(from, to, 0.37)), page);
        }

        RunResult result = new StoredReaders(archive, run, CancellationToken.None).Result(_ => { });
        CheckPlot(RunPicture.Of(result).Plot, rows, page);
    }

    private static void CheckCounts(JsonNode counts, string summary, JsonNode[] rows, JsonNode last, PageData page)
    {
        foreach (string state in Finals)
        {
            int count = (int)counts[state]!;
            rows.Count(row => (string)row["state"]! == state).ShouldBe(count, $"{state} in tasks.jsonl");
            ((int)last["taskCounts"]![state]!).ShouldBe(count, $"{state} in replay");
        }

        if ((int)counts["total"]! == 0)
        {
            return;
        }

        Match line = TasksLine().Match(summary);
        (int Done, int Total) stated = ((int)counts["done"]!, (int)counts["total"]!);
        (Number(line.Groups["done"].Value), Number(line.Groups["total"].Value)).ShouldBe(stated, summary);
        (page.Done ?? stated).ShouldBe(stated, "the page's figure");
    }

    /// <summary>The page has each task's last state, its agent and its end as the table has them.</summary>
    private static void CheckEnds(JsonNode[] rows, PageData page)
    {
        foreach (JsonNode row in rows.Where(row => page.Has((string)row["task_name"]!)))
        {
            (string state, string? agent, double since) = page.TaskAt((string)row["task_name"]!, double.MaxValue);
            state.ShouldBe((string)row["state"]!, row.ToString());
            if (state is "awarded" or "started" or "done" && page.HasAgents)
            {
                agent.ShouldBe((string?)row["agent"], row.ToString());
            }

            if (Finals.Contains(state))
            {
                since.ShouldBe((double)row["ended_s"]!, page.Tick, row.ToString());
            }
        }
    }

    /// <summary>The page has only messages of negotiations, and may leave some out.</summary>
    private static void CheckLosses(JsonNode metrics, PageData page) => page.LostMessages.ShouldBeLessThanOrEqualTo(
        (int)((double?)metrics["network.lost"] ?? 0) + (int)((double?)metrics["network.undelivered"] ?? 0));

    private static void CheckInstant(JsonNode state, PageData page)
    {
        double at = (double)state["atSeconds"]!;
        foreach (JsonNode task in Items(state["openTasks"]).Where(task => page.Has((string)task["name"]!)))
        {
            (string shown, string? agent, _) = page.TaskAt((string)task["name"]!, at);
            shown.ShouldBe((string)task["state"]!, Invariant($"{task} at {at}"));
            agent.ShouldBe(page.HasAgents ? (string?)task["agent"] : null, Invariant($"{task} at {at}"));
        }

        if (!page.HasAgents)
        {
            return;
        }

        Items(state["leaders"]).Select(leader => (string)leader["agent"]!)
            .ShouldBe(page.LeadersAt(at), ignoreOrder: true);
        foreach (JsonNode agent in page.IsExact ? Items(state["agents"]) : [])
        {
            string activity = ((string)agent["activity"]!).Replace("coordinating", "working", StringComparison.Ordinal);
            page.ActivityAt((string)agent["name"]!, at).ShouldBe(activity, Invariant($"{agent} at {at}"));
            (activity is "down" or "gone").ShouldBe((string)agent["state"]! is "down" or "left", agent.ToString());
        }
    }

    /// <summary>A Gantt chart of agents has the page's outages, and a task's last bar ends when the task does.
    /// </summary>
    private static void CheckPlot(RunPlot plot, JsonNode[] rows, PageData page)
    {
        foreach (GanttPanel chart in plot.Panels.OfType<GanttPanel>().Where(c => !c.ShowsDurations && page.HasAgents))
        {
            string AgentOf(GanttBar bar) =>
                page.Agents.Contains(chart.Rows[bar.Row]) ? chart.Rows[bar.Row] : chart.Rows[bar.Row].Split('/')[0];
            chart.Bars.Where(bar => bar.What == "down")
                .Select(bar => (AgentOf(bar), (uint)(bar.FromSeconds / page.Tick)))
                .Distinct().ShouldBe(page.Outages, ignoreOrder: true);
            ILookup<string, GanttBar> bars = chart.Bars.ToLookup(bar => bar.Label);
            foreach (JsonNode row in rows.Where(r => (string)r["state"]! == "done" && r["started_s"] is not null))
            {
                GanttBar[] own = [.. bars[(string)row["task_name"]!]];
                (own is [] || own.Any(bar => AgentOf(bar) == (string)row["agent"]!
                    && Math.Abs(bar.ToSeconds - (double)row["ended_s"]!) < 1e-5))
                    .ShouldBeTrue($"{row}: {string.Join(", ", own.AsEnumerable())}");
            }
        }
    }

    private JsonNode StateAt(double seconds) =>
        JsonNode.Parse(Printed("replay", "last", "--at", Invariant($"{seconds:0.000000}s"), "--format", "json"))!;

    private string Printed(params string[] arguments)
    {
        _out.GetStringBuilder().Clear();
        Try(arguments);
        return _out.ToString();
    }

    private static int Number(string text) =>
        int.Parse(text, NumberStyles.AllowThousands, CultureInfo.InvariantCulture);

    private static IEnumerable<JsonNode> Items(JsonNode? list) => list?.AsArray().OfType<JsonNode>() ?? [];

    [GeneratedRegex(@"^  \w+ +(?<done>[\d,]+) of (?<total>[\d,]+) done", RegexOptions.Multiline)]
    private static partial Regex TasksLine();
}
