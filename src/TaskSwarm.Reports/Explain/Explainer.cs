using TaskSwarm.Hosting;
using TaskSwarm.Hosting.Runs;
using TaskSwarm.Kernel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Elections;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Reports.Accounts;
using TaskSwarm.Reports.Explain.Jobs;
using TaskSwarm.Reports.Playback;
using TaskSwarm.Scenarios.Format;
using static TaskSwarm.Reports.Explain.ExplanationText;

namespace TaskSwarm.Reports.Explain;

/// <summary>
/// Explains the outcomes of tasks, and what agents did, using only committed events. Reads the run once, whatever the
/// number of explanations.
/// </summary>
internal sealed class Explainer
{
    private readonly RunMetadata _facts;
    private readonly RunAccount _account;
    private readonly RunTimes _times;
    private readonly FaultEntries _faults;
    private readonly HashSet<TaskId> _tasks;
    private readonly Dictionary<AgentId, AgentHistory> _agents;
    private readonly Dictionary<TaskId, Payload> _inputs = [];
    private readonly PartTrees _trees;
    private readonly Dictionary<int, JobTrace> _jobs = [];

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
        _account = new RunAccount(_facts.Simulation);
        _times = new RunTimes(_facts, _account);
        _faults = new FaultEntries(_facts);
        _agents = agents.ToDictionary(a => a, a => new AgentHistory(_facts, _times, a));
        foreach (WindowRecord window in run.Windows(SimTime.Zero, SimTime.Never))
        {
            foreach (EventRecord record in window.Events)
            {
                OnEvent(record, name);
            }

            foreach (MessageRecord record in window.Messages)
            {
                OnMessage(record);
            }
        }

