using Shouldly;
using TaskSwarm.Experiments.Storms;
using TaskSwarm.Experiments.Stress;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Regret;
using Xunit;

namespace TaskSwarm.Tests.Experiments;

/// <summary>The only worker is down for a while in the middle of the only task.</summary>
public sealed class StormDeadlineTests
{
    private const string Brittle = "maxReannouncements: 0";

    [Theory]
    [InlineData("deadline: 20min")]
    [InlineData("latestStart: 20min")]
    [InlineData("deadline: \"08:20\"")]
    public void A_failure_does_not_hide_behind_a_loose_deadline(string deadline)
    {
        StormExample storm = Judge(Crew(deadline, Brittle), at: 30, downFor: 60);

        storm.Finding.Verdict.ShouldBe(StormVerdict.Liveness);
        storm.Settings[0].ShouldBe("ignoreDeadlines=true");
    }

    /// <summary>Back at 90 s, anna needs until 150 s. The deadline is at 10 s + 100 s.</summary>
    [Fact]
    public void A_storm_that_only_misses_a_deadline_is_excused_and_shown_with_that_deadline()
    {
        StormExample storm = Judge(Crew("deadline: 100s", ""), at: 30, downFor: 60);

        storm.Finding.Verdict.ShouldBe(StormVerdict.Excused);
        storm.Settings.ShouldHaveSingleItem().ShouldStartWith("faults[]=");
    }

    /// <summary>Without its latest start, a task of ten minutes would have a lease that outlasts the fault.</summary>
    [Fact]
    public void The_second_run_keeps_the_heartbeat_that_followed_from_the_deadline()
    {
        string text = Crew("latestStart: 60s", Brittle)
            .Replace("heartbeat: 5s, ", "", StringComparison.Ordinal)
            .Replace("1min", "10min", StringComparison.Ordinal);

        StormExample storm = Judge(text, at: 30, downFor: 60);

        storm.Finding.Verdict.ShouldBe(StormVerdict.Liveness);
        storm.Settings[1].ShouldStartWith("allocation.heartbeat=");
    }

    /// <summary>The van is down from before the day until 2 h 50 min, and needs 15 min for the way.</summary>
    [Theory]
    [InlineData("delivery: { at: [10km, 0], window: [0h, 1h] }", "")]
    [InlineData("delivery: { at: [10km, 0], windows: [[0h, 1h], [90min, 2h]] }", "")]
    [InlineData("pickup: { at: [10km, 0], window: [0h, 1h] }, delivery: { at: [0, 1km] }", "")]
    [InlineData("delivery: { at: [10km, 0] }", ", shift: [0h, 1h]")]
    public void Windows_and_shifts_of_a_fleet_leave_no_storm_undecided(string stops, string shift) => Judge(
        $$"""
        taskswarm: 1
        kind: logistics
        name: van
        duration: 8h
        lateService: false
        allocation: { heartbeat: 1min }
        depots: { hub: [0, 0] }
        vehicles: [{ name: anna, depot: hub, speed: 40km/h{{shift}} }]
        requests: [{ name: box, {{stops}} }]
        """,
        at: 300, downFor: 10_500).Finding.Verdict.ShouldBe(StormVerdict.Excused);

    [Fact]
    public void The_deadline_of_requests_leaves_no_storm_undecided() => Judge(
        """
        taskswarm: 1
        kind: serving
        name: chat
        duration: 10min
        models: [{ name: small, architecture: Llama-3.1-8B }]
        instances: [{ name: anna, model: small, accelerator: H100 }]
        requests: [{ name: ask, deadline: 20s, arrivals: { every: 1s, count: 3, from: 10s, prompt: 50, output: 20 } }]
        """,
        at: 5, downFor: 120).Finding.Verdict.ShouldBe(StormVerdict.Excused);

    private static string Crew(string deadline, string allocation) => $$"""
        taskswarm: 1
        kind: assignment
        name: sweep
        start: 2026-03-02T08:00
        duration: 30min
        allocation: { heartbeat: 5s, {{allocation}} }
        agents: [{ name: anna }]
        tasks: [{ name: sweep, duration: 1min, {{deadline}} }]
        """;

    private static StormExample Judge(string text, int at, int downFor) => StormScenarios.SearchOf(text)
        .Judge(1, [new Trouble.Crash("anna", at.Seconds(), downFor.Seconds())], default).ShouldNotBeNull();
}
