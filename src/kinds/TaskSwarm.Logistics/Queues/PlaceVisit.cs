using TaskSwarm.Kernel.Agents;
using TaskSwarm.Kernel.Events;
using TaskSwarm.Kernel.Routing.Queues;
using TaskSwarm.Kernel.Time;

namespace TaskSwarm.Logistics.Queues;

/// <summary>The purpose of a vehicle's stay at a shared place.</summary>
internal enum StayFor
{
    /// <summary>Serving consecutive stops at one place, or charging, during a tour.</summary>
    Stops,

    /// <summary>Loading in the depot before a tour.</summary>
    Loading,

    /// <summary>Charging in the depot after a tour.</summary>
    Recharging,
}

/// <summary>A vehicle has found all docks or plugs of a place taken, and waits in the queue.</summary>
internal sealed record QueueJoined(string Place, StayFor For, SimTime Since, SimTime Turn) : DomainEvent;

/// <summary>A vehicle has refused an order that it could serve in time if a shared place were free.</summary>
internal sealed record TurnLacking(int Request, string Place) : DomainEvent;

/// <summary>A vehicle has left a shared place. If it left before its turn, <c>Began</c> equals <c>Until</c>.</summary>
internal sealed record PlaceLeft(string Place, StayFor For, SimTime Joined, SimTime Began, SimTime Until)
    : DomainEvent, IExplainedEvent
{
    /// <summary>What the vehicle did in its turn, unless it has served stops.</summary>
    internal ActivityType Activity => For == StayFor.Loading ? ActivityType.Loading : ActivityType.Charging;

    public WorkInterval? Work() => For == StayFor.Stops || Began == Until
        ? null
        : new(Began) { Type = Activity };
}

/// <summary>A vehicle's side of queueing and staying at a shared place; see <see cref="QueueAgent"/>. Times are
/// microseconds.</summary>
internal sealed class PlaceVisit(SharedPlaces places, AgentId queues)
{
    private int _ticket;
    private int? _place;

    /// <summary>When the vehicle took its place in the queue.</summary>
    private long _cameAt;

    /// <summary>The end of the wait that a <see cref="QueueJoined"/> has told of.</summary>
    private long _toldUntil;

    /// <summary>Since when its wait counts.</summary>
    private long _joined;
    private long _stay;

    /// <summary>Since when the vehicle has stood at the place. That time counts as queueing if it finds a queue.
    /// </summary>
    private long _since;

    /// <summary>The purpose of the current visit; null if the vehicle is not at a shared place.</summary>
    public StayFor? For { get; private set; }

    /// <summary>Whether the vehicle is at the place, but joins its queue only at a later time that it has booked.
    /// </summary>
    public bool AwaitsBookedTime { get; private set; }

    /// <summary>When the vehicle's turn begins; null until the queue has answered.</summary>
    public long? Begin { get; private set; }

    public long? End => Begin + _stay;

    /// <summary>The visit as others must plan for it; null unless it is at a place with a queue.</summary>
    public PlaceStay? Stay => _place is int place && places.All[place].Capacity is not null && !AwaitsBookedTime
        ? new PlaceStay(new StayKey { Place = place, Request = -1 }, Begin ?? _cameAt, _stay)
        {
            Earliest = Begin ?? _cameAt,
            IsFixed = true,
        }
        : null;

    /// <summary>Joins a place's queue for a stay of length <paramref name="stay"/>. If the place has no capacity limit,
    /// the stay begins at once. <paramref name="since"/> is an earlier arrival that a route sheet gives. If it has
    /// <paramref name="booked"/> a later time, its owner calls <see cref="Enqueue"/> then.</summary>
    public void Join(
        AgentContext context, SharedPlace place, StayFor purpose, long stay, long leaveBy, long? since = null,
        long booked = 0)
    {
        Leave(context, context.Now.Micros);
        _ticket++;
        _place = place.Number;
        _joined = context.Now.Micros;
        _toldUntil = 0;
        _since = since ?? _joined;
        _stay = stay;
        For = purpose;
        if (place.Capacity is null)
        {
            Begin = _joined;
            return;
        }

        AwaitsBookedTime = booked > _joined;
        if (AwaitsBookedTime)
        {
            TellWait(context, place, booked);
        }
        else
        {
            Enqueue(context, leaveBy);
        }
    }

    /// <summary>Takes the last place in the queue.</summary>
    public void Enqueue(AgentContext context, long leaveBy)
    {
        AwaitsBookedTime = false;
        _cameAt = context.Now.Micros;
        context.Send(queues, new JoinQueue(_place!.Value, _ticket, _cameAt, _since, _stay, leaveBy));
    }

    /// <summary>Counts the time since the vehicle's earlier arrival as queueing, whether or not it finds a queue now.
    /// </summary>
    public void CountEarlierWait() => _joined = _since;

    /// <returns>False if the message belongs to an earlier visit, and is ignored.</returns>
    public bool Hear(AgentContext context, QueueTurn turn)
    {
        if (turn.Ticket != _ticket || _place is not int place)
        {
            return false;
        }

        if (Begin is null && turn.Begin > Math.Max(_joined, _toldUntil))
        {
            TellWait(context, places.All[place], turn.Begin);
        }

        Begin = turn.Begin;
        return true;
    }

    /// <summary>Ends the visit, if there is one.</summary>
    public void Leave(AgentContext context, long at)
    {
        if (_place is not int number)
        {
            return;
        }

        SharedPlace place = places.All[number];
        if (place.Capacity is not null && !(End <= at))
        {
            context.Send(queues, new LeaveQueue(number, _ticket, context.Now.Micros));
        }

        long until = Math.Min(at, End ?? at);
        context.Emit(new PlaceLeft(place.Name, For!.Value, new(_joined), new(Math.Min(Begin ?? at, at)), new(until)));
        _place = null;
        For = null;
        Begin = null;
        AwaitsBookedTime = false;
    }

    private void TellWait(AgentContext context, SharedPlace place, long until)
    {
        CountEarlierWait();
        context.Emit(new QueueJoined(place.Name, For!.Value, new(Math.Max(_joined, _toldUntil)), new(until)));
        _toldUntil = until;
    }
}
