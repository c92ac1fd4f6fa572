using Akka.Actor;
using Akka.Persistence;
using TaskSwarm.Store.Databases;
using TaskSwarm.Store.Tables;

namespace TaskSwarm.Store.Writing;

/// <summary>Writes the events and snapshots of one run, one attempt at a time.</summary>
/// <remarks>It sends the journal plugin's messages directly. A persistent actor would first query the sequence number,
/// which the writer already knows, and compiling that query takes a twentieth of a short run.</remarks>
internal sealed class RunJournalWriter(Database database, string run)
{
    /// <summary>Longer than the databases' own timeouts; exceeded only if an answer is lost.</summary>
    private readonly TimeSpan _answerLimit =
        TimeSpan.FromSeconds(Math.Clamp(database.Options.RetryTimeout.TotalSeconds, 45, 1e6));

    /// <summary>Persists an event; fails if its sequence number is taken.</summary>
    public Task AppendAsync(long sequence, object item, CancellationToken stop) => AskAsync(system =>
    {
        database.ReserveFor((item as StoredRecord)?.Bytes.Length ?? 0);
        var outcome = new TaskCompletionSource<object>(TaskCreationOptions.RunContinuationsAsynchronously);
        IActorRef receipt = system.Actors.ActorOf(Props.Create<Receipt>(outcome));
        var write = new AtomicWrite(new Persistent(item, sequence, run));
        system.Journal.Tell(new WriteMessages([write], receipt, actorInstanceId: 0));
        return outcome.Task.WaitAsync(stop);
    }, stop);

    /// <summary>Saves a snapshot, and then deletes the surplus ones.</summary>
    public async Task SaveAsync(long sequence, SnapshotRecord record, List<long> surplus, CancellationToken stop)
    {
        var anyTime = DateTime.SpecifyKind(DateTime.MinValue, DateTimeKind.Utc);
        database.ReserveFor(record.Bytes.Length);
        await AskAsync(s => s.Snapshots.Ask(new SaveSnapshot(new(run, sequence, anyTime), record), stop), stop);
        foreach (long old in surplus)
        {
            // A surplus snapshot that cannot be deleted is harmless.
            await AskAsync(s => s.Snapshots.Ask(new DeleteSnapshot(new(run, old, anyTime)), stop), stop);
        }
    }

    private Task<object> AskAsync(Func<PersistenceSystem, Task<object>> ask, CancellationToken stop) =>
        database.AskAsync(Database.WhileWriting(run), async system =>
        {
            // An attempt that uses up the whole timeout is not retried.
            Task<object> asking = ask(system);
            await ((Task)asking.WaitAsync(_answerLimit, stop)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            object answer = asking.IsCompleted || stop.IsCancellationRequested
                ? await asking
                : throw database.Translate(new TimeoutException(), Database.WhileWriting(run));
            if ((answer as Exception ?? (answer as SaveSnapshotFailure)?.Cause) is Exception failure)
            {
                throw new IOException(failure.Message, failure);
            }

            return answer;
        }, stop);

    /// <summary>A temporary actor that receives the journal's answer to one write.</summary>
    private sealed class Receipt(TaskCompletionSource<object> outcome) : UntypedActor
    {
        protected override void OnReceive(object message)
        {
            object? verdict = message switch
            {
                WriteMessageSuccess => message,
                WriteMessageRejected rejected => rejected.Cause,
                WriteMessageFailure failed => failed.Cause,
                _ => null,
            };
            if (verdict is not null)
            {
                outcome.TrySetResult(verdict);
                Context.Stop(Self);
            }
        }

        protected override void PostStop() =>
            outcome.TrySetResult(new InvalidOperationException("the journal stopped"));
    }
}
