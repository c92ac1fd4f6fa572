namespace TaskSwarm.Kernel.Negotiation;

/// <summary>A program's own bid for the agents of any kind; <c>TaskSwarmApp.AddBid</c> registers it.</summary>
/// <remarks>Each call gets a new instance, so a rule has no state.</remarks>
public abstract class BidRule
{
    /// <summary>Answers a call for a task that the agent could do. It takes no simulated time.</summary>
    /// <returns>A proposal, of which the lowest wins; a refusal; or <see cref="BidCall.BuiltIn"/>. Only the cost of a
    /// proposal is used: its terms stay the agent's.</returns>
    public abstract BidDecision Bid(BidCall call);
}
