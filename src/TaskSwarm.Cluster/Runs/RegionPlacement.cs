using System.Collections.Immutable;
using System.Globalization;
using Akka.Actor;
using Akka.Cluster.Sharding;
using TaskSwarm.Cluster.Members;
using TaskSwarm.Cluster.Messages;

namespace TaskSwarm.Cluster.Runs;

/// <summary>
/// Assigns the run's regions to the available nodes, and tracks where the regions' shards are located. Used on the
/// coordinator's node. Thread-safe.
/// </summary>
internal sealed class RegionPlacement
{
    private readonly AvailableNodes _nodes;
    private readonly string _me;
    private volatile Shards _shards = new(null, []);

    public RegionPlacement(AvailableNodes nodes, string me)
    {
        _nodes = nodes;
        _me = me;
        _nodes.Changed += () => Changed?.Invoke();
    }

    /// <summary>Raised when a shard has moved, or a node has joined or left.</summary>
    public event Action? Changed;

    /// <summary>The regions assigned to each node; the coordinator's node is the first.</summary>
    public IReadOnlyList<NodeRegions> Division
    {
        get
        {
            (string? role, string?[] located) = _shards;
            return Divide(_nodes.With(role), _me, located.Length);
        }
    }

    /// <summary>The node assigned to each region, by region.</summary>
    public IReadOnlyList<string> ByRegion => NodesByRegion(Division);

    /// <summary>The regions whose shards are not known to be on their assigned node.</summary>
    public IReadOnlyList<int> Misplaced =>
        [.. ByRegion.Zip(_shards.Located).Index().Where(r => r.Item.First != r.Item.Second).Select(r => r.Index)];

    public int Regions => _shards.Located.Length;

    public static IReadOnlyList<string> NodesByRegion(IReadOnlyList<NodeRegions> division) =>
        [.. division.SelectMany(static n => n.Regions.Select(_ => n.Node))];

    /// <summary>Assigns contiguous blocks of regions evenly to nodes; the coordinator's node is the first.</summary>
    /// <param name="nodes">The nodes that can carry regions.</param>
    /// <param name="me">The coordinator's node; if it is not among the nodes, it gets no region.</param>
    /// <param name="regions">Number of regions, at least 1.</param>
    public static IReadOnlyList<NodeRegions> Divide(IReadOnlyList<string> nodes, string me, int regions)
    {
        bool carries = nodes.Count == 0 || nodes.Contains(me);
        string[] carriers = [.. carries ? [me] : Array.Empty<string>(), .. nodes.Where(n => n != me)];
        int count = Math.Min(carriers.Length, regions);
        IEnumerable<NodeRegions> blocks = carriers.Take(count).Select((node, i) => new NodeRegions(
            node, [.. Enumerable.Range(0, regions).Where(r => (int)((long)r * count / regions) == i)]));
        return [.. carries ? [] : new[] { new NodeRegions(me, []) }, .. blocks];
    }

    /// <summary>Sets the role of the nodes (null: any) and the number of regions (0 after the run).</summary>
    public void Want(string? role, int regions) => _shards = new Shards(role, new string?[regions]);

    /// <summary>Records the node on which a region's shard is located.</summary>
    public void Note(RegionLocated shard)
    {
        string?[] located = _shards.Located;
        if ((uint)shard.Region < (uint)located.Length
            && Interlocked.Exchange(ref located[shard.Region], shard.Node) != shard.Node)
        {
            Changed?.Invoke();
        }
    }

    /// <summary>The role that one run asks for, and the node of each of its shards, once that is known.</summary>
    private sealed record Shards(string? Role, string?[] Located);
}

/// <summary>The coordinator to a region's shard: report your node.</summary>
internal sealed record LocateRegion(int Region);

/// <summary>
/// A region's remembered entity, which Akka's sharding keeps on the node assigned to the region. It only reports its
/// location; the region itself moves between two windows.
/// </summary>
internal sealed class RegionEntity : ReceiveActor
{
    public RegionEntity(string node) => Receive<LocateRegion>(
        question => MessageFragment.Send(Sender, new RegionLocated(question.Region, node), Self));
}

/// <summary>One shard per region, placed independently. Both ids are the region's number.</summary>
internal sealed class RegionExtractor : IMessageExtractor
{
    public string? EntityId(object message) =>
        (message as LocateRegion)?.Region.ToString(CultureInfo.InvariantCulture);

    public object EntityMessage(object message) => message;

    public string? ShardId(object message) => EntityId(message);

    public string ShardId(string entityId, object? messageHint = null) => entityId;
}

/// <summary>
/// Allocates shards according to <see cref="RegionPlacement"/>: contiguous blocks of regions, evenly, on nodes of the
/// run's role. Called on the node of Akka's shard coordinator, which is the oldest node as well.
/// </summary>
internal sealed class RegionAllocationStrategy(RegionPlacement placement, Address me) : IShardAllocationStrategy
{
    public Task<IActorRef> AllocateShard(
        IActorRef requester, string shardId,
        IImmutableDictionary<IActorRef, IImmutableList<string>> currentShardAllocations)
    {
        string? node = NodeFor(shardId, placement.ByRegion);
        return Task.FromResult(
            currentShardAllocations.Keys.FirstOrDefault(r => AddressOf(r) == node)
            ?? currentShardAllocations.OrderBy(static a => a.Value.Count)
                .ThenBy(static a => a.Key.Path.ToStringWithAddress(), StringComparer.Ordinal).First().Key);
    }

    public Task<IImmutableSet<string>> Rebalance(
        IImmutableDictionary<IActorRef, IImmutableList<string>> currentShardAllocations,
        IImmutableSet<string> rebalanceInProgress)
    {
        IReadOnlyList<string> wanted = placement.ByRegion;
        HashSet<string> nodes = [.. currentShardAllocations.Keys.Select(AddressOf)];
        IImmutableSet<string> misplaced =
        [
            .. currentShardAllocations.SelectMany(a => a.Value.Where(
                s => NodeFor(s, wanted) is string node && node != AddressOf(a.Key) && nodes.Contains(node))),
        ];
        return Task.FromResult(misplaced.Except(rebalanceInProgress));
    }

    /// <summary>Null for a shard left over from an earlier run with more regions, which may be on any node.</summary>
    private static string? NodeFor(string shard, IReadOnlyList<string> nodes) =>
        int.TryParse(shard, NumberStyles.None, CultureInfo.InvariantCulture, out int region) && region < nodes.Count
            ? nodes[region]
            : null;

    /// <summary>The node's address; references to local actors have no host.</summary>
    private string AddressOf(IActorRef region) =>
        (region.Path.Address.HasLocalScope ? me : region.Path.Address).ToString();
}
