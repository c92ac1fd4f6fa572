using System.Text.RegularExpressions;
using Shouldly;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Reports.Pictures.Frames;
using TaskSwarm.Reports.Playback;
using TaskSwarm.Store;
using TaskSwarm.Tests.Kinds.Logistics;
using TaskSwarm.Web.Start;
using Xunit;

namespace TaskSwarm.Tests.Reports.Explain;

/// <summary>What is late, why, and that it is counted alike everywhere.</summary>
public sealed class LatenessTests : DispatcherTest
{
    /// <summary>A prompt takes about 0.3 s, and the last of 8 waits for the others; all are due after 100 s.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public async Task A_request_with_a_late_first_token_is_late_although_it_ends_before_it_is_due()
    {
        Serve(8, "firstToken: 100ms, perToken: 1s");

        Explain("q-8").ShouldMatch(@"first token came after \S+ s \(limit 100 ms\), because g was at q-1, .* first");
        await ShouldCountAsync(8);
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData(1, "because the work itself")]
    [InlineData(2, "because g was at q-2 at the same time")]
    public async Task A_request_with_slow_tokens_is_late_although_it_ends_before_it_is_due(int requests, string cause)
    {
        Serve(requests, "firstToken: 1min, perToken: 1ms");

        Explain("q-1").ShouldContain($"per token (limit 1 ms), {cause}");
        await ShouldCountAsync(requests);
    }

    [Fact]
    [Trait("Category", "Long")]
    public async Task A_request_within_both_limits_is_in_time()
    {
        Serve(2, "firstToken: 1min, perToken: 1s");

        Explain("q-2").ShouldContain("in time");
        await ShouldCountAsync(0);
    }

    /// <summary>The shift of two hours goes to two jobs that have days; the urgent one then waits 22 hours.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public async Task The_order_of_the_queue_is_blamed_and_not_the_night_that_follows()
    {
        RunKind("""
            kind: manufacturing
            duration: 3d
            allocation: { strategy: fifo }
            machines: [{ name: paint }]
            shifts: { every: 1d, open: [{ from: 0h, for: 2h }] }
            jobs:
              - { name: a, due: 2d, operations: [{ on: paint, takes: 1h }] }
              - { name: b, due: 2d, operations: [{ on: paint, takes: 1h }] }
              - { name: urgent, release: 10min, due: 5h, operations: [{ on: paint, takes: 30min }] }
            """);

        Explain("urgent/1").ShouldContain("stood behind a/1 and b/1 in the queue of paint, which was open for "
            + "1 h 50 min meanwhile and busy for 1 h 50 min: that took 23 h 50 min");
        await ShouldCountAsync(1);
    }

    /// <summary>The van drives for 10 minutes, stands for an hour, and drives the other 20.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public void The_way_before_a_breakdown_is_not_lost_if_the_van_drives_on()
    {
        Run("""
            depots: { hub: [0, 0] }
            vehicles: [{ name: van, depot: hub, speed: 60km/h, shift: 08:00-18:00 }]
            requests: [{ name: a, load: { kg: 1 }, delivery: { at: [30km, 0km], window: 08:00-08:40, service: 5min } }]
            faults: [{ at: '08:10', crash: van, repair: 1h }]
            """, "--set", "allocation.heartbeat=1min");

        Explain("a").ShouldContain("that took 1 h.");
        Explain("a").ShouldMatch(@"on the way +30 min\n");
    }

    /// <summary>The van stands from 08:10 to 09:10, and there is no other to call.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public void A_wait_for_the_only_van_is_one_line_of_its_history_and_no_driving_in_the_plot()
    {
        Run("""
            depots: { hub: [0, 0] }
            vehicles: [{ name: van, depot: hub, speed: 60km/h, shift: 08:00-18:00 }]
            requests: [{ name: flour, load: { kg: 1 }, delivery: { at: [30km, 0km], window: 08:00-08:40 } }]
            faults: [{ at: '08:10', crash: van, repair: 1h }]
            """, "--set", "allocation.heartbeat=1min", "--plot", PathOf("day.svg"));

        Do("explain", "last", "flour");

        _out.ToString().Split('\n').Where(line => line.Contains("still waiting", StringComparison.Ordinal))
            .ShouldHaveSingleItem().ShouldMatch(@"to ask \(\d+ times, until 09:0\d(:\d\d)?\)$");
        string plot = File.ReadAllText(PathOf("day.svg"));
        plot.ShouldMatch(@">\s*down\s*<");
        plot.ShouldMatch(@">\s*flour\s*<");
    }

