namespace TaskSwarm.Kernel.Peers;

/// <summary>
/// What one peer knows of the tasks. Nobody keeps a list of awards: a task is held while a peer that counts as up
/// claims it, and vacant otherwise. So no lost message leaves a trace once a later status has arrived.
/// </summary>
internal sealed class PeerBoard(SwarmPlan plan, AgentId self)
{
    private readonly SortedDictionary<TaskId, KnownTask> _known = [];
    private readonly SortedDictionary<TaskId, Completion> _closed = [];
    private readonly SortedDictionary<(int Rank, int Task), Vacancy> _vacant = [];

    public SwarmPlan Plan => plan;

    public AgentId Self => self;

    /// <summary>Increases whenever a task or a claim comes or goes.</summary>
    public int Changes { get; private set; }

    /// <summary>The tasks that could be done now and that nobody holds, by rank.</summary>
    public IEnumerable<Vacancy> Vacancies => _vacant.Values;

    /// <summary>The tasks that are known and not closed.</summary>
    public IEnumerable<TaskId> Unfinished => _known.Keys;

    /// <summary>This peer's tasks that are closed, or claimed by another too.</summary>
    public SortedSet<TaskId> Disputed { get; } = [];

    public KnownTask? Find(TaskId task) => _known.GetValueOrDefault(task);

    public Vacancy? VacancyOf(TaskId task) => _vacant.GetValueOrDefault(KeyOf(task));

    /// <summary>How a task was closed; by <see cref="AgentId.None"/> if it was not done. Null if it is not closed.
    /// </summary>
    public Completion? ClosingOf(TaskId task) => _closed.TryGetValue(task, out Completion done) ? done : null;

    public bool IsHeld(TaskId task) => Find(task)?.Claims.ContainsKey(self) == true;

    public bool HasInputs(TaskId task) =>
        plan[task].Spec.After.All(input => ClosingOf(input) is { } closed && closed.By != AgentId.None);

    /// <summary>The task as it is now: a load may lie where its carrier was lost.</summary>
    public TaskSpec SpecOf(TaskId task) => Find(task)?.LeftAt is Vec3 place
        ? plan[task].Spec with { Locations = [place, plan[task].Spec.Locations[^1]] }
        : plan[task].Spec;

    /// <summary>Adds a task, unless it is known. A peer that is the first to learn of it calls for it.</summary>
    /// <returns>Null if it is closed.</returns>
    public KnownTask? Learn(SimTime now, TaskId task, bool isFirst = false)
    {
        if (!_closed.ContainsKey(task) && _known.TryAdd(task, new KnownTask()))
        {
            Refresh(now, task, isFirst);
        }

        return Find(task);
    }

    public void Add(SimTime now, AgentId holder, Claim claim)
    {
        if (Learn(now, claim.Task) is KnownTask known)
        {
            // Two that repeat their claims to each other must come to an end.
            bool isNews = known.Claims.GetValueOrDefault(holder) != claim;
            (known.Claims[holder], known.Attempt) = (claim, Math.Max(known.Attempt, claim.Attempt));
            if (isNews && known.Claims.Count > 1 && known.Claims.ContainsKey(self))
            {
                Disputed.Add(claim.Task);
            }

            Refresh(now, claim.Task, isMine: false);
        }
    }

    public void Track(SimTime now, Whereabouts load)
    {
        if (Learn(now, load.Task) is KnownTask known)
        {
            (known.Carrier, known.LeftAt) = (load.Carrier, load.Carrier == AgentId.None ? load.Place : null);
            if (load.Carrier != AgentId.None && load.Carrier != self && IsHeld(load.Task))
            {
                Disputed.Add(load.Task);
            }

            Refresh(now, load.Task, isMine: false);
        }
    }

    /// <summary>Ends a claim.</summary>
    /// <returns>The vacancy that this leaves; null if the task is closed or has another holder.</returns>
    public Vacancy? Remove(SimTime now, AgentId holder, TaskId task)
    {
        if (Find(task)?.Claims.Remove(holder) == true)
        {
            Refresh(now, task, isMine: holder == self);
        }

        return VacancyOf(task);
    }

