using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Elections;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Scenarios.Format;
using static TaskSwarm.Reports.Explain.ExplanationText;

namespace TaskSwarm.Reports.Explain;

/// <summary>
/// Explains the outcomes of tasks, and what agents did, using only committed events. Reads the run once, whatever the
/// number of explanations.
/// </summary>
internal sealed class Explainer
{
    private readonly RunFacts _facts;
    private readonly RunAccount _account;
    private readonly RunTimes _times;
    private readonly HashSet<TaskId> _tasks;
    private readonly Dictionary<AgentId, AgentHistory> _agents;

    /// <summary>The tasks called in a round of an auction: an answer concerns them all, since it may leave some
    /// out.</summary>
    private readonly Dictionary<(string Market, int Round), HashSet<TaskId>> _auctions = [];
    private HistoryEntry? _plan;

    /// <summary>The last note about no task, such as what a trade has saved.</summary>
    private HistoryEntry? _decision;

    /// <summary>Reads a run for the tasks and agents that are to be explained. <paramref name="name"/> is that of one
    /// more task, whose number is known once it is announced.</summary>
    public Explainer(
        IRunHistory run, IEnumerable<TaskId> tasks, IEnumerable<AgentId> agents, string? name = null)
    {
        _facts = run.Facts;
        _tasks = [.. tasks];
        _account = new RunAccount(_facts.Simulation.Facts);
        _times = new RunTimes(_facts, _account);
        _agents = agents.ToDictionary(a => a, a => new AgentHistory(_facts, _times, a));
        var history = new TaskHistory();
        foreach (WindowRecord window in run.Windows(SimTime.Zero, SimTime.Never))
        {
            foreach (EventRecord record in history.Of(window.Events))
            {
                OnEvent(record, name);
            }

            foreach (MessageRecord record in window.Messages)
            {
                OnMessage(record);
            }
        }
    }

    public Outages Outages => _account.Outages;

    public static Explanation Task(IRunHistory run, string task)
    {
        var explainer = new Explainer(
            run, run.Facts.Simulation.Facts?.Find(task) is TaskId known ? [known] : [], [], task);
        if (explainer._tasks.Count > 0)
        {
            return explainer.Explain(explainer._tasks.First(), task);
        }

        TaskLife[] lives = [.. explainer._account.Lives.Values.Where(life => life.Name is not null)];
        if (LastOfJob(task, lives.Select(life => (life.Name!, life.EndedAt))) is string last)
        {
            return Task(run, last);
        }

        return run.Facts.Simulation.Facts?.Find(task + "/1") is null
            ? NoTask(run.Facts, task, lives.Select(life => life.Name!))
            : Task(run, task + "/1");
    }

    /// <summary>The task that ends a job, whose tasks are called JOB/NAME; null if there is no such job.</summary>
    internal static string? LastOfJob(string job, IEnumerable<(string Name, SimTime EndedAt)> tasks) => tasks
        .Where(task => task.Name.StartsWith(job + "/", StringComparison.Ordinal))
        .OrderBy(task => task.EndedAt).Select(task => task.Name).LastOrDefault();

    public static Explanation Agent(IRunHistory run, string agent)
    {
        int index = run.Facts.AgentNames.ToList().IndexOf(agent);
        return index < 0
            ? NoAgent(run.Facts, agent)
            : new Explainer(run, [], [new AgentId(index)]).Explain(new AgentId(index));
    }

    /// <summary>The explanation of one of the agents; can be had once.</summary>
    public Explanation Explain(AgentId agent) => _agents[agent].Explain();

    public Explanation Explain(TaskId task, string name)
    {
        TaskLife life = _account.Of(task);
        return life.Name is null
            ? new Explanation(name, life.Notes, Unannounced(name, life.Parts))
            : new Explanation(
                name, new TaskTimeline(_facts, life, Outages).Entries(),
                new TaskDiagnosis(_facts, _times).Conclude(life));
    }

