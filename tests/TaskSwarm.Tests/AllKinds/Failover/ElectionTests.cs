using Shouldly;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using Xunit;

namespace TaskSwarm.Tests.AllKinds.Failover;

/// <summary>
/// The robots a, b and c send a heartbeat every 10 s. They ask for a leader whose last two answers are missing, three
/// times in 1.5 s, and then vote. They own the terms 2, 3 and 4, the dispatcher's machine 1 and 5, and so on in turn.
/// </summary>
public sealed class ElectionTests
{
    /// <summary>The last answered heartbeat is that of 240 s, so the robots ask at 270 s.</summary>
    private const string Lost = "{ at: 245s, crash: dispatcher, permanent: true }";

    /// <summary>A task of 20 s comes to the dispatcher's place every 100 s.</summary>
    private static readonly string Stream = Tasks(6, task => $"duration: 20s, known: {task}00s, release: {task}00s");

    /// <summary>Each robot gets two tasks of 100 s at the start, and begins at 10 s.</summary>
    private static readonly string Batch = Tasks(6, _ => "duration: 100s");

    [Fact]
    public void The_first_voter_is_elected_gets_the_journal_and_does_the_work_that_comes_later()
    {
        TermLog run = Run(Stream, Lost);

        run.Lines.ShouldBe(["271 a is elected for 2 by 3", "271 a has the journal in 2"]);
        run.Result.Ledger.Done.ShouldBe(6);
        run.Result.Metrics.Values["failures.recovery.seconds.mean"].ShouldBe(26.5, tolerance: 0.1);
    }

    [Theory]
    [InlineData("supervision: { standby: [c, b] }", "271 c has the journal in 2")]
    [InlineData("supervision: { succession: auto }", "271 a has the journal in 2")]
    [InlineData("squads: [{ name: office, agents: [dispatcher, b] }]", "271 b has the journal in 2")]
    public void A_standby_comes_first_and_then_the_squad(string section, string line) =>
        Run(Stream, Lost, section).Lines[^1].ShouldBe(line);

    /// <summary>The vote of a is awaited three times for 0.5 s.</summary>
    [Fact]
    public void A_voter_that_is_down_is_passed_over() =>
        Run(Stream, Lost + ", { at: 260s, crash: a, repair: 60s }").Lines
            .ShouldBe(["273 b is elected for 3 by 2", "273 b has the journal in 3"]);

    [Fact]
    public void A_leader_that_is_back_before_it_is_missed_keeps_its_role() =>
        Run(Stream, "{ at: 245s, crash: dispatcher, repair: 20s }").Lines.ShouldBeEmpty();

    [Fact]
    public void A_successor_that_fails_is_succeeded_in_turn()
    {
        TermLog run = Run(Stream, Lost + ", { at: 445s, crash: a, permanent: true }");

        run.Lines[^1].ShouldBe("473 b has the journal in 3");
        run.Result.Ledger.Done.ShouldBe(6);
        run.Result.Metrics.Values["failures.total"].ShouldBe(2);
        run.Result.Metrics.Values["failures.successions"].ShouldBe(2);
    }

    /// <summary>Two tasks are done before the cut; the other four arrive behind it.</summary>
    [Theory]
    [InlineData("{ at: 245s, cut: { between: dispatcher } }")]
    [InlineData("{ at: 245s, silence: dispatcher }")]
    [InlineData(Lost + ", { at: 245s, cut: { between: dispatcher } }")]
    public void Work_that_arrives_at_a_journal_out_of_reach_is_not_done(string faults)
    {
        TermLog run = Run(Stream, faults);

        run.Lines.ShouldContain("273 a leads its side in 2");
        run.Result.Ledger.Done.ShouldBe(2);
    }

    [Fact]
    public void A_journal_that_a_robot_keeps_is_not_cut_off_with_the_dispatcher()
    {
        TermLog run = Run(Stream, "{ at: 245s, cut: { between: dispatcher } }", "supervision: { journal: c }");

        run.Lines[^1].ShouldEndWith("a has the journal in 2");
        run.Result.Ledger.Done.ShouldBe(6);
    }

    [Fact]
    public void A_successor_that_is_cut_off_from_the_journal_loses_the_role_to_one_that_is_not()
    {
        TermLog run = Run(Stream, Lost + ", { at: 345s, cut: { between: a } }");

        run.Lines.Skip(2).Select(line => line[4..]).Order(StringComparer.Ordinal).ShouldBe(
        [
            "a is elected for 6 by 1", "a leads its side in 6", "b has the journal in 3", "b is elected for 3 by 2",
        ]);
        run.Result.Ledger.Done.ShouldBe(6);
    }

