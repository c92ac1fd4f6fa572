using Shouldly;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using Xunit;

namespace TaskSwarm.Tests.AllKinds.Failover;

/// <summary>Crews under faults that strike only some links, or one direction. Work begins after 10 s of planning.
/// </summary>
public sealed class RecoveryTests
{
    private const string Pair = """
        agents: [{ name: a, skills: [lift] }, { name: b, skills: [weld] }]
        tasks: [{ name: beam, skills: [lift, weld], team: true, duration: 2min }]

        """;

    [Theory]
    [InlineData("{ between: a, and: dispatcher }")]
    [InlineData("{ between: [dispatcher, b, c], and: a, oneWay: true }")]
    public void A_first_successor_that_cannot_get_the_journal_leaves_the_role_to_the_next(string cut)
    {
        RunResult run = Run($$"""
            agents: [{ name: a }, { name: b }, { name: c }]
            tasks: [{ name: job, count: 4, duration: 30s, known: 5min, release: 5min }]
            faults: [{ at: 0s, cut: {{cut}} }, { at: 1min, crash: dispatcher, permanent: true }]
            """);

        run.Ledger.Done.ShouldBe(4);
        run.Metrics.Values["failures.successions"].ShouldBe(1);
    }

    [Fact]
    public void Silence_of_a_worker_that_has_recovered_from_a_crash_is_a_false_alarm()
    {
        RunResult run = Run("""
            agents: [{ name: a }]
            tasks: [{ name: job, duration: 10min }]
            faults: [{ at: 1min, crash: a, repair: 2min }, { at: 5min, silence: a, for: 2min }]
            """);

        run.Metrics.Values["failures.detected"].ShouldBe(1);
        run.Metrics.Values["failures.false.alarms"].ShouldBe(1);
    }

    [Fact]
    public void A_worker_that_reaches_only_the_journal_is_served_by_the_successor() => Run("""
        agents: [{ name: a }, { name: b, skills: [weld] }]
        tasks: [{ name: seam, skills: [weld], duration: 30s, known: 5min, release: 5min }]
        faults: [{ at: 1min, crash: dispatcher, permanent: true }, { at: 3min, cut: { between: a, and: b } }]
        """).Ledger.Done.ShouldBe(1);

    [Fact]
    public void A_worker_that_is_cut_off_only_from_its_leader_reports_through_a_peer()
    {
        RunResult run = Run("""
            agents: [{ name: a }, { name: b, skills: [weld] }]
            tasks: [{ name: seam, skills: [weld], duration: 2min }]
            faults: [{ at: 30s, cut: { between: b, and: dispatcher } }]
            """);

        run.Ledger.Done.ShouldBe(1);
        run.SimulatedTime.Seconds.ShouldBe(130, 1);
    }

    [Theory]
    [InlineData("heft")]
    [InlineData("static")]
    [InlineData("load-balancing")]
    public void Awards_that_a_deaf_worker_never_gets_go_to_another(string strategy) => Run(
        """
        agents: [{ name: a }, { name: b }]
        tasks: [{ name: job, count: 2, duration: 100s }]
        faults: [{ at: 0s, cut: { between: [dispatcher, b], and: a, oneWay: true } }]
        """,
        "strategy: " + strategy).Ledger.Done.ShouldBe(2);

    [Theory]
    [InlineData("strategy: contract-net")]
    [InlineData("strategy: priority")]
    [InlineData("initiator: peers")]
    public void A_team_that_cannot_talk_is_replaced_after_one_try(string allocation)
    {
        TaskRecord beam = Run(
            """
            agents: [{ name: d }, { name: a, skills: [lift] }, { name: w, count: 2, skills: [weld] }]
            tasks: [{ name: beam, skills: [lift, weld], team: true, duration: 2min }]
            faults: [{ at: 1min, cut: { between: a, and: w-1 } }]
            """,
            allocation).Ledger.Tasks.Single();

        (beam.State, beam.Attempts).ShouldBe((TaskState.Done, 2));
    }

