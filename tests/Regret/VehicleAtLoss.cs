using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.World;
using TaskSwarm.Logistics.Runs;

namespace TaskSwarm.Regret;

/// <summary>Where a vehicle is when another is lost, or itself.</summary>
/// <param name="Agent">The vehicle.</param>
/// <param name="Spec">Its data.</param>
/// <param name="Place">Its position.</param>
/// <param name="ReadyMicros">When it can drive on at the earliest.</param>
/// <param name="IsInDepot">Whether it has not left yet, or is between two tours.</param>
/// <param name="Serving">The stop whose service has begun and not ended; null if there is none.</param>
internal sealed record VehicleAtLoss(
    AgentId Agent, VehicleSpec Spec, Vec3 Place, long ReadyMicros, bool IsInDepot, StopServed? Serving)
{
    /// <summary>Reads the state of a vehicle that drives straight and at constant speed.</summary>
    public static VehicleAtLoss Of(AgentId agent, VehicleSpec spec, StateAtLoss state)
    {
        long now = state.At.Micros;
        var vehicle = new VehicleAtLoss(agent, spec, spec.Depot, Math.Max(now, spec.Shift.Ready), true, null);
        long restedAt = 0;
        foreach (EventRecord record in state.Events.Where(record => record.Agent == agent))
        {
            bool isPast = record.Time <= state.At;
            switch (record.Event)
            {
                case LegDriven leg when isPast:
                    vehicle = vehicle with { Place = leg.To };
                    break;
                case LegDriven leg when leg.Departed <= state.At:
                    double share = (state.At - leg.Departed).Seconds / (record.Time - leg.Departed).Seconds;
                    vehicle = vehicle with { Place = leg.From + (share * (leg.To - leg.From)) };
                    break;
                case StopServed stop when !isPast && stop.Began <= state.At:
                    vehicle = vehicle with { Serving = stop };
                    break;
                case TourBegan when isPast:
                    vehicle = vehicle with { IsInDepot = false };
                    break;
                case TourEnded when isPast && vehicle.Place == spec.Depot:
                    vehicle = vehicle with { IsInDepot = true };
                    restedAt = record.Time.Micros + spec.TurnaroundMicros;
                    break;
            }
        }

        return vehicle with { ReadyMicros = Math.Max(vehicle.ReadyMicros, restedAt) };
    }
}
