using TaskSwarm.Kernel.Audits;
using TaskSwarm.Kernel.Events;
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

    public override IReadOnlyList<string> Rules => [RateLimits, Deadlines];

    public override void OnEvent(in EventRecord record)
    {
        switch (record.Event)
        {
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
