using Akka.Actor;
using Akka.Persistence;
using TaskSwarm.Store.Tables;

namespace TaskSwarm.Store.Writing;

/// <summary>
/// The persistent actor of a run: one event per epoch, one commit per event. Its only state is its sequence number, so
/// recovery reads no events.
/// </summary>
/// <remarks>
/// Akka stops a persistent actor after a failed write, since the write may or may not have been committed. The
/// supervisor then creates a new actor, which reads the actual sequence number.
/// </remarks>
internal sealed class RunJournal(string run) : UntypedPersistentActor
{
    private StoreSnapshot? _snapshot;
    private int _dropped;

    public override string PersistenceId => run;

    public override Recovery Recovery => Recovery.None;

    public static Props Props(string run) => Akka.Actor.Props.Create(() => new RunJournal(run));

    protected override void OnRecover(object message)
    {
        if (message is RecoveryCompleted)
        {
            Context.Parent.Tell(new JournalReady(LastSequenceNr));
        }
    }

    protected override void OnCommand(object message)
    {
        switch (message)
        {
            case StoreEpoch epoch:
                Store(epoch);
                break;
            case StoreSnapshot snapshot:
                (_snapshot, _dropped) = (snapshot, 0);
                // Not by SaveSnapshot, which takes the last sequence number: a resumed run repeats earlier ones.
                SnapshotStore.Tell(new SaveSnapshot(
                    new SnapshotMetadata(run, snapshot.Sequence, Context.System.Scheduler.Now.UtcDateTime),
                    snapshot.Record));
                break;
            case SaveSnapshotSuccess or DeleteSnapshotSuccess or DeleteSnapshotFailure when _snapshot is not null:
                // A surplus snapshot that cannot be deleted is harmless.
                DropNext(_snapshot);
                break;
            case SaveSnapshotFailure failure:
                Context.Parent.Tell(new JournalFailed(failure.Cause));
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    protected override void OnPersistFailure(Exception cause, object @event, long sequenceNr) =>
        Context.Parent.Tell(new JournalFailed(cause));

    protected override void OnPersistRejected(Exception cause, object @event, long sequenceNr) =>
        Context.Parent.Tell(new JournalFailed(cause));

    protected override void OnRecoveryFailure(Exception reason, object? message = null) =>
        Context.Parent.Tell(new JournalFailed(reason));

    private void DropNext(StoreSnapshot snapshot)
    {
        if (_dropped < snapshot.Surplus.Count)
        {
            DeleteSnapshot(snapshot.Surplus[_dropped++]);
            return;
        }

        Context.Parent.Tell(new JournalDone(snapshot));
        _snapshot = null;
    }

    private void Store(StoreEpoch epoch)
    {
        if (epoch.Sequence != LastSequenceNr + 1)
        {
            Context.Parent.Tell(new JournalFailed(new InvalidOperationException(
                $"the journal of run {run} stands at {LastSequenceNr}, so {epoch.Sequence} is not next")));
            return;
        }

        IActorRef parent = Context.Parent;
        Persist(epoch.Record, _ => parent.Tell(new JournalDone(epoch)));
    }
}

/// <summary>To the supervisor: write an epoch.</summary>
internal sealed record AcceptEpoch(EpochBlock Block);

/// <summary>To the supervisor: write a snapshot.</summary>
/// <param name="Block">The snapshot.</param>
/// <param name="EpochSum">The checksum to which it is bound; null for that of the epoch that was accepted last.</param>
internal sealed record AcceptSnapshot(SnapshotBlock Block, byte[]? EpochSum);

/// <summary>To the supervisor: commit the queue, then seal the run; null for an interrupted run.</summary>
/// <param name="Ending">The ending.</param>
/// <param name="EndedAt">Equal for all attempts, so that a retry recognises the seal of an earlier one.</param>
internal sealed record FinishRun(RunEnding? Ending, DateTimeOffset EndedAt);

/// <summary>To the journal: execute a command for this sequence number.</summary>
internal abstract record JournalCommand(long Sequence);

/// <summary>To the journal: persist an epoch.</summary>
internal sealed record StoreEpoch(long Sequence, EpochRecord Record) : JournalCommand(Sequence);

/// <summary>To the journal: save a snapshot after the epoch with that sequence number, then delete the surplus
/// ones.</summary>
internal sealed record StoreSnapshot(long Sequence, SnapshotRecord Record, IReadOnlyList<long> Surplus)
    : JournalCommand(Sequence);

/// <summary>From the journal: recovery is complete; the last sequence number.</summary>
internal sealed record JournalReady(long Sequence);

/// <summary>From the journal: the command is committed.</summary>
internal sealed record JournalDone(JournalCommand Command);

/// <summary>From the journal: it has failed or is about to stop.</summary>
internal sealed record JournalFailed(Exception Cause);
