using Shouldly;
using TaskSwarm.Assignments;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Time;
using Xunit;

namespace TaskSwarm.Tests.AllKinds;

/// <summary>An agent walks a metre a second, but half as fast from 10 s to 30 s, and half again from 20 s on.</summary>
public sealed class PaceTests
{
    [Theory]
    [InlineData(0, 5, 5)]
    [InlineData(0, 12, 14)]
    [InlineData(20, 1, 24)]
    [InlineData(5, 17.5, 40)]
    public void A_way_takes_as_long_as_the_faults_on_it_make_it(int departure, double metres, int arrival)
    {
        var agent = new AgentId(1);
        var pace = new Pace(
            1, [new Fault.SlowDown(agent, At(10), At(30), 0.5), new Fault.SlowDown(agent, At(20), SimTime.Never, 0.5)]);

        pace.ArrivalAfter(At(departure), metres).ShouldBe(At(arrival));
        pace.DepartureFor(At(arrival), metres).ShouldBe(At(departure));
    }

    private static SimTime At(int seconds) => new(seconds * 1_000_000L);
}