    /// <summary>The van stands from 08:10 to 09:10, 30 minutes from the customer; the bike would need three hours.
    /// </summary>
    [Fact]
    [Trait("Category", "Long")]
    public void A_van_that_is_down_is_named_before_the_refusals_of_a_bike_which_are_told_once()
    {
        Run("""
            depots: { hub: [0, 0] }
            vehicles:
              - { name: van, depot: hub, speed: 60km/h, shift: 08:00-18:00 }
              - { name: bike, depot: hub, speed: 10km/h, shift: 08:00-10:00 }
            requests: [{ name: a, release: '08:20', delivery: { at: [30km, 0km], window: 08:00-09:30 } }]
            faults: [{ at: '08:10', crash: van, repair: 1h }]
            """, "--set", "allocation.heartbeat=1min");

        Do("explain", "last", "a");

        _out.ToString().ShouldContain("because van was down, and the only one called refused");
        _out.ToString().ShouldMatch(
            @"still waiting.*\n.*calls bike.*\n.*bike refuses.*\n +\(these 3 steps \d+ times, until 09:0");
    }

    /// <summary>The job is announced with exactly its four hours left in the shift; negotiation takes 30 ms.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public void The_night_in_which_work_pauses_is_no_work()
    {
        RunKind("""
            kind: manufacturing
            duration: 3d
            start: 2026-03-02 06:00
            machines: [{ name: m }]
            shifts: { pause: true, open: [{ from: '06:00', for: 8h }] }
            products: [{ name: p, at: [4h], due: 6h, operations: [{ on: m, takes: 4h }] }]
            """);

        Explain("p-1/1").ShouldContain("the shift of m was closed until 2026-03-03 06:00: that took 16 h. "
            + "The work paused at 14:00 with 30 ms left; lengthen the shift, or set pause: false.");
        Explain("--agent=m").ShouldContain("worked 50 % of its time on duty");
    }

    /// <summary>The saw works from 22:00 to 27:00, and the drill from 27:00 to 30:00 and from 46:00 to 47:00.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public void A_closed_shift_before_the_release_is_not_named_as_the_cause()
    {
        RunKind("""
            kind: manufacturing
            duration: 4d
            machines: [{ name: saw }, { name: drill }]
            shifts: { open: [{ from: '22:00', for: 8h }], pause: true }
            jobs:
              - { name: j, release: 20h, due: 40h, operations: [{ on: saw, takes: 5h }, { on: drill, takes: 4h }] }
            """);

        Explain("j/2").ShouldContain("the shift of drill was closed until day 2 22:00: that took 16 h.");
    }

    [Theory]
    [InlineData("0.5", "", "a fault slowed van to 50 % of its speed")]
    [InlineData("0.99", "{ during: 08:00-10:00, factor: 0.5 }", "traffic held van up")]
    public void A_slow_van_is_told_from_traffic(string factor, string traffic, string cause)
    {
        Run($$"""
            depots: { hub: [0, 0] }
            vehicles: [{ name: van, depot: hub, speed: 60km/h, shift: 08:00-18:00 }]
            requests: [{ name: a, delivery: { at: [30km, 0km], window: 08:00-08:35 } }]
            traffic: [{{traffic}}]
            faults: [{ at: '08:10', slow: van, factor: {{factor}}, for: 2h }]
            """);

        Explain("a").ShouldContain(cause);
    }

