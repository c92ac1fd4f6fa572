using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Audits;
using TaskSwarm.Kernel.Elections;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Faults;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Runs;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Experiments.Storms;

/// <summary>An award, an election or a hand-over, with the two agents that it concerns.</summary>
internal readonly record struct StormTarget(SimTime At, AgentId One, AgentId Other);

/// <summary>Reads from a run what is needed to aim faults at it, and to judge it.</summary>
internal sealed class StormLog(StormReferee referee) : IMessageReader
{
    /// <summary>The awards that were reported as done. Failures are acknowledged too.</summary>
    private readonly HashSet<(ConversationId Conversation, int Attempt)> _results = [];

    public StormReferee Referee => referee;

    /// <summary>The first award of each task.</summary>
    public List<StormTarget> Awards { get; } = [];

    /// <summary>The elections, and the changes of a role's or a task's holder.</summary>
    public List<StormTarget> HandOvers { get; } = [];

    /// <summary>Each task as it was first offered.</summary>
    public Dictionary<TaskId, TaskSpec> Tasks { get; } = [];

    /// <summary>The agent that announced each task.</summary>
    public Dictionary<TaskId, AgentId> Announcers { get; } = [];

    /// <summary>For each agent that has answered a call, whether it has ever bid for that task.</summary>
    public Dictionary<(TaskId Task, AgentId Agent), bool> HasBid { get; } = [];

    /// <summary>Who has first reported each task as done.</summary>
    public Dictionary<TaskId, AgentId> Finishers { get; } = [];

    /// <summary>The tasks of which an initiator has acknowledged such a report.</summary>
    public HashSet<TaskId> Reported { get; } = [];

    /// <summary>When agents were down, in order.</summary>
    public List<(AgentId Agent, SimTime From, SimTime Until)> Outages { get; } = [];

    /// <summary>The agents that are down for good.</summary>
    public HashSet<AgentId> Lost { get; } = [];

    public void OnEvent(in EventRecord record)
    {
        referee.OnEvent(record);
        if (record.Event is AgentCrashed crash)
        {
            Outages.Add((record.Agent, record.Time, crash.UpAt));
        }

        switch (record.Event)
        {
            case TaskAnnounced announced:
                Announcers.TryAdd(announced.Task, record.Agent);
                break;
            case TaskAwarded award:
                (award.Attempt == 1 ? Awards : HandOvers).Add(new StormTarget(record.Time, award.Winner, record.Agent));
                break;
            case LeaderElected elected:
                HandOvers.Add(new StormTarget(record.Time, record.Agent, elected.Leader));
                break;
            case RoleTakenOver taken:
                HandOvers.Add(new StormTarget(record.Time, taken.Holder, record.Agent));
                break;
            case AgentStopped or AgentCrashed { Directive: SupervisionDirective.Stop }:
                Lost.Add(record.Agent);
                break;
        }
    }

    public void OnMessage(in MessageRecord record)
    {
        switch (record.Message)
        {
            case CallForProposals call:
                Tasks.TryAdd(call.Task.Id, call.Task);
                break;
            case AcceptProposal award:
                Tasks.TryAdd(award.Task.Id, award.Task);
                break;
            case Propose bid when record.IsSent:
                HasBid[(bid.Conversation.Task, record.Agent)] = true;
                break;
            case Refuse refusal when record.IsSent:
                HasBid.TryAdd((refusal.Conversation.Task, record.Agent), false);
                break;
            case InformDone done when record.IsSent:
                Finishers.TryAdd(done.Conversation.Task, record.Agent);
                _results.Add((done.Conversation, done.Attempt));
                break;
            case Acknowledge receipt when _results.Contains((receipt.Conversation, receipt.Attempt)):
                Reported.Add(receipt.Conversation.Task);
                break;
        }
    }
}
