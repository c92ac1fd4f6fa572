using Akka.Actor;
using TaskSwarm.Cluster.Messages;

namespace TaskSwarm.Cluster.Members;

/// <summary>An actor that receives messages of other members and reassembles their fragments.</summary>
internal abstract class ClusterActor : ReceiveActor, IWithTimers
{
    private readonly FragmentAssembler _fragments = new();

    protected ClusterActor()
    {
        Receive<MessageFragment>(fragment =>
        {
            if (_fragments.Add(fragment) is ClusterMessage message)
            {
                OnMessage(message);
            }
        });
        Receive<Action>(static own => own());
    }

    public ITimerScheduler Timers { get; set; } = null!;

    protected abstract void OnMessage(ClusterMessage message);

    protected void Send(ICanTell to, ClusterMessage message) => MessageFragment.Send(to, message, Self);

    protected void Answer(ClusterMessage message) => Send(Sender, message);

    /// <summary>Repeats an action as messages to this actor; the first time after one interval.</summary>
    protected void Every(TimeSpan interval, Action action) => Timers.StartPeriodicTimer(action, action, interval);
}

/// <summary>Repeats a query to other members until it is stopped, and passes on the answers.</summary>
internal sealed class QueryActor(TimeSpan interval, Action<IActorRef> ask, Action<ClusterMessage> answered)
    : ClusterActor
{
    protected override void PreStart()
    {
        ask(Self);
        Every(interval, () => ask(Self));
    }

    protected override void OnMessage(ClusterMessage message) => answered(message);
}
