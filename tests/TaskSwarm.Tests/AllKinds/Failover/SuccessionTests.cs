using Shouldly;
using TaskSwarm.Experiments.Stress;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Regret;
using TaskSwarm.Scenarios.Format;
using Xunit;

namespace TaskSwarm.Tests.AllKinds.Failover;

/// <summary>Three robots get a task every 100 s. With a heartbeat of 10 s, a leader is missed for 30 s before the
/// ideal supervisor names a successor; see <see cref="ElectionTests"/> for the default.</summary>
public sealed class SuccessionTests
{
    private const string Lost = "{ at: 250s, crash: dispatcher, permanent: true }";

    public static TheoryData<string> Kinds => [.. RegretKind.WithLeader.Select(kind => kind.Name)];

    [Fact]
    public void The_first_member_takes_over_from_a_lost_dispatcher_and_all_tasks_are_done()
    {
        (RunResult run, string[] terms) = Run(Lost);

        terms.ShouldBe(["2 a 280"]);
        run.Ledger.Done.ShouldBe(6);
        run.Metrics.Values["failures.recovery.seconds.mean"].ShouldBe(30);
    }

    [Fact]
    public void Without_succession_the_tasks_that_were_never_announced_still_count()
    {
        (RunResult run, string[] terms) = Run(Lost, "supervision: { succession: none }");

        terms.ShouldBeEmpty();
        run.EndReason.ShouldEndWith("dispatcher was lost, and nobody took over");
        run.Metrics.Values["tasks.success.rate"].ShouldBe(2 / 6.0);
        run.Ledger.Undone(isOver: true).Select(undone => (undone.Key, undone.Count()))
            .ShouldBe([("never announced", 4)]);
    }

