using static System.FormattableString;

namespace TaskSwarm.Kernel.Peers;

/// <summary>
/// The world in which peers work; it allocates nothing. Tasks appear in it, and the nearest peer that could do one
/// learns of it; the next does if that peer is down or finds nobody. It tracks loads, records what is done, withdraws
/// what nobody can do any more, and ends the run. It tells a peer nothing else of what others do.
/// </summary>
internal class PeerWorld(SwarmPlan plan) : Agent
{
    private readonly SortedDictionary<TaskId, Order> _open = [];
    private readonly SortedDictionary<TaskId, Completion> _closed = [];
    private readonly SortedSet<AgentId> _underWay = [];
    private readonly SortedSet<AgentId> _broken = [];

    /// <summary>The tasks that a fork has revised, and whether their release or due time differs.</summary>
    private readonly SortedDictionary<TaskId, bool> _revised = [];
    private ulong _scheduled;
    private int _awaited;
    private int _left;

    public override bool IsOutdated => _scheduled != Timetable;

    /// <summary>The tasks that have appeared and are not closed.</summary>
    protected IEnumerable<TaskId> OpenTasks => _open.Keys;

    private ulong Timetable => plan.Tasks.Aggregate(
        0UL, static (hash, task) => StableHash.Combine(hash, (ulong)task.KnownFrom.Micros));

    public override void OnStart(AgentContext context)
    {
        context.Schedule(plan.Options.Heartbeat, new LookTag());
        OnScenarioChanged(context);
    }

    /// <summary>Notes the <see cref="Revision.Tasks"/>. Peers may now take what they have refused.</summary>
    public void Revise(IEnumerable<TaskRecord> tasks)
    {
        _scheduled = ~Timetable;
        foreach (TaskRecord task in tasks)
        {
            _revised[task.Id] = (task.Release, task.Due) != (plan[task.Id].Spec.Release, plan[task.Id].Spec.Due);
        }

        foreach (Order order in _open.Values)
        {
            order.Refusals.Clear();
            order.Tried.Clear();
        }
    }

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

    public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        switch (message)
        {
            case Deed.Found found when IsUnknown(found.Task):
                Announce(context, found.Task).Told = sender;
                break;
            case Deed.Carries carries:
                Track(context, sender, carries);
                break;
            case Deed.Did did:
                Record(context, did.Completion);
                break;
            case Deed.Refused refused when _open.TryGetValue(refused.Task, out Order? order):
                order.Refusals[sender] = refused.Reason;
                Reconsider(context, [refused.Task]);
                break;
            case Deed.PassedOn passed when _open.TryGetValue(passed.Task, out Order? order) && order.Tried.Add(sender):
                Reconsider(context, [passed.Task]);
                break;
            case Deed.Spoilt spoilt:
                Withdraw(context, new TaskFailed(spoilt.Task, spoilt.Reason));
                break;
            case Deed.Changed changed:
                _ = changed.IsUnderWay ? _underWay.Add(sender) : _underWay.Remove(sender);
                _ = changed.IsBroken ? _broken.Add(sender) : _broken.Remove(sender);
                break;
            case Deed.Restarted:
                Tell(context, sender, [.. _open.Keys.Where(task => _open[task].Told == sender || plan.IsCommon(task))]);
                context.Send(sender, new TaskNews([], [.. _closed.Values.Where(end => IsUndone(end.Task))]));
                foreach (Whereabouts load in _open.Values.Select(static order => order.Load).OfType<Whereabouts>())
                {
                    context.Send(sender, load);
                }

                break;
        }

