using TaskSwarm.Crews.Recovery;
using TaskSwarm.Kernel;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Crews.Runs;

/// <summary>Records every attempt at a task, and tells useful work from lost work.</summary>
internal sealed class WorkHistory
{
    /// <summary>The attempts at each task or part, ordered by start time.</summary>
    private readonly SortedDictionary<int, List<WorkAttempt>> _attempts = [];

    /// <summary>For each agent, the tasks that it has started since its last crash.</summary>
    private readonly SortedDictionary<int, List<int>> _begun = [];

    public IEnumerable<WorkAttempt> All => _attempts.Values.SelectMany(static attempts => attempts);

    public void OnEvent(in EventRecord record)
    {
        int agent = CrewAgents.PlaceOf(record.Agent);
        switch (record.Event)
        {
            case WorkBegan began:
                LedBy(began.Task, agent)?.Break(AttemptState.Stopped, record.Time);
                Add(new WorkAttempt { Task = began.Task, Team = [.. began.Team], Start = record.Time });
                break;
            case CheckpointRestored restored:
                LatestOf(restored.Task, agent)?.RestoredShare = restored.Share;
                break;
            case CheckpointWritten written:
                LatestOf(written.Task, agent)?.Checkpoints.Add((record.Time, written.Share, written.Took));
                break;
            case WorkCommitted work when LedBy(work.Task, agent) is WorkAttempt attempt:
                attempt.State = AttemptState.Finished;
                attempt.End = work.End;
                break;
            case WorkStopped stopped:
                bool hasFailed = stopped.Reason.Data is TaskReason.AttemptFailed or TaskReason.NoRetriesLeft;
                Break(stopped.Task.Number, agent, hasFailed ? AttemptState.Failed : AttemptState.Stopped, record.Time);
                break;
            case AgentCrashed when _begun.Remove(agent, out List<int>? tasks):
                foreach (int task in tasks)
                {
                    Break(task, agent, AttemptState.Crashed, record.Time);
                }

                break;
        }
    }

    /// <summary>The last attempt at a task in which an agent took part; with <paramref name="begunBy"/>, the last one
    /// that had begun by then.</summary>
    public WorkAttempt? LatestOf(TaskId task, int agent, SimTime? begunBy = null) =>
        _attempts.GetValueOrDefault(task.Number)
            ?.FindLast(attempt => attempt.Team.Contains(agent) && !(attempt.Start > begunBy));

    /// <summary>Splits all work until <paramref name="now"/> into useful and lost spans. The accepted attempt is
    /// useful, and so is the work saved in the checkpoints from which it resumed. For an open task, the attempt that
    /// may still succeed counts as accepted.</summary>
    public IEnumerable<WorkSpan> Spans(SimTime now, Predicate<TaskId> isGivenUp)
    {
        foreach (List<WorkAttempt> attempts in _attempts.Values)
        {
            WorkAttempt? result = attempts.Find(static attempt => attempt.Counts);
            double? needed = null;
            if (result is null && !isGivenUp(attempts[0].Task))
            {
                result = attempts.Find(static a => a.State is AttemptState.Running or AttemptState.Finished);
                needed = result is null ? attempts.SelectMany(a => a.Checkpoints).Max(c => (double?)c.Share) : null;
            }

            foreach (WorkAttempt attempt in Enumerable.Reverse(attempts))
            {
                SimTime end = attempt.State == AttemptState.Running ? SimTime.Max(now, attempt.Start) : attempt.End;
                SimTime? useful = attempt == result ? end : attempt.WrittenAt(needed);
                if (useful is SimTime until)
                {
                    needed = attempt.RestoredShare;
                    yield return new WorkSpan(attempt, attempt.Start, until, IsLost: false);
                }

                if (useful != end)
                {
                    yield return new WorkSpan(attempt, useful ?? attempt.Start, end, IsLost: true);
                }
            }
        }
    }

    /// <summary>The last attempt at a task that an agent led. Membership is not enough: the agent may lead a new team
    /// while its former team's attempt is still running.</summary>
    private WorkAttempt? LedBy(TaskId task, int agent) =>
        _attempts.GetValueOrDefault(task.Number)?.FindLast(attempt => attempt.Team[0] == agent);

    private void Break(int task, int agent, AttemptState state, SimTime at)
    {
        foreach (WorkAttempt attempt in _attempts.GetValueOrDefault(task, []).Where(one => one.Team.Contains(agent)))
        {
            attempt.Break(state, at);
        }
    }

    private void Add(WorkAttempt attempt)
    {
        _attempts.GetOrAdd(attempt.Task.Number, static _ => []).Add(attempt);
        foreach (int member in attempt.Team)
        {
            _begun.GetOrAdd(member, static _ => []).Add(attempt.Task.Number);
        }
    }
}

internal enum AttemptState
{
    Running,
    Finished,

    /// <summary>One of the attempt's agents has crashed.</summary>
    Crashed,

    /// <summary>The attempt failed at random, according to the task's <see cref="FailureModel"/>.</summary>
    Failed,

    /// <summary>The attempt was withdrawn or given up.</summary>
    Stopped,
}

/// <summary>One attempt at a task or part, from its start until it ends or is aborted. It may span several awards.
/// </summary>
internal sealed class WorkAttempt
{
    public required TaskId Task { get; init; }

    public required IReadOnlyList<int> Team { get; init; }

    public required SimTime Start { get; init; }

    public SimTime End { get; set; } = SimTime.Never;

    public AttemptState State { get; set; }

    /// <summary>Whether this attempt's result was accepted as the task's result.</summary>
    public bool Counts { get; set; }

    public double RestoredShare { get; set; }

    public List<(SimTime At, double Share, SimDuration Took)> Checkpoints { get; } = [];

    /// <summary>When the attempt wrote the checkpoint for the given share of the work; null if it wrote none.</summary>
    public SimTime? WrittenAt(double? share) =>
        Checkpoints.FindIndex(written => written.Share == share) is >= 0 and int at ? Checkpoints[at].At : null;

    public void Break(AttemptState state, SimTime at)
    {
        if (State == AttemptState.Running)
        {
            State = state;
            End = at;
        }
    }
}

/// <summary>A part of an attempt that was either useful or lost.</summary>
internal readonly record struct WorkSpan(WorkAttempt Attempt, SimTime From, SimTime Until, bool IsLost)
{
    /// <summary>The time within this span that was spent writing checkpoints, in microseconds.</summary>
    public long CheckpointMicros()
    {
        (SimTime from, SimTime until) = (From, Until);
        return Attempt.Checkpoints.Where(c => c.At > from && c.At <= until).Sum(c => c.Took.Micros);
    }
}
