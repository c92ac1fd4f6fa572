using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>The callbacks through which <see cref="Subcontracts"/> and <see cref="QuoteBook"/> call their contractor.
/// </summary>
internal interface IContractorHost
{
    double Score(AgentContext context, Payload input, Payload offer, AgentId bidder);

    /// <summary>Answers a deferred call for proposals, after the suppliers' quotes have arrived or timed out.</summary>
    void Answer(AgentContext context, CallForProposals call);

    /// <returns>Whether the task needs no further parts, so that its open parts can be cancelled.</returns>
    bool OnPartDone(AgentContext context, TaskSpec task, List<Subtask> parts);

    void OnPartsDone(AgentContext context, TaskSpec task, IEnumerable<Subtask> parts);

    void OnPartFailed(AgentContext context, TaskSpec task, Subtask part, Reason reason);
}

/// <summary>Manages a contractor's parts (subtasks): announces them through an ordinary initiator, and tracks the
/// parent task of each part.</summary>
/// <remarks>The contractor is notified of finished parts from a separate timer event, since it may then announce or
/// cancel other parts, which must not happen in the middle of the initiator's step.</remarks>
internal sealed class Subcontracts : IInitiatorHost
{
    private readonly ContractNetOptions _options;
    private readonly IContractorHost _host;
    private readonly ContractNetInitiator _initiator;
    private readonly SortedDictionary<TaskId, SplitTask> _splits = [];
    private readonly Dictionary<TaskId, Subtask> _open = [];

    /// <summary>By task key, how often the contractor has failed the task after seeing results of its parts.</summary>
    private readonly Dictionary<long, int> _failures = [];

    public Subcontracts(ContractNetOptions options, IContractorHost host)
    {
        _options = options;
        _host = host;
        _initiator = new ContractNetInitiator(options, new LowestCost(), this);
        Quotes = new QuoteBook(options, host, _initiator);
    }

    public QuoteBook Quotes { get; }

    /// <summary>Whether a task has been split into parts since its current award.</summary>
    public bool IsSplit(TaskId task) => _splits.ContainsKey(task);

    public bool AwaitsParts(TaskId task) => _splits.GetValueOrDefault(task)?.AwaitsParts == true;

    public void Announce(
        AgentContext context, HeldTask held, IEnumerable<(TaskSpec Spec, TaskTerms Terms)> parts,
        IReadOnlyList<AgentId> participants)
    {
        SplitTask split = _splits.GetOrAdd(held.Task.Id, _ => new SplitTask(held, SaltFor(context, held)));
        AgentId[] called = [.. participants];
        foreach ((TaskSpec spec, TaskTerms terms) in parts)
        {
            (TaskId Part, Bid Winner)? quote = Quotes.Take(context, held.Task.Id, terms, called);
            Subtask part = split.Add(
                InTimeFor(context, split, spec), terms, called, () => quote?.Part ?? _initiator.NextNumber(context));
            Open(context, part, quote?.Winner);
        }

        Await(context, held.Task.Id);
    }

    /// <summary>Rejects the result of a completed part, and announces the part again with a new key, preferring other
    /// workers.</summary>
    /// <returns>False if the task has no such part.</returns>
    public bool TryReject(AgentContext context, TaskId task, Predicate<Subtask> isMeant)
    {
        if (_splits.GetValueOrDefault(task) is not SplitTask split || split.Parts.Find(isMeant) is not Subtask done)
        {
            return false;
        }

        AgentId[] rejected = [.. done.Rejected, done.DoneBy];
        done.DoneBy = AgentId.None;
        split.Heard = split.Heard.FindAll(part => part != done);
        if (rejected.Length > _options.MaxReannouncements)
        {
            split.Failures.Enqueue((done, TaskReason.OfPart(done.Task.Name, new TaskReason.ResultRejected())));
        }
        else
        {
            Subtask again = split.Add(
                InTimeFor(context, split, split.Task.Part()), done.Terms with { Part = null }, done.Participants,
                () => _initiator.NextNumber(context));
            again.Place = done.Place;
            again.Rejected = rejected;
            Open(context, again, winner: null);
            _initiator.Avoid(again.Task.Id, rejected, new TaskReason.ResultRejected());
        }

        Await(context, task);
        return true;
    }

    /// <summary>Requests a call of the contractor's <c>OnPartsDone</c> once no part of a task is open, even if it was
    /// called before.</summary>
    public void Await(AgentContext context, TaskId task)
    {
        _splits[task].AwaitsParts = true;
        ScheduleNotification(context, _splits[task]);
    }

    /// <summary>Called when the contractor has completed or failed a task. If the parts' results may have caused the
    /// failure, the parts are done again, not reused, when this contractor next wins the task.</summary>
    public void OnReported(AgentContext context, TaskId task, Reason? failure)
    {
        if (_splits.GetValueOrDefault(task) is SplitTask split)
        {
            if (failure is null)
            {
                _failures.Remove(split.Key);
            }
            else if (failure.Value.Data is not TaskReason.PartFailed && (!split.AwaitsParts || split.Heard.Count > 0))
            {
                _failures[split.Key] = _failures.GetValueOrDefault(split.Key) + 1;
            }
        }

        Cancel(context, task);
    }

