using Akka.Actor;
using Akka.Persistence;
using TaskSwarm.Store.Tables;

namespace TaskSwarm.Store.Writing;

/// <summary>Writes the rows of one run through Akka.Persistence, one attempt at a time. Not thread-safe.</summary>
/// <remarks>
/// Starting the actor system takes longer than a short run. So a writer's first two epochs, which is all that such a
/// run has, are inserted directly, by the statement that <see cref="StoreJournal"/> uses.
/// </remarks>
internal sealed class RunJournal(Database database, PersistenceSystem system, ClaimedRun run)
{
    /// <summary>Age at which a run starts the actor system, so that it is ready for the third epoch.</summary>
    private static readonly TimeSpan ShortRun = TimeSpan.FromMilliseconds(400);

    /// <summary>Longer than the databases' own timeouts; exceeded only if an answer is lost.</summary>
    private readonly TimeSpan _answerLimit =
        TimeSpan.FromSeconds(Math.Clamp(database.Options.RetryTimeout.TotalSeconds, 45, 1e6));

    private int _directInserts = 2;
    private IActorRef? _actor;
    private TaskCompletionSource<object> _stopped = new();

    private string Id => run.Record.Id;

    public async Task WarmUpAsync(CancellationToken stop)
    {
        if (run.Record.Keep != RunKeep.Summary)
        {
            await Task.Delay(ShortRun, stop);
            await system.StartAsync();
        }
    }

    public Task AppendAsync(long sequence, EpochRecord record, CancellationToken stop)
    {
        if (_directInserts == 0)
        {
            return AskAsync(new JournalActor.Append(sequence, record), stop);
        }

        _directInserts--;
        return database.RequestAsync(run.During, s => JournalTable.AddAsync(s, Id, sequence, record), stop);
    }

    /// <summary>Saves a snapshot, and then deletes the surplus ones.</summary>
    public async Task SaveAsync(long sequence, SnapshotRecord record, List<long> surplus, CancellationToken stop)
    {
        await AskAsync(new SaveSnapshot(new SnapshotMetadata(Id, sequence, DateTime.UtcNow), record), stop);
        foreach (long old in surplus)
        {
            // Without a time, any matches. A surplus snapshot that cannot be deleted is harmless.
            var none = DateTime.SpecifyKind(DateTime.MinValue, DateTimeKind.Utc);
            await AskAsync(new DeleteSnapshot(new SnapshotMetadata(Id, old, none)), stop);
        }
    }

    public void Stop()
    {
        _actor?.Tell(PoisonPill.Instance);
        _actor = null;
    }

    /// <summary>Sends a command. After a failure, the next one goes to a new actor, which reads the sequence number
    /// from the database.</summary>
    private async Task AskAsync(object command, CancellationToken stop)
    {
        if (_actor is null)
        {
            // The actor would not learn of a direct insert.
            _directInserts = 0;
            _stopped = new TaskCompletionSource<object>(TaskCreationOptions.RunContinuationsAsynchronously);
            _actor = (await system.StartAsync()).ActorOf(JournalActor.Props(Id, _stopped));
        }

        object answer;
        try
        {
            answer = await await Task.WhenAny(_actor.Ask(command, stop), _stopped.Task).WaitAsync(_answerLimit, stop);
        }
        catch (TimeoutException e)
        {
            // A single attempt has used up the whole timeout.
            throw database.Translate(e, run.During);
        }

        if ((answer as Exception ?? (answer as SaveSnapshotFailure)?.Cause) is Exception failure)
        {
            Stop();
            throw failure;
        }
    }
}

/// <summary>
/// The persistent actor of a run: one event per epoch, one commit per event. Its only state is its sequence number, so
/// recovery reads no events. It stops at any failure, since the write may or may not have been committed.
/// </summary>
/// <param name="run">The run's id.</param>
/// <param name="stopped">Receives the exception that has stopped the actor.</param>
internal sealed class JournalActor(string run, TaskCompletionSource<object> stopped) : UntypedPersistentActor
{
    public override string PersistenceId => run;

    public override Recovery Recovery => Recovery.None;

    public static Props Props(string run, TaskCompletionSource<object> stopped) =>
        Akka.Actor.Props.Create(() => new JournalActor(run, stopped));

    protected override void OnRecover(object message)
    {
    }

    protected override void OnCommand(object message)
    {
        switch (message)
        {
            case Append epoch when epoch.Sequence == LastSequenceNr + 1:
                Persist(epoch.Record, _ => Sender.Tell(Akka.Done.Instance));
                break;
            case Append epoch:
                Fail(new InvalidOperationException($"the journal is at {LastSequenceNr}, not before {epoch.Sequence}"));
                break;
            case ISnapshotRequest:
                // Not by SaveSnapshot, which takes the last sequence number: a resumed run repeats earlier ones.
                SnapshotStore.Forward(message);
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    protected override void OnPersistFailure(Exception cause, object @event, long sequenceNr) => Fail(cause);

    protected override void OnPersistRejected(Exception cause, object @event, long sequenceNr) => Fail(cause);

    protected override void OnRecoveryFailure(Exception reason, object? message = null) => Fail(reason);

    protected override void PostStop() => Fail(new InvalidOperationException("the journal stopped"));

    private void Fail(Exception cause) => stopped.TrySetResult(cause);

    /// <summary>Persist an epoch, whose sequence number must be the next.</summary>
    internal sealed record Append(long Sequence, EpochRecord Record);
}