    [Theory]
    [InlineData("a", "permanent: true", 0)]
    [InlineData("b", "permanent: true", 0)]
    [InlineData("b", "repair: 1min", 1)]
    public void A_team_has_recovered_only_when_its_task_has_a_team_again(string member, string how, int recovered) =>
        Run(Pair + $"faults: [{{ at: 1min, crash: {member}, {how} }}]")
            .Metrics.Values["failures.recovered"].ShouldBe(recovered);

    [Fact]
    public void A_task_that_expires_without_a_new_holder_is_not_recovered() => Run("""
        agents: [{ name: a, skills: [weld] }, { name: b }]
        tasks: [{ name: seam, skills: [weld], duration: 2min, deadline: 5min }, { name: x, only: [b], duration: 9min }]
        faults: [{ at: 1min, crash: a, permanent: true }]
        """).Metrics.Values["failures.recovered"].ShouldBe(0);

    [Theory]
    [InlineData("", 260)]
    [InlineData("{ at: 200s, crash: a, repair: 1s }", 261)]
    [InlineData("{ at: 200s, crash: a, permanent: true }", 160)]
    public void A_robot_counts_as_home_when_it_has_driven_there(string fault, double makespan) => Run($$"""
        agents: [{ name: a, at: [0m, 0m], home: [0m, 0m], speed: 1m/s }]
        tasks: [{ name: far, at: [100m, 0m], duration: 1min }]
        faults: [{{fault}}]
        """).Metrics.Values["crew.makespan.seconds"].ShouldBe(makespan, 0.1);

    [Theory]
    [InlineData("cut: { between: lathe-1 }, for: 20min", 600, 600)]
    [InlineData("crash: lathe-1, permanent: true", 720, 731)]
    public void Another_machine_gets_a_part_only_if_the_first_has_stopped(string fault, double least, double most)
    {
        RunResult run = TextRuns.Run($$"""
            taskswarm: 1
            kind: manufacturing
            name: shop
            duration: 1h
            allocation: { heartbeat: 5s }
            machines: [{ name: lathe, count: 2 }]
            jobs: [{ name: axle, operations: [{ on: "lathe-*", takes: 10min }] }]
            faults: [{ at: 2min, {{fault}} }]
            """);

        run.Metrics.Values["tasks.redundant"].ShouldBe(0);
        run.Metrics.Values["crew.makespan.seconds"].ShouldBeInRange(least, most);
    }

    /// <summary>The van has the role by then, so its last report finds no leader.</summary>
    [Fact]
    public void The_journal_keeps_the_place_of_a_breakdown_for_the_successor() => TextRuns.Run("""
        taskswarm: 1
        kind: logistics
        name: day
        duration: 3h
        planning: 1min
        allocation: { heartbeat: 30s }
        depots: { hub: [0m, 0m] }
        vehicles: [{ name: van, count: 2, depot: hub, speed: 36km/h, capacity: { kg: 100 } }]
        requests: [{ name: box, load: { kg: 10 }, delivery: { at: [9km, 0m] } }]
        faults: [{ at: 2min, crash: dispatcher, permanent: true }, { at: 615s, crash: van-1, permanent: true }]
        """).Ledger.Done.ShouldBe(1);

    [Fact]
    public void A_consensus_on_a_narrow_link_shares_the_tasks_evenly() => Run(
        """
        network: { bandwidth: 250kbit/s }
        agents: [{ name: r, count: 4 }]
        tasks: [{ name: job, count: 12, duration: 50s }]
        """,
        "strategy: cbba").Metrics.Values["crew.makespan.seconds"].ShouldBe(150, 0.1);

    private static RunResult Run(string crew, string allocation = "strategy: contract-net") => TextRuns.Run(
        $"taskswarm: 1\nkind: assignment\nname: crew\nduration: 1h\nallocation: {{ heartbeat: 5s, {allocation} }}\n"
        + crew);
}
