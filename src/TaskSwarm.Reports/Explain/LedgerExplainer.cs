using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using static TaskSwarm.Reports.Explain.ExplanationText;

namespace TaskSwarm.Reports.Explain;

/// <summary>
/// Explains the outcome of a task or an agent from the task ledger alone, for runs stored without events. The ledger
/// contains no calls, bids or refusals, so these explanations name no more causes than the summary.
/// </summary>
internal static class LedgerExplainer
{
    public static Explanation Task(RunMetadata facts, RunResult result, string task)
    {
        TaskLedger ledger = result.Ledger;
        TaskRecord[] announced = [.. ledger.Tasks.Where(t => t.AnnouncedAt < SimTime.Never)];
        if (PartTrees.MeantAmong(announced.Where(t => t.Name == task)) is not TaskRecord record)
        {
            return Explainer.MeantBy(task, announced.Select(t => (t.Name, t.EndedAt))) is string last
                ? Task(facts, result, last)
                : Explainer.NoTask(facts, task, ledger.Tasks.Select(t => t.Name));
        }

        var timeline = new Timeline();
        timeline.Add(record.AnnouncedAt, EntryKind.Release, AgentId.None,
            $"announced{Times(facts, record.Id, record.AnnouncedAt, record.Release, record.Due)}");
        string? holder = record.Holder == AgentId.None ? null : facts.NameOf(record.Holder);
        timeline.AddIfReached(
            record.FirstAwardAt, EntryKind.Award, AgentId.None,
            $"assigned {(record.Attempts == 1 && holder is not null ? $"to {holder}" : "for the first time")}");
        timeline.AddIfReached(record.StartedAt, EntryKind.Work, record.Holder, $"{holder ?? "its last agent"} begins");

        timeline.Add(
            SimTime.Min(record.EndedAt, facts.SimulatedTime), EntryKind.End, record.Holder, End(facts, record, holder));
        Conclusion conclusion = Conclude(facts, result, record) with
        {
            Agent = record.Holder,
            At = SimTime.Min(record.EndedAt, facts.SimulatedTime),
        };
        return new Explanation(task, timeline.Entries, conclusion)
        {
            Tree = new PartTrees(facts, ledger, inputs: []).Of(record.Id),
        };
    }

    /// <summary>The tasks that an agent completed, or held at the end.</summary>
    public static Explanation Agent(RunMetadata facts, TaskLedger ledger, string typed)
    {
        if (TypedNames.Resolve(typed, facts.AgentNames.Contains) is not string agent)
        {
            return Explainer.NoAgent(facts, typed);
        }

        var timeline = new Timeline();
        TaskRecord[] tasks =
            [.. ledger.Tasks.Where(t => t.Holder != AgentId.None && facts.NameOf(t.Holder) == agent)];
        foreach (TaskRecord task in tasks)
        {
            timeline.AddIfReached(task.StartedAt, EntryKind.Work, task.Holder, $"begins {Mention.OfTasks(task.Name)}");

            timeline.Add(
                SimTime.Min(task.EndedAt, facts.SimulatedTime), EntryKind.End, task.Holder,
                $"{Mention.OfTasks(task.Name)}: {End(facts, task, agent)}");
        }

        int done = tasks.Count(t => t.State == TaskState.Done);
        return new Explanation(agent, timeline.Entries, new Conclusion(
            ExplanationOutcome.Agent, Cause.None,
            $"{agent} reported {Readable.Of(done, TaskNoun(facts))} done "
            + $"and held {tasks.Length - done} more at the end."));
    }

    private static Sentence End(RunMetadata facts, TaskRecord task, string? holder) => task.State switch
    {
        TaskState.Done => $"done by {holder}",
        TaskState.Failed => $"not done: {Plainly(task.Why ?? default, holder)}",
        TaskState.Expired => $"not done: {new TaskReason.DeadlinePassed()}",
        TaskState.Cancelled => $"cancelled: {Plainly(task.Why ?? default, holder)}",
        _ => $"not done yet ({EndOf(facts)})",
    };

    private static Conclusion Conclude(RunMetadata facts, RunResult result, TaskRecord task)
    {
        UndoneReason? undone = Array.Find(UndoneTasks.Of(result), alike => alike.Tasks.Contains(task))?.Why;
        Sentence? again = If(
            task.Reannouncements > 0,
            $"; it was {Term.Announced} {task.Reannouncements + 1} times"
            + $"{If(undone?.Why != task.Why, $", the last time because {task.Why}")}");
        if (task.State != TaskState.Done)
        {
            Sentence? why = undone is { Cause: var cause } ? (Sentence)$": {new Quote(cause)}" : null;
            return new Conclusion(
                ExplanationOutcome.NotDone, Cause.None,
                $"{task.Name} was not done when the run stood at {facts.SimulatedTime}{why}{again}.");
        }

        bool isLate = task.EndedAt > task.Due;
        Sentence time;
        if (isLate)
        {
            time = $"{task.EndedAt - task.Due} late";
        }
        else if (LateTasks.CountOf(result) > LateTasks.PastDue(result).Count())
        {
            time = $"{task.EndedAt - task.Release} after its release; "
                + $"only events tell if it kept its limits on the way";
        }
        else
        {
            time = InTime(task.EndedAt, task.Release, task.Due);
        }

        return new Conclusion(
            isLate ? ExplanationOutcome.Late : ExplanationOutcome.Done, Cause.None,
            $"{task.Name} was done by {facts.Mention(task.Holder)} at {task.EndedAt}, {time}{again}.")
        {
            Late = isLate ? task.EndedAt - task.Due : SimDuration.Zero,
        };
    }
}
