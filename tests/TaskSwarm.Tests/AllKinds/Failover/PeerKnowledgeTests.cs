using Shouldly;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Scenarios.Format;
using Xunit;

namespace TaskSwarm.Tests.AllKinds.Failover;

/// <summary>What peers can do when they know only what they are given, sense or hear.</summary>
public sealed class PeerKnowledgeTests
{
    private const string Deaf = "network: { loss: 100% }";

    /// <summary>a is lost while it works on the first task. b learns of the second, 10 m beyond the first.</summary>
    private const string LostFinder = """
        network: { loss: 100% }
        faults: [{ at: 1min, crash: a, permanent: true }]
        tasks:
          - { name: first, at: [10m, 0m], duration: 5min }
          - { name: second, at: [0m, 0m], duration: 1min, known: 10min, release: 10min }
        """;

    private const string Parcel = "{ name: parcel, load: { kg: 10 }, delivery: { at: [6km, 0km] } }";

    private const string LostOutOfRange =
        "network: { range: 500m }\nfaults: [{ at: 365s, crash: van-1, permanent: true }]";

    public static TheoryData<string> Strategies => ["contract-net", "cbba"];

    [Theory]
    [MemberData(nameof(Strategies))]
    public void A_deaf_peer_never_learns_of_the_task_of_a_lost_one(string strategy) =>
        Outcomes(Robots($"strategy: {strategy}", LostFinder))
            .ShouldBe(["first: failed, only a knew of it, and was lost", "second: b"]);

    [Theory]
    [MemberData(nameof(Strategies))]
    public void A_peer_that_comes_near_senses_the_task_of_a_lost_one(string strategy) =>
        Outcomes(Robots($"strategy: {strategy}, senseWithin: 20m", LostFinder)).ShouldBe(["first: b", "second: b"]);

