using System.Collections.Immutable;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>
/// The tasks that agents may have refused only because they are at work. Each time that an agent finishes a task, the
/// most urgent of them is offered again. If that is refused too, the agent may be unable to do it, so others follow:
/// those with other skills, and otherwise ever further ones, since neighbours in a list tend to be alike.
/// </summary>
internal sealed class RefusedTasks(TaskBook tasks)
{
    /// <summary>How often the last of them is offered again at once while answers are missing.</summary>
    private const int MaxRepeats = 3;

    /// <summary>Some may have been announced again since, or closed.</summary>
    private readonly SortedSet<(Urgency Urgency, int Task)> _refused = [];

    /// <summary>The same, to be found by position; null until that is needed.</summary>
    [Transient]
    private ImmutableSortedSet<(Urgency Urgency, int Task)>.Builder? _indexed;

    /// <summary>For each task that is being offered again, how many were refused before it since an agent finished.
    /// </summary>
    private readonly Dictionary<int, int> _offered = [];

    private SimTime? _lastDoneAt;

    /// <summary>How many agents have finished while all such tasks were being called for.</summary>
    private int _unused;

    /// <summary>Whether the refusals of a task may be due to other work.</summary>
    public bool WaitsForBusy(OpenTask open) =>
        open.Call is CallState call && (call.IsAnyBusyForAnother || WaitsForOwnAward(open, call));

    /// <summary>Whether an agent may yet take a task: it is busy, or silent and perhaps in repair. Only the supervisors
    /// can tell that from a loss for good, so they are asked, as in FIPA's agent management system.</summary>
    /// <remarks>On a bad network some answer is always missing, so refusals count from one call to the next.</remarks>
    public bool MayStillBeDone(AgentContext context, OpenTask open)
    {
        if (context.Now > open.Task.WindowEnd || open.Call is not CallState call)
        {
            return false;
        }

        if (WaitsForOwnAward(open, call))
        {
            return true;
        }

        open.Unable.UnionWith(open.Called.Except(call.Unavailable));
        return call.Unavailable.Except(open.Unable).Except(open.FailedBy).Any(agent => !context.World.HasLeft(agent));
    }

    /// <summary>Notes that a task was put off.</summary>
    /// <returns>The task to offer instead; null for none.</returns>
    public OpenTask? Add(OpenTask open)
    {
        (Urgency, int) key = KeyOf(open);
        _refused.Add(key);
        _indexed?.Add(key);
        if (_unused > 0 && _lastDoneAt >= open.Call!.Since)
        {
            _unused--;
            return Offer(open, refusals: 0);
        }

        if (!_offered.Remove(open.Task.Id.Number, out int refusals))
        {
            return null;
        }

        OpenTask? unlike = open.Task.Skills.Count == 0
            ? null
            : PutOffAmong(_refused.GetViewBetween(key, _refused.Max))
                .FirstOrDefault(other => !other.Task.Skills.SequenceEqual(open.Task.Skills));
        OpenTask? same = open.Silent > 0 && refusals < MaxRepeats ? open : null;
        return Offer(unlike ?? FindLater(key, 1 << Math.Min(refusals, 30)) ?? same, refusals + 1);
    }

    /// <summary>Notes that an agent has finished a task; null stands for one of another initiator.</summary>
    /// <returns>The task to offer; null for none.</returns>
    public OpenTask? OnDone(TaskId? task, SimTime now)
    {
        _lastDoneAt = now;
        if (task is TaskId own)
        {
            _offered.Remove(own.Number);
        }

        while (_refused.Count > 0 && !PutOffAmong([_refused.Min]).Any())
        {
            Remove(_refused.Min);
        }

        OpenTask? next = PutOffAmong(_refused).FirstOrDefault();
        _unused = Math.Min(_unused + (next is null ? 1 : 0), tasks.CallCount);
        return Offer(next, refusals: 0);
    }

    /// <summary>Whether an agent that was called, and has not failed the task, had an award then, or has now. A
    /// part of a higher level does not count, since it may be waiting for this one.</summary>
    private bool WaitsForOwnAward(OpenTask open, CallState call) =>
        (_lastDoneAt >= call.Since && open.Refusals.Count > 0)
        || tasks.Awarded.Any(other => open.Called.Contains(other.Holder) && !open.FailedBy.Contains(other.Holder)
            && !(other.Part?.Depth < open.Part?.Depth));

    private static (Urgency, int) KeyOf(OpenTask open) => (Urgency.Of(open.Task), open.Task.Id.Number);

    private IEnumerable<OpenTask> PutOffAmong(IEnumerable<(Urgency Urgency, int Task)> keys) =>
        keys.Select(key => tasks.Find(new TaskId(key.Task))).OfType<OpenTask>()
            .Where(static open => open.RetryReason is not null);

    /// <summary>The task that is put off so many places after another, or else the last; null if none follows.
    /// </summary>
    private OpenTask? FindLater((Urgency, int) key, int places)
    {
        _indexed ??= _refused.ToImmutableSortedSet().ToBuilder();
        int first = _indexed.IndexOf(key);
        while (first < _indexed.Count - 1)
        {
            (Urgency, int) later = _indexed[Math.Min(first + places, _indexed.Count - 1)];
            if (PutOffAmong([later]).FirstOrDefault() is OpenTask found)
            {
                return found;
            }

            Remove(later);
        }

        return null;
    }

    private void Remove((Urgency, int) key)
    {
        _refused.Remove(key);
        _indexed?.Remove(key);
    }

    private OpenTask? Offer(OpenTask? open, int refusals)
    {
        if (open is not null)
        {
            Remove(KeyOf(open));
            _offered[open.Task.Id.Number] = refusals;
        }

        return open;
    }
}
