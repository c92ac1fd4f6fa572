using Shouldly;
using TaskSwarm.Crews;
using TaskSwarm.Crews.Runs;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Scenarios.Format;
using Xunit;

namespace TaskSwarm.Tests.Crews;

/// <summary>What a study of crews needs: teams of equals, fair rivals, stated guarantees and random problems.</summary>
public sealed class CrewStudyTests
{
    private const string Lifters = """
        agents:
          - { name: a, at: [0m, 0m], speed: 1m/s, skills: [lift] }
          - { name: b, at: [100m, 0m], speed: 1m/s, skills: [lift] }
          - { name: c, at: [500m, 0m], speed: 1m/s, skills: [lift, weld] }
        """;

    /// <summary>Two rows of ten spots, with a robot at the start of each.</summary>
    private static readonly string Rows = """
        agents:
          - { name: north, at: [0m, 900m], speed: 1m/s }
          - { name: south, at: [0m, 0m], speed: 1m/s }
        tasks:

        """ + string.Concat(Enumerable.Range(0, 20).Select(spot =>
            $"  - {{ name: s{spot}, at: [{100 * (1 + (7 * spot % 10))}m, {900 * (spot / 10)}m], duration: 10s }}\n"));

    [Theory]
    [InlineData("strategy: contract-net")]
    [InlineData("strategy: contract-net, initiator: peers")]
    [InlineData("strategy: load-balancing")]
    [InlineData("strategy: genetic")]
    [InlineData("strategy: mip")]
    public void A_skill_that_is_named_twice_needs_two_agents(string allocation)
    {
        RunResult run = Run("assignment", $$"""
            allocation: { {{allocation}} }
            {{Lifters}}
            tasks: [{ name: beam, at: [10m, 0m], duration: 60s, skills: [lift, lift] }]
            """);

        run.Metrics.Find("crew.makespan.seconds")!.Value.ShouldBe(90 + 60, 0.1);
        run.Metrics.Find("distance.km")!.Value.ShouldBe(0.01 + 0.09, 1e-9);
    }

    [Fact]
    public void A_task_that_needs_more_agents_than_there_are_is_warned_of() =>
        Load("assignment", Lifters + "\ntasks: [{ name: seam, skills: [weld, weld] }]").Notes
            .ShouldContain(note => note.EndsWith("seam fits no team: too few agents have the skill weld"));

    [Fact]
    public void A_demand_counts_as_integers_do() => LawCases.ForSeeds(50, seed =>
    {
        var random = new RandomStream((ulong)seed, "demand", "steps");
        int[] counts = new int[3];
        SkillDemand demand = default;
        for (int step = 0; step < 80; step++)
        {
            int skills = random.NextInt(8);
            int change = random.NextInt(80) >= step ? 1 : -1;
            demand = change > 0 ? demand.Plus((ulong)skills) : demand.Less((ulong)skills);
            counts = [.. counts.Select((count, skill) => Math.Clamp(count + (change * (skills >> skill & 1)), 0, 15))];
            demand.Counts().ShouldBe(counts.Index().Where(one => one.Item > 0));
        }
    });

    [Theory]
    [InlineData("genetic")]
    [InlineData("annealing")]
    public void A_search_walks_each_row_from_its_start_and_proves_that_this_is_best(string strategy)
    {
        RunResult run = Run("assignment", $"allocation: {{ strategy: {strategy}, effort: 0.1 }}\n{Rows}");

        run.Metrics.Find("crew.makespan.seconds")!.Value.ShouldBe(1000 + (10 * 10), 1e-3);
        new CrewSummaryRules().Lines(run.Metrics).ShouldBeEmpty();
    }

    [Fact]
    [Trait("Category", "Long")]
    public void No_search_beats_the_solver_on_a_graph_by_three_percent() => LawCases.ForSeeds(8, seed =>
    {
        double MakespanBy(string strategy) => Run("workflow", $$"""
            seed: {{seed}}
            allocation: { strategy: {{strategy}} }
            units:
              - { name: fast, count: 2, speed: 2, bandwidth: 100Mbit/s }
              - { name: slow, count: 3, speed: 1.5, bandwidth: 100Mbit/s }
            graph: { tasks: 40, ccr: 0.3 }
            """).Metrics.Find("crew.makespan.seconds")!.Value;

        MakespanBy("mip").ShouldBeLessThan(1.03 * MakespanBy("genetic"));
    });

    [Fact]
    public void No_gap_is_stated_under_shared_links() => new CrewSummaryRules().Lines(Run("workflow", """
        allocation: { strategy: genetic, effort: 0.1 }
        sharedLinks: true
        units: [{ name: u, count: 2, bandwidth: 8Mbit/s }]
        tasks: [{ name: a, work: 1 }, { name: b, work: 1, inputs: [{ from: a, bytes: 1MB }] }]
        """).Metrics).ShouldBe([("plan", "not proven optimal, and no bound is known")]);

