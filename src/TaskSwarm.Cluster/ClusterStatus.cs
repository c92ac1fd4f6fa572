using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Cluster;

/// <summary>The status of a cluster.</summary>
/// <param name="Members">Its members, by address.</param>
/// <param name="RunId">The current run; null if there is none.</param>
/// <param name="Progress">That run's progress, and the regions of each node.</param>
/// <param name="Nodes">The members that execute regions, by address.</param>
internal sealed record ClusterStatus(
    IReadOnlyList<ClusterMember> Members, string? RunId, ClusterProgress Progress,
    IReadOnlyList<NodeStatus> Nodes)
{
    /// <summary>The coordinator's node: <c>HOST:PORT</c>.</summary>
    internal string Coordinator { get; init; } = "";
}

/// <summary>The progress of a run on a cluster.</summary>
/// <param name="Now">Simulated time up to which the run is committed.</param>
/// <param name="Events">Events so far.</param>
/// <param name="Windows">Windows so far.</param>
/// <param name="Tasks">Tasks known so far.</param>
/// <param name="TasksDone">Tasks done so far.</param>
/// <param name="Failures">Crashes so far.</param>
/// <param name="Divisions">How often the run was divided among nodes; more than once if nodes joined or left.</param>
/// <param name="Nodes">The regions of each node, one line per node.</param>
internal sealed record ClusterProgress(
    SimTime Now, long Events, long Windows, long Tasks, long TasksDone, long Failures, int Divisions,
    IReadOnlyList<string> Nodes)
{
    /// <summary>The value of <see cref="WaitsFor"/> during an outage of the store.</summary>
    internal const string TheStore = "the store";

    /// <summary>What the run waits for, such as more nodes; null while it is running.</summary>
    public string? WaitsFor { get; init; }

    /// <summary>The coordinator's node, <c>HOST:PORT</c>; known only to the client of the run, else null.</summary>
    public string? Coordinator { get; init; }

    /// <summary>How often the run's client has seen a new coordinator take over the run.</summary>
    public int Takeovers { get; init; }

    /// <summary>The number of nodes that have no regions, because the run is faster on a single node.</summary>
    internal int Standby { get; init; }

    /// <summary>The nodes' warnings about their direct connections, since the run was last divided.</summary>
    internal IReadOnlyList<string> Warnings { get; init; } = [];

    internal static ClusterProgress None { get; } = new(SimTime.Zero, 0, 0, 0, 0, 0, 0, []);
}

/// <summary>A node's status, as reported by the node. Times are real time in seconds unless named otherwise; counts
/// start when the node received its part of the run.</summary>
/// <param name="Member">The node as a cluster member.</param>
/// <param name="Doing">Its activity: idle, preparing, carrying, leaving; null if it did not answer.</param>
internal sealed record NodeStatus(ClusterMember Member, string? Doing)
{
    /// <summary>The run of which the node executes a part; null for none.</summary>
    public string? RunId { get; init; }

    /// <summary>Whether it is the coordinator's node, which commits events and writes the store.</summary>
    public bool Coordinates { get; init; }

    /// <summary>The numbers of the node's regions.</summary>
    public IReadOnlyList<int> Regions { get; init; } = [];

    /// <summary>Number of regions in the whole run.</summary>
    public int RegionsInAll { get; init; }

    /// <summary>The number of the node's current window.</summary>
    public long Window { get; init; }

    /// <summary>Simulated time up to which the node has committed.</summary>
    public SimTime Now { get; init; }

    /// <summary>Time since the node committed its last window.</summary>
    public double SinceCommit { get; init; }

    /// <summary>How long the node has been waiting at the current barrier; 0 if it is not waiting.</summary>
    public double Waiting { get; init; }

    /// <summary>Share of the time spent waiting for other nodes, from 0 to 1.</summary>
    public double WaitingShare { get; init; }

    /// <summary>Share of the time that the coordinator's node has waited for this node, from 0 to 1.</summary>
    public double HoldsUpShare { get; init; }

