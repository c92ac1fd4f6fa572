using TaskSwarm.Kernel.Audits;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Serving.Teams;

/// <summary>Holds the answers of a team against its rate limits and deadlines.</summary>
internal sealed class TeamAudit(TeamPlan plan) : RunAudit
{
    private const string RateLimits = "rate limits";
    private const string Deadlines = "deadlines";

    private readonly SimTime[] _lastStart = [.. plan.Members.Select(_ => SimTime.Never)];
    private readonly Dictionary<int, SimTime> _deadlines = [];

    /// <summary>For each task, why its last call of some model brought no answer.</summary>
    private readonly Dictionary<int, Reason> _setbacks = [];

    public override IReadOnlyList<string> Rules => [RateLimits, Deadlines];

    public override void OnEvent(in EventRecord record)
    {
        switch (record.Event)
        {
            case TaskReannounced { Reason.Code: not ReasonCode.NobodyToCall } again:
                _setbacks[again.Task.Number] = again.Reason;
                break;
            case TaskStarted:
                CheckRate(record.Agent.Index, record.Time);
                break;
            case TaskAnnounced announced when plan.Options.Deadline is SimDuration deadline:
                _deadlines[announced.Task.Number] = announced.Release + deadline;
                break;
            case TaskCompleted done when _deadlines.Remove(done.Task.Number, out SimTime due) && done.CompletedAt > due:
                Find(Deadlines, plan.NameOf(done.Task), "counts as done after its deadline", done.CompletedAt);
                break;
        }
    }

    /// <summary>A task that the other models have refused waits for one that is down. The router then reports only that
    /// nobody is left to call.</summary>
    public override IEnumerable<TaskCause> Causes(RunResult result) =>
        from task in result.Ledger.Tasks
        where task.State != TaskState.Done && task.Why?.Code == ReasonCode.NobodyToCall
            && _setbacks.ContainsKey(task.Id.Number)
        select new TaskCause(task.Id, $"{_setbacks[task.Id.Number].Text}, and the other models were down");

    /// <summary>A start that was planned before a fork keeps the former limit.</summary>
    public override void OnScenarioChanged(SimTime at) => Array.Fill(_lastStart, SimTime.Never);

    private void CheckRate(int model, SimTime at)
    {
        const double Rounding = 1e-6;
        if (_lastStart[model] < SimTime.Never
            && (at - _lastStart[model]).Seconds + Rounding < 60 / plan.Members[model].PerMinute)
        {
            Find(RateLimits, plan.Members[model].Name, "begins answers faster than its perMinute allows", at);
        }

        _lastStart[model] = at;
    }
}
