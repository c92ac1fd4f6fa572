using System.Buffers;
using System.Collections.Immutable;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Peers;

/// <summary>
/// What one peer knows of the tasks. Nobody keeps a list of awards: a task is held while a peer that counts as up
/// claims it, and vacant otherwise. So no lost message leaves a trace once a later status has arrived.
/// </summary>
public sealed class PeerBoard(SwarmPlan plan, AgentId self)
{
    private readonly SortedDictionary<TaskId, KnownTask> _known = [];
    private readonly SortedDictionary<TaskId, Completion> _closed = [];
    private readonly SortedDictionary<(int Rank, int Task), Vacancy> _vacant = [];

    /// <summary>The number of the last call for each closed task that may have to be done again.</summary>
    private readonly SortedDictionary<TaskId, int> _lastCalls = [];

    internal SwarmPlan Plan => plan;

    internal AgentId Self => self;

    /// <summary>Increases whenever a task or a claim comes or goes.</summary>
    internal int Changes { get; private set; }

    /// <summary>The tasks that could be done now and that nobody holds, by rank.</summary>
    public IEnumerable<Vacancy> Vacancies => _vacant.Values;

    /// <summary>The tasks that are known and not closed.</summary>
    public IEnumerable<TaskId> Unfinished => _known.Keys;

    /// <summary>This peer's tasks that are closed, or claimed by another too.</summary>
    internal SortedSet<TaskId> Disputed { get; } = [];

    /// <summary>This peer's loads that are not where it is going to fetch them.</summary>
    internal SortedSet<TaskId> Misplaced { get; } = [];

    /// <summary>What the peer knows of a task; null if it has not heard of it.</summary>
    public KnownTask? Find(TaskId task) => _known.GetValueOrDefault(task);

    /// <summary>The vacancy of a task; null unless the peer believes that it needs a holder.</summary>
    public Vacancy? VacancyOf(TaskId task) => _vacant.GetValueOrDefault(KeyOf(task));

    /// <summary>Tasks of a lower rank are called for first.</summary>
    public int RankOf(TaskId task) => plan[task].Rank;

    /// <summary>How a task was closed; by <see cref="AgentId.None"/> if it was not done. Null if it is not closed.
    /// </summary>
    internal Completion? ClosingOf(TaskId task) => _closed.TryGetValue(task, out Completion done) ? done : null;

    /// <summary>Whether this peer claims a task.</summary>
    public bool IsHeld(TaskId task) => Find(task)?.Claims.ContainsKey(self) == true;

    internal bool HasInputs(TaskId task) =>
        plan[task].Spec.After.All(input => ClosingOf(input) is { } closed && closed.By != AgentId.None);

    /// <summary>Whether a task lacks neither an input nor its load, as far as this peer knows.</summary>
    internal bool IsReady(TaskId task) => HasInputs(task) && Find(task)?.Load?.IsMissing != true;

    /// <summary>The task as it is now: a load may lie where its carrier was lost.</summary>
    public TaskSpec SpecOf(TaskId task) => Find(task)?.Load?.Place is Vec3 place
        ? plan[task].Spec with { Locations = [place, plan[task].Spec.Locations[^1]] }
        : plan[task].Spec;

    /// <summary>Adds a task, unless it is known. A peer that is the first to learn of it calls for it.</summary>
    /// <returns>Null if it is closed.</returns>
    internal KnownTask? Learn(SimTime now, TaskId task, bool isFirst = false)
    {
        if (!_closed.ContainsKey(task) && _known.TryAdd(task, new KnownTask()))
        {
            Refresh(now, task, isFirst);
        }

        return Find(task);
    }

    internal void Add(SimTime now, AgentId holder, Claim claim)
    {
        if (Learn(now, claim.Task) is KnownTask known)
        {
            // Two that repeat their claims to each other must come to an end.
            bool isNews = known.Claims.GetValueOrDefault(holder) != claim;
            known.Claims[holder] = claim;
            known.Attempt = Math.Max(known.Attempt, claim.Attempt);
            if (isNews && known.Claims.Count > 1 && known.Claims.ContainsKey(self))
            {
                Disputed.Add(claim.Task);
            }

            Refresh(now, claim.Task, isMine: false);
        }
    }

