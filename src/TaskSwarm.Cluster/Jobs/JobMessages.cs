using TaskSwarm.Cluster.Messages;

namespace TaskSwarm.Cluster.Jobs;

/// <summary>To the queue: add the job in this serialized <see cref="JobChange"/>, unless its id is already known.
/// </summary>
internal sealed record SubmitJob(ReadOnlyMemory<byte> Change) : ClusterMessage;

internal sealed record CancelJob(string Job) : ClusterMessage;

/// <summary>To the queue: reopen an ended job to repeat its failed trials.</summary>
/// <param name="Job">The job, which has ended.</param>
/// <param name="Retries">The job's current <see cref="JobRow.Retries"/>, so that a duplicate message has no effect.
/// </param>
/// <param name="TrialSeconds">The new time limit of each trial; null to keep the old one.</param>
internal sealed record RetryJob(string Job, int Retries, double? TrialSeconds) : ClusterMessage;

/// <summary>To the queue: delete the given jobs if they have ended. The answer lists the deleted jobs.</summary>
/// <param name="Jobs">The ids of the jobs.</param>
/// <param name="IsDryRun">Whether to report what would be deleted, without deleting it.</param>
/// <param name="Reclaims">Whether the store should then reclaim the space of all deleted rows.</param>
/// <param name="EndedBefore">Keeps the jobs and runs that have not ended before this time, in ticks of UTC; null for
/// any time.</param>
internal sealed record DeleteJobs(
    IReadOnlyList<string> Jobs, bool IsDryRun, bool Reclaims = false, long? EndedBefore = null) : ClusterMessage;

/// <summary>The ids of the runs that are deleted with their jobs, and by job id the reason for each refused deletion.
/// </summary>
internal sealed record DeletionNews(IReadOnlyList<string> Runs, IReadOnlyDictionary<string, string> Refusals);

/// <summary>To the queue: requests a job's results, without the first <paramref name="Skip"/>. If
/// <paramref name="Job"/> is null, requests the list of all jobs.</summary>
internal sealed record AskJobs(string? Job, int Skip = 0, bool WantsInput = false) : ClusterMessage;

/// <summary>To the queue: requests the result of a detached run. Resent copies have the same
/// <paramref name="Request"/>.</summary>
internal sealed record AskResult(string Job, long Request) : ClusterMessage;

/// <summary>The job queue's reply, of one type for all requests.</summary>
/// <param name="Store">The cluster's store, without a password; null if it has none.</param>
/// <param name="Rows">The jobs that were asked for.</param>
/// <param name="Change">For a single job, a serialized <see cref="JobChange"/> with the requested results.</param>
/// <param name="UnderWay">The running trials of these jobs.</param>
/// <param name="Notes">Messages for users: node failures during the requested job, or else the nodes that get no
/// trials.</param>
internal sealed record JobNews(
    string? Store, IReadOnlyList<JobRow> Rows, ReadOnlyMemory<byte> Change, IReadOnlyList<TrialUnderWay> UnderWay,
    IReadOnlyList<string> Notes) : ClusterMessage
{
    /// <summary>The first <see cref="JobChange"/> of one job, if its input was asked for; else empty.</summary>
    public ReadOnlyMemory<byte> Input { get; init; }

    /// <summary>The answer to <see cref="DeleteJobs"/>; null for other requests.</summary>
    public DeletionNews? Deletion { get; init; }

    /// <summary>The error message if the cluster accepts no jobs or cannot read the requested job; else null.</summary>
    public string? Objection { get; init; }

    /// <summary>The answer to <see cref="AskResult"/>; null if the store lacks the run, or has failed
    /// (<see cref="Notes"/> then says why).</summary>
    public DetachedResult? Result { get; init; }
}

/// <summary>To the <see cref="QueueSupervisor"/>, which answers even while the store is down: requests the
/// <see cref="StoreStatus"/>.</summary>
internal sealed record AskStore : ClusterMessage;

/// <summary>The status of a cluster's job store.</summary>
/// <param name="Address">Its address, without a password; null if there is none, or if it is unknown.</param>
/// <param name="State">One of <c>up</c>, <c>down</c>, <c>none</c> and <c>unknown</c>.</param>
/// <param name="Reason">Why it is down or unknown, for users; else null.</param>
internal sealed record StoreStatus(string? Address, string State, string? Reason = null) : ClusterMessage
{
    public static StoreStatus Up(string? address) => new(address, address is null ? "none" : "up");

    public static StoreStatus Down(string? address, string reason) => new(address, "down", reason);

    public static StoreStatus Unknown(string reason) => new(null, "unknown", reason);
}

/// <summary>A running trial, with its node (<c>HOST:PORT</c>) and the seconds for which it has run.</summary>
internal sealed record TrialUnderWay(
    string Job, int Trial, string Setting, ulong Seed, string Node, double Seconds, int Attempt);
