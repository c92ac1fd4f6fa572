using System.Data.Common;
using Akka.Actor;
using TaskSwarm.Store.Tables;

namespace TaskSwarm.Store.Writing;

/// <summary>Writes a run to its database: a short one at once, others by persistent actors.</summary>
/// <param name="start">The initial state of the writer.</param>
/// <param name="system">The store's actor system, which starts with the first run that needs it.</param>
/// <param name="store">The store, for what is written beside the journal.</param>
internal sealed class RunBackend(WriterStart start, Lazy<Task<PersistenceSystem>> system, RunStore store)
{
    private string Id => start.Run.Id;

    public RunStore Store => store;

    public Owner Owner => start.Owner;

    /// <summary>Size in bytes above which a value is stored in pieces.</summary>
    public int PieceBytes => start.Database.Options.PieceBytes;

    /// <summary>The time by the store's clock.</summary>
    public DateTimeOffset Now => start.Database.Options.Clock.GetUtcNow();

    /// <summary>Starts the actor that writes the run and repeats what fails.</summary>
    /// <returns>The supervisor, or <c>Nobody</c> if the store was closed before.</returns>
    public async Task<IActorRef> StartSupervisorAsync()
    {
        try
        {
            PersistenceSystem running = await system.Value;
            // A supervisor created while its system terminates may never report its end.
            _ = running.Ended.ContinueWith(
                _ => Forsake(), CancellationToken.None, TaskContinuationOptions.None, TaskScheduler.Default);
            return running.Start(JournalSupervisor.Props(start));
        }
        catch (InvalidOperationException)
        {
            Forsake();
            return ActorRefs.Nobody;
        }
    }

    /// <summary>Writes all epochs of a run and its ending, without actors.</summary>
    /// <param name="epochs">The epochs.</param>
    /// <param name="ending">The ending.</param>
    /// <param name="endedAt">When the run ended; a supervisor must use the same time.</param>
    /// <returns>False if the database failed: then the supervisor writes what is missing.</returns>
    public async Task<bool> TryWriteWholeAsync(
        IReadOnlyList<EpochBlock> epochs, RunEnding ending, DateTimeOffset endedAt)
    {
        try
        {
            if (!await start.Database.WriteAsync(Id, c => WriteAsync(c, epochs, ending, endedAt), default))
            {
                return false;
            }
        }
        catch (Exception e) when (e is DbException or TimeoutException or IOException or StoreException)
        {
            return false;
        }

        foreach (EpochBlock block in epochs)
        {
            start.Link.Commit(block.Number);
            block.OnPacked?.Invoke();
        }

        LiveOwners.Remove(start.Owner);
        start.Link.Seal();
        return true;
    }

    private async Task<bool> WriteAsync(
        DbConnection connection, IReadOnlyList<EpochBlock> epochs, RunEnding ending, DateTimeOffset endedAt)
    {
        byte[] sum = start.Sum;
        long events = start.TotalEvents;
        long sequence = start.OwnEpochs;
        foreach (EpochBlock block in epochs)
        {
            EpochRecord record = EpochRecord.Of(block, start.Owner.Token, sum, events);
            await JournalTable.AddAsync(connection, Id, ++sequence, record, CancellationToken.None);
            (sum, events) = (record.Sum, record.TotalEvents);
        }

        return await start.Runs.SealAsync(
            connection, Id, start.Owner.Token, ending, endedAt, sum, CancellationToken.None);
    }

    private void Forsake()
    {
        LiveOwners.Remove(start.Owner);
        start.Link.Fail(
            new StoreException($"The store {start.Database.Address} was closed while run {Id} was written."));
    }
}
