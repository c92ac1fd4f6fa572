using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Protocols;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>Selects the agents to call for a task in successively larger groups, using a directory that it updates from
/// answers and awards.</summary>
internal sealed class CallGroups(ContractNetOptions options, IInitiatorHost host, PeerWatch peers, CallWindow? window)
    : IStrategyPart
{
    /// <summary>Each group is twice as large as the one before; the 31st is larger than any fleet.</summary>
    private const int MaxDoublings = 30;

    private readonly AgentDirectory _directory = new();

    /// <summary>The index in the list of participants at which the search for unregistered agents continues.</summary>
    private int _nextUnregistered;

    /// <summary>The shortest round trip to any participant, measured at the first call; null until then.</summary>
    private SimDuration? _nearest;

    /// <summary>The next group of agents to call: the directory's best among those not yet called. If the directory
    /// finds too few, other participants, such as unregistered ones, fill the group, so that every agent is called
    /// eventually.</summary>
    /// <param name="context">The initiator's context.</param>
    /// <param name="open">The task.</param>
    /// <param name="number">How many groups have been called before. Each is twice as large as the last.</param>
    public List<AgentId> Next(AgentContext context, OpenTask open, int number)
    {
        long size = (long)options.Directory!.First << Math.Min(number, MaxDoublings);
        int count = (int)Math.Min(size, int.MaxValue);
        bool IsWanted(AgentId agent) => !open.Call.Asked.Contains(agent) && host.MayCall(context, open.Task, agent);
        bool IsNearAndWanted(AgentId agent) => IsNear(context, agent) && IsWanted(agent);
        DirectoryQuery query = host.QueryFor(context, open.Task);
        List<AgentId> group = host.Recommend(context, open.Task, count, IsWanted)?.ToList()
            ?? Find(context, open.Task, query, count, IsWanted);
        open.Call.Asked.UnionWith(group);
        if (window is not null)
        {
            group.AddRange(Find(context, open.Task, query, CountDistant(context, open.Task, group), IsNearAndWanted));
            group.AddRange(query.DoAllRegister ? [] : Unregistered(context, open, count));
            open.Call.Asked.UnionWith(group);
        }

        if (group.Count < count)
        {
            group.AddRange(host.ParticipantsFor(context, open.Task)
                .Where(agent => !open.Call.Asked.Contains(agent) && _directory.MayDo(agent, open.Task))
                .Take(count - group.Count));
            open.Call.Asked.UnionWith(group);
        }

        if (number == 0 && query.Favoured is not null)
        {
            group.AddRange(query.Favoured.Distinct().Where(a => IsWanted(a) && !peers.IsSuspected(a)).Take(count));
            open.Call.Asked.UnionWith(group);
        }

        return group;
    }

    public void NoteHeartbeat(SimTime now, AgentId sender, ParticipantHeartbeat heartbeat, bool isBack)
    {
        if (heartbeat.Description is AgentDescription description)
        {
            AgentDescription known = host.Planner?.Complete(now, sender, description) ?? description;
            _directory.Register(sender, known, heartbeat.Held.Count);
            if (isBack)
            {
                _directory.Restore(sender);
            }
        }
    }

    public void NoteProposal(OpenTask open, AgentId bidder, Propose propose)
    {
        _directory.Restore(bidder);
        open.LastCall.Ends.Remove(bidder.Index);
        if (propose.Terms?.End is SimTime end)
        {
            open.LastCall.Ends.Add(bidder.Index, end);
        }
    }

    public void NoteRefusal(AgentId bidder, Refuse refuse, SimTime now)
    {
        if (!options.Directory!.ForgivesLateness || refuse.UnmetConstraint?.Obstacle != Obstacle.Time)
        {
            _directory.Postpone(bidder, now, options.RetryAfter);
        }
    }

    public void NoteSilent(OpenTask open, SimTime now)
    {
        foreach (AgentId agent in open.Call.Awaited)
        {
            _directory.Postpone(agent, now, options.RetryAfter);
        }
    }

    /// <summary>Ranks a failed agent last in the directory, unless it has already restarted.</summary>
    public void NoteFailure(AgentId failed)
    {
        if (peers.IsSuspected(failed))
        {
            _directory.Suspect(failed);
        }
    }

    /// <summary>Records an award in the directory, and starts to monitor its holder. Agents without awards are not
    /// monitored, since they rarely send heartbeats.</summary>
    public void BeginAward(OpenTask open, SimTime now)
    {
        SimTime? end = open.LastCall.Ends.TryGetValue(open.Holder.Index, out SimTime stated) ? stated : null;
        _directory.Award(open.Holder, open.Task, end, now);
        if (options.Heartbeat.Micros > 0)
        {
            peers.Watch(open.Holder, now);
        }
    }

    public void EndAward(AgentId holder, SimTime now)
    {
        if (holder != AgentId.None && _directory.Release(holder, now) == 0)
        {
            peers.Unwatch(holder);
        }
    }

    /// <summary>Counts the distant agents in a group, so that as many near agents can be added. Distant agents rarely
    /// win, so they are often idle and the directory ranks them first.</summary>
    private int CountDistant(AgentContext context, TaskSpec task, List<AgentId> group)
    {
        _nearest ??= host.ParticipantsFor(context, task).Min(agent => (SimDuration?)context.DelaysTo(agent).RoundTrip);
        return group.Count(agent => !IsNear(context, agent));
    }

    private bool IsNear(AgentContext context, AgentId agent) =>
        _nearest is not SimDuration nearest || context.DelaysTo(agent).RoundTrip <= nearest * 2;

    /// <summary>The next unregistered participants, in round-robin order. In a user's program, participants register
    /// only with their first award, so the directory alone would never find the idle ones.</summary>
    private List<AgentId> Unregistered(AgentContext context, OpenTask open, int count)
    {
        // Limits the scan, so that a call does not search all participants when few are still unregistered.
        const int MaxScansPerAgent = 16;
        IReadOnlyList<AgentId> all = host.ParticipantsFor(context, open.Task);
        var found = new List<AgentId>();
        for (long left = Math.Min(all.Count, (long)MaxScansPerAgent * count); left > 0 && found.Count < count; left--)
        {
            AgentId agent = all[_nextUnregistered % all.Count];
            _nextUnregistered = (_nextUnregistered + 1) % all.Count;
            if (!_directory.IsRegistered(agent) && !open.Call.Asked.Contains(agent))
            {
                found.Add(agent);
            }
        }

        return found;
    }

    /// <summary>Searches the directory, preferring agents that the fewest pending calls expect to win. The directory is
    /// not updated until an award, so it would otherwise return the same agents for all concurrent calls.</summary>
    private List<AgentId> Find(
        AgentContext context, TaskSpec task, DirectoryQuery query, int count, Predicate<AgentId> isWanted)
    {
        var from = SimTime.Max(context.Now, query.From);
        Dictionary<AgentId, int> reserved = window?.Reservations() ?? [];
        var found = new List<AgentId>();
        foreach (int level in reserved.Values.Append(0).Distinct().Order().TakeWhile(_ => found.Count < count))
        {
            bool IsAtLevel(AgentId agent) => reserved.GetValueOrDefault(agent) == level && isWanted(agent);
            found.AddRange(_directory.Find(task, from, count - found.Count, IsAtLevel, query.Skill));
        }

        return found;
    }
}
