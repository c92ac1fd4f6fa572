using TaskSwarm.Traffic.Signals;

namespace TaskSwarm.Traffic.Agents;

internal sealed class SignalAgent : Agent
{
    private readonly TrafficPlan _plan;
    private readonly int _crossing;
    private readonly SignalControl? _control;
    private readonly BookingTable _bookings = new();
    private int _phase;

    public SignalAgent(TrafficPlan plan, int crossing)
    {
        (_plan, _crossing) = (plan, crossing);
        SectionPlan section = plan.Sections[crossing];
        _control = plan.Control switch
        {
            ControlMethod.Actuated => new Actuated(section, 7, 50),
            ControlMethod.MaxPressure => new MaxPressure(section),
            ControlMethod.Learned => new LearnedControl(plan.Learning!, section, plan),
            ControlMethod.Auction => new GreenAuction(plan, section),
            _ => null,
        };
    }

    public override void OnStart(AgentContext context) => _control?.OnStart(context);

    public override void OnTimer(AgentContext context, IMessage tag) => _control?.OnTimer(context, tag);

    public override void OnMessage(AgentContext context, AgentId sender, IMessage message)
    {
        if (message is TrafficReport report && _control is not null)
        {
            _phase = _control.Choose(context, report, _phase);
            context.Send(_plan.Agents.RoadsOf(_crossing), new PhaseOrder(_phase));
        }
        else if (message is RoadBooked booked)
        {
            _bookings.Add(context, _plan.Information!.Value, booked);
        }
        else
        {
            _control?.OnMessage(context, sender, message);
        }
    }
}
