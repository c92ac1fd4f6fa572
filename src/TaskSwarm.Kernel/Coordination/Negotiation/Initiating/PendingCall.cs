using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Negotiation;

/// <summary>A call for a task, from its first round until the task is awarded, put off, announced again or closed.
/// </summary>
internal sealed class PendingCall
{
    /// <summary>The send time and deadline of the latest round.</summary>
    public SentRound Sent { get; set; }

    public SimTime ReplyBy => Sent.ReplyBy;

    /// <summary>Whether <see cref="OverdueAnswers"/> is tracking the reply timeouts of this round.</summary>
    public bool IsTimed { get; set; }

    /// <summary>How many agents the current round asks: all of <see cref="CallRecord.Called"/>, unless the round only
    /// renews stale bids.</summary>
    public int AskedInRound { get; set; }

    public int RefusalsOfRound { get; set; }

    /// <summary>The agents asked in the current round that have not answered yet.</summary>
    public SortedSet<AgentId> Awaited { get; } = [];

    /// <summary>The <see cref="Awaited"/> agents whose reply timeouts have passed, so that the round no longer waits
    /// for them.</summary>
    public SortedSet<AgentId> Overdue { get; } = [];

    public bool ExpectsAnswers => Awaited.Count > Overdue.Count;

    /// <summary>How many rounds have only asked again the agents that had not answered.</summary>
    public int Repeats { get; set; }

    /// <summary>All agents called so far, when a directory selects them group by group.</summary>
    public SortedSet<AgentId> Asked { get; } = [];

    /// <summary>How many groups have been called after the first.</summary>
    public int Groups { get; set; }

    public SortedDictionary<int, double> Bids { get; } = [];

    /// <summary>With payments, the bids as they were made; <see cref="Bids"/> has the costs that they compete at.
    /// </summary>
    public Dictionary<AgentId, double>? Stated { get; set; }

    /// <summary>The typed bids by bidder, whose scores are in <see cref="Bids"/>; null if there are none.</summary>
    public Dictionary<AgentId, Payload>? Offers { get; set; }

    /// <summary>The bidder that already holds or has done the same part for another contractor;
    /// <see cref="AgentId.None"/> if none is known.</summary>
    public AgentId Keeper { get; set; } = AgentId.None;

    public void BeginRound(IReadOnlyList<AgentId> agents)
    {
        Awaited.Clear();
        Awaited.UnionWith(agents);
        AskedInRound = agents.Count;
        RefusalsOfRound = 0;
        Overdue.Clear();
        IsTimed = false;
    }

    /// <summary>Rejects all bids except the winner's. Members of the winner's team get the reason
    /// <see cref="RejectionReason.Joined"/>.</summary>
    public void RejectBids(
        AgentContext context, ConversationId conversation, int round, AgentId winner, IReadOnlyList<AgentId>? team)
    {
        RejectionReason reason = winner == AgentId.None ? RejectionReason.NotWanted : RejectionReason.Outbid;
        foreach (int bidder in Bids.Keys)
        {
            if (bidder != winner.Index)
            {
                bool joins = team is not null && team.Contains(new AgentId(bidder));
                context.Send(
                    new AgentId(bidder),
                    new RejectProposal(conversation, round, joins ? RejectionReason.Joined : reason));
            }
        }

        Bids.Clear();
        Offers = null;
    }
}