    /// <summary>The side of b and c does its four tasks by 210 s. Robot a does them again, until 610 s.</summary>
    [Fact]
    public void Each_side_of_a_partition_goes_on_and_work_done_twice_is_counted()
    {
        TermLog run = Run(Batch, "{ at: 15s, partition: [[dispatcher, a], [b, c]] }");

        run.Lines.ShouldBe(["43 b is elected for 3 by 2", "44 b leads its side in 3"]);
        run.Result.Ledger.Done.ShouldBe(6);
        run.Result.Metrics.Values["tasks.redundant"].ShouldBe(4);
        run.Result.Metrics.Values["tasks.makespan.seconds"].ShouldBe(200, tolerance: 0.1);
    }

    [Fact]
    public void After_a_partition_the_leader_with_the_journal_begins_a_later_term_and_learns_of_all_work()
    {
        TermLog run = Run(
            Batch + "  - { name: late, duration: 100s, known: 250s, release: 250s }",
            "{ at: 15s, cut: { between: dispatcher }, for: 300s }");

        run.Lines.Select(line => line[(line.IndexOf(' ', StringComparison.Ordinal) + 1)..])
            .ShouldBe(["a is elected for 2 by 3", "a leads its side in 2", "dispatcher leads on in 5"]);
        run.Result.EndReason.ShouldBe("every task is closed");
        run.Result.Metrics.Values["tasks.redundant"].ShouldBe(0);
    }

    [Fact]
    public void An_interim_leader_gets_the_journal_of_a_lost_dispatcher_when_the_cut_ends()
    {
        TermLog run = Run(Stream, Lost + ", { at: 245s, cut: { between: dispatcher }, for: 200s }");

        run.Lines[^1].ShouldBe("453 a has the journal in 2");
        run.Result.Ledger.Done.ShouldBe(6);
    }

    /// <summary>Robot c has told the interim leader of its two tasks before it crashes.</summary>
    [Fact]
    public void An_interim_leader_misses_a_lost_follower_and_awards_its_tasks_again()
    {
        RunResult run = Run(
            Batch, "{ at: 15s, cut: { between: dispatcher } }, { at: 80s, crash: c, permanent: true }").Result;

        run.Ledger.Done.ShouldBe(6);
        run.Metrics.Values["failures.detected"].ShouldBe(1);
        run.Metrics.Values["failures.recovered"].ShouldBe(1);
    }

    /// <summary>Robot c crashes before anybody on its side has heard of its two tasks.</summary>
    [Theory]
    [InlineData("", 4)]
    [InlineData(", knownTo: all", 6)]
    public void An_interim_leader_knows_only_the_tasks_that_it_is_told_of(string knowledge, int done) => Run(
        Batch, "{ at: 15s, cut: { between: dispatcher } }, { at: 20s, crash: c, permanent: true }",
        allocation: knowledge).Result.Ledger.Done.ShouldBe(done);

    [Fact]
    [Trait("Category", "Long")]
    public void With_total_loss_each_robot_elects_itself_and_does_all_tasks_that_all_know()
    {
        TermLog run = Run(Batch, "", "network: { loss: 100% }", allocation: ", knownTo: all");

        run.Result.Metrics.Values["failures.interim.leaders"].ShouldBe(3);
        run.Result.Metrics.Values["tasks.redundant"].ShouldBe(2 * 6);
    }

    /// <summary>The journal of sixty tasks has more than 2,000 bytes, which take 2 s at 8 kbit/s.</summary>
    [Fact]
    public void The_journal_takes_the_time_of_its_bytes()
    {
        string tasks = Tasks(60, task => $"duration: 20s, known: {task}0s, release: {task}0s");
        double RecoveryAt(string bandwidth) => Run(tasks, Lost, $"network: {{ bandwidth: {bandwidth} }}")
            .Result.Metrics.Values["failures.recovery.seconds.mean"];

        RecoveryAt("8kbit/s").ShouldBeGreaterThan(RecoveryAt("1Gbit/s") + 2);
    }

    [Theory]
    [InlineData("{ at: 245s, crash: b, permanent: true }", "")]
    [InlineData("", "network: { latency: 10ms, jitter: 5ms, loss: 10% }")]
    public void A_run_in_which_nobody_is_elected_is_the_run_without_electors(string faults, string network) =>
        Run(Stream, faults, network).Result.Digest
            .ShouldBe(Run(Stream, faults, network + "\nsupervision: { succession: none }").Result.Digest);

