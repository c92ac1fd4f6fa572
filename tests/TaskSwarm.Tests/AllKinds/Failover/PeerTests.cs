using Shouldly;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Logistics.Runs;
using TaskSwarm.Regret;
using TaskSwarm.Scenarios.Format;
using Xunit;

namespace TaskSwarm.Tests.AllKinds.Failover;

/// <summary>Three robots stand 100 m apart on a line, and drive at 1 m/s. Work begins at 10 s.</summary>
public sealed class PeerTests
{
    private const string OneEach = "{ name: t1, at: [10m, 0m], duration: 20s }, "
        + "{ name: t2, at: [110m, 0m], duration: 20s }, { name: t3, at: [210m, 0m], duration: 20s }";

    private const string Long = "{ name: t, at: [10m, 0m], duration: 300s }";

    private const string Parcel = "{ name: parcel, load: { kg: 10 }, delivery: { at: [6km, 0km] } }";

    public static TheoryData<string> Strategies => ["contract-net", "cbba", "sequential-auction", "pi", "cbaa"];

    /// <summary>In CBAA, a robot that holds a task bids for no other.</summary>
    public static TheoryData<string> WithPaths => ["contract-net", "cbba", "sequential-auction", "pi"];

    public static TheoryData<string> Kinds =>
        ["assignment", "formation-flight", "logistics", "manufacturing", "workflow"];

    [Theory]
    [MemberData(nameof(Strategies))]
    public void Each_robot_takes_the_task_beside_it(string strategy) =>
        Done(TextRuns.Run(Robots(strategy, OneEach))).ShouldBe(["t1 a 40", "t2 b 40", "t3 c 40"]);

    /// <summary>All three would bid least for the first task that they hear of, if they did not know their awards.
    /// </summary>
    [Theory]
    [MemberData(nameof(Strategies))]
    public void Six_tasks_without_a_place_are_shared_evenly(string strategy) => TextRuns.Run(Robots(
            strategy, string.Join(", ", Enumerable.Range(1, 6).Select(t => $"{{ name: t{t}, duration: 50s }}"))))
        .Metrics.Values["crew.makespan.seconds"].ShouldBe(100, tolerance: 0.1);

    [Theory]
    [MemberData(nameof(WithPaths))]
    public void An_urgent_task_goes_before_one_that_waits_for_its_release(string strategy) => TextRuns.Run(Robots(
            strategy, "{ name: later, only: [a], duration: 50s, release: 300s }, "
            + "{ name: urgent, only: [a], duration: 20s, known: 100s, release: 100s, deadline: 150s }"))
        .Ledger.Done.ShouldBe(2);

    /// <summary>b misses a for 3 to 4 s, drives 90 m, and works for 300 s.</summary>
    [Theory]
    [Trait("Category", "Long")]
    [MemberData(nameof(Strategies))]
    public void The_task_of_a_lost_initiator_and_holder_is_taken_up_by_the_next(string strategy)
    {
        RunResult run = TextRuns.Run(Robots(strategy, Long, "faults: [{ at: 100s, crash: a, permanent: true }]"));

        TaskRecord task = run.Ledger.Tasks.ShouldHaveSingleItem();
        run.AgentNames[task.Holder.Index].ShouldBe("b");
        task.EndedAt.Seconds.ShouldBeInRange(493, 495);
        (run.Metrics.Values["failures.detected"], run.Metrics.Values["failures.recovered"]).ShouldBe((1, 1));
    }

    [Theory]
    [MemberData(nameof(Strategies))]
    public void A_task_is_lost_with_the_only_peer_that_has_learnt_of_it(string strategy) => TextRuns.Run(Robots(
            strategy, "{ name: t, at: [10m, 0m], duration: 5s, known: 50s }",
            "faults: [{ at: 1s, silence: a }, { at: 61s, crash: a, permanent: true }]"))
        .Ledger.Tasks.ShouldHaveSingleItem().Reason.ShouldBe("only a knew of it, and was lost");

