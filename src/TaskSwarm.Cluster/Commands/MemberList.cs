using TaskSwarm.Cluster.Messages;

namespace TaskSwarm.Cluster.Commands;

/// <summary>From a command to a node, repeatedly: requests the <see cref="MemberList"/>.</summary>
internal sealed record AskMembers : ClusterMessage;

/// <summary>From an exiting command to a node, which forwards it to all nodes. Nodes with
/// <see cref="ClusterSettings.EndsWithClients"/> then leave.</summary>
internal sealed record CommandLeaves : ClusterMessage;

/// <summary>The members as one node sees them. Commands learn the cluster's version from it, so its name and fields
/// must stay the same in all versions.</summary>
/// <param name="Node">The address of the node that answers.</param>
/// <param name="Members">All members, by address.</param>
/// <param name="Coordinator">The address of the oldest node; null while the node is in no cluster.</param>
/// <param name="LostStore">The address of the job store, if no node with that store is left; else null.</param>
internal sealed record MemberList(
    string Node, IReadOnlyList<KnownMember> Members, string? Coordinator, string? LostStore) : ClusterMessage
{
    public IEnumerable<KnownMember> Nodes() => Members.Where(static member => member.IsNode);

    public KnownMember? Oldest() => Members.FirstOrDefault(member => member.Address == Coordinator);
}

/// <summary>A member with its Akka address, and the <see cref="Members.ProgramVersion.Announcement"/>.</summary>
internal sealed record KnownMember(string Address, ClusterMember Shown, bool IsNode, string Version)
{
    public const string Unreachable = "unreachable";
}