    [Theory]
    [Trait("Category", "Long")]
    [InlineData(71)]
    [InlineData(100)]
    [InlineData(175)]
    [InlineData(250)]
    public void A_snapshot_or_a_fork_in_other_regions_goes_on_to_the_same_digest(int seconds)
    {
        Simulation simulation = TextRuns.Load(Scenario(
            Batch, "{ at: 45s, crash: dispatcher, permanent: true }, { at: 145s, cut: { between: [a, b] }, for: 270s }",
            "network: { latency: 10ms, jitter: 5ms, loss: 20% }", ", knownTo: all"));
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

    [Fact]
    [Trait("Category", "Long")]
    public void A_flight_that_goes_on_without_the_drones_behind_a_cut_says_so() => TextRuns.Run("""
        taskswarm: 1
        kind: formation-flight
        name: halves
        duration: 4min
        drones: { count: 4, sensor: 30m }
        formations: { vee: { shape: vee }, ring: { shape: circle } }
        mission:
          at: [0, 0, 20]
          legs: [{ formation: vee, waypoints: [[150, 0, 20]] }, { formation: ring, hold: 5s }, { land: home }]
        faults: [{ at: 20s, cut: { between: [drone-01, drone-04] } }]
        """).Readers.OfType<ITroubleSource>().SelectMany(reader => reader.Troubles)
        .ShouldContain("2 drones lost contact with the station and landed at home; the others flew on");

    [Fact]
    public void A_task_that_is_given_up_for_an_input_done_behind_a_cut_names_that_cause()
    {
        RunResult run = Run(
            "  - { name: job, only: [b], duration: 100s, deadline: 200s }\n"
            + "  - { name: next, only: [a], duration: 10s, after: [job] }",
            "{ at: 15s, cut: { between: b } }").Result;

        run.Ledger.Done.ShouldBe(1);
        run.Audit!.Causes.ShouldHaveSingleItem().Text
            .ShouldBe("the dispatcher had not heard in time that job was done");
    }

    /// <summary>The first van takes the load beyond the radio's range, so the second is sent for it too.</summary>
    [Fact]
    public void A_van_looks_for_a_load_in_vain_only_once() => TextRuns.Run("""
        taskswarm: 1
        kind: logistics
        name: far
        duration: 3h
        allocation: { heartbeat: 1min }
        network: { range: 2km }
        depots: { hub: [0m, 0m] }
        vehicles: [{ name: van, count: 2, depot: hub, speed: 10m/s }]
        requests: [{ name: parcel, load: { kg: 1 }, pickup: { at: [3km, 0km] }, delivery: { at: [3km, 9km] } }]
        """).Metrics.Values.ShouldSatisfyAllConditions(
        metrics => metrics["trips.in.vain"].ShouldBe(1), metrics => metrics["reauction.rounds"].ShouldBeLessThan(100));

    /// <summary>Each robot finishes the task that it has begun, and gives up its second.</summary>
    [Fact]
    public void Without_succession_work_that_no_leader_hears_of_is_named()
    {
        RunResult run = Run(
            Batch, "{ at: 15s, cut: { between: dispatcher } }", "supervision: { succession: none }").Result;

        run.Audit!.Causes.Select(cause => cause.Text).Order(StringComparer.Ordinal).ShouldBe(
            [.. "abc".Select(robot => $"{robot} did it, but no leader heard of that")]);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void Gossip_of_which_nothing_gets_through_is_no_success() => TextRuns.Run("""
        taskswarm: 1
        kind: model-collaboration
        name: mute
        duration: 5min
        network: { loss: 100% }
        data: { source: mnist-2000 }
        model: { hidden: [8] }
        members: [{ name: phone, count: 4 }]
        collaboration: { protocol: gossip, graph: ring, exchanges: 2 }
        """).Readers.OfType<ITroubleSource>().SelectMany(reader => reader.Troubles)
        .ShouldContain(trouble => trouble.StartsWith("no exchange got through", StringComparison.Ordinal));

    private static string Tasks(int count, Func<int, string> fields) => string.Concat(
        Enumerable.Range(1, count).Select(task => $"  - {{ name: t{task}, {fields(task)} }}\n"));

    private static string Scenario(string tasks, string faults, string section, string allocation) => $$"""
        taskswarm: 1
        kind: assignment
        name: robots
        duration: 1h
        allocation: { heartbeat: 10s{{allocation}} }
        agents: [{ name: a }, { name: b }, { name: c }]
        faults: [{{faults}}]
        {{section}}
        tasks:
        {{tasks}}
        """;

    private static TermLog Run(string tasks, string faults, string section = "", string allocation = "") =>
        TermLog.Of(TextRuns.Load(Scenario(tasks, faults, section, allocation)), faults);
}
