using System.Text.Json;
using TaskSwarm.Cluster.Messages;
using TaskSwarm.Experiments.Comparison;

namespace TaskSwarm.Cluster.Jobs;

/// <summary>What a job is to do, with all its input: either the trials of a plan, or one divided run.</summary>
/// <param name="Plan">The trials.</param>
/// <param name="Run">The run, without the store's address, which may have a password.</param>
/// <param name="Version">The <see cref="SingleRun.Version"/> of the trials.</param>
/// <param name="Workers">Most trials at a time; null for no limit.</param>
internal sealed record JobOrder(ComparisonPlan? Plan, RunOrder? Run, string Version = "", int? Workers = null);

/// <summary>A job as it is listed. That of a run has the run's id, and no trials.</summary>
internal sealed record JobRow(
    string Job, string Command, string Scenario, string State = "queued", int Trials = 0, int Ended = 0, int Failed = 0,
    string Detail = "")
{
    internal bool IsOpen => State is "queued" or "running";
}

/// <summary>A job's new row, with the results that it adds by the numbers of their trials; the first change has the
/// job. The journal keeps changes as JSON, so the names of all properties below them are part of the store's format.
/// </summary>
internal sealed record JobChange(JobRow Row, KeyValuePair<int, ResultsLine>[] Results, JobOrder? Job = null)
{
    public RunStart? Start { get; init; }

    public static JobChange Read(ReadOnlyMemory<byte> json) =>
        JsonSerializer.Deserialize<JobChange>(json.Span, ResultsFile.Json)!;

    public byte[] ToBytes() => JsonSerializer.SerializeToUtf8Bytes(this, ResultsFile.Json);
}

/// <summary>A start of a run by a new coordinator. It is stored first, since the run may kill the process.</summary>
/// <param name="Life">Identifies the coordinator's node until it ends.</param>
/// <param name="Events">How many events of the run were stored.</param>
/// <param name="Lost">How many coordinators before it have started from the same event.</param>
internal sealed record RunStart(long Life, long Events, int Lost);

/// <summary>To the queue: add the job of a <see cref="JobChange"/>, unless its id is known.</summary>
internal sealed record SubmitJob(ReadOnlyMemory<byte> Change) : ClusterMessage;

internal sealed record CancelJob(string Job) : ClusterMessage;

/// <summary>To the queue: the results of a job after the first few? Without a job: the rows of all?</summary>
internal sealed record AskJobs(string? Job, int Skip = 0, bool WantsInput = false) : ClusterMessage;

/// <summary>The queue's answer to all requests.</summary>
/// <param name="Store">The cluster's store, without a password; null if it has none.</param>
/// <param name="Rows">The jobs that were asked for.</param>
/// <param name="Change">Of one job: a <see cref="JobChange"/> with what was asked for.</param>
/// <param name="Running">Its trials under way.</param>
/// <param name="Notes">What has happened to its nodes, for users.</param>
internal sealed record JobNews(
    string? Store, IReadOnlyList<JobRow> Rows, ReadOnlyMemory<byte> Change, int Running, IReadOnlyList<string> Notes)
    : ClusterMessage;

/// <summary>The queue to a node, repeatedly: go on with these of my trials, and stop the others.</summary>
internal sealed record KeepRuns(IReadOnlyList<long> Numbers) : ClusterMessage;

/// <summary>The answer: how many trials the node takes at a time, and which of those it is not making.</summary>
internal sealed record RunsKept(string Node, int Cores, IReadOnlyList<long> Missing) : ClusterMessage;
