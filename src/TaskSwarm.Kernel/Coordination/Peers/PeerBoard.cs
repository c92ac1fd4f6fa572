using System.Buffers;
using System.Collections.Immutable;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Peers;

/// <summary>
/// One peer's knowledge of the tasks. There is no central list of awards: a task is held while a live peer claims it,
/// and vacant otherwise. So the next status of a peer repairs the effect of any lost message.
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

    /// <summary>Incremented whenever a task or a claim is added, changed or removed.</summary>
    internal int Changes { get; private set; }

    /// <summary>The tasks that could be done now and that nobody holds, by rank.</summary>
    public IEnumerable<Vacancy> Vacancies => _vacant.Values;

    /// <summary>The tasks that are known and not closed.</summary>
    public IEnumerable<TaskId> Unfinished => _known.Keys;

    /// <summary>Tasks that this peer claims but that are closed or also claimed by another peer.</summary>
    internal SortedSet<TaskId> Disputed { get; } = [];

    /// <summary>Loads that this peer claims but that are not where it is going to fetch them.</summary>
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

    /// <summary>
    /// The task's current description. If its load is stranded in a lost carrier, the pickup location is that position.
    /// </summary>
    public TaskSpec SpecOf(TaskId task) => Find(task)?.Load?.Place is Vec3 place
        ? plan[task].Spec with { Locations = [place, plan[task].Spec.Locations[^1]] }
        : plan[task].Spec;

    /// <summary>
    /// Adds a task, unless it is already known. With <paramref name="isFirst"/>, this peer becomes the one to call for
    /// it.
    /// </summary>
    /// <returns>The task's record; null if the task is closed.</returns>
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
            // Only a changed claim starts a dispute; otherwise two peers would repeat their claims to each other for
            // ever.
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

    /// <summary>
    /// Records how a task has ended. A report that it was done overrides an earlier record that it ended undone.
    /// </summary>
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

    /// <summary>Makes a finished task vacant again, because its output is unavailable.</summary>
    internal void Reopen(SimTime now, TaskId task)
    {
        _closed.Remove(task, out Completion done);
        _known[task] = new KnownTask { Attempt = done.Attempt, Announcement = _lastCalls.GetValueOrDefault(task) };
        Refresh(now, task, isMine: false);
        RefreshSuccessors(now, task, isMine: false);
    }

    /// <summary>
    /// Resolves conflicting claims by a rule that gives all peers the same answer: a holder that has begun wins,
    /// otherwise the lowest bid. Among holders that have begun, the earliest end wins. The exception is a peer that has
    /// the load aboard, which always chooses itself.
    /// </summary>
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

    /// <summary>
    /// Re-sorts the vacancies by the ranks in the forked scenario. After a revision, also clears refusals and
    /// back-offs.
    /// </summary>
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

    /// <summary>The highest attempt number of any claim.</summary>
    public int Attempt { get; internal set; }

    /// <summary>The highest announcement number of any call.</summary>
    internal int Announcement { get; set; }

    /// <summary>How often this peer has called for the task without success, or given it up.</summary>
    public int Setbacks { get; set; }

    /// <summary>
    /// Why this peer will never take the task; set once that has been reported to the <see cref="PeerWorld"/>.
    /// </summary>
    internal Reason? Refusal { get; set; }

    /// <summary>Where the task's load may be; null while it is assumed to be at its origin.</summary>
    public LoadBelief? Load { get; set; }

    /// <summary>
    /// The readiness of the task that this peer last reported to the <see cref="PeerWorld"/>; null before the first
    /// report.
    /// </summary>
    internal bool? WasReady { get; set; }

    /// <summary>Whether a holder has begun the task, so that it can no longer be reassigned.</summary>
    public bool IsUnderWay => Claims.Values.Any(static claim => claim.IsStarted);
}

/// <summary>A task that needs a holder.</summary>
public sealed class Vacancy
{
    /// <summary>The task.</summary>
    public TaskId Task { get; internal init; }

    /// <summary>When this peer learnt that it is vacant.</summary>
    public SimTime Since { get; internal init; }

    /// <summary>The earliest time at which this peer acts on the vacancy.</summary>
    public SimTime From { get; set; }

    /// <summary>
    /// Whether this peer caused the vacancy or learnt of it first, and so is responsible for calling for it.
    /// </summary>
    public bool IsMine { get; internal set; }

    /// <summary>When a call for the task was last heard; <see cref="SimTime.Never"/> if none has been.</summary>
    public SimTime CalledAt { get; internal set; } = SimTime.Never;

    /// <summary>Why the task lost its holder; null once that has been announced.</summary>
    internal Reason? Reason { get; set; }

    /// <summary>
    /// Records that the task is on offer again. This does not happen as soon as the task is given up: after a restart
    /// or an outage, a peer must first hear whether another peer has taken it.
    /// </summary>
    internal void Announce(AgentContext context)
    {
        if (Reason is Reason reason)
        {
            context.Emit(new TaskReannounced(Task, reason));
        }

        Reason = null;
    }
}
