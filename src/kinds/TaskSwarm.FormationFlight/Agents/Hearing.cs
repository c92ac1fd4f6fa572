namespace TaskSwarm.FormationFlight.Agents;

/// <summary>
/// What a drone hears of others. Each broadcasts where it takes itself to be, and its velocity; the listener gets that
/// after the network's delay, at most a tick, and carries it forward in a straight line.
/// </summary>
internal sealed class Hearing(FlightPlan plan)
{
    private readonly double _delay = Math.Min(plan.TalkTime.Seconds, plan.Tick.Seconds);
    private readonly double _shareOfTick = Math.Min(1, plan.TalkTime.Seconds / plan.Tick.Seconds);
    private List<(AgentId Drone, Vec3 Velocity)> _before = [];
    private List<(AgentId Drone, Vec3 Velocity)> _latest = [];
    private SimTime _at;
    private int _next;

    /// <summary>A drone as it is heard. In a tick, drones are asked for by ascending number.</summary>
    public Body Of(AgentId drone, Body truth, SimTime now)
    {
        if (now != _at)
        {
            (_before, _latest, _next, _at) = (_latest, _before, now - _at == plan.Tick ? 0 : _latest.Count, now);
            _latest.Clear();
        }

        while (_next < _before.Count && _before[_next].Drone < drone)
        {
            _next++;
        }

        // Acceleration is constant during a tick, so the velocities at its ends give the change that is not yet heard.
        Vec3 unheard = _next < _before.Count && _before[_next].Drone == drone
            ? (truth.Velocity - _before[_next].Velocity) * _shareOfTick
            : Vec3.Zero;
        _latest.Add((drone, truth.Velocity));
        return new Body(
            truth.Position - (unheard * (_delay / 2)) + plan.GpsErrors.Of(plan, drone.Index, now),
            truth.Velocity - unheard);
    }
}
