using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Shouldly;
using TaskSwarm.App.Runs;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Reports;
using TaskSwarm.Reports.Explain;
using TaskSwarm.Reports.Pictures;
using TaskSwarm.Reports.Playback;
using TaskSwarm.Store;
using TaskSwarm.Tests.Kinds.FormationFlight;
using TaskSwarm.Tests.Kinds.Logistics;
using TaskSwarm.Tests.Reports.Explain.Law;
using TaskSwarm.Tests.Reports.Playback;
using TaskSwarm.Web;
using Xunit;
using static System.FormattableString;

namespace TaskSwarm.Tests.Reports.Accounts;

/// <summary>Summary, JSON, exported tables, <c>explain</c>, the story, <c>replay --at</c>, a plot's data and the page's
/// data agree on counts, states, leaders, losses, times, bids and causes.</summary>
[Trait("Category", "Long")]
public sealed partial class OneAccountLaws : DispatcherTest
{
    private const int Instants = 3;

    /// <summary>The page rounds times down to ticks of a few microseconds, and has no instant between closer changes.
    /// </summary>
    private const int LeastTicks = 3;

    /// <summary>The summary and the story list so many reasons for undone tasks.</summary>
    private const int Reasons = 10;

    private const int MaxExplained = 200;

    /// <summary>Of a task with more awards, the page leaves some out.</summary>
    private const int MaxAwards = 40;

    private static readonly string[] Finals = ["done", "failed", "expired", "cancelled", "dropped"];

    /// <summary>A dropped slot, messages of peers to themselves, an outage in a kind without a plot of its own, and
    /// auctions of lots.</summary>
    private static readonly string[] OnceWrong =
    [
        "scenarios/formation-flight/v-formation.yaml", "scenarios/assignment/twenty-targets.yaml",
        "scenarios/serving/help-desk.yaml", "scenarios/logistics/city-couriers.yaml",
    ];

    /// <summary>In the last, a worker that is cut off begins a task that was taken from it.</summary>
    public static TheoryData<int> Seeds => [.. LawSeeds.From(1, TestExtent.Of(5, 100)).Union([187])];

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

    /// <summary>Six kilometres there and back take over ten minutes, and the battery lasts for about five.</summary>
    [Theory]
    [InlineData("contract-net")]
    [InlineData("sequential-auction")]
    public async Task All_views_blame_the_battery_for_a_point_out_of_reach(string strategy)
    {
        string file = Save("far.yaml", FlownMission.Text($$"""
            allocation: { strategy: {{strategy}} }
            drones: { start: { pads: [[0, 10, 0], [0, -10, 0]] }, battery: 10Wh }
            control: { tick: 100ms }
            mission: { legs: [{ visit: [{ name: far, at: [3000, 0, 10] }, { at: [30, 0, 10] }] }] }
            """));

        await CheckAsync(seed: 1, [file]);

        string conclusion = Printed("explain", "last", "far").Split('\n')[0];
        conclusion.Split("too little battery").Length.ShouldBe(2, $"it is said once in: {conclusion}");
    }

    /// <summary>Both models are always wrong, and the budget pays for one answer to each task.</summary>
    [Fact]
    public async Task All_views_give_one_cause_for_a_task_whose_budget_is_spent()
    {
        IEnumerable<string> rows =
            from task in Enumerable.Range(0, 30)
            from model in Enumerable.Range(0, 2)
            select Invariant($"t{task},m{model},{(task < 20 ? task % 2 : 0)},0.01");
        Save("outcomes.csv", string.Join('\n', rows.Prepend("task,model,correct,usd")));
        string file = Save("team.yaml", """
            { taskswarm: 1, kind: serving, name: team, duration: 1d,
              outcomes: { table: outcomes.csv, learnFrom: 20, checked: true, budget: 0.012 } }
            """);

        await CheckAsync(seed: 1, [file]);

        const string Why = "no answer passed the check, and another try is not worth its price";
        Regex.Replace(Printed("run", file, "--keep", "summary"), @"\s+", " ").ShouldContain($"failed, {Why} (t16,");
        Printed("explain", "last", "t16").ShouldContain($": {Why}; it was offered 2 times.");
    }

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

        string summary = Printed("runs", "show", "last");
        CheckCounts(json["tasks"]!, summary, rows, StateAt(end), page);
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

        Dictionary<string, Story> stories = StoriesOf(new StoredHistory(archive, run), result);
        foreach (Story story in stories.Values)
        {
            CheckBids(story);
        }

        foreach (TaskRecord late in LateTasks.Known(result).Where(task => stories.ContainsKey(task.Name)))
        {
            stories[late.Name].Conclusion.ShouldMatch(" late, because |, but ");
        }

