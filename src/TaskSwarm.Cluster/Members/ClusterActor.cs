using System.Diagnostics;
using Akka.Actor;
using TaskSwarm.Cluster.Messages;

namespace TaskSwarm.Cluster.Members;

/// <summary>An actor that receives messages of other members and reassembles their fragments.</summary>
internal abstract class ClusterActor : ReceiveActor, IWithTimers
{
    private readonly MessageReceiver _receiver = new();
    private long _heard = Stopwatch.GetTimestamp();

    protected ClusterActor()
    {
        Receive<MessageFragment>(fragment =>
        {
            _heard = Stopwatch.GetTimestamp();
            if (_receiver.Take(fragment, Sender, Self) is ClusterMessage message)
            {
                OnMessage(message);
            }
        });
        Receive<Action>(static own => own());
    }

    public ITimerScheduler Timers { get; set; } = null!;

    /// <summary>Time since anything came from another member, if only a part of a large message.</summary>
    protected TimeSpan Silence => Stopwatch.GetElapsedTime(_heard);

    protected abstract void OnMessage(ClusterMessage message);

    protected void Send(ICanTell to, ClusterMessage message) => MessageFragment.Send(to, message, Self);

    protected void Answer(ClusterMessage message) => Send(Sender, message);

    /// <summary>Repeats an action as messages to this actor; the first time after one interval.</summary>
    protected void Every(TimeSpan interval, Action action) => Timers.StartPeriodicTimer(action, action, interval);
}

/// <summary>Repeats a query to other members until it is stopped. It passes on the answers, and at each interval its
/// <see cref="ClusterActor.Silence"/>.</summary>
internal sealed class QueryActor(
    TimeSpan interval, Action<IActorRef> ask, Action<ClusterMessage> answered, Action<TimeSpan> waits) : ClusterActor
{
    protected override void PreStart()
    {
        ask(Self);
        Every(interval, () =>
        {
            waits(Silence);

            // Otherwise a large question or answer is under way.
            if (Silence > interval / 2)
            {
                ask(Self);
            }
        });
    }

    protected override void OnMessage(ClusterMessage message) => answered(message);
}
