using Shouldly;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Tests.Kinds.FormationFlight;
using Xunit;

namespace TaskSwarm.Tests.Kernel.World;

public sealed class BroadcastsTests
{
    private const int Instants = 100_000;

    [Fact]
    public void Broadcasts_are_lost_at_the_stated_rate_and_independently_for_each_instant_and_listener()
    {
        Broadcasts radio = Of("network.loss=30%");
        bool IsLost(int sender, int receiver, int tick) =>
            radio.DelayOf(new AgentId(sender), new AgentId(receiver), new SimTime(tick * 50_000L), 1) is null;
        static double ShareOf(Func<int, bool> isSo) => Enumerable.Range(0, Instants).Count(isSo) / (double)Instants;

        // The standard errors are 0.0014 for 0.3, and 0.0009 for 0.3 x 0.3.
        ShareOf(tick => IsLost(0, 1, tick)).ShouldBe(0.3, 0.005);
        ShareOf(tick => IsLost(0, 1, tick) && IsLost(0, 1, tick + 1)).ShouldBe(0.09, 0.004);
        ShareOf(tick => IsLost(0, 1, tick) && IsLost(0, 2, tick)).ShouldBe(0.09, 0.004);
        ShareOf(tick => IsLost(0, 1, tick) && IsLost(1, 0, tick)).ShouldBe(0.09, 0.004);
    }

    [Theory]
    [InlineData(1, 100.0, 25_000L)]
    [InlineData(1, 100.1, null)]
    [InlineData(2, 300.0, 705_000L)]
    public void Range_and_delay_are_those_of_the_link(int receiver, double metres, long? micros)
    {
        Broadcasts radio = Of(
            "network={ latency: 20ms, jitter: 5ms, range: 100m }",
            "network.links=[{ from: drone-01, to: drone-03, latency: 700ms, range: 1km }]");

        (radio.DelayOf(new AgentId(0), new AgentId(receiver), SimTime.Zero, metres)?.Micros).ShouldBe(micros);
    }

    [Theory]
    [InlineData("silence: drone-01", true)]
    [InlineData("cut: { between: drone-01, and: drone-02 }", false)]
    public void A_fault_stops_broadcasts_while_it_lasts(string fault, bool isOneWay)
    {
        Broadcasts radio = Of($"faults=[{{ at: 2s, for: 1s, {fault} }}]");
        bool IsHeard(int sender, int receiver, long micros) =>
            radio.DelayOf(new AgentId(sender), new AgentId(receiver), new SimTime(micros), 1) is not null;

        IsHeard(0, 1, 1_999_999).ShouldBeTrue();
        IsHeard(0, 1, 2_000_000).ShouldBeFalse();
        IsHeard(0, 1, 3_000_000).ShouldBeTrue();
        IsHeard(1, 0, 2_000_000).ShouldBe(isOneWay);
        IsHeard(2, 1, 2_000_000).ShouldBeTrue();
    }

    private static Broadcasts Of(params string[] settings) => new RunCore(
        SomeFlight.Of(FlownMission.Text("drones: { count: 3 }\ncontrol: { law: flocking }"), settings), 1).Broadcasts;
}
