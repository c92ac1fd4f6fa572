using Shouldly;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Protocols;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using Xunit;

namespace TaskSwarm.Tests.Kernel.Protocols;

public sealed class PeerWatchLaws
{
    private static readonly SimDuration Every = SimDuration.FromMillis(500);

    [Property(MaxTest = 30)]
    [Trait("Category", "Long")]
    public void A_live_peer_is_never_suspected_if_no_heartbeat_is_lost(int seed)
    {
        LinkSpec link = new RandomNetwork(seed).Link(jitter: 2000);

        Run(link, Every + link.Latency + link.Jitter, []).Of<FailureDetected>().ShouldBeEmpty();
    }

    [Law(30)]
    public void A_failed_peer_is_suspected_for_good_even_if_messages_are_lost(int seed)
    {
        var random = new RandomNetwork(seed);
        LinkSpec link = random.Link(loss: 0.3);
        SimDuration patience = (Every * 4) + link.Latency + link.Jitter;
        var crash = new Fault.Crash(new AgentId(1), SimTime.FromSeconds(random.Draw(1, 60)), "") { Permanent = true };

        StageRun run = Run(link, patience, [crash]);

        EventRecord last = run.Log.Last(
            r => r.Event is FailureDetected { Failed.Index: 1 } or FailureRecovered { Failed.Index: 1 });
        last.Event.ShouldBeOfType<FailureDetected>();
        last.Time.ShouldBeLessThanOrEqualTo(crash.At + link.Latency + link.Jitter + patience + Watcher.CheckEvery);
    }

    [Property(MaxTest = 30)]
    [Trait("Category", "Long")]
    public void Every_crash_is_noticed_once_however_short(int seed)
    {
        var random = new RandomNetwork(seed);
        LinkSpec link = random.Link(jitter: 0);
        IReadOnlyList<Fault> crashes =
            [.. random.Crashes(agents: 3).Select(f => (Fault.Crash)f).Where(f => f.Agent.Index > 0)];

        StageRun run = Run(link, (Every * 2) + link.Latency, crashes);

        run.Of<AgentRestarted>().Count.ShouldBe(crashes.Count);
        run.Of<FailureDetected>().Select(f => f.Failed).Order()
            .ShouldBe(crashes.Select(c => ((Fault.Crash)c).Agent).Order());
    }

    [Fact]
    public void A_message_from_before_a_known_restart_is_outdated()
    {
        var watch = new PeerWatch(Every);
        var peer = new AgentId(1);
        watch.Watch(peer, Stage.At(0));

        watch.Hear(peer, Stage.At(5), upSince: Stage.At(4)).ShouldBe(PeerNews.Restarted);
        watch.Hear(peer, Stage.At(6), upSince: Stage.At(0)).ShouldBe(PeerNews.Outdated);
        watch.Hear(peer, Stage.At(7), upSince: Stage.At(4)).ShouldBe(PeerNews.None);
    }

    [Fact]
    public void A_restart_is_no_news_after_a_failure_that_was_noticed()
    {
        var watch = new PeerWatch(Every);
        var peer = new AgentId(1);
        watch.Watch(peer, Stage.At(0));
        watch.FindSilent(Stage.At(3)).ShouldBe([peer]);

        // The first message does not state the start.
        watch.Hear(peer, Stage.At(5)).ShouldBe(PeerNews.None);
        watch.IsSuspected(peer).ShouldBeFalse();
        watch.Hear(peer, Stage.At(6), upSince: Stage.At(4)).ShouldBe(PeerNews.None);
    }

    private static StageRun Run(LinkSpec link, SimDuration patience, IReadOnlyList<Fault> faults) =>
        RandomNetwork.Run(new Stage
        {
            Link = link,
            Faults = faults,
            Policy = new SupervisionPolicy { MaxRestarts = 100 },
            Agents =
            [
                new AgentBlueprint("watcher", () => new Watcher(patience)),
                new AgentBlueprint("peer-1", () => new Peer()),
                new AgentBlueprint("peer-2", () => new Peer()),
            ],
        });

    private sealed class Watcher(SimDuration patience) : Agent
    {
        public static readonly SimDuration CheckEvery = SimDuration.FromMillis(100);

        private readonly PeerWatch _peers = new(patience);

        public override void OnStart(AgentContext context)
        {
            _peers.Watch(new AgentId(1), context.Now);
            _peers.Watch(new AgentId(2), context.Now);
            context.Schedule(CheckEvery, new Say("check"));
        }

        public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
        {
            bool wasSuspected = _peers.IsSuspected(sender);
            if (_peers.Hear(sender, context.Now, ((Heartbeat)message).UpSince) == PeerNews.Restarted)
            {
                context.Emit(new FailureDetected(sender));
            }

            if (wasSuspected && !_peers.IsSuspected(sender))
            {
                context.Emit(new FailureRecovered(sender));
            }
        }

        public override void OnTimer(AgentContext context, IMessage tag)
        {
            context.Schedule(CheckEvery, tag);
            foreach (AgentId peer in _peers.FindSilent(context.Now))
            {
                context.Emit(new FailureDetected(peer));
            }
        }
    }

    private sealed class Peer : Agent
    {
        private static readonly AgentId Watcher = new(0);

        private readonly HeartbeatSender _heartbeats = new(Every);

        public override void OnStart(AgentContext context) => _heartbeats.Begin(context);

        public override void OnRestart(AgentContext context, bool restored)
        {
            _heartbeats.ReportRestart(context, Watcher);
            OnStart(context);
        }

        public override void OnTimer(AgentContext context, IMessage tag) =>
            _heartbeats.OnTimer(context, tag, Watcher).ShouldBeTrue();
    }
}
