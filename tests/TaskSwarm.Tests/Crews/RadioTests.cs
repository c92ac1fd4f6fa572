using System.Globalization;
using Shouldly;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Tests.AllKinds;
using Xunit;

namespace TaskSwarm.Tests.Crews;

public sealed class RadioTests
{
    /// <summary>Within the range the robot stays at its first task. From beyond it, it returns to 90 m, and has that
    /// far to go when it hears of the second at 610 s.</summary>
    [Theory]
    [InlineData(99, 709)]
    [InlineData(110, 700)]
    public void Range_is_measured_to_where_a_robot_is_now(int metres, int start) => TextRuns.Run($$"""
        taskswarm: 1
        kind: assignment
        name: errand
        supervision: { succession: none }
        duration: 20min
        network: { range: 100m }
        dispatcher: { at: [0m, 0m] }
        agents: [{ name: robot, at: [0m, 0m], speed: 1m/s }]
        tasks:
          - { name: out, at: [{{metres}}m, 0m], duration: 30s }
          - { name: home, at: [0m, 0m], duration: 30s, known: 10min }
        """).Ledger.Tasks.Last().StartedAt.Seconds.ShouldBe(start, tolerance: 0.1);

    [Fact]
    public void A_robot_between_relays_for_one_that_is_out_of_range()
    {
        static int DoneWith(int hops) => TextRuns.Run($$"""
            taskswarm: 1
            kind: assignment
            name: chain
            duration: 5min
            network: { range: 100m, hops: {{hops}} }
            dispatcher: { at: [0m, 0m] }
            agents:
              - { name: near, at: [80m, 0m], speed: 1m/s }
              - { name: far, at: [160m, 0m], speed: 1m/s, skills: [weld] }
            tasks: [{ name: seam, at: [165m, 0m], skills: [weld] }]
            """).Ledger.Done;

        (DoneWith(hops: 1), DoneWith(hops: 2)).ShouldBe((0, 1));
    }

    [Theory]
    [Trait("Category", "Long")]
    [InlineData("false")]
    [InlineData("true")]
    public void Work_slows_down_gradually_as_the_network_narrows(string shared)
    {
        int[] bandwidths = [100_000, 10_000, 5000, 2000, 1000, 500];

        RunResult[] runs =
            [.. bandwidths.Select(bits => TextRuns.Run(Hall($"bandwidth: {bits}bit/s, shared: {shared}")))];

        string figures = string.Join('\n', runs.Select(run => $"{run.Ledger.Done} done at {run.SimulatedTime}"));
        runs.ShouldAllBe(run => run.Ledger.Done == 40, figures);

        // Half the bandwidth may take twice the time, and a little more.
        runs.Zip(runs.Skip(1)).ShouldAllBe(
            pair => pair.Second.SimulatedTime.Seconds < 3 * pair.First.SimulatedTime.Seconds, figures);
    }

    [Fact]
    [Trait("Category", "Long")]
    public void All_models_together_give_one_digest_on_any_regions_and_after_a_snapshot()
    {
        Simulation simulation = TextRuns.Load(Hall(
            "bandwidth: 50kbit/s, shared: true, loss: 10%, burst: 2s, fading: { distance: 90m }, range: 80m, hops: 2"));
        var first = new RunCore(simulation, regions: 3);
        while (first.Now.Seconds < 200 && first.TryOpenWindow(out Window window))
        {
            SequentialHost.Step(first, window);
        }

        var snapshot = new StateWriter();
        first.Capture(snapshot);

        SequentialHost.Run(RunCore.Restore(simulation, regions: 5, new StateReader(snapshot.ToArray()))).Digest
            .ShouldBe(SequentialHost.Run(simulation).Digest);
    }

    /// <summary>Five robots in a hall of 100 m, with a task every 20 seconds.</summary>
    private static string Hall(string network)
    {
        IEnumerable<string> robots = Enumerable.Range(0, 5).Select(i => string.Create(
            CultureInfo.InvariantCulture, $"{{ name: r{i}, at: [{20 * i}m, 50m], speed: 1.5m/s }}"));
        IEnumerable<string> tasks = Enumerable.Range(0, 40).Select(i => string.Create(
            CultureInfo.InvariantCulture,
            $"{{ name: t{i}, at: [{i * 37 % 100}m, {i * 61 % 100}m], duration: 40s, known: {20 * i}s }}"));
        return $$"""
            taskswarm: 1
            kind: assignment
            name: hall
            duration: 4h
            network: { {{network}} }
            dispatcher: { at: [50m, 50m] }
            agents: [{{string.Join(", ", robots)}}]
            tasks: [{{string.Join(", ", tasks)}}]
            """;
    }
}
