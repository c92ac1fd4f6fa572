using Shouldly;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Reports.Accounts;
using Xunit;

namespace TaskSwarm.Tests.Reports.Accounts;

/// <summary>At 10 s, 50 MB enter a link of 1 Mbit/s, which they leave at 410 s. A short message follows at 20 s.
/// </summary>
public sealed class MessageFateTests
{
    private static readonly AgentId Sender = new(0), Receiver = new(1);

    private readonly Outages _outages = new();

    [Theory]
    [InlineData(10, 400, false)]
    [InlineData(20, 400, false)]
    [InlineData(10, 411, true)]
    [InlineData(20, 411, true)]
    public void On_a_lossy_link_a_message_is_lost_only_once_the_queue_before_it_has_passed(
        int sent, int now, bool isLost) => Fates(loss: 0.1).Of(Sender, Receiver, At(sent), At(now))
        .ShouldBe(isLost ? MessageFate.Lost : MessageFate.OnItsWay);

    [Fact]
    public void A_link_that_loses_nothing_only_delays_a_message() =>
        Fates(loss: 0).Of(Sender, Receiver, At(20), At(5000)).ShouldBe(MessageFate.OnItsWay);

    [Fact]
    public void A_message_outlasts_a_short_outage_of_its_receiver()
    {
        _outages.OnEvent(new EventRecord(At(30), Receiver, 0, new AgentCrashed("fault", default, At(40))));
        _outages.OnEvent(new EventRecord(At(40), Receiver, 1, new AgentRestarted(false, SimDuration.Zero)));

        Fates(loss: 0).Of(Sender, Receiver, At(10), At(200)).ShouldBe(MessageFate.OnItsWay);
    }

    private static SimTime At(int seconds) => SimTime.FromSeconds(seconds);

    private MessageFates Fates(double loss)
    {
        var link = new LinkSpec(SimDuration.FromSeconds(0.01)) { BitsPerSecond = 1_000_000, Loss = loss };
        Simulation simulation = Shipped.LoadTemplate("assignment", "contract-net").Simulation! with
        {
            Network = new NetworkModel(link),
            Faults = [],
        };
        var fates = new MessageFates(simulation, _outages);
        fates.OnSent(At(10), Sender, Receiver, new DataTransfer("case", 50_000_000));
        fates.OnSent(At(20), Sender, Receiver, new DataTransfer("note", 100));
        return fates;
    }
}
