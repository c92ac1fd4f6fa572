using TaskSwarm.ContentDelivery;
using TaskSwarm.Kernel.Forks;
using TaskSwarm.Scenarios.Format;

[assembly: DeliveryForkLimits]

namespace TaskSwarm.ContentDelivery;

internal sealed class DeliveryForkLimitsAttribute : ForkLimitsAttribute
{
    public override void Check(NewFork fork)
    {
        (DeliverySection before, DeliverySection after) = (SectionOf(fork.Before), SectionOf(fork.After));
        fork.RefuseIf(
            before.Contents.Count != after.Contents.Count, "delivery.contents.count",
            "caches have counted the demand for each content since the start");
        fork.RefuseIf(
            before.Placement != PlacementPolicy.Auction && after.Placement == PlacementPolicy.Auction,
            "delivery.placement", "auctions can only begin at the start");
    }

    private static DeliverySection SectionOf(BuiltScenario scenario) =>
        scenario.Reading is ScenarioReading<FormerSections> former
            ? former.Sections.Collaboration.Delivery
            : ((ScenarioReading<DeliverySections>)scenario.Reading).Sections.Delivery;
}
