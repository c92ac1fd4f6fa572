using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Routing;
using TaskSwarm.Kernel.Tasks;
using TaskSwarm.Kernel.Time;
using TaskSwarm.Kernel.World;
using static System.FormattableString;

namespace TaskSwarm.Logistics.Runs;

/// <summary>A vehicle drove a leg without a stop; the event's time is the arrival. Its load is the highest utilisation
/// of the capacity over all dimensions.</summary>
internal sealed record LegDriven(Vec3 From, Vec3 To, SimTime Departed, long Millimetres, int LoadPermille)
    : DomainEvent, IExplainedEvent, IMovementEvent
{
    Movement IMovementEvent.Movement => new(From, To, Departed);

    public WorkInterval? Work() => new(Departed) { Activity = "drive" };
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
    public WorkInterval? Work() => new(Began, Task: new TaskId(Request)) { Activity = "serve" };

    public EventExplanation Explain()
    {
        var late = new SimDuration(LateMicros);
        string what = Kind switch
        {
            StopKind.Pickup => "has the load aboard",
            StopKind.Collection => "has been there",
            _ => "has delivered it",
        };
        return new EventExplanation(
            ExplanationKind.Work, new TaskId(Request), LateMicros > 0 ? $"{what}, {late} after the window" : what)
        {
            Late = late,
        };
    }
}

/// <summary>A driver begins a break on tour; the breaks of a vehicle are numbered from 0.</summary>
internal sealed record BreakBegan(int Number, Vec3 At, SimTime Until) : DomainEvent
{
    /// <summary>The number of a break that <c>breakAfter</c> asks for.</summary>
    public const int ByRule = -1;
}

/// <summary>A vehicle has gained range at a charger on tour; the event's time is the end.</summary>
internal sealed record VehicleCharged(Vec3 At, SimTime Began, long Millimetres) : DomainEvent, IExplainedEvent
{
    public WorkInterval? Work() => new(Began) { Activity = "charge" };
}

internal enum WaitFor
{
    FurtherOrders,

    /// <summary>It begins a ride later, so that the load does not wait aboard.</summary>
    ShortRide,
}

/// <summary>A vehicle has waited of its own accord; the event's time is its departure.</summary>
internal sealed record VehicleWaited(SimTime Since, WaitFor For) : DomainEvent;

/// <summary>A load was aboard for longer than its limit, in microseconds, until its delivery began.</summary>
internal sealed record RideTooLong(int Request, long Micros, long LimitMicros, SimTime Ended)
    : DomainEvent, IExplainedEvent
{
    public MissedLevel Missed => new(
        new SimDuration(Micros - LimitMicros),
        $"its ride took {new SimDuration(Micros).InWords()}, with a limit of {new SimDuration(LimitMicros).InWords()}",
        Ended);

    public EventExplanation Explain() =>
        new(ExplanationKind.Work, new TaskId(Request), $"has had it aboard for {Missed.Late.InWords()} too long")
        {
            Late = Missed.Late,
        };
}

/// <summary>A vehicle was at a stop in vain, as a sheet reports; the event's time is its departure.</summary>
/// <param name="Request">Number of the request.</param>
/// <param name="Arrived">Arrival of the vehicle.</param>
/// <param name="Reason">The sheet's word for it.</param>
internal sealed record StopFailed(int Request, SimTime Arrived, string Reason)
    : DomainEvent, IExplainedEvent
{
    public EventExplanation Explain() =>
        new(ExplanationKind.Failure, new TaskId(Request), $"has made a failed attempt: {Reason}");
}

/// <summary>A vehicle left its depot.</summary>
internal sealed record TourBegan : DomainEvent;

internal sealed record TourEnded(long Millimetres) : DomainEvent;

/// <summary>A vehicle that broke down on tour, with so many loads aboard, has been repaired.</summary>
internal sealed record BrokeDownOnTour(Vec3 At, int Aboard) : DomainEvent, IMovementEvent
{
    Movement IMovementEvent.Movement => new(At, At);
}

/// <summary>A vehicle broke down in the part of the day that a kept plan reports.</summary>
/// <param name="UpAt">When it drives on; never if it is lost.</param>
/// <param name="Stranded">The requests whose loads stay there for other vehicles.</param>
internal sealed record BreakdownRecalled(SimTime UpAt, IReadOnlyList<int> Stranded) : DomainEvent, INotableEvent
{
    EventNote? INotableEvent.Note => new("breaks down, as reported", IsFault: true);
}

/// <summary>A load is to be picked up at the last known position of a vehicle that broke down.</summary>
internal sealed record LoadStranded(int Request, Vec3 At) : DomainEvent, IExplainedEvent, INotableEvent
{
    EventNote? INotableEvent.Note => new("seeks another vehicle for a load", IsFault: true, Task: new TaskId(Request));

    public EventExplanation Explain() => new(
        ExplanationKind.Failure, new TaskId(Request), "seeks another vehicle to fetch the load from the silent one");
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

/// <summary>What a session of any kind has taken; its messages are not stored. It comes before the other events of that
/// end.</summary>
/// <param name="Began">When it began.</param>
/// <param name="Messages">The dispatcher's calls, the replies that reached it, and what vehicles told each other.
/// </param>
/// <param name="Bytes">Their size.</param>
/// <param name="IsByBids">Whether vehicles kept their routes to themselves.</param>
internal sealed record SessionEnded(SimTime Began, long Messages, long Bytes, bool IsByBids) : DomainEvent;

/// <summary>The protocol in which vehicles bid on many requests at once.</summary>
internal enum Bidding
{
    Lots,
    Auction,
    Consensus,
}

/// <summary>The bids by which a request has got its vehicle in a session. Amounts are in the unit of costs.</summary>
/// <param name="Request">Number of the request.</param>
/// <param name="Bidding">The protocol.</param>
/// <param name="Round">The last round in which it changed hands, from 1.</param>
/// <param name="Together">The requests in its lot or bundle.</param>
/// <param name="Winner">The vehicle.</param>
/// <param name="Bid">Its bid; in an auction, that for the whole bundle.</param>
/// <param name="RunnerUp">The vehicle with the next bid that could have won; null for none.</param>
/// <param name="NextBid">That bid.</param>
/// <param name="Saving">What its lot has saved. It is negative for a dearer lot that may lead to a better plan.</param>
internal sealed record OrderAuctioned(
    int Request, Bidding Bidding, int Round, int Together, string Winner, double Bid, string? RunnerUp, double NextBid,
    double Saving) : DomainEvent, IExplainedEvent
{
    public EventExplanation Explain()
    {
        string change = Invariant($"{(Saving < 0 ? "costs" : "saves")} {Math.Abs(Saving):#,0.###}");
        string how = Bidding switch
        {
            Bidding.Lots => Invariant($"auctions it again in round {Round}, in a lot of {Together} that {change}"),
            Bidding.Auction when Together > 1 => Invariant($"auctions it in round {Round}, in a bundle of {Together}"),
            Bidding.Auction => Invariant($"auctions it in round {Round}"),
            _ => Invariant($"gets the claims to it after round {Round}"),
        };
        string rival = RunnerUp is null ? "" : Invariant($", {RunnerUp} bids {NextBid:#,0.###}");
        return new(
            ExplanationKind.Plan, new TaskId(Request), Invariant($"{how}: {Winner} wins with {Bid:#,0.###}{rival}"));
    }
}

/// <summary>Vehicles show their routes for a trade during the day; it is central if one of them sees all.</summary>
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