    /// <summary>From the first task a senses the second, but nobody comes within 50 m of the third.</summary>
    [Fact]
    public void Tasks_that_must_be_sensed_are_found_one_from_another() => Outcomes(Robots(
            "knownTo: sensed, senseWithin: 50m",
            "tasks: [{ name: near, at: [40m, 0m] }, { name: next, at: [80m, 0m] }, { name: far, at: [140m, 0m] }]"))
        .ShouldBe(["near: a", "next: a", "far: failed, no peer has come near it"]);

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("contract-net", "network: { loss: 100% }", 1)]
    [InlineData("cbba", "network: { range: 1m }", 1)]
    [InlineData("contract-net", "faults: [{ at: 0s, cut: { between: a }, for: 10min }]", 3)]
    public void The_news_that_an_input_is_done_does_not_cross_a_cut(string strategy, string trouble, int done)
    {
        RunResult run = Robots($"strategy: {strategy}", $$"""
            {{trouble}}
            tasks:
              - { name: t0, only: [a], at: [0m, 0m], duration: 1min }
              - { name: t1, only: [b], duration: 1min, after: [t0] }
              - { name: t2, only: [a], duration: 1min, after: [t1] }
            """);

        run.Ledger.Done.ShouldBe(done);
        string[] reasons =
        [
            "t1: unassigned: the results that it needs have reached no peer that could do it",
            "t2: unassigned: no agent holds a task that must come first",
        ];
        Outcomes(run).Skip(done).ShouldBe(reasons.Skip(done - 1));
    }

    /// <summary>Of 100 visits, 20 are the first at their target.</summary>
    [Theory]
    [Trait("Category", "Long")]
    [MemberData(nameof(Strategies))]
    public void Five_deaf_robots_each_visit_all_twenty_targets(string strategy)
    {
        RunResult run = Visit(strategy, loss: 100, seed: 1);

        (run.Ledger.Done, run.Metrics.Values["tasks.redundant"]).ShouldBe((20, 80));
    }

    [Theory]
    [Trait("Category", "Long")]
    [MemberData(nameof(Strategies))]
    [Trait("Category", "Exhaustive")]
    public void Double_visits_fall_as_the_loss_falls(string strategy)
    {
        double TwiceAt(int loss) =>
            Enumerable.Range(1, 3).Sum(seed => Visit(strategy, loss, seed).Metrics.Values["tasks.redundant"]);

        double[] twice = [TwiceAt(0), TwiceAt(90), TwiceAt(97), TwiceAt(100)];

        twice[0].ShouldBe(0);
        twice.ShouldBeInOrder();
        twice.ShouldBeUnique();
    }

    /// <summary>u makes the data in 10 s, and is lost while v is busy for 100 s. v then makes it again, and uses it.
    /// </summary>
    [Theory]
    [MemberData(nameof(Strategies))]
    public void Data_is_lost_with_its_maker_and_made_again(string strategy)
    {
        RunResult run = TextRuns.Run($$"""
            taskswarm: 1
            kind: workflow
            name: data
            duration: 10min
            allocation: { initiator: peers, strategy: {{strategy}}, heartbeat: 1s }
            faults: [{ at: 50s, crash: u, permanent: true }]
            units: [{ name: u, speed: 2 }, { name: v }]
            tasks:
              - { name: make, work: 20 }
              - { name: long, work: 100, only: [v] }
              - { name: use, work: 5, only: [v], inputs: [{ from: make, bytes: 1kB }], after: [long] }
            """);

        Outcomes(run).ShouldBe(["make: u", "long: v", "use: v"]);
        run.Metrics.Values["tasks.redundant"].ShouldBe(1);
        TaskRecord[] tasks = [.. run.Ledger.Tasks];
        (tasks[2].EndedAt - tasks[1].EndedAt).Seconds.ShouldBeInRange(25, 28);
    }

    /// <summary>van-1 is last heard 3 km out. van-2 drives there and back, and van-1 drives 12 km.</summary>
    [Theory]
    [MemberData(nameof(Strategies))]
    public void A_van_that_fetches_a_load_from_one_that_is_only_cut_off_drives_in_vain(string strategy)
    {
        RunResult run = Vans($"strategy: {strategy}", Parcel, "faults: [{ at: 365s, cut: { between: van-1 } }]");

        Outcomes(run).ShouldBe(["parcel: van-1"]);
        run.Metrics.Values["stops.served"].ShouldBe(1);
        run.Metrics.Values["distance.km"].ShouldBe(12 + 6, tolerance: 0.01);
    }

    /// <summary>Both vans set out for the crate and arrive at the same instant. The parcel lies in their depot, where
    /// the second van sees that it is gone.</summary>
    [Theory]
    [InlineData(Parcel, 1, 1)]
    [InlineData("{ name: crate, load: { kg: 1 }, pickup: { at: [3km, 0km] }, delivery: { at: [6km, 0km] } }", 2, 2)]
    public void Of_two_deaf_vans_only_one_gets_the_load(string request, int stops, int vans)
    {
        IReadOnlyDictionary<string, double> metrics = Vans("knownTo: all", request, Deaf).Metrics.Values;

        (metrics["stops.served"], metrics["vehicles.used"], metrics["tasks.redundant"]).ShouldBe((stops, vans, 0));
    }

    [Fact]
    public void A_load_stays_in_a_van_that_is_lost_where_nobody_hears_it() =>
        Outcomes(Vans("strategy: contract-net", Parcel, LostOutOfRange))
            .ShouldBe(["parcel: unassigned: its load lies in van-1, which was lost, and no peer has found it"]);

    /// <summary>van-2 finds nothing where it last heard van-1, and drives on towards the customer.</summary>
    [Fact]
    public void A_van_that_can_sense_a_lost_one_searches_its_way() =>
        Outcomes(Vans("senseWithin: 200m", Parcel, LostOutOfRange)).ShouldBe(["parcel: van-2"]);

    /// <summary>The job lasts from 10 s to 20 s.</summary>
    [Fact]
    public void Work_that_ends_while_its_peer_is_silent_is_done() => TextRuns.Run("""
        taskswarm: 1
        kind: assignment
        name: mute
        duration: 10min
        allocation: { initiator: peers }
        agents: [{ name: a }, { name: b }]
        tasks: [{ name: job, only: [a], duration: 10s }]
        faults: [{ at: 15s, silence: a, for: 20s }]
        """).Metrics.Values["crew.makespan.seconds"].ShouldBe(10, tolerance: 0.1);

    [Fact]
    public void With_a_centre_and_no_elections_loading_warns_that_the_fields_of_peers_have_no_effect() =>
        LoadTargets("allocation.initiator=centre", "supervision.succession=none").Notes
            .ShouldContain(note => note.Contains(
                "knownTo: warning: has no effect, because only peers use it;", StringComparison.Ordinal));

    [Theory]
    [InlineData("allocation.knownTo=sensed", "expected allocation.senseWithin")]
    [InlineData("tasks[0].at=[1m, 1m]", "both at and area")]
    [InlineData("tasks[]={ name: more, count: 99990 }", "counts that add up to 100010")]
    public void Fields_that_do_not_go_together_are_refused(string setting, string problem) =>
        LoadTargets(setting).Problems.ShouldHaveSingleItem().ToString().ShouldContain(problem);

    [Fact]
    public void Each_seed_draws_other_places_within_the_area()
    {
        (double X, double Y)[] StartsOf(int seed, int count) =>
        [
            .. LoadTargets($"seed={seed}", $"agents[0].count={count}", "agents[0].area=[[30m, -5m], [10m, 5m]]")
                .Simulation!.Agents.Skip(1).Select(static agent => agent.Body!.Value.Position)
                .Select(static place => (place.X, place.Y)),
        ];

        (double X, double Y)[] many = StartsOf(seed: 1, count: 200);

        many.ShouldAllBe(place => place.X >= 10 && place.X <= 30 && Math.Abs(place.Y) <= 5);
        many.Average(static place => place.X).ShouldBe(20, tolerance: 1.5);
        StartsOf(seed: 1, count: 5).ShouldBe(many.Take(5));
        StartsOf(seed: 2, count: 5).Intersect(many).ShouldBeEmpty();
    }

    private static ScenarioResult LoadTargets(params string[] set) => Shipped.Loader.LoadFile(
        WorkingCopy.PathOf("scenarios/assignment/twenty-targets.yaml"), new ScenarioOverrides { Set = set });

    private static RunResult Visit(string strategy, int loss, int seed)
    {
        RunResult run = SequentialHost.Run(
            LoadTargets($"allocation.strategy={strategy}", $"network.loss={loss}%", $"seed={seed}").Simulation!);
        run.Violations.ShouldBeEmpty();
        run.Audit!.Findings.ShouldBeEmpty();
        return run;
    }

    /// <returns>Each task with the peer that has done it, or with the reason that the summary gives.</returns>
    private static string[] Outcomes(RunResult run)
    {
        var reasons = run.Ledger.Undone(isOver: true)
            .SelectMany(same => same.Select(task => (task.Id, same.Key))).ToDictionary();
        return
        [
            .. run.Ledger.Tasks.Select(
                task => $"{task.Name}: {reasons.GetValueOrDefault(task.Id) ?? run.AgentNames[task.Holder.Index]}"),
        ];
    }

    private static RunResult Robots(string allocation, string sections) => TextRuns.Run($$"""
        taskswarm: 1
        kind: assignment
        name: robots
        duration: 1h
        allocation: { initiator: peers, heartbeat: 2s, {{allocation}} }
        agents: [{ name: a, at: [0m, 0m], speed: 5m/s }, { name: b, at: [1km, 0m], speed: 5m/s }]
        {{sections}}
        """);

    private static RunResult Vans(string allocation, string request, string sections) => TextRuns.Run($$"""
        taskswarm: 1
        kind: logistics
        name: vans
        duration: 3h
        allocation: { initiator: peers, heartbeat: 10s, {{allocation}} }
        planning: 1min
        depots: { hub: [0m, 0m] }
        vehicles: [{ name: van, count: 2, depot: hub, speed: 36km/h, capacity: { kg: 100 }, costPerKm: 1 }]
        requests: [{{request}}]
        {{sections}}
        """);
}
