using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;

namespace TaskSwarm.Reports.Explain;

/// <summary>The earliest trip to an order's delivery by a vehicle that has nothing else to do.</summary>
/// <param name="Departure">From the pickup, or else from the depot.</param>
/// <param name="Arrival">At the delivery.</param>
/// <param name="Closing">The end of the delivery's window.</param>
internal sealed record DirectTrip(SimTime Departure, SimTime Arrival, SimTime Closing)
{
    /// <summary>The trip, if it begins before the window closes and ends after that; otherwise null.</summary>
    public static DirectTrip? TooLong(IRoutingFacts? facts, TaskId task, AgentId agent)
    {
        if (facts?.RequestOf(task) is not { } order || facts.VehicleOf(agent) is not { HasOpenStart: false } vehicle)
        {
            return null;
        }

        // A vehicle may be near by when a collection is released, whereas a delivery has to be loaded first.
        long ready = vehicle.Shift.Ready;
        long departure = order.IsCollected ? ready : Math.Max(ready, order.ReleaseMicros);
        Vec3 from = vehicle.Depot;
        if (order.Pickup is { } pickup)
        {
            long there = Math.Max(departure, ready + vehicle.TripAt(from, pickup.Place, ready).Micros);
            departure = Math.Max(there, pickup.Window.Ready) + pickup.ServiceMicros;
            from = pickup.Place;
        }

        long closing = order.Delivery.Window.Due;
        return departure <= closing && vehicle.TripAt(from, order.Delivery.Place, departure) is { Exists: true } trip
            && departure + trip.Micros > closing
                ? new DirectTrip(new(departure), new(departure + trip.Micros), new(closing))
                : null;
    }
}
