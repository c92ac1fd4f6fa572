using TaskSwarm.Cluster.Runs;
using TaskSwarm.Store;
using TaskSwarm.Store.Databases;

namespace TaskSwarm.Cluster.Members;

/// <summary>A singleton that needs a store, as the <see cref="StoreFailoverMonitor"/> of each node sees it.</summary>
internal interface IStoreDependent
{
    /// <summary>The address of the store, if the singleton is on this node and waits for it; else null.</summary>
    string? AwaitedStore { get; }

    /// <summary>Whether the singleton would reach that store from this node.</summary>
    Task<bool> ReachesAsync(string store);

    void NoteReachedByPeer();
}

/// <summary>The coordinator as a store user. Its store is that of its current run, so other nodes get the address with
/// the probe.</summary>
internal sealed class RunStoreDependent(NodeCredentials credentials) : IStoreDependent
{
    /// <summary>The store access of the last run that this node coordinated.</summary>
    internal volatile StoreAccess? Access;

    public string? AwaitedStore => Access is { IsAwaited: true } access ? access.Address : null;

    public Task<bool> ReachesAsync(string store) => StoreProbe.ReachesAsync(credentials.Complete(store));

    public void NoteReachedByPeer() => Access?.NoteReachedByPeer();
}

/// <summary>The job queue as a store user. Each node probes the job store with its own address and password.</summary>
internal sealed class JobStoreDependent(RunStore own, Akka.Cluster.Cluster cluster) : IStoreDependent
{
    public string? AwaitedStore => own.Database.IsAwaited && HasQueue ? own.Address.ToString() : null;

    private bool HasQueue =>
        NodeStoreTags.OldestWith(NodeStoreTags.WithStore, cluster.State)?.UniqueAddress
            == cluster.SelfUniqueAddress;

    public Task<bool> ReachesAsync(string store) => StoreProbe.ReachesAsync(own.Address);

    public void NoteReachedByPeer()
    {
        // Nothing to do: the queue waits for its store without a time limit.
    }
}
