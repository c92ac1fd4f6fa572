using System.Diagnostics;
using static System.FormattableString;

namespace TaskSwarm.Chaos.Hosts;

/// <summary>Submits work once, drops packets while it is under way, and watches its progress in the store.</summary>
internal sealed class FaultTrial(HostCluster cluster, HostWork work, PlannedFault plan)
{
    private static readonly TimeSpan StallLimit = TimeSpan.FromSeconds(45);

    /// <summary>Longer than the limit, to tell a slow recovery from none.</summary>
    private static readonly TimeSpan HangLimit = TimeSpan.FromSeconds(60);

    /// <summary>Ends work that still commits, but at a small fraction of its speed.</summary>
    private static readonly TimeSpan TotalLimit = TimeSpan.FromSeconds(150);

    private readonly Stopwatch _sinceSubmission = new();
    private readonly Stopwatch _sinceCommit = new();
    private long _commits;
    private bool _isDropping;

    /// <summary>The longest time without a commit once the fault had struck, or after the end of an outage.</summary>
    public TimeSpan Stall { get; private set; }

    /// <summary>Number of packets that the fault has dropped.</summary>
    public long Dropped { get; private set; }

    /// <returns>Whether the fault has struck while the work was under way; if not, the trial shows nothing.</returns>
    /// <exception cref="HostCheckException">The work has failed or stalled, or has other digests.</exception>
    public async Task<bool> RunAsync()
    {
        int coordinator = await cluster.FormAsync();
        _commits = cluster.Database.Commits();
        using HostCommand command = cluster.Submit(work);
        _sinceSubmission.Start();
        _sinceCommit.Start();
        bool hasStruck;
        try
        {
            hasStruck = await StrikeAsync(command, coordinator);
        }
        finally
        {
            Heal();
        }

        await cluster.CheckDigestsAsync(work, await command.OutputAsync());
        if (Stall > StallLimit)
        {
            throw new HostCheckException(Invariant($"it stood still for {Stall.TotalSeconds:0.0} s"));
        }

        return hasStruck;
    }

    private async Task<bool> StrikeAsync(HostCommand command, int coordinator)
    {
        long dueAt = _commits + plan.AfterCommits;
        long droppedBefore = cluster.Hosts.Wire.Stopped;
        await WatchUntilAsync(command, () => _commits >= dueAt && cluster.IsUp);
        long struckAt;
        using (IDisposable? block = plan.Fault.IsInWrite ? cluster.Database.BlockWrites() : null)
        {
            await WatchUntilAsync(command, () => plan.AfterLine is null || command.HasSaid(plan.AfterLine));
            await WatchUntilAsync(command, () => block is null || cluster.Database.HasBlockedWrite(coordinator));
            if (command.HasExited)
            {
                return false;
            }

            cluster.Hosts.Drop(plan.Fault.Drops(plan.VictimOf(coordinator)));
            struckAt = cluster.Database.Commits();
            _isDropping = true;
            Stall = TimeSpan.Zero;
            cluster.Log.Add(Invariant($"fault begins: {plan}; h{coordinator} coordinates"));
        }

        if (plan.Fault.IsOutage)
        {
            await EndOutageAsync();
        }

        await WatchUntilAsync(command, static () => false);
        Dropped = cluster.Hosts.Wire.Stopped - droppedBefore;

        // A job's last commit only marks its end.
        return Dropped > 0 && cluster.Database.Commits() > struckAt + (work.IsRun ? 0 : 1);
    }

    private async Task EndOutageAsync()
    {
        var outage = Stopwatch.StartNew();
        while (outage.Elapsed < plan.Outage)
        {
            await cluster.PauseAsync();
        }

        Heal();
        _sinceCommit.Restart();
    }

    private void Heal()
    {
        if (_isDropping)
        {
            _isDropping = false;
            cluster.Log.Add($"fault ends; open transactions: {cluster.Database.Transactions()}");
            cluster.Hosts.Drop(null);
        }
    }

    /// <summary>Follows the work until a condition holds, or its command has exited.</summary>
    private async Task WatchUntilAsync(HostCommand command, Func<bool> isReached)
    {
        while (!command.HasExited && !isReached())
        {
            await cluster.PauseAsync();
            CheckProgress();
            if (!_isDropping)
            {
                cluster.RestartExited();
            }
        }
    }

    private void CheckProgress()
    {
        if (_sinceCommit.Elapsed > Stall)
        {
            Stall = _sinceCommit.Elapsed;
        }

        long commits = cluster.Database.Commits();
        if (commits > _commits)
        {
            cluster.Log.Add(Invariant($"commit {commits} after {_sinceCommit.Elapsed.TotalSeconds:0.0} s"));
            _commits = commits;
            _sinceCommit.Restart();
        }

        if (Stall > HangLimit)
        {
            throw new HostCheckException(Invariant($"it stood still for more than {HangLimit.TotalSeconds} s"));
        }

        if (_sinceSubmission.Elapsed > TotalLimit)
        {
            throw new HostCheckException(Invariant($"it did not end in {TotalLimit.TotalSeconds} s"));
        }
    }
}
