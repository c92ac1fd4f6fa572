using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <content>Calls to the agents that a directory names, group by group, and what the directory learns.</content>
public sealed partial class ContractNetInitiator
{
    /// <summary>Each group is twice as large as the one before; the 31st is larger than any fleet.</summary>
    private const int MostDoublings = 30;

    private bool IsAskingDirectory => _options.Directory is not null;

    /// <summary>Calls the next, larger group of agents, since no bid of the earlier ones was acceptable.</summary>
    /// <returns>False if all that may do the task have been called.</returns>
    private bool CallMore(AgentContext context, OpenTask open)
    {
        if (!IsAskingDirectory)
        {
            return false;
        }

        open.Groups++;
        List<AgentId> group = NextGroup(context, open);
        if (group.Count > 0)
        {
            CallGroup(context, open, group);
        }

        return group.Count > 0;
    }

    /// <summary>
    /// The agents that the directory recommends among those not yet called. When it knows no more, participants follow
    /// that have not registered: nobody is left out because the directory does not know of him.
    /// </summary>
    private List<AgentId> NextGroup(AgentContext context, OpenTask open)
    {
        long size = (long)_options.Directory!.First << Math.Min(open.Groups, MostDoublings);
        int count = (int)Math.Min(size, int.MaxValue);
        bool IsWanted(AgentId agent) => !open.Asked.Contains(agent) && _host.MayCall(context, open.Task, agent);
        DirectoryQuery query = _host.QueryFor(context, open.Task);
        List<AgentId> group = _host.Recommend(context, open.Task, count, IsWanted)?.ToList()
            ?? _directory.Find(open.Task, SimTime.Max(context.Now, query.From), count, IsWanted, query.Skill);
        open.Asked.UnionWith(group);
        if (group.Count < count)
        {
            group.AddRange(_host.ParticipantsFor(context, open.Task)
                .Where(agent => !open.Asked.Contains(agent) && _directory.MayDo(agent, open.Task))
                .Take(count - group.Count));
            open.Asked.UnionWith(group);
        }

        if (open.Groups == 0 && query.Favoured is not null)
        {
            group.AddRange(query.Favoured.Distinct().Where(agent => IsWanted(agent) && !IsFailed(agent)).Take(count));
            open.Asked.UnionWith(group);
        }

        return group;
    }

    private void Register(AgentId sender, ParticipantHeartbeat heartbeat, bool isBack)
    {
        if (IsAskingDirectory && heartbeat.Description is AgentDescription description)
        {
            _directory.Register(sender, description, heartbeat.Held.Count);
            if (isBack)
            {
                _directory.Restore(sender);
            }
        }
    }

    private void HearProposal(AgentContext context, OpenTask open, AgentId bidder, Propose propose)
    {
        if (IsAskingDirectory)
        {
            HearAnswer(context, bidder);
            _directory.Restore(bidder);
            open.Ends.Remove(bidder.Index);
            if (propose.Terms?.End is SimTime end)
            {
                open.Ends.Add(bidder.Index, end);
            }
        }
    }

    private void HearRefusal(AgentContext context, AgentId bidder, Refuse refuse)
    {
        if (IsAskingDirectory)
        {
            HearAnswer(context, bidder);
            if (!_options.Directory!.ForgivesLateness || refuse.UnmetConstraint?.Obstacle != Obstacle.Time)
            {
                _directory.Postpone(bidder, context.Now, _options.RetryAfter);
            }
        }
    }

    /// <summary>An agent that was considered failed may be asked last; its answer shows that it is up.</summary>
    private void HearAnswer(AgentContext context, AgentId bidder)
    {
        if (IsFailed(bidder))
        {
            _peers.Hear(bidder, context.Now);
            _host.OnBack(context, bidder);
            HurryKeptTasks(context);
        }
    }

    private void NoteSilent(AgentContext context, OpenTask open)
    {
        if (IsAskingDirectory)
        {
            foreach (AgentId agent in open.Awaited)
            {
                _directory.Postpone(agent, context.Now, _options.RetryAfter);
            }
        }
    }

    /// <summary>An agent that has failed and restarted in the meantime can be called again at once.</summary>
    private void NoteFailure(AgentId failed)
    {
        if (IsAskingDirectory && IsFailed(failed))
        {
            _directory.Suspect(failed);
        }
    }

    private void BeginAward(AgentContext context, OpenTask open)
    {
        if (IsAskingDirectory)
        {
            SimTime? end = open.Ends.TryGetValue(open.Holder.Index, out SimTime stated) ? stated : null;
            _directory.Award(open.Holder, open.Task, end, context.Now);
            if (_options.Heartbeat.Micros > 0)
            {
                _peers.Watch(open.Holder, context.Now);
            }
        }
    }

    /// <summary>Takes a task from its holder, if it has one.</summary>
    private void EndAward(AgentContext context, OpenTask open)
    {
        if (IsAskingDirectory && open.Holder != AgentId.None && _directory.Release(open.Holder, context.Now) == 0)
        {
            _peers.Unwatch(open.Holder);
        }

        open.Holder = AgentId.None;
    }

    private void SetCalling(OpenTask open, bool isCalling)
    {
        open.Calling = isCalling;
        if (isCalling)
        {
            _calling.Add(open.Task.Id.Number);
        }
        else
        {
            _calling.Remove(open.Task.Id.Number);
        }
    }
}
