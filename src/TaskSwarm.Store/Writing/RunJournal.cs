using Akka.Actor;
using Akka.Persistence;
using TaskSwarm.Store.Databases;
using TaskSwarm.Store.Tables;

namespace TaskSwarm.Store.Writing;

/// <summary>Writes the events and snapshots of one run, one attempt at a time. Not thread-safe.</summary>
internal sealed class RunJournal(Database database, string run) : IDisposable
{
    /// <summary>Longer than the databases' own timeouts; exceeded only if an answer is lost.</summary>
    private readonly TimeSpan _answerLimit =
        TimeSpan.FromSeconds(Math.Clamp(database.Options.RetryTimeout.TotalSeconds, 45, 1e6));

    private IActorRef? _actor;
    private TaskCompletionSource<object> _stopped = new();

    /// <summary>Persists an event; fails unless its sequence number is the next.</summary>
    public Task AppendAsync(long sequence, object item, CancellationToken stop) => AskAsync(async system =>
    {
        if (_actor is null)
        {
            _stopped = new TaskCompletionSource<object>(TaskCreationOptions.RunContinuationsAsynchronously);
            _actor = system.Actors.ActorOf(Props.Create<JournalActor>(run, _stopped));
        }

        return await await Task.WhenAny(_actor.Ask(new Append(sequence, item), stop), _stopped.Task);
    }, stop);

    /// <summary>Saves a snapshot, and then deletes the surplus ones.</summary>
    public async Task SaveAsync(long sequence, SnapshotRecord record, List<long> surplus, CancellationToken stop)
    {
        // Not by the actor, which would take its last sequence number: a resumed run repeats earlier epochs.
        var anyTime = DateTime.SpecifyKind(DateTime.MinValue, DateTimeKind.Utc);
        await AskAsync(s => s.Snapshots.Ask(new SaveSnapshot(new(run, sequence, anyTime), record), stop), stop);
        foreach (long old in surplus)
        {
            // A surplus snapshot that cannot be deleted is harmless.
            await AskAsync(s => s.Snapshots.Ask(new DeleteSnapshot(new(run, old, anyTime)), stop), stop);
        }
    }

    public void Dispose() => Interlocked.Exchange(ref _actor, null)?.Tell(PoisonPill.Instance);

    private Task<object> AskAsync(Func<PersistenceSystem, Task<object>> ask, CancellationToken stop) =>
        database.AskAsync(Database.WhileWriting(run), async system =>
        {
            // A single attempt that uses up the whole timeout is the last.
            Task<object> asking = ask(system);
            await ((Task)asking.WaitAsync(_answerLimit, stop)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            object answer = asking.IsCompleted || stop.IsCancellationRequested
                ? await asking
                : throw database.Translate(new TimeoutException(), Database.WhileWriting(run));
            if ((answer as Exception ?? (answer as SaveSnapshotFailure)?.Cause) is Exception failure)
            {
                // The write may have been committed; a new actor recovers the sequence number.
                Dispose();
                throw new IOException(failure.Message, failure);
            }

            return answer;
        }, stop);

    private sealed record Append(long Sequence, object Event);

    /// <summary>The persistent actor of a run. Its only state is its sequence number.</summary>
    private sealed class JournalActor(string run, TaskCompletionSource<object> stopped) : UntypedPersistentActor
    {
        public override string PersistenceId => run;

        public override Recovery Recovery => Recovery.None;

        protected override void OnRecover(object message)
        {
        }

        protected override void OnCommand(object message)
        {
            if (message is Append append && append.Sequence == LastSequenceNr + 1)
            {
                Persist(append.Event, _ => Sender.Tell(Akka.Done.Instance));
                return;
            }

            Fail(new InvalidOperationException("another writer was first"));
        }

        protected override void OnPersistFailure(Exception cause, object @event, long sequenceNr) => Fail(cause);

        protected override void OnPersistRejected(Exception cause, object @event, long sequenceNr) => Fail(cause);

        protected override void OnRecoveryFailure(Exception reason, object? message = null) => Fail(reason);

        protected override void PostStop() => Fail(new InvalidOperationException("the journal stopped"));

        private void Fail(Exception cause) => stopped.TrySetResult(cause);
    }
}
