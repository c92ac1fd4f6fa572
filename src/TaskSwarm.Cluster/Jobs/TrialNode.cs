using System.Diagnostics;
using TaskSwarm.Experiments.Comparison;

namespace TaskSwarm.Cluster.Jobs;

/// <summary>A node as the queue knows it: what it has said of itself, and how its attempts have ended.</summary>
internal sealed class TrialNode(TrialsKept said)
{
    /// <summary>So many trials in a row must fail on a node, and succeed on others, before it is left out.</summary>
    private const int MaxBlames = 3;

    /// <summary>After this time a node that was left out gets another chance, since a full disk or a hungry neighbour
    /// may be gone.</summary>
    private static readonly TimeSpan Rest = TimeSpan.FromMinutes(10);

    private int _blames;
    private string? _fault;
    private long _since;

    public TrialsKept Said { get; set; } = said;

    /// <summary><c>HOST:PORT</c>.</summary>
    public string Name => Said.Node.Split('@')[^1];

    /// <summary>Its attempts, in the order in which it has got them.</summary>
    public List<Attempt> Attempts { get; } = [];

    /// <summary>Whether its last attempt has given no result.</summary>
    public bool HasJustFailed { get; set; }

    /// <summary>Why it gets no trials while other nodes can take them; null if it does.</summary>
    public string? LeftOut => Said.Fault ?? (Stopwatch.GetElapsedTime(_since) < Rest ? _fault : null);

    /// <summary>Notes that another node has made a trial that has failed on this one.</summary>
    public void Blame(TrialTrouble trouble)
    {
        if (++_blames >= MaxBlames && LeftOut is null)
        {
            _fault = $"{_blames} trials in a row failed there and succeeded elsewhere ({trouble.Reason})";
            _since = Stopwatch.GetTimestamp();
        }
    }

    public void Succeed()
    {
        HasJustFailed = false;
        _blames = 0;
        _fault = null;
    }
}

/// <summary>A trial that a node has got at a timestamp of the <see cref="Stopwatch"/>.</summary>
internal sealed record Attempt(long Number, QueuedJob Job, TriedTrial Trial, long Given)
{
    /// <summary>Whether the node had already failed to start a worker, and got the trial for lack of others.</summary>
    public bool IsLastResort { get; init; }
}

/// <summary>A trial with the attempts that have given no result.</summary>
internal sealed record TriedTrial(PlannedTrial Planned, IReadOnlyList<(TrialNode Node, TrialTrouble Trouble)> Failures)
{
    public const int MaxAttempts = 3;

    /// <inheritdoc cref="MakeTrial.StarvedAt"/>
    public long StarvedAt => Failures.Select(static failure => failure.Trouble.StarvedAt).DefaultIfEmpty().Max();

    /// <summary>Why the trial has failed for good, for users.</summary>
    public string Reason
    {
        get
        {
            string attempts = Failures.Count switch { 1 => "", 2 => " in two attempts", _ => " in three attempts" };
            string nodes = string.Join(" and ", Failures.Select(static failure => failure.Node.Name).Distinct());
            return $"{Failures[^1].Trouble.Reason}{attempts} on {nodes}{Failures[^1].Trouble.Remedy}";
        }
    }

    /// <summary>Whether another attempt on one of some nodes may end otherwise.</summary>
    public bool Promises(IEnumerable<TrialNode> nodes)
    {
        TrialTrouble last = Failures[^1].Trouble;
        if (last.IsOverdue)
        {
            return Failures.Count == 1 && nodes.Any(node => !WasOn(node));
        }

        return Failures.Count == 1
            || (Failures.Count < MaxAttempts && nodes.Any(node => last.StarvedAt > 0 ? HasRoom(node) : !WasOn(node)));
    }

    /// <summary>How well a node suits the next attempt; the least is the best.</summary>
    public (bool, bool, bool) RankOf(TrialNode node) => (!HasRoom(node), WasOn(node), node.HasJustFailed);

    private bool HasRoom(TrialNode node) => WorkerPool.Exceeds(node.Said.Heap, StarvedAt);

    private bool WasOn(TrialNode node) => Failures.Any(failure => failure.Node == node);
}
