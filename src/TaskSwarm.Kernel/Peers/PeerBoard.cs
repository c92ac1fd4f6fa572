using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Peers;

/// <summary>
/// What one peer knows of the tasks. Nobody keeps a list of awards: a task is held while a peer that counts as up
/// claims it, and vacant otherwise. So no lost message leaves a trace once a later status has arrived.
/// </summary>
internal sealed class PeerBoard(PeerPlan plan, AgentId self)
{
    private readonly SortedDictionary<TaskId, KnownTask> _known = [];
    private readonly SortedDictionary<TaskId, Completion> _closed = [];
    private readonly SortedDictionary<(int Rank, int Task), Vacancy> _vacant = [];

    public PeerPlan Plan => plan;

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

    /// <summary>Adds a task, unless it is known.</summary>
    /// <param name="now">The present instant.</param>
    /// <param name="task">The task.</param>
    /// <param name="isFirst">Whether the peer learns of it before others, and so calls for it.</param>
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
            (known.Claims[holder], known.Attempt) = (claim, Math.Max(known.Attempt, claim.Attempt));
            if (known.Claims.Count > 1 && known.Claims.ContainsKey(self))
            {
                Disputed.Add(claim.Task);
            }

            Refresh(now, claim.Task, isMine: false);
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

    /// <summary>The holder that goes on with a task, by a rule that gives all peers the same answer: work that has
    /// begun comes first, and then the later claim, which was made in knowledge of the earlier one. Of two that have
    /// begun, the one that ends first goes on; a load is with the later one, which has fetched it.</summary>
    public AgentId? RightfulHolderOf(TaskId task) => Find(task)?.Claims
        .OrderByDescending(static held => held.Value.IsStarted)
        .ThenBy(held => held.Value.IsStarted && !plan.AreLoads ? held.Value.End.Micros : -held.Value.Attempt)
        .ThenBy(static held => held.Value.Cost).Select(static held => (AgentId?)held.Key).FirstOrDefault();

    private (int, int) KeyOf(TaskId task) => (plan[task].Rank, task.Number);

    private void Refresh(SimTime now, TaskId task, bool isMine)
    {
        Changes++;
        if (Find(task) is { Claims.Count: 0 } && HasInputs(task))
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
    /// <summary>The claims that count, by holder.</summary>
    public SortedDictionary<AgentId, Claim> Claims { get; } = [];

    /// <summary>The highest number of any claim.</summary>
    public int Attempt { get; set; }

    /// <summary>The highest number of any call.</summary>
    public int Announcement { get; set; }

    /// <summary>How often this peer has called for it in vain, or given it up.</summary>
    public int Setbacks { get; set; }

    /// <summary>Whether this peer has told the world that it will never take it.</summary>
    public string? Refusal { get; set; }

    /// <summary>Where a load lies whose carrier was lost.</summary>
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
