using TaskSwarm.ContentDelivery;
using TaskSwarm.Kernel.Forks;

[assembly: DeliveryForkLimits]

namespace TaskSwarm.ContentDelivery;

internal sealed class DeliveryForkLimitsAttribute : ForkLimitsAttribute
{
    public override void Check(NewFork fork)
    {
        DeliverySection before = ContentDeliveryKind.SectionsOf(fork.Before.Reading).Delivery;
        DeliverySection after = ContentDeliveryKind.SectionsOf(fork.After.Reading).Delivery;
        fork.RefuseIf(
            before.Contents.Count != after.Contents.Count, "delivery.contents.count",
            "caches have counted the demand for each content since the start");
        fork.RefuseIf(
            before.Placement != PlacementPolicy.Auction && after.Placement == PlacementPolicy.Auction,
            "delivery.placement", "auctions can only begin at the start");
    }
}