    /// <summary>b sets out at about 104 s and is told at 130 s that a has begun long ago.</summary>
    [Theory]
    [Trait("Category", "Long")]
    [MemberData(nameof(Strategies))]
    public void After_a_cut_the_holder_that_has_begun_keeps_the_task(string strategy)
    {
        RunResult run = TextRuns.Run(Robots(strategy, Long, "faults: [{ at: 100s, cut: { between: [a] }, for: 30s }]"));

        Done(run).ShouldBe(["t a 320"]);
        run.Metrics.Values.GetValueOrDefault("tasks.redundant").ShouldBe(0);
    }

    /// <summary>The later task keeps the run going until b has done the first as well.</summary>
    [Fact]
    public void Work_on_both_sides_of_a_lasting_cut_is_done_once_and_counted_twice()
    {
        RunResult run = TextRuns.Run(Robots(
            "contract-net",
            "{ name: t, at: [10m, 0m], duration: 300s, cost: 7 }, { name: u, duration: 10s, cost: 1, known: 600s }",
            "faults: [{ at: 100s, cut: { between: [a] } }]"));

        (run.Ledger.Done, run.Metrics.Values["tasks.redundant"], run.Metrics.Values["crew.cost"]).ShouldBe((2, 1, 15));
    }

    /// <summary>c has the skill too, but a learns of the task, and is 80 m from it where c is 120 m away. Its lie makes
    /// it the dearer one, which c can only find out through b.</summary>
    [Fact]
    public void Cbba_agrees_over_two_hops_where_a_call_reaches_one()
    {
        string WinnerBy(string strategy) => Done(TextRuns.Run(Robots(
                strategy, "{ name: t, at: [80m, 0m], duration: 10s, skills: [weld] }",
                "network: { range: 120m }\nfaults: [{ at: 0s, lie: a, factor: 2 }]")))
            .ShouldHaveSingleItem();

        WinnerBy("contract-net").ShouldBe("t a 100");
        WinnerBy("cbba").ShouldBe("t c 140");
    }

    /// <summary>a drives out of range, to a task that takes until 420 s.</summary>
    [Theory]
    [Trait("Category", "Long")]
    [MemberData(nameof(Strategies))]
    public void A_peer_that_is_out_of_range_keeps_its_task_for_as_long_as_it_has_promised(string strategy) =>
        TextRuns.Run(Robots(strategy, "{ name: t, at: [-110m, 0m], duration: 300s }", "network: { range: 120m }"))
            .Ledger.Tasks.ShouldHaveSingleItem().Attempts.ShouldBe(1);

    /// <summary>a is alone when it learns of both tasks, and hears b again at 20 s.</summary>
    [Fact]
    public void A_busy_peer_passes_a_task_on_to_an_idle_one() => Done(TextRuns.Run(Robots(
            "contract-net", Long + ", { name: u, at: [20m, 0m], duration: 100s }",
            "faults: [{ at: 0s, cut: { between: [a] }, for: 20s }]")))
        .Select(task => task[..3]).ShouldBe(["t a", "u b"]);

    /// <summary>Each has two tasks of 50 s. a needs 410 s for its first, and keeps no other.</summary>
    [Fact]
    public void A_slowed_peer_passes_tasks_on_to_another() => TextRuns.Run(Robots(
            "contract-net", string.Join(", ", Enumerable.Range(1, 6).Select(t => $"{{ name: t{t}, duration: 50s }}")),
            "faults: [{ at: 20s, slow: a, factor: 0.1 }]"))
        .Metrics.Values["crew.makespan.seconds"].ShouldBe(410, tolerance: 0.1);

    /// <summary>c is nearest, but cut off from the only one that lifts. Its heartbeat at 100 s is the first that is
    /// heard, and b then has 200 m to go.</summary>
    [Fact]
    public void A_task_for_which_its_finder_has_no_team_reaches_others_only_when_the_cut_ends() => TextRuns.Run(Robots(
            "contract-net", "{ name: frame, at: [300m, 0m], duration: 30s, team: true, skills: [weld, lift] }",
            "faults: [{ at: 0s, cut: { between: [c] }, for: 99.5s }]"))
        .Ledger.Tasks.ShouldHaveSingleItem().EndedAt.Seconds.ShouldBeInRange(330, 332);