    /// <returns>Whether the sighting changes where this peer would look for the load.</returns>
    public bool Track(SimTime now, LoadSighting sighting)
    {
        TaskId task = sighting.Task;
        if (Learn(now, task) is not KnownTask known)
        {
            return false;
        }

        known.Load ??= new LoadBelief();
        if (!known.Load.Add(sighting, plan.Settings.SenseWithin is null ? null : plan[task].Spec.Locations[^1]))
        {
            return false;
        }

        if (sighting.Carrier != self)
        {
            known.Claims.Remove(sighting.Carrier);
        }

        if (known.Claims.TryGetValue(self, out Claim own) && !own.IsStarted)
        {
            Misplaced.Add(task);
        }

        Refresh(now, task, isMine: false);
        return true;
    }

    /// <summary>Ends a claim.</summary>
    /// <returns>The vacancy that this leaves; null if the task is closed or has another holder.</returns>
    internal Vacancy? Remove(SimTime now, AgentId holder, TaskId task)
    {
        if (Find(task)?.Claims.Remove(holder) == true)
        {
            Refresh(now, task, isMine: holder == self);
        }

        return VacancyOf(task);
    }

    /// <summary>Notes how a task has ended. The news that it was done replaces the belief that it was not.</summary>
    internal void Close(SimTime now, Completion completion)
    {
        TaskId task = completion.Task;
        if (completion.At > plan[task].Spec.Deadline)
        {
            completion = completion with { By = AgentId.None };
        }

        if (ClosingOf(task) is { } earlier && (earlier.By != AgentId.None || completion.By == AgentId.None))
        {
            return;
        }

        _closed[task] = completion;
        if (IsHeld(task) && completion.By != self)
        {
            Disputed.Add(task);
        }

        if (_known.Remove(task, out KnownTask? known) && plan.Successors.Contains(task))
        {
            _lastCalls[task] = known.Announcement;
        }

        Refresh(now, task, isMine: false);
        RefreshSuccessors(now, task, isMine: completion.By == self);
    }

    internal void CloseUndone(SimTime now, TaskId task) => Close(now, new Completion(task, 0, AgentId.None, now));

    /// <inheritdoc cref="PeerClaims.Postpone"/>
    internal void Postpone(SimTime now, TaskId task)
    {
        if (VacancyOf(task) is Vacancy vacancy)
        {
            vacancy.IsMine = false;
            vacancy.From = now + plan.PauseAfter(Find(task)!.Setbacks++);
            Changes++;
        }
    }

    /// <summary>Closes the tasks whose deadline has passed, which every peer can tell by its clock.</summary>
    internal void Expire(SimTime now)
    {
        if (!plan.HasDeadlines)
        {
            return;
        }

        foreach (TaskId task in Unfinished.Where(task => now - plan.Arrival > plan[task].Spec.Deadline).ToArray())
        {
            CloseUndone(now, task);
        }
    }

    /// <summary>Makes a task that was done vacant again, because its output cannot be had.</summary>
    internal void Reopen(SimTime now, TaskId task)
    {
        _closed.Remove(task, out Completion done);
        _known[task] = new KnownTask { Attempt = done.Attempt, Announcement = _lastCalls.GetValueOrDefault(task) };
        Refresh(now, task, isMine: false);
        RefreshSuccessors(now, task, isMine: false);
    }

