using System.Text.RegularExpressions;
using Shouldly;
using TaskSwarm.Experiments.Storms;
using TaskSwarm.Experiments.Stress;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Regret;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Tests.Kernel.Runs;
using Xunit;

namespace TaskSwarm.Tests.AllKinds.Failover;

public sealed partial class StormLaws
{
    private const int StormsPerScenario = 5;
    private const int Restores = 25;

    public static TheoryData<string> Families => [.. StormScenarios.Families];

    [Theory]
    [Trait("Category", "Long")]
    [MemberData(nameof(Families))]
    public void No_storm_breaches_safety_or_liveness(string family)
    {
        foreach (int seed in LawSeeds.From(1, TestExtent.Of(1, 15)))
        {
            ShouldWeather(ScenarioOf(family, seed), StormsPerScenario);
        }
    }

    [Fact]
    [Trait("Category", "Long")]
    public void No_storm_breaches_safety_or_liveness_of_a_program()
    {
        foreach (int seed in LawSeeds.From(1, TestExtent.Of(4, 50)))
        {
            BreachesOf(StormScenarios.SearchOf(StormScenarios.Programs, seed), StormsPerScenario)
                .ShouldBeEmpty($"program {seed}");
        }
    }

    [Fact]
    [Trait("Category", "Long")]
    public void Squads_within_squads_come_through_storms() => ShouldWeather(
        File.ReadAllText(WorkingCopy.PathOf("scenarios", "assignment", "two-halls.yaml")), TestExtent.Of(3, 50));

    [Fact]
    [Trait("Category", "Long")]
    public void Storms_have_one_to_six_faults_and_use_every_kind()
    {
        StormSearch search = StormScenarios.SearchOf(new StormScenarios("serving", 1).Draw());

        IReadOnlyList<Trouble>[] storms = [.. Enumerable.Range(1, 50).Select(n => search.Draw(n, default))];

        storms.Select(storm => storm.Count).Distinct().Order().ShouldBe([1, 2, 3, 4, 5, 6]);
        storms.SelectMany(storm => storm).Select(fault => fault.GetType().Name).Distinct().ShouldBe(
            ["Crash", "Restart", "Silence", "Cut", "Loss", "Delay", "Bandwidth"], ignoreOrder: true);
    }

    [Theory]
    [Trait("Category", "Long")]
    [MemberData(nameof(Families))]
    public void A_storm_gives_the_same_run_when_it_is_divided_and_restored(string family)
    {
        foreach (int seed in LawSeeds.From(1, TestExtent.Of(1, 8)))
        {
            ShouldRestoreAlike(ScenarioOf(family, seed), storm: seed);
        }
    }

    [Fact]
    public void The_copy_of_a_journal_takes_as_long_on_a_slow_link_after_a_restore() =>
        ShouldRestoreAlike(PinnedScenario.Read("fleets-3"), storm: 3);

    /// <summary>Two that climb side by side turn towards each other just as their broadcasts are lost.</summary>
    [Fact]
    public void Drones_keep_apart_before_they_count_each_other_as_missing() => SequentialHost.Run(Load(
            "formations-3059", "network.loss=25%", "network.burst=0.68s", "duration=10s",
            "faults[]={at: 0.516s, cut: {between: [drone-03], and: [ground]}, for: 0.1s}"))
        .Metrics.Values["separation.smallest.m"].ShouldBeGreaterThan(2.85);

    [Fact]
    public void A_drone_that_restarts_without_a_link_does_not_return_to_its_slot() => SequentialHost.Run(Load(
            "formations-6071", "duration=1min", "faults[]={at: 24s, cut: {between: [drone-03]}, for: 20s}",
            "faults[]={at: 29.641s, crash: drone-03, repair: 12s}"))
        .Metrics.Values["separation.smallest.m"].ShouldBeGreaterThan(3);

    /// <summary>The deaf van reports its repair, gets the load that it carries back, and is then lost.</summary>
    [Fact]
    public void An_award_to_an_agent_that_is_already_suspected_expires() => SequentialHost.Run(Load(
            "fleets-3066", "faults[]={at: 420s, cut: {between: [dispatcher], and: [van-2], oneWay: true}, for: 600s}",
            "faults[]={at: 923s, crash: van-2}", "faults[]={at: 1016s, crash: van-2, permanent: true}"))
        .Ledger.Done.ShouldBe(7);

    /// <summary>The award of o7 comes after the opening of a re-auction, and van0-3 leaves for it with o11 aboard. Its
    /// stops are then those with which it opened.</summary>
    [Fact]
    public void A_re_auction_passes_on_no_order_that_its_van_has_left_with()
    {
        RunResult run = SequentialHost.Run(
            Load("fleets-22007", "network.jitter=0.095s", "network.loss=25%", "network.burst=2.3s"));

        run.Violations.ShouldBeEmpty();
        run.Ledger.Done.ShouldBe(14);
    }

    /// <summary>The call that opens an auction of seven orders takes 0.16 s to send, and the latency is 0.6 ms.
    /// </summary>
    [Fact]
    public void Repeated_calls_do_not_choke_a_slow_radio() =>
        SequentialHost.Run(Load("fleets-21058", "network.bandwidth=37kbit/s")).Ledger.Done.ShouldBe(14);