    private void OnEvent(in EventRecord record, string? name)
    {
        if (record.Event is TaskEvent step and not (TaskAnnounced or TaskStarted))
        {
            // A plan appears with the tasks that it has affected.
            Note(step.Task, _plan);
        }

        if (record.Event is TaskAwarded moved && (_decision?.At, _decision?.Agent) == (record.Time, record.Agent)
            && _account.Find(moved.Task)?.Awards.Count > 0)
        {
            Note(moved.Task, _decision);
        }

        _account.OnEvent(record);
        _times.OnEvent(record);
        switch (record.Event)
        {
            case TaskAnnounced announced when announced.TaskName == name:
                _tasks.Add(announced.Task);
                break;
            case TaskAwarded awarded:
                _agents.GetValueOrDefault(awarded.Winner)?.Add(_account.Of(awarded.Task));
                break;
            case LeaderElected or InterimBegan or TermRaised:
                _agents.GetValueOrDefault(record.Agent)?.AddLead(record);
                break;
            case WorkWasRedundant redundant:
                Note(redundant.Task, new HistoryEntry(
                    record.Time, EntryKind.Work, record.Agent, $"hears that it was done once more, in vain"));
                break;
            case IExplainedEvent explained when explained.Explain() is EventExplanation told:
                var entry = new HistoryEntry(
                    record.Time, AgentHistory.EntryOf(told.Kind), record.Agent, $"{new Quote(told.Text)}");
                if (told.Task is not TaskId task)
                {
                    _plan = entry;
                    break;
                }

                Note(task, entry);
                _account.Of(task).OnNote(told);
                _agents.GetValueOrDefault(record.Agent)?.Add(record.Time, told, _times.NameOf(task));
                break;
            case INotableEvent { Note: { Task: null, IsFault: false } note }:
                _decision = new HistoryEntry(
                    record.Time, AgentHistory.EntryOf(ExplanationKind.Plan), record.Agent, $"{new Quote(note.Text)}");
                break;
        }
    }

    private void Note(TaskId task, HistoryEntry? entry)
    {
        if (entry is not null && _tasks.Contains(task) && !_account.Of(task).Notes.Contains(entry))
        {
            _account.Of(task).Notes.Add(entry);
        }
    }

    private void OnMessage(in MessageRecord record)
    {
        if (record.Message is ContractNetMessage message)
        {
            AgentId participant = record.Agent == message.Conversation.Initiator ? record.Peer : record.Agent;
            Find(message.Conversation.Task, participant)?.OnMessage(record, message, participant);
            if (message is AcceptProposal { Task.After.Count: > 0 } award)
            {
                // Any task may lie on the critical path to one that is explained.
                _account.Find(award.Task.Id)?.Spec = award.Task;
            }
        }
        else if (record.Message is IAuctionMessage auction)
        {
            AuctionContent talk = auction.Tell();
            AgentId participant = record.IsSent == talk.IsCall ? record.Peer : record.Agent;
            HashSet<TaskId> called = _auctions.GetOrAdd((talk.Market, talk.Round), static _ => []);
            foreach (TaskLife life in (talk.IsCall ? talk.Offers.Select(o => o.Task).Distinct() : called)
                .Select(task => Find(task, participant)).OfType<TaskLife>().ToArray())
            {
                life.OnMessage(record, talk, participant);
                called.Add(life.Id);
            }
        }
    }

    /// <summary>The life of a task for which an agent is called, if either can be explained.</summary>
    private TaskLife? Find(TaskId task, AgentId participant)
    {
        AgentHistory? agent = _agents.GetValueOrDefault(participant);
        agent?.Add(_account.Of(task));
        return agent is not null || _tasks.Contains(task) ? _account.Of(task) : null;
    }

    internal static Explanation NoTask(RunFacts facts, string task, IEnumerable<string> known) => Unknown(
        facts, $"has no announced {KindWords.Task(facts.Simulation.Kind)}", task,
        Suggestion.DidYouMean(task, known.Concat(facts.AgentNames).Where(name => name != task)));

    internal static Explanation NoAgent(RunFacts facts, string agent) =>
        Unknown(facts, "has no agent", agent, Suggestion.DidYouMean(agent, facts.AgentNames));