        _account.Close(_facts);
        _trees = new PartTrees(_facts, _account.Ledger, _inputs);
    }

    private IEnumerable<string> JobNames => _account.Jobs.All.Select(job => job.Name);

    public bool WasDown(AgentId agent) => _account.Outages.Find(agent).Count > 0;

    public static Explanation Task(IRunHistory run, string task)
    {
        var explainer = new Explainer(
            run, run.Facts.Simulation.Facts?.Find(task) is TaskId known ? [known] : [], [], task);
        if (explainer._tasks.Count > 0)
        {
            TaskRecord? part = PartTrees.MeantAmong(
                explainer._account.Ledger.Tasks.Where(record => record.Parent is not null && record.Name == task));
            return explainer.Explain(part?.Id ?? explainer._tasks.First(), task);
        }

        if (explainer._account.Jobs.Find(task) is int job)
        {
            return JobExplanation.Of(run.Facts, explainer._account, job, explainer.TraceOf(job));
        }

        TaskLife[] lives = [.. explainer._account.Lives.Values.Where(life => life.Name is not null)];
        if (MeantBy(task, lives.Select(life => (life.Name!, life.EndedAt))) is string last)
        {
            return Task(run, last);
        }

        return run.Facts.Simulation.Facts?.Find(task + "/1") is null
            ? NoTask(run.Facts, task, [.. lives.Select(life => life.Name!), .. explainer.JobNames])
            : Task(run, task + "/1");
    }

    /// <summary>The task that a typed name means, or the one that ends such a job; null if there is neither.</summary>
    internal static string? MeantBy(string typed, IEnumerable<(string Name, SimTime EndedAt)> tasks) =>
        TypedNames.Find(typed, tasks.ToArray(), task => task.Name)
            .OrderBy(task => task.EndedAt).Select(task => task.Name).LastOrDefault();

    public static Explanation Agent(IRunHistory run, string agent)
    {
        List<string> names = [.. run.Facts.AgentNames];
        int index = names.IndexOf(TypedNames.Resolve(agent, names.Contains) ?? agent);
        return index < 0
            ? NoAgent(run.Facts, agent)
            : new Explainer(run, [], [new AgentId(index)]).Explain(new AgentId(index));
    }

    /// <summary>The explanation of one of the agents; can be had once.</summary>
    public Explanation Explain(AgentId agent) => _agents[agent].Explain();

    public Explanation Explain(TaskId task, string name)
    {
        TaskLife life = _account.Of(task);
        if (life.Name is null)
        {
            return new Explanation(name, life.Notes, Unannounced(life, name));
        }

        IReadOnlyList<HistoryEntry> history = new TaskTimeline(_facts, life, _account).Entries(_faults.Of(life));
        Conclusion conclusion = new TaskDiagnosis(_facts, _times).Conclude(life);
        if (FailureOfJob(task) is { } failure)
        {
            conclusion = conclusion with { Sentence = $"{failure}. {conclusion.Sentence}" };
        }

        return new Explanation(name, history, conclusion)
        {
            Shown = FoldedAttempts.Of(_facts, history, conclusion),
            Tree = _trees.Of(task),
            Calls = new TaskCalls(_facts, life, _account),
            Job = JobOf(task),
        };
    }

    private JobTrace TraceOf(int job) => _jobs.GetOrAdd(job, _ => JobTraceBuilder.Of(_facts, _times, job));

    private JobTrace? JobOf(TaskId task) => _account.Jobs.JobOf(task) is int job ? TraceOf(job) : null;

    /// <summary>That the job of a task was given up, and why; null if it was not.</summary>
    private Sentence? FailureOfJob(TaskId task) =>
        JobOf(task) is { End: JobFact.Failed } job ? JobExplanation.OutcomeOf(_facts, job) : null;

    /// <summary>Whether the last plan may have led to a step: none has come between them.</summary>
    private bool FollowsPlan(TaskEvent step)
    {
        bool canBePlanned = step is TaskReannounced again
            ? CallDiagnosis.CauseOf(again.Reason) == Cause.Plan
            : step is TaskAwarded or TaskFailed;
        return canBePlanned && _account.Find(step.Task) is { End: null, Changes: [.., var last] }
            && last.At <= _plan?.At;
    }

    private void OnEvent(in EventRecord stored, string? name)
    {
        bool followsPlan = stored.Event is TaskEvent next && FollowsPlan(next);
        if (_account.OnEvent(stored) is not EventRecord record)
        {
            return;
        }

        if (followsPlan && record.Event is TaskEvent step)
        {
            Note(step.Task, _plan);
        }

        if (record.Event is TaskAwarded moved && (_decision?.At, _decision?.Agent) == (record.Time, record.Agent)
            && _account.Find(moved.Task)?.Awards.Count > 1)
        {
            Note(moved.Task, _decision);
        }

        if (record.Event is RecordDecided decided)
        {
            _account.Of(decided.Task).PassedOver.Add((record.Time, decided.PassedOver));
        }

        _times.OnEvent(record);
        switch (record.Event)
        {
            case TaskAnnounced announced when announced.TaskName == name:
                _tasks.Add(announced.Task);
                break;
            case TaskAwarded awarded:
                _agents.GetValueOrDefault(awarded.Winner)?.Add(_account.Of(awarded.Task));
                break;
            case BidScored scored:
                Find(scored.Task, scored.Bidder)?.OnScore(record.Agent, scored);
                break;
            case LeaderElected or InterimBegan or TermRaised:
                _agents.GetValueOrDefault(record.Agent)?.AddLead(record);
                break;
            case ITaskTeamEvent work when _account.Find(work.Task)?.LastAward is { } award:
                foreach (AgentId partner in award.Partners)
                {
                    _agents.GetValueOrDefault(partner)?.Add(_account.Of(work.Task));
                }

                break;
            case WorkWasRedundant redundant:
                Note(redundant.Task, new HistoryEntry(
                    record.Time, EntryKind.Work, record.Agent, $"hears that it was done once more, in vain"));
                break;
            case IExplainedEvent explained when explained.Explain() is EventExplanation told:
                var entry = new HistoryEntry(
                    record.Time, AgentHistory.EntryOf(told.Kind), record.Agent, $"{Quote.Of(_facts, told.Words)}");
                if (told.Task is not TaskId task)
                {
                    _plan = told.Kind == ExplanationKind.Plan ? entry : _plan;
                    break;
                }

                Note(task, entry);
                _account.Of(task).OnNote(record.Time, told);
                _agents.GetValueOrDefault(record.Agent)?.Add(record.Time, told, _times.Mention(task));
                break;
            case INotableEvent { Note: { Task: null, IsFault: false } note }:
                _decision = new HistoryEntry(
                    record.Time, AgentHistory.EntryOf(ExplanationKind.Plan), record.Agent, $"{new Quote(note.Words)}");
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
        _account.OnMessage(record);
        if (record.Message is CallForProposals { Terms: TaskTerms { Input: Payload input } } call)
        {
            _inputs.TryAdd(call.Task.Id, input);
        }

        if (record.Message is ContractNetMessage message)
        {
            AgentId participant = record.Agent == message.Conversation.Initiator ? record.Peer : record.Agent;
            Find(message.Conversation.Task, participant)?.OnMessage(record, message, participant);
            if (message is AcceptProposal { Task.After.Count: > 0 } award)
            {
                // Any task may lie on the critical path to one that is explained.
                _account.Find(award.Task.Id)?.Spec = award.Task;
            }
            else if (message is Propose { Terms: { Start: SimTime start, End: SimTime end } }
                && _account.Find(message.Conversation.Task) is { } life && end - start > life.LongestBid)
            {
                // Any task may be the straggler behind which one has waited.
                life.LongestBid = end - start;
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

    internal static Explanation NoTask(RunMetadata facts, string task, IEnumerable<string> known) => Unknown(
        facts, $"has no announced {TaskNoun(facts)}", task,
        Suggestion.DidYouMean(task, known.Concat(facts.AgentNames).Where(name => name != task)));

    internal static Explanation NoAgent(RunMetadata facts, string agent) =>
        Unknown(facts, "has no agent", agent, Suggestion.DidYouMean(agent, facts.AgentNames));

    private static Explanation Unknown(RunMetadata facts, string has, string subject, string? hint) => new(
        subject, [],
        new Conclusion(
            ExplanationOutcome.Unknown, Cause.None,
            $"Run {facts.Name} {has} {subject}{(hint is null ? "." : "; " + hint)}"));

    private Conclusion Unannounced(TaskLife task, string name)
    {
        if (task.Parts > 0)
        {
            return new Conclusion(
                ExplanationOutcome.Unknown, Cause.None,
                $"{name} was split into {Readable.Of(task.Parts, "part")}; "
                + $"the parts {name}/1 to {name}/{task.Parts} are explained one by one.");
        }

        TaskSpec? spec = _facts.Simulation.Facts?.Unannounced(_ => false).FirstOrDefault(t => t.Id == task.Id);
        Sentence why = spec?.Release > _facts.SimulatedTime
            ? (Sentence)$"it is released only at {spec.Release}"
            : FailureOfJob(task.Id) ?? $"it was not released, or what it needs was not there";
        if (_account.WhyUndone(_facts, task.Id) is { IsAudited: true } found)
        {
            why = $"{found.Why}";
        }

        return new Conclusion(
            ExplanationOutcome.NotDone, Cause.RunEnded,
            $"Why not done: {name} was never announced before the run ended at {_facts.SimulatedTime}: {why}.")
        {
            Causes = [new Diagnosis(Cause.RunEnded, why)],
        };
    }
}
