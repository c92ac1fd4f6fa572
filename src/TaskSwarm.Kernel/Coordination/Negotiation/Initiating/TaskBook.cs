using System.Collections.Immutable;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Codec;
using TaskSwarm.Kernel.Tasks;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>The initiator's table of its tasks, indexed by task number and phase.</summary>
internal sealed class TaskBook
{
    private readonly SortedDictionary<int, OpenTask> _open = [];
    private readonly SortedSet<int> _calling = [];
    private readonly SortedSet<int> _closed = [];

    /// <summary>The names of the closed tasks that were not done.</summary>
    private readonly SortedDictionary<int, string> _undone = [];

    /// <summary>The numbers of the open tasks without a holder; built on first use.</summary>
    [Transient]
    private SortedSet<int>? _unawarded;

    /// <summary>The numbers of the open tasks with a holder; built on first use.</summary>
    private SortedSet<int>? _awarded;

    /// <summary>Cache for <see cref="FindUnshared"/>: the awarded tasks that shared no lease at its last call, and
    /// tasks awarded since; null before its first call.</summary>
    private SortedSet<int>? _unshared;

    public SortedDictionary<int, OpenTask>.ValueCollection Open => _open.Values;

    /// <summary>The tasks that are to be announced at their release.</summary>
    public SortedDictionary<int, TaskSpec> Unreleased { get; } = [];

    public TaskAliases Aliases { get; } = new();

    public IEnumerable<OpenTask> Unawarded =>
        (_unawarded ??= [.. _open.Where(static o => o.Value.IsUnawarded).Select(static o => o.Key)])
        .Select(task => _open[task]);

    public IEnumerable<OpenTask> Awarded =>
        (_awarded ??= [.. _open.Where(static o => o.Value.IsAwarded).Select(static o => o.Key)])
        .Select(task => _open[task]);

    public IEnumerable<OpenTask> Calling => _calling.Select(task => _open[task]);

    public int AwardedCount { get; private set; }

    public bool IsCalling => _calling.Count > 0;

    public int CallCount => _calling.Count;

    public OpenTask? Find(TaskId task) => _open.GetValueOrDefault(Aliases.Resolve(task).Number);

    /// <summary>The task that an answer with this conversation and round belongs to; null if the round is over.
    /// </summary>
    public OpenTask? FindPending(ConversationId conversation, int round) =>
        Find(conversation.Task) is { IsCalling: true, LastCall.Concurrent: null or { IsClosed: false } } open
        && open.Announcement == conversation.Announcement && open.Round == round ? open : null;

    /// <summary>The task of the award with this holder and attempt number; null if that award has ended.</summary>
    public OpenTask? FindAward(ConversationId conversation, AgentId holder, int attempt) =>
        Find(conversation.Task) is OpenTask open && open.Holder == holder && open.Attempt == attempt ? open : null;

    public bool Knows(TaskId task) => _open.ContainsKey(task.Number) || _closed.Contains(task.Number);

    /// <summary>The name of a task that has failed, expired or been cancelled; null for any other.</summary>
    public string? FindUndone(TaskId task) => _undone.GetValueOrDefault(task.Number);

    public OpenTask[] HeldBy(AgentId agent) => [.. Awarded.Where(o => o.Holder == agent)];

    /// <summary>The awarded tasks that share no lease, if the cache has exactly <paramref name="count"/> of them;
    /// otherwise all awarded tasks. The cache avoids scanning the tasks that share a lease.</summary>
    public OpenTask[] FindUnshared(int count)
    {
        _unshared?.RemoveWhere(
            task => _open.GetValueOrDefault(task) is not { IsAwarded: true } open || open.Award.SharesLease);
        if (_unshared?.Count == count)
        {
            return [.. _unshared.Select(task => _open[task])];
        }

        OpenTask[] awarded = [.. Awarded];
        _unshared = [.. awarded.Where(static o => !o.Award.SharesLease).Select(static o => o.Task.Id.Number)];
        return awarded;
    }

    /// <summary>Adds an open task; returns null if the task is already known. An adopted task may have been closed here
    /// before.</summary>
    public OpenTask? Add(TaskSpec task, bool isAdopted = false)
    {
        var open = new OpenTask(task) { Position = _open.Count + _closed.Count };
        if ((!isAdopted && Knows(task.Id)) || !_open.TryAdd(task.Id.Number, open))
        {
            return null;
        }

        _unawarded?.Add(task.Id.Number);
        return open;
    }

    /// <summary>Changes a task's phase and updates the indexes. No other code may change the phase.</summary>
    /// <exception cref="InvalidOperationException">The transition between the two phases is not allowed.</exception>
    public void Move(OpenTask open, InitiatorPhase next)
    {
        if (open.Phase == next)
        {
            return;
        }

        if (!open.Phase.MayLeadTo(next))
        {
            throw new InvalidOperationException($"{open.Task.Name} cannot go from {open.Phase} to {next}.");
        }

        int number = open.Task.Id.Number;
        AwardedCount -= open.IsAwarded ? 1 : 0;
        open.Enter(next);
        AwardedCount += open.IsAwarded ? 1 : 0;
        _ = open.IsCalling ? _calling.Add(number) : _calling.Remove(number);
        _ = open.IsUnawarded ? _unawarded?.Add(number) : _unawarded?.Remove(number);
        _ = open.IsAwarded ? _awarded?.Add(number) : _awarded?.Remove(number);
        _ = open.IsAwarded ? _unshared?.Add(number) : _unshared?.Remove(number);
    }

    /// <summary>Ends the pending round of a task, if it has one.</summary>
    public void EndRound(OpenTask open) => Move(open, open.IsCalling ? InitiatorPhase.Waiting : open.Phase);

    public void Close(OpenTask open, TaskState final)
    {
        if (final > TaskState.Done)
        {
            _undone[open.Task.Id.Number] = open.Task.Name;
        }

        Move(open, InitiatorPhase.Closed);
        _open.Remove(open.Task.Id.Number);
        _closed.Add(open.Task.Id.Number);
    }
}
