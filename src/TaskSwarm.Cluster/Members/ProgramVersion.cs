using System.Globalization;
using System.Reflection;
using Akka.Cluster;
using TaskSwarm.Kernel.Random;

namespace TaskSwarm.Cluster.Members;

/// <summary>The version of TaskSwarm that a member runs, announced as Akka's <c>app-version</c>. Nodes of different
/// versions would compute a run that neither version gives.</summary>
/// <param name="Name">The version with its commit, if the build knew one: <c>0.3.0+COMMIT</c>.</param>
/// <param name="Source">A hash of the source code; null for versions that announce nothing.</param>
internal sealed record ProgramVersion(string Name, string? Source)
{
    public const string Remedy = "All members of a cluster must run the same version.";

    // Akka takes any text that begins with a letter and has no dot.
    private const string Mark = "taskswarm";

    public static ProgramVersion Own { get; } = Of(typeof(ProgramVersion).Assembly);

    /// <summary>The value for <c>akka.cluster.app-version</c>.</summary>
    public string Announcement => $"{Mark} {Name.Replace('.', '_')} {Source}";

    /// <summary>The version as jobs store it.</summary>
    public string WithoutCommit => $"{Name.Split('+')[0]} (source {Source})";

    /// <summary>The version that a member has announced.</summary>
    public static ProgramVersion Of(Member member) => Read(member.AppVersion.Version);

    /// <summary>Reads an <see cref="Announcement"/>.</summary>
    public static ProgramVersion Read(string announcement) =>
        announcement.Split(' ') is [Mark, string name, string source]
            ? new ProgramVersion(name.Replace('_', '.'), source)
            : new ProgramVersion("0.2.0", null);

    /// <summary>The node whose version is that of a cluster: the oldest, which is the coordinator's. Null while none
    /// is up.</summary>
    public static Member? OldestNode(ClusterEvent.CurrentClusterState cluster) =>
        MemberRoles.OldestWith(ClusterNode.Role, cluster);

    /// <summary>Whether two members may work on one run. A build without git, as in a container, names no commit.
    /// </summary>
    public bool Suits(ProgramVersion other) => Source == other.Source
        && (Name == other.Name || Name.Split('+')[0] == other.Name || Name == other.Name.Split('+')[0]);

    /// <summary>Why this process cannot work with a member, naming both versions; null if it can.</summary>
    public string? ObjectionTo(Member member) => ObjectionTo(ClusterMember.At(member.Address), Of(member));

    /// <inheritdoc cref="ObjectionTo(Member)"/>
    public string? ObjectionTo(string node, ProgramVersion other) =>
        Suits(other) ? null : $"{node} runs version {other}, and this is version {this}";

    public override string ToString() =>
        Source is null ? $"{Name} (a build too old to announce its source)" : $"{Name} (source {Source})";

    private static ProgramVersion Of(Assembly assembly)
    {
        // Sorted, since systems list files in different orders.
        ulong hash = assembly.GetCustomAttributes<AssemblyMetadataAttribute>().Single(a => a.Key == "SourceHashes")
            .Value!.Split(' ').Order(StringComparer.Ordinal)
            .Aggregate(StableHash.Seed, static (sum, file) => StableHash.Combine(sum, StableHash.Of(file)));
        return new ProgramVersion(
            assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!.InformationalVersion,
            ((uint)hash).ToString("x8", CultureInfo.InvariantCulture));
    }
}