    private static Explanation Unknown(RunFacts facts, string has, string subject, string? hint) => new(
        subject, [],
        new Conclusion(
            ExplanationOutcome.Unknown, Cause.None,
            $"Run {facts.Name} {has} {subject}{(hint is null ? "." : "; " + hint)}"));

    private Conclusion Unannounced(string task, int parts) => parts > 0
        ? new Conclusion(
            ExplanationOutcome.Unknown, Cause.None,
            $"{task} was split into {Readable.Of(parts, "part")}; "
            + $"the parts {task}/1 to {task}/{parts} are explained one by one.")
        : new Conclusion(
            ExplanationOutcome.NotDone, Cause.RunEnded,
            $"Why not done: {task} was never announced before the run ended at {_facts.SimulatedTime}: it was not "
            + $"released, or what it needs was not there.");
}

/// <summary>
/// Explains the outcome of a task or an agent from the task ledger alone, for runs stored without events. The ledger
/// contains no calls, bids or refusals, so these explanations name no cause.
/// </summary>
internal static class LedgerExplainer
{
    public static Explanation Task(RunFacts facts, TaskLedger ledger, string task)
    {
        if (ledger.Tasks.FirstOrDefault(t => t.Name == task && t.AnnouncedAt < SimTime.Never) is not TaskRecord record)
        {
            return Explainer.LastOfJob(task, ledger.Tasks.Select(t => (t.Name, t.EndedAt))) is string last
                ? Task(facts, ledger, last)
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
        return new Explanation(task, timeline.Entries, Conclude(facts, record));
    }

    /// <summary>The tasks that an agent completed, or held at the end.</summary>
    public static Explanation Agent(RunFacts facts, TaskLedger ledger, string agent)
    {
        if (!facts.AgentNames.Contains(agent))
        {
            return Explainer.NoAgent(facts, agent);
        }

        var timeline = new Timeline();
        TaskRecord[] tasks =
            [.. ledger.Tasks.Where(t => t.Holder != AgentId.None && facts.NameOf(t.Holder) == agent)];
        foreach (TaskRecord task in tasks)
        {
            timeline.AddIfReached(task.StartedAt, EntryKind.Work, task.Holder, $"begins {task.Name}");

            timeline.Add(
                SimTime.Min(task.EndedAt, facts.SimulatedTime), EntryKind.End, task.Holder,
                $"{task.Name}: {End(facts, task, agent)}");
        }

        int done = tasks.Count(t => t.State == TaskState.Done);
        return new Explanation(agent, timeline.Entries, new Conclusion(
            ExplanationOutcome.Agent, Cause.None,
            $"{agent} reported {Readable.Of(done, KindWords.Task(facts.Simulation.Kind))} done "
            + $"and held {tasks.Length - done} more at the end."));
    }

    private static Sentence End(RunFacts facts, TaskRecord task, string? holder) => task.State switch
    {
        TaskState.Done => $"done by {holder}",
        TaskState.Failed => $"not done: {Plainly(task.Reason ?? "", holder)}",
        TaskState.Expired => $"not done: {PlainWords.Expired}",
        TaskState.Cancelled => $"cancelled: {Plainly(task.Reason ?? "", holder)}",
        _ => $"not done yet ({EndOf(facts)})",
    };

    private static Conclusion Conclude(RunFacts facts, TaskRecord task)
    {
        Sentence? again = If(
            task.Reannouncements > 0,
            $"; it was {Term.Announced} {task.Reannouncements + 1} times, the last time because "
            + $"{(Reason)(task.Reason ?? "")}");
        if (task.State != TaskState.Done)
        {
            return new Conclusion(
                ExplanationOutcome.NotDone, Cause.None,
                $"{task.Name} was not done when the run stood at {facts.SimulatedTime}{again}.");
        }

        bool isLate = task.EndedAt > task.Due;
        Sentence time;
        if (isLate)
        {
            time = $"{task.EndedAt - task.Due} late";
        }
        else if (facts.Metrics.GetValueOrDefault(LateTasks.Metric) > 0)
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
            $"{task.Name} was done by {facts.NameOf(task.Holder)} at {task.EndedAt}, {time}{again}.");
    }
}
