namespace TaskSwarm.Logistics.Runs;

/// <summary>A vehicle drove a leg without a stop.</summary>
/// <param name="From">Start of the leg.</param>
/// <param name="To">End of the leg.</param>
/// <param name="Departed">Departure; the arrival is the event's time.</param>
/// <param name="Millimetres">Length of the leg.</param>
/// <param name="LoadPermille">Highest utilisation of the capacity over all dimensions, thousandths.</param>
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
        var what = Kind switch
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

/// <summary>A driver begins a break on tour.</summary>
/// <param name="Number">Which of the vehicle's breaks it is, from 0.</param>
/// <param name="At">Position of the vehicle.</param>
/// <param name="Until">End of the break.</param>
internal sealed record BreakBegan(int Number, Vec3 At, SimTime Until) : DomainEvent;

/// <summary>A vehicle has charged on tour; the event's time is the end.</summary>
/// <param name="At">Position of the charger.</param>
/// <param name="Began">Arrival of the vehicle.</param>
/// <param name="Millimetres">The range that it has gained.</param>
internal sealed record VehicleCharged(Vec3 At, SimTime Began, long Millimetres) : DomainEvent, IExplainedEvent
{
    public WorkInterval? Work() => new(Began) { Activity = "charge" };
}

/// <summary>A vehicle left its depot.</summary>
internal sealed record TourBegan : DomainEvent;

/// <summary>A vehicle has returned to its depot.</summary>
/// <param name="Millimetres">Length of the tour.</param>
internal sealed record TourEnded(long Millimetres) : DomainEvent;

/// <summary>A vehicle that broke down on tour, with loads aboard, has been repaired.</summary>
/// <param name="At">Position of the vehicle.</param>
/// <param name="Aboard">Number of loads aboard.</param>
internal sealed record BrokeDownOnTour(Vec3 At, int Aboard) : DomainEvent, IMovementEvent
{
    Movement IMovementEvent.Movement => new(At, At);
}

/// <summary>A load is in a vehicle that broke down and is to be picked up there by another.</summary>
/// <param name="Request">Number of the request.</param>
/// <param name="At">The vehicle's last known position.</param>
internal sealed record LoadStranded(int Request, Vec3 At) : DomainEvent, IExplainedEvent, INotableEvent
{
    EventNote? INotableEvent.Note => new("seeks another vehicle for a load", IsFault: true, Task: new TaskId(Request));

    public EventExplanation Explain() => new(
        ExplanationKind.Failure, new TaskId(Request), "seeks another vehicle to fetch the load from the broken one");
}

/// <summary>A series of rounds of re-auction has ended.</summary>
/// <param name="Rounds">Number of rounds.</param>
/// <param name="Improvements">Number of rounds that improved the joint plan.</param>
/// <param name="Swaps">Number of swaps among them.</param>
/// <param name="CostBefore">Cost of the joint plan before.</param>
/// <param name="CostAfter">Cost of the joint plan after.</param>
internal sealed record ReauctionEnded(int Rounds, int Improvements, int Swaps, long CostBefore, long CostAfter)
    : DomainEvent, INotableEvent
{
    EventNote? INotableEvent.Note => Improvements == 0 ? null : new(Invariant(
        $"ends a re-auction that saves {1 - ((double)CostAfter / Math.Max(1, CostBefore)):0.#%} of the cost"));
}

/// <summary>The day began before all planned rounds of re-auction were held.</summary>
/// <param name="Rounds">Number of rounds that were held.</param>
/// <param name="Planned">Number of rounds that the scenario asks for.</param>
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

    private string Text => Invariant($"plans routes for {Requests} requests, of which {Unplaced} fit into none");

    public EventExplanation Explain() => new(ExplanationKind.Plan, null, Text);
}
