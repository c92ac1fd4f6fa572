using TaskSwarm.Crews.Runs;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Tests.AllKinds.Referee;

/// <summary>
/// Judges a day of a crew from its scenario and its committed work. All workers are repaired, so a task may be given up
/// only if no worker that can do it has time before its deadline, or if the steps after it have none.
/// </summary>
internal sealed class CrewReferee(CrewDay day, DayLog log)
{
    /// <summary>The time that the dispatcher may take to hear of a repair and to award a task, minutes.</summary>
    private const double Notice = 15;

    /// <summary>The faults of the day, one for each job.</summary>
    public IEnumerable<Finding> Judge(TaskLedger ledger)
    {
        var tasks = ledger.Tasks.ToDictionary(t => t.Name, StringComparer.Ordinal);
        return day.Jobs.Select(job => Judge(job, tasks)).OfType<Finding>();
    }

    private Finding? Judge(Job job, Dictionary<string, TaskRecord> tasks)
    {
        double ready = job.Release;
        for (int step = 0; step < job.Steps.Count; step++)
        {
            string name = day.NameOf(job, step);
            if (!tasks.TryGetValue(name, out TaskRecord? task))
            {
                return new Finding(Law.ClosesEveryTask, $"{name} was never announced");
            }

            if (task.State != TaskState.Done)
            {
                return Judge(job, step, task, ready);
            }

            if (!IsWorkedOn(job.Steps[step], task.Id))
            {
                return new Finding(Law.ReportsOnlyWhatIsDone, $"{name} counts as done without the work for it");
            }

            ready = Clock(task.EndedAt.Seconds);
        }

        return null;
    }

    private Finding? Judge(Job job, int step, TaskRecord task, double ready)
    {
        string state = $"{task.Name} is {task.State} at the end ({task.Reason ?? "no reason"})";
        if (!task.IsFinal)
        {
            return new Finding(Law.ClosesEveryTask, state);
        }

        ready = Math.Max(ready, LostAt(task));
        int rest = job.Steps.Skip(step + 1).Sum(s => s.Minutes);
        foreach (string name in job.Steps[step].Workers)
        {
            int worker = day.Workers.ToList().FindIndex(w => w.Name == name);
            double takes = (double)job.Steps[step].Minutes / day.SpeedOf(worker);
            foreach (Span free in FreeTimes(worker, job.Deadline ?? CrewDay.End - Notice))
            {
                double from = Math.Max(free.From, ready + (ready > 0 ? Notice : 0));
                if (from + takes + rest < free.To)
                {
                    return new Finding(Law.GivesUpNothingPossible, FormattableString.Invariant(
                        $"{state}, but {name} had nothing else to do from minute {from:0} on, and needs {takes:0}"));
                }
            }
        }

        return null;
    }

    /// <summary>When a holder of a task last broke down, minutes from the opening; 0 if none did. That an idle worker
    /// should have had the task instead is known only afterwards.</summary>
    private double LostAt(TaskRecord task)
    {
        (AgentId holder, double lost) = (AgentId.None, 0);
        foreach (EventRecord record in log.Records.TakeWhile(r => r.Time < task.EndedAt))
        {
            (holder, lost) = record.Event switch
            {
                TaskAwarded award when award.Task == task.Id => (award.Winner, lost),
                TaskReannounced again when again.Task == task.Id => (AgentId.None, lost),
                AgentCrashed when record.Agent == holder => (AgentId.None, Clock(record.Time.Seconds)),
                _ => (holder, lost),
            };
        }

        return lost;
    }

    /// <summary>When a worker was up after its last work, minutes from the opening.</summary>
    private IEnumerable<Span> FreeTimes(int worker, double until)
    {
        double done = log.Of<WorkCommitted>().Where(w => w.Event.Team.Contains(worker))
            .Select(w => Clock(w.Event.End.Seconds)).DefaultIfEmpty(0).Max();
        IEnumerable<Span> free = [new Span(done, until)];
        foreach (Span outage in log.OutagesOf(worker + 1))
        {
            var down = new Span(Clock(outage.From), Clock(outage.To) + Notice);
            free = [.. free.SelectMany(f => f.Without(down))];
        }

        return free.Where(f => f.From < f.To);
    }

    private bool IsWorkedOn(Step step, TaskId task) => log.Of<WorkCommitted>().Select(w => w.Event)
        .Any(w => w.Task == task && w.Team.Count == 1 && step.Workers.Contains(day.Workers[w.Team[0]].Name)
            && (w.End - w.Start).Seconds >= (60.0 * step.Minutes / day.SpeedOf(w.Team[0])) - 1);

    private static double Clock(double seconds) => (seconds - CrewDay.Planning) / 60;
}