    [Fact]
    public void A_return_that_is_fetched_from_a_lost_van_is_not_done_twice()
    {
        RunResult run = TextRuns.Run(Vans(
            "contract-net", 2, "{ name: crate, load: { kg: 10 }, pickup: { at: [6km, 0km] } }",
            "faults: [{ at: 15min, crash: van-1, permanent: true }]"));

        IReadOnlyDictionary<string, double> metrics = run.Metrics.Values;
        (run.Ledger.Done, metrics["stops.served"], metrics["tasks.redundant"]).ShouldBe((1, 2, 0));
    }

    /// <summary>The team meets at 110 s, when a and c have come to b's place.</summary>
    [Fact]
    public void Peers_form_a_team_and_keep_to_precedence() => Done(TextRuns.Run(Robots(
            "contract-net",
            "{ name: frame, at: [100m, 0m], duration: 30s, team: true, skills: [weld, lift] }, "
            + "{ name: paint, at: [100m, 0m], duration: 20s, skills: [lift], after: [frame] }")))
        .ShouldBe(["frame a 140", "paint b 160"]);

    /// <summary>a and b would begin at 110 s. a is missed at 54 s, and c then comes 100 m.</summary>
    [Theory]
    [InlineData("a", "frame b 184")]
    [InlineData("c", "frame a 140")]
    public void A_team_is_formed_anew_when_one_of_it_is_lost(string lost, string done) => Done(TextRuns.Run(Robots(
            "contract-net", "{ name: frame, at: [100m, 0m], duration: 30s, team: true, skills: [weld, lift] }",
            $"faults: [{{ at: 50.5s, crash: {lost}, permanent: true }}]")))
        .ShouldBe([done]);

    /// <summary>a and b begin at 110 s, and again for 300 s soon after b is back at 170 s.</summary>
    [Fact]
    public void A_leader_does_not_work_on_with_a_lost_member() => TextRuns.Run(Robots(
            "contract-net", "{ name: frame, at: [100m, 0m], duration: 300s, team: true, skills: [weld, lift] }",
            "faults: [{ at: 150s, crash: b, repair: 20s }]"))
        .Metrics.Values["crew.makespan.seconds"].ShouldBeInRange(460, 500);

    [Theory]
    [MemberData(nameof(Strategies))]
    public void What_nobody_can_do_fails_with_all_that_needs_it_and_the_run_ends(string strategy)
    {
        RunResult run = TextRuns.Run(Robots(
            strategy,
            "{ name: far, at: [900m, 0m], duration: 10s, latestStart: 60s }, "
            + "{ name: next, duration: 1s, after: [far] }"));

        run.Ledger.Tasks.Select(task => task.Reason)
            .ShouldBe(["nobody made a bid (3 refused: too late)", "far was not done"]);
        run.SimulatedTime.Seconds.ShouldBeLessThan(5);
    }

    /// <summary>van-1 leaves at 1 min and stops after 305 s. van-2 drives there and on to the customer, 6 km in all,
    /// and 6 km back.</summary>
    [Theory]
    [MemberData(nameof(Strategies))]
    public void A_load_is_fetched_from_where_its_van_was_lost(string strategy)
    {
        Simulation simulation = TextRuns.Load(Vans(
            strategy, 2, Parcel, "faults: [{ at: 365s, crash: van-1, permanent: true }]"));
        var stops = new StopLog();

        RunResult run = SequentialHost.Run(
            simulation with { CreateReaders = () => [.. simulation.CreateReaders(), stops] });

        stops.Metres.ShouldBe([3050, 6000]);
        run.Metrics.Values["distance.km"].ShouldBe(3.05 + 12, tolerance: 0.01);
    }

    [Theory]
    [MemberData(nameof(Strategies))]
    public void A_load_in_a_van_that_is_only_cut_off_is_not_loaded_again(string strategy) =>
        TextRuns.Run(Vans(strategy, 2, Parcel, "faults: [{ at: 30s, cut: { between: [van-1] } }]"))
            .Metrics.Values["stops.served"].ShouldBe(1);

    /// <summary>The two customers are 80 min apart, and the van is still in its depot when the second orders.</summary>
    [Theory]
    [Trait("Category", "Long")]
    [MemberData(nameof(WithPaths))]
    public void A_request_gives_way_to_a_more_important_one_that_comes_later(string strategy) => Done(TextRuns.Run(Vans(
            strategy, 1,
            "{ name: plain, load: { kg: 1 }, delivery: { at: [24km, 0km], window: [60min, 70min] } }, { name: express, "
            + "priority: high, release: 5min, load: { kg: 1 }, delivery: { at: [-24km, 0km], window: [1h, 70min] } }",
            "lateService: false")))
        .ShouldHaveSingleItem().ShouldStartWith("express");

