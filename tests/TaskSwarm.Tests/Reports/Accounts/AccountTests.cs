using System.Text.Json.Nodes;
using Shouldly;
using TaskSwarm.App.Runs;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Reports;
using TaskSwarm.Reports.Explain;
using TaskSwarm.Reports.Messages;
using TaskSwarm.Reports.Pictures;
using TaskSwarm.Reports.Playback;
using TaskSwarm.Reports.Stories;
using TaskSwarm.Routing.Lots;
using TaskSwarm.Tests.Hosting;
using TaskSwarm.Tests.Kernel;
using TaskSwarm.Tests.Kinds.Logistics;
using TaskSwarm.Tests.Reports.Playback;
using TaskSwarm.Web;
using Xunit;

namespace TaskSwarm.Tests.Reports.Accounts;

public sealed class AccountTests : DispatcherTest
{
    /// <summary>Work opens at 10 s. The output of 10 MB is ready at 12 s, and takes 80 s at 1 Mbit/s.</summary>
    private const string Transfer = """
        taskswarm: 1
        kind: workflow
        name: copy
        duration: 1h
        units: [{ name: left, bandwidth: 1Mbit/s }, { name: right, bandwidth: 1Mbit/s }]
        tasks:
          - { name: write, work: 2, only: [left] }
          - { name: read, work: 3, only: [right], inputs: [{ from: write, bytes: 10MB }] }
        """;

    [Fact]
    public void A_transfer_is_in_the_state_the_story_the_page_and_the_plot()
    {
        Do("run", Save("copy.yaml", Transfer), "--host", "sequential");
        LiveHistory run = Live(Transfer);

        AgentAt("right", "50s")["activity"]!.ToString().ShouldBe("transferring");
        AgentAt("right", "93s")["activity"]!.ToString().ShouldBe("working");
        Printed("replay", "last", "--story").ShouldContain("right gets the output of write, which takes 80 s");
        new PageData(PlaybackReader.Of(run)).ActivityAt("right", 50).ShouldBe("transferring");
        GanttBar bar = BarsOf(run.Result, ActivityType.Transfer).ShouldHaveSingleItem();
        bar.Row.ShouldBe(1);
        bar.FromSeconds.ShouldBe(12, tolerance: 0.1);
        bar.ToSeconds.ShouldBe(92, tolerance: 0.1);
    }

    [Fact]
    public void A_plot_has_every_outage_also_of_an_agent_without_work()
    {
        const string Faults = "[{ at: 11s, crash: left, repair: 4s }, { at: 30s, crash: dispatcher, repair: 1s }]";

        RunResult result = Live($"{Transfer}\nfaults: {Faults}").Result;

        IReadOnlyList<string> rows = ChartOf(result).Rows;
        BarsOf(result, ActivityType.Down).Select(bar => (rows[bar.Row], bar.FromSeconds, bar.ToSeconds))
            .ShouldBe([("left", 11, 15), ("dispatcher", 30, 31)], ignoreOrder: true);
    }

    /// <summary>The task lasts from the opening at 10 s until 70 s.</summary>
    [Theory]
    [InlineData("down")]
    [InlineData("break")]
    [InlineData("loading")]
    [InlineData("transfer")]
    [InlineData("lost")]
    public void A_task_that_is_named_like_an_activity_is_work_like_any_other(string name)
    {
        LiveHistory run = Live($$"""
            taskswarm: 1
            kind: assignment
            name: namesake
            duration: 1h
            agents: [{ name: ada }]
            tasks: [{ name: {{name}}, duration: 60s }]
            """);

        new PageData(PlaybackReader.Of(run)).ActivityAt("ada", 40).ShouldBe("working");
        GanttBar bar = ChartOf(run.Result).Bars.ShouldHaveSingleItem();
        new ActivityColours([bar]).Of(bar).ShouldBe(new ActivityLook(name, Hues.Sky));
    }

    [Fact]
    public void A_refusal_that_no_report_knows_is_in_the_summary_the_story_and_the_page()
    {
        const string Words = "keeps 3 cats out of the workshop";
        var shop = new Workshop { Workers = 2, Jobs = 1, Refusal = new Cats(3), Options = new ContractNetOptions() };

        var run = LiveHistory.Of(shop.Build());

        Shortfall.Of(run.Result).Undone.ShouldHaveSingleItem().Reason.ShouldContain($"2 refused: {Words}");
        new ReplayStory(run, new StoryScope(SimTime.Zero, SimTime.Never)).Lines(CancellationToken.None).Last().Text
            .ShouldContain($"job-0: nobody made a bid (2 refused: {Words})");
        var card = Story.Of(run.Facts, Explainer.Task(run, "job-0"));
        card.Conclusion.ShouldContain($"2 refused: {Words}");
        card.Calls[0].Answers.Select(answer => answer.Note).ShouldBe([Words, Words]);
    }