    /// <summary>Windows per second.</summary>
    public double WindowsPerSecond { get; init; }

    /// <summary>Events per second handled by the node's agents.</summary>
    public double EventsPerSecond { get; init; }

    /// <summary>Messages per second sent by the node's agents and delivered by the virtual network.</summary>
    public double MessagesPerSecond { get; init; }

    /// <summary>Bytes sent to other members since the node was started.</summary>
    public long BytesSent { get; init; }

    /// <summary>Bytes received from other members since the node was started.</summary>
    public long BytesReceived { get; init; }

    /// <summary>Message fragments resent on request since the node was started.</summary>
    public long FragmentsResent { get; init; }

    /// <summary>Why the job queue gives the node no trials; null if the node gets trials.</summary>
    internal string? LeftOut { get; init; }

    /// <summary>The run that the node would resume if the coordinator were lost; null for none.</summary>
    internal string? StandbyFor { get; init; }
}

/// <summary>The outcome of a run on a cluster.</summary>
/// <param name="Ending">The serialized <see cref="Hosting.Runs.StoredRunResult"/>; empty if the run has failed.</param>
/// <param name="Reason">Why the run could not be completed; null if it was.</param>
/// <param name="Failure">The kind of failure; null if the run was completed.</param>
internal sealed record ClusterRunOutcome(ReadOnlyMemory<byte> Ending, string? Reason, RunFailureKind? Failure)
{
    /// <summary>The cost of synchronising the nodes.</summary>
    public ClusterCost Cost { get; init; } = ClusterCost.None;
}

/// <summary>Why a run on a cluster did not complete, and whether it can be resumed.</summary>
internal enum RunFailureKind
{
    /// <summary>The run failed, and nothing of it is stored.</summary>
    Failed,

    /// <summary>The run is stored up to its last epoch and can be resumed.</summary>
    Resumable,

    /// <summary>The user stopped the run before any node had started it.</summary>
    Stopped,

    /// <summary>The request is invalid.</summary>
    Invalid,

    /// <summary>The stored run is damaged.</summary>
    Damaged,
}

/// <summary>The cost of synchronising the nodes of a run. It varies between repetitions and is not part of the
/// result.</summary>
/// <param name="Nodes">The largest number of nodes that executed the run at the same time.</param>
/// <param name="Divisions">How often the run was divided among nodes; more than once if nodes joined or left.</param>
/// <param name="Windows">Windows closed by several nodes, including those repeated after a node loss.</param>
/// <param name="BytesSent">Size of the reports of all nodes, without message envelopes.</param>
/// <param name="WaitedSeconds">Real time from sending a node's reports to receiving those of all others: summed over
/// the windows, mean over the nodes. It includes waiting for slower nodes.</param>
internal sealed record ClusterCost(int Nodes, int Divisions, long Windows, long BytesSent, double WaitedSeconds)
{
    /// <summary>The cost of a run on a single node.</summary>
    public static ClusterCost None { get; } = new(0, 0, 0, 0, 0);

    /// <summary>Mean wait of a node in a window, in milliseconds.</summary>
    public double WaitedMilliseconds => Windows == 0 ? 0 : WaitedSeconds * 1000 / Windows;

    /// <summary>Whether the run ended on one node, because that was faster.</summary>
    internal bool EndsAlone { get; init; }

    /// <summary>Bytes sent per agent message, including messages within a node.</summary>
    /// <param name="messages">Number of messages in the run.</param>
    public double BytesPerMessage(long messages) => messages == 0 ? 0 : (double)BytesSent / messages;

    internal ClusterCost And(ClusterCost other) => new(
        Math.Max(Nodes, other.Nodes), Divisions + other.Divisions, Windows + other.Windows,
        BytesSent + other.BytesSent, WaitedSeconds + other.WaitedSeconds)
    {
        EndsAlone = other.EndsAlone,
    };
}
