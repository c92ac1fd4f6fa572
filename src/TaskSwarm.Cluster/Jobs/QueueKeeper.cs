using Akka.Actor;
using Akka.Pattern;
using Serilog;
using TaskSwarm.Cluster.Messages;

namespace TaskSwarm.Cluster.Jobs;

/// <summary>The singleton that runs the <see cref="JobQueue"/> for as long as this node may, and restarts it when its
/// store has failed.</summary>
/// <param name="queue">Creates the queue.</param>
/// <param name="check">Finds out whether this node may have the queue.</param>
/// <param name="ended">Called at the end of the singleton.</param>
/// <param name="refuse">Receives the objection of a cluster that has never had the queue.</param>
/// <param name="log">Receives why there is no queue.</param>
internal sealed class QueueKeeper(
    Props queue, Func<Task<LeaseState>> check, Action ended, Action<string> refuse, ILogger log)
    : UntypedActor, IWithTimers
{
    private const string Check = "check";

    private static readonly TimeSpan CheckTime = TimeSpan.FromSeconds(2);

    private IActorRef? _queue;
    private string? _objection;
    private bool _isStoreDown;
    private bool _hasHeld;

    public ITimerScheduler Timers { get; set; } = null!;

    protected override void PreStart() => Self.Tell(Check);

    protected override void PostStop() => ended();

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case Check:
                _ = Task.Run(check).PipeTo(Self);
                break;
            case LeaseState state:
                Follow(state);
                Timers.StartSingleTimer(Check, Check, CheckTime);
                break;
            case Status.Failure failure:
                NoteFailure(failure.Cause.GetBaseException().Message);
                Timers.StartSingleTimer(Check, Check, CheckTime);
                break;
            case MessageFragment when _objection is not null:
                MessageFragment.Send(Sender, new JobNews(null, [], default, [], []) { Objection = _objection }, Self);
                break;
            case MessageFragment:
                _queue?.Forward(message);
                break;
        }
    }

    private void NoteFailure(string reason)
    {
        if (!_isStoreDown)
        {
            log.Warning("Jobs wait for the store: {Reason:l}", reason);
        }

        _isStoreDown = true;
    }

    private void Follow(LeaseState state)
    {
        if (state.Objection is not null && _objection is null)
        {
            (_hasHeld ? objection => log.Warning("{Objection:l}", objection) : refuse)(state.Objection);
        }

        _isStoreDown = false;
        _objection = state.Objection;
        _hasHeld |= state.IsHeld;
        if (state.IsHeld)
        {
            _queue ??= Context.ActorOf(BackoffSupervisor.Props(Backoff.OnStop(
                queue, "queue", TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(5), randomFactor: 0.2,
                maxNrOfRetries: -1)));
        }
        else if (_queue is not null)
        {
            Context.Stop(_queue);
            _queue = null;
        }
    }
}
