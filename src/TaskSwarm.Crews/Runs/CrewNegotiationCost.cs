using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;

namespace TaskSwarm.Crews.Runs;

internal sealed class CrewNegotiationCost : NegotiationCost
{
    public override void OnEvent(in EventRecord record)
    {
        if (record.Event is QueuesNegotiated session)
        {
            AddSession(record.Agent, session.Began, record.Time, session.Messages, session.Bytes);
        }
    }

    /// <summary>Auctions, consensus and central re-auctions have messages of their own.</summary>
    protected override Role RoleOf(in MessageRecord record)
    {
        if (record.Message is ContractNetMessage or DataTransfer)
        {
            return base.RoleOf(record);
        }

        return (record.IsSent ? record.Agent : record.Peer, record.IsSent ? record.Peer : record.Agent) switch
        {
            var (sender, _) when sender == CrewAgents.DispatcherId => Role.Call,
            var (_, receiver) when receiver == CrewAgents.DispatcherId => Role.Reply,
            _ => Role.Other,
        };
    }
}
