using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Negotiation;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Kernel.Elections;

/// <summary>Relays the results of a worker that cannot reach its leader through the other voters.</summary>
internal sealed class ResultRelay
{
    private SimTime _nextTry;
    private int _turn;

    /// <summary>Forwards a result or its receipt, or accepts the receipt for a result of this agent.</summary>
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

    /// <summary>
    /// Sends unacknowledged results to one voter per heartbeat, round-robin, since the worker does not know which
    /// voters can reach the leader.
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
