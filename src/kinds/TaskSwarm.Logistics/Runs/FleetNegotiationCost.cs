using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Negotiation;

namespace TaskSwarm.Logistics.Runs;

internal sealed class FleetNegotiationCost : NegotiationCost
{
    public override void OnEvent(in EventRecord record)
    {
        if (record.Event is SessionEnded session)
        {
            AddSession(record.Agent, session.Began, record.Time, session.Messages, session.Bytes);
        }
    }
}
