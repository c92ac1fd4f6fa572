using Shouldly;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Tests.AllKinds;
using TaskSwarm.Tests.Kernel.Runs;
using Xunit;
using static System.FormattableString;

namespace TaskSwarm.Tests.Crews;

/// <summary>The contract net of a crew under streams of short tasks, on unequal links, and with equal bids.</summary>
public sealed class CrewLoadTests
{
    private const string Head = "taskswarm: 1\nkind: workflow\nname: load\nduration: 1h\n";
    private const string Response = "jobs.response.seconds.mean";

    private const string EdgeOrCloud = """
        network: { latency: 2ms, links: [{ from: "*", to: cloud, latency: 150ms }] }
        units: [{ name: phone }, { name: edge, speed: 5 }, { name: cloud, speed: 10 }]
        tasks:
          - { name: grab, work: 0.01, only: [phone] }
          - { name: infer, work: WORK, inputs: [{ from: grab, bytes: 200kB }] }
          - { name: show, work: 0.01, only: [phone], after: [infer] }
        """;

    /// <summary>Four tasks arrive in each round trip of 20 ms, at half the capacity. Each takes its 100 ms, and 30 ms
    /// for call, bid and award.</summary>
    [Theory]
    [Trait("Category", "Long")]
    [InlineData("{ name: u, count: 40 }")]
    [InlineData("{ name: u, count: 2, cores: 20 }")]
    [InlineData("{ name: u, cores: 40 }")]
    [InlineData("{ name: u, count: 120 }")]
    public void Calls_keep_up_with_several_tasks_in_a_round_trip(string units) =>
        Stream(units, work: 0.1, every: 0.005).Metrics.Values[Response].ShouldBe(0.13, tolerance: 0.005);

    /// <summary>A third task at the front of a unit's queue delays only the last of the others. Six cores do six
    /// tasks of a second in that second, after call, bid and award.</summary>
    [Fact]
    public void A_bid_counts_the_delay_of_every_task_on_several_cores()
    {
        RunResult run = Run("units: [{ name: u, count: 3, cores: 2 }]", """
            jobs:
              templates: { query: { tasks: [{ name: scan, work: 1 }] } }
              phases: [{ name: day, for: 5s, arrivals: [{ job: query, at: [1s, 1s, 1s, 1s, 1s, 1s] }] }]
            """);

        run.Metrics.Values["jobs.response.seconds.max"].ShouldBe(1.03, tolerance: 0.021);
    }

    /// <summary>In the cloud it would end after 0.45 + 0.2 s, but its result would take 0.148 s more. On the edge it
    /// ends after 0.006 + 0.7 s.</summary>
    [Fact]
    public void A_bid_counts_the_way_back_to_the_next_task()
    {
        RunResult run = Run("""
            network: { latency: 2ms, links: [{ from: "*", to: cloud, latency: 150ms }] }
            units: [{ name: edge, speed: 2 }, { name: cloud, speed: 7 }]
            jobs:
              templates:
                frame: { tasks: [{ name: infer, work: 1.4 }, { name: show, work: 0.02, only: [edge], after: [infer] }] }
              phases: [{ name: day, for: 5s, arrivals: [{ job: frame, at: 1s }] }]
            """);

        run.Metrics.Values[Response].ShouldBe(0.006 + 0.7 + 0.01, tolerance: 1e-4);
    }

    /// <summary>Eight units have done 24 of 800 tasks of 10 s when one slows to a tenth. The rest takes 7,760 / 7.1 s,
    /// and a task more at most.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public void The_long_queue_of_a_slowed_unit_is_shared_out()
    {
        IEnumerable<string> tasks = Enumerable.Range(0, 800).Select(i => Invariant($"{{ name: t{i}, work: 10 }}"));

        RunResult run = Run(
            "units: [{ name: u, count: 8 }]", $"tasks: [{string.Join(", ", tasks)}]",
            "faults: [{ at: 40s, slow: u-1, factor: 0.1 }]");

        run.Metrics.Values["crew.makespan.seconds"].ShouldBeInRange(30 + (7760 / 7.1), 30 + (7760 / 7.1) + 100);
    }

