using TaskSwarm.Cluster.Messages;
using TaskSwarm.Experiments.Comparison;

namespace TaskSwarm.Cluster.Jobs;

/// <summary>The input that all trials of a job share. It is sent once to each node, and from there to each worker.
/// </summary>
/// <param name="Job">The job.</param>
/// <param name="Scenarios">Its scenarios with their files.</param>
/// <param name="Kind">Their kind.</param>
/// <param name="Version">The <see cref="TrialVersion.Of"/> of the command that has submitted it.</param>
internal sealed record JobInput(string Job, IReadOnlyList<TrialScenario> Scenarios, string Kind, string Version)
    : ClusterMessage;

/// <summary>From a node to an idle worker: discard the input, since its job has ended.</summary>
internal sealed record DropInput : ClusterMessage;

/// <summary>From the queue to a node: attempt a trial when a core is free.</summary>
/// <param name="Number">Identifies the attempt.</param>
/// <param name="Job">A job whose input the node has.</param>
/// <param name="Trial">The trial.</param>
/// <param name="LimitSeconds">The real time after which it is stopped; null for no limit.</param>
/// <param name="StarvedAt">The largest heap size with which the trial ran out of memory, in bytes; 0 for none.</param>
internal sealed record MakeTrial(
    long Number, string Job, PlannedTrial Trial, double? LimitSeconds = null, long StarvedAt = 0) : ClusterMessage;

/// <summary>From a node to the queue: the outcome of an attempt, resent while <see cref="KeepTrials"/> lists its
/// number. One of three is set: the result as JSON, the worker's failure, or the reason why the node cannot run any
/// trial of the job.</summary>
internal sealed record TrialEnded(long Number, string? Result, TrialTrouble? Trouble = null, string? Objection = null)
    : ClusterMessage
{
    /// <summary>The real time of the attempt.</summary>
    public double Seconds { get; init; }

    /// <summary>Whether the attempt had the node's whole memory, because one core's share had been too small.</summary>
    public bool WasAlone { get; init; }

    /// <inheritdoc cref="TrialOrigin.Build"/>
    public string Build { get; init; } = "";

    /// <summary>Whether <see cref="Objection"/> says that no worker process could start, which affects all jobs.
    /// </summary>
    public bool IsNodeSick { get; init; }
}

/// <summary>Why a worker process returned no result.</summary>
/// <param name="Reason">Such as <c>out of memory</c>.</param>
/// <param name="Remedy">Advice that is appended to the error message after the last attempt; may be empty.</param>
/// <param name="StarvedAt">The worker's heap size in bytes, if it ran out of memory; else 0.</param>
/// <param name="IsOverdue">Whether the trial exceeded its time limit.</param>
internal sealed record TrialTrouble(string Reason, string Remedy = "", long StarvedAt = 0, bool IsOverdue = false)
{
    public static TrialTrouble Frozen { get; } = new("froze", "; find out what suspends the worker processes");
}

/// <summary>From a newly started queue to a node: requests the node's trials, as <see cref="TrialsKept"/>.</summary>
internal sealed record AskTrials : ClusterMessage;

/// <summary>From the queue to a node, repeatedly: keep the listed attempts and jobs, and drop all others.</summary>
/// <param name="Numbers">The attempts.</param>
/// <param name="Jobs">The open jobs.</param>
/// <param name="LeftOut">Why the node is excluded from trials; null if it is not.</param>
internal sealed record KeepTrials(IReadOnlyList<long> Numbers, IReadOnlyList<string> Jobs, string? LeftOut = null)
    : ClusterMessage;

/// <summary>A node's capacity and trials: its answer to <see cref="AskTrials"/>, <see cref="KeepTrials"/> and
/// <see cref="JobInput"/>.</summary>
/// <param name="Node">Its address.</param>
/// <param name="Life">Its UID, which distinguishes it from a former node at this address.</param>
/// <param name="Cores">How many trials it runs at a time.</param>
/// <param name="Heap">The memory of a trial that runs alone on the node, in bytes.</param>
/// <param name="Jobs">The jobs whose input it has.</param>
/// <param name="Held">The attempts that are waiting, running, or ended and not yet acknowledged by the queue.</param>
/// <param name="Missing">The attempts that it was asked to keep, but does not hold.</param>
internal sealed record TrialsKept(
    string Node, long Life, int Cores, long Heap, IReadOnlyList<string> Jobs, IReadOnlyList<HeldTrial> Held,
    IReadOnlyList<long> Missing) : ClusterMessage
{
    /// <inheritdoc cref="WorkerProcessPool.Fault"/>
    public string? Fault { get; init; }
}

internal sealed record HeldTrial(long Number, string Job, int Trial, double Seconds);