    /// <summary>The robot needs 300 m for both spots. The bound sees only the 200 m that join them to it.</summary>
    [Fact]
    public void A_search_says_by_how_much_its_plan_may_be_off() => new CrewSummaryRules().Lines(Run("assignment", """
        allocation: { strategy: genetic, effort: 0.1, objective: { distance: 1 } }
        agents: [{ name: robot, at: [0m, 0m], speed: 1m/s }]
        tasks: [{ name: east, at: [100m, 0m] }, { name: west, at: [-100m, 0m] }]
        """).Metrics).ShouldBe([("plan", "not proven optimal; the best is at most 33.34 % better")]);

    [Theory]
    [InlineData("rule: reauction")]
    [InlineData("rule: central")]
    [InlineData("strategy: mip")]
    public void With_room_for_one_task_the_cheap_one_is_done_and_no_proof_is_lacking(string allocation)
    {
        RunResult run = Run("assignment", $$"""
            allocation: { {{allocation}} }
            agents: [{ name: w, maxTasks: 1 }]
            tasks: [{ name: dear, cost: 161 }, { name: cheap, cost: 1 }]
            """);

        run.Metrics.Find("crew.cost").ShouldBe(1);
        new CrewSummaryRules().Lines(run.Metrics).ShouldBeEmpty();
    }

    [Fact]
    public void A_central_search_gives_up_three_small_profits_for_a_large_one() =>
        Run("assignment", Knapsack("rule: central")).Metrics.Find("assignment.profit").ShouldBe(100);

    [Fact]
    public void The_bound_of_a_plan_is_stated_in_profits() =>
        Run("assignment", Knapsack("strategy: mip")).Metrics.Find("plan.bound")!.Value.ShouldBe(-100, 1e-6);

    [Theory]
    [InlineData("contract-net")]
    [InlineData("genetic")]
    public void An_optional_task_that_is_worth_less_than_its_way_is_left_out(string strategy) => Run("assignment", $$"""
        allocation: { strategy: {{strategy}}, objective: { worth: 1, distance: 1, unplaced: 0 } }
        agents: [{ name: a, at: [0m, 0m], home: [0m, 0m], speed: 1m/s }]
        tasks: [{ name: near, at: [2m, 0m], value: 10 }, { name: far, at: [-50m, 0m], value: 10 }]
        """).Metrics.Find("distance.km")!.Value.ShouldBe(0.004, 1e-9);

    [Theory]
    [InlineData("contract-net")]
    [InlineData("mip")]
    public void Optional_tasks_are_done_if_their_profit_is_above_zero(string strategy) => Run("assignment", $$"""
        sense: max
        allocation: { strategy: {{strategy}}, objective: { cost: 1, unplaced: 0 } }
        agents: [{ name: r }]
        tasks: [{ name: a, cost: 10 }, { name: b, cost: 7 }, { name: c, cost: -2 }]
        """).Ledger.Done.ShouldBe(2);

    [Fact]
    public void The_objective_of_a_plan_includes_the_way_home() => Run("assignment", """
        allocation: { strategy: mip, objective: { distance: 1 } }
        agents: [{ name: a, at: [0m, 0m], home: [100m, 0m], speed: 1m/s }]
        tasks: [{ name: t, at: [150m, 0m] }]
        """).Metrics.Find("plan.objective")!.Value.ShouldBe(150 + 50, 1e-6);

    [Fact]
    public void A_plan_that_is_proven_optimal_gets_no_warning() => new CrewSummaryRules().Lines(Run("assignment", """
        allocation: { strategy: mip }
        agents: [{ name: a, count: 2 }]
        tasks: [{ name: t, count: 3 }]
        """).Metrics).ShouldBeEmpty();

    [Theory]
    [InlineData("", 0)]
    [InlineData(", maxTasks: 3", 1)]
    public void An_auction_says_if_its_bound_does_not_hold(string limit, int notes) => Load("assignment", $$"""
        allocation: { strategy: sequential-auction, objective: { distance: 1 } }
        agents: [{ name: a, count: 2, at: [0m, 0m], speed: 1m/s{{limit}} }]
        tasks: [{ name: t, at: [5m, 0m] }]
        """).Notes.Count(note => note.Contains("bound of twice", StringComparison.Ordinal)).ShouldBe(notes);

