using System.Collections.Immutable;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>The tasks that agents may have refused only because they were busy. Whenever an agent finishes a task, the
/// most urgent refused task is offered again. If it is refused again, the agent may be unable to do it, so other tasks
/// are tried: first a task with different skills, otherwise tasks at doubling distances in the list, since neighbouring
/// tasks tend to be alike.</summary>
internal sealed class RefusedTasks(TaskBook tasks)
{
    /// <summary>How often the last task in the list is offered again immediately while answers to its calls are
    /// missing.</summary>
    private const int MaxRepeats = 3;

    /// <summary>The refused tasks, the most urgent first. Some may have been announced again or closed since.</summary>
    private readonly SortedSet<(Urgency Urgency, int Task)> _refused = [];

    /// <summary>A copy of <see cref="_refused"/> that supports access by index; null until it is needed.</summary>
    [Transient]
    private ImmutableSortedSet<(Urgency Urgency, int Task)>.Builder? _indexed;

    /// <summary>For each task that is being offered again, how many offers were refused before it since an agent last
    /// finished a task.</summary>
    private readonly Dictionary<int, int> _offered = [];

    private SimTime? _lastDoneAt;

    /// <summary>How many agents finished a task when no refused task could be offered, because calls were still
    /// pending. Each such finish allows one immediate retry later.</summary>
    private int _unused;

    /// <summary>Whether a task may have been refused only because agents were busy with other tasks.</summary>
    public bool WaitsForBusy(OpenTask open) =>
        open.LastCall.Concurrent is CallState call && (call.IsAnyBusyForAnother || WaitsForOwnAward(open, call));

    /// <summary>Whether some agent may still take a task: an agent that is busy, or silent and perhaps in repair. Only
    /// the supervisors know whether a silent agent is permanently lost, so they are asked, as in FIPA's agent
    /// management system.</summary>
    /// <remarks>On a lossy network some answer is always missing, so refusals are accumulated over several calls.
    /// </remarks>
    public bool MayStillBeDone(AgentContext context, OpenTask open)
    {
        if (context.Now > open.Task.WindowEnd || open.LastCall.Concurrent is not CallState call)
        {
            return false;
        }

        if (WaitsForOwnAward(open, call))
        {
            return true;
        }

        open.Setbacks.Unable.UnionWith(open.LastCall.Called.Except(call.Unavailable));
        return call.Unavailable.Except(open.Setbacks.Unable).Except(open.Setbacks.FailedBy)
            .Any(agent => !context.World.HasLeft(agent));
    }

    /// <summary>Adds a task that was postponed after a refusal.</summary>
    /// <returns>The task to offer next, immediately; null for none.</returns>
    public OpenTask? Add(OpenTask open)
    {
        (Urgency, int) key = KeyOf(open);
        _refused.Add(key);
        _indexed?.Add(key);
        if (_unused > 0 && _lastDoneAt >= open.LastCall.Concurrent!.Since)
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
        OpenTask? same = open.LastCall.Silent > 0 && refusals < MaxRepeats ? open : null;
        return Offer(unlike ?? FindLater(key, 1 << Math.Min(refusals, 30)) ?? same, refusals + 1);
    }

    /// <summary>Records that an agent has finished a task; <paramref name="task"/> is null for a task of another
    /// initiator.</summary>
    /// <returns>The refused task to offer again now; null for none.</returns>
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

    /// <summary>Whether a called agent may have been busy with an award of this initiator: a task ended during the
    /// call, or a called agent that has not failed this task holds an award. Awards of higher-level parts do not count,
    /// since they may be waiting for this part.</summary>
    private bool WaitsForOwnAward(OpenTask open, CallState call) =>
        (_lastDoneAt >= call.Since && open.LastCall.Refusals.Count > 0)
        || tasks.Awarded.Any(other => open.LastCall.Called.Contains(other.Holder)
            && !open.Setbacks.FailedBy.Contains(other.Holder)
            && !(other.LastCall.Part?.Depth < open.LastCall.Part?.Depth));

    private static (Urgency, int) KeyOf(OpenTask open) => (Urgency.Of(open.Task), open.Task.Id.Number);

    private IEnumerable<OpenTask> PutOffAmong(IEnumerable<(Urgency Urgency, int Task)> keys) =>
        keys.Select(key => tasks.Find(new TaskId(key.Task))).OfType<OpenTask>()
            .Where(static open => open.RetryReason is not null);

    /// <summary>The postponed task <paramref name="places"/> positions after <paramref name="key"/>, or the last task
    /// if the list is shorter; null if no task follows.</summary>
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
