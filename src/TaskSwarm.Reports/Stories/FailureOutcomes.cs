using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Reports.Accounts;
using TaskSwarm.Reports.Explain;

namespace TaskSwarm.Reports.Stories;

/// <summary>Closes the failures of a story: who did the tasks of a failed agent in the end, and how much later.
/// </summary>
internal sealed class FailureOutcomes(RunMetadata facts, RunAccount account, StoryScope scope)
{
    /// <summary>A result that is reported within this time counts as reported at once.</summary>
    private static readonly SimDuration ReportDelay = SimDuration.FromSeconds(1);

    private readonly SimTimeFormatter _clock = SimTimeFormatter.Of(facts.Simulation);

    /// <summary>The open tasks that each agent has or has had.</summary>
    private readonly Dictionary<AgentId, HashSet<TaskLife>> _open = [];

    /// <summary>The tasks that have ended, of failures that are not closed yet.</summary>
    private readonly Dictionary<Failure, List<TaskLife>> _ended = [];

    /// <summary>Gives the account the next event, and returns a line for each failure whose last task it ends.
    /// </summary>
    public List<PassageLine> OnEvent(in EventRecord stored)
    {
        if (account.OnEvent(stored) is not EventRecord record)
        {
            return [];
        }

        switch (record.Event)
        {
            case TaskEvent step when account.Find(step.Task) is { End: not null } life:
                return Close([.. account.PartsBelow(life).Prepend(life)], record.Time);
            case TaskAwarded award:
                Open(award.Task, [award.Winner]);
                break;
            case ITaskTeamEvent work:
                Open(work.Task, account.Find(work.Task)?.LastAward?.Partners ?? []);
                break;
        }

        return [];
    }

    /// <summary>The lines of the failures whose tasks outlast the run.</summary>
    public List<PassageLine> OnEnd() => Close([.. account.Lives.Values], facts.SimulatedTime);

    private void Open(TaskId task, IEnumerable<AgentId> agents)
    {
        if (scope.Tasks?.Contains(task) == false || account.Find(task) is not { End: null } life)
        {
            return;
        }

        foreach (AgentId agent in agents)
        {
            _open.GetOrAdd(agent, static _ => []).Add(life);
        }
    }

    private List<PassageLine> Close(TaskLife[] tasks, SimTime now)
    {
        List<Failure> struck = [];
        foreach (TaskLife task in tasks)
        {
            foreach (AgentId agent in task.Awards.SelectMany(award => award.Team))
            {
                bool wasOpen = _open.GetValueOrDefault(agent)?.Remove(task) == true;
                foreach (Failure failure in wasOpen ? FailuresOf(task, agent) : [])
                {
                    _ended.GetOrAdd(failure, static _ => []).Add(task);
                    struck.Add(failure);
                }
            }
        }

        List<PassageLine> lines = [];
        HashSet<(AgentId, TaskLife)> told = [];
        foreach (Failure failure in struck.Distinct().OrderBy(failure => failure.At))
        {
            if (_open[failure.Agent].Any(task => FailuresOf(task, failure.Agent).Contains(failure))
                || !_ended.Remove(failure, out List<TaskLife>? ended) || !IsInScope(failure, ended, now))
            {
                continue;
            }

            // If an agent has failed with the same tasks several times, its first failure stands for all.
            if (!ended.TrueForAll(task => told.Contains((failure.Agent, task))))
            {
                told.UnionWith(ended.Select(task => (failure.Agent, task)));
                lines.Add(new PassageLine(now, TextOf(failure, [.. ended.OrderBy(EndOf)], now)));
            }
        }

        return lines;
    }

    private bool IsInScope(Failure failure, List<TaskLife> tasks, SimTime now) =>
        now >= scope.From && now <= scope.To && (scope.Agent is not AgentId agent || agent == failure.Agent
            || tasks.Exists(task => DoersOf(task).Contains(agent)));

    private IEnumerable<Failure> FailuresOf(TaskLife task, AgentId agent) => task.Awards
        .Where(award => award.Team.Contains(agent)).Select(award => FailureOf(task, award, agent))
        .OfType<Failure>().Distinct();

    /// <summary>Null unless the agent went down with the task, or lost it because it seemed to have.</summary>
    private Failure? FailureOf(TaskLife life, AwardRecord award, AgentId agent)
    {
        bool isTakenBack = award.Reason is { Data: not TaskReason.WorkResumed } reason
            && KernelWordingAttribute.IsFailure(reason);
        Outage? OutageOf(AgentId member) => account.Outages.Within(member, award.At, award.OverAt);
        if (OutageOf(agent) is Outage outage
            && (isTakenBack || outage.From < SimTime.Min(award.OverAt, life.EndedAt)))
        {
            return new Failure(agent, outage.From, outage.Start);
        }

        bool isFalseAlarm = isTakenBack && agent == award.Winner && award.Team.All(member => OutageOf(member) is null);
        return isFalseAlarm ? new Failure(agent, award.OverAt, Cause: null) : null;
    }

    private string TextOf(Failure failure, TaskLife[] tasks, SimTime now)
    {
        SimTime end = EndOf(tasks[^1]);
        string outcomes = string.Join("; ", tasks.GroupBy(task => (task.End?.Name, NamesOf(DoersOf(task))))
            .Select(alike => OutcomeOf([.. alike])));
        string span = Readable.RoundedTime(Math.Abs((end - failure.At).Seconds));
        string agent = facts.NameOf(failure.Agent);
        string what = failure.Cause switch
        {
            AgentCrashed => $"{agent} crashed",
            AgentStopped => $"{agent} left the run",
            _ => $"{(tasks.Length == 1 ? "it was" : "they were")} taken from {agent}",
        };
        string last = tasks.Length > 1 && tasks[^1].End is not null ? "the last " : "";
        string order = end < failure.At ? "before" : "after";

        // The line stands where the result is reported, which can be long after the work has ended.
        string at = now - end > ReportDelay ? $"at {_clock.LabelOf(end)}, " : "";
        return $"{outcomes}, {last}{at}{span} {order} {what} at {_clock.LabelOf(failure.At)}";
    }

    private string OutcomeOf(TaskLife[] alike)
    {
        string names = Readable.List([.. alike.Select(task => task.Name!)]);
        string are = alike.Length == 1 ? "is" : "are";
        return alike[0].End switch
        {
            TaskCompleted when DoersOf(alike[0]) is [_, _, ..] team => $"{NamesOf(team)} have done {names}",
            TaskCompleted done => $"{facts.NameOf(done.By)} has done {names}",
            TaskCancelled when alike[0].IsDropped => $"{names} {are} dropped",
            TaskCancelled => $"{names} {are} cancelled",
            null => $"{names} {are} not done when the run ends",
            _ => $"{names} {are} given up",
        };
    }

    private static AgentId[] DoersOf(TaskLife task) =>
        task.End is TaskCompleted done ? [.. (task.FinalAward?.Partners ?? []).Prepend(done.By).Distinct()] : [];

    private string NamesOf(AgentId[] agents) => agents is [] ? "" : Readable.List([.. agents.Select(facts.NameOf)]);

    private SimTime EndOf(TaskLife task) => SimTime.Min(task.EndedAt, facts.SimulatedTime);

    /// <summary>An agent has gone down; without a cause, it was up when tasks were taken from it.</summary>
    private sealed record Failure(AgentId Agent, SimTime At, DomainEvent? Cause);
}
