using Shouldly;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios;
using TaskSwarm.Scenarios.Format;
using TaskSwarm.Tests.Kernel.Runs;
using Xunit;

namespace TaskSwarm.Tests.AllKinds.Forks;

/// <summary>Forks of small scenarios of all kinds: what people ask first, with <c>--set</c> as they type it.</summary>
public sealed class ForkTests
{
    [Theory]
    [Trait("Category", "Long")]
    [InlineData("assignment", 20, "tasks[]={ name: extra, duration: 10s }")]
    [InlineData("workflow", 12, "tasks[]={ name: extra, work: 9, after: [clean] }")]
    [InlineData("workflow", 20, "tasks[]={ name: extra, work: 9, divisible: { greatest: 3 } }")]
    [InlineData("manufacturing", 1000, "jobs[]={ name: extra, operations: [{ on: saw, takes: 5min }] }")]
    [InlineData("logistics", 7200, "requests[]={ name: extra, load: { kg: 1 }, delivery: { at: [1km, 1km] } }")]
    [InlineData("serving", 30, "requests[]={ name: extra, arrivals: { every: 1s, count: 9, prompt: 60, output: 15 } }")]
    public void Added_tasks_are_announced_from_the_fork_on_and_done(string kind, int at, string set)
    {
        RunResult result = Fork(kind, at, set);

        TaskRecord[] added = [.. result.Ledger.Tasks.Where(t => t.Name.StartsWith("extra", StringComparison.Ordinal))];
        added.ShouldNotBeEmpty();
        added.ShouldAllBe(t => t.AnnouncedAt >= SimTime.FromSeconds(at));
        result.Ledger.Tasks.Where(t => t.State != TaskState.Done).Select(t => $"{t.Name} is {t.State}").ShouldBeEmpty();
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("assignment", 20, "mip", "priority", "cost-auction")]
    [InlineData("workflow", 12, "heft", "cbba", "static")]
    [InlineData("manufacturing", 1000, "edd", "genetic")]
    [InlineData("logistics", 7200, "mip", "large-neighbourhood-search", "iterated-contract-net")]
    [InlineData("logistics", 100, "large-neighbourhood-search", "lp")]
    [InlineData("serving", 30, "least-loaded", "mip", "cascade", "contract-net")]
    public void Strategies_take_over_from_one_another(string kind, int at, params string[] strategies)
    {
        foreach (string strategy in strategies.Intersect(StrategiesOf(kind)))
        {
            RunResult result = Fork(kind, at, "allocation.strategy=" + strategy);
            result.Ledger.Tasks.Where(t => t.State != TaskState.Done).Select(t => $"{t.Name} is {t.State}")
                .ShouldBeEmpty(strategy);
        }
    }

    [Fact]
    public void A_task_that_agents_know_is_not_replaced() =>
        Should.Throw<InvalidOperationException>(() => Fork("assignment", 20, "tasks[4].name=other")).Message
            .ShouldContain("it replaces inspect, which is already announced, with other");

    /// <summary>By the incident's own time the signal has been dark for two minutes.</summary>
    [Fact]
    [Trait("Category", "Long")]
    public void An_incident_that_began_before_the_fork_is_in_force_from_then_on()
    {
        RunResult result = Fork("traffic", 180, "incidents[]={ at: 1min, dark: crossing-1-1 }");

        result.Digest.ShouldNotBe(Fork("traffic", 180, "description=other").Digest);
    }

    [Fact]
    public void A_fork_of_a_fork_keeps_the_numbers_of_both()
    {
        const string First = "tasks[]={ name: first, work: 5, divisible: { greatest: 3 } }";
        const string Second = "tasks[]={ name: second, work: 5, after: [first] }";
        Simulation one = Load("workflow", isFork: true, First), two = Load("workflow", isFork: true, First, Second);
        Enumerable.Range(0, int.MaxValue).Select(n => one.Facts!.NameOf(new TaskId(n))).TakeWhile(n => n is not null)
            .ShouldBe(Enumerable.Range(0, int.MaxValue).Select(n => two.Facts!.NameOf(new TaskId(n)))
                .TakeWhile(n => n != "second"));
    }

    private static string[] StrategiesOf(string kind) =>
        [.. Shipped.Kinds.Single(k => k.Name == kind).StrategiesFrom(Shipped.Strategies).Select(s => s.Name)];

    private static Simulation Load(string kind, bool isFork, params string[] set)
    {
        ScenarioResult loaded = Shipped.Loader.LoadText(
            kind, Shipped.Kinds.Single(k => k.Name == kind).Template,
            new ScenarioOverrides { Set = set, IsFork = isFork });
        loaded.Problems.Select(p => p.ToString()).ShouldBeEmpty();
        return loaded.Simulation!;
    }

    /// <summary>Forks a kind's template, with the same result for any partition, also after a snapshot.</summary>
    private static RunResult Fork(string kind, int seconds, string set)
    {
        var at = SimTime.FromSeconds(seconds);
        RunResult[] results = [.. Enumerable.Range(0, 3).Select(n => Fork(kind, at, set, regions: 1 << n))];
        results[0].Outcome.ShouldBe(RunOutcome.Completed, results[0].Failure?.ToString());
        string.Join("; ", results[0].Violations).ShouldBeEmpty(set);
        results.Select(r => r.Digest).Distinct().ShouldHaveSingleItem();
        return results[0];
    }

    private static RunResult Fork(string kind, SimTime at, string set, int regions)
    {
        var run = new RunCore(Load(kind, isFork: false), regions) { Recorder = new Snapshots.Chain() };
        while (run.NextEvent < at && run.TryOpenWindow(out Window window))
        {
            SequentialHost.Step(run, window);
        }

        RunCore fork = run.Branch(Load(kind, isFork: true, set), regions, at);
        fork.Recorder = new Snapshots.Chain();
        for (int n = 0; n < 5 * (regions - 1) && fork.TryOpenWindow(out Window window); n++)
        {
            SequentialHost.Step(fork, window);
        }

        return SequentialHost.Run(fork.CanCapture ? Snapshots.Restored(fork, regions) : fork);
    }
}
