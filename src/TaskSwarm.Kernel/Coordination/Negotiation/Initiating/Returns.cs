using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Protocols;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>Rebalances work after all tasks are awarded, when an agent recovers from an outage, changes its speed, has
/// missed calls or has had a task cancelled. It asks silent agents for heartbeats, and recalls the most recent awards
/// so that they are auctioned again.</summary>
internal sealed class Returns(ContractNetOptions options, TaskBook tasks, PeerWatch peers, Recalls recalls)
{
    /// <summary>For each recovered agent, this multiple of its shortfall from an even share of the tasks is recalled,
    /// since the agent may be faster than the others.</summary>
    private const int Shares = 2;

    private readonly ResendPolicy _policy = new(options.Heartbeat) { MaxDoublings = options.MaxBackoffDoublings };
    private readonly ConfirmedSender<AgentId> _probes = new(nameof(HeartbeatWanted));
    private readonly SortedSet<AgentId> _returned = [];
    private readonly SortedSet<AgentId> _outdated = [];
    private readonly SortedSet<AgentId> _missed = [];

    /// <summary>Asks an agent for heartbeats repeatedly, until a heartbeat arrives or no task is open.</summary>
    public void Probe(AgentContext context, AgentId agent)
    {
        if (_probes.TimesOf(agent) == 0)
        {
            _probes.Send(context, agent, agent, new HeartbeatWanted(), _policy);
        }
    }

    /// <summary>Notes that a call was decided without the answers of some agents.</summary>
    public void OnMissed(AgentContext context, SortedSet<AgentId> silent)
    {
        foreach (AgentId agent in silent)
        {
            _missed.Add(agent);
            Probe(context, agent);
        }
    }

    /// <summary>Schedules a rebalancing when an agent that has missed a call finishes its last task: a task whose call
    /// it missed may still be waiting in another agent's queue.</summary>
    public void OnDone(AgentContext context, AgentId agent, TaskId done)
    {
        if (_missed.Contains(agent) && !tasks.Awarded.Any(open => open.Holder == agent && open.Task.Id != done))
        {
            _missed.Remove(agent);
            OnBack(context, agent);
        }
    }

    /// <summary>Whether a heartbeat comes from a probed agent that had been silent. A missed call alone is no absence,
    /// since a lost message can cause it.</summary>
    public bool IsEndOfAbsence(SimTime now, AgentId sender) => _probes.Confirm(sender) && peers.IsSilent(sender, now);

    /// <summary>Schedules a recall of other agents' tasks in favour of an agent. The delay lets the agent first resume
    /// the tasks that it still holds, and bid for those that it has lost.</summary>
    public void OnBack(AgentContext context, AgentId agent)
    {
        if (_returned.Count == 0)
        {
            context.Schedule(options.ReplyWithinAt(context.LongestDelay) * 2, new RecallTag());
        }

        _returned.Add(agent);
    }

    public void OnCancelled(AgentContext context, AgentId holder)
    {
        if (holder != AgentId.None)
        {
            OnBack(context, holder);
        }
    }

    public IEnumerable<Outcome> OnBidsOutdated(AgentContext context, AgentId agent)
    {
        _outdated.Add(agent);
        OnBack(context, agent);
        return [];
    }

    public void OnRestart(AgentContext context)
    {
        _probes.OnRestart(context);
        Recall(context);
    }

    /// <returns>Null if the timer does not belong to this class.</returns>
    public IEnumerable<Outcome>? OnTimer(AgentContext context, IMessage tag)
    {
        if (tag is RecallTag)
        {
            Recall(context);
        }
        else if (tasks.Open.Count > 0)
        {
            _probes.OnTimer(context, tag);
        }
        else if (_probes.Owns(tag))
        {
            _probes.Clear();
        }

        return tag is RecallTag || _probes.Owns(tag) ? [] : null;
    }

    private void Recall(AgentContext context)
    {
        static SimTime DecidedAt(OpenTask open) => open.LastCall.Concurrent!.DecidedAt;
        ILookup<AgentId, OpenTask> queues = tasks.Open
            .Where(static open => open is { IsAwarded: true, LastCall.Concurrent: not null })
            .OrderBy(DecidedAt).ToLookup(static open => open.Holder);
        int agents = queues.Select(static queue => queue.Key).Union(_returned).Count();
        int share = (queues.Sum(static queue => queue.Count()) + agents - 1) / Math.Max(1, agents);
        int wanted = Shares * _returned.Sum(agent => Math.Max(0, share - queues[agent].Count()));

        // Skip each holder's first task, since work on it has probably begun.
        OpenTask[] waiting =
            [.. queues.SelectMany(static queue => queue.Skip(1)).OrderBy(DecidedAt)];
        foreach ((int place, OpenTask open) in waiting.Index())
        {
            bool hasRivals = open.LastCall.Called.Count > 1 || options.Directory is not null;
            if (place >= waiting.Length - wanted || (hasRivals && _outdated.Contains(open.Holder)))
            {
                recalls.Recall(context, open, ReasonCode.Replanned, RecallPolicy.UnlessBegun);
            }
        }

        _returned.Clear();
        _outdated.Clear();
    }

    private sealed record RecallTag : IUnrecordedMessage;
}