    /// <summary>It sets out at 10 s and covers 20 m, then 80 m at half speed: 40 s more than the 50 s planned. So it
    /// ends at 200 s, 30 s after it is due.</summary>
    [Fact]
    public void A_robot_that_is_slowed_on_its_way_is_not_late_by_its_work()
    {
        RunKind("""
            kind: assignment
            duration: 1h
            agents: [{ name: r, at: [0m, 0m], speed: 2m/s }]
            tasks: [{ name: t, at: [100m, 0m], duration: 100s, due: 160s }]
            faults: [{ at: 20s, slow: r, factor: 0.5, for: 80s }]
            """);

        Explain("t").ShouldContain("30 s late, because a fault slowed r to 50 % of its speed from 20 s on");
        Explain("t").ShouldContain("that cost 40 s");
        Explain("t").ShouldMatch(@"work +100 s\n  on the way or waiting to begin  90 s");
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_long_way_lasts_until_the_work_begins()
    {
        RunKind("""
            kind: assignment
            duration: 1h
            agents: [{ name: r, at: [0m, 0m], speed: 1m/s }]
            tasks: [{ name: t, at: [100m, 0m], duration: 20s, due: 60s }]
            """);

        Explain("t").ShouldContain("60 s late, because r was on its way or waiting until 110 s: that took 100 s");
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("agents[0].speed=4m/s", false)]
    [InlineData("faults=[{ at: 70s, slow: r, factor: 0.5, for: 1s }]", true)]
    public void A_fork_is_held_against_the_optimum_only_if_its_agents_are_those_of_its_past(string change, bool isHeld)
    {
        RunKind("""
            kind: assignment
            duration: 1h
            agents: [{ name: r, at: [0m, 0m], speed: 1m/s }]
            tasks: [{ name: t, at: [100m, 0m], duration: 20s, due: 10s }]
            """);

        Do("fork", "last", "--at", "60s", "--set", change, "--format", "json");

        _out.ToString().Contains("optimum.objective", StringComparison.Ordinal).ShouldBe(isHeld);
    }

    [Fact]
    public void A_successor_is_named_in_both_histories()
    {
        Run("""
            depots: { hub: [0, 0] }
            vehicles: [{ name: van, count: 3, depot: hub, speed: 60km/h }]
            supervision: { standby: van-2 }
            requests: [{ name: a, delivery: { at: [30km, 0km] } }]
            faults: [{ at: 15min, crash: dispatcher, permanent: true }]
            """);

        Do("explain", "last", "--agent", "dispatcher");
        Do("explain", "last", "--agent", "van-2");

        _out.ToString().ShouldContain("crashes and is succeeded by van-2 at");
        _out.ToString().ShouldContain("takes over the role of dispatcher");
    }

    [Theory]
    [InlineData("gas, roof", "roof")]
    [InlineData("gas, water", "gas or water")]
    public void The_summary_names_a_skill_that_nobody_has(string needed, string missing)
    {
        RunKind($$"""
            kind: assignment
            duration: 1h
            agents: [{ name: ann, skills: [gas] }, { name: bob, skills: [water] }]
            tasks: [{ name: a, duration: 1min }, { name: b, duration: 1min, skills: [{{needed}}] }]
            """);

        _out.ToString().ShouldContain($"b: every agent lacks the skill {missing}");
    }

    [Theory]
    [InlineData("contract-net", "", "every agent has a budget of 1, but the task needs 2")]
    [InlineData("mip", "", "every agent has a budget of 1, but the task needs 2")]
    [InlineData("contract-net", ", only: [bob]", "no agent can do it: ann is not among those that can do it; bob has")]
    public async Task Summary_and_page_say_why_no_agent_is_eligible(string strategy, string only, string cause)
    {
        RunKind($$"""
            kind: assignment
            duration: 24h
            allocation: { strategy: {{strategy}} }
            agents: [{ name: ann, budget: 1 }, { name: bob, budget: 1 }]
            tasks: [{ name: b, duration: 1min, need: 2{{only}} }]
            """);

        _out.ToString().ShouldContain($"b: {cause}");
        await using RunStore store =
            await RunStore.OpenAsync(StoreAddress.Parse("sqlite:" + PathOf("runs.db")), new StoreOptions());
        var archive = new RunArchive(store, Shipped.Loader, new RunService(Serilog.Core.Logger.None));
        using var playback = new RunPlayback(archive, (await archive.FindAsync("last")).Record.Id);
        var page = new PlaybackReader(await playback.ReadAsync(new PlaybackLimits()));
        page.Header.Texts[(int)page.Column<uint>("moment.text")[^1]].ShouldStartWith(cause);
    }

    /// <summary>The tool takes 10 s for one session at a time, so only two end within 25 s.</summary>
    [Theory]
    [InlineData("job-4")]
    [InlineData("job-4/say")]
    public void Explain_says_why_a_session_was_given_up(string name)
    {
        RunKind("""
            kind: serving
            duration: 30min
            models: [{ name: m, architecture: Llama-3.1-8B }]
            instances: [{ name: gpu, model: m, accelerator: H100 }]
            requests:
              - name: job
                deadline: 25s
                arrivals: { every: 1ms, count: 5, spread: 0 }
                steps:
                  - { name: plan, prompt: 1000, output: 20 }
                  - { name: db, after: plan, takes: 10s, capacity: 1 }
                  - { name: say, after: db, prompt: 1000, output: 20 }
            """);

        Explain(name).ShouldMatch(@"job-4 was given up at 25[.\d]* s: the deadline passed");
    }

    [Fact]
    public void A_team_without_its_cheapest_model_names_the_budget()
    {
        Save("team.csv", "task,tiny,large\n" + string.Concat(Enumerable.Range(1, 50).Select(n => $"{n},{n % 2},1\n")));
        Save("prices.csv", "model,price_per_answer\ntiny,0.001\nlarge,0.02\n");

        RunKind("""
            kind: serving
            duration: 1h
            outcomes: { table: team.csv, prices: prices.csv, budget: 0.003, every: 1s }
            faults: [{ at: 0s, crash: tiny, permanent: true }]
            """);

        Regex.Replace(_out.ToString(), @"\s+", " ")
            .ShouldContain("the budget has too little left), and the other models were down");
    }

    [Fact]
    [Trait("Category", "Long")]
    public void A_comparison_names_the_van_that_took_over_from_the_one_that_began()
    {
        string day = Save("day.yaml", Head + """
            depots: { hub: [0, 0], far: [-20km, 0km] }
            vehicles: [{ name: near, depot: hub, speed: 60km/h }, { name: spare, depot: far, speed: 60km/h }]
            requests: [{ name: a, pickup: { at: [30km, 0km] }, delivery: { at: [50km, 0km] } }]
            faults: [{ at: 45min, crash: near, permanent: true }]
            """);

        Call(Shipped.Catalog, "sweep", day, "--set", "depots.far[0]=-20km,29km", "--seeds", "1").ShouldBe(0, Said);

        _out.ToString().ShouldMatch(@"taken\s+over\s+by\s+spare");
    }

    /// <summary>At half speed the van is at both pickups at 08:20, and at both deliveries at 08:40.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public async Task An_order_is_late_once_whether_one_of_its_stops_is_late_or_both()
    {
        Run("""
            depots: { hub: [0, 0] }
            vehicles: [{ name: van, depot: hub, speed: 60km/h, shift: 08:00-18:00 }]
            traffic: [{ during: 08:00-10:00, factor: 0.5 }]
            requests:
              - { name: a, pickup: { at: [10km, 0km], window: 08:00-08:12 }, delivery: { at: [20km, 0km] } }
              - name: b
                pickup: { at: [10km, 0km], window: 08:00-08:12 }
                delivery: { at: [20km, 0km], window: 08:00-08:25 }
            """);

        await ShouldCountAsync(2);
    }

    private void Serve(int requests, string limits)
    {
        Save("q.csv", "TIMESTAMP,ContextTokens,GeneratedTokens\n"
            + string.Concat(Enumerable.Repeat("1.0,4000,100\n", requests)));
        RunKind($$"""
            kind: serving
            duration: 1h
            models: [{ name: chat, architecture: Llama-3.1-8B }]
            instances: [{ name: g, model: chat, accelerator: A100 }]
            requests: [{ name: q, trace: { file: q.csv }, {{limits}} }]
            """);
    }

    private void RunKind(string sections) =>
        Do("run", Save("some.yaml", "taskswarm: 1\nname: some\n" + sections), "--host", "sequential");

    private string Explain(string task)
    {
        int start = _out.ToString().Length;
        Do("explain", "last", task);
        return _out.ToString()[start..].Split("\nHistory of ")[0];
    }

    private async Task ShouldCountAsync(int late)
    {
        await using RunStore store =
            await RunStore.OpenAsync(StoreAddress.Parse("sqlite:" + PathOf("runs.db")), new StoreOptions());
        var archive = new RunArchive(store, Shipped.Loader, new RunService(Serilog.Core.Logger.None));
        string id = (await archive.FindAsync("last")).Record.Id;
        using var playback = new RunPlayback(archive, id);
        var page = new PlaybackReader(await playback.ReadAsync(new PlaybackLimits()));
        FinalOutcome start = await new RunOutcomes(archive).OfAsync(id, CancellationToken.None);

        Regex.IsMatch(_out.ToString(), $" {late} (order|job|request){(late == 1 ? "" : "s")} late")
            .ShouldBe(late > 0);
        start.Figures.Single(figure => figure.Role == "late").Value.ShouldBe(late);
        page.Column<uint>(page.Header.Figures.Single(figure => figure.Role == "late").Values)[^1].ShouldBe((uint)late);
        page.Column<float>("task.late").Count(seconds => seconds > 0).ShouldBe(late);
    }
}
