using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Elections;

/// <summary>Gets the results of a worker that does not hear its leader there through the other voters.</summary>
internal sealed class ResultRelay
{
    private SimTime _nextTry;
    private int _turn;

    /// <summary>Passes a result or its receipt on, or takes the receipt for a result of its own.</summary>
    public static void Hear(AgentContext context, RelayedResult relayed, bool hearsRole)
    {
        if (relayed.Worker == context.Self)
        {
            (context.Machine as IInterimWorker)?.Participant.Settle(context, relayed.Result.Conversation);
        }
        else if (relayed.IsReceipt || hearsRole)
        {
            context.SendControl([relayed.IsReceipt ? relayed.Worker : relayed.Leader], relayed);
        }
    }

    /// <summary>Asks one voter with each heartbeat, in turn, since it is unknown which of them reach the role.
    /// </summary>
    public void Offer(AgentContext context, Election election)
    {
        if (context.Now < _nextTry || election.Voters.Count < 2 || context.Machine is not IInterimWorker worker)
        {
            return;
        }

        _turn = (_turn % (election.Voters.Count - 1)) + 1;
        AgentId peer = election.Voters[(election.RankOf(context.Self) + _turn) % election.Voters.Count];
        foreach (InformDone result in worker.Participant.Unacknowledged
            .Where(result => result.Conversation.Initiator == election.Leader))
        {
            _nextTry = context.Now + election.Heartbeat;
            context.SendControl([peer], new RelayedResult(election.Leader, context.Self, result));
        }
    }
}
