using Akka.Actor;
using Akka.TestKit;
using Akka.TestKit.Xunit2;
using Shouldly;
using TaskSwarm.App.Clusters;
using TaskSwarm.Cluster.Jobs;
using Xunit;

namespace TaskSwarm.Cluster.Tests;

/// <summary>What the status of a cluster says of its store. The test answers the keeper's checks and fires its timers.
/// </summary>
public sealed class QueueKeeperTests() : TestKit($"akka.loglevel = OFF\n{ManualScheduler.Setting}")
{
    private static readonly LeaseState Held = new(IsHeld: true, null);

    private TaskCompletionSource<LeaseState> _check = new();

    [Fact]
    public void A_store_is_down_while_it_is_silent_or_fails_and_up_when_it_answers_again()
    {
        IActorRef keeper = Start("db");
        NextTimer(keeper, seconds: 10).Fire();
        StatusOf(keeper).ShouldBe("store db is down, so jobs wait: it has not answered for 10 s");

        _check.SetException(new IOException("connection refused"));
        ManualTimer nextCheck = NextTimer(keeper, seconds: 2);
        StatusOf(keeper).ShouldBe("store db is down, so jobs wait: connection refused");

        _check = new();
        nextCheck.Fire();
        NextTimer(keeper, seconds: 10).Fire();
        StatusOf(keeper).ShouldBe("store db is down, so jobs wait: connection refused");

        _check.SetResult(Held);
        NextTimer(keeper, seconds: 2);
        StatusOf(keeper).ShouldBe("store db is up");
    }

    [Fact]
    public void A_timeout_that_fires_after_the_answer_leaves_the_store_up()
    {
        IActorRef keeper = Start("db");
        ManualTimer timeout = NextTimer(keeper, seconds: 10);
        _check.SetResult(Held);
        NextTimer(keeper, seconds: 2);

        timeout.Fire();

        StatusOf(keeper).ShouldBe("store db is up");
    }

    [Fact]
    public void A_cluster_without_a_store_says_so()
    {
        IActorRef keeper = Start(store: null);
        NextTimer(keeper, seconds: 10);
        _check.SetResult(Held);
        NextTimer(keeper, seconds: 2);

        StatusOf(keeper).ShouldBe("no store");
    }

    private IActorRef Start(string? store)
    {
        Func<Task<LeaseState>> check = () => _check.Task;
        Action ended = () => { };
        Action<string> refuse = _ => { };
        return Sys.ActorOf(
            Props.Create(() => new QueueKeeper(Props.Empty, store, check, ended, refuse, Serilog.Core.Logger.None)));
    }

    private ManualTimer NextTimer(IActorRef keeper, int seconds) => ManualScheduler.NextTimer(Sys, keeper, seconds);

    private string StatusOf(IActorRef keeper)
    {
        TestProbe client = CreateTestProbe();
        client.Say(keeper, new AskStore());
        return ClusterCommand.Line(client.Hear<StoreStatus>());
    }
}