    /// <summary>The holder that goes on with a task, by a rule that gives all peers the same answer: one that has
    /// begun, else the lowest bid. Of two that have begun, the one that ends first. Only with a load aboard a peer
    /// trusts its own eyes.</summary>
    internal AgentId? RightfulHolderOf(TaskId task)
    {
        if (Find(task) is not KnownTask known)
        {
            return null;
        }

        if (plan.AreLoads && known.Claims.GetValueOrDefault(self).IsStarted)
        {
            return self;
        }

        return known.Claims.OrderBy(static held => held.Value.IsStarted ? held.Value.End : SimTime.Never)
            .ThenBy(static held => held.Value.Cost).Select(static held => (AgentId?)held.Key).FirstOrDefault();
    }

    /// <summary>Sorts the vacancies by the ranks of a fork; after a revision all tasks get a new chance.</summary>
    internal void Revise(bool isRevised)
    {
        Vacancy[] vacancies = [.. _vacant.Values];
        _vacant.Clear();
        foreach (Vacancy vacancy in vacancies)
        {
            _vacant.Add(KeyOf(vacancy.Task), vacancy);
        }

        foreach (KnownTask known in _known.Values.Where(_ => isRevised))
        {
            known.Refusal = null;
            known.Setbacks = 0;
            Changes++;
        }
    }

    private void RefreshSuccessors(SimTime now, TaskId task, bool isMine)
    {
        foreach (TaskId successor in plan.Successors[task])
        {
            Refresh(now, successor, isMine);
        }
    }

    private (int, int) KeyOf(TaskId task) => (plan[task].Rank, task.Number);

    private void Refresh(SimTime now, TaskId task, bool isMine)
    {
        Changes++;
        if (Find(task) is { Claims.Count: 0 } && IsReady(task))
        {
            _vacant.TryAdd(KeyOf(task), new Vacancy { Task = task, Since = now, From = now, IsMine = isMine });
        }
        else
        {
            _vacant.Remove(KeyOf(task));
        }
    }
}

/// <summary>A peer's record of a task that is not closed.</summary>
public sealed class KnownTask
{
    internal SortedDictionary<AgentId, Claim> Claims { get; } = [];

    /// <summary>The peers that claim it.</summary>
    public IEnumerable<AgentId> Holders => Claims.Keys;

    /// <summary>The highest number of any claim.</summary>
    public int Attempt { get; internal set; }

    /// <summary>The highest number of any call.</summary>
    internal int Announcement { get; set; }

    /// <summary>How often this peer has called for it in vain, or given it up.</summary>
    public int Setbacks { get; set; }

    /// <summary>Why this peer will never take it, once it has told the world so.</summary>
    internal string? Refusal { get; set; }

    /// <summary>Where its load may be; null while nothing speaks against its origin.</summary>
    public LoadBelief? Load { get; set; }

    /// <summary>Whether the world was last told that this peer takes it to be ready; null before it was told.</summary>
    internal bool? WasReady { get; set; }

    /// <summary>Whether it can no longer change hands.</summary>
    public bool IsUnderWay => Claims.Values.Any(static claim => claim.IsStarted);
}

/// <summary>A task that needs a holder.</summary>
public sealed class Vacancy
{
    /// <summary>The task.</summary>
    public TaskId Task { get; internal init; }

    /// <summary>When this peer learnt that it is vacant.</summary>
    public SimTime Since { get; internal init; }

    /// <summary>This peer does nothing about it earlier.</summary>
    public SimTime From { get; set; }

    /// <summary>Whether this peer has made it vacant or learnt of it first, and so is to call for it.</summary>
    public bool IsMine { get; internal set; }

    /// <summary>When anybody was last heard to call for it; <see cref="SimTime.Never"/> before.</summary>
    public SimTime CalledAt { get; internal set; } = SimTime.Never;

    /// <summary>Why it has lost its holder, until that has been announced.</summary>
    internal Reason? Reason { get; set; }

    /// <summary>Records that the task is on offer again. Not at once when it is given up: after a restart or a cut, a
    /// peer first has to hear whether another has it by now.</summary>
    internal void Announce(AgentContext context)
    {
        if (Reason is Reason reason)
        {
            context.Emit(new TaskReannounced(Task, reason));
        }

        Reason = null;
    }
}
