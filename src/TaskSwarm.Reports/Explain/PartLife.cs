using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Reports.Explain;

/// <summary>Makes one life of a part that several contractors announce, each under a number of its own. As in the
/// ledger, the first result counts, and until then what the latest contractor says.</summary>
internal sealed class PartLife(TaskLife life, TaskLife parent)
{
    private readonly HashSet<(AgentId Agent, SimTime At)> _reports = [];
    private TaskId _latest = life.Id;

    /// <summary>Whether it has ended only because its parent has, which any later step disproves.</summary>
    private bool _isEndAssumed;

    public TaskLife Parent => parent;

    /// <summary>Notes when an agent has finished it, which no event says if its contractor is lost.</summary>
    public void OnReport(AgentId agent, SimTime at) => _reports.Add((agent, at));

    /// <summary>When an agent finished the work that it began at an instant; never if it did not.</summary>
    public SimTime FinishedAt(AgentId agent, SimTime begun) =>
        _reports.Where(r => r.Agent == agent && r.At >= begun).Select(r => r.At).Append(SimTime.Never).Min();

    public void OnAnnouncedAgain(in EventRecord record, TaskId number)
    {
        _latest = number;
        Note(record, EntryKind.Release, $"announces it again, as the contractor of {parent.Name}");
        if (life.End is not (null or TaskCompleted))
        {
            life.Reopen(wasOver: !_isEndAssumed, record.Time);
            _isEndAssumed = false;
        }
    }

    public void OnAdopted(in EventRecord record, PartAdopted adopted)
    {
        AgentId agent = record.Agent;
        parent.Awards.FindLast(award => award.HasFailed)?.HasAdoptedParts |= adopted.Task != adopted.Earlier;
        if (adopted.IsDone)
        {
            Note(record, EntryKind.Work, $"has done it before, and sends the result again");
        }

        if (life.End is not null || life.Awards is not [.., var earlier, var award] || award.Winner != agent
            || earlier.Winner != agent || earlier.BegunAt > award.At)
        {
            return;
        }

        award.Resumes = earlier;
        if (!adopted.IsDone && award.StartedAt == SimTime.Never)
        {
            // A second award of the same contractor has no start of its own.
            award.StartedAt = record.Time;
            life.Changes.Add(new TaskChange(record.Time, TaskChangeKind.Started, agent));
        }

        if (life.Changes.FindLast(change => change.At < award.At).Kind == TaskChangeKind.Started)
        {
            // The new award has not interrupted the work.
            life.Changes.RemoveAll(change => change.At >= award.At);
        }
    }

    public void OnStep(in EventRecord record, TaskEvent step)
    {
        if (life.End is TaskCompleted done)
        {
            Repeat(record, step, done);
            return;
        }

        if (step.Task != _latest && !CountsIfSuperseded(record, step))
        {
            return;
        }

        if (life.End is not null && (_isEndAssumed || step is TaskCompleted))
        {
            life.Reopen(wasOver: false, record.Time);
            _isEndAssumed = false;
        }

        life.OnStep(record, step);
    }

    /// <summary>Ends it, since a lost contractor cannot.</summary>
    public void OnParentEnded(in EventRecord record)
    {
        bool isOpen = life.End is null;
        if (isOpen || life.End is TaskCompleted)
        {
            OnStep(record, new TaskCancelled(_latest, new TaskReason.ParentEnded()));
            _isEndAssumed = isOpen;
        }
    }

    /// <summary>An agent that holds it under two numbers tells of its start under both.</summary>
    private bool CountsIfSuperseded(in EventRecord record, TaskEvent step) => step is TaskStarted
        ? life.LastAward?.Number == step.Task || life.LastAward?.Winner != record.Agent
        : step is TaskAwarded or TaskCompleted;

    /// <summary>A part is done again if its result was lost. That takes an agent's time, but changes no outcome.
    /// </summary>
    private void Repeat(in EventRecord record, TaskEvent step, TaskCompleted done)
    {
        bool isAtWork = life.Changes[^1].Kind == TaskChangeKind.Started;
        if (step is TaskStarted && !isAtWork)
        {
            Note(record, EntryKind.Work, $"begins it again, since its new contractor lacks the result");
            life.Changes.Add(new TaskChange(record.Time, TaskChangeKind.Started, record.Agent));
        }
        else if (isAtWork && step.Task == _latest && step is not (TaskStarted or TaskAwarded))
        {
            life.Changes.Add(new TaskChange(record.Time, TaskChangeKind.Completed, done.By));
        }
    }

    private void Note(in EventRecord record, EntryKind kind, Sentence text) =>
        life.Notes.Add(new HistoryEntry(record.Time, kind, record.Agent, text));
}
