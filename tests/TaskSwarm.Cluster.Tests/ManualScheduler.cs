using System.Collections.Concurrent;
using Akka.Actor;
using Akka.Configuration;
using Akka.Event;
using Akka.TestKit;

namespace TaskSwarm.Cluster.Tests;

/// <summary>Hands the timers that actors start to the test, which fires them. Waiting for a timer also proves that its
/// actor has come that far.</summary>
/// <remarks><see cref="TestScheduler.Advance"/> must not be used while an actor runs: it loses a timer that another
/// thread is just adding.</remarks>
internal sealed class ManualScheduler(Config config, ILoggingAdapter log) : TestScheduler(config, log), ITellScheduler
{
    /// <summary>Configures an actor system to use it.</summary>
    public const string Setting =
        "akka.scheduler.implementation = \"TaskSwarm.Cluster.Tests.ManualScheduler, TaskSwarm.Cluster.Tests\"";

    private static readonly TimeSpan WaitLimit = TimeSpan.FromMinutes(1);

    private readonly BlockingCollection<ManualTimer> _started = [];

    /// <summary>Waits until an actor starts a timer with this delay or period. Other timers are dropped.</summary>
    public static ManualTimer NextTimer(ActorSystem system, IActorRef actor, int seconds)
    {
        using var limit = new CancellationTokenSource(WaitLimit);
        return ((ManualScheduler)system.Scheduler)._started.GetConsumingEnumerable(limit.Token)
            .First(timer => actor.Equals(timer.Receiver) && timer.Delay == TimeSpan.FromSeconds(seconds));
    }

    void ITellScheduler.ScheduleTellOnce(
        TimeSpan delay, ICanTell receiver, object message, IActorRef sender, ICancelable cancelable) =>
        _started.Add(new ManualTimer(delay, receiver, message));

    void ITellScheduler.ScheduleTellRepeatedly(
        TimeSpan initialDelay, TimeSpan interval, ICanTell receiver, object message, IActorRef sender,
        ICancelable cancelable) => _started.Add(new ManualTimer(interval, receiver, message));
}

/// <summary>A timer that an actor has started.</summary>
internal sealed record ManualTimer(TimeSpan Delay, ICanTell Receiver, object Message)
{
    /// <summary>The actor handles the timer before whatever this thread tells it next.</summary>
    public void Fire() => Receiver.Tell(Message, ActorRefs.NoSender);
}
