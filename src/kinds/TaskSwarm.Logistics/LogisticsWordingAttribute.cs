using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Logistics;
using TaskSwarm.Logistics.Queues;
using TaskSwarm.Logistics.Runs;

[assembly: LogisticsWording]

namespace TaskSwarm.Logistics;

internal sealed class LogisticsWordingAttribute : EventWordingAttribute
{
    public override FormattableString? Tell(DomainEvent domainEvent) => domainEvent switch
    {
        LegDriven e => $"has driven {e.Millimetres / 1e6} km, {e.LoadPermille / 10.0} % loaded",
        BreakBegan e => $"takes a break until {e.Until}",
        VehicleCharged e => $"has charged for another {e.Millimetres / 1e6} km",
        VehicleWaited { For: WaitFor.ShortRide } e => $"has waited since {e.Since}, to keep a ride short",
        VehicleWaited e => $"has waited for further orders since {e.Since}",
        QueueJoined e => $"queues at {e.Place} until {e.Turn}",
        TurnLacking e => $"finds no turn at {e.Place} in time for {new TaskId(e.Request)}",
        PlaceLeft e => $"is done at {e.Place}, where it came at {e.Joined}",
        RoutesDisclosed => $"asks the vehicles to trade the orders that are not aboard",
        SessionEnded e => $"ends a negotiation that began at {e.Began}",
        TourBegan => $"leaves its depot",
        TourEnded e => $"is back at its depot after {e.Millimetres / 1e6} km",
        BrokeDownOnTour e => $"is repaired where it broke down; loads aboard: {e.Aboard}",
        ReauctionEnded { Improvements: 0 } => $"ends a re-auction that finds no better plan",
        _ => null,
    };

    public override EventImportance ImportanceOf(DomainEvent domainEvent) => domainEvent switch
    {
        BrokeDownOnTour => EventImportance.Recovery,
        ReauctionEnded { Improvements: > 0 } or ReauctionCutShort => EventImportance.Negotiation,
        ReauctionEnded or RoutesDisclosed or BreakBegan or TourBegan or TourEnded => EventImportance.Routine,
        SessionEnded or OrderAuctioned or VehicleWaited or PlaceLeft or TurnLacking => EventImportance.Routine,
        _ => base.ImportanceOf(domainEvent),
    };
}
