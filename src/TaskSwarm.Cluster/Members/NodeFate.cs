using Akka.Actor;
using Akka.Cluster;

namespace TaskSwarm.Cluster.Members;

/// <summary>Why a node ends: Akka ends its actor system in the same way for every reason. Thread-safe.</summary>
internal sealed class NodeFate
{
    internal volatile bool IsAskedToLeave;

    /// <summary>Why the cluster has marked the node as down, for users; null if it has not.</summary>
    internal volatile string? Removal;

    /// <summary>Why the node's version or store does not suit its cluster, for users; null if it does.</summary>
    internal volatile string? Refusal;

    /// <summary>The nodes of the cluster for which the node leaves its own; empty if it does not.</summary>
    internal volatile IReadOnlyList<string> OtherCluster = [];

    /// <summary>Whether it leaves only to pass its singletons on, so that the other cluster is its own.</summary>
    internal volatile bool StepsDown;
}

/// <summary>Records why the cluster removes this node, and keeps all nodes at the version and the store of the
/// oldest.</summary>
/// <remarks>A node of another version leaves by itself, and the oldest makes it leave too, since the first versions did
/// not check. Akka has no way to refuse a member before it joins.</remarks>
internal sealed class FateActor(ProgramVersion own, NamedStore? store, NodeFate fate, Action<string> warn)
    : UntypedActor
{
    private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(Context.System);
    private readonly SortedSet<string> _unreachable = new(StringComparer.Ordinal);
    private readonly HashSet<UniqueAddress> _refused = [];
    private bool _hasWarned;

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case ClusterEvent.UnreachableMember e:
                _unreachable.Add(ClusterMember.At(e.Member.Address));
                break;
            case ClusterEvent.ReachableMember e:
                _unreachable.Remove(ClusterMember.At(e.Member.Address));
                break;
            case ClusterEvent.MemberRemoved e:
                _unreachable.Remove(ClusterMember.At(e.Member.Address));
                break;
            case ClusterEvent.MemberDowned e when e.Member.UniqueAddress == _cluster.SelfUniqueAddress:
                fate.Removal ??= Reason();
                break;
            case ClusterEvent.IMemberEvent:
                // Events come member by member; only the whole state tells which is the oldest.
                _cluster.SendCurrentClusterState(Self);
                break;
            case ClusterEvent.CurrentClusterState state when ProgramVersion.OldestNode(state) is Member oldest:
                CheckVersion(state, oldest);
                CheckStore(state);
                break;
        }
    }

    protected override void PreStart() => _cluster.Subscribe(
        Self, ClusterEvent.InitialStateAsEvents, typeof(ClusterEvent.ReachabilityEvent),
        typeof(ClusterEvent.IMemberEvent));

    protected override void PostStop() => _cluster.Unsubscribe(Self);

    private string Reason()
    {
        string me = ClusterMember.At(_cluster.SelfAddress);
        string[] others = [.. _unreachable.Where(member => member != me)];
        IEnumerable<string> members = _cluster.State.Members.Select(static member => ClusterMember.At(member.Address));
        if (LoopbackNode.Among([me, .. others, .. members]).Contains(me))
        {
            return "other machines cannot connect to its loopback address, and a second node with that address "
                + "replaces it, so it needs --host";
        }

        if (LoopbackNode.Among([me, .. others]) is [string peer, ..])
        {
            return $"it could not reach {string.Join(" and ", others)}; node {peer} has a loopback address, and needs "
                + "--host";
        }

        return others.Length > 0
            ? $"it could not reach {string.Join(" and ", others)}, and was on the losing side of the partition"
            : "other members could not reach it for too long";
    }

    /// <summary>Jobs would go to one store or the other, by the age of the nodes. A node without a store does no harm,
    /// since it does not get their queue.</summary>
    private void CheckStore(ClusterEvent.CurrentClusterState state)
    {
        Member? keeper = MemberRoles.OldestWith(MemberRoles.WithStore, state);
        if (keeper is null || MemberRoles.StoreOf(keeper.Roles) is not NamedStore theirs || theirs.Id == store?.Id)
        {
            return;
        }

        string where = $"node {ClusterMember.At(keeper.Address)} keeps the cluster's jobs in {theirs.Address}";
        if (store is not null)
        {
            fate.Refusal ??= $"Cannot join the cluster: {where}, and {store.Address} is another store. Give all nodes "
                + "the same --store.";
            _cluster.Leave(_cluster.SelfAddress);
        }
        else if (!_hasWarned)
        {
            _hasWarned = true;
            warn($"This node has no store, but {where}. It works on jobs, but cannot keep them if the nodes with the "
                + "store are lost; give it the same --store.");
        }
    }

    private void CheckVersion(ClusterEvent.CurrentClusterState state, Member oldest)
    {
        if (own.ObjectionTo(oldest) is string objection)
        {
            fate.Refusal ??= $"Cannot join the cluster: node {objection}. {ProgramVersion.Remedy}";
            _cluster.Leave(_cluster.SelfAddress);
        }
        else if (oldest.UniqueAddress == _cluster.SelfUniqueAddress)
        {
            foreach (Member node in state.Members.Where(static m => m.HasRole(ClusterNode.Role)))
            {
                if (own.ObjectionTo(node) is string other && _refused.Add(node.UniqueAddress))
                {
                    warn($"Refused a node: {other}");
                    _cluster.Leave(node.Address);
                }
            }
        }
    }
}
