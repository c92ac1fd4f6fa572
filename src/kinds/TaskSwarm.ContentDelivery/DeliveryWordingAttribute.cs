using TaskSwarm.ContentDelivery;
using TaskSwarm.Kernel.Events;
using TaskSwarm.ModelCollaboration.ContentDelivery;

[assembly: DeliveryWording]

namespace TaskSwarm.ContentDelivery;

internal sealed class DeliveryWordingAttribute : EventWordingAttribute
{
    public override FormattableString? Tell(DomainEvent domainEvent) => domainEvent switch
    {
        CacheBegan => $"starts with an empty cache",
        HitsServed e => $"answers requests from its cache: {e.Count} in a row",
        RequestMissed e => $"lacks content {e.Content}, so a client waits",
        RequestAnswered e => $"hands over content {e.Content} from {e.From} after a wait of {e.Waited}",
        FetchTimedOut e => $"gets no answer from {e.From}, and asks for content {e.Content} again",
        ContentServed e => $"sends content {e.Content} to {e.To}",
        ContentStored e => $"stores content {e.Content}",
        ContentEvicted e => $"drops content {e.Content} from its cache",
        AuctionBegan e => $"opens auction {e.Auction}",
        ContentAwarded e => $"assigns content {e.Content} to {e.Cache}; bids: {e.Bids}",
        AwardMissed e => $"gets no confirmation from {e.Cache} for content {e.Content}",
        AuctionEnded e => $"ends auction {e.Auction}; contents assigned: {e.Awards}",
        _ => null,
    };

    public override EventImportance ImportanceOf(DomainEvent domainEvent) => domainEvent switch
    {
        AwardMissed { IsGivenUp: true } => EventImportance.Recovery,
        FetchTimedOut or AwardMissed or AuctionBegan or ContentAwarded or AuctionEnded => EventImportance.Negotiation,
        CacheBegan or HitsServed or RequestMissed or RequestAnswered or ContentServed or ContentStored
            or ContentEvicted => EventImportance.Routine,
        _ => base.ImportanceOf(domainEvent),
    };
}
