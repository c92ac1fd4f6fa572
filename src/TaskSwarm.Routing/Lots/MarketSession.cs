using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Protocols;
using TaskSwarm.Kernel.Random;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Routing.Lots;

/// <summary>Holds the negotiations of an initiator, one after another: takes each from its opening to its awards,
/// carries and counts its messages, and repeats the calls that get no answer.</summary>
/// <param name="agenda">What is negotiated.</param>
/// <param name="link">How the agents are reached.</param>
internal sealed class MarketSession(ISessionAgenda agenda, ISessionLink link) : IAllocationProtocol
{
    /// <summary>Shared and never changed, since most replies decide nothing.</summary>
    private static readonly List<Decision> NoDecisions = [];

    private SimTime _began;

    /// <summary>The number and size of the calls and replies since the last session ended.</summary>
    private Volume _traffic;

    public bool IsOpen { get; private set; }

    private PlanNegotiation Negotiation => agenda.Negotiation;

    public bool IsReady(AgentContext context) => !IsOpen && agenda.IsReady(context);

    public IReadOnlyList<Decision> OnChange(AgentContext context, AllocationChange changes)
    {
        if (!agenda.TryOpen(context, changes))
        {
            return [];
        }

        IsOpen = true;
        _began = context.Now;
        Negotiation.WatchProgress();
        return AdvanceAndWatch(context);
    }

    public IReadOnlyList<Decision> OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        if (link.Read(sender, message) is not var (agent, reply) || !IsOpen)
        {
            return [];
        }

        _traffic += Volume.Of(reply);
        agenda.Note(agent, reply);
        Negotiation.Receive(agent, reply, context.Stream(StreamPurposes.Market));
        return Advance(context);
    }

    public IReadOnlyList<Decision> OnTimer(AgentContext context, IMessage tag)
    {
        bool isWatchdog = link.TakeWatchdog(tag);
        if (!IsOpen)
        {
            return [];
        }

        if (!isWatchdog)
        {
            return agenda.OnTimer(tag) ? Advance(context) : [];
        }

        Negotiation.CheckProgress(ResendPolicyOf(context));
        Negotiation.SkipSilent(() => context.Stream(StreamPurposes.Market));
        return AdvanceAndWatch(context);
    }

    public void OnRestart()
    {
        Abort();
        link.OnRestart();
    }

    /// <summary>Drops the open session, which the agents undo by themselves. Its messages count towards the next.
    /// </summary>
    public void Abort()
    {
        Negotiation.Abort();
        IsOpen = false;
    }

    /// <summary>Drops the open session, and the count of its messages.</summary>
    public void Discard()
    {
        OnRestart();
        _traffic = default;
    }

    /// <summary>Sends the calls that are waiting.</summary>
    public void SendCalls(AgentContext context)
    {
        foreach ((int agent, RoundCall call) in Negotiation.Outbox)
        {
            link.Send(context, agent, call);
            _traffic += Volume.Of(call);
        }

        Negotiation.Outbox.Clear();
    }

    /// <summary>Makes sure that a timer will wake the initiator, which can then begin a session that had to wait.
    /// </summary>
    public void WakeAfter(AgentContext context, SimDuration delay) => link.SetWatchdog(context, delay);

    /// <summary>The watchdog is set just after the calls if they leave at once, so that its delay includes their
    /// airtime. Otherwise it is set first, for the step that is pending.</summary>
    private List<Decision> AdvanceAndWatch(AgentContext context)
    {
        if (!link.SendsAtOnce)
        {
            link.SetWatchdog(context, ResendPolicyOf(context).Timeout);
            return Advance(context);
        }

        List<Decision> decisions = Advance(context);
        link.SetWatchdog(context, ResendPolicyOf(context).Timeout);
        return decisions;
    }

    /// <summary>Takes steps until the negotiation waits, or the session is over.</summary>
    private List<Decision> Advance(AgentContext context)
    {
        List<Decision>? decisions = null;
        while (IsOpen && Negotiation.IsIdle)
        {
            decisions ??= [];
            if (!agenda.TryStep(context, decisions))
            {
                Volume traffic = _traffic + Negotiation.BetweenAgents;
                _traffic = default;
                IsOpen = false;
                agenda.Conclude(context, _began, traffic, decisions);
            }
        }

        if (link.SendsAtOnce)
        {
            SendCalls(context);
        }

        return decisions ?? NoDecisions;
    }

    /// <summary>The timeouts include the airtime. On a slow radio, earlier resends would congest the channel until all
    /// agents count as silent.</summary>
    private ResendPolicy ResendPolicyOf(AgentContext context)
    {
        SimDuration airtime = link.AirtimeOf(context, Negotiation);
        return Negotiation.ResendsFor(link.ReplyWithin + (airtime * 2), link.TalkTime + airtime);
    }
}