    [Fact]
    public void A_message_whose_list_stands_for_none_names_no_task() =>
        MessageWords.TasksIn(new PlanPriced(default, Price: 0, Tasks: default)).ShouldBeEmpty();

    [Fact]
    public void An_activity_that_an_older_snapshot_has_as_words_is_read_as_its_type()
    {
        ValueConversion.TryConvert("late service", typeof(ActivityType), null!, out object? read).ShouldBeTrue();

        read.ShouldBe(ActivityType.LateService);
    }

    [Fact]
    public void A_task_that_was_split_is_counted_by_its_parts_alone()
    {
        LiveHistory run = Live("""
            taskswarm: 1
            kind: workflow
            name: halves
            duration: 1h
            units: [{ name: one }, { name: two }]
            tasks: [{ name: sum, work: 100, divisible: { greatest: 2 } }]
            """);

        new PageData(PlaybackReader.Of(run)).Done.ShouldBe((2, 2));
    }

    [Fact]
    public void A_task_is_done_from_the_end_of_its_work_although_its_leader_hears_of_that_later()
    {
        string file = Save("late.yaml", """
            taskswarm: 1
            kind: assignment
            name: unheard
            duration: 1h
            agents: [{ name: ada }]
            tasks: [{ name: job, duration: 60s }]
            faults: [{ at: 65s, cut: { between: [ada] }, for: 10s }]
            """);
        Do("run", file, "--host", "sequential");

        // The work lasts from the opening at 10 s until 70 s, and the cut until 75 s.
        StateAt("69s")["taskCounts"]!["started"]!.ToString().ShouldBe("1");
        StateAt("72s")["taskCounts"]!["done"]!.ToString().ShouldBe("1");
    }

    /// <summary>Ada is cut off, and ends the job at 110 s. Bob gets it at 50 s, drives for 20 s, and works in vain
    /// until the cut ends at 140 s.</summary>
    [Fact]
    public void Work_on_a_task_that_another_agent_has_done_is_shown_for_as_long_as_it_goes_on()
    {
        const string Twice = """
            taskswarm: 1
            kind: assignment
            name: twice
            duration: 1h
            allocation: { heartbeat: 10s }
            agents: [{ name: ada, at: [0m, 0m], speed: 1m/s }, { name: bob, at: [0m, 20m], speed: 1m/s }]
            tasks: [{ name: job, at: [0m, 0m], duration: 100s }]
            faults: [{ at: 20s, cut: { between: [ada] }, for: 120s }]
            """;
        Do("run", Save("twice.yaml", Twice), "--host", "sequential");
        LiveHistory run = Live(Twice);

        GanttBar lost = BarsOf(run.Result, ActivityType.Lost).ShouldHaveSingleItem();
        lost.FromSeconds.ShouldBe(70, tolerance: 0.1);
        lost.ToSeconds.ShouldBe(140, tolerance: 0.1);
        AgentAt("bob", "125s")["activity"]!.ToString().ShouldBe("working");
        var page = PlaybackReader.Of(run);
        (page.Column<uint>("bar.to").Max() * new PageData(page).Tick).ShouldBe(140, tolerance: 0.1);
        page.Column<uint>("state.to").ShouldBeEmpty();
    }

    /// <summary>The only instance is lost at once, and each of the three requests waits for more than a minute.
    /// </summary>
    [Fact]
    public void Requests_that_get_no_answer_count_among_those_in_the_system()
    {
        LiveHistory run = Live("""
            taskswarm: 1
            kind: serving
            name: outage
            duration: 5min
            models: [{ name: llama, architecture: Llama-3.1-8B }]
            instances: [{ name: gpu, model: llama, accelerator: L40S }]
            requests: [{ name: q, deadline: 90s, arrivals: { every: 1s, count: 3, prompt: 50, output: 10 } }]
            faults: [{ at: 1ms, crash: gpu, repair: 4min }]
            """);

        RunPicture.Of(run.Result).Plot.Panels.OfType<SeriesPanel>().First().Series[0].Values.Max().ShouldBe(3);
    }

