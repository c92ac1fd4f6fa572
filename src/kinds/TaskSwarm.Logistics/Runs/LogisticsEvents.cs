using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using TaskSwarm.Routing.Lots;
using static System.FormattableString;

namespace TaskSwarm.Logistics.Runs;

/// <summary>A vehicle has driven one leg; the event's time is the arrival. <c>LoadPermille</c> is the capacity
/// utilisation in the fullest load dimension.</summary>
internal sealed record LegDriven(Vec3 From, Vec3 To, SimTime Departed, long Millimetres, int LoadPermille)
    : DomainEvent, IExplainedEvent, IMovementEvent
{
    Movement IMovementEvent.Movement => new(From, To, Departed);

    public WorkInterval? Work() => new(Departed) { Type = ActivityType.Driving };
}

/// <summary>A vehicle has served a stop; the event's time is the end of service.</summary>
/// <param name="Request">Number of the request.</param>
/// <param name="Kind">Pickup, delivery or drop-off.</param>
/// <param name="Node">Number of the node in the plan; -1 if the load was picked up from another vehicle.</param>
/// <param name="At">Position of the stop.</param>
/// <param name="Arrived">Arrival of the vehicle.</param>
/// <param name="Began">Start of service.</param>
/// <param name="LateMicros">Delay of the start after the request's original window; 0 if in time.</param>
internal sealed record StopServed(
    int Request, StopKind Kind, int Node, Vec3 At, SimTime Arrived, SimTime Began, long LateMicros)
    : DomainEvent, IExplainedEvent
{
    public WorkInterval? Work() => new(Began, Task: new TaskId(Request)) { Type = ActivityType.Service };

    public EventExplanation Explain()
    {
        var late = new SimDuration(LateMicros);
        var order = new TaskId(Request);
        FormattableString what = Kind switch
        {
            StopKind.Pickup => $"has the load aboard",
            StopKind.Collection => $"has been there",
            _ => $"has delivered {order}",
        };
        FormattableString words = LateMicros > 0 ? $"{what}, {late} after the window" : what;
        return EventExplanation.Of(ExplanationKind.Work, order, words) with { Late = late };
    }
}

/// <summary>A driver begins a break on tour; the breaks of a vehicle are numbered from 0.</summary>
internal sealed record BreakBegan(int Number, Vec3 At, SimTime Until) : DomainEvent
{
    /// <summary>The <c>Number</c> of a break that the rule <c>breakAfter</c> requires.</summary>
    public const int ByRule = -1;
}

/// <summary>A vehicle has recharged at a charger during a tour; the event's time is the end of charging.</summary>
internal sealed record VehicleCharged(Vec3 At, SimTime Began, long Millimetres) : DomainEvent, IExplainedEvent
{
    public WorkInterval? Work() => new(Began) { Type = ActivityType.Charging };
}

internal enum WaitFor
{
    FurtherOrders,

    /// <summary>The vehicle delays the start of a ride, so that the load spends no waiting time aboard.</summary>
    ShortRide,
}

/// <summary>A vehicle has chosen to wait before driving on; the event's time is its departure.</summary>
internal sealed record VehicleWaited(SimTime Since, WaitFor For) : DomainEvent;

/// <summary>An imported route sheet reports a failed attempt at a stop; the event's time is the vehicle's departure.
/// </summary>
/// <param name="Request">Number of the request.</param>
/// <param name="Arrived">Arrival of the vehicle.</param>
/// <param name="Reason">The reason as written in the sheet.</param>
internal sealed record StopFailed(int Request, SimTime Arrived, string Reason)
    : DomainEvent, IExplainedEvent
{
    public EventExplanation Explain() =>
        new(ExplanationKind.Failure, new TaskId(Request), $"has made a failed attempt: {Reason}");
}

/// <summary>A vehicle left its depot.</summary>
internal sealed record TourBegan : DomainEvent;

internal sealed record TourEnded(long Millimetres) : DomainEvent;

/// <summary>A vehicle that broke down on tour has been repaired. <c>Aboard</c> is the number of loads that it carries.
/// </summary>
internal sealed record BrokeDownOnTour(Vec3 At, int Aboard) : DomainEvent, IMovementEvent
{
    Movement IMovementEvent.Movement => new(At, At);
}

/// <summary>A breakdown that <c>fromPlan</c> reports for the part of the day that has already happened.</summary>
/// <param name="UpAt">When the vehicle is repaired; <see cref="SimTime.Never"/> if it is lost for good.</param>
/// <param name="Stranded">The requests whose loads stay at the breakdown site, for other vehicles to fetch.</param>
internal sealed record BreakdownRecalled(SimTime UpAt, IReadOnlyList<int> Stranded) : DomainEvent, INotableEvent
{
    EventNote? INotableEvent.Note => new("breaks down, as reported", IsFault: true);
}