    /// <summary>At 60 s a is 50 m from the task, and b, which has taken it up, 200 m.</summary>
    [Theory]
    [Trait("Category", "Long")]
    [MemberData(nameof(Strategies))]
    public void After_a_cut_the_nearer_of_two_on_their_way_keeps_the_task(string strategy) => Done(TextRuns.Run(
            Robots(
                strategy, "{ name: t, at: [-100m, 0m], duration: 10s }",
                "faults: [{ at: 50s, cut: { between: [a] }, for: 10s }]")))
        .ShouldBe(["t a 120"]);

    [Theory]
    [Trait("Category", "Long")]
    [MemberData(nameof(Strategies))]
    public void Drones_search_beyond_the_range_of_any_station_and_land(string strategy)
    {
        RunResult run = TextRuns.Run($$"""
            taskswarm: 1
            kind: formation-flight
            name: far
            duration: 10min
            network: { range: 150m }
            allocation: { initiator: peers, strategy: {{strategy}} }
            drones: { count: 2 }
            control: { tick: 100ms }
            search:
              { area: [[200, 0], [280, 0], [280, 60], [200, 60]], swath: 20m, height: 20m, targets: [[240, 30]],
                call: 1, sensors: [{ name: camera, detection: 100% }] }
            """);

        IReadOnlyDictionary<string, double> metrics = run.Metrics.Values;
        (metrics["search.coverage"], metrics["search.targets.found"], metrics["drones.landed"]).ShouldBe((1, 1, 2));
        run.Readers.OfType<ITroubleSource>().SelectMany(reader => reader.Troubles).ShouldBeEmpty();
    }

    [Theory]
    [InlineData("allocation.strategy=mip", "mip needs a centre")]
    [InlineData("tasks=[{ name: t, duration: 1s, team: true, skills: [weld, lift] }]", "form teams only with")]
    public void What_peers_cannot_do_is_refused_with_the_reason(string setting, string reason) => Shipped.Loader
        .LoadText("some.yaml", Robots("cbba", Long), new ScenarioOverrides { Set = [setting] })
        .Problems.ShouldHaveSingleItem().ToString().ShouldContain(reason);

    [Theory]
    [InlineData("formation-flight/v-formation", "not in formations alone")]
    [InlineData("traffic/crossing", "no form without a centre")]
    [InlineData("workflow/map-reduce-stragglers", "only a dispatcher does")]
    public void Scenarios_that_need_a_centre_refuse_peers_with_the_reason(string name, string reason) =>
        Load(name, "allocation.initiator=peers").Problems.ShouldHaveSingleItem().ToString().ShouldContain(reason);