        CheckCauses([.. Items(json["undone"])], summary, rows, page, stories);
    }

    /// <summary>The page's stories, whose texts are those of <c>explain</c>; first those of undone tasks.</summary>
    private static Dictionary<string, Story> StoriesOf(StoredHistory history, RunResult result)
    {
        TaskRecord[] tasks =
        [
            .. result.Ledger.Tasks.OrderBy(task => task.State == TaskState.Done).ThenBy(task => -task.Attempts)
                .Take(MaxExplained),
        ];
        var explainer = new Explainer(history, tasks.Select(task => task.Id), []);
        return tasks.ToDictionary(
            task => task.Name, task => Story.Of(history.Facts, explainer.Explain(task.Id, task.Name)));
    }

    /// <summary>The cards of a task have the holders, the bids and the reasons of its history.</summary>
    private static void CheckBids(Story story)
    {
        StoryLine[] lines = [.. story.Lines];
        string history = string.Join('\n', lines.Select(line => line.Text).Prepend(story.Subject));
        StoryLine[] awards = [.. lines.Where(line => line.Kind == "award")];
        if (awards.Length > MaxAwards)
        {
            return;
        }

        TaskCall[] won = [.. story.Calls.Where(call => call.Award is not null).OrderBy(call => call.Award!.At)];
        won.Select(call => (call.Award!.At, (string?)call.Award.Winner))
            .ShouldBe(awards.Select(line => (line.At, line.Agent)), ignoreOrder: true, history);
        foreach (TaskCall call in won)
        {
            history.ShouldContain(call.Award!.Why, Case.Sensitive);
            call.Answers.Where(answer => answer.Outcome == "won")
                .ShouldAllBe(answer => answer.Agent == call.Award.Winner, history);
            foreach (CallAnswer bid in call.Answers.Where(answer => answer.Outcome is "won" or "outbid").Take(2))
            {
                history.ShouldMatch(
                    $"{Regex.Escape(bid.Agent)} (bids|wins with|claims it with a score of) {Regex.Escape(bid.Bid)}");
            }
        }

        foreach (StoryLine line in lines.Where(line => Sale().IsMatch(line.Text)))
        {
            Match sale = Sale().Match(line.Text);
            (string, string)[] bids =
                [.. sale.Groups["agent"].Captures.Zip(sale.Groups["bid"].Captures, (a, b) => (a.Value, b.Value))];

            // A crew's task stays with a holder that has begun it, and goes elsewhere if the winner has failed.
            TaskCall? next = won.FirstOrDefault(call => call.Award!.At >= line.At);
            if (won.LastOrDefault(call => call.At == line.At) is TaskCall shown)
            {
                shown.Answers.Select(answer => (answer.Agent, answer.Bid)).ShouldBe(bids, history);
            }
            else if (next?.Award!.Winner == bids[0].Item1)
            {
                next.Answers.ShouldNotBeEmpty(history);
            }
        }
    }

    private void CheckCauses(
        JsonNode[] undone, string summary, JsonNode[] rows, PageData page, Dictionary<string, Story> stories)
    {
        page.Undone.Select(alike => alike.Count).ShouldBe(undone.Select(alike => (int)alike["count"]!));
        string told = undone is [] ? "" : Printed("replay", "last", "--story");
        foreach ((JsonNode alike, PlaybackUndone shown) in undone.Zip(page.Undone).Take(Reasons))
        {
            // Views write the times within a reason in their own ways.
            string cause = Cause().Match((string)alike["reason"]!).Groups["cause"].Value;
            Regex.Replace(summary, @"\s+", " ").ShouldContain(cause, Case.Sensitive);
            told.ShouldContain(cause, Case.Sensitive);
            shown.Reason.ShouldContain(cause, Case.Sensitive);
            foreach (string task in Items(alike["tasks"]).Select(name => (string)name!).Where(stories.ContainsKey))
            {
                CheckCause(cause, stories[task], Array.Find(rows, row => (string)row["task_name"]! == task));
            }
        }
    }

    /// <summary>Where the summary has only the state of a task, the table has that too, and <c>explain</c> says more.
    /// </summary>
    private static void CheckCause(string cause, Story story, JsonNode? row)
    {
        story.Outcome.ShouldBe("not-done", story.Conclusion);
        if (row is null || OnlyState().IsMatch(cause))
        {
            return;
        }

        story.Conclusion.Replace(", whose output it needs,", "", StringComparison.Ordinal)
            .ShouldContain(cause, Case.Sensitive, story.Conclusion);
        if (!cause.Contains("no leader is left", StringComparison.Ordinal))
        {
            ((string?)row["reason"]).ShouldNotBeNull(row.ToString()).ShouldContain(cause, Case.Sensitive);
        }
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
            chart.Bars.Where(bar => bar.Type == ActivityType.Down)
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

    [GeneratedRegex(@": (?<agent>\S+) wins with (?<bid>\S+?( [sm])?)(, (?<agent>\S+) bids (?<bid>\S+( [sm])?))?$")]
    private static partial Regex Sale();

    [GeneratedRegex(@"^(failed, |unassigned: )?(?<cause>.*?)( \d[\d.]*s\b|$)")]
    private static partial Regex Cause();

    [GeneratedRegex("time ran out|when the run ended|an earlier task done|not assigned to any|^the deadline passed")]
    private static partial Regex OnlyState();
}