    /// <summary>Cancels the open parts of a task, and rejects its remaining quotes.</summary>
    public void Cancel(AgentContext context, TaskId task)
    {
        Quotes.Release(context, task);
        foreach (Subtask part in _splits.Remove(task, out SplitTask? split) ? split.Parts : [])
        {
            if (_open.Remove(part.Task.Id))
            {
                _initiator.CancelTask(context, part.Task.Id, new TaskReason.ParentEnded());
            }
        }
    }

    public bool OnMessage(AgentContext context, AgentId sender, IMessage message) =>
        Quotes.OnMessage(context, sender, message) || _initiator.OnMessage(context, sender, message);

    public bool OnTimer(AgentContext context, IMessage tag)
    {
        if (tag is not NewsTag news)
        {
            return Quotes.OnTimer(context, tag) || _initiator.OnTimer(context, tag);
        }

        NotifyHost(context, news.Task);
        return true;
    }

    public void OnRestart(AgentContext context)
    {
        Quotes.OnRestart(context);
        _initiator.OnRestart(context);
        foreach (SplitTask split in _splits.Values)
        {
            ScheduleNotification(context, split);
        }
    }

    IReadOnlyList<AgentId> IInitiatorHost.ParticipantsFor(AgentContext context, TaskSpec task) =>
        _open[task.Id].Participants;

    IMessage IInitiatorHost.TermsOf(AgentContext context, TaskSpec task, AgentId winner) => _open[task.Id].Terms;

    bool IInitiatorHost.CallsAtOnce(AgentContext context, TaskSpec task) => !_open[task.Id].IsQuoted;

    double IInitiatorHost.Score(AgentContext context, TaskId task, Payload offer, AgentId bidder) =>
        _host.Score(context, _open[task].Terms.Input!, offer, bidder);

    void IInitiatorHost.OnDone(AgentContext context, TaskSpec task, AgentId by, InformDone report)
    {
        Subtask part = _open[task.Id];
        part.Result = new TaskResult(report.Result, (report as InformResult)?.Value);
        part.DoneBy = by;
    }

    void IInitiatorHost.OnEnded(AgentContext context, TaskSpec task, Reason? failure)
    {
        if (!_open.Remove(task.Id, out Subtask? part))
        {
            return;
        }

        SplitTask split = _splits[part.Parent];
        split.OpenParts--;
        if (failure is Reason reason)
        {
            split.Failures.Enqueue((part, TaskReason.OfPart(task.Name, reason)));
        }
        else if (CallbackOverrideDetector.HearsEachPart(_host.GetType()))
        {
            split.Arrivals.Enqueue(part);
        }

        ScheduleNotification(context, split);
    }

    private static void ScheduleNotification(AgentContext context, SplitTask split)
    {
        if (split.OpenParts == 0 || split.Failures.Count > 0 || split.Arrivals.Count > 0)
        {
            context.Schedule(new SimDuration(1), new NewsTag(split.Task.Id));
        }
    }

    /// <summary>A contractor that can go on without a part, as the chair of a vote does, must stop waiting for it while
    /// its own result can still reach its manager before the deadline.</summary>
    private TaskSpec InTimeFor(AgentContext context, SplitTask split, TaskSpec part)
    {
        if (split.Task.Deadline == SimTime.Never || !CallbackOverrideDetector.HandlesFailedParts(_host.GetType()))
        {
            return part;
        }

        SimTime latest = split.Task.Deadline - context.LongestRoundTripTo(split.Manager);
        return part with { Deadline = SimTime.Min(part.Deadline, latest) };
    }

    private ulong SaltFor(AgentContext context, HeldTask held) =>
        _failures.TryGetValue(SplitTask.KeyOf(held), out int failures)
            ? StableHash.Combine((ulong)context.Self.Index, (ulong)failures)
            : 0;

    private void Open(AgentContext context, Subtask part, Bid? winner)
    {
        _open.Add(part.Task.Id, part);
        part.IsQuoted = winner is not null;
        _initiator.Announce(context, part.Task);
        part.IsQuoted = false;
        context.Emit(new PartAnnounced(part.Task.Id, part.Parent, part.Terms.Part!.Key));
        if (winner is Bid quoted)
        {
            _initiator.Award(context, part.Task.Id, quoted);
        }
    }

    private void NotifyHost(AgentContext context, TaskId task)
    {
        while (_splits.GetValueOrDefault(task) is { Arrivals.Count: > 0 } heard)
        {
            heard.Heard.Add(heard.Arrivals.Dequeue());
            if (_host.OnPartDone(context, heard.Task, heard.Heard))
            {
                Cancel(context, task);
            }
        }

        while (_splits.GetValueOrDefault(task) is { Failures.Count: > 0 } failing)
        {
            (Subtask part, Reason reason) = failing.Failures.Dequeue();
            _host.OnPartFailed(context, failing.Task, part, reason);
        }

        if (_splits.GetValueOrDefault(task) is { AwaitsParts: true, OpenParts: 0 } split)
        {
            split.AwaitsParts = false;
            _host.OnPartsDone(context, split.Task, split.Done);
        }
    }

    private sealed record NewsTag(TaskId Task) : IUnrecordedMessage;
}
