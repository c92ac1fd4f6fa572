using System.Diagnostics;
using Akka.Actor;
using Akka.Cluster;
using TaskSwarm.Cluster.Connections;
using TaskSwarm.Cluster.Messages;

namespace TaskSwarm.Cluster.Members;

/// <summary>Asks the seed nodes outside this node's cluster which cluster they are in. From their answers it forms a
/// cluster if there is none, or detects a second cluster; see <see cref="ClusterFormationRules"/>.</summary>
/// <remarks>Akka lets only the first seed node form a cluster, even if a running cluster is just slow or cut off, and
/// never looks for that cluster again.</remarks>
/// <param name="seeds">The seed nodes in the user's order, which may include this node.</param>
/// <param name="giveWay">Receives the nodes of a cluster that this node should join instead of its own.</param>
internal sealed class ClusterFormationActor(IReadOnlyList<Address> seeds, Action<IReadOnlyList<string>> giveWay)
    : ClusterActor
{
    public const string Name = "seeds";

    private static readonly TimeSpan AskTime = TimeSpan.FromSeconds(1);

    /// <summary>How long a seed node's answer stays valid.</summary>
    private static readonly TimeSpan AnswerLifetime = TimeSpan.FromSeconds(5);

    /// <summary>How long seed nodes must be silent before a cluster is formed without them.</summary>
    private static readonly TimeSpan SeedSilence = TimeSpan.FromSeconds(10);

    private readonly Akka.Cluster.Cluster _cluster = Akka.Cluster.Cluster.Get(Context.System);
    private readonly ConnectionResultTable _peers = ConnectionResultTable.Of(Context.System);
    private readonly Dictionary<string, long> _waiting = [];
    private Address[] _seeds = [.. seeds];
    private long _heardOfCluster = Stopwatch.GetTimestamp();
    private bool _hasJoined;

    private string Me => ClusterMember.At(_cluster.SelfAddress);

    protected override void PreStart()
    {
        Ask();
        Every(AskTime, new AskSeeds());
    }

    protected override void OnMessage(ClusterMessage message)
    {
        if (message is not SeedReport report)
        {
            return;
        }

        string[] nodes = Nodes();
        if (report.IsQuestion)
        {
            Answer(new SeedReport(Me, nodes, IsQuestion: false));
        }

        if (_seeds.Select(ClusterMember.At).Contains(report.Node))
        {
            Note(report);
        }

        // Never leave a cluster that a command has started for itself: the command would be left without nodes.
        if (ClusterFormationRules.GivesWay(nodes, report.Nodes) && _cluster.State.Members.All(IsNode))
        {
            giveWay(report.Nodes);
        }
    }

    protected override void OnLocalMessage(object message)
    {
        switch (message)
        {
            case AskSeeds:
                Ask();
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    private void Note(SeedReport report)
    {
        if (report.Nodes.Count > 0)
        {
            _waiting.Remove(report.Node);
            _heardOfCluster = Stopwatch.GetTimestamp();
        }
        else
        {
            _waiting[report.Node] = Stopwatch.GetTimestamp();
            FormIfDue();
        }
    }

    private void Ask()
    {
        LearnNames();
        string[] nodes = Nodes();
        foreach (Address seed in _seeds.Where(s => s != _cluster.SelfAddress && !nodes.Contains(ClusterMember.At(s))))
        {
            Send(Context.ActorSelection($"{seed}/user/{Name}"), new SeedReport(Me, nodes, IsQuestion: true));
        }

        FormIfDue();
    }

    /// <summary>Replaces the seed addresses as the user spelled them by the names that the seed nodes report. One of
    /// them may turn out to be this node.</summary>
    private void LearnNames()
    {
        Address[] named = [.. seeds.Select(_peers.NameOf).Distinct()];
        if (!named.SequenceEqual(_seeds) && !_hasJoined)
        {
            _cluster.JoinSeedNodes(named.Where(seed => seed != _cluster.SelfAddress));
        }

        _seeds = named;
    }

    private void FormIfDue()
    {
        _hasJoined |= _cluster.State.Members.Count > 0;
        bool IsWaiting(string seed) =>
            _waiting.TryGetValue(seed, out long heard) && Stopwatch.GetElapsedTime(heard) < AnswerLifetime;
        bool IsClosed(string seed) => _peers.IsClosed(MemberAddress.Parse(seed));
        string[] names = [.. _seeds.Select(ClusterMember.At)];
        TimeSpan quiet = Stopwatch.GetElapsedTime(_heardOfCluster);
        bool isOverdue = quiet > SeedSilence && quiet > _cluster.Settings.SeedNodeTimeout;
        if (!_hasJoined && ClusterFormationRules.Forms(Me, names, IsWaiting, IsClosed, isOverdue))
        {
            _hasJoined = true;
            _cluster.Join(_cluster.SelfAddress);
        }
    }

    private string[] Nodes() => [.. _cluster.State.Members.Where(IsNode).Select(m => ClusterMember.At(m.Address))];

    private static bool IsNode(Member member) => member.HasRole(ClusterNode.Role);

    private sealed record AskSeeds : LocalMessage;
}

/// <summary>Which node forms a cluster, and which of two clusters stays. Nodes are named <c>HOST:PORT</c>.</summary>
internal static class ClusterFormationRules
{
    /// <summary>Whether a node that is in no cluster should form one. Only the first waiting seed node does. It does so
    /// at once if all seed nodes are waiting. After the timeout, it also does if a majority is waiting, or if it is
    /// first in the list and no other seed node can be in a cluster. A silent one can: it may only be cut off.
    /// </summary>
    /// <param name="me">The node.</param>
    /// <param name="seeds">The node's distinct seed nodes.</param>
    /// <param name="isWaiting">Whether another seed node has just said that it is in no cluster.</param>
    /// <param name="isClosed">Whether a seed node's machine has answered that no node runs there.</param>
    /// <param name="isOverdue">Whether no seed node has reported a cluster within the timeout.</param>
    public static bool Forms(
        string me, IReadOnlyList<string> seeds, Func<string, bool> isWaiting, Func<string, bool> isClosed,
        bool isOverdue)
    {
        string[] waiting = [.. seeds.Where(seed => seed == me || isWaiting(seed))];
        if (waiting.FirstOrDefault() != me)
        {
            return false;
        }

        bool isMajority = 2 * waiting.Length > seeds.Count;
        bool isFirstToStart = seeds[0] == me && seeds.Except(waiting).All(isClosed);
        return waiting.Length == seeds.Count || (isOverdue && (isMajority || isFirstToStart));
    }

    /// <summary>Whether the nodes of one cluster should join the other. The larger cluster wins, and on a tie the one
    /// with the lowest address. Lists with a common node are two views of the same cluster.</summary>
    public static bool GivesWay(IReadOnlyList<string> own, IReadOnlyList<string> other) =>
        own.Count > 0 && !own.Intersect(other).Any()
        && (other.Count == own.Count
            ? string.CompareOrdinal(other.Min(StringComparer.Ordinal), own.Min(StringComparer.Ordinal)) < 0
            : other.Count > own.Count);
}
