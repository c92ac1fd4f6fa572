using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Allocation;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Routing.Lots;

namespace TaskSwarm.FormationFlight.Visits;

/// <summary>The timer at which a session checks for lost messages.</summary>
internal sealed record SessionTimer(SessionId Session) : IMessage, IStrategyPart;

/// <summary>The link of one group's sessions to its drones. The station holds sessions for several groups at once, so
/// each message and timer names its session.</summary>
internal sealed class StationSessionLink(FlightPlan plan, PointBook book) : ISessionLink
{
    /// <summary>The size of the largest answer so far, bytes.</summary>
    private int _replyBytes = RoundCall.TaskBytes;

    /// <summary>The present session, or the last one.</summary>
    public SessionId Session { get; set; }

    public SimDuration ReplyWithin => plan.Visits!.Allocation.ContractNet.ReplyWithin;

    public SimDuration TalkTime => plan.TalkTime;

    public bool SendsAtOnce => true;

    /// <summary>The longest one-way delay of a call to all drones, or of their answers, with its airtime.</summary>
    public SimDuration DelayToAll(AgentContext context) =>
        RoundInitiator.TalkTimeTo(context, plan.DronesOf(book.Leg), _replyBytes, TalkTime);

    public SimDuration AirtimeOf(AgentContext context, RoundInitiator rounds) => DelayToAll(context) - TalkTime;

    public void Send(AgentContext context, int agent, RoundCall call) =>
        context.Send(new AgentId(agent), new SessionCall(Session, call));

    public (int Agent, RoundReply Reply)? Read(AgentId sender, IMessage message)
    {
        if (message is not SessionReply labelled || labelled.Session != Session)
        {
            return null;
        }

        _replyBytes = Math.Max(_replyBytes, labelled.SizeBytes);
        return (sender.Index, labelled.Reply);
    }

    public void SetWatchdog(AgentContext context, SimDuration delay) =>
        context.Schedule(delay, new SessionTimer(Session));

    public bool TakeWatchdog(IMessage tag) => tag is SessionTimer timer && timer.Session == Session;
}
