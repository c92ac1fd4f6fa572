using TaskSwarm.Kernel.Audits;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Logistics.Agents;

namespace TaskSwarm.Logistics.Audits;

/// <summary>Knows the limits under which fewer vehicles, or later ones, serve fewer orders.</summary>
internal sealed class FleetStormReferee(FleetPlan plan) : StormReferee
{
    public override string? LimitOn(TaskId task, SimTime until)
    {
        if (plan.Requests[task.Number].Pickup?.Window.Due < until.Micros)
        {
            return "a deadline or window";
        }

        bool IsLimited(VehicleSpec vehicle) => vehicle.Shift.Due < until.Micros || vehicle.HasOneTour
            || vehicle.Duty is not null || vehicle.RangeMillimetres < VehicleSpec.Unlimited;
        return plan.Fleet.Any(IsLimited) ? "a shift or another limit of the vehicles" : null;
    }
}
