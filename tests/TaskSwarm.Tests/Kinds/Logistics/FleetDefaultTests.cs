using Shouldly;
using Xunit;

namespace TaskSwarm.Tests.Kinds.Logistics;

/// <summary>What follows from a file without settings. Its order takes 30 minutes of driving and 4 of service.
/// </summary>
public sealed class FleetDefaultTests
{
    private const string Soon = ", window: [0h, 70min]";

    /// <summary>A twentieth of 34 minutes is rounded down to one; a twentieth of the ten minutes from the release to
    /// the end of the window is half a minute. Four heartbeats pass.</summary>
    [Theory]
    [InlineData("", "", 240)]
    [InlineData(Soon, "", 120)]
    [InlineData(Soon, "allocation: { heartbeat: 5s }", 20)]
    public void The_heartbeat_follows_the_orders_unless_it_is_stated(string window, string settings, double seconds) =>
        SomeTown.Load(Day(window, settings)).FailureNoticedWithin.ShouldNotBeNull().Seconds.ShouldBe(seconds);

    [Theory]
    [InlineData("", "", "cost")]
    [InlineData(Soon, "", "cost within the time windows")]
    [InlineData("", "allocation: { strategy: static }\nreauction: { enabled: false }", null)]
    public void The_objective_is_named_if_there_is_one(string window, string settings, string? objective) =>
        SomeTown.Load(Day(window, settings)).Objective.ShouldBe(objective);

    private static string Day(string window, string settings) => $$"""
        taskswarm: 1
        kind: logistics
        name: day
        duration: 8h
        depots: { hub: [0km, 0km] }
        vehicles: [{ name: van, depot: hub, speed: 60km/h }]
        requests: [{ name: a, release: 1h, delivery: { at: [30km, 0km], service: 4min{{window}} } }]
        {{settings}}
        """;
}
