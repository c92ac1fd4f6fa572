using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Traffic.Signals;

namespace TaskSwarm.Traffic.Agents;

internal sealed class SignalAgent(TrafficPlan plan, int crossing) : Agent
{
    private readonly SignalControl? _control = plan.Control.ControllerOf(plan, crossing);
    private readonly BookingTable _bookings = new();
    private int _phase;

    public override void OnStart(AgentContext context) => _control?.OnStart(context);

    public override void OnTimer(AgentContext context, IMessage tag) => _control?.OnTimer(context, tag);

    public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        if (message is TrafficReport report && _control is not null)
        {
            _phase = _control.Choose(context, report, _phase);
            context.Send(plan.Agents.RoadsOf(crossing), new PhaseOrder(_phase));
        }
        else if (message is RoadBooked booked)
        {
            _bookings.Add(context, plan.Information!.Value, booked);
        }
        else
        {
            _control?.OnMessage(context, sender, message);
        }
    }
}
