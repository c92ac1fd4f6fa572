using System.Reflection;
using Akka.Cluster;
using TaskSwarm.Hosting.Runs;

namespace TaskSwarm.Cluster.Members;

/// <summary>The version of the code that a member runs, announced as Akka's <c>app-version</c>. Nodes with different
/// code would together compute a run that neither version gives alone.</summary>
/// <param name="Name">The version of TaskSwarm with its commit, if the build knew one: <c>0.3.0+COMMIT</c>.</param>
/// <param name="Source">Its <see cref="BuildId.Source"/>; null for versions that announce nothing.</param>
/// <param name="Program">Its <see cref="BuildId.Program"/>.</param>
/// <param name="Runtime">The release of .NET, such as <c>11.0</c>, since digests differ between releases. Patches do
/// not count: machines get them at different times. Null suits any release.</param>
internal sealed record ProgramVersion(string Name, string? Source, string? Program = null, string? Runtime = null)
{
    public const string Remedy =
        "All members of a cluster must run the same version and build, on one release of .NET.";

    // The announcement's prefix. Akka accepts any version that begins with a letter and has no dot.
    private const string Mark = "taskswarm";

    public static ProgramVersion Own { get; } = new(
        typeof(ProgramVersion).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!
            .InformationalVersion,
        BuildId.Own.Source, BuildId.Own.Program, Environment.Version.ToString(fieldCount: 2));

    /// <summary>The value for <c>akka.cluster.app-version</c>.</summary>
    public string Announcement =>
        $"{Mark} {Name} {new BuildId(Source ?? "", Program)} {Runtime}".TrimEnd().Replace('.', '_');

    /// <summary>The version as jobs store it.</summary>
    public string WithoutCommit => $"{Name.Split('+')[0]} (source {Source}) on .NET {Runtime}";

    /// <summary>The version that a member has announced.</summary>
    public static ProgramVersion Of(Member member) => Read(member.AppVersion.Version);

    /// <summary>Reads an <see cref="Announcement"/>.</summary>
    public static ProgramVersion Read(string announcement) =>
        announcement.Replace('_', '.').Split(' ') is [Mark, string name, string text, .. string[] rest]
        && BuildId.Parse(text) is var build
            ? new ProgramVersion(name, build.Source, build.Program, rest.FirstOrDefault())
            : new ProgramVersion("0.2.0", null);

    /// <summary>The oldest node, which is the coordinator's and defines the cluster's version; null while no node is
    /// up.</summary>
    public static Member? OldestNode(ClusterEvent.CurrentClusterState cluster) =>
        NodeStoreTags.OldestWith(ClusterNode.Role, cluster);

    /// <summary>Whether two members may work on one run. A missing commit matches any, since a build without git, as in
    /// a container, has none.</summary>
    public bool Suits(ProgramVersion other) => Source == other.Source && SuitsProgram(other.Program)
        && (Runtime is null || other.Runtime is null || Runtime == other.Runtime)
        && (Name == other.Name || Name.Split('+')[0] == other.Name || Name == other.Name.Split('+')[0]);

    /// <summary>Whether two builds of a user's program are compatible. A member without user code matches every
    /// program, since it refuses to load a scenario that needs one.</summary>
    public bool SuitsProgram(string? other) => Program is null || other is null || Program == other;

    /// <summary>Why this process cannot work with a member, naming both versions; null if it can.</summary>
    public string? ObjectionTo(Member member) => ObjectionTo(ClusterMember.At(member.Address), Of(member));

    /// <inheritdoc cref="ObjectionTo(Member)"/>
    public string? ObjectionTo(string node, ProgramVersion other) =>
        Suits(other) ? null : $"{node} runs version {other}, and this is version {this}";

    public override string ToString()
    {
        if (Source is null)
        {
            return $"{Name} (a build too old to announce its source)";
        }

        string runtime = Runtime is null ? "" : $", .NET {Runtime}";
        string program = Program is null ? "" : $", program {Program}";
        return $"{Name} (source {Source}{runtime}{program})";
    }
}
