using System.ComponentModel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Metrics;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>The messages, bytes and simulated time that dispatchers and bidders spend on calls, bids, awards and
/// sessions. Heartbeats, positions and reports of finished work do not count.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public abstract class NegotiationCost : IMessageReader
{
    /// <summary>For each dispatcher, the time of its last call for bids, and its total time spent waiting for replies.
    /// </summary>
    private readonly SortedDictionary<int, Waiting> _dispatchers = [];
    private long _messages;
    private long _messagesOfSessions;
    private long _bytes;

    /// <summary>The part that a message has in a negotiation.</summary>
    protected enum Role
    {
        /// <summary>It does not count.</summary>
        None,

        /// <summary>A dispatcher waits from sending it until the last reply.</summary>
        Call,

        /// <summary>A bid or a refusal.</summary>
        Reply,

        /// <summary>It counts, but nobody waits for it.</summary>
        Other,
    }

    /// <summary>Passes the ends of sessions to <see cref="AddSession"/>.</summary>
    public abstract void OnEvent(in EventRecord record);

    /// <inheritdoc/>
    public void OnMessage(in MessageRecord record)
    {
        Role role = RoleOf(record);
        if (role == Role.None)
        {
            return;
        }

        int agent = record.Agent.Index;
        if (record.IsSent)
        {
            _messages++;
            _bytes += record.Message.SizeBytes;
        }

        if (record.IsSent && role == Role.Call)
        {
            _dispatchers[agent] = _dispatchers.GetValueOrDefault(agent) with { CalledAt = record.Time };
        }
        else if (!record.IsSent && role == Role.Reply)
        {
            Wait(agent, _dispatchers.GetValueOrDefault(agent).CalledAt, record.Time);
        }
    }

    /// <summary>Sets the negotiation metrics. Districts negotiate in parallel, so the time is that of the slowest
    /// dispatcher.</summary>
    public void Report(MetricSet metrics)
    {
        metrics.Set(CommonMetrics.NegotiationMessages, _messages + _messagesOfSessions);
        metrics.Set(CommonMetrics.NegotiationSessionMessages, _messagesOfSessions);
        metrics.Set(CommonMetrics.NegotiationBytes, _bytes);
        metrics.Set(
            CommonMetrics.NegotiationSeconds, _dispatchers.Values.Select(own => own.Total.Seconds).Append(0).Max());
    }

    /// <summary>By default, the roles of the contract net.</summary>
    protected virtual Role RoleOf(in MessageRecord record) => record.Message switch
    {
        CallForProposals => Role.Call,
        Propose or Refuse => Role.Reply,
        AcceptProposal or RejectProposal => Role.Other,
        _ => Role.None,
    };

    /// <summary>Counts a session, whose messages no reader gets.</summary>
    protected void AddSession(AgentId dispatcher, SimTime began, SimTime ended, long messages, long bytes)
    {
        _messagesOfSessions += messages;
        _bytes += bytes;
        Wait(dispatcher.Index, began, ended);
    }

    private void Wait(int dispatcher, SimTime from, SimTime until)
    {
        Waiting before = _dispatchers.GetValueOrDefault(dispatcher);
        if (until > before.Until)
        {
            _dispatchers[dispatcher] =
                before with { Until = until, Total = before.Total + (until - SimTime.Max(from, before.Until)) };
        }
    }

    private readonly record struct Waiting(SimTime CalledAt, SimTime Until, SimDuration Total);
}
