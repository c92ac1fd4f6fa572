using System.ComponentModel;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Peers;

/// <summary>
/// An adaptive reply timeout for a <see cref="PeerProtocol"/> that makes one call at a time: about as long as answers
/// have been taking, unless the scenario sets <c>replyWithin</c>.
/// </summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class CallTimeout
{
    private readonly ReplyTimes _times = new();
    private SentRound _sent;

    /// <summary>Notes a call that is about to be sent.</summary>
    /// <returns>The end of the wait; at the latest the call's deadline.</returns>
    public SimTime Begin(PeerClaims claims, CallForProposals call, IReadOnlyList<AgentId> called)
    {
        AgentContext context = claims.Context;
        SimTime left = context.Now + (context.TimeToSend(called, call.SizeBytes) * 2);
        _sent = new SentRound(call.Conversation, call.Round, left, call.ReplyBy);

        // The last round waits until the full deadline if its answers may be queued on a link.
        bool isPatient = call.Round >= claims.Plan.MaxRounds && called.Any(context.MayQueueTo);
        if (claims.Plan.Options.StatedReplyWithin is not null || isPatient
            || !called.Any(agent => _times.MayNotAnswer(context, agent)))
        {
            return call.ReplyBy;
        }

        return SimTime.Min(call.ReplyBy, left + called.Max(agent => _times.TimeoutOf(context, agent)));
    }

    /// <summary>Learns from an answer to the pending call.</summary>
    public void Hear(PeerClaims claims, AgentId sender) => _times.Hear(claims.Context, sender, _sent);

    /// <summary>Learns from an answer to an earlier call.</summary>
    public void HearLate(PeerClaims claims, AgentId sender, ContractNetMessage answer) =>
        _times.HearLate(claims.Context, sender, answer);

    /// <summary>Notes that the wait has ended without the answers of some agents.</summary>
    public void End(PeerClaims claims, IEnumerable<AgentId> missing) => _times.End(claims.Context, _sent, missing);
}