    /// <summary>The fork comes while calls are pending; 120 units have a directory, which other strategies lack.
    /// </summary>
    [Theory]
    [Trait("Category", "Long")]
    [InlineData(10, "contract-net")]
    [InlineData(10, "spt")]
    [InlineData(120, "contract-net")]
    [InlineData(120, "spt")]
    public void A_fork_goes_on_in_the_middle_of_a_burst(int units, string strategy)
    {
        string tasks = string.Join(", ", Enumerable.Range(0, 3 * units).Select(
            i => Invariant($"{{ name: t{i}, work: 0.1, known: 1s, release: 1s }}")));
        Simulation With(string name) => TextRuns.Load(Invariant(
            $"{Head}allocation: {{ strategy: {name} }}\nunits: [{{ name: u, count: {units} }}]\ntasks: [{tasks}]"));
        var run = new RunCore(With("contract-net"), 1) { Recorder = new Snapshots.Chain() };
        var at = SimTime.FromSeconds(11.035);
        while (run.NextEvent < at && run.TryOpenWindow(out Window window))
        {
            SequentialHost.Step(run, window);
        }

        RunResult fork = SequentialHost.Run(run.Branch(With(strategy), 1, at));

        fork.Violations.ShouldBeEmpty();
        fork.Ledger.Done.ShouldBe(3 * units);
        if (strategy == "contract-net")
        {
            fork.Digest.ShouldBe(SequentialHost.Run(With(strategy)).Digest);
        }
    }

    /// <summary>Each task takes its 20 ms, and 3 ms for call, bid and award.</summary>
    [Theory]
    [Trait("Category", "Long")]
    [InlineData(1, "100ms")]
    [InlineData(1, "400ms")]
    [InlineData(100, "100ms")]
    public void Distant_units_do_not_delay_short_tasks(int count, string latency)
    {
        RunResult run = Stream(
            Invariant($"{{ name: far, count: {count} }}, {{ name: u, count: 12 }}"), work: 0.02, every: 0.005,
            $"network: {{ latency: 1ms, links: [{{ from: '*', to: 'far*', latency: {latency} }}] }}");

        run.Metrics.Values[Response].ShouldBe(0.023, tolerance: 0.0002);
    }

    /// <summary>It takes 0.5 s and three messages, where the others take 10 s.</summary>
    [Theory]
    [Trait("Category", "Long")]
    [InlineData(0.1)]
    [InlineData(0.4)]
    public void A_distant_unit_gets_the_tasks_that_it_ends_first(double latency)
    {
        RunResult run = Stream(
            "{ name: u, count: 12 }, { name: far, speed: 20, cores: 8 }", work: 10, every: 1,
            Invariant($"network: {{ latency: 1ms, links: [{{ from: '*', to: far, latency: {latency}s }}] }}"));

        run.Metrics.Values[Response].ShouldBe(0.5 + (3 * latency), tolerance: 0.02);
    }

    /// <summary>The way to the cloud and back takes 2 x 148 ms more than a near link.</summary>
    [Theory]
    [InlineData("contract-net", 0.5, 0.02 + 0.1)]
    [InlineData("heft", 0.5, 0.02 + 0.1)]
    [InlineData("mip", 0.5, 0.02 + 0.1)]
    [InlineData("contract-net", 5, 0.02 + 0.296 + 0.5)]
    [InlineData("heft", 5, 0.02 + 0.296 + 0.5)]
    public void Plans_and_the_optimum_count_the_latency_of_a_link(string strategy, double work, double makespan)
    {
        RunResult run = Run(
            EdgeOrCloud.Replace("WORK", Invariant($"{work}"), StringComparison.Ordinal),
            $"allocation: {{ strategy: {strategy} }}");

        run.Metrics.Values["crew.makespan.seconds"].ShouldBe(makespan, tolerance: 1e-5);
        run.Metrics.Values["optimum.objective"].ShouldBe(makespan, tolerance: 1e-5);
    }

    [Theory]
    [InlineData("contract-net", "{ name: other, price: 30 }, { name: right, price: 1 }")]
    [InlineData("contract-net", "{ name: other, skills: [cuda] }, { name: right }")]
    [InlineData("contract-net", "{ name: other, skills: [cuda] }, { name: right, count: 2, skills: [arm] }")]
    [InlineData("contract-net", "{ name: other, price: 2 }, { name: right, price: 1, skills: [cuda] }")]
    [InlineData("fifo", "{ name: other, price: 30 }, { name: right, price: 1 }")]
    [InlineData("fifo", "{ name: other, skills: [cuda] }, { name: right }")]
    public void Equal_bids_go_to_the_cheaper_unit_and_spare_the_scarce_skill(string strategy, string units)
    {
        RunResult run = Run(
            $"units: [{units}]", $"allocation: {{ strategy: {strategy} }}", "network: { jitter: 5ms }",
            "tasks: [{ name: first, work: 1800 }, { name: later, work: 1200, known: 35min, release: 35min }]");

        run.Ledger.Tasks.Select(task => run.AgentNames[task.Holder.Index])
            .ShouldAllBe(name => name.StartsWith("right", StringComparison.Ordinal));
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("{ latency: 10ms }", "network.latency")]
    [InlineData("{ latency: 1ms, links: [{ from: '*', to: 'u*', latency: 50ms }] }", "network.links")]
    [InlineData("{ bandwidth: 250kbit/s }", "network.bandwidth")]
    [InlineData("{ loss: 5% }", "allocation.replyWithin")]
    public void The_summary_names_what_delays_the_allocation(string network, string setting) =>
        AdviceOf(Stream("{ name: u, count: 8 }", work: 0.01, every: 0.1, $"network: {network}"))
            .ShouldHaveSingleItem().ShouldContain(setting);

