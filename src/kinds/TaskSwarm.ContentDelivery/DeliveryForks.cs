using TaskSwarm.Kernel.Forks;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.ContentDelivery;

/// <summary>What a fork may change for caches.</summary>
internal sealed class DeliveryForks(PlacementPolicy placement) : ForkPolicy
{
    private bool HasAuctions => placement == PlacementPolicy.Auction;

    public override IEnumerable<ForkLimit> LimitsBrokenSince(ForkPolicy parent, SimTime at)
    {
        if (HasAuctions && !((DeliveryForks)parent).HasAuctions)
        {
            yield return new ForkLimit("delivery.placement", "auctions can only begin at the start");
        }
    }
}
