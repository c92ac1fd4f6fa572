using TaskSwarm.FormationFlight.Agents;
using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Faults;

namespace TaskSwarm.FormationFlight.Piloting;

/// <summary>Flies a drone whose computer is down. It brakes and hovers, avoids nothing, and descends where it is if the
/// computer is lost for good or the battery is nearly empty.</summary>
internal sealed class FlightController(FlightPlan plan)
{
    private Aftermath? _loss;
    private bool _descends;

    public bool IsLost => _loss is not null;

    public bool HasEndedFlight => _descends;

    /// <summary>Takes over; <paramref name="loss"/> is null if the computer may restart.</summary>
    public void TakeOver(AgentContext context, DroneBody body, Aftermath? loss)
    {
        _loss = loss;
        _descends = loss == Aftermath.Descend;
        if (loss == Aftermath.Fall && body.IsAirborne)
        {
            body.CutMotors(context);
        }
    }

    /// <summary>Flies one tick.</summary>
    /// <returns>False once the drone is on the ground and a sample has recorded that.</returns>
    public bool Fly(AgentContext context, DroneBody body)
    {
        body.Sense(context);
        bool isRecorded = plan.IsSampledAt(context.Now);
        if (isRecorded)
        {
            body.Sample(context, body.State.Position, slot: -1, leg: -1, light: 0);
        }

        if (!body.IsAirborne)
        {
            return !isRecorded;
        }

        _descends |= !plan.Ideal && body.State.EnergyJoules < EnergyBudget.ForEmergency(plan, body.State.Position);
        body.Coast(context, _descends ? plan.Model.LandingSpeed : 0);
        return true;
    }
}