    /// <summary>Half of the calls lose a message. A task needs its 50 ms and three messages of 0.5 ms.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public void Lost_bids_cost_round_trips_rather_than_a_long_timeout() =>
        Stream("{ name: u, count: 32 }", work: 0.05, every: 0.003, "network: { latency: 0.5ms, loss: 1% }")
            .Metrics.Values["tasks.response.seconds.mean"].ShouldBeLessThan(0.06);

    /// <summary>A lost bid gives one unit three of the six tasks, unless the re-auction hears all units.</summary>
    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(4)]
    public void A_reauction_asks_again_for_lost_answers(int seed) => Run(
        Invariant($"seed: {seed}"), "network: { loss: 20% }", "units: [{ name: u, count: 3 }]",
        $"tasks: [{string.Join(", ", "abcdef".Select(name => $"{{ name: {name}, work: 60 }}"))}]")
        .Metrics.Values["crew.makespan.seconds"].ShouldBe(120, tolerance: 1);

    [Fact]
    public void A_latency_of_seconds_needs_no_other_setting() =>
        Stream("{ name: u, count: 16 }", work: 5, every: 2.5, "network: { latency: 3s }")
            .Metrics.Values["negotiation.late"].ShouldBe(0);

    /// <summary>It begins after three messages of 10 ms.</summary>
    [Fact]
    public void A_burst_for_one_pool_does_not_delay_a_task_for_another()
    {
        IEnumerable<string> burst = Enumerable.Range(0, 60)
            .Select(t => $"{{ name: a{t}, work: 1, known: 1s, skills: [a], priority: 2 }}");

        RunResult run = Run(
            "units: [{ name: a, skills: [a] }, { name: b, skills: [b] }]",
            $"tasks: [{string.Join(", ", burst)}, {{ name: other, work: 1, known: 1s, skills: [b] }}]");

        run.Ledger.Tasks.Where(task => task.Name == "other").Select(task => (task.StartedAt - task.AnnouncedAt).Seconds)
            .ShouldBe([0.03]);
    }

    /// <summary>In the cloud, a task takes its 0.2 s and three messages of 0.1 s.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public void A_call_that_waits_for_a_distant_unit_does_not_hold_up_the_next() => Stream(
        "{ name: near, count: 2 }, { name: cloud, cores: 32 }", work: 0.2, every: 0.02,
        "network: { latency: 0.1ms, links: [{ from: '*', to: cloud, latency: 100ms }] }")
        .Metrics.Values["tasks.response.seconds.mean"].ShouldBeLessThan(0.505);

    [Fact]
    [Trait("Category", "Long")]
    public void The_summary_says_when_tasks_wait_for_their_allocation()
    {
        AdviceOf(Stream("{ name: u, count: 8 }", work: 0.01, every: 0.1)).ShouldHaveSingleItem().ShouldStartWith(
            "Tasks waited longer for their allocation than for an agent: 20 ms against 10 ms on average.");
        AdviceOf(Stream("{ name: u }", work: 0.2, every: 0.1)).ShouldBeEmpty();
        AdviceOf(Stream("{ name: u, count: 8 }", work: 5, every: 2)).ShouldBeEmpty();
    }

    private static IEnumerable<string> AdviceOf(RunResult run) =>
        run.Readers.OfType<IAdviceSource>().SelectMany(reader => reader.Advice);

    /// <summary>A hundred jobs of one task, at even intervals.</summary>
    private static RunResult Stream(string units, double work, double every, string more = "")
    {
        string times = string.Join(", ", Enumerable.Range(1, 100).Select(i => Invariant($"{i * every:0.####}s")));
        return Run($"units: [{units}]", more, Invariant($$"""
            jobs:
              templates: { query: { tasks: [{ name: scan, work: {{work}} }] } }
              phases: [{ name: day, for: 5min, arrivals: [{ job: query, at: [{{times}}] }] }]
            """));
    }

    private static RunResult Run(params string[] sections)
    {
        RunResult run = TextRuns.Run($"{Head}{string.Join('\n', sections)}\n");
        run.Ledger.Tasks.ShouldAllBe(task => task.State == TaskState.Done);
        return run;
    }
}