    /// <summary>The example of Topcuoglu, Hariri and Wu (IEEE TPDS 13(3), 2002, figure 3). A byte takes a second.
    /// </summary>
    [Fact]
    public void The_example_of_the_heft_paper_takes_80() => Run("workflow", """
        allocation: { strategy: heft }
        network: { latency: 1us }
        units: [{ name: p, count: 3, bandwidth: 8bit/s }]
        tasks:
          - { name: n1, work: [14, 16, 9] }
          - { name: n2, work: [13, 19, 18], inputs: [{ from: n1, bytes: 18B }] }
          - { name: n3, work: [11, 13, 19], inputs: [{ from: n1, bytes: 12B }] }
          - { name: n4, work: [13, 8, 17], inputs: [{ from: n1, bytes: 9B }] }
          - { name: n5, work: [12, 13, 10], inputs: [{ from: n1, bytes: 11B }] }
          - { name: n6, work: [13, 16, 9], inputs: [{ from: n1, bytes: 14B }] }
          - { name: n7, work: [7, 15, 11], inputs: [{ from: n3, bytes: 23B }] }
          - { name: n8, work: [5, 11, 14],
              inputs: [{ from: n2, bytes: 19B }, { from: n4, bytes: 27B }, { from: n6, bytes: 15B }] }
          - { name: n9, work: [18, 12, 20],
              inputs: [{ from: n2, bytes: 16B }, { from: n4, bytes: 23B }, { from: n5, bytes: 13B }] }
          - { name: n10, work: [21, 7, 16],
              inputs: [{ from: n7, bytes: 17B }, { from: n8, bytes: 11B }, { from: n9, bytes: 13B }] }
        """).Metrics.Find("crew.makespan.seconds")!.Value.ShouldBe(80, 1e-3);

    [Fact]
    public void Work_for_too_few_units_is_refused() =>
        Load("workflow", "units: [{ name: p, count: 3 }]\ntasks: [{ name: t, work: [1, 2] }]").Problems
            .ShouldHaveSingleItem().ToString().ShouldContain("expected one value, or 3, one for each unit");

    [Fact]
    public void A_drawn_graph_has_its_size_its_width_and_its_ratio_of_transfer_to_work()
    {
        AllocationProblem graph = ProblemOf("workflow", """
            units: [{ name: u, count: 4, speed: 2, bandwidth: 8Mbit/s }]
            graph: { tasks: 2000, width: 10, work: [10, 30], ccr: 0.5 }
            """);

        int[] levels = new int[graph.Tasks.Count];
        foreach ((int task, AllocationTask drawn) in graph.Tasks.Index())
        {
            levels[task] = 1 + drawn.Inputs.Select(input => levels[input.Task]).DefaultIfEmpty().Max();
        }

        levels.Length.ShouldBe(2000);
        ((double)levels.Max()).ShouldBe(2000 / 10, 25);
        levels.Select((_, task) => graph.Duration[0, task] / 1e6).Average().ShouldBe(20 / 2, 0.3);
        graph.Tasks.SelectMany(task => task.Inputs).Average(input => input.Bytes / 1e6).ShouldBe(0.5 * 10, 0.3);
    }

    [Fact]
    public void Drawn_values_fill_their_ranges_and_due_times_count_from_the_arrival()
    {
        AllocationProblem drawn = ProblemOf("assignment", """
            agents: [{ name: a, count: 2 }]
            tasks:
              - { name: t, count: 1000, due: 5min,
                  random: { duration: [10s, 30s], cost: [1, 3], need: [4, 6], arrival: [0s, 1h] } }
            """);
        int[] tasks = [.. Enumerable.Range(0, 1000)];

        tasks.Average(task => drawn.Duration[0, task] / 1e6).ShouldBe(20, 0.6);
        tasks.Average(task => drawn.Need[1, task]).ShouldBe(5, 0.06);
        tasks.ShouldAllBe(task => drawn.Cost[0, task] != drawn.Cost[1, task] && Math.Abs(drawn.Cost[0, task] - 2) <= 1);
        drawn.Tasks.Average(task => (task.Release - drawn.Now).Seconds).ShouldBe(1800, 100);
        drawn.Tasks.ShouldAllBe(task => (task.Due - task.Release).Seconds == 300);
    }

    private static AllocationProblem ProblemOf(string kind, string rest) =>
        ((CrewScenarioFacts)Load(kind, rest).Simulation!.Facts!).Tasks.Plan.Whole;

    private static string Knapsack(string allocation) => $$"""
        sense: max
        allocation: { {{allocation}}, objective: { cost: 1, unplaced: 0 } }
        agents: [{ name: bag, budget: 10 }]
        tasks: [{ name: small, count: 3, cost: 5, need: 3 }, { name: big, cost: 100, need: 10 }]
        """;

    private static RunResult Run(string kind, string rest)
    {
        ScenarioResult loaded = Load(kind, rest);
        loaded.Problems.ShouldBeEmpty();
        RunResult run = SequentialHost.Run(loaded.Simulation!);
        run.Violations.ShouldBeEmpty();
        return run;
    }

    private static ScenarioResult Load(string kind, string rest) => Shipped.Loader.LoadText(
        "crew.yaml", $"taskswarm: 1\nkind: {kind}\nname: crew\nduration: 1d\n{rest}", ScenarioOverrides.None);
}
