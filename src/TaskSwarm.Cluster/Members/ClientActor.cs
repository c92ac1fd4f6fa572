using System.Diagnostics;
using System.Globalization;
using Akka.Actor;
using TaskSwarm.Cluster.Messages;

namespace TaskSwarm.Cluster.Members;

/// <summary>Requests one run from the coordinator until the run has ended, even if the coordinator changes. It
/// orders only once the nodes are known, and <c>objection</c> has nothing against them.</summary>
internal sealed class ClientActor(
    IActorRef coordinator, string expected, RunOrder order, Func<string?> objection,
    Action<ClusterProgress, ActorPath> progress, TaskCompletionSource<ClusterMessage> ended, Action<TimeSpan> silent,
    CancellationToken stop) : ClusterActor
{
    private static readonly TimeSpan AskTime = TimeSpan.FromMilliseconds(300);
    private static readonly TimeSpan StopTime = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan LongSilence = TimeSpan.FromSeconds(20);

    private RunOrder _order = order;
    private long _heard = Stopwatch.GetTimestamp();
    private bool _told;
    private bool _isKnown;
    private bool _waits = true;

    protected override void PreStart()
    {
        Ask();
        Every(AskTime, Ask);
        Every(StopTime, () =>
        {
            if (stop.IsCancellationRequested)
            {
                Ask();
            }
        });
    }

    protected override void OnMessage(ClusterMessage message)
    {
        _heard = Stopwatch.GetTimestamp();
        _told = false;
        switch (message)
        {
            case RunStatus status when status.RunId == _order.RunId:
                _isKnown = true;
                _waits = status.Progress.WaitsFor is not null;
                _order = _order with { HasBegun = _order.HasBegun || status.Progress.Divisions > 0 };
                progress(status.Progress, Sender.Path);
                break;
            case RunUnknown unknown when unknown.RunId == _order.RunId:
                // A new coordinator has replaced the former one.
                _isKnown = false;
                break;
            case RunEnded how when how.RunId == _order.RunId:
            case RunFailed failed when failed.RunId == _order.RunId:
                ended.TrySetResult(message);
                break;
        }
    }

    private void Ask()
    {
        if (stop.IsCancellationRequested)
        {
            Send(coordinator, new StopRun(_order.RunId));
            if (_waits && !_order.HasBegun)
            {
                // The cluster may never form, or be busy with another run for hours.
                Fail("The run was stopped before it had started.", RunFailureKind.Stopped);
                return;
            }
        }

        Request();
        TimeSpan silence = Stopwatch.GetElapsedTime(_heard);
        if (silence > _order.WaitLimit)
        {
            string why = _order.HasBegun ? "it has gone down, or this process no longer reaches it" : expected;
            Fail(string.Create(
                CultureInfo.InvariantCulture,
                $"The cluster has not answered for {_order.WaitLimit.TotalSeconds} s: {why}."), _order.FailureOnceLost);
        }
        else if (!_told && silence > LongSilence)
        {
            _told = true;
            silent(LongSilence);
        }

        if (stop.IsCancellationRequested && silence > StopTimeout)
        {
            // A stop request must not wait for an unreachable cluster.
            Fail("The coordinator does not answer; the run may not have stopped.", _order.FailureOnceLost);
        }
    }

    private void Request()
    {
        if (_isKnown)
        {
            Send(coordinator, new AskRun(_order.RunId));
        }
        else if (ProgramVersion.OldestNode(Akka.Cluster.Cluster.Get(Context.System).State) is not null)
        {
            if (objection() is string reason)
            {
                Fail(reason, _order.HasBegun ? _order.FailureOnceLost : RunFailureKind.Invalid);
                return;
            }

            Send(coordinator, new EnsureRun(_order));
        }
    }

    private void Fail(string reason, RunFailureKind kind) =>
        ended.TrySetResult(new RunFailed(_order.RunId, reason, kind));
}