    [Fact]
    public void Tasks_that_are_released_after_the_end_are_named_as_such() =>
        TextRuns.Run(Scenario("").Replace("duration: 1h", "duration: 450s", StringComparison.Ordinal))
            .Ledger.Undone(isOver: true).Select(undone => (undone.Key, undone.Count()))
            .ShouldBe([("released after the end of the run", 2)]);

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("supervision: { standby: [c, b] }", "2 c 280")]
    [InlineData("squads: [{ name: office, agents: [dispatcher, b] }]", "2 b 280")]
    [InlineData("squads: [{ name: office, agents: [dispatcher, b], supervision: { standby: c } }]", "2 c 280")]
    public void A_standby_comes_first_and_then_the_squad(string section, string term) =>
        Run(Lost, section).Terms.ShouldBe([term]);

    [Fact]
    public void A_leader_that_is_stopped_with_its_squad_is_succeeded_from_another() => Run(
        "{ at: 250s, crash: a }",
        "squads: [{ name: office, agents: [dispatcher, a], supervision: { policy: escalate }, "
        + "onEscalation: { policy: stop } }]").Terms.ShouldBe(["2 b 280"]);

    [Theory]
    [InlineData("50min", 0)]
    [InlineData("90min", 1)]
    public void An_open_job_is_late_only_once_it_is_due(string duration, int late) => TextRuns.Run($$"""
        taskswarm: 1
        kind: manufacturing
        name: open
        duration: {{duration}}
        machines: [{ name: saw }]
        jobs: [{ name: door, due: 1h, operations: [{ on: saw, takes: 2h }] }]
        """).Metrics.Values["jobs.late"].ShouldBe(late);

    [Fact]
    public void A_standby_that_is_down_is_passed_over() =>
        Run(Lost + ", { at: 270s, crash: c, repair: 60s }", "supervision: { standby: [c, b] }").Terms
            .ShouldBe(["2 b 280"]);

    [Fact]
    public void A_leader_that_is_back_before_it_is_missed_keeps_its_role() =>
        Run("{ at: 250s, crash: dispatcher, repair: 30s }").Terms.ShouldBeEmpty();

    [Fact]
    public void A_leader_that_is_back_later_stays_out_until_its_successor_fails()
    {
        (RunResult run, string[] terms) =
            Run("{ at: 250s, crash: dispatcher, repair: 60s }, { at: 450s, crash: a, repair: 100s }");

        terms.ShouldBe(["2 a 280", "3 dispatcher 480"]);
        run.Ledger.Done.ShouldBe(6);
    }

    [Fact]
    public void A_role_waits_while_all_are_down_and_ends_with_the_last_agent()
    {
        (RunResult run, string[] terms) = Run(
            Lost + ", { at: 250s, crash: [a, b], permanent: true }, { at: 250s, crash: c, repair: 70s },"
            + " { at: 450s, crash: c, permanent: true }");

        terms.ShouldBe(["2 c 340"]);
        run.Ledger.Done.ShouldBe(4);
        run.Metrics.Values["failures.agents.stopped"].ShouldBe(4);
    }

    [Theory]
    [InlineData("{ at: 250s, cut: { between: [dispatcher] } }", "a")]
    [InlineData("{ at: 250s, silence: dispatcher }", "a")]
    [InlineData("{ at: 250s, partition: [[dispatcher, a], [b, c]] }", "b")]
    public void The_role_moves_to_the_majority_that_its_holder_no_longer_reaches(string fault, string holder)
    {
        (RunResult run, string[] terms) = Run(fault);

        terms.ShouldBe([$"2 {holder} 280"]);
        run.Metrics.Values["failures.detection.seconds.mean"].ShouldBe(30, tolerance: 0.1);
        run.Ledger.Done.ShouldBe(6);
    }

    [Theory]
    [InlineData("{ at: 250s, partition: [[dispatcher, a, b], [c]] }")]
    [InlineData("{ at: 250s, partition: [[dispatcher, a], [b], [c]] }")]
    [InlineData("{ at: 250s, cut: { between: [dispatcher] }, for: 25s }")]
    public void A_leader_keeps_its_role_unless_another_side_has_a_lasting_majority(string fault) =>
        Run(fault).Terms.ShouldBeEmpty();

    /// <summary>From 350 s on the role is cut off with its holder, and moves on 30 s later.</summary>
    [Fact]
    public void A_successor_leads_over_its_own_links() =>
        Run(Lost + ", { at: 350s, cut: { between: [a] } }").Terms.ShouldBe(["2 a 280", "3 b 380"]);

    [Theory]
    [Trait("Category", "Long")]
    [InlineData(260)]
    [InlineData(290)]
    [InlineData(370)]
    public void A_snapshot_or_a_fork_in_other_regions_goes_on_to_the_same_digest(int seconds)
    {
        Simulation simulation = TextRuns.Load(Scenario(
            Lost + ", { at: 350s, cut: { between: [a] } }",
            "network: { latency: 10ms, jitter: 5ms, loss: 20% }\nsupervision: { succession: ideal }"));
        var run = new RunCore(simulation, regions: 2);
        while (run.Now < SimTime.FromSeconds(seconds) && run.TryOpenWindow(out Window window))
        {
            SequentialHost.Step(run, window);
        }

        var state = new StateWriter();
        run.Capture(state);
        string digest = SequentialHost.Run(simulation).Digest;
        SequentialHost.Run(RunCore.Restore(simulation, 4, new StateReader(state.ToArray()))).Digest.ShouldBe(digest);
        SequentialHost.Run(run.Branch(simulation, 3, run.Now)).Digest.ShouldBe(digest);
    }

    /// <summary>One robot has both tasks, and could begin the second at 110 s, long after its lease has ended. Without
    /// succession it cannot tell the crash from a cut, gives the task up, and gets it again at 420 s + 30 s to 40 s.
    /// </summary>
    [Theory]
    [InlineData("election", 200, 201)]
    [InlineData("ideal", 200, 201)]
    [InlineData("none", 540, 551)]
    public void Agents_go_on_with_what_they_hold_if_a_successor_will_confirm_it(string rule, int least, int most) =>
        TextRuns.Run($$"""
            taskswarm: 1
            kind: assignment
            name: queue
            duration: 1h
            allocation: { heartbeat: 10s }
            supervision: { succession: {{rule}} }
            agents: [{ name: a }]
            tasks: [{ name: t1, duration: 100s }, { name: t2, duration: 100s }]
            faults: [{ at: 20s, crash: dispatcher, repair: 400s }]
            """).Metrics.Values["tasks.makespan.seconds"].ShouldBeInRange(least, most);

    /// <summary>The plan gives the fast unit a task each second, so a lease of 3 s always runs. It is lost after ten
    /// and missed within two leases and a heartbeat; the other twenty then take 2 s each.</summary>
    [Theory]
    [InlineData("")]
    [InlineData(", missedHeartbeats: 3")]
    [InlineData(", directory: { first: 2 }")]
    public void A_lost_agent_is_missed_although_it_keeps_getting_awards(string detector)
    {
        RunResult run = TextRuns.Run($$"""
            taskswarm: 1
            kind: workflow
            name: stream
            duration: 2min
            allocation: { strategy: heft, heartbeat: 1s{{detector}} }
            planning: 10s
            faults: [{ at: 20s, crash: fast, permanent: true }]
            units: [{ name: fast, speed: 100 }, { name: slow, speed: 1 }]
            tasks:

            """ + string.Concat(Enumerable.Range(0, 30).Select(
                task => $"  - {{ name: t{task}, work: 2, release: {task}s, known: {task}s }}\n")));

        run.Ledger.Done.ShouldBe(30);
        run.Metrics.Values["crew.makespan.seconds"].ShouldBeInRange(10 + 3 + 40, 10 + 7 + 40.1);
    }

    /// <summary>Requests come for 20 s. In the second case the models are back after 1 + 20 + 50 s, between two
    /// repeated calls, and an answer takes about a second.</summary>
    [Theory]
    [InlineData("cascade", "{ at: 10s, crash: dear, permanent: true }", "10min")]
    [InlineData("contract-net", "{ at: 1s, crash: [cheap, dear], repair: 20s }", "76s")]
    public void Requests_go_to_the_models_that_are_left_or_back(string strategy, string fault, string duration) =>
        TextRuns.Run($$"""
            taskswarm: 1
            kind: serving
            name: models
            duration: {{duration}}
            allocation: { strategy: {{strategy}} }
            faults: [{{fault}}]
            models:
              - { name: cheap, architecture: Llama-3.1-8B, price: { input: 1, output: 1 }, quality: { any: 0.5 } }
              - { name: dear, architecture: Llama-3.1-8B, price: { input: 9, output: 9 } }
            instances:
              - { name: cheap, model: cheap, accelerator: H100, loading: 50s }
              - { name: dear, model: dear, accelerator: H100, loading: 50s }
            requests: [{ name: q, arrivals: { every: 500ms, count: 40, prompt: 100, output: 100 } }]
            """).Ledger.Done.ShouldBe(40);

    [Fact]
    public void Jitter_that_makes_most_bids_late_is_named() => Shipped.Loader
        .LoadText(
            "late.yaml",
            Scenario("", "network: { latency: 10ms, jitter: 4s }")
                .Replace("heartbeat:", "replyWithin: 500ms, heartbeat:", StringComparison.Ordinal),
            new()).Notes
        .ShouldHaveSingleItem().ShouldEndWith("allocation.replyWithin; 8.02s would let all arrive");

    /// <summary>Each unit works for 100 s at 1 a second; the report of the first is cut off.</summary>
    [Fact]
    public void Work_that_is_done_on_both_sides_of_a_cut_counts_with_its_cost()
    {
        IReadOnlyDictionary<string, double> metrics = TextRuns.Run("""
            taskswarm: 1
            kind: workflow
            name: twice
            duration: 1h
            supervision: { succession: none }
            units: [{ name: u, count: 2, price: 1 }]
            tasks: [{ name: job, work: 100 }]
            faults: [{ at: 20s, cut: { between: [u-1] }, for: 200s }]
            """).Metrics.Values;

        (metrics["tasks.redundant"], metrics["crew.cost"]).ShouldBe((1, 200));
        metrics["crew.utilisation.min"].ShouldBe(metrics["crew.utilisation.max"], tolerance: 1e-9);
    }

    /// <summary>A call and its bid together take 1 s on average, and seven of eight miss the deadline of 500 ms.
    /// </summary>
    [Fact]
    public void A_task_is_not_given_up_because_the_bids_for_it_come_late() => TextRuns.Run(
        Scenario("", "network: { latency: 10ms, jitter: 1s }", tasks: 20)
            .Replace(", { name: b }, { name: c }", "", StringComparison.Ordinal)).Ledger.CountOf(TaskState.Failed)
        .ShouldBe(0);

    [Fact]
    public void The_other_router_takes_over_and_without_it_the_requests_still_count()
    {
        const string Routers = """
            taskswarm: 1
            kind: serving
            name: routers
            duration: 3min
            routing: { routers: 2 }
            models: [{ name: chat, architecture: Llama-3.1-8B }]
            instances: [{ name: g, count: 2, model: chat, accelerator: A100 }]
            requests: [{ name: q, arrivals: { every: 1s, count: 100, prompt: 500, output: 100 }, firstToken: 1s }]
            faults: [{ at: 20s, crash: router-1, permanent: true }]

            """;

        TextRuns.Run(Routers).Ledger.Done.ShouldBe(100);
        RunResult alone = TextRuns.Run(Routers + "supervision: { succession: none }");
        alone.Ledger.Count.ShouldBe(100);
        alone.Metrics.Values["requests.within.level.share"].ShouldBe(0.6, tolerance: 0.015);
    }

    /// <summary>The first van delivers behind the cut, and the second finds nothing where it was last heard.</summary>
    [Fact]
    public void A_request_for_which_two_vans_drive_is_served_once()
    {
        IReadOnlyDictionary<string, double> metrics = TextRuns.Run("""
            taskswarm: 1
            kind: logistics
            name: twice
            duration: 3h
            allocation: { heartbeat: 10s }
            planning: 1min
            depots: { hub: [0m, 0m] }
            vehicles: [{ name: van, count: 3, depot: hub, speed: 36km/h, capacity: { kg: 100 }, costPerKm: 1 }]
            requests: [{ name: parcel, load: { kg: 10 }, delivery: { at: [6km, 0km] } }]
            faults: [{ at: 5min, cut: { between: [van-1] } }]
            """).Metrics.Values;

        (metrics["requests.served"], metrics["tasks.redundant"], metrics["trips.in.vain"]).ShouldBe((1, 0, 1));
    }

    /// <summary>Without a fault the six rounds take 15 s; a round that is ignored would wait for an hour.</summary>
    [Theory]
    [Trait("Category", "Long")]
    [InlineData("permanent: true")]
    [InlineData("repair: 2s")]
    public void Training_goes_on_at_once_after_a_crash_of_the_server(string outage) => TextRuns.Run($$"""
        taskswarm: 1
        kind: model-collaboration
        name: phones
        duration: 10min
        data: { source: mnist-2000, split: identical }
        model: { hidden: [10] }
        members: [{ name: phone, count: 4, speed: 0.005 }]
        collaboration: { protocol: federated-averaging, rounds: 6, share: 100%, rate: 0.1 }
        faults: [{ at: 8s, crash: server, {{outage}} }]
        """).SimulatedTime.Seconds.ShouldBeLessThan(25);

    /// <summary>Three of 2,000 heartbeats in a row are lost about 30 times, twelve hardly ever.</summary>
    [Fact]
    public void The_default_detector_raises_far_fewer_false_alarms_than_a_fixed_count_on_a_bad_network()
    {
        static double FalseAlarms(string count) => TextRuns.Run(
            Scenario("", "network: { latency: 10ms, loss: 25% }")
                .Replace("heartbeat: 10s", "heartbeat: 1s" + count, StringComparison.Ordinal))
            .Metrics.Values["failures.false.alarms"];

        FalseAlarms(", missedHeartbeats: 3").ShouldBeGreaterThan(10);
        FalseAlarms("").ShouldBeLessThanOrEqualTo(1);
    }

    /// <summary>Honestly, each robot does four of the twelve tasks, in 200 s. The liar gets all, and is found out when
    /// it has done two; the ten others then take at most four turns more.</summary>
    [Fact]
    public void A_bidder_that_promises_a_hundred_times_its_pace_is_discounted_and_named()
    {
        RunResult run = TextRuns.Run(Scenario("{ at: 0s, lie: a, factor: 0.01 }", tasks: 0) + string.Concat(
            Enumerable.Range(1, 12).Select(task => $"  - {{ name: t{task}, duration: 50s }}\n")));

        run.Metrics.Values["crew.makespan.seconds"].ShouldBeInRange(200, 301);
        run.Readers.OfType<ITroubleSource>().SelectMany(reader => reader.Troubles)
            .ShouldBe(["a repeatedly promised 100 times its real speed, so its later bids were raised"]);
    }

    /// <summary>Three slots in each of two formations, and three landings.</summary>
    [Fact]
    public void A_flight_that_ends_in_its_first_leg_counts_the_tasks_of_all() => TextRuns.Run("""
        taskswarm: 1
        kind: formation-flight
        name: short
        duration: 2s
        drones: { count: 3 }
        formations: { line: { shape: line, spacing: 8m } }
        mission:
          at: [0, 0, 30]
          legs:
            - { formation: line, waypoints: [[100, 0, 30]] }
            - { formation: line, waypoints: [[100, 100, 30]] }
            - { land: home }
        """).Ledger.Count.ShouldBe(9);

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("{ at: 250s, crash: dispatcher, permanent: true }")]
    [InlineData("{ at: 250s, crash: a, permanent: true }")]
    [InlineData("{ at: 250s, cut: { between: [dispatcher, a] }, for: 200s }")]
    public void A_trial_that_is_forked_from_the_calm_run_is_the_run_with_its_trouble(string fault)
    {
        const string Network = "network: { jitter: 5ms, loss: 10% }";
        Simulation troubled = TextRuns.Load(Scenario(fault, Network));
        var past = new CalmPast(TextRuns.Load(Scenario("", Network)));
        past.Fork(troubled, SimTime.FromSeconds(120));

        RunCore fork = past.Fork(troubled, SimTime.FromSeconds(250));

        fork.Now.Seconds.ShouldBeGreaterThan(240);
        SequentialHost.Run(fork).Digest.ShouldBe(SequentialHost.Run(troubled).Digest);
    }

    /// <summary>A part of the benchmark <c>survival</c>.</summary>
    [Theory]
    [Trait("Category", "Long")]
    [MemberData(nameof(Kinds))]
    public void Each_kind_does_its_tasks_without_one_agent_and_with_a_quarter_of_the_messages_lost(string name)
    {
        string[] settings = name == "logistics" ? ["allocation.rule=central"] : [];

        OrdealsOf(name, seed: 4, settings).ShouldAllBe(ordeal => ordeal.Done >= Survival.Enough);
    }

    /// <summary>On one full day, chance decides whether the twentieth order fits, also without any trouble.</summary>
    [Fact]
    [Trait("Category", "Long")]
    [Trait("Category", "Exhaustive")]
    public void A_fleet_that_bids_does_its_orders_on_six_days_under_each_of_those_troubles()
    {
        Ordeal[][] days = [.. Enumerable.Range(1, 6).Select(seed => OrdealsOf("logistics", seed))];

        for (int trouble = 0; trouble < days[0].Length; trouble++)
        {
            Ordeal[] ordeals = [.. days.Select(day => day[trouble])];
            ((double)ordeals.Sum(ordeal => ordeal.Count) / ordeals.Sum(ordeal => ordeal.Possible))
                .ShouldBeGreaterThanOrEqualTo(Survival.Enough, ordeals[0].Trouble);
        }
    }

    private static Ordeal[] OrdealsOf(string kind, int seed, params string[] settings)
    {
        Survival survival = Survival.Of(RegretKind.All.Single(one => one.Name == kind), seed, settings)!;
        return
        [
            .. survival.WithoutLeader(instants: 1), .. survival.WithoutWorkers(instants: 1, each: 1),
            survival.WithLoss(),
        ];
    }

    private static string Scenario(string faults, string section = "", int tasks = 6) => $$"""
        taskswarm: 1
        kind: assignment
        name: robots
        duration: 1h
        allocation: { heartbeat: 10s }
        agents: [{ name: a }, { name: b }, { name: c }]
        faults: [{{faults}}]
        {{section}}
        tasks:

        """ + string.Concat(Enumerable.Range(1, tasks).Select(
            task => $"  - {{ name: t{task}, duration: 20s, known: {task}00s, release: {task}00s }}\n"));

    /// <returns>Each later term as its number, its holder, and the second in which it began.</returns>
    private static (RunResult Run, string[] Terms) Run(string faults, string section = "")
    {
        bool hasRule = section.Contains("succession", StringComparison.Ordinal);
        string[] ideal = hasRule ? [] : ["supervision.succession=ideal"];
        ScenarioResult loaded = Shipped.Loader.LoadText("some.yaml", Scenario(faults, section), new() { Set = ideal });
        var log = TermLog.Of(loaded.Simulation!, faults);
        return (log.Result, [.. log.Lines.Select(line => line.Split(' ')).Select(w => $"{w[^1]} {w[1]} {w[0]}")]);
    }
}
