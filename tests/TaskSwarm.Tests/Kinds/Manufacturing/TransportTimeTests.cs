using Shouldly;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Manufacturing;
using Xunit;

namespace TaskSwarm.Tests.Kinds.Manufacturing;

public sealed class TransportTimeTests
{
    [Fact]
    public void A_part_takes_the_transport_time_to_another_machine_and_none_to_its_own()
    {
        var transport = new TransportTime(SimDuration.FromSeconds(30));
        var shop = new AllocationProblem
        {
            Agents = [transport.Connect(new(new AgentId(1), "saw")), transport.Connect(new(new AgentId(2), "mill"))],
            Tasks = [],
        };

        shop.TransferMicros(0, 1, transport.PartFrom(0).Bytes).ShouldBe(30_000_000);
        shop.TransferMicros(0, 0, transport.PartFrom(0).Bytes).ShouldBe(0);
    }
}