    public void Close(SimTime now, Completion completion)
    {
        TaskId task = completion.Task;
        if (!_closed.TryAdd(task, completion))
        {
            return;
        }

        if (IsHeld(task) && completion.By != self)
        {
            Disputed.Add(task);
        }

        _known.Remove(task);
        Refresh(now, task, isMine: false);
        foreach (TaskId successor in plan.Successors[task])
        {
            Refresh(now, successor, isMine: completion.By == self);
        }
    }

    /// <summary>The holder that goes on with a task, by a rule that gives all peers the same answer: the carrier of a
    /// load, else one that has begun, else the lowest bid. Of two that have begun, the one that ends first.</summary>
    public AgentId? RightfulHolderOf(TaskId task) => Find(task) is not KnownTask known ? null
        : known.Carrier != AgentId.None ? known.Carrier
        : known.Claims.OrderBy(held => HasBegun(held.Value) ? held.Value.End : SimTime.Never)
            .ThenBy(static held => held.Value.Cost).Select(static held => (AgentId?)held.Key).FirstOrDefault();

    /// <summary>Whether a task can no longer change hands.</summary>
    public bool IsUnderWay(KnownTask known) => known.Carrier != AgentId.None || known.Claims.Values.Any(HasBegun);

    /// <summary>Of loads the world says that.</summary>
    private bool HasBegun(Claim claim) => claim.IsStarted && !plan.AreLoads;

    /// <summary>Sorts the vacancies by the ranks of a fork; after a revision all tasks get a new chance.</summary>
    public void Revise(bool isRevised)
    {
        Vacancy[] vacancies = [.. _vacant.Values];
        _vacant.Clear();
        Array.ForEach(vacancies, vacancy => _vacant.Add(KeyOf(vacancy.Task), vacancy));
        foreach (KnownTask known in _known.Values.Where(_ => isRevised))
        {
            (known.Refusal, known.Setbacks) = (null, 0);
            Changes++;
        }
    }

    private (int, int) KeyOf(TaskId task) => (plan[task].Rank, task.Number);

    private void Refresh(SimTime now, TaskId task, bool isMine)
    {
        Changes++;
        if (Find(task) is { Claims.Count: 0 } known && known.Carrier == AgentId.None && HasInputs(task))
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
internal sealed class KnownTask
{
    public SortedDictionary<AgentId, Claim> Claims { get; } = [];

    /// <summary>The highest number of any claim.</summary>
    public int Attempt { get; set; }

    /// <summary>The highest number of any call.</summary>
    public int Announcement { get; set; }

    /// <summary>How often this peer has called for it in vain, or given it up.</summary>
    public int Setbacks { get; set; }

    /// <summary>Why this peer will never take it, once it has told the world so.</summary>
    public string? Refusal { get; set; }

    /// <summary>The working vehicle that has a load aboard.</summary>
    public AgentId Carrier { get; set; } = AgentId.None;

    /// <summary>Where a load lies whose carrier has broken down.</summary>
    public Vec3? LeftAt { get; set; }
}

/// <summary>A task that needs a holder.</summary>
internal sealed class Vacancy
{
    public TaskId Task { get; init; }

    public SimTime Since { get; init; }

    /// <summary>This peer does nothing about it earlier.</summary>
    public SimTime From { get; set; }

    /// <summary>Whether this peer has made it vacant or learnt of it first, and so is to call for it.</summary>
    public bool IsMine { get; set; }

    /// <summary>When anybody was last heard to call for it; <see cref="SimTime.Never"/> before.</summary>
    public SimTime CalledAt { get; set; } = SimTime.Never;

    /// <summary>Why it has lost its holder, until that has been announced.</summary>
    public Reason? Reason { get; set; }

    /// <summary>Records that the task is on offer again. Not at once when it is given up: after a restart or a cut, a
    /// peer first has to hear whether another has it by now.</summary>
    public void Announce(AgentContext context)
    {
        if (Reason is Reason reason)
        {
            context.Emit(new TaskReannounced(Task, reason));
        }

        Reason = null;
    }
}