        Settle(context);
    }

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
                Withdraw(context, new TaskExpired(expiry.Task));
                break;
            default:
                context.Schedule(plan.Options.Heartbeat, tag);
                Look(context);
                break;
        }

        Settle(context);
    }

    /// <summary>Ends the run if nothing is left to do; called after each reaction.</summary>
    protected void Settle(AgentContext context)
    {
        if (Proceed(context, _awaited + _open.Count == 0 && !_underWay.Any(peer => IsUp(context, peer))))
        {
            context.FinishRun("every task is closed");
        }
    }

    /// <summary>Lets a kind follow the run.</summary>
    /// <returns>Whether the run is over; by default, if all tasks are closed and all peers are back.</returns>
    protected virtual bool Proceed(AgentContext context, bool isAllDone) => isAllDone;

    /// <summary>How a task ends that nobody can do.</summary>
    protected virtual TaskEvent EndOf(TaskId task, Reason reason) => new TaskFailed(task, reason);

    private bool IsUnknown(TaskId task) => !_open.ContainsKey(task) && !_closed.ContainsKey(task);

    private bool IsUp(AgentContext context, AgentId peer) =>
        !context.World.HasLeft(peer) && context.World.DownSince(peer) == SimTime.Never && !_broken.Contains(peer);

    private void Arrive(AgentContext context, IEnumerable<TaskId> tasks)
    {
        TaskId[] appeared = [.. tasks.Where(IsUnknown)];
        _awaited -= appeared.Length;
        Array.ForEach(appeared, task => Announce(context, task));
        if (plan.IsKnownToAll)
        {
            context.Broadcast(plan.Settings.Agents, new TaskNews(appeared, []));
        }

        Reconsider(context, appeared);
    }

    private Order Announce(AgentContext context, TaskId task)
    {
        TaskSpec spec = plan[task].Spec;
        SimTime release = plan[task].KnownFrom < SimTime.Never ? spec.Release : context.Now;
        context.Emit(new TaskAnnounced(task, spec.Name, release, spec.Due));
        AwaitDeadline(context, task);
        return _open[task] = new Order();
    }

    private void AwaitDeadline(AgentContext context, TaskId task)
    {
        if (plan[task].Spec.Deadline is var deadline && deadline < SimTime.Never)
        {
            // Work that ends at the deadline is heard of a message later.
            context.Schedule(SimTime.Max(deadline, context.Now) + plan.Arrival - context.Now, new ExpiryTag(task));
        }
    }

    private void FollowRevision(AgentContext context)
    {
        foreach (TaskId task in plan.Cancelled.Select(static number => new TaskId(number))
            .Where(task => IsUnknown(task) || _revised.ContainsKey(task)))
        {
            if (IsUnknown(task))
            {
                Announce(context, task);
            }

            Withdraw(context, new TaskCancelled(task, Revision.Cancelled));
        }

        foreach ((TaskId task, bool hasOtherTimes) in _revised.Where(revised => _open.ContainsKey(revised.Key)))
        {
            AwaitDeadline(context, task);
            if (hasOtherTimes && plan[task].Spec is var spec)
            {
                context.Emit(new TaskAnnounced(task, spec.Name, spec.Release, spec.Due));
            }
        }

        Reconsider(context, [.. _revised.Keys]);
        _revised.Clear();
    }

    /// <summary>A load is with the first that takes it, until that one breaks down.</summary>
    private void Track(AgentContext context, AgentId carrier, Deed.Carries carries)
    {
        foreach (TaskId task in carries.Loads.Where(_open.ContainsKey))
        {
            Order order = _open[task];
            AgentId former = order.Load?.Carrier ?? AgentId.None;
            if (former == AgentId.None || former == carrier)
            {
                order.Load = new Whereabouts(task, carrier, carries.Place);
            }

            if (former != carrier)
            {
                context.Broadcast(former == AgentId.None ? plan.Settings.Agents : [carrier], order.Load!);
            }
        }
    }

    private void Look(AgentContext context)
    {
        foreach (Order order in _open.Values)
        {
            if (order.Load is { } load && load.Carrier != AgentId.None && !IsUp(context, load.Carrier))
            {
                context.Broadcast(plan.Settings.Agents, order.Load = load with { Carrier = AgentId.None });
            }
        }

        int left = plan.Settings.Agents.Count(context.World.HasLeft);
        bool hasAnyLeft = left > _left;
        _left = left;
        Reconsider(context, [.. _open.Where(open => hasAnyLeft || NeedsFinder(context, open.Key)).Select(o => o.Key)]);
    }

    private bool NeedsFinder(AgentContext context, TaskId task) => !plan.IsCommon(task) && _open[task] is var order
        && (order.Told == AgentId.None || !IsUp(context, order.Told) || order.Refusals.ContainsKey(order.Told)
            || order.Tried.Contains(order.Told));

    /// <summary>Withdraws the tasks that nobody can do, and lets a peer learn of each other that needs one.</summary>
    private void Reconsider(AgentContext context, TaskId[] tasks)
    {
        List<(AgentId Peer, TaskId Task)> told = [];
        foreach (TaskId task in tasks.Where(_open.ContainsKey))
        {
            Order order = _open[task];
            AgentId[] able =
            [
                .. plan.Settings.Agents.Except(order.Refusals.Keys)
                    .Where(peer => plan.CanDo(peer, task) && !context.World.HasLeft(peer)),
            ];
            if (plan[task].Spec.After.Where(IsUndone).ToArray() is [var input, ..])
            {
                Withdraw(context, new TaskFailed(task, new Reason(ReasonCode.InputNotDone, plan[input].Spec.Name)));
            }
            else if (!plan.AreEnough(able, task))
            {
                Withdraw(context, EndOf(task, order.WhyNobody()));
            }
            else if (NeedsFinder(context, task) && Nearest(context, able.Except(order.Tried), task) is AgentId finder)
            {
                told.Add((order.Told = finder, task));
            }
        }

        foreach (IGrouping<AgentId, TaskId> news in told.GroupBy(static each => each.Peer, static each => each.Task))
        {
            Tell(context, news.Key, [.. news]);
        }
    }

    /// <summary>Whoever learns of a task also sees whether its inputs are there.</summary>
    private void Tell(AgentContext context, AgentId peer, TaskId[] tasks) => context.Send(peer, new TaskNews(
        tasks, [.. tasks.Where(HasInputs).SelectMany(task => plan[task].Spec.After).Select(input => _closed[input])]));

    private bool HasInputs(TaskId task) => plan[task].Spec.After.All(_closed.ContainsKey);

    private bool IsUndone(TaskId task) => _closed.TryGetValue(task, out Completion end) && end.By == AgentId.None;

    /// <summary>Tasks without a place, or equally near to several peers, go to them in turn.</summary>
    private AgentId? Nearest(AgentContext context, IEnumerable<AgentId> able, TaskId task)
    {
        AgentId[] up = [.. able.Where(peer => IsUp(context, peer))];
        double DistanceOf(AgentId peer) => plan[task].Spec.Locations is [Vec3 place, ..] && context.World.HasBody(peer)
            ? context.World.BodyOf(peer).Position.DistanceTo(place)
            : 0;
        return up.Index()
            .OrderBy(peer => DistanceOf(peer.Item)).ThenBy(peer => peer.Index == task.Number % up.Length ? 0 : 1)
            .Select(static peer => (AgentId?)peer.Item).FirstOrDefault();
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
            Withdraw(context, new TaskExpired(done.Task));
        }
        else
        {
            _open.Remove(done.Task);
            _closed[done.Task] = done;
            context.Emit(new TaskCompleted(done.Task, done.Attempt, done.By, done.At));
            foreach (TaskId next in plan.Successors[done.Task]
                .Where(task => _open.ContainsKey(task) && HasInputs(task) && _open[task].Told != AgentId.None))
            {
                Tell(context, _open[next].Told, [next]);
            }
        }
    }

    /// <summary>Closes a task as not done, and all that need its output.</summary>
    private void Withdraw(AgentContext context, TaskEvent end)
    {
        List<Completion> gone = [];
        var ends = new Queue<TaskEvent>([end]);
        while (ends.TryDequeue(out TaskEvent? next))
        {
            if (_open.Remove(next.Task))
            {
                gone.Add(_closed[next.Task] = new Completion(next.Task, 0, AgentId.None, context.Now));
                context.Emit(next);
                var reason = new Reason(ReasonCode.InputNotDone, plan[next.Task].Spec.Name);
                foreach (TaskId successor in plan.Successors[next.Task])
                {
                    ends.Enqueue(plan.Cancelled.Contains(successor.Number)
                        ? new TaskCancelled(successor, Revision.Cancelled)
                        : new TaskFailed(successor, reason));
                }
            }
        }

        context.Broadcast(gone.Count > 0 ? plan.Settings.Agents : [], new TaskNews([], gone));
    }

    private sealed class Order
    {
        /// <summary>The peer that has learnt of it last.</summary>
        public AgentId Told { get; set; } = AgentId.None;

        /// <summary>The peers that have called for it in vain.</summary>
        public SortedSet<AgentId> Tried { get; } = [];

        /// <summary>Null unless it is a load that has left its origin.</summary>
        public Whereabouts? Load { get; set; }

        public SortedDictionary<AgentId, string> Refusals { get; } = [];

        public Reason WhyNobody() => Refusals.Count == 0 ? ReasonCode.NobodyToCall : new Reason(
            ReasonCode.NoBids,
            string.Join(", ", Refusals.Values.Order(StringComparer.Ordinal).CountBy(static reason => reason)
                .Select(static count => Invariant($"{count.Value} refused: {count.Key}"))));
    }

    private sealed record ArrivalTag : IMessage;

    private sealed record LookTag : IMessage;

    private sealed record ExpiryTag(TaskId Task) : IMessage;
}
