using Akka.Actor;
using Akka.TestKit;
using Akka.TestKit.Xunit2;
using Shouldly;
using TaskSwarm.App.Clusters;
using TaskSwarm.Cluster.Jobs;
using Xunit;

namespace TaskSwarm.Cluster.Tests;

/// <summary>What the status of a cluster says of its store, in virtual time.</summary>
public sealed class QueueKeeperTests() : TestKit("""
    akka.loglevel = OFF
    akka.scheduler.implementation = "Akka.TestKit.TestScheduler, Akka.TestKit"
    """)
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);
    private static readonly LeaseState Held = new(IsHeld: true, null);

    private TaskCompletionSource<LeaseState> _check = new();

    [Fact]
    public void A_store_is_down_while_it_is_silent_or_fails_and_up_when_it_answers_again()
    {
        IActorRef keeper = Start("db");
        Await(keeper, "store db is down, so jobs wait: it has not answered for 10 s");

        _check.SetException(new IOException("connection refused"));
        Await(keeper, "store db is down, so jobs wait: connection refused");

        _check = new();
        _check.SetResult(Held);
        Await(keeper, "store db is up");
    }

    [Fact]
    public void A_cluster_without_a_store_says_so()
    {
        _check.SetResult(Held);

        Await(Start(store: null), "no store");
    }

    private IActorRef Start(string? store)
    {
        Func<Task<LeaseState>> check = () => _check.Task;
        Action ended = () => { };
        Action<string> refuse = _ => { };
        return Sys.ActorOf(
            Props.Create(() => new QueueKeeper(Props.Empty, store, check, ended, refuse, Serilog.Core.Logger.None)));
    }

    private void Await(IActorRef keeper, string line)
    {
        TestProbe client = CreateTestProbe();
        bool IsSaid()
        {
            ((TestScheduler)Sys.Scheduler).Advance(TimeSpan.FromSeconds(1));
            client.Say(keeper, new AskStore());
            return client.HasMessages && ClusterCommand.Line(client.Hear<StoreStatus>()) == line;
        }

        SpinWait.SpinUntil(IsSaid, Patience).ShouldBeTrue(line);
    }
}