    /// <summary>After the cut, the report of the only task on offer arrives during its round.</summary>
    [Fact]
    public void An_auction_goes_on_when_all_its_tasks_turn_out_to_be_done() => SequentialHost.Run(Load(
            "workflows-5046", "network.bandwidth=114688kbit/s",
            "faults[]={at: 0s, cut: {between: [dispatcher], and: [u2]}, for: 5.1s}",
            "faults[]={at: 3s, cut: {between: [u1]}, for: 1.5s}",
            "faults[]={at: 95s, cut: {between: [dispatcher]}, for: 96s}"))
        .Ledger.Done.ShouldBe(10);

    /// <summary>Under CBAA, m0-2 takes over the operation whose part is in m0-1.</summary>
    [Fact]
    public void A_machine_that_takes_one_task_at_a_time_goes_on_while_a_part_is_missing() => SequentialHost.Run(Load(
            "peers-4067", "faults[]={at: 24s, cut: {between: [m0-1]}}"))
        .Ledger.Tasks.Single(task => task.Name == "j1/2").State.ShouldBe(TaskState.Done);

    /// <summary>It hovers far from the pad until its flight controller lands it, at about 490 s.</summary>
    [Theory]
    [Trait("Category", "Long")]
    [InlineData(140)]
    [InlineData(300)]
    public void A_drone_that_is_landed_with_an_empty_battery_stays_down_after_its_restart(int repair) =>
        SequentialHost.Run(TextRuns.Load($$"""
            taskswarm: 1
            kind: formation-flight
            name: restart
            duration: 12min
            drones: { count: 3, battery: 9Wh, start: { at: [-150, 0, 0] } }
            pads: [{ swap: 40s }]
            search: { area: [[0, 0], [200, 0], [200, 120], [0, 120]], swath: 10m, height: 30m }
            faults: [{ at: 342s, crash: drone-01, repair: {{repair}}s }]
            """)).Readers.OfType<ITroubleSource>().SelectMany(source => source.Troubles)
            .ShouldNotContain(trouble => trouble.Contains("fell"));

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("visits-25")]
    [MoreData("formations-38")]
    public void Storms_in_which_batteries_run_out_leave_no_work_undone_with_ample_ones(string pinned) =>
        ShouldWeather(PinnedScenario.Read(pinned), StormsPerScenario);

    /// <summary>Drones that are cut off for minutes come back with too little energy for a far point.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public void A_point_that_is_refused_for_a_low_battery_leaves_a_storm_undecided() =>
        StormScenarios.SearchOf(PinnedScenario.Read("visits-25")).Run(1, StormsPerScenario, default).Groups
            .Select(group => group.Example.Finding.Verdict).ShouldBe([StormVerdict.Undecided]);

    /// <summary>The last of four peers waits for three turns of about three minutes, and then needs two minutes for the
    /// points of which it has heard nothing.</summary>
    [Fact]
    public void A_peer_that_is_cut_off_for_good_has_landed_within_a_quarter_of_an_hour()
    {
        RunResult run = SequentialHost.Run(
            Load("visits-14", "duration=15min", "faults[]={at: 15s, cut: {between: [drone-04]}}"));

        run.Ledger.Done.ShouldBe(12);
        run.Metrics.Values["separation.smallest.m"].ShouldBeGreaterThan(2.85);
    }

    private static string ScenarioOf(string family, int seed) =>
        new StormScenarios(family, seed) { MaxDrones = TestExtent.Of(20, 100) }.Draw();

    private static Simulation Load(string pinned, params string[] settings) =>
        LoadText(PinnedScenario.Read(pinned), settings);

    private static Simulation LoadText(string text, string[] settings) =>
        Shipped.Loader.LoadText("storm.yaml", text, new ScenarioOverrides { Set = settings }).Simulation!;

    private static void ShouldRestoreAlike(string text, int storm)
    {
        IReadOnlyList<Trouble> faults = StormScenarios.SearchOf(text).Draw(storm, default);
        Simulation simulation = LoadText(text, [.. faults.SelectMany(fault => fault.Settings)]);

        RunResult whole = SequentialHost.Run(simulation);

        SnapshotLaws.ShouldBeSame(Snapshots.Run(simulation, (int)(whole.Windows / Restores) + 1, 3, 2), whole);
    }

    /// <summary>A storm in which batteries may have run out gets the verdict that it has with ample ones.</summary>
    private static void ShouldWeather(string text, int storms)
    {
        StormSearch search = StormScenarios.SearchOf(text);
        string ample = Battery().Replace(text, "battery: 500Wh");
        StormExample? Judge(int number)
        {
            IReadOnlyList<Trouble> faults = search.Draw(number, default);
            StormExample? storm = search.Judge(number, faults, default);
            return storm?.Finding.Verdict == StormVerdict.Undecided && ample != text
                ? StormScenarios.SearchOf(ample).Judge(number, faults, default)
                : storm;
        }

        BreachesAmong(Enumerable.Range(1, storms).Select(Judge).OfType<StormExample>()).ShouldBeEmpty(text);
    }

    private static string[] BreachesOf(StormSearch search, int storms) =>
        BreachesAmong(search.Run(1, storms, default).Groups.Select(group => group.Example));

    private static string[] BreachesAmong(IEnumerable<StormExample> storms) =>
    [
        .. storms.Where(storm => storm.Finding.Verdict != StormVerdict.Excused)
            .Select(storm => $"{storm.Finding.Text}: {string.Join(' ', storm.Settings)}"),
    ];

    [GeneratedRegex(@"battery: \d+Wh")]
    private static partial Regex Battery();
}