    /// <summary>One repair is over before the dispatcher is lost, and twelve are in the valley with the journal.
    /// The other valley holds two, whose results only a leader of its own gets.</summary>
    [Theory]
    [Trait("Category", "Long")]
    [InlineData(1, "allocation.initiator=centre", "supervision.succession=none")]
    [InlineData(12, "allocation.initiator=centre", "supervision.succession=ideal")]
    [InlineData(14, "allocation.initiator=centre")]
    [InlineData(24)]
    public void Tasks_done_in_two_valleys_depend_on_the_kind_of_initiator(int done, params string[] set) =>
        SequentialHost.Run(Load("assignment/two-valleys", set).Simulation!).Ledger.Done.ShouldBe(done);

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("contract-net", 0.07)]
    [InlineData("contract-net", 104)]
    [InlineData("cbba", 0.07)]
    [InlineData("cbba", 104)]
    public void A_snapshot_or_a_fork_in_other_regions_goes_on_to_the_same_digest(string strategy, double seconds)
    {
        Simulation simulation = TextRuns.Load(Robots(
            strategy, $"{OneEach}, {Long}",
            "network: { jitter: 5ms, loss: 20% }\nfaults: [{ at: 100s, crash: a, repair: 50s }]"));
        RunCore run = Until(simulation, seconds);

        var state = new StateWriter();
        run.Capture(state);
        string digest = SequentialHost.Run(simulation).Digest;
        SequentialHost.Run(RunCore.Restore(simulation, 4, new StateReader(state.ToArray()))).Digest.ShouldBe(digest);
        SequentialHost.Run(run.Branch(simulation, 3, run.Now)).Digest.ShouldBe(digest);
    }

    [Theory]
    [InlineData("contract-net", "cbba")]
    [InlineData("cbba", "contract-net")]
    public void A_fork_can_add_a_task_and_change_the_strategy(string before, string after)
    {
        RunCore run = Until(TextRuns.Load(Robots(before, OneEach)), seconds: 0.07);
        Simulation changed = TextRuns.Load(Robots(after, OneEach + ", { name: t4, duration: 5s, known: 100s }"));

        RunResult fork = SequentialHost.Run(run.Branch(changed, 1, run.Now));

        (fork.Ledger.Done, fork.Violations.Count).ShouldBe((4, 0));
    }

    /// <summary>A part of the benchmark <c>survival</c>.</summary>
    [Theory]
    [Trait("Category", "Long")]
    [MemberData(nameof(Kinds))]
    public void Each_kind_does_its_tasks_without_a_peer_and_with_a_quarter_of_the_messages_lost(string name)
    {
        RegretKind kind = RegretKind.All.Single(kind => kind.Name == name);
        foreach (string strategy in (string[])["allocation.strategy=contract-net", "allocation.strategy=cbba"])
        {
            Survival survival = Enumerable.Range(1, 12)
                .Select(seed => Survival.Of(kind, seed, "allocation.initiator=peers", strategy))
                .OfType<Survival>().First();

            survival.WithoutWorkers(instants: 1, each: 1).Append(survival.WithLoss())
                .ShouldAllBe(ordeal => ordeal.Done >= Survival.Enough, strategy);
        }
    }

    private static ScenarioResult Load(string name, params string[] set) =>
        Shipped.Loader.LoadFile(WorkingCopy.PathOf($"scenarios/{name}.yaml"), new ScenarioOverrides { Set = set });

    private static RunCore Until(Simulation simulation, double seconds)
    {
        var run = new RunCore(simulation, regions: 2);
        while (run.Now < SimTime.FromSeconds(seconds) && run.TryOpenWindow(out Window window))
        {
            SequentialHost.Step(run, window);
        }

        return run;
    }

    /// <returns>Each task, who has done it, and in which second.</returns>
    private static string[] Done(RunResult run) =>
    [
        .. run.Ledger.Tasks.Where(task => task.State == TaskState.Done)
            .Select(task => $"{task.Name} {run.AgentNames[task.Holder.Index]} {(long)task.EndedAt.Seconds}"),
    ];

    private static string Robots(string strategy, string tasks, string sections = "") => $$"""
        taskswarm: 1
        kind: assignment
        name: robots
        duration: 1h
        planning: 10s
        allocation: { initiator: peers, strategy: {{strategy}}, heartbeat: 1s }
        agents:
          - { name: a, at: [0m, 0m], speed: 1, skills: [weld] }
          - { name: b, at: [100m, 0m], speed: 1, skills: [lift] }
          - { name: c, at: [200m, 0m], speed: 1, skills: [weld] }
        tasks: [{{tasks}}]
        {{sections}}
        """;

    private static string Vans(string strategy, int count, string requests, string sections) => $$"""
        taskswarm: 1
        kind: logistics
        name: vans
        duration: 3h
        allocation: { initiator: peers, strategy: {{strategy}}, heartbeat: 10s }
        planning: 1min
        depots: { hub: [0m, 0m] }
        vehicles: [{ name: van, count: {{count}}, depot: hub, speed: 36km/h, capacity: { kg: 100 }, costPerKm: 1 }]
        requests: [{{requests}}]
        {{sections}}
        """;

    /// <summary>How far east of the hub each stop is.</summary>
    private sealed class StopLog : IRunReader
    {
        public List<double> Metres { get; } = [];

        public void OnEvent(in EventRecord record)
        {
            if (record.Event is StopServed stop)
            {
                Metres.Add(Math.Round(stop.At.X));
            }
        }
    }
}
