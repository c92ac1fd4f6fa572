using System.Diagnostics;
using Serilog;
using TaskSwarm.Cluster.Messages;
using TaskSwarm.Store;
using TaskSwarm.Store.Databases;

namespace TaskSwarm.Cluster.Runs;

/// <summary>Opens a run's store for its coordinator, and again after each outage that has outlasted a writer's retries.
/// </summary>
internal sealed class StoreAccess(RunOrder order, NodeCredentials credentials, ILogger log)
{
    /// <summary>The lease on the run. A new coordinator must wait for it to expire, so it is not much longer than the
    /// cluster takes to remove a node.</summary>
    private static readonly TimeSpan Lease = TimeSpan.FromSeconds(15);

    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    /// <summary>If the store has never been opened, its address may be wrong. The run then fails unless another node
    /// reports within this time that it reaches the store.</summary>
    private static readonly TimeSpan AnswerTime = TimeSpan.FromSeconds(3);

    /// <summary>How long a node that reaches the store then has to take the run over.</summary>
    private static readonly TimeSpan HandoverTime = TimeSpan.FromSeconds(45);

    // Copies, not the order itself: the node keeps this object after the run, and an order holds the input files.
    private readonly string _run = order.RunId;
    private readonly bool _hasBegun = order.HasBegun;
    private readonly bool _isDetached = order.Submission is null;
    private volatile Database? _database;
    private volatile bool _hasFailed;
    private volatile bool _isReachedByPeer;

    public string? Address { get; } = order.Store;

    /// <summary>Whether the run waits for its store. Thread-safe.</summary>
    public bool IsAwaited => _hasFailed || _database?.IsAwaited == true;

    public void NoteReachedByPeer() => _isReachedByPeer = true;

    /// <summary>Runs <paramref name="work"/> with the open store, and again after each outage of a PostgreSQL server,
    /// until it succeeds or is stopped.</summary>
    /// <exception cref="StoreException">The failure is not an outage that can be waited for, or the wait was stopped.
    /// </exception>
    public async Task<T> UseAsync<T>(Func<RunStore, Task<T>> work, CancellationToken stop)
    {
        try
        {
            return await RepeatAsync(credentials.Complete(Address!), work, stop);
        }
        finally
        {
            _database = null;
            _hasFailed = false;
        }
    }

    private async Task<T> RepeatAsync<T>(StoreAddress address, Func<RunStore, Task<T>> work, CancellationToken stop)
    {
        var options = new StoreOptions
        {
            // A coordinator that takes over on another machine must not restart the run in a new, empty SQLite file.
            CreateIfMissing = !_hasBegun,
            Lease = Lease,
            OnTrouble = text => log.Warning("{Trouble}", text),
        };

        // A detached run was read from this store's job queue, so the address is right.
        bool isAddressRight = _hasBegun || _isDetached;
        var failing = new Stopwatch();
        while (true)
        {
            try
            {
                _database = Database.For(address, options);
                await using RunStore store = await RunStore.OpenDatabaseAsync(_database, CancellationToken.None);
                isAddressRight = true;
                _hasFailed = false;
                return await work(store);
            }
            catch (StoreUnavailableException e) when (e.IsTransient && address.SqlitePath is null)
            {
                failing.Start();
                if (!isAddressRight && failing.Elapsed > (_isReachedByPeer ? HandoverTime : AnswerTime))
                {
                    throw;
                }

                if (!_hasFailed && isAddressRight)
                {
                    log.Warning("Run {Run:l} waits for the store: {Reason:l}", _run, e.Message);
                }

                _hasFailed = true;
                await Task.Delay(Pause, CancellationToken.None);
                if (stop.IsCancellationRequested)
                {
                    throw;
                }
            }
        }
    }
}
