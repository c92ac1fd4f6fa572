using TaskSwarm.Cluster.Messages;

namespace TaskSwarm.Cluster.Commands;

/// <summary>A command to a node, repeatedly: who are the members?</summary>
internal sealed record AskMembers : ClusterMessage;

/// <summary>A command to a node, and from there to all: nodes that end with their clients may end.</summary>
internal sealed record CommandLeaves : ClusterMessage;

/// <summary>The members as one node sees them. Commands learn the cluster's version from it, so its name and fields
/// must stay the same in all versions.</summary>
/// <param name="Node">The address of the node that answers.</param>
/// <param name="Members">All members, by address.</param>
/// <param name="Coordinator">The address of the oldest node; null while the node is in no cluster.</param>
/// <param name="LostStore">The store of the cluster's jobs, if no node has it any more; else null.</param>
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
