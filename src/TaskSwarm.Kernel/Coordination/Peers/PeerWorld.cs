using System.Buffers;
using System.Collections.Immutable;
using System.ComponentModel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Forks;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Kernel.Peers;

/// <summary>
/// The world in which peers work. A peer learns from it only the tasks that the scenario gives it, and what it senses
/// where it is. Beyond that the world is an observer: it records what is done and what nobody can do any more, and
/// ends the run, but tells no peer of it.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public class PeerWorld(SwarmPlan plan) : Agent
{
    private readonly SortedDictionary<TaskId, WorldTask> _open = [];
    private readonly SortedDictionary<TaskId, Completion> _closed = [];
    private readonly SortedSet<TaskId> _cancelled = [];
    private readonly SortedSet<AgentId> _busy = [];
    private readonly SortedSet<AgentId> _broken = [];
    private readonly LoadPlaces _loads = new(plan);

    /// <summary>The tasks that a fork has revised, and whether their release or due time differs.</summary>
    private readonly SortedDictionary<TaskId, bool> _revised = [];
    private ulong _scheduled;
    private int _awaited;
    private int _left;

    /// <inheritdoc/>
    public override bool IsOutdated => _scheduled != Timetable;

    /// <summary>The tasks that have appeared and are not closed.</summary>
    protected IEnumerable<TaskId> OpenTasks => _open.Keys;

    private ulong Timetable => plan.Tasks.Aggregate(
        0UL, static (hash, task) => StableHash.Combine(hash, (ulong)task.KnownFrom.Micros));

    /// <inheritdoc/>
    public override void OnStart(AgentContext context)
    {
        context.Schedule(plan.Options.Heartbeat, new LookTag());
        OnScenarioChanged(context);
    }

    /// <summary>
    /// Records the <see cref="Revision.Tasks"/>, and clears all refusals, since peers may now take tasks that they
    /// refused.
    /// </summary>
    internal void Revise(IEnumerable<TaskRecord> tasks)
    {
        _scheduled = ~Timetable;
        foreach (TaskRecord task in tasks)
        {
            _revised[task.Id] = (task.Release, task.Due) != (plan[task.Id].Spec.Release, plan[task.Id].Spec.Due);
        }

        foreach (WorldTask task in _open.Values)
        {
            task.Refusals.Clear();
        }
    }

    /// <inheritdoc/>
    public override void OnScenarioChanged(AgentContext context)
    {
        FollowRevision(context);
        _scheduled = Timetable;
        _awaited = plan.Arrivals.Sum(arrival => arrival.Count(IsUnknown));
        foreach (IGrouping<SimTime, TaskId> arrival in plan.Arrivals.Where(arrival => arrival.Key > context.Now))
        {
            context.Schedule(arrival.Key - context.Now, new ArrivalTag());
        }

        Arrive(context, plan.Arrivals.Where(arrival => arrival.Key <= context.Now).SelectMany(static tasks => tasks));
        Settle(context);
    }

    /// <inheritdoc/>
    public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        switch (message)
        {
            case PeerReport.Found found when IsUnknown(found.Task):
                Announce(context, found.Task).Tell(sender);
                break;
            case PeerReport.Looks looks:
                ShowSurroundings(context, sender, looks.Place);
                break;
            case PeerReport.Reaches reaches:
                Show(context, sender, _loads.Reach(context.Now, sender, reaches, peer => IsUp(context, peer)));
                break;
            case PeerReport.Carries carries:
                Show(context, sender, _loads.Carry(sender, carries, peer => IsUp(context, peer)));
                break;
            case PeerReport.Did did:
                Record(context, did.Completion);
                break;
            case PeerReport.Refused refused when _open.TryGetValue(refused.Task, out WorldTask? task):
                task.Refusals[sender] = refused.Reason;
                CloseImpossible(context, [refused.Task]);
                break;
            case PeerReport.Knows knows:
                Note(sender, knows);
                break;
            case PeerReport.Spoilt spoilt:
                CloseUndone(context, new TaskFailed(spoilt.Task, spoilt.Reason));
                break;
            case PeerReport.Changed changed:
                Include(_busy, sender, changed.IsBusy);
                Include(_broken, sender, changed.IsBroken);
                break;
            case PeerReport.Restarted:
                TaskId[] given = [.. _open.Keys.Where(task => _open[task].Told.Contains(sender))];
                context.Send(sender, new TaskNews(given, [.. _cancelled]));
                break;
        }

        Settle(context);
    }

    /// <inheritdoc/>
    public override void OnTimer(AgentContext context, IMessage tag)
    {
        switch (tag)
        {
            case ArrivalTag:
                Arrive(context, plan.Arrivals[context.Now]);
                break;
            case ExpiryTag moved when context.Now < plan[moved.Task].Spec.Deadline:
                break;
            case ExpiryTag expiry:
                CloseUndone(context, new TaskExpired(expiry.Task));
                break;
            default:
                context.Schedule(plan.Options.Heartbeat, tag);
                Look(context);
                break;
        }

        Settle(context);
    }

    /// <summary>Ends the run if no task is open, and no peer believes that it has work ahead; called after each
    /// reaction.</summary>
    protected void Settle(AgentContext context)
    {
        if (Proceed(context, _awaited + _open.Count == 0 && !_busy.Any(peer => IsUp(context, peer))))
        {
            context.FinishRun(new CommonEnding.AllClosed());
        }
    }

    /// <summary>A hook that lets a kind observe the run after each reaction, and decide when it ends.</summary>
    /// <returns>Whether the run is over; by default, if all tasks are closed and all peers are back.</returns>
    protected virtual bool Proceed(AgentContext context, bool isAllDone) => isAllDone;

    /// <summary>The event that ends a task that no peer can do.</summary>
    protected virtual TaskEvent EndOf(TaskId task, Reason reason) => new TaskFailed(task, reason);

    private static void Include(SortedSet<AgentId> peers, AgentId peer, bool isMember)
    {
        if (isMember)
        {
            peers.Add(peer);
        }
        else
        {
            peers.Remove(peer);
        }
    }

    private static void Show(AgentContext context, AgentId vehicle, LoadsSeen seen)
    {
        if (!seen.IsEmpty)
        {
            context.Send(vehicle, seen);
        }
    }

    private bool IsUnknown(TaskId task) => !_open.ContainsKey(task) && !_closed.ContainsKey(task);

    private bool IsUndone(TaskId task) => _closed.TryGetValue(task, out Completion end) && end.By == AgentId.None;

    /// <summary>Whether a peer has neither crashed, broken down nor left.</summary>
    protected bool IsUp(AgentContext context, AgentId peer) =>
        !context.World.HasLeft(peer) && context.World.DownSince(peer) == SimTime.Never && !_broken.Contains(peer);

    private void Arrive(AgentContext context, IEnumerable<TaskId> tasks)
    {
        TaskId[] appeared = [.. tasks.Where(IsUnknown)];
        _awaited -= appeared.Length;
        foreach (TaskId task in appeared)
        {
            Announce(context, task);
        }

        CloseImpossible(context, appeared);
        Give(context, [.. appeared.Where(_open.ContainsKey)]);
    }

    private WorldTask Announce(AgentContext context, TaskId task)
    {
        TaskSpec spec = plan[task].Spec;
        SimTime release = plan[task].KnownFrom < SimTime.Never ? spec.Release : context.Now;
        context.Emit(new TaskAnnounced(task, spec.Name, release, spec.Due));
        AwaitDeadline(context, task);
        return _open[task] = new WorldTask();
    }

    private void AwaitDeadline(AgentContext context, TaskId task)
    {
        if (plan[task].Spec.Deadline is var deadline && deadline < SimTime.Never)
        {
            // Wait one message delay longer, so that the report of work that ends exactly at the deadline can arrive.
            context.Schedule(SimTime.Max(deadline, context.Now) + plan.Arrival - context.Now, new ExpiryTag(task));
        }
    }

    /// <summary>Gives new tasks to the peers that the scenario names. This happens once for each task.</summary>
    private void Give(AgentContext context, TaskId[] tasks)
    {
        IEnumerable<IGrouping<AgentId, TaskId>> shares =
            from task in tasks
            where !plan.MustBeSensed(task)
            from peer in plan.IsCommon(task) ? plan.Settings.Agents : Nearest(context, task)
            group task by peer;
        foreach (IGrouping<AgentId, TaskId> share in shares)
        {
            Tell(context, share.Key, [.. share]);
        }
    }

    private void Tell(AgentContext context, AgentId peer, TaskId[] tasks)
    {
        foreach (TaskId task in tasks)
        {
            _open[task].Tell(peer);
        }

        if (tasks.Length > 0)
        {
            context.Send(peer, new TaskNews(tasks, []));
        }
    }

    /// <summary>
    /// The nearest peer that is up and could do a task, if there is one. Tasks without a location, or equally near to
    /// several peers, are spread round-robin.
    /// </summary>
    private IEnumerable<AgentId> Nearest(AgentContext context, TaskId task)
    {
        AgentId[] able = [.. plan.Settings.Agents.Where(peer => plan.CanDo(peer, task))];
        double DistanceOf(AgentId peer) => plan[task].Spec.Locations is [Vec3 place, ..] && context.World.HasBody(peer)
            ? context.World.BodyOf(peer).Position.DistanceTo(place)
            : 0;
        return Enumerable.Range(task.Number, able.Length).Select(turn => able[turn % able.Length])
            .Where(peer => IsUp(context, peer)).OrderBy(DistanceOf).Take(1);
    }

    private void ShowSurroundings(AgentContext context, AgentId peer, Vec3 place)
    {
        bool IsNear(TaskId task) => _loads.CarrierOf(task) is null
            && plan[task].Spec.Locations is [Vec3 at, ..] && at.DistanceTo(place) <= plan.Settings.SenseWithin;
        Tell(context, peer, [.. _open.Keys.Where(task => !_open[task].Knowers.Contains(peer) && IsNear(task))]);
        Show(context, peer, new LoadsSeen(place)
        {
            Stranded = _loads.StrandedNear(context.Now, place, other => IsUp(context, other)),
        });
    }

    private void Note(AgentId peer, PeerReport.Knows knows)
    {
        foreach (TaskId task in knows.Ready.Where(_open.ContainsKey))
        {
            _open[task].Knowers.Add(peer);
            _open[task].Ready.Add(peer);
        }

        foreach (TaskId task in knows.Blocked.Where(_open.ContainsKey))
        {
            _open[task].Knowers.Add(peer);
            _open[task].Ready.Remove(peer);
        }
    }

    /// <summary>
    /// Applies a fork's changes. All peers are told of cancellations directly, just as they all know the scenario.
    /// </summary>
    private void FollowRevision(AgentContext context)
    {
        TaskId[] cancelled =
        [
            .. plan.Cancelled.Select(static number => new TaskId(number))
                .Where(task => IsUnknown(task) || _revised.ContainsKey(task)),
        ];
        foreach (TaskId task in cancelled)
        {
            if (IsUnknown(task))
            {
                Announce(context, task);
            }

            CloseUndone(context, new TaskCancelled(task, new TaskReason.RemovedFromScenario()));
        }

        if (cancelled.Length > 0)
        {
            _cancelled.UnionWith(cancelled);
            context.Broadcast(plan.Settings.Agents, new TaskNews([], cancelled));
        }

        foreach ((TaskId task, bool hasOtherTimes) in _revised.Where(revised => _open.ContainsKey(revised.Key)))
        {
            AwaitDeadline(context, task);
            if (hasOtherTimes && plan[task].Spec is var spec)
            {
                context.Emit(new TaskAnnounced(task, spec.Name, spec.Release, spec.Due));
            }
        }

        CloseImpossible(context, [.. _revised.Keys]);
        _revised.Clear();
    }

    private void Look(AgentContext context)
    {
        int left = plan.Settings.Agents.Count(context.World.HasLeft);
        if (left > _left)
        {
            _left = left;
            CloseImpossible(context, [.. _open.Keys]);
        }

        // A task that appeared while all who could do it were down goes to the first that is up.
        Give(context, [.. _open.Keys.Where(task => _open[task].Knowers.Count == 0)]);
        new StallDetector(plan, _open, _loads).Record(context);
        CloseForgotten(context);
    }

    /// <summary>
    /// Closes the tasks that no remaining peer knows, once all peers are idle and no other task can proceed: no peer
    /// will discover them any more.
    /// </summary>
    private void CloseForgotten(AgentContext context)
    {
        bool IsForgotten(TaskId task) =>
            _open[task].Stall is not null && StallDetector.IsForgotten(context.World, _open[task]);
        bool Rests(AgentId peer) => context.World.HasLeft(peer) || (IsUp(context, peer) && !_busy.Contains(peer));
        if (_awaited > 0 || !plan.Settings.Agents.All(Rests)
            || !_open.Keys.All(task => IsForgotten(task) || plan[task].Spec.After.Any(_open.ContainsKey)))
        {
            return;
        }

        foreach (TaskEvent end in _open.Keys.Where(IsForgotten).Select(t => EndOf(t, _open[t].Obstacle!)).ToArray())
        {
            CloseUndone(context, end);
        }
    }

    /// <summary>
    /// Closes each given task if one of its inputs ended undone, or if too few remaining peers can and will do it.
    /// </summary>
    private void CloseImpossible(AgentContext context, TaskId[] tasks)
    {
        foreach (TaskId task in tasks.Where(_open.ContainsKey))
        {
            IEnumerable<AgentId> able = plan.Settings.Agents.Except(_open[task].Refusals.Keys)
                .Where(peer => plan.CanDo(peer, task) && !context.World.HasLeft(peer));
            bool isOnItsWay = _loads.CarrierOf(task) is AgentId carrier && !context.World.HasLeft(carrier);
            if (plan[task].Spec.After.Where(IsUndone).ToArray() is [var input, ..])
            {
                CloseUndone(context, new TaskFailed(task, new Reason(ReasonCode.InputNotDone, plan[input].Spec.Name)));
            }
            else if (!isOnItsWay && !plan.AreEnough(able, task))
            {
                CloseUndone(context, EndOf(task, _open[task].WhyNobody()));
            }
        }
    }

    private void Record(AgentContext context, Completion done)
    {
        if (!_open.ContainsKey(done.Task))
        {
            if (!IsUndone(done.Task))
            {
                context.Emit(new WorkWasRedundant(done.Task, done.By));
            }
        }
        else if (done.At > plan[done.Task].Spec.Deadline)
        {
            CloseUndone(context, new TaskExpired(done.Task));
        }
        else
        {
            Close(done);
            context.Emit(new TaskCompleted(done.Task, done.Attempt, done.By, done.At));
        }
    }

    /// <summary>Closes a task as not done, together with all tasks that need its output.</summary>
    protected void CloseUndone(AgentContext context, TaskEvent end)
    {
        var ends = new Queue<TaskEvent>([end]);
        while (ends.TryDequeue(out TaskEvent? next))
        {
            if (!_open.ContainsKey(next.Task))
            {
                continue;
            }

            Close(new Completion(next.Task, 0, AgentId.None, context.Now));
            context.Emit(next);
            var reason = new Reason(ReasonCode.InputNotDone, plan[next.Task].Spec.Name);
            foreach (TaskId successor in plan.Successors[next.Task])
            {
                ends.Enqueue(plan.Cancelled.Contains(successor.Number)
                    ? new TaskCancelled(successor, new TaskReason.RemovedFromScenario())
                    : new TaskFailed(successor, reason));
            }
        }
    }

    private void Close(Completion end)
    {
        _open.Remove(end.Task);
        _closed[end.Task] = end;
        _loads.Remove(end.Task);
    }

    private sealed record ArrivalTag : IMessage;

    private sealed record LookTag : IMessage;

    private sealed record ExpiryTag(TaskId Task) : IMessage;
}