/// <summary>A load is to be picked up at the last known position of a vehicle that broke down.</summary>
internal sealed record LoadStranded(int Request, Vec3 At) : DomainEvent, IExplainedEvent, INotableEvent
{
    EventNote? INotableEvent.Note => new("seeks another vehicle for a load", IsFault: true, Task: new TaskId(Request));

    public EventExplanation Explain() => new(
        ExplanationKind.Failure, new TaskId(Request), "seeks another vehicle to fetch the stranded load");
}

/// <summary>A session of re-auction has ended. Improvements are the rounds that lowered the cost of the joint plan,
/// swaps included.</summary>
internal sealed record ReauctionEnded(int Rounds, int Improvements, int Swaps, long CostBefore, long CostAfter)
    : DomainEvent, INotableEvent
{
    EventNote? INotableEvent.Note => Improvements == 0 ? null : new(CostAfter > CostBefore
        ? "ends a re-auction that makes room for further orders"
        : Invariant($"ends a re-auction that saves {Saving:0.#%} of the cost"));

    private double Saving => 1 - ((double)CostAfter / Math.Max(1, CostBefore));
}

/// <summary>Records the messages and time that a negotiation session used, since its messages are not stored. Emitted
/// before the other events that end the session.</summary>
/// <param name="Began">When the session began.</param>
/// <param name="Messages">The number of the dispatcher's calls, the replies that it received, and the messages between
/// vehicles.</param>
/// <param name="Bytes">The total size of these messages.</param>
/// <param name="IsByBids">Whether vehicles only sent bids, and did not disclose their routes.</param>
internal sealed record SessionEnded(SimTime Began, long Messages, long Bytes, bool IsByBids) : DomainEvent;

/// <summary>The protocol in which vehicles bid on many requests at once.</summary>
internal enum Bidding
{
    Lots,
    Auction,
    Consensus,
}

/// <summary>The winning and second-best bid for a request in a negotiation session. Amounts are in the unit of costs.
/// </summary>
/// <param name="Request">Number of the request.</param>
/// <param name="Bidding">The protocol.</param>
/// <param name="Round">The last round in which the request moved to another vehicle, counted from 1.</param>
/// <param name="Together">The number of requests in the same lot or bundle.</param>
/// <param name="Winner">The name of the winning vehicle.</param>
/// <param name="Bid">The winning bid; in an auction, the bid for the whole bundle.</param>
/// <param name="RunnerUp">The vehicle with the next bid that could have won; null for none.</param>
/// <param name="NextBid">The runner-up's bid.</param>
/// <param name="Saving">The cost saved by the request's lot. Negative if a more expensive lot was accepted because it
/// may lead to a better plan.</param>
internal sealed record OrderAuctioned(
    int Request, Bidding Bidding, int Round, int Together, string Winner, double Bid, string? RunnerUp, double NextBid,
    double Saving) : DomainEvent, IExplainedEvent
{
    public EventExplanation Explain()
    {
        var order = new TaskId(Request);
        FormattableString how = Bidding switch
        {
            Bidding.Lots => AuctionWords.InLot(order, Round, Together, Saving),
            Bidding.Auction when Together > 1 => $"auctions {order} in round {Round}, in a bundle of {Together}",
            Bidding.Auction => $"auctions {order} in round {Round}",
            _ => $"gets the claims to {order} after round {Round}",
        };
        return AuctionWords.Explain(order, how, Winner, Bid, RunnerUp, NextBid);
    }
}

/// <summary>Vehicles disclose their routes for a trade during the day. <c>IsCentral</c> means that one vehicle sees all
/// routes.</summary>
internal sealed record RoutesDisclosed(bool IsCentral) : DomainEvent;

/// <summary>The day began before all planned rounds of re-auction were held.</summary>
internal sealed record ReauctionCutShort(int Rounds, int Planned) : DomainEvent, INotableEvent
{
    EventNote? INotableEvent.Note => new(Invariant(
        $"ends the re-auction after {Rounds} of {Planned} rounds, since the day begins"));
}

/// <summary>A dispatcher has planned all routes.</summary>
/// <param name="Requests">Number of requests that could be given to any vehicle.</param>
/// <param name="Unplaced">Number of requests that fit into no route.</param>
/// <param name="Effort">Number of insertions evaluated.</param>
/// <param name="Cost">Cost of all planned routes.</param>
internal sealed record RoutesPlanned(int Requests, int Unplaced, long Effort, long Cost)
    : DomainEvent, IExplainedEvent, INotableEvent
{
    EventNote? INotableEvent.Note => new(Text);

    private string Text => Invariant($"plans routes for {Requests} {(Requests == 1 ? "order" : "orders")}")
        + (Unplaced > 0 ? Invariant($", with no room for {Unplaced}") : "");

    public EventExplanation Explain() => new(ExplanationKind.Plan, null, Text);
}
