using Akka.Actor;
using Serilog;
using TaskSwarm.Store;
using TaskSwarm.Store.Databases;

namespace TaskSwarm.Cluster.Runs;

/// <summary>How a node gets the password of a run's store. Only TLS carries one to it. Otherwise the node takes it from
/// its own address of that server, or, as any process does, from <c>PGPASSWORD</c> or the password file.</summary>
/// <param name="own">The address that the node was started with; null for none.</param>
internal sealed class NodeCredentials(StoreAddress? own)
{
    /// <summary>The environment variable in which a command gives its local nodes the address of the store.</summary>
    public const string Variable = "TASKSWARM_NODE_STORE";

    public static NodeCredentials None { get; } = new(null);

    /// <summary>Those of a node with a store of jobs, or with none.</summary>
    public static NodeCredentials OfNode(StoreAddress? jobs) =>
        new(Environment.GetEnvironmentVariable(Variable) is { Length: > 0 } given ? StoreAddress.Parse(given) : jobs);

    /// <summary>The address of a store as a member may put it into a message.</summary>
    public static string? ForSending(string? store, ActorSystem sender) =>
        store is null || sender.Settings.Config.GetBoolean(ClusterConfiguration.Transport + ".enable-ssl", false)
            ? store
            : StoreAddress.WithoutPassword(store);

    /// <summary>The message that the store's server has asked a node for a password in vain.</summary>
    public static string Lack(string node, string store) =>
        $"Node {node} has no password for {StoreAddress.Parse(store)}, and nodes are sent one only over TLS. Start "
        + "each node with the password in PGPASSWORD, in ~/.pgpass or in its own --store, or turn on TLS in --config.";

    /// <summary>The address with which this node opens a store that a message names.</summary>
    /// <exception cref="StoreException">The text is no address.</exception>
    public StoreAddress Complete(string store) => StoreAddress.Parse(store).WithPasswordsOf(own);

    /// <summary>Warns if the store needs a password that this node lacks. The run goes on while another node
    /// coordinates it, but this one could not take it over.</summary>
    public async Task WarnOfLackAsync(string node, string store, ILogger log)
    {
        try
        {
            StoreAddress address = Complete(store);
            if (address.HasNoPassword && !await StoreProbe.ReachesAsync(address))
            {
                await using RunStore opened = await RunStore.OpenAsync(
                    address, new StoreOptions { CreateIfMissing = false }, CancellationToken.None);
            }
        }
        catch (StoreException e)
        {
            // The coordinator reports all other failures of the store.
            if (PostgresDatabase.IsMissingPassword(e))
            {
                log.Warning("{Problem:l}", Lack(node, store));
            }
        }
    }
}
