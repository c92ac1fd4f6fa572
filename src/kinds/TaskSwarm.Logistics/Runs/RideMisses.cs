using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Logistics.Agents;

namespace TaskSwarm.Logistics.Runs;

/// <summary>Tells explanations which rides the <see cref="RideLog"/> finds too long.</summary>
internal sealed class RideMisses(FleetPlan plan) : IMissLog
{
    private readonly RideLog _rides = new();

    public void OnEvent(in EventRecord record) => _rides.OnEvent(record, plan);

    public MissedLevel? MissedBy(DomainEvent told, SimTime release)
    {
        if (told is not StopServed { Kind: not StopKind.Pickup } stop
            || !_rides.Excess.TryGetValue(stop.Request, out long micros))
        {
            return null;
        }

        var excess = new SimDuration(micros);
        var limit = new SimDuration(plan.Requests[stop.Request].MaxRideMicros!.Value);
        string text = $"its ride took {(limit + excess).InWords()}, with a limit of {limit.InWords()}";
        return new MissedLevel(excess, text, stop.Began);
    }
}