    /// <summary>The request arrives within a second, and its 900 tokens take far longer than until the crash.</summary>
    [Fact]
    public void An_instance_works_until_its_crash_although_it_cannot_state_the_last_second()
    {
        LiveHistory run = Live("""
            taskswarm: 1
            kind: serving
            name: cut-short
            duration: 1min
            models: [{ name: llama, architecture: Llama-3.1-8B }]
            instances: [{ name: gpu, model: llama, accelerator: L40S }]
            requests: [{ name: q, arrivals: { every: 100ms, count: 1, prompt: 50, output: 900, spread: 0 } }]
            faults: [{ at: 4.9s, crash: gpu, permanent: true }]
            """);

        new PageData(PlaybackReader.Of(run)).ActivityAt("gpu", 4.89).ShouldBe("working");
        ChartOf(run.Result).Bars.Single(bar => bar.What == "llama").ToSeconds.ShouldBe(4.9, tolerance: 1e-6);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void An_instance_that_loads_its_model_is_not_idle()
    {
        Do("run", WorkingCopy.PathOf("scenarios/serving/burst-and-failure.yaml"), "--host", "sequential");

        AgentAt("h100", "70s")["activity"]!.ToString().ShouldBe("loading");
    }

    [Fact]
    [Trait("Category", "Long")]
    public void Each_order_that_the_summary_puts_down_to_a_queue_has_that_cause_in_explain()
    {
        Printed("run", WorkingCopy.PathOf("scenarios/logistics/minibuses.yaml"), "--host", "sequential")
            .ShouldContain("the queue at yard made arrival-48 and 5 more late");

        foreach (int late in new[] { 48, 49, 51, 53, 54, 55 })
        {
            Printed("explain", "last", $"arrival-{late}", "--format", "json").ShouldContain(" at yard");
        }
    }

    [Fact]
    public void A_plot_ends_a_transfer_with_the_run()
    {
        RunResult result = Live(Transfer.Replace("duration: 1h", "duration: 50s", StringComparison.Ordinal)).Result;

        BarsOf(result, ActivityType.Transfer).ShouldHaveSingleItem().ToSeconds.ShouldBe(50, tolerance: 0.1);
    }

    [Fact]
    public void A_leader_that_is_lost_for_good_is_drawn_as_down_and_then_as_taken_over()
    {
        RunResult result = Live($"{Transfer}\nfaults: [{{ at: 20s, crash: dispatcher, permanent: true }}]").Result;

        GanttBar down = BarsOf(result, ActivityType.Down).ShouldHaveSingleItem();
        GanttBar held = BarsOf(result, ActivityType.TakenOver).ShouldHaveSingleItem();
        (down.FromSeconds, held.Row, held.FromSeconds, held.ToSeconds)
            .ShouldBe((20, down.Row, down.ToSeconds, result.SimulatedTime.Seconds));
    }

    [Fact]
    public void Long_names_that_differ_at_their_ends_are_shortened_to_different_labels()
    {
        string[] labels = [.. "12".Select(end => PlotText.Normal.Fit($"inspect-the-main-cooling-pump-{end}", 120))];

        labels.ShouldBeUnique();
        labels.ShouldAllBe(label => PlotText.Normal.WidthOf(label) <= 120);
    }

    [Theory]
    [InlineData("Zoë", "png", false)]
    [InlineData("起重机", "png", true)]
    [InlineData("起重机", "svg", false)]
    [Trait("Category", "Long")]
    public void A_picture_that_would_show_boxes_for_a_name_gets_a_warning(string name, string format, bool isWarned)
    {
        string file = Save("names.yaml", Transfer.Replace("left", name, StringComparison.Ordinal));

        Do("run", file, "--host", "sequential", "--plot", PathOf($"names.{format}"));

        _error.ToString().Contains($"lacks letters of '{name}'", StringComparison.Ordinal).ShouldBe(isWarned);
    }

    /// <summary>Twelve drones fly eleven slots. Two are lost, so ten slots are left.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public void A_dropped_slot_is_dropped_in_every_view_and_the_new_leader_is_named()
    {
        string flight = WorkingCopy.PathOf("scenarios/formation-flight/v-formation.yaml");
        JsonNode tasks = JsonNode.Parse(Printed("run", flight, "--host", "sequential", "--format", "json"))!["tasks"]!;
        const string Slot = "leg-1-vee-slot-10";

        ((int)tasks["done"]!, (int)tasks["dropped"]!, (int)tasks["total"]!).ShouldBe((10, 1, 11));
        Printed("explain", "last", Slot).ShouldContain($"{Slot} was dropped at");
        Printed("replay", "last", "--story", "--task", Slot).ShouldContain($"{Slot} is dropped: too few drones");
        Printed("replay", "last", "--at", "90s").ShouldContain("drone-03 (the formation)");
    }

    private static LiveHistory Live(string scenario) =>
        LiveHistory.Of(Shipped.Loader.LoadText("scenario.yaml", scenario, new()).Simulation.ShouldNotBeNull());

    private static GanttPanel ChartOf(RunResult result) =>
        RunPicture.Of(result).Plot.Panels.OfType<GanttPanel>().Single();

    private static GanttBar[] BarsOf(RunResult result, ActivityType activity) =>
        [.. ChartOf(result).Bars.Where(bar => bar.Type == activity)];

    private JsonNode StateAt(string instant) =>
        JsonNode.Parse(Printed("replay", "last", "--at", instant, "--format", "json"))!;

    private JsonNode AgentAt(string name, string instant) =>
        StateAt(instant)["agents"]!.AsArray().Single(agent => (string)agent!["name"]! == name)!;

    private string Printed(params string[] arguments)
    {
        _out.GetStringBuilder().Clear();
        Do(arguments);
        return _out.ToString();
    }

    internal sealed record Cats(int Count) : ReasonData
    {
        public override FormattableString Words => $"keeps {Count} cats out of the workshop";
    }
}
